//! A shop's slips and searches, and screens that stay open while something changes.

use std::fs;

use allod_harness::{
    Engine, Node, World,
    browser::{Browser, BrowserSetup},
    control,
};
use serde_json::json;

use super::BUTTON;
use crate::{
    domain::beside_site,
    shop::{
        counter::{customer_by_code, delivery_code},
        gateway::parcels::Checkout,
    },
};

fn open_page(world: &World, shop: &Node) -> Browser {
    let mut browser = Browser::start(world.directory(), BrowserSetup::from_bits(0));
    browser.audits = true;
    browser.go(shop.run("open --print")["url"].as_str().unwrap());
    browser
}

fn found(shop: &Node, search: &str) -> usize {
    let path = format!("/v1/customers?search={search}");
    let table = control::request(shop, "GET", &path, "").json();
    table["items"].as_array().unwrap().len()
}

#[test]
fn a_clerk_corrects_a_number_copies_in_one_tap_and_sees_a_move() {
    let Some(web) = beside_site() else {
        return;
    };
    let world = World::new(Engine::Sled);
    let shop = world.company("shop");
    let checkout = Checkout::of(&world, &web, &shop);
    let code = checkout.order();
    checkout.order();
    let browser = open_page(&world, &shop);
    let enter = |order: &str| {
        browser.go("/parcel");
        browser.fill("#code", &format!("Allod {code} 1"));
        browser.fill("#order", order);
        browser.follow(BUTTON);
    };

    enter("1024");
    enter("1042");
    browser.audit_screen("parcel-other-order");
    browser.follow("[name=corrects]");
    browser.wait_for_text("h1", "Order 1042");
    assert!(checkout.ana.items("request list").is_empty());

    let permissions = ["clipboardReadWrite", "clipboardSanitizedWrite"];
    browser.devtools(
        "Browser.grantPermissions",
        json!({ "permissions": permissions }),
    );
    browser.click("[data-copies]");
    browser.wait_for_text("[data-copies]", "Copied");
    let copied = browser.run_script("return navigator.clipboard.readText()");
    assert!(copied.as_str().unwrap().contains("69003 LYON"), "{copied}");

    checkout
        .ana
        .run("set 'contact/me/street=5 montée Bonafous'");
    browser.wait_for_text("#label", "Bonafous");

    let number = &shop.items("peer list")[0]["number"];
    for search in [&format!("No.+{number}"), "Order+1042", &code] {
        assert_eq!(found(&shop, search), 1, "{search}");
    }
    browser.go("/customers");
    browser.wait_for_text("table", "Addresses for 2 web orders");
    browser.follow("table a");
    browser.wait_for_text("#lent", "Order 1042, parcel code");
    browser.wait_for_text("#lent", "Web order, parcel code");
}

#[test]
fn a_second_till_follows_and_a_doubtful_number_or_invoice_is_asked_about() {
    let world = World::new(Engine::Sled);
    let shop = world.company("shop");
    let code = delivery_code(&shop);
    let _ana = customer_by_code(&world, &shop, &code);
    let [one, other] = [(); 2].map(|()| open_page(&world, &shop));
    other.find("#waiting a");
    one.follow("#waiting a");
    one.follow("form[action^='/counter/served'] button");
    other.wait_for_text("#waiting", "No one is waiting");

    let list = world.directory().join("customers.csv");
    let import = format!("import {} --kind contact --number No", list.display());
    for name in ["Martin", "Roux"] {
        fs::write(
            &list,
            format!("No,First name,Last name\n00042,Ana,{name}\n"),
        )
        .unwrap();
        shop.run(&import);
    }
    assert_eq!([found(&shop, "00042"), found(&shop, "Roux")], [1, 1]);

    let customer = shop.items("peer list")[0]["id"]
        .as_str()
        .unwrap()
        .to_owned();
    one.go(&format!("/customers/{customer}/number"));
    one.fill("#number", "42");
    one.click("#same");
    one.follow(".decide button");
    one.wait_for_text("#said", "it has 00042");

    one.go(&format!("/customers/{customer}/invoice"));
    one.fill("#number", "F-1");
    one.fill("#total_with_vat", "10");
    one.run_script("due_date.value = '2020-01-01'");
    one.follow(".decide button");
    one.wait_for_text("#said", "due before its own date");
    one.click("#confirmed");
    one.follow(".decide button");
    one.wait_for_text("#said", "F-1");
}
