//! A browser test of a shop's open counter, from a scan until the address is taken back.

use allod_harness::{
    Engine, World,
    browser::{Browser, BrowserSetup},
};
use serde_json::json;

use super::RUNS;
use crate::counter::{customer_by_code, delivery_code};

#[test]
fn an_open_counter_shows_a_scan_copies_its_label_and_drops_it_when_it_is_taken_back() {
    let world = World::new(Engine::Sled);
    let mut browser = Browser::start(world.directory(), BrowserSetup::from_bits(RUNS[0]));
    browser.audits = true;
    browser.habits.keyboard = false;
    let shop = world.company("shop");
    let code = delivery_code(&shop);
    browser.go(shop.run("open --print")["url"].as_str().unwrap());
    browser.wait_for_text("#latest", "No one has scanned");

    let (ana, _) = customer_by_code(&world, &shop, &code);
    browser.wait_for_text("#label", "18 quai Perrache");
    browser.audit_screen("counter");

    let permissions = ["clipboardReadWrite", "clipboardSanitizedWrite"];
    browser.devtools(
        "Browser.grantPermissions",
        json!({ "permissions": permissions }),
    );
    browser.click("[data-copies]");
    browser.wait_for_text("#latest", "Handed over to DPD");
    assert_eq!(
        browser.run_script("return navigator.clipboard.readText()"),
        "Ana Quillévéré\n18 quai Perrache\n69002 LYON\nFRANCE"
    );

    browser.follow("form[action*='/ready'] button");
    browser.wait_for_text("#said", "Delivered");
    ana.run("take-back shop --yes");
    browser.wait_for_text("#latest", "No name or address is lent");
    assert!(!browser.texts("main").concat().contains("Quillévéré"));
}

#[test]
fn each_address_that_she_lends_has_its_own_label_for_the_carrier() {
    let world = World::new(Engine::Sled);
    let mut browser = Browser::start(world.directory(), BrowserSetup::from_bits(RUNS[0]));
    browser.audits = true;
    browser.habits.keyboard = false;
    let shop = world.company("shop");
    let code = delivery_code(&shop);
    let (ana, _) = customer_by_code(&world, &shop, &code);

    ana.run(
        "set address/office/street=Siam address/office/postcode=29200 address/office/city=Brest",
    );
    let customer = shop.items("peer list")[0]["id"]
        .as_str()
        .unwrap()
        .to_owned();
    shop.run(&format!(
        "ask {customer} contact/me/address --purpose delivery"
    ));
    let ask = allod_harness::eventually("the request", 60, || {
        ana.items("request list --in")
            .into_iter()
            .find(|ask| ask["state"] == "open")
    });
    ana.run(&format!(
        "request answer {} --address address/office --yes",
        ask["ask"].as_str().unwrap()
    ));

    browser.go(shop.run("open --print")["url"].as_str().unwrap());
    browser.wait_for_text("#label", "Siam");
    browser.wait_for_text("#latest", "18 quai Perrache");
    browser.audit_screen("counter-two-addresses");

    browser.follow("#latest a[href^='/customers/']");
    browser.audit_screen("customer-two-addresses");
    browser.follow("form[action*='/values'] button");
    browser.wait_for_text("#values", "Siam");
    browser.wait_for_text("main", "18 quai Perrache");
    browser.audit_screen("values-two-addresses");

    browser.follow("nav a[href='/']");
    browser.follow("#latest .actions ~ .actions button[name=print]");
    browser.wait_for_text("#label", "18 quai Perrache");
    browser.wait_for_text("#label", "Ana Quillévéré");
}
