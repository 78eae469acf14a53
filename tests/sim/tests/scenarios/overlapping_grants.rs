//! Tests that a company sees one current address, however many loans have parts of it, and that
//! a person learns of the older loans that outlast a new one.

use std::time::Duration;

use allod_protocol::{
    model::path::{FieldPath, Path},
    operations::older_grants::ListOlderGrants,
    peer::relationship::Relationship,
    step::command::{Ending, Get, Mode, ReadPeople, Usage},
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

#[test]
fn an_older_loan_is_named_only_if_it_shares_a_field_and_outlasts_the_new_one() {
    const DAY: Duration = Duration::from_secs(86_400);
    let mut world = World::seeded(94_201);
    let (alice, shop) = world.paired("alice", "shop");
    world.set(alice, CITY, "Lyon");
    let for_a_week = GrantOptions {
        until: Some(DAY * 7),
        ..GrantOptions::default()
    };
    let older = world.grant_on(alice, shop, [CITY], for_a_week);

    let now = world.wall_clock(alice);
    let longer = ListOlderGrants {
        peer: "shop".to_owned(),
        selectors: vec![CITY.parse().unwrap()],
        purpose: Some(world.grant_of(alice, &older).purpose),
        until: Some(now.after(DAY * 8)),
        mode: Mode::Follow,
        address: None,
    };
    let count = |world: &mut World, change: &dyn Fn(&mut ListOlderGrants)| {
        let mut new = longer.clone();
        change(&mut new);
        world.run_ok(alice, new).len()
    };
    let shorten = |new: &mut ListOlderGrants| new.until = Some(now.after(DAY));
    let to_office = |new: &mut ListOlderGrants| new.address = "address/office".parse().ok();

    assert_eq!(count(&mut world, &|_| {}), 0);
    assert_eq!(count(&mut world, &|new| new.until = None), 0);
    assert_eq!(count(&mut world, &shorten), 1);
    assert_eq!(count(&mut world, &|new| new.mode = Mode::Once), 1);
    assert_eq!(count(&mut world, &to_office), 1);

    let for_other_purpose = |new: &mut ListOlderGrants| {
        to_office(new);
        new.purpose = None;
    };
    assert_eq!(count(&mut world, &for_other_purpose), 0);
    let of_other_field = |new: &mut ListOlderGrants| {
        shorten(new);
        new.selectors = vec![STREET.parse().unwrap()];
    };
    assert_eq!(count(&mut world, &of_other_field), 0);

    world.revoke(alice, &older);
    assert_eq!(count(&mut world, &shorten), 0);
}

#[test]
fn an_older_loan_ends_with_the_new_one_or_not_at_all() {
    let mut world = World::seeded(94_202);
    let (alice, shop) = world.paired("alice", "shop");
    world.set(alice, CITY, "Lyon");
    let older = world.grant(alice, shop, [CITY]);
    let ending = |world: &World, path: &str| {
        let new = world.grant_command(alice, shop, &[path], &ONCE);
        Ending(vec![older.clone()], new)
    };

    let refused = ending(&world, STREET);
    assert!(world.try_run(alice, refused).is_err(), "she has no street");
    assert_eq!(seen(&mut world, shop), [("Lyon".to_owned(), false)]);

    // The second time, the older loan is over already.
    for _ in 0..2 {
        let command = ending(&world, CITY);
        world.run_ok(alice, command);
        world.set(alice, CITY, "Lyon");
        assert_eq!(seen(&mut world, shop), [("Lyon".to_owned(), true)]);
    }
}
