//! Browser tests of accepting a gift, from Today to the figures that it changes.

use allod_harness::{
    Engine, World,
    browser::{Browser, BrowserSetup},
};

use crate::{gifts::planted, household::insights::bring_statement};

#[test]
fn a_gift_is_refused_and_then_accepted_from_today() {
    let world = World::new(Engine::Sled);
    let mut browser = Browser::start(world.directory(), BrowserSetup::from_bits(0));
    browser.audits = true;
    let (ana, _shop) = planted(&world);
    let lines = "2024-03-04;CB DARTY;-649,00;EUR\n2024-03-05;VIR LIVRET A;-200,00;EUR\n\
                 2024-03-06;PRLV AMERICAN EXPRESS;-310,00;EUR\n2024-03-12;AVOIR CB DARTY;649,00;EUR\n";
    bring_statement(&world, &ana, lines);
    ana.run("spending");
    browser.go(ana.run("open --print")["url"].as_str().unwrap());
    browser.wait_for_text("#todo", "Sent 2 entries");
    browser.audit_screen("gift-today");
    browser.follow("#todo .button[href^='/gifts/']");
    browser.wait_for_text("main", "Planted");
    browser.audit_screen("gift-question");
    browser.follow("button[value=no]");
    browser.wait_for_text("#said", "will be kept separate");
    assert!(!browser.texts("main").concat().contains("Sent 2 entries"));
    browser.go("/insights");
    browser.wait_for_text(".figures", "€329.99");
    browser.audit_screen("spending");

    browser.go("/companies/shop");
    browser.click("details.more:has(a[href^='/gifts/']) summary");
    browser.follow("a[href^='/gifts/']");
    browser.audit_screen("gift-refused");
    browser.follow("button[value=yes]");
    browser.wait_for_text("#said", "now counts as yours");
    browser.go("/insights");
    browser.wait_for_text(".figures", "in September 2024");
    browser.wait_for_text("main", "one payment of €0.01 dated in the future");
}

#[test]
fn news_waits_while_a_menu_of_today_is_open() {
    let world = World::new(Engine::Sled);
    let browser = Browser::start(world.directory(), BrowserSetup::from_bits(0));
    let (ana, shop) = planted(&world);
    browser.go(ana.run("open --print")["url"].as_str().unwrap());
    browser.wait_for_text("#todo", "Sent 2 entries");
    browser.click("#todo details.more summary");

    // The script parses each page that it fetches, which shows when the news has reached it.
    browser.run_script(
        "const parse = DOMParser.prototype.parseFromString;
         DOMParser.prototype.parseFromString = function (text, type) {
           window.hasNews ||= text.includes('Asks for');
           return parse.call(this, text, type);
         }",
    );
    shop.run("ask Ana contact/me/phone --purpose care");
    browser.wait_for_value("window.hasNews === true");
    browser.find("#todo details.more[open]");
    assert!(!browser.texts("#todo").concat().contains("Asks for"));

    browser.run_script("document.dispatchEvent(new KeyboardEvent('keydown', { key: 'Escape' }))");
    browser.wait_for_text("#todo", "Asks for");
}
