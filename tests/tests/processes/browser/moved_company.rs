//! The screens of a revocation that has not arrived, and of finding the company again.

use allod_harness::{
    Engine, World,
    browser::{Browser, BrowserSetup},
};

use crate::revocation_delivery::{invitation, lent, moves};

#[test]
fn a_revocation_that_waits_leads_to_the_company_that_moved_in_both_languages() {
    for habits in super::RUNS[..2].iter().copied() {
        let world = World::new(Engine::Sled);
        let mut browser = Browser::start(world.directory(), BrowserSetup::from_bits(habits));
        browser.audits = true;
        browser.habits.keyboard = false;
        let mut ana = world.home("ana", "person");
        if browser.habits.french {
            ana.environment
                .push(("LC_ALL".to_owned(), "fr_FR.UTF-8".to_owned()));
        }
        let (ana, mut shop) = lent(&world, ana, "");
        moves(&ana, &mut shop);
        ana.run("revoke shop --yes");
        browser.go(ana.run("open")["url"].as_str().unwrap());
        browser.wait_for_text("#todo", "shop");
        browser.audit_screen("undelivered-today");
        browser.go("/companies/shop");
        browser.audit_screen("undelivered-company");
        browser.follow("a[href^='/connect?moved=']");
        browser.audit_screen("moved");

        browser.fill("#text", &invitation(&world.company("thief")));
        browser.follow("main .decide button");
        browser.wait_for_text(".note.bad", "shop");
        browser.audit_screen("moved-to-another");
        assert_eq!(shop.read_lent("contact/me/city", "ana").unwrap(), "Lyon");

        browser.fill("#text", &invitation(&shop));
        browser.follow("main .decide button");
        browser.wait_for_text("#said", "shop");
        shop.wait_for_refusal("contact/me/city", "ana", "revoked");
    }
}
