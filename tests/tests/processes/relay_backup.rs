//! Tests of a backup at a relay, on real nodes and a real relay.

use std::{fs, thread, time::Duration};

use allod_harness::{BackgroundCommand, Engine, Node, Outcome, World, free_port, pair, until};

use crate::household::insights::{enter, read};

const CITY: &str = "contact/me/city";

/// Starts the relay of this home.
fn serve(world: &World, home: &str, url: &str) -> BackgroundCommand {
    let listen = url.trim_start_matches("http://");
    let mut relay = world
        .uninitialised_node(home)
        .spawn(&format!("relay serve --json --url {url} --listen {listen}"));
    relay.next_json();
    relay
}

fn awaits_state(node: &Node, state: &str) {
    until(state, 90, || {
        node.run("backup list")["relay"]["state"] == state
    });
}

fn restore(to: &Node, url: &str, words: &str) -> Outcome {
    to.run_with_stdin(
        &format!("backup restore --relay {url} --no-passphrase --json"),
        words,
    )
}

#[test]
fn the_words_and_the_relay_restore_a_home_without_what_was_removed() {
    let world = World::new(Engine::Sled);
    let url = format!("http://127.0.0.1:{}", free_port());
    let mut relay = serve(&world, "relay", &url);
    let mut ana = world.person("ana");
    let shop = world.company("shop");
    pair(&shop, &ana);
    ana.run(&format!(
        "set {CITY}=Valparaiso contact/me/phone=0639981234"
    ));
    assert!(
        shop.expect_refusal(&format!("backup schedule --relay {url} --yes"))
            .message
            .contains("A company can’t")
    );
    ana.expect_refusal(&format!("backup schedule --relay {url}"));
    assert_eq!(
        restore(&world.uninitialised_node("early"), &url, &ana.phrase)
            .json()
            .unwrap_err()
            .code,
        "not_found"
    );
    ana.run(&format!("backup schedule --relay {url} --yes"));
    ana.run(&format!("lend shop {CITY} --purpose care --yes"));
    awaits_state(&ana, "current");

    // A removal while the relay is down reaches it later, also across a crash.
    relay.kill();
    ana.run("data remove contact/me/phone --yes");
    awaits_state(&ana, "failing");
    assert!(read(&mut enter(&ana), "/").contains("Out of date, and may hold what you removed"));
    let _relay = serve(&world, "relay", &url);
    ana.kill_and_restart();
    awaits_state(&ana, "current");
    ana.kill();
    for file in fs::read_dir(world.uninitialised_node("relay").home).unwrap() {
        let bytes = fs::read(file.unwrap().path()).unwrap_or_default();
        assert!(!String::from_utf8_lossy(&bytes).contains("Valparaiso"));
    }

    assert_eq!(
        restore(&world.uninitialised_node("stranger"), &url, &shop.phrase)
            .json()
            .unwrap_err()
            .code,
        "not_found"
    );
    let mut again = world.uninitialised_node("again");
    restore(&again, &url, &ana.phrase).expect_success();
    again.start();
    assert!(again.get(CITY) == "Valparaiso" && again.try_run("get contact/me/phone").is_err());
    awaits_state(&again, "restored");
    again.run("revoke shop --yes");
    shop.wait_for_refusal(CITY, "ana", "revoked");
    assert_eq!(
        again.run("backup stop --relay")["deleting"],
        serde_json::json!([])
    );
    assert_eq!(
        restore(&world.uninitialised_node("late"), &url, &ana.phrase)
            .json()
            .unwrap_err()
            .code,
        "not_found"
    );
}

#[test]
fn a_relay_that_hands_out_an_older_backup_brings_no_loan_back() {
    let world = World::new(Engine::Sled);
    let url = format!("http://127.0.0.1:{}", free_port());
    let mut relay = serve(&world, "hoard", &url);
    let mut ana = world.person("ana");
    let shop = world.company("shop");
    pair(&shop, &ana);
    ana.run(&format!("set {CITY}=Lyon"));
    ana.run(&format!("lend shop {CITY} --purpose care --yes"));
    ana.run(&format!("backup schedule --relay {url} --yes"));
    relay.kill();
    relay = serve(&world, "front", &url);
    ana.run("revoke shop --yes");
    awaits_state(&ana, "current");
    shop.wait_for_refusal(CITY, "ana", "revoked");
    ana.kill();
    relay.kill();

    let _relay = serve(&world, "hoard", &url);
    let mut again = world.uninitialised_node("again");
    assert!(restore(&again, &url, &ana.phrase).json().unwrap()["at"].is_string());
    again.start();
    again.run(&format!("set {CITY}=Brest"));
    until("the shop believes her", 90, || {
        shop.try_run("peer resume ana --backup --yes").is_ok()
    });
    until("the shop says what was taken back", 90, || {
        again.items("loans --given")[0]["state"] == "revoked"
    });
    shop.wait_for_refusal(CITY, "ana", "revoked");
}

fn local_url() -> String {
    format!("http://127.0.0.1:{}", free_port())
}

/// Restores from a relay into a new home, and starts it.
fn restored(world: &World, name: &str, url: &str, words: &str) -> Node {
    let node = world.uninitialised_node(name);
    restore(&node, url, words).expect_success();
    node.started()
}

/// A shop gives a customer this many megabytes of adverts.
pub fn give_megabytes(shop: &Node, customer: &str, megabytes: usize) {
    let file = shop.home.with_extension("advert");
    fs::write(&file, "buy ".repeat(62_500)).unwrap();
    for number in 0..4 * megabytes {
        shop.run(&format!(
            "set advert/{number}/text='@{}' --about {customer}",
            file.display()
        ));
    }

    shop.run(&format!(
        "lend {customer} advert/*/text --purpose care --mode give --yes"
    ));
}

#[test]
fn a_backup_is_kept_at_both_relays_and_a_start_notices_that_one_has_lost_it() {
    let world = World::new(Engine::Sled);
    let [one, two] = [local_url(), local_url()];
    let mut first = serve(&world, "one", &one);
    let _second = serve(&world, "two", &two);
    let mut ana = world.person("ana");
    ana.run(&format!("set {CITY}=Lyon"));
    ana.run(&format!("relay add {two} --yes"));
    let kept = ana.run(&format!("backup schedule --relay {one} --yes"));
    assert_eq!(
        (&kept["state"], &kept["also"]),
        (&"current".into(), &serde_json::json!([two]))
    );

    // Without an answer of its relay, a start does not call the backup current.
    first.kill();
    ana.kill_and_restart();
    awaits_state(&ana, "failing");
    ana.kill();
    let _first = serve(&world, "emptied", &one);
    ana.start();
    awaits_state(&ana, "current");
    for (name, url) in [("from-one", &one), ("from-two", &two)] {
        assert_eq!(restored(&world, name, url, &ana.phrase).get(CITY), "Lyon");
    }

    ana.run(&format!("relay remove {two}"));
    until("the second is deleted", 90, || {
        ana.run("backup list")["relay"]["deleting"] == serde_json::json!([])
    });
    assert_eq!(
        restore(&world.uninitialised_node("late"), &two, &ana.phrase)
            .json()
            .unwrap_err()
            .code,
        "not_found"
    );
}

#[test]
fn an_older_device_neither_overwrites_nor_deletes_a_newer_backup_until_she_chooses_it_again() {
    let world = World::new(Engine::Sled);
    let url = local_url();
    let _relay = serve(&world, "relay", &url);
    let mut old = world.person("ana");
    old.run(&format!("set {CITY}=Lyon"));
    old.run(&format!("backup schedule --relay {url} --yes"));
    old.kill();
    let new = restored(&world, "new", &url, &old.phrase);
    new.run(&format!("set {CITY}=Brest"));
    new.run(&format!("backup schedule --relay {url} --yes"));

    old.start();
    old.run(&format!("set {CITY}=Nice"));
    awaits_state(&old, "superseded");
    assert!(read(&mut enter(&old), "/").contains("Another device has saved a newer backup"));
    old.run("backup stop --relay");
    assert_eq!(
        restored(&world, "third", &url, &old.phrase).get(CITY),
        "Brest"
    );

    old.run(&format!("backup schedule --relay {url} --yes"));
    new.run(&format!("set {CITY}=Metz"));
    awaits_state(&new, "superseded");
    assert_eq!(
        restored(&world, "fourth", &url, &old.phrase).get(CITY),
        "Nice"
    );
}

#[test]
fn a_shops_gifts_neither_crowd_out_nor_delete_her_backup_and_it_stays_once_her_own_data_is_too_large()
 {
    let world = World::new(Engine::Sled);
    let url = local_url();
    let _relay = serve(&world, "relay", &url);
    let mut ana = world.person("ana");
    let shop = world.company("shop");
    pair(&shop, &ana);
    ana.run(&format!("set {CITY}=Lyon"));
    ana.run(&format!("lend shop {CITY} --purpose care --yes"));
    ana.run(&format!("backup schedule --relay {url} --yes"));

    give_megabytes(&shop, "ana", 5);
    until("the gifts arrive", 90, || {
        ana.run("status")["records"] == 21
    });
    ana.run("data gift accept shop advert --yes");
    awaits_state(&ana, "current");
    assert_eq!(
        ana.run("backup list")["relay"]["shortened"],
        serde_json::json!(["shop"])
    );

    let file = ana.home.with_extension("note");
    fs::write(&file, "mine ".repeat(50_000)).unwrap();
    let notes =
        Vec::from_iter((0..18).map(|number| format!("note/{number}/text=@{}", file.display())));
    notes
        .iter()
        .for_each(|note| drop(ana.run(&format!("set {note}"))));
    awaits_state(&ana, "too_large");
    shop.run("lend ana advert/0/text --purpose care --yes");
    ana.wait_for_value("advert/0/text", "shop", &"buy ".repeat(62_500));
    shop.run("revoke ana advert/0/text --yes");
    ana.wait_for_refusal("advert/0/text", "shop", "revoked");
    ana.kill_and_restart();
    until("the backup is found", 90, || {
        ana.run("backup list")["relay"]["last"].is_string()
    });

    let last = ana.run("backup list")["relay"]["last"].clone();
    ana.run("data remove note/0/text --yes");
    // Choosing the relay again waits for the renewal that her removal has caused.
    ana.expect_refusal(&format!("backup schedule --relay {url} --yes"));
    until("the backup is still there", 90, || {
        ana.run("backup list")["relay"]["last"] == last
    });
    let today = ana.run_text("today").stdout_text();
    assert!(today.contains("stays there"), "{today}");
    assert!(read(&mut enter(&ana), "/").contains("The backup there is from"));
    let again = world.uninitialised_node("again");
    restore(&again, &url, &ana.phrase).expect_success();

    ana.kill();
    let again = again.started();
    assert_eq!(again.run("log --verify")["ok"], true);
    again.run("revoke shop --yes");
    shop.wait_for_refusal(CITY, "ana", "revoked");
}

#[test]
fn small_gifts_do_not_make_her_node_read_large_ones_again_and_again() {
    let world = World::new(Engine::Sled);
    let url = local_url();
    let _relay = serve(&world, "relay", &url);
    let ana = world.person("ana");
    let shop = world.company("shop");
    pair(&shop, &ana);
    give_megabytes(&shop, "ana", 12);
    until("the gifts arrive", 180, || {
        ana.run("status")["records"] == 48
    });
    ana.run(&format!("backup schedule --relay {url} --yes"));
    let first = ana.run("backup list")["relay"]["last"].clone();

    // Renewing after this gift reads 12 MB, which uses up the pace.
    shop.run("set advert/small/text=buy --about ana");
    until("the gift arrives", 90, || {
        ana.run("status")["records"] == 49
    });
    awaits_state(&ana, "current");
    let second = ana.run("backup list")["relay"]["last"].clone();
    assert_ne!(second, first);

    shop.run("set advert/smaller/text=now --about ana");
    until("the next gift arrives", 90, || {
        ana.run("status")["records"] == 50
    });
    thread::sleep(Duration::from_secs(10));
    assert_eq!(ana.run("backup list")["relay"]["last"], second);

    ana.run(&format!("set {CITY}=Lyon"));
    awaits_state(&ana, "current");
}

#[test]
fn a_large_photo_is_left_out_and_named_and_its_bill_is_restored() {
    let world = World::new(Engine::Sled);
    let url = local_url();
    let _relay = serve(&world, "relay", &url);
    let ana = world.person("ana");
    ana.run(&format!("set {CITY}=Lyon contact/me/phone=0639981234"));
    ana.run(&format!("backup schedule --relay {url} --yes"));

    let photo = world.directory().join("plumber.jpg");
    let mut bytes = b"\xFF\xD8\xFF\xE0".to_vec();
    bytes.resize(4_500_000, 0);
    fs::write(&photo, bytes).unwrap();
    ana.run(&format!(
        "bill add {} --company Plumber --amount 80",
        photo.display()
    ));
    ana.run("data remove contact/me/phone --yes");
    awaits_state(&ana, "current");
    let said = ana.run_text("backup list").stdout_text();
    assert!(said.contains("original files: plumber.jpg"), "{said}");

    let again = restored(&world, "again", &url, &ana.phrase);
    assert_eq!(again.get(CITY), "Lyon");
    assert_eq!(again.run("status")["records"], ana.run("status")["records"]);
}
