//! Browser tests of deciding whether a restored peer is who it says.

use std::{fs, path::Path};

use allod_harness::{
    Engine, Node, World,
    browser::{Browser, BrowserSetup},
    pair, until,
};

use crate::backup::restored;

const CITY: &str = "contact/me/city";

/// Ana lends her city to the shop.
fn ana_and_shop(world: &World) -> (Node, Node) {
    let (ana, shop) = (world.person("ana"), world.company("shop"));
    pair(&shop, &ana);
    ana.run(&format!("set {CITY}=Arles"));
    ana.run(&format!("lend shop {CITY} --purpose delivery --yes"));
    shop.wait_for_value(CITY, "ana", "Arles");
    (ana, shop)
}

/// Starts a copy of `node` from its backup in `file`, in a home of this name.
fn start_copy(world: &World, node: &Node, file: &Path, name: &str) -> Node {
    let copy = world.uninitialised_node(name);
    restored(&copy, file, &node.phrase, Engine::Sled)
        .json()
        .unwrap();
    copy.started()
}

fn open(browser: &Browser, node: &Node) {
    browser.go(node.run("open --print")["url"].as_str().unwrap());
}

#[test]
fn she_says_no_to_a_restored_shop_and_later_yes_with_its_words() {
    let world = World::new(Engine::Sled);
    let mut browser = Browser::start(world.directory(), BrowserSetup::from_bits(0));
    browser.audits = true;
    let (ana, mut shop) = ana_and_shop(&world);
    let file = world.directory().join("shop.backup");
    shop.run(&format!("backup create {}", file.display()));
    shop.stop();
    fs::remove_dir_all(&shop.home).unwrap();
    let back = start_copy(&world, &shop, &file, "back");

    open(&browser, &ana);
    browser.wait_for_text("#todo", "restored from a backup");
    browser.audit_screen("claim-today");
    browser.follow("#todo a[href$='/restore']");
    browser.audit_screen("claim-sheet");

    // A yes counts only for the claim whose words the sheet shows.
    browser.run_script("document.querySelector('[name=shown]').value = 'of an earlier claim'");
    browser.follow("button[value=yes]");
    browser.wait_for_text("#said", "Nothing was confirmed");
    browser.follow("button[value=no]");
    browser.wait_for_text("#said", "You said no");
    browser.audit_screen("claim-declined");

    browser.follow("a[href$='/restore']");
    browser.fill("#words", "these are not its six words");
    browser.follow("button[value=yes]");
    browser.wait_for_text("#said", "has these six words");
    browser.audit_screen("claim-wrong-words");
    assert!(back.read_lent(CITY, "ana").is_err());

    let doubt = back.run("peer show ana")["doubts"][0].clone();
    let words: Vec<String> = serde_json::from_value(doubt["words"].clone()).unwrap();
    browser.fill("#words", &words.join(" "));
    browser.follow("button[value=yes]");
    browser.wait_for_text("#said", "You confirmed shop");
    back.wait_for_value(CITY, "ana", "Arles");
}

#[test]
fn all_three_are_told_of_a_copy_whose_home_still_runs() {
    let world = World::new(Engine::Sled);
    let mut browser = Browser::start(world.directory(), BrowserSetup::from_bits(0));
    browser.audits = true;
    let (ana, shop) = ana_and_shop(&world);
    let file = world.directory().join("ana.backup");
    ana.run(&format!("backup create {}", file.display()));
    let copy = start_copy(&world, &ana, &file, "copy");
    until("the copy is contested", 60, || {
        copy.run("peer show shop")["doubts"][0]["id"] == "doubt-we-need-words"
    });

    open(&browser, &ana);
    browser.wait_for_text("main", "Someone has a copy of your data");
    browser.audit_screen("claim-rival");

    open(&browser, &copy);
    browser.go("/companies/shop");
    browser.wait_for_text("main", "Your six words");
    browser.audit_screen("claim-own-words");

    open(&browser, &shop);
    let id = shop.run("peer show ana")["id"].clone();
    browser.go(&format!("/customers/{}", id.as_str().unwrap()));
    browser.wait_for_text("main", "the old device still runs");
    browser.audit_screen("claim-customer");
    browser.follow("a[href$='/restore']");
    browser.find("#words");
    browser.audit_screen("claim-customer-sheet");
    shop.wait_for_value(CITY, "ana", "Arles");
}

#[test]
fn an_open_today_shows_that_the_shop_has_answered_her_restore() {
    let world = World::new(Engine::Sled);
    let browser = Browser::start(world.directory(), BrowserSetup::from_bits(0));
    let (mut ana, mut shop) = ana_and_shop(&world);
    let file = world.directory().join("ana.backup");
    ana.run(&format!("backup create {}", file.display()));
    ana.stop();
    shop.stop();
    let back = start_copy(&world, &ana, &file, "back");

    open(&browser, &back);
    browser.go("/resume");
    browser.follow("form[action^='/resume'] button:not(.second)");
    browser.wait_for_text("main", "hasn’t been reached");
    shop.start();
    browser.wait_for_text("main", "Loans newer than your backup");
}
