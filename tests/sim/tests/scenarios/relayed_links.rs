//! Nodes that can't dial each other meet through the mailboxes of a relay.

use std::time::Duration;

use allod_protocol::{
    model::refusal::{Code, Refusal},
    peer::{
        pairing::invitation::{Scanned, parse_scanned},
        platform::Platform,
        relays::ManageRelays,
    },
    step::{
        command,
        command::{EventKind, NodeKind, PairingStage, PeerState, Via, WordsComparison},
        effect::{Channel, MailboxAudience},
    },
};
use allod_sim::{
    World,
    network::NodeId,
    node::Reach,
    relay::{MailboxLocation, url},
};

const CITY: &str = "contact/me/city";
const MINUTE: Duration = Duration::from_secs(60);

/// Two people at home, of whom only the inviter has a relay.
fn friends(world: &mut World) -> (NodeId, NodeId) {
    let ana = world.person_at_home("ana", &["one"]);
    let bo = world.person_at_home("bo", &[]);
    world.pair(ana, bo);
    world.settle();
    (ana, bo)
}

fn restart(world: &mut World, nodes: &[NodeId]) {
    nodes.iter().for_each(|node| world.stop(*node));
    nodes.iter().for_each(|node| world.start(*node));
    world.run_for(MINUTE);
}

fn served(world: &World, node: NodeId) -> Vec<MailboxAudience> {
    world
        .relays
        .mailboxes_of(node)
        .into_iter()
        .map(|(_, serves)| serves)
        .collect()
}

fn mailbox_for(world: &World, node: NodeId, serves: MailboxAudience) -> MailboxLocation {
    world
        .relays
        .mailboxes_of(node)
        .into_iter()
        .find(|(_, whom)| *whom == serves)
        .expect("it has such a mailbox")
        .0
}

fn shop_at_home(world: &mut World) -> NodeId {
    let shop = world.node("shop", NodeKind::Company, Reach::Private);
    world.add_relay(shop, "one");
    shop
}

/// Whether a node answers a request that comes through one of its mailboxes.
fn answers(
    world: &mut World,
    node: NodeId,
    place: &MailboxLocation,
    channel: Channel,
    bytes: &[u8],
) -> bool {
    let link = world.call_at(place);
    world.wiretap = Some(Vec::new());
    world.inject_over(node, link, channel, bytes.to_vec());
    world.run_for(Duration::from_millis(10));
    world
        .wiretap
        .take()
        .unwrap()
        .iter()
        .any(|frame| frame.is_answer && frame.to == node && frame.from == node)
}

/// The first request on a channel that one node sent to another.
fn first_request(world: &World, from: NodeId, channel: Channel) -> Vec<u8> {
    let mut frames = world.wiretap.iter().flatten();
    frames
        .find(|frame| frame.from == from && frame.channel == channel && !frame.is_answer)
        .unwrap()
        .bytes
        .clone()
}

#[test]
fn two_homes_pair_lend_and_take_back_through_the_inviters_relay() {
    let mut world = World::seeded(1);
    let (ana, bo) = friends(&mut world);
    for _ in 0..2 {
        for (one, other) in [(ana, bo), (bo, ana)] {
            let view = world.peer(one, other);
            assert_eq!(
                (view.via, view.relays),
                (Some(Via::Relay), vec![url("one")])
            );
        }
        restart(&mut world, &[ana, bo]);
    }
    world.set(ana, CITY, "Lyon");
    let grant = world.grant(ana, bo, [CITY]);
    world.settle();
    assert_eq!(world.text(bo, ana, CITY), "Lyon");
    world.revoke(ana, &grant);
    assert_eq!(world.refused(bo, ana, CITY), Code::Revoked);
    assert!(
        world.run_ok(bo, ManageRelays::List).is_empty(),
        "the relay serves this relationship alone"
    );
    assert!(
        matches!(served(&world, ana)[..], [MailboxAudience::Peer(_)]),
        "the invitation's mailbox is closed"
    );

    world.forget(bo, ana);
    world.run_for(MINUTE);
    assert!(
        world.relays.mailboxes.is_empty(),
        "a settled relationship has no mailboxes"
    );
}

#[test]
fn an_invitations_mailbox_survives_a_restart_and_goes_with_the_invitation() {
    let mut world = World::seeded(2);
    let ana = world.person_at_home("ana", &["one", "two"]);
    let bo = world.person_at_home("bo", &[]);
    let [(_, used), (_, unused)] = [(); 2].map(|()| world.invitation(ana));
    let [used_mailboxes, unused_mailboxes] = [&used, &unused].map(|text| {
        parse_scanned(text)
            .unwrap()
            .mailboxes_for(Platform::Computer)
    });
    assert!(
        used_mailboxes.len() == 2
            && used_mailboxes
                .iter()
                .all(|one| !unused_mailboxes.contains(one))
    );

    restart(&mut world, &[ana]);
    let view = world.accept_invitation(bo, &used);
    assert_eq!(
        (view.stage, view.relays),
        (PairingStage::Comparing, vec![url("one"), url("two")])
    );

    world.run_ok(
        bo,
        command::Confirm {
            id: view.id,
            words: WordsComparison::Different,
        },
    );
    world.run_for(2 * MINUTE);
    assert!(
        world.relays.mailboxes.is_empty(),
        "{:?}",
        world.relays.readers
    );
}

#[test]
fn a_shop_has_the_same_two_mailboxes_for_all_its_invitations_and_codes() {
    let mut world = World::seeded(3);
    let shop = shop_at_home(&mut world);
    let ana = world.person_at_home("ana", &[]);
    let code = world.run_ok(
        shop,
        command::AddCode {
            ask: None,
            at: command::CodeAddresses::Here,
        },
    );
    let (_, text) = world.invitation(shop);
    assert_eq!(
        parse_scanned(&text)
            .unwrap()
            .mailboxes_for(Platform::Computer),
        parse_scanned(&code.text)
            .unwrap()
            .mailboxes_for(Platform::Computer)
    );

    restart(&mut world, &[shop]);
    let serves = served(&world, shop);
    assert!(
        serves.len() == 2
            && serves.contains(&MailboxAudience::Counter)
            && serves.contains(&MailboxAudience::Openings)
    );
    world.connect_by_code(ana, &code.text);
    restart_later(&mut world, ana);
    assert_eq!(world.peer(shop, ana).via, Some(Via::Relay));

    world.run_ok(shop, ManageRelays::Remove(url("one")));
    assert!(
        served(&world, shop).is_empty()
            && world.run_ok(shop, command::Codes {})[0].relays.is_empty()
    );
}

fn restart_later(world: &mut World, node: NodeId) {
    world.run_for(MINUTE);
    restart(world, &[node]);
}

#[test]
fn a_public_company_names_its_mailbox_and_a_computer_ignores_it() {
    let mut world = World::seeded(5);
    let shop = world.node("shop", NodeKind::Company, Reach::Public);
    let ana = world.person_at_home("ana", &["one"]);
    world.add_relay(shop, "one");
    let code = world.run_ok(
        shop,
        command::AddCode {
            ask: None,
            at: command::CodeAddresses::Here,
        },
    );
    assert_eq!(code.relays, [url("one")]);

    for text in [&code.text, &world.invitation(shop).1] {
        let scanned = parse_scanned(text).unwrap();
        assert!(
            scanned.named_mailboxes().len() == 1
                && scanned.relays_for(Platform::Computer).is_empty()
        );
    }

    world.pair(shop, ana);
    restart_later(&mut world, ana);
    assert_eq!(world.peer(ana, shop).via, Some(Via::Direct));
    assert!(world.relays.contacted.iter().all(|(node, _)| *node == shop));
    let is_for_peer = |serves: &MailboxAudience| matches!(serves, MailboxAudience::Peer(_));
    assert!(
        !served(&world, shop).iter().any(is_for_peer),
        "a customer who dials costs no mailbox"
    );
}

#[test]
fn replaced_codes_keep_their_ask_and_share_neither_key_nor_mailbox_with_the_old_ones() {
    let mut world = World::seeded(52);
    let shop = shop_at_home(&mut world);
    let ask = Some(super::invitations::asking("contact/me/city"));
    let app = Some("https://app.example/".to_owned());
    world.run_ok(
        shop,
        allod_protocol::peer::pairing::app_address::SetAppAddress(app),
    );
    let old = world.run_ok(
        shop,
        command::AddCode {
            ask,
            at: command::CodeAddresses::Here,
        },
    );
    let mailboxes = |code: &command::CodeView| parse_scanned(&code.text).unwrap().named_mailboxes();

    let replaced = world.run_ok(shop, allod_protocol::peer::pairing::code::ReplaceCodes);

    let [new] = &world.run_ok(shop, command::Codes {})[..] else {
        panic!("one code is in use")
    };
    assert_eq!(replaced, [(old.id, Some(new.id))]);
    assert_eq!(
        (&new.addresses, &new.relays, &new.app),
        (&old.addresses, &old.relays, &old.app)
    );
    assert_eq!(
        new.ask.as_ref().unwrap().required,
        old.ask.as_ref().unwrap().required
    );
    assert_ne!(mailboxes(new), mailboxes(&old));
    let counters = |world: &World| {
        served(world, shop)
            .into_iter()
            .filter(|serves| *serves == MailboxAudience::Counter)
            .count()
    };
    assert_eq!(
        counters(&world),
        2,
        "the old mailbox still takes revocations"
    );
    world.change_addresses(shop);
    let ana = world.person_at_home("ana", &[]);
    world.run_for(MINUTE);
    world.connect_by_code(ana, &new.text);
    world.run_for(MINUTE);
    assert_eq!(world.known_peers(shop).len(), 1);

    world.run_ok(shop, allod_protocol::peer::pairing::code::ReplaceCodes);
    assert_eq!(counters(&world), 2, "the oldest mailbox is closed");
}

#[test]
fn a_code_is_dead_for_phones_once_its_last_relay_is_removed() {
    let mut world = World::seeded(53);
    let shop = world.node("shop", NodeKind::Company, Reach::Public);
    let add = || command::AddCode {
        ask: None,
        at: command::CodeAddresses::Here,
    };
    let dead = |world: &mut World| {
        let codes = world.run_ok(shop, command::Codes {});
        Vec::from_iter(
            codes
                .iter()
                .filter(|code| code.is_unusable_for_phones())
                .map(|code| code.id),
        )
    };
    world.run_ok(shop, add());
    world.add_relay(shop, "one");
    let printed = world.run_ok(shop, add());
    world.add_relay(shop, "two");
    world.run_ok(shop, add());
    assert_eq!(dead(&mut world), []);

    world.run_ok(
        shop,
        allod_protocol::peer::relays::ManageRelays::Remove(url("one")),
    );
    assert_eq!(dead(&mut world), [printed.id]);

    world.run_ok(shop, allod_protocol::peer::pairing::code::ReplaceCodes);
    assert_eq!(dead(&mut world), []);
}

#[test]
fn a_relationship_that_began_through_a_relay_moves_to_a_public_address() {
    let mut world = World::seeded(6);
    let shop = world.node("shop", NodeKind::Company, Reach::Public);
    let ana = world.person_at_home("ana", &["one"]);
    world.pair(ana, shop);
    world.settle();
    assert_eq!(
        [world.peer(ana, shop).via, world.peer(shop, ana).via],
        [Some(Via::Direct); 2]
    );
    assert!(
        world
            .network
            .links
            .keys()
            .all(|link| !link.is_through_relay())
    );
    assert!(
        world
            .happened
            .iter()
            .all(|(_, what)| what.event != EventKind::PeerOffline)
    );
}

#[test]
fn a_stranger_at_a_private_address_stops_neither_pairing_nor_calling() {
    let mut world = World::seeded(7);
    let neighbour = world.company("neighbour");
    let shop = shop_at_home(&mut world);
    world.nodes[neighbour.0].took_over = world.nodes[shop.0].addresses();
    let (ana, bo) = friends(&mut world);
    restart(&mut world, &[ana, bo]);
    assert_eq!(world.peer(ana, bo).via, Some(Via::Relay));

    // The shop has the private address of a connected peer too.
    let text = world
        .run_ok(
            shop,
            command::AddCode {
                ask: None,
                at: command::CodeAddresses::Here,
            },
        )
        .text;
    world.run_for(MINUTE);
    world.connect_by_code(bo, &text);
    world.run_for(MINUTE);
    assert_eq!(world.known_peers(shop).len(), 1);
}

#[test]
fn an_invitation_without_addresses_is_not_taken_for_a_connected_peers() {
    let mut world = World::seeded(8);
    let (bo, _) = world.paired("bo", "shop");
    let ana = world.person_behind_nat("ana");
    world.add_relay(ana, "one");
    let (_, text) = world.invitation(ana);
    let scanned = parse_scanned(&text).unwrap();
    assert!(matches!(scanned, Scanned::Invitation(_)) && scanned.addresses().is_empty());
    assert_eq!(
        world.accept_invitation(bo, &text).stage,
        PairingStage::Comparing
    );
}

#[test]
fn mailboxes_follow_our_relays_and_no_profile_makes_us_contact_another() {
    let mut world = World::seeded(9);
    let (ana, bo) = friends(&mut world);
    world.add_relay(ana, "two");
    restart_later(&mut world, bo);
    assert_eq!(world.peer(bo, ana).other_relays, [url("two")]);
    assert!(!world.relays.contacted.contains(&(bo, url("two"))));

    world.add_relay(bo, "two");
    world.settle();
    world.run_ok(ana, ManageRelays::Remove(url("one")));
    world.run_for(MINUTE);
    assert!(
        world
            .relays
            .mailboxes_of(ana)
            .iter()
            .all(|((relay, _), _)| *relay == url("two"))
    );
    let view = world.peer(bo, ana);
    assert_eq!(
        (view.via, view.relays),
        (Some(Via::Relay), vec![url("two")])
    );
}

#[test]
fn a_mailbox_serves_only_whom_it_is_for() {
    let mut world = World::seeded(10);
    let (ana, bo) = friends(&mut world);
    let cy = world.person_at_home("cy", &[]);
    world.wiretap = Some(Vec::new());
    let (used, text) = world.invitation(ana);
    let view = world.accept_invitation(cy, &text);
    world.run_ok(
        cy,
        command::Confirm {
            id: view.id,
            words: WordsComparison::Same,
        },
    );
    world.settle();
    let [first, hello] =
        [Channel::Pair, Channel::Session].map(|channel| first_request(&world, cy, channel));
    let (other, _) = world.invitation(ana);
    let [of_bo, of_cy] =
        [bo, cy].map(|peer| MailboxAudience::Peer(world.relationship_with(ana, peer).unwrap()));

    for (serves, channel, request, is_answered) in [
        (of_cy, Channel::Session, &hello, true),
        (of_bo, Channel::Session, &hello, false),
        (
            MailboxAudience::Invitation(used),
            Channel::Pair,
            &first,
            true,
        ),
        (
            MailboxAudience::Invitation(other),
            Channel::Pair,
            &first,
            false,
        ),
        (of_bo, Channel::Pair, &first, false),
    ] {
        let place = mailbox_for(&world, ana, serves);
        assert_eq!(
            answers(&mut world, ana, &place, channel, request),
            is_answered,
            "{channel:?} at {serves:?}"
        );
    }
}

#[test]
fn a_relay_that_fails_every_request_is_never_the_peers_no() {
    let mut world = World::seeded(11);
    let ana = world.person_at_home("ana", &["one"]);
    let bo = world.person_at_home("bo", &[]);
    let (_, text) = world.invitation(ana);
    let view = world.accept_invitation(bo, &text);
    world.relays.fault_rates.stonewalls = true;
    world.run_ok(
        bo,
        command::Confirm {
            id: view.id,
            words: WordsComparison::Same,
        },
    );
    world.run_for(5 * MINUTE);
    let view = world.peer(bo, ana);
    assert_eq!(
        (view.state, view.last_problem.unwrap().0),
        (PeerState::Pending, "peer-unreachable")
    );
}

#[test]
fn a_peer_that_moved_to_another_relay_is_found_by_its_invitation() {
    let mut world = World::seeded(12);
    let (ana, bo) = friends(&mut world);
    world.set_relay_down("one", true);
    world.add_relay(ana, "two");
    let cy = world.person_at_home("cy", &["three"]);
    let (_, text) = world.invitation(cy);
    let wrong = world.try_run(
        bo,
        command::Moved {
            text,
            peer: "ana".to_owned(),
        },
    );
    assert!(
        matches!(wrong, Err(Refusal::MovedSilent { .. })),
        "{wrong:?}"
    );

    let (_, text) = world.invitation(ana);
    world.run_ok(
        bo,
        command::Moved {
            text,
            peer: "ana".to_owned(),
        },
    );
    restart_later(&mut world, bo);
    let view = world.peer(bo, ana);
    assert_eq!(
        (view.via, view.relays),
        (Some(Via::Relay), vec![url("one"), url("two")])
    );
}

#[test]
fn a_restored_home_has_its_mailboxes_again() {
    let mut world = World::seeded(13);
    let (ana, bo) = friends(&mut world);
    let backup = world.nodes[ana.0].disk.clone();
    world.stop_and_restore(ana, backup);
    world.run_for(MINUTE);
    assert!(!world.known_peer(ana, bo).unwrap().waits);
    assert_eq!(world.peer(bo, ana).relays, [url("one")]);
}
