//! Tests of the page in a real browser: the main job from the menu entry on, all other screens, and
//! attacks.

mod ambiguous_tables;
mod assistant;
mod bills;
mod buying;
mod company_page;
mod computed_answers;
mod corrections;
mod counter;
mod counter_codes;
mod customer;
mod demo;
mod figures;
mod gifts;
mod health;
mod letters;
mod moved_company;
mod older_loans;
pub mod orders;
mod other_screens;
mod register;
mod relocation;
mod restored_peer;
mod rights_answers;
mod rules;
mod selling;
mod shops_day;
mod terms;

use std::{
    fs,
    io::{BufRead, BufReader, Write},
    net::TcpListener,
    sync::mpsc,
};

use allod_harness::{
    Engine, Node, World,
    browser::{Browser, BrowserSetup},
    desktop::Desktop,
};
use allod_tests::bench::page::crowd;

/// Six of the 32 combinations of habits, which cover every pair.
const RUNS: [u8; 6] = [0b00000, 0b01111, 0b10011, 0b10101, 0b11010, 0b01100];
const ANA: &str = "Ana Martin";
/// It ends with a space, which is part of it.
const PASSPHRASE: &str = "four words of mine ";
/// A screen's main button. A decision's no and the actions of rows and menus may come before it.
const BUTTON: &str = "main .actions button:not(.decide .second, .quiet, .more *)";

/// How a company's code gets to the page.
#[derive(Clone, Copy)]
enum Code {
    Camera,
    Text,
    Picture,
    /// The desktop hands a `web+allod:` link to `allod open`.
    DesktopLink,
    /// The browser hands it to the page.
    BrowserLink,
}

struct Visit {
    browser: Browser,
    desktop: Desktop,
    shop: Node,
    words: Vec<String>,
    world: World,
}

#[test]
fn the_six_runs_cover_every_pair_of_habits() {
    for pair in (0..32_u8).filter(|bits| bits.count_ones() == 2) {
        assert_eq!(
            RUNS.iter()
                .map(|run| run & pair)
                .collect::<std::collections::BTreeSet<_>>()
                .len(),
            4,
            "{pair:05b}"
        );
    }
}

#[test]
fn the_main_job_and_all_other_screens_in_english() {
    main_job(RUNS[0], Code::Camera, true);
}

#[test]
fn the_main_job_and_all_other_screens_in_french() {
    main_job(RUNS[1], Code::Text, true);
}

#[test]
fn the_main_job_with_a_picture_of_the_code() {
    main_job(RUNS[2], Code::Picture, false);
}

#[test]
fn the_main_job_with_a_link_that_the_desktop_opens() {
    main_job(RUNS[3], Code::DesktopLink, false);
}

#[test]
fn the_main_job_with_pasted_text() {
    main_job(RUNS[4], Code::Text, false);
}

#[test]
fn the_main_job_with_a_link_that_the_browser_opens() {
    main_job(RUNS[5], Code::BrowserLink, false);
}

#[test]
#[ignore = "the long form of the tests above: cargo xtask long browser"]
fn all_screens_with_every_combination_of_habits() {
    (0..32).for_each(|bits| main_job(bits, Code::Text, true));
}

#[test]
fn the_screens_of_money_and_energy() {
    for habits in &RUNS[..2] {
        let world = World::new(Engine::Sled);
        let mut browser = Browser::start(world.directory(), BrowserSetup::from_bits(*habits));
        let ana = super::household::insights::household(&world);
        browser.audits = browser.habits.scripts;
        if browser.habits.french {
            super::household::insights::enter(&ana).submit(
                "/settings",
                "/settings/language",
                "lang=fr",
            );
        }

        browser.go(ana.run("open --print")["url"].as_str().unwrap());
        browser.audit_screen("today-quiet");
        for screen in [
            "insights",
            "contracts",
            "companies/Ondelle",
            "insights/energy",
        ] {
            browser.go(&format!("/{screen}"));
            browser.find("table");
            browser.audit_screen(&screen.replace('/', "-"));
        }
    }
}

fn main_job(habits: u8, code: Code, all_screens: bool) {
    let world = World::new(Engine::Sled);
    let mut browser = Browser::start(world.directory(), BrowserSetup::from_bits(habits));
    browser.audits = all_screens && browser.habits.scripts;
    let desktop = Desktop::new(&world, "ana");
    let shop = world.company("Trois Ponts");
    let mut visit = Visit {
        browser,
        desktop,
        shop,
        words: Vec::new(),
        world,
    };
    visit.first();
    if all_screens {
        visit.empty_screens();
    }

    visit.connect(code);
    visit.lend_a_part();
    visit.move_house();
    visit.take_back();
    if all_screens {
        visit.browser.habits.keyboard = false;
        visit.other_screens();
    }
}

/// Goes from the 24 words of the first visit to the next step, and returns them.
fn type_the_words_back(browser: &Browser) -> Vec<String> {
    browser.audit_screen("first-words");
    let words = browser.texts(".words li");
    browser.follow(BUTTON);
    browser.audit_screen("first-check");
    for label in browser.texts("label[for^=w]") {
        let number: usize = label.split_whitespace().last().unwrap().parse().unwrap();
        browser.fill(&format!("#w{number}"), &words[number - 1]);
    }
    browser.follow(BUTTON);
    words
}

impl Visit {
    fn says(&self, english: &'static str, french: &'static str) -> &'static str {
        if self.browser.habits.french {
            french
        } else {
            english
        }
    }

    fn first(&mut self) {
        let browser = &self.browser;
        browser.go(&self.desktop.launch(&[]));
        browser.audit_screen("first");
        browser.follow(self.says("[value=en]", "[value=fr]"));
        browser.audit_screen("first-who");
        browser.follow("[value=person]");
        browser.audit_screen("first-name");
        browser.fill("#name", ANA);
        browser.follow(BUTTON);
        browser.audit_screen("first-passphrase");
        browser.fill("#p1", PASSPHRASE);
        browser.fill("#p2", PASSPHRASE);
        browser.follow(BUTTON);
        self.words = type_the_words_back(browser);
        browser.audit_screen("first-backup");
        browser.follow("main a[href='/first/details']");
        browser.audit_screen("first-details");
        if browser.audits {
            self.see("/", "today-empty");
            browser.go("/first/details");
        }

        self.address(["12 rue Oberkampf", "75011", "Paris"]);
        browser.fill("#phone", "06 39 98 12 34");
        browser.fill("#email", "ana@example.org");
        browser.follow(BUTTON);
        browser.wait_for_text("#start", self.says("Get started", "Pour commencer"));
        browser.audit_screen("first-now");
    }

    fn address(&self, lines: [&str; 3]) {
        self.browser.select("#country", "FR");
        ["#street", "#postcode", "#city"]
            .iter()
            .zip(lines)
            .for_each(|(field, line)| self.browser.fill(field, line));
    }

    fn connect(&self, code: Code) {
        let browser = &self.browser;
        let picture = self.world.directory().join("code.png");
        let mut inviting = self.shop.spawn(&format!(
            "peer invite --yes --json --png {}",
            picture.display()
        ));
        let text = inviting.next_json()["invitation"]
            .as_str()
            .unwrap()
            .to_owned();
        browser.follow("main a[href='/connect']");
        browser.audit_screen("connect");
        assert_eq!(
            browser.run_script("return !!document.querySelector('[data-camera] button')"),
            browser.habits.scripts
        );

        let origin = browser
            .run_script("return location.origin")
            .as_str()
            .unwrap()
            .to_owned();
        match code {
            Code::Text => browser.fill("#text", &text),
            Code::Picture => {
                // As large as a phone's photo.
                fs::write(
                    &picture,
                    [fs::read(&picture).unwrap(), vec![0; 3 << 20]].concat(),
                )
                .unwrap();
                browser.choose_file(&picture);
            }
            Code::DesktopLink => {
                browser.go(&self.desktop.launch(&["open", &format!("web+allod:{text}")]))
            }
            Code::BrowserLink => {
                let (port, _) = site(format!(
                    "<a href='{origin}/link?to=web%2Ballod:{text}'>Connect</a>"
                ));
                browser.go(&format!("http://127.0.0.1:{port}"));
                browser.follow("a");
                browser.follow(BUTTON);
            }
            Code::Camera => {
                browser.go(&format!("file://{}", picture.display()));
                browser.save_screenshot(&browser.camera);
                browser.go(&format!("{origin}/connect"));
            }
        }

        browser.follow(if matches!(code, Code::Camera) {
            "[data-camera] button"
        } else {
            BUTTON
        });
        let words = browser.texts(".words li");
        browser.audit_screen("connect-words");
        browser.follow("[value=yes]");
        assert_eq!(inviting.next_json()["words"], serde_json::json!(words));
        browser.wait_for_text("#said", "Trois Ponts");
        browser.audit_screen("company-empty");
    }

    fn lend_a_part(&self) {
        let browser = &self.browser;
        browser.follow("a.brand");
        self.shop.run(&format!(
            "ask '{ANA}' contact/me/name contact/me/street contact/me/postcode contact/me/city contact/me/phone \
             --optional contact/me/email --optional contact/me/birthday --purpose delivery --reason '{}'",
            self.says("To bring you your lamp.", "Pour vous livrer votre lampe.")
        ));
        browser.wait_for_text("#todo", self.says("5 details", "5 informations"));
        browser.follow("#todo .button");

        // If Enter sent the form, the request would be answered and the next steps would fail.
        browser.press_enter_on("input[value$=phone]");
        browser.click("input[value$=phone]");
        browser.click("input[value$=email]");
        browser.audit_screen("ask");
        browser.follow("#lend");
        browser.wait_for_text("#said mark", "mail");
        browser.audit_screen("ask-lent");
        browser.follow("a.brand");
        self.shop.wait_for_value("contact/me/city", ANA, "Paris");
        self.shop
            .wait_for_value("contact/me/email", ANA, "ana@example.org");
        self.shop
            .wait_for_refusal("contact/me/phone", ANA, "no_grant");
        browser.wait_for_text("#activity", self.says("Ponts used", "Ponts a utilisé"));
        browser.audit_screen("today-quiet");
    }

    fn move_house(&self) {
        let browser = &self.browser;
        browser.follow("a[href='/move']");
        browser.audit_screen("move");
        self.address(["8 rue des Glycines", "69003", "Lyon"]);
        browser.run_script("document.querySelector('#on').value = '2024-01-15'");
        browser.follow(BUTTON);
        self.shop.wait_for_value("contact/me/city", ANA, "Lyon");
        browser.wait_for_text("main .tag.good", "");
        browser.audit_screen("move-checklist");
    }

    fn take_back(&self) {
        let browser = &self.browser;
        browser.follow("main a[href^='/companies/Trois']");
        browser.audit_screen("company");
        browser.follow("a[href$=email]");
        browser.audit_screen("take-back");
        browser.follow(BUTTON);
        self.shop
            .wait_for_refusal("contact/me/email", ANA, "revoked");
        self.shop.wait_for_value("contact/me/name", ANA, ANA);
        browser.wait_for_text("#steps li:last-child .good", "");
        browser.audit_screen("taken-back");
    }
}

/// Another server on this computer: its port, and the head of each request that it gets.
fn site(html: String) -> (u16, mpsc::Receiver<String>) {
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let port = listener.local_addr().unwrap().port();
    let (heard, requests) = mpsc::channel();
    std::thread::spawn(move || {
        for mut stream in listener.incoming().flatten() {
            let heard = heard.clone();
            let html = html.clone();
            std::thread::spawn(move || {
                let _ = heard.send(
                    BufReader::new(&stream)
                        .lines()
                        .map_while(Result::ok)
                        .take_while(|line| !line.is_empty())
                        .collect(),
                );
                let _ = write!(
                    stream,
                    "HTTP/1.0 200 OK\r\nContent-Type: text/html\r\n\r\n{html}"
                );
            });
        }
    });
    (port, requests)
}

#[test]
fn another_server_gets_no_cookie_and_its_form_changes_nothing() {
    let world = World::new(Engine::Sled);
    let browser = Browser::start(world.directory(), BrowserSetup::from_bits(0));
    let mut desktop = Desktop::new(&world, "ana");
    desktop.node.init(&["--no-passphrase"]);
    let launched = desktop.launch(&[]);
    browser.go(&launched);
    let name = browser
        .run_script("return location.hostname")
        .as_str()
        .unwrap()
        .to_owned();
    assert!(
        !launched.contains(&name),
        "every user can read the browser's command line: {launched}"
    );
    assert_eq!(browser.run_script("return document.cookie"), "");

    // Even with the token.
    let (port, requests) = site(
        browser
            .run_script("const form = document.querySelector('[method=post]'); form.action += ''; return form.outerHTML")
            .as_str()
            .unwrap()
            .to_owned(),
    );
    for host in ["127.0.0.1", "localhost", "other.localhost"] {
        browser.run_script(&format!("location = 'http://{host}:{port}'"));
        browser.wait_for_value(&format!("location.hostname == '{host}'"));
        browser.follow("button");
        browser.wait_for_text("h1", "from its icon");
    }

    let requests: String = requests.try_iter().collect();
    assert!(
        requests.contains("other.localhost")
            && !requests.contains("allod=")
            && !requests.contains(&name),
        "{requests}"
    );
    assert_eq!(desktop.node.run("status")["vault"], "open");
}

#[test]
fn hostile_names_break_no_screen() {
    hostile_names(52);
}

#[test]
#[ignore = "the long form of the tests above: cargo xtask long browser"]
fn a_thousand_hostile_names_break_no_screen() {
    hostile_names(1_000);
}

fn hostile_names(companies: usize) {
    let world = World::new(Engine::Sled);
    let mut browser = Browser::start(world.directory(), BrowserSetup::from_bits(4));
    browser.audits = true;
    let mut ana = world.home("ana", "person");
    crowd(&ana.home, allod_store::EngineName::Sled, companies, 0);
    ana.start();
    let look = |name: &str| {
        browser.audit_screen(&format!("hostile-{name}"));
        let outside = "const main = document.querySelector('main').cloneNode(true); main.querySelectorAll('bdi').forEach(one => one.remove());
                       return main.textContent.match(/<img|WWW|شركة/)";
        assert!(
            browser.run_script(outside).is_null(),
            "{name}: a company's words are not isolated"
        );
    };
    browser.go(ana.run("open")["url"].as_str().unwrap());
    look("today");
    browser.follow("#todo .button");
    look("ask");
    for path in ["asks", "happened", "move", "data/contact/me", "companies"] {
        browser.go(&format!("/{path}"));
        look(&path.replace('/', "-"));
    }

    browser.follow("[rel=next]");
    assert_eq!(browser.texts("tbody tr").len(), 50.min(companies - 50));
    for (name, part) in [
        ("dots", ".."),
        ("markup", "<img"),
        ("long", "WWW"),
        ("arabic", "شركة"),
    ] {
        browser.go(&format!("/companies?q={part}"));
        browser.follow(".name a");
        browser.wait_for_text("h1", part);
        look(name);
    }
}
