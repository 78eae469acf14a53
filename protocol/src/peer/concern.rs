//! Warnings about a peer: a wrong clock, a false claim, old keys, an exhausted quota, or a
//! different version.
//!
//! None of them ends the relationship. A peer has a row only while there is something to remember.
//! `doctor`, `peer show` and the page report it.

use std::time::Duration;

use serde::{Deserialize, Serialize};

use crate::{
    model::{
        codec::Coded,
        id::RelationshipId,
        limits::{FALSE_CLAIM_SHOWN_FOR, KEYS_OLD_AFTER},
        time::Timestamp,
    },
    peer::{capabilities::Capabilities, log, relationship::Relationship},
    step::{
        command::{Concern, PeerState},
        store::StoreResult,
        table::Key,
        tx::Tx,
    },
};

/// The stored warnings about a peer, which its messages gave rise to.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct StoredConcerns {
    /// The warning that the peer's clock is ahead of ours or behind it, if it is.
    pub clock: Option<Concern>,
    /// When the peer last acknowledged an entry that we never signed.
    pub(crate) false_claim_at: Option<Timestamp>,
    pub(crate) quota: Quota,
}

/// What a peer's entries have cost since the disk became nearly full.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Quota {
    pub(crate) used_bytes: u64,
    pub(crate) is_exceeded: bool,
}

impl Coded for StoredConcerns {}

impl StoredConcerns {
    pub(crate) fn load_or_default(tx: &Tx<'_>, peer: RelationshipId) -> StoreResult<Self> {
        Ok(tx.get(&Key::concerns(peer))?.unwrap_or_default())
    }

    /// Writes the warnings about a peer if they differ from `before`, and deletes the row if none
    /// are left. Nothing is stored for a pending relationship, which may still be erased.
    pub(crate) fn save_if_changed(&self, tx: &mut Tx<'_>, peer: &Relationship, before: &Self) {
        if self == before || peer.state == PeerState::Pending {
            return;
        }
        if *self == Self::default() {
            tx.delete(&Key::concerns(peer.id));
        } else {
            tx.put(&Key::concerns(peer.id), self);
        }
    }
}

/// All current warnings about a peer.
pub(crate) fn list_for(tx: &Tx<'_>, peer: &Relationship) -> StoreResult<Vec<Concern>> {
    let stored = StoredConcerns::load_or_default(tx, peer.id)?;
    let mut concerns = Vec::new();
    if stored
        .false_claim_at
        .is_some_and(|at| tx.wall().since(at) < FALSE_CLAIM_SHOWN_FOR)
    {
        concerns.push(Concern::FalseClaim);
    }

    if matches!(peer.state, PeerState::Paired | PeerState::Restored) {
        concerns.extend(stored.clock);
        if stored.quota.is_exceeded {
            concerns.push(Concern::OverQuota);
        }
        let age = age_of_keys(tx, peer)?;
        if age > KEYS_OLD_AFTER {
            concerns.push(Concern::OldKeys {
                days: age.as_secs() / 86_400,
            });
        }
    }

    let capabilities = Capabilities::load_or_default(tx, peer.id)?;
    if capabilities.reported_too_old_at.is_some() || reads_only_long_headers(tx, peer)? {
        concerns.push(Concern::Older);
    }
    if tx.has(&Key::backlog(peer.id))? {
        concerns.push(Concern::Newer);
    }
    Ok(concerns)
}

/// Whether the peer's program refuses the entries that this one writes: it has not taken our newest
/// although we have met since, and only ours has a short header.
pub(crate) fn reads_only_long_headers(tx: &Tx<'_>, peer: &Relationship) -> StoreResult<bool> {
    let own = log::load_own(tx, peer)?;
    if peer.state != PeerState::Paired || !own.has_unacknowledged() {
        return Ok(false);
    }

    let theirs = log::load_peer(tx, peer)?;
    let ends_long = |log, next_sequence: u64| -> StoreResult<bool> {
        let newest = log::load_header(tx, peer.id.scope(log), next_sequence - 1)?;
        Ok(newest.is_some_and(|header| header.long.is_some()))
    };
    if !ends_long(theirs.log, theirs.next_sequence)? || ends_long(own.log, own.next_sequence)? {
        return Ok(false);
    }
    let newest = log::load_body(tx, peer, own.log, own.next_sequence - 1)?;
    Ok(newest.is_some_and(|body| Some(body.at) <= theirs.last_seen))
}

/// The time since the relationship's keys were last changed.
fn age_of_keys(tx: &Tx<'_>, peer: &Relationship) -> StoreResult<Duration> {
    if peer.rekeyed_at.as_millis() > 0 {
        return Ok(tx.wall().since(peer.rekeyed_at));
    }
    // A restore sets the date to zero to force a rotation. Such keys are as old as the log that the
    // restore began.
    let own_log = log::load_own(tx, peer)?.log;
    let first_entry = log::load_body(tx, peer, own_log, 1)?;
    Ok(first_entry.map_or(Duration::ZERO, |body| tx.wall().since(body.at)))
}
