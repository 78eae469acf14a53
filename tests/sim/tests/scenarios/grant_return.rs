//! Tests of a holder that ends a grant itself.

use std::time::Duration;

use allod_protocol::{
    dispatch::kinds::Body,
    model::refusal::Refusal,
    operations::view,
    step::{
        command::{self, Direction, GrantState, PurgeState},
        table::Table,
    },
    wire::body::{Closed, GaveBack},
};
use allod_sim::{World, malicious_peer::MaliciousPeer, network::NodeId};

use super::restore::backup;

const CITY: &str = "contact/me/city";
const A_WHILE: Duration = Duration::from_secs(900);

fn lent(seed: u64) -> (World, NodeId, NodeId, String) {
    let mut world = World::seeded(seed);
    let (alice, shop) = world.paired("alice", "shop");
    world.set(alice, CITY, "Paris");
    world.set(alice, "transaction/1/amount", "9");
    let grant = world.grant(alice, shop, [CITY, "transaction/*/amount"]);
    world.settle();
    (world, alice, shop, grant)
}

#[test]
fn a_holder_drops_what_it_gives_back_and_the_lender_sends_no_more() {
    let (mut world, alice, shop, grant) = lent(1_740);
    assert_eq!(world.text(shop, alice, CITY), "Paris");
    world.give_back(shop, &grant);
    assert!(matches!(
        world.read(shop, alice, CITY),
        Err(Refusal::GivenBack { .. })
    ));

    world.settle();
    let view = world.grant_of(alice, &grant);
    assert_eq!(
        (view.state, view.given_back, view.purge, view.uses),
        (GrantState::Revoked, true, PurgeState::Confirmed, 1)
    );
    assert_eq!(
        [Table::Cells, Table::FieldKeys].map(|table| world.rows(shop, table)),
        [0, 0]
    );

    let written = world.peer(alice, shop).our_sequence;
    world.set(alice, CITY, "Lyon");
    assert_eq!(world.peer(alice, shop).our_sequence, written);
    assert!(matches!(
        world.try_run(
            shop,
            command::GiveBack {
                grant: grant.into()
            }
        ),
        Err(Refusal::GrantIsOver { .. })
    ));
}

#[test]
fn giving_back_reaches_the_lender_although_a_restore_lost_the_entry() {
    let (mut world, alice, shop, grant) = lent(1_741);
    world.stop(alice);
    world.give_back(shop, &grant);
    world.settle();
    world.stop_and_restore(shop, backup(&world, shop));
    world.start(alice);
    world.run_for(A_WHILE);
    world.settle();
    let view = world.grant_of(alice, &grant);
    assert_eq!((view.given_back, view.purge), (true, PurgeState::Confirmed));
}

#[test]
fn only_its_holder_gives_a_grant_back() {
    let (mut world, alice, shop, grant) = lent(1_742);
    assert!(matches!(
        world.try_run(
            alice,
            command::GiveBack {
                grant: grant.clone().into()
            }
        ),
        Err(Refusal::OwnGrant { .. })
    ));

    let bank = world.company("bank");
    world.pair(alice, bank);
    world.settle();
    let body = Body::GaveBack(GaveBack {
        grant: world.stored_grants(alice, Direction::Given)[0].id,
    });
    for (liar, victim) in [(bank, alice), (alice, shop)] {
        MaliciousPeer::take_over(&mut world, liar, victim).append_and_send(&mut world, &body, None);
        assert_eq!(world.grant_of(victim, &grant).state, GrantState::Active);
    }
}

#[test]
fn a_holder_that_forgets_says_what_it_dropped_and_what_it_never_took() {
    let (mut world, alice, shop, held) = lent(1_743);
    world.cut(alice, shop);
    let crossed = world.grant(alice, shop, [CITY]);
    world.forget(shop, alice);
    world.heal();
    world.run_for(A_WHILE);
    for grant in [held, crossed] {
        let (grant, entries, _) = world.run_ok(alice, view::GrantDetail { grant });
        assert_eq!(
            entries
                .iter()
                .filter(|entry| entry.kind == "Purged")
                .count(),
            1,
            "{entries:?}"
        );
        assert_eq!(grant.purge, PurgeState::Confirmed);
    }
}

#[test]
fn closing_alone_confirms_no_purge() {
    let (mut world, alice, shop, grant) = lent(1_744);
    MaliciousPeer::take_over(&mut world, shop, alice).append_and_send(
        &mut world,
        &Body::Closed(Closed {}),
        None,
    );
    let view = world.grant_of(alice, &grant);
    assert_eq!(
        (view.state, view.purge),
        (GrantState::Revoked, PurgeState::Awaited)
    );
}
