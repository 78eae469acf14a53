//! Holds peers to their share of a relay, and remembers which limits were reached.

use std::time::Duration;

use super::EngineState;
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

/// How long a limit is reported after it was last reached.
const REPORTED_FOR: Duration = Duration::from_secs(86_400);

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
        let has_share =
            !link.is_through_relay() || self.frame_shares.free_at(peer) <= tx.now.running;
        if !has_share {
            tx.note(Note::LimitReached(Limit::RelayShare, Some(peer)));
        }
        has_share
    }

    /// The limits that were reached within the last day.
    pub(super) fn limits_reached(&self, tx: &Tx<'_>) -> StoreResult<Vec<ReachedLimitView>> {
        let mut views = Vec::new();
        for (&limit, &(at, peer)) in &self.reached_limits {
            if tx.wall().since(at) >= REPORTED_FOR {
                continue;
            }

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
