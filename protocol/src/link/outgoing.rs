//! Assembles a `Sync` from the store, for a session and for a relayed message alike.

use crate::{
    link::invariants,
    model::limits::{ENTRIES_PER_SYNC_MAX, LEASE_MAX},
    peer::{log, relationship::Relationship},
    step::{command::PeerState, store::StoreResult, tx::Tx},
    wire::{
        header::{Acknowledged, WireEntry},
        session::SyncMessage,
    },
};

/// The limit on the total size of the entries in one message.
#[derive(Clone, Copy)]
pub(crate) struct EntryBudget {
    pub(crate) bytes: usize,
    /// Whether its first entry goes even if it is larger.
    pub(crate) allows_oversized_first: bool,
}

impl EntryBudget {
    /// Exactly one entry, whatever its size.
    pub(crate) const ONE_ENTRY: Self = Self {
        bytes: 0,
        allows_oversized_first: true,
    };
}

/// Loads the entries of our log to a peer for sending, from the sequence `first` on, as many as fit
/// in `budget` and in one message.
pub(crate) fn load_entries(
    tx: &Tx<'_>,
    relationship: &Relationship,
    first: u64,
    budget: EntryBudget,
) -> StoreResult<Vec<WireEntry>> {
    let own = log::load_own(tx, relationship)?;
    let mut entries = Vec::new();
    let mut bytes = 0;
    for sequence in (first..own.next_sequence).take(ENTRIES_PER_SYNC_MAX) {
        let Some(mut entry) = log::load_wire_entry(tx, relationship.id.scope(own.log), sequence)?
        else {
            break;
        };

        // A payload that may no longer be sent is dropped. The entry itself is still sent.
        if !entry.payload.is_empty()
            && (relationship.state == PeerState::Frozen
                || !invariants::may_send_payload(tx, relationship, sequence)?)
        {
            entry.payload.clear();
        }

        bytes += entry.size_bytes();
        let is_exempt = entries.is_empty() && budget.allows_oversized_first;
        if bytes > budget.bytes && !is_exempt {
            break;
        }
        entries.push(entry);
    }
    Ok(entries)
}

/// Builds a sync message with these entries, the freshly signed head of our log, and our
/// acknowledgement of the peer's log.
pub(crate) fn build_sync(
    tx: &Tx<'_>,
    relationship: &Relationship,
    entries: Vec<WireEntry>,
) -> StoreResult<SyncMessage> {
    let their_log = log::load_peer(tx, relationship)?;
    // The peer may rely on the head until this time, which renews the leases of our grants. In any
    // state but `Paired` the head expires at once.
    let is_head_reliable = relationship.state == PeerState::Paired;
    let until = if is_head_reliable {
        tx.wall().after(LEASE_MAX)
    } else {
        tx.wall()
    };
    Ok(SyncMessage {
        heads: vec![log::sign_head(tx, relationship, until)?],
        have: vec![Acknowledged {
            log: their_log.log,
            sequence: their_log.next_sequence - 1,
            hash: their_log.last_hash,
        }],
        entries,
        proof: log::acknowledgement::load_proof(tx, relationship, &their_log)?,
    })
}
