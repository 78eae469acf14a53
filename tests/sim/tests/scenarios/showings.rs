//! Tests that showing a customer's values counts as one use a day, however often a screen asks.

use std::time::Duration;

use allod_protocol::{
    model::time::Timestamp,
    step::command::{Direction, ReadPeople, Usage},
};
use allod_sim::{World, network::NodeId};

const NAME: &str = "contact/me/name";
const CITY: &str = "contact/me/city";

/// Shows the name and perhaps the city on the day with this number. Returns how many values came.
fn show(world: &mut World, shop: NodeId, day: u64, reason: &str, only: &[&str]) -> usize {
    let person = world.stored_grants(shop, Direction::Held)[0].relationship;
    let read = ReadPeople {
        people: vec![person],
        purposes: None,
        usage: Usage::Shown {
            day: Timestamp::from_millis(day * 86_400_000),
            reason: reason.to_owned(),
            only: Some(only.iter().map(|path| path.parse().unwrap()).collect()),
        },
    };
    let view = world.run_ok(shop, read).remove(0);
    let records = view.grants.iter().flat_map(|grant| &grant.records);
    records.map(|(_, fields)| fields.len()).sum()
}

fn uses(world: &mut World, alice: NodeId, shop: NodeId) -> u64 {
    world.run_for(Duration::from_secs(120));
    let reported = world.reported_uses(alice, shop);
    reported.iter().map(|line| line.count).sum()
}

#[test]
fn each_shown_value_counts_once_a_day_also_across_a_restart() {
    let mut world = World::seeded(311);
    let (alice, shop) = world.paired("alice", "shop");
    world.set(alice, NAME, "Alice");
    world.set(alice, CITY, "Paris");
    world.grant(alice, shop, [NAME, CITY]);
    world.run_for(Duration::from_secs(5));

    for _ in 0..3 {
        assert_eq!(show(&mut world, shop, 1, "", &[NAME]), 1);
    }
    assert_eq!(uses(&mut world, alice, shop), 1, "the city was not shown");

    world.stop(shop);
    world.start(shop);
    assert_eq!(show(&mut world, shop, 1, "", &[NAME, CITY]), 2);
    assert_eq!(uses(&mut world, alice, shop), 2, "only the city is new");

    show(&mut world, shop, 1, "parcel 7", &[NAME]);
    assert_eq!(uses(&mut world, alice, shop), 3, "a reason reaches her");

    show(&mut world, shop, 2, "", &[NAME, CITY]);
    assert_eq!(uses(&mut world, alice, shop), 5);
}
