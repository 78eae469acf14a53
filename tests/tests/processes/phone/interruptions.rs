//! The app is killed, opened twice, updated, cut off from its host, and loses its storage.

use std::{process::Command, time::Duration};

use allod_harness::pair;

use super::*;
use crate::devices::device;

/// Kills the browser at ever later moments after a tap on Lend. Each loan must be whole on both
/// sides, or on neither.
pub fn kill_while_lending(kills: u64) {
    let counter = Counter::new();
    let mut phone = counter.phone(0);
    counter.lend(&phone);
    for round in 0..kills {
        let field = format!("contact/me/note{round}");
        let ask = counter.shop.run(&format!(
            "ask {} {field} --purpose care",
            counter.customer()
        ))["ask"]
            .as_str()
            .unwrap()
            .to_owned();
        let lend = |phone: &Browser| {
            jump(phone, &format!("/asks/{ask}"));
            let script = format!(
                "for (const field of document.querySelectorAll('[name=\"{field}\"]')) field.value = 'x'"
            );
            // A kill may leave the value stored and not lent. It is sensitive, so she has to tick it.
            let tick = format!(
                "for (const box of document.querySelectorAll('[name=lend][value=\"{field}\"]')) box.checked = true"
            );
            phone.run_script(&format!(
                "{script}; {tick}; setTimeout(() => document.querySelector('#lend')?.click())"
            ));
        };
        jump(&phone, "/");
        phone.find(&format!("a[data-to*='{ask}']"));
        lend(&phone);
        thread::sleep(Duration::from_millis(round * 450 / kills));
        phone.kill(&counter.profile());
        phone = counter.phone(0);
        counter.open(&phone);
        lend(&phone);
        counter
            .shop
            .wait_for_value(&field, &counter.customer(), "x");
    }
    assert_eq!(counter.shop.items("loans").len() as u64, kills + 1);
    both_logs_verify(&counter, &phone);
}

fn both_logs_verify(counter: &Counter, phone: &Browser) {
    assert_eq!(counter.shop.run("log --verify")["ok"], true);
    assert_eq!(
        counter
            .shop
            .run(&format!("peer show {}", counter.customer()))["state"],
        "paired"
    );

    jump(phone, "/settings/check");
    phone.wait_for_text("main", "intact");
    assert_eq!(
        phone.run_script("return document.querySelector('main .bad, main .late')"),
        json!(null)
    );
}

#[test]
#[ignore = "it needs the app: cargo xtask full phone"]
fn kills_during_lending_leave_both_logs_whole() {
    kill_while_lending(4);
}

#[test]
#[ignore = "it needs the app: cargo xtask full phone"]
fn a_second_tab_takes_over_and_a_first_that_never_hears_of_it_can_write_nothing() {
    let counter = Counter::new();
    let phone = counter.phone(0);
    // Such a tab is one that was frozen while its lock was taken.
    let deaf = "navigator.locks.request = () => new Promise(() => {})";
    phone.devtools(
        "Page.addScriptToEvaluateOnNewDocument",
        json!({ "source": deaf }),
    );
    counter.lend(&phone);
    let save = type_city(&phone, "Brest");
    let to_first = phone.new_tab();
    counter.open(&phone);
    let to_second = phone.new_tab();
    counter.open(&phone);
    let to_third = phone.new_tab();
    to_second();
    phone.find("#elsewhere:not([hidden])");
    to_first();
    phone.run_script(&format!("document.querySelector({})?.click()", json!(save)));
    phone.find("#elsewhere:not([hidden])");
    phone.audit_screen("phone-elsewhere");
    to_third();
    counter
        .shop
        .wait_for_value("contact/me/city", &counter.customer(), ADDRESS[2].1);
    take_back(&phone);
    counter
        .shop
        .wait_for_refusal(STREET, &counter.customer(), "revoked");
    both_logs_verify(&counter, &phone);
}

#[test]
#[ignore = "it needs the app: cargo xtask full phone"]
fn the_app_starts_with_its_host_gone_and_an_update_keeps_her_home() {
    let counter = Counter::new();
    let phone = counter.phone(0);
    counter.lend(&phone);
    phone.wait_for_value("navigator.serviceWorker.controller");
    counter.site.switch_to(None);
    phone.devtools("Network.clearBrowserCache", json!({}));
    counter.open(&phone);
    phone.find("#holders .lapse");

    // The next version has the same files in a folder of another name.
    let old = version(&phone);
    let next = counter.world.directory().join("next");
    assert!(
        Command::new("cp")
            .arg("-r")
            .arg(app())
            .arg(&next)
            .status()
            .unwrap()
            .success()
    );
    fs::rename(next.join(&old), next.join("newer")).unwrap();
    let index = fs::read_to_string(next.join("index.html")).unwrap();
    let sum =
        |text: &str| data_encoding::HEXLOWER.encode(&allod_crypto::sha256(&[text.as_bytes()]));
    let worker = fs::read_to_string(next.join("sw.js"))
        .unwrap()
        .replace(&old, "newer");
    fs::write(
        next.join("sw.js"),
        worker.replace(&sum(&index), &sum(&index.replace(&old, "newer"))),
    )
    .unwrap();
    counter.site.switch_to(Some(&next));
    let update = "return navigator.serviceWorker.ready.then(it => it.update()).then(it => new Promise(done => {
        const worker = it.installing;
        if (worker) worker.onstatechange = () => done(worker.state); else done(it.waiting?.state);
    }))";
    assert_eq!(
        phone.run_script(update),
        "redundant",
        "a version of which one file differs is not taken"
    );
    fs::write(next.join("index.html"), index.replace(&old, "newer")).unwrap();
    assert_eq!(phone.run_script(update), "installed");
    until("the new version starts", 60, || {
        counter.open(&phone);
        version(&phone) == "newer"
    });
    take_back(&phone);
    counter
        .shop
        .wait_for_refusal(STREET, &counter.customer(), "revoked");
}

fn version(phone: &Browser) -> String {
    phone
        .run_script("return document.scripts[0].src.split('/')[3]")
        .as_str()
        .unwrap()
        .to_owned()
}

#[test]
#[ignore = "it needs the app: cargo xtask full phone"]
fn the_phone_takes_back_a_shut_laptops_loan_until_it_is_blocked() {
    let counter = Counter::new();
    let mut phone = counter.phone(0);
    let mut laptop = counter.world.person("laptop");
    phone.audits = true;
    let grocer = counter.world.company("Grocer");
    pair(&grocer, &laptop);
    laptop.run(&format!("relay add {} --yes", counter.relay_url));
    laptop.run("set contact/me/email=ana@example.org");
    laptop.run("lend Grocer contact/me/email --purpose care --yes");
    counter.lend(&phone);

    let mut inviting = laptop.spawn("device add --yes --json");
    jump(&phone, "/devices");
    phone.fill(
        "#text",
        inviting.next_json()["invitation"].as_str().unwrap(),
    );
    // She accepted this relay with the shop's code, so she is not asked about it again.
    phone.follow(BUTTON);
    phone.find(".words");
    phone.audit_screen("phone-device-words");
    phone.follow("[value=yes]");
    let seen = device(&laptop, "the phone's loan is listed", |seen| {
        seen["loans"][0]["peer"] == SHOP
    });
    jump(&phone, "/companies");
    phone.find("a[data-to^='/devices/take-back']");
    phone.audit_screen("phone-companies-linked");
    jump(&phone, "/devices");
    phone.audit_screen("phone-devices-linked");

    laptop.stop();
    visit(&phone, "/devices/take-back");
    phone.audit_screen("phone-device-take-back");
    phone.follow(BUTTON);
    phone.wait_for_text("#said", "is waiting");
    grocer.wait_for_value("contact/me/email", "laptop", "ana@example.org");
    laptop.start();
    grocer.wait_for_refusal("contact/me/email", "laptop", "revoked");

    // Whoever finds the phone opens it after she has blocked it and moved.
    phone.go("about:blank");
    laptop.run(&format!(
        "device block {}",
        seen["device"].as_str().unwrap()
    ));
    laptop.run("set contact/me/city=Brest");
    counter.open(&phone);
    jump(&phone, "/devices");
    phone.wait_for_text("main", "no longer linked");
    assert!(
        !phone.texts("main")[0].contains("Brest")
            && !phone.texts("main")[0].contains("ana@example.org")
    );
    counter
        .shop
        .wait_for_value(STREET, &counter.customer(), ADDRESS[0].1);
}

/// The app's screens get an engine whose state changes after it has built the first screen, and
/// before that is shown.
#[test]
#[ignore = "it needs the app: cargo xtask full phone"]
fn news_that_comes_while_a_screen_is_built_reaches_that_screen() {
    let counter = Counter::new();
    let phone = counter.phone(0);
    phone.go(&counter.site.url);
    phone.find("main a[data-to]");

    phone.run_script(
        "const shell = document.querySelector('script[type=module]').src;
         import(new URL('screens.js', shell)).then(({ screens }) => {
           let state = 'Not reached';
           const page = screens(async () => {
             const screen = new TextEncoder().encode(`<main>${state}</main>`);
             if (state != 'Confirmed') page.look();
             state = 'Confirmed';
             return [200, [], screen];
           });
           page.open('/');
         });",
    );
    phone.wait_for_text("main", "Confirmed");
}
