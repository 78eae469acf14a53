//! A resting mailbox takes posts, and shows nobody that it is read.

use allod_protocol::{
    step::{effect::RelayAction, event::Event},
    wire::post::Post,
};

use super::{
    DIAL, PEER,
    world::{ANA, BO, World, access, own_mailbox, route},
};
use crate::relay::courier::limits::{DIAL_TIMEOUT, PAUSE_MAX, PAUSE_MIN};

/// Bo has one open mailbox, and one for Ana that rests.
fn resting() -> World {
    let mut world = World::new();
    world.errand(BO, RelayAction::Open(own_mailbox("one", 9, PEER)));
    world.errand(BO, RelayAction::Open(own_mailbox("one", BO, PEER)));
    world.pass(PAUSE_MAX);
    world.errand(BO, RelayAction::Rest(own_mailbox("one", BO, PEER)));
    // The reader forgets the mailbox with its next read.
    world.end_waits();
    world.pass(PAUSE_MAX);
    world.mailbox_news.clear();
    world
}

fn relayed() -> Vec<u8> {
    let post = Post::Relayed {
        slot: [1; 16],
        sealed: vec![2; 64],
    };
    post.encode()
}

#[test]
fn a_resting_mailbox_is_absent_answers_no_call_and_takes_posts() {
    let mut world = resting();
    let name = route("one").to;
    assert!(world.readers.values().all(|read| !read.contains_key(&name)));

    // A relay that tracks nobody lets the call through.
    world.tracks = false;
    world.dial(DIAL, route("one"));
    world.pass(DIAL_TIMEOUT * 2);
    assert!(matches!(world.events(ANA)[..], [Event::DialFailed { .. }]));
    assert!(world.events(BO).is_empty());

    world.put("one", BO, relayed());
    world.pass(PAUSE_MIN);
    assert!(matches!(world.events(BO)[..], [Event::Collected { .. }]));
}

#[test]
fn a_mailbox_that_is_opened_after_its_rest_takes_calls_again() {
    let mut world = resting();
    world.errand(BO, RelayAction::Open(own_mailbox("one", BO, PEER)));
    world.pass(PAUSE_MIN);
    world.connect_by(route("one"));
}

#[test]
fn a_resting_mailbox_that_its_relay_has_lost_is_reported_once() {
    let mut world = resting();
    let mailbox = (access("one").url, route("one").to);
    world.mailboxes.remove(&mailbox);
    world.pass(PAUSE_MAX);
    assert!(matches!(
        world.mailbox_news[..],
        [Event::MailboxMissing { .. }]
    ));
}
