//! A newcomer's tour of the demo, with Ana's page and the shop's in two browsers. It also takes the
//! guide's pictures.

use allod_harness::{
    Engine, World,
    browser::{Browser, BrowserSetup},
    demo::Demo,
    until,
};
use jiff::ToSpan;

use super::BUTTON;

const ANA: &str = "Ana Martin";

struct Tour {
    ana: Browser,
    shop: Browser,
    demo: Demo,
    _world: World,
}

#[test]
fn a_newcomer_lends_sees_it_at_the_shop_and_takes_it_back_in_english() {
    tour(BrowserSetup::from_bits(0), "en");
}

#[test]
fn a_newcomer_lends_sees_it_at_the_shop_and_takes_it_back_in_french() {
    tour(
        BrowserSetup {
            french: true,
            ..BrowserSetup::from_bits(0)
        },
        "fr",
    );
}

fn tour(habits: BrowserSetup, lang: &str) {
    let world = World::new(Engine::Sled);
    let demo = Demo::start(&world, lang);
    let [ana, shop] = [&demo.ana_link, &demo.shop_link].map(|link| {
        let mut browser = Browser::start(world.directory(), habits);
        browser.audits = true;
        browser.go(link);
        browser
    });

    let tour = Tour {
        ana,
        shop,
        demo,
        _world: world,
    };
    tour.see_the_household();
    tour.lend();
    tour.change();
    tour.take_back();
    tour.see_the_shop();
    tour.order_online();
    tour.cancel_a_contract();
    tour.choose_an_offer();
    tour.plan_a_move();
    tour.lock_the_shop();
}

impl Tour {
    fn says(&self, english: &'static str, french: &'static str) -> &'static str {
        if self.ana.habits.french {
            french
        } else {
            english
        }
    }

    fn see_the_household(&self) {
        for (path, text, name) in [
            ("/", "Plomberie Roux", "today"),
            ("/import", "statement.csv", "import"),
            ("/contracts", "Mistral Assurances", "contracts"),
            ("/documents", "Plomberie Roux", "bills"),
            ("/companies/Ondelle Energie", "79", "company"),
        ] {
            self.ana.go(path);
            self.ana.wait_for_text("main", text);
            look(&self.ana, name);
        }
    }

    /// She lends, and the shop opens her address at its counter. Its other screens are no further
    /// use.
    fn lend(&self) {
        let Self { ana, shop, .. } = self;
        ana.go("/");
        ana.follow("#todo a.button[href^='/asks/']");
        look(ana, "ask");
        ana.follow("#lend");

        shop.follow("#waiting li:last-child a");
        shop.wait_for_text("#serving #label", "12 rue des Lilas");
        shop.follow("#serving a[href^='/customers/']");
        shop.wait_for_text("h1", ANA);
        look(shop, "customer");
        shop.click("#lent summary");
        shop.follow("#lent form.part button");
        shop.wait_for_text("main", "12 rue des Lilas");
        look(shop, "lent");
        self.await_uses(1);

        ana.go(&format!(
            "/companies/{}",
            self.says("Corner Shop", "Épicerie du Coin")
        ));
        ana.illustrate_readme(shop);
    }

    /// The shop's open screen shows the new street, and that is no further use.
    fn change(&self) {
        self.demo
            .ana
            .run("set 'contact/me/street=8 rue des Glycines'");
        self.shop.wait_for_text("main", "8 rue des Glycines");
        self.await_uses(1);
    }

    /// The address leaves the shop's open screen.
    fn take_back(&self) {
        let Self { ana, shop, .. } = self;
        ana.follow("a[href*='take-back'][href*=street]");
        look(ana, "take-back");
        ana.follow(BUTTON);
        shop.wait_for_value("!document.querySelector('main').textContent.includes('Glycines')");
        shop.wait_for_text("main", "Ana Martin");
    }

    fn see_the_shop(&self) {
        let shop = &self.shop;
        shop.go("/customers?q=lyon&purpose=DeliveryOfGoods");
        shop.wait_for_text("table", "48 allée des Tilleuls");
        look(shop, "customers");

        // The guide shows the form, since nobody could use the demo's code.
        shop.go("/code/new");
        shop.click("#address_needed");
        shop.click("option[value=DeliveryOfGoods]");
        look(shop, "code");
    }

    /// She orders on the shop's website, and the shop turns what that has stored into her label.
    fn order_online(&self) {
        let Self { ana, shop, .. } = self;
        ana.go(&self.demo.web_shop_link);
        ana.click("#allod-use");
        ana.wait_for_text("#consequences", "69003 Lyon");
        look(ana, "order");
        ana.click("#lend");
        ana.find("#allod-checkout[data-status=filled]");
        ana.follow("#order");

        let stored = ana.texts(".facts dd");
        assert_eq!(stored[0], "Allod Customer");
        assert_eq!(stored[2..], ["69003", "Lyon", "FR"]);
        let counter = ana.wait_for_value("document.querySelector('#counter').href");
        shop.go(counter.as_str().unwrap());
        shop.fill("#parcel #code", &stored[1]);
        shop.fill("#parcel #order", "1042");
        shop.follow("#parcel button");
        shop.wait_for_text("#label", ANA);
        shop.wait_for_text("#label", "8 rue des Glycines");
        look(shop, "parcel");
        ana.go(&self.demo.ana_link);
    }

    fn cancel_a_contract(&self) {
        let ana = &self.ana;
        ana.go("/companies/Telora Telecom");
        ana.click("details.more:has(a[href*=cancel]) summary");
        ana.follow("a[href*=cancel]");
        ana.follow("main button");
        ana.fill("#number", "77-1042");
        ana.fill("#email", "clients@telora.example");
        ana.follow("#notice .decide button");
        ana.wait_for_text("h1", self.says("Your letter", "Votre lettre"));
        look(ana, "cancel-letter");
    }

    fn choose_an_offer(&self) {
        let ana = &self.ana;
        ana.go("/");
        ana.follow("#todo a[href^='/buy/i-']");
        assert_eq!(ana.texts(".compared > .card").len(), 3);
        look(ana, "offers");

        ana.follow("a[href*=choose]");
        ana.follow("#choose .actions button");
        ana.wait_for_text(
            ".top",
            self.says("You chose Lumen", "Vous avez choisi Lumen"),
        );
        look(ana, "offer-chosen");
    }

    fn plan_a_move(&self) {
        let day = jiff::ZonedDateTime::now().date() + 33.days();
        self.demo.ana.run(&format!(
            "letter moving --street '5 rue des Ormes' --postcode 69004 --city Lyon --on {day} --yes"
        ));
        self.ana.go("/move");
        self.ana.wait_for_text("#todo", "Mistral Assurances");
        look(&self.ana, "move");
    }

    /// An open table of values does not outlast the lock.
    fn lock_the_shop(&self) {
        self.shop.go("/customers?purpose=DeliveryOfGoods");
        self.shop.wait_for_text("table", "48 allée des Tilleuls");
        self.demo.shop.run("lock");
        self.shop.wait_for_value("location.pathname == '/open'");
        look(&self.shop, "locked");
    }

    /// Waits until Ana has heard of exactly this many uses of her street.
    fn await_uses(&self, count: u64) {
        until("Ana hears of the use", 60, || {
            let uses = self.demo.ana.items("loans used");
            let of_street = uses
                .iter()
                .filter(|line| line["path"] == "contact/me/street");
            of_street
                .map(|line| line["count"].as_u64().unwrap())
                .sum::<u64>()
                == count
        });
    }
}

/// Checks a screen, which must say that it is a demo's.
#[track_caller]
fn look(browser: &Browser, name: &str) {
    browser.find("aside.demo");
    browser.audit_screen(&format!("demo-{name}"));
}
