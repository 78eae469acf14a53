//! Browser tests in which a shop and a person, each on their own page, reach a loan, an invoice and
//! an unasked loan.

use allod_harness::{
    Engine, Node, World,
    browser::{Browser, BrowserSetup},
    until,
};

use super::RUNS;

/// The first button of a form that fills a screen.
const SEND: &str = "main form.stack .actions button";

struct Scenario {
    browser: Browser,
    shop: Node,
    ana: Node,
    /// The origins of the two pages.
    counter: String,
    home: String,
    /// The address of Ana's screen on the shop's page.
    customer: String,
}

#[test]
fn two_pages_alone_reach_a_loan_an_invoice_and_an_unasked_loan() {
    for habits in [RUNS[0], RUNS[1]] {
        let world = World::new(Engine::Sled);
        let browser = Browser::start(world.directory(), BrowserSetup::from_bits(habits));
        let scenario = Scenario::begin(&world, browser);
        scenario.ask_and_lend();
        scenario.look_once();
        scenario.link();
        scenario.accept_terms_and_lend_unasked();
        scenario.ask_all_and_withdraw();
        scenario.report_a_leak_and_name_a_site();
        scenario.give_an_invoice();
        scenario.take_back_and_disconnect();
    }
}

impl Scenario {
    fn begin(world: &World, mut browser: Browser) -> Self {
        browser.audits = true;
        browser.habits.keyboard = false;
        let ana = world.person("Ana");
        let shop = world.company("Cave");
        let mut inviting = shop.spawn("peer invite --yes --json");
        ana.run(&format!(
            "peer accept {} --yes",
            inviting.next_json()["invitation"].as_str().unwrap()
        ));
        assert_eq!(inviting.wait_for_exit().0, 0);

        ana.run("set contact/me/name='Ana Martin' contact/me/email=ana@example.org contact/me/phone=0639981234");
        ana.run("set contact/me/street='8 rue des Glycines' contact/me/postcode=69003 contact/me/city=Lyon");
        let [counter, home] = [&shop, &ana].map(|node| {
            if browser.habits.french {
                crate::household::insights::enter(node).submit(
                    "/settings",
                    "/settings/language",
                    "lang=fr",
                );
            }
            browser.go(node.run("open --print")["url"].as_str().unwrap());
            browser
                .run_script("return location.origin")
                .as_str()
                .unwrap()
                .to_owned()
        });
        browser.go(&format!("{counter}/companies/Ana"));
        let customer = browser
            .run_script("return location.href")
            .as_str()
            .unwrap()
            .to_owned();
        assert!(customer.contains("/customers/c-"), "{customer}");

        Self {
            browser,
            shop,
            ana,
            counter,
            home,
            customer,
        }
    }

    fn awaits(&self, selector: &str, english: &str, french: &str) {
        self.browser.wait_for_text(
            selector,
            if self.browser.habits.french {
                french
            } else {
                english
            },
        );
    }

    fn shows(&self, text: &str) -> bool {
        self.browser.texts("main").concat().contains(text)
    }

    fn ask_and_lend(&self) {
        let browser = &self.browser;
        self.awaits(".top .tag", "Not verified", "Non vérifié");
        browser.audit_screen("customer-new");
        browser.follow("#lent a[href$='/ask']");
        browser.click("option[value=DeliveryOfGoods]");
        browser.fill("#reason", "To bring you your wine.");
        browser.follow(SEND);
        self.awaits("#said", "at least one detail", "au moins une information");
        for answer in ["#name_needed", "#address_needed", "#phone_optional"] {
            browser.click(answer);
        }
        browser.audit_screen("customer-ask");
        browser.follow(SEND);
        self.awaits("#asked", "Waiting", "En attente");

        browser.go(&self.home);
        browser.wait_for_text("#todo", "Cave");
        browser.follow("#todo .button");
        assert!(
            self.shows("To bring you your wine."),
            "what was typed outlasts a mistake"
        );
        browser.follow("#lend");
        browser.go(&self.customer);
        browser.wait_for_text("#label", "Ana Martin");
        let repeated = browser.run_script("return document.querySelector('#lent .marks') !== null");
        assert_eq!(repeated, false, "the label shows the whole loan");
    }

    fn look_once(&self) {
        let browser = &self.browser;
        browser.wait_for_text("#label", "8 rue des Glycines");
        self.awaits("#lent", "Customers are told", "sont informés");
        browser.click("#lent summary");
        browser.fill("#reason", "parcel 7");
        browser.follow("#lent form.part button");
        browser.wait_for_text("#values mark", "8 rue des Glycines, 69003 Lyon");
        browser.audit_screen("customer-values");
        until("the showing and the note are reported", 60, || {
            self.ana.items("loans used").len() == 8
        });
        assert!(self.shows("Ana Martin"));

        self.ana.run("set contact/me/name='Ana Besson'");
        if browser.habits.scripts {
            browser.wait_for_text("main", "Ana Besson");
        }
        browser.follow("main .back");
        browser.go(&format!("{}/values?purpose=DeliveryOfGoods", self.customer));
        browser.find("#lent");
    }

    fn link(&self) {
        let browser = &self.browser;
        browser.click(".top details.more summary");
        browser.follow("a[href$='/number']");
        browser.fill("#number", "10042");
        browser.audit_screen("customer-link");
        browser.follow(SEND);
        browser.wait_for_text(".top", "10042");
    }

    fn give_an_invoice(&self) {
        let browser = &self.browser;
        let total = if browser.habits.french {
            "42,50"
        } else {
            "42.50"
        };
        for (total, english, french) in [
            ("a lot", "as a number", "comme un nombre"),
            (
                total,
                "has received invoice 2027/014",
                "a reçu la facture 2027/014",
            ),
            ("1", "already have", "déjà une facture"),
        ] {
            browser.go(&format!("{}/invoice", self.customer));
            browser.fill("#number", "2027/014");
            browser.fill("#total_with_vat", total);
            browser.fill("#note", "Six bottles");
            browser.follow(SEND);
            self.awaits("#said", english, french);
        }

        browser.audit_screen("customer-invoice");
        browser.go(&self.home);
        browser.follow("#todo .button[href^='/gifts/']");
        assert!(self.shows("Cave") && self.shows(total));

        browser.audit_screen("invoice-given");
        browser.follow("button[value=yes]");
        assert_eq!(self.ana.items("data gift list")[0]["accepted"], true);

        browser.go(&format!("{}/documents?all=true", self.home));
        browser.follow("tbody .name a");
        browser.wait_for_text("#document", "Six bottles");
        assert!(self.shows("2027/014"));
        browser.audit_screen("invoice-as-bill");
    }

    fn accept_terms_and_lend_unasked(&self) {
        let browser = &self.browser;
        self.ana.run("terms default SD-BASE-DP");
        let lend = || {
            browser.go(&format!("{}/companies/Cave", self.home));
            browser.click(".top details.more summary");
            browser.follow("a[href$='/lend']");
            browser.click("#DirectMarketing");
            browser.audit_screen("lend-for");
            browser.follow(SEND);
            assert_eq!(
                browser.run_script("return document.querySelectorAll('.asked :checked').length"),
                0
            );

            browser.click("input[value$=email]");
            browser.audit_screen("lend");
            browser.follow(SEND);
        };
        lend();
        self.awaits("#said", "Nothing was lent", "prêté");
        browser.go(&format!("{}/shop/terms", self.counter));
        browser.click("input[value=SD-BASE-DP]");
        browser.follow(SEND);
        browser.find("input[value=SD-BASE-DP]:checked");
        browser.audit_screen("shop-terms");
        browser.follow("#waiting a");
        browser.follow("button[value=accept]");
        until("the terms are signed", 60, || {
            !self.ana.items("terms agreements").is_empty()
        });
        lend();
        self.awaits(
            "#said",
            "You’ve lent your email",
            "Vous avez prêté votre e-mail",
        );
        browser.audit_screen("company-lent");
        browser.click(".top details.more summary");
        browser.follow(".top a[href$=access]");
        browser.follow(SEND);
        browser.go(&self.customer);
        self.awaits("#lent", "Direct marketing", "Prospection directe");
        self.awaits(
            "#requests",
            "Tell me what data you hold about me",
            "Dites-moi ce que vous savez de moi",
        );
    }

    fn ask_all_and_withdraw(&self) {
        let browser = &self.browser;
        let count = |thing: &str| {
            browser.go(&format!("{}/ask-all", self.counter));
            browser.click(thing);
            browser.click("option[value=DeliveryOfGoods]");
            browser.follow(SEND);
        };
        count("#address_needed");
        self.awaits("h1", "no one to ask", "personne à qui");
        count("#birthday_optional");
        self.awaits("h1", "Ask one customer", "à un client");
        browser.audit_screen("ask-all-confirm");
        browser.follow("button[value=send]");
        self.awaits("#round", "One customer", "Un client");
        browser.audit_screen("ask-all");
        browser.go(&self.customer);
        browser.audit_screen("customer");
        browser.follow("#asked button");

        until("the ask is withdrawn", 60, || {
            self.ana
                .items("request list")
                .iter()
                .any(|ask| ask["state"] == "withdrawn")
        });
    }

    fn report_a_leak_and_name_a_site(&self) {
        let browser = &self.browser;
        browser.go(&format!("{}/shop/leak", self.counter));
        browser.click("#everything");
        browser.fill("#text", "Our laptop was stolen.");
        browser.audit_screen("shop-leak");
        browser.follow(SEND);
        self.awaits("h1", "Tell one person", "Prévenir une personne");
        browser.audit_screen("shop-leak-confirm");
        assert!(self.ana.items("company breach list").is_empty());
        browser.follow("button[value=send]");
        until("the report arrives", 60, || {
            !self.ana.items("company breach list").is_empty()
        });

        browser.go("/settings");
        browser.follow("a[href='/settings/reach']");
        browser.audit_screen("settings-reach");

        browser.go("/shop/domain");
        for (site, english, french) in [
            ("no site", "isn’t a website name", "no site"),
            ("cave.localhost", "didn’t respond", "répondu"),
        ] {
            browser.fill("#site", site);
            browser.follow("main .actions button");
            self.awaits("#said", english, french);
        }
        browser.wait_for_text("main", "https://cave.localhost/.well-known/allod.json");
        browser.audit_screen("shop-domain");
        let file = crate::household::insights::enter(&self.shop)
            .get("/shop/domain/allod.json")
            .body;
        assert_eq!(file, self.shop.run("admin domain")["file"]);
    }

    fn take_back_and_disconnect(&self) {
        let browser = &self.browser;
        browser.go(&format!("{}/take-back?from=Cave", self.home));
        browser.follow(super::BUTTON);
        browser.go(&self.customer);
        self.awaits("#ended", "Copy removed", "Plus de copie");
        browser.audit_screen("customer-taken-back");
        browser.click(".top details.more summary");
        browser.follow("a[href$='/end']");
        browser.audit_screen("customer-end");
        browser.follow(super::BUTTON);
        assert_eq!(self.shop.run("peer show 10042")["state"], "closed");

        let counts = Vec::from_iter(
            self.ana
                .items("loans used")
                .iter()
                .map(|used| used["count"].clone()),
        );
        assert_eq!(
            counts,
            vec![1; 8],
            "name, street, postcode and city were shown, and read again with a note"
        );
    }
}
