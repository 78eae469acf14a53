//! Receipts at a shop that is switched off.

use super::*;

/// The latency in milliseconds. It is far above the app's own work, so calls that don't wait for
/// each other overlap, and count as one round trip.
const SLOW_LINE: u32 = 1_500;

/// Switches the shop off once the relay has its card, and lends over a slow line.
fn lend_to_sleeping_shop(counter: &mut Counter, phone: &Browser) {
    counter.connect(phone, |_| ());
    counter.shop.stop();
    phone.go("about:blank");
    counter.connect(phone, |_| ());

    let slow = json!({
        "offline": false, "latency": SLOW_LINE, "downloadThroughput": -1, "uploadThroughput": -1,
    });
    phone.devtools("Network.enable", json!({}));
    phone.devtools("Network.emulateNetworkConditions", slow);
    phone.follow("#lend");
    phone.find("#receipt");
    phone.devtools("Network.disable", json!({}));
}

#[test]
#[ignore = "it needs the app: cargo xtask full phone"]
fn her_loan_is_one_post_and_her_receipt_waits_until_the_shop_is_back() {
    for (language, waiting, lent) in [
        (0, "Waiting for Corner Shop", "Lent to"),
        (FRENCH, "En attente de Corner Shop", "Prêté à"),
    ] {
        let mut counter = Counter::new();
        let mut phone = counter.phone(language);
        phone.audits = true;
        Trace::begin(&phone);
        lend_to_sleeping_shop(&mut counter, &phone);
        phone.wait_for_text("#receipt h1", waiting);
        Trace::read(&phone).assert_few_trips();
        assert_eq!(phone.texts("#receipt .value")[0].trim(), ANA);
        phone.audit_screen("phone-waiting");

        counter.shop.start();
        phone.wait_for_text("#receipt h1", lent);
        let customer = counter.customer();
        let number = counter.shop.run(&format!("peer show {customer}"))["number"].to_string();
        phone.wait_for_text("#receipt .value", &number);
        counter.shop.wait_for_value(STREET, &customer, ADDRESS[0].1);
    }
}

#[test]
#[ignore = "it needs the app: cargo xtask full phone"]
fn she_takes_back_a_loan_that_waits_and_the_shop_never_reads_it() {
    let mut counter = Counter::new();
    let mut phone = counter.phone(0);
    phone.audits = true;
    lend_to_sleeping_shop(&mut counter, &phone);
    phone.wait_for_text("#receipt h1", "Waiting for");
    let receipt = phone.run_script("return history.state.path");

    visit(&phone, "/take-back");
    phone.follow(BUTTON);
    jump(&phone, receipt.as_str().unwrap());
    phone.wait_for_text("#outcome", "Taken back");
    phone.wait_for_text("#outcome", "Not confirmed yet");
    assert!(!phone.texts("main")[0].contains(ANA));
    phone.audit_screen("phone-unconfirmed");

    counter.shop.start();
    phone.wait_for_text("#outcome", "has been told");
    assert!(counter.shop.read_lent(STREET, &counter.customer()).is_err());
}

#[test]
#[ignore = "it needs the app: cargo xtask full phone"]
fn after_three_days_without_an_answer_she_is_told_to_scan_again() {
    let mut counter = Counter::new();
    let mut phone = counter.phone(0);
    phone.audits = true;
    lend_to_sleeping_shop(&mut counter, &phone);

    run_before_app(&phone, &shifted_clock(4));
    counter.open(&phone);
    phone.wait_for_text("#todo", "No answer");
    visit(&phone, "/receipt/");
    phone.wait_for_text("#outcome", "Scan again");
    phone.find("a[data-to^='/take-back']");
    phone.audit_screen("phone-unanswered");
}
