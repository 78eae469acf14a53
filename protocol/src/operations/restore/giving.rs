//! Decides whether a restored company's gifts and grants to a customer resume without a command for
//! that customer.
//!
//! They do once the company has approved that in its review, and has taken the customer's new log.

use crate::{
    peer::{
        incarnation,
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
    /// Nothing is on hold, or only `peer resume` ends that.
    Manual,
}

impl ResumeStatus {
    /// Works out whether our gifts and grants to this customer resume by themselves after our
    /// restore.
    pub(crate) fn load(tx: &Tx<'_>, peer: &Relationship) -> StoreResult<Self> {
        if peer.state != PeerState::Restored {
            return Ok(Self::Manual);
        }

        Ok(match Unreviewed::load_or_default(tx)?.sharing {
            SharingReview::Unreviewed => Self::Unreviewed,
            SharingReview::Approved if incarnation::awaits_peer(tx, peer)? => {
                Self::AwaitingCustomer
            }
            SharingReview::Approved => Self::Ready,
            SharingReview::ByHand => Self::Manual,
        })
    }
}
