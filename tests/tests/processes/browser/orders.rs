//! Her screens at a web shop's checkout, with Allod on her computer.

use std::{fs, path::Path};

use allod_harness::{
    Engine, Node, World,
    browser::{Browser, BrowserSetup},
    control, until,
};
use serde_json::json;

use super::BUTTON;

pub const SITE: &str = "shop.example";
pub const PAGE: &str = "https://shop.example/checkout";
pub const STATE: &str = "0123456789abcdef0123456789abcdef";
/// Stands for the shop's page, from which she came.
pub const BASKET: &str = "data:text/html,<h1 id=basket>Basket</h1>";

const SHOP: &str = "Corner Shop";

/// Sets up a shop's checkout with a carrier and invoices, and writes its files to `folder`. Returns
/// its code.
pub fn open_checkout(shop: &Node, folder: &Path) -> String {
    let gets = String::from_iter(
        ["name", "street", "postcode", "city"].map(|field| format!(" --gets contact/me/{field}")),
    );
    shop.run(&format!(
        "admin recipient add DPD --site dpd.example --purpose delivery{gets}"
    ));
    shop.run("admin app https://app.example");

    let checkout = shop.run(&format!(
        "checkout set {PAGE} --invoices --to {}",
        folder.display()
    ));
    let (_, code) = checkout["link"].as_str().unwrap().split_once('#').unwrap();
    code.to_owned()
}

/// Waits until the browser has left for the shop's page, which it can't load. Returns the fragment.
#[track_caller]
pub fn wait_for_shop(browser: &Browser) -> String {
    let fragment = || {
        let history = browser.devtools("Page.getNavigationHistory", json!({}));
        let entry = &history["entries"][history["currentIndex"].as_u64()? as usize];
        let fragment = entry["url"].as_str()?.strip_prefix(PAGE)?;
        Some(fragment.to_owned())
    };
    until("she is back at the shop", 60, || fragment().is_some());
    fragment().unwrap()
}

/// The parcel code in the fragment of a way back.
pub fn parcel_in(fragment: &str) -> String {
    let mut pairs = fragment.split('&');
    let code = pairs.find_map(|pair| pair.strip_prefix("parcel="));
    code.expect("the way back has a parcel code").to_owned()
}

/// Returns the label that staff get for a parcel code.
pub fn label(shop: &Node, code: &str, options: &str) -> String {
    let parcel = shop.run(&format!("parcel {code} {options}"));
    parcel["address"]["label"].to_string()
}

/// Chooses the text of the browser's language.
pub fn pick<'t>(browser: &Browser, english: &'t str, french: &'t str) -> &'t str {
    if browser.habits.french {
        french
    } else {
        english
    }
}

/// Types another address with its recipient into an order's sheet.
pub fn type_gift(browser: &Browser) {
    browser.click("#other_address");
    browser.fill("#recipient", "Ben Okafor");
    browser.select("[name=country]", "GB");
    browser.fill("#street", "18 Weaver Street");
    browser.fill("#postcode", "BS1 4ST");
    browser.fill("#city", "Bristol");
}

#[test]
fn she_sends_two_orders_and_takes_them_back_in_both_languages() {
    let Some(web) = crate::domain::beside_site() else {
        return;
    };

    for habits in [0b00000, 0b00110] {
        let world = World::new(Engine::Sled);
        let mut browser = Browser::start(world.directory(), BrowserSetup::from_bits(habits));
        browser.audits = true;
        let trust = web.join("root.pem").display().to_string();
        let mut ana = world.home("ana", "person");
        ana.environment.push(("SSL_CERT_FILE".to_owned(), trust));
        if browser.habits.french {
            ana.environment
                .push(("LC_ALL".to_owned(), "fr_FR.UTF-8".to_owned()));
        }
        ana.start();
        ana.run("set 'contact/me/name=Ana Martin' 'contact/me/street=18 quai Perrache'");
        ana.run("set contact/me/postcode=69002 contact/me/city=Lyon contact/me/country=FR");

        let mut shop = world.home(SHOP, "company");
        shop.listen = vec!["/ip4/203.0.113.7/tcp/0".to_owned()];
        shop.start();
        let _relay = crate::shop::counter_codes::relay_of(&world, &shop);
        let published = web.join("www/.well-known");
        let code = open_checkout(&shop, &published);

        let checkout = Checkout {
            browser: &browser,
            ana: &ana,
            shop: &shop,
            link: format!("web+allod:https://app.example/#{code}"),
        };
        let home = checkout.order_to_her_home();
        let gift = checkout.order_a_gift_by_typed_code();
        checkout.refuse_a_thiefs_order(&home);
        checkout.see_each_name_before_taking_all_back();
        checkout.take_back(&home, &gift);
        checkout.lend_the_gift_again(&gift);

        fs::remove_file(published.join("allod.json")).unwrap();
        checkout.use_allod();
        browser.find("#failed");
        browser.audit_screen("order-failed");
        browser.click("#no");
        browser.find("#basket");
    }
}

struct Checkout<'c> {
    browser: &'c Browser,
    ana: &'c Node,
    shop: &'c Node,
    link: String,
}

impl Checkout<'_> {
    /// Opens a link as the desktop would.
    fn open(&self, link: &str) {
        let opened = self.ana.run(&format!("open '{link}'"));
        self.browser.go(opened["url"].as_str().unwrap());
    }

    fn use_allod(&self) {
        self.browser.go(BASKET);
        self.open(&format!("{}&checkout={STATE}", self.link));
    }

    fn visit(&self, path: &str) {
        self.browser
            .go(self.ana.run("open")["url"].as_str().unwrap());
        self.browser.go(path);
    }

    fn count_loans(&self) -> usize {
        self.ana.items("loans").len()
    }

    /// Returns the parcel code.
    fn order_to_her_home(&self) -> String {
        let browser = self.browser;
        self.use_allod();
        browser.click("#no");
        assert_eq!(wait_for_shop(browser), format!("#allod={STATE}"));
        assert_eq!(self.count_loans(), 0);

        self.use_allod();
        browser.wait_for_text(".tag.good", SITE);
        for truth in [
            SHOP,
            "DPD",
            "69002 Lyon",
            pick(browser, "tax law", "loi fiscale"),
        ] {
            browser.wait_for_text("#consequences", truth);
        }
        browser.audit_screen("order");
        browser.click("#lend");
        let fragment = wait_for_shop(browser);
        assert!(
            fragment.starts_with(&format!("#allod={STATE}&")),
            "{fragment}"
        );
        assert!(!fragment.contains("Perrache") && !fragment.contains("Martin"));

        // The browser's Back button leads to the sheet, where another tap lends nothing more.
        let history = browser.devtools("Page.getNavigationHistory", json!({}));
        let sheet = history["currentIndex"].as_u64().unwrap() as usize - 1;
        let entry = json!({ "entryId": history["entries"][sheet]["id"] });
        browser.devtools("Page.navigateToHistoryEntry", entry);
        browser.click("#lend");
        assert_eq!(wait_for_shop(browser), fragment);
        assert_eq!(self.count_loans(), 1);

        let code = parcel_in(&fragment);
        assert!(label(self.shop, &code, "--order 1042 --for DPD").contains("Ana Martin"));
        code
    }

    /// Returns the parcel code.
    fn order_a_gift_by_typed_code(&self) -> String {
        let browser = self.browser;
        self.open(&self.link);
        browser.follow(BUTTON);
        type_gift(browser);
        browser.fill("#recipient", "");
        browser.follow("#lend");
        browser.find("#said");
        browser.fill("#recipient", "Ben Okafor");
        browser.audit_screen("order-gift");
        browser.follow("#lend");

        browser.wait_for_text("#parcel", SITE);
        browser.wait_for_text(".facts", "BS1 0ZZ Bristol");
        browser.audit_screen("order-code");
        assert_eq!(self.count_loans(), 2);
        browser.texts("#parcel .value").remove(0)
    }

    fn refuse_a_thiefs_order(&self, code: &str) {
        let browser = self.browser;
        self.shop
            .expect_refusal(&format!("parcel {code} --order 666"));
        until("she is asked", 60, || {
            !self.ana.items("request list").is_empty()
        });

        self.visit("/");
        browser.follow("main a[href^='/asks/']");
        browser.wait_for_text("h1", "666");
        browser.audit_screen("order-question");
        browser.follow("#no");
        self.shop
            .expect_refusal(&format!("parcel {code} --order 666"));
        assert_eq!(self.count_loans(), 2);
    }

    fn see_each_name_before_taking_all_back(&self) {
        self.visit(&format!("/take-back?from={SHOP}"));
        let values = self.browser.texts(".facts").remove(0);
        for value in ["Ana Martin", "Perrache", "Ben Okafor", "Weaver"] {
            assert!(values.contains(value), "{values}");
        }

        let queue = control::request(self.shop, "GET", "/v1/customers/queue", "").body;
        assert!(
            queue.contains(r#""scans":[]"#),
            "nobody is at the counter: {queue}"
        );
    }

    /// The shop made no label for the gift, so only she knows where its order goes.
    fn lend_the_gift_again(&self, code: &str) {
        let browser = self.browser;
        let parcel = format!("parcel {code} --order 1043");
        self.shop.expect_refusal(&parcel);
        until("she is asked", 60, || {
            let asks = self.ana.items("request list");
            asks.iter().any(|ask| ask["order"] == "1043")
        });

        self.visit("/");
        browser.follow("main a[href^='/asks/']");
        browser.find("#address_home");
        let chosen = "return document.querySelectorAll('[name=address]:checked').length";
        assert_eq!(browser.run_script(chosen), 0);
        browser.audit_screen("order-question-where");
        browser.click("#address0");
        browser.follow("#lend");
        until("the label has the gift's name", 60, || {
            let label = self.shop.try_run(&parcel);
            label.is_ok_and(|label| label["fields"]["name"] == "Ben Okafor")
        });
    }

    fn take_back(&self, home: &str, gift: &str) {
        let browser = self.browser;
        let company = format!("/companies/{SHOP}");
        self.visit(&company);
        let given = pick(
            browser,
            "Given to DPD for order 1042.",
            "transmise à DPD pour la commande 1042.",
        );
        browser.wait_for_text("#orders", given);
        let orders = browser.texts("#orders li");
        assert_eq!(orders.len(), 2);
        let has_order = |code: &str, name: &str| {
            let mut rows = orders.iter();
            rows.any(|row| row.contains(code) && row.contains(name))
        };
        assert!(has_order(home, "Ana Martin") && has_order(gift, "Ben Okafor"));
        browser.audit_screen("orders");

        let cannot_send = pick(browser, "send your parcel", "envoyer votre colis");
        for code in [gift, home] {
            self.visit(&company);
            let script = format!(
                "return [...document.querySelectorAll('#orders a')].find(link => link.textContent.includes({})).href",
                json!(code)
            );
            browser.go(browser.run_script(&script).as_str().unwrap());
            let said = browser.texts("main").remove(0);
            assert_eq!(said.contains(cannot_send), code == gift, "{said}");
            assert!(
                !said.contains(pick(browser, "invoice", "facture")),
                "{said}"
            );
            browser.audit_screen(if code == gift {
                "order-take-back"
            } else {
                "order-take-back-late"
            });

            browser.follow(BUTTON);
            let removed = pick(
                browser,
                "Its Allod has removed",
                "Son Allod dit avoir supprimé",
            );
            browser.wait_for_text("main", removed);
        }
        browser.audit_screen("order-taken-back");

        self.visit(&company);
        browser.click("#orders summary");
        assert_eq!(browser.texts("#orders details li").len(), 2);
        assert_eq!(browser.texts("#orders li").len(), 2);
        browser.audit_screen("orders-ended");
    }
}
