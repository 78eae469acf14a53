//! Decides whether a restored company's gifts and grants to a customer resume without a command for
//! that customer.
//!
//! They do once the company has approved that in its review, and the customer has answered the
//! restore. A restored side can't judge another's restore (`claim.rs`), so a customer who may be a
//! thief with her backup is left to the owner.

use crate::{
    peer::{
        incarnation::Incarnation,
        log,
        relationship::Relationship,
        unreviewed::{SharingReview, Unreviewed},
    },
    step::{command::PeerState, store::StoreResult, tx::Tx},
};

/// Whether a restored company's gifts and grants to one customer resume by themselves.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum ResumeStatus {
    /// The company has not approved that in its review.
    Unreviewed,
    /// It is approved, and the customer has not answered yet.
    AwaitingCustomer,
    /// It is approved, and the customer has answered.
    Ready,
    /// Nothing is on hold, or only `resume` ends that.
    Manual,
}

impl ResumeStatus {
    /// Works out whether our gifts and grants to this customer resume by themselves after our
    /// restore.
    pub(crate) fn load(tx: &Tx<'_>, peer: &Relationship) -> StoreResult<Self> {
        if peer.state != PeerState::Restored {
            return Ok(Self::Manual);
        }

        let review = Unreviewed::load_or_default(tx)?.sharing;
        let undoubted = Incarnation::load(tx, peer)?.filter(|row| !row.was_doubted);
        Ok(match (review, undoubted) {
            (SharingReview::Unreviewed, _) => Self::Unreviewed,
            (SharingReview::Approved, Some(row)) if row.awaits_peer => Self::AwaitingCustomer,
            (SharingReview::Approved, Some(_)) if answers_our_restore(tx, peer)? => Self::Ready,
            _ => Self::Manual,
        })
    }
}

/// Whether a restored company must resume sharing with this customer by hand, even if it gives them
/// nothing yet. That is so if the customer may be a thief with a backup: they were in doubt when
/// our backup was made, or were restored themselves. A thief's statement ends the gifts that the
/// stolen backup does not know, and the next invoice would make them again.
pub(super) fn needs_manual_resume(tx: &Tx<'_>, peer: &Relationship) -> StoreResult<bool> {
    if Unreviewed::load_or_default(tx)?.sharing == SharingReview::ByHand {
        return Ok(false);
    }

    let was_doubted = Incarnation::load(tx, peer)?.is_some_and(|row| row.was_doubted);
    Ok(was_doubted || !answers_our_restore(tx, peer)?)
}

/// Whether the peer began its current log in answer to our restore, which its first entry shows by
/// acknowledging our current log. A peer that was itself restored began its log without knowing
/// ours.
fn answers_our_restore(tx: &Tx<'_>, peer: &Relationship) -> StoreResult<bool> {
    let own_log = log::load_own(tx, peer)?.log;
    let first = log::load_body(tx, peer, log::load_peer(tx, peer)?.log, 1)?;
    Ok(first.is_some_and(|first| first.acknowledged.log == own_log))
}
