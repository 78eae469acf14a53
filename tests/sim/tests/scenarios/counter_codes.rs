//! The lasting code at a company's counter: honest scanners, floods, and somebody in between.

use std::time::Duration;

use allod_crypto::{
    BundleSecrets, Invitation, InvitationError, XWingSecret,
    pairing::{CounterCode, Scanner},
};
use allod_protocol::{
    exchanges::rules::{AddRule, Rule},
    model::{codec::Coded, id::Link, refusal::Refusal},
    peer::pairing::code::RemoveCode,
    step::{
        command::{self, AskState, CodeView, PairingStage, PeerState, WordsComparison},
        effect::Channel,
    },
    wire::{
        counter::open_fetch_answer,
        pair::{PairAnswer, PairRequest},
    },
};
use allod_sim::{World, network::NodeId, rng::TestRng};

use super::{invitations::asking, restore::backup};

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

fn connects(world: &mut World, person: NodeId, code: &CodeView) {
    let scanned = world.accept_invitation(person, &code.text);
    assert_eq!(
        (&scanned.stage, scanned.by_code),
        (&PairingStage::Comparing, true),
        "{:?}",
        scanned.ended
    );

    world.run_ok(
        person,
        command::Confirm {
            id: scanned.id,
            words: WordsComparison::Same,
        },
    );
    assert_eq!(
        world
            .pairing(person, scanned.id, PairingStage::Waiting)
            .stage,
        PairingStage::Paired
    );
    world.settle();
}

fn refusal(world: &mut World, node: NodeId, text: &str) -> Option<Refusal> {
    world
        .try_run(
            node,
            command::Accept {
                text: text.to_owned(),
                petname: None,
            },
        )
        .map_or_else(Some, |view| view.ended)
}

#[test]
fn a_code_connects_one_after_another_with_nobody_at_the_shop_until_it_is_withdrawn() {
    let (mut world, shop, code) = counter(30_200);
    let [alice, bob, carol] = ["alice", "bob", "carol"].map(|name| world.person_behind_nat(name));
    let copy = backup(&world, shop);
    world.stop_and_restore(shop, copy);
    world.set(alice, CITY, "Lyon");
    // She scans twice, and confirms only the second time.
    world.accept_invitation(alice, &code.text);
    connects(&mut world, alice, &code);
    world.crash(shop);
    world.start(shop);
    connects(&mut world, bob, &code);

    let hers = world.peer(alice, shop);
    let mut theirs = world.run_ok(shop, command::Peers {});
    theirs.sort_by_key(|peer| peer.since);
    assert_eq!(
        (hers.state, hers.words.len(), theirs.len()),
        (PeerState::Paired, 6, 2)
    );
    assert_eq!(
        (&theirs[0].words, theirs[0].by_code, &theirs[0].account),
        (&hers.words, true, &None)
    );
    assert_ne!(theirs[1].words, hers.words);
    world.stop(shop);
    assert_eq!(
        refusal(&mut world, alice, &code.text),
        Some(Refusal::ConnectedAlready {
            peer: "shop".to_owned()
        })
    );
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
    let ask = world.asks(alice).pop().expect("the code's request");
    world.answer_ask(alice, &ask.ask, &[]);
    world.run_for(Duration::from_secs(400));
    assert_eq!(world.text(shop, alice, CITY), "Lyon");
}

#[test]
fn no_rule_answers_the_request_of_a_code() {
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
    let later = world.ask(shop, alice, &[CITY], &[]);
    world.settle();
    let asks = world.asks(alice);
    assert_eq!(asks.len(), 2);

    for ask in asks {
        assert_eq!(
            ask.state,
            if ask.ask == later {
                AskState::Declined
            } else {
                AskState::Open
            }
        );
    }
}

#[test]
fn a_flood_from_one_place_leaves_nothing_and_keeps_nobody_else_out() {
    let (mut world, shop, code) = counter(30_202);
    let [mallory, alice, bob] =
        ["mallory", "alice", "bob"].map(|name| world.person_behind_nat(name));
    let mut taken = 0;
    for number in 0..250 {
        let scanned = world.run_ok(
            mallory,
            command::Accept {
                text: code.text.clone(),
                petname: Some(format!("n{number}")),
            },
        );
        taken += usize::from(scanned.stage == PairingStage::Comparing);
        assert!(
            scanned
                .ended
                .is_none_or(|why| why == Refusal::CounterBusy {})
        );
    }
    assert_eq!(taken, 30);
    connects(&mut world, alice, &code);
    world.pair(shop, bob);
    world.run_for(Duration::from_secs(660));
    assert_eq!(world.known_peers(shop).len(), 2);

    let carol = world.person("carol");
    world.set_low_on_space(shop, true);
    assert_eq!(
        refusal(&mut world, carol, &code.text),
        Some(Refusal::CounterBusy {})
    );
    world.set_low_on_space(shop, false);
    connects(&mut world, carol, &code);
}

fn answer(
    world: &mut World,
    shop: NodeId,
    link: Link,
    request: &PairRequest,
) -> Option<PairAnswer> {
    world
        .request_from_outside(shop, link, Channel::Pair, request.encode())
        .map(|bytes| PairAnswer::decode(&bytes).unwrap())
}

#[test]
fn a_fetched_invitation_serves_only_its_fetcher_once_and_over_its_connection() {
    let (mut world, shop, view) = counter(30_203);
    let mut rng = TestRng::stream(30_203, "strangers");
    let code = CounterCode::find(&view.text).unwrap();
    let secret = |byte| XWingSecret::from_bytes(&[byte; 32]);
    let fetch = |code: &CounterCode| PairRequest::Fetch {
        code: code.name(),
        receiver: secret(1).public().to_vec(),
    };
    let link = world.link_from_stranger(shop);
    let other_link = world.link_from_stranger(shop);
    let issued = answer(&mut world, shop, link, &fetch(&code)).unwrap();
    assert_eq!(
        open_fetch_answer(&code, secret(2), &issued).err(),
        Some(Refusal::CodeNotProved {}),
        "another's nonce"
    );

    let invitation = open_fetch_answer(&code, secret(1), &issued).unwrap();
    let (_, noise) =
        Scanner::start(&invitation, BundleSecrets::generate(&mut rng), &mut rng).unwrap();
    let first = PairRequest::First {
        name: invitation.name(),
        noise,
    };
    assert_eq!(answer(&mut world, shop, other_link, &first), None);
    // Junk on the same connection uses up the pace of first messages, which does not hold this one.
    for _ in 0..150 {
        world.inject_over(
            shop,
            other_link,
            Channel::Pair,
            PairRequest::First {
                name: [7; 16],
                noise: vec![7; 80],
            }
            .encode(),
        );
    }
    assert!(matches!(
        answer(&mut world, shop, link, &first),
        Some(PairAnswer::Second { .. })
    ));
    assert_eq!(answer(&mut world, shop, link, &first), None);

    let readdressed = CounterCode::new(*code.key(), Vec::new()).unwrap();
    assert_eq!(
        answer(&mut world, shop, link, &fetch(&readdressed)),
        Some(PairAnswer::NoSuchCode)
    );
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
