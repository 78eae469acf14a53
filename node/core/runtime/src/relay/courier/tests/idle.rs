//! What quiet peers and absent peers cost, and how their coming and going is noticed.

use std::time::Duration;

use allod_protocol::{
    model::{
        id::{Link, OutboundId},
        relay::MailboxName,
    },
    step::{
        effect::{RelayAction, RelayRoute},
        event::Event,
    },
};

use super::{
    DIAL, PEER,
    world::{ANA, BO, World, access, own_mailbox, route},
};
use crate::relay::{
    client::RelayError,
    courier::{
        Order,
        limits::{
            DIAL_TIMEOUT, INTERRUPT_INTERVAL, PAUSE_MAX, PING_AFTER, PING_LATER, PING_TIMEOUT,
            TRACKED_MAX,
        },
        messages::{Call, LinkCommand, MailboxPair, Outcome},
        tracking::Tracking,
    },
    json::{Presence, WAIT_MAX_S},
};

const WAIT: Duration = Duration::from_secs(WAIT_MAX_S);
const READS_AN_HOUR: usize = 3_600 / WAIT_MAX_S as usize;
/// What a call costs beside its JSON: the heads of HTTP, TLS, and TCP over IPv6, through nginx.
const CALL_OVERHEAD_BYTES: usize = 1_000;

#[test]
fn idle_links_cost_one_read_and_under_five_megabytes_a_day_however_many_they_are() {
    for peers in [1, 10, 50] {
        let mut world = World::new();
        for route in open_routes(&mut world, peers) {
            world.connect_by(route);
        }
        idle(&mut world, 6);

        world.calls = [0; 2];
        world.read_bytes = 0;
        idle(&mut world, READS_AN_HOUR);
        assert_eq!(world.calls, [READS_AN_HOUR; 2], "{peers} peers");
        let bytes_an_hour = world.read_bytes / 2 + READS_AN_HOUR * CALL_OVERHEAD_BYTES;
        assert!(24 * bytes_an_hour < 5_000_000, "{bytes_an_hour}");
        assert!(world.events(ANA).is_empty() && world.events(BO).is_empty());
    }
}

#[test]
fn dials_to_absent_peers_cost_no_call_however_many_they_are() {
    for peers in [1, 10, 50] {
        let mut world = World::new();
        let routes = open_routes(&mut world, peers);
        world.vanish(BO);
        let dial_all = |world: &mut World| {
            for (number, route) in (0..).zip(&routes) {
                world.dial(OutboundId(number), route.clone());
            }
            world.pass(WAIT);
            let events = world.events(ANA);
            let is_failed = |event: &&Event| matches!(event, Event::DialFailed { .. });
            assert_eq!(events.iter().filter(is_failed).count(), peers);
            world.end_waits();
        };
        dial_all(&mut world);

        world.calls = [0; 2];
        for _ in 0..READS_AN_HOUR {
            dial_all(&mut world);
        }
        assert_eq!(world.calls[ANA], READS_AN_HOUR, "{peers} peers");
    }
}

#[test]
fn a_dial_that_waits_for_an_absent_peer_connects_as_soon_as_the_peer_reads() {
    let (mut world, _) = quiet_link();
    world.vanish(BO);
    world.pass(PING_TIMEOUT);
    world.events(ANA);

    world.dial(DIAL, route("one"));
    world.pass(DIAL_TIMEOUT / 2);
    world.errand(BO, RelayAction::Open(own_mailbox("one", BO, PEER)));
    assert!(matches!(world.events(ANA)[..], [Event::LinkUp { .. }]));
}

#[test]
fn a_quiet_link_ends_when_its_peer_vanishes() {
    let (mut world, _) = quiet_link();
    world.vanish(BO);
    assert!(world.events(ANA).is_empty(), "a report alone ends no link");
    world.pass(PING_TIMEOUT);
    assert!(matches!(world.events(ANA)[..], [Event::LinkDown { .. }]));
}

#[test]
fn a_quiet_link_ends_when_its_peer_restarts_before_the_relay_misses_it() {
    let (mut world, _) = quiet_link();
    world.restart(BO);
    // The old frames have expired, so they can't give the restart away.
    world.mailboxes.values_mut().for_each(Vec::clear);
    world.errand(BO, RelayAction::Open(own_mailbox("one", BO, PEER)));
    world.pass(PING_TIMEOUT);
    assert!(matches!(world.events(ANA)[..], [Event::LinkDown { .. }]));
}

#[test]
fn a_frame_from_before_a_restart_that_arrives_after_its_report_does_not_save_the_link() {
    let (mut world, his) = quiet_link();
    world.request(BO, his, 2);
    let late = world.mailboxes[&(access("one").url, route("one").reply.name())].last();
    let late = late.unwrap().clone();
    world.events(ANA);

    world.restart(BO);
    world
        .mailboxes
        .get_mut(&(access("one").url, route("one").to))
        .unwrap()
        .clear();
    world.errand(BO, RelayAction::Open(own_mailbox("one", BO, PEER)));
    world.put("one", ANA, late);
    assert!(world.events(ANA).is_empty());
    world.pass(PING_AFTER);
    assert!(matches!(world.events(ANA)[..], [Event::LinkDown { .. }]));
}

#[test]
fn a_read_that_a_proxy_cuts_costs_no_ping_and_ends_no_link() {
    let (mut world, _) = quiet_link();
    for _ in 0..10 {
        let hers = world.waiting.iter().position(|(who, ..)| *who == ANA);
        let (_, relay, Call::Read { number, .. }) = world.waiting.remove(hers.unwrap()) else {
            panic!()
        };
        let mail = Err(RelayError::Unreachable);
        world.offices[ANA].handle_outcome(&relay, Outcome::Read { number, mail }, world.now);
        idle(&mut world, 1);
    }
    assert_eq!(world.posted_bytes, 0);
    assert!(world.events(ANA).is_empty() && world.events(BO).is_empty());
}

#[test]
fn a_quiet_link_ends_when_its_peer_could_not_post_the_close() {
    let (mut world, his) = quiet_link();
    world.fails_posts = true;
    world.offices[BO].handle_order(Order::Command(LinkCommand::Close { link: his }), world.now);
    // Ana is busy meanwhile, so that her own posts don't fail.
    let hers = world.waiting.extract_if(.., |(who, ..)| *who == ANA);
    let hers: Vec<_> = hers.collect();
    world.settle();

    world.fails_posts = false;
    world.waiting.extend(hers);
    world.settle();
    assert!(matches!(world.events(ANA)[..], [Event::LinkDown { .. }]));
}

#[test]
fn a_quiet_link_ends_when_its_peer_alone_has_lost_the_relay_for_a_moment() {
    let (mut world, _) = quiet_link();
    let hers = world.waiting.extract_if(.., |(who, ..)| *who == ANA);
    let hers: Vec<_> = hers.collect();
    world.kill("one");
    assert!(matches!(world.events(BO)[..], [Event::LinkDown { .. }]));

    world.revive("one");
    world.waiting.extend(hers);
    world.pass(PAUSE_MAX);
    assert!(matches!(world.events(ANA)[..], [Event::LinkDown { .. }]));
}

#[test]
fn a_relay_that_tracks_nothing_leaves_it_to_pings() {
    let (mut world, _) = quiet_link();
    world.tracks = false;
    world.readers.clear();
    idle(&mut world, READS_AN_HOUR);
    assert!(world.events(ANA).is_empty());

    world.vanish(BO);
    world.pass(PING_AFTER + PING_TIMEOUT);
    assert!(matches!(world.events(ANA)[..], [Event::LinkDown { .. }]));
}

#[test]
fn a_peer_is_tracked_no_longer_than_we_have_a_mailbox_for_it() {
    let (mut world, _) = quiet_link();
    world.errand(ANA, RelayAction::Open(own_mailbox("one", 9, PEER)));
    let tracks_bo = |world: &World| {
        let mut readers = world.tracked.values();
        readers.any(|tracked| tracked.contains_key(&route("one").to))
    };
    assert!(tracks_bo(&world));

    world.errand(ANA, RelayAction::Close(own_mailbox("one", ANA, PEER)));
    idle(&mut world, 2);
    assert!(!tracks_bo(&world));
}

#[test]
fn at_the_limit_the_mailbox_that_was_unused_for_longest_is_untracked() {
    let name = |number: usize| MailboxName((number as u128).to_be_bytes());
    let mut now = World::new().now;
    let mut tracking = Tracking::default();
    for number in (0..TRACKED_MAX).chain([0, TRACKED_MAX]) {
        let way = MailboxPair {
            relay: access("one"),
            own: name(0),
            peer: name(number),
        };
        now += Duration::from_secs(1);
        assert_eq!(tracking.track(&way, now), Presence::Unknown);
    }
    assert_eq!(tracking.take_due().untrack, [name(1)]);
}

/// Lets this many reads wait for as long as they may.
fn idle(world: &mut World, reads: usize) {
    for _ in 0..reads {
        world.pass(WAIT);
        world.end_waits();
    }
}

/// Opens this many pairs of mailboxes, and returns the routes from Ana's to Bo's.
fn open_routes(world: &mut World, count: usize) -> Vec<RelayRoute> {
    let mut routes = Vec::new();
    for number in 0..count {
        let hers = own_mailbox("one", 2 * number + ANA, PEER);
        let his = own_mailbox("one", 2 * number + BO, PEER);
        routes.push(RelayRoute {
            to: his.secret.name(),
            reply: hers.secret.clone(),
            ..route("one")
        });
        world.errand(ANA, RelayAction::Open(hers));
        world.errand(BO, RelayAction::Open(his));
    }
    world.pass(INTERRUPT_INTERVAL);
    routes
}

/// A world with one link that neither side pings any more, and Bo's end of it.
fn quiet_link() -> (World, Link) {
    let mut world = World::new();
    open_routes(&mut world, 1);
    let (_, his) = world.connect_by(route("one"));
    idle(&mut world, 6);

    world.posted_bytes = 0;
    world.pass(2 * (PING_AFTER + PING_LATER));
    assert_eq!(world.posted_bytes, 0);
    (world, his)
}
