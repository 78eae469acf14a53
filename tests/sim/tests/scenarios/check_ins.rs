//! A preview before anybody connects, one tap that lends it, and a customer who comes back.

use std::time::Duration;

use allod_crypto::{
    Role, SigningIdentity, VerifyKey,
    pairing::{CodeIdentity, CounterCode},
};
use allod_protocol::{
    back_office::feed::{Activity, ActivityKind, RecentActivity},
    dispatch::kinds::Body,
    exchanges::check_ins::{ReadPreview, ShowOwnCheckIn},
    model::{
        codec::Coded,
        id::{AskId, RelationshipId},
        postal,
        refusal::Refusal,
    },
    peer::{
        company_key::{RELAY_DOMAIN, ShowCompanyKey, SignRelayChallenge},
        domain::ManageDomain,
        pairing::{
            card_check::SiteKey,
            code::ReplaceCodes,
            invitation::{Scanned, parse_scanned},
        },
        platform::Platform,
    },
    sharing::{
        agreement::is_built_in,
        terms::{ListProposals, Reply, Response, sets::SetsTask},
    },
    step::{
        command,
        command::{
            AskState, CheckInState, CheckInTerms, CodeAddresses, CodeView, Delivery, Direction,
            EventKind, OwnCheckInView, PairingAsk, PairingStage, PeerState, PeerView, PreviewView,
            WordsComparison,
        },
        effect::Channel,
        table::Table,
    },
    wire::{
        card::{CardAddress, CardContent, CardSecret, FiledCard},
        extras::{CardProof, CompanyProof},
        pair::{PairAnswer, PairRequest},
        preview::{CheckedIn, ShownAsk},
    },
};
use allod_sim::{
    World, malicious_peer::MaliciousPeer, network::NodeId, rng::TestRng, scanning::tap,
};

use super::{invitations::asking, postal_addresses as addresses, restore::backup};

const CITY: &str = "contact/me/city";
const PHONE: &str = "contact/me/phone";
const MINUTE: Duration = Duration::from_secs(60);
const DAY: Duration = Duration::from_secs(86_400);
const PLATFORMS: [Platform; 2] = [Platform::Computer, Platform::Phone];

struct Shop {
    world: World,
    shop: NodeId,
    /// It asks for her city.
    code: CodeView,
    alice: NodeId,
}

/// A shop with a code, and somebody who has never met it. A phone reaches it through its relay.
fn shop(seed: u64, platform: Platform) -> Shop {
    let mut world = World::seeded(seed);
    let shop = world.company("shop");
    let alice = world.person_behind_nat("alice");
    if platform == Platform::Phone {
        world.add_relay(shop, "one");
        world.stop(alice);
        world.nodes[alice.0].platform = platform;
        world.start(alice);
    }
    let code = add_code(&mut world, shop, asking(CITY));
    world.set(alice, CITY, "Lyon");
    world.set(alice, PHONE, "0600");
    world.settle();
    Shop {
        world,
        shop,
        code,
        alice,
    }
}

/// The same, after she has lent her city by that code.
fn customer(seed: u64, platform: Platform) -> Shop {
    let mut made = shop(seed, platform);
    lend_by(&mut made.world, made.alice, &made.code.text);
    made.world.run_for(2 * MINUTE);
    made
}

pub fn add_code(world: &mut World, shop: NodeId, ask: Box<PairingAsk>) -> CodeView {
    let add = command::AddCode {
        ask: Some(ask),
        at: CodeAddresses::Here,
    };
    world.run_ok(shop, add)
}

pub fn preview(world: &mut World, person: NodeId, text: &str) -> PreviewView {
    // A code that was just made needs a moment to reach its relay.
    world.run_for(Duration::from_secs(1));
    world.scan(person, text).unwrap()
}

pub fn receipt(world: &mut World, person: NodeId, company: RelationshipId) -> OwnCheckInView {
    let show = ShowOwnCheckIn { person: company };
    world.run_ok(person, show).expect("she has tapped")
}

/// Scans, taps, waits a little, and returns the receipt.
pub fn lend_by(world: &mut World, person: NodeId, text: &str) -> OwnCheckInView {
    let seen = preview(world, person, text);
    world.run_ok(person, tap(&seen));
    world.run_for(MINUTE / 3);
    receipt(world, person, seen.person)
}

fn peers(world: &mut World, node: NodeId) -> Vec<PeerView> {
    world.run_ok(node, command::Peers {})
}

fn returns(world: &mut World, shop: NodeId) -> usize {
    let recent = world.run_ok(shop, RecentActivity);
    let is_return = |activity: &&Activity| activity.kind == ActivityKind::Returned;
    recent.iter().filter(is_return).count()
}

fn events(world: &World, node: NodeId, kind: EventKind) -> usize {
    let seen = world.happened.iter();
    seen.filter(|(at, event)| *at == node && event.event == kind)
        .count()
}

/// The filed card of a code, as a stranger fetches it.
fn fetch_card(world: &mut World, shop: NodeId, code: &Scanned) -> Vec<u8> {
    let request = PairRequest::Card(code.card_address(SiteKey::Unknown).unwrap());
    let link = world.link_from_stranger(shop);
    let bytes = world.request_from_outside(shop, link, Channel::Pair, request.encode());
    let Ok(PairAnswer::Card(filed)) = PairAnswer::decode(&bytes.unwrap()) else {
        panic!("the shop has a card for its code")
    };
    filed
}

#[test]
fn she_says_no_scans_again_takes_her_time_and_lends_without_a_name() {
    for platform in PLATFORMS {
        let Shop {
            mut world,
            shop,
            code,
            alice,
        } = shop(78_000, platform);
        let first = preview(&mut world, alice, &code.text);
        assert_eq!((first.name.as_str(), &first.known), ("shop", &None));
        assert_eq!(
            first.ask.unwrap().selectors,
            [(CITY.parse().unwrap(), true)]
        );
        world.run_for(MINUTE);
        assert!(peers(&mut world, shop).is_empty() && peers(&mut world, alice).is_empty());
        assert_eq!(world.rows(alice, Table::OwnCheckIns), 0);

        let seen = preview(&mut world, alice, &code.text);
        world.run_for(11 * MINUTE);
        world.crash(alice);
        world.start(alice);
        world.run_ok(alice, tap(&seen));
        world.run_ok(alice, tap(&seen));
        world.run_for(MINUTE);

        let hers = receipt(&mut world, alice, seen.person);
        assert_eq!(
            (hers.state, hers.delivery, hers.grants.len()),
            (CheckInState::Sent, Delivery::Delivered, 1),
            "{platform:?}"
        );
        let [customer] = peers(&mut world, shop).try_into().unwrap();
        assert_eq!(customer.announced_name, "");
        assert_eq!(
            customer.peer,
            format!("customer-{}", customer.number.unwrap())
        );
        assert_eq!(hers.number, customer.number);
        assert_eq!(world.text(shop, alice, CITY), "Lyon");
        for node in [alice, shop] {
            let states: Vec<_> = world.asks(node).iter().map(|ask| ask.state).collect();
            assert_eq!(states, [AskState::Granted], "the ask is made once");
        }
        assert_eq!(returns(&mut world, shop), 0);

        // A later profile has no name either.
        world.add_relay(alice, "two");
        world.change_addresses(alice);
        world.run_for(10 * MINUTE);
        assert_eq!(peers(&mut world, shop)[0].announced_name, "");
    }
}

#[test]
fn a_tap_is_lent_once_wherever_her_node_stops_and_however_long_it_is_off() {
    for platform in PLATFORMS {
        for (steps, off) in (0..60).step_by(3).zip([MINUTE, 30 * MINUTE].repeat(10)) {
            let Shop {
                mut world,
                shop,
                code,
                alice,
            } = shop(78_010, platform);
            let seen = preview(&mut world, alice, &code.text);
            world.run_ok(alice, tap(&seen));
            for _ in 0..steps {
                world.step();
            }
            world.crash(alice);
            world.run_for(off);
            world.start(alice);
            world.run_for(15 * MINUTE);

            let case = format!("{platform:?} after {steps} steps");
            let hers = receipt(&mut world, alice, seen.person);
            assert_eq!(hers.delivery, Delivery::Delivered, "{case}: {hers:?}");
            assert_eq!(world.grants(shop, Direction::Held).len(), 1, "{case}");
            assert_eq!(peers(&mut world, alice).len(), 1, "{case}");
            assert_eq!(peers(&mut world, shop).len(), 1, "{case}");
        }
    }
}

#[test]
fn a_signal_that_is_lost_while_she_connects_leaves_the_shop_one_customer() {
    for platform in PLATFORMS {
        for has_shop_heard in [false, true] {
            let Shop {
                mut world,
                shop,
                code,
                alice,
            } = shop(78_011, platform);
            let seen = preview(&mut world, alice, &code.text);
            let has = |world: &World, node: NodeId, state: PeerState| {
                let known = world.known_peers(node);
                known.iter().any(|peer| peer.state == state)
            };
            let watched = if has_shop_heard { shop } else { alice };
            world.submit(alice, tap(&seen));
            while !has(&world, watched, PeerState::Paired) {
                assert!(world.step());
            }

            let set_signal_lost = |world: &mut World, is_lost: bool| {
                if is_lost {
                    world.cut(alice, shop);
                } else {
                    world.heal();
                }
                if platform == Platform::Phone {
                    world.set_relay_down("one", is_lost);
                }
            };
            world.crash(alice);
            set_signal_lost(&mut world, true);
            world.start(alice);
            world.run_for(30 * MINUTE);
            set_signal_lost(&mut world, false);
            world.run_for(90 * MINUTE);

            let case = format!("{platform:?}, heard: {has_shop_heard}");
            assert_eq!(peers(&mut world, shop).len(), 1, "{case}");
            assert_eq!(world.grants(shop, Direction::Held).len(), 1, "{case}");
        }
    }
}

#[test]
fn a_tap_that_no_relay_takes_says_so_and_arrives_when_the_shop_is_back_unless_it_was_taken_back() {
    for is_taken_back in [false, true] {
        let Shop {
            mut world,
            shop,
            code,
            alice,
        } = shop(78_020, Platform::Computer);
        let seen = preview(&mut world, alice, &code.text);
        world.stop(shop);
        world.run_ok(alice, tap(&seen));
        world.run_for(5 * MINUTE);
        let waiting = receipt(&mut world, alice, seen.person);
        assert_eq!(
            (waiting.state, waiting.delivery),
            (CheckInState::Sent, Delivery::Queued)
        );

        if is_taken_back {
            world.revoke(alice, &waiting.grants[0]);
        }
        world.run_for(3 * DAY);
        let expected = if is_taken_back {
            CheckInState::TakenBack
        } else {
            CheckInState::Unanswered
        };
        assert_eq!(receipt(&mut world, alice, seen.person).state, expected);

        world.start(shop);
        world.run_for(10 * MINUTE);
        assert_eq!(peers(&mut world, shop).len(), 1);
        assert_eq!(world.peek(shop, alice, CITY).is_none(), is_taken_back);
    }
}

#[test]
fn a_tap_lends_only_what_its_preview_asked() {
    let Shop {
        mut world,
        shop,
        code,
        alice,
    } = shop(78_030, Platform::Computer);
    let seen = preview(&mut world, alice, &code.text);
    let more = command::CheckIn {
        lend: vec![PHONE.parse().unwrap()],
        ..tap(&seen)
    };
    let selector = PHONE.to_owned();
    assert_eq!(
        world.try_run(alice, more).err(),
        Some(Refusal::NotAsked { selector })
    );
    let mut token = seen.token.clone();
    let middle = token.len() / 2;
    let other_digit = if &token[middle..=middle] == "0" {
        "1"
    } else {
        "0"
    };
    token.replace_range(middle..=middle, other_digit);
    assert_eq!(
        world.try_run(alice, ReadPreview { token }).err(),
        Some(Refusal::PreviewDamaged {})
    );

    world.run_ok(alice, tap(&seen));
    world.run_for(MINUTE);
    let later = world.ask(shop, alice, &[PHONE], &[]);
    world.run_for(MINUTE);
    let asks = world.asks(alice);
    let later = asks.iter().find(|ask| ask.ask == later).unwrap();
    assert_eq!(later.state, AskState::Open);
    assert_eq!(world.peek(shop, alice, PHONE), None);
}

#[test]
fn another_code_leads_to_the_same_relationship_and_lends_what_is_missing() {
    for platform in PLATFORMS {
        let Shop {
            mut world,
            shop,
            code,
            alice,
        } = customer(78_040, platform);
        let mut both = asking(CITY);
        both.optional.push(PHONE.parse().unwrap());
        let second = add_code(&mut world, shop, both);

        let seen = preview(&mut world, alice, &second.text);
        assert_eq!(seen.known.as_deref(), Some("shop"));
        assert_eq!(seen.lent, [CITY.parse().unwrap()]);
        assert_eq!(returns(&mut world, shop), 0, "a look is no visit");
        let hers = lend_by(&mut world, alice, &second.text);
        assert_eq!(hers.lend, [PHONE.parse().unwrap()]);
        assert_eq!(world.text(shop, alice, PHONE), "0600");
        assert_eq!(returns(&mut world, shop), 1);
        let asks = world.asks(shop);
        assert!(asks.iter().all(|ask| ask.state == AskState::Granted));

        world.run_for(2 * MINUTE);
        let shown = events(&world, shop, EventKind::CheckedIn);
        let here = lend_by(&mut world, alice, &code.text);
        assert!(here.lend.is_empty() && here.grants.is_empty());
        assert_eq!(here.delivery, Delivery::Delivered);
        assert_eq!(events(&world, shop, EventKind::CheckedIn), shown + 1);

        // What she took back is asked again.
        world.revoke_fields(alice, shop, &[]);
        world.run_for(MINUTE);
        assert_eq!(lend_by(&mut world, alice, &code.text).grants.len(), 1);
        assert_eq!(world.text(shop, alice, CITY), "Lyon");

        assert_eq!(peers(&mut world, shop).len(), 1);
        assert_eq!(peers(&mut world, alice).len(), 1);
    }
}

#[test]
fn a_look_is_the_same_from_a_customer_and_from_a_stranger() {
    let Shop {
        mut world,
        shop,
        code,
        alice,
    } = customer(78_050, Platform::Computer);
    let bob = world.person_behind_nat("bob");
    world.settle();
    let mut observed = |person| {
        let links = world.network.links.len();
        let writes = world.nodes[shop.0].disk.clone();
        world.wiretap = Some(Vec::new());
        preview(&mut world, person, &code.text);
        world.run_for(Duration::from_secs(5));
        assert_eq!(world.network.links.len(), links, "its link is given up");
        assert!(world.nodes[shop.0].disk.rows() == writes.rows());
        let frames = world.wiretap.take().unwrap().into_iter();
        Vec::from_iter(frames.map(|frame| (frame.to == shop, frame.channel, frame.bytes.len())))
    };

    let of_stranger = observed(bob);
    assert_eq!(of_stranger.len(), 2);
    assert_eq!(observed(alice), of_stranger);
}

#[test]
fn a_company_that_copies_a_name_meets_a_stranger_and_gets_no_common_identifier() {
    let Shop {
        mut world,
        shop,
        alice,
        ..
    } = customer(78_060, Platform::Computer);
    let impostor = world.company("shop");
    // A node's random source follows from its name, and an impostor can copy only the name.
    world.nodes[impostor.0].rng = TestRng::stream(78_060, "impostor");
    let sticker = add_code(&mut world, impostor, asking(CITY));
    let seen = preview(&mut world, alice, &sticker.text);
    assert_eq!((seen.name.as_str(), &seen.known), ("shop", &None));
    assert!(seen.lent.is_empty());

    let only_here = command::CheckIn {
        lend: Vec::new(),
        ..tap(&seen)
    };
    world.run_ok(alice, only_here);
    world.run_for(MINUTE);
    assert!(world.grants(impostor, Direction::Held).is_empty());
    assert_eq!(returns(&mut world, shop), 0);
    let [there] = peers(&mut world, impostor).try_into().unwrap();
    let [here] = peers(&mut world, shop).try_into().unwrap();
    assert_ne!(there.number, here.number);
}

#[test]
fn a_false_code_can_neither_pass_on_nor_refile_the_real_card() {
    let Shop {
        mut world,
        shop,
        code,
        ..
    } = shop(78_070, Platform::Computer);
    let mut rng = TestRng::stream(78_070, "strangers");
    let real = CounterCode::find(&code.text).unwrap();
    let scanned = Scanned::Code(real.clone());
    let genuine = fetch_card(&mut world, shop, &scanned);
    let card = scanned.open_card(&genuine, SiteKey::Unknown).unwrap();
    let sticker_key = SigningIdentity::random(&mut rng);

    // His sticker copies all of the code but its key, or also has an id of its own.
    for id in [real.identity().id, [7; 16]] {
        let identity = CodeIdentity {
            card_key: sticker_key.public(),
            id,
            ..real.identity().clone()
        };
        let sticker = CounterCode::new(identity, Vec::new()).unwrap();
        let mut filing = FiledCard::verify(&genuine).unwrap().filing;
        filing.address = CardAddress {
            key: sticker_key.public().to_bytes(),
            name: sticker.name(),
        };
        filing.content = CardContent::Sealed(card.seal(&CardSecret::of_code(&id), &mut rng));
        let refiled = FiledCard::sign(filing, &sticker_key).encode();

        let sticker = Scanned::Code(sticker);
        for (code, filed) in [
            (&sticker, &genuine),
            (&sticker, &refiled),
            (&scanned, &refiled),
        ] {
            assert_eq!(
                code.open_card(filed, SiteKey::Unknown),
                Err(Refusal::CodeNotProved {})
            );
        }
    }
}

#[test]
fn a_company_that_she_has_left_meets_a_stranger() {
    let Shop {
        mut world,
        shop,
        code,
        alice,
    } = customer(78_080, Platform::Computer);
    let before = world.peer(alice, shop);
    world.forget(alice, shop);
    world.run_for(MINUTE);

    let seen = preview(&mut world, alice, &code.text);
    assert!(seen.known.is_none() && seen.person != before.id);
    let hers = lend_by(&mut world, alice, &code.text);
    assert_ne!(hers.number, before.number);
    assert_eq!(hers.name, "shop");
    let former = peers(&mut world, alice)
        .into_iter()
        .find(|peer| peer.id == before.id);
    assert!(former.unwrap().peer.starts_with("shop (20"));
    let mut states: Vec<_> = peers(&mut world, shop)
        .iter()
        .map(|peer| peer.state.as_str())
        .collect();
    states.sort_unstable();
    assert_eq!(states, ["closed", "paired"]);
    assert_eq!(returns(&mut world, shop), 0);
}

#[test]
fn she_is_recognised_after_a_restore_of_either_side() {
    let Shop {
        mut world,
        shop,
        alice,
        ..
    } = customer(78_090, Platform::Computer);
    let key = world.run_ok(shop, ShowCompanyKey);
    let second = add_code(&mut world, shop, asking(PHONE));
    let copy = backup(&world, shop);
    world.stop_and_restore(shop, copy);
    assert_eq!(world.run_ok(shop, ShowCompanyKey), key);
    // The restored shop has a new card key, which it proves once she believes it.
    world.run_for(10 * MINUTE);
    let reprinted = world.run_ok(shop, command::Codes {}).remove(0);
    assert_ne!(reprinted.text, second.text);
    assert!(preview(&mut world, alice, &reprinted.text).known.is_some());

    let Shop {
        mut world,
        shop,
        alice,
        ..
    } = customer(78_091, Platform::Computer);
    let copy = backup(&world, alice);
    let second = add_code(&mut world, shop, asking(PHONE));
    world.stop_and_restore(alice, copy);
    let seen = preview(&mut world, alice, &second.text);
    assert_eq!(seen.known.as_deref(), Some("shop"));
    let refusal = world.try_run(alice, tap(&seen)).err();
    assert!(matches!(refusal, Some(Refusal::PeerRestored { .. })));

    world.run_for(MINUTE);
    world.resume(alice, shop);
    world.settle();
    world.run_ok(alice, tap(&seen));
    world.run_for(MINUTE);
    assert_eq!(world.text(shop, alice, PHONE), "0600");
    assert_eq!(peers(&mut world, shop).len(), 1);
}

#[test]
fn replacing_the_codes_keeps_her_recognised_and_makes_the_stolen_key_a_strangers() {
    let Shop {
        mut world,
        shop,
        alice,
        ..
    } = customer(78_100, Platform::Computer);
    let old_key = world.run_ok(shop, ShowCompanyKey).unwrap();
    let stolen = world.nodes[shop.0].backup();
    let thief = world.company("thief");
    world.stop(thief);
    world.nodes[thief.0].disk = stolen;
    world.cut(thief, shop);

    // She has not heard of the new key when she scans the new code.
    world.stop(alice);
    world.run_ok(shop, ReplaceCodes);
    let signed = world.run_ok(shop, SignRelayChallenge(b"nonce".to_vec()));
    let [(new_key, signature), (former_key, _)] = signed.try_into().unwrap();
    assert!(former_key == old_key && new_key != old_key);
    let verifier = VerifyKey::from_bytes(new_key);
    let signature = signature.try_into().unwrap();
    assert!(verifier.verify(RELAY_DOMAIN, b"nonce", &signature).is_ok());

    let [new_code] = world.run_ok(shop, command::Codes {}).try_into().unwrap();
    let unheard = backup(&world, alice);
    world.start(alice);
    let token = preview(&mut world, alice, &new_code.text).token;
    let heard = std::mem::replace(&mut world.nodes[alice.0].disk, unheard);
    let seen = world.would_answer(alice, ReadPreview { token }).unwrap();
    world.nodes[alice.0].disk = heard;
    assert_eq!(seen.unproven.as_deref(), Some("shop"));
    world.run_for(MINUTE);
    let seen = preview(&mut world, alice, &new_code.text);
    assert_eq!(seen.known.as_deref(), Some("shop"));

    world.start(thief);
    let false_code = add_code(&mut world, thief, asking(PHONE));
    let seen = preview(&mut world, alice, &false_code.text);
    assert_eq!((seen.known, seen.unproven), (None, None));
}

/// Starts a copy of the shop from its backup, and returns it with a code that asks for her city.
fn thief_of(world: &mut World, shop: NodeId) -> (NodeId, CodeView) {
    let stolen = world.nodes[shop.0].backup();
    let thief = world.company("thief");
    world.stop(thief);
    world.nodes[thief.0].disk = stolen;
    world.cut(thief, shop);
    world.start(thief);
    (thief, add_code(world, thief, asking(CITY)))
}

#[test]
fn a_peer_that_proves_a_stolen_key_later_does_not_take_the_place_of_its_owner() {
    let Shop {
        mut world,
        shop,
        code,
        alice,
    } = shop(78_101, Platform::Computer);
    let stolen = world.nodes[shop.0].disk.clone();
    let (thief, _) = thief_of(&mut world, shop);
    // This thief has the whole data folder, and so the card key too.
    world.stop(thief);
    world.nodes[thief.0].disk = stolen;
    world.start(thief);
    lend_by(&mut world, alice, &code.text);
    let accept = command::Accept {
        text: world.invitation(thief).1,
        petname: Some("other".to_owned()),
    };
    let id = world.run_ok(alice, accept).id;
    let words = WordsComparison::Same;
    world.run_ok(alice, command::Confirm { id, words });
    let id = world.run_ok(thief, command::Invitations {})[0].id;
    world.run_ok(thief, command::Confirm { id, words });
    world.run_for(MINUTE);
    assert_eq!(peers(&mut world, alice).len(), 2);
    let seen = preview(&mut world, alice, &code.text);
    assert_eq!(seen.known.as_deref(), Some("shop"));
}

#[test]
fn a_new_code_lends_to_the_company_and_not_to_the_thief_of_its_former_key() {
    for is_thief_first in [false, true] {
        let Shop {
            mut world,
            shop,
            code,
            alice,
        } = shop(78_102, Platform::Computer);
        let (thief, false_code) = thief_of(&mut world, shop);
        let (met, first) = if is_thief_first {
            (thief, false_code)
        } else {
            (shop, code)
        };
        lend_by(&mut world, alice, &first.text);

        world.run_ok(shop, ReplaceCodes);
        let new_code = add_code(&mut world, shop, asking(PHONE));
        world.run_for(MINUTE);
        let seen = preview(&mut world, alice, &new_code.text);
        let refusal = world.try_run(alice, tap(&seen)).err();
        world.run_for(MINUTE);
        assert_eq!(
            matches!(refusal, Some(Refusal::CardKeyUnproven { .. })),
            is_thief_first
        );
        let expected = if is_thief_first { 1 } else { 2 };
        assert_eq!(world.grants(met, Direction::Held).len(), expected);
    }
}

#[test]
fn she_can_lend_from_a_preview_on_which_she_only_said_that_she_is_here() {
    let Shop {
        mut world,
        shop,
        alice,
        ..
    } = customer(78_103, Platform::Computer);
    let second = add_code(&mut world, shop, asking(PHONE));
    let seen = preview(&mut world, alice, &second.text);
    let only_here = command::CheckIn {
        lend: Vec::new(),
        ..tap(&seen)
    };
    world.run_ok(alice, only_here);
    world.run_ok(alice, tap(&seen));
    world.run_for(MINUTE);
    assert_eq!(world.text(shop, alice, PHONE), "0600");
}

#[test]
fn terms_that_the_card_does_not_accept_lend_nothing_until_she_answers_the_signed_ask() {
    let Shop {
        mut world,
        shop,
        alice,
        ..
    } = shop(78_104, Platform::Computer);
    let mut ask = asking(CITY);
    ask.terms = Some("SD-BASE-ATP-DP".to_owned());
    let code = add_code(&mut world, shop, ask);
    let seen = preview(&mut world, alice, &code.text);
    let her_own = command::CheckIn {
        terms: CheckInTerms::Named("SD-BASE-DP".to_owned()),
        ..tap(&seen)
    };
    world.run_ok(alice, her_own);
    world.run_for(MINUTE);
    let waiting = receipt(&mut world, alice, seen.person);
    assert_eq!(waiting.state, CheckInState::AwaitingTerms);

    let list = ListProposals {
        peer: None,
        state: None,
        page: allod_sim::scenario::full_page(),
    };
    let id = world.run_ok(shop, list).items[0]
        .proposal
        .shown_id
        .to_string();
    world.run_ok(
        shop,
        Reply {
            id,
            response: Response::Accept,
        },
    );
    world.run_for(MINUTE);
    let answered = receipt(&mut world, alice, seen.person);
    assert_eq!(answered.state, CheckInState::TermsAnswered);
    assert!(world.grants(alice, Direction::Given).is_empty());

    let ask = world.asks(alice).remove(0).ask;
    world.answer_ask(alice, &ask, &[]);
    world.run_for(MINUTE);
    assert_eq!(world.text(shop, alice, CITY), "Lyon");
    assert_eq!(
        receipt(&mut world, alice, seen.person).state,
        CheckInState::Sent
    );
}

#[test]
fn a_code_that_another_shard_answers_leads_to_her_own() {
    let Shop {
        mut world,
        shop,
        alice,
        ..
    } = shop(78_120, Platform::Computer);
    world.run_ok(shop, ManageDomain::Prove("shop.example".to_owned()));
    let other = world.company("other shard");
    world.stop(other);
    world.nodes[other.0].disk = backup(&world, shop);
    world.start(other);
    world.pair(shop, alice);
    let code = add_code(&mut world, other, asking(PHONE));

    let seen = preview(&mut world, alice, &code.text);
    assert_eq!(seen.known.as_deref(), Some("shop"));
    assert_eq!(seen.domain.unwrap().0, "shop.example");
    let hers = lend_by(&mut world, alice, &code.text);
    assert_eq!(hers.number, world.peer(shop, alice).number);
    assert_eq!(world.text(shop, alice, PHONE), "0600");
    assert_eq!(world.asks(shop)[0].state, AskState::Granted);
    assert!(peers(&mut world, other).is_empty());
}

#[test]
fn an_invitation_gives_a_known_customer_a_number_after_the_words_and_never_replaces_it() {
    for platform in PLATFORMS {
        let Shop {
            mut world,
            shop,
            alice,
            ..
        } = customer(78_130, platform);
        let rounds = [
            ("K-1", WordsComparison::Different, None),
            ("K-2", WordsComparison::Same, Some("K-2")),
            ("K-3", WordsComparison::Same, Some("K-2")),
        ];
        for (number, words, kept) in rounds {
            let invite = command::Invite {
                account: Some("alice@example.org".to_owned()),
                customer: Some(number.to_owned()),
                ask: Some(asking(PHONE)),
                ..command::Invite::new(2 * MINUTE)
            };
            let (id, text, _) = world.run_ok(shop, invite);
            let before = world.peer(shop, alice).customer;
            let hers = lend_by(&mut world, alice, &text);
            let shown = world.pairing(shop, id, PairingStage::Open);
            assert!(shown.is_returning && shown.stage == PairingStage::Comparing);
            assert_eq!(shown.words, hers.words);
            assert_eq!(world.peer(shop, alice).customer, before);

            let ended = world.run_ok(shop, command::Confirm { id, words });
            let [customer] = peers(&mut world, shop).try_into().unwrap();
            assert_eq!(customer.state, PeerState::Paired);
            assert_eq!(customer.customer.as_deref(), kept);
            if words == WordsComparison::Same {
                assert_eq!(ended.stage, PairingStage::Paired);
                assert_eq!(ended.person, Some(customer.id));
                assert_eq!(ended.customer.as_deref(), kept);
            }
            let again = world.scan(alice, &text);
            assert_eq!(again.err(), Some(Refusal::NoPreview {}));
        }
        assert_eq!(world.text(shop, alice, PHONE), "0600");
    }
}

#[test]
fn an_invitation_that_a_stranger_passes_on_links_her_only_to_an_account_that_she_names() {
    for platform in PLATFORMS {
        let Shop {
            mut world,
            shop,
            alice,
            ..
        } = customer(78_131, platform);
        let invite = |account: Option<&str>| command::Invite {
            account: account.map(str::to_owned),
            customer: Some("guest-7".to_owned()),
            ask: Some(asking(PHONE)),
            ..command::Invite::new(2 * MINUTE)
        };
        for hidden in [None, Some(""), Some(" ")] {
            let refused = world.try_run(shop, invite(hidden));
            assert_eq!(refused.err(), Some(Refusal::CustomerNeedsAccount {}));
        }
        for disguised in [
            "alice@exa\u{200b}mple.org",
            "\u{200b}",
            "alice\n",
            "alice” or “eve",
        ] {
            let refused = world.try_run(shop, invite(Some(disguised)));
            assert_eq!(refused.err(), Some(Refusal::AccountCannotBeShown {}));
        }

        let (id, text, _) = world.run_ok(shop, invite(Some("eve@example.org")));
        let seen = preview(&mut world, alice, &text);
        for agreed in [None, Some("alice@example.org")] {
            for lend in [Vec::new(), tap(&seen).lend] {
                let check_in = command::CheckIn {
                    account: agreed.map(str::to_owned),
                    lend,
                    ..tap(&seen)
                };
                let refused = world.try_run(alice, check_in);
                assert!(matches!(refused, Err(Refusal::AccountNotAgreed { .. })));
            }
        }

        world.run_for(MINUTE / 3);
        let unused = world.run_ok(shop, command::Pairing { id });
        assert_eq!((unused.stage, unused.person), (PairingStage::Open, None));
        assert_eq!(world.peer(shop, alice).customer, None);
    }
}

#[test]
fn a_look_leaves_an_invitation_open_and_a_stranger_compares_its_words() {
    let Shop {
        mut world,
        shop,
        alice,
        ..
    } = shop(78_140, Platform::Phone);
    let (_, text) = world.invitation(shop);
    let seen = preview(&mut world, alice, &text);
    assert!(seen.is_invitation && seen.known.is_none());
    assert_eq!(
        world.try_run(alice, tap(&seen)).err(),
        Some(Refusal::WordsNeeded {})
    );
    let scanned = world.accept_invitation(alice, &text);
    assert_eq!(scanned.stage, PairingStage::Comparing);
    let [pending] = peers(&mut world, shop).try_into().unwrap();
    assert_eq!(
        pending.announced_name, "",
        "a phone tells a company no name"
    );
    assert_eq!(
        pending.peer,
        format!("customer-{}", pending.number.unwrap())
    );

    let bob = world.person_at_home("bob", &["one"]);
    let (_, text) = world.invitation(bob);
    world.settle();
    let refusal = world.scan(alice, &text).err();
    assert_eq!(refusal, Some(Refusal::NoPreview {}));
}

#[test]
fn one_tap_gets_the_terms_that_she_chose_signed_before_anything_is_lent() {
    const STRICT: &str = "SD-BASE-DP";
    let Shop {
        mut world,
        shop,
        alice,
        ..
    } = shop(78_150, Platform::Computer);
    let mut ask = asking(CITY);
    ask.terms = Some("SD-BASE-ATP-DP".to_owned());
    let code = add_code(&mut world, shop, ask);
    let seen = preview(&mut world, alice, &code.text);
    assert!(seen.clauses.is_some());

    let her_own = command::CheckIn {
        terms: CheckInTerms::Named(STRICT.to_owned()),
        ..tap(&seen)
    };
    world.run_ok(alice, her_own);
    world.run_for(MINUTE);
    let waiting = receipt(&mut world, alice, seen.person);
    assert_eq!(waiting.state, CheckInState::AwaitingTerms);
    assert_eq!(world.peek(shop, alice, CITY), None);

    let bob = world.person_behind_nat("bob");
    let carol = world.person_behind_nat("carol");
    world.run_ok(shop, SetsTask::Accept(vec![STRICT.to_owned()]));
    let choices = [
        (bob, CheckInTerms::Asked),
        (carol, CheckInTerms::Named(STRICT.to_owned())),
    ];
    for (person, terms) in choices {
        world.set(person, CITY, "Nice");
        let seen = preview(&mut world, person, &code.text);
        world.run_ok(
            person,
            command::CheckIn {
                terms,
                ..tap(&seen)
            },
        );
        world.run_for(MINUTE);
        assert_eq!(world.text(shop, person, CITY), "Nice");
        let [grant] = world
            .stored_grants(person, Direction::Given)
            .try_into()
            .unwrap();
        assert!(!is_built_in(&grant.agreement));
    }
}

#[test]
fn another_address_is_lent_to_a_shop_that_is_not_connected_yet() {
    let Shop {
        mut world,
        shop,
        alice,
        ..
    } = shop(78_160, Platform::Computer);
    let mut ask = asking(CITY);
    ask.required = postal::own_selectors();
    let code = add_code(&mut world, shop, ask);
    world.set(alice, "address/office/city", "Brest");

    let seen = preview(&mut world, alice, &code.text);
    let to_office = command::CheckIn {
        address: Some("address/office".parse().unwrap()),
        ..tap(&seen)
    };
    world.run_ok(alice, to_office);
    world.run_for(MINUTE);
    assert_eq!(world.text(shop, alice, CITY), "Brest");
    assert!(lend_by(&mut world, alice, &code.text).lend.is_empty());
    assert_eq!(world.text(shop, alice, CITY), "Brest");
}

#[test]
fn a_check_in_that_lends_no_address_leaves_that_of_her_running_loan() {
    let Shop {
        mut world,
        shop,
        alice,
        ..
    } = customer(78_161, Platform::Computer);
    world.set(alice, "address/office/city", "Brest");
    let mut ask = asking(PHONE);
    ask.terms = Some("SD-BASE-ATP-DP".to_owned());
    let code = add_code(&mut world, shop, ask);
    let tap_with = |world: &mut World, terms: CheckInTerms| {
        let seen = preview(world, alice, &code.text);
        let to_office = command::CheckIn {
            address: Some("address/office".parse().unwrap()),
            terms,
            ..tap(&seen)
        };
        world.run_ok(alice, to_office);
        world.run_for(MINUTE);
        seen.person
    };

    let person = tap_with(&mut world, CheckInTerms::Named("SD-BASE-DP".to_owned()));
    let waiting = receipt(&mut world, alice, person);
    assert_eq!(waiting.state, CheckInState::AwaitingTerms);

    assert_eq!(world.text(shop, alice, CITY), "Lyon");

    tap_with(&mut world, CheckInTerms::Asked);
    assert!(world.peek(shop, alice, PHONE).is_some());
    assert_eq!(world.text(shop, alice, CITY), "Lyon");
}

#[test]
fn her_home_for_one_identity_check_does_not_reach_the_mailing_house_of_an_older_loan() {
    let Shop {
        mut world,
        shop,
        alice,
        ..
    } = shop(94_160, Platform::Computer);
    world.run_ok(alice, addresses::set_address("contact/me", addresses::LYON));
    world.run_ok(
        alice,
        addresses::set_address("address/office", addresses::BRISTOL),
    );
    addresses::name_recipient(&mut world, shop, "DirectMarketing");
    let lend = |world: &mut World, purpose: &str, mode: command::Mode, address: &str| {
        let mut ask = asking(CITY);
        ask.required = postal::own_selectors();
        ask.purpose = allod_protocol::model::purpose::Purpose::parse(purpose).unwrap();
        ask.mode = mode;
        let code = add_code(world, shop, ask);
        let seen = preview(world, alice, &code.text);
        let with_address = command::CheckIn {
            address: Some(address.parse().unwrap()),
            ..tap(&seen)
        };
        world.run_ok(alice, with_address);
        world.run_for(MINUTE);
    };

    lend(
        &mut world,
        "DirectMarketing",
        command::Mode::Follow,
        "address/office",
    );
    lend(
        &mut world,
        "IdentityVerification",
        command::Mode::Once,
        "contact/me",
    );
    assert_eq!(addresses::passed(&mut world, shop), [addresses::BRISTOL]);
    assert_eq!(
        addresses::by_loan(&mut world, shop),
        [addresses::BRISTOL, addresses::LYON]
    );

    // For the same purpose, another address is a new loan too. The same address is none.
    for address in ["contact/me", "address/office"] {
        lend(
            &mut world,
            "DirectMarketing",
            command::Mode::Follow,
            address,
        );
        assert_eq!(
            addresses::by_loan(&mut world, shop),
            [addresses::BRISTOL, addresses::LYON, addresses::LYON]
        );
    }
}

#[test]
fn a_customer_can_neither_flood_the_counter_nor_write_asks_for_the_shop() {
    let Shop {
        mut world,
        shop,
        code,
        alice,
    } = customer(78_170, Platform::Computer);
    let code = parse_scanned(&code.text).unwrap();
    let filed = fetch_card(&mut world, shop, &code);
    let card = code.open_card(&filed, SiteKey::Unknown).unwrap().body;
    let genuine = CheckedIn {
        preview: card.preview,
        proof: card.proof,
        ask: AskId::from_bytes([7; 16]),
        open: vec![0],
        nonce: None,
    };
    let mut forged = genuine.clone();
    if let ShownAsk::Here { asked, .. } = &mut forged.preview.ask {
        asked.reason = "a free case of wine".to_owned();
    }
    let mut self_signed = forged.clone();
    let key = SigningIdentity::from_bytes(&[7; 32]);
    let statement = CompanyProof::statement(&forged.preview.tag(), Role::Inviter);
    self_signed.proof = CardProof {
        key: key.public().to_bytes(),
        signature: key.sign(CardProof::SIGNATURE_DOMAIN, &statement).to_vec(),
    };

    let shown = events(&world, shop, EventKind::CheckedIn);
    let mut evil = MaliciousPeer::take_over(&mut world, alice, shop);
    for body in [forged, self_signed] {
        evil.append_and_send(&mut world, &Body::CheckedIn(body), None);
    }
    assert_eq!(world.asks(shop).len(), 1);
    assert_eq!(events(&world, shop, EventKind::CheckedIn), shown);

    let begun_us = world.now_us;
    for _ in 0..50 {
        evil.append_and_send(&mut world, &Body::CheckedIn(genuine.clone()), None);
    }
    assert_eq!(world.asks(shop).len(), 2, "a replay opens its ask once");
    let minutes = usize::try_from((world.now_us - begun_us) / 60_000_000).unwrap();
    let visits = events(&world, shop, EventKind::CheckedIn) - shown;
    assert!(
        minutes < 10 && (1..=minutes + 1).contains(&visits),
        "{visits} in {minutes}"
    );
}
