//! Tests of revoking grants and single fields, also while the holder is offline, and of what the
//! holder keeps.

use std::time::Duration;

use allod_protocol::{
    dispatch::kinds::Body,
    model::refusal::{Code, Refusal},
    operations::view,
    step::{
        command::{
            self, Command, Delivery, Direction, EventKind, GrantState, Mode, PeerState, PurgeState,
        },
        table::Table,
    },
    wire::body::Purged,
};
use allod_sim::{
    World,
    malicious_peer::{MaliciousPeer, Reaction},
    network::NodeId,
    scenario::{GrantOptions, full_page, set},
    world::CommandResult,
};

fn rows(world: &World, node: NodeId, table: Table) -> usize {
    world.nodes[node.0]
        .disk
        .rows()
        .keys()
        .filter(|key| Table::from_key(key) == Some(table))
        .count()
}

#[test]
fn one_of_two_fields_is_taken_back_and_the_other_stays_and_follows() {
    let mut world = World::seeded(40);
    let (alice, shop) = world.paired("alice", "shop");
    world.set(alice, "contact/me/city", "Paris");
    world.set(alice, "contact/me/street", "3 rue des Lilas");
    let grant = world.grant(alice, shop, ["contact/me/city", "contact/me/street"]);
    world.settle();
    let revoked = world.revoke_fields(alice, shop, &["contact/me/street"]);
    assert_eq!(revoked.revoked.len(), 1);

    world.settle();
    assert_eq!(
        world.refused(shop, alice, "contact/me/street"),
        Code::Revoked
    );
    assert_eq!(world.grant_of(alice, &grant).state, GrantState::Active);
    assert_eq!(world.grant_of(alice, &grant).purge, PurgeState::Confirmed);

    world.set(alice, "contact/me/city", "Lyon");
    world.settle();
    assert_eq!(world.text(shop, alice, "contact/me/city"), "Lyon");
    assert_eq!(rows(&world, shop, Table::Cells), 1);

    world.revoke_fields(alice, shop, &["contact/me/city"]);
    world.settle();
    assert_eq!(
        world.grant_of(alice, &grant).state,
        GrantState::Revoked,
        "a grant ends with its last selector"
    );
    assert_eq!(rows(&world, shop, Table::Cells), 0);
    assert_eq!(rows(&world, shop, Table::FieldKeys), 0);
}

#[test]
fn a_field_taken_back_while_its_cells_are_under_way_leaves_the_others_readable() {
    let mut world = World::seeded(41);
    let (alice, shop) = world.paired("alice", "shop");
    world.set(alice, "contact/me/city", "Paris");
    world.set(alice, "contact/me/street", "3 rue des Lilas");
    world.stop(shop);
    world.settle();
    let terms = GrantOptions {
        mode: allod_protocol::step::command::Mode::Once,
        ..GrantOptions::default()
    };
    world.grant_on(alice, shop, ["contact/me/city", "contact/me/street"], terms);
    world.revoke_fields(alice, shop, &["contact/me/street"]);
    world.start(shop);
    world.run_for(Duration::from_secs(400));
    assert_eq!(world.text(shop, alice, "contact/me/city"), "Paris");
    assert_eq!(
        world.refused(shop, alice, "contact/me/street"),
        Code::Revoked
    );
    assert!(world.known_to(shop, "contact/me/street").is_empty());
}

#[test]
fn a_revocation_while_the_company_is_away_is_durable_and_reaches_it_when_it_is_back() {
    let mut world = World::seeded(42);
    let (alice, shop) = world.paired("alice", "shop");
    world.set(alice, "contact/me/city", "Paris");
    let grant = world.grant(alice, shop, ["contact/me/city"]);
    world.settle();
    world.stop(shop);
    world.settle();
    let (revoked, told) = world
        .run_with_delivery(
            alice,
            command::RevokeGrant {
                grant: grant.clone(),
            },
        )
        .unwrap();
    assert_eq!(revoked.purge, PurgeState::Awaited);
    assert_eq!(told[0].state, Delivery::Queued);

    world.set(alice, "contact/me/city", "Marseille");
    world.crash(alice);
    world.start(alice);
    assert_eq!(world.grant_of(alice, &grant).state, GrantState::Revoked);

    world.start(shop);
    world.run_for(Duration::from_secs(400));
    assert_eq!(world.refused(shop, alice, "contact/me/city"), Code::Revoked);
    assert_eq!(world.known_to(shop, "contact/me/city"), ["Paris"]);

    let view = world.grant_of(alice, &grant);
    assert_eq!(view.purge, PurgeState::Confirmed);
    assert!(view.purged_at.is_some());
}

#[test]
fn a_revocation_reaches_a_company_that_is_there_and_the_purge_is_confirmed() {
    let mut world = World::seeded(43);
    let (alice, shop) = world.paired("alice", "shop");
    world.set(alice, "contact/me/city", "Paris");
    let grant = world.grant(alice, shop, ["contact/me/city"]);
    world.settle();
    let (revoked, told) = world
        .run_with_delivery(
            alice,
            command::RevokeGrant {
                grant: grant.clone(),
            },
        )
        .unwrap();
    assert_eq!(told[0].state, Delivery::Delivered);
    assert!(revoked.revoked[0].delivered_through >= 1);

    world.settle();
    assert_eq!(world.grant_of(alice, &grant).purge, PurgeState::Confirmed);
    assert_eq!(world.grant_of(shop, &grant).state, GrantState::Revoked);
    assert_eq!(rows(&world, shop, Table::Cells), 0);
    assert_eq!(rows(&world, shop, Table::FieldKeys), 0);
    assert_eq!(rows(&world, alice, Table::FieldKeys), 0);
    assert_eq!(rows(&world, alice, Table::Due), 0);
    assert_eq!(rows(&world, alice, Table::Followers), 0);
}

#[test]
fn a_large_column_that_is_revoked_is_purged_in_steps() {
    let mut world = World::seeded(44);
    let (alice, bank) = world.paired("alice", "bank");
    for number in 0..2_000 {
        world.submit(
            alice,
            allod_sim::scenario::set(&format!("transaction/{number}/amount"), "1"),
        );
        if number % 100 == 0 {
            world.run_for(Duration::from_secs(1));
        }
    }

    let grant = world.grant(alice, bank, ["transaction/*/amount"]);
    world.settle();
    assert_eq!(rows(&world, bank, Table::Cells), 2_000);

    world.revoke(alice, &grant);
    world.settle();
    assert_eq!(rows(&world, bank, Table::Cells), 0);
    assert_eq!(rows(&world, bank, Table::Jobs), 0);
    assert_eq!(world.grant_of(alice, &grant).purge, PurgeState::Confirmed);
}

#[test]
fn what_another_grant_still_lends_is_named() {
    let mut world = World::seeded(45);
    let (alice, shop) = world.paired("alice", "shop");
    world.set(alice, "contact/me/city", "Paris");
    let one = world.grant(alice, shop, ["contact/me/city"]);
    let other = world.grant(alice, shop, ["contact/me/city"]);
    let revoked = world.revoke(alice, &one);
    assert_eq!(revoked.still_lent.len(), 1);
    assert_eq!(revoked.still_lent[0].0, other);

    world.settle();
    assert_eq!(world.text(shop, alice, "contact/me/city"), "Paris");
    world.revoke(alice, &other);
    world.settle();
    assert_eq!(world.refused(shop, alice, "contact/me/city"), Code::Revoked);
}

#[test]
fn what_was_revoked_can_be_lent_again_under_a_new_grant_with_new_keys() {
    let mut world = World::seeded(46);
    let (alice, shop) = world.paired("alice", "shop");
    world.set(alice, "contact/me/city", "Paris");
    let first = world.grant(alice, shop, ["contact/me/city"]);
    world.settle();
    world.revoke(alice, &first);
    world.set(alice, "contact/me/city", "Lyon");
    let second = world.grant(alice, shop, ["contact/me/city"]);
    world.settle();
    assert_ne!(first, second);
    assert_eq!(world.text(shop, alice, "contact/me/city"), "Lyon");

    let again = world
        .try_run(alice, command::RevokeGrant { grant: first })
        .unwrap_err();
    assert_eq!(again.code(), Code::Conflict);
}

#[test]
fn revoking_one_company_changes_no_row_of_the_others() {
    let mut world = World::seeded(47);
    let (alice, bank) = world.paired("alice", "bank");
    let shop = world.company("shop");
    world.pair(alice, shop);
    world.set(alice, "contact/me/city", "Paris");
    world.grant(alice, bank, ["contact/me/city"]);
    let grant = world.grant(alice, shop, ["contact/me/city"]);
    world.settle();
    world.cut(alice, shop);
    world.cut(alice, bank);
    world.run_for(Duration::from_secs(120));
    let before = world.nodes[alice.0].disk.rows().clone();
    world.revoke(alice, &grant);
    let after = world.nodes[alice.0].disk.rows().clone();

    let changed = after
        .iter()
        .filter(|(key, value)| before.get(*key) != Some(value))
        .count()
        + before
            .keys()
            .filter(|key| !after.contains_key(*key))
            .count();

    // The grant, its key, its follower, our log to this one peer and one entry of three rows, and
    // the job that drops what was due.
    assert!(changed <= 9, "{changed} rows changed");
    let bank_before = world.nodes[bank.0].disk.rows().clone();
    world.run_for(Duration::from_secs(60));
    assert_eq!(world.nodes[bank.0].disk.rows(), &bank_before);
}

#[test]
fn forgetting_takes_back_all_that_was_lent_drops_all_that_was_held_and_both_sides_are_closed() {
    let mut world = World::seeded(48);
    let (alice, shop) = world.paired("alice", "shop");
    world.set(alice, "contact/me/city", "Paris");
    world.set(shop, "transaction/order-7/amount", "42.00");
    world.grant(alice, shop, ["contact/me/city"]);
    world.grant(shop, alice, ["transaction/order-7/amount"]);
    world.settle();
    world.forget(alice, shop);
    world.settle();

    for (node, other) in [(alice, shop), (shop, alice)] {
        assert_eq!(world.peer(node, other).state, PeerState::Closed);
        assert_eq!(rows(&world, node, Table::Cells), 0);
        assert_eq!(rows(&world, node, Table::FieldKeys), 0);
        assert_eq!(
            rows(&world, node, Table::HintKeys),
            0,
            "nobody listens for hints of the other"
        );
    }
    assert_eq!(world.refused(shop, alice, "contact/me/city"), Code::Revoked);

    let command = world.grant_command(alice, shop, &["contact/me/city"], &GrantOptions::default());
    assert_eq!(
        world.try_run(alice, command).unwrap_err().code(),
        Code::Conflict
    );

    let written = world.peer(alice, shop).our_sequence;
    world.run_for(Duration::from_secs(31 * 86_400));
    assert_eq!(
        world.peer(alice, shop).our_sequence,
        written,
        "there are no keys to be changed any more"
    );
    world.verify(alice);
    world.verify(shop);
}

#[test]
fn forgetting_while_the_other_side_is_away_reaches_it_when_it_is_back() {
    let mut world = World::seeded(49);
    let (alice, shop) = world.paired("alice", "shop");
    world.set(alice, "contact/me/city", "Paris");
    world.grant(alice, shop, ["contact/me/city"]);
    world.settle();
    world.stop(shop);
    world.settle();
    world.forget(alice, shop);
    world.stop(alice);
    world.start(alice);
    world.start(shop);
    world.run_for(Duration::from_secs(700));
    assert_eq!(world.peer(shop, alice).state, PeerState::Closed);
    assert_eq!(world.refused(shop, alice, "contact/me/city"), Code::Revoked);
    assert_eq!(rows(&world, shop, Table::Cells), 0);
}

#[test]
fn a_closed_pair_can_meet_again_as_strangers() {
    let mut world = World::seeded(50);
    let (alice, shop) = world.paired("alice", "shop");
    world.forget(alice, shop);
    world.settle();
    for (node, old) in [(alice, "shop"), (shop, "alice")] {
        world.run_ok(
            node,
            command::Rename {
                old: old.to_owned(),
                new: format!("old {old}"),
            },
        );
    }

    world.pair(alice, shop);
    world.set(alice, "contact/me/city", "Paris");
    world.grant(alice, shop, ["contact/me/city"]);
    world.settle();
    assert_eq!(world.text(shop, alice, "contact/me/city"), "Paris");
}

#[test]
fn of_what_was_taken_back_before_it_was_handed_over_nothing_leaves() {
    for mode in [Mode::Follow, Mode::Once] {
        let mut world = World::seeded(51);
        let (alice, shop) = world.paired("alice", "shop");
        for path in [
            "contact/me/city",
            "contact/me/street",
            "transaction/1/amount",
        ] {
            world.set(alice, path, "old");
        }

        world.stop(shop);
        world.settle();
        let lent = [
            "contact/me/city",
            "contact/me/street",
            "transaction/*/amount",
        ];
        world.grant_on(
            alice,
            shop,
            lent,
            GrantOptions {
                mode,
                ..GrantOptions::default()
            },
        );
        let taken = ["contact/me/city", "transaction/*/amount"];
        world.revoke_fields(alice, shop, &taken);
        let revoked = world.peer(alice, shop).our_sequence;
        world.start(shop);
        world.run_for(Duration::from_secs(400));

        for path in [
            "contact/me/city",
            "transaction/1/amount",
            "transaction/2/amount",
        ] {
            world.set(alice, path, "newer");
        }

        world.settle();
        assert_eq!(world.text(shop, alice, "contact/me/street"), "old");
        // Not even to a shop that would look at it: no entry of Alice's after the first of that
        // step speaks of them.
        let query = view::ListEntries {
            peer: Some("shop".into()),
            since: None,
            page: full_page(),
        };
        let entries = world.run_ok(alice, query);
        let entries = entries
            .items
            .into_iter()
            .filter(|entry| entry.direction == "sent");
        let begun = entries
            .clone()
            .find(|entry| entry.summary.0 == "log-revoked")
            .expect("it was taken back")
            .seq;
        assert!(begun <= revoked);

        for entry in entries.filter(|entry| entry.seq > begun) {
            let named = taken
                .iter()
                .any(|path| entry.selectors.iter().any(|selector| selector == path));
            assert!(!named, "{mode:?}: {entry:?}");
        }
    }
}

#[test]
fn a_column_that_is_half_handed_over_is_so_in_whole_after_a_field_beside_it_was_taken_back() {
    let mut world = World::seeded(56);
    let (alice, shop) = world.paired("alice", "shop");
    world.set(alice, "contact/me/city", "Paris");
    for number in 0..1_200 {
        world.submit(
            alice,
            allod_sim::scenario::set(&format!("transaction/{number}/amount"), "1"),
        );
        if number % 100 == 0 {
            world.run_for(Duration::from_secs(1));
        }
    }

    world.settle();
    world.cut(alice, shop);
    world.grant(alice, shop, ["contact/me/city", "transaction/*/amount"]);
    world.revoke_fields(alice, shop, &["contact/me/city"]);
    world.run_for(Duration::from_secs(120));
    world.heal();
    world.run_for(Duration::from_secs(700));
    assert_eq!(rows(&world, shop, Table::Cells), 1_200);
}

#[test]
fn what_a_clock_that_leapt_ended_can_be_taken_back_until_its_holder_dropped_it() {
    for by_peer in [false, true] {
        let mut world = World::seeded(57);
        let (alice, shop) = world.paired("alice", "shop");
        world.set(alice, "contact/me/city", "Paris");
        let terms = GrantOptions {
            until: Some(Duration::from_secs(3 * 3_600)),
            ..GrantOptions::default()
        };
        let grant = world.grant_on(alice, shop, ["contact/me/city"], terms);
        world.settle();
        world.cut(alice, shop);
        world.set_clock_ahead(alice, 86_400_000);
        world.run_for(Duration::from_secs(120));
        assert_eq!(world.grant_of(alice, &grant).state, GrantState::Expired);

        world.set_clock_ahead(alice, 0);
        world.run_for(Duration::from_secs(400));
        assert_eq!(
            world.text(shop, alice, "contact/me/city"),
            "Paris",
            "its end is yet to come"
        );

        if by_peer {
            world.revoke_fields(alice, shop, &["contact/me/city"]);
        } else {
            world.revoke(alice, &grant);
        }
        assert_eq!(world.grant_of(alice, &grant).state, GrantState::Revoked);

        world.heal();
        world.run_for(Duration::from_secs(60));
        assert_eq!(world.refused(shop, alice, "contact/me/city"), Code::Revoked);
        assert_eq!(rows(&world, shop, Table::Cells), 0);
        assert_eq!(world.grant_of(alice, &grant).purge, PurgeState::Confirmed);

        let again = world
            .try_run(alice, command::RevokeGrant { grant })
            .unwrap_err();
        assert!(
            matches!(&again, Refusal::GrantIsOver { state, .. } if state == "revoked"),
            "{again:?}"
        );
        world.verify(alice);
        world.verify(shop);
    }
}

#[test]
fn a_field_is_taken_back_in_the_moment_before_a_leapt_clock_ends_its_grant() {
    let mut world = World::seeded(59);
    let (alice, shop) = world.paired("alice", "shop");
    for path in ["contact/me/city", "contact/me/street"] {
        world.set(alice, path, "lent");
    }

    world.stop(shop);
    world.settle();
    let terms = GrantOptions {
        until: Some(Duration::from_secs(86_400)),
        ..GrantOptions::default()
    };
    let grant = world.grant_on(alice, shop, ["contact/me/city", "contact/me/street"], terms);
    world.set_clock_ahead(alice, 2 * 86_400_000);
    let revoked = world.revoke_fields(alice, shop, &["contact/me/street"]);
    assert_eq!(revoked.revoked[0].grant, grant);

    world.set_clock_ahead(alice, 0);
    world.start(shop);
    world.run_for(Duration::from_secs(400));
    assert_eq!(
        world.grant_of(alice, &grant).revoked_selectors,
        ["contact/me/street".parse().unwrap()]
    );
    assert!(world.known_to(shop, "contact/me/street").is_empty());
}

#[test]
fn the_end_of_a_lease_that_is_told_is_true_also_after_a_crash_in_a_long_session() {
    let mut world = World::seeded(65);
    let (alice, shop) = world.paired("alice", "shop");
    world.set(alice, "contact/me/city", "Paris");
    let lease = Some(Duration::from_secs(600));
    let grant = world.grant_on(
        alice,
        shop,
        ["contact/me/city"],
        GrantOptions {
            lease,
            ..GrantOptions::default()
        },
    );
    world.run_for(Duration::from_secs(3_000));
    world.cut(alice, shop);
    world.crash(alice);
    world.start(alice);
    let shown = world.grant_of(alice, &grant).lease_until;
    let told = world.revoke(alice, &grant).lease_until;
    assert_eq!(shown, told);

    let left = told.expect("it has a lease").since(world.wall_clock(alice));
    assert_eq!(
        world.text(shop, alice, "contact/me/city"),
        "Paris",
        "it did not hear of it"
    );

    world.run_for(left + Duration::from_secs(1));
    assert_eq!(
        world.refused(shop, alice, "contact/me/city"),
        Code::LeaseOver
    );
}

#[test]
fn what_was_lent_once_is_said_to_end_with_its_own_end_or_its_lease() {
    let mut world = World::seeded(66);
    let (alice, shop) = world.paired("alice", "shop");
    for path in ["contact/me/city", "contact/me/street", "contact/me/email"] {
        world.set(alice, path, "lent");
    }

    let once = |until| GrantOptions {
        mode: Mode::Once,
        until,
        lease: None,
    };
    let two_months = Duration::from_secs(60 * 86_400);
    world.grant(alice, shop, ["contact/me/city"]);
    let brief = world.grant_on(alice, shop, ["contact/me/street"], once(Some(two_months)));
    world.grant_on(alice, shop, ["contact/me/email"], once(None));
    world.settle();
    world.stop(shop);
    world.settle();
    let end = world.grant_of(alice, &brief).until;
    let told = world
        .revoke_fields(alice, shop, &["contact/me/city", "contact/me/street"])
        .lease_until;
    assert!(end.is_some() && told == end, "the later of both");

    let last_seen = world.peer(alice, shop).last_seen.unwrap();
    assert_eq!(
        world.revoke_fields(alice, shop, &[]).lease_until,
        Some(last_seen.after(Duration::from_secs(90 * 86_400)))
    );
}

#[test]
fn what_was_read_live_was_handed_over() {
    let mut world = World::seeded(67);
    let (alice, shop) = world.paired("alice", "shop");
    world.set(alice, "contact/me/city", "Paris");
    world.set(alice, "contact/me/street", "3 rue des Lilas");
    let live = || GrantOptions {
        mode: Mode::Reference,
        ..GrantOptions::default()
    };
    let read = world.grant_on(alice, shop, ["contact/me/city"], live());
    let unread = world.grant_on(alice, shop, ["contact/me/street"], live());
    world.settle();
    let version = world.read(shop, alice, "contact/me/city").unwrap().version;
    let shown = [&read, &unread].map(|grant| world.grant_of(alice, grant));
    let shown = shown.map(|view| (view.uses, view.last_use.is_some()));
    let through =
        [read, unread].map(|grant| world.revoke(alice, &grant).revoked[0].delivered_through);
    assert_eq!((shown, through), ([(1, true), (0, false)], [version, 0]));
}

#[test]
fn what_is_lent_once_to_a_peer_that_is_away_is_handed_over_when_it_comes() {
    let mut world = World::seeded(69);
    let (alice, shop) = world.paired("alice", "shop");
    let paths = ["contact/me/city", "contact/me/street"];
    for path in paths {
        world.set(alice, path, "lent");
    }

    world.settle();
    world.stop(shop);
    world.settle();
    let once = || GrantOptions {
        mode: Mode::Once,
        ..GrantOptions::default()
    };
    let [early, late] = paths.map(|path| world.grant_on(alice, shop, [path], once()));
    assert_eq!(
        world.revoke(alice, &early).revoked[0].delivered_through,
        0,
        "it lay ready"
    );

    world.start(shop);
    world.run_for(Duration::from_secs(400));
    let version = world.read(shop, alice, paths[1]).unwrap().version;
    assert_eq!(
        world.revoke(alice, &late).revoked[0].delivered_through,
        version
    );
}

#[test]
fn what_was_handed_over_and_removed_was_handed_over() {
    let mut world = World::seeded(68);
    let (alice, shop) = world.paired("alice", "shop");
    world.set(alice, "contact/me/city", "Paris");
    let grant = world.grant(alice, shop, ["contact/me/city"]);
    world.settle();
    let version = world.read(shop, alice, "contact/me/city").unwrap().version;
    world.remove(alice, "contact/me/city");
    world.settle();
    assert_eq!(
        world.revoke(alice, &grant).revoked[0].delivered_through,
        version
    );
}

#[test]
fn what_ended_in_its_time_can_be_taken_back_until_its_holder_dropped_it_too() {
    let mut world = World::seeded(58);
    let (alice, shop) = world.paired("alice", "shop");
    world.set(alice, "contact/me/city", "Paris");
    let terms = || GrantOptions {
        until: Some(Duration::from_secs(60)),
        ..GrantOptions::default()
    };
    let dropped = world.grant_on(alice, shop, ["contact/me/city"], terms());
    world.settle();
    world.run_for(Duration::from_secs(600));
    assert_eq!(world.grant_of(alice, &dropped).purge, PurgeState::Confirmed);

    let over = world
        .try_run(
            alice,
            command::RevokeGrant {
                grant: dropped.clone(),
            },
        )
        .unwrap_err();
    assert!(
        matches!(&over, Refusal::GrantIsOver { state, .. } if state == "expired"),
        "{over:?}"
    );

    let grant = world.grant_on(alice, shop, ["contact/me/city"], terms());
    world.settle();
    world.stop(shop);
    world.run_for(Duration::from_secs(600));
    let revoked = world.revoke_fields(alice, shop, &[]);
    assert_eq!(
        revoked
            .revoked
            .iter()
            .map(|one| one.grant.as_str())
            .collect::<Vec<_>>(),
        [grant.as_str()]
    );

    world.start(shop);
    world.run_for(Duration::from_secs(400));
    assert_eq!(world.grant_of(shop, &grant).state, GrantState::Revoked);
    assert_eq!(world.grant_of(alice, &grant).purge, PurgeState::Confirmed);
}

/// Two companies that can be dialled, and neither of which dials without a reason.
fn two_companies(seed: u64) -> (World, NodeId, NodeId, String) {
    let mut world = World::seeded(seed);
    let shop = world.company("shop");
    let bank = world.company("bank");
    world.pair(shop, bank);
    world.set(shop, "contact/me/city", "Paris");
    world.set(shop, "contact/me/street", "3 rue des Lilas");
    let grant = world.grant(shop, bank, ["contact/me/city", "contact/me/street"]);
    world.settle();
    assert_eq!(rows(&world, bank, Table::Cells), 2);
    (world, shop, bank, grant)
}

#[test]
fn what_a_crash_cut_off_while_the_session_lived_is_told_after_the_next_start() {
    for way in ["whole", "field", "remove", "forget"] {
        let (mut world, shop, bank, grant) = two_companies(59);
        world.cut(shop, bank);
        let path = "contact/me/city";
        let command = match way {
            "whole" => command::RevokeGrant { grant }.into_any(),
            "field" => command::RevokePeer {
                peer: "bank".into(),
                selectors: vec![path.parse().unwrap()],
            }
            .into_any(),
            "remove" => command::Remove {
                path: path.parse().unwrap(),
            }
            .into_any(),
            _ => command::Forget {
                peer: "bank".into(),
            }
            .into_any(),
        };
        world.submit_any(shop, command);

        // The entry is durable, and nobody has noticed yet that the link is dead.
        world.run_for(Duration::from_millis(200));
        assert!(world.known_peers(shop)[0].queued > 0, "{way}");
        world.crash(shop);

        // The bank forgets whom it was about to call.
        world.stop(bank);
        world.heal();
        world.start(bank);
        world.start(shop);
        world.run_for(Duration::from_secs(20));
        let left = if way == "field" || way == "remove" {
            1
        } else {
            0
        };
        assert_eq!(rows(&world, bank, Table::Cells), left, "{way}");
        assert_eq!(rows(&world, shop, Table::PeersToDial), 0, "{way}");
    }
}

#[test]
fn a_second_crash_at_any_boundary_of_the_telling_delays_it_and_no_more() {
    let (mut world, shop, bank, grant) = two_companies(60);
    world.cut(shop, bank);
    world.revoke(shop, &grant);
    world.crash(shop);
    world.run_for(Duration::from_secs(120));
    world.stop(bank);
    let mut crashes = 0;
    for boundary in 0..100 {
        let mut world = world.stopped_copy();
        world.start(bank);
        world.start(shop);
        world.crash_after(shop, boundary);
        world.run_for(Duration::from_secs(20));
        let crashed = world.recover(shop);
        crashes += u32::from(crashed);
        world.run_for(Duration::from_secs(20));
        assert_eq!(rows(&world, bank, Table::Cells), 0, "boundary {boundary}");
        assert_eq!(
            world.grant_of(shop, &grant).purge,
            PurgeState::Confirmed,
            "boundary {boundary}"
        );

        if !crashed {
            break;
        }
    }
    assert!(crashes > 3, "{crashes} crashes");
}

/// The removal is told with the next session, or once the bank has what was on its way before it.
#[test]
fn a_removal_that_had_to_wait_is_told_after_a_crash_too() {
    for was_away in [true, false] {
        let (mut world, shop, bank, _) = two_companies(61);
        let written = |world: &World| world.side(shop, bank).expect("they are paired").own.1;
        let before = written(&world);
        let said = if was_away {
            world.stop(bank);
            world.run_for(Duration::from_secs(10));
            world.remove(shop, "contact/me/city");
            world.start(bank);
            1
        } else {
            world.submit(shop, set("contact/me/street", "4 rue des Lilas"));
            world.submit(
                shop,
                command::Remove {
                    path: "contact/me/city".parse().unwrap(),
                },
            );
            2
        };

        while written(&world) < before + said {
            assert!(world.step());
        }

        world.crash(shop);
        // The bank forgets whom it was about to call.
        world.stop(bank);
        world.start(bank);
        world.start(shop);
        world.run_for(Duration::from_secs(20));
        assert_eq!(
            rows(&world, bank, Table::Cells),
            1,
            "the bank was away: {was_away}"
        );
        assert_eq!(rows(&world, shop, Table::PeersToDial), 0);
    }
}

/// A connected company is listed anew with each entry. A person is not, so the row from before her
/// session must stay.
#[test]
fn a_person_stays_on_the_waiting_list_until_she_has_a_removal() {
    let mut world = World::seeded(62);
    let (alice, shop) = world.paired("alice", "shop");
    world.set(shop, "contact/me/city", "Paris");
    world.set(shop, "contact/me/street", "3 rue des Lilas");
    world.grant(shop, alice, ["contact/me/city", "contact/me/street"]);
    world.settle();
    let written = |world: &World| world.side(shop, alice).expect("they are paired").own.1;
    world.stop(alice);
    world.run_for(Duration::from_secs(10));
    world.remove(shop, "contact/me/city");
    let before = written(&world);
    world.start(alice);
    while written(&world) == before {
        assert!(world.step());
    }

    world.crash(shop);
    assert_eq!(
        (
            rows(&world, alice, Table::Cells),
            rows(&world, shop, Table::PeersToDial)
        ),
        (2, 1)
    );

    world.start(shop);
    world.run_for(Duration::from_secs(20));
    assert_eq!(
        (
            rows(&world, alice, Table::Cells),
            rows(&world, shop, Table::PeersToDial)
        ),
        (1, 0)
    );
}

#[test]
fn a_purge_is_confirmed_once_all_that_was_taken_back_was_dropped() {
    let mut world = World::seeded(52);
    let (alice, shop) = world.paired("alice", "shop");
    let paths = ["contact/me/city", "contact/me/street", "contact/me/email"];
    for path in paths {
        world.set(alice, path, "lent");
    }

    let named = world.grant(alice, shop, paths);
    world.settle();
    let grant = world.stored_grants(alice, Direction::Given)[0].id;
    let mut evil = MaliciousPeer::take_over(&mut world, shop, alice);
    world.revoke_fields(alice, shop, &paths[..2]);
    for (selectors, purge) in [
        (vec![0], PurgeState::Awaited),
        (vec![9], PurgeState::Awaited),
        (vec![1], PurgeState::Confirmed),
    ] {
        let said = evil.append_and_send(
            &mut world,
            &Body::Purged(Purged::Selectors { grant, selectors }),
            None,
        );
        assert!(matches!(said, Reaction::Answer(_)), "{said:?}");
        assert_eq!(world.grant_of(alice, &named).purge, purge);
    }
}

#[test]
fn a_column_that_still_lends_the_field_is_named_and_what_the_peer_lends_is_not() {
    let mut world = World::seeded(53);
    let (alice, shop) = world.paired("alice", "shop");
    for node in [alice, shop] {
        world.set(node, "contact/me/city", "Paris");
        world.set(node, "contact/me/street", "3 rue des Lilas");
    }

    let field = world.grant(alice, shop, ["contact/me/city"]);
    let column = world.grant(alice, shop, ["contact/*/city"]);
    world.grant(alice, shop, ["contact/*/street"]);
    world.grant(shop, alice, ["contact/me/city"]);
    world.settle();
    let still = |(grant, selector): &(String, allod_protocol::model::path::Selector)| {
        (grant.clone(), selector.to_string())
    };
    let revoked = world.revoke(alice, &field);
    assert_eq!(
        revoked.still_lent.iter().map(still).collect::<Vec<_>>(),
        [(column.clone(), "contact/*/city".to_owned())]
    );

    let field = world.grant(alice, shop, ["contact/me/city"]);
    let revoked = world.revoke(alice, &column);
    assert_eq!(
        revoked.still_lent.iter().map(still).collect::<Vec<_>>(),
        [(field, "contact/me/city".to_owned())]
    );
}

#[test]
fn a_revocation_is_of_what_one_lends_oneself_and_of_all_that_it_names_or_nothing() {
    let mut world = World::seeded(54);
    let (alice, shop) = world.paired("alice", "shop");
    world.set(alice, "contact/me/city", "Paris");
    world.set(shop, "transaction/order-7/amount", "42.00");
    let grant = world.grant(alice, shop, ["contact/me/city"]);
    world.grant(shop, alice, ["transaction/order-7/amount"]);
    world.settle();
    let theirs = world
        .try_run(
            shop,
            command::RevokeGrant {
                grant: grant.clone(),
            },
        )
        .unwrap_err();
    assert!(matches!(theirs, Refusal::NoSuchGrant { .. }), "{theirs:?}");

    let selectors = ["contact/me/city", "contact/me/street"]
        .map(|selector| selector.parse().unwrap())
        .to_vec();
    let missed = world
        .try_run(
            alice,
            command::RevokePeer {
                peer: "shop".into(),
                selectors,
            },
        )
        .unwrap_err();
    assert!(matches!(missed, Refusal::NothingLent { .. }), "{missed:?}");

    world.settle();
    assert_eq!(
        world.text(shop, alice, "contact/me/city"),
        "Paris",
        "nothing of it was done"
    );

    let revoked = world.revoke_fields(alice, shop, &[]);
    assert_eq!(
        revoked
            .revoked
            .iter()
            .map(|one| one.grant.as_str())
            .collect::<Vec<_>>(),
        [grant.as_str()]
    );

    world.settle();
    assert_eq!(world.refused(shop, alice, "contact/me/city"), Code::Revoked);
    assert_eq!(
        world.text(alice, shop, "transaction/order-7/amount"),
        "42.00",
        "what the shop lends goes on"
    );
}

#[test]
fn who_has_access_to_a_field_are_those_to_whom_it_is_lent() {
    let mut world = World::seeded(55);
    let (alice, shop) = world.paired("alice", "shop");
    for path in ["contact/me/city", "contact/me/street"] {
        world.set(alice, path, "lent");
    }

    let access = |world: &mut World, path: &str| {
        world
            .run_ok(
                alice,
                view::AccessField {
                    path: path.parse().unwrap(),
                },
            )
            .into_iter()
            .map(|view| (view.grant, view.state))
            .collect::<Vec<_>>()
    };
    let both = world.grant(alice, shop, ["contact/me/city", "contact/me/street"]);
    let column = world.grant(alice, shop, ["contact/*/city"]);
    let has = |grant: &String| (grant.clone(), GrantState::Active);
    let had = |grant: &String| (grant.clone(), GrantState::Revoked);
    assert_eq!(access(&mut world, "contact/me/street"), [has(&both)]);
    assert_eq!(
        access(&mut world, "contact/me/city"),
        [has(&both), has(&column)]
    );

    world.settle();
    world.stop(shop);
    world.settle();
    world.revoke_fields(alice, shop, &["contact/me/street"]);
    assert_eq!(
        access(&mut world, "contact/me/street"),
        [had(&both)],
        "the shop has it still"
    );

    world.start(shop);
    world.run_for(Duration::from_secs(400));
    assert_eq!(
        access(&mut world, "contact/me/street"),
        [had(&both)],
        "it dropped it, and may remember it"
    );
    assert_eq!(
        access(&mut world, "contact/me/city"),
        [has(&both), has(&column)]
    );

    world.revoke(alice, &both);
    world.settle();
    assert_eq!(
        access(&mut world, "contact/me/city"),
        [has(&column)],
        "what it has is said, not what it had before"
    );

    let terms = GrantOptions {
        until: Some(Duration::from_secs(60)),
        ..GrantOptions::default()
    };
    let brief = world.grant_on(alice, shop, ["contact/me/street"], terms);
    assert_eq!(access(&mut world, "contact/me/street"), [has(&brief)]);

    world.run_for(Duration::from_secs(70));
    assert_eq!(
        access(&mut world, "contact/me/street"),
        [(brief, GrantState::Expired)],
        "the last time that it had it"
    );
    world.set(alice, "contact/me/phone", "never lent");
    assert_eq!(access(&mut world, "contact/me/phone"), []);
}

#[test]
fn taking_back_names_what_is_taken_back_and_a_refusal_the_last_time() {
    let mut world = World::seeded(56);
    let (alice, shop) = world.paired("alice", "shop");
    for path in ["contact/me/city", "contact/me/street", "contact/me/phone"] {
        world.set(alice, path, "lent");
    }

    let mut last = None;
    for _ in 0..5 {
        world.grant(
            alice,
            shop,
            ["contact/me/city", "contact/me/street", "contact/me/phone"],
        );
        world.settle();
        for field in ["contact/me/city", "contact/me/phone"] {
            world.happened.clear();
            last = Some(world.revoke_fields(alice, shop, &[field]).revoked[0].at);
            world.settle();
            let told = world
                .happened
                .iter()
                .filter(|(_, happening)| happening.event == EventKind::Revoked);
            let told: Vec<_> = told
                .map(|(node, happening)| (*node, happening.selectors.clone()))
                .collect();
            assert_eq!(
                told,
                [alice, shop].map(|node| (node, vec![field.to_owned()]))
            );
        }
        world.run_for(Duration::from_secs(3_600));
    }

    let refused = world.read(shop, alice, "contact/me/phone").unwrap_err();
    assert!(
        matches!(refused, Refusal::GrantRevoked { at, .. } if Some(at) == last),
        "{refused:?}, not {last:?}"
    );
}

#[test]
fn however_much_is_taken_back_at_once_all_of_it_is_told() {
    let mut world = World::seeded(70);
    let (alice, shop) = world.paired("alice", "shop");
    world.set(alice, "contact/me/city", "Paris");
    for _ in 0..40 {
        world.grant(alice, shop, ["contact/me/city"]);
    }

    world.settle();
    assert_eq!(rows(&world, shop, Table::Cells), 40);
    assert_eq!(world.revoke_fields(alice, shop, &[]).revoked.len(), 40);
    world.settle();
    assert_eq!(rows(&world, shop, Table::Cells), 0);
}

#[test]
fn what_was_on_its_way_beside_a_field_that_is_taken_back_arrives_in_the_same_session() {
    let mut world = World::seeded(71);
    let (alice, shop) = world.paired("alice", "shop");
    let paths = ["contact/me/city", "contact/me/street"];
    for path in paths {
        world.set(alice, path, "old");
    }

    world.settle();
    // The shop has heard of neither when both are done.
    let command = world.grant_command(alice, shop, &paths, &GrantOptions::default());
    world.submit(alice, command);
    world.revoke_fields(alice, shop, &paths[1..]);
    world.settle();
    assert_eq!(world.text(shop, alice, paths[0]), "old");
}

#[test]
fn a_key_that_was_withdrawn_on_its_way_serves_nothing_that_comes_later() {
    let mut world = World::seeded(72);
    let (alice, shop) = world.paired("alice", "shop");
    let paths = ["contact/me/city", "contact/me/street"];
    for path in paths {
        world.set(alice, path, "old");
    }

    world.grant(alice, shop, paths);
    world.settle();
    world.remove(alice, paths[0]);
    world.settle();

    // The next city comes with a key of its own. The shop has heard of neither when the street is
    // taken back.
    world.submit(alice, set(paths[0], "new"));
    world.revoke_fields(alice, shop, &paths[1..]);
    world.settle();
    assert_eq!(world.text(shop, alice, paths[0]), "new");
}

#[test]
fn a_revocation_is_called_delivered_when_it_is_and_not_with_what_was_said_before() {
    let mut world = World::seeded(73);
    let (alice, shop) = world.paired("alice", "shop");
    world.set(alice, "contact/me/city", "Paris");
    let grant = world.grant(alice, shop, ["contact/me/city"]);
    world.settle();
    world.wiretap = Some(Vec::new());
    world.submit(alice, set("contact/me/city", "Lyon"));
    while world.wiretap.as_ref().is_some_and(Vec::is_empty) {
        assert!(world.step());
    }

    // Lyon is on the line.
    let waits = world.submit(alice, command::RevokeGrant { grant });
    let (_, told) = loop {
        match world.result_of(waits) {
            CommandResult::Answer(Ok(answer)) => break answer,
            CommandResult::Nothing => assert!(world.step()),
            other => panic!("{other:?}"),
        }
    };
    assert_eq!(told[0].state, Delivery::Delivered);
    assert!(
        world.stored_grants(shop, Direction::Held)[0]
            .ended
            .is_some()
    );
}

#[test]
fn what_ended_in_its_time_is_called_purged_once_all_of_it_was_dropped() {
    let mut world = World::seeded(74);
    let (alice, shop) = world.paired("alice", "shop");
    let paths = ["contact/me/city", "contact/me/street"];
    for path in paths {
        world.set(alice, path, "lent");
    }

    let terms = GrantOptions {
        until: Some(Duration::from_secs(60)),
        ..GrantOptions::default()
    };
    let named = world.grant_on(alice, shop, paths, terms);
    world.settle();
    let grant = world.stored_grants(alice, Direction::Given)[0].id;
    world.stop(shop);
    world.run_for(Duration::from_secs(61));
    let mut evil = MaliciousPeer::take_over(&mut world, shop, alice);

    for (selectors, purge) in [
        (vec![0], PurgeState::Awaited),
        (vec![1], PurgeState::Confirmed),
    ] {
        let said = evil.append_and_send(
            &mut world,
            &Body::Purged(Purged::Selectors { grant, selectors }),
            None,
        );
        assert!(matches!(said, Reaction::Answer(_)), "{said:?}");
        assert_eq!(world.grant_of(alice, &named).purge, purge);
    }
}

#[test]
fn however_many_grants_end_at_once_the_keys_of_all_are_destroyed() {
    let mut world = World::seeded(75);
    let (alice, shop) = world.paired("alice", "shop");
    world.set(alice, "contact/me/city", "Paris");
    for _ in 0..70 {
        let terms = GrantOptions {
            until: Some(Duration::from_secs(3_600)),
            ..GrantOptions::default()
        };
        world.grant_on(alice, shop, ["contact/me/city"], terms);
    }
    assert_eq!(rows(&world, alice, Table::FieldKeys), 70);

    world.set_clock_ahead(alice, 86_400_000);
    world.run_for(Duration::from_secs(120));
    assert_eq!(rows(&world, alice, Table::FieldKeys), 0);
}

#[test]
fn a_purge_gives_a_new_key_also_to_what_is_kept_of_the_owners_log() {
    let mut world = World::seeded(76);
    let (alice, shop) = world.paired("alice", "shop");
    world.set(alice, "contact/me/city", "Paris");
    let grant = world.grant(alice, shop, ["contact/me/city"]);
    world.settle();
    let with = world
        .relationship_with(shop, alice)
        .expect("they are paired");

    // Old bytes hold earlier chain values, which open what was sent under them.
    let generation = |world: &World| {
        world.nodes[shop.0]
            .vault()
            .bucket(with.as_bytes()[0])
            .generation()
    };
    let before = generation(&world);
    world.revoke(alice, &grant);
    world.settle();
    assert!(generation(&world) > before);
}
