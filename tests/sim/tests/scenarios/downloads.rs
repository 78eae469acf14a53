//! Tests that a download is told to its lender at once, and becomes due when the loan ends.

use std::time::Duration;

use allod_protocol::{
    back_office::downloads::{BeginDownload, DownloadId, ForgetDownload, ListDownloads},
    exchanges::breach::NotifyBreach,
    model::id::RelationshipId,
    step::{
        command::{Direction, ReadPeople, Usage},
        table::Table,
    },
};
use allod_sim::{World, connector::Connector, network::NodeId, scenario::GrantOptions};

const CITY: &str = "contact/me/city";
const ID: DownloadId = DownloadId::from_bytes([7; 16]);

fn download(world: &mut World, shop: NodeId) -> RelationshipId {
    let grant = world.stored_grants(shop, Direction::Held).remove(0);
    let person = grant.relationship;
    world.run_ok(
        shop,
        BeginDownload {
            id: ID,
            file: "round.csv".to_owned(),
            purpose: Some(grant.purpose),
        },
    );

    world.run_ok(
        shop,
        ReadPeople {
            people: vec![person],
            purposes: None,
            usage: Usage::Downloaded(ID),
        },
    );
    person
}

/// Lets a day pass, and returns who is affected by a leak that begins then.
fn affected_a_day_later(world: &mut World, shop: NodeId) -> Vec<String> {
    world.run_for(Duration::from_secs(86_400));
    let leak = NotifyBreach {
        selectors: vec![CITY.parse().unwrap()],
        since: Some(world.wall_clock(shop)),
        text: "A laptop was stolen.".to_owned(),
        dry_run: true,
        after: None,
    };
    world.run_ok(shop, leak).0
}

#[test]
fn a_leak_affects_a_former_lender_until_the_file_with_her_values_is_deleted() {
    let mut world = World::seeded(303);
    let (alice, shop) = world.paired("alice", "shop");
    world.set(alice, CITY, "Paris");
    let grant = world.grant(alice, shop, [CITY]);
    world.settle();
    download(&mut world, shop);
    world.revoke(alice, &grant);
    assert_eq!(affected_a_day_later(&mut world, shop), ["alice"]);

    assert!(world.run_ok(shop, ForgetDownload(ID.short())));
    assert!(affected_a_day_later(&mut world, shop).is_empty());
}

#[test]
fn a_leak_affects_a_former_lender_until_each_system_has_dropped_her_values() {
    let mut world = World::seeded(304);
    let (alice, shop) = world.paired("alice", "shop");
    let mut crm = Connector::register(&mut world, shop, "crm");
    world.set(alice, CITY, "Paris");
    let grant = world.grant(alice, shop, [CITY]);
    world.settle();
    crm.follow(&mut world);
    world.revoke(alice, &grant);
    assert_eq!(affected_a_day_later(&mut world, shop), ["alice"]);

    crm.follow(&mut world);
    assert!(affected_a_day_later(&mut world, shop).is_empty());
}

#[test]
fn a_download_is_told_even_while_other_reports_are_held_back() {
    let mut world = World::seeded(301);
    let (alice, shop) = world.paired("alice", "shop");
    world.set(alice, CITY, "Paris");
    let grant = world.grant(alice, shop, [CITY]);
    for _ in 0..8 {
        world.run_for(Duration::from_secs(5));
        world.text(shop, alice, CITY);
    }

    download(&mut world, shop);
    world.run_for(Duration::from_secs(5));
    assert_eq!(
        world
            .reported_uses(alice, shop)
            .iter()
            .filter(|line| line.downloaded)
            .count(),
        1
    );
    assert!(world.revoke(alice, &grant).downloaded);
}

#[test]
fn a_download_is_due_at_the_end_of_the_loan_though_its_lender_is_away() {
    let mut world = World::seeded(302);
    let (alice, shop) = world.paired("alice", "shop");
    world.set(alice, CITY, "Paris");
    world.grant_on(
        alice,
        shop,
        [CITY],
        GrantOptions {
            until: Some(Duration::from_secs(3_600)),
            ..GrantOptions::default()
        },
    );
    world.run_for(Duration::from_secs(5));
    world.stop(alice);
    let person = download(&mut world, shop);
    assert_eq!(world.run_ok(shop, ListDownloads)[0].due_for, []);

    world.run_for(Duration::from_secs(3_600));
    assert_eq!(world.run_ok(shop, ListDownloads)[0].due_for, [person]);
    assert!(world.run_ok(shop, ForgetDownload(ID.short())));
    assert_eq!(
        [Table::Downloads, Table::Downloaded].map(|table| world.rows(shop, table)),
        [0, 0]
    );
}
