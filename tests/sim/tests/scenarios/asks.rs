//! Tests of asks that are granted in full or in part, declined, or withdrawn.

use std::time::Duration;

use allod_protocol::{
    model::{
        limits::{LEASE_DEFAULT, LEASE_MAX, TEXT_MAX_BYTES},
        purpose::Purpose,
        refusal::{Code, Refusal},
    },
    operations::view,
    step::command::{self, AskState, Direction, Lending, Mode},
};
use allod_sim::{World, network::NodeId};

fn state(world: &mut World, node: NodeId) -> AskState {
    world.asks(node).last().expect("an ask").state
}

fn with_contact(seed: u64) -> (World, NodeId, NodeId) {
    let mut world = World::seeded(seed);
    let (alice, shop) = world.paired("alice", "shop");
    world.set(alice, "contact/me/city", "Paris");
    world.set(alice, "contact/me/email", "alice@example.org");
    world.set(alice, "contact/me/street", "3 rue des Lilas");
    (world, alice, shop)
}

#[test]
fn some_of_what_was_asked_is_lent_and_the_rest_is_not() {
    let (mut world, alice, shop) = with_contact(60);
    world.ask(
        shop,
        alice,
        &["contact/me/city", "contact/me/email"],
        &["contact/me/street"],
    );
    world.settle();
    let asked = world.asks(alice).remove(0);
    assert_eq!(asked.state, AskState::Open);
    assert_eq!(asked.reason.as_deref(), Some("to deliver order 7"));
    assert_eq!(
        asked
            .selectors
            .iter()
            .filter(|(_, required)| *required)
            .count(),
        2
    );

    world.answer_ask(alice, &asked.ask, &["contact/me/city", "contact/me/email"]);
    world.settle();
    assert_eq!(world.text(shop, alice, "contact/me/city"), "Paris");
    assert_eq!(
        world.refused(shop, alice, "contact/me/street"),
        Code::NoGrant
    );
    assert_eq!(state(&mut world, alice), AskState::Partly);
    assert_eq!(state(&mut world, shop), AskState::Partly);
}

#[test]
fn all_of_what_was_asked_is_lent() {
    let (mut world, alice, shop) = with_contact(61);
    world.ask(shop, alice, &["contact/me/city"], &["contact/me/street"]);
    world.settle();
    let ask = world.asks(alice).remove(0).ask;
    world.answer_ask(alice, &ask, &[]);
    world.settle();
    assert_eq!(
        world.text(shop, alice, "contact/me/street"),
        "3 rue des Lilas"
    );
    assert_eq!(state(&mut world, shop), AskState::Granted);

    let again = world
        .try_run(
            alice,
            command::AnswerAsk {
                ask,
                only: Vec::new(),
                until: None,
                mode: None,
                lease: None,
                terms: None,
                address: None,
            },
        )
        .unwrap_err();
    assert_eq!(again.code(), Code::Conflict);
}

#[test]
fn silence_is_no_and_no_is_no() {
    let (mut world, alice, shop) = with_contact(62);
    world.ask(shop, alice, &["contact/me/city"], &[]);
    world.settle();
    assert_eq!(world.refused(shop, alice, "contact/me/city"), Code::NoGrant);

    let ask = world.asks(alice).remove(0).ask;
    world.run_ok(
        alice,
        command::DeclineAsk {
            ask,
            reason: Some("not needed".to_owned()),
        },
    );
    world.settle();
    assert_eq!(world.refused(shop, alice, "contact/me/city"), Code::NoGrant);

    let asked = world.asks(shop).remove(0);
    assert_eq!(asked.state, AskState::Declined);
    assert_eq!(asked.declined_because.as_deref(), Some("not needed"));
}

#[test]
fn an_ask_that_was_withdrawn_cannot_be_answered() {
    let (mut world, alice, shop) = with_contact(63);
    let ask = world.ask(shop, alice, &["contact/me/city"], &[]);
    world.settle();
    world.run_ok(shop, command::WithdrawAsk { ask: ask.clone() });
    world.settle();
    assert_eq!(state(&mut world, alice), AskState::Withdrawn);

    let late = world
        .try_run(
            alice,
            command::AnswerAsk {
                ask,
                only: Vec::new(),
                until: None,
                mode: None,
                lease: None,
                terms: None,
                address: None,
            },
        )
        .unwrap_err();
    assert_eq!(late.code(), Code::Conflict);
}

#[test]
fn an_ask_waits_for_a_person_who_is_away() {
    let (mut world, alice, shop) = with_contact(64);
    world.stop(alice);
    world.settle();
    world.ask(shop, alice, &["contact/me/city"], &[]);
    world.start(alice);
    world.run_for(Duration::from_secs(400));
    assert_eq!(state(&mut world, alice), AskState::Open);
}

#[test]
fn an_answer_and_a_withdrawal_that_cross_leave_what_was_lent_and_both_sides_agree() {
    let (mut world, alice, shop) = with_contact(65);
    let ask = world.ask(shop, alice, &["contact/me/city"], &[]);
    world.settle();
    world.submit(shop, command::WithdrawAsk { ask: ask.clone() });
    world.submit(
        alice,
        command::AnswerAsk {
            ask,
            only: Vec::new(),
            until: None,
            mode: None,
            lease: None,
            terms: None,
            address: None,
        },
    );
    world.settle();

    // The grant stands on both sides, whatever became of the ask.
    assert_eq!(world.text(shop, alice, "contact/me/city"), "Paris");
    let given = world.grants(alice, Direction::Given);
    let held = world.grants(shop, Direction::Held);
    assert_eq!(given[0].grant, held[0].grant);
}

#[test]
fn the_ask_of_an_ended_relationship_is_open_on_neither_side() {
    let (mut world, alice, shop) = with_contact(69);
    let ask = world.ask(shop, alice, &["contact/me/city"], &[]);
    world.settle();
    assert_eq!(state(&mut world, alice), AskState::Open);

    world.forget(alice, shop);
    world.settle();
    assert_eq!(
        [alice, shop].map(|node| state(&mut world, node)),
        [AskState::Withdrawn; 2]
    );
    let (ask, values) = world.run_ok(alice, view::AskDetail { ask });
    assert_eq!((ask.state, values.len()), (AskState::Withdrawn, 0));
}

#[test]
fn a_peer_can_have_so_many_open_asks_and_no_more() {
    let (mut world, alice, shop) = with_contact(66);
    let asks: Vec<String> = (0..32)
        .map(|_| world.ask(shop, alice, &["contact/me/city"], &[]))
        .collect();
    let lending = Lending {
        peer: "alice".into(),
        selectors: vec!["contact/me/city".parse().unwrap()],
        purpose: Purpose::parse("DeliveryOfGoods").unwrap(),
        until: None,
        mode: Mode::Follow,
        terms: None,
    };

    let command = || command::Ask {
        lending: lending.clone(),
        optional: Vec::new(),
        reason: None,
        benefit: None,
        lease: None,
    };
    let refused = world.try_run(shop, command()).unwrap_err();
    assert_eq!(refused.code(), Code::Conflict);

    world.settle();
    assert_eq!(world.asks(alice).len(), 32);
    // The limit counts each direction separately, and an ended ask frees a slot.
    world.ask(alice, shop, &["transaction/order-7/amount"], &[]);
    world.run_ok(
        shop,
        command::WithdrawAsk {
            ask: asks[0].clone(),
        },
    );
    world.run_ok(shop, command());
    world.settle();
    assert_eq!(world.asks(alice).len(), 34);
}

#[test]
fn an_ask_is_answered_by_whoever_was_asked_and_with_what_was_asked_for() {
    let (mut world, alice, shop) = with_contact(67);
    let ask = world.ask(shop, alice, &["contact/me/city"], &["contact/me/street"]);
    world.settle();
    let answer = |only: &[&str]| command::AnswerAsk {
        ask: ask.clone(),
        only: only
            .iter()
            .map(|selector| selector.parse().unwrap())
            .collect(),
        until: None,
        mode: None,
        lease: None,
        terms: None,
        address: None,
    };
    world.set(shop, "contact/me/city", "Rennes");
    assert!(matches!(
        world.try_run(shop, answer(&[])).unwrap_err(),
        Refusal::OwnAsk { .. }
    ));

    let withdraw = command::WithdrawAsk { ask: ask.clone() };
    assert!(matches!(
        world.try_run(alice, withdraw).unwrap_err(),
        Refusal::NotOwnAsk { .. }
    ));

    let more = world
        .try_run(alice, answer(&["contact/me/city", "contact/me/email"]))
        .unwrap_err();
    assert!(matches!(more, Refusal::NotAsked { .. }), "{more:?}");

    let values = |world: &mut World| {
        world
            .run_ok(alice, view::AskDetail { ask: ask.clone() })
            .1
            .len()
    };
    assert_eq!(
        (values(&mut world), state(&mut world, alice)),
        (2, AskState::Open)
    );

    world.run_ok(
        alice,
        command::DeclineAsk {
            ask: ask.clone(),
            reason: None,
        },
    );
    assert_eq!(values(&mut world), 0, "what is over shows no values");

    for node in [alice, shop] {
        assert!(world.stored_grants(node, Direction::Given).is_empty());
    }
}

#[test]
fn the_beginning_of_a_name_fits_up_to_its_last_letter() {
    let (mut world, alice, shop) = with_contact(67);
    world.ask(shop, alice, &["contact/me/city"], &[]);
    world.settle();
    let ask = world.asks(alice).remove(0).ask;
    let grant = world.grant(alice, shop, ["contact/me/email"]);

    // An odd number of letters ends inside of a byte.
    for end in 8..=9 {
        let other = |name: &str| {
            let last = if &name[end..=end] == "0" { "1" } else { "0" };
            format!("{}{last}", &name[..end])
        };
        let refused = world.try_run(alice, view::AskDetail { ask: other(&ask) });
        assert!(
            matches!(refused, Err(Refusal::NoSuchAsk { .. })),
            "{ask}: {refused:?}"
        );

        let refused = world.try_run(
            alice,
            view::GrantDetail {
                grant: other(&grant),
            },
        );
        assert!(
            matches!(refused, Err(Refusal::NoSuchGrant { .. })),
            "{grant}: {refused:?}"
        );

        world.run_ok(
            alice,
            view::AskDetail {
                ask: ask[..=end].to_owned(),
            },
        );
        world.run_ok(
            alice,
            view::GrantDetail {
                grant: grant[..=end].to_owned(),
            },
        );
    }
}

#[test]
fn an_answer_lends_on_the_terms_that_were_asked_for_and_no_others() {
    let (mut world, alice, shop) = with_contact(68);
    let mut asked = Vec::new();
    let mut lent = Vec::new();
    for (mode, lease) in [
        (Mode::Follow, Some(LEASE_DEFAULT)),
        (Mode::Once, Some(LEASE_MAX)),
        (Mode::Reference, None),
    ] {
        let until = Some(
            world
                .wall_clock(shop)
                .after(Duration::from_secs(30 * 86_400)),
        );
        let lending = Lending {
            peer: "alice".into(),
            selectors: vec!["contact/me/city".parse().unwrap()],
            purpose: Purpose::parse("DeliveryOfGoods").unwrap(),
            until,
            mode,
            terms: None,
        };

        world.run_ok(
            shop,
            command::Ask {
                lending,
                optional: Vec::new(),
                reason: None,
                benefit: None,
                lease: None,
            },
        );
        world.settle();

        let ask = world
            .asks(alice)
            .into_iter()
            .find(|ask| ask.state == AskState::Open)
            .unwrap()
            .ask;
        let grant = world.answer_ask(alice, &ask, &[]);
        let row = world
            .stored_grants(alice, Direction::Given)
            .into_iter()
            .find(|row| row.id.to_string() == grant);
        lent.extend(row.map(|row| (row.mode, row.not_after, row.lease())));
        asked.push((mode, until, lease));
    }
    assert_eq!(lent, asked);
}

#[test]
fn what_is_asked_for_twice_is_refused_and_never_written() {
    let (mut world, alice, shop) = with_contact(69);
    let city = || vec!["contact/me/city".parse().unwrap()];
    let lending = Lending {
        peer: "alice".into(),
        selectors: city(),
        purpose: Purpose::parse("DeliveryOfGoods").unwrap(),
        until: None,
        mode: Mode::Follow,
        terms: None,
    };

    let twice = command::Ask {
        lending,
        optional: city(),
        reason: None,
        benefit: None,
        lease: None,
    };
    let refused = world.try_run(shop, twice);
    assert!(
        matches!(refused, Err(Refusal::BadSelection { .. })),
        "{refused:?}"
    );

    world.ask(shop, alice, &["contact/me/city"], &[]);
    world.settle();
    assert_eq!(
        state(&mut world, alice),
        AskState::Open,
        "they still hear each other"
    );
}

#[test]
fn a_no_that_is_longer_than_the_other_side_reads_is_refused_and_never_written() {
    let (mut world, alice, shop) = with_contact(69);
    world.ask(shop, alice, &["contact/me/city"], &[]);
    world.settle();
    let ask = world.asks(alice).remove(0).ask;
    let decline = |bytes| command::DeclineAsk {
        ask: ask.clone(),
        reason: Some("x".repeat(bytes)),
    };
    let refused = world.try_run(alice, decline(TEXT_MAX_BYTES + 1));
    assert!(
        matches!(refused, Err(Refusal::TextTooLong { .. })),
        "{refused:?}"
    );

    world.run_ok(alice, decline(TEXT_MAX_BYTES));
    world.settle();
    assert_eq!(
        state(&mut world, shop),
        AskState::Declined,
        "they still hear each other"
    );
}

#[test]
fn whoever_answers_says_until_when_whatever_was_asked_for() {
    let (mut world, alice, shop) = with_contact(70);
    let lending = Lending {
        peer: "alice".into(),
        selectors: vec!["contact/me/city".parse().unwrap()],
        purpose: Purpose::parse("DeliveryOfGoods").unwrap(),
        until: Some(
            world
                .wall_clock(shop)
                .after(Duration::from_secs(30 * 86_400)),
        ),
        mode: Mode::Follow,
        terms: None,
    };
    let benefit = Some("a tenth less".to_owned());

    world.run_ok(
        shop,
        command::Ask {
            lending,
            optional: Vec::new(),
            reason: None,
            benefit,
            lease: None,
        },
    );
    world.settle();
    let asked = world.asks(alice).remove(0);
    assert_eq!(asked.benefit.as_deref(), Some("a tenth less"));

    let ask = asked.ask;
    let until = Some(
        world
            .wall_clock(alice)
            .after(Duration::from_secs(5 * 86_400)),
    );
    world.run_ok(
        alice,
        command::AnswerAsk {
            ask,
            only: Vec::new(),
            until,
            mode: None,
            lease: None,
            terms: None,
            address: None,
        },
    );
    assert_eq!(
        world.stored_grants(alice, Direction::Given)[0].not_after,
        until
    );
}

#[test]
fn an_ask_of_a_peer_that_was_forgotten_is_not_answered_any_more() {
    let (mut world, alice, shop) = with_contact(71);
    world.ask(shop, alice, &["contact/me/city"], &[]);
    world.settle();
    let ask = world.asks(alice).remove(0).ask;
    world.forget(alice, shop);
    let late = world
        .try_run(
            alice,
            command::AnswerAsk {
                ask,
                only: Vec::new(),
                until: None,
                mode: None,
                lease: None,
                terms: None,
                address: None,
            },
        )
        .unwrap_err();
    assert_eq!(late.code(), Code::Conflict);
    assert!(world.stored_grants(alice, Direction::Given).is_empty());
}

#[test]
fn what_an_answer_left_out_can_be_added_once() {
    const CITY: &str = "contact/me/city";
    const EMAIL: &str = "contact/me/email";
    let (mut world, alice, shop) = with_contact(69);
    let ask = world.ask(shop, alice, &[CITY, EMAIL], &[]);
    world.settle();
    let first = world.answer_ask(alice, &ask, &[CITY]);
    world.revoke(alice, &first);

    let refuses = |world: &mut World, only: &[&str]| {
        let answer = command::AnswerAsk {
            ask: ask.clone(),
            only: only.iter().map(|text| text.parse().unwrap()).collect(),
            until: None,
            mode: None,
            lease: None,
            terms: None,
            address: None,
        };
        matches!(world.try_run(alice, answer), Err(Refusal::AskIsOver { .. }))
    };
    assert!(refuses(&mut world, &[]), "a blanket yes adds nothing");
    assert!(refuses(&mut world, &[CITY, EMAIL]), "she took it back");

    world.answer_ask(alice, &ask, &[EMAIL]);
    world.settle();
    assert_eq!(world.text(shop, alice, EMAIL), "alice@example.org");
    assert_eq!(
        [alice, shop].map(|node| state(&mut world, node)),
        [AskState::Granted; 2]
    );
    assert!(refuses(&mut world, &[EMAIL]));
}
