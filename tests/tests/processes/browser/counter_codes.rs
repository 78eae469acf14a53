//! The screens of a counter code: the shop makes, prints and withdraws it, and a person scans it.

use allod_harness::{
    Engine, Node, World,
    browser::{Browser, BrowserSetup},
};

use super::BUTTON;

const SHOP: &str = "Cave Saint-Louis";

#[test]
fn a_shop_prints_a_code_and_a_person_lends_by_it_in_both_languages() {
    for habits in super::RUNS[..2].iter().copied() {
        let world = World::new(Engine::Sled);
        let mut browser = Browser::start(world.directory(), BrowserSetup::from_bits(habits));
        browser.audits = true;
        browser.habits.keyboard = false;
        let [shop, ana] = [(SHOP, "company"), ("ana", "person")].map(|(name, kind)| {
            let mut node = world.home(name, kind);
            if browser.habits.french {
                node.environment
                    .push(("LC_ALL".to_owned(), "fr_FR.UTF-8".to_owned()));
            }
            node.started()
        });
        ana.run("set 'contact/me/name=Ana Martin' 'contact/me/phone=06 39 98 12 34'");
        ana.run("set 'contact/me/street=18 quai Perrache' contact/me/postcode=69002 contact/me/city=Lyon");
        let enter = |node: &Node, path: &str| {
            browser.go(node.run("open")["url"].as_str().unwrap());
            browser.go(path);
        };
        enter(&shop, "/code");
        browser.run_script("document.querySelector('#purpose').value = 'DeliveryOfGoods'");
        browser.follow(BUTTON);
        browser.find(".note.bad");
        browser.audit_screen("code-new");
        browser.fill("#reason", "Pour vous livrer votre vin.");
        browser.click("#name_needed");
        browser.click("#address_needed");
        browser.click("#phone_optional");
        browser.follow(BUTTON);
        browser.wait_for_text(
            ".card .late",
            if browser.habits.french {
                "cet ordinateur"
            } else {
                "this computer"
            },
        );
        browser.audit_screen("code");
        browser.follow("main a.button[href^='/code/q-']");
        browser.audit_screen("code-sheet");
        let code = shop.items("code list").remove(0);
        let text = code["code"].as_str().unwrap();
        let picture = world.directory().join("sheet.jpg");
        browser.run_script("document.querySelector('.qr').scrollIntoView({ block: 'center' })");
        browser.save_screenshot(&picture);

        enter(&ana, "/connect");
        browser.clicks.set(0);
        browser.choose_file(&picture);
        browser.wait_for_text("h1", SHOP);
        browser.wait_for_text(".asked mark", "18 quai Perrache");
        browser.audit_screen("code-ask");
        browser.with_phone_size(lend_on_one_screen);
        assert_eq!(browser.clicks.get(), 1);
        browser.find("#receipt");
        let customer = shop.items("peer list").remove(0);
        let name = customer["peer"].as_str().unwrap();
        shop.wait_for_value("contact/me/street", name, "18 quai Perrache");
        shop.wait_for_refusal("contact/me/phone", name, "no_grant");
        browser.wait_for_text("#receipt", &customer["number"].to_string());
        let words = browser.run_script("return document.querySelector('.words')");
        assert!(words.is_null());
        browser.audit_screen("code-receipt");
        let scan = || {
            browser.go(&format!("/connect?text={text}"));
            browser.follow(BUTTON);
        };
        scan();
        browser.audit_screen("code-here");
        browser.follow("#here");
        browser.find("#receipt");
        assert_eq!(shop.items("peer list").len(), 1);

        link_an_account(&browser, &shop, name);

        ana.run(&format!("peer forget '{SHOP}' --yes"));
        enter(&shop, "/code");
        browser.follow("a[href$='/withdraw']");
        browser.audit_screen("code-withdraw");
        browser.follow(BUTTON);
        enter(&ana, "/");
        scan();
        browser.wait_for_text(
            ".note.bad",
            if browser.habits.french {
                "retiré"
            } else {
                "withdrawn"
            },
        );
        browser.audit_screen("code-withdrawn");

        // Her consent to the shop's relay is the second click.
        let (_relay, url) = crate::shop::counter_codes::relay_of(&world, &shop);
        let picture = world.directory().join("relay.png");
        shop.run(&format!(
            "code add --ask contact/me/street --purpose delivery --png {}",
            picture.display()
        ));
        browser.go("/connect");
        browser.clicks.set(0);
        browser.choose_file(&picture);
        browser.wait_for_text("#relays", &url);
        browser.follow(BUTTON);
        browser.follow("#lend");
        browser.find("#receipt");
        assert_eq!(browser.clicks.get(), 2);
    }
}

#[test]
fn a_new_customer_is_connected_to_an_account_only_if_she_ticks_it() {
    let world = World::new(Engine::Sled);
    let mut browser = Browser::start(world.directory(), BrowserSetup::from_bits(super::RUNS[0]));
    browser.audits = true;
    let ana = world.person("Ana");
    let shop = world.company(SHOP);
    let mut inviting = shop.spawn("peer invite --account ana@example.org --yes --json");
    let invitation = inviting.next_json()["invitation"].clone();

    browser.go(ana.run("open --print")["url"].as_str().unwrap());
    browser.go(&format!("/connect?text={}", invitation.as_str().unwrap()));
    browser.follow(BUTTON);
    browser.wait_for_text("form", "ana@example.org");
    browser.with_phone_size(|browser| browser.audit_screen("connect-account"));
    let words = browser.run_script("return location.href");

    browser.run_script("document.querySelector('#account').required = false");
    browser.follow("[name=same][value=yes]");
    browser.wait_for_text("main", "haven’t said");

    browser.go(words.as_str().unwrap());
    browser.click("#account");
    browser.follow("[name=same][value=yes]");
    assert_eq!(inviting.wait_for_exit().0, 0);
}

/// Opens an invitation to an account in her browser. Its button alone links nothing, also in a
/// browser that ignores `required`.
fn link_an_account(browser: &Browser, shop: &Node, customer: &str) {
    let mut inviting =
        shop.spawn("peer invite --customer K-7 --account ana@example.org --yes --json");
    let invitation = inviting.next_json()["invitation"].clone();
    let open = || {
        browser.go(&format!("/connect?text={}", invitation.as_str().unwrap()));
        browser.follow(BUTTON);
        browser.wait_for_text("h1", "ana@example.org");
    };
    let number = || shop.run(&format!("peer show {customer}"))["customer"].clone();

    open();
    browser.with_phone_size(|browser| browser.audit_screen("code-link"));
    browser.run_script("document.querySelector('#mine').required = false");
    browser.follow("#here");
    browser.audit_screen("code-link-refused");
    assert_eq!(shop.items("peer invitation list")[0]["state"], "open");
    assert!(number().is_null());

    open();
    browser.click("#mine");
    browser.follow("#here");
    browser.find("#receipt");
    assert_eq!(inviting.wait_for_exit().0, 0);
    assert_eq!(number(), "K-7");
}

/// Checks that the request fits a phone's screen, with the button below all that she has to see,
/// and lends.
fn lend_on_one_screen(browser: &Browser) {
    let size = browser.run_script(
        "const page = document.documentElement; return [page.scrollWidth, page.scrollHeight]",
    );
    assert_eq!(size, serde_json::json!([390, 844]));

    let hidden_or_below = browser.run_script(
        "const box = selector => document.querySelector(selector).getBoundingClientRect();
         return ['h1', '.top .tag', '.asked', '#until', '#follow', '.decide p']
           .filter(one => !box(one).height || box(one).bottom > box('#lend').top)",
    );
    assert_eq!(hidden_or_below, serde_json::json!([]));

    let no_is_like_yes = browser.run_script(
        "const [no, yes] = [...document.querySelectorAll('.decide .actions > *')]
             .map(one => one.getBoundingClientRect());
         return no.top == yes.top && no.height == yes.height && Math.abs(no.width - yes.width) < 1",
    );
    assert_eq!(no_is_like_yes, true);

    // Enter in a field presses the form's first button.
    let enter_method = browser.run_script(
        "return document.querySelector('#lend').form.querySelector('button').formMethod",
    );
    assert_eq!(enter_method, "dialog");

    // Moving the buttons starts their delay again, as if the screen had just opened.
    let second_tap_lends = browser.run_script(
        "const lend = document.querySelector('#lend'), box = lend.getBoundingClientRect();
         const actions = lend.parentNode;
         actions.parentNode.append(actions);
         return document.elementFromPoint(box.x + box.width / 2, box.y + box.height / 2) == lend",
    );
    assert_eq!(
        second_tap_lends, false,
        "a double tap on the screen before must not lend"
    );
    browser.follow("#lend");
}
