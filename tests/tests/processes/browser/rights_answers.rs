//! Browser tests of rights requests and gifts, on both sides.

use allod_harness::{
    Engine, Node, World,
    browser::{Browser, BrowserSetup},
};

use super::BUTTON;
use crate::shop::{
    customer_isolation::{file, invites},
    customer_linking::LIST,
    rights_answers::{asks, awaits, three},
};

#[test]
fn requests_and_gifts_on_both_sides() {
    let world = World::new(Engine::Sled);
    let mut browser = Browser::start(world.directory(), BrowserSetup::from_bits(0));
    browser.audits = true;
    let [alice, shop, _rival] = three(&world);
    let enter = |node: &Node| browser.go(node.run("open --print")["url"].as_str().unwrap());
    let see = |path: &str, name: &str| {
        browser.go(path);
        browser.audit_screen(name);
    };
    shop.run("lend alice order/7/title --purpose care --mode give --yes");
    let [access, rectify] =
        ["access", "rectify contact/me/city"].map(|what| asks(&alice, &shop, what));
    enter(&shop);
    see("/requests/received", "queue");
    see(&format!("/requests/{rectify}"), "queue-rectify");
    see(&format!("/requests/{access}"), "queue-access");
    browser.click("#outcome-done");
    browser.follow(BUTTON);
    browser.audit_screen("queue-answered");
    awaits(&alice, &access, "transfer", "complete");
    enter(&alice);
    see(&format!("/requests/{access}"), "answer");
    browser.follow("a[href^='/requests/correct']");
    browser.audit_screen("correct");
    see(&format!("/requests/{access}/lend"), "answer-lend");
    browser.click("[name=peer]");
    browser.follow(BUTTON);
    browser.wait_for_text("mark", "lamp");
    see("/companies/shop", "gifts");
    browser.follow("a[href^='/give-back/']");
    browser.audit_screen("gift-refuse");
}

#[test]
fn a_shop_brings_in_its_list_and_erases_a_card_that_was_not_linked() {
    let world = World::new(Engine::Sled);
    let mut browser = Browser::start(world.directory(), BrowserSetup::from_bits(0));
    browser.audits = true;
    let shop = world.company("shop");
    let camille = world.person("Camille");
    let ben = world.person("Ben");
    browser.go(shop.run("open --print")["url"].as_str().unwrap());
    browser.go("/import");
    browser.choose_file(file(&world, "list.csv", LIST).as_ref());
    browser.follow(BUTTON);
    browser.wait_for_text("h1", "has the customer number?");
    browser.audit_screen("list-number");
    browser.click("#number-client_no");
    browser.follow(BUTTON);
    invites(&shop, &ben, "--account 0042");
    browser.follow("main footer a[href='/customers']");
    browser.wait_for_text("table", "In Allod");
    browser.wait_for_text(".top", "4 customers");
    browser.audit_screen("customer-list");
    browser.follow("table a");
    browser.wait_for_text("#record", "his lamp");
    browser.audit_screen("customer-record");

    invites(&shop, &camille, "");
    browser.go(&format!("/requests/{}", asks(&camille, &shop, "erase")));
    browser.wait_for_text("#probable", "based only on what this person says");
    assert_eq!(
        browser.run_script("return document.querySelectorAll('input:checked').length"),
        0
    );
    browser.click("#probable0");
    browser.fill("#q", "zoe");
    browser.follow("[name=search]");
    browser.wait_for_text("#found", "Zoé Petit");
    browser.audit_screen("queue-probable");
    browser.click("#outcome-done");
    browser.follow(BUTTON);
    browser.go("/customers");
    assert_eq!(
        browser.texts("table a[href^='/customer-list/']"),
        ["Ana Lopez", "Zoé Petit"]
    );
    browser.follow("table a[href^='/customer-list/']");
    browser.audit_screen("customer-unconnected");
    browser.follow("#record a");
    browser.audit_screen("record-unlinked");
}
