//! Tests that both copies of a home are warned when it runs twice.

use std::time::Duration;

use allod_protocol::{
    model::refusal::Refusal,
    step::command::{DeliveryObstacle, NodeKind},
};
use allod_sim::{
    World,
    network::NodeId,
    node::Reach,
    scenario::{GrantOptions, set},
};

const CITY: &str = "contact/me/city";

/// Alice, a copy of her home that does not run yet, and the shop.
fn copied(seed: u64) -> (World, NodeId, NodeId, NodeId) {
    let mut world = World::seeded(seed);
    let alice = world.person_behind_nat("alice");
    let shop = world.company("shop");
    world.pair(shop, alice);
    world.set(alice, CITY, "Paris");
    world.grant(alice, shop, [CITY]);
    world.settle();
    let copy = world.node("copy", NodeKind::Person, Reach::Nobody);
    world.stop(copy);
    world.nodes[copy.0].disk = world.nodes[alice.0].disk.clone();
    world.nodes[copy.0].name = "alice".to_owned();
    (world, alice, copy, shop)
}

fn hindrance(world: &mut World, node: NodeId, city: &str) -> Option<DeliveryObstacle> {
    let (_, told) = world.run_with_delivery(node, set(CITY, city)).unwrap();
    told[0].obstacle
}

fn doubts(world: &mut World, node: NodeId, shop: NodeId) -> Vec<&'static str> {
    world
        .peer(node, shop)
        .doubts
        .iter()
        .map(|doubt| doubt.id)
        .collect()
}

#[test]
fn once_the_two_have_different_histories_neither_says_that_the_company_has_its_changes() {
    let (mut world, alice, copy, shop) = copied(2_821);
    world.cut(copy, shop);
    world.start(copy);
    world.grant(copy, shop, [CITY]);
    world.set(alice, CITY, "Lyon");
    world.heal();
    world.run_for(Duration::from_secs(30));
    assert_eq!(
        hindrance(&mut world, copy, "Nice"),
        Some(DeliveryObstacle::OlderCopy)
    );
    assert_eq!(
        hindrance(&mut world, alice, "Metz"),
        Some(DeliveryObstacle::Contested)
    );
    assert_eq!(doubts(&mut world, alice, shop), ["doubt-we-are-contested"]);

    let lending = world.grant_command(alice, shop, &[CITY], &GrantOptions::default());
    assert!(matches!(
        world.try_run(alice, lending),
        Err(Refusal::Contested { .. })
    ));
    assert_eq!(world.peek(shop, alice, CITY), None);
}

#[test]
fn two_that_run_side_by_side_are_both_told_at_the_first_change() {
    for copy_writes in [false, true] {
        let (mut world, alice, copy, shop) = copied(2_822);
        world.start(copy);
        world.settle();
        let (writer, other) = if copy_writes {
            (copy, alice)
        } else {
            (alice, copy)
        };
        assert_eq!(hindrance(&mut world, writer, "Lyon"), None);

        world.settle();
        assert_eq!(doubts(&mut world, writer, shop), ["doubt-we-have-a-rival"]);
        assert!(world.peer(other, shop).knows_newer);
    }
}

#[test]
fn the_newer_one_is_told_of_an_older_one_that_ran_while_it_was_off() {
    let (mut world, alice, copy, shop) = copied(2_823);
    world.set(alice, CITY, "Lyon");
    world.stop(alice);
    for node in [copy, shop] {
        world.start(node);
        world.settle();
        world.stop(node);
    }

    world.start(shop);
    world.start(alice);
    world.settle();
    assert_eq!(doubts(&mut world, alice, shop), ["doubt-we-have-a-rival"]);
    assert_eq!(
        hindrance(&mut world, alice, "Metz"),
        None,
        "the one that is right goes on"
    );
}

#[test]
fn an_older_copy_says_that_the_company_may_read_what_the_newer_one_lent() {
    let (mut world, alice, copy, shop) = copied(2_824);
    world.set(alice, "contact/me/phone", "0612");
    world.grant(alice, shop, ["contact/me/phone"]);
    world.settle();
    world.stop(alice);
    world.start(copy);
    world.settle();
    assert_eq!(doubts(&mut world, copy, shop), ["doubt-we-are-older"]);
}
