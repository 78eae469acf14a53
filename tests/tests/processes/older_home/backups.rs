//! Each backup of the story restores whole, and a loan can then be taken back.

use allod_harness::Node;

use super::{
    answers::assert_same_as_in_backup,
    archive::{Archive, SIZE, accept_restore, assert_is_taken_back},
};

for_archives!(her_backup_is_restored: redb_5cbe43c3, redb_085e5124, redb_9288f7e3, redb_57eeefac);
for_archives!(
    the_shops_backup_is_restored:
    redb_5cbe43c3, redb_085e5124, postgres_085e5124, redb_9288f7e3, postgres_9288f7e3,
    redb_57eeefac, postgres_57eeefac
);
for_archives!(
    her_backup_is_restored_from_the_relay:
    sled_5cbe43c3, sled_085e5124, sled_9288f7e3, sled_57eeefac
);

fn her_backup_is_restored(name: &str) {
    restore_from_file(&Archive::open(name), "alice");
}

fn the_shops_backup_is_restored(name: &str) {
    restore_from_file(&Archive::open(name), "shop");
}

fn her_backup_is_restored_from_the_relay(name: &str) {
    let archive = Archive::open(name);
    let mut alice = archive.node("alice");
    let relay = archive.start_relay(&archive.node("relay"));
    archive.restore(&alice, &format!("--relay {}", archive.text("/relay")));
    drop(relay);

    alice.start();
    assert_same_as_in_backup(
        &archive,
        &alice,
        &archive.expected["backups_at_relay"]["alice"],
    );
    let shop = archive.node("shop").started();
    assert_goes_on(&archive, "alice", &alice, &shop);
}

fn restore_from_file(archive: &Archive, lost: &str) {
    let mut restored = archive.node(lost);
    let file = archive.file(&format!("{lost}.backup"));
    archive.restore(&restored, file.to_str().unwrap());
    restored.start();
    assert_same_as_in_backup(archive, &restored, &archive.expected["backups"][lost]);

    if lost == "alice" {
        assert_goes_on(archive, lost, &restored, &archive.node("shop").started());
    } else {
        assert_goes_on(archive, lost, &archive.node("alice").started(), &restored);
    }
}

fn assert_goes_on(archive: &Archive, lost: &str, alice: &Node, shop: &Node) {
    accept_restore(lost, alice, shop);

    // Nobody confirms removals for the system, and a restored shop may lack its mirror's URL.
    shop.run("admin system remove crm --yes");
    if archive.database.is_some() {
        shop.run("admin mirror remove --yes");
    }
    assert_is_taken_back(alice, shop, SIZE);
}
