//! Derives how far a grant, its end or a message has come, from what the peer and the relays have
//! acknowledged (`docs/protocol/core.md` §15.5). Every status that a user reads comes from here.

use crate::{
    model::{id::LogId, time::Timestamp},
    peer::{
        log::{self, OwnLog},
        postings::Postings,
        relationship::Relationship,
    },
    sharing::{
        delivery,
        grant::{Ended, Grant},
        recalls::{self, Recalls},
    },
    step::{
        command::{Delivery, Direction, Mode, PeerState, PurgeState},
        store::StoreResult,
        tx::Tx,
    },
};

/// What is known about what has reached one peer.
pub(crate) struct DeliveryEvidence {
    own_log: OwnLog,
    /// The sequence up to which a relay stores our present log for the peer.
    stored_through: u64,
    is_contested: bool,
    pub(crate) recalls: Recalls,
    /// Whether another copy of our home may have sent values that this one knows nothing of.
    pub(crate) may_lack_grants: bool,
    /// Whether we have given the relationship up before the company answered its opening. It may
    /// not know us at all, so we expect no acknowledgement.
    is_abandoned: bool,
}

impl DeliveryEvidence {
    /// Loads what the peer and the relays have acknowledged of our log and our recalls.
    pub(crate) fn load(tx: &Tx<'_>, peer: &Relationship) -> StoreResult<Self> {
        let mut own_log = log::load_own(tx, peer)?;
        if peer.is_contested() {
            // The peer may be a thief with a backup, so its acknowledgements are ignored.
            own_log.acknowledged = 0;
        }

        let uses_relay = own_log.has_unacknowledged()
            && peer.mailboxes.has_shared_relay()
            && !peer.is_contested()
            && !peer.is_superseded();
        let stored_through = if uses_relay {
            Postings::load_or_default(tx, peer.id)?.stored_through
        } else {
            0
        };
        let recalls = Recalls::load_or_default(tx, peer.id)?;
        let may_lack_grants = recalls::may_lack_grants(tx, peer)?;
        let is_abandoned = peer.state == PeerState::Closed
            && peer.opening.is_some()
            && (may_lack_grants || peer.is_opening_overdue(tx.wall()));
        Ok(Self {
            own_log,
            stored_through,
            is_contested: peer.is_contested(),
            recalls,
            may_lack_grants,
            is_abandoned,
        })
    }

    /// Returns the delivery status of an entry of our log: acknowledged by the peer, stored at a
    /// relay, or still queued.
    pub(crate) fn entry_delivery(&self, entry: (LogId, u64)) -> Delivery {
        if self.own_log.is_acknowledged(entry) {
            Delivery::Delivered
        } else if self.own_log.current_sequence_of(entry) <= self.stored_through {
            Delivery::Relayed
        } else {
            Delivery::Queued
        }
    }

    /// Returns the delivery status of a grant of ours with its values. If the grant has ended or a
    /// revocation is unconfirmed, it returns the status of that end instead.
    pub(crate) fn grant_delivery(&self, tx: &Tx<'_>, grant: &Grant) -> StoreResult<Delivery> {
        if grant.ended.is_some() || grant.purge == PurgeState::Awaited {
            return Ok(self.end_delivery(grant));
        }
        if delivery::is_due(tx, grant)? {
            return Ok(Delivery::Queued);
        }

        let newest_in_flight = grant.unacknowledged.iter().max();
        let last_entry = match newest_in_flight {
            Some(sequence) => Some((self.own_log.log, *sequence)),
            None => grant.granted_in,
        };
        Ok(last_entry.map_or(Delivery::Delivered, |entry| self.entry_delivery(entry)))
    }

    /// Returns the delivery status of the end of a grant of ours, or of some of its selectors. The
    /// end travels both in our log and by recall, and the further of the two counts.
    pub(crate) fn end_delivery(&self, grant: &Grant) -> Delivery {
        if grant.purge == PurgeState::Confirmed {
            return Delivery::Confirmed;
        }
        if grant.given_back {
            return Delivery::Delivered;
        }

        let by_log = grant
            .revoked_in
            .map_or(Delivery::Queued, |entry| self.entry_delivery(entry));
        let by_recall = self
            .recalls
            .revocation_delivery(grant.id)
            .unwrap_or(Delivery::Queued);
        by_log.max(by_recall)
    }

    /// Whether an end has come as far as we can ever learn: it is at the relay of a company that
    /// has never answered.
    pub(crate) fn stays_unanswered(&self, end: Delivery) -> bool {
        self.is_abandoned && end == Delivery::Relayed
    }

    /// Whether we ended all or part of a grant early, and the holder may have a copy and has not
    /// received the end.
    pub(crate) fn is_end_undelivered(&self, grant: &Grant, now: Timestamp) -> bool {
        let was_sent = grant.delivered_through > 0 || self.may_lack_grants;
        let has_copy = matches!(grant.mode, Mode::Follow | Mode::Once) && was_sent;
        let has_expired_anyway = matches!(grant.ended, Some(Ended::Expired { at }) if at <= now);
        let is_early = grant.revoked_in.is_some() || grant.ended_early(now);
        let is_awaited = grant.direction == Direction::Given && grant.purge == PurgeState::Awaited;
        let is_unknown_to_holder = grant.is_purge_lost() && !self.is_contested;
        is_awaited
            && has_copy
            && is_early
            && !has_expired_anyway
            && !is_unknown_to_holder
            && self.end_delivery(grant) < Delivery::Delivered
            && !self.stays_unanswered(self.end_delivery(grant))
    }
}
