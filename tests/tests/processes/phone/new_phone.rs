//! She loses her phone, and goes on with its recovery sheet: on a new phone, or on her computer.

use super::*;
use crate::{
    devices::device,
    household::insights::{enter, read},
};

/// Backs up at the shop's relay, and saves the recovery sheet. Returns its file.
pub(super) fn back_up(counter: &Counter, phone: &Browser) -> PathBuf {
    jump(phone, "/");
    visit(phone, "/settings/backup");
    phone.audit_screen("phone-backup");
    phone.follow(BUTTON);
    phone.wait_for_text("main", &counter.relay_url);
    phone.audit_screen("phone-sheet");

    phone.click("a[data-to='/sheet/file']");
    let file = counter.world.directory().join("allod-recovery.txt");
    until("the sheet is saved", 60, || {
        fs::read_to_string(&file).is_ok_and(|text| text.contains(&counter.relay_url))
    });
    phone.follow("form[action^='/sheet'] button");
    file
}

/// Empties the browser, as that of a new phone is, and opens the form that restores.
fn begin_on_a_new_phone(counter: &Counter, phone: &Browser) {
    phone.go("about:blank");
    phone.devtools(
        "Storage.clearDataForOrigin",
        json!({ "origin": counter.site.url, "storageTypes": "all" }),
    );
    phone.go(&counter.site.url);
    visit(phone, "/first/restore");
}

/// Loses the phone, and restores its backup on another with the text of the recovery sheet.
pub(super) fn restore_on_a_new_phone(counter: &Counter, phone: &Browser, sheet: &str) {
    begin_on_a_new_phone(counter, phone);
    phone.fill("#words", sheet);
    phone.follow(BUTTON);
}

fn asks_for_words(phone: &Browser) -> bool {
    let script = "return !!document.querySelector('#words, [data-to*=restore], [data-to*=lost]')";
    phone.run_script(script) == true
}

#[test]
#[ignore = "it needs the app: cargo xtask full phone"]
fn one_sheet_restores_her_and_one_tap_resumes_loans_that_wait_until_the_shop_confirms_her() {
    for language in [0, FRENCH] {
        let pick = |english, french| if language == FRENCH { french } else { english };
        let mut counter = Counter::new();
        let mut phone = counter.phone(language);
        phone.audits = true;
        let customer = counter.lend(&phone);
        let sheet = fs::read_to_string(back_up(&counter, &phone)).unwrap();

        begin_on_a_new_phone(&counter, &phone);
        counter
            .shop
            .run(&format!("message send {customer} Ready-before"));
        counter.shop.stop();
        phone.fill("#words", &sheet);
        phone.fill("#relay", "http://127.0.0.1:1");
        phone.follow(BUTTON);
        phone.find("#said .late");
        phone.audit_screen("phone-restore");
        assert_eq!(
            phone.run_script("return [words.value, relay.value]"),
            json!([sheet, "http://127.0.0.1:1"])
        );
        phone.run_script("relay.value = ''");
        phone.follow(BUTTON);

        phone.wait_for_text("main .rows", SHOP);
        phone.audit_screen("phone-resume");
        phone.follow(BUTTON);
        phone.wait_for_text("main", pick("hasn’t been reached", "n’a pas répondu"));
        phone.audit_screen("phone-resumed-unreached");
        jump(&phone, "/settings");
        phone.wait_for_text("#copies", pick("is up to date", "est à jour"));

        counter.shop.start();
        counter.open(&phone);
        phone.wait_for_text(
            "main",
            pick(
                "Loans newer than your backup",
                "plus récents que votre sauvegarde",
            ),
        );
        phone.audit_screen("phone-resumed-waiting");
        counter
            .shop
            .run(&format!("message send {customer} Ready-after"));
        let thread = counter.shop.items(&format!("message list {customer}"));
        let is_uncollected = |message: &serde_json::Value| {
            message["state"] == "waiting" || message["state"] == "relayed"
        };
        assert!(
            thread.len() == 2 && thread.iter().all(is_uncollected),
            "{thread:?}"
        );

        crate::backup::confirm_restore(&counter.shop, &customer);
        counter.shop.wait_for_value(STREET, &customer, ADDRESS[0].1);
        visit(&phone, "/messages/");
        phone.wait_for_text("main", "Ready-before");
        phone.wait_for_text("main", "Ready-after");
        assert_eq!(counter.shop.items("peer list").len(), 1);
    }
}

#[test]
#[ignore = "it needs the app: cargo xtask full phone"]
fn a_new_phone_takes_back_at_once_from_a_shop_that_is_off() {
    let mut counter = Counter::new();
    let phone = counter.phone(0);
    let customer = counter.lend(&phone);
    let sheet = back_up(&counter, &phone);
    counter.shop.stop();

    begin_on_a_new_phone(&counter, &phone);
    phone.choose_file(&sheet);
    phone.follow(BUTTON);
    phone.follow("main a[data-to*='take']");
    phone.follow(BUTTON);
    phone.wait_for_text("#steps", "relay");
    phone.kill(&counter.profile());

    counter.shop.start();
    counter.shop.wait_for_refusal(STREET, &customer, "revoked");
}

#[test]
#[ignore = "it needs the app: cargo xtask full phone"]
fn her_computer_blocks_a_lost_phone_and_ends_its_loans_with_the_sheet() {
    let mut counter = Counter::new();
    let phone = counter.phone(0);
    let laptop = counter.world.person("laptop");
    let grocer = counter.world.company("Grocer");
    allod_harness::pair(&grocer, &laptop);
    laptop.run(&format!("relay add {} --yes", counter.relay_url));
    laptop.run(&format!(
        "backup schedule --relay {} --yes",
        counter.relay_url
    ));
    laptop.run("set contact/me/email=ana@example.org");
    laptop.run("lend Grocer contact/me/email --purpose care --yes");
    let customer = counter.lend(&phone);

    let mut inviting = laptop.spawn("device add --yes --json");
    let invitation = inviting.next_json();
    jump(&phone, "/devices");
    phone.fill("#text", invitation["invitation"].as_str().unwrap());
    phone.follow(BUTTON);
    phone.find(".words");
    phone.follow("[value=yes]");
    let seen = device(&laptop, "the phone's loan is listed", |seen| {
        seen["loans"][0]["peer"] == SHOP
    });
    let sheet = back_up(&counter, &phone);
    phone.go("about:blank");

    let own_sheet = format!("{} {}", laptop.phrase, counter.relay_url);
    let refused = laptop.run_with_stdin("device lost --json", &own_sheet);
    assert_eq!(refused.json().unwrap_err().code, "usage");

    let mut page = enter(&laptop);
    let block = format!("device={}", seen["device"].as_str().unwrap());
    page.submit(&format!("/devices/block?{block}"), "/devices/block", &block);
    assert!(read(&mut page, "/devices").contains("End its loans"));

    let end_loans = format!("device lost {}", sheet.display());
    counter.shop.stop();
    assert_eq!(
        laptop.run(&end_loans)["companies"][0]["delivery"],
        "relayed"
    );
    assert_eq!(
        laptop.items("device list")[0]["loans"][0]["ended_with_sheet"],
        true
    );
    counter.shop.start();
    counter.shop.wait_for_refusal(STREET, &customer, "revoked");

    assert_eq!(
        laptop.run(&end_loans)["companies"],
        json!([{ "peer": SHOP, "delivery": "delivered" }])
    );
    assert_eq!(laptop.items("device list")[0]["loans"], json!([]));
    assert_eq!(counter.shop.items("peer list")[0]["doubts"], json!(null));
    grocer.wait_for_value("contact/me/email", "laptop", "ana@example.org");

    // Whoever finds the phone can't make the loan run again by opening it.
    counter.open(&phone);
    phone.follow(&type_city(&phone, "Brest"));
    counter.shop.run(&format!("message send {customer} Hello"));
    jump(&phone, "/");
    phone.find("a[data-to^='/messages/']");
    assert!(
        counter
            .shop
            .read_lent("contact/me/city", &customer)
            .is_err()
    );
}

#[test]
#[ignore = "it needs the app: cargo xtask full phone"]
fn settings_empty_the_phone_after_saying_what_is_lost_and_no_code_leads_to_a_restore() {
    let counter = Counter::new();
    let mut phone = counter.phone(0);
    phone.audits = true;
    counter.scan(&phone, &counter.code);
    phone.find("#lend");
    for path in ["/first", "/first/restore", "/settings"] {
        jump(&phone, path);
        assert!(!asks_for_words(&phone), "{path}");
    }

    phone.go("about:blank");
    counter.lend(&phone);
    phone.run_script("document.querySelector('main').left = true; location.reload()");
    phone.wait_for_value(
        "document.querySelector('main#page') && !document.querySelector('main').left",
    );
    for path in ["/settings", "/devices", "/devices/lost"] {
        jump(&phone, path);
        assert!(!asks_for_words(&phone), "{path}");
    }

    counter.open(&phone);
    jump(&phone, "/settings");
    phone.audit_screen("phone-settings");
    visit(&phone, "/settings/start-again?restore");
    phone.wait_for_text("main .rows", SHOP);
    phone.wait_for_text(".note.bad", "couldn’t take these back");
    phone.audit_screen("phone-start-again");
    phone.click(BUTTON);
    phone.find("#words");

    phone.go("about:blank");
    phone.go(&counter.site.url);
    phone.find("a[data-to='/first/restore']");
}

#[test]
#[ignore = "it needs the app: cargo xtask full phone"]
fn a_browser_without_webassembly_hears_of_lockdown_mode() {
    let site = Site::serve(&app()).unwrap();
    let world = World::new(Engine::Sled);
    let phone = Browser::start(world.directory(), BrowserSetup::from_bits(NARROW));
    phone.devtools(
        "Page.addScriptToEvaluateOnNewDocument",
        json!({ "source": "delete self.WebAssembly" }),
    );
    phone.go(&site.url);
    phone.wait_for_text("#lacking:not([hidden])", "Lockdown Mode");
}

#[test]
#[ignore = "it needs the app: cargo xtask full phone"]
fn she_reads_why_a_loan_ended_whose_backup_lacks_the_shops_answer() {
    let mut counter = Counter::new();
    let phone = counter.phone(0);
    counter.shop.stop();
    phone.go(&counter.link());
    fill_in_the_sheet(&phone);
    phone.follow("#lend");
    phone.find("#receipt");
    let sheet = fs::read_to_string(back_up(&counter, &phone)).unwrap();
    phone.go("about:blank");
    counter.shop.start();
    counter.customer();

    restore_on_a_new_phone(&counter, &phone, &sheet);
    jump(&phone, "/happened");
    phone.wait_for_text("main", "your backup is older than its first answer");
    let history = phone.texts("main").concat();
    assert!(
        !history.contains("You took back") && !history.contains("You disconnected"),
        "{history}"
    );

    jump(&phone, "/");
    until("the shop has ended the loan", 60, || {
        let loans = counter.shop.items("loans list");
        loans.iter().all(|loan| loan["state"] != "active")
    });
    phone.wait_for_value("!document.querySelector('main').innerText.includes('Not sent yet')");
}
