//! The time after a start by a code, in which a person's node dials only some of her companies.

use std::collections::BTreeSet;

use crate::{
    model::{id::RelationshipId, time::Timestamp},
    peer::quiet_start::QuietStart,
    step::{store::StoreResult, tx::Tx},
};

/// Keeps the stored [`QuietStart`] and its timer in step. Outside a quiet period, it answers
/// without reading the store.
#[derive(Debug, Default)]
pub(crate) struct QuietPeriod {
    /// `None` if no peer is left alone.
    ends_at: Option<Timestamp>,
}

impl QuietPeriod {
    /// Begins to leave these peers alone, in place of those of an earlier run.
    pub(crate) fn begin(
        &mut self,
        tx: &mut Tx<'_>,
        peers: BTreeSet<RelationshipId>,
    ) -> StoreResult<()> {
        if peers.is_empty() {
            return QuietStart::delete(tx);
        }
        self.ends_at = QuietStart::new(tx, peers).save(tx)?;
        Ok(())
    }

    /// Stops leaving a peer alone, and returns whether it was. The period ends with its last peer.
    pub(crate) fn release(&mut self, tx: &mut Tx<'_>, peer: RelationshipId) -> StoreResult<bool> {
        if !self.covers(tx, peer)? {
            return Ok(false);
        }
        if let Some(mut quiet) = QuietStart::find(tx)? {
            quiet.peers.remove(&peer);
            self.ends_at = quiet.save(tx)?;
        }
        Ok(true)
    }

    /// The peers that are still to be released. If the store names none, the timer stops.
    pub(crate) fn remaining_peers(&mut self, tx: &Tx<'_>) -> StoreResult<BTreeSet<RelationshipId>> {
        let Some(quiet) = QuietStart::find(tx)? else {
            self.ends_at = None;
            return Ok(BTreeSet::new());
        };
        Ok(quiet.peers)
    }

    /// Whether this peer is left alone.
    pub(crate) fn covers(&self, tx: &Tx<'_>, peer: RelationshipId) -> StoreResult<bool> {
        Ok(self.ends_at.is_some() && QuietStart::covers(tx, peer)?)
    }

    /// When all remaining peers are to be released.
    pub(crate) fn ends_at(&self) -> Option<Timestamp> {
        self.ends_at
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{engine::fixtures::Ours, peer::relationship::Side, step::command::PeerState};

    #[test]
    fn each_peer_is_released_once_and_the_period_ends_with_the_last() {
        let (mut ours, peers) = Ours::with(Side::Scanner, &["one", "other"], PeerState::Paired);
        let [one, other] = [peers[0].ours, peers[1].ours];
        ours.sees(|tx| {
            let mut quiet = QuietPeriod::default();
            quiet.begin(tx, BTreeSet::from([one, other])).unwrap();

            assert!(quiet.release(tx, one).unwrap());
            assert!(!quiet.release(tx, one).unwrap());
            assert!(quiet.covers(tx, other).unwrap());
            assert!(quiet.ends_at().is_some());

            assert!(quiet.release(tx, other).unwrap());
            assert_eq!(quiet.ends_at(), None);
        });
    }

    #[test]
    fn an_ordinary_start_deletes_the_period_of_an_earlier_run() {
        let (mut ours, peers) = Ours::with(Side::Scanner, &["one"], PeerState::Paired);
        ours.sees(|tx| {
            let left_alone = BTreeSet::from([peers[0].ours]);
            QuietPeriod::default().begin(tx, left_alone).unwrap();

            QuietPeriod::default().begin(tx, BTreeSet::new()).unwrap();
            assert!(QuietStart::find(tx).unwrap().is_none());
        });
    }
}
