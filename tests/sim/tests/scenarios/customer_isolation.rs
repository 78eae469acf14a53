//! Tests that none of a company's customers ever sees another's records.

use std::time::Duration;

use allod_imports_engine::commands::Import;
use allod_protocol::{
    model::{
        path::{FieldName, Selector},
        refusal::{Code, Refusal},
        value::Value,
    },
    operations::view,
    peer::subject::FindUnusableNames,
    step::command::{
        self, Command, FieldView, GrantState, ImportItem, Mode, NodeKind, OnMissingField,
        PeerState, PurgeState,
    },
};
use allod_sim::{
    World,
    network::NodeId,
    scenario::{GrantOptions, text_of},
};

const AMOUNT: &str = "transaction/*/amount";
const MODES: [Mode; 3] = [Mode::Follow, Mode::Once, Mode::Reference];

fn mode(mode: Mode) -> GrantOptions {
    GrantOptions {
        mode,
        ..GrantOptions::default()
    }
}

/// A shop with these customers.
fn shop<const N: usize>(seed: u64, customers: [&str; N]) -> (World, NodeId, [NodeId; N]) {
    let mut world = World::seeded(seed);
    let shop = world.company("shop");
    let customers = customers.map(|name| {
        let customer = world.person(name);
        world.pair(customer, shop);
        world.confirm_name(shop, name);
        customer
    });
    (world, shop, customers)
}

/// The amounts that a customer reads of the shop by a `*`.
fn amounts(world: &mut World, customer: NodeId, shop: NodeId) -> Vec<String> {
    world.settle();
    let records = world
        .list_lent(customer, shop, "transaction")
        .into_iter()
        .map(|(record, _)| record);
    let by_column: Vec<String> = records
        .filter(|record| record.starts_with("transaction/p-"))
        .collect();
    let amounts = by_column
        .iter()
        .map(|record| world.text(customer, shop, &format!("{record}/amount")));
    let mut amounts: Vec<String> = amounts.collect();
    amounts.sort();
    amounts
}

/// What the shop's person is shown before lending to a customer.
fn shown(world: &mut World, shop: NodeId, customer: &str, selector: &str) -> Vec<FieldView> {
    let selectors = vec![selector.parse().unwrap()];
    let preview = view::Preview {
        peer: Some(customer.to_owned()),
        selectors,
        missing: OnMissingField::Refuse,
        purpose: None,
        address: None,
    };
    world.run_ok(shop, preview)
}

fn refusal(world: &mut World, node: NodeId, command: impl Command) -> Refusal {
    world.try_run(node, command).expect_err("it is refused")
}

#[test]
fn a_shop_with_fifty_customers_lends_a_column_and_each_sees_their_own_rows() {
    let mut world = World::seeded(6_001);
    let shop = world.company("shop");
    let customers: Vec<NodeId> = (0..50)
        .map(|number| {
            let customer = world.person(&format!("customer {number}"));
            world.pair(customer, shop);
            world.confirm_name(shop, &format!("customer {number}"));
            customer
        })
        .collect();

    let record = |number: usize, of: usize| ImportItem {
        about: Some(format!("customer {of}")),
        ..ImportItem::new(
            format!("transaction/{number}").parse().unwrap(),
            vec![(
                FieldName::parse("amount").unwrap(),
                Value::text(format!("{of}: {number}")),
            )],
        )
    };
    let items = (0..200).map(|number| record(number, number % 50)).collect();
    world.run_ok(shop, Import::new(items, "till.csv"));
    for customer in &customers {
        world.grant(shop, *customer, [AMOUNT]);
    }

    // Some come after it was lent.
    let items = (200..250)
        .map(|number| record(number, number % 50))
        .collect();
    world.run_ok(shop, Import::new(items, "till.csv"));
    for (of, customer) in customers.into_iter().enumerate() {
        let mut own: Vec<String> = (0..5)
            .map(|round| format!("{of}: {}", of + 50 * round))
            .collect();
        own.sort();
        assert_eq!(amounts(&mut world, customer, shop), own);
    }
}

#[test]
fn a_column_gives_what_is_about_its_borrower_or_everybody_in_each_mode_and_that_is_what_was_shown()
{
    for (seed, how) in (6_010..).zip(MODES) {
        let (mut world, shop, [ana, ben]) = shop(seed, ["ana", "ben"]);
        for (path, about) in [
            ("1", "ana"),
            ("2", "ben"),
            ("3", "everybody"),
            ("4", "nobody"),
        ] {
            world.set_about(shop, &format!("transaction/{path}/amount"), path, about);
        }

        world.set(shop, "transaction/5/amount", "5");
        let values = shown(&mut world, shop, "ana", AMOUNT);
        let mut values: Vec<_> = values
            .iter()
            .map(|view| (text_of(&view.value), view.about.clone().unwrap()))
            .collect();
        values.sort();
        assert_eq!(
            values,
            [
                ("1".to_owned(), "ana".to_owned()),
                ("3".to_owned(), "everybody".to_owned())
            ]
        );

        world.grant_on(shop, ana, [AMOUNT], mode(how));
        world.grant_on(shop, ben, [AMOUNT], mode(how));
        if how == Mode::Reference {
            continue;
        }
        assert_eq!(amounts(&mut world, ana, shop), ["1", "3"], "{how:?}");
        assert_eq!(amounts(&mut world, ben, shop), ["2", "3"], "{how:?}");
    }
}

#[test]
fn an_ask_for_a_column_shows_and_gives_the_asker_its_own_rows() {
    let (mut world, shop, [ana, _]) = shop(6_020, ["ana", "ben"]);
    world.set_about(shop, "transaction/1/amount", "1", "ana");
    world.set_about(shop, "transaction/2/amount", "2", "ben");
    let ask = world.ask(ana, shop, &[AMOUNT], &["transaction/2/amount"]);
    world.settle();
    let (_, values) = world.run_ok(shop, view::AskDetail { ask: ask.clone() });
    assert_eq!(
        values
            .iter()
            .map(|view| text_of(&view.value))
            .collect::<Vec<_>>(),
        ["1"]
    );

    let all = command::AnswerAsk {
        ask: ask.clone(),
        only: Vec::new(),
        until: None,
        mode: None,
        lease: None,
        terms: None,
        address: None,
    };
    assert!(
        matches!(refusal(&mut world, shop, all), Refusal::AboutAnother { about, .. } if about == "ben")
    );
    world.answer_ask(shop, &ask, &[AMOUNT]);
    assert_eq!(amounts(&mut world, ana, shop), ["1"]);
}

#[test]
fn a_record_about_another_is_lent_by_no_name_in_no_mode() {
    let (mut world, shop, [ana, ben]) = shop(6_030, ["ana", "ben"]);
    world.set_about(shop, "transaction/1/amount", "1", "ana");
    for how in MODES {
        for selector in ["transaction/1/amount", "transaction/1/id"] {
            let grant = world.grant_command(shop, ben, &[selector], &mode(how));
            let refused = refusal(&mut world, shop, grant);
            assert_eq!(
                refused,
                Refusal::AboutAnother {
                    path: selector.to_owned(),
                    about: "ana".to_owned()
                }
            );
            assert_eq!(refused.code(), Code::Declined);
        }
    }

    let selectors: Vec<Selector> = vec!["transaction/1/amount".parse().unwrap()];
    for peer in [Some("ben".to_owned()), None] {
        let preview = view::Preview {
            peer,
            selectors: selectors.clone(),
            missing: OnMissingField::Refuse,
            purpose: None,
            address: None,
        };
        assert!(matches!(
            refusal(&mut world, shop, preview),
            Refusal::AboutAnother { .. }
        ));
    }

    world.grant(shop, ana, ["transaction/1/amount"]);
    assert_eq!(world.text(ana, shop, "transaction/1/amount"), "1");
    world.set(shop, "transaction/2/amount", "2");
    world.grant(shop, ben, ["transaction/2/amount"]);
    assert_eq!(
        world.text(ben, shop, "transaction/2/amount"),
        "2",
        "about nobody, and lent by its own name"
    );
}

#[test]
fn who_may_not_have_a_record_any_more_drops_it_and_who_may_now_gets_it() {
    let (mut world, shop, [ana, ben]) = shop(6_040, ["ana", "ben"]);
    world.set_about(shop, "transaction/1/amount", "first", "ana");
    for customer in [ana, ben] {
        world.grant(shop, customer, [AMOUNT]);
    }

    let single = world.grant(shop, ana, ["transaction/1/amount"]);
    assert_eq!(amounts(&mut world, ana, shop), ["first"]);
    world.set_about(shop, "transaction/1/amount", "second", "ben");
    assert_eq!(amounts(&mut world, ana, shop), [""; 0]);
    assert_eq!(
        world.refused(ana, shop, "transaction/1/amount"),
        Code::NotFound
    );
    assert_eq!(amounts(&mut world, ben, shop), ["second"]);
    assert!(
        world
            .known_to(ana, "transaction/1/amount")
            .iter()
            .all(|text| text != "second")
    );

    world.set_subject(shop, "transaction/1", "everybody");
    assert_eq!(amounts(&mut world, ana, shop), ["second"]);
    assert_eq!(
        world.text(ana, shop, "transaction/1/amount"),
        "second",
        "lent by {single} as before"
    );

    world.set_subject(shop, "transaction/1", "nobody");
    for customer in [ana, ben] {
        assert_eq!(amounts(&mut world, customer, shop), [""; 0]);
    }
    assert_eq!(
        world.text(ana, shop, "transaction/1/amount"),
        "second",
        "about nobody, and lent by its own name"
    );
}

#[test]
fn what_lies_ready_for_a_customer_stays_when_it_becomes_anothers() {
    for (seed, how) in (6_050..).zip([Mode::Follow, Mode::Once]) {
        let (mut world, shop, [ana, ben]) = shop(seed, ["ana", "ben"]);
        world.set_about(shop, "transaction/1/amount", "1", "ana");
        world.set_about(shop, "transaction/2/amount", "2", "ana");
        world.settle();
        world.cut(ana, shop);
        world.grant_on(shop, ana, [AMOUNT], mode(how));
        world.run_for(Duration::from_secs(5));
        world.set_subject(shop, "transaction/1", "ben");
        world.heal();
        world.run_for(Duration::from_secs(600));
        assert_eq!(amounts(&mut world, ana, shop), ["2"], "{how:?}");
        assert!(
            world.known_to(ana, "transaction/1/amount").is_empty(),
            "{how:?}"
        );
        world.grant_on(shop, ben, [AMOUNT], mode(how));
        assert_eq!(amounts(&mut world, ben, shop), ["1"], "{how:?}");
    }
}

#[test]
fn a_live_read_answers_with_ones_own_rows_alone() {
    let (mut world, shop, [ana, ben]) = shop(6_060, ["ana", "ben"]);
    world.set_about(shop, "transaction/1/amount", "1", "ana");
    world.set_about(shop, "transaction/2/amount", "2", "ben");
    world.grant_on(
        shop,
        ana,
        [AMOUNT, "transaction/1/amount"],
        mode(Mode::Reference),
    );
    let records = ["transaction/1", "transaction/2"].map(|record| record.parse().unwrap());
    let [own, bens] = <[String; 2]>::try_from(world.pseudonyms(shop, "ana", &records)).unwrap();
    assert_eq!(
        world.text(ana, shop, &format!("transaction/{own}/amount")),
        "1"
    );
    assert_eq!(
        world.refused(ana, shop, &format!("transaction/{bens}/amount")),
        Code::NotFound
    );
    assert_eq!(world.text(ana, shop, "transaction/1/amount"), "1");

    world.set_subject(shop, "transaction/1", "ben");
    for path in [
        format!("transaction/{own}/amount"),
        "transaction/1/amount".to_owned(),
    ] {
        assert_eq!(world.refused(ana, shop, &path), Code::NotFound, "{path}");
    }
    assert_eq!(
        world.refused(ben, shop, "transaction/1/amount"),
        Code::NoGrant
    );
}

#[test]
fn a_removed_record_is_told_to_those_alone_who_could_have_it() {
    let (mut world, shop, [ana, ben]) = shop(6_070, ["ana", "ben"]);
    world.set_about(shop, "transaction/1/amount", "1", "ana");
    for customer in [ana, ben] {
        world.grant(shop, customer, [AMOUNT]);
    }

    world.settle();
    let heard = world.peer(ben, shop).their_sequence;
    world.remove(shop, "transaction/1");
    assert_eq!(amounts(&mut world, ana, shop), [""; 0]);
    assert_eq!(
        world.peer(ben, shop).their_sequence,
        heard,
        "ben is told that another customer's record is gone"
    );

    // The same name again is another record.
    world.set(shop, "transaction/1/amount", "new");
    assert_eq!(amounts(&mut world, ana, shop), [""; 0]);
}

#[test]
fn each_sees_their_own_rows_after_a_restore_a_new_name_and_a_restart() {
    let (mut world, shop, [ana, ben]) = shop(6_080, ["ana", "ben"]);
    world.set_about(shop, "transaction/1/amount", "1", "ana");
    world.set_about(shop, "transaction/2/amount", "2", "ben");
    for customer in [ana, ben] {
        world.grant(shop, customer, [AMOUNT]);
    }

    world.settle();
    let backup = world.nodes[shop.0].disk.clone();
    world.stop_and_restore(shop, backup);
    world.run_for(Duration::from_secs(800));
    for customer in [ana, ben] {
        world.resume(shop, customer);
        world.settle();
    }

    world.run_ok(
        shop,
        command::Rename {
            old: "ana".to_owned(),
            new: "Ana Martin".to_owned(),
        },
    );
    world.set(shop, "transaction/1/amount", "1 again");
    world.stop(shop);
    world.start(shop);
    world.run_for(Duration::from_secs(60));
    assert_eq!(amounts(&mut world, ana, shop), ["1 again"]);
    assert_eq!(amounts(&mut world, ben, shop), ["2"]);

    let get = command::Get::new(vec!["transaction/1".parse().unwrap()], None);
    let fields = world.run_ok(shop, get);
    assert_eq!(fields[0].about.as_deref(), Some("Ana Martin"));
}

/// An older company home, whose records do not say whom they are about, lends like a person's.
#[test]
fn what_a_company_lent_by_a_star_before_is_suspended_once_and_goes_on_with_each_ones_own_rows() {
    let mut world = World::seeded(6_090);
    let shop = world.person("shop");
    let [ana, ben] = ["ana", "ben"].map(|name| {
        let customer = world.person(name);
        world.pair(customer, shop);
        customer
    });
    for record in ["1", "2", "3"] {
        world.set(shop, &format!("transaction/{record}/amount"), record);
    }
    let to_ana = world.grant(shop, ana, [AMOUNT, "transaction/3/amount"]);
    let to_ben = world.grant(shop, ben, [AMOUNT]);
    let single = world.grant(shop, ben, ["transaction/3/amount"]);
    assert_eq!(amounts(&mut world, ana, shop), ["1", "2", "3"]);

    world.stop(shop);
    world.nodes[shop.0].kind = NodeKind::Company;
    world.start(shop);
    world.run_for(Duration::from_secs(600));
    for (customer, grant) in [(ana, &to_ana), (ben, &to_ben)] {
        let grant = world.grant_of(shop, grant);
        assert_eq!(
            (grant.state, grant.purge),
            (GrantState::Suspended, PurgeState::Confirmed),
            "dropped at once"
        );
        assert_eq!(amounts(&mut world, customer, shop), [""; 0]);
        assert!(world.peer(shop, customer).suspended);
        assert_eq!(world.peer(shop, customer).state, PeerState::Paired);
    }
    assert_eq!(
        world.grant_of(shop, &single).state,
        GrantState::Active,
        "it has no *"
    );
    world.set_subject(shop, "transaction/1", "ana");
    world.set_subject(shop, "transaction/2", "ben");
    world.set_subject(shop, "transaction/3", "ben");
    world.stop(shop);
    world.start(shop);
    world.settle();
    assert_eq!(
        world.grant_of(shop, &to_ana).state,
        GrantState::Suspended,
        "until its person says so"
    );
    let going = world.resume(shop, ana);
    assert_eq!(going.len(), 1);
    assert_eq!(
        going[0].selectors,
        [AMOUNT.parse().unwrap()],
        "transaction/3 is about another"
    );
    assert_eq!(amounts(&mut world, ana, shop), ["1"]);
    assert!(matches!(
        refusal(
            &mut world,
            shop,
            command::Resume {
                peer: "ana".to_owned()
            }
        ),
        Refusal::NotSuspended { .. }
    ));
    // What is suspended can be taken back for good.
    world.revoke(shop, &to_ben);
    assert_eq!(world.grant_of(shop, &to_ben).state, GrantState::Revoked);
    assert!(!world.peer(shop, ben).suspended);
    assert!(matches!(
        refusal(
            &mut world,
            shop,
            command::Resume {
                peer: "ben".to_owned()
            }
        ),
        Refusal::NotSuspended { .. }
    ));
}

#[test]
fn only_a_company_says_whom_a_record_is_about_and_only_of_those_whom_it_knows() {
    let (mut world, shop, [ana]) = shop(6_100, ["ana"]);
    let set = |whom: &str| {
        let about = vec![("transaction/1".parse().unwrap(), whom.to_owned())];
        command::Set {
            items: Vec::new(),
            about,
        }
    };
    assert_eq!(refusal(&mut world, ana, set("shop")), Refusal::AboutUs {});

    world.set(shop, "transaction/1/amount", "1");
    let unknown = Refusal::AboutUnknown {
        name: "Bob".to_owned(),
    };
    assert_eq!(refusal(&mut world, shop, set("Bob")), unknown);

    let names = ["ana", "Bob", "everybody", "nobody"]
        .map(str::to_owned)
        .to_vec();
    assert_eq!(
        world.try_run(shop, FindUnusableNames(names.clone())),
        Ok(vec![("Bob".to_owned(), unknown)])
    );
    assert_eq!(
        world.try_run(ana, FindUnusableNames(names)),
        Err(Refusal::AboutUs {})
    );
}

#[test]
fn nobody_is_told_who_has_anothers_record() {
    let (mut world, shop, [ana, ben]) = shop(6_110, ["ana", "ben"]);
    world.set_about(shop, "transaction/1/amount", "1", "ana");
    for customer in [ana, ben] {
        world.grant(shop, customer, [AMOUNT]);
    }

    world.settle();
    let access = view::AccessField {
        path: "transaction/1/amount".parse().unwrap(),
    };
    let grants = world.run_ok(shop, access);
    assert_eq!(
        grants
            .iter()
            .map(|grant| grant.peer.as_str())
            .collect::<Vec<_>>(),
        ["ana"]
    );
}
