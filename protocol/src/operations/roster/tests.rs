//! Tests that the roster follows the feed, without loans. The end-to-end tests have those.

use super::*;
use crate::{
    back_office::feed::{self, ActivityKind, FeedHead},
    engine::fixtures::Ours,
    peer::relationship::{Relationship, Side},
    step::command::{NodeKind, PeerState},
};

fn shop_with(customers: usize) -> (Ours, Vec<RelationshipId>) {
    let names = Vec::from_iter((0..customers).map(|number| format!("peer {number}")));
    let names = Vec::from_iter(names.iter().map(String::as_str));
    let (mut ours, peers) = Ours::with(Side::Inviter, &names, PeerState::Paired);
    ours.starts_again_as(NodeKind::Company);
    (ours, peers.iter().map(|peer| peer.ours).collect())
}

fn change(ours: &mut Ours, write: impl FnOnce(&mut Tx<'_>)) {
    ours.late += std::time::Duration::from_secs(1);
    ours.begins_again_with(write);
    ours.starts_again_as(NodeKind::Company);
}

/// Updates the roster to its end, and returns how many steps that took.
fn update(ours: &mut Ours) -> usize {
    1 + std::iter::repeat_with(|| ours.does(Update).unwrap().unwrap())
        .position(|progress| progress.is_current)
        .unwrap()
}

fn counts(ours: &mut Ours) -> [usize; 2] {
    let totals = ours.sees(|tx| Totals::load(tx).unwrap());
    [List::ALL, List::CONNECTED].map(|list| totals.count(list))
}

#[test]
fn a_store_without_a_roster_fills_it_in_short_steps_and_only_once() {
    let (mut ours, mut people) = shop_with(130);
    assert_eq!((update(&mut ours), counts(&mut ours)), (2, [130, 130]));
    ours.starts_again_as(NodeKind::Company);
    assert_eq!(update(&mut ours), 1);

    let first = ours.sees(|tx| scan(tx, List::ALL, None, 100).unwrap());
    let cursor = first[99].to_string().parse().ok();
    let rest = ours.sees(|tx| scan(tx, List::ALL, cursor, 100).unwrap());
    people.sort();
    assert!(first.iter().chain(&rest).map(|it| it.person).eq(people));
}

#[test]
fn a_customer_who_leaves_is_listed_first_and_counted_once() {
    let (mut ours, people) = shop_with(3);
    update(&mut ours);
    change(&mut ours, |tx| {
        let mut peer = Relationship::load(tx, people[1]).unwrap();
        peer.state = PeerState::Closed;
        peer.save(tx);
        feed::record_activity(tx, people[1], ActivityKind::Left, Vec::new()).unwrap();
    });
    update(&mut ours);

    let listed = ours.sees(|tx| scan(tx, List::ALL, None, 10).unwrap());
    assert_eq!((listed.len(), listed[0].person), (3, people[1]));
    assert_eq!(counts(&mut ours), [3, 2]);
}

#[test]
fn a_feed_that_begins_again_counts_nobody_twice() {
    let (mut ours, _) = shop_with(3);
    update(&mut ours);
    change(&mut ours, |tx| {
        FeedHead::find(tx).unwrap().unwrap().begin_new_era(tx);
    });
    update(&mut ours);
    assert_eq!(counts(&mut ours), [3, 3]);
}

#[test]
fn a_person_has_no_roster() {
    let (mut ours, _) = Ours::with(Side::Inviter, &["shop"], PeerState::Paired);
    ours.starts_again_as(NodeKind::Person);
    assert!(ours.does(Update).is_err());
}
