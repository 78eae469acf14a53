//! Browser tests of a request by letter, and of moving house.

use allod_tests::process::{
    Engine, World,
    browser::{Browser, Habits},
};

use crate::{
    letters::{RENT, tenant},
    notices::household,
};

#[test]
fn a_letter_is_written_reminded_and_answered_in_a_browser() {
    let world = World::new(Engine::Sled);
    let Some(mut browser) = Browser::start(world.place(), Habits::of(0)) else { return };
    browser.audits = true;
    let (ana, answer) = (tenant(&world), world.place().join("rent.csv"));
    std::fs::write(&answer, RENT).unwrap();
    let link = ana.does("open")["url"].as_str().unwrap().to_owned();
    let go = |path: &str| browser.go(&format!("http://{}{path}", link.split('/').nth(2).unwrap()));
    let step = |selector: &str, title: &str, name: &str| {
        browser.follow(selector);
        browser.awaits("h1", title);
        browser.look(name);
    };
    browser.go(&link);
    go("/requests/new");
    browser.fill("#who", "Škoda");
    step("main button", "What do you want", "request-new");
    browser.fill("#email", "privacy@skoda.example");
    step("main button", "Your letter to Škoda", "letter");
    step("form.stack button", "ready for you to send", "letter-sent");
    step("[value=sent]", "must reply by", "request");
    ana.does("rights sent r- --on 2024-01-31");
    go("/requests");
    browser.look("requests");
    step(".ledger a", "should have replied", "request-overdue");
    step("a[href$=reminder]", "Remind Škoda?", "request-late");
    browser.follow("form.stack button");
    browser.follow("[value=sent]");
    step("a[href$=complaint]", "Complain about", "complaint");
    browser.follow("a.back");
    browser.choose(&answer);
    step("[value=answered]", "1 of your 5 questions", "request-answered");
    go("/move");
    [("#street", "8 rue des Glycines"), ("#postcode", "69003"), ("#city", "Lyon")]
        .iter()
        .for_each(|(id, text)| browser.fill(id, text));
    browser.run("document.querySelector('#on').value = '2024-01-15'");
    browser.look("move");
    step("main button", "Your address has changed", "move-checklist");
    step("#todo a.button", "about your move", "move-letter");
}

#[test]
fn a_contract_is_cancelled_and_a_move_is_prepared_in_a_browser() {
    let world = World::new(Engine::Sled);
    let Some(mut browser) = Browser::start(world.place(), Habits::of(0)) else { return };
    browser.audits = true;
    let ana = household(&world);
    let link = ana.does("open")["url"].as_str().unwrap().to_owned();
    let go = |path: &str| browser.go(&format!("http://{}{path}", link.split('/').nth(2).unwrap()));
    let step = |selector: &str, title: &str, name: &str| {
        browser.follow(selector);
        browser.awaits("h1", title);
        browser.look(name);
    };
    browser.go(&link);
    go("/companies/SFR");
    step("a[href*=cancel]", "What kind of contract", "cancel-kind");
    step("main button", "Cancel your contract", "cancel-rule");
    browser.fill("#number", "77-1");
    browser.fill("#email", "clients@sfr.example");
    step("form.part button", "Your letter to SFR", "cancel-letter");
    step("form.stack button", "ready for you to send", "cancel-send");
    step("[value=sent]", "You asked SFR", "cancel-sent");
    go("/contracts");
    browser.awaits("main", "You gave notice");
    browser.look("cancel-renews");
    ana.does("rights moving --street '8 rue des Glycines' --postcode 69003 --city Lyon --on 2099-02-01 --yes");
    go("/move");
    browser.awaits("#todo h2", "Your bank");
    browser.look("move-contracts");
}
