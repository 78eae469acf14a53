//! An honest company reads a loan for at most 90 days after it last heard from its lender, and reads
//! its relays before it serves.

use std::time::Duration;

use allod_protocol::{
    model::{
        limits::{LEASE_DEFAULT, LEASE_MAX},
        refusal::{Code, Refusal},
    },
    peer::{platform::Platform, quiet_start::StartCause},
    step::command::{self, Direction, Mode},
};
use allod_sim::{World, absence::Absence, network::NodeId, scenario::GrantOptions};

const CITY: &str = "contact/me/city";
const MINUTE: Duration = Duration::from_secs(60);
const DAY: Duration = Duration::from_secs(86_400);

fn once() -> GrantOptions {
    GrantOptions {
        mode: Mode::Once,
        ..GrantOptions::default()
    }
}

/// A customer on a phone, and a shop that she reaches only through its relay.
fn at_relay(seed: u64) -> (World, NodeId, NodeId) {
    let mut world = World::seeded(seed);
    let shop = world.company("shop");
    world.add_relay(shop, "one");
    let alice = world.person_behind_nat("alice");
    world.stop(alice);
    world.nodes[alice.0].platform = Platform::Phone;
    world.start(alice);
    world.pair(shop, alice);
    world.set(alice, CITY, "Paris");
    (world, alice, shop)
}

/// Lets time pass while both are off.
fn pass(world: &mut World, nodes: [NodeId; 2], span: Duration) {
    nodes.into_iter().for_each(|node| world.stop(node));
    world.run_for(span);
}

#[test]
fn the_promise_holds_through_long_absences_moves_thieves_and_restores() {
    let reports = Vec::from_iter((0..8).map(|seed| Absence::from_seed(seed).run()));
    for fault in [
        "she is away for long",
        "the shop is away for long",
        "a move lasts long",
        "a saved address is removed",
        "a thief uses a backup",
        "restore",
    ] {
        assert!(
            reports
                .iter()
                .any(|report| report.faults.contains_key(fault)),
            "{fault}"
        );
    }
    let reads = reports.iter().flat_map(|report| report.events.values());
    assert!(reads.sum::<u64>() > 100, "the shop has read too little");
}

#[test]
fn what_was_lent_once_pauses_after_ninety_days_of_silence_and_resumes_when_she_is_heard() {
    let (mut world, alice, shop) = at_relay(113_001);
    world.grant_on(alice, shop, [CITY], once());
    world.settle();

    pass(&mut world, [alice, shop], LEASE_MAX - DAY);
    world.start(shop);
    assert_eq!(world.text(shop, alice, CITY), "Paris");
    pass(&mut world, [alice, shop], 2 * DAY);
    world.start(shop);
    assert_eq!(world.refused(shop, alice, CITY), Code::LeaseOver);

    world.start(alice);
    world.run_for(MINUTE);
    assert_eq!(world.text(shop, alice, CITY), "Paris");
}

#[test]
fn a_revocation_in_mode_once_names_the_end_of_its_lease() {
    let (mut world, alice, shop) = at_relay(113_002);
    let terms = GrantOptions {
        lease: Some(7 * DAY),
        ..once()
    };
    let grant = world.grant_on(alice, shop, [CITY], terms);
    world.settle();
    let heard = world.wall_clock(alice);
    pass(&mut world, [alice, shop], MINUTE);
    world.set_relay_down("one", true);

    world.start(alice);
    let date = world.revoke(alice, &grant).lease_until.unwrap();
    assert!(heard.after(7 * DAY - MINUTE) < date && date < heard.after(7 * DAY + 3 * MINUTE));
}

#[test]
fn a_shop_that_starts_or_wakes_serves_nothing_before_its_slow_relay_is_read() {
    for has_slept in [false, true] {
        let (mut world, alice, shop) = at_relay(113_003);
        let grant = world.grant(alice, shop, [CITY]);
        world.settle();
        world.stop(shop);
        world.run_for(MINUTE);
        world.relays.answer_delay_us = 9_000_000;

        if has_slept {
            world.stop(alice);
            world.start(shop);
            assert_eq!(world.text(shop, alice, CITY), "Paris");
            world.cut(alice, shop);
            world.start(alice);
        }
        world.revoke(alice, &grant);
        if has_slept {
            // The monotonic clock stands still during sleep.
            world.set_clock_ahead(shop, 3_600_000);
        }

        world.start(shop);
        assert_eq!(
            world.refused(shop, alice, CITY),
            Code::Revoked,
            "{has_slept}"
        );
    }
}

#[test]
fn a_phone_that_a_code_starts_renews_a_lease_that_is_more_than_half_used() {
    let (mut world, alice, shop) = at_relay(113_004);
    world.grant_on(alice, shop, [CITY], once());
    world.settle();
    world.nodes[alice.0].started_by = StartCause::Code;

    for _ in 0..3 {
        pass(&mut world, [alice, shop], 50 * DAY);
        world.start(shop);
        assert_eq!(world.text(shop, alice, CITY), "Paris");
        world.start(alice);
        world.run_for(Duration::from_secs(20));
    }
}

#[test]
fn a_request_proposes_a_lease_and_she_may_choose_another() {
    let mut world = World::seeded(113_005);
    let (alice, shop) = world.paired("alice", "shop");
    world.set(alice, CITY, "Paris");
    let ask = |world: &World, lease| command::Ask {
        lending: world
            .grant_command(shop, alice, &[CITY], &GrantOptions::default())
            .lending,
        optional: Vec::new(),
        reason: None,
        benefit: None,
        lease,
    };

    for (proposed, chosen, expected) in [
        (None, None, LEASE_DEFAULT),
        (Some(60 * DAY), None, 60 * DAY),
        (Some(60 * DAY), Some(3 * DAY), 3 * DAY),
    ] {
        let id = world.run_ok(shop, ask(&world, proposed));
        world.settle();
        let shown = world.asks(alice).into_iter().find(|ask| ask.ask == id);
        assert_eq!(shown.unwrap().lease, proposed);

        let answer = command::AnswerAsk {
            ask: id,
            only: Vec::new(),
            until: None,
            mode: None,
            lease: chosen,
            terms: None,
            address: None,
        };
        let grant = world.run_ok(alice, answer).grant;
        let mut held = world.stored_grants(shop, Direction::Held).into_iter();
        let held = held.find(|held| held.id.to_string() == grant);
        assert_eq!(held.unwrap().lease(), Some(expected));
    }

    for bad in [MINUTE, DAY + MINUTE, 91 * DAY] {
        let refused = world.try_run(shop, ask(&world, Some(bad)));
        assert_eq!(refused, Err(Refusal::BadProposedLease { days: 90 }));
    }
}

#[test]
fn the_date_for_a_detail_that_was_taken_back_stays_while_the_rest_of_its_loan_is_renewed() {
    let (mut world, alice, shop) = at_relay(113_020);
    world.set(alice, "contact/me/phone", "0612");
    world.grant(alice, shop, [CITY, "contact/me/phone"]);
    world.settle();
    world.stop(shop);
    world.run_for(MINUTE);
    world.revoke_fields(alice, shop, &[CITY]);
    let latest = world.wall_clock(alice).after(LEASE_MAX);

    pass(&mut world, [alice, shop], 60 * DAY);
    world.start(alice);
    world.run_for(10 * MINUTE);
    let undelivered = world.peer(alice, shop).undelivered_revocations.unwrap();
    assert!(undelivered.readable_until <= latest);
}
