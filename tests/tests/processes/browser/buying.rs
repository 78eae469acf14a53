//! Browser tests of buying: from a contract that became dearer to a chosen offer.

use std::{fmt::Write, fs};

use allod_harness::{
    BackgroundCommand, Engine, Node, World,
    browser::{Browser, BrowserSetup},
    eventually, pair, require_tools, until,
};
use allod_text::time_text::{parse_rfc3339, rfc3339};
use serde_json::{Value, json};

use crate::household::insights::{bring_statement, clock_at, enter};

const NAME: &str = "contact/me/name";
const SUBMIT: &str = "main form.stack .actions button";

struct Visit {
    browser: Browser,
    ana: Node,
    lumen: Node,
    brise: Node,
    world: World,
}

#[test]
fn a_person_goes_from_dearer_electricity_to_a_chosen_offer_in_english() {
    scenario(super::RUNS[0]);
}

#[test]
fn a_person_goes_from_dearer_electricity_to_a_chosen_offer_in_french() {
    scenario(super::RUNS[1]);
}

fn scenario(habits: u8) {
    let world = World::new(Engine::Sled);
    require_tools(&["faketime"]);
    let mut browser = Browser::start(world.directory(), BrowserSetup::from_bits(habits));
    browser.audits = true;
    browser.habits.keyboard = false;
    let [ana, lumen, brise] = [
        ("Ana", "person"),
        ("Lumen", "company"),
        ("Brise", "company"),
    ]
    .map(|(name, kind)| {
        let mut node = world.home(name, kind);
        node.environment = clock_at("2031-01-06");
        node.started()
    });

    let mut visit = Visit {
        browser,
        ana,
        lumen,
        brise,
        world,
    };
    visit.prepare();
    visit.present_tariff();
    visit.standing_offers();
    visit.ask();
    visit.publish();
    visit.choose();
    visit.close_another();
    visit.choose_and_cancel();
}

impl Visit {
    fn says(&self, english: &'static str, french: &'static str) -> &'static str {
        if self.browser.habits.french {
            french
        } else {
            english
        }
    }

    fn step(&self, selector: &str, name: &str) {
        self.browser.follow(selector);
        self.browser.audit_screen(name);
    }

    /// The prices on the screen, in cents.
    fn prices(&self) -> Vec<u32> {
        let cents = |text: String| {
            text.replace(|sign: char| !sign.is_ascii_digit(), "")
                .parse()
                .unwrap()
        };
        self.browser
            .texts(".compared .value")
            .into_iter()
            .map(cents)
            .collect()
    }

    fn file(&self, offer: &Value) -> String {
        let file = self.world.directory().join("offer.json");
        fs::write(&file, offer.to_string()).unwrap();
        file.display().to_string()
    }

    /// In her last 100 days she used 0.6 kWh in each hour from 22:00 to 06:00, and 0.2 in the
    /// others. That is 1,752 and 1,168 kWh a year.
    fn prepare(&self) {
        let Self { ana, world, .. } = self;
        let paid = (1..=12).map(|month| {
            format!(
                "2030-{month:02}-20;PRLV SEPA ONDELLE ENERGIE;-{},00;EUR\n",
                if month < 12 { 68 } else { 79 }
            )
        });
        bring_statement(world, ana, &paid.collect::<String>());
        let first = parse_rfc3339("2030-09-23T00:00:00Z").unwrap();
        let at = |hour| rfc3339(first.after(std::time::Duration::from_hours(hour)));
        let mut used = String::new();

        for hour in 0..100 * 24 {
            let kwh = if (6..22).contains(&(hour % 24)) {
                "0.2"
            } else {
                "0.6"
            };
            writeln!(used, "{kwh}, {}, {}", at(hour), at(hour + 1)).unwrap();
        }

        let file = world.directory().join("meter.csv");
        fs::write(&file, format!("Consumption (kwh), Start, End\n{used}")).unwrap();
        ana.run(&format!("import {}", file.display()));
        ana.run("set 'contact/me/name=Ana Martin' contact/me/country=France contact/me/email=ana@example.org");
        for shop in [&self.lumen, &self.brise] {
            pair(shop, ana);
            shop.run("terms accept SD-BASE-DP");
        }

        let price = json!({"currency": "EUR", "monthly": "9", "kwh": "0.15"});
        let large = json!({"name": self.says("Large homes", "Grande maison"), "category": "energy",
            "areas": ["FR"], "price": price, "asks": [NAME],
            "requires": [{"answer": "answer/energy/yearly", "min": 9000}]});
        self.brise
            .run(&format!("offer publish {}", self.file(&large)));
        if self.browser.habits.french {
            enter(ana).submit("/settings", "/settings/language", "lang=fr");
        }
        self.browser.go(ana.run("open")["url"].as_str().unwrap());
    }

    fn present_tariff(&self) {
        let browser = &self.browser;
        browser.go("/buy");
        browser.audit_screen("buy-empty");
        browser.go("/contracts");
        browser.find("a[href^='/buy/new']");
        browser.go("/");
        browser.wait_for_text("#todo", "Ondelle");
        browser.audit_screen("today-dearer");
        browser.follow("#todo a[href^='/buy/new']");
        assert_eq!(
            browser.run_script("return [category.value, area.value]"),
            json!(["energy", "FR"])
        );
        browser.click("main summary");
        browser.audit_screen("quote_request");
        browser.follow(SUBMIT);
        browser.fill("#monthly", "12,50");
        browser.fill("#kwh", "twenty");
        browser.follow(SUBMIT);
        browser.find("#kwh[aria-invalid]");
        browser.click("main summary");
        browser.audit_screen("tariff-wrong");
        browser.fill("#kwh", "0.2");
        browser.follow(SUBMIT);
        browser.click(".compared details.more summary");
        browser.follow(".compared a[href*='tariff']");
        browser.fill("#kwh", "0,27");
        self.step(SUBMIT, "offers-alone");
        assert_eq!(self.prices(), [12 * 1_250 + 2_920 * 27]);

        browser.follow(".rows a[href$='tariff']");
        browser.click("main summary");
        for (name, text) in [
            ("#from", "Tilleul"),
            ("#kwh", "0.30"),
            ("#off_peak", "0.25"),
            ("#hours", "22h-6h"),
        ] {
            browser.fill(name, text);
        }
        browser.follow(SUBMIT);
        assert_eq!(self.prices()[0], 1_752 * 25 + 1_168 * 30);
        browser.click(".compared > :first-child details.more summary");
        browser.follow(".compared > :first-child button[name=offer]");
        assert_eq!(self.prices().len(), 1);
        browser.go("/");
        browser.follow("#todo a[href^='/buy/new']");
        assert_eq!(self.prices().len(), 1);
    }

    /// The cheapest offer stands last, since she does not meet its criterion.
    fn standing_offers(&self) {
        let browser = &self.browser;
        browser.click("details:has([name=peer]) summary");
        browser.follow("button[name=peer][value=Brise]");
        browser.wait_for_text(
            ".compared > :last-child",
            self.says("Large homes", "Grande maison"),
        );
        assert_eq!(self.prices(), [93_840, 54_600]);

        browser.find(".compared > :last-child .late");
        assert_eq!(
            browser.run_script("return document.querySelector('a[href*=choose]')"),
            Value::Null
        );
    }

    fn ask(&self) {
        let browser = &self.browser;
        let lumen = &self.lumen;
        browser.follow("a[href$='tell']");
        browser.fill("#other", "Tilleul");
        self.step(SUBMIT, "quote-request-letter");
        browser.click("[value=eml]");
        let letter = self.world.directory().join("quote-request-tilleul.eml");
        until("the letter is saved", 30, || letter.exists());
        browser.follow("main a.back");

        browser.follow("a[href$='tell']");
        assert_eq!(
            browser.run_script("return document.querySelector('input:checked')"),
            Value::Null
        );
        browser.run_script("who.value = 'Lumen'");
        browser.click("input[value$='yearly']");
        browser.fill("#say", "Green power");
        browser.audit_screen("quote-request-ask");
        self.step(SUBMIT, "quote-request-leaves");
        assert!(lumen.items("quote received").is_empty());
        browser.follow("[value=send]");
        let quote_request = eventually("the quote request arrives", 60, || {
            lumen.items("quote received").pop()
        });
        assert_eq!(
            (&quote_request["tells"], &quote_request["says"]),
            (
                &json!({"answer/energy/yearly": 3000}),
                &json!("Green power")
            )
        );
        assert!(!quote_request.to_string().contains("Ondelle"));

        browser.go("/");
        let night = json!({"name": self.says("Night", "Nuit"), "asks": [NAME, "contact/me/phone"], "keeps": "1y",
            "price": {"currency": "EUR", "once": "20", "monthly": "15", "kwh": "0.27", "zone": "UTC",
                "rates": [{"hours": "meter", "kwh": "0.12"}]},
            "requires": [{"answer": "answer/energy/yearly", "min": 2000}],
            "facts": {"binding_months": 12, "exit_fee": "49.5", "renewable_percent": 100}});
        lumen.run(&format!(
            "offer make {} --file {}",
            quote_request["quote_request"].as_str().unwrap(),
            self.file(&night)
        ));
        browser.wait_for_text("#todo", "Lumen");
        browser.audit_screen("today-offer");
        // The offers stay on Today until she has chosen.
        browser.follow("#todo a[href^='/buy/i-']");
        browser.go("/");
        self.step("#todo a[href^='/buy/i-']", "offers-no-hours");
        browser.fill("#hours", "22:00-06:00");
        browser.follow("form[action*=hours] button");
        assert_eq!(
            self.prices(),
            [2_000 + 12 * 1_500 + 1_752 * 12 + 1_168 * 27, 93_840, 54_600]
        );
        browser.wait_for_text(
            ".compared > :first-child .tag + .tag",
            self.says("Saves about €212.80", "environ 212,80"),
        );
        browser.click("#months summary");
        browser.audit_screen("offers");
        // October has 31 days of 4.8 and 3.2 kWh.
        assert!(
            browser.texts("#months tbody tr")[1]
                .contains(self.says("€79.46€59.64", "79,46\u{a0}€59,64"))
        );

        // The same offer again gets no second card, and a price that leaves her use out wins
        // nothing.
        lumen.run(&format!(
            "offer make {} --file {}",
            quote_request["quote_request"].as_str().unwrap(),
            self.file(&night)
        ));
        let flat = json!({"name": "Flat", "price": {"currency": "EUR", "monthly": "8"}});
        lumen.run(&format!(
            "offer make {} --file {}",
            quote_request["quote_request"].as_str().unwrap(),
            self.file(&flat)
        ));
        browser.wait_for_text(
            ".compared > :nth-child(3)",
            self.says("usage not included", "consommation non comprise"),
        );
        assert_eq!(self.prices(), [72_560, 93_840, 9_600, 54_600]);
        assert!(
            !browser.texts(".compared > :nth-child(3)")[0].contains(self.says("Saves", "de moins"))
        );
        browser.wait_for_text(
            ".compared > :first-child",
            self.says("Lowest price", "Le prix le plus bas"),
        );
    }

    fn publish(&self) {
        let browser = &self.browser;
        let home = self.browser.run_script("return location.pathname");
        self.step("a[href$='public=yes']", "quote-request-no-relay");
        browser.find("a[href='/settings/relays']");
        let port = allod_harness::free_port();
        let url = format!("http://127.0.0.1:{port}");
        let listen = format!("127.0.0.1:{port}");
        let serve = [
            "relay", "serve", "--json", "--url", &url, "--listen", &listen,
        ];

        // A market refuses a quote request whose last day is far from its own clock.
        let mut relay = BackgroundCommand::start(
            self.world
                .uninitialised_node("relay")
                .command(&serve)
                .envs(clock_at("2031-01-06")),
        );
        relay.next_json();
        self.ana.run(&format!("relay add {url} --yes"));
        browser.go(home.as_str().unwrap());
        self.step("a[href$='public=yes']", "quote-request-publish");
        self.step(SUBMIT, "quote-request-public");
        browser.wait_for_text(
            ".decide",
            self.says("The market sees your IP address", "votre adresse IP"),
        );
        assert_eq!(browser.texts(".facts mark").len(), 3);

        self.step("[value=send]", "offers-published");
        assert_eq!(self.ana.items("quote list")[0]["relays"], json!([url]));
        browser.go("/buy/sources/block?domain=spam.example&then=/buy/sources");
        browser.audit_screen("offers-block");
        self.step(super::BUTTON, "offers-sources");
        browser.follow("[value='spam.example']");
        browser.go("/companies/Brise");
        browser.click("#offers summary");
        browser.audit_screen("company-followed");
        browser.go(home.as_str().unwrap());
    }

    fn choose(&self) {
        let browser = &self.browser;
        let lumen = &self.lumen;
        self.step("a[href*=choose]", "offer-missing");
        browser.fill("[name$=phone]", "06 39 98 12 34");
        self.step("form[action*=again] button", "offer-choose");
        assert_eq!(
            browser.texts(".facts dd > mark"),
            ["Ana Martin", "06 39 98 12 34"]
        );
        browser.wait_for_text(".decide", self.says("signs no contract", "sans signer"));

        browser.wait_for_text(
            "main",
            self.says("also gets your changes", "changements lui sont transmis"),
        );
        assert!(lumen.read_lent(NAME, "Ana").is_err());

        browser.follow("#choose .actions button");
        lumen.wait_for_value("contact/me/phone", "Ana", "06 39 98 12 34");
        browser.wait_for_text(
            ".top",
            self.says("You chose Lumen", "Vous avez choisi Lumen"),
        );
        browser.audit_screen("offer-chosen");
        assert!(
            lumen.read_lent("contact/me/email", "Ana").is_err()
                && self.brise.read_lent(NAME, "Ana").is_err()
        );
    }

    fn close_another(&self) {
        let browser = &self.browser;
        browser.go("/buy/new");
        browser.fill("#text", "<img src=x> A desk lamp");
        browser.run_script("category.value = 'shopping'");
        self.step(SUBMIT, "offers-none");
        self.step("a[href$=close]", "quote-request-close");
        self.step(super::BUTTON, "buy");
        assert_eq!(self.ana.items("quote list")[0]["state"], "closed");
    }

    /// The cheapest offer does not take her terms. The dearest asks for her income, and its company
    /// is away.
    fn choose_and_cancel(&mut self) {
        let income = "answer/income/monthly";
        for (name, once, asks, terms) in [
            ("Ads", "1", NAME, "ATP-DP"),
            ("Plain", "2", NAME, "DP"),
            ("Credit", "3", income, "DP"),
        ] {
            let offer = json!({"name": name, "category": "bank", "areas": ["FR"], "asks": [asks],
                "terms": [format!("SD-BASE-{terms}")], "price": {"currency": "EUR", "once": once}});
            self.brise
                .run(&format!("offer publish {}", self.file(&offer)));
        }

        self.ana.run("offer follow Brise --category bank");
        let quote_request = self
            .ana
            .run("quote add Bank --category bank --terms SD-BASE-DP")["quote_request"]
            .take();
        self.browser
            .go(&format!("/buy/{}", quote_request.as_str().unwrap()));
        self.browser
            .wait_for_text(".compared > :nth-child(3)", "Ads");
        self.brise.stop();
        let browser = &self.browser;
        assert_eq!(self.prices(), [200, 300, 100]);

        browser.wait_for_text(
            ".compared > :first-child",
            self.says("Lowest price", "Le prix le plus bas"),
        );
        self.step(
            ".compared > :nth-child(3) a[href*=choose]",
            "offer-their-terms",
        );
        browser.wait_for_text(
            ".card > .part",
            self.says("doesn’t accept your terms", "n’accepte pas vos conditions"),
        );
        browser.follow(".decide a");

        self.step(
            ".compared > :nth-child(2) a[href*=choose]",
            "offer-delicate",
        );
        browser.wait_for_text(
            ".asked",
            self.says("Sensitive, and required", "Sensible, et nécessaire"),
        );
        assert_eq!(
            browser.run_script("return document.forms.choose.checkValidity()"),
            json!(false)
        );

        browser.click(".asked input");
        self.step("#choose .actions button", "offer-waiting");
        assert_eq!(self.prices(), [300, 200, 100]);

        browser.follow(".note [data-wait] button");
        browser.wait_for_text(
            ".note:not(#said)",
            self.says("You cancelled your choice", "Vous avez annulé votre choix"),
        );

        // She has no choice again, so Today has the offers, and reports no failure.
        browser.go("/");
        let item = format!("#todo li:has(a[href*={quote_request}])");
        let compare = self.says("Compare offers", "Comparer les offres");
        let items = browser.texts(&item);
        assert!(items.len() == 1 && items[0].contains(compare), "{items:?}");
    }
}
