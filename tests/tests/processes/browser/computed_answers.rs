//! Browser test in which a shop asks for "over 18" in place of a birthday, and gets only that.

use allod_harness::{
    Engine, World,
    browser::{Browser, BrowserSetup},
    pair,
};

use super::RUNS;

#[test]
fn a_shop_asks_for_over_18_and_never_sees_the_birthday() {
    for habits in [RUNS[0], RUNS[1]] {
        let world = World::new(Engine::Sled);
        let mut browser = Browser::start(world.directory(), BrowserSetup::from_bits(habits));
        browser.audits = true;
        browser.habits.keyboard = false;
        let ana = world.person("Ana");
        let shop = world.company("Cave");
        pair(&shop, &ana);
        ana.run("set contact/me/birthday=1984-03-17 contact/me/postcode=69003 contact/me/country=France");
        let [counter, home] = [&shop, &ana].map(|node| {
            if browser.habits.french {
                crate::household::insights::enter(node).submit(
                    "/settings",
                    "/settings/language",
                    "lang=fr",
                );
            }
            browser.go(node.run("open --print")["url"].as_str().unwrap());
            browser
                .run_script("return location.origin")
                .as_str()
                .unwrap()
                .to_owned()
        });
        let (adult, unproven) = if browser.habits.french {
            ("18 ans ou plus", "sans preuve")
        } else {
            ("18 or over", "not proven")
        };

        browser.go(&format!("{counter}/companies/Ana"));
        browser.follow("#lent a[href$='/ask']");
        for choice in [
            "main form summary",
            "#age-over-18_needed",
            "#energy-yearly_optional",
        ] {
            browser.click(choice);
        }
        browser.click("option[value=AgeVerification]");
        browser.audit_screen("computed-asking");
        browser.follow("main form.stack .actions button");

        browser.go(&home);
        browser.wait_for_text("#todo", "Cave");
        browser.follow("#todo .button");
        browser.wait_for_text(".asked mark", adult);
        browser.wait_for_text(".asked .hint", unproven);
        browser.audit_screen("computed-ask");
        browser.follow("#lend");
        browser.go(&format!("{home}/companies"));
        browser.click(".top details.more summary");
        browser.follow("a[href='/answers']");
        assert_eq!(browser.texts(".rows mark"), [adult]);
        browser.wait_for_text(".rows", "Cave");
        browser.audit_screen("computed-mine");

        browser.go(&format!("{counter}/companies/Ana"));
        browser.wait_for_text("#lent", unproven);
        browser.follow("#lent form[action*='/values'] button");
        browser.wait_for_text("#values mark", adult);
        browser.wait_for_text("#values", unproven);
        assert!(!browser.texts("main").concat().contains("1984"));
        browser.audit_screen("computed-held");
    }
}
