//! Tests that the screens from which a loan is taken back read no more after a flood of entries
//! than before it.

use super::*;
use crate::{
    sharing::usage::totals::{ReadUseTotals, TotalsView},
    step::command::NodeKind,
    wire::{
        body::{Closed, Profile},
        extras::{DownloadedLines, Extras, UseNote, UseNotes},
    },
};

/// Sends a report of 256 uses, each with a reason of its own. The first is a download.
fn reports(ours: &mut Ours, peer: &mut Peer, grant: GrantId, round: usize) {
    let at = ours.now().wall;
    let line = UseLine {
        grant,
        selector: 0,
        purpose: Purpose::parse("delivery").unwrap(),
        count: 1,
        from: at,
        to: at,
    };

    let notes = (0..256).map(|number| UseNote {
        reason: format!("{round:0>60} {number:0>60}"),
        kept: number == 1,
    });
    let extras =
        Extras::from_option(Some(&UseNotes(notes.collect()))).with(&DownloadedLines(vec![0]));
    let body = Used {
        lines: vec![line; 256],
    };
    let sequence =
        peer.step(|tx, own| log::append_with_extras(tx, &own, &body, &extras, None).unwrap());
    peer.says_entry(ours, sequence);
}

fn totals(ours: &mut Ours, peer: &Peer) -> TotalsView {
    ours.does(ReadUseTotals(peer.name().to_owned()))
        .unwrap()
        .unwrap()
}

/// The rows and the bytes that Today, a company's page, a loan's page and the first page of uses
/// read.
fn cost(ours: &mut Ours, peer: &Peer, grant: GrantId) -> (usize, usize) {
    ours.memory.2.take();
    totals(ours, peer);
    ours.does(view::ListRecentEntries {
        peer: None,
        limit: 500,
    })
    .unwrap();
    ours.does(view::GrantDetail {
        grant: grant.to_full_string(),
    })
    .unwrap();

    ours.does(view::ListUses {
        peer: None,
        since: None,
        page: Page {
            limit: 100,
            after: None,
        },
    })
    .unwrap();
    ours.memory.2.take()
}

fn lent() -> (Ours, Peer, GrantId) {
    let (mut ours, peer) = one(PeerState::Paired);
    sets(&mut ours, CITY, "Paris");
    let grant = lends(&mut ours, &peer, CITY);
    (ours, peer, grant)
}

#[test]
fn more_reports_cost_the_screens_no_further_row() {
    let (mut ours, mut peer, grant) = lent();
    (0..12).for_each(|round| reports(&mut ours, &mut peer, grant, round));
    let (rows, bytes) = cost(&mut ours, &peer, grant);

    (12..36).for_each(|round| reports(&mut ours, &mut peer, grant, round));

    let after = cost(&mut ours, &peer, grant);
    assert!(
        after.0 <= rows && after.1 <= bytes + bytes / 10,
        "{after:?} after {:?}",
        (rows, bytes)
    );
    let totals = totals(&mut ours, &peer);
    assert_eq!(
        totals
            .months
            .iter()
            .map(|month| month.count)
            .collect::<Vec<_>>(),
        [36 * 256]
    );
    assert_eq!(
        (
            totals.tallies.len(),
            totals.kept.len(),
            totals.downloads.len()
        ),
        (64, 1, 1)
    );
}

#[test]
fn more_routine_entries_cost_the_screens_no_further_row() {
    let (mut ours, mut peer, grant) = lent();
    let mut floods = |ours: &mut Ours| {
        let profile = Profile {
            name: "one".to_owned(),
            kind: NodeKind::Person,
            addresses: Vec::new(),
            hint_topic: 0,
        };
        for _ in 0..6 {
            let written = Vec::from_iter(
                (0..100).map(|_| peer.writes(&Body::Profile(profile.clone()), None)),
            );
            let entries = peer.entries(written[0]..=written[99]);
            peer.tells(ours, entries).unwrap();
        }
        cost(ours, &peer, grant).0
    };
    let before = floods(&mut ours);
    assert_eq!(floods(&mut ours), before);
}

#[test]
fn pages_of_uses_have_each_line_once() {
    let (mut ours, mut peer, grant) = lent();
    (0..5).for_each(|round| reports(&mut ours, &mut peer, grant, round));
    for since in [None, Some(Timestamp::from_millis(0))] {
        let mut page = Page {
            limit: 300,
            after: None,
        };
        let mut reasons = Vec::new();
        loop {
            let listing = ours
                .does(view::ListUses {
                    peer: None,
                    since,
                    page: page.clone(),
                })
                .unwrap()
                .unwrap();
            reasons.extend(listing.items.into_iter().filter_map(|used| used.reason));
            page.after = listing.next;
            if page.after.is_none() {
                break;
            }
        }
        assert!(reasons.len() == 5 * 255 && reasons.is_sorted_by(|one, next| one < next));
    }
}

#[test]
fn a_peer_that_has_ended_the_relationship_can_store_only_a_few_more_uses() {
    let (mut ours, mut peer, grant) = lent();
    peer.claims(&mut ours, &Body::Closed(Closed {}), None)
        .unwrap();
    let written = ours.sees(|tx| {
        log::load_own(tx, &Relationship::load(tx, peer.ours).unwrap())
            .unwrap()
            .next_sequence
    });

    (0..34).for_each(|round| reports(&mut ours, &mut peer, grant, round));

    assert_eq!(totals(&mut ours, &peer).months[0].count, 32 * 256);
    let now_written = ours.sees(|tx| {
        log::load_own(tx, &Relationship::load(tx, peer.ours).unwrap())
            .unwrap()
            .next_sequence
    });
    assert_eq!(now_written, written, "an answer would have to be delivered");
}
