//! Browser tests of the register and of the collected folders.

use allod_harness::{
    Engine, World,
    browser::{Browser, BrowserSetup},
    pair,
};

use crate::household::register::{BANK, inbox, mbox, public_list, put};

#[test]
fn dropped_mail_leads_to_a_company_and_its_address() {
    let world = World::new(Engine::Sled);
    let mut browser = Browser::start(world.directory(), BrowserSetup::from_bits(0));
    browser.audits = true;
    let ana = world.person("ana");
    ana.run(
        "set 'contact/me/street=23 rue du Moulin' contact/me/postcode=75011 contact/me/city=Paris",
    );
    ana.run(&format!("import {}", put(&world, "in/bank.csv", BANK)));
    ana.run(&format!(
        "import folder add {}/in",
        world.directory().display()
    ));
    ana.run(&format!(
        "company update --from {}",
        put(&world, "list", &public_list())
    ));
    browser.go(ana.run("open")["url"].as_str().unwrap());
    browser.go("/companies/find");
    browser.audit_screen("find");
    browser.drop_file(put(&world, "inbox", &inbox()).as_ref());
    browser.wait_for_text("h1", "2 companies found");
    browser.audit_screen("found");

    for (link, name) in [
        (".name a", "company-found"),
        ("a[href^='/companies/search']", "company-search"),
        (".rows .name a", "company-address"),
        ("main button", "company-confirmed"),
        (".back", "companies-without-allod"),
    ] {
        browser.follow(link);
        browser.audit_screen(name);
    }
    browser.click(".top details.more summary");
    browser.follow("a[href$='has=address']");
    browser.audit_screen("who-has");
    assert_eq!(ana.run("company show Ondelle")["guessed"], false);

    for (path, name) in [
        ("/companies/add", "company-add"),
        ("/import", "import-folders"),
    ] {
        browser.go(path);
        browser.audit_screen(name);
    }
}

#[test]
fn a_collected_file_that_was_given_up_is_shown_and_can_be_tried_again() {
    let world = World::new(Engine::Sled);
    let mut browser = Browser::start(world.directory(), BrowserSetup::from_bits(0));
    browser.audits = true;
    let ana = world.person("ana");
    put(
        &world,
        "in/contacts.vcf",
        &crate::imports::reader_process::swelling_cards(3),
    );
    ana.run(&format!(
        "import folder add {}/in",
        world.directory().display()
    ));
    allod_harness::until("it is given up", 300, || {
        ana.items("import folder list")[0]["waiting"][0].is_object()
    });
    browser.go(ana.run("open")["url"].as_str().unwrap());
    browser.go("/import");
    browser.wait_for_text("#folders", "because it would have produced too much data");
    browser.audit_screen("import-given-up");
    browser.follow("[action^='/collect/retry'] button");
    browser.wait_for_text("main", "Allod will try reading");
}

#[test]
fn a_peer_joins_its_namesake_by_a_yes_and_is_parted_again_in_both_languages() {
    for habits in super::RUNS[..2].iter().copied() {
        let world = World::new(Engine::Sled);
        let mut browser = Browser::start(world.directory(), BrowserSetup::from_bits(habits));
        browser.audits = true;
        browser.habits.keyboard = false;
        let mut ana = world.home("ana", "person");
        let shop = world.company("Ondelle");
        if browser.habits.french {
            ana.environment
                .push(("LC_ALL".to_owned(), "fr_FR.UTF-8".to_owned()));
        }

        ana.start();
        let mail = mbox(
            &[
                "Ondelle <contact@ondelle.example>",
                "Ondelle <contact@ondelle.test>",
            ],
            1,
        );
        ana.run(&format!(
            "import {} {}",
            put(&world, "bank.csv", BANK),
            put(&world, "inbox", &mail)
        ));
        pair(&shop, &ana);
        let step = |selector: &str, text: &str, name: &str| {
            browser.follow(selector);
            browser.wait_for_text("main", text);
            browser.audit_screen(name);
        };

        let said = |english, french| {
            if browser.habits.french {
                french
            } else {
                english
            }
        };
        browser.go(ana.run("open")["url"].as_str().unwrap());
        browser.go("/requests/new?who=Ondelle");
        browser.audit_screen("company-which");
        step(".rows .name a", "contact@ondelle.test", "request-claims");
        browser.go("/companies");
        browser.audit_screen("companies-namesakes");
        browser.follow("a[href='/companies/company%2Fondelle']");
        browser.click("#recipient summary");
        browser.wait_for_text("#recipient", "contact@ondelle.test");
        browser.audit_screen("company-claims");
        browser.click("#guess0");
        step(
            "form[action*=recipient] button",
            "contact@ondelle.example",
            "company-recipient",
        );
        assert_eq!(
            ana.run("company show company/ondelle")["email"],
            "contact@ondelle.example"
        );

        browser.click(".top details.more summary");
        step("a[href$=same]", "Salle Ourcq", "company-same");
        step(
            ".rows .name a",
            said("Not verified", "Non vérifié"),
            "company-merge",
        );
        assert_eq!(
            ana.expect_refusal("company show Ondelle").exit,
            2,
            "looking joins nothing"
        );

        step(
            "main form button",
            said("now one company", "Ondelle"),
            "company-merged",
        );
        assert_eq!(ana.run("company show Ondelle")["peer"], "Ondelle");
        browser.click(".top details.more summary");
        browser.follow("form[action*=reset] button");
        assert_eq!(ana.expect_refusal("company show Ondelle").exit, 2);
    }
}
