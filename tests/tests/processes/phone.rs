//! The phone's app in Chromium, 390 pixels wide, with real shops and relays.
//!
//! The app needs a compiler for WebAssembly, so `cargo xtask full phone` builds it and runs these
//! tests.

mod bills;
mod early_sheet;
mod hostile;
mod interruptions;
mod new_phone;
mod notifications;
mod older_home;
mod orders;
mod push_service;
mod relocation;
mod returning;
mod shipped;
mod sleeping_shop;
mod trace;
mod web_shop;

use std::{
    env, fs,
    io::{Read, Write},
    net::{Shutdown, TcpListener, TcpStream},
    path::PathBuf,
    sync::{Arc, Mutex},
    thread,
};

use allod_harness::{
    BackgroundCommand, Engine, Node, World,
    browser::{Browser, BrowserSetup},
    free_port, until,
};
use allod_tests::real::clock::Clock;
use allod_xtask::site::Site;
use serde_json::json;

use self::trace::Trace;

const SHOP: &str = "Corner Shop";
const ANA: &str = "Anastasia";
const STREET: &str = "contact/me/street";
const ADDRESS: [(&str, &str); 3] = [
    ("street", "18 quai Perrache"),
    ("postcode", "69002"),
    ("city", "Villeurbanne"),
];
/// A screen's main button. A decision's no and the actions of rows and menus may come before it.
const BUTTON: &str = "main .actions button:not(.decide .second, .quiet, .more *)";
const EXPORT: &str = "/settings/everything";
const NARROW: u8 = 0b00100;
const FRENCH: u8 = 0b00010;

/// A shop with a public address and a relay, and the site of the app.
struct Counter {
    shop: Node,
    code: String,
    site: Site,
    relay_url: String,
    /// All bytes that went to the relay or came from it.
    traffic: Arc<Mutex<Vec<u8>>>,
    /// The clock of the shop and of the relay.
    clock: Clock,
    relay: BackgroundCommand,
    world: World,
}

/// Where a relay listens, and where the others reach it.
struct RelayPlace {
    port: u16,
    url: String,
    /// The bytes that have passed, if a [`tap`] stands in between.
    traffic: Arc<Mutex<Vec<u8>>>,
}

impl RelayPlace {
    fn at(port: u16) -> Self {
        Self {
            port,
            url: format!("http://127.0.0.1:{port}"),
            traffic: Arc::default(),
        }
    }

    fn behind_a_tap() -> Self {
        let mut place = Self::at(free_port());
        place.url = tap(place.port, place.traffic.clone());
        place
    }
}

fn app() -> PathBuf {
    env::var_os("ALLOD_APP")
        .expect("`cargo xtask full phone` names the app's folder")
        .into()
}

/// Passes connections on to a port, and records their bytes. Returns its own URL.
fn tap(port: u16, traffic: Arc<Mutex<Vec<u8>>>) -> String {
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let url = format!("http://{}", listener.local_addr().unwrap());
    thread::spawn(move || {
        for near in listener.incoming().flatten() {
            let Ok(far) = TcpStream::connect(("127.0.0.1", port)) else {
                continue;
            };
            for (mut from, mut to) in [
                (near.try_clone().unwrap(), far.try_clone().unwrap()),
                (far, near),
            ] {
                let traffic = traffic.clone();
                let mut buffer = [0; 16_384];
                let _ = to.set_nodelay(true);
                thread::spawn(move || {
                    while let Ok(count @ 1..) = from.read(&mut buffer) {
                        traffic.lock().unwrap().extend(&buffer[..count]);
                        let _ = to.write_all(&buffer[..count]);
                    }
                    let _ = to.shutdown(Shutdown::Both);
                });
            }
        }
    });
    url
}

impl Counter {
    fn new() -> Self {
        Self::with_relay_options(&[])
    }

    fn with_relay_options(options: &[&str]) -> Self {
        let world = World::new(Engine::Sled);
        let shop = world.home(SHOP, "company");
        let mut counter = Self::start(world, shop, RelayPlace::behind_a_tap(), 0, options);
        counter.print_code();
        counter
    }

    /// Starts the relay, the shop and the site, with the clock moved by so many days. There is no
    /// code yet.
    fn start(
        world: World,
        mut shop: Node,
        place: RelayPlace,
        shift_days: i32,
        relay_options: &[&str],
    ) -> Self {
        let (clock, environment) = Clock::beside(&shop.home);
        clock.set(&format!("{shift_days:+}d"));
        let serve = [
            "relay",
            "serve",
            "--json",
            "--url",
            &place.url,
            "--listen",
            &format!("127.0.0.1:{}", place.port),
        ];

        let mut relay = BackgroundCommand::start(
            world
                .uninitialised_node("relay")
                .command(&serve)
                .args(relay_options)
                .envs(environment.clone()),
        );
        relay.next_json();
        shop.environment = environment;
        shop.run_with = vec![
            "--announce".to_owned(),
            "/dns4/shop.example.org/tcp/4001".to_owned(),
        ];
        shop.start();

        Self {
            shop,
            code: String::new(),
            site: Site::serve(&app()).unwrap(),
            relay_url: place.url,
            traffic: place.traffic,
            clock,
            relay,
            world,
        }
    }

    /// Lets the shop use the relay, and makes its code.
    fn print_code(&mut self) {
        self.shop
            .run(&format!("relay add {} --yes", self.relay_url));
        self.code = code_of(&self.shop, "");
    }

    fn profile(&self) -> PathBuf {
        self.world.directory().join("phone")
    }

    /// Starts the browser of her phone, which keeps its storage.
    fn phone(&self, habits: u8) -> Browser {
        let browser = Browser::start_with(
            self.world.directory(),
            BrowserSetup::from_bits(NARROW | habits),
            Some(&self.profile()),
        );
        if browser.habits.french {
            browser.devtools(
                "Emulation.setUserAgentOverride",
                json!({ "userAgent": "", "acceptLanguage": "fr-FR" }),
            );
        }
        browser
    }

    fn link(&self) -> String {
        format!("{}/#{}", self.site.url, self.code)
    }

    /// Opens the app, and waits for Today.
    fn open(&self, phone: &Browser) {
        phone.go("about:blank");
        phone.go(&self.site.url);
        phone.find("nav");
    }

    /// Opens a code as her camera would.
    fn scan(&self, phone: &Browser, code: &str) {
        phone.go("about:blank");
        phone.go(&format!("{}/#{code}", self.site.url));
    }

    /// Goes from the link to the shop's request, and fills it in.
    fn connect(&self, phone: &Browser, look: impl Fn(&str)) {
        phone.go(&self.link());

        fill_in_the_sheet(phone);
        look("phone-ask");
    }

    /// Lends her name and address on her first visit. Returns what the shop calls her.
    fn lend(&self, phone: &Browser) -> String {
        self.connect(phone, |_| ());
        phone.follow("#lend");
        let customer = self.customer();
        self.shop.wait_for_value(STREET, &customer, ADDRESS[0].1);
        customer
    }

    /// What the shop calls its customer.
    fn customer(&self) -> String {
        customer_of(&self.shop)
    }
}

/// Waits for a shop's first customer, and returns what it calls her.
fn customer_of(shop: &Node) -> String {
    until("the shop has a customer", 60, || {
        !shop.items("peer list").is_empty()
    });
    shop.items("peer list")[0]["peer"]
        .as_str()
        .unwrap()
        .to_owned()
}

/// Waits for the engine's sheet, and types her name and address into it.
fn fill_in_the_sheet(phone: &Browser) {
    phone.find("#lend");
    type_details(phone);
}

fn type_details(phone: &Browser) {
    phone.fill("[name$='/name']", ANA);
    phone.select("[name=country]", "FR");
    for (line, value) in ADDRESS {
        phone.fill(&format!("[name={line}]"), value);
    }
}

fn code_of(shop: &Node, more: &str) -> String {
    let asked = String::from_iter(ADDRESS.map(|(field, _)| format!(" --ask contact/me/{field}")));
    let code = shop.run(&format!(
        "code add --ask contact/me/name{asked} --optional contact/me/phone --purpose delivery --for 1y {more}"
    ));
    code["code"].as_str().unwrap().to_owned()
}

fn has(phone: &Browser, selector: &str) -> bool {
    let script = format!("return document.querySelector({}) != null", json!(selector));
    phone.run_script(&script) == true
}

/// Runs a script at the start of each later document. Returns what removes it again.
fn run_before_app(phone: &Browser, script: &str) -> serde_json::Value {
    phone.devtools(
        "Page.addScriptToEvaluateOnNewDocument",
        json!({ "source": script }),
    )
}

/// Follows the link whose path begins like this.
#[track_caller]
fn visit(phone: &Browser, path: &str) {
    phone.follow(&format!("a[data-to^='{path}']"));
}

/// Opens a screen as the browser's history would.
#[track_caller]
fn jump(phone: &Browser, path: &str) {
    phone.run_script("document.querySelector('main').left = true");
    phone.run_script(&format!(
        "dispatchEvent(new PopStateEvent('popstate', {{ state: {{ path: {} }} }}))",
        json!(path)
    ));
    phone.wait_for_value("!document.querySelector('main').left");
}

/// Types a new city under My data. Returns the selector of the button that saves it.
fn type_city(phone: &Browser, city: &str) -> String {
    jump(phone, "/address?record=contact/me");
    phone.fill("#city", city);
    "form[action^='/address'] button".to_owned()
}

/// A script that moves the page's clock by so many days. The global `shift` holds the milliseconds.
fn shifted_clock(days: i32) -> String {
    format!(
        "var shift = {days} * 864e5, Real = Date;
         Date = class extends Real {{
           constructor(...given) {{ super(...(given.length ? given : [Real.now() + shift])) }}
           static now() {{ return Real.now() + shift }}
         }}"
    )
}

/// Takes back all that the shop has.
#[track_caller]
fn take_back(phone: &Browser) {
    jump(phone, "/companies");
    visit(phone, "/companies/Corner");
    // The rows above this link each take back one detail.
    phone.follow("#lent footer a[data-to^='/take-back']");
    phone.audit_screen("phone-take-back");
    phone.follow(BUTTON);
    phone.find("#steps");
}

/// Looks at one screen of each kind that links lead to, and fails on a link that leads nowhere.
fn look_at_all_screens(phone: &Browser) {
    let mut paths = vec!["/".to_owned()];
    let mut next = 0;
    while let Some(path) = paths.get(next).cloned() {
        next += 1;
        jump(phone, &path);
        let title = phone.texts("h1").remove(0);
        assert!(
            title != "Page not found" && title != "Page introuvable",
            "{path}"
        );

        phone.audit_screen(&format!(
            "phone{}",
            path.replace(|letter: char| !letter.is_ascii_alphanumeric(), "-")
        ));
        let found = phone.run_script(
            "return [...document.querySelectorAll('a[data-to]')].map(link => link.dataset.to)",
        );
        for found in found
            .as_array()
            .unwrap()
            .iter()
            .filter_map(|link| link.as_str()?.split('#').next())
        {
            let screen = |path: &str| path.split('?').next().unwrap_or_default().to_owned();
            let is_download = found.starts_with(EXPORT) || found.ends_with("/file");
            let is_screen = found.starts_with('/') && !is_download;
            if is_screen && paths.iter().all(|known| screen(known) != screen(found)) {
                paths.push(found.to_owned());
            }
        }
    }
    assert!(paths.len() > 15, "{paths:?}");
}

#[test]
#[ignore = "it needs the app: cargo xtask full phone"]
fn a_new_customer_lends_in_one_tap_and_takes_back_while_the_shop_is_off() {
    for language in [0, FRENCH] {
        let mut counter = Counter::new();
        let mut phone = counter.phone(language);
        phone.audits = true;
        counter.connect(&phone, |name| phone.audit_screen(name));
        phone.follow("#lend");
        assert_eq!(phone.clicks.get(), 1);
        phone.find("#receipt");
        counter
            .shop
            .wait_for_value(STREET, &counter.customer(), ADDRESS[0].1);
        counter
            .shop
            .wait_for_refusal("contact/me/phone", &counter.customer(), "no_grant");
        jump(&phone, "/");
        phone.wait_for_text(
            "#activity",
            if language == FRENCH {
                "a utilisé"
            } else {
                "Shop used"
            },
        );
        phone.find("#holders .lapse");

        phone.follow(&type_city(&phone, "Valparaiso"));
        counter
            .shop
            .wait_for_value("contact/me/city", &counter.customer(), "Valparaiso");
        jump(&phone, "/requests/new");
        visit(&phone, "/requests/new?");
        phone.click("[value=access]");
        phone.follow(BUTTON);
        until("the rights request arrives", 60, || {
            !counter.shop.items("letter list").is_empty()
        });
        look_at_all_screens(&phone);
        jump(&phone, "/settings");
        phone.click("#copies summary");
        phone.click(&format!("a[data-to^='{EXPORT}']"));
        until("her export is saved", 60, || {
            let mut files = fs::read_dir(counter.world.directory()).unwrap().flatten();
            files.any(|file| {
                fs::read_to_string(file.path()).is_ok_and(|text| text.contains("Valparaiso"))
            })
        });

        counter.shop.stop();
        take_back(&phone);
        phone.audit_screen("phone-taken-back");
        phone.wait_for_text(
            "#steps",
            if language == FRENCH {
                "relais"
            } else {
                "relay"
            },
        );
        phone.kill(&counter.profile());
        counter.shop.start();
        counter
            .shop
            .wait_for_refusal(STREET, &counter.customer(), "revoked");

        let traffic = String::from_utf8_lossy(&counter.traffic.lock().unwrap()).into_owned();
        let asked = counter.site.asked().concat();
        for private in [
            ANA,
            "Perrache",
            "Villeurbanne",
            "Valparaiso",
            "contact/me",
            "ALLOD:",
        ] {
            assert!(
                !traffic.contains(private) && !asked.contains(private),
                "{private}"
            );
        }
        assert!(
            traffic.contains("POST /v1/mailboxes")
                && !asked.contains("Corner")
                && !asked.contains("POST")
        );
    }
}

#[test]
#[ignore = "it needs the app: cargo xtask full phone"]
fn the_shop_reads_on_day_89_not_on_day_91_and_again_once_she_opens_the_app() {
    let mut counter = Counter::new();
    let phone = counter.phone(0);
    counter.lend(&phone);
    phone.go("about:blank");
    counter.clock.set("+89d");
    counter
        .shop
        .wait_for_value(STREET, &counter.customer(), ADDRESS[0].1);
    counter.clock.set("+91d");
    counter.shop.kill_and_restart();
    assert!(counter.shop.read_lent(STREET, &counter.customer()).is_err());

    phone.devtools(
        "Page.addScriptToEvaluateOnNewDocument",
        json!({ "source": shifted_clock(91) }),
    );
    counter.open(&phone);
    counter
        .shop
        .wait_for_value(STREET, &counter.customer(), ADDRESS[0].1);
}

#[test]
#[ignore = "it needs the app: cargo xtask full phone"]
fn the_app_reads_a_code_with_its_camera_and_from_a_photo() {
    let counter = Counter::new();
    let phone = counter.phone(0);
    let picture = counter.world.directory().join("code.png");
    counter.shop.run("admin app https://elsewhere.example");
    code_of(&counter.shop, &format!("--png {}", picture.display()));
    phone.go(&format!("file://{}", picture.display()));
    phone.save_screenshot(&phone.camera);
    phone.go(&counter.site.url);
    phone.follow("form[action^='/first?'] button");
    visit(&phone, "/connect");
    phone.choose_file(&picture);
    phone.wait_for_text("#carriers", &counter.relay_url);
    jump(&phone, "/connect");
    phone.follow("[data-camera] button");
    phone.wait_for_text("h1", SHOP);
    assert_eq!(
        phone.run_script("return location.href"),
        format!("{}/", counter.site.url)
    );
}
