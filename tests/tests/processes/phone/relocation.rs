//! She moves from Safari to her Home Screen, to a new phone, and between a phone and a computer.

use super::*;

/// Starts the browser of another phone, or of an iPhone's installed app, with its own storage.
fn other_phone(counter: &Counter, habits: u8) -> Browser {
    let profile = counter.world.directory().join("other-phone");
    let habits = BrowserSetup::from_bits(NARROW | habits);
    let mut browser = Browser::start_with(counter.world.directory(), habits, Some(&profile));
    if browser.habits.french {
        let agent = json!({ "userAgent": "", "acceptLanguage": "fr-FR" });
        browser.devtools("Emulation.setUserAgentOverride", agent);
    }
    browser.audits = true;
    browser
}

fn imitate_iphone(phone: &Browser, is_installed: bool) {
    let source = format!(
        "navigator.standalone = {is_installed}; delete self.PushManager; \
         Object.defineProperty(navigator, 'maxTouchPoints', {{ value: 5 }})"
    );
    phone.devtools(
        "Page.addScriptToEvaluateOnNewDocument",
        json!({ "source": source }),
    );
}

/// Checks that this phone runs her home, and that the shop follows it without a pause.
fn assert_runs(counter: &Counter, phone: &Browser, city: &str) {
    phone.follow(&type_city(phone, city));
    counter
        .shop
        .wait_for_value("contact/me/city", &counter.customer(), city);
    let peers = counter.shop.items("peer list");
    assert!(
        peers[0]["doubts"].as_array().is_none_or(Vec::is_empty),
        "{peers:?}"
    );
}

#[test]
#[ignore = "it needs the app: cargo xtask full phone"]
fn an_iphone_is_told_before_lending_and_moves_to_its_home_screen_in_four_taps() {
    for language in [0, FRENCH] {
        let counter = Counter::new();
        let mut tab = counter.phone(language);
        tab.audits = true;
        imitate_iphone(&tab, false);
        counter.connect(&tab, |_| ());
        tab.wait_for_text("main", "Safari");
        tab.follow("#lend");
        counter
            .shop
            .wait_for_value(STREET, &counter.customer(), ADDRESS[0].1);

        let taps_before = tab.clicks.get();
        visit(&tab, "/install");
        tab.audit_screen("phone-move-iphone");
        tab.follow(BUTTON);
        let code = tab.texts("#code").remove(0);
        tab.audit_screen("phone-move-iphone-code");
        tab.click("[data-copy] button");
        // Safari is out of sight from here on.
        tab.go("about:blank");

        let app = other_phone(&counter, language);
        imitate_iphone(&app, true);
        app.go(&counter.site.url);
        app.fill("#text", &code);
        app.audit_screen("phone-move-iphone-in");
        app.follow("form[action^='/first/move'] button");
        app.find("#holders");
        assert_eq!(tab.clicks.get() - taps_before + app.clicks.get(), 4);
        app.audit_screen("phone-move-iphone-done");
        assert_runs(&counter, &app, "Valparaiso");

        // Her camera opens the next code in Safari.
        counter.scan(&tab, &counter.code);
        tab.find("#erased");
        tab.audit_screen("phone-move-iphone-erased");
        assert_runs(&counter, &app, "Brest");
    }
}

#[test]
#[ignore = "it needs the app: cargo xtask full phone"]
fn a_new_phone_scans_the_code_after_the_old_one_has_cancelled_once_and_taken_back() {
    let counter = Counter::new();
    let mut old = counter.phone(0);
    old.audits = true;
    let customer = counter.lend(&old);
    let begin = || {
        jump(&old, "/settings");
        visit(&old, "/settings/move");
        old.audit_screen("phone-move");
        old.follow(BUTTON);
        old.texts("#code").remove(0)
    };

    let cancelled = begin();
    old.follow("form[action^='/settings/move/cancel'] button");
    assert_runs(&counter, &old, "Valparaiso");
    let new = other_phone(&counter, 0);
    new.go(&counter.site.url);
    visit(&new, "/first/move");
    new.audit_screen("phone-move-in");
    new.fill("#text", &cancelled);
    new.follow(BUTTON);
    new.wait_for_text("#said", "was cancelled");

    begin();
    old.audit_screen("phone-move-code");
    old.click("details:has([data-to^='/take-back']) summary");
    visit(&old, "/take-back");
    old.follow(BUTTON);
    old.audit_screen("phone-move-taken-back");
    counter.shop.wait_for_refusal(STREET, &customer, "revoked");

    // Taking back has cancelled that move.
    begin();
    old.find(".qr");
    old.save_screenshot(&new.camera);
    new.follow("[data-camera] button");
    new.wait_for_text("#said", "has moved here");
    jump(&new, "/data/contact/me");
    new.wait_for_text("main", "Valparaiso");
    old.find("#erased");
}

#[test]
#[ignore = "it needs the app: cargo xtask full phone"]
fn a_phone_moves_to_a_computer_by_a_code_and_back_by_a_file() {
    let counter = Counter::new();
    let mut phone = counter.phone(0);
    phone.audits = true;
    let customer = counter.lend(&phone);
    jump(&phone, "/settings/move");
    phone.follow(BUTTON);
    let code = phone.texts("#code").remove(0);

    let computer = counter.world.uninitialised_node("computer");
    computer
        .run_with_stdin("device move in --no-passphrase", &code)
        .expect_success();
    let computer = computer.started();
    // A computer calls a relay at a private address only if its owner has added it.
    computer.run(&format!("relay add {} --yes", counter.relay_url));
    computer.run("set contact/me/city=Valparaiso");
    counter
        .shop
        .wait_for_value("contact/me/city", &customer, "Valparaiso");
    phone.find("#erased");

    // The app that a code has opened offers no move.
    assert_eq!(
        phone.run_script("return !!document.querySelector('[data-to*=move]')"),
        false
    );
    phone.go("about:blank");
    phone.go(&counter.site.url);
    visit(&phone, "/first/move");
    visit(&phone, "/first/move?key");
    phone.audit_screen("phone-move-in-file");
    phone.click("a[data-to='/first/move/key']");
    let key = counter.world.directory().join("allod-key.txt");
    until("the key is saved", 60, || {
        fs::read_to_string(&key).is_ok_and(|text| text.ends_with('\n'))
    });

    // The key outlives the tab.
    phone.go("about:blank");
    let file = counter.world.directory().join("allod.move");
    computer.run(&format!(
        "device move out {} --key {} --yes",
        file.display(),
        key.display()
    ));
    phone.go(&counter.site.url);
    jump(&phone, "/first/move?key=yes");
    phone.choose_file(&file);
    phone.follow(BUTTON);
    assert_runs(&counter, &phone, "Brest");
}
