//! Which companies a person's node leaves alone because nothing is open with them, and when it
//! looks at each again (`docs/protocol/connections.md` §11.2).
//!
//! Every `running` in this module is the present time on the monotonic clock.

use std::{
    collections::{BTreeMap, BTreeSet},
    time::Duration,
};

use crate::model::{id::RelationshipId, limits::REST_AFTER};

/// A call has ended once nothing has happened for this long. It is shorter than a brief connection
/// of the dialler, so that an older company that calls back does so less and less often.
const CALL_ENDS_AFTER: Duration = Duration::from_secs(5);

/// The rests of a person's relationships. It lives only in memory, and is empty on other nodes.
#[derive(Debug, Default)]
pub(crate) struct Rests {
    /// The companies with which nothing was open at their last review.
    idle: BTreeSet<RelationshipId>,
    /// The companies whose mailboxes take no calls.
    resting: BTreeSet<RelationshipId>,
    /// When each company is reviewed next.
    reviews: BTreeMap<RelationshipId, Duration>,
}

impl Rests {
    /// Records that something is open with a company, or that she has just written to it.
    pub(crate) fn mark_busy(&mut self, peer: RelationshipId, running: Duration) {
        self.idle.remove(&peer);
        self.reviews.insert(peer, running + REST_AFTER);
    }

    /// Records that nothing is open with a company.
    pub(crate) fn mark_idle(&mut self, peer: RelationshipId) {
        self.idle.insert(peer);
    }

    /// Records a message or a failed dial. An idle company is reviewed soon after the last one.
    pub(crate) fn on_activity(&mut self, peer: RelationshipId, running: Duration) {
        if self.idle.contains(&peer) {
            self.reviews.insert(peer, running + CALL_ENDS_AFTER);
        }
    }

    /// Has every idle company reviewed at once.
    pub(crate) fn review_idle(&mut self, running: Duration) {
        self.reviews
            .extend(self.idle.iter().map(|peer| (*peer, running)));
    }

    /// Begins a rest. Returns whether there was none.
    pub(crate) fn begin(&mut self, peer: RelationshipId) -> bool {
        self.resting.insert(peer)
    }

    /// Ends a rest. Returns whether there was one.
    pub(crate) fn end(&mut self, peer: RelationshipId) -> bool {
        self.resting.remove(&peer)
    }

    /// Returns a company whose review is due, and unschedules that review.
    pub(crate) fn take_due(&mut self, running: Duration) -> Option<RelationshipId> {
        let mut due = self.reviews.extract_if(.., |_, at| *at <= running);
        due.next().map(|(peer, _)| peer)
    }

    /// Forgets a peer.
    pub(crate) fn remove(&mut self, peer: RelationshipId) {
        self.idle.remove(&peer);
        self.resting.remove(&peer);
        self.reviews.remove(&peer);
    }

    pub(crate) fn is_resting(&self, peer: RelationshipId) -> bool {
        self.resting.contains(&peer)
    }

    /// When the next review is due, on the monotonic clock.
    pub(crate) fn next_at(&self) -> Option<Duration> {
        self.reviews.values().min().copied()
    }
}
