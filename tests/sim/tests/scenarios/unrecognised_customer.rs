//! A customer who joined after her company's backup is told so, and nothing ends because of it.

use std::time::Duration;

use allod_protocol::{
    exchanges::rights::{Right, SendRequest},
    model::{codec::Coded, id::RouteId, refusal::Refusal},
    peer::{platform::Platform, relationship::Relationship},
    step::{
        command::{
            self, Delivery, DeliveryObstacle, GrantState, PairingStage, PeerState, PurgeState,
            WordsComparison,
        },
        effect::Channel,
    },
    wire::session::{SessionAnswer, SessionId, SessionRequest},
};
use allod_sim::{World, disk::SimDisk, network::NodeId, scenario::set};

use super::restore::{backup, lent};

const CITY: &str = "contact/me/city";
const MINUTE: Duration = Duration::from_secs(60);

struct Late {
    world: World,
    alice: NodeId,
    shop: NodeId,
    code: String,
    grant: String,
    /// The shop's disk from before she came.
    before: SimDisk,
}

/// She connects by the shop's code and lends her city. A phone does that through the shop's market.
fn joins_after_the_backup(seed: u64, platform: Platform) -> Late {
    let mut world = World::seeded(seed);
    let shop = world.company("shop");
    let alice = world.person_behind_nat("alice");
    if platform == Platform::Phone {
        world.add_market(shop, "one");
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
        code,
        grant,
        before,
    }
}

fn connects(world: &mut World, alice: NodeId, code: &str) {
    let scanned = world.accept_invitation(alice, code);
    assert_eq!(
        scanned.stage,
        PairingStage::Comparing,
        "{:?}",
        scanned.ended
    );

    world.run_ok(
        alice,
        command::Confirm {
            id: scanned.id,
            words: WordsComparison::Same,
        },
    );
    world.run_for(MINUTE);
}

#[test]
fn she_is_told_on_a_computer_and_on_a_phone_and_connects_again_by_the_same_code() {
    for platform in [Platform::Computer, Platform::Phone] {
        let Late {
            mut world,
            alice,
            shop,
            code,
            before,
            ..
        } = joins_after_the_backup(54_100, platform);
        let request = SendRequest {
            peer: "shop".to_owned(),
            right: Right::Access,
            paths: Vec::new(),
            text: String::new(),
        };
        world.try_run(alice, request).unwrap();
        let again = world.try_run(
            alice,
            command::Accept {
                text: code.clone(),
                petname: None,
            },
        );
        assert_eq!(
            again.unwrap_err(),
            Refusal::ConnectedAlready {
                peer: "shop".to_owned()
            }
        );
        world.run_for(MINUTE);
        world.stop_and_restore(shop, before);
        world.run_for(3 * MINUTE);
        let notice = world
            .peer(alice, shop)
            .unrecognised
            .unwrap_or_else(|| panic!("no notice on {platform:?}"));
        assert!(
            notice.has_grants && notice.has_request && notice.successor.is_none(),
            "{notice:?}"
        );

        world.stop(shop);
        world.crash(alice);
        world.start(alice);
        assert_eq!(
            world.peer(alice, shop).unrecognised,
            Some(notice),
            "it outlasts a restart"
        );
        let told = world.run_with_delivery(alice, set(CITY, "Lyon")).unwrap().1;
        assert_eq!(
            (told[0].state, told[0].obstacle),
            (Delivery::Queued, Some(DeliveryObstacle::Unrecognised))
        );

        world.start(shop);
        world.run_for(MINUTE);
        connects(&mut world, alice, &code);
        let old = world.peer(alice, shop);
        let new = world.run_ok(
            alice,
            command::Peer {
                name: "shop-2".to_owned(),
            },
        );
        assert_eq!(
            old.unrecognised.unwrap().successor.as_deref(),
            Some("shop-2")
        );
        assert!(
            new.state == PeerState::Paired && new.online && new.unrecognised.is_none(),
            "{new:?}"
        );
        assert_eq!(
            world.peek(shop, alice, CITY),
            None,
            "no loan moves over by itself"
        );
        let again = world.try_run(
            alice,
            command::Accept {
                text: code,
                petname: None,
            },
        );
        assert_eq!(
            again.unwrap_err(),
            Refusal::ConnectedAlready {
                peer: "shop-2".to_owned()
            }
        );
    }
}

#[test]
fn weeks_of_denials_end_nothing_and_the_notice_goes_when_the_shop_answers() {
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
        seen.unrecognised.is_some()
            && seen.undelivered_revocations.is_some()
            && seen.state == PeerState::Paired,
        "{seen:?}"
    );
    assert_eq!(world.grant_of(alice, &grant).state, GrantState::Active);
    assert_eq!(world.grant_of(alice, &revoked).purge, PurgeState::Awaited);

    world.stop(impostor);
    world.nodes[impostor.0].took_over.clear();
    world.start(shop);
    // Two dials, since the first may use the pairing's keys.
    world.run_for(11 * MINUTE);
    assert_eq!(world.peer(alice, shop).unrecognised, None);
    assert_eq!(world.grant_of(alice, &revoked).purge, PurgeState::Confirmed);
    assert_eq!(world.text(shop, alice, CITY), "Paris");
}

#[test]
fn a_shop_that_is_off_or_silent_or_restored_with_her_in_its_backup_causes_no_notice() {
    for platform in [Platform::Computer, Platform::Phone] {
        let Late {
            mut world,
            alice,
            shop,
            ..
        } = joins_after_the_backup(54_102, platform);
        let with_her = backup(&world, shop);
        let watch = |world: &mut World, what: &str| {
            for _ in 0..1_200 {
                world.run_for(Duration::from_secs(1));
                assert_eq!(
                    world.peer(alice, shop).unrecognised,
                    None,
                    "{what}, {platform:?}"
                );
            }
        };
        world.stop(shop);
        watch(&mut world, "off");

        // A locked or overloaded node takes connections, and answers no request.
        world.nodes[shop.0].is_mute = true;
        world.start(shop);
        watch(&mut world, "silent");
        world.nodes[shop.0].is_mute = false;
        world.stop_and_restore(shop, with_her);
        watch(&mut world, "paused");
        assert!(world.peer(alice, shop).online, "{platform:?}");
    }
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
