//! Browser tests of the questions about an ambiguous table.

use allod_harness::{
    Engine, World,
    browser::{Browser, BrowserSetup},
};

use super::BUTTON;
use crate::{
    household::register::put,
    imports::ambiguous_tables::{BARE, CARD, amounts},
};

fn answered_checked_and_corrected(habits: u8, paid: &str) {
    let world = World::new(Engine::Sled);
    let mut browser = Browser::start(world.directory(), BrowserSetup::from_bits(habits));
    browser.audits = true;
    let ana = world.person("ana");
    if browser.habits.french {
        crate::household::insights::enter(&ana).submit(
            "/settings",
            "/settings/language",
            "lang=fr",
        );
    }
    browser.go(ana.run("open")["url"].as_str().unwrap());
    let look = |name: &str| browser.audit_screen(&format!("table-{name}-{habits}"));
    let bring = |name: &str, text: &str| {
        browser.go("/import");
        browser.choose_file(put(&world, name, text).as_ref());
        browser.follow(BUTTON);
    };

    bring("card.csv", CARD);
    look("signs");
    browser.follow(BUTTON);
    browser.find("#signs0:not(:checked)");
    browser.click("input#signs0");
    browser.follow(BUTTON);
    assert_eq!(
        amounts(&ana),
        "",
        "nothing comes in before the rows are confirmed"
    );
    browser.follow(BUTTON);
    assert_eq!(amounts(&ana), "12.4 31 44.1 -300");

    browser.follow("a[href='/import/table/0']");
    browser.click("input#signs1");
    browser.follow(BUTTON);
    browser.wait_for_text(".rows li", paid);
    look("check");
    browser.follow(BUTTON);
    look("done");
    assert_eq!(amounts(&ana), "-12.4 -31 -44.1 300");

    bring("bare.csv", &BARE.replace("03/", "05/"));
    look("columns");
    browser.run_script("document.querySelector('#counterparty').value = '0'");
    browser.follow(BUTTON);
    browser.follow(BUTTON);
    assert_eq!(amounts(&ana), "-12.4 -31 -44.1 300 900 -60 -25");
}

#[test]
fn a_table_is_answered_checked_and_corrected_in_english() {
    answered_checked_and_corrected(0b000, "you paid 12.40");
}

#[test]
fn a_table_is_answered_checked_and_corrected_in_french_on_a_phone() {
    answered_checked_and_corrected(0b110, "vous avez payé 12,40");
}
