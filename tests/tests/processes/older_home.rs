//! The homes and backups that commit 5cbe43c3 made still open, and earlier layouts are refused.
//!
//! `tests/homes/make.py` made the archive. In it Alice lends her city to the shop, and has revoked
//! her email address.

use std::{
    fs::{self, DirBuilder, File},
    io,
    net::TcpListener,
    os::unix::fs::{DirBuilderExt, OpenOptionsExt},
};

use allod_core::{
    backup::{self, BackupMetadata},
    kind::ConfiguredKind,
};
use allod_crypto::Vault;
use allod_harness::{Engine, Node, World, eventually, raw_store, root};
use allod_protocol::step::{
    store::Batch,
    table::{Key, Table},
};
use zip::ZipArchive;

use super::backup::restored;

/// The address at which the two homes know each other. No [`World`] uses it.
const HOST: &str = "127.5.0.1";

#[test]
fn the_homes_and_backups_of_the_oldest_supported_program_keep_their_records_loans_and_revocations()
{
    // The address is fixed, so two runs on one machine take turns.
    let _turn = eventually("the address is free", 300, || {
        TcpListener::bind((HOST, 4_000)).ok()
    });
    let world = unpacked();
    let mut shop = world.uninitialised_node("shop");
    let mut alice = world.uninitialised_node("alice");
    shop.listen = vec![format!("/ip4/{HOST}/tcp/4001")];
    shop.start();
    alice.start();

    assert_intact(&alice, &shop, "active");
    shop.wait_for_value("contact/me/city", "alice", "Paris");
    alice.run("set contact/me/city=Lyon contact/me/email=new@example.org");
    shop.wait_for_value("contact/me/city", "alice", "Lyon");
    shop.wait_for_refusal("contact/me/email", "alice", "revoked");
    alice.stop();
    shop.stop();

    let alice = from_backup(&world, "alice");
    let shop = from_backup(&world, "shop");
    assert_intact(&alice, &shop, "suspended");
}

#[test]
fn a_home_or_backup_with_rows_of_an_earlier_layout_is_refused_and_no_row_changes() {
    let retired = [Table::Records, Table::Identities, Table::LogIds]
        .map(|table| Key::table(table).join(&[7; 16]));
    for key in retired.into_iter().chain([Key::meta("gifts")]) {
        let world = unpacked();
        let alice = world.uninitialised_node("alice");
        let mut store = raw_store::open(&alice, Engine::Sled);
        let mut batch = Batch::new();
        batch.put(key.as_bytes().to_vec(), vec![7; 100]);
        store.commit(&batch).unwrap();
        let before = store.scan(&[], None, 100_000).unwrap();

        let file = world.directory().join("earlier.backup");
        let vault = Vault::read(&fs::read(alice.home.join("vault")).unwrap())
            .unwrap()
            .unlock_unprotected()
            .unwrap();
        let about = BackupMetadata::new(
            "0123abcd".to_owned(),
            "alice".to_owned(),
            ConfiguredKind::Person,
        );
        backup::write(
            File::create(&file).unwrap(),
            &about,
            &*store,
            &vault,
            &mut allod_platform::rng(),
        )
        .unwrap();
        drop(store);

        let refused = alice.expect_refusal("run");
        assert!(refused.attempt.contains("5cbe43c3"), "{refused:?}");
        assert_eq!(
            raw_store::open(&alice, Engine::Sled)
                .scan(&[], None, 100_000)
                .unwrap(),
            before
        );

        let back = world.uninitialised_node("back");
        let refused = restored(&back, &file, &words(&world, "alice"), Engine::Sled)
            .json()
            .unwrap_err();
        assert!(
            refused
                .attempt
                .contains("restore it with Allod built from commit 5cbe43c3"),
            "{refused:?}"
        );
        assert!(!back.home.join("store").exists());
    }
}

/// A world with the files of the archive, which only their owner can read.
fn unpacked() -> World {
    let world = World::new(Engine::Sled);
    let mut archive =
        ZipArchive::new(File::open(root().join("tests/homes/5cbe43c3.zip")).unwrap()).unwrap();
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
    world
}

fn words(world: &World, name: &str) -> String {
    fs::read_to_string(world.directory().join(format!("{name}.words"))).unwrap()
}

fn from_backup(world: &World, name: &str) -> Node {
    let node = world.uninitialised_node(&format!("restored-{name}"));
    let file = world.directory().join(format!("{name}.backup"));
    restored(&node, &file, &words(world, name), Engine::Sled)
        .json()
        .unwrap();
    node.started()
}

/// Checks the records, loans and logs of both. `running` is the state in which Alice has the loan
/// of her city.
fn assert_intact(alice: &Node, shop: &Node, running: &str) {
    assert_eq!(alice.get("contact/me/city"), "Paris");
    assert_eq!(alice.get("contact/me/email"), "alice@example.org");
    assert_eq!(shop.get("note/hours/text"), "mornings");

    for (node, city) in [(alice, running), (shop, "active")] {
        let grants = node.items("grants");
        for (path, state) in [("contact/me/city", city), ("contact/me/email", "revoked")] {
            let grant = grants
                .iter()
                .find(|grant| grant["selectors"][0] == path)
                .unwrap();
            assert_eq!(grant["state"], state, "{}: {path}", node.name);
        }
        assert_eq!(node.run("log --verify")["ok"], true);
    }
}
