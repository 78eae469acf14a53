//! A home moves between the pages of two computers, by a code and by a file.

use allod_harness::{free_port, until};

use super::*;

/// Opens the first visit of a new computer, and goes to the form of a move.
fn open_new_computer(browser: &Browser, desktop: &Desktop) {
    browser.go(&desktop.launch(&[]));
    browser.audit_screen("first-with-move");
    let language = if browser.habits.french { "fr" } else { "en" };
    browser.follow(&format!("[form=moving][value={language}]"));
}

fn finish_on_new_computer(browser: &Browser) {
    browser.fill("#p1", PASSPHRASE);
    browser.fill("#p2", PASSPHRASE);
    browser.follow(BUTTON);
    browser.find("nav");
    browser.audit_screen("move-done");
    browser.go("/data/contact/me");
    browser.wait_for_text("main", "Valparaiso");
}

#[test]
fn a_home_moves_by_a_code_and_then_by_a_file() {
    for habits in [0, 0b00010] {
        let world = World::new(Engine::Sled);
        let start_browser = || {
            let mut browser = Browser::start(world.directory(), BrowserSetup::from_bits(habits));
            browser.audits = true;
            browser
        };
        let listen = format!("127.0.0.1:{}", free_port());
        let serve = format!("relay serve --json --url http://{listen} --listen {listen}");
        let mut relay = world.uninitialised_node("relay").spawn(&serve);
        relay.next_json();
        let mut ana = world.person("ana");
        ana.run("set contact/me/city=Valparaiso");

        let one = start_browser();
        if one.habits.french {
            crate::household::insights::enter(&ana).submit(
                "/settings",
                "/settings/language",
                "lang=fr",
            );
        }
        one.go(ana.run("open --print")["url"].as_str().unwrap());
        one.go("/settings");
        one.audit_screen("move-settings");
        one.follow("a[href='/settings/move']");
        one.follow(BUTTON);
        one.find("#said");
        one.audit_screen("move-no-relay");
        one.fill("#relay", &format!("http://{listen}"));
        one.follow(BUTTON);
        one.go("/");
        let code = one.texts("#code").remove(0);
        one.audit_screen("move-code");

        let two = start_browser();
        let second = Desktop::new(&world, "second");
        open_new_computer(&two, &second);
        two.fill("#text", &code);
        two.audit_screen("move-in");
        finish_on_new_computer(&two);
        assert_eq!(ana.wait_for_exit().0, 0);

        let third = Desktop::new(&world, "third");
        open_new_computer(&one, &third);
        one.follow("a[href='/first/move?key=yes']");
        one.audit_screen("move-in-file");
        one.click("a[href='/first/move/key']");
        let key = world.directory().join("allod-key.txt");
        until("the key is saved", 60, || key.exists());

        two.go("/settings/move");
        two.choose_file(&key);
        two.fill("#pass", "not mine");
        two.follow(BUTTON);
        two.find("#said");
        two.choose_file(&key);
        two.fill("#pass", PASSPHRASE);
        two.follow(BUTTON);
        two.click("[data-download] button");
        two.find("form[action^='/settings/move/erase']");
        two.audit_screen("move-file");
        let file = world.directory().join("allod.move");
        until("the file is saved", 60, || file.exists());

        one.choose_file(&file);
        finish_on_new_computer(&one);
        two.click("details:has([action^='/settings/move/erase']) summary");
        two.follow("form[action^='/settings/move/erase'] button");
        two.find("#moved");
        until("the old computer is erased", 60, || {
            !second.node.home.join("vault").exists()
        });
    }
}
