//! Orders in a real web shop, django-oscar behind nginx, which is set up as the book says.

use std::{path::Path, process::Command};

use allod_harness::{Outcome, eventually, require_tools, root};
use serde_json::Value;

use super::*;

const SITE: &str = "https://shop.example";
const PAGE: &str = "https://shop.example/checkout/shipping-address/";
const LABEL: &str = "contact/me/name contact/me/address";
const NEW_ADDRESS: [(&str, &str); 3] = [
    ("street", "5 montée Bonafous"),
    ("postcode", "38000"),
    ("city", "Grenoble"),
];
const FRIEND: &str = "Benedikt Okafor";
const FRIENDS_ADDRESS: [(&str, &str); 3] = [
    ("street", "9 rue Sainte-Catherine"),
    ("postcode", "33000"),
    ("city", "Bordeaux"),
];
/// One word of each name and street that is lent. No encoding changes these.
const PRIVATE: [&str; 6] = [
    ANA,
    "Perrache",
    "Bonafous",
    "Benedikt",
    "Okafor",
    "Catherine",
];

/// The block of code in this language on the book's page about the checkout.
fn from_the_book(language: &str) -> String {
    let page = fs::read_to_string(root().join("docs/reference/checkout.md")).unwrap();
    let (_, rest) = page.split_once(&format!("```{language}\n")).unwrap();
    rest.split_once("```").unwrap().0.to_owned()
}

/// A real Oscar on a database of its own, with the book's template.
struct Oscar {
    server: BackgroundCommand,
    address: String,
    /// It has all that Oscar stores.
    folder: PathBuf,
}

impl Oscar {
    /// It is not installed by a test, since that needs a network.
    fn start(place: &Path) -> Self {
        let target =
            root().join(env::var_os("CARGO_TARGET_DIR").unwrap_or_else(|| "target".into()));
        let installed =
            env::var_os("WEBSHOP_VENV").map_or_else(|| target.join("tools-webshop"), PathBuf::from);
        assert!(
            installed.join("complete").exists(),
            "Oscar is not installed.\ntry: .ci/tools full"
        );

        let templates = place.join("templates");
        let checkout = templates.join("oscar/checkout");
        fs::create_dir_all(&checkout).unwrap();
        fs::write(
            checkout.join("shipping_address.html"),
            from_the_book("django"),
        )
        .unwrap();

        let mut server = BackgroundCommand::start(
            Command::new("python3")
                .arg(root().join("tests/webshop.py"))
                .arg("--templates")
                .arg(templates)
                .env("WEBSHOP_VENV", installed)
                .env("no_proxy", "*"),
        );
        let ready = eventually("Oscar", 600, || {
            assert!(server.is_alive(), "{}", server.stderr_text());
            server.try_next_line()
        });
        let ready: Value = serde_json::from_str(&ready).unwrap();
        Self {
            server,
            address: ready["address"].as_str().unwrap().to_owned(),
            folder: ready["folder"].as_str().unwrap().into(),
        }
    }

    /// The newest order, as staff find it in the database.
    fn last_order(&self) -> Order {
        let database = rusqlite::Connection::open(self.folder.join("shop.sqlite")).unwrap();
        let query = "SELECT number, line1, postcode || ' ' || line4 || ' ' || country_id
            FROM order_order JOIN order_shippingaddress AS address ON address.id = shipping_address_id
            ORDER BY order_order.id DESC";
        let order = database.query_row(query, [], |row| {
            Ok(Order {
                number: row.get(0)?,
                street: row.get(1)?,
                town: row.get(2)?,
            })
        });
        order.unwrap()
    }
}

impl Drop for Oscar {
    fn drop(&mut self) {
        // A kill would leave the server behind.
        if self.server.is_alive() {
            self.server.signal("TERM");
            self.server.wait_for_exit();
        }
    }
}

#[derive(Debug)]
struct Order {
    number: String,
    street: String,
    /// Postcode, town and country.
    town: String,
}

/// A shop with a checkout, and its website.
struct WebShop {
    oscar: Oscar,
    /// The port of loopback at which nginx serves the website.
    port: u16,
    /// The file in which nginx notes all that browsers send.
    requests: PathBuf,
    _nginx: BackgroundCommand,
    counter: Counter,
}

impl WebShop {
    fn open() -> Self {
        require_tools(&["grep", "nginx", "openssl", "python3"]);
        let counter = Counter::new();
        let place = counter.world.directory();
        let files = place.join("well-known");
        for line in [
            format!("admin app {}", counter.site.url),
            format!("admin recipient add DPD --site dpd.example --purpose delivery --gets {LABEL}"),
            format!("checkout set {PAGE} --to {}", files.display()),
        ] {
            counter.shop.run(&line);
        }

        let oscar = Oscar::start(place);
        let port = free_port();
        Self {
            _nginx: start_nginx(place, port, &files, &oscar.address),
            requests: place.join("requests.log"),
            oscar,
            port,
            counter,
        }
    }

    fn browser(&self, habits: u8, profile: Option<&Path>) -> Browser {
        let place = self.counter.world.directory();
        Browser::start_with_web(place, BrowserSetup::from_bits(habits), profile, self.port)
    }

    /// Goes on from a filled address form, and returns the order that the website has stored.
    fn place_order(&self, browser: &Browser) -> Order {
        browser.follow("#new_shipping_address [type=submit]");
        browser.follow("#view_preview");
        browser.follow("#place-order");
        browser.wait_for_value("location.pathname.includes('thank-you')");
        self.oscar.last_order()
    }

    /// Orders on the phone, where `answer` fills in the sheet. Returns the order, and the taps from
    /// the empty address form to the filled one.
    fn order_on(&self, phone: &Browser, answer: impl FnOnce(&Browser)) -> (Order, usize) {
        begin_checkout(phone);
        phone.clicks.set(0);
        phone.click("#allod-use");
        phone.find("#lend");
        answer(phone);
        phone.click("#lend");
        phone.find("#allod-checkout[data-status=filled]");

        let taps = phone.clicks.get();
        (self.place_order(phone), taps)
    }

    /// What staff get when they paste an order's street.
    fn try_label(&self, order: &Order) -> Result<Value, allod_harness::Refused> {
        let Order { street, number, .. } = order;
        self.counter
            .shop
            .try_run(&format!("parcel '{street}' --order {number} --for DPD"))
    }

    /// Waits until an order's label has this name and this street, and returns the whole answer.
    #[track_caller]
    fn wait_for_label(&self, order: &Order, name: &str, street: &str) -> Value {
        eventually(&format!("{order:?} goes to {name}, {street}"), 90, || {
            let parcel = self.try_label(order).unwrap();
            let label = parcel["address"]["label"].to_string();
            (label.contains(name) && label.contains(street)).then_some(parcel)
        })
    }

    /// The files with this word, among all that the website has stored and all that it was sent.
    fn files_with(&self, word: &str) -> Vec<String> {
        let mut grep = Command::new("grep");
        grep.args(["-rlia", word])
            .args([&self.oscar.folder, &self.requests]);
        let found = Outcome::from_command(&mut grep, b"");
        assert!(found.exit <= 1, "{found}");
        found.stdout_text().lines().map(str::to_owned).collect()
    }
}

/// Serves Oscar over HTTPS, and Allod's files by the book's `location`.
fn start_nginx(place: &Path, port: u16, files: &Path, oscar: &str) -> BackgroundCommand {
    let certificate = "req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2 \
                       -subj /CN=shop.example -keyout web.key -out web.pem";
    let mut openssl = Command::new("openssl");
    Outcome::from_command(openssl.args(certificate.split(' ')).current_dir(place), b"")
        .expect_success();

    let location = from_the_book("nginx").replace("/var/www/well-known", files.to_str().unwrap());
    let folders = ["client_body", "proxy", "fastcgi", "uwsgi", "scgi"]
        .map(|name| format!("{name}_temp_path {name};"));
    let settings = format!(
        "daemon off; master_process off; pid nginx.pid; events {{}}
         http {{
           {}
           log_format all '$request $http_referer $http_cookie $request_body';
           access_log requests.log all;
           server {{
             listen 127.0.0.1:{port} ssl; ssl_certificate web.pem; ssl_certificate_key web.key;
             {location}
             location / {{ proxy_pass http://{oscar}; proxy_set_header Host $host; }}
           }}
         }}",
        folders.concat()
    );
    fs::write(place.join("nginx.conf"), settings).unwrap();

    let nginx = BackgroundCommand::start(
        Command::new("nginx")
            .args(["-e", "stderr", "-c", "nginx.conf", "-p"])
            .arg(place),
    );
    until("nginx listens", 30, || {
        TcpStream::connect(("127.0.0.1", port)).is_ok()
    });
    nginx
}

/// Puts the lamp into the basket, and goes to the address form as a guest.
fn begin_checkout(browser: &Browser) {
    browser.go(&format!("{SITE}/catalogue/lamp_1/"));
    browser.follow("#add_to_basket_form [type=submit]");
    browser.go("/checkout/");
    browser.fill("#id_username", "guest@example.org");
    browser.follow("form.card [type=submit]");
    browser.find("#allod-use");
}

fn type_address(phone: &Browser, address: [(&str, &str); 3]) {
    for (line, value) in address {
        phone.fill(&format!("[name={line}]"), value);
    }
}

/// She scans the checkout's QR code on a laptop, and types what her phone shows.
fn order_by_typed_code(shop: &WebShop, phone: &Browser) -> Order {
    let laptop = shop.browser(0, None);
    begin_checkout(&laptop);
    laptop.click("#allod-elsewhere summary");
    let link = laptop.wait_for_value("document.querySelector('#allod-link').value");

    phone.go("about:blank");
    phone.go(link.as_str().unwrap());
    phone.follow("#lend");
    phone.wait_for_text("#parcel", "Type this only at shop.example.");
    let code = phone.texts("#parcel .value").remove(0);

    laptop.fill("#allod-code", &code.to_lowercase());
    laptop.click("#allod-fill");
    laptop.find("#allod-checkout[data-status=addTown]");
    laptop.select("#id_country", "FR");
    laptop.fill("#id_postcode", "69002");
    laptop.fill("#id_line4", "Villeurbanne");

    // After Back, the page can't know whether the order was placed, so it offers a new code too.
    laptop.follow("#new_shipping_address [type=submit]");
    laptop.run_script("history.back()");
    laptop.find("#allod-checkout[data-status=sentBefore]");
    laptop.run_script(
        "document.querySelector('#new_shipping_address [type=submit]').disabled = false",
    );
    shop.place_order(&laptop)
}

/// Somebody without Allod types her address, with the button in view.
fn order_without_allod(shop: &WebShop) {
    let browser = shop.browser(0, None);
    begin_checkout(&browser);
    browser.select("#id_country", "FR");
    for (field, value) in [
        ("first_name", "Clementine"),
        ("last_name", "Roux"),
        ("line1", "2 rue Gambetta"),
        ("line4", "Lille"),
        ("postcode", "59000"),
    ] {
        browser.fill(&format!("#id_{field}"), value);
    }
    assert_eq!(shop.place_order(&browser).street, "2 rue Gambetta");
}

#[test]
#[ignore = "it needs the app and Oscar: cargo xtask full checkout"]
fn she_orders_moves_and_takes_back_and_the_website_never_has_her_name_or_street() {
    let mut shop = WebShop::open();
    let phone = shop.browser(NARROW, Some(&shop.counter.profile()));
    let home_street = ADDRESS[0].1;

    // At her first order she also types her name and address, into the app.
    let (first, taps) = shop.order_on(&phone, type_details);
    assert_eq!(taps, 2);
    assert_eq!(first.town, "69002 Villeurbanne FR");
    shop.wait_for_label(&first, ANA, home_street);

    // The shop's Allod is off during her second order, and is asked as soon as it is back.
    shop.counter.shop.stop();
    let (second, taps) = shop.order_on(&phone, |phone| {
        phone.wait_for_text("#consequences", "DPD");
        phone.wait_for_text("#consequences", "only a code and 69002 Villeurbanne");
    });
    assert_eq!(taps, 2);
    assert_ne!(second.street, first.street);
    phone.go("about:blank");
    shop.counter.shop.start();
    shop.wait_for_label(&second, ANA, home_street);

    let typed = order_by_typed_code(&shop, &phone);
    let (gift, _) = shop.order_on(&phone, |phone| {
        phone.click("#other_address");
        phone.fill("[name=recipient]", FRIEND);
        type_address(phone, FRIENDS_ADDRESS);
    });
    assert_eq!(gift.town, "33000 Bordeaux FR");

    // Her move changes the orders to her home, and not the gift.
    shop.counter.open(&phone);
    jump(&phone, "/address?record=contact/me");
    type_address(&phone, NEW_ADDRESS);
    phone.follow("form[action^='/address'] button");
    let moved = shop.wait_for_label(&typed, ANA, NEW_ADDRESS[0].1);
    assert_eq!(moved["moved"], true, "{moved}");
    let unmoved = shop.wait_for_label(&gift, FRIEND, FRIENDS_ADDRESS[0].1);
    assert_ne!(unmoved["moved"], true, "{unmoved}");
    assert!(!unmoved.to_string().contains(ANA), "{unmoved}");

    jump(&phone, &format!("/companies/{SHOP}"));
    phone.wait_for_text(
        "#orders",
        &format!("Given to DPD for order {}.", gift.number),
    );
    assert_eq!(phone.texts("#orders .name").len(), 4);

    jump(&phone, &format!("/take-back?from={SHOP}"));
    phone.wait_for_text("main", "It doesn’t cancel your order.");
    phone.follow(BUTTON);
    phone.wait_for_text("main", "Its Allod has removed your address for order");
    for order in [&first, &second, &typed, &gift] {
        assert!(shop.try_label(order).is_err(), "{order:?}");
    }

    // The search finds what a customer types, in the database, a mail and the requests.
    order_without_allod(&shop);
    assert!(shop.files_with("Gambetta").len() >= 3);
    for word in PRIVATE {
        assert_eq!(shop.files_with(word), [""; 0], "{word}");
    }
}
