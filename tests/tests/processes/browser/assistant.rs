//! Browser tests of an assistant, from connecting it to removing it.

use allod_harness::{
    Engine, World,
    browser::{Browser, BrowserSetup},
};

use super::BUTTON;
use crate::agents::{Assistant, CITY, NEW, PASSPHRASE, PHONE, ana};

#[test]
fn an_assistants_screens_in_both_languages() {
    for habits in [0b00000, 0b01110].map(BrowserSetup::from_bits) {
        let world = World::new(Engine::Sled);
        let mut browser = Browser::start(world.directory(), habits);
        browser.audits = true;
        let ana = ana(&world);
        let confirm = |screen: &str| {
            browser.audit_screen(screen);
            browser.fill("#pass", PASSPHRASE);
            browser.follow("main .actions button:not(.second)");
        };
        browser.go(ana.run("open")["url"].as_str().unwrap());
        if habits.french {
            browser.go("/settings");
            browser.follow("[action^='/settings/language'] button");
        }
        browser.go("/settings");
        browser.follow("a[href='/assistants']");
        browser.click("#there");
        browser.fill("#whose", "Calame");
        confirm("assistant-new");
        browser.audit_screen("assistant-lines");
        let mut assistant = Assistant::start(
            &ana,
            if habits.french {
                "Mon assistant"
            } else {
                "My assistant"
            },
            NEW,
        );
        browser.wait_for_value("!document.querySelector('[data-wait]')");

        assistant.ask(&[PHONE]);
        browser.go(ana.run("open")["url"].as_str().unwrap());
        confirm("assistant-door");
        browser.audit_screen("assistant-today");
        browser.follow("a[href^='/asks/']");
        browser.follow("button[formaction]");
        browser.go(&format!(
            "/asks/{}",
            assistant.ask(&[CITY, PHONE, "contact/me/birthday"])
        ));
        browser.click("#u2");
        confirm("assistant-ask");
        confirm("assistant-longer");
        assert_eq!(assistant.read(CITY), "SecretCity");
        browser.wait_for_value("document.querySelectorAll('#activity li').length == 2");
        browser.audit_screen("assistant");
        browser.go("/companies");
        browser.audit_screen("assistant-companies");
        browser.follow("a[href^='/assistants/']");
        browser.follow("[action*='take-back'] button");
        assert_eq!(assistant.read(CITY), "revoked");
        browser.click(".top .more summary");
        browser.follow("a[href$='/end']");
        browser.audit_screen("assistant-disconnect");
        browser.follow(BUTTON);
        assert_eq!(ana.get(CITY), "SecretCity");
    }
}
