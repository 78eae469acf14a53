//! Browser tests of rights requests and gifts, on both sides.

use allod_harness::{
    Engine, Node, World,
    browser::{Browser, Habits},
};

use super::BUTTON;
use crate::{
    answering::{asks, awaits, three},
    customers::{file, invites},
    linking::LIST,
};

#[test]
fn requests_and_gifts_on_both_sides() {
    let world = World::new(Engine::Sled);
    let mut browser = Browser::start(world.place(), Habits::of(0));
    browser.audits = true;
    let [alice, shop, _rival] = three(&world);
    let enter = |node: &Node| browser.go(node.does("open --print")["url"].as_str().unwrap());
    let see = |path: &str, name: &str| {
        browser.go(path);
        browser.look(name);
    };
    shop.does("grant alice order/7/item --purpose care --mode give --yes");
    let [access, rectify] =
        ["access", "rectify contact/me/city"].map(|what| asks(&alice, &shop, what));
    enter(&shop);
    see("/requests/received", "queue");
    see(&format!("/requests/{rectify}"), "queue-rectify");
    see(&format!("/requests/{access}"), "queue-access");
    browser.click("#outcome-done");
    browser.follow(BUTTON);
    browser.look("queue-answered");
    awaits(&alice, &access, "transfer", "complete");
    enter(&alice);
    see(&format!("/requests/{access}"), "answer");
    browser.follow("a[href^='/requests/correct']");
    browser.look("correct");
    see(&format!("/requests/{access}/lend"), "answer-lend");
    browser.click("[name=peer]");
    browser.follow(BUTTON);
    browser.awaits("mark", "lamp");
    see("/companies/shop", "gifts");
    browser.follow("a[href^='/give-back/']");
    browser.look("gift-refuse");
}

#[test]
fn a_shop_brings_in_its_list_and_erases_a_card_that_was_not_linked() {
    let world = World::new(Engine::Sled);
    let mut browser = Browser::start(world.place(), Habits::of(0));
    browser.audits = true;
    let shop = world.vendor("shop");
    let camille = world.person("Camille");
    let ben = world.person("Ben");
    browser.go(shop.does("open --print")["url"].as_str().unwrap());
    browser.go("/import");
    browser.choose(file(&world, "list.csv", LIST).as_ref());
    browser.follow(BUTTON);
    browser.awaits("h1", "has the customer number?");
    browser.look("list-number");
    browser.click("#number-client_no");
    browser.follow(BUTTON);
    invites(&shop, &ben, "--account 0042");
    browser.follow("main p a[href='/customers']");
    browser.awaits("table", "In Allod");
    browser.awaits("h1", "4 customers");
    browser.look("customer-list");
    browser.follow("table a");
    browser.awaits("#record", "his lamp");
    browser.look("customer-record");

    invites(&shop, &camille, "");
    browser.go(&format!("/requests/{}", asks(&camille, &shop, "erase")));
    browser.awaits("#probable", "based only on what this person says");
    assert_eq!(
        browser.run("return document.querySelectorAll('input:checked').length"),
        0
    );
    browser.click("#probable0");
    browser.fill("#q", "zoe");
    browser.follow("[name=search]");
    browser.awaits("#found", "Zoé Petit");
    browser.look("queue-probable");
    browser.click("#outcome-done");
    browser.follow(BUTTON);
    browser.go("/customers");
    assert_eq!(
        browser.texts("table a[href^='/customer-list/']"),
        ["Ana Lopez", "Zoé Petit"]
    );
    browser.follow("table a[href^='/customer-list/']");
    browser.look("customer-unconnected");
    browser.follow("#record a");
    browser.look("record-unlinked");
}
