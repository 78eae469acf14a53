//! What a phone and a relay stored with an earlier program still opens, and so does the phone's
//! backup at that relay.
//!
//! Each archive has the phone's rows, its recovery sheet, and the data folders of the relay and of
//! the shop. She has lent her name and address, and backed up. She has taken her name back, which
//! waits at the relay since the shop was off. A relay forgets old posts, so the tests turn all
//! clocks back to the archive's day.

use std::{fs::File, path::Path, time::UNIX_EPOCH};

use allod_harness::{eventually, root};
use zip::{ZipWriter, write::SimpleFileOptions};

use super::{new_phone::back_up, *};
use crate::older_home::unpack;

/// The port at which the phone and the shop know the relay. [`free_port`] gives none so low.
const RELAY_PORT: u16 = 9_901;
const NAME: &str = "contact/me/name";
const CITY: &str = "contact/me/city";

/// The files of the archive beside the two data folders.
const ROWS_FILE: &str = "phone.json";
const SHEET_FILE: &str = "allod-recovery.txt";
const TIME_FILE: &str = "made-at-seconds";

/// Opens the app's table as `rows`. The promise `committed` ends with its transaction.
const WITH_ROWS: &str = "
    const opening = indexedDB.open('allod', 1);
    opening.onupgradeneeded = () => opening.result.createObjectStore('rows');
    await new Promise(opened => opening.onsuccess = opened);
    const transaction = opening.result.transaction('rows', 'readwrite');
    const rows = transaction.objectStore('rows');
    const committed = new Promise(done => transaction.oncomplete = done);";

#[test]
#[ignore = "it needs the app: cargo xtask full phone"]
fn a_phone_and_a_relay_of_085e5124_open_and_a_loan_is_taken_back() {
    let _turn = take_turn();
    assert_phone_opens(&kept_archive("085e5124"));
}

#[test]
#[ignore = "it needs the app: cargo xtask full phone"]
fn a_phone_and_a_relay_of_9288f7e3_open_and_a_loan_is_taken_back() {
    let _turn = take_turn();
    assert_phone_opens(&kept_archive("9288f7e3"));
}

#[test]
#[ignore = "it needs the app: cargo xtask full phone"]
fn a_phones_backup_is_restored_from_its_relay_and_a_loan_is_taken_back() {
    let _turn = take_turn();
    for commit in ["085e5124", "9288f7e3"] {
        assert_backup_is_restored(&kept_archive(commit));
    }
}

/// With `ALLOD_KEEP_PHONE=FILE`, this also keeps the archive of a new format.
#[test]
#[ignore = "it needs the app: cargo xtask full phone"]
fn the_archive_of_this_version_is_made_and_opens() {
    let _turn = take_turn();
    let folder = tempfile::tempdir().unwrap();
    let archive = match env::var_os("ALLOD_KEEP_PHONE") {
        Some(file) => root().join(file),
        None => folder.path().join("phone.zip"),
    };

    make_archive(&archive);
    assert_phone_opens(&archive);
}

fn kept_archive(commit: &str) -> PathBuf {
    root().join(format!("tests/homes/{commit}-phone.zip"))
}

/// The relay's port is fixed, so all tests on one machine take turns. A turn ends when this is
/// dropped.
fn take_turn() -> TcpListener {
    eventually("the relay's port is free", 600, || {
        TcpListener::bind(("127.0.0.1", RELAY_PORT - 1)).ok()
    })
}

fn assert_phone_opens(archive: &Path) {
    let (counter, phone, customer) = start_from(archive);
    // The phone is not open yet, so only the relay has her revocation.
    counter.shop.wait_for_refusal(NAME, &customer, "revoked");

    let rows = fs::read_to_string(counter.world.directory().join(ROWS_FILE)).unwrap();
    write_rows(&counter, &phone, &rows);
    counter.open(&phone);
    jump(&phone, "/data");
    phone.wait_for_text("main", ANA);

    phone.follow(&type_city(&phone, "Nantes"));
    counter.shop.wait_for_value(CITY, &customer, "Nantes");
    take_back(&phone);
    counter.shop.wait_for_refusal(STREET, &customer, "revoked");
}

fn assert_backup_is_restored(archive: &Path) {
    let (counter, phone, customer) = start_from(archive);

    phone.go(&counter.site.url);
    visit(&phone, "/first/restore");
    phone.choose_file(&counter.world.directory().join(SHEET_FILE));
    phone.follow(BUTTON);
    phone.follow("main a[data-to*='take']");
    phone.follow(BUTTON);
    counter.shop.wait_for_refusal(STREET, &customer, "revoked");
}

/// Starts the archive's relay and shop, and an empty phone, on the day on which it was made. Also
/// returns what the shop calls her.
fn start_from(archive: &Path) -> (Counter, Browser, String) {
    let world = World::new(Engine::Sled);
    unpack(archive, &world);
    let made_at = fs::read_to_string(world.directory().join(TIME_FILE)).unwrap();
    let age_seconds = now_seconds() - made_at.parse::<i64>().unwrap();
    let age_days = i32::try_from(age_seconds.div_euclid(86_400)).unwrap();

    let shop = world.uninitialised_node(SHOP);
    let counter = Counter::start(world, shop, RelayPlace::at(RELAY_PORT), -age_days, &[]);
    let phone = counter.phone(0);
    run_before_app(&phone, &shifted_clock(-age_days));
    let customer = counter.customer();
    (counter, phone, customer)
}

fn make_archive(archive: &Path) {
    let world = World::new(Engine::Sled);
    let shop = world.home(SHOP, "company");
    let mut counter = Counter::start(world, shop, RelayPlace::at(RELAY_PORT), 0, &[]);
    counter.print_code();

    let phone = counter.phone(0);
    counter.lend(&phone);
    back_up(&counter, &phone);
    jump(&phone, "/settings");
    phone.wait_for_text("#copies", "is up to date");

    counter.shop.stop();
    jump(&phone, "/data/contact/me");
    visit(&phone, "/take-back");
    phone.follow(BUTTON);
    phone.wait_for_text("#steps", "relay");
    let rows = read_rows(&counter, &phone);
    counter.relay.signal("TERM");
    counter.relay.wait_for_exit();

    let folder = counter.world.directory();
    fs::write(folder.join(ROWS_FILE), rows).unwrap();
    fs::write(folder.join(TIME_FILE), now_seconds().to_string()).unwrap();

    let mut zip = ZipWriter::new(File::create(archive).unwrap());
    for name in [ROWS_FILE, SHEET_FILE, TIME_FILE, "relay"] {
        add(&mut zip, folder, name);
    }
    for name in ["config.toml", "vault", "store"] {
        add(&mut zip, folder, &format!("{SHOP}/{name}"));
    }
    zip.finish().unwrap();
}

fn now_seconds() -> i64 {
    UNIX_EPOCH.elapsed().unwrap().as_secs().cast_signed()
}

/// Adds the file of this name in `folder`, or all files below it.
fn add(zip: &mut ZipWriter<File>, folder: &Path, name: &str) {
    let path = folder.join(name);
    if path.is_dir() {
        for entry in fs::read_dir(&path).unwrap() {
            let inner = entry.unwrap().file_name();
            add(zip, folder, &format!("{name}/{}", inner.display()));
        }
    } else if path.is_file() {
        zip.start_file(name, SimpleFileOptions::default()).unwrap();
        zip.write_all(&fs::read(path).unwrap()).unwrap();
    }
}

/// Closes the app, and returns its rows as JSON: a list of pairs, each a key and a value in Base64.
fn read_rows(counter: &Counter, phone: &Browser) -> String {
    let statements = "
        const binary = IDBKeyRange.lowerBound(new Uint8Array([0]));
        const keys = rows.getAllKeys(binary);
        const values = rows.getAll(binary);
        await committed;
        const text = bytes => btoa(Array.from(new Uint8Array(bytes), byte => String.fromCharCode(byte)).join(''));
        return keys.result.map((key, place) => [text(key), text(values.result[place])]);";
    run_with_rows(counter, phone, statements).to_string()
}

/// Stores what [`read_rows`] has returned.
fn write_rows(counter: &Counter, phone: &Browser, rows: &str) {
    let statements = format!(
        "const bytes = text => Uint8Array.from(atob(text), letter => letter.charCodeAt(0));
         for (const [key, value] of {rows}) rows.put(bytes(value), bytes(key));
         await committed;"
    );
    run_with_rows(counter, phone, &statements);
}

/// Runs statements after [`WITH_ROWS`], in a document of the app's site that does not run the app.
fn run_with_rows(counter: &Counter, phone: &Browser, statements: &str) -> serde_json::Value {
    phone.go(&format!("{}/icon.png", counter.site.url));
    phone.run_script(&format!(
        "return (async () => {{ {WITH_ROWS} {statements} }})()"
    ))
}
