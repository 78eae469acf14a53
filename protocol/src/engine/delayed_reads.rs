//! Delays the first read from a lender after a start, until that lender has been asked for updates.
//!
//! A grant may have been revoked while this node was off. So the first read of a run waits until
//! the peer has synced, proved unreachable or timed out. After that, our copy is read as the lease
//! allows. A read that finds the lease expired waits in the same way while the lender is dialled.

use std::{collections::BTreeSet, time::Duration};

use crate::{
    model::{id::RelationshipId, path::Path},
    step::command::{ReadContext, Ticket},
};

/// How long a read waits for the peer to sync.
const SYNC_TIMEOUT: Duration = Duration::from_secs(2);
/// The most peers that are remembered as synced. The set is cleared when it is full.
const SYNCED_PEERS_MAX: usize = 65_536;
/// The most reads that wait at once. Further ones are answered without a delay.
const WAITING_MAX: usize = 1_024;

/// A `Get` command that waits for its lender.
#[derive(Debug)]
pub(super) struct WaitingRead {
    pub(super) ticket: Ticket,
    pub(super) relationship: RelationshipId,
    pub(super) peer: String,
    pub(super) paths: Vec<Path>,
    pub(super) why: ReadContext,
    deadline: Duration,
}

/// The peers that no longer delay reads, and the reads that are waiting. It is in memory only, and
/// empty at each start.
#[derive(Debug, Default)]
pub(super) struct DelayedReads {
    synced_peers: BTreeSet<RelationshipId>,
    waiting: Vec<WaitingRead>,
}

impl DelayedReads {
    /// Whether a read from this lender has to wait, because it has not synced in this run.
    pub(super) fn should_delay(&self, relationship: RelationshipId) -> bool {
        !self.synced_peers.contains(&relationship) && self.has_capacity()
    }

    /// Whether there is room for another waiting read.
    pub(super) fn has_capacity(&self) -> bool {
        self.waiting.len() < WAITING_MAX
    }

    /// Holds a read back until its lender has synced, or for [`SYNC_TIMEOUT`] at most.
    pub(super) fn delay(
        &mut self,
        ticket: Ticket,
        relationship: RelationshipId,
        peer: String,
        paths: Vec<Path>,
        why: ReadContext,
        running: Duration,
    ) {
        self.waiting.push(WaitingRead {
            ticket,
            relationship,
            peer,
            paths,
            why,
            deadline: running + SYNC_TIMEOUT,
        });
    }

    /// Records that reads from this peer need not wait any more, and takes out those that were
    /// waiting.
    pub(super) fn release(&mut self, relationship: RelationshipId) -> Vec<WaitingRead> {
        if self.synced_peers.len() >= SYNCED_PEERS_MAX {
            self.synced_peers.clear();
        }
        self.synced_peers.insert(relationship);
        self.waiting
            .extract_if(.., |read| read.relationship == relationship)
            .collect()
    }

    /// The peers whose reads have timed out.
    pub(super) fn timed_out_peers(&self, running: Duration) -> Vec<RelationshipId> {
        self.waiting
            .iter()
            .filter(|read| read.deadline <= running)
            .map(|read| read.relationship)
            .collect()
    }

    /// When the first waiting read times out, on the monotonic clock.
    pub(super) fn next_at(&self) -> Option<Duration> {
        self.waiting.iter().map(|read| read.deadline).min()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn so_many_reads_wait_and_one_more_does_not() {
        let peer = RelationshipId::from_bytes([1; 16]);
        let other = RelationshipId::from_bytes([2; 16]);
        let mut first = DelayedReads::default();
        for number in 0..WAITING_MAX {
            assert!(first.should_delay(peer), "{number} wait");
            first.delay(
                Ticket(number as u64),
                peer,
                String::new(),
                Vec::new(),
                ReadContext::default(),
                Duration::ZERO,
            );
        }
        assert!(!first.should_delay(peer) && !first.should_delay(other));
        assert_eq!(first.release(peer).len(), WAITING_MAX);
        assert!(
            first.should_delay(other) && !first.should_delay(peer),
            "one of them was heard"
        );
    }
}
