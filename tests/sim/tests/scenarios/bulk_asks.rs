//! Tests that asking all customers reaches each of them once, passes over the right ones, and
//! survives a crash.

use std::time::Duration;

use allod_protocol::{
    model::{purpose::Purpose, refusal::Refusal},
    operations::{peer_overview::ReadPeerOverview, view},
    sharing::ask_everybody::{
        ASKED_AT_ONCE, BeginRound, CountPage, LastRound, Round, Stage, Tally,
    },
    step::command::{AskState, DeclineAsk, Mode, PairingAsk},
};
use allod_sim::{World, network::NodeId};

const CITY: &str = "contact/me/city";
const PHONE: &str = "contact/me/phone";
const A_WHILE: Duration = Duration::from_secs(900);

fn question(purpose: &str) -> PairingAsk {
    PairingAsk {
        duration: None,
        required: vec![CITY.parse().unwrap()],
        optional: vec![PHONE.parse().unwrap()],
        purpose: Purpose::parse(purpose).unwrap(),
        until: None,
        mode: Mode::Follow,
        terms: None,
        reason: None,
        benefit: None,
    }
}

fn shop_with(seed: u64, customers: usize) -> (World, NodeId, Vec<NodeId>) {
    let mut world = World::seeded(seed);
    let shop = world.company("shop");
    let people =
        Vec::from_iter((0..customers).map(|number| world.person(&format!("person{number}"))));
    people.iter().for_each(|person| world.pair(shop, *person));
    world.settle();
    (world, shop, people)
}

fn last(world: &mut World, shop: NodeId) -> Round {
    world.run_ok(shop, LastRound).expect("a round")
}

fn open_asks(world: &mut World, person: NodeId) -> usize {
    world
        .asks(person)
        .iter()
        .filter(|ask| ask.state == AskState::Open)
        .count()
}

#[test]
fn only_those_with_something_new_to_answer_are_asked_and_the_count_says_so_beforehand() {
    let (mut world, shop, people) = shop_with(3_101, 5);
    let [chose_a_part, silent, took_back, left, _] = people[..] else {
        unreachable!()
    };
    for person in [chose_a_part, silent, took_back] {
        world.set(person, CITY, "Lyon");
        let ask = world.ask(shop, person, &[CITY], &[PHONE]);
        world.settle();
        if person != silent {
            let grant = world.answer_ask(person, &ask, &[CITY]);
            if person == took_back {
                world.revoke(person, &grant);
            }
        }
    }
    world.forget(left, shop);
    world.settle();
    let count = |purpose| CountPage {
        question: question(purpose),
        tally: Tally::default(),
        after: None,
    };
    let expected = Tally {
        asked: 2,
        lending: 1,
        waiting: 1,
        unable: 0,
        declined: 0,
    };
    assert_eq!(world.run_ok(shop, count("delivery")), (expected, None));
    assert_eq!(
        world.run_ok(shop, count("marketing")).0.asked,
        4,
        "a loan for one purpose is none for another"
    );
    assert_eq!(
        world.try_run(silent, BeginRound(question("delivery"))),
        Err(Refusal::OnlyCompanies {})
    );
    assert_eq!(world.asks(shop).len(), 3, "counting asks nobody");

    for tally in [
        expected,
        Tally {
            asked: 0,
            waiting: 3,
            ..expected
        },
    ] {
        world.run_ok(shop, BeginRound(question("delivery")));
        world.run_for(A_WHILE);
        let round = last(&mut world, shop);
        assert_eq!((round.stage, round.tally), (Stage::Done, tally));
        assert_eq!(
            Vec::from_iter(people.iter().map(|person| open_asks(&mut world, *person))),
            [0, 1, 1, 0, 1]
        );
    }
    let name = world.name(took_back).to_owned();
    let states = Vec::from_iter(
        world
            .run_ok(shop, ReadPeerOverview(name))
            .asks
            .iter()
            .map(|ask| ask.state),
    );
    assert_eq!(
        states,
        [AskState::Open, AskState::Partly],
        "one customer's asks, the open one first"
    );
}

#[test]
fn a_round_goes_on_after_a_crash_and_asks_nobody_twice() {
    let (mut world, shop, people) = shop_with(3_102, ASKED_AT_ONCE + 2);
    world.submit(shop, BeginRound(question("delivery")));
    let second = world.try_run(shop, BeginRound(question("marketing")));
    assert!(
        matches!(second, Err(Refusal::StillAskingEverybody { .. })),
        "{second:?}"
    );

    // The first boundary is before the job's first commit, so the crash comes before its second
    // one.
    world.crash_after(shop, 1);
    world.run_for(Duration::from_secs(1));
    assert!(world.recover(shop));

    world.run_for(A_WHILE);
    let round = last(&mut world, shop);
    assert_eq!(
        (round.stage, round.tally.asked, round.tally.waiting),
        (Stage::Done, people.len() as u64, 0)
    );
    assert!(
        people
            .iter()
            .all(|person| open_asks(&mut world, *person) == 1)
    );
}

#[test]
fn a_full_disk_stops_a_round_and_the_round_says_so() {
    let (mut world, shop, _) = shop_with(3_103, 1);
    world.submit(shop, BeginRound(question("delivery")));
    world.fill_disk(shop);
    world.run_for(A_WHILE);
    let round = last(&mut world, shop);
    assert_eq!(round.stage, Stage::Stopped);

    let sent = world
        .run_ok(
            shop,
            view::ListAsks {
                direction: None,
                only_open: false,
                page: allod_sim::scenario::full_page(),
            },
        )
        .items;
    assert_eq!(round.tally.asked, sent.len() as u64);
}

#[test]
fn whoever_said_no_to_a_purpose_is_left_out_until_she_lends_for_it() {
    let (mut world, shop, people) = shop_with(3_109, 2);
    let refuser = people[0];
    world.set(refuser, "contact/me/email", "ana@example.org");
    let ask = world.ask(shop, refuser, &["contact/me/email"], &[]);
    world.settle();
    world.run_ok(refuser, DeclineAsk { ask, reason: None });
    world.settle();

    world.run_ok(shop, BeginRound(question("delivery")));
    world.run_for(A_WHILE);
    let tally = last(&mut world, shop).tally;
    assert_eq!((tally.asked, tally.declined), (1, 1));
    assert_eq!(open_asks(&mut world, refuser), 0);

    let declined = |world: &mut World, purpose| {
        let count = CountPage {
            question: question(purpose),
            tally: Tally::default(),
            after: None,
        };
        world.run_ok(shop, count).0.declined
    };
    assert_eq!(declined(&mut world, "marketing"), 0);

    let ask = world.ask(shop, refuser, &["contact/me/email"], &[]);
    world.settle();
    world.answer_ask(refuser, &ask, &[]);
    world.settle();
    assert_eq!(declined(&mut world, "delivery"), 0);
}
