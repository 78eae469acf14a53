//! Orders in a real WooCommerce, in its block checkout and its classic one. The tests stand in for the
//! customer's app, and take the two programs' folders from `WORDPRESS` and `WOOCOMMERCE`.

use std::{env, fs, process::Command};

use allod_harness::{
    BackgroundCommand, Engine, Outcome, World,
    browser::{Browser, BrowserSetup},
    free_port, require_tools, root, until,
};
use serde_json::{Value, json};

use super::{PAGE, script::code, shop_with_app};

const LYON: &str = "country=FR&region=&postcode=69002&city=Lyon";

/// How one of the two checkouts names its parts.
#[derive(Clone, Copy)]
struct Form {
    path: &'static str,
    /// What stands between a section and a field in an id.
    separator: char,
    email: &'static str,
    /// The box that gives an order two addresses.
    gift: &'static str,
    send: &'static str,
}

const BLOCK: Form = Form {
    path: "/checkout/",
    separator: '-',
    email: "#email",
    gift: ".wc-block-checkout__use-address-for-billing input",
    send: ".wc-block-components-checkout-place-order-button",
};

const CLASSIC: Form = Form {
    path: "/classic/",
    separator: '_',
    email: "#billing_email",
    gift: "#ship-to-different-address-checkbox",
    send: "#place_order",
};

struct Shop {
    form: Form,
    browser: Browser,
    origin: String,
    _wordpress: BackgroundCommand,
    world: World,
}

impl Shop {
    fn open(form: Form) -> Self {
        require_tools(&["php", "mariadb", "mariadb-dump", "setpriv"]);
        for name in ["WORDPRESS", "WOOCOMMERCE"] {
            assert!(env::var_os(name).is_some(), "{name} names no folder");
        }

        let world = World::new(Engine::Sled);
        let port = free_port();
        let (shop, _relay) = shop_with_app(&world, &format!("http://localhost:{port}"));
        let plugin = world.directory().join("plugin.zip");
        shop.run(&format!(
            "checkout set {PAGE} --wordpress {}",
            plugin.display()
        ));

        let mut wordpress = BackgroundCommand::start(
            Command::new(root().join("tests/checkout/wordpress.sh"))
                .arg(port.to_string())
                .arg(plugin)
                .current_dir(world.directory()),
        );
        until("WooCommerce is set up", 300, || {
            assert!(wordpress.is_alive(), "{}", wordpress.stderr_text());
            wordpress.try_next_line().is_some()
        });
        until("it listens", 30, || {
            std::net::TcpStream::connect(("127.0.0.1", port)).is_ok()
        });

        Self {
            form,
            browser: Browser::start(world.directory(), BrowserSetup::from_bits(0)),
            origin: format!("http://127.0.0.1:{port}"),
            _wordpress: wordpress,
            world,
        }
    }

    fn go(&self, path: &str) {
        self.browser.go(&format!("{}{path}", self.origin));
    }

    /// Puts a lamp into the basket, and goes to the checkout.
    fn begin(&self) {
        self.go("/?add-to-cart=1000");
        self.go(self.form.path);
        self.browser.find("#allod-use");
        self.browser.fill(self.form.email, "buyer@example.org");
    }

    fn fill(&self, section: &str, field: &str, text: &str) {
        let id = format!("#{section}{}{field}", self.form.separator);
        self.browser.fill(&id, text);
    }

    /// Taps the button, comes back with this code and town, and waits for this status.
    fn lend(&self, number: u8, town: &str, status: &str) {
        let browser = &self.browser;
        browser.click("#allod-use");
        let opened = browser.wait_for_value("location.hash.split('&checkout=')[1]");
        let state = opened.as_str().unwrap();

        browser.go("about:blank");
        let path = self.form.path;
        self.go(&format!(
            "{path}#allod={state}&parcel={}&{town}",
            code(number)
        ));
        browser.find(&format!("#allod-checkout[data-status={status}]"));
    }

    /// Places the order, and returns the two addresses that WooCommerce has stored.
    fn order(&self) -> Value {
        let browser = &self.browser;
        let send = json!(self.form.send);
        browser.wait_for_value(&format!(
            "!document.querySelector('.blockUI') && !document.querySelector({send}).disabled"
        ));
        browser.click(self.form.send);
        browser.wait_for_value("location.href.includes('order-received')");

        let script = root().join("tests/checkout/woocommerce.php");
        serde_json::from_str(&self.run(Command::new("php").arg(script).arg("last-order"))).unwrap()
    }

    fn run(&self, command: &mut Command) -> String {
        let outcome = Outcome::from_command(command.current_dir(self.world.directory()), b"");
        outcome.expect_success().stdout_text()
    }

    /// How often the database and the mails have this word.
    fn count(&self, word: &str) -> usize {
        let dump = ["--no-defaults", "--socket=socket", "wordpress"];
        let mail = fs::read_to_string(self.world.directory().join("mail.txt"));
        let all = self.run(Command::new("mariadb-dump").args(dump)) + &mail.unwrap_or_default();
        all.matches(word).count()
    }
}

#[track_caller]
fn assert_has_code(address: &Value, number: u8) {
    assert_eq!(
        address["address_1"],
        format!("Allod {}", code(number)),
        "{address}"
    );
    assert_eq!(address["last_name"], "Customer", "{address}");
}

fn place_every_kind_of_order(form: Form) {
    let shop = Shop::open(form);
    let browser = &shop.browser;
    let delivery = if form.path == BLOCK.path {
        "shipping"
    } else {
        "billing"
    };

    // A guest has begun to type her address before she sees the button.
    shop.begin();
    for (field, text) in [
        ("first_name", "Ana"),
        ("last_name", "Quillévéré"),
        ("address_1", "18 quai Perrache"),
        ("postcode", "69002"),
        ("city", "Lyon"),
    ] {
        shop.fill(delivery, field, text);
    }
    shop.lend(1, LYON, "filled");
    let first = shop.order();
    assert_has_code(&first["shipping"], 1);
    assert_has_code(&first["billing"], 1);
    assert_eq!(first["billing"]["email"], "buyer@example.org");

    // Her second order has a code of its own, and needs a county.
    shop.begin();
    browser.find("#allod-checkout[data-status=cleared]");
    let dublin = "country=IE&region=Co.%20Dublin&postcode=D02%200000&city=Dublin";
    shop.lend(2, dublin, "filled");
    let second = shop.order();
    assert_has_code(&second["shipping"], 2);
    assert_has_code(&second["billing"], 2);
    assert_eq!(second["shipping"]["state"], "D");
    assert_eq!([shop.count("Perrache"), shop.count("Quillévéré")], [0, 0]);

    // Allod has no county for Croatia, so she chooses it.
    shop.begin();
    shop.lend(
        3,
        "country=HR&region=&postcode=10000&city=Zagreb",
        "addRegion",
    );
    browser.run_script(&format!(
        "const list = document.querySelector('#{delivery}{}state');
         list.value = 'HR-21';
         list.dispatchEvent(new Event('change', {{ bubbles: true }}))",
        form.separator
    ));
    assert_eq!(shop.order()["shipping"]["state"], "HR-21");

    // A returning customer's orders add nothing to what the shop had.
    shop.go("/wp-login.php");
    browser.run_script("user_login.value = 'rita'; user_pass.value = 'password'");
    browser.follow("#wp-submit");
    let before = shop.count("Lilas");
    shop.begin();
    shop.lend(4, LYON, "filled");
    // A reload takes her name from her account again.
    browser.run_script("window.isOld = true; location.reload()");
    browser.wait_for_value("!window.isOld");
    browser.find("#allod-checkout:is([data-status=filled], [data-status=missing])");
    browser.run_script(
        "if (document.querySelector('[data-status=missing]')) window['allod-again'].click()",
    );
    browser.find("#allod-checkout[data-status=filled]");
    let returning = shop.order();
    assert_has_code(&returning["shipping"], 4);
    assert_has_code(&returning["billing"], 4);
    assert!(shop.count("Lilas") <= before);

    // Her gift keeps the billing address that she types.
    shop.begin();
    browser.find("#allod-checkout[data-status=cleared]");
    browser.click(form.gift);
    for (field, text) in [
        ("first_name", "Rita"),
        ("last_name", "Verne"),
        ("address_1", "3 rue Neuve"),
        ("postcode", "69003"),
        ("city", "Lyon"),
    ] {
        shop.fill("billing", field, text);
    }
    shop.lend(
        5,
        "country=FR&region=&postcode=33000&city=Bordeaux",
        "filled",
    );
    let gift = shop.order();
    assert_has_code(&gift["shipping"], 5);
    assert_eq!(gift["shipping"]["city"], "Bordeaux");
    assert_eq!(gift["billing"]["address_1"], "3 rue Neuve");
    assert_eq!(gift["billing"]["city"], "Lyon");
    assert!(shop.count("3 rue Neuve") > 0);
}

#[test]
#[ignore = "it needs WooCommerce: cargo xtask full woocommerce"]
fn every_kind_of_order_has_its_own_code_in_the_block_checkout() {
    place_every_kind_of_order(BLOCK);
}

#[test]
#[ignore = "it needs WooCommerce: cargo xtask full woocommerce"]
fn every_kind_of_order_has_its_own_code_in_the_classic_checkout() {
    place_every_kind_of_order(CLASSIC);
}
