//! Tests that what one peer can make a node store or send is bounded, and that no budget keeps out
//! a revocation.

use std::time::Duration;

use allod_protocol::{
    dispatch::kinds::Body,
    exchanges::rights::Right,
    model::{
        codec::Coded,
        id::GrantId,
        limit::Limit,
        limits::{PEER_BUDGET_BYTES, PHONE_LOG_BYTES, SELECTORS_MAX},
        path::Selector,
        refusal::{Code, Refusal},
    },
    peer::{log, platform::Platform, relationship::Relationship},
    step::{
        command::{self, Direction},
        table::{Key, Table},
        tx::Tx,
    },
    wire::body::{Granted, KeysChanged, Revoked},
};
use allod_sim::{
    World,
    malicious_peer::{MaliciousPeer, Reaction},
    network::NodeId,
    scenario::GrantOptions,
};
use serde::{Deserialize, Serialize};

use super::{
    restore, rights_answers,
    session_limits::edit,
    unauthorized_entries::{grants, keys},
};

const CITY: &str = "contact/me/city";

/// The row in which a node counts what a peer has used.
#[derive(Serialize, Deserialize)]
struct Spent([u64; 6]);

impl Coded for Spent {}

/// Alice, who lends her city to a shop with the returned grant.
fn lent(seed: u64) -> (World, NodeId, NodeId, String) {
    let mut world = World::seeded(seed);
    let (alice, shop) = world.paired("alice", "shop");
    world.set(alice, CITY, "Paris");
    let grant = world.grant(alice, shop, [CITY]);
    world.settle();
    (world, alice, shop, grant)
}

fn spend_all(world: &mut World, node: NodeId, peer: &str) {
    edit(world, node, |tx| {
        let peer = Relationship::resolve(tx, peer).unwrap();
        tx.put(&Key::budgets(peer.id), &Spent([2 * PEER_BUDGET_BYTES; 6]));
    });
    world.run_for(Duration::from_secs(400));
}

fn reached(world: &mut World, node: NodeId) -> Vec<(Limit, String)> {
    let views = world.run_ok(node, command::LimitsReached {});
    views
        .into_iter()
        .map(|view| (view.limit, view.peer.unwrap_or_default()))
        .collect()
}

/// The largest grant, which counts more than 48 KiB.
fn large_grant(world: &World, node: NodeId, number: u8) -> Granted {
    let selector = |place| format!("thing/*/f{place:060}").parse::<Selector>().unwrap();
    Granted {
        selectors: (0..SELECTORS_MAX).map(selector).collect(),
        ..grants(number, world.wall_clock(node))
    }
}

#[test]
fn a_flood_of_grants_is_stored_up_to_its_budget_and_keeps_out_no_revocation() {
    let (mut world, alice, shop, grant) = lent(48_001);
    let mallory = world.person("mallory");
    world.pair(shop, mallory);
    let mut evil = MaliciousPeer::take_over(&mut world, mallory, shop);
    for number in 1..=110 {
        let body = Body::Granted(large_grant(&world, mallory, number));
        evil.append_and_send(&mut world, &body, Some(&keys(SELECTORS_MAX)));
    }

    let held = world.stored_grants(shop, Direction::Held).len();
    assert!((80..100).contains(&held), "{held}");
    assert_eq!(
        reached(&mut world, shop),
        [(Limit::PeerBudget, "mallory".to_owned())]
    );
    world.revoke(alice, &grant);
    assert_eq!(world.refused(shop, alice, CITY), Code::Revoked);
}

#[test]
fn a_lender_is_refused_the_grant_that_its_peer_would_ignore_and_can_still_revoke() {
    let (mut world, alice, shop, grant) = lent(48_002);
    spend_all(&mut world, alice, "shop");
    spend_all(&mut world, shop, "alice");
    let again = world.grant_command(alice, shop, &[CITY], &GrantOptions::default());
    assert_eq!(
        world.try_run(alice, again).unwrap_err(),
        Refusal::TooManyGrants {
            peer: "shop".to_owned()
        }
    );

    world.set(alice, CITY, "Lyon");
    world.settle();
    assert_eq!(world.text(shop, alice, CITY), "Lyon");

    world.revoke(alice, &grant);
    world.settle();
    assert_eq!(world.refused(shop, alice, CITY), Code::Revoked);
}

#[test]
fn asks_and_use_reports_beyond_their_budgets_are_not_stored() {
    let (mut world, alice, shop, _) = lent(48_003);
    spend_all(&mut world, alice, "shop");
    world.ask(shop, alice, &["contact/me/street"], &[]);
    world.text(shop, alice, CITY);
    world.run_for(Duration::from_secs(400));
    assert_eq!(
        (
            world.asks(alice).len(),
            world.reported_uses(alice, shop).len()
        ),
        (0, 0)
    );
    assert_eq!(
        reached(&mut world, alice),
        [(Limit::PeerBudget, "shop".to_owned())]
    );
}

#[test]
fn requests_and_spare_keys_beyond_their_budgets_are_not_stored() {
    let (mut world, alice, shop, _) = lent(48_004);
    spend_all(&mut world, shop, "alice");
    rights_answers::ask(&mut world, alice, "shop", Right::Access, &[]);
    assert_eq!(world.rows(shop, Table::Rights), 0);

    let grant = world.stored_grants(shop, Direction::Held)[0].id;
    let mut evil = MaliciousPeer::take_over(&mut world, alice, shop);
    for epoch in 1..10 {
        evil.append_and_send(
            &mut world,
            &Body::Keys(KeysChanged {
                grant,
                keys: vec![(0, epoch)],
            }),
            Some(&keys(1)),
        );
    }
    assert_eq!(world.rows(shop, Table::FieldKeys), 2);
}

#[test]
fn a_customers_log_grows_no_further_than_its_limit() {
    let (mut world, alice, shop, _) = lent(48_005);
    edit(&mut world, shop, |tx| {
        let peer = Relationship::resolve(tx, "alice").unwrap();
        let mut theirs = log::load_peer(tx, &peer).unwrap();
        assert!(theirs.size_bytes > 0, "entries are counted");
        theirs.size_bytes += 256 << 20;
        tx.put(&Key::their_log(peer.id), &theirs);
    });
    world.set(alice, CITY, "Lyon");
    world.run_for(Duration::from_secs(400));
    assert_eq!(world.text(shop, alice, CITY), "Paris");
    assert_eq!(
        reached(&mut world, shop),
        [(Limit::PeerLog, "alice".to_owned())]
    );
}

#[test]
fn a_phone_takes_less_of_a_peer_than_a_computer_and_a_claimed_restore_gives_it_little_more() {
    for platform in [Platform::Computer, Platform::Phone] {
        let mut world = World::seeded(48_015);
        let alice = world.person_at_home("alice", &[]);
        world.stop(alice);
        world.nodes[alice.0].platform = platform;
        world.start(alice);
        let shop = world.company("shop");
        world.add_relay(shop, "one");
        world.pair(shop, alice);
        let her_name = world.name_at(shop, alice);
        world.set_about(shop, "order/1/item", "tea", &her_name);
        world.grant(shop, alice, ["order/1/item"]);
        world.settle();
        let backup = restore::backup(&world, shop);
        let their_log = |tx: &Tx<'_>| {
            let peer = Relationship::resolve(tx, "shop").unwrap();
            (peer.id, log::load_peer(tx, &peer).unwrap())
        };
        edit(&mut world, alice, |tx| {
            let (id, mut theirs) = their_log(tx);
            theirs.size_bytes += PHONE_LOG_BYTES;
            tx.put(&Key::their_log(id), &theirs);
        });

        world.set(shop, "order/1/item", "coffee");
        world.run_for(Duration::from_secs(400));
        let is_phone = platform == Platform::Phone;
        assert_eq!(
            world.text(alice, shop, "order/1/item"),
            if is_phone { "tea" } else { "coffee" }
        );

        let former = world.inspect(alice, their_log).1.log;
        world.stop_and_restore(shop, backup);
        world.run_for(Duration::from_secs(4_000));
        let (_, theirs) = world.inspect(alice, their_log);
        assert!(theirs.log != former && theirs.next_sequence > 1);
        assert_eq!(theirs.size_bytes > PHONE_LOG_BYTES / 2, is_phone);
    }
}

#[test]
fn small_entries_about_large_rows_are_taken_a_part_at_a_time() {
    let (mut world, alice, shop, _) = lent(48_006);
    let mut evil = MaliciousPeer::take_over(&mut world, alice, shop);
    let body = Body::Granted(large_grant(&world, alice, 9));
    evil.append_and_send(&mut world, &body, Some(&keys(SELECTORS_MAX)));
    let first = evil.written(&world) + 1;
    for place in 0..200 {
        let revoked = Revoked {
            grant: GrantId::from_bytes([9; 16]),
            selectors: vec![place],
        };
        evil.append_entry(&mut world, &Body::Revoked(revoked), None);
    }

    let message = evil.message(&world, evil.entries(&world, first..=first + 199));
    let Reaction::Answer(answer) = evil.send_sync(&mut world, &message) else {
        panic!("it is answered")
    };

    let taken = answer.have[0].sequence + 1 - first;
    assert!((1..200).contains(&taken), "{taken}");
}

#[test]
fn a_peer_that_has_used_its_share_of_a_relay_still_gets_a_revocation() {
    let mut world = World::seeded(48_007);
    let ana = world.person_at_home("ana", &["one"]);
    let bo = world.person_at_home("bo", &[]);
    world.pair(ana, bo);
    world.set(ana, CITY, "Lyon");
    let grant = world.grant(ana, bo, [CITY]);
    world.grant(ana, bo, ["note/*/text"]);
    for number in 0..140 {
        world.set(
            ana,
            "note/1/text",
            &format!("{number} {}", "x".repeat(250_000)),
        );
        if !reached(&mut world, ana).is_empty() {
            break;
        }
    }
    assert_eq!(
        reached(&mut world, ana),
        [(Limit::RelayShare, "bo".to_owned())]
    );

    world.revoke(ana, &grant);
    world.run_for(Duration::from_secs(600));
    assert_eq!(world.refused(bo, ana, CITY), Code::Revoked);
}
