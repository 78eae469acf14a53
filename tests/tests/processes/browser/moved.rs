//! The screens of a revocation that has not arrived, and of finding the company again.

use allod_harness::{
    Engine, World,
    browser::{Browser, Habits},
};

use crate::arriving::{invitation, lent, moves};

#[test]
fn a_revocation_that_waits_leads_to_the_company_that_moved_in_both_languages() {
    for habits in super::RUNS[..2].iter().copied() {
        let world = World::new(Engine::Sled);
        let mut browser = Browser::start(world.place(), Habits::of(habits));
        browser.audits = true;
        browser.habits.keyboard = false;
        let mut ana = world.home("ana", "person");
        if browser.habits.french {
            ana.environment
                .push(("LC_ALL".to_owned(), "fr_FR.UTF-8".to_owned()));
        }
        let (ana, mut shop) = lent(&world, ana, "");
        moves(&ana, &mut shop);
        ana.does("revoke shop --yes");
        browser.go(ana.does("open")["url"].as_str().unwrap());
        browser.awaits(".needs", "shop");
        browser.look("untold-today");
        browser.go("/companies/shop");
        browser.look("untold-company");
        browser.follow("a[href^='/connect?moved=']");
        browser.look("moved");

        browser.fill("#text", &invitation(&world.vendor("thief")));
        browser.follow("form.part .actions button");
        browser.awaits(".note.bad", "shop");
        browser.look("moved-to-another");
        assert_eq!(shop.reads("contact/me/city", "ana").unwrap(), "Lyon");

        browser.fill("#text", &invitation(&shop));
        browser.follow("form.part .actions button");
        browser.awaits(".said", "shop");
        shop.awaits_refusal("contact/me/city", "ana", "revoked");
    }
}
