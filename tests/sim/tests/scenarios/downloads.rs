//! Tests that a download is told to its lender at once, and becomes due when the loan ends.

use std::time::Duration;

use allod_protocol::{
    model::id::RelationshipId,
    sharing::downloads::{BeginDownload, DownloadId, ForgetDownload, ListDownloads},
    step::{
        command::{Direction, ReadPeople, Usage},
        table::Table,
    },
};
use allod_sim::{World, network::NodeId, scenario::GrantOptions};

const CITY: &str = "contact/me/city";
const ID: DownloadId = DownloadId::from_bytes([7; 16]);

fn download(world: &mut World, shop: NodeId) -> RelationshipId {
    let person = world.stored_grants(shop, Direction::Held)[0].relationship;
    world.run_ok(
        shop,
        BeginDownload {
            id: ID,
            file: "round.csv".to_owned(),
            purpose: None,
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
