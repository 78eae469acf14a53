//! A shop writes an offer on its page, changes it, answers a quote request, and sees who chose.

use allod_harness::{
    Engine, World,
    browser::{Browser, BrowserSetup},
    eventually, pair,
};
use serde_json::json;

use super::BUTTON;

#[test]
fn a_shop_writes_an_offer_and_answers_a_quote_request_in_both_languages() {
    for habits in super::RUNS[..2].iter().copied() {
        let world = World::new(Engine::Sled);
        let mut browser = Browser::start(world.directory(), BrowserSetup::from_bits(habits));
        browser.audits = true;
        browser.habits.keyboard = false;
        let said = |english: &'static str, french: &'static str| {
            if browser.habits.french {
                french
            } else {
                english
            }
        };
        let mut shop = world.home("shop", "company");
        if browser.habits.french {
            shop.environment
                .push(("LC_ALL".to_owned(), "fr_FR.UTF-8".to_owned()));
        }
        let shop = shop.started();
        let ana = world.person("ana");
        pair(&shop, &ana);
        ana.run("set contact/me/name=Ana contact/me/birthday=1984-03-17");
        ana.run("offer follow shop --category energy");
        browser.go(shop.run("open")["url"].as_str().unwrap());
        browser.follow("nav.places a[href='/shop/offers']");
        browser.audit_screen("offers-none");

        browser.follow("a[href='/shop/offers/new']");
        browser.click("#energy");
        browser.audit_screen("offer-category");
        browser.follow(BUTTON);
        let monthly = said("15,50", "15.50");
        let kwh = said("0.27", "0,27");
        for (id, text) in [
            ("name", "<Night>"),
            ("areas", "fr"),
            ("price-monthly", "dear"),
            ("price-kwh", kwh),
        ] {
            browser.fill(&format!("#{id}"), text);
        }
        browser.click("details:has(#hours) summary");
        for (id, text) in [
            ("price-rates", "0,120"),
            ("hours", "22:00-06:00"),
            ("price-zone", "Europe/Paris"),
        ] {
            browser.fill(&format!("#{id}"), text);
        }
        browser.click("#asks-name");
        browser.run_script("document.querySelectorAll('details').forEach(one => one.open = true)");
        browser.fill("#facts-binding_months", "12");
        browser.fill("#energy-yearly-min", "2000");
        browser.follow(BUTTON);
        browser.find("#price-monthly[aria-invalid]");
        browser.audit_screen("offer-form");
        browser.fill("#price-monthly", "99");
        browser.follow(BUTTON);
        browser.follow("a[href$='/change']");
        browser.fill("#price-monthly", monthly);
        browser.follow(BUTTON);
        browser.wait_for_text("main", said("One customer follows", "Un client suit"));
        browser.audit_screen("offer");
        let file = shop.items("offer sent").remove(0)["file"].take();
        assert_eq!(
            (&file["price"]["monthly"], &file["price"]["rates"][0]["kwh"]),
            (&json!("15.5"), &json!("0.12"))
        );
        assert_eq!(
            (
                &file["facts"]["binding_months"],
                &file["requires"][0]["min"]
            ),
            (&json!(12), &json!("2000"))
        );
        assert_eq!(file["purpose"], "RequestedServiceProvision");
        let standing = browser.run_script("return location.pathname");

        let mine =
            ana.run("quote add Power --category energy --area FR-69 --terms SD-BASE-DP")["quote_request"]
                .take();
        let mine = mine.as_str().unwrap();
        ana.run(&format!(
            "quote send {mine} shop --say <b>Green</b> --tell answer/age/over-18 --yes"
        ));
        browser.go("/");
        browser.follow("#todo a[href^='/shop/quote-requests']");
        browser.wait_for_text(".table", "<b>Green</b>");
        browser.audit_screen("quote_requests");
        browser.follow(".table a");
        browser.wait_for_text("main", said("Not proven", "Non prouvé"));
        browser.audit_screen("quote_request");
        browser.click("#reuse [type=radio]");
        browser.follow("#reuse .actions button");
        browser.go("/shop/quote-requests");
        browser.follow(".table a");
        browser.fill("#price-once", "640");
        browser.click("#asks-name");
        browser.click("#terms");
        browser.follow("#answer .actions button");
        browser.wait_for_text("main", said("ana has it", "ana l’a reçue"));
        browser.wait_for_text(
            ".facts",
            said("Only the person who asked", "Seulement la personne"),
        );

        let offers = eventually("three offers", 30, || {
            Some(ana.items(&format!("offer list {mine}"))).filter(|all| all.len() == 3)
        });
        assert_eq!(
            (&offers[0]["price"], &offers[0]["takes_terms"]),
            (&json!("640.00 EUR"), &json!(true))
        );
        ana.run(&format!(
            "offer accept {} --yes",
            offers[0]["offer"].as_str().unwrap()
        ));
        shop.wait_for_value("contact/me/name", "ana", "Ana");
        browser.go("/");
        browser.wait_for_text(
            "main",
            said("Chose “Our offer”", "A choisi «\u{a0}Notre offre"),
        );
        browser.audit_screen("today-chosen");
        browser.follow("#todo a[href^='/shop/offers/']");
        browser.audit_screen("offer-chosen-by");
        browser.follow(".rows a[href^='/customers/']");
        browser.wait_for_text("#chosen", said("Our offer", "Notre offre"));
        browser.audit_screen("customer-chose");

        browser.go("/shop/offers");
        browser.audit_screen("offers");
        browser.go(&format!("{}/withdraw", standing.as_str().unwrap()));
        browser.audit_screen("offer-withdraw");
        browser.follow(BUTTON);
        browser.go("/shop/all-offers");
        browser.audit_screen("offers-all");
        assert_eq!(shop.items("offer sent")[2]["ended"], "withdrawn");
    }
}
