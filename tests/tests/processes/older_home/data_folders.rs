//! The data folders of each archive open whole, and their nodes go on where they stopped.

use std::fs;

use allod_crypto::sha256;
use allod_harness::{Node, control::request, until};
use data_encoding::HEXLOWER;
use serde_json::{Value, json};

use super::archive::{Archive, SIZE, assert_is_taken_back};
use crate::agents::{Assistant, CITY, NEW};

const STREET: &str = "contact/me/street";

for_archives!(all_opens_and_changes_and_revocations_reach_the_shop);
for_archives!(
    an_assistant_reads_on_after_her_passphrase:
    sled_5cbe43c3, sled_085e5124, sled_9288f7e3, sled_57eeefac
);

fn all_opens_and_changes_and_revocations_reach_the_shop(name: &str) {
    let archive = Archive::open(name);
    let homes = archive.expected["homes"].as_object().unwrap();
    for home in homes.keys() {
        archive.assert_opens_whole(&mut archive.node(home));
    }

    // Alice is off, so only the relay has this revocation.
    let _relay = archive.start_relay(&archive.node("relay"));
    let shop = archive.node("shop").started();
    shop.wait_for_refusal("contact/me/phone", "alice", "revoked");

    // These two had not left her data folder.
    let alice = archive.node("alice").started();
    shop.wait_for_refusal("note/door/text", "alice", "revoked");
    shop.wait_for_value(SIZE, "alice", "40");

    assert_bills_have_their_files(&archive, &alice);
    assert_the_lent_address_follows(&archive, &alice, &shop);
    if homes.contains_key("ben") {
        let ben = archive.node("ben").started();
        ben.run("take-back shop --yes");
        shop.wait_for_refusal("contact/me/name", "ben", "revoked");
    }

    // Nobody confirms removals for this system.
    shop.run("admin system remove crm --yes");
    assert_is_taken_back(&alice, &shop, SIZE);
    wait_for_mirror(&archive, "Perrache", "0");
}

fn assert_bills_have_their_files(archive: &Archive, alice: &Node) {
    let bills = &archive.expected["homes"]["alice"]["bill list"]["items"];
    for bill in bills.as_array().unwrap() {
        let Some(hash) = bill["original"].as_str() else {
            continue;
        };
        let id = bill["document"].as_str().unwrap();
        let file = archive.file(hash);
        alice.run(&format!("bill save {id} --to {}", file.display()));
        let saved = fs::read(file).unwrap();
        assert_eq!(HEXLOWER.encode(&sha256(&[&saved])), hash);
    }
}

/// The shop gets the changes of the address that she lent, and of no other.
fn assert_the_lent_address_follows(archive: &Archive, alice: &Node, shop: &Node) {
    let mut lent = "contact/me";
    if let Some(street) = archive.expected.get("lent_street") {
        lent = "address/office";
        alice.run(&format!("set {STREET}='1 rue Neuve'"));
        // Changes arrive in order, so the shop would have her new street before this one.
        alice.run(&format!("set {SIZE}=42"));
        shop.wait_for_value(SIZE, "alice", "42");
        assert_eq!(&shop.read_lent(STREET, "alice").unwrap(), street);
    }

    alice.run(&format!("set {lent}/street='5 quai Perrache'"));
    shop.wait_for_value(STREET, "alice", "5 quai Perrache");
    wait_for_mirror(archive, "5 quai Perrache", "1");
}

/// Waits until so many rows of the mirror have this text, if the shop has a mirror.
fn wait_for_mirror(archive: &Archive, text: &str, count: &str) {
    let Some(database) = &archive.database else {
        return;
    };
    // The views would hide every row, since the database has today's clock.
    let query = format!("SELECT count(*) FROM allod.lent WHERE fields::text LIKE '%{text}%'");
    until("the mirror follows", 60, || database.sql(&query) == count);
}

fn an_assistant_reads_on_after_her_passphrase(name: &str) {
    let archive = Archive::open(name);
    let mut carol = archive.node("carol");
    carol.run_with = vec!["--locked".to_owned()];
    carol.start();

    let body = json!({ "passphrase": archive.read("carol.passphrase") });
    let unlocked = request(&carol, "POST", "/v1/unlock", &body.to_string());
    assert_eq!(unlocked.status, 200, "{unlocked:?}");

    let mut max = Assistant::start(&carol, "Max", NEW);
    assert_eq!(max.read(CITY), "Arles");
    assert_eq!(max.read("contact/me/phone"), "no_grant");
}

#[test]
fn what_cannot_come_over_is_named_once_in_today_and_in_doctor() {
    let archive = Archive::open("085e5124-postgres");
    let shop = archive.node("shop").started();
    let expected = ["upgrade-signs", "upgrade-domain-file"];

    let notes = shop.run("today")["upgrade_notes"].clone();
    let notes = notes.as_array().unwrap();
    assert_eq!(
        Vec::from_iter(notes.iter().map(|note| &note["id"])),
        expected
    );

    let report = request(&shop, "GET", "/v1/doctor", "").json();
    let checks = report["checks"].as_array().unwrap().iter();
    let named = checks.filter(|check| check["name"] == "upgrade");
    assert_eq!(Vec::from_iter(named.map(|check| &check["id"])), expected);
}

#[test]
fn a_peer_in_its_pause_is_let_in_by_one_yes() {
    let archive = Archive::open("085e5124-postgres");
    let shop = archive.node("shop").started();
    let dana = archive.node("dana").started();
    let waiting = shop.run("peer show dana");
    assert_eq!(waiting["state"], "frozen");
    assert_eq!(waiting["doubts"][0]["id"], "doubt-restore-waits");

    shop.run("peer resume dana --backup --yes");
    until("her node takes part again", 60, || {
        let _ = dana.try_run("peer resume shop --yes");
        dana.run("peer show shop")["state"] == "paired"
    });
    dana.run(&format!("set {SIZE}=36"));
    dana.run(&format!("lend shop {SIZE} --purpose care --yes"));
    shop.wait_for_value(SIZE, "dana", "36");
}

#[test]
fn an_earlier_sign_is_called_out_of_date_and_its_code_has_a_new_text() {
    let archive = Archive::open("085e5124-redb");
    let shop = archive.node("shop").started();
    let alice = archive.node("alice").started();
    let text_of = |list: &Value| list["items"][0]["code"].as_str().unwrap().to_owned();

    let earlier = text_of(&archive.expected["homes"]["shop"]["code list"]);
    let refused = alice.expect_refusal(&format!("peer accept {earlier} --yes"));
    assert!(refused.attempt.contains("new code"), "{}", refused.message);
    assert_ne!(text_of(&shop.run("code list")), earlier);
}

/// Three years on, Dana's pause is long over.
#[test]
fn a_peer_whose_pause_has_run_out_is_believed() {
    let archive = Archive::open("085e5124-postgres");
    let mut shop = archive.node("shop");
    shop.environment.clear();
    shop.start();
    assert_eq!(shop.run("peer show dana")["state"], "paired");
}

/// Their mailboxes move, since that program's backups held the secrets of those.
#[test]
fn two_of_5cbe43c3_who_meet_only_at_a_relay_find_each_other_again() {
    let archive = Archive::open("5cbe43c3-sled");
    let _relay = archive.start_relay(&archive.node("relay"));
    let [shop, alice] = ["shop", "alice"].map(|name| {
        let mut node = archive.node(name);
        node.listen = vec!["/ip4/127.0.0.1/tcp/0".to_owned()];
        node.started()
    });

    shop.wait_for_value(SIZE, "alice", "40");
    shop.run("admin system remove crm --yes");
    assert_is_taken_back(&alice, &shop, SIZE);
}
