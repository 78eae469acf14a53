//! Checks a peer's acknowledgements of our log against our own headers.
//!
//! A peer acknowledges in two places: in the unsigned `have` of each message, and in each entry
//! that it signs.

use super::{OwnLog, PeerLog, drop_payload, load_header, load_own, pruned};
use crate::{
    model::id::LogId,
    peer::relationship::Relationship,
    step::{
        store::StoreResult,
        table::{EntryPart, Key},
        tx::{Misbehaviour, StepResult, Tx},
    },
    wire::header::{Acknowledged, ENTRY_DOMAIN, Header},
};

/// The verdict on a message's `have`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum AckVerdict {
    /// It names an entry of our log.
    Valid,
    /// It names an entry that we signed and do not have: this home is an older copy.
    WeAreOlder,
    /// It names an entry that we do not have, without our signature.
    Invalid,
}

/// The signed header of the peer's newest entry that we have, or no bytes if there is none. We send
/// it with our acknowledgement (`have`), so that an older copy of the peer's home can see that it
/// really signed that entry.
pub fn load_proof(
    tx: &Tx<'_>,
    relationship: &Relationship,
    peer_log: &PeerLog,
) -> StoreResult<Vec<u8>> {
    let newest = Key::entry(
        relationship.id.scope(peer_log.log),
        peer_log.next_sequence - 1,
        EntryPart::Header,
    );
    Ok(tx.get_raw(&newest)?.unwrap_or_default())
}

/// Checks a peer's claim (`have`) that it holds our log up to some entry. If our log lacks that
/// entry, `proof`, the entry's signed header, decides whether we are an older copy or the claim is
/// false.
///
/// # Errors
/// `StepError::Misbehaved` if it names a log that is not ours.
pub fn check_have(
    tx: &Tx<'_>,
    relationship: &Relationship,
    have: &Acknowledged,
    proof: &[u8],
) -> StepResult<AckVerdict> {
    let own = load_own(tx, relationship)?;
    if have.log != own.log {
        return Err(Misbehaviour::NotAllowed.into());
    }
    if is_in_own_log(tx, relationship, &own, have)? {
        return Ok(AckVerdict::Valid);
    }

    Ok(if verify_proof(relationship, proof) == Some(*have) {
        AckVerdict::WeAreOlder
    } else {
        AckVerdict::Invalid
    })
}

/// Verifies a signed header that the peer presents as ours, and returns the position of its entry.
/// `None` if we did not sign it.
fn verify_proof(relationship: &Relationship, proof: &[u8]) -> Option<Acknowledged> {
    let (header, signature) = Header::from_signed(proof)?;
    relationship
        .my_key()
        .verify(ENTRY_DOMAIN, &header.to_bytes(), signature)
        .ok()?;
    Some(Acknowledged {
        log: header.log,
        sequence: header.sequence,
        hash: header.hash(),
    })
}

/// Whether our log has the entry that an acknowledgement names.
fn is_in_own_log(
    tx: &Tx<'_>,
    relationship: &Relationship,
    own: &OwnLog,
    acknowledged: &Acknowledged,
) -> StoreResult<bool> {
    let hash = match acknowledged.sequence {
        0 => [0; 32],
        sequence if sequence >= own.next_sequence => return Ok(false),
        sequence if sequence + 1 == own.next_sequence => own.last_hash,
        sequence => {
            match pruned::header_unless_pruned(tx, relationship.id.scope(own.log), sequence)? {
                Some(header) => header.hash(),
                // We wrote an entry with this number, and can no longer compare it.
                None => return Ok(true),
            }
        }
    };
    Ok(hash == acknowledged.hash)
}

/// Records that the peer has our log up to the sequence `through`, and deletes the payloads of
/// those entries. The caller has verified the claim. Returns whether that is further than before.
pub(crate) fn acknowledge(
    tx: &mut Tx<'_>,
    relationship: &Relationship,
    through: u64,
) -> StoreResult<bool> {
    let mut own = load_own(tx, relationship)?;
    if through <= own.acknowledged {
        return Ok(false);
    }

    let log = relationship.id.scope(own.log);
    for sequence in own.acknowledged + 1..=through {
        if load_header(tx, log, sequence)?.is_some_and(|header| header.payload_bytes > 0) {
            drop_payload(tx, log, sequence);
        }
    }

    own.acknowledged = through;
    tx.put(&Key::own_log(relationship.id), &own);
    Ok(true)
}

/// Checks the acknowledgement of our log that the peer's next entry contains. Returns the log and
/// sequence that later entries must not fall below, or `None` if the peer has acknowledged nothing
/// yet.
///
/// # Errors
/// `StepError::Misbehaved` if it names an entry that is not in our log, or goes back.
pub(super) fn check_signed(
    tx: &Tx<'_>,
    relationship: &Relationship,
    peer_log: &PeerLog,
    acknowledged: &Acknowledged,
) -> StepResult<Option<(LogId, u64)>> {
    // In a frozen relationship our own headers may be the wrong ones, and revocations must still
    // arrive.
    if relationship.frozen.is_some() {
        return Ok(peer_log.receipt);
    }

    let own = load_own(tx, relationship)?;
    let previous_sequence = match peer_log.receipt {
        Some((log, sequence)) if log == own.log => Some(sequence),
        _ => None,
    };
    let names_our_log = acknowledged.log == own.log;

    // A restored peer writes its first entries before it knows our present log. They acknowledge
    // nothing.
    let was_restored = peer_log.log != relationship.their_first_log;
    if !names_our_log && was_restored && previous_sequence.is_none() {
        return Ok(None);
    }

    let goes_back = previous_sequence.is_some_and(|previous| acknowledged.sequence < previous);
    if !names_our_log || goes_back || !is_in_own_log(tx, relationship, &own, acknowledged)? {
        return Err(Misbehaviour::Forged.into());
    }
    Ok(Some((acknowledged.log, acknowledged.sequence)))
}
