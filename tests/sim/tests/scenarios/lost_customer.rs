//! A customer who joined after her company's backup gets no answer. Nothing follows from that until
//! she disconnects.

use std::time::Duration;

use allod_protocol::{
    model::{codec::Coded, id::RouteId, refusal::Refusal},
    peer::{platform::Platform, relationship::Relationship},
    step::{
        command,
        command::{GrantState, PeerState, PurgeState},
        effect::Channel,
    },
    wire::session::{SessionAnswer, SessionId, SessionRequest},
};
use allod_sim::{World, disk::SimDisk, network::NodeId, scanning::tap};

use super::restore::{backup, lent};

const CITY: &str = "contact/me/city";
const MINUTE: Duration = Duration::from_secs(60);

struct Late {
    world: World,
    alice: NodeId,
    shop: NodeId,

    grant: String,
    /// The shop's disk from before she came.
    before: SimDisk,
}

/// She connects by the shop's code and lends her city. A phone does that through the shop's relay.
fn joins_after_the_backup(seed: u64, platform: Platform) -> Late {
    let mut world = World::seeded(seed);
    let shop = world.company("shop");
    let alice = world.person_behind_nat("alice");
    if platform == Platform::Phone {
        world.add_relay(shop, "one");
        world.stop(alice);
        world.nodes[alice.0].platform = platform;
        world.start(alice);
    }

    let code = world
        .run_ok(
            shop,
            command::AddCode {
                ask: None,
                at: command::CodeAddresses::Here,
            },
        )
        .text;
    world.settle();
    let before = backup(&world, shop);
    connects(&mut world, alice, &code);
    world.set(alice, CITY, "Paris");
    let grant = world.grant(alice, shop, [CITY]);
    world.run_for(MINUTE);
    assert_eq!(world.text(shop, alice, CITY), "Paris");

    Late {
        world,
        alice,
        shop,
        grant,
        before,
    }
}

fn connects(world: &mut World, alice: NodeId, code: &str) {
    world.connect_by_code(alice, code);
    world.run_for(MINUTE);
}

#[test]
fn she_connects_again_only_after_disconnecting_on_a_computer_and_on_a_phone() {
    for platform in [Platform::Computer, Platform::Phone] {
        let Late {
            mut world,
            alice,
            shop,
            before,
            ..
        } = joins_after_the_backup(54_100, platform);
        world.stop_and_restore(shop, before);
        world.run_for(30 * MINUTE);
        let lost = world.peer(alice, shop);
        assert!(!lost.online && lost.last_problem.is_some(), "{lost:?}");

        // The shop's thief answers in just the same way.
        let code = world.run_ok(shop, command::Codes {}).remove(0).text;
        let seen = world.scan(alice, &code).unwrap();
        assert_eq!(
            world.try_run(alice, tap(&seen)).unwrap_err(),
            Refusal::CardKeyUnproven {
                peer: "shop".to_owned()
            }
        );

        world.forget(alice, shop);
        connects(&mut world, alice, &code);
        let name = "shop".to_owned();
        let new = world.run_ok(alice, command::Peer { name: name.into() });
        assert!(new.state == PeerState::Paired && new.online, "{new:?}");
        assert_eq!(
            world.peek(shop, alice, CITY),
            None,
            "no loan moves over by itself"
        );
    }
}

#[test]
fn weeks_of_unknown_answers_end_nothing() {
    let Late {
        mut world,
        alice,
        shop,
        grant,
        ..
    } = joins_after_the_backup(54_101, Platform::Computer);
    world.set(alice, "contact/me/phone", "1");
    let revoked = world.grant(alice, shop, ["contact/me/phone"]);
    world.settle();
    let impostor = world.company("impostor");
    world.stop(shop);
    world.nodes[impostor.0].took_over = world.nodes[shop.0].addresses();
    world.revoke(alice, &revoked);
    world.run_for(Duration::from_secs(15 * 86_400));
    let seen = world.peer(alice, shop);
    assert!(
        seen.undelivered_revocations.is_some() && seen.state == PeerState::Paired,
        "{seen:?}"
    );
    assert_eq!(world.grant_of(alice, &grant).state, GrantState::Active);
    assert_eq!(world.grant_of(alice, &revoked).purge, PurgeState::Awaited);

    world.stop(impostor);
    world.nodes[impostor.0].took_over.clear();
    world.start(shop);
    // Two dials, since the first may use the pairing's keys.
    world.run_for(11 * MINUTE);
    assert_eq!(world.grant_of(alice, &revoked).purge, PurgeState::Confirmed);
    assert_eq!(world.text(shop, alice, CITY), "Paris");
}

#[test]
fn a_company_denies_a_route_that_it_has_like_one_that_it_lacks() {
    let (mut world, _, shop, _) = lent(54_103);
    let known = world.inspect(shop, |tx| {
        Relationship::resolve(tx, "alice")
            .unwrap()
            .hello_keys()
            .my_route
    });
    for route in [known, RouteId::from_bytes([8; 16])] {
        let hello = SessionRequest::Hello {
            route,
            generation: 0,
            session: SessionId([3; 16]),
            noise: vec![5; 48],
        };
        let link = world.link_from_stranger(shop);
        let answer = world.request_from_outside(shop, link, Channel::Session, hello.encode());
        assert_eq!(answer, Some(SessionAnswer::Unknown.encode()));
    }
}
