//! The archives `COMMIT.zip` open with today's clock, years after they were made.
//!
//! Each has the data folders and backups of Alice and the shop, on sled. She lends her city, and
//! has revoked her email address. Except with 5cbe43c3, the loan has her whole address, she has a
//! bill and a corrected contract, and the shop has an employee.

use std::fs;

use allod_harness::{Engine, Node, World};

use super::archive::{accept_restore, assert_is_taken_back, loan_of, take_turn, unpacked};
use crate::{backup::restored, shop::staff::Tablet};

/// The address at which the two know each other. No [`World`] uses it.
const HOST: &str = "127.5.0.1";
const CITY: &str = "contact/me/city";
const EMAIL: &str = "contact/me/email";

/// Each commit, with the first path of the loan that runs.
const ARCHIVES: [(&str, &str); 3] = [
    ("5cbe43c3", CITY),
    ("085e5124", "contact/me/street"),
    ("9288f7e3", "contact/me/street"),
];

#[test]
fn the_data_folders_open_and_reconnect_and_a_loan_is_taken_back() {
    let _turn = take_turn(HOST);
    for (commit, lent) in ARCHIVES {
        println!("{commit}");
        let world = unpacked(commit);
        let (alice, shop) = start_with_all(&world, lent, "active");

        if let Ok(password) = fs::read_to_string(world.directory().join("sam.password")) {
            let (mut tablet, _) = Tablet::at(&shop);
            assert_eq!(tablet.signs_in("sam", &password), 303);
        }

        shop.wait_for_value(CITY, "alice", "Paris");
        alice.run(&format!("set {CITY}=Lyon {EMAIL}=new@example.org"));
        shop.wait_for_value(CITY, "alice", "Lyon");
        shop.wait_for_refusal(EMAIL, "alice", "revoked");
        assert_is_taken_back(&alice, &shop, lent);
    }
}

#[test]
fn each_backup_is_restored_and_reconnects_and_a_loan_is_taken_back() {
    let _turn = take_turn(HOST);
    for (commit, lent) in ARCHIVES {
        for (lost, running) in [("alice", "suspended"), ("shop", "active")] {
            println!("{commit}: {lost}");
            let world = unpacked(commit);
            let node = world.uninitialised_node(lost);
            let file = world.directory().join(format!("{lost}.backup"));
            let words = fs::read_to_string(file.with_extension("words")).unwrap();
            fs::remove_dir_all(&node.home).unwrap();
            restored(&node, &file, &words, Engine::Sled).expect_success();

            let (alice, shop) = start_with_all(&world, lent, running);
            accept_restore(lost, &alice, &shop);
            assert_is_taken_back(&alice, &shop, lent);
        }
    }
}

/// Starts Alice and the shop, and checks that they have all that the archive was given. `running`
/// is the state in which Alice has the loan of `lent`.
fn start_with_all(world: &World, lent: &str, running: &str) -> (Node, Node) {
    let mut shop = world.uninitialised_node("shop");
    shop.listen = vec![format!("/ip4/{HOST}/tcp/4001")];
    let shop = shop.started();
    let alice = world.uninitialised_node("alice").started();

    assert_eq!(alice.get(CITY), "Paris");
    assert_eq!(alice.get(EMAIL), "alice@example.org");
    assert_eq!(shop.get("note/hours/text"), "mornings");
    if world.directory().join("sam.password").exists() {
        assert_has_household(world, &alice);
        assert_eq!(shop.items("admin staff list")[0]["name"], "sam");
    }

    for (node, state) in [(&alice, running), (&shop, "active")] {
        assert_eq!(loan_of(node, lent)["state"], state, "{}", node.name);
        assert_eq!(loan_of(node, EMAIL)["state"], "revoked", "{}", node.name);
        assert_eq!(node.run("log --verify")["ok"], true, "{}", node.name);
    }
    (alice, shop)
}

fn assert_has_household(world: &World, alice: &Node) {
    assert_eq!(alice.get("contact/me/street"), "12 rue des Lilas");
    assert_eq!(alice.run("contract show Internet")["value"], "24.99");

    let bill = &alice.items("bill list")[0];
    assert_eq!(bill["amount"], "120.50");
    let photo = world.directory().join("bill.png");
    let id = bill["document"].as_str().unwrap();
    alice.run(&format!("bill save {id} --to {}", photo.display()));
    assert!(fs::read(photo).unwrap().starts_with(b"\x89PNG"));
}
