//! The homes and backups that version 0.1 made still open, and a home of an earlier format is
//! refused.
//!
//! `tests/homes/make.py` made the archive, with a clock in 2024. Alice lends her whole address to
//! the shop, has revoked her email address, and has a bill and a corrected contract. The shop has
//! an employee.

use std::{
    fs::{self, DirBuilder, File},
    io,
    net::TcpListener,
    os::unix::fs::{DirBuilderExt, OpenOptionsExt},
    path::Path,
};

use allod_harness::{Engine, Node, World, eventually, raw_store, root, until};
use serde_json::Value;
use zip::ZipArchive;

use super::{backup::restored, staff::Tablet};

/// The address at which the two homes know each other. No [`World`] uses it.
const HOST: &str = "127.5.0.1";

#[test]
fn the_homes_of_version_0_1_open_and_reconnect_and_a_loan_is_taken_back() {
    let _turn = take_turn();
    let world = unpacked("0.1.0");
    let (alice, shop) = start_with_all_of_0_1(&world, "active");

    let password = fs::read_to_string(world.directory().join("sam.password")).unwrap();
    let (mut tablet, _) = Tablet::at(&shop);
    assert_eq!(tablet.signs_in("sam", &password), 303);

    shop.wait_for_value("contact/me/street", "alice", "12 rue des Lilas");
    alice.run("set contact/me/city=Lyon");
    shop.wait_for_value("contact/me/city", "alice", "Lyon");
    assert_address_is_taken_back(&alice, &shop);
}

#[test]
fn each_backup_of_version_0_1_is_restored_and_reconnects_and_a_loan_is_taken_back() {
    let _turn = take_turn();
    for (lost, running) in [("alice", "suspended"), ("shop", "active")] {
        let world = unpacked("0.1.0");
        let node = world.uninitialised_node(lost);
        let file = world.directory().join(format!("{lost}.backup"));
        fs::remove_dir_all(&node.home).unwrap();
        restored(&node, &file, &words(&world, lost), Engine::Sled)
            .json()
            .unwrap();
        let (alice, shop) = start_with_all_of_0_1(&world, running);

        // The backup is older than 13 months, so the other side must accept it.
        let other = if lost == "alice" { &shop } else { &alice };
        until("the restore is accepted", 120, || {
            other
                .try_run(&format!("peer resume {lost} --backup --yes"))
                .is_ok()
        });
        if lost == "shop" {
            // Until its review, a restored company confirms no removal.
            shop.run("admin review --approve all");
        }
        assert_address_is_taken_back(&alice, &shop);
    }
}

#[test]
fn a_home_of_an_earlier_format_is_refused_with_the_advice_to_export_and_no_row_changes() {
    let world = unpacked("0.1.0");
    let alice = world.uninitialised_node("alice");
    let file = alice.home.join("config.toml");
    let settings = fs::read_to_string(&file).unwrap();
    let format = settings.lines().find(|line| line.starts_with("format ="));
    fs::write(&file, settings.replace(format.unwrap(), "format = 2")).unwrap();
    let rows = || {
        raw_store::open(&alice, Engine::Sled)
            .scan(&[], None, 100_000)
            .unwrap()
    };
    let before = rows();

    let refused = alice.expect_refusal("run");
    assert!(refused.attempt.contains("allod export"), "{refused:?}");
    assert_eq!(rows(), before);
}

/// The address is fixed, so all tests on one machine take turns. A turn ends when this is dropped.
fn take_turn() -> TcpListener {
    eventually("the address is free", 600, || {
        TcpListener::bind((HOST, 4_000)).ok()
    })
}

/// A world with the files of this version's archive.
fn unpacked(version: &str) -> World {
    let world = World::new(Engine::Sled);
    unpack(&root().join(format!("tests/homes/{version}.zip")), &world);
    world
}

/// Writes an archive's files into a world's folder, where only their owner can read them.
pub fn unpack(file: &Path, world: &World) {
    let mut archive = ZipArchive::new(File::open(file).unwrap()).unwrap();
    for index in 0..archive.len() {
        let mut entry = archive.by_index(index).unwrap();
        let path = world.directory().join(entry.enclosed_name().unwrap());
        DirBuilder::new()
            .recursive(true)
            .mode(0o700)
            .create(path.parent().unwrap())
            .unwrap();
        let mut file = File::options()
            .write(true)
            .create_new(true)
            .mode(0o600)
            .open(path)
            .unwrap();
        io::copy(&mut entry, &mut file).unwrap();
    }
}

fn words(world: &World, name: &str) -> String {
    fs::read_to_string(world.directory().join(format!("{name}.words"))).unwrap()
}

/// Starts Alice and the shop, and checks that they have all that the archive of 0.1 was given.
/// `running` is the state in which Alice has the loan of her address.
fn start_with_all_of_0_1(world: &World, running: &str) -> (Node, Node) {
    let mut shop = world.uninitialised_node("shop");
    shop.listen = vec![format!("/ip4/{HOST}/tcp/4001")];
    let shop = shop.started();
    let alice = world.uninitialised_node("alice").started();

    assert_eq!(alice.get("contact/me/street"), "12 rue des Lilas");
    assert_eq!(alice.run("contract show Internet")["value"], "24.99");
    let bill = &alice.items("bill list")[0];
    assert_eq!(bill["amount"], "120.50");
    let photo = world.directory().join("bill.png");
    let id = bill["document"].as_str().unwrap();
    alice.run(&format!("bill save {id} --to {}", photo.display()));
    assert!(fs::read(photo).unwrap().starts_with(b"\x89PNG"));

    assert_eq!(shop.get("note/hours/text"), "mornings");
    assert_eq!(shop.items("admin staff list")[0]["name"], "sam");
    for (node, address) in [(&alice, running), (&shop, "active")] {
        assert_eq!(loan_of(node, "street")["state"], address, "{}", node.name);
        assert_eq!(loan_of(node, "email")["state"], "revoked", "{}", node.name);
        assert_eq!(node.run("log --verify")["ok"], true);
    }
    (alice, shop)
}

/// The loan that begins with this field of Alice's contact.
fn loan_of(node: &Node, field: &str) -> Value {
    let path = format!("contact/me/{field}");
    node.items("loans")
        .into_iter()
        .find(|loan| loan["selectors"][0] == path.as_str())
        .unwrap()
}

fn assert_address_is_taken_back(alice: &Node, shop: &Node) {
    alice.run("take-back shop --yes");
    shop.wait_for_refusal("contact/me/street", "alice", "revoked");
    until("the shop says that it removed its copy", 120, || {
        loan_of(alice, "street")["purge"] == "confirmed"
    });
}
