//! A browser test of a company's page, from its first visit to a download that has to be deleted.

use allod_harness::{
    Engine, World,
    browser::{Browser, BrowserSetup},
    desktop::Desktop,
};

use super::{BUTTON, PASSPHRASE, RUNS};
use crate::shop::{company_page::customer, rights_answers::asks};

#[test]
fn a_shop_is_set_up_and_looks_after_its_customers_in_english() {
    scenario(RUNS[0]);
}

#[test]
fn a_shop_is_set_up_and_looks_after_its_customers_in_french() {
    scenario(RUNS[1]);
}

fn scenario(habits: u8) {
    let world = World::new(Engine::Sled);
    let mut browser = Browser::start(world.directory(), BrowserSetup::from_bits(habits));
    browser.audits = browser.habits.scripts;
    browser.habits.keyboard = false;
    let says = |english, french| {
        if browser.habits.french {
            french
        } else {
            english
        }
    };
    let see = |path: &str, name: &str| {
        browser.go(path);
        browser.audit_screen(name);
    };
    let desktop = Desktop::new(&world, "shop");
    browser.go(&desktop.launch(&[]));
    browser.follow(says("[value=en]", "[value=fr]"));
    browser.audit_screen("first-who");
    browser.follow("[value=company]");
    browser.wait_for_text("h1", says("company", "entreprise"));
    browser.fill("#name", "Cave Saint-Louis");
    browser.follow(BUTTON);
    browser.fill("#p1", PASSPHRASE);
    browser.fill("#p2", PASSPHRASE);
    browser.follow(BUTTON);
    let words = browser.texts(".words li");
    browser.follow(BUTTON);
    for label in browser.texts("label[for^=w]") {
        let number: usize = label.split_whitespace().last().unwrap().parse().unwrap();
        browser.fill(&format!("#w{number}"), &words[number - 1]);
    }
    browser.follow(BUTTON);
    browser.follow("main a[href='/first/reach']");
    browser.audit_screen("first-reach");
    browser.follow("main a[href='/']");
    browser.find("main a[href='/code']");
    browser.audit_screen("shop-new");
    let shop = &desktop.node;
    assert_eq!(shop.run("status")["kind"], "company");
    assert!(
        std::fs::read_to_string(shop.home.join("config.toml"))
            .unwrap()
            .contains("/ip4/0.0.0.0/")
    );
    browser.follow("main a[href='/code']");
    browser.click("#address_needed");
    browser.click("option[value=DeliveryOfGoods]");
    browser.audit_screen("shop-code");
    browser.go("/");

    let ana = customer(&world, shop, "Ana Martin", ["12 rue Oberkampf", "Paris"]);
    let ben = customer(&world, shop, "Ben", ["3 quai des Tanneurs", "Lyon"]);
    shop.run("peer account Ben 10042");
    ana.run("set contact/me/city=Lyon");
    browser.wait_for_text(
        "#activity",
        says("has a new address", "a une nouvelle adresse"),
    );
    see("/companies/Ana Martin", "shop-customer");
    see("/customers", "shop-customers");
    see("/customers?q=lyon", "shop-search");
    browser.find("main a[href='/data?q=lyon']");
    browser.run_script("document.querySelector('#purpose').value = 'DeliveryOfGoods'");
    browser.follow("#show button");
    browser.wait_for_text("table", "12 rue Oberkampf, Lyon");
    browser.audit_screen("shop-values");
    // Sent by a script, the form leaves no file in the browser's folder.
    let send = "const form = document.querySelector('#download');
                return fetch(form.action, { method: 'POST', body: new URLSearchParams(new FormData(form)) })
                    .then(answer => answer.text())";
    assert!(
        browser
            .run_script(send)
            .as_str()
            .unwrap()
            .contains("3 quai des Tanneurs")
    );

    browser.go("/");
    ana.run("revoke shop --yes");
    asks(&ben, shop, "access");
    browser.wait_for_text("#todo", ".csv");
    browser.wait_for_text("#todo", "Ben");
    browser.audit_screen("shop-today");
    for screen in ["downloads", "settings", "data", "import"] {
        see(&format!("/{screen}"), &format!("shop-{screen}"));
    }
    browser.go("/");
    browser.follow("#todo form[action*='/gone'] button");
    assert!(shop.items("customer download list").is_empty());

    browser.go(ana.run("open --print")["url"].as_str().unwrap());
    browser.go("/companies/shop");
    browser.wait_for_text("#downloaded", "Allod");
    browser.audit_screen("company-downloaded");
}
