//! Tests that a rights request is answered or becomes overdue, whatever happens to the nodes and
//! their relationship.

use std::time::Duration;

use allod_protocol::{
    dispatch::kinds::Body,
    exchanges::rights::{
        Answered, Explanation, ListRequests, OPEN_MAX, Reply, RequestId, RequestState, RequestStep,
        RequestView, Requested, Right, SendRequest, ShowRequest,
    },
    model::{refusal::Refusal, time::Timestamp, value::Moment},
    peer::{log, relationship::Relationship},
    step::command::{EventKind, PeerState},
    wire::header::{Acknowledged, LogHead},
};
use allod_sim::{World, malicious_peer::MaliciousPeer, network::NodeId, scenario::full_page};

use super::restore::backup;

pub const A_WHILE: Duration = Duration::from_secs(900);

/// Every world begins on 24 November 2026.
pub fn paired(seed: u64) -> (World, NodeId, NodeId) {
    let mut world = World::seeded(seed);
    let alice = world.person_behind_nat("alice");
    let shop = world.company("shop");
    world.pair(alice, shop);
    world.settle();
    (world, alice, shop)
}

fn erase(peer: &str) -> SendRequest {
    SendRequest {
        peer: peer.to_owned(),
        right: Right::Erase,
        paths: vec!["contact/me".to_owned()],
        text: String::new(),
    }
}

fn ask(world: &mut World, alice: NodeId) -> RequestId {
    let id = world
        .try_run(alice, erase("shop"))
        .unwrap()
        .request
        .shown_id;
    world.settle();
    id
}

fn reply(
    world: &mut World,
    node: NodeId,
    id: RequestId,
    step: RequestStep,
) -> Result<RequestState, Refusal> {
    let explanation = Explanation {
        ground: "bills".to_owned(),
        ..Explanation::default()
    };
    world
        .try_run(
            node,
            Reply {
                request: id.to_full_string(),
                step,
                explanation,
            },
        )
        .map(|view| view.state)
}

pub fn show(world: &mut World, node: NodeId, id: RequestId) -> RequestView {
    world
        .try_run(node, ShowRequest(id.to_full_string()))
        .unwrap()
}

#[track_caller]
fn expect(world: &mut World, nodes: &[NodeId], id: RequestId, state: RequestState, last_day: &str) {
    for node in nodes {
        let view = show(world, *node, id);
        let due = Moment::from_micros(view.request.answer_due().as_millis().cast_signed() * 1_000)
            .unwrap()
            .to_string();
        assert_eq!(
            (view.state, &due[..10]),
            (state, last_day),
            "at {}",
            world.name(*node)
        );
    }
}

pub fn both_are_off(world: &mut World, nodes: [NodeId; 2], days: u64) {
    nodes.into_iter().for_each(|node| world.stop(node));
    world.run_for(Duration::from_secs(days * 86_400));
    nodes.into_iter().for_each(|node| world.start(node));
    world.run_for(A_WHILE);
}

pub fn restore(world: &mut World, node: NodeId, backup: allod_sim::disk::SimDisk) {
    world.stop_and_restore(node, backup);
    world.run_for(A_WHILE);
}

fn step(request: RequestId, step: RequestStep, at: Timestamp) -> Body {
    Body::RightAnswered(Answered {
        request,
        step,
        at,
        explanation: Explanation::default(),
    })
}

fn backdated(request: RequestId) -> Body {
    let asked = Timestamp::from_millis(0);
    let right = Right::Access;
    Body::RightRequested(Requested {
        request,
        right,
        paths: Vec::new(),
        text: String::new(),
        asked,
        received: Some(asked),
        extended: false,
    })
}

#[test]
fn the_month_runs_from_the_receipt_and_can_be_extended_once() {
    let (mut world, alice, shop) = paired(1_801);
    world.stop(shop);
    let id = ask(&mut world, alice);
    expect(
        &mut world,
        &[alice],
        id,
        RequestState::Waiting,
        "2026-12-24",
    );
    both_are_off(&mut world, [shop, alice], 6);
    expect(
        &mut world,
        &[alice, shop],
        id,
        RequestState::Waiting,
        "2026-12-30",
    );
    let unexplained = Reply {
        request: id.to_full_string(),
        step: RequestStep::Extended,
        explanation: Explanation::default(),
    };
    assert_eq!(
        world.try_run(shop, unexplained).unwrap_err(),
        Refusal::NeedsGround {}
    );

    reply(&mut world, shop, id, RequestStep::Extended).unwrap();
    expect(
        &mut world,
        &[alice, shop],
        id,
        RequestState::Extended,
        "2027-03-01",
    );
    assert!(matches!(
        reply(&mut world, shop, id, RequestStep::Extended),
        Err(Refusal::CannotExtend { .. })
    ));
    assert!(matches!(
        reply(&mut world, alice, id, RequestStep::Done),
        Err(Refusal::OtherSidesStep { .. })
    ));

    reply(&mut world, shop, id, RequestStep::Partly).unwrap();
    expect(
        &mut world,
        &[alice, shop],
        id,
        RequestState::Partly,
        "2027-03-01",
    );
    assert_eq!(
        show(&mut world, alice, id)
            .request
            .end
            .unwrap()
            .explanation
            .ground,
        "bills"
    );
    assert!(matches!(
        reply(&mut world, shop, id, RequestStep::Done),
        Err(Refusal::CaseIsOver { .. })
    ));
}

#[test]
fn the_deadline_survives_restarts_and_a_restore_of_each_side() {
    let (mut world, alice, shop) = paired(1_802);
    let before_the_request = backup(&world, shop);
    let id = ask(&mut world, alice);
    let hers = backup(&world, alice);
    both_are_off(&mut world, [shop, alice], 10);
    restore(&mut world, shop, before_the_request);
    restore(&mut world, alice, hers);
    expect(
        &mut world,
        &[alice, shop],
        id,
        RequestState::Waiting,
        "2026-12-24",
    );
    both_are_off(&mut world, [shop, alice], 21);
    both_are_off(&mut world, [shop, alice], 1);
    expect(
        &mut world,
        &[alice, shop],
        id,
        RequestState::Overdue,
        "2026-12-24",
    );

    let alarms: Vec<NodeId> = world
        .happened
        .iter()
        .filter(|(_, one)| one.event == EventKind::RightOverdue)
        .map(|(node, _)| *node)
        .collect();
    assert!(
        alarms.len() == 2 && alarms[0] != alarms[1],
        "each side is told once: {alarms:?}"
    );
    assert!(matches!(
        reply(&mut world, shop, id, RequestStep::Extended),
        Err(Refusal::CannotExtend { .. })
    ));
    reply(&mut world, shop, id, RequestStep::Done).unwrap();
    assert_eq!(show(&mut world, alice, id).state, RequestState::Answered);
}

#[test]
fn a_restored_side_learns_the_steps_that_it_lost() {
    for restored in ["alice", "shop"] {
        let (mut world, alice, shop) = paired(1_803);
        let [extended, done, withdrawn] = [(); 3].map(|()| ask(&mut world, alice));
        let node = world.named(restored).unwrap();
        let before = backup(&world, node);
        reply(&mut world, shop, extended, RequestStep::Extended).unwrap();
        reply(&mut world, shop, done, RequestStep::Done).unwrap();
        reply(&mut world, alice, withdrawn, RequestStep::Withdrawn).unwrap();
        restore(&mut world, node, before);
        expect(
            &mut world,
            &[alice, shop],
            extended,
            RequestState::Extended,
            "2027-02-24",
        );

        expect(
            &mut world,
            &[alice, shop],
            done,
            RequestState::Answered,
            "2026-12-24",
        );
        assert!(
            show(&mut world, node, withdrawn).request.end.is_some(),
            "{restored}"
        );
    }
}

#[test]
fn after_forget_the_two_stay_in_contact_until_the_answer_or_the_end_of_patience() {
    for answers in [true, false] {
        let (mut world, alice, shop) = paired(1_804);
        world.forget(alice, shop);
        world.run_for(A_WHILE);
        assert!(!world.peer(alice, shop).online);

        let id = ask(&mut world, alice);
        both_are_off(&mut world, [shop, alice], 40);
        assert!(world.peer(alice, shop).online, "the shop cannot dial her");

        if answers {
            reply(&mut world, shop, id, RequestStep::Done).unwrap();
            world.run_for(A_WHILE);
            assert_eq!(show(&mut world, alice, id).state, RequestState::Answered);
        } else {
            both_are_off(&mut world, [shop, alice], 90);
        }
        assert!(!world.peer(alice, shop).online, "{answers}");
    }
}

#[test]
fn a_freeze_stops_neither_request_nor_answer() {
    for (liar, victim) in [("alice", "shop"), ("shop", "alice")] {
        let (mut world, alice, shop) = paired(1_805);
        let [liar, victim] = [liar, victim].map(|name| world.named(name).unwrap());
        let mut evil = MaliciousPeer::take_over(&mut world, liar, victim);
        let mut message = evil.message(&world, Vec::new());
        message.heads = vec![evil.sign_head(
            &world,
            LogHead {
                hash: [9; 32],
                ..evil.head(&world)
            },
        )];
        evil.send_sync(&mut world, &message);
        both_are_off(&mut world, [shop, alice], 0);
        assert_eq!(world.peer(victim, liar).state, PeerState::Frozen);

        let id = ask(&mut world, alice);
        reply(&mut world, shop, id, RequestStep::Refused).unwrap();
        assert_eq!(show(&mut world, alice, id).state, RequestState::Refused);
        assert!(show(&mut world, victim, id).in_doubt);
    }
}

#[test]
fn a_company_wins_no_time_by_lying_and_cannot_withdraw_for_the_person() {
    let (mut world, alice, shop) = paired(1_806);
    let id = ask(&mut world, alice);
    let early = world.wall_clock(alice);
    both_are_off(&mut world, [shop, alice], 35);
    world.stop(shop);
    let unreceipted = ask(&mut world, alice);
    let mut evil = MaliciousPeer::take_over(&mut world, shop, alice);
    for lie in [
        step(id, RequestStep::Extended, early),
        step(id, RequestStep::Received, Timestamp::NEVER),
        step(unreceipted, RequestStep::Received, Timestamp::NEVER),
    ] {
        evil.append_and_send(&mut world, &lie, None);
    }

    expect(
        &mut world,
        &[alice],
        id,
        RequestState::Overdue,
        "2026-12-24",
    );
    expect(
        &mut world,
        &[alice],
        unreceipted,
        RequestState::Waiting,
        "2027-01-29",
    );
    evil.append_and_send(&mut world, &step(id, RequestStep::Withdrawn, early), None);
    evil.append_and_send(&mut world, &step(id, RequestStep::Done, early), None);
    assert_eq!(show(&mut world, alice, id).state, RequestState::Refused);
}

#[test]
fn a_receipt_that_was_held_back_starts_no_new_month() {
    let (mut world, alice, shop) = paired(1_809);
    world.stop(shop);
    let id = ask(&mut world, alice);
    let hers = world.inspect(alice, |tx| {
        log::load_own(tx, &Relationship::resolve(tx, "shop").unwrap()).unwrap()
    });
    let mut evil = MaliciousPeer::take_over(&mut world, shop, alice);
    let mut message = evil.message(&world, Vec::new());
    message.have = vec![Acknowledged {
        log: hers.log,
        sequence: hers.next_sequence - 1,
        hash: hers.last_hash,
    }];
    evil.send_sync(&mut world, &message);
    world.stop(alice);
    world.run_for(Duration::from_secs(40 * 86_400));
    world.start(alice);
    let receipt = step(id, RequestStep::Received, world.wall_clock(shop));
    MaliciousPeer::take_over(&mut world, shop, alice).append_and_send(&mut world, &receipt, None);
    assert!(show(&mut world, alice, id).request.body.received.is_some());
    expect(
        &mut world,
        &[alice],
        id,
        RequestState::Overdue,
        "2026-12-24",
    );
}

#[test]
fn a_person_cannot_backdate_rewrite_answer_or_flood() {
    let (mut world, alice, shop) = paired(1_807);
    let first = ask(&mut world, alice);
    both_are_off(&mut world, [shop, alice], 6);
    let mut evil = MaliciousPeer::take_over(&mut world, alice, shop);
    evil.append_and_send(&mut world, &backdated(first), None);
    evil.append_and_send(
        &mut world,
        &step(first, RequestStep::Refused, Timestamp::NEVER),
        None,
    );
    expect(
        &mut world,
        &[shop],
        first,
        RequestState::Waiting,
        "2026-12-24",
    );

    for number in (0..).take(OPEN_MAX) {
        evil.append_and_send(
            &mut world,
            &backdated(RequestId::from_bytes([number; 16])),
            None,
        );
    }

    expect(
        &mut world,
        &[shop],
        RequestId::from_bytes([0; 16]),
        RequestState::Waiting,
        "2026-12-30",
    );
    assert_eq!(
        world
            .try_run(
                shop,
                ListRequests {
                    ours: None,
                    page: full_page()
                }
            )
            .unwrap()
            .items
            .len(),
        OPEN_MAX
    );
}

#[test]
fn only_a_company_is_asked_and_not_without_end() {
    let (mut world, alice, shop) = paired(1_808);
    assert!(matches!(
        world.try_run(shop, erase("alice")),
        Err(Refusal::NotACompany { .. })
    ));

    let id = RequestId::from_bytes([1; 16]);
    MaliciousPeer::take_over(&mut world, shop, alice).append_and_send(
        &mut world,
        &backdated(id),
        None,
    );
    assert!(matches!(
        world.try_run(alice, ShowRequest(id.to_full_string())),
        Err(Refusal::NoSuchCase { .. })
    ));

    for _ in 0..OPEN_MAX {
        world.try_run(alice, erase("shop")).unwrap();
    }
    assert!(matches!(
        world.try_run(alice, erase("shop")),
        Err(Refusal::TooManyCases { .. })
    ));
}
