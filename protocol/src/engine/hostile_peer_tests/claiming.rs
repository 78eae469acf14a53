//! Tests against peers that sign false receipts, claim entries that we never wrote, or skip their
//! duties.

use super::*;
use crate::{
    model::{id::LogId, limits::KEYS_OLD_AFTER},
    peer::{concern, log::PeerLog},
    step::command::{self, Concern, GrantView, PurgeState, UnconfirmedPurge},
    wire::body::Purged,
};

fn standing(ours: &mut Ours, peer: &Peer) -> (PeerState, Vec<Concern>) {
    ours.sees(|tx| {
        let relationship = Relationship::load(tx, peer.ours).unwrap();
        (
            relationship.state,
            concern::list_for(tx, &relationship).unwrap(),
        )
    })
}

/// The peer fetches our log and acknowledges it in `have`, and acts on none of it.
fn fetches(ours: &mut Ours, peer: &mut Peer) {
    ours.greeted_by(peer);
    let answer = peer.tells(ours, Vec::new()).unwrap();
    peer.hears(answer);
    peer.tells(ours, Vec::new()).unwrap();
}

fn shown(ours: &mut Ours, peer: &Peer, grant: GrantId) -> GrantView {
    ours.sees(|tx| {
        view::grant_view(tx, &Grant::find(tx, peer.ours, grant).unwrap().unwrap())
            .unwrap()
            .unwrap()
    })
}

#[test]
fn an_entry_with_a_false_receipt_is_refused() {
    type Lie = fn(&mut PeerLog);
    let lies: [(&str, Lie); 5] = [
        ("none", |_| {}),
        ("a made-up hash", |ours| ours.last_hash = [9; 32]),
        ("an entry that we never wrote", |ours| {
            ours.next_sequence = 99
        }),
        ("less than the entry before", |ours| {
            (ours.next_sequence, ours.last_hash) = (1, [0; 32])
        }),
        ("another log", |ours| ours.log = LogId::from_bytes([9; 16])),
    ];

    for (name, lie) in lies {
        let (mut ours, mut peer) = one(PeerState::Paired);
        fetches(&mut ours, &mut peer);
        peer.claims(&mut ours, &asked(AskId::from_bytes([1; 16]), ""), None)
            .unwrap();
        let mut message = peer.message(Vec::new());
        peer.step(|tx, relationship| {
            let mut row = log::load_peer(tx, &relationship).unwrap();
            lie(&mut row);
            tx.put(&Key::their_log(relationship.id), &row);
        });
        let sequence = peer.writes(&asked(AskId::from_bytes([2; 16]), ""), None);
        message.entries = peer.entries(sequence..=sequence);
        assert_eq!(
            peer.says(&mut ours, &message).is_some(),
            name == "none",
            "{name}"
        );
    }
}

#[test]
fn a_revocation_is_heard_by_a_have_and_confirmed_only_by_an_entry_which_cannot_be_backdated() {
    let (mut ours, mut peer) = one(PeerState::Paired);
    sets(&mut ours, CITY, "Paris");
    let grant = lends(&mut ours, &peer, CITY);

    // The peer goes on dating its entries a day earlier.
    ours.late = Duration::from_secs(86_400);
    ours.does(command::RevokeGrant {
        grant: grant.to_full_string(),
    })
    .unwrap();
    let purge = |view: GrantView| (view.purge, view.unconfirmed);
    assert_eq!(
        purge(shown(&mut ours, &peer, grant)),
        (PurgeState::Awaited, Some(UnconfirmedPurge::Undelivered))
    );

    fetches(&mut ours, &mut peer);
    assert_eq!(
        purge(shown(&mut ours, &peer, grant)),
        (PurgeState::Awaited, Some(UnconfirmedPurge::Heard))
    );

    peer.claims(
        &mut ours,
        &Body::Purged(Purged::Selectors {
            grant,
            selectors: vec![0],
        }),
        None,
    )
    .unwrap();
    assert_eq!(
        purge(shown(&mut ours, &peer, grant)),
        (PurgeState::Confirmed, None)
    );

    let query = view::ListEntries {
        peer: None,
        since: None,
        page: Page {
            limit: 100,
            after: None,
        },
    };
    let entries = ours.sees(|tx| view::list_entries(tx, &query).unwrap().items);
    assert_eq!(entries.last().unwrap().summary.0, "log-purged");
}

#[test]
fn a_claim_that_our_home_is_older_freezes_only_with_our_own_signature() {
    let (mut ours, mut peer) = one(PeerState::Paired);
    let proven = peer.knows_more(&mut ours, 1_000);
    let mut forged = proven.proof.clone();
    *forged.last_mut().unwrap() ^= 1;
    let of_another_entry = peer.knows_more(&mut ours, 1).proof;
    for proof in [Vec::new(), forged, of_another_entry] {
        let mut message = proven.clone();
        message.proof = proof;
        peer.says(&mut ours, &message)
            .expect("what we have to say still reaches it");
        assert_eq!(
            standing(&mut ours, &peer),
            (PeerState::Paired, vec![Concern::FalseClaim])
        );
    }

    peer.says(&mut ours, &proven).unwrap();
    let refused = ours.sees(|tx| Relationship::resolve_paired(tx, "one").unwrap_err());
    assert_eq!(
        refused,
        Refusal::OlderCopy {
            peer: "one".to_owned()
        }
        .into()
    );
}

#[test]
fn keys_that_a_peer_never_changes_are_reported() {
    let (mut ours, peer) = one(PeerState::Paired);
    for (late, concerns) in [
        (KEYS_OLD_AFTER, vec![]),
        (3 * REKEY_EVERY, vec![Concern::OldKeys { days: 90 }]),
    ] {
        ours.late = late;
        ours.takes(Event::Tick);
        assert_eq!(standing(&mut ours, &peer).1, concerns);
    }
}

#[test]
fn a_peer_that_fills_the_disk_does_not_keep_out_the_revocation_of_another() {
    let (mut ours, mut peers) =
        Ours::with(Side::Inviter, &["flooder", "lender"], PeerState::Paired);
    let (body, payload) = granted(id());
    peers[1].claims(&mut ours, &body, Some(&payload)).unwrap();
    ours.takes(Event::DiskLow { is_low: true });
    for _ in 0..10 {
        peers[0]
            .claims(
                &mut ours,
                &Body::Unknown {
                    kind: 999,
                    bytes: vec![1; 8_000],
                },
                None,
            )
            .unwrap();
    }
    assert_eq!(
        standing(&mut ours, &peers[0]).1,
        [Concern::OverQuota, Concern::Newer]
    );

    peers[1]
        .claims(
            &mut ours,
            &Body::Revoked(Revoked {
                grant: id(),
                selectors: vec![0],
            }),
            None,
        )
        .unwrap();
    assert_eq!(reads(&mut ours, &peers[1]), Err(Code::Revoked));
    assert_eq!(standing(&mut ours, &peers[1]).1, []);
}
