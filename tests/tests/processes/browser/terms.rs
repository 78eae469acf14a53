//! Browser tests of terms, from choosing them to the receipt.

use allod_harness::{
    Engine, World,
    browser::{Browser, BrowserSetup},
    pair, until,
};

use super::BUTTON;

#[test]
fn a_person_chooses_terms_insists_on_them_and_lends() {
    for habits in [super::RUNS[0], super::RUNS[1]] {
        let world = World::new(Engine::Sled);
        let mut browser = Browser::start(world.directory(), BrowserSetup::from_bits(habits));
        browser.audits = true;
        browser.habits.keyboard = false;
        let ana = world.person("ana");
        let shop = world.company("Comptoir Tilleul");
        pair(&shop, &ana);
        ana.run("set contact/me/name=Ana contact/me/city=Lyon");
        ana.run("company add Perrin --email dpo@perrin.example");
        shop.run("terms accept SD-BASE-DP");
        shop.run("terms new ours SD-BASE-DP ads 'no-sharing=Passed on to Colis Hermine, for delivery only.'");
        shop.run("ask ana contact/me/name contact/me/city --purpose delivery --terms ours");
        until("the ask arrives", 60, || {
            !ana.items("request list").is_empty()
        });
        if browser.habits.french {
            crate::household::insights::enter(&ana).submit(
                "/settings",
                "/settings/language",
                "lang=fr",
            );
        }

        browser.go(ana.run("open")["url"].as_str().unwrap());
        browser.go("/terms/choose");
        browser.click("#SD-BASE-DP");
        browser.audit_screen("terms-choose");
        browser.follow(BUTTON);
        browser.go("/asks");
        browser.follow("main .name a");
        browser.audit_screen("terms-answer");
        browser.click("#decline");
        browser.follow(BUTTON);
        until("the shop signs", 60, || {
            !ana.items("terms agreements").is_empty()
        });
        browser.audit_screen("terms-ask");
        browser.follow(BUTTON);
        shop.wait_for_value("contact/me/city", "ana", "Lyon");
        browser.go("/terms");
        browser.click("main .fold summary");
        browser.audit_screen("terms");
        browser.follow("tbody a[href^='/terms/t-']");
        browser.find("a[href^='/receipts/']");
        browser.audit_screen("terms-signed");
        browser.go("/terms/letter?who=Perrin&terms=SD-BASE-DP");
        browser.audit_screen("terms-letter");
    }
}
