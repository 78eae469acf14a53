//! Tests that a company sees one current address, however many loans have parts of it.

use allod_protocol::{
    model::path::{FieldPath, Path},
    peer::relationship::Relationship,
    step::command::{Get, Mode, ReadPeople, Usage},
};
use allod_sim::{World, network::NodeId, scenario::GrantOptions};

const STREET: &str = "contact/me/street";
const POSTCODE: &str = "contact/me/postcode";
const CITY: &str = "contact/me/city";
const ONCE: GrantOptions = GrantOptions {
    mode: Mode::Once,
    until: None,
    lease: None,
};

/// The values that the shop reads of Alice, and whether their loan has a date.
fn seen(world: &mut World, shop: NodeId) -> Vec<(String, bool)> {
    world.settle();
    let people = vec![world.inspect(shop, |tx| Relationship::resolve(tx, "alice").unwrap().id)];
    let person = world
        .run_ok(
            shop,
            ReadPeople {
                people,
                purposes: None,
                usage: Usage::Retained,
            },
        )
        .remove(0);
    let mut seen = Vec::new();
    for loan in person.grants {
        let fields = loan.records.iter().flat_map(|(_, fields)| fields);
        seen.extend(fields.map(|(_, value)| (value.to_string(), loan.as_of.is_some())));
    }

    seen.sort();
    seen
}

#[test]
fn an_address_comes_whole_from_the_loan_that_follows_or_else_from_the_latest() {
    let mut world = World::seeded(48_201);
    let (alice, shop) = world.paired("alice", "shop");
    let moves = |world: &mut World, address: [&str; 3]| {
        for (path, text) in [STREET, POSTCODE, CITY].into_iter().zip(address) {
            world.set(alice, path, text);
        }
    };
    moves(&mut world, ["18 quai Perrache", "69002", "Lyon"]);
    world.grant_on(alice, shop, [STREET, POSTCODE, CITY], ONCE);
    moves(&mut world, ["3 rue des Lilas", "75020", "Paris"]);
    world.grant_on(alice, shop, [STREET, POSTCODE], ONCE);
    assert_eq!(
        seen(&mut world, shop),
        [
            ("3 rue des Lilas".to_owned(), true),
            ("75020".to_owned(), true)
        ]
    );

    let following = world.grant(alice, shop, [STREET]);
    world.grant_on(alice, shop, [POSTCODE, CITY], ONCE);
    moves(&mut world, ["1 place Royale", "44000", "Nantes"]);
    assert_eq!(
        seen(&mut world, shop),
        [("1 place Royale".to_owned(), false)]
    );
    world.revoke(alice, &following);
    assert_eq!(
        seen(&mut world, shop),
        [("75020".to_owned(), true), ("Paris".to_owned(), true)]
    );
}

#[test]
fn loans_that_follow_changes_add_up_to_one_address_with_each_part_once() {
    let mut world = World::seeded(48_202);
    let (alice, shop) = world.paired("alice", "shop");
    for (path, text) in [
        (STREET, "3 rue des Lilas"),
        (POSTCODE, "75020"),
        (CITY, "Paris"),
    ] {
        world.set(alice, path, text);
    }

    world.grant(alice, shop, [STREET, CITY]);
    world.grant(alice, shop, [STREET, POSTCODE]);
    let texts = Vec::from_iter(seen(&mut world, shop).into_iter().map(|(text, _)| text));
    assert_eq!(texts, ["3 rue des Lilas", "75020", "Paris"]);
}

#[test]
fn fields_that_are_named_together_never_mix_two_addresses() {
    let mut world = World::seeded(48_203);
    let (alice, shop) = world.paired("alice", "shop");
    let get = |world: &mut World, paths: &[&str]| {
        world.settle();
        let paths = paths
            .iter()
            .map(|path| Path::Field(path.parse().unwrap()))
            .collect();
        let read = world.try_run(shop, Get::new(paths, Some("alice".to_owned())));
        read.map(|views| views.len())
            .map_err(|refusal| refusal.id())
    };
    world.set(alice, STREET, "18 quai Perrache");
    world.set(alice, CITY, "Lyon");
    world.grant_on(alice, shop, [STREET, CITY], ONCE);
    assert_eq!(get(&mut world, &[STREET, CITY]), Ok(2));

    world.set(alice, STREET, "3 rue des Lilas");
    world.set(alice, CITY, "Paris");
    world.grant(alice, shop, [STREET]);
    assert_eq!(get(&mut world, &[STREET, CITY]), Err("mixed-address"));
    assert_eq!(get(&mut world, &[STREET]), Ok(1));

    let city: FieldPath = CITY.parse().unwrap();
    let beside_record = vec![Path::Record(city.record.clone()), Path::Field(city)];
    let read = world.try_run(shop, Get::new(beside_record, Some("alice".to_owned())));
    assert_eq!(
        read.map(|views| views.len())
            .map_err(|refusal| refusal.id()),
        Err("mixed-address")
    );

    world.grant(alice, shop, [CITY]);
    assert_eq!(get(&mut world, &[STREET, CITY]), Ok(2));
}
