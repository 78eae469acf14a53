//! The owner has the first word: after a start, what a peer lends is read only once that peer was asked for news.
//!
//! A grant may have been revoked while this node was off. So the first read of a run waits until the peer has synced, proved unreachable or
//! timed out. After that, our copy is read as the lease allows. A read that finds the lease expired waits in the same way while the lender is
//! dialled.

use std::{collections::BTreeSet, time::Duration};

use crate::{
    model::{id::RelationshipId, path::Path},
    step::command::{Ticket, Why},
};

/// How long a read waits for the peer's news.
const PATIENCE: Duration = Duration::from_secs(2);
/// Peers that are remembered as heard; beyond that the memory starts over.
const HEARD_MAX: usize = 65_536;
/// Reads that wait at once.
const WAITING_MAX: usize = 1_024;

/// A read that waits.
#[derive(Debug)]
pub(super) struct WaitingRead {
    pub(super) ticket: Ticket,
    pub(super) relationship: RelationshipId,
    pub(super) peer: String,
    pub(super) paths: Vec<Path>,
    pub(super) why: Why,
    deadline: Duration,
}

/// Which peers were heard in this run, and which reads wait for one.
#[derive(Debug, Default)]
pub(super) struct FirstWord {
    heard: BTreeSet<RelationshipId>,
    waiting: Vec<WaitingRead>,
}

impl FirstWord {
    /// Whether reads of this peer wait.
    pub(super) fn is_awaited(&self, relationship: RelationshipId) -> bool {
        !self.heard.contains(&relationship) && self.has_room()
    }

    /// Whether one more read can wait.
    pub(super) fn has_room(&self) -> bool {
        self.waiting.len() < WAITING_MAX
    }

    /// A read waits for this peer.
    pub(super) fn wait(
        &mut self,
        ticket: Ticket,
        relationship: RelationshipId,
        peer: String,
        paths: Vec<Path>,
        why: Why,
        running: Duration,
    ) {
        self.waiting.push(WaitingRead { ticket, relationship, peer, paths, why, deadline: running + PATIENCE });
    }

    /// Stops waiting for a peer, and returns its reads.
    pub(super) fn had(&mut self, relationship: RelationshipId) -> Vec<WaitingRead> {
        if self.heard.len() >= HEARD_MAX {
            self.heard.clear();
        }
        self.heard.insert(relationship);
        self.waiting.extract_if(.., |read| read.relationship == relationship).collect()
    }

    /// Peers whose reads waited long enough.
    pub(super) fn late(&self, running: Duration) -> Vec<RelationshipId> {
        self.waiting.iter().filter(|read| read.deadline <= running).map(|read| read.relationship).collect()
    }

    /// When the next read stops waiting.
    pub(super) fn next_at(&self) -> Option<Duration> {
        self.waiting.iter().map(|read| read.deadline).min()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn so_many_reads_wait_and_one_more_does_not() {
        let (peer, other) = (RelationshipId::from_bytes([1; 16]), RelationshipId::from_bytes([2; 16]));
        let mut first = FirstWord::default();
        for number in 0..WAITING_MAX {
            assert!(first.is_awaited(peer), "{number} wait");
            first.wait(Ticket(number as u64), peer, String::new(), Vec::new(), Why::default(), Duration::ZERO);
        }
        assert!(!first.is_awaited(peer) && !first.is_awaited(other));
        assert_eq!(first.had(peer).len(), WAITING_MAX);
        assert!(first.is_awaited(other) && !first.is_awaited(peer), "one of them was heard");
    }
}
