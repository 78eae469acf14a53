//! Browser test of a request whose details an older loan has for longer.

use allod_harness::{
    Engine, World,
    browser::{Browser, BrowserSetup},
    eventually, pair,
};

#[test]
fn she_lends_her_home_once_and_ends_the_older_loan_only_by_ticking_it() {
    for french in [false, true] {
        let world = World::new(Engine::Sled);
        let habits = BrowserSetup {
            keyboard: false,
            french,
            narrow: true,
            dark: false,
            scripts: true,
        };
        let mut browser = Browser::start(world.directory(), habits);
        browser.audits = true;
        let mut ana = world.home("ana", "person");
        let shop = world.company("Tilleul");
        if french {
            ana.environment
                .push(("LC_ALL".to_owned(), "fr_FR.UTF-8".to_owned()));
        }
        ana.start();
        pair(&shop, &ana);

        ana.run(
            "set 'contact/me/street=8 rue Haute' contact/me/postcode=69003 contact/me/city=Lyon",
        );
        ana.run("set 'address/office/street=7 rue de Siam' address/office/postcode=29200");
        ana.run("set address/office/city=Brest");
        shop.run("admin recipient add Mailer --site mailer.example --purpose marketing --gets contact/me/address");
        let asked = |options: &str| {
            shop.run(&format!("ask ana contact/me/address {options}"));
            let open = || {
                ana.items("request list")
                    .into_iter()
                    .find(|it| it["state"] == "open")
            };
            let ask = eventually("the request", 60, open);
            ask["ask"].as_str().unwrap().to_owned()
        };
        let running = || {
            let loans = ana.items("loans");
            loans.iter().filter(|it| it["state"] == "active").count()
        };
        let ask = asked("--purpose marketing --until 1y");
        ana.run(&format!(
            "request answer {ask} --address address/office --yes"
        ));

        browser.go(ana.run("open")["url"].as_str().unwrap());
        browser.wait_for_text("main", "");
        let once = "--purpose IdentityVerification --mode once --until 30d";
        browser.go(&format!("/asks/{}", asked(once)));
        browser.wait_for_text("#older", "Mailer");
        browser.click("#other_address");
        browser.audit_screen("older-loan-request");
        browser.follow("#lend");
        for street in ["8 rue Haute", "7 rue de Siam"] {
            browser.wait_for_text("#lent", street);
        }
        browser.audit_screen("older-loan-company");
        assert_eq!(running(), 2);
        browser.wait_for_text("main", "(Office)");

        // The report of a handover redraws the screen, and would move this link under the pointer.
        browser.follow("#lent a[href^='/address/for']");
        browser.audit_screen("older-loan-other-address");

        let passed = shop.run_text("get --from ana --for Mailer").stdout_text();
        assert!(
            passed.contains("Brest") && !passed.contains("Lyon"),
            "{passed}"
        );

        browser.go(&format!(
            "/asks/{}",
            asked("--purpose IdentityVerification --mode once --until 60d")
        ));
        browser.click("#end0");
        browser.follow("#lend");
        assert_eq!(running(), 2);
        assert!(!browser.texts("#lent").concat().contains("rue de Siam"));
    }
}
