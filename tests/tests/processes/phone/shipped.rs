//! Tests of the app as it is shipped.

use std::process::Command;

use super::*;

/// The app without its early sheet.
const APP_MAX_BYTES: u64 = 3_000_000;
/// The early sheet. On the slow phone it must arrive in about a second.
const EARLY_SHEET_MAX_BYTES: u64 = 300_000;

#[test]
#[ignore = "it needs the shipped app: cargo xtask full web"]
fn thirty_kills_during_lending_leave_both_logs_whole() {
    interruptions::kill_while_lending(30);
}

#[test]
#[ignore = "it needs the shipped app: cargo xtask full web"]
fn a_customer_lends_and_takes_back_in_webkit() {
    let counter = Counter::new();
    let phone = Browser::webkit(counter.world.directory());
    counter.lend(&phone);
    counter.open(&phone);
    take_back(&phone);
    counter
        .shop
        .wait_for_refusal(STREET, &counter.customer(), "revoked");
}

/// It prints the times, and asserts only the size and the round trips.
#[test]
#[ignore = "it needs the shipped app: cargo xtask full web"]
fn the_download_is_small_and_a_slow_phone_lends_in_seconds() {
    let mut counter = Counter::new();
    let packed = counter.world.directory().join("packed");
    assert!(
        Command::new("cp")
            .arg("-r")
            .arg(app())
            .arg(&packed)
            .status()
            .unwrap()
            .success()
    );
    let sums = fs::read_to_string(packed.join("SHA256SUMS")).unwrap();
    let files = Vec::from_iter(
        sums.lines()
            .filter_map(|line| Some(line.split_once("  ")?.1)),
    );
    assert!(
        Command::new("brotli")
            .args(&files)
            .current_dir(&packed)
            .status()
            .unwrap()
            .success()
    );
    let size = |name: &&str| {
        fs::metadata(packed.join(format!("{name}.br")))
            .unwrap()
            .len()
    };
    // The reader of QR codes is not needed to open a link.
    let (reader, first): (Vec<&str>, _) = files.iter().partition(|name| name.contains("/qr"));
    let [reader, first] = [reader, first].map(|names| names.iter().map(size).sum::<u64>());
    let early: u64 = files
        .iter()
        .filter(|name| name.contains("/sheet"))
        .map(size)
        .sum();
    println!("With Brotli the app has {first} bytes, of which its early sheet has {early}.");
    println!("Its QR reader has {reader} more.");

    counter.site.switch_to(Some(&packed));
    let phone = counter.phone(0);
    let bytes_a_second = 9_000_000 / 8;
    let slow = json!({
        "offline": false, "latency": 150, "downloadThroughput": bytes_a_second, "uploadThroughput": bytes_a_second,
    });
    phone.devtools("Network.enable", json!({}));
    phone.devtools("Network.emulateNetworkConditions", slow);
    phone.devtools("Emulation.setCPUThrottlingRate", json!({ "rate": 4 }));
    Trace::begin(&phone);
    counter.lend(&phone);
    let first_visit = Trace::read(&phone);
    println!("On the first visit. {}", first_visit.summary());

    phone.wait_for_value("navigator.serviceWorker.controller");
    let other = counter.world.company("Grocer");
    other.run(&format!("relay add {} --yes", counter.relay_url));
    counter.code = code_of(&other, "");
    phone.go("about:blank");

    phone.go(&counter.link());
    phone.follow("#lend");
    other.wait_for_value(STREET, &customer_of(&other), ADDRESS[0].1);
    let second_shop = Trace::read(&phone);
    println!("At a second shop. {}", second_shop.summary());

    first_visit.assert_few_trips();
    second_shop.assert_few_trips();
    assert!(first - early <= APP_MAX_BYTES && early <= EARLY_SHEET_MAX_BYTES);
}
