//! A phone lends through a relay under a long lease, and a person's devices take back for each
//! other.

use std::time::Duration;

use allod_protocol::{
    dispatch::kinds::Body,
    exchanges::devices::{
        Detail, DeviceEntry, DeviceState, DeviceView, LinkState, ListDevices, MarkDevice,
        RequestRevocation, SyncDevices,
    },
    model::{
        codec::Coded,
        id::GrantId,
        refusal::{Code, Refusal},
    },
    peer::platform::Platform,
    step::command::{self, Direction, Mode, NodeKind, PairingStage, Via, WordsComparison},
};
use allod_sim::{
    World, malicious_peer::MaliciousPeer, network::NodeId, node::Reach, scenario::GrantOptions,
};

const CITY: &str = "contact/me/city";
const MINUTE: Duration = Duration::from_secs(60);
const DAY: Duration = Duration::from_secs(86_400);

fn phone(world: &mut World) -> NodeId {
    let phone = world.person_at_home("phone", &[]);
    world.stop(phone);
    world.nodes[phone.0].platform = Platform::Phone;
    world.start(phone);
    phone
}

/// Pairs two nodes. Those in `marking` do it under Devices.
fn link(world: &mut World, inviter: NodeId, scanner: NodeId, marking: &[NodeId]) {
    let (invited, text) = world.invitation(inviter);
    let scanned = world.accept_invitation(scanner, &text).id;
    world.pairing(inviter, invited, PairingStage::Open);
    for (node, id, other) in [(inviter, invited, scanner), (scanner, scanned, inviter)] {
        if marking.contains(&node) {
            world.run_ok(node, MarkDevice(world.name(other).to_owned()));
        }
        world.run_ok(
            node,
            command::Confirm {
                id,
                words: WordsComparison::Same,
            },
        );
    }
    tend(world, &[inviter, scanner]);
}

/// Does what a node does after each change, until each has heard the other.
fn tend(world: &mut World, nodes: &[NodeId]) {
    for node in nodes.repeat(2) {
        world.run_for(MINUTE);
        for ended in world.run_ok(node, SyncDevices) {
            world.run_ok(node, command::Forget { peer: ended.into() });
        }
    }
    world.run_for(MINUTE);
}

fn device(world: &mut World, node: NodeId) -> DeviceView {
    world.run_ok(node, ListDevices).remove(0)
}

struct Homes {
    world: World,
    laptop: NodeId,
    phone: NodeId,
    shop: NodeId,
    /// The laptop's loan of her city to the shop.
    loan: GrantId,
}

fn homes(seed: u64, marking: fn([NodeId; 2]) -> Vec<NodeId>) -> Homes {
    let mut world = World::seeded(seed);
    let laptop = world.person_at_home("laptop", &["one"]);
    let phone = phone(&mut world);
    let shop = world.company("shop");
    world.pair(shop, laptop);
    world.set(laptop, CITY, "Lyon");
    world.set(laptop, "identity/me/passport", "12AB34567");
    world.grant(laptop, shop, [CITY]);
    link(&mut world, laptop, phone, &marking([laptop, phone]));
    let loan = world.stored_grants(laptop, Direction::Given)[0].id;

    Homes {
        world,
        laptop,
        phone,
        shop,
        loan,
    }
}

fn linked(seed: u64) -> Homes {
    homes(seed, Vec::from)
}

#[test]
fn a_phone_lends_to_a_public_shop_through_its_relay_for_ninety_days_between_openings() {
    let mut world = World::seeded(1);
    let shop = world.node("shop", NodeKind::Company, Reach::Public);
    let phone = phone(&mut world);
    world.add_relay(shop, "one");
    world.pair(shop, phone);
    world.set(phone, CITY, "Lyon");
    let ask = world.ask(shop, phone, &[CITY], &[]);
    world.run_for(MINUTE);
    world.answer_ask(phone, &ask, &[]);
    world.run_for(MINUTE);
    assert_eq!(world.peer(phone, shop).via, Some(Via::Relay));
    let live = world.grant_command(
        phone,
        shop,
        &[CITY],
        &GrantOptions {
            mode: Mode::Reference,
            ..GrantOptions::default()
        },
    );
    assert_eq!(
        world.try_run(phone, live).unwrap_err(),
        Refusal::ReferenceOnPhone {}
    );

    world.stop(phone);
    world.run_for(89 * DAY);
    assert_eq!(world.text(shop, phone, CITY), "Lyon");
    world.run_for(2 * DAY);
    world.refused(shop, phone, CITY);
    world.start(phone);
    world.run_for(MINUTE);
    assert_eq!(world.text(shop, phone, CITY), "Lyon");
}

#[test]
fn a_phone_takes_back_the_loan_of_a_shut_laptop_when_that_wakes() {
    let Homes {
        mut world,
        laptop,
        phone,
        shop,
        loan,
    } = linked(2);
    let seen = device(&mut world, phone);
    assert_eq!(
        (seen.state, seen.grants[0].grant.peer.as_str()),
        (LinkState::Linked, "shop")
    );
    assert_eq!(
        Vec::from_iter(seen.newer.iter().map(|(detail, _)| detail.value.as_str())),
        ["Lyon"]
    );

    world.stop(laptop);
    world.run_ok(phone, RequestRevocation(loan.to_full_string()));
    world.run_for(10 * MINUTE);
    assert!(device(&mut world, phone).grants[0].is_requested);

    world.stop(phone);
    assert_eq!(world.text(shop, laptop, CITY), "Lyon");
    world.start(laptop);
    world.run_for(10 * MINUTE);
    assert_eq!(world.refused(shop, laptop, CITY), Code::Revoked);

    world.start(phone);
    tend(&mut world, &[laptop, phone]);
    assert!(device(&mut world, phone).grants.is_empty());
}

#[test]
fn a_device_can_neither_borrow_nor_ask_nor_lend() {
    let Homes {
        mut world,
        laptop,
        phone,
        ..
    } = linked(3);
    let lend = world.grant_command(laptop, phone, &[CITY], &GrantOptions::default());
    assert!(matches!(
        world.try_run(laptop, lend),
        Err(Refusal::LendingToDevice { .. })
    ));

    let mut evil = MaliciousPeer::take_over(&mut world, phone, laptop);
    for body in [
        super::unauthorized_entries::asks_for(1, &[CITY]),
        Body::Granted(super::unauthorized_entries::grants(
            1,
            world.wall_clock(phone),
        )),
    ] {
        evil.append_and_send(&mut world, &body, None);
    }
    assert!(world.asks(laptop).is_empty() && world.grants(laptop, Direction::Held).is_empty());
}

#[test]
fn a_pairing_that_only_one_side_began_under_devices_shows_nothing_and_ends_nothing() {
    for marking in [
        |[laptop, _]: [NodeId; 2]| vec![laptop],
        |[_, phone]: [NodeId; 2]| vec![phone],
    ] {
        let Homes {
            mut world,
            laptop,
            phone,
            shop,
            loan,
        } = homes(4, marking);
        let mut seen = world
            .run_ok(laptop, ListDevices)
            .into_iter()
            .chain(world.run_ok(phone, ListDevices));
        assert!(seen.all(|one| one.state == LinkState::Waiting
            && one.grants.is_empty()
            && one.newer.is_empty()));

        MaliciousPeer::take_over(&mut world, phone, laptop).append_and_send(
            &mut world,
            &take_back(loan),
            None,
        );
        world.run_for(MINUTE);
        assert_eq!(world.text(shop, laptop, CITY), "Lyon");
    }
}

#[test]
fn no_peer_can_make_itself_a_device_and_none_is_marked_after_its_pairing() {
    let Homes {
        mut world,
        laptop,
        phone,
        shop,
        loan,
    } = homes(5, |_| Vec::new());
    let mut evil = MaliciousPeer::take_over(&mut world, phone, laptop);
    for body in [Body::Device(DeviceEntry::Marked), take_back(loan)] {
        evil.append_and_send(&mut world, &body, None);
    }

    world.run_for(MINUTE);
    assert_eq!(world.text(shop, laptop, CITY), "Lyon");
    for name in ["phone", "shop"] {
        assert_eq!(
            world.try_run(laptop, MarkDevice(name.to_owned())),
            Err(Refusal::NotADevice {})
        );
    }
    assert!(world.run_ok(laptop, ListDevices).is_empty());
}

fn take_back(grant: GrantId) -> Body {
    Body::Device(DeviceEntry::TakeBack { grant })
}

#[test]
fn a_blocked_phone_gets_no_new_address_and_ends_nothing() {
    let Homes {
        mut world,
        laptop,
        phone,
        shop,
        loan,
    } = linked(6);
    world.stop(phone);
    world.set(laptop, CITY, "Nantes");
    tend(&mut world, &[laptop]);
    world.forget(laptop, phone);
    world.set(laptop, CITY, "Brest");
    tend(&mut world, &[laptop]);
    assert!(device(&mut world, laptop).is_blocked_here);

    // The thief asks before the phone has heard that it is blocked.
    world.stop(laptop);
    world.set_relay_down("one", true);
    world.start(phone);
    world.run_ok(phone, RequestRevocation(loan.to_full_string()));
    world.set_relay_down("one", false);
    world.start(laptop);
    world.run_for(DAY);
    assert_eq!(world.text(shop, laptop, CITY), "Brest");
    let seen = device(&mut world, phone);
    assert!(
        seen.state == LinkState::Blocked && seen.grants.is_empty() && seen.newer.is_empty(),
        "{seen:?}"
    );
}

#[test]
fn a_restore_ends_the_link() {
    let Homes {
        mut world,
        laptop,
        phone,
        shop,
        loan,
    } = linked(7);
    let backup = world.nodes[phone.0].disk.clone();
    world.stop_and_restore(phone, backup);
    assert!(
        world
            .try_run(phone, RequestRevocation(loan.to_full_string()))
            .is_err()
    );

    tend(&mut world, &[phone, laptop]);
    assert!(
        [laptop, phone]
            .into_iter()
            .all(|node| device(&mut world, node).state == LinkState::Blocked)
    );
    assert_eq!(world.text(shop, laptop, CITY), "Lyon");
}

#[test]
fn a_device_can_offer_only_the_listed_details() {
    for (field, is_offered) in [("email", true), ("iban", false), ("../x", false)] {
        let Homes {
            mut world,
            laptop,
            phone,
            ..
        } = linked(8);
        let detail = Detail {
            field: field.to_owned(),
            value: "x".to_owned(),
            at: world.wall_clock(phone),
        };
        let state = DeviceState {
            details: vec![detail],
            ..DeviceState::default()
        }
        .encode();
        MaliciousPeer::take_over(&mut world, phone, laptop).append_and_send(
            &mut world,
            &Body::Device(DeviceEntry::State),
            Some(&state),
        );
        assert_eq!(
            device(&mut world, laptop).newer.len(),
            usize::from(is_offered),
            "{field}"
        );
    }
}

#[test]
fn a_removed_detail_is_not_kept_as_the_other_devices_until_that_changes_it() {
    let Homes {
        mut world,
        laptop,
        phone,
        ..
    } = linked(9);
    world.set(phone, CITY, "Lyon");
    tend(&mut world, &[phone, laptop]);
    world.remove(laptop, CITY);

    for (path, offered) in [
        ("contact/me/email", vec!["new"]),
        (CITY, vec!["new", "new"]),
    ] {
        tend(&mut world, &[laptop]);
        world.set(phone, path, "new");
        tend(&mut world, &[phone, laptop]);
        assert_eq!(
            Vec::from_iter(
                device(&mut world, laptop)
                    .newer
                    .into_iter()
                    .map(|(it, _)| it.value)
            ),
            offered
        );
    }
}
