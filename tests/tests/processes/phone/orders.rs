//! Her screens at a web shop's checkout, in the phone's app.

use super::{
    early_sheet::SLOW_ENGINE,
    new_phone::{back_up, restore_on_a_new_phone},
    *,
};
use crate::browser::orders::{
    BASKET, SITE, STATE, label, open_checkout, parcel_in, pick, type_gift, wait_for_shop,
};

/// A shop with a checkout.
struct WebShop {
    counter: Counter,
    code: String,
    /// Its `allod.json`.
    file: String,
}

impl WebShop {
    fn new() -> Self {
        let counter = Counter::new();
        let folder = counter.world.directory().join("well-known");
        let code = open_checkout(&counter.shop, &folder);
        let file = fs::read_to_string(folder.join("allod.json")).unwrap();
        Self {
            counter,
            code,
            file,
        }
    }

    /// Lets the shop's site answer the app. Returns what ends that.
    fn publish(&self, phone: &Browser) -> serde_json::Value {
        let script = format!(
            "{{
               const send = fetch;
               window.fetch = async (url, options) =>
                 url == 'https://{SITE}/.well-known/allod.json' ? new Response({}) : send(url, options);
             }}",
            json!(self.file)
        );
        run_before_app(phone, &script)
    }

    /// Opens the app as the shop's button does.
    fn use_allod(&self, phone: &Browser, state: &str) {
        phone.go(BASKET);
        let app = &self.counter.site.url;
        phone.go(&format!("{app}/#{}&checkout={state}", self.code));
    }
}

#[test]
#[ignore = "it needs the app: cargo xtask full phone"]
fn one_tap_sends_an_order_and_leads_back_to_the_shop() {
    for language in [0, FRENCH] {
        let shop = WebShop::new();
        let mut phone = shop.counter.phone(language);
        phone.audits = true;
        shop.publish(&phone);

        let slow_engine = run_before_app(&phone, SLOW_ENGINE);
        shop.use_allod(&phone, STATE);
        phone.wait_for_text("#early h1", pick(&phone, "this order", "cette commande"));
        type_details(&phone);
        phone.audit_screen("phone-order-early");
        phone.devtools("Page.removeScriptToEvaluateOnNewDocument", slow_engine);
        phone.run_script("release()");
        phone.find("#lend");
        phone.audit_screen("phone-order-first");
        phone.click("#lend");
        let first = wait_for_shop(&phone);
        assert!(first.starts_with(&format!("#allod={STATE}&")), "{first}");
        assert_eq!(phone.clicks.get(), 1);

        // The history has nothing of the app, so the Back button can't lend again.
        let history = phone.devtools("Page.getNavigationHistory", json!({}));
        assert!(!history.to_string().contains(&shop.counter.site.url));

        // A reload keeps the way back.
        let state = STATE.to_uppercase();
        shop.use_allod(&phone, &state);
        phone.find("#lend");
        phone.run_script("document.querySelector('main').left = true; location.reload()");
        phone.wait_for_value(
            "document.querySelector('#lend') && !document.querySelector('main').left",
        );
        phone.wait_for_text("#consequences", "69002 Villeurbanne");
        phone.audit_screen("phone-order");
        phone.click("#lend");
        let second = wait_for_shop(&phone);
        assert!(second.starts_with(&format!("#allod={state}&")), "{second}");

        let codes = [parcel_in(&first), parcel_in(&second)];
        assert_ne!(codes[0], codes[1]);
        let printed = label(&shop.counter.shop, &codes[0], "--order 1042 --for DPD");
        assert!(printed.contains(ANA), "{printed}");

        shop.counter.open(&phone);
        jump(&phone, &format!("/companies/{SHOP}"));
        phone.wait_for_text("#orders", "1042");
        assert_eq!(phone.texts("#orders .name").len(), 2);
        phone.audit_screen("phone-orders");
    }
}

#[test]
#[ignore = "it needs the app: cargo xtask full phone"]
fn a_scanned_code_shows_a_parcel_code_that_outlasts_a_reload_and_a_gift_is_not_her_home() {
    for language in [0, FRENCH] {
        let shop = WebShop::new();
        let mut phone = shop.counter.phone(language);
        phone.audits = true;
        shop.publish(&phone);

        shop.counter.scan(&phone, &shop.code);
        fill_in_the_sheet(&phone);
        phone.click("#other_address");
        phone.follow("#lend");
        phone.wait_for_text("#parcel", SITE);
        phone.audit_screen("phone-order-code");
        let code = phone.texts("#parcel .value");

        phone.run_script("document.querySelector('main').left = true; location.reload()");
        phone.wait_for_value(
            "document.querySelector('#parcel') && !document.querySelector('main').left",
        );
        assert_eq!(phone.texts("#parcel .value"), code);

        // She has no home yet, and is offered the gift's address beside the form.
        shop.counter.scan(&phone, &shop.code);
        phone.wait_for_text("[for=address0]", ANA);
        phone.audit_screen("phone-order-no-home");
        type_details(&phone);
        phone.fill("#street", "3 rue Neuve");
        phone.follow("#lend");
        phone.find("#parcel");

        shop.counter.scan(&phone, &shop.code);
        phone.wait_for_text(".chosen", "3 rue Neuve");
        type_gift(&phone);
        phone.audit_screen("phone-order-gift");
        phone.follow("#lend");
        phone.find("#parcel");
        let gift = phone.texts("#parcel .value").remove(0);
        let printed = label(&shop.counter.shop, &gift, "--order 7");
        assert!(
            printed.contains("Ben Okafor") && !printed.contains(ANA),
            "{printed}"
        );
    }
}

#[test]
#[ignore = "it needs the app: cargo xtask full phone"]
fn whatever_fails_she_can_go_back_and_type_her_address() {
    let shop = WebShop::new();
    let mut phone = shop.counter.phone(0);
    phone.audits = true;
    let go_back = |button: &str| {
        phone.click(button);
        phone.find("#basket");
    };

    // The site is down.
    shop.use_allod(&phone, STATE);
    phone.find("#failed");
    phone.audit_screen("phone-order-failed");
    go_back("#no");

    // The link is damaged.
    phone.go(&format!(
        "{}/#ALLOD:AAAA&checkout={STATE}",
        shop.counter.site.url
    ));
    phone.find("#failed");
    go_back("#no");

    // She says no before the engine has loaded.
    shop.publish(&phone);
    let slow_engine = run_before_app(&phone, SLOW_ENGINE);
    shop.use_allod(&phone, STATE);
    phone.find("#early");
    go_back("#no");
    phone.devtools("Page.removeScriptToEvaluateOnNewDocument", slow_engine);

    // She says no, and the link names a page of its own.
    shop.use_allod(&phone, &format!("{STATE}&page=https://thief.example/"));
    phone.find("#lend");
    phone.click("#no");
    assert_eq!(wait_for_shop(&phone), format!("#allod={STATE}"));

    // The browser can't run the app.
    run_before_app(&phone, "delete window.WebAssembly");
    shop.use_allod(&phone, STATE);
    phone.find("#lacking:not([hidden])");
    go_back("#back");
    assert!(shop.counter.shop.items("peer list").is_empty());
}

/// Makes the browser's tab say what Safari on an iPhone does.
const IPHONE_TAB: &str = "Object.defineProperties(navigator, {
    standalone: { value: false }, maxTouchPoints: { value: 5 }
})";

#[test]
#[ignore = "it needs the app: cargo xtask full phone"]
fn an_iphones_tab_and_another_apps_browser_make_no_home_unasked() {
    let shop = WebShop::new();
    let mut phone = shop.counter.phone(0);
    phone.audits = true;
    shop.publish(&phone);

    let web_view =
        "Object.defineProperty(navigator, 'userAgent', { value: 'Mozilla (Android; wv)' })";
    let web_view = run_before_app(&phone, web_view);
    shop.use_allod(&phone, STATE);
    phone.find("#in-other-app:not([hidden])");
    phone.devtools("Page.removeScriptToEvaluateOnNewDocument", web_view);

    run_before_app(&phone, IPHONE_TAB);
    shop.use_allod(&phone, STATE);
    let copied = phone.wait_for_value("document.querySelector('#copy')?.dataset.copyValue");
    assert_eq!(copied, shop.code);
    phone.audit_screen("phone-order-other-home");

    phone.follow("#first");
    phone.wait_for_text(".decide", "Don’t use a private tab");
    type_details(&phone);
    phone.run_script("document.querySelector('main').left = true; location.reload()");
    phone.wait_for_value(
        "document.querySelector('#first, #lend') && !document.querySelector('main').left",
    );
    phone.run_script("document.querySelector('#first')?.click()");
    phone.wait_for_value("document.querySelector('#postcode')?.value");

    phone.fill("#postcode", "6900");
    phone.follow("#lend");
    phone.find("#postcode[aria-invalid]");
    phone.fill("#postcode", "69002");
    phone.click("#lend");
    assert!(wait_for_shop(&phone).contains("&parcel="));
}

#[test]
#[ignore = "it needs the app: cargo xtask full phone"]
fn an_order_is_in_her_backup_and_a_restored_phone_says_what_the_next_waits_for() {
    let shop = WebShop::new();
    let counter = &shop.counter;
    let phone = counter.phone(0);
    shop.publish(&phone);
    counter.scan(&phone, &shop.code);
    fill_in_the_sheet(&phone);
    phone.follow("#lend");
    phone.find("#parcel");
    let sheet = fs::read_to_string(back_up(counter, &phone)).unwrap();

    shop.use_allod(&phone, STATE);
    phone.click("#lend");
    let code = parcel_in(&wait_for_shop(&phone));
    restore_on_a_new_phone(counter, &phone, &sheet);
    phone.wait_for_text("main .rows", SHOP);
    phone.follow(BUTTON);
    jump(&phone, &format!("/companies/{SHOP}"));
    phone.wait_for_text("#orders", &code);

    shop.use_allod(&phone, STATE);
    phone.wait_for_text("h1", "You can’t lend to");
    phone.find("#waiting");
    phone.click("#no");
    assert_eq!(wait_for_shop(&phone), format!("#allod={STATE}"));
}
