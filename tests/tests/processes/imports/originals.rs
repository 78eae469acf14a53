//! Tests of the originals of documents and answers: they come back whole, and leave with their
//! records.

use std::{fs, process::Command};

use allod_formats::import::document::{fingerprint, record_path_for};
use allod_harness::{Engine, Node, World, control, http::Http, pair, raw_store, until};
use allod_protocol::{record::files::PART_BYTES, step::table::Table};
use allod_tests::sample_bills::{self, Invoice};
use serde_json::json;

/// A bill of three parts, in ASCII.
fn bill() -> String {
    let xml =
        String::from_utf8(Invoice::new("Oar & Rope Ltd", "A-17", "2026-03-05", "120.50").ubl())
            .unwrap();
    let filler: String = (0..PART_BYTES / 3)
        .map(|line| format!("{line:05}\n"))
        .collect();
    format!("{xml}<!--{filler}-->")
}

/// Runs Python's ZIP library, which shares no code with ours.
fn python(world: &World, code: &str) -> String {
    let code = format!("from zipfile import *\n{code}");
    let done = Command::new("python3")
        .args(["-c", &code])
        .current_dir(world.directory())
        .output()
        .unwrap();
    assert!(
        done.status.success(),
        "{}",
        String::from_utf8_lossy(&done.stderr)
    );
    String::from_utf8(done.stdout).unwrap()
}

fn page(node: &Node) -> Http {
    Http::from_login_link(node.run("open")["url"].as_str().unwrap())
}

fn has(node: &Node, bytes: &[u8]) -> bool {
    page(node)
        .get(&format!("/files/{}", fingerprint(bytes)))
        .head
        .contains("attachment")
}

fn rows_of_files(node: &mut Node) -> [usize; 2] {
    node.stop();
    [Table::Files, Table::FileParts].map(|table| raw_store::rows(node, Engine::Sled, table))
}

#[test]
fn an_original_comes_back_from_the_page_an_export_and_a_backup_and_leaves_with_its_record() {
    let world = World::new(Engine::Sled);
    let mut ana = world.person("ana");
    let mut ben = world.person("ben");
    let here = world.directory().display();
    let bill = bill();
    let document = record_path_for(&fingerprint(bill.as_bytes()));
    let link = format!("/files/{}", fingerprint(bill.as_bytes()));
    fs::write(format!("{here}/été;.hta"), &bill).unwrap();
    let import = format!("import '{here}/été;.hta'");
    ana.run(&format!("{import} --dry-run"));
    assert!(!has(&ana, bill.as_bytes()));
    ana.run(&import);
    ana.run(&format!("set {document}/amount=99"));
    assert_eq!(ana.run(&import)["unchanged"], 1);
    let file = page(&ana).get(&link);
    assert!(file.body == bill);
    crate::household::letters::has(
        &file.head,
        &[
            "attachment;",
            "UTF-8''%C3%A9t%C3%A9-.hta.",
            "nosniff",
            "octet-stream",
        ],
    );
    assert_eq!(
        (
            &ana.run("status")["records"],
            ana.items("data search 00777").len()
        ),
        (&json!(1), 0)
    );

    // A picture is no file that an import reads.
    assert_eq!(
        control::request(&ana, "POST", "/v1/files?name=..%2Fscan.gif", "GIF89a").status,
        200
    );
    assert_eq!(
        ana.run(&format!("export --to {here}/all.zip"))["originals"],
        2
    );
    let look = "z = ZipFile('all.zip'); print(len(z.namelist()), z.testzip(), z.read('allod.originals/scan.gif'))";
    assert_eq!(python(&world, look), "3 None b'GIF89a'\n");
    let undone = ben.run(&format!("import {here}/all.zip"));
    assert!(
        has(&ben, bill.as_bytes()) && !has(&ben, b"GIF89a"),
        "without --me, no answer comes in"
    );
    ben.run(&format!(
        "import --undo {} --yes",
        undone["import"].as_str().unwrap()
    ));
    assert!(!has(&ben, bill.as_bytes()));
    assert_eq!(rows_of_files(&mut ben), [0, 0]);
    ben.start();
    ben.run(&format!("import {here}/all.zip --me"));
    assert!(page(&ben).get(&link).body == bill && has(&ben, b"GIF89a"));
    assert_eq!(
        ben.get(&format!("{document}/amount")),
        "99",
        "a correction outlasts each import"
    );

    ana.run(&format!("backup create {here}/backup"));
    let mut again = world.uninitialised_node("again");
    crate::backup::restored(
        &again,
        &world.directory().join("backup"),
        &ana.phrase,
        Engine::Redb,
    )
    .json()
    .unwrap();
    again.start();
    assert!(page(&again).get(&link).body == bill);

    // A reply that is never sent keeps no file beyond a lock, and no original beyond its record.
    let attach = |file: &str| {
        assert_eq!(
            control::request(&ana, "POST", "/v1/attachments?name=a", file).status,
            200
        )
    };
    attach("A passport");
    ana.run("lock");
    ana.run("unlock");
    attach(&bill);
    ana.run(&format!("data remove {document} --yes"));
    assert_eq!(
        [has(&ana, bill.as_bytes()), has(&ana, b"A passport")],
        [false; 2]
    );
    assert_eq!(rows_of_files(&mut ana), [1, 1], "the picture stays");

    ana.start();
    assert_eq!(ana.run(&import)["new"], 1, "she brings it back");
    assert!(has(&ana, bill.as_bytes()));
}

#[test]
fn a_kill_between_the_parts_leaves_nothing_after_the_next_start() {
    let world = World::new(Engine::Sled);
    let mut ana = world.person("ana");
    let scan = world.directory().join("scan.pdf");
    fs::write(
        &scan,
        [sample_bills::pdf(&["A scan"]), vec![b' '; 200 * PART_BYTES]].concat(),
    )
    .unwrap();
    let size = |ana: &Node| fs::metadata(ana.home.join("store/db")).unwrap().len();
    let before = size(&ana);
    let _import = ana.spawn(&format!("import {}", scan.display()));
    until("some parts are written", 120, || {
        size(&ana) > before + 16 * PART_BYTES as u64
    });
    ana.kill();
    let is_named = raw_store::rows(&ana, Engine::Sled, Table::RecordPacks) > 0;
    assert!(raw_store::rows(&ana, Engine::Sled, Table::FileParts) > 0);

    until("the parts are gone", 60, || {
        ana.start();
        ana.run("status");
        is_named || rows_of_files(&mut ana) == [0, 0]
    });
}

#[test]
fn a_folder_gives_only_bills_and_a_company_keeps_no_file_alive() {
    let world = World::new(Engine::Sled);
    let ana = world.person("ana");
    let shop = world.company("shop");
    let folder = world.directory().join("downloads");
    let bill = Invoice::new("Oar", "A-1", "2026-03-05", "9.90").plain_pdf();
    let manual = sample_bills::pdf(&["A manual"]);
    fs::create_dir(&folder).unwrap();
    fs::write(folder.join("a.pdf"), &manual).unwrap();
    fs::write(folder.join("b.pdf"), &bill).unwrap();
    let swollen = [self::bill().into_bytes(), vec![b' '; 3 << 19]].concat();
    fs::write(world.directory().join("swollen.xml"), &swollen).unwrap();
    python(
        &world,
        "with ZipFile('downloads/a.zip', 'w', 8) as z: z.write('swollen.xml'); z.comment = b'-' * 9999",
    );
    ana.run(&format!("import folder add {}", folder.display()));
    let document = record_path_for(&fingerprint(&bill));
    until("the bill has come", 60, || {
        ana.try_run(&format!("get {document}")).is_ok()
    });
    assert!(has(&ana, &bill) && !has(&ana, &manual) && !has(&ana, &swollen));
    crate::household::letters::has(&ana.run("import folder list").to_string(), &["swollen.xml"]);

    pair(&shop, &ana);
    shop.run(&format!(
        "set document/copy/original={} --about ana",
        fingerprint(&bill)
    ));
    shop.run("lend ana document/copy/original --purpose care --mode give --yes");
    until("the gift has come", 60, || {
        ana.items("data list document").len() == 2
    });
    ana.run(&format!("data remove {document} --yes"));
    assert!(!has(&ana, &bill));
}
