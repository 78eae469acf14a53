//! Browser test in which a shop asks for "over 18" in place of a birthday, and gets only that.

use allod_harness::{
    Engine, World,
    browser::{Browser, Habits},
    pair,
};

use super::RUNS;

#[test]
fn a_shop_asks_for_over_18_and_never_sees_the_birthday() {
    for habits in [RUNS[0], RUNS[1]] {
        let world = World::new(Engine::Sled);
        let mut browser = Browser::start(world.place(), Habits::of(habits));
        browser.audits = true;
        browser.habits.keyboard = false;
        let ana = world.person("Ana");
        let shop = world.vendor("Cave");
        pair(&shop, &ana);
        ana.does("set contact/me/birthday=1984-03-17 contact/me/postcode=69003 contact/me/country=France");
        let [counter, home] = [&shop, &ana].map(|node| {
            if browser.habits.french {
                crate::insights::enter(node).submit("/settings", "/settings/language", "lang=fr");
            }
            browser.go(node.does("open --print")["url"].as_str().unwrap());
            browser
                .run("return location.origin")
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
        browser.follow("a[href$='/ask']");
        for choice in [
            "main form summary",
            "#age-over-18_needed",
            "#energy-yearly_optional",
        ] {
            browser.click(choice);
        }
        browser.click("option[value=AgeVerification]");
        browser.look("computed-asking");
        browser.follow("main form.stack .actions button");

        browser.go(&home);
        browser.awaits(".needs", "Cave");
        browser.follow(".needs .button");
        browser.awaits(".asked mark", adult);
        browser.awaits(".asked .what", unproven);
        browser.look("computed-ask");
        browser.follow("button.counts");
        browser.go(&format!("{home}/data"));
        browser.follow("a[href='/answers']");
        assert_eq!(browser.texts(".ledger mark"), [adult]);
        browser.awaits(".ledger", "Cave");
        browser.look("computed-mine");

        browser.go(&format!("{counter}/companies/Ana"));
        browser.awaits("#lent", unproven);
        browser.click("#AgeVerification");
        browser.follow("#lent button");
        browser.awaits("dd mark", adult);
        browser.awaits("dt", unproven);
        assert!(!browser.texts("main").concat().contains("1984"));
        browser.look("computed-held");
    }
}
