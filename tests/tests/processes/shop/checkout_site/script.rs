//! The script in Chromium, on plain forms and on one that React draws. The tests stand in for the
//! customer's app.

use std::{
    fs,
    path::{Path, PathBuf},
    process::Command,
};

use allod_harness::{
    BackgroundCommand, Engine, World,
    browser::{Browser, BrowserSetup},
    outcome::Outcome,
    require_tools, root,
};
use allod_protocol::model::{id::GrantId, parcel_code::ParcelCode};
use data_encoding::BASE64;
use serde_json::{Value, json};

use super::{PAGE, shop_with_app};

const LYON: &str = "country=FR&region=&postcode=69002&city=Lyon";

/// A website with the forms and a real shop's script, and a browser.
struct Site {
    browser: Browser,
    /// The link that the button opens. Its host is the same server under another name.
    link: String,
    origin: String,
    requests: PathBuf,
    _server: BackgroundCommand,
}

impl Site {
    fn start(world: &World) -> Self {
        require_tools(&["python3"]);
        let www = world.directory().join("www");
        fs::create_dir(&www).unwrap();
        for form in fs::read_dir(root().join("tests/checkout/forms")).unwrap() {
            let form = form.unwrap();
            fs::copy(form.path(), www.join(form.file_name())).unwrap();
        }

        let mut server = BackgroundCommand::start(
            Command::new("python3")
                .arg(root().join("tests/checkout/serve.py"))
                .current_dir(&www),
        );
        let port = server.next_line().trim().to_owned();
        let (shop, _relay) = shop_with_app(world, &format!("http://localhost:{port}"));
        let folder = www.join(".well-known");
        let checkout = shop.run(&format!("checkout set {PAGE} --to {}", folder.display()));

        Self {
            browser: Browser::start(world.directory(), BrowserSetup::from_bits(0)),
            link: checkout["link"].as_str().unwrap().to_owned(),
            origin: format!("http://127.0.0.1:{port}"),
            requests: world.directory().join("requests"),
            _server: server,
        }
    }

    /// Comes to a page from elsewhere.
    fn visit(&self, path: &str) {
        self.browser.go("about:blank");
        self.browser.go(&format!("{}{path}", self.origin));
    }

    /// Taps the button, and returns the state that the app is given.
    fn tap(&self) -> String {
        self.browser.click("#allod-use");
        let opened = self
            .browser
            .wait_for_value("location.hostname == 'localhost' && location.href");
        self.state_in(opened.as_str().unwrap())
    }

    fn state_in(&self, opened: &str) -> String {
        let state = opened.strip_prefix(&format!("{}&checkout=", self.link));
        state.unwrap().to_owned()
    }

    /// Opens the shop's PAGE with an answer, as the app does.
    fn answer(&self, state: &str, code: &str, town: &str) {
        self.visit(&format!("/plain.html#allod={state}&parcel={code}&{town}"));
    }

    #[track_caller]
    fn wait_for_status(&self, status: &str) {
        self.browser
            .find(&format!("#allod-checkout[data-status={status}]"));
    }

    /// The values that the order's form would send.
    fn values(&self) -> Value {
        self.browser
            .run_script("return [...new FormData(document.forms.order).values()]")
    }

    fn path(&self) -> Value {
        self.browser
            .run_script("return location.href.slice(location.origin.length)")
    }

    fn requests(&self) -> String {
        fs::read_to_string(&self.requests).unwrap()
    }
}

/// Makes one script of React, from where `npm install -g react react-dom` leaves it.
fn bundle_react(www: &Path) {
    require_tools(&["npm", "esbuild"]);
    let run = |command: &mut Command| {
        Outcome::from_command(command, b"")
            .expect_success()
            .stdout_text()
    };
    let modules = run(Command::new("npm").args(["root", "--global"]));
    let script = www.join("react.js");
    let entry = "window.React = require('react'); window.ReactDOM = require('react-dom/client');";
    fs::write(&script, entry).unwrap();

    let mut esbuild = Command::new("esbuild");
    esbuild.env("NODE_PATH", modules.trim());
    // A global `react-dom` has its own copy of `react`, and hooks fail if a page has two.
    esbuild.arg(format!("--alias:react={}/react", modules.trim()));
    esbuild.args(["--bundle", "--minify"]).arg(&script);
    fs::write(&script, run(&mut esbuild)).unwrap();
}

/// A code that the engine has made.
pub(super) fn code(number: u8) -> String {
    ParcelCode::derive(&[number; 32], GrantId::from_bytes([number; 16])).to_string()
}

fn empty_plain_form() -> Value {
    json!(["", "", "", "Flat 3", "", "", "1"])
}

#[test]
fn her_answer_fills_the_page_that_she_left_and_she_can_undo_it() {
    let world = World::new(Engine::Sled);
    let site = Site::start(&world);
    let browser = &site.browser;
    let street = format!("Allod {}", code(1));

    site.visit("/plain.html?basket=7");
    browser.fill("[name=mail]", "ana@mail.example");
    let state = site.tap();
    let town = "country=FR&region=&postcode=69002&city=%3Cimg%20src%3Dx%3E";
    site.answer(&state, &code(1), town);
    site.wait_for_status("filled");
    let mail = "ana@mail.example";
    let filled = json!([
        mail,
        "Allod Customer",
        street,
        "",
        "69002",
        "<img src=x>",
        "2"
    ]);
    assert_eq!(site.values(), filled);
    assert_eq!(site.path(), "/plain.html?basket=7");
    let elsewhere = "return [document.forms.news.elements[0].value, document.images.length]";
    assert_eq!(browser.run_script(elsewhere), json!(["", 0]));

    browser.click("#allod-undo");
    site.wait_for_status("undone");
    assert_eq!(
        site.values(),
        json!([mail, "", "", "", "", "<img src=x>", "2"])
    );

    // A reload empties the form, and must not cost her a second loan.
    site.answer(&site.tap(), &code(1), LYON);
    site.wait_for_status("filled");
    browser.run_script("document.forms.order.reset(); window.isOld = true; location.reload()");
    browser.wait_for_value("!window.isOld");
    site.wait_for_status("filled");
    assert_eq!(site.values()[2], street);

    // A page in French, in another encoding, whose fields have only names.
    site.visit("/named.html");
    browser.wait_for_text("#allod-elsewhere", "votre téléphone");
    site.answer(&site.tap(), &code(1), LYON);
    site.wait_for_status("filled");
    assert_eq!(site.path(), "/named.html");
    let filled = json!(["Allod", "Customer", street, "Lyon", "69002", "FR"]);
    assert_eq!(site.values(), filled);

    // She comes back without lending, and keeps what she had typed.
    site.visit("/plain.html?basket=8");
    browser.fill("[name=mail]", mail);
    site.visit(&format!("/named.html#allod={}", site.tap()));
    browser.wait_for_value("document.forms.order.mail?.value");
    assert_eq!(site.path(), "/plain.html?basket=8");

    let requests = site.requests();
    assert!(
        !requests.contains("POST") && !requests.contains(&code(1)),
        "{requests}"
    );
}

#[test]
fn only_the_answer_to_her_own_tap_fills_the_form_and_only_once() {
    let world = World::new(Engine::Sled);
    let site = Site::start(&world);
    let is_refused = |state: &str| {
        site.answer(state, &code(2), LYON);
        site.wait_for_status("notOurs");
        assert_eq!(site.values(), empty_plain_form());
        assert_eq!(site.path(), "/plain.html");
    };

    for planted in ["", "null", "undefined"] {
        is_refused(planted);
    }
    assert!(
        !site.requests().contains("GET /\n"),
        "the app was contacted"
    );

    let state = site.tap();
    is_refused(&"0".repeat(state.len()));
    site.answer(
        &state,
        &code(1),
        &format!("{LYON}&page=https://evil.example/"),
    );
    site.wait_for_status("filled");
    assert_eq!(site.path(), "/plain.html");
    is_refused(&state);

    // An installed Allod answers in another tab.
    let browser = &site.browser;
    browser.run_script("addEventListener('click', event => event.preventDefault())");
    browser.click("#allod-installed");
    let opened = browser.run_script("return document.querySelector('#allod-installed').href");
    let state = site.state_in(opened.as_str().unwrap().strip_prefix("web+allod:").unwrap());
    let _earlier_tab = browser.new_tab();
    site.answer(&state, &code(3), LYON);
    site.wait_for_status("filled");
}

#[test]
fn beside_a_laptop_she_scans_and_types_and_a_mistyped_code_is_refused() {
    let world = World::new(Engine::Sled);
    let site = Site::start(&world);
    let browser = &site.browser;

    site.visit("/plain.html");
    browser.click("#allod-elsewhere summary");
    browser.run_script("document.querySelector('#allod-checkout svg').scrollIntoView()");
    let picture = browser.devtools("Page.captureScreenshot", json!({}));
    let picture = BASE64.decode(picture["data"].as_str().unwrap().as_bytes());
    let scanned = allod_qr::read(&picture.unwrap()).unwrap();
    assert_eq!(*scanned, site.link);

    let right = code(4);
    let mistyped = |place: usize| {
        let other = if &right[place..=place] == "7" {
            "8"
        } else {
            "7"
        };
        format!("{}{other}{}", &right[..place], &right[place + 1..])
    };
    for wrong in [
        mistyped(0),
        mistyped(6),
        mistyped(13),
        right[1..].to_owned(),
    ] {
        browser.fill("#allod-code", &wrong);
        browser.press_enter_on("#allod-code");
        browser.wait_for_text("#allod-mistake", "has a mistake");
        assert_eq!(site.values(), empty_plain_form());
    }

    browser.fill("[name=a]", &format!("Allod {}", mistyped(0)));
    browser.wait_for_value("!document.forms.order.checkValidity()");

    browser.fill("#allod-code", &right.to_lowercase().replace('-', " "));
    browser.press_enter_on("#allod-code");
    site.wait_for_status("addTown");
    let street = format!("Allod {right}");
    assert_eq!(
        site.values(),
        json!(["", "Allod Customer", street, "", "", "", "1"])
    );
    browser.wait_for_value("document.forms.order.checkValidity()");
    assert!(!site.requests().contains("POST"));
}

#[test]
fn a_form_that_react_rebuilds_takes_the_address_and_forgets_the_last_code() {
    let world = World::new(Engine::Sled);
    let site = Site::start(&world);
    bundle_react(&world.directory().join("www"));
    let browser = &site.browser;
    let sent = |section: &str| {
        let fields = json!(["address_1", "country", "state", "postcode", "city"]);
        browser.run_script(&format!(
            "return {fields}.map(field => order['{section}_' + field] ?? '')"
        ))
    };

    // The shipping fields are hidden, and the region is given by its code.
    site.visit("/react.html");
    let town = "country=US&region=NY&postcode=10001&city=New%20York";
    site.answer(&site.tap(), &code(5), town);
    site.wait_for_status("filled");
    let billed = json!([
        format!("Allod {}", code(5)),
        "US",
        "NY",
        "10001",
        "New York"
    ]);
    assert_eq!(sent("billing"), billed);
    assert_eq!(sent("shipping")[0], "");

    browser.run_script("location.reload(); document.body.remove()");
    site.wait_for_status("filled");
    assert_eq!(sent("billing"), billed);

    // At the next order the shop offers the old code again.
    site.visit("/react.html");
    site.wait_for_status("cleared");
    browser.wait_for_value("order.billing_address_1 == '' && order.billing_first_name == ''");

    // They are shown, and the region is given by its name.
    site.visit("/react.html?shipping");
    let town = "country=CA&region=quebec&postcode=H2X%200Z0&city=Montr%C3%A9al";
    site.answer(&site.tap(), &code(6), town);
    site.wait_for_status("filled");
    let shipped = json!([
        format!("Allod {}", code(6)),
        "CA",
        "QC",
        "H2X 0Z0",
        "Montréal"
    ]);
    assert_eq!(sent("shipping"), shipped);
    assert_eq!(sent("billing")[0], "");

    browser.click("#allod-undo");
    site.answer(&site.tap(), &code(7), "country=JP&postcode=100&city=Tokyo");
    site.wait_for_status("noCountry");
    assert_eq!(sent("shipping")[0], "");
}

#[test]
fn a_form_that_folds_and_reloads_sends_each_order_with_its_own_code_or_not_at_all() {
    let world = World::new(Engine::Sled);
    let site = Site::start(&world);
    let browser = &site.browser;
    let street = |number| json!(format!("Allod {}", code(number)));
    let orders = || browser.run_script("return JSON.parse(localStorage.orders ?? '[]')");
    let send = || {
        browser.click("#send");
        orders().as_array().unwrap().last().unwrap().clone()
    };

    // A returning customer's address is folded, and her answer comes in another window.
    site.visit("/folding.html");
    browser.fill("[name=billing_address_1]", "12 rue des Lilas");
    send();
    site.visit("/folding.html");
    let state = site.tap();
    let _first_window = browser.new_tab();
    site.answer(&state, &code(1), LYON);
    site.wait_for_status("filled");
    assert_eq!(send()["billing_address_1"], street(1));

    // The next order is a gift to Dublin, and her billing address stays as she has typed it.
    site.visit("/folding.html");
    site.wait_for_status("cleared");
    browser.fill("[name=billing_address_1]", "3 rue Neuve");
    browser.click("#gift");
    let dublin = "country=IE&region=Co.%20Dublin&postcode=D02%200000&city=Dublin";
    site.answer(&site.tap(), &code(2), dublin);
    site.wait_for_status("filled");
    let gift = send();
    assert_eq!(gift["billing_address_1"], "3 rue Neuve");
    assert_eq!(gift["shipping_address_1"], street(2));
    assert_eq!(gift["shipping_state"], "D");

    // She is asked for a region that Allod lacks.
    site.visit("/folding.html");
    site.answer(
        &site.tap(),
        &code(3),
        "country=IE&region=&postcode=T12&city=Cork",
    );
    site.wait_for_status("addRegion");

    // The page puts her street back, and the order waits until it has her code again.
    browser.run_script("document.forms.order.billing_address_1.value = '3 rue Neuve'");
    browser.click("#send");
    site.wait_for_status("missing");
    assert_eq!(orders().as_array().unwrap().len(), 3);
    browser.click("#allod-again");
    site.wait_for_status("addRegion");
    browser.fill("[name=billing_address_1]", &format!("Allod {} 1", code(3)));
    assert_eq!(send()["billing_address_1"], format!("Allod {} 1", code(3)));
}
