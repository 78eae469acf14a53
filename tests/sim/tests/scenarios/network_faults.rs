//! Tests of partitions, lossy links, changed addresses, hints, and exact replay from a seed.

use std::time::Duration;

use allod_protocol::{model::refusal::Code, step::command::EventKind};
use allod_sim::{World, network::LinkQuality};

#[test]
fn a_seed_replays_byte_for_byte() {
    let run = |seed| {
        let mut world = World::seeded(seed);
        world.network.lines = LinkQuality {
            lost: 0,
            broken: 0,
            ..LinkQuality::ROUGH
        };
        let (alice, shop) = world.paired("alice", "shop");
        world.set(alice, "contact/me/city", "Paris");
        world.grant(alice, shop, ["contact/me/city"]);
        world.settle();
        world.crash(shop);
        world.start(shop);
        world.run_for(Duration::from_secs(100));
        (
            world.trace.digest(),
            world.steps,
            world.nodes[shop.0].disk.rows().clone(),
        )
    };
    assert_eq!(run(100), run(100));
    assert_ne!(run(100).0, run(101).0);
}

#[test]
fn everything_arrives_over_rough_lines() {
    for seed in 0..8 {
        let mut world = World::seeded(1_000 + seed);
        let (alice, shop) = world.paired("alice", "shop");
        world.network.lines = LinkQuality::ROUGH;
        for number in 0..30 {
            world.set(alice, &format!("contact/me/f{number}"), "old");
            let field = format!("contact/me/f{number}");
            world.grant_with_view(alice, shop, &[&field], Default::default());
            world.set(alice, &field, &format!("new {number}"));
        }

        let gone = world.grants(alice, allod_protocol::step::command::Direction::Given)[0].clone();
        world.revoke(alice, &gone.grant);
        world.run_for(Duration::from_secs(1_200));
        world.network.lines = LinkQuality::CALM;
        world.run_for(Duration::from_secs(400));
        for number in 0..30 {
            let path = format!("contact/me/f{number}");
            if gone.selectors[0].to_string() == path {
                assert_eq!(world.refused(shop, alice, &path), Code::Revoked);
            } else {
                assert_eq!(
                    world.text(shop, alice, &path),
                    format!("new {number}"),
                    "seed {seed}"
                );
            }
        }

        world.verify(alice);
        world.verify(shop);
    }
}

#[test]
fn a_cut_line_heals_and_all_that_fell_due_arrives_as_one() {
    let mut world = World::seeded(102);
    let (alice, shop) = world.paired("alice", "shop");
    world.set(alice, "contact/me/city", "Paris");
    world.grant(alice, shop, ["contact/me/city"]);
    world.settle();
    world.cut(alice, shop);
    world.run_for(Duration::from_secs(120));
    let queued = world.peer(alice, shop).queued;
    for number in 0..50 {
        world.set(alice, "contact/me/city", &format!("city {number}"));
    }
    assert_eq!(
        world.peer(alice, shop).queued,
        queued,
        "what is due costs no entry while the peer is away"
    );
    assert_eq!(world.text(shop, alice, "contact/me/city"), "Paris");

    world.heal();
    world.run_for(Duration::from_secs(400));
    assert_eq!(world.text(shop, alice, "contact/me/city"), "city 49");
    assert_eq!(
        world.known_to(shop, "contact/me/city"),
        ["Paris", "city 49"]
    );
}

#[test]
fn who_lost_power_is_back_before_its_peer_knows_that_it_was_gone() {
    let mut world = World::seeded(107);
    let (alice, shop) = world.paired("alice", "shop");
    world.set(alice, "contact/me/city", "Paris");
    world.grant(alice, shop, ["contact/me/city"]);
    world.settle();
    world.network.lines = LinkQuality {
        silent: 1_000_000,
        ..LinkQuality::CALM
    };
    let since = world.happened.len();
    world.crash(alice);
    world.start(alice);

    // The shop has two lines to her, and finds out within two minutes that nobody is at the end of
    // one.
    for (number, wait) in [3, 200].into_iter().enumerate() {
        world.run_for(Duration::from_secs(wait));
        let city = format!("city {number}");
        world.set(alice, "contact/me/city", &city);
        world.run_for(Duration::from_secs(3));
        assert_eq!(world.text(shop, alice, "contact/me/city"), city);
    }

    let offline = world.happened[since..]
        .iter()
        .any(|(who, what)| *who == shop && what.event == EventKind::PeerOffline);
    assert!(
        !offline,
        "she was there all the time, as far as the shop could see"
    );
}

#[test]
fn a_peer_that_was_away_for_a_year_gets_the_newest() {
    let mut world = World::seeded(103);
    let (alice, shop) = world.paired("alice", "shop");
    world.set(alice, "contact/me/city", "Paris");
    world.set(alice, "contact/me/street", "3 rue des Lilas");
    world.grant(alice, shop, ["contact/me/city"]);
    let other = world.grant(alice, shop, ["contact/me/street"]);
    world.settle();
    world.stop(shop);
    for month in 0..12 {
        world.run_for(Duration::from_secs(30 * 86_400));
        world.set(alice, "contact/me/city", &format!("month {month}"));
    }

    world.revoke(alice, &other);
    world.start(shop);
    world.run_for(Duration::from_secs(700));
    assert_eq!(world.text(shop, alice, "contact/me/city"), "month 11");
    assert_eq!(
        world.refused(shop, alice, "contact/me/street"),
        Code::Revoked
    );
}

#[test]
fn a_company_that_moves_is_found_again_through_its_profile() {
    let mut world = World::seeded(104);
    let (alice, shop) = world.paired("alice", "shop");
    let bank = world.company("bank");
    world.pair(alice, bank);
    world.set(alice, "contact/me/city", "Paris");
    world.grant(alice, shop, ["contact/me/city"]);
    world.settle();

    // The company dials Alice, who has not moved, tells her its new address, and she finds it
    // there.
    world.change_addresses(shop);
    world.run_for(Duration::from_secs(400));
    world.set(alice, "contact/me/city", "Lyon");
    world.run_for(Duration::from_secs(400));
    assert_eq!(world.text(shop, alice, "contact/me/city"), "Lyon");
    let new = world.nodes[shop.0].addresses();
    assert_eq!(world.peer(alice, shop).addresses, new);
}

#[test]
fn a_change_reaches_a_company_by_a_hint_over_a_third_node() {
    let mut world = World::seeded(105);
    let (alice, shop) = world.paired("alice", "shop");
    let bank = world.company("bank");
    world.pair(alice, bank);
    world.set(alice, "contact/me/city", "Paris");
    world.grant(alice, shop, ["contact/me/city"]);
    world.settle();
    let relay = world.person("relay");
    world.pair(relay, bank);
    world.pair(relay, shop);
    world.settle();

    // Alice and the shop lose each other, and have no reason to dial for a while.
    world.cut(alice, shop);
    world.run_for(Duration::from_secs(900));
    world.set(alice, "contact/me/city", "Lyon");
    world.run_for(Duration::from_secs(70));
    world.heal();
    world.set(alice, "contact/me/city", "Nice");
    world.run_for(Duration::from_secs(10));
    assert_eq!(world.text(shop, alice, "contact/me/city"), "Nice");
}

#[test]
fn what_a_dead_connection_carried_is_resent_over_the_one_that_remains() {
    let (mut world, alice, shop, grant) = super::restore::lent(190);
    let [_, newest] = [(); 2].map(|()| {
        let mut peer = allod_sim::malicious_peer::MaliciousPeer::take_over(&mut world, shop, alice);
        let level = peer.message(&world, Vec::new());
        peer.send_sync(&mut world, &level);
        peer.link()
    });
    world.revoke(alice, &grant);
    world.wiretap = Some(Vec::new());
    world.break_link(newest);
    world.run_for(Duration::from_secs(5));
    assert!(
        world
            .wiretap
            .iter()
            .flatten()
            .any(|frame| frame.from == alice && !frame.is_answer)
    );
}
