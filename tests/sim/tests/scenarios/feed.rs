//! Tests of a company's feed, and of confirmations that wait for its systems.

use std::time::Duration;

use allod_protocol::{
    back_office::{
        feed::{ActivityKind, ListPeople, ReadFeed, RecentActivity},
        systems::{ConfirmProgress, ListSystems, RemoveSystem},
    },
    model::refusal::Refusal,
    operations::{customer_list::Link, view},
    peer::relationship::Relationship,
    sharing::purges::ListPendingPurges,
    step::{
        command::{Mode, PurgeState, ReadPeople, Usage},
        table::Table,
    },
};
use allod_sim::{World, connector::Connector, network::NodeId, scenario::GrantOptions};

use super::restore::backup;

const CITY: &str = "contact/me/city";
const EMAIL: &str = "contact/me/email";
const A_WHILE: Duration = Duration::from_secs(900);

/// A shop whose system holds Alice's city, which she lends with the returned grant.
fn lent(seed: u64) -> (World, NodeId, Connector, String) {
    let mut world = World::seeded(seed);
    let (alice, shop) = world.paired("alice", "shop");
    let mut crm = Connector::register(&mut world, shop, "crm");
    world.set(alice, CITY, "Paris");
    world.set(alice, EMAIL, "alice@example.org");
    let grant = world.grant(alice, shop, [CITY]);
    world.settle();
    crm.follow(&mut world);
    assert!(holds(&crm, "Paris"));
    (world, alice, crm, grant)
}

fn holds(connector: &Connector, text: &str) -> bool {
    let records = connector
        .copy
        .values()
        .flatten()
        .flat_map(|loan| &loan.records);
    records
        .flat_map(|(_, fields)| fields)
        .any(|(_, value)| value.to_string() == text)
}

fn purge(world: &mut World, alice: NodeId, grant: &str) -> PurgeState {
    world.run_for(A_WHILE);
    world.grant_of(alice, grant).purge
}

#[test]
fn a_purge_is_confirmed_only_when_every_system_has_followed_it() {
    let (mut world, alice, mut crm, grant) = lent(3_001);
    let shop = crm.node;
    let mut post = Connector::register(&mut world, shop, "post");
    world.revoke(alice, &grant);
    assert_eq!(purge(&mut world, alice, &grant), PurgeState::Awaited);
    assert_eq!(
        [Table::Cells, Table::FieldKeys].map(|table| world.rows(shop, table)),
        [0, 0],
        "its own copy is gone"
    );

    crm.confirm(&mut world);
    post.follow(&mut world);
    world.crash(shop);
    world.start(shop);
    assert_eq!(
        purge(&mut world, alice, &grant),
        PurgeState::Awaited,
        "the cursor of crm is from before"
    );
    let behind = Vec::from_iter(
        world
            .run_ok(shop, ListSystems)
            .iter()
            .map(|system| system.behind),
    );
    assert_eq!(
        (behind, world.run_ok(shop, ListPendingPurges).len()),
        (vec![1, 0], 1)
    );

    crm.follow(&mut world);
    assert!(!holds(&crm, "Paris"));
    assert_eq!(purge(&mut world, alice, &grant), PurgeState::Confirmed);
    assert!(world.run_ok(shop, ListPendingPurges).is_empty());
}

#[test]
fn an_exception_delays_that_person_alone_and_removing_the_system_ends_the_wait() {
    let (mut world, alice, mut crm, grant) = lent(3_002);
    let shop = crm.node;
    let bob = world.person("bob");
    world.pair(shop, bob);
    world.set(bob, CITY, "Nice");
    let bobs = world.grant(bob, shop, [CITY]);
    world.revoke(alice, &grant);
    world.revoke(bob, &bobs);
    world.settle();
    crm.read(&mut world, 10);
    let except = Vec::from_iter(world.relationship_with(shop, alice));

    world.run_ok(
        shop,
        ConfirmProgress {
            system: "crm".to_owned(),
            cursor: crm.cursor.unwrap(),
            except,
        },
    );
    assert_eq!(purge(&mut world, bob, &bobs), PurgeState::Confirmed);
    assert_eq!(purge(&mut world, alice, &grant), PurgeState::Awaited);
    world.run_ok(shop, RemoveSystem("crm".to_owned()));
    assert_eq!(purge(&mut world, alice, &grant), PurgeState::Confirmed);
}

#[test]
fn a_removed_value_and_a_closed_relationship_wait_for_the_system_too() {
    let (mut world, alice, mut crm, grant) = lent(3_003);
    let confirmations = |world: &mut World| {
        world.run_for(A_WHILE);
        let (_, entries, _) = world.run_ok(
            alice,
            view::GrantDetail {
                grant: grant.clone(),
            },
        );
        entries
            .iter()
            .filter(|entry| entry.kind == "Purged")
            .count()
    };
    world.remove(alice, CITY);
    assert_eq!(confirmations(&mut world), 0);
    crm.follow(&mut world);
    assert_eq!(
        (confirmations(&mut world), holds(&crm, "Paris")),
        (1, false)
    );

    world.forget(alice, crm.node);
    assert_eq!(confirmations(&mut world), 1);
    crm.follow(&mut world);
    assert_eq!(confirmations(&mut world), 2);
    let deeds = Vec::from_iter(
        world
            .run_ok(crm.node, RecentActivity)
            .iter()
            .map(|activity| activity.kind),
    );
    for deed in [
        ActivityKind::Joined,
        ActivityKind::Lent,
        ActivityKind::Removed,
        ActivityKind::TookBack,
        ActivityKind::Left,
    ] {
        assert!(deeds.contains(&deed), "{deed:?} is not in {deeds:?}");
    }
}

#[test]
fn the_feed_moves_for_a_change_and_not_for_a_read_a_restart_or_the_purge_of_another() {
    let (mut world, alice, mut crm, _) = lent(3_004);
    let shop = crm.node;
    assert_eq!(world.text(shop, alice, CITY), "Paris");
    world.stop(shop);
    world.start(shop);
    world.run_for(A_WHILE);
    assert_eq!(crm.read(&mut world, 10), Some(0));

    let other = world.grant(alice, shop, [EMAIL]);
    world.revoke(alice, &other);
    while world.rows(shop, Table::HeldPurges) == 0 {
        world.step();
    }
    crm.read(&mut world, 10);
    world.run_for(A_WHILE);
    assert_eq!(
        crm.read(&mut world, 10),
        Some(0),
        "resealing her rows changes nothing"
    );

    for city in ["Lyon", "Nice"] {
        world.set(alice, CITY, city);
        world.settle();
    }
    assert_eq!(
        (crm.read(&mut world, 10), holds(&crm, "Nice")),
        (Some(1), true)
    );
    assert_eq!(
        world.run_ok(shop, RecentActivity)[0].kind,
        ActivityKind::Changed
    );
}

#[test]
fn what_was_taken_back_is_not_told_as_lent_again() {
    let (mut world, alice, crm, grant) = lent(3_099);
    world.run_for(A_WHILE);
    world.revoke(alice, &grant);
    world.run_for(A_WHILE);
    world.grant(alice, crm.node, [EMAIL]);
    world.settle();
    let newest = world.run_ok(crm.node, RecentActivity).remove(0);
    assert_eq!(
        (newest.kind, newest.selectors),
        (ActivityKind::Lent, vec![EMAIL.parse().unwrap()])
    );
}

#[test]
fn a_renewed_lease_reaches_the_system_before_its_copy_runs_out() {
    let (mut world, alice, mut crm, _) = lent(3_005);
    let shop = crm.node;
    let hour = Duration::from_secs(3_600);
    world.grant_on(
        alice,
        shop,
        [EMAIL],
        GrantOptions {
            lease: Some(hour),
            ..GrantOptions::default()
        },
    );
    world.settle();
    let mut moves = 0;

    for _ in 0..24 {
        moves += crm.read(&mut world, 10).unwrap();
        world.run_for(hour / 6);
        assert!(
            crm.copy
                .values()
                .flatten()
                .all(|loan| loan.readable_until > Some(world.wall_clock(shop)))
        );
    }
    assert!((8..=13).contains(&moves), "{moves} moves in four leases");
}

#[test]
fn a_lapse_reaches_the_system_which_then_reads_her_address_from_her_other_loan() {
    let mut world = World::seeded(3_020);
    let (alice, shop) = world.paired("alice", "shop");
    let mut crm = Connector::register(&mut world, shop, "crm");
    world.set(alice, CITY, "Paris");
    let once = GrantOptions {
        mode: Mode::Once,
        ..GrantOptions::default()
    };
    world.grant_on(alice, shop, [CITY], once);
    let leased = GrantOptions {
        lease: Some(4 * A_WHILE),
        ..GrantOptions::default()
    };
    world.grant_on(alice, shop, [CITY], leased);
    world.settle();
    world.stop(alice);
    crm.follow(&mut world);

    world.run_for(5 * A_WHILE);
    assert_eq!(crm.read(&mut world, 10), Some(1));
    assert!(holds(&crm, "Paris"));
    crm.check(&mut world);
}

#[test]
fn the_lender_reads_once_that_a_system_keeps_her_values_and_a_plain_read_is_counted() {
    let (mut world, alice, mut crm, grant) = lent(3_006);
    let shop = crm.node;
    let people = Vec::from_iter(crm.copy.keys().copied());
    world.set(alice, CITY, "Lyon");
    world.settle();
    crm.follow(&mut world);
    world.run_for(A_WHILE);
    assert_eq!(
        world.grant_of(alice, &grant).last_use,
        None,
        "keeping is no use"
    );

    let latest = world
        .run_ok(
            alice,
            view::ListLatestEntries {
                peer: None,
                skip: 0,
                limit: 9,
            },
        )
        .items;
    let lines = Vec::from_iter(latest.iter().map(|entry| entry.summary.0));
    assert!(
        lines.contains(&"log-kept") && !lines.contains(&"log-used"),
        "{lines:?}"
    );

    for usage in [
        Usage::NoValues,
        Usage::Counted {
            reason: "parcel".to_owned(),
        },
    ] {
        world.run_ok(
            shop,
            ReadPeople {
                people: people.clone(),
                purposes: None,
                usage,
            },
        );
    }

    let none = world.run_ok(
        shop,
        ReadPeople {
            people,
            purposes: Some(Vec::new()),
            usage: Usage::Retained,
        },
    );
    assert!(none[0].grants.is_empty());

    world.run_for(A_WHILE);
    let used = Vec::from_iter(
        world
            .reported_uses(alice, shop)
            .into_iter()
            .map(|used| (used.kept, used.count)),
    );
    assert_eq!(used, [(true, 0), (false, 1)]);
}

#[test]
fn a_lender_who_was_away_reads_once_that_a_system_keeps_her_values() {
    let (mut world, alice, crm, _) = lent(3_016);
    let shop = crm.node;
    let people = Vec::from_iter(crm.copy.keys().copied());
    world.set(alice, EMAIL, "alice@example.org");
    world.grant_on(alice, shop, [EMAIL], GrantOptions::default());
    world.settle();
    world.crash(alice);
    world.run_for(A_WHILE);
    for _ in 0..2 {
        world.run_ok(
            shop,
            ReadPeople {
                people: people.clone(),
                purposes: None,
                usage: Usage::Retained,
            },
        );
    }

    world.crash(shop);
    world.start(shop);
    world.start(alice);
    world.run_for(A_WHILE);
    world.run_ok(
        shop,
        ReadPeople {
            people,
            purposes: None,
            usage: Usage::Retained,
        },
    );
    world.run_for(A_WHILE);
    let used = world
        .reported_uses(alice, shop)
        .into_iter()
        .filter(|used| used.path == EMAIL);
    assert_eq!(
        Vec::from_iter(used.map(|used| (used.kept, used.count))),
        [(true, 0)]
    );
}

#[test]
fn after_a_restore_an_old_cursor_confirms_nothing_and_begins_again() {
    let (mut world, alice, mut crm, grant) = lent(3_007);
    let shop = crm.node;
    let copy = backup(&world, shop);
    world.stop_and_restore(shop, copy);
    world.revoke(alice, &grant);
    let done = ConfirmProgress {
        system: "crm".to_owned(),
        cursor: crm.cursor.unwrap(),
        except: Vec::new(),
    };
    assert!(matches!(
        world.try_run(shop, done),
        Err(Refusal::OldCursor {})
    ));

    let page = world.run_ok(
        shop,
        ReadFeed {
            after: crm.cursor,
            limit: 10,
        },
    );
    assert_eq!((page.is_restarted, page.people.len()), (true, 1));
    assert_eq!(purge(&mut world, alice, &grant), PurgeState::Awaited);

    world.settle();
    crm.follow(&mut world);
    assert_eq!(
        (purge(&mut world, alice, &grant), holds(&crm, "Paris")),
        (PurgeState::Confirmed, false)
    );
}

#[test]
fn a_person_has_no_feed() {
    let (mut world, alice, ..) = lent(3_008);
    assert!(matches!(
        world.try_run(
            alice,
            ReadFeed {
                after: None,
                limit: 1
            }
        ),
        Err(Refusal::OnlyCompanies {})
    ));
    assert_eq!(
        [Table::Feed, Table::FeedPositions, Table::Activity].map(|table| world.rows(alice, table)),
        [0; 3]
    );
}

#[test]
fn pages_of_people_name_each_customer_once_and_nobody_else() {
    let (mut world, _, crm, _) = lent(3_009);
    for name in ["bob", "eve"] {
        let person = world.person(name);
        world.pair(crm.node, person);
    }

    let mut listed = Vec::new();
    while let Some((person, ..)) = world
        .run_ok(
            crm.node,
            ListPeople {
                customer: None,
                after: listed.last().copied(),
                limit: 1,
            },
        )
        .pop()
    {
        listed.push(person);
    }

    let all = world.inspect(crm.node, |tx| Relationship::load_all(tx).unwrap());
    assert_eq!(listed, Vec::from_iter(all.iter().map(|peer| peer.id)));
}

#[test]
fn a_record_that_is_linked_to_one_customer_leaves_another_who_was_lent_it() {
    let (mut world, alice, crm, _) = lent(3_010);
    let shop = crm.node;
    let bob = world.person("bob");
    world.pair(shop, bob);
    world.set(shop, "order/7/note", "for Alice");
    world.grant(shop, bob, ["order/7/note"]);
    world.settle();
    assert_eq!(world.text(bob, shop, "order/7/note"), "for Alice");

    let customer = world
        .relationship_with(shop, alice)
        .unwrap()
        .to_full_string();
    world.run_ok(
        shop,
        Link {
            record: "order/7".parse().unwrap(),
            customer,
        },
    );
    world.settle();
    assert!(world.read(bob, shop, "order/7/note").is_err());
}
