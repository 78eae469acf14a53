//! Browser tests of rules, flags and breaches.

use allod_harness::{
    Engine, World,
    browser::{Browser, BrowserSetup},
    pair, until,
};

#[test]
fn rules_and_breaches_in_both_languages() {
    for habits in super::RUNS[..2].iter().copied() {
        let world = World::new(Engine::Sled);
        let mut browser = Browser::start(world.directory(), BrowserSetup::from_bits(habits));
        browser.audits = true;
        browser.habits.keyboard = false;
        let mut ana = world.home("ana", "person");
        let shop = world.company("Tilleul");
        if browser.habits.french {
            ana.environment
                .push(("LC_ALL".to_owned(), "fr_FR.UTF-8".to_owned()));
        }

        ana.start();
        pair(&shop, &ana);
        ana.run("set contact/me/name=Ana contact/me/email=ana@example.org contact/me/birthday=1991-04-02");
        ana.run(
            "lend Tilleul contact/me/name contact/me/email --purpose delivery --until 1y --yes",
        );
        ana.run("request rule add refuse --purpose marketing --purpose advertising");
        browser.go(ana.run("open")["url"].as_str().unwrap());
        browser.wait_for_text(".sides", "");
        browser.go("/rules");
        browser.run_script("document.querySelectorAll('.fold').forEach(one => one.open = true)");
        browser.click("input[name=again]");
        browser.audit_screen("rules-forms");
        browser.follow("form:has([name=again]) .actions button");
        for asked in ["birthday", "email"] {
            shop.run(&format!("ask ana contact/me/{asked} --purpose delivery"));
        }

        until("the rule lends", 60, || ana.items("loans").len() == 2);
        shop.run("admin report-breach contact/me/email --since 7d --text 'Our mailing list was copied.' --yes");
        until("the notice arrives", 60, || {
            !ana.items("company breach list").is_empty()
        });
        for screen in ["rules", "asks", "leaks"] {
            browser.go("/");
            if screen == "rules" {
                browser.click(".more:has(a[href='/rules']) summary");
            }
            browser.follow(&format!(".rows a[href^='/{screen}']"));
            browser.audit_screen(&format!("rules-{screen}"));
        }

        browser.go("/");
        browser.audit_screen("rules-today");
    }
}
