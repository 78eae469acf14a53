//! A browser test of a company's page, from its first visit to a download that has to be deleted.

use allod_harness::{
    Engine, World,
    browser::{Browser, Habits},
    desktop::Desktop,
};

use super::{BUTTON, PASSPHRASE, RUNS};
use crate::{answering::asks, shop::customer};

#[test]
fn a_shop_is_set_up_and_looks_after_its_customers_in_english() {
    story(RUNS[0]);
}

#[test]
fn a_shop_is_set_up_and_looks_after_its_customers_in_french() {
    story(RUNS[1]);
}

fn story(habits: u8) {
    let world = World::new(Engine::Sled);
    let mut browser = Browser::start(world.place(), Habits::of(habits));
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
        browser.look(name);
    };
    let desktop = Desktop::new(&world, "shop");
    browser.go(&desktop.launch(&[]));
    browser.follow(says("[value=en]", "[value=fr]"));
    browser.look("first-who");
    browser.follow("[value=company]");
    browser.awaits("h1", says("company", "entreprise"));
    browser.fill("#name", "Cave Saint-Louis");
    browser.follow(BUTTON);
    browser.fill("#p1", PASSPHRASE);
    browser.fill("#p2", PASSPHRASE);
    browser.follow(BUTTON);
    let words = browser.texts(".words li");
    browser.follow(BUTTON);
    for label in browser.texts("label[for^=w]") {
        let number: usize = label.rsplit(' ').next().unwrap().parse().unwrap();
        browser.fill(&format!("#w{number}"), &words[number - 1]);
    }
    browser.follow(BUTTON);
    browser.look("first-reach");
    browser.follow("main a[href='/']");
    browser.find("main a[href='/code']");
    browser.look("shop-new");
    let shop = &desktop.node;
    assert_eq!(shop.does("status")["kind"], "vendor");
    assert!(
        std::fs::read_to_string(shop.home.join("config.toml"))
            .unwrap()
            .contains("/ip4/0.0.0.0/")
    );
    browser.follow("main a[href='/code']");
    browser.click("#address_needed");
    browser.click("option[value=DeliveryOfGoods]");
    browser.look("shop-code");
    browser.go("/");

    let ana = customer(&world, shop, "Ana Martin", ["12 rue Oberkampf", "Paris"]);
    let ben = customer(&world, shop, "Ben", ["3 quai des Tanneurs", "Lyon"]);
    shop.does("peers account Ben 10042");
    ana.does("set contact/me/city=Lyon");
    browser.awaits(
        ".happened",
        says("has a new address", "a une nouvelle adresse"),
    );
    see("/companies/Ana Martin", "shop-customer");
    see("/customers", "shop-customers");
    browser.fill("#q", "lyon");
    browser.run("document.querySelector('#purpose').value = 'DeliveryOfGoods'");
    browser.follow(".filters button");
    browser.awaits("table", "12 rue Oberkampf, Lyon");
    browser.look("shop-values");
    // Sent by a script, the form leaves no file in the browser's folder.
    let send = "const form = document.querySelector('#download');
                return fetch(form.action, { method: 'POST', body: new URLSearchParams(new FormData(form)) })
                    .then(answer => answer.text())";
    assert!(
        browser
            .run(send)
            .as_str()
            .unwrap()
            .contains("3 quai des Tanneurs")
    );

    browser.go("/");
    ana.does("revoke shop --yes");
    asks(&ben, shop, "access");
    browser.awaits(".needs", ".csv");
    browser.awaits(".needs", "Ben");
    browser.look("shop-today");
    for screen in ["downloads", "settings", "data", "import"] {
        see(&format!("/{screen}"), &format!("shop-{screen}"));
    }
    browser.go("/");
    browser.follow(".needs form[action*='/gone'] button");
    assert!(shop.items("downloads").is_empty());

    browser.go(ana.does("open --print")["url"].as_str().unwrap());
    browser.go("/companies/shop");
    browser.awaits("#downloaded", "Allod");
    browser.look("company-downloaded");
}
