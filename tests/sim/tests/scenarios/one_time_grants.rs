//! Tests that a value lent once is resent at the version that was lent, even after its owner's
//! clock was set back.

use std::time::Duration;

use allod_protocol::{model::refusal::Code, step::command::Mode};
use allod_sim::{World, network::NodeId, scenario::GrantOptions};

use super::restore::backup;

const TWO_HOURS_MS: i64 = 2 * 3_600_000;

fn lends_once(world: &mut World, owner: NodeId, peer: NodeId, selectors: &[&str]) {
    world.grant_with_view(
        owner,
        peer,
        selectors,
        GrantOptions {
            mode: Mode::Once,
            ..GrantOptions::default()
        },
    );
    world.run_for(Duration::from_secs(60));
}

/// Writes while the clock is two hours late.
fn writes_in_the_past(world: &mut World, owner: NodeId, fields: &[(&str, &str)]) {
    world.set_clock_ahead(owner, -TWO_HOURS_MS);
    for (path, text) in fields {
        world.set(owner, path, text);
    }
    world.set_clock_ahead(owner, 0);
}

#[test]
fn a_field_that_was_removed_and_written_anew_does_not_arrive() {
    let mut world = World::seeded(900);
    let (alice, shop) = world.paired("alice", "shop");
    world.set(alice, "contact/me/city", "Paris");
    world.stop(shop);
    lends_once(&mut world, alice, shop, &["contact/me/city"]);
    world.remove(alice, "contact/me/city");
    writes_in_the_past(&mut world, alice, &[("contact/me/city", "Lyon")]);
    world.start(shop);
    world.run_for(Duration::from_secs(400));
    assert_eq!(
        world.refused(shop, alice, "contact/me/city"),
        Code::NotFound
    );
    assert!(world.known_to(shop, "contact/me/city").is_empty());
}

#[test]
fn a_column_brings_the_values_and_records_that_it_had() {
    let mut world = World::seeded(901);
    let (alice, shop) = world.paired("alice", "shop");
    for record in ["1", "2", "3"] {
        world.set(alice, &format!("transaction/{record}/amount"), "older");
        world.set(alice, &format!("transaction/{record}/amount"), "old");
    }

    world.stop(shop);
    lends_once(
        &mut world,
        alice,
        shop,
        &["transaction/*/amount", "transaction/*/id"],
    );

    // Its payload is withdrawn, and the other values are packed again.
    world.remove(alice, "transaction/3");
    writes_in_the_past(
        &mut world,
        alice,
        &[
            ("transaction/1/amount", "newer"),
            ("transaction/4/amount", "newer"),
        ],
    );
    world.start(shop);
    world.run_for(Duration::from_secs(400));
    assert_eq!(
        world.column(shop, alice, "transaction", "amount"),
        ["old", "old"]
    );
    assert_eq!(world.column(shop, alice, "transaction", "id"), ["1", "2"]);
}

#[test]
fn after_a_restore_the_version_that_was_lent_comes_again() {
    let mut world = World::seeded(902);
    let (alice, shop) = world.paired("alice", "shop");
    world.set(alice, "contact/me/city", "Paris");
    lends_once(&mut world, alice, shop, &["contact/me/city"]);
    writes_in_the_past(&mut world, alice, &[("contact/me/city", "Lyon")]);

    let backup = backup(&world, alice);
    world.stop_and_restore(alice, backup);
    world.settle();
    world.resume(alice, shop);
    world.settle();
    assert_eq!(world.text(shop, alice, "contact/me/city"), "Paris");
    assert_eq!(world.known_to(shop, "contact/me/city"), ["Paris"]);
}
