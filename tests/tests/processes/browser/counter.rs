//! The screens of a counter code: the shop makes, prints and withdraws it, and a person scans it.

use allod_harness::{
    Engine, World,
    browser::{Browser, Habits},
};

use super::BUTTON;

const SHOP: &str = "Cave Saint-Louis";

#[test]
fn a_shop_prints_a_code_and_a_person_connects_by_it_in_both_languages() {
    for habits in super::RUNS[..2].iter().copied() {
        let world = World::new(Engine::Sled);
        let mut browser = Browser::start(world.place(), Habits::of(habits));
        browser.audits = true;
        browser.habits.keyboard = false;
        let [shop, ana] = [(SHOP, "vendor"), ("ana", "person")].map(|(name, kind)| {
            let mut node = world.home(name, kind);
            if browser.habits.french {
                node.environment
                    .push(("LC_ALL".to_owned(), "fr_FR.UTF-8".to_owned()));
            }
            node.started()
        });
        ana.does("set 'contact/me/name=Ana Martin' 'contact/me/phone=06 39 98 12 34'");
        ana.does("set 'contact/me/street=18 quai Perrache' contact/me/postcode=69002 contact/me/city=Lyon");
        let enter = |node: &allod_harness::Node, path: &str| {
            browser.go(node.does("open")["url"].as_str().unwrap());
            browser.go(path);
        };
        enter(&shop, "/code");
        browser.run("document.querySelector('#purpose').value = 'DeliveryOfGoods'");
        browser.follow(BUTTON);
        browser.find(".note.bad");
        browser.look("code-new");
        browser.fill("#reason", "Pour vous livrer votre vin.");
        browser.click("#name_needed");
        browser.click("#address_needed");
        browser.click("#phone_optional");
        browser.follow(BUTTON);
        browser.awaits(
            ".note.bad",
            if browser.habits.french {
                "cet ordinateur"
            } else {
                "this computer"
            },
        );
        browser.look("code");
        browser.follow("main a.button[href^='/code/q-']");
        browser.look("code-sheet");
        let text = browser.texts(".letter .code").remove(0);
        let picture = world.place().join("sheet.jpg");
        browser.run("document.querySelector('.qr').scrollIntoView({ block: 'center' })");
        browser.photograph(&picture);

        enter(&ana, "/connect");
        browser.clicks.set(0);
        browser.choose(&picture);
        browser.awaits(".lead", SHOP);
        browser.look("code-connect");
        assert_eq!(
            browser.run("return document.querySelector('.words')"),
            serde_json::Value::Null
        );
        browser.follow("[value=yes]");
        browser.awaits(".asked mark", "18 quai Perrache");
        browser.look("code-ask");
        browser.on_a_phone(lend_on_one_screen);
        assert_eq!(browser.clicks.get(), 2);
        shop.awaits("contact/me/street", "ana", "18 quai Perrache");
        shop.awaits_refusal("contact/me/phone", "ana", "no_grant");
        assert_eq!(
            serde_json::json!(browser.texts(".words li")),
            shop.does("peers show ana")["words"]
        );
        browser.look("code-company");
        let scan = || {
            browser.go(&format!("/connect?text={text}"));
            browser.follow(BUTTON);
        };
        scan();
        browser.awaits(
            "#said",
            if browser.habits.french {
                "déjà"
            } else {
                "already"
            },
        );

        ana.does(&format!("forget '{SHOP}' --yes"));
        enter(&shop, "/code");
        browser.follow("a[href$='/withdraw']");
        browser.look("code-withdraw");
        browser.follow(BUTTON);
        enter(&ana, "/");
        scan();
        browser.awaits(
            ".note.bad",
            if browser.habits.french {
                "retiré"
            } else {
                "withdrawn"
            },
        );
        browser.look("code-withdrawn");

        // Her consent to the shop's market is the third click.
        let (_market, url) = crate::counter::market_of(&world, &shop);
        let picture = world.place().join("market.png");
        shop.does(&format!(
            "code add --ask contact/me/street --purpose delivery --png {}",
            picture.display()
        ));
        browser.go("/connect");
        browser.clicks.set(0);
        browser.choose(&picture);
        browser.awaits(".terms", &url);
        browser.follow(BUTTON);
        browser.follow("[value=yes]");
        browser.follow("button.counts");
        browser.find("#said mark");
        assert_eq!(browser.clicks.get(), 3);
    }
}

/// Checks that the request fits a phone's screen, with the button below all that she has to see,
/// and lends.
fn lend_on_one_screen(browser: &Browser) {
    let size = browser
        .run("const page = document.documentElement; return [page.scrollWidth, page.scrollHeight]");
    assert_eq!(size, serde_json::json!([390, 844]));

    let hidden_or_below = browser.run(
        "const box = selector => document.querySelector(selector).getBoundingClientRect();
         return ['h1', '.request .soft', '.asked', '#until', '#follow', 'form .note']
           .filter(one => !box(one).height || box(one).bottom > box('button.counts').top)",
    );
    assert_eq!(hidden_or_below, serde_json::json!([]));

    let second_tap_lends = browser.run(
        "const no = document.querySelector('#no'), box = no.getBoundingClientRect();
         no.open = true;
         const hit = document.elementFromPoint(box.x + box.width / 2, box.y + box.height / 2);
         no.open = false;
         return hit.matches('.counts')",
    );
    assert_eq!(
        second_tap_lends, false,
        "a double tap on the refusal must not lend"
    );
    browser.follow("button.counts");
}
