//! A browser test of corrections, from the question on Today to undoing one later.

use allod_harness::{
    Engine, World,
    browser::{Browser, BrowserSetup},
};

use crate::household::register::put;

#[test]
fn unknown_payees_are_named_corrected_and_undone_in_both_languages() {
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
        ana.start();
        let bank = "Date;Libellé;Montant;Devise\n2024-01-15;VIR SEPA BRANTOME;-300,00;EUR\n\
                    2024-01-16;PRLV SEPA ZORVAL;-40,00;EUR\n2024-01-17;CB QUINEL;-5,00;EUR\n";
        ana.run(&format!("import {}", put(&world, "bank.csv", bank)));
        let said = |english, french| {
            if browser.habits.french {
                french
            } else {
                english
            }
        };
        let step = |selector: &str, text: &str| {
            browser.follow(selector);
            browser.wait_for_text("#said", text);
        };
        let whats = || {
            Vec::from_iter(
                ana.items("company corrections")
                    .iter()
                    .map(|one| one["what"].clone()),
            )
        };

        browser.go(ana.run("open")["url"].as_str().unwrap());
        browser.go("/");
        browser.follow("a[href='/correct/unknown']");
        browser.audit_screen("unknown-payees");
        for (place, answer) in ["own", "leisure", "leave"].into_iter().enumerate() {
            browser.click(&format!("#payee{place} option[value={answer}]"));
        }
        step("form.stack button", said("3 choices", "3 choix"));
        assert_eq!(whats(), ["leave", "category", "own"]);

        let found = ana.items("data search zorval --kind transaction");
        browser.go(&format!(
            "/data/{}",
            found[0]["path"]
                .as_str()
                .unwrap()
                .rsplit_once('/')
                .unwrap()
                .0
        ));
        browser.click("#category-form summary");
        browser.click("#category option[value=health]");
        step(
            "button[name=payment]",
            said("One payment (Zorval", "Un paiement (Zorval"),
        );
        browser.audit_screen("payment-corrected");
        step("#said button", said("undone", "annulée"));

        let choose = |item: &str| {
            browser.click(".top details.more summary");
            browser.follow(&format!(".top a[href$='/{item}']"));
        };
        browser.follow(".facts a[href^='/companies/']");
        choose("edit");
        browser.fill("#called", "Club Zoé");
        step(
            "form:has(#called) button",
            said("is now called Club Zoé", "s’appelle désormais Club Zoé"),
        );
        choose("edit");
        step(
            "button[name=contract]",
            said("Club Zoé isn’t a contract", "n’est pas un contrat"),
        );
        choose("remove");
        browser.audit_screen("company-remove");
        step(
            ".decide button",
            said("removed from your list", "n’est plus sur votre liste"),
        );
        browser.go("/companies/company%2Fzorval");
        choose("edit");
        browser.audit_screen("correct");
        step(
            "button[name=company]",
            said("is on your list", "est sur votre liste"),
        );

        browser.go("/corrections");
        browser.audit_screen("corrections");
        step(".rows li:nth-child(2) button", said("undone", "annulée"));
        assert_eq!(whats(), ["no_contract", "leave", "category", "own"]);
        browser.go("/companies/Zorval");
        browser.audit_screen("company-corrected");
    }
}
