//! Holds peers to their share of a relay, and reports which limits were reached.

use super::{EngineState, reached_limits::ReachedLimit};
use crate::{
    model::{
        id::{Link, RelationshipId},
        limit::Limit,
    },
    peer::relationship::Relationship,
    step::{
        command::ReachedLimitView,
        store::StoreResult,
        tx::{Note, Tx},
    },
};

impl EngineState {
    /// Whether this peer may get a session or a receipt over this link. Over a direct link it
    /// always may, and through a relay only while the peer is within its rate limit. Otherwise this
    /// reports that the limit was reached. The two then use relayed messages, which carry
    /// revocations regardless of the limit.
    pub(super) fn check_relay_share(
        &self,
        tx: &mut Tx<'_>,
        link: Link,
        peer: RelationshipId,
    ) -> bool {
        let has_share = self.links.is_within_share(link, peer, tx.now.running);
        if !has_share {
            tx.note(Note::LimitReached(Limit::RelayShare, Some(peer)));
        }
        has_share
    }

    /// The limits that were reached within the last day.
    pub(super) fn limits_reached(&self, tx: &Tx<'_>) -> StoreResult<Vec<ReachedLimitView>> {
        let mut views = Vec::new();
        for ReachedLimit { limit, peer, at } in self.reached_limits.recent(tx.wall()) {
            let peer = Relationship::find_optional(tx, peer)?;
            views.push(ReachedLimitView {
                limit,
                peer: peer.map(|peer| peer.petname),
                at,
            });
        }
        Ok(views)
    }
}
