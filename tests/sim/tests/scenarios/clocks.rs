//! Tests that the start and end of a loan reach the other side, whatever the clocks do.

use std::time::Duration;

use allod_protocol::{
    model::refusal::Code,
    peer::capabilities::Capabilities,
    step::{
        command::{GrantState, PurgeState, UnconfirmedPurge},
        table::{Key, Table},
    },
    wire::{body::Expired, kind::EntryKind},
};
use allod_sim::{World, network::NodeId, scenario::GrantOptions};

const CITY: &str = "contact/me/city";
const DAY_MS: i64 = 86_400_000;

fn lent_for(seed: u64, span: Duration) -> (World, NodeId, NodeId, String) {
    let mut world = World::seeded(seed);
    let (alice, shop) = world.paired("alice", "shop");
    world.set(alice, CITY, "Paris");
    let grant = world.grant_on(
        alice,
        shop,
        [CITY],
        GrantOptions {
            until: Some(span),
            ..GrantOptions::default()
        },
    );
    world.settle();
    (world, alice, shop, grant)
}

fn lent_for_a_year(seed: u64) -> (World, NodeId, NodeId, String) {
    lent_for(seed, Duration::from_secs(365 * 86_400))
}

fn leap(world: &mut World, node: NodeId) {
    world.set_clock_ahead(node, 400 * DAY_MS);
    world.run_for(Duration::from_secs(31));
    world.set_clock_ahead(node, 0);
}

/// From here on the lender believes that the holder's program does not read `Expired`.
fn make_older(world: &mut World, lender: NodeId, holder: NodeId) {
    let id = world.relationship_with(lender, holder).unwrap();
    let mut row = world.inspect(lender, |tx| Capabilities::load_or_default(tx, id).unwrap());
    row.theirs
        .kinds
        .retain(|spoken| spoken.kind != Expired::KIND);
    let node = &mut world.nodes[lender.0];
    let vault = node.vault();
    let now = node.now(world.now_us);
    let mut tx = allod_protocol::step::tx::Tx::new(&node.disk, &vault, &mut node.rng, now);
    tx.put(&Key::capabilities(id), &row);
    let (writes, _) = tx.finish();
    node.disk.commit(&writes).unwrap();
}

#[test]
fn a_loan_that_a_leap_of_the_lenders_clock_ended_ends_at_its_holder() {
    let (mut world, alice, shop, grant) = lent_for_a_year(2_811);
    leap(&mut world, alice);
    world.run_for(Duration::from_secs(5));
    assert_eq!(world.refused(shop, alice, CITY), Code::Expired);
    assert_eq!(world.rows(shop, Table::Cells), 0);

    let shown = world.grant_of(alice, &grant);
    assert_eq!(
        (shown.state, shown.ended_early, shown.purge),
        (GrantState::Expired, true, PurgeState::Confirmed)
    );
    assert!(
        world.grant_of(shop, &grant).ended_at <= Some(world.wall_clock(shop)),
        "the holder shows no end that lies ahead"
    );
}

#[test]
fn until_its_holder_is_reached_the_lender_is_told_that_it_can_read() {
    for is_older in [false, true] {
        let (mut world, alice, shop, grant) = lent_for_a_year(2_812);
        if is_older {
            make_older(&mut world, alice, shop);
        }

        world.stop(shop);
        world.settle();
        leap(&mut world, alice);
        world.stop(alice);
        world.start(alice);
        assert_eq!(
            world.grant_of(alice, &grant).unconfirmed,
            Some(UnconfirmedPurge::Undelivered)
        );
        assert!(world.peer(alice, shop).undelivered_revocations.is_some());

        world.start(shop);
        world.run_for(Duration::from_secs(45));
        assert_eq!(
            world.refused(shop, alice, CITY),
            if is_older {
                Code::Revoked
            } else {
                Code::Expired
            }
        );
        assert_eq!(
            (
                world.grant_of(alice, &grant).purge,
                world.peer(alice, shop).undelivered_revocations
            ),
            (PurgeState::Confirmed, None)
        );
    }
}

#[test]
fn an_end_as_agreed_is_no_revocation_and_no_news() {
    for is_older in [false, true] {
        let (mut world, alice, shop, grant) = lent_for(2_813, Duration::from_secs(600));
        if is_older {
            make_older(&mut world, alice, shop);
        }

        world.stop(shop);
        world.run_for(Duration::from_secs(900));
        assert_eq!(world.peer(alice, shop).undelivered_revocations, None);

        world.start(shop);
        world.run_for(Duration::from_secs(400));
        assert_eq!(world.refused(shop, alice, CITY), Code::Expired);

        let shown = world.grant_of(alice, &grant);
        assert_eq!(
            (shown.state, shown.ended_early, shown.purge),
            (GrantState::Expired, false, PurgeState::Confirmed)
        );
    }
}

#[test]
fn a_leap_of_the_holders_clock_ends_nothing() {
    let (mut world, alice, shop, grant) = lent_for_a_year(2_814);
    leap(&mut world, shop);
    world.run_for(Duration::from_secs(60));
    assert_eq!(world.text(shop, alice, CITY), "Paris");
    assert_eq!(world.grant_of(alice, &grant).state, GrantState::Active);
}

#[test]
fn what_is_lent_under_a_clock_that_ran_ahead_is_read_once_it_is_right() {
    let mut world = World::seeded(2_815);
    let (alice, shop) = world.paired("alice", "shop");
    world.set(alice, CITY, "Paris");
    world.set_clock_ahead(alice, 400 * DAY_MS);
    world.grant(alice, shop, [CITY]);
    world.set_clock_ahead(alice, 0);
    world.run_for(Duration::from_secs(700));
    assert_eq!(world.text(shop, alice, CITY), "Paris");
}

#[test]
fn a_clock_that_was_behind_at_the_last_contact_does_not_shorten_the_lease_that_is_shown() {
    let (mut world, alice, shop, grant) = lent_for_a_year(2_816);
    world.set_clock_ahead(alice, -30 * DAY_MS);
    world.run_for(Duration::from_secs(60));
    world.cut(alice, shop);
    world.run_for(Duration::from_secs(300));
    world.set_clock_ahead(alice, 0);
    let answered = world.revoke(alice, &grant).lease_until;
    assert_eq!(world.text(shop, alice, CITY), "Paris");

    let shown = world
        .peer(alice, shop)
        .undelivered_revocations
        .map(|undelivered| undelivered.readable_until);
    for until in [answered, shown, world.grant_of(alice, &grant).lease_until] {
        assert!(
            until
                > Some(
                    world
                        .wall_clock(alice)
                        .after(Duration::from_secs(6 * 86_400))
                ),
            "{until:?}"
        );
    }
}
