//! The screens of the register and of the collected folders.

use allod_tests::process::{
    Engine, World,
    browser::{Browser, Habits},
};

use crate::register::{BANK, inbox, public_list, put};

#[test]
fn dropped_mail_leads_to_a_company_and_its_address() {
    let world = World::new(Engine::Sled);
    let Some(mut browser) = Browser::start(world.place(), Habits::of(0)) else { return };
    browser.audits = true;
    let ana = world.person("ana");
    ana.does("set 'contact/me/street=23 rue du Moulin' contact/me/postcode=75011 contact/me/city=Paris");
    ana.does(&format!("import {}", put(&world, "in/bank.csv", BANK)));
    ana.does(&format!("collect add {}/in", world.place().display()));
    ana.does(&format!("companies update --from {}", put(&world, "list", &public_list())));
    browser.go(ana.does("open")["url"].as_str().unwrap());
    browser.go("/companies/find");
    browser.look("find");
    browser.drop_file(put(&world, "inbox", &inbox()).as_ref());
    browser.awaits("h1", "3 companies know you");
    browser.look("found");
    for (link, name) in [
        (".name a", "company-found"),
        ("a[href^='/companies/search']", "company-search"),
        (".ledger a", "company-address"),
        ("main button", "company-confirmed"),
        (".back", "companies-without-allod"),
        ("a[href$='has=address']", "who-has"),
    ] {
        browser.follow(link);
        browser.look(name);
    }
    assert_eq!(ana.does("companies show Ondelle")["guessed"], false);
    for (path, name) in [("/companies/add", "company-add"), ("/import", "import-folders")] {
        browser.go(path);
        browser.look(name);
    }
}

#[test]
fn a_collected_file_that_was_given_up_is_shown_and_can_be_tried_again() {
    let world = World::new(Engine::Sled);
    let Some(mut browser) = Browser::start(world.place(), Habits::of(0)) else { return };
    browser.audits = true;
    let ana = world.person("ana");
    put(&world, "in/contacts.vcf", &crate::readers::swelling_cards(3));
    ana.does(&format!("collect add {}/in", world.place().display()));
    allod_tests::process::until("it is given up", 300, || ana.items("collect list")[0]["waiting"][0].is_object());
    browser.go(ana.does("open")["url"].as_str().unwrap());
    browser.go("/import");
    browser.awaits("#folders", "because it would have become too much data");
    browser.look("import-given-up");
    browser.follow("button[name=file]");
    browser.awaits("main", "once more");
}
