//! Browser tests of rights requests and gifts, on both sides.

use allod_tests::process::{
    Engine, Node, World,
    browser::{Browser, Habits},
};

use super::BUTTON;
use crate::answering::{asks, awaits, three};

#[test]
fn requests_and_gifts_on_both_sides() {
    let world = World::new(Engine::Sled);
    let Some(mut browser) = Browser::start(world.place(), Habits::of(0)) else { return };
    browser.audits = true;
    let [alice, shop, _rival] = three(&world);
    let enter = |node: &Node| browser.go(node.does("open --print")["url"].as_str().unwrap());
    let see = |path: &str, name: &str| {
        browser.go(path);
        browser.look(name);
    };
    shop.does("grant alice order/7/item --purpose care --mode give --yes");
    let [access, rectify] = ["access", "rectify contact/me/city"].map(|what| asks(&alice, &shop, what));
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
