//! A browser test of the page of a company with two shards, of which the other one stops.

use allod_harness::{
    Company, Engine, World,
    browser::{Browser, BrowserSetup},
    postgres::Postgres,
    until,
};

use super::{BUTTON, RUNS};
use crate::{cross_shard_commands::two_shards, rights_answers::asks};

#[test]
fn the_page_serves_another_shards_customers_and_says_when_it_cannot() {
    let postgres = Postgres::start();
    let world = World::new(Engine::Sled);
    let mut browser = Browser::start(world.directory(), BrowserSetup::from_bits(RUNS[0]));
    browser.audits = true;
    let ([shop, mut second], [_ana, ben, _cleo]) =
        two_shards(&world, &Company::at(&world, &postgres.url()));
    browser.go(shop.run("open --print")["url"].as_str().unwrap());
    let request = asks(&ben, &second, "access");
    browser.wait_for_text("#todo", "Ben");
    browser.audit_screen("shards-today");

    browser.go("/customers?q=ben");
    browser.follow("table a");
    browser.follow("a[href$='/invoice']");
    browser.fill("#number", "7");
    browser.fill("#total_with_vat", "42");
    browser.follow(BUTTON);
    browser.wait_for_text("#records", "42");
    browser.follow("#records a");
    browser.wait_for_text("#link", "Ben");
    assert_eq!(
        (
            shop.items("data list invoice").len(),
            second.items("data list invoice").len()
        ),
        (0, 1)
    );
    browser.follow("#link a");
    browser.click("#lent summary");
    browser.follow("#lent form.part button");
    browser.wait_for_text("#values", "3 quai des Tanneurs");
    browser.follow("main .back");
    browser.follow("#given a");
    browser.follow(BUTTON);
    until("the gift has ended", 20, || {
        second.items("loans --given")[0]["state"] == "revoked"
    });

    browser.go("/requests");
    browser.follow("table a");
    browser.audit_screen("shards-request");
    browser.click("#outcome-done");
    browser.follow(".decide button");
    assert_eq!(
        second.run(&format!("letter show {request}"))["state"],
        "answered"
    );
    for screen in ["data", "data?q=42"] {
        browser.go(&format!("/{screen}"));
        browser.follow("a[href^='/shard/1/']");
        browser.wait_for_text("main", "for group 1");
    }
    browser.audit_screen("shards-list");

    let his = format!(
        "/customers/{}",
        second.run("peer show Ben")["id"].as_str().unwrap()
    );
    browser.go("/customers");
    browser.wait_for_text(".top", "3 customers");
    second.stop();
    browser.wait_for_text("#missing", "group 1");
    while_the_second_is_down(&browser, &his);
    drop(browser);

    crate::insights::enter(&shop).submit("/settings", "/settings/language", "lang=fr");
    let mut browser = Browser::start(world.directory(), BrowserSetup::from_bits(0b00110));
    browser.audits = true;
    browser.go(shop.run("open --print")["url"].as_str().unwrap());
    while_the_second_is_down(&browser, &his);
    second.start();
    until("the shard is back", 60, || {
        shop.run("customer list")["missing"].is_null()
    });
    browser.follow("[value=send]");
    until("Ben has the notice", 90, || {
        !ben.items("company breach list").is_empty()
    });
}

/// Ends on the screen that offers to send the report of a leak again.
fn while_the_second_is_down(browser: &Browser, his: &str) {
    let says = |english, french| {
        if browser.habits.french {
            french
        } else {
            english
        }
    };
    for (path, name) in [
        ("/", "today"),
        ("/customers", "customers"),
        ("/requests", "requests"),
    ] {
        browser.go(path);
        browser.wait_for_text("#missing", says("group 1", "groupe 1"));
        browser.audit_screen(&format!("shards-down-{name}"));
    }

    browser.wait_for_text(
        ".empty",
        says("Some information can’t be shown", "Tout ne peut pas"),
    );
    browser.go(his);
    browser.wait_for_text("[role=alert]", says("group 1", "groupe 1"));
    browser.audit_screen("shards-down-customer");
    browser.go("/shop/leak");
    browser.click("#everything");
    browser.fill("#text", "A laptop was stolen.");
    browser.follow(BUTTON);
    browser.follow("[value=send]");
    browser.wait_for_text("h1", says("haven’t been told", "pas encore prévenus"));
    browser.audit_screen("shards-down-leak");
}
