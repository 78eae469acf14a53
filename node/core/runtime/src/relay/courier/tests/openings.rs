//! Cards, openings, and the mailboxes of a relationship that an opening begins.

use allod_crypto::SigningIdentity;
use allod_protocol::{
    model::{codec::Coded, time::Timestamp},
    step::effect::{OwnMailbox, Urgency},
    wire::card::{CardAddress, CardContent, FiledCard, Filing},
};

use super::{world::SENDER, *};
use crate::relay::{client::RelayError, client_pool::Collection, json::Opened};

fn mailbox() -> OwnMailbox {
    own_mailbox("one", BO, MailboxAudience::Openings)
}

fn opening(slot: u8, body: u8) -> Vec<u8> {
    Post::Opening {
        slot: [slot; 16],
        body: vec![body],
    }
    .encode()
}

fn publish(id: u64, code: u8) -> RelayAction {
    let key = SigningIdentity::from_bytes(&[1; 32]);
    let filing = Filing {
        address: CardAddress {
            key: key.public().to_bytes(),
            name: [code; 16],
        },
        shard: 0,
        issued: Timestamp::default(),
        until: Timestamp::default(),
        content: CardContent::Withdrawn,
    };
    RelayAction::PublishCard {
        outbound_id: OutboundId(id),
        mailbox: mailbox(),
        counter: None,
        card: FiledCard::sign(filing, &key).encode(),
    }
}

fn store(id: u64, post: Vec<u8>) -> RelayAction {
    RelayAction::Store {
        outbound_id: OutboundId(id),
        mailboxes: vec![destination("one")],
        post,
        urgency: Urgency::Routine,
    }
}

/// A world in which Bo reads his mailbox for openings.
fn shop() -> World {
    let mut world = World::new();
    world.errand(BO, RelayAction::Open(mailbox()));
    assert!(matches!(world.events(BO)[..], [Event::CardsLost]));
    world
}

/// Gives Bo errands, and returns the calls that he makes before any is answered.
fn begin(world: &mut World, errands: impl IntoIterator<Item = RelayAction>) -> Vec<Call> {
    let courier = &mut world.offices[BO];
    for errand in errands {
        courier.handle_order(Order::Errand(errand), world.now);
    }
    courier.advance(world.now);
    courier.out.calls.drain(..).map(|(_, call)| call).collect()
}

#[test]
fn a_mailbox_for_openings_yields_only_those_and_answers_no_call() {
    let mut world = shop();
    let call = Frame {
        to: LinkEnd::NONE,
        from: LinkEnd::NONE,
        reply: route("one").reply.name(),
        part: Part::Open,
        body: Vec::new(),
    };
    for post in [
        Post::Frame(call.encode()).encode(),
        relayed(1),
        opening(1, 1),
    ] {
        world.put("one", BO, post);
    }

    assert!(matches!(
        &world.events(BO)[..],
        [Event::OpeningCollected { sender: SENDER, post, .. }] if *post == opening(1, 1)
    ));
    assert_eq!(world.posted_bytes, 0);

    // A take-back may wait there.
    world.restart(BO);
    begin(&mut world, [RelayAction::Open(mailbox())]);
    assert_eq!(world.offices[BO].collection(), Collection::Pending);
}

#[test]
fn a_relay_that_keeps_losing_the_cards_is_reported_once_a_minute_and_the_last_loss_too() {
    let mut world = shop();
    for _ in 0..3 {
        world.mailboxes.clear();
        world.pass(REOPEN_AFTER);
    }
    assert!(world.events(BO).is_empty());

    world.pass(10 * CARDS_LOST_INTERVAL);
    assert!(matches!(world.events(BO)[..], [Event::CardsLost]));

    // A filing is the first to find the mailbox gone.
    begin(&mut world, [publish(1, 0)]);
    let filed = Outcome::Filed {
        outbound_id: OutboundId(1),
        result: Ok(Opened { created: true }),
    };
    world.offices[BO].handle_outcome(&access("one").url, filed, world.now);
    world.settle();
    assert!(matches!(
        world.events(BO)[..],
        [Event::PostStored { .. }, Event::CardsLost]
    ));
}

#[test]
fn the_filings_of_one_code_go_in_turn_and_few_codes_at_once() {
    let mut world = shop();
    let ids = |calls: Vec<Call>| {
        Vec::from_iter(calls.iter().filter_map(|call| match call {
            Call::FileCard { outbound_id, .. } => Some(outbound_id.0),
            _ => None,
        }))
    };
    let others = (2..20).map(|code| publish(code.into(), code));
    let calls = begin(
        &mut world,
        [publish(0, 0), publish(1, 0)].into_iter().chain(others),
    );
    assert_eq!(ids(calls), [0, 2, 3, 4, 5, 6, 7, 8]);

    let failed = Outcome::Filed {
        outbound_id: OutboundId(0),
        result: Err(RelayError::Unreachable),
    };
    world.offices[BO].handle_outcome(&access("one").url, failed, world.now);
    assert_eq!(ids(begin(&mut world, [])), [1]);
    assert!(matches!(
        world.events(BO)[..],
        [Event::Failed {
            outbound_id: OutboundId(0)
        }]
    ));
}

#[test]
fn openings_are_deleted_a_few_at_a_time_and_again_after_a_failure() {
    let mut world = shop();
    let delete = |number| RelayAction::DeleteOpening {
        mailbox: mailbox(),
        post: [number; 16],
    };
    let calls = begin(&mut world, (0..=255).map(delete));
    assert_eq!(calls.len(), CONCURRENT_DELETIONS_MAX);

    for call in calls {
        let Call::Delete(deletion) = call else {
            panic!()
        };
        let result = Err(RelayError::Unreachable);
        let failed = Outcome::Deleted { deletion, result };
        world.offices[BO].handle_outcome(&access("one").url, failed, world.now);
    }
    let before = world.calls[BO];
    world.settle();
    assert_eq!(world.calls[BO], before);
    world.pass(PAUSE_MAX);
    assert_eq!(world.calls[BO], before + 256);
}

#[test]
fn an_unsent_opening_is_replaced_only_in_its_slot_and_an_own_one_is_a_marker() {
    let mut world = shop();
    let posts = [opening(1, 1), opening(1, 2), opening(2, 1), opening(1, 3)];
    for (id, post) in (0..).zip(posts.clone()) {
        world.offices[ANA].handle_order(Order::Errand(store(id, post)), world.now);
    }
    world.settle();
    let stored = world.mailboxes.values().next().unwrap();
    let expected = [0, 2, 3].map(|index| destination("one").adapt(&posts[index]));
    assert_eq!(*stored, expected);

    let calls = begin(&mut world, [store(9, opening(9, 0))]);
    assert!(matches!(calls[..], [Call::PostMarker { .. }]));
}

#[test]
fn a_created_mailbox_is_opened_without_a_read_and_is_not_reported_missing() {
    let mut world = World::new();
    let create = RelayAction::Create(own_mailbox("one", BO, PEER));
    world.offices[BO].handle_order(Order::Errand(create), world.now);
    world.offices[BO].advance(world.now);
    assert!(matches!(world.offices[BO].out.calls[0], (_, Call::Open(_))));

    world.settle();
    assert!(matches!(
        world.mailbox_news[..],
        [Event::MailboxOpened { .. }]
    ));
    world.put("one", BO, relayed(1));
    assert!(matches!(world.events(BO)[..], [Event::Collected { .. }]));
}
