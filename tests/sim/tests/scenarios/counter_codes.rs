//! The lasting code at a company's counter: honest scanners, floods, and somebody in between.

use std::time::Duration;

use allod_crypto::{Invitation, InvitationError};
use allod_protocol::{
    exchanges::rules::{AddRule, Rule},
    model::refusal::Refusal,
    peer::pairing::code::RemoveCode,
    step::{
        command,
        command::{AskState, CodeView, PeerState},
    },
};
use allod_sim::{World, network::NodeId};

use super::{check_ins::lend_by, invitations::asking};

const CITY: &str = "contact/me/city";

fn counter(seed: u64) -> (World, NodeId, CodeView) {
    let mut world = World::seeded(seed);
    let shop = world.company("shop");
    let code = world.run_ok(
        shop,
        command::AddCode {
            ask: Some(asking(CITY)),
            at: command::CodeAddresses::Here,
        },
    );
    (world, shop, code)
}

fn connects(world: &mut World, scanner: NodeId, code: &CodeView) {
    world.connect_by_code(scanner, &code.text);
    world.settle();
}

fn refusal(world: &mut World, node: NodeId, text: &str) -> Option<Refusal> {
    world.scan(node, text).err()
}

#[test]
fn a_code_connects_one_after_another_with_nobody_at_the_shop_until_it_is_withdrawn() {
    let (mut world, shop, code) = counter(30_200);
    let [alice, bob, carol] = ["alice", "bob", "carol"].map(|name| world.person_behind_nat(name));

    world.set(alice, CITY, "Lyon");
    let lent = lend_by(&mut world, alice, &code.text);
    world.crash(shop);
    world.start(shop);
    connects(&mut world, bob, &code);

    let hers = world.peer(alice, shop);
    let mut theirs = world.run_ok(shop, command::Peers {});
    theirs.sort_by_key(|peer| peer.since);
    assert_eq!((hers.state, theirs.len()), (PeerState::Paired, 2));
    assert_eq!(
        (theirs[0].number, theirs[0].by_code, &theirs[0].account),
        (lent.number, true, &None)
    );
    assert_ne!(theirs[1].number, lent.number);

    let accept = command::Accept {
        text: code.text.clone(),
        petname: None,
    };
    assert_eq!(
        world.try_run(carol, accept).err(),
        Some(Refusal::CodeNeedsCheckIn {})
    );

    world.stop(shop);
    assert_eq!(
        refusal(&mut world, carol, &code.text),
        Some(Refusal::CounterSilent {})
    );
    world.start(shop);
    assert_eq!(
        refusal(&mut world, shop, &code.text),
        Some(Refusal::InvitationOwn {})
    );

    world.run_ok(
        shop,
        RemoveCode {
            code: code.id.short(),
        },
    );
    assert!(world.run_ok(shop, command::Codes {}).is_empty());
    assert_eq!(
        refusal(&mut world, carol, &code.text),
        Some(Refusal::CodeWithdrawn {})
    );
    world.run_for(Duration::from_secs(400));
    assert_eq!(world.text(shop, alice, CITY), "Lyon");
}

#[test]
fn no_rule_answers_the_first_request_of_a_company_that_she_met_by_a_code() {
    let (mut world, shop, code) = counter(30_201);
    let alice = world.person("alice");
    world.run_ok(
        alice,
        AddRule(Rule {
            subjects: vec![CITY.to_owned()],
            ..Rule::default()
        }),
    );
    connects(&mut world, alice, &code);

    for expected in [AskState::Open, AskState::Declined] {
        let id = world.ask(shop, alice, &[CITY], &[]);
        world.settle();
        let asks = world.asks(alice);
        assert_eq!(
            asks.iter().find(|ask| ask.ask == id).unwrap().state,
            expected
        );
    }
}

#[test]
fn a_company_connects_by_a_code_under_its_own_name() {
    let (mut world, shop, code) = counter(30_205);
    let supplier = world.company("supplier");
    connects(&mut world, supplier, &code);

    let [theirs] = world.run_ok(shop, command::Peers {}).try_into().unwrap();
    assert_eq!(
        (theirs.peer.as_str(), theirs.state),
        ("supplier", PeerState::Paired)
    );
}

#[test]
fn a_flood_from_one_place_is_cut_short_and_keeps_nobody_else_out() {
    let (mut world, shop, code) = counter(30_202);
    let [mallory, alice, bob] =
        ["mallory", "alice", "bob"].map(|name| world.person_behind_nat(name));
    let fresh = world.nodes[mallory.0].disk.clone();
    for _ in 0..60 {
        connects(&mut world, mallory, &code);
        world.stop(mallory);
        world.nodes[mallory.0].disk = fresh.clone();
        world.start(mallory);
    }
    assert_eq!(world.known_peers(shop).len(), 30);

    connects(&mut world, alice, &code);
    world.pair(shop, bob);
    assert_eq!(world.known_peers(shop).len(), 32);

    let carol = world.person("carol");
    world.set_low_on_space(shop, true);
    assert_eq!(
        refusal(&mut world, carol, &code.text),
        Some(Refusal::CounterBusy {})
    );
    world.set_low_on_space(shop, false);
    connects(&mut world, carol, &code);
}

#[test]
fn a_code_says_what_is_wrong_with_it_also_to_an_older_program() {
    let (mut world, shop, code) = counter(30_204);
    let alice = world.person("alice");
    assert_eq!(
        Invitation::find(&code.text).err(),
        Some(InvitationError::Newer { version: 3 })
    );
    assert_eq!(
        refusal(&mut world, alice, &code.text[..40]),
        Some(Refusal::InvitationCut {})
    );
    let wrong = format!(
        "{}{}{}",
        &code.text[..30],
        if &code.text[30..31] == "A" { "B" } else { "A" },
        &code.text[31..]
    );
    assert_eq!(
        refusal(&mut world, alice, &wrong),
        Some(Refusal::InvitationDamaged {})
    );
    assert_eq!(
        refusal(
            &mut world,
            alice,
            &format!("Scan web+allod:{} today", code.text.to_lowercase())
        ),
        None
    );
    assert_eq!(
        world
            .try_run(
                alice,
                command::AddCode {
                    ask: None,
                    at: command::CodeAddresses::Here,
                }
            )
            .err(),
        Some(Refusal::OnlyCompaniesHaveCodes {})
    );

    assert_eq!(code.still_ours, code.addresses);
    world.change_addresses(shop);
    world.settle();
    assert!(
        world.run_ok(shop, command::Codes {})[0]
            .still_ours
            .is_empty()
    );
}
