//! Tests against a peer that sends recalls in order to make us send receipts.

use super::*;
use crate::{
    model::id::{Link, THROUGH_RELAY},
    peer::incarnation,
    step::{command::Direction, effect::MailboxAudience},
    wire::{
        recall::{Recall, RecalledGrant},
        session::SessionRequest,
    },
};

/// Sends the recall of a grant over a link, and returns whether it got a receipt.
fn gets_receipt(ours: &mut Ours, peer: &mut Peer, link: Link, grant: GrantId) -> bool {
    let recall = peer.step(|tx, own| {
        let recalled = RecalledGrant {
            at: tx.wall(),
            revoked: Revoked {
                grant,
                selectors: vec![0],
            },
        };
        let binding = own.recall_binding(Direction::Given);
        let sign = |bytes: &[u8]| own.sign(tx, Recall::SIGNATURE_DOMAIN, bytes);
        let recall = Recall::new(vec![recalled], None, &binding, sign);
        let route = incarnation::their_first_route(tx, &own).unwrap();
        recall.seal(route, &binding, tx.rng)
    });
    let answer = ours.asked(link, &SessionRequest::Recall { recall });
    matches!(answer, Some(SessionAnswer::Receipt { .. }))
}

#[test]
fn receipts_spend_their_own_peers_share_at_relays_and_a_recall_without_one_still_counts() {
    let (mut ours, mut peers) = Ours::with(Side::Inviter, &["eve", "ana"], PeerState::Paired);
    let [eve, ana] = &mut peers[..] else {
        panic!("two peers")
    };
    let (body, keys) = granted(id());
    let sequence = eve.writes(&body, Some(&keys));
    eve.says_entry(&mut ours, sequence);

    let counter = Link(THROUGH_RELAY | 1);
    ours.takes(Event::CalledAtMailbox {
        link: counter,
        serves: MailboxAudience::Counter,
    });
    let unknown = GrantId::from_bytes([8; 16]);

    // Of the 32 MiB that she may draw at once, 10 KiB are left. A receipt takes 4.
    ours.has_sent_through_relays(eve, (32 << 20) - (10 << 10));
    let receipts = (0..10).filter(|_| gets_receipt(&mut ours, eve, counter, unknown));
    assert_eq!(receipts.count(), 3);
    assert!(gets_receipt(&mut ours, ana, counter, unknown));

    assert!(!gets_receipt(&mut ours, eve, counter, id()));
    assert_eq!(reads(&mut ours, eve), Err(Code::Revoked));
    let direct = eve.link;
    assert!(gets_receipt(&mut ours, eve, direct, id()));
}
