//! A customer says no, lends, comes back, meets an impostor, and lends without a signal.

use super::*;

const NAME: &str = "contact/me/name";

/// How many words a screen shows, without those in a closed disclosure or a list of options.
fn count_words(phone: &Browser) -> u64 {
    let count = phone.run_script(
        "const main = document.querySelector('main');
         const lists = [...main.querySelectorAll('select')].filter(list => list.checkVisibility());
         lists.forEach(list => (list.hidden = true));
         const words = main.innerText.match(/[\\p{L}\\p{N}]\\S*/gu).length;
         lists.forEach(list => (list.hidden = false));
         return words + lists.flatMap(list => list.selectedOptions[0].text.split(' ')).length",
    );
    count.as_u64().unwrap()
}

#[test]
#[ignore = "it needs the app: cargo xtask full phone"]
fn she_says_no_lends_and_returns_by_any_code_as_one_customer() {
    let counter = Counter::new();
    let shop = &counter.shop;
    let mut phone = counter.phone(0);
    phone.audits = true;

    counter.scan(&phone, &counter.code);
    phone.wait_for_text("#welcome", "Already have Allod? Scan there.");
    phone.wait_for_text("h1", SHOP);
    phone.wait_for_text("#carriers", "localhost, which could read your details");
    phone.wait_for_text("#carriers", &format!("New relay: {}", counter.relay_url));
    assert!(!has(&phone, "a[data-to*=restore]"));
    let words = count_words(&phone);
    assert!(words <= 105, "{words} words come before a loan");
    for token in ["name", "address-line1", "postal-code", "address-level2"] {
        assert!(has(&phone, &format!("[autocomplete~={token}]")), "{token}");
    }
    fill_in_the_sheet(&phone);
    phone.press_enter_on("[name=city]");
    phone.follow(".decide .second");
    phone.find("nav");
    assert!(
        shop.items("peer list").is_empty(),
        "a no tells the shop nothing"
    );

    // A look stores nothing, so this phone can still take a backup or a move.
    phone.go("about:blank");
    phone.go(&counter.site.url);
    phone.find("a[data-to='/first/restore']");
    phone.find("a[data-to='/first/move']");

    counter.scan(&phone, &counter.code);
    fill_in_the_sheet(&phone);
    phone.follow("#lend");
    phone.wait_for_text("#receipt", "Received");
    phone.audit_screen("phone-receipt");
    let customer = counter.customer();
    let known = shop.run(&format!("peer show {customer}"));
    assert_eq!(known["calls_itself"], "");
    assert!(!has(&phone, ".words"));
    let receipt = format!("No. {} {ANA}", known["number"]);
    assert_eq!(phone.texts("#receipt .value"), [receipt.as_str()]);
    shop.wait_for_value(NAME, &customer, ANA);

    counter.scan(&phone, &code_of(shop, ""));
    phone.wait_for_text("h1", "you’re here");
    phone.wait_for_text("#carriers", "Sent sealed through");
    assert!(!has(&phone, "#welcome"));
    phone.audit_screen("phone-here");
    phone.follow("#here");
    phone.wait_for_text("#receipt", "Received");
    assert_eq!(shop.items("loans").len(), 1);

    let mut inviting = shop.spawn("peer invite --ask contact/me/email --purpose care --yes --json");
    counter.scan(&phone, inviting.next_json()["invitation"].as_str().unwrap());
    phone.fill("[name$='/email']", "ana@example.org");
    phone.follow("#lend");
    phone.find("#receipt .words");
    shop.wait_for_value("contact/me/email", &customer, "ana@example.org");

    take_back(&phone);
    shop.wait_for_refusal(NAME, &customer, "revoked");
    jump(&phone, "/companies");
    visit(&phone, "/companies/Corner");
    visit(&phone, "/receipt/");
    assert!(!phone.texts("main")[0].contains(ANA));

    counter.scan(&phone, &counter.code);
    phone.wait_for_text(".asked mark", ADDRESS[0].1);
    phone.audit_screen("phone-ask-again");
    phone.clicks.set(0);
    phone.follow("#lend");
    shop.wait_for_value(STREET, &customer, ADDRESS[0].1);
    assert_eq!(phone.clicks.get(), 1);
    assert_eq!(shop.items("peer list").len(), 1);
}

#[test]
#[ignore = "it needs the app: cargo xtask full phone"]
fn a_regular_who_says_no_stays_unseen_until_she_checks_for_messages() {
    let mut counter = Counter::new();
    let mut phone = counter.phone(0);
    phone.audits = true;
    let customer = counter.lend(&phone);
    phone.go("about:blank");

    // A restart ends her session, and the shop can't call a closed phone.
    counter.shop.stop();
    counter.shop.start();
    let last_seen = || counter.shop.run(&format!("peer show {customer}"))["last_seen"].clone();
    let before = last_seen();

    counter.scan(&phone, &counter.code);
    phone.wait_for_text("h1", "you’re here");
    phone.follow(".decide .second");
    phone.wait_for_text("main", "hasn’t checked for messages");
    phone.audit_screen("phone-quiet");
    assert_eq!(last_seen(), before);

    phone.follow("#quiet button");
    until("the shop hears from her", 60, || last_seen() != before);
    assert!(!has(&phone, "#quiet"));
}

#[test]
#[ignore = "it needs the app: cargo xtask full phone"]
fn a_link_quietens_an_app_that_is_running() {
    let counter = Counter::new();
    let phone = counter.phone(0);
    counter.lend(&phone);
    phone.go(&counter.site.url);
    phone.wait_for_text("main", SHOP);
    assert!(!has(&phone, "#quiet"));

    // Only the part after `#` differs, so the browser loads nothing by itself.
    phone.go(&counter.link());
    phone.wait_for_text("h1", "you’re here");
    phone.follow(".decide .second");
    phone.wait_for_text("main", "hasn’t checked for messages");
}

#[test]
#[ignore = "it needs the app: cargo xtask full phone"]
fn a_company_that_copies_a_known_name_is_a_stranger_for_whom_nothing_is_ticked() {
    let counter = Counter::new();
    let mut phone = counter.phone(0);
    phone.audits = true;
    counter.lend(&phone);

    let world = World::new(Engine::Sled);
    let impostor = world.company(SHOP);
    impostor.run(&format!("relay add {} --yes", counter.relay_url));
    counter.scan(&phone, &code_of(&impostor, ""));
    phone.wait_for_text(".note.bad", "can’t confirm that this is the");
    phone.audit_screen("phone-namesake");
    phone.follow("#lend");
    phone.wait_for_text("#said", "Nothing was lent");
    assert!(impostor.items("peer list").is_empty());

    // Once she wants to be asked again, the sheet names that relay as new.
    jump(&phone, "/settings/relays");
    phone.follow("[action*=ask-again] button");
    counter.scan(&phone, &counter.code);
    phone.wait_for_text("#carriers", &format!("New relay: {}", counter.relay_url));
}

#[test]
#[ignore = "it needs the app: cargo xtask full phone"]
fn a_loan_without_a_signal_reads_not_sent_and_leaves_once_the_app_is_back_online() {
    let counter = Counter::new();
    let mut phone = counter.phone(0);
    phone.audits = true;
    let set_offline = |is_offline: bool| {
        let conditions = json!({
            "offline": is_offline, "latency": 0, "downloadThroughput": -1, "uploadThroughput": -1,
        });
        phone.devtools("Network.enable", json!({}));
        phone.devtools("Network.emulateNetworkConditions", conditions);
    };

    // The first loan is taken back, and only the second may be read.
    counter.connect(&phone, |_| ());
    set_offline(true);
    phone.follow("#lend");
    phone.wait_for_text("#unsent", "Keep Allod open");
    phone.audit_screen("phone-unsent");
    visit(&phone, "/take-back");
    phone.follow(BUTTON);
    phone.go("about:blank");
    set_offline(false);

    counter.scan(&phone, &counter.code);
    phone.click("[value$='/name']");
    set_offline(true);
    phone.follow("#lend");
    phone.find("#unsent");
    jump(&phone, "/");
    phone.wait_for_text("#undelivered", "Not sent yet");
    // The scan was made with a signal, so the first loan's revocation may have arrived.
    let arrived = counter.shop.items("loans");
    assert!(
        arrived.len() <= 1 && arrived.iter().all(|loan| loan["state"] == "revoked"),
        "{arrived:?}"
    );

    phone.go("about:blank");
    set_offline(false);
    counter.open(&phone);
    let customer = counter.customer();
    counter.shop.wait_for_value(STREET, &customer, ADDRESS[0].1);
    assert!(counter.shop.read_lent(NAME, &customer).is_err());
}

#[test]
#[ignore = "it needs the app: cargo xtask full phone"]
fn the_country_is_that_of_her_browser_and_lend_is_in_view() {
    let counter = Counter::new();
    let phone = counter.phone(FRENCH);
    counter.scan(&phone, &counter.code);
    phone.find("#lend");
    assert_eq!(phone.run_script("return country.value"), "FR");
    let is_in_view = "return lend.getBoundingClientRect().bottom <= innerHeight && scrollY == 0";
    assert_eq!(phone.run_script(is_in_view), true);
}
