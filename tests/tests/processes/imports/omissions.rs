//! Tests that an import keeps what the person typed, and that the page and the terminal both say
//! what it left out.

use std::fs;

use allod_harness::{Engine, World, http::Http, until};
use allod_tests::sample_bills::Invoice;

use crate::household::{
    insights::{enter, read},
    letters::has,
    register::put,
};

fn ben(phone: &str) -> String {
    format!("BEGIN:VCARD\nVERSION:3.0\nFN:Ben Roussel\nN:Roussel;Ben;;;\nTEL:{phone}\nEND:VCARD\n")
}

/// Imports a file on the page, and returns the text of the screen that follows.
fn upload(page: &mut Http, name: &str, content: &str) -> String {
    let head = format!("Content-Disposition: form-data; name=\"file\"; filename=\"{name}\"");
    let form = format!("--part\r\n{head}\r\n\r\n{content}\r\n--part--\r\n");
    page.submit("/import", "/import", &form);
    read(page, "/import/done")
}

#[test]
fn an_old_card_replaces_her_own_number_only_after_her_yes() {
    let world = World::new(Engine::Sled);
    let ana = world.person("ana");
    ana.run("set contact/me/phone=0611");
    let import = format!("import {} --me", put(&world, "old.vcf", &ben("0699")));

    let said = ana.run_text(&import).stdout_text();
    has(&said, &["your own values", "0611", "0699", "--yes"]);
    assert_eq!(ana.get("contact/me/phone"), "0611");

    ana.run(&format!("{import} --yes"));
    assert_eq!(ana.get("contact/me/phone"), "0699");
}

#[test]
fn a_collected_card_waits_and_the_page_asks_before_it_replaces_her_correction() {
    const PHONE: &str = "contact/ben-roussel/phone";
    let card = |phone| ben(phone).replace("END:", "UID:77aa\nEND:");
    let world = World::new(Engine::Sled);
    let ana = world.person("ana");
    ana.run(&format!("import {}", put(&world, "ben.vcf", &card("0601"))));
    ana.run(&format!("set {PHONE}=0602"));

    put(&world, "in/other.vcf", &card("0603"));
    let folder = world.directory().join("in");
    ana.run(&format!("import folder add {}", folder.display()));
    until("Today names the file", 60, || {
        let today = ana.run_text("today").stdout_text();
        today.contains("other.vcf is on hold because it would change your data")
    });
    assert_eq!(ana.get(PHONE), "0602");

    let mut page = enter(&ana);
    let result = upload(&mut page, "other.vcf", &card("0603"));
    has(&result, &["differs from what you typed"]);
    assert_eq!(ana.get(PHONE), "0602");
    page.submit("/import/held", "/import/held", &format!("{PHONE}=then"));
    assert_eq!(ana.get(PHONE), "0603");
}

#[test]
fn the_page_says_that_a_removed_contact_stays_removed() {
    const SAID: &str = "1 record you removed earlier stays removed.";
    let world = World::new(Engine::Sled);
    let ana = world.person("ana");
    let import = format!("import {}", put(&world, "ben.vcf", &ben("0601")));
    ana.run(&import);
    ana.run("data remove contact/ben-roussel --yes");

    has(&ana.run_text(&import).stdout_text(), &[SAID]);
    let result = upload(&mut enter(&ana), "ben.vcf", &ben("0601"));
    has(&result, &[SAID]);
    assert!(!result.contains("Unchanged"), "{result}");
}

#[test]
fn the_page_asks_whether_an_export_is_her_own_and_names_what_a_no_leaves_out() {
    let world = World::new(Engine::Sled);
    let ana = world.person("ana");
    let bill = Invoice::new("Oar & Rope Ltd", "A-17", "2026-03-05", "120.50").ubl();
    let bill = put(&world, "bill.xml", &String::from_utf8(bill).unwrap());
    let imported = ana.run(&format!("import {bill}"));
    let record = imported["brought"][0]["record"].as_str().unwrap();
    let mark = format!("{record}/paid_by");
    ana.run(&format!("set {mark}=me contact/me/city=Lyon"));

    let file = world.directory().join("all.json");
    ana.run(&format!("export --to {}", file.display()));
    let export = fs::read_to_string(file).unwrap();

    for own in ["yes", "no"] {
        let home = world.person(own);
        let mut page = enter(&home);
        has(
            &upload(&mut page, "all.json", &export),
            &["your own export?"],
        );
        assert!(home.items("data list document").is_empty());

        let form = format!("file=all.json&own={own}");
        page.submit("/import/done", "/import/own/0", &form);
        let is_own = own == "yes";
        assert_eq!(home.items("data list document").len(), 1);
        for path in [mark.as_str(), "contact/me/city"] {
            assert_eq!(home.try_run(&format!("get {path}")).is_ok(), is_own);
        }
        let result = read(&mut page, "/import/done");
        assert_eq!(result.contains("mark as paid was left out"), !is_own);
    }
}

#[test]
fn a_corrected_contact_is_one_contact_in_a_new_home() {
    let world = World::new(Engine::Sled);
    let ana = world.person("ana");
    let import = format!("import {}", put(&world, "book.vcf", &ben("0601")));
    ana.run(&import);
    ana.run("set contact/ben-roussel/phone=0602");
    let export = world.directory().join("all.json");
    ana.run(&format!("export --to {}", export.display()));

    let new = world.person("new");
    new.run(&format!("import --me {}", export.display()));
    new.run(&import);
    assert_eq!(new.items("data list contact").len(), 1);
    assert_eq!(new.get("contact/ben-roussel/phone"), "0602");
}
