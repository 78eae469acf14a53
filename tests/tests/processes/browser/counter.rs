//! Browser tests of a shop's open counter: its queue, and a label from the scan until it is taken
//! back.

use allod_harness::{
    Engine, Node, World,
    browser::{Browser, BrowserSetup},
    until,
};
use serde_json::json;

use super::RUNS;
use crate::shop::{
    counter::{customer_by_code, delivery_code, person_at},
    counter_codes::relay_of,
};

/// "Done" on a card, and without a card "Mark all as done".
const DONE: &str = "form[action^='/counter/served'] button";

#[test]
fn an_open_counter_shows_a_scan_copies_its_label_and_drops_it_when_it_is_taken_back() {
    let world = World::new(Engine::Sled);
    let mut browser = Browser::start(world.directory(), BrowserSetup::from_bits(RUNS[0]));
    browser.audits = true;
    browser.habits.keyboard = false;
    let shop = world.company("shop");
    let code = delivery_code(&shop);
    browser.go(shop.run("open --print")["url"].as_str().unwrap());
    browser.wait_for_text("#waiting", "No one is waiting");

    let (ana, _) = customer_by_code(&world, &shop, &code);
    browser.follow("#waiting a");
    browser.wait_for_text("#label", "18 quai Perrache");
    browser.audit_screen("counter");

    assert_eq!(
        copy_label(&browser),
        "Ana Quillévéré\n18 quai Perrache\n69002 LYON\nFRANCE"
    );

    browser.follow("form[action*='/ready'] button");
    browser.wait_for_text("#said", "Delivered");
    ana.run("take-back shop --yes");
    browser.wait_for_text("#serving", "No name or address is lent");
    assert!(!browser.texts("main").concat().contains("Quillévéré"));
}

#[test]
fn each_address_that_she_lends_has_its_own_label_for_the_carrier() {
    let world = World::new(Engine::Sled);
    let mut browser = Browser::start(world.directory(), BrowserSetup::from_bits(RUNS[0]));
    browser.audits = true;
    browser.habits.keyboard = false;
    let shop = world.company("shop");
    let code = delivery_code(&shop);
    let (ana, _) = customer_by_code(&world, &shop, &code);

    ana.run(
        "set address/office/street=Siam address/office/postcode=29200 address/office/city=Brest",
    );
    let customer = shop.items("peer list")[0]["id"]
        .as_str()
        .unwrap()
        .to_owned();
    shop.run(&format!(
        "ask {customer} contact/me/address --purpose delivery"
    ));
    let ask = allod_harness::eventually("the request", 60, || {
        ana.items("request list --in")
            .into_iter()
            .find(|ask| ask["state"] == "open")
    });
    ana.run(&format!(
        "request answer {} --address address/office --yes",
        ask["ask"].as_str().unwrap()
    ));

    browser.go(shop.run("open --print")["url"].as_str().unwrap());
    browser.follow("#waiting a");
    browser.wait_for_text("#label", "Siam");
    browser.wait_for_text("#serving", "18 quai Perrache");
    browser.audit_screen("counter-two-addresses");

    browser.follow("#serving a[href^='/customers/']");
    browser.audit_screen("customer-two-addresses");
    browser.click("#lent summary");
    browser.follow("form[action*='/values'] button");
    browser.wait_for_text("#values", "Siam");
    browser.wait_for_text("main", "18 quai Perrache");
    browser.audit_screen("values-two-addresses");

    browser.follow("nav a[href='/']");
    browser.follow("#waiting a");
    browser.follow("#serving .actions ~ .actions button[name=print]");
    browser.wait_for_text("#label", "18 quai Perrache");
    browser.wait_for_text("#label", "Ana Quillévéré");
}

#[test]
fn the_card_stays_while_others_scan_and_done_outlasts_a_restart() {
    for habits in [RUNS[0], RUNS[1]] {
        let world = World::new(Engine::Sled);
        let mut browser = Browser::start(world.directory(), BrowserSetup::from_bits(habits));
        browser.audits = true;
        browser.habits.keyboard = false;
        let mut shop = shop_for(&world, &browser);
        let code = delivery_code(&shop);
        open_counter(&browser, &shop);

        let _odile = lend(&world, &code, "Odile", "1 rue Sala");
        browser.follow("#waiting a");
        browser.wait_for_text("#label", "1 rue Sala");
        let paul = lend(&world, &code, "Paul", "2 rue Duhamel");
        wait_for_rows(&browser, "#waiting", 1);
        let _rosa = lend(&world, &code, "Rosa", "3 rue Bichat");
        wait_for_rows(&browser, "#waiting", 2);
        browser.audit_screen("counter-queue");
        assert!(copy_label(&browser).starts_with("Odile\n1 rue Sala"));

        let here = browser.run_script("return location.href");
        browser.go(here.as_str().unwrap());
        browser.wait_for_text("#label", "1 rue Sala");
        assert!(!browser.texts("main").concat().contains("Paul"));
        assert!(paul.items("loans used").is_empty());

        browser.follow(DONE);
        assert_eq!(count_of(&browser, "#serving"), 0);
        shop.kill_and_restart();
        open_counter(&browser, &shop);
        wait_for_rows(&browser, "#waiting", 2);
        browser.follow("#waiting a");
        browser.wait_for_text("#label", "2 rue Duhamel");

        browser.follow("nav a[href='/']");
        browser.follow(DONE);
        assert_eq!(count_of(&browser, "#waiting a"), 0);
    }
}

#[test]
fn what_came_while_the_shop_was_off_is_marked_and_an_ended_loan_has_no_label() {
    for habits in [RUNS[0], RUNS[1]] {
        let world = World::new(Engine::Sled);
        let mut browser = Browser::start(world.directory(), BrowserSetup::from_bits(habits));
        browser.audits = true;
        browser.habits.keyboard = false;
        let (away, ended) = if browser.habits.french {
            ("Pendant votre absence", "Prêt terminé")
        } else {
            ("Came while you were away", "Loan ended")
        };
        let mut shop = shop_for(&world, &browser);
        let (_relay, url) = relay_of(&world, &shop);
        let code = delivery_code(&shop);
        let lend_by_relay = |name: &str, street: &str| {
            let person = person_at(&world, name, street);
            person.run(&format!("relay add {url} --yes"));
            person.run(&format!("peer accept {code} --lend --yes"));
            person
        };

        // Her loan shows that the relay has the shop's card.
        let _rosa = lend_by_relay("Rosa", "3 rue Bichat");
        until("her loan arrives", 60, || {
            !shop.items("customer list").is_empty()
        });
        shop.stop();
        let _odile = lend_by_relay("Odile", "1 rue Sala");
        let paul = lend_by_relay("Paul", "2 rue Duhamel");
        paul.run("take-back shop --yes");
        shop.start();

        open_counter(&browser, &shop);
        wait_for_rows(&browser, "#away", 2);
        wait_for_rows(&browser, "#waiting", 1);
        browser.wait_for_text("#away", away);
        assert!(shop.run("status")["outside"]["reached"].is_string());
        browser.audit_screen("counter-away");
        browser.follow("#away a");
        browser.wait_for_text("#label", "1 rue Sala");
        browser.wait_for_text("#serving", away);
        browser.follow(DONE);

        browser.follow("#away a");
        browser.wait_for_text("#serving", ended);
        browser.audit_screen("counter-ended");
        assert_eq!(count_of(&browser, "#label, [data-copies]"), 0);
        assert!(!browser.texts("main").concat().contains("Paul"));
    }
}

/// A running shop that speaks the browser's language.
fn shop_for(world: &World, browser: &Browser) -> Node {
    let mut shop = world.home("shop", "company");
    if browser.habits.french {
        shop.environment
            .push(("LC_ALL".to_owned(), "fr_FR.UTF-8".to_owned()));
    }
    shop.started()
}

fn open_counter(browser: &Browser, shop: &Node) {
    browser.go(shop.run("open --print")["url"].as_str().unwrap());
}

/// A new person who has lent her name and this street by the code.
fn lend(world: &World, code: &str, name: &str, street: &str) -> Node {
    let person = person_at(world, name, street);
    person.run(&format!("peer accept {code} --lend --yes"));
    person
}

fn wait_for_rows(browser: &Browser, list: &str, count: u64) {
    until("the list has its rows", 60, || {
        count_of(browser, &format!("{list} a")) == count
    });
}

fn count_of(browser: &Browser, selector: &str) -> u64 {
    let script = format!("return document.querySelectorAll('{selector}').length");
    browser.run_script(&script).as_u64().unwrap()
}

/// Presses "Copy for DPD", and returns what the clipboard has once the handover is shown.
fn copy_label(browser: &Browser) -> String {
    let permissions = ["clipboardReadWrite", "clipboardSanitizedWrite"];
    browser.devtools(
        "Browser.grantPermissions",
        json!({ "permissions": permissions }),
    );
    browser.click("[data-copies]");
    let handed_over = if browser.habits.french {
        "Transmis à DPD"
    } else {
        "Handed over to DPD"
    };
    browser.wait_for_text("#serving", handed_over);
    let copied = browser.run_script("return navigator.clipboard.readText()");
    copied.as_str().unwrap().to_owned()
}
