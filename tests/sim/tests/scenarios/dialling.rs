//! Tests of who dials whom and when, and of which links are kept or closed.

use std::time::Duration;

use allod_protocol::{
    model::{codec::Coded, id::Link, refusal::Code},
    step::command::{self, EventKind, Mode, PairingStage, PurgeState, WordsComparison},
    wire::session::SessionRequest,
};
use allod_sim::{World, network::NodeId, scenario::GrantOptions};

const CITY: &str = "contact/me/city";

fn lent(seed: u64) -> (World, NodeId, NodeId, String) {
    let mut world = World::seeded(seed);
    let (alice, shop) = world.paired("alice", "shop");
    world.set(alice, CITY, "Paris");
    let grant = world.grant(alice, shop, [CITY]);
    world.settle();
    (world, alice, shop, grant)
}

fn line(world: &World, one: NodeId, other: NodeId) -> Option<Link> {
    world
        .network
        .between(world.nodes[one.0].process(), world.nodes[other.0].process())
}

/// How often a node lost a peer since then.
fn losses(world: &World, node: NodeId, since: usize) -> usize {
    world.happened[since..]
        .iter()
        .filter(|(who, what)| *who == node && what.event == EventKind::PeerOffline)
        .count()
}

/// A shop that was restored to a time before it met Alice. She forgets it, as the guide advises.
fn lost_and_forgotten(seed: u64) -> (World, NodeId, NodeId) {
    let mut world = World::seeded(seed);
    let alice = world.person("alice");
    let shop = world.company("shop");
    let early = world.nodes[shop.0].disk.clone();
    world.pair(alice, shop);
    world.settle();
    world.stop_and_restore(shop, early);
    world.run_for(Duration::from_secs(60));
    world.forget(alice, shop);
    (world, alice, shop)
}

#[test]
fn a_relationship_that_the_other_side_lost_does_not_cut_the_one_that_followed() {
    let (mut world, alice, shop) = lost_and_forgotten(5_000);
    world.pair(alice, shop);
    // With nothing open, she would hang up by herself.
    world.set(alice, CITY, "Paris");
    let mut loan = world.grant_command(alice, shop, &[CITY], &Default::default());
    loan.lending.peer = "shop-2".into();
    world.run_ok(alice, loan);
    world.settle();
    let before = line(&world, alice, shop);
    let since = world.happened.len();
    assert!(before.is_some());

    world.run_for(Duration::from_secs(3_600));
    assert_eq!(
        (line(&world, alice, shop), losses(&world, alice, since)),
        (before, 0)
    );
}

#[test]
fn a_relationship_that_the_other_side_lost_does_not_cut_a_pairing_under_way() {
    let (mut world, alice, shop) = lost_and_forgotten(5_001);
    let (invited, text) = world.invitation(alice);
    let scanned = world.accept_invitation(shop, &text);
    let before = line(&world, alice, shop);
    world.run_for(Duration::from_secs(500));
    assert_eq!(line(&world, alice, shop), before);

    world.run_ok(
        shop,
        command::Confirm {
            id: scanned.id,
            words: WordsComparison::Different,
        },
    );
    let ended = world.pairing(alice, invited, PairingStage::Comparing);
    assert_eq!(
        ended.ended.map(|refusal| refusal.code()),
        Some(Code::Declined),
        "she hears it at once"
    );
}

#[test]
fn words_that_differ_are_told_before_the_line_is_given_up() {
    for first in 0..2 {
        let mut world = World::seeded(5_010 + first);
        let alice = world.person("alice");
        let shop = world.company("shop");
        let (invited, text) = world.invitation(alice);
        let scanned = world.accept_invitation(shop, &text);
        let mut sides = [(alice, invited), (shop, scanned.id)];
        sides.rotate_left(usize::try_from(first).unwrap());
        let [(sure, sures), (unsure, unsures)] = sides;
        world.run_ok(
            sure,
            command::Confirm {
                id: sures,
                words: WordsComparison::Same,
            },
        );
        world.settle();
        assert!(line(&world, alice, shop).is_some());

        world.run_ok(
            unsure,
            command::Confirm {
                id: unsures,
                words: WordsComparison::Different,
            },
        );
        let ended = world.pairing(sure, sures, PairingStage::Waiting);
        assert_eq!(
            ended.ended.map(|refusal| refusal.code()),
            Some(Code::Declined)
        );
        world.settle();
        assert_eq!(line(&world, alice, shop), None);
    }
}

#[test]
fn who_was_forgotten_sees_no_more_of_a_persons_node() {
    for forgets in 0..2 {
        let (mut world, alice, shop, grant) = lent(5_020 + forgets);
        world.set(shop, "thing/shelf/a", "1");
        world.grant(shop, alice, ["thing/shelf/a"]);
        world.settle();
        let [one, other] = if forgets == 0 {
            [alice, shop]
        } else {
            [shop, alice]
        };
        world.forget(one, other);
        world.settle();
        assert_eq!(world.grant_of(alice, &grant).purge, PurgeState::Confirmed);
        assert_eq!(line(&world, alice, shop), None);

        world.wiretap = Some(Vec::new());
        world.run_for(Duration::from_secs(86_400));
        world.crash(alice);
        world.start(alice);
        world.run_for(Duration::from_secs(3_600));
        world.run_ok(alice, command::Sync { peer: None });
        world.run_for(Duration::from_secs(3_600));
        assert_eq!(world.wiretap.as_ref().map(Vec::len), Some(0));
        assert_eq!(line(&world, alice, shop), None);
    }
}

#[test]
fn who_was_away_when_it_was_forgotten_is_called_until_it_knows() {
    let (mut world, alice, shop, grant) = lent(5_030);
    world.stop(shop);
    world.forget(alice, shop);
    world.run_for(Duration::from_secs(4_000));
    world.start(shop);
    world.run_for(Duration::from_secs(400));
    assert_eq!(world.refused(shop, alice, CITY), Code::Revoked);
    assert_eq!(world.grant_of(alice, &grant).purge, PurgeState::Confirmed);
    assert_eq!(line(&world, alice, shop), None);
}

#[test]
fn a_node_that_is_back_online_calls_its_peers_at_once() {
    let (mut world, alice, shop, _) = lent(5_040);
    world.cut(alice, shop);
    world.run_for(Duration::from_secs(1_800));
    world.set(alice, CITY, "Lyon");
    world.run_for(Duration::from_secs(1_000));
    world.heal();
    world.change_addresses(alice);
    world.run_for(Duration::from_secs(12));
    assert_eq!(world.text(shop, alice, CITY), "Lyon");
}

#[test]
fn what_is_taken_back_is_told_at_once_however_long_the_peer_was_away() {
    let (mut world, alice, shop, grant) = lent(5_050);
    world.cut(alice, shop);
    world.run_for(Duration::from_secs(2_000));
    world.heal();
    world.revoke(alice, &grant);
    world.run_for(Duration::from_secs(12));
    assert_eq!(world.refused(shop, alice, CITY), Code::Revoked);
}

#[test]
fn what_one_company_has_to_say_to_another_that_is_away_outlives_its_own_restart() {
    let mut world = World::seeded(5_055);
    let bank = world.company("bank");
    let shop = world.company("shop");
    world.pair(bank, shop);
    world.settle();
    for node in [shop, bank] {
        world.stop(node);
        if node == shop {
            world.settle();
            world.ask(bank, shop, &[CITY], &[]);
        }
    }

    world.start(shop);
    world.start(bank);
    world.run_for(Duration::from_secs(400));
    assert_eq!(world.asks(shop).len(), 1);
}

#[test]
fn what_one_company_said_to_another_over_a_line_that_broke_outlives_its_own_restart() {
    let mut world = World::seeded(5_056);
    let bank = world.company("bank");
    let shop = world.company("shop");
    world.pair(bank, shop);
    world.settle();
    world.cut(bank, shop);
    world.ask(bank, shop, &[CITY], &[]);
    world.run_for(Duration::from_secs(120));
    world.stop(shop);
    world.stop(bank);
    world.heal();
    world.start(shop);
    world.start(bank);
    world.run_for(Duration::from_secs(400));
    assert_eq!(world.asks(shop).len(), 1);
}

#[test]
fn a_loan_between_connected_companies_arrives_although_the_lender_crashed_before_sending_it() {
    let mut world = World::seeded(5_058);
    let bank = world.company("bank");
    let shop = world.company("shop");
    world.pair(bank, shop);
    world.set(bank, CITY, "Paris");
    world.settle();

    // After this start the shop has no reason to dial, and the bank connects for its question.
    world.stop(shop);
    world.start(shop);
    world.ask(bank, shop, &[CITY], &[]);
    world.settle();
    world.cut(bank, shop);
    world.grant(bank, shop, [CITY]);
    assert!(world.peer(bank, shop).online);

    world.crash(bank);
    world.heal();
    world.start(bank);
    world.run_for(Duration::from_secs(20));
    assert_eq!(world.known_to(shop, CITY), ["Paris"]);
}

#[test]
fn a_company_that_moved_is_found_again_also_if_it_crashes_while_it_tells_so() {
    let (mut world, alice, shop, _) = lent(5_057);
    world.stop(alice);
    world.stop(shop);
    world.nodes[shop.0].moved += 1;
    let mut crashes = 0;
    for boundary in 0..100 {
        let mut world = world.stopped_copy();
        world.start(alice);
        world.start(shop);
        world.crash_after(shop, boundary);
        world.run_for(Duration::from_secs(30));
        let crashed = world.recover(shop);
        crashes += u32::from(crashed);
        world.run_for(Duration::from_secs(30));
        let new = world.nodes[shop.0].addresses();
        assert_eq!(
            world.peer(alice, shop).addresses,
            new,
            "boundary {boundary}"
        );

        if !crashed {
            break;
        }
    }
    assert!(crashes > 3, "{crashes} crashes");
}

#[test]
fn a_lease_that_is_over_is_renewed_where_its_owner_is_there_to_be_asked() {
    let mut world = World::seeded(5_060);
    let bank = world.company("bank");
    let shop = world.company("shop");
    world.pair(bank, shop);
    world.set(bank, CITY, "Paris");
    world.grant(bank, shop, [CITY]);
    world.settle();

    // The bank dials, and has nothing to send after its next start. The shop never had a reason to
    // dial.
    for node in [shop, bank] {
        world.stop(node);
        world.start(node);
        if node == shop {
            world.set(bank, CITY, "Lyon");
            world.run_for(Duration::from_secs(60));
            assert_eq!(world.text(shop, bank, CITY), "Lyon");
            world.settle();
        }
    }

    world.run_for(Duration::from_secs(31 * 86_400));
    assert_eq!(
        line(&world, bank, shop),
        None,
        "neither has anything to say"
    );
    assert_eq!(world.text(shop, bank, CITY), "Lyon");

    // A peer that does not answer is not asked repeatedly.
    world.stop(bank);
    world.run_for(Duration::from_secs(31 * 86_400));
    assert_eq!(world.refused(shop, bank, CITY), Code::LeaseOver);

    let before = world.now_us;
    assert_eq!(world.refused(shop, bank, CITY), Code::LeaseOver);
    assert!(world.now_us - before < 100_000);
}

#[test]
fn the_first_word_of_a_session_is_short_however_much_there_is_to_say() {
    let (mut world, alice, shop, _) = lent(5_070);
    world.stop(shop);
    for number in 0..12 {
        let path = format!("contact/me/f{number}");
        world.set(
            alice,
            &path,
            &"x".repeat(if number == 0 { 200_000 } else { 40_000 }),
        );
        world.grant_with_view(
            alice,
            shop,
            &[&path],
            GrantOptions {
                mode: Mode::Once,
                ..GrantOptions::default()
            },
        );
    }

    world.wiretap = Some(Vec::new());
    world.start(shop);
    world.run_for(Duration::from_secs(400));
    for number in 0..12 {
        let length = world
            .text(shop, alice, &format!("contact/me/f{number}"))
            .len();
        assert_eq!(length, if number == 0 { 200_000 } else { 40_000 });
    }

    let frames = world.wiretap.take().unwrap();
    let requests = frames
        .iter()
        .filter(|frame| frame.from == alice && !frame.is_answer);
    let first = requests.filter(|frame| {
        matches!(
            SessionRequest::decode(&frame.bytes),
            Ok(SessionRequest::Sealed { counter: 0, .. })
        )
    });
    let lengths: Vec<usize> = first.map(|frame| frame.bytes.len()).collect();
    assert!(
        !lengths.is_empty() && lengths.iter().all(|length| *length <= 64 * 1_024),
        "{lengths:?}"
    );
}
