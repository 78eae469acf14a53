//! The screens of a counter code: the shop makes, prints and withdraws it, and a person scans it.

use allod_tests::process::{
    Engine, World,
    browser::{Browser, Habits},
};

use super::BUTTON;

#[test]
fn a_shop_prints_a_code_and_a_person_connects_by_it_in_both_languages() {
    for habits in super::RUNS[..2].iter().copied() {
        let world = World::new(Engine::Sled);
        let Some(mut browser) = Browser::start(world.place(), Habits::of(habits)) else { return };
        (browser.audits, browser.habits.keyboard) = (true, false);
        let [shop, ana] = [("shop", "vendor"), ("ana", "person")].map(|(name, kind)| {
            let mut node = world.home(name, kind);
            node.environment.extend(browser.habits.french.then(|| ("LC_ALL".to_owned(), "fr_FR.UTF-8".to_owned())));
            node.started()
        });
        let enter = |node: &allod_tests::process::Node, path: &str| {
            browser.go(node.does("open")["url"].as_str().unwrap());
            browser.go(path);
        };
        enter(&shop, "/code");
        browser.run("document.querySelector('#purpose').value = 'DeliveryOfGoods'");
        browser.follow(BUTTON);
        browser.find(".note.bad");
        browser.look("code-new");
        browser.click("#address_needed");
        browser.click("#phone_optional");
        browser.follow(BUTTON);
        browser.awaits(".note.bad", if browser.habits.french { "cet ordinateur" } else { "this computer" });
        browser.look("code");
        browser.follow("main a.button[href^='/code/q-']");
        browser.look("code-sheet");
        let (text, picture) = (browser.texts(".letter .code").remove(0), world.place().join("sheet.jpg"));
        browser.run("document.querySelector('.qr').scrollIntoView({ block: 'center' })");
        browser.photograph(&picture);

        enter(&ana, "/connect");
        browser.choose(&picture);
        browser.follow(BUTTON);
        browser.awaits(".lead", "shop");
        browser.look("code-connect");
        assert_eq!(browser.run("return document.querySelector('.words')"), serde_json::Value::Null);
        browser.follow("[value=yes]");
        browser.find(".words");
        assert_eq!(serde_json::json!(browser.texts(".words li")), shop.does("peers show ana")["words"]);
        browser.look("code-company");
        let scan = || {
            browser.go(&format!("/connect?text={text}"));
            browser.follow(BUTTON);
        };
        scan();
        browser.awaits("#said", if browser.habits.french { "déjà" } else { "already" });

        ana.does("forget shop --yes");
        enter(&shop, "/code");
        browser.follow("a[href$='/withdraw']");
        browser.look("code-withdraw");
        browser.follow(BUTTON);
        enter(&ana, "/");
        scan();
        browser.awaits(".note.bad", if browser.habits.french { "retiré" } else { "withdrawn" });
        browser.look("code-withdrawn");
    }
}
