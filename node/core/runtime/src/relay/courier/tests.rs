//! Two couriers and a relay in memory, with a clock that the tests move.

mod idle;
mod openings;
mod resting;
mod world;

use std::time::{Duration, Instant};

use allod_protocol::{
    model::{
        id::{OutboundId, RelationshipId},
        local_network::PrivateAddresses,
        pass::PassId,
        relay::MailboxSecret,
    },
    step::{
        effect::{Channel, MailboxAudience, RelayAction},
        event::Event,
    },
    wire::{
        frame::{Frame, LinkEnd, Part},
        post::Post,
    },
};

use self::world::{ANA, BO, World, access, destination, own_mailbox, route};
use super::{
    Order,
    limits::*,
    machine::Courier,
    messages::{Call, LinkCommand, Outcome, PostOrigin},
};

const DIAL: OutboundId = OutboundId(1);
const PEER: MailboxAudience = MailboxAudience::Peer(RelationshipId::from_bytes([7; 16]));

fn relayed(number: u8) -> Vec<u8> {
    Post::Relayed {
        slot: [number; 16],
        sealed: vec![number],
    }
    .encode()
}

#[test]
fn a_request_and_its_answer_cross_once_although_the_relay_repeats_every_frame() {
    let mut world = World::new();
    world.repeats = true;
    let (link, _) = world.connect();
    world.request(ANA, link, 2);
    let [Event::Request { exchange, .. }] = world.events(BO)[..] else {
        panic!()
    };

    world.command(
        BO,
        LinkCommand::Answer {
            exchange,
            bytes: b"yes".to_vec(),
        },
    );
    assert!(
        matches!(&world.events(ANA)[..], [Event::Answered { outbound_id: OutboundId(2), bytes }] if bytes == b"yes")
    );
}

#[test]
fn frames_that_are_read_again_after_a_restart_reach_no_engine_and_end_the_old_link() {
    let mut world = World::new();
    let (link, _) = world.connect();
    world.restart(BO);
    world.errand(BO, RelayAction::Open(own_mailbox("one", BO, PEER)));
    assert!(world.events(BO).is_empty());
    assert!(matches!(world.events(ANA)[..], [Event::LinkDown { link: down }] if down == link));
}

#[test]
fn a_frame_counts_only_in_the_mailbox_of_its_link() {
    let mut world = World::new();
    world.connect();
    world.errand(BO, RelayAction::Open(own_mailbox("one", 9, PEER)));
    let request = Frame {
        part: Part::SessionRequest(5),
        ..world.last_frame("one", BO)
    };
    world.put("one", 9, Post::Frame(request.encode()).encode());
    assert!(world.events(BO).is_empty());
    world.put("one", BO, Post::Frame(request.encode()).encode());
    assert!(matches!(world.events(BO)[..], [Event::Request { .. }]));
}

#[test]
fn mailboxes_are_tried_only_after_the_addresses_had_their_head_start_or_failed() {
    for (is_up, fails_early) in [(true, false), (false, true), (false, false)] {
        let mut world = World::new();
        world.errand(BO, RelayAction::Open(own_mailbox("one", BO, PEER)));
        let addresses = vec!["/ip4/192.0.2.1/tcp/1".to_owned()];
        let mailboxes = vec![route("one")];
        world.errand(
            ANA,
            RelayAction::Dial {
                outbound_id: DIAL,
                private: PrivateAddresses::Any,
                addresses,
                mailboxes,
            },
        );
        world.pass(HEAD_START / 2);
        assert_eq!(world.calls[ANA], 0);

        if is_up || fails_early {
            world.order(
                ANA,
                Order::Dialled {
                    outbound_id: DIAL,
                    is_up,
                },
            );
        }

        if !fails_early {
            world.pass(HEAD_START);
        }
        assert_eq!(
            matches!(world.events(ANA)[..], [Event::LinkUp { .. }]),
            !is_up
        );
        assert_eq!(world.calls[ANA] == 0, is_up);
    }
}

#[test]
fn a_quick_scanner_calls_again_until_the_mailbox_is_open_and_leaves_no_mailbox_behind() {
    let mut world = World::new();
    world.errand(
        ANA,
        RelayAction::Dial {
            outbound_id: DIAL,
            private: PrivateAddresses::Any,
            addresses: Vec::new(),
            mailboxes: vec![route("one")],
        },
    );
    world.errand(
        BO,
        RelayAction::Open(own_mailbox("one", BO, MailboxAudience::Counter)),
    );
    world.pass(RETRY_DELAYS[0]);
    let [Event::LinkUp { link, .. }] = world.events(ANA)[..] else {
        panic!()
    };

    world.command(ANA, LinkCommand::Close { link });
    assert_eq!(world.mailboxes.len(), 1);
}

#[test]
fn closing_a_mailbox_ends_the_dials_that_await_their_answer_there() {
    let mut world = World::new();
    world.errand(ANA, RelayAction::Open(own_mailbox("one", ANA, PEER)));
    world.errand(
        ANA,
        RelayAction::Dial {
            outbound_id: DIAL,
            private: PrivateAddresses::Any,
            addresses: Vec::new(),
            mailboxes: vec![route("one")],
        },
    );
    world.errand(ANA, RelayAction::Close(own_mailbox("one", ANA, PEER)));
    assert!(matches!(world.events(ANA)[..], [Event::DialFailed { .. }]));

    let calls = world.calls[ANA];
    world.errand(BO, RelayAction::Open(own_mailbox("one", BO, PEER)));
    world.pass(DIAL_TIMEOUT);
    assert!(world.events(ANA).is_empty());
    assert_eq!((world.calls[ANA], world.mailboxes.len()), (calls, 1));
}

#[test]
fn one_living_relay_is_enough_and_its_end_is_the_end_of_the_link() {
    let mut world = World::new();
    world.kill("one");
    world.errand(BO, RelayAction::Open(own_mailbox("two", BO, PEER)));
    let dial = || RelayAction::Dial {
        outbound_id: DIAL,
        private: PrivateAddresses::Any,
        addresses: Vec::new(),
        mailboxes: vec![route("one"), route("two")],
    };
    world.errand(ANA, dial());
    assert!(matches!(world.events(ANA)[..], [Event::LinkUp { .. }]));

    world.kill("two");
    assert!(matches!(world.events(ANA)[..], [Event::LinkDown { .. }]));
    world.errand(ANA, dial());
    assert!(matches!(world.events(ANA)[..], [Event::DialFailed { .. }]));
}

#[test]
fn an_idle_link_is_cheap_and_a_peer_that_vanished_is_noticed() {
    let mut world = World::new();
    let (link, _) = world.connect();
    world.posted_bytes = 0;
    world.pass(Duration::from_secs(3_600));
    assert!(world.events(ANA).is_empty() && world.events(BO).is_empty());
    assert!(
        world.posted_bytes * 24 < 256 << 10,
        "{}",
        world.posted_bytes
    );

    world.restart(BO);
    world.request(ANA, link, 2);
    world.pass(PING_AFTER_REQUEST + PING_TIMEOUT);
    assert!(matches!(
        world.events(ANA)[..],
        [Event::LinkDown { .. }, Event::Failed { .. }]
    ));
}

#[test]
fn a_node_that_leaves_tells_its_peers_and_reads_no_more() {
    let mut world = World::new();
    world.connect();
    world.offices[BO].shut_down();
    world.settle();
    assert!(matches!(world.events(ANA)[..], [Event::LinkDown { .. }]));
    let calls = world.calls[BO];
    world.pass(Duration::from_secs(600));
    assert_eq!((world.calls[BO], world.mailboxes.len()), (calls, 1));
}

#[test]
fn strangers_at_a_mailbox_get_few_links_and_few_answers_and_lose_idle_links() {
    let mut world = World::new();
    world.errand(BO, RelayAction::Open(own_mailbox("one", BO, PEER)));
    let reply = own_mailbox("one", ANA, PEER).secret.name();
    world
        .mailboxes
        .insert((access("one").url, reply), Vec::new());

    // Frames for links that never were use up none of the answers to calls.
    let stray = Frame {
        to: LinkEnd([9; 16]),
        from: LinkEnd([8; 16]),
        reply,
        part: Part::Ping,
        body: Vec::new(),
    };
    (0..40).for_each(|_| world.put("one", BO, Post::Frame(stray.encode()).encode()));
    let answers = world
        .mailboxes
        .insert((access("one").url, reply), Vec::new())
        .unwrap();
    assert_eq!(answers.len(), super::limits::STRAYS_RATE.burst as usize);

    for number in 1..=300_u128 {
        let open = Frame {
            to: LinkEnd::NONE,
            from: LinkEnd(number.to_le_bytes()),
            reply,
            part: Part::Open,
            body: Vec::new(),
        };
        world.put("one", BO, Post::Frame(open.encode()).encode());
        let opened = world.last_frame("one", ANA);

        if (opened.part, opened.to) == (Part::Opened, open.from) {
            world.put(
                "one",
                BO,
                Post::Frame(
                    Frame {
                        to: opened.from,
                        part: Part::Pong,
                        ..open
                    }
                    .encode(),
                )
                .encode(),
            );
        }
    }
    assert_eq!(world.events(BO).len(), STRANGERS_PER_MAILBOX);
    assert_eq!(
        world.mailboxes[&(access("one").url, reply)].len(),
        CALLS_RATE.burst as usize
    );

    world.pass(super::limits::STRANGER_IDLE);
    assert_eq!(
        world
            .events(BO)
            .iter()
            .filter(|event| matches!(event, Event::LinkDown { .. }))
            .count(),
        4
    );
}

#[test]
fn a_strangers_requests_are_bounded_in_bytes_and_in_rate() {
    let mut world = World::new();
    world.errand(BO, RelayAction::Open(own_mailbox("one", BO, PEER)));
    world.errand(
        ANA,
        RelayAction::Dial {
            outbound_id: DIAL,
            private: PrivateAddresses::Any,
            addresses: Vec::new(),
            mailboxes: vec![route("one")],
        },
    );

    let [Event::LinkUp { link, .. }] = world.events(ANA)[..] else {
        panic!()
    };

    let mut send = |number, bytes| {
        let outbound_id = OutboundId(number);
        let channel = Channel::Session;
        world.command(
            ANA,
            LinkCommand::Request {
                outbound_id,
                link,
                channel,
                bytes: vec![0; bytes],
            },
        );
        world.events(ANA);
        world.events(BO).pop()
    };
    assert_eq!(
        (0..5).filter_map(|number| send(number, 1 << 20)).count(),
        STRANGER_BUDGET_BYTES >> 20
    );
    let last = (5..=REQUESTS_RATE.burst.into()).fold(None, |_, number| send(number, 1));
    assert!(matches!(last, Some(Event::LinkDown { .. })));
}

#[test]
fn a_relayed_post_comes_before_the_end_of_a_catch_up_and_says_which_mailbox_had_it() {
    let mut world = World::new();
    for owner in [BO, 9] {
        world.mailboxes.insert(
            (
                access("one").url,
                own_mailbox("one", owner, PEER).secret.name(),
            ),
            vec![relayed(1)],
        );
    }

    world.offices[BO].handle_order(
        Order::Errand(RelayAction::Open(own_mailbox(
            "one",
            9,
            MailboxAudience::Counter,
        ))),
        world.now,
    );
    world.offices[BO].handle_order(
        Order::Errand(RelayAction::Open(own_mailbox("one", BO, PEER))),
        world.now,
    );
    world.errand(BO, RelayAction::CatchUp { outbound_id: DIAL });
    assert!(matches!(
        world.events(BO)[..],
        [
            Event::Collected { .. },
            Event::CollectedAtCounter { .. },
            Event::CaughtUp { .. }
        ] | [
            Event::CollectedAtCounter { .. },
            Event::Collected { .. },
            Event::CaughtUp { .. }
        ]
    ));
}

#[test]
fn a_crowded_relay_that_ends_each_wait_at_once_is_asked_once_a_second() {
    let mut world = World::new();
    world.is_crowded = true;
    world.errand(BO, RelayAction::Open(own_mailbox("one", BO, PEER)));
    let before = world.calls[BO];
    world.pass(60 * PAUSE_MIN);
    assert_eq!(world.calls[BO] - before, 60);

    world.put("one", BO, relayed(1));
    world.pass(PAUSE_MIN);
    assert!(matches!(world.events(BO)[..], [Event::Collected { .. }]));
}

#[test]
fn no_mailbox_is_read_while_the_engine_is_behind() {
    let mut world = World::new();
    world.errand(BO, RelayAction::Open(own_mailbox("one", BO, PEER)));
    (0..100).for_each(|number| world.put("one", BO, relayed(number)));
    assert_eq!(world.events(BO).len(), PENDING_EVENTS_MAX);
    world.settle();
    assert_eq!(world.events(BO).len(), 100 - PENDING_EVENTS_MAX);
}

#[test]
fn a_relayed_post_is_stored_if_any_relay_takes_it_and_is_never_posted_again() {
    let mut world = World::new();
    world.errand(BO, RelayAction::Open(own_mailbox("two", BO, PEER)));
    let mailboxes = |relays: &[&str]| relays.iter().map(|relay| destination(relay)).collect();
    world.errand(
        ANA,
        RelayAction::Store {
            outbound_id: DIAL,
            mailboxes: mailboxes(&["one", "two"]),
            post: relayed(1),
            urgency: allod_protocol::step::effect::Urgency::Routine,
        },
    );

    world.errand(
        ANA,
        RelayAction::Store {
            outbound_id: DIAL,
            mailboxes: mailboxes(&["one"]),
            post: relayed(2),
            urgency: allod_protocol::step::effect::Urgency::Routine,
        },
    );
    world.pass(Duration::from_secs(600));
    assert!(matches!(
        world.events(ANA)[..],
        [Event::PostStored { .. }, Event::Failed { .. }]
    ));
    assert_eq!(world.calls[ANA], 3);
}

#[test]
fn a_mailbox_that_the_relay_lost_is_opened_again_and_all_mailboxes_share_one_read() {
    let mut world = World::new();
    (10..40).for_each(|owner| world.errand(BO, RelayAction::Open(own_mailbox("one", owner, PEER))));
    world.mailbox_news.clear();
    world.mailboxes.clear();
    world.pass(2 * REOPEN_AFTER);
    assert_eq!((world.mailboxes.len(), world.waiting.len()), (30, 1));

    let missing = world
        .mailbox_news
        .iter()
        .filter(|event| matches!(event, Event::MailboxMissing { .. }))
        .count();
    assert_eq!((missing, world.mailbox_news.len()), (30, 60));
}

/// More than two calls can name.
const CUSTOMERS: usize = 2_100;

/// A world in which Bo has his own mailbox and those of many customers, all open and watched.
fn large_shop() -> World {
    let mut world = World::new();
    for number in 0..CUSTOMERS {
        let mut bytes = [0xff; 32];
        bytes[..8].copy_from_slice(&(number as u64).to_le_bytes());
        let mut own = own_mailbox("one", BO, PEER);
        own.secret = MailboxSecret::from_bytes(bytes);
        world.offices[BO].handle_order(Order::Errand(RelayAction::Open(own)), world.now);
    }
    world.errand(BO, RelayAction::Open(own_mailbox("one", BO, PEER)));
    assert_eq!(world.mailboxes.len(), CUSTOMERS + 1);

    world.mailbox_news.clear();
    world.named = 0;
    world.calls = [0; 2];
    world
}

#[test]
fn neither_a_revocation_nor_a_new_network_makes_a_large_shop_name_a_mailbox() {
    let mut world = large_shop();
    world.put("one", BO, relayed(1));
    assert!(matches!(world.events(BO)[..], [Event::Collected { .. }]));
    assert_eq!((world.calls[BO], world.named), (1, 0));

    world.order(BO, Order::NetworkChanged);
    assert_eq!((world.calls[BO], world.named), (3, 0));
}

#[test]
fn a_relay_that_restarted_is_told_each_mailbox_once_and_repeats_nothing() {
    let mut world = large_shop();
    world.put("one", BO, relayed(1));
    world.events(BO);

    world.readers.clear();
    world.pass(10 * PAUSE_MIN);
    assert_eq!(world.named, CUSTOMERS + 1);
    assert!(world.events(BO).is_empty() && world.mailbox_news.is_empty());

    world.put("one", BO, relayed(2));
    assert!(matches!(world.events(BO)[..], [Event::Collected { .. }]));
}

#[test]
fn after_a_lost_disk_each_mailbox_is_reported_and_all_come_back_in_a_few_calls() {
    let mut world = large_shop();
    world.pass(REOPEN_AFTER);
    world.readers.clear();
    world.mailboxes.clear();
    world.pass(PAUSE_MIN);

    let is_missing = |event: &&Event| matches!(event, Event::MailboxMissing { .. });
    let missing = world.mailbox_news.iter().filter(is_missing).count();
    assert_eq!(
        (missing, world.mailboxes.len()),
        (CUSTOMERS + 1, CUSTOMERS + 1)
    );
    assert!(world.calls[BO] < 12, "{}", world.calls[BO]);
}

#[test]
fn a_relay_without_room_for_a_reader_is_asked_each_second_until_it_has_room() {
    let mut world = World::new();
    world.has_room = false;
    world.errand(BO, RelayAction::Open(own_mailbox("one", BO, PEER)));
    world.put("one", BO, relayed(1));
    let before = world.calls[BO];
    world.pass(60 * PAUSE_MIN);
    assert!(matches!(world.events(BO)[..], [Event::Collected { .. }]));
    assert_eq!(world.calls[BO] - before, 60);

    world.has_room = true;
    world.pass(PAUSE_MIN);
    let before = world.calls[BO];
    world.pass(60 * PAUSE_MIN);
    assert_eq!(world.calls[BO], before);
}

#[test]
fn a_reader_forgets_a_closed_mailbox_and_ends_with_the_last_one() {
    let mut world = World::new();
    let mailboxes = [BO, 9].map(|owner| own_mailbox("one", owner, PEER));
    for own in &mailboxes {
        world.errand(BO, RelayAction::Open(own.clone()));
    }
    world.pass(INTERRUPT_INTERVAL);
    world.errand(BO, RelayAction::Close(mailboxes[0].clone()));
    let watched = Vec::from_iter(world.readers.values().map(|positions| positions.len()));
    assert_eq!(watched, [1]);

    // Nothing links the next mailbox to the earlier ones.
    world.errand(BO, RelayAction::Close(mailboxes[1].clone()));
    assert!(world.waiting.is_empty());
    world.errand(BO, RelayAction::Open(own_mailbox("one", 10, PEER)));
    assert_eq!(world.readers.len(), 2);
}

#[test]
fn a_lost_mailbox_that_a_dial_found_first_is_still_reported() {
    let mut world = World::new();
    world.connect();
    world.mailbox_news.clear();
    world.errand(ANA, RelayAction::Open(own_mailbox("one", ANA, PEER)));
    world.settle();
    world.put("one", ANA, relayed(1));
    assert!(matches!(
        world.mailbox_news[..],
        [Event::MailboxMissing { .. }, Event::MailboxOpened { .. }]
    ));
}

#[test]
fn a_newer_relayed_post_waits_at_a_slow_relay_for_the_older_one() {
    let mut office = Courier::new(Box::new(allod_platform::rng()));
    let now = Instant::now();
    let slow = access("slow");
    let relayed = |number: u8| {
        Post::Relayed {
            slot: [1; 16],
            sealed: vec![number],
        }
        .encode()
    };

    let sent = |office: &mut Courier| -> Vec<Vec<u8>> {
        let posts = office.out.calls.drain(..);
        posts
            .filter_map(|(_, call)| {
                if let Call::Post { post, .. } = call {
                    Some(post)
                } else {
                    None
                }
            })
            .collect()
    };

    for number in 1..=3 {
        let outbound_id = OutboundId(number.into());
        let mailboxes = vec![destination("slow")];
        office.handle_order(
            Order::Errand(RelayAction::Store {
                outbound_id,
                mailboxes,
                post: relayed(number),
                urgency: allod_protocol::step::effect::Urgency::Routine,
            }),
            now,
        );
    }
    assert_eq!(sent(&mut office), [relayed(1)]);

    office.handle_outcome(
        &slow.url,
        Outcome::Posted {
            sender: PostOrigin::RelayedPost(OutboundId(1)),
            posted: Ok(()),
        },
        now,
    );
    assert_eq!(sent(&mut office), [relayed(3)]);

    let recall = Post::Relayed {
        slot: [77; 16],
        sealed: vec![1],
    }
    .encode();
    for (outbound_id, post) in [(OutboundId(4), recall.clone()), (OutboundId(5), relayed(5))] {
        office.handle_order(
            Order::Errand(RelayAction::Store {
                outbound_id,
                mailboxes: vec![destination("slow")],
                post,
                urgency: allod_protocol::step::effect::Urgency::Routine,
            }),
            now,
        );
    }

    office.handle_outcome(
        &slow.url,
        Outcome::Posted {
            sender: PostOrigin::RelayedPost(OutboundId(3)),
            posted: Ok(()),
        },
        now,
    );
    assert_eq!(
        sent(&mut office),
        [recall],
        "a post replaces only one of its own slot"
    );
}

#[test]
fn passes_are_reserved_again_when_they_change_when_their_mailbox_is_lost_and_for_a_new_counter() {
    let mut world = World::new();
    let own = own_mailbox("one", BO, PEER);
    let name = own.secret.name();
    let reserve = |count| RelayAction::Reserve {
        relay: access("one").url,
        name,
        passes: vec![PassId([1; 16]); count],
    };
    world.errand(BO, RelayAction::Open(own));
    for count in [1, 1, 2] {
        world.errand(BO, reserve(count));
    }
    assert_eq!(world.reserved, [(name, 1), (name, 2)]);

    world.reserved.clear();
    world.mailboxes.clear();
    world.pass(REOPEN_AFTER);
    assert_eq!(world.reserved, [(name, 2)]);

    world.reserved.clear();
    let counter = own_mailbox("one", 9, MailboxAudience::Counter);
    world.errand(BO, RelayAction::Open(counter.clone()));
    world.pass(INTERRUPT_INTERVAL);
    assert_eq!(world.reserved, [(name, 2), (counter.secret.name(), 0)]);
    let counters = world.offices[BO].counters_at(&counter.relay.url);
    assert_eq!(counters, [counter.secret]);
}

#[test]
fn a_dial_opens_its_mailbox_while_the_relay_refuses_all_others() {
    let mut world = World::new();
    world.errand(BO, RelayAction::Open(own_mailbox("one", BO, PEER)));
    world.is_address_spent = true;
    world.errand(ANA, RelayAction::Open(own_mailbox("one", ANA, PEER)));
    assert_eq!(world.mailboxes.len(), 1);
    world.connect();
    assert_eq!(world.mailboxes.len(), 2);
}

#[test]
fn a_catch_up_waits_ten_seconds_for_a_silent_relay_and_ends_at_once_without_one() {
    for answers_late in [false, true] {
        let mut world = World::new();
        world.errand(BO, RelayAction::CatchUp { outbound_id: DIAL });
        assert!(matches!(world.events(BO)[..], [Event::CaughtUp { .. }]));

        for relay in ["one", "two"] {
            world.errand(BO, RelayAction::Open(own_mailbox(relay, BO, PEER)));
        }
        world.kill("two");
        world.put("two", BO, relayed(1));
        world.errand(BO, RelayAction::CatchUp { outbound_id: DIAL });
        world.pass(Duration::from_secs(3));
        assert!(world.events(BO).is_empty());

        if answers_late {
            world.revive("two");
        }
        world.pass(SILENCE_MAX);
        let events = world.events(BO);
        assert!(matches!(events.last(), Some(Event::CaughtUp { .. })));
        assert_eq!(matches!(events[0], Event::Collected { .. }), answers_late);
    }
}
