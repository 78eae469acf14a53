//! Tests that an answer from imports leaves with one value a month, whoever gets it and whatever is
//! computed later, and that one from a typed field follows its corrections.

use std::time::Duration;

use allod_protocol::{
    exchanges::rules::{AddRule, Rule},
    model::{
        answer::{Month, MonthlyAnswers},
        refusal::Refusal,
        relay::ComputedAnswer,
        value::Scalar,
    },
    record::answers::{ListFixedAnswers, PinAnswers},
    step::command::{self, AskState, Mode, WithAnswers},
};
use allod_sim::{
    World,
    network::NodeId,
    scenario::{GrantOptions, set},
};

use super::restore::backup;

const YEARLY: &str = "answer/energy/yearly";
const HOUR: Duration = Duration::from_secs(3_600);

/// What the node computed in a month that ends in three hours.
fn computed(world: &World, node: NodeId, month: i8, kwh: i128) -> MonthlyAnswers {
    let month = Month {
        year: 2027,
        month,
        ends: world.wall_clock(node).after(3 * HOUR),
    };
    MonthlyAnswers {
        month,
        values: vec![(ComputedAnswer::EnergyYearly, Scalar::Integer(kwh))],
        typed: Vec::new(),
    }
}

fn lend(
    world: &mut World,
    [owner, peer]: [NodeId; 2],
    mode: Mode,
    (month, kwh): (i8, i128),
) -> Result<(), Refusal> {
    let grant = world.grant_command(
        owner,
        peer,
        &[YEARLY],
        &GrantOptions {
            mode,
            ..GrantOptions::default()
        },
    );

    let outcome = world.try_run(
        owner,
        WithAnswers(computed(world, owner, month, kwh), grant),
    );
    world.run_for(Duration::from_secs(60));
    outcome.map(drop)
}

#[test]
fn a_second_company_gets_the_first_ones_value_and_no_sign_of_the_first() {
    let mut world = World::seeded(3101);
    let (alice, shop) = world.paired("alice", "shop");
    let other = world.company("other");
    world.pair(alice, other);
    assert_eq!(
        lend(&mut world, [alice, shop], Mode::Follow, (1, 2_500)),
        Err(Refusal::AnswersOnce {})
    );
    assert_eq!(
        lend(&mut world, [alice, shop], Mode::Reference, (1, 2_500)),
        Err(Refusal::AnswersOnce {})
    );
    assert_eq!(
        world.run_ok(alice, ListFixedAnswers),
        [],
        "a refused loan fixes nothing"
    );

    lend(&mut world, [alice, shop], Mode::Once, (1, 3_000)).unwrap();
    world.crash(alice);
    world.start(alice);
    world.run_for(HOUR);
    let before = world.wall_clock(alice).before(Duration::from_secs(1));
    lend(&mut world, [alice, other], Mode::Once, (1, 9_000)).unwrap();
    let held = world.read(other, alice, YEARLY).unwrap();
    assert_eq!(
        (
            held.value.to_string().as_str(),
            held.source.as_str(),
            held.version
        ),
        ("3000", "computed", 1)
    );
    assert!(held.at >= before);

    // A clock that is set back brings back that month's value, not a third one.
    for (month, kwh, expected) in [(2, 9_000, 9_000), (1, 500, 3_000)] {
        let fixed = world.run_ok(alice, PinAnswers(computed(&world, alice, month, kwh)));
        assert_eq!(fixed[0].1, Scalar::Integer(expected));
    }
}

#[test]
fn a_holder_that_was_restored_gets_the_month_that_it_was_lent() {
    let mut world = World::seeded(3102);
    let (alice, shop) = world.paired("alice", "shop");
    let earlier = backup(&world, shop);
    lend(&mut world, [alice, shop], Mode::Once, (1, 3_000)).unwrap();
    world.run_ok(alice, PinAnswers(computed(&world, alice, 2, 9_000)));
    world.stop_and_restore(shop, earlier);
    world.run_for(HOUR);
    world.settle();
    assert_eq!(world.text(shop, alice, YEARLY), "3000");
}

#[test]
fn an_answer_is_neither_written_nor_removed_nor_lent_before_it_is_computed() {
    let mut world = World::seeded(3103);
    let (alice, shop) = world.paired("alice", "shop");
    let grant = world.grant_command(
        alice,
        shop,
        &[YEARLY],
        &GrantOptions {
            mode: Mode::Once,
            ..GrantOptions::default()
        },
    );
    assert_eq!(
        world.try_run(alice, grant).unwrap_err().id(),
        "answers-not-computed"
    );

    world.run_ok(alice, PinAnswers(computed(&world, alice, 1, 3_000)));
    assert_eq!(
        world.try_run(alice, set(YEARLY, "1")).unwrap_err(),
        Refusal::AnswersAreComputed {}
    );

    let remove = command::Remove {
        path: YEARLY.parse().unwrap(),
    };
    assert_eq!(
        world.try_run(alice, remove).unwrap_err(),
        Refusal::AnswersAreComputed {}
    );
    assert_eq!(
        world.try_run(shop, PinAnswers(computed(&world, shop, 1, 500))),
        Err(Refusal::AnswersOfPersons {})
    );
}

#[test]
fn a_rule_lends_an_answer_again_only_within_its_month() {
    let mut world = World::seeded(3104);
    let (alice, shop) = world.paired("alice", "shop");
    lend(&mut world, [alice, shop], Mode::Once, (1, 3_000)).unwrap();
    world.run_ok(
        alice,
        AddRule(Rule {
            lends: true,
            peer: Some("shop".to_owned()),
            ..Rule::default()
        }),
    );

    // The shop asks in the mode follow, as an older program does.
    let asks = |world: &mut World| {
        world.ask(shop, alice, &[YEARLY], &[]);
        world.run_for(Duration::from_secs(10));
        let ask = world
            .asks(alice)
            .into_iter()
            .max_by_key(|ask| ask.at)
            .unwrap();
        (ask.mode, ask.state)
    };
    assert_eq!(asks(&mut world), (Mode::Once, AskState::Granted));

    world.run_for(3 * HOUR);
    assert_eq!(asks(&mut world), (Mode::Once, AskState::Open));
    world.run_ok(alice, PinAnswers(computed(&world, alice, 2, 9_000)));
    assert_eq!(
        asks(&mut world),
        (Mode::Once, AskState::Open),
        "somebody else got this month's"
    );
}

#[test]
fn an_answer_gets_a_grant_of_its_own_and_the_address_beside_it_follows_changes() {
    const CITY: &str = "contact/me/city";
    let mut world = World::seeded(48_301);
    let (alice, shop) = world.paired("alice", "shop");
    world.set(alice, CITY, "Paris");
    let grant = world.grant_command(alice, shop, &[YEARLY, CITY], &GrantOptions::default());
    let both = WithAnswers(computed(&world, alice, 1, 3_000), grant);
    world.run_ok(alice, both);
    world.run_ok(alice, PinAnswers(computed(&world, alice, 2, 9_000)));
    world.set(alice, CITY, "Lyon");
    world.settle();
    assert_eq!(world.text(shop, alice, CITY), "Lyon");
    assert_eq!(
        world.read(shop, alice, YEARLY).unwrap().value.to_string(),
        "3000"
    );
    assert_eq!(world.grants(shop, command::Direction::Held).len(), 2);
}

#[test]
fn a_corrected_source_corrects_the_next_loan_and_stops_a_rule() {
    const TYPED: &str = "preference/energy/yearly_kwh";
    let mut world = World::seeded(3105);
    let (alice, shop) = world.paired("alice", "shop");
    let other = world.company("other");
    world.pair(alice, other);
    let lend_typed = |world: &mut World, peer, kwh| {
        let options = GrantOptions {
            mode: Mode::Once,
            ..GrantOptions::default()
        };
        let grant = world.grant_command(alice, peer, &[YEARLY], &options);
        let answers = MonthlyAnswers {
            typed: vec![ComputedAnswer::EnergyYearly],
            ..computed(world, alice, 1, kwh)
        };
        world.run_ok(alice, WithAnswers(answers, grant));
        world.run_for(Duration::from_secs(60));
    };

    world.set(alice, TYPED, "13000");
    lend_typed(&mut world, shop, 13_000);
    let rule = Rule {
        lends: true,
        peer: Some("shop".to_owned()),
        ..Rule::default()
    };
    world.run_ok(alice, AddRule(rule));
    world.set(alice, TYPED, "3000");
    world.ask(shop, alice, &[YEARLY], &[]);
    world.run_for(Duration::from_secs(10));
    assert_eq!(world.asks(alice)[0].state, AskState::Open);

    lend_typed(&mut world, other, 3_000);
    assert_eq!(world.text(other, alice, YEARLY), "3000");
    assert_eq!(world.text(shop, alice, YEARLY), "13000", "it was lent once");
}
