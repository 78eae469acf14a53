//! A customer's side of a company with several shards, as an earlier version runs them: she gets in
//! by any that serves, and finds her own again.

use std::time::Duration;

use allod_protocol::{
    model::refusal::{Code, Refusal},
    peer::domain::{CheckResult, ListedAddresses, ManageDomain},
    step::{
        command,
        command::{CodeAddresses, PeerState},
    },
};
use allod_sim::{World, network::NodeId, scanning::tap};

use super::address_discovery::serves_file;

const CITY: &str = "contact/me/city";

fn seconds(count: u64) -> Duration {
    Duration::from_secs(count)
}

/// Shards with one domain and one code, which names them all. Of those that a dial names, the first
/// that runs answers.
fn company<const N: usize>(seed: u64) -> (World, [NodeId; N], String) {
    let mut world = World::seeded(seed);
    let shards: [NodeId; N] =
        std::array::from_fn(|number| world.company(&format!("shard{number}")));
    let at = CodeAddresses::Front(
        shards
            .iter()
            .map(|shard| world.nodes[shard.0].addresses().remove(1))
            .take(8)
            .collect(),
    );

    let code = world.run_ok(shards[0], command::AddCode { ask: None, at });
    world.run_ok(shards[0], ManageDomain::Prove("shop.example".to_owned()));
    for &shard in &shards[1..] {
        world.stop(shard);
        world.nodes[shard.0].disk = world.nodes[shards[0].0].disk.clone();
        world.start(shard);
    }

    world.settle();
    (world, shards, code.text)
}

fn file(world: &World, shards: &[NodeId]) -> ListedAddresses {
    let shards = Vec::from_iter(shards.iter().map(|shard| world.nodes[shard.0].addresses()));
    ListedAddresses {
        addresses: shards.concat(),
        shards,
        ..ListedAddresses::default()
    }
}

/// A customer of one shard who has lent her city, and that loan.
fn customer(world: &mut World, shard: NodeId) -> (NodeId, String) {
    let alice = world.person_behind_nat("alice");
    world.pair(shard, alice);
    world.set(alice, CITY, "Paris");
    let grant = world.grant(alice, shard, [CITY]);
    world.settle();
    (alice, grant)
}

/// Lets time pass, and returns how many requests she sent to others than her shard. None of them
/// may trouble her.
fn strays(world: &mut World, alice: NodeId, own: NodeId, span_s: u64) -> usize {
    world.wiretap = Some(Vec::new());
    for _ in 0..span_s {
        world.run_for(seconds(1));
        let seen = world.peer(alice, own);
        assert_eq!(seen.state, PeerState::Paired);
        assert!(
            seen.last_problem
                .is_none_or(|(why, _)| why == "peer-unreachable"),
            "{:?}",
            seen.last_problem
        );
    }

    world
        .wiretap
        .take()
        .unwrap()
        .iter()
        .filter(|frame| frame.from == alice && frame.to != own)
        .count()
}

#[test]
fn a_scanner_passes_shards_that_are_down_mute_or_busy_and_then_calls_only_the_one_that_took_her() {
    for seed in 33_000..33_004 {
        let (mut world, [down, mute, busy, serving], code) = company(seed);
        world.stop(down);
        world.nodes[mute.0].is_mute = true;
        world.set_low_on_space(busy, true);
        let alice = world.person_behind_nat("alice");
        world.connect_by_code(alice, &code);
        world.settle();
        assert_eq!(
            world.peer(alice, serving).addresses,
            world.nodes[serving.0].addresses()
        );
        world.start(down);
        world.stop(serving);
        assert_eq!(strays(&mut world, alice, serving, 120), 0);

        let bob = world.person_behind_nat("bob");
        world.stop(down);
        assert_eq!(
            world.scan(bob, &code).err(),
            Some(Refusal::CounterBusy {}),
            "the code is good"
        );
    }
}

#[test]
fn a_card_that_came_through_a_front_leads_to_the_shard_that_issued_it() {
    let (mut world, [other, serving], _) = company(33_010);
    let front = vec!["/dns/shop.example/tcp/4001".to_owned()];
    let at = CodeAddresses::Front(front.clone());
    let code = world.run_ok(serving, command::AddCode { ask: None, at });
    world.nodes[serving.0].took_over = front.clone();
    let alice = world.person_behind_nat("alice");
    let seen = world.scan(alice, &code.text).unwrap();

    world.nodes[serving.0].took_over.clear();
    world.nodes[other.0].took_over = front;
    world.run_ok(alice, tap(&seen));
    world.settle();
    assert_eq!(world.peer(serving, alice).state, PeerState::Paired);
}

#[test]
fn she_leaves_the_other_shards_alone_while_hers_is_down_and_her_revocation_follows_it_when_all_move()
 {
    let (mut world, shards, _) = company::<12>(33_020);
    let own = shards[11];
    let (alice, grant) = customer(&mut world, own);
    let listed = file(&world, &shards);
    assert!(serves_file(&mut world, alice, CheckResult::Named, listed));
    world.stop(own);
    assert_eq!(strays(&mut world, alice, own, 600), 0);
    world.start(own);

    shards
        .iter()
        .for_each(|shard| world.change_addresses(*shard));
    world.revoke(alice, &grant);
    world.run_for(seconds(60));
    let listed = file(&world, &shards);
    assert!(serves_file(&mut world, alice, CheckResult::Named, listed));
    assert_eq!(strays(&mut world, alice, own, 3), 0);
    assert_eq!(world.refused(own, alice, CITY), Code::Revoked);
}

#[test]
fn a_shard_that_moved_before_the_file_listed_it_is_searched_among_the_others() {
    for is_address_reused in [false, true] {
        let (mut world, shards, _) = company::<5>(33_030);
        let own = shards[4];
        let (alice, grant) = customer(&mut world, own);
        assert!(serves_file(
            &mut world,
            alice,
            CheckResult::Named,
            ListedAddresses::default()
        ));

        let old = world.nodes[own.0].addresses();
        world.change_addresses(own);
        world.revoke(alice, &grant);
        world.run_for(seconds(60));
        let mut listed = file(&world, &shards);
        if is_address_reused {
            // So the file makes her take the wrong shard for hers.
            world.nodes[shards[1].0].took_over = old.clone();
            listed.shards[1] = old;
        }
        assert!(serves_file(&mut world, alice, CheckResult::Named, listed));
        assert_ne!(strays(&mut world, alice, own, 1_500), 0);
        assert_eq!(
            world.refused(own, alice, CITY),
            Code::Revoked,
            "reused: {is_address_reused}"
        );
        assert!(world.peer(alice, own).doubts.is_empty());
        assert!(
            shards[..4]
                .iter()
                .all(|other| world.known_peers(*other).is_empty())
        );
        world.verify(alice);
    }
}

#[test]
fn of_two_announced_addresses_she_finds_the_one_that_serves_within_seconds() {
    for is_taken_by_another_shard in [false, true] {
        let (mut world, [other, own], _) = company(33_040);
        let (alice, _) = customer(&mut world, own);
        let addresses = [other, own]
            .map(|node| world.nodes[node.0].addresses())
            .concat();
        world.announce(own, addresses);
        world.run_for(seconds(20));
        world.stop(alice);
        if !is_taken_by_another_shard {
            world.stop(other);
        }

        world.start(alice);
        world.run_for(seconds(10));
        assert!(
            world.peer(alice, own).online,
            "taken: {is_taken_by_another_shard}"
        );
    }
}

#[test]
fn a_code_that_names_all_shards_leads_her_to_her_own() {
    let (mut world, [_, _, own], text) = company(33_050);
    let alice = world.person_behind_nat("alice");
    world.change_addresses(own);
    world.pair(own, alice);
    world.change_addresses(own);
    world.nodes[own.0].moved = 0;
    let peer = world.name(own).to_owned();
    let (_, found) = world.run_ok(alice, command::Moved { text, peer });
    assert_eq!(found, world.nodes[own.0].addresses()[1..]);
}

#[test]
fn other_shards_that_do_not_know_her_cause_no_notice_while_her_own_is_down() {
    let (mut world, shards, _) = company::<3>(33_060);
    let (alice, _) = customer(&mut world, shards[2]);
    assert!(serves_file(
        &mut world,
        alice,
        CheckResult::Named,
        ListedAddresses::default()
    ));

    world.stop(shards[2]);
    world.run_for(seconds(120));
    // The file lacks her shard, so she looks for it among the others.
    let listed = file(&world, &shards[..2]);
    assert!(serves_file(&mut world, alice, CheckResult::Named, listed));
    assert!(strays(&mut world, alice, shards[2], 3_600) >= 4);
}
