//! Records each head when a node sends it, with the loans that this node then showed as lent.
//!
//! It looks only at the sender's disk, so it does not depend on what a holder makes of a head.

use std::{collections::BTreeMap, time::Duration};

use allod_protocol::{
    model::{id::GrantId, path::Selector, time::Timestamp},
    peer::{case::Case, relationship::Relationship},
    sharing::grant::Grant,
    step::command::{Direction, PeerState},
};

use crate::{World, inspect::intact, network::NodeId};

/// The promise holds whatever lease a grant names.
const PROMISED: Duration = Duration::from_secs(90 * 86_400);

/// Until when the heads of each node allow each lent selector to be read.
#[derive(Debug, Default)]
pub struct SignedHeads(BTreeMap<(GrantId, String), BTreeMap<NodeId, Timestamp>>);

impl SignedHeads {
    /// The nodes with a head that allows this selector to be read at this time.
    #[must_use]
    pub fn allowing(&self, grant: GrantId, selector: &Selector, at: Timestamp) -> Vec<NodeId> {
        let signers = self.0.get(&(grant, selector.to_string())).into_iter();
        let allowing = signers.flatten().filter(|(_, until)| at <= **until);
        allowing.map(|(node, _)| *node).collect()
    }
}

impl World {
    /// Notes that a node sends something that may carry its head, if anybody watches.
    pub(crate) fn note_signed_head(&mut self, id: NodeId) {
        let Some(mut heads) = self.signed_heads.take() else {
            return;
        };

        let now = self.wall_clock(id);
        self.inspect(id, |tx| {
            for grant in intact(Grant::load_all(tx)) {
                let holder = intact(Relationship::load(tx, grant.relationship));
                if grant.direction != Direction::Given || holder.state != PeerState::Paired {
                    continue;
                }

                let until = now.after(grant.lease().map_or(PROMISED, |lease| lease.min(PROMISED)));
                // The commit that holds a post may also hold a revocation that followed it.
                let has_ended = grant.ended_at().is_some_and(|at| at < now);
                for lent in &grant.selectors {
                    if !has_ended && lent.revoked_at.is_none_or(|at| at >= now) {
                        let signers = heads.0.entry((grant.id, lent.selector.to_string()));
                        signers.or_default().insert(id, until);
                    }
                }
            }
        });
        self.signed_heads = Some(heads);
    }
}
