//! Two nodes that are never online together lend and take back by relayed messages.

use std::time::Duration;

use allod_protocol::{
    model::{limits::RELAYED_AHEAD_MAX, refusal::Code},
    peer::{capabilities::Capabilities, relationship::Relationship},
    step::{
        command::{self, Delivery, Mode, PeerState, PurgeState},
        table::Key,
    },
    wire::relayed::RelayedMessage,
};
use allod_sim::{
    World,
    network::NodeId,
    scenario::{GrantOptions, set},
};

const CITY: &str = "contact/me/city";
const MINUTE: Duration = Duration::from_secs(60);
const HOUR: Duration = Duration::from_secs(3_600);
const DAY: Duration = Duration::from_secs(86_400);

/// Ana and Bo, who paired through a relay and now take turns. Ana runs, and lives in Paris.
fn apart(seed: u64) -> (World, NodeId, NodeId) {
    let mut world = World::seeded(seed);
    let ana = world.person_at_home("ana", &["one"]);
    let bo = world.person_at_home("bo", &[]);
    world.pair(ana, bo);
    world.set(ana, CITY, "Paris");
    world.keep_apart(ana, bo);
    world.run_for(MINUTE);
    (world, ana, bo)
}

/// The same, after Ana has lent her city and knows that Bo has it.
fn lending(seed: u64) -> (World, NodeId, NodeId, String) {
    let (mut world, ana, bo) = apart(seed);
    let grant = world.grant(ana, bo, [CITY]);
    turns(&mut world, &[bo, ana]);
    (world, ana, bo, grant)
}

/// After a minute, each of these runs for a minute.
fn turns(world: &mut World, nodes: &[NodeId]) {
    world.run_for(MINUTE);
    for node in nodes {
        world.start(*node);
        world.run_for(MINUTE);
    }
}

/// Hands every post ever made to a node, as it is and with a flipped bit.
fn replay_all(world: &mut World, to: NodeId) {
    let (place, _) = world.relays.mailboxes_of(to).remove(0);
    for index in (0..world.relays.posted.len()).rev() {
        world.deliver_post(&place, index, Some(400));
        world.deliver_post(&place, index, None);
    }
    world.run_for(MINUTE);
}

fn state_of<C: command::Command>(world: &mut World, node: NodeId, command: C) -> Delivery {
    world.run_with_delivery(node, command).unwrap().1[0].state
}

#[test]
fn changes_and_a_revocation_arrive_and_the_purge_is_confirmed() {
    let (mut world, ana, bo, grant) = lending(1);
    for city in ["Lyon", "Nice"] {
        assert_eq!(
            state_of(&mut world, ana, set(CITY, city)),
            Delivery::Relayed
        );
        world.run_for(MINUTE);
    }
    turns(&mut world, &[bo]);
    assert_eq!(world.text(bo, ana, CITY), "Nice");
    world.start(ana);
    assert_eq!(
        state_of(
            &mut world,
            ana,
            command::RevokeGrant {
                grant: grant.clone()
            }
        ),
        Delivery::Relayed
    );
    world.start(bo);
    assert_eq!(world.refused(bo, ana, CITY), Code::Revoked);
    turns(&mut world, &[ana]);
    let view = world.grant_of(ana, &grant);
    assert_eq!((view.purge, view.uses), (PurgeState::Confirmed, 1));

    turns(&mut world, &[bo]);
    world.takes_shifts = false;
    turns(&mut world, &[ana]);
    let posted = world.relays.posted.len();
    world.run_for(DAY);
    assert_eq!(
        world.relays.posted.len(),
        posted,
        "both have all, and nothing is lent"
    );
    let mut counts: Vec<usize> = world
        .relays
        .mailboxes
        .values()
        .map(|posts| posts.len())
        .collect();
    counts.sort_unstable();
    assert_eq!(
        counts,
        [1, 2],
        "each post replaced the last, and the recall has a slot of its own"
    );
}

#[test]
fn what_was_posted_counts_as_handed_over_and_nothing_later_can_be_opened() {
    for mode in [Mode::Follow, Mode::Once] {
        let (mut world, ana, bo) = apart(2);
        let lease = (mode == Mode::Follow).then_some(DAY);
        let grant = world.grant_on(
            ana,
            bo,
            [CITY],
            GrantOptions {
                mode,
                lease,
                until: None,
            },
        );
        world.run_for(13 * HOUR);
        world.crash(ana);
        world.start(ana);

        // The relay keeps what it has, and hides the revocation.
        world.relays.fault_rates.drops = 1_000_000;
        let answer = world.revoke(ana, &grant);
        world.set(ana, CITY, "Lyon");
        turns(&mut world, &[bo]);
        let read = world.read(bo, ana, CITY).unwrap();
        assert!(
            read.version <= answer.revoked[0].delivered_through,
            "{answer:?}"
        );

        if mode == Mode::Follow {
            assert!(
                world.peer(bo, ana).lease_until <= answer.lease_until,
                "{answer:?}"
            );
        }

        replay_all(&mut world, bo);
        assert_eq!(world.refused(bo, ana, CITY), Code::Revoked);
        assert_eq!(world.known_to(bo, CITY), ["Paris"]);
    }
}

#[test]
fn a_revocation_takes_the_value_out_of_the_mailbox() {
    let (mut world, ana, bo) = apart(3);
    let grant = world.grant(ana, bo, [CITY]);
    world.revoke(ana, &grant);
    world.start(bo);
    world.run_for(MINUTE);
    assert!(
        world.grant_of(bo, &grant).state == command::GrantState::Revoked
            && world.known_to(bo, CITY).is_empty()
    );
}

#[test]
fn a_post_that_is_replayed_moved_reflected_or_changed_changes_nothing() {
    let (mut world, ana, bo, grant) = lending(4);
    world.set(ana, "contact/me/email", "ana@example.org");
    world.grant(ana, bo, ["contact/me/email"]);
    world.revoke(ana, &grant);
    turns(&mut world, &[bo, ana, bo, ana]);
    for node in [bo, ana] {
        turns(&mut world, &[node]);
        world.run_for(2 * HOUR);
        let rows = world.nodes[node.0].disk.rows().clone();
        let posted = world.relays.posted.len();
        replay_all(&mut world, node);
        assert!(*world.nodes[node.0].disk.rows() == rows && world.relays.posted.len() == posted);
    }
}

#[test]
fn a_lease_is_renewed_by_posts_and_by_no_replay() {
    let (mut world, ana, bo) = apart(5);
    world.grant_on(
        ana,
        bo,
        [CITY],
        GrantOptions {
            lease: Some(HOUR),
            ..GrantOptions::default()
        },
    );
    turns(&mut world, &[bo, ana]);
    world.run_for(5 * HOUR);
    turns(&mut world, &[bo]);
    assert_eq!(world.text(bo, ana, CITY), "Paris");
    assert!(
        world.peer(bo, ana).concerns.is_empty(),
        "a late head is no slow clock"
    );

    world.run_for(HOUR);
    replay_all(&mut world, bo);
    assert!(world.read(bo, ana, CITY).is_err());
}

#[test]
fn a_lost_post_and_a_lost_answer_are_repeated() {
    let (mut world, ana, bo, grant) = lending(6);
    world.set_relay_down("one", true);
    assert_eq!(
        state_of(
            &mut world,
            ana,
            command::RevokeGrant {
                grant: grant.clone()
            }
        ),
        Delivery::Queued
    );
    world.set_relay_down("one", false);
    world.relays.fault_rates.drops = 1_000_000;
    world.run_for(MINUTE);
    world.relays.fault_rates.drops = 0;
    world.run_for(HOUR);
    turns(&mut world, &[bo, ana]);
    assert_eq!(world.grant_of(ana, &grant).purge, PurgeState::Confirmed);

    // Ana's answer is lost. She has nothing else to say, so only Bo's repetition makes her answer
    // again.
    world.wipe_relays();
    for node in [bo, ana, bo, ana, bo] {
        world.start(node);
        world.run_for(2 * HOUR);
    }
    assert_eq!(world.peer(bo, ana).queued, 0);
}

#[test]
fn more_entries_than_fit_get_through_in_turns() {
    let (mut world, ana, bo) = apart(7);
    for _ in 0..130 {
        let grant = world.grant_on(
            ana,
            bo,
            [CITY],
            GrantOptions {
                mode: Mode::Reference,
                ..GrantOptions::default()
            },
        );
        world.submit(ana, command::RevokeGrant { grant });
    }

    let last = world.grant_command(ana, bo, &[CITY], &GrantOptions::default());
    world.run_for(MINUTE);
    assert_eq!(
        state_of(&mut world, ana, last),
        Delivery::Queued,
        "it is not in the first post"
    );
    turns(&mut world, &[bo, ana, bo]);
    assert_eq!(world.text(bo, ana, CITY), "Paris");
}

#[test]
fn a_long_absence_fills_no_log_and_a_removal_that_must_wait_ends_the_lease() {
    let (mut world, ana, bo) = apart(8);
    world.set(ana, "contact/me/email", "ana@example.org");
    world.grant_on(
        ana,
        bo,
        [CITY, "contact/me/email"],
        GrantOptions {
            lease: Some(HOUR),
            ..GrantOptions::default()
        },
    );
    turns(&mut world, &[bo, ana]);
    for number in 0..RELAYED_AHEAD_MAX + 6 {
        world.set(ana, CITY, &format!("city {number}"));
        world.run_for(Duration::from_secs(6));
    }
    assert_eq!(world.peer(ana, bo).queued, RELAYED_AHEAD_MAX);

    world.remove(ana, "contact/me/email");
    world.run_for(2 * HOUR);
    turns(&mut world, &[bo]);
    assert!(world.read(bo, ana, "contact/me/email").is_err());

    turns(&mut world, &[ana, bo]);
    assert_eq!(
        world.text(bo, ana, CITY),
        format!("city {}", RELAYED_AHEAD_MAX + 5)
    );
}

#[test]
fn a_change_of_keys_that_stopped_anywhere_blocks_no_revocation() {
    let mut base = World::seeded(9);
    let ana = base.person_at_home("ana", &["one"]);
    let bo = base.person_at_home("bo", &[]);
    base.pair(ana, bo);
    let grants = [(ana, bo), (bo, ana)].map(|(owner, holder)| {
        base.set(owner, CITY, "Paris");
        (owner, holder, base.grant(owner, holder, [CITY]))
    });
    base.settle();
    let mut base = base.stopped_copy();
    base.run_for(31 * DAY);

    // The four steps of the change are the next entries that the two write, in turns.
    for (writer, written) in [(ana, 1), (bo, 1), (ana, 2), (bo, 2)] {
        for (owner, holder, grant) in &grants {
            let mut world = base.stopped_copy();
            let other = if writer == ana { bo } else { ana };
            let before = world.side(writer, other).unwrap().own.1;
            [ana, bo].into_iter().for_each(|node| world.start(node));
            while world.side(writer, other).unwrap().own.1 < before + written {
                world.step();
            }

            world.crash(*holder);
            world.keep_apart(*owner, *holder);
            world.run_for(MINUTE);
            world.revoke(*owner, grant);
            turns(&mut world, &[*holder]);
            assert_eq!(
                world.refused(*holder, *owner, CITY),
                Code::Revoked,
                "after step {written} of {writer:?}"
            );
            turns(&mut world, &[*owner, *holder, *owner, *holder]);
            assert_eq!(world.key_changes(ana) + world.key_changes(bo), 2);
        }
    }
}

#[test]
fn a_restored_home_takes_no_post_and_old_posts_mean_nothing_afterwards() {
    // Bo's backup lacks the loan that an old post brings, and Ana's the entries that Bo's posts
    // acknowledge.
    for is_ana in [false, true] {
        let (mut world, ana, bo) = apart(10);
        let (node, other) = if is_ana { (ana, bo) } else { (bo, ana) };
        let backup = world.nodes[node.0].disk.clone();
        let grant = world.grant(ana, bo, [CITY]);
        turns(&mut world, &[bo, ana]);
        world.revoke(ana, &grant);
        turns(&mut world, &[bo, ana]);

        world.stop_and_restore(node, backup);
        replay_all(&mut world, node);
        assert!(
            world
                .stored_grants(node, command::Direction::Held)
                .is_empty()
        );
        assert_eq!(world.peer(node, other).state, PeerState::Restored);

        world.takes_shifts = false;
        world.network.apart = None;
        turns(&mut world, &[other]);
        for (node, other) in [(bo, ana), (ana, bo)] {
            replay_all(&mut world, node);
            assert_eq!(world.peer(node, other).state, PeerState::Paired);
        }
        assert!(world.peek(bo, ana, CITY).is_none());
    }
}

#[test]
fn the_end_of_a_relationship_arrives_and_then_the_mailboxes_close() {
    let (mut world, ana, bo, _) = lending(11);
    assert_eq!(
        state_of(&mut world, ana, command::Forget { peer: "bo".into() }),
        Delivery::Relayed
    );

    turns(&mut world, &[bo]);
    assert_eq!(world.peer(bo, ana).state, PeerState::Closed);
    assert!(world.peek(bo, ana, CITY).is_none());
    turns(&mut world, &[ana, bo]);
    assert!(world.relays.mailboxes.is_empty() && world.peer(bo, ana).queued == 0);
}

#[test]
fn a_holder_whose_home_was_rolled_back_still_gets_the_revocation_and_both_fall_silent() {
    let (mut world, ana, bo, grant) = lending(12);
    let older = world.nodes[bo.0].disk.clone();
    world.set(ana, CITY, "Lyon");
    turns(&mut world, &[bo]);
    world.text(bo, ana, CITY);
    turns(&mut world, &[ana]);
    world.set(ana, CITY, "Nice");
    turns(&mut world, &[bo, ana]);
    world.nodes[bo.0].disk = older;
    world.revoke(ana, &grant);
    world.takes_shifts = false;
    world.start(bo);
    world.run_for(DAY);
    assert_eq!(world.peer(bo, ana).state, PeerState::Frozen);
    assert!(!world.has_key(
        bo,
        world.stored_grants(ana, command::Direction::Given)[0].id,
        0
    ));

    let posted = world.relays.posted.len();
    world.run_for(DAY);
    assert!(
        world.relays.posted.len() - posted <= 50,
        "an answer an hour from each, at most"
    );
}

#[test]
fn a_change_is_posted_while_a_dead_connection_still_seems_open() {
    let mut world = World::seeded(13);
    let ana = world.person_at_home("ana", &["one"]);
    let bo = world.person_at_home("bo", &[]);
    world.pair(ana, bo);
    world.set(ana, CITY, "Paris");
    let grant = world.grant(ana, bo, [CITY]);
    world.run_for(MINUTE);
    assert!(world.relays.posted.is_empty(), "a session needs no posts");

    world.network.apart = Some([ana, bo]);
    world.takes_shifts = true;
    world.revoke(ana, &grant);
    world.run_for(Duration::from_secs(5));
    world.stop(bo);
    world.start(bo);
    assert_eq!(world.refused(bo, ana, CITY), Code::Revoked);
}

#[test]
fn a_peer_that_does_not_read_relayed_messages_gets_none() {
    let (mut world, ana, bo) = apart(14);
    world.stop(ana);
    let id = world.relationship_with(ana, bo).unwrap();
    let mut older = world.inspect(ana, |tx| Capabilities::load_or_default(tx, id).unwrap());
    older
        .theirs
        .kinds
        .retain(|spoken| spoken.kind != RelayedMessage::KIND);
    let node = &world.nodes[ana.0];
    let now = world.nodes[ana.0].now(world.now_us);
    let vault = node.vault();
    let mut rng = node.rng.clone();
    let mut tx = allod_protocol::step::tx::Tx::new(&node.disk, &vault, &mut rng, now);
    tx.put(&Key::capabilities(id), &older);
    let (writes, _) = tx.finish();
    world.nodes[ana.0].disk.commit(&writes).unwrap();
    turns(&mut world, &[ana]);
    let command = world.grant_command(ana, bo, &[CITY], &GrantOptions::default());
    let posted = world.relays.posted.len();
    assert_eq!(state_of(&mut world, ana, command), Delivery::Queued);
    assert_eq!(world.relays.posted.len(), posted);
}

#[test]
fn keys_are_changed_by_posts_too_so_that_an_old_copy_opens_no_later_one() {
    let (mut world, ana, bo, _) = lending(48_801);
    let generation = |world: &World| {
        world.inspect(bo, |tx| {
            Relationship::resolve(tx, "ana").unwrap().hello_generation
        })
    };
    let before = generation(&world);
    world.stop(ana);
    world.run_for(31 * 24 * HOUR);
    for _ in 0..4 {
        turns(&mut world, &[ana, bo]);
    }
    assert!(generation(&world) > before);
}

#[test]
fn a_revocation_behind_much_other_news_passes_a_full_relay() {
    const NOTE: &str = "contact/me/note";
    let (mut world, ana, bo, grant) = lending(20);
    world.relays.fault_rates.full = 1_000_000;
    let long = "n".repeat(40_000);
    world.set(ana, NOTE, &long);
    world.grant(ana, bo, [NOTE]);
    world.revoke(ana, &grant);
    turns(&mut world, &[bo]);
    assert_eq!(world.refused(bo, ana, CITY), Code::Revoked);
    assert_eq!(
        world.refused(bo, ana, NOTE),
        Code::NoGrant,
        "the large post was refused"
    );
    turns(&mut world, &[ana]);
    assert_eq!(world.grant_of(ana, &grant).purge, PurgeState::Confirmed);

    // The log follows once there is room, and the old recall does not end a new loan of the same
    // field.
    world.relays.fault_rates.full = 0;
    world.grant(ana, bo, [CITY]);
    world.run_for(HOUR);
    turns(&mut world, &[bo]);
    replay_all(&mut world, bo);
    assert_eq!(
        [world.text(bo, ana, CITY), world.text(bo, ana, NOTE)],
        ["Paris", &long]
    );
}

#[test]
fn a_revocation_behind_more_entries_than_fit_arrives_with_the_first_of_them() {
    let (mut world, ana, bo, grant) = lending(21);
    for _ in 0..130 {
        let grant = world.grant_on(
            ana,
            bo,
            [CITY],
            GrantOptions {
                mode: Mode::Reference,
                ..GrantOptions::default()
            },
        );
        world.submit(ana, command::RevokeGrant { grant });
    }

    world.run_for(MINUTE);
    world.revoke(ana, &grant);
    turns(&mut world, &[bo]);
    assert_eq!(
        world.grant_of(bo, &grant).state,
        command::GrantState::Revoked
    );
}
