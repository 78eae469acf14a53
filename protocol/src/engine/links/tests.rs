//! Tests of when a connection is kept and when it is closed.

use std::time::Duration;

use crate::{
    dispatch::kinds::Body,
    engine::fixtures::{Ours, Peer},
    model::{
        id::{Link, RelationshipId},
        limits::SESSIONS_MAX,
    },
    peer::relationship::{PeerRef, Relationship, Side},
    step::{
        command::{self, Command, EventKind, PeerState, Ticket},
        effect::Effect,
        event::Event,
        table::Key,
    },
    wire::body::Profile,
};

/// The peer says hello over a new link, and proves with its first message that it holds the keys.
fn comes(ours: &mut Ours, peer: &mut Peer) -> Link {
    ours.greeted_by(peer);
    says_a_word(ours, peer);
    *ours.lines.last_key_value().unwrap().0
}

fn says_a_word(ours: &mut Ours, peer: &mut Peer) {
    let message = peer.message(Vec::new());
    peer.says(ours, &message).expect("it is heard");
}

fn dials(ours: &mut Ours) -> usize {
    let step = ours.takes(Event::Tick);
    step.effects
        .iter()
        .filter(|effect| matches!(effect, Effect::Dial { .. }))
        .count()
}

#[test]
fn a_peer_is_no_stranger_to_the_network_once_it_proved_itself() {
    let (mut ours, mut peers) = Ours::with(Side::Inviter, &["one"], PeerState::Paired);
    ours.greeted_by(&mut peers[0]);
    assert_eq!(
        ours.lines.values().copied().collect::<Vec<_>>(),
        [true, false]
    );

    says_a_word(&mut ours, &mut peers[0]);
    assert_eq!(
        ours.lines.values().copied().collect::<Vec<_>>(),
        [true, true]
    );
}

#[test]
fn a_peer_that_comes_over_new_links_without_end_keeps_no_more_of_them_than_sessions() {
    let (mut ours, mut peers) = Ours::with(Side::Inviter, &["one"], PeerState::Paired);
    let last = (0..40).map(|_| comes(&mut ours, &mut peers[0])).last();
    assert_eq!(ours.lines.len(), 8);
    assert_eq!(
        ours.lines.last_key_value().map(|(link, _)| *link),
        last,
        "the newest is not among those that went"
    );
}

/// A node with the maximum number of connected peers.
fn full() -> (Ours, Vec<Peer>) {
    with_peers(SESSIONS_MAX)
}

fn with_peers(count: usize) -> (Ours, Vec<Peer>) {
    let names: Vec<String> = (0..count).map(|number| format!("peer {number}")).collect();
    let names: Vec<&str> = names.iter().map(String::as_str).collect();
    Ours::with(Side::Inviter, &names, PeerState::Paired)
}

#[test]
fn hellos_that_nobody_proves_take_the_place_of_one_peer_at_most() {
    let (mut ours, mut peers) = full();
    ours.happened.clear();
    for late in 1..20 {
        ours.late = Duration::from_secs(300 + late);
        ours.greeted_by(&mut peers[7]);
    }
    assert_eq!(ours.happened.len(), 1, "{:?}", ours.happened);
}

#[test]
fn a_peer_whose_session_made_room_for_another_counts_as_gone_and_is_called_again() {
    let (mut ours, mut peers) = full();
    let profile = peers[0].step(|_, relationship| relationship.their_profile);
    let found = Profile {
        addresses: vec!["/ip4/192.0.2.1/tcp/4001".to_owned()],
        ..profile
    };
    peers[0]
        .claims(&mut ours, &Body::Profile(found), None)
        .unwrap();
    // The peer disconnects and is dialled, but reconnects by itself.
    ours.takes(Event::LinkDown { link: Link(1) });
    ours.lines.remove(&Link(1));
    assert_eq!(dials(&mut ours), 1);
    comes(&mut ours, &mut peers[0]);
    ours.late = Duration::from_secs(600);
    assert_eq!(dials(&mut ours), 0);

    peers[1..]
        .iter_mut()
        .for_each(|peer| says_a_word(&mut ours, peer));
    ours.happened.clear();
    ours.greeted_by(&mut peers[1]);
    assert_eq!(
        ours.happened,
        [(EventKind::PeerOffline, "peer 0".to_owned())]
    );
    assert_eq!(ours.lines.len(), SESSIONS_MAX, "its link went with it");
    ours.late += Duration::from_secs(10);
    assert_eq!(dials(&mut ours), 1);
}

#[test]
fn a_company_whose_sessions_are_all_busy_still_hears_the_next_customer() {
    let (mut ours, mut peers) = with_peers(SESSIONS_MAX + 9);
    let (customer, others) = peers[SESSIONS_MAX..].split_first_mut().unwrap();
    ours.greeted_by(customer);
    others.iter_mut().for_each(|other| ours.greeted_by(other));
    let first = customer.entries(1..=1);
    customer
        .tells(&mut ours, first)
        .expect("later hellos did not evict the customer");
    assert!(ours.lines.len() <= SESSIONS_MAX);
}

#[test]
fn whoever_came_to_a_persons_full_node_keeps_its_place_for_a_while() {
    let (mut ours, mut peers) = with_peers(SESSIONS_MAX + 1);
    ours.starts_again_as(command::NodeKind::Person);
    for peer in &mut peers[1..SESSIONS_MAX] {
        comes(&mut ours, peer);
    }

    let newcomer = &mut peers[SESSIONS_MAX];
    ours.greeted_by(newcomer);
    let first = newcomer.entries(1..=1);
    newcomer.tells(&mut ours, first).unwrap();
    assert!(
        !ours.is_welcome(&mut peers[0]),
        "who made room for it would call again at once, and so on"
    );
    ours.late = Duration::from_secs(300);
    assert!(ours.is_welcome(&mut peers[0]));
}

#[test]
fn a_request_that_was_lost_with_a_connection_does_not_cut_off_the_peer_that_is_back_over_another() {
    let (mut ours, mut peers) = Ours::with(Side::Inviter, &["one"], PeerState::Paired);
    let step = ours.takes(Event::Command {
        ticket: Ticket(2),
        command: command::Sync { peer: None }.into_any(),
    });
    let lost = ours.sends(step);
    assert_eq!(lost.len(), 1);

    ours.greeted_again_by(&mut peers[0]);
    says_a_word(&mut ours, &mut peers[0]);
    let step = ours.takes(Event::Failed {
        outbound_id: lost[0],
    });
    assert_eq!(ours.lines.len(), 1);

    let probe = ours.sends(step);
    assert_eq!(probe.len(), 1, "it may be the line");
    ours.takes(Event::Failed {
        outbound_id: probe[0],
    });
    assert!(ours.lines.is_empty(), "and it was");
}

#[test]
fn what_nobody_confirmed_leaves_no_link_behind() {
    let (mut ours, mut peers) = Ours::with(Side::Inviter, &["one"], PeerState::Pending);
    says_a_word(&mut ours, &mut peers[0]);
    assert_eq!(ours.lines.len(), 1);
    ours.does(command::Forget { peer: "one".into() }).unwrap();
    assert!(ours.lines.is_empty());
}

/// A pending peer that can be dialled, and whose pairing our user has confirmed.
fn unheard() -> (Ours, RelationshipId) {
    let (mut ours, peers) = Ours::with(Side::Inviter, &["one"], PeerState::Pending);
    let id = peers[0].ours;
    ours.begins_again_with(|tx| {
        let mut relationship = Relationship::load(tx, id).unwrap();
        relationship.their_profile.addresses = vec!["/ip4/192.0.2.1/tcp/4001".to_owned()];
        let told = relationship.their_profile.clone();
        relationship.confirm(tx, told);
        tx.put(&Key::peer_to_dial(id), &PeerRef(id));
    });
    (ours, id)
}

/// The peer's node is locked, is switched off for a week, and comes back still locked.
#[test]
fn who_refuses_twice_and_was_away_in_between_has_not_refused_for_a_week() {
    let (mut ours, id) = unheard();
    for _ in 0..2 {
        let (link, outbound_id, _) = ours.calls();
        ours.takes(Event::Failed { outbound_id });
        ours.takes(Event::LinkDown { link });
        ours.late += Duration::from_secs(8 * 86_400);
    }
    assert!(
        ours.sees(|tx| Relationship::find(tx, id).unwrap())
            .is_some()
    );
}

/// The peer's node was restarted and is locked, so it refuses every hello.
#[test]
fn who_may_have_taken_our_word_is_called_for_days_although_it_refuses() {
    let (mut ours, id) = unheard();
    // Each call comes ten minutes after the one before.
    for _ in 0..100 {
        let (link, outbound_id, _) = ours.calls();
        ours.takes(Event::Failed { outbound_id });
        ours.takes(Event::LinkDown { link });
    }
    assert!(
        ours.sees(|tx| Relationship::find(tx, id).unwrap())
            .is_some()
    );
}
