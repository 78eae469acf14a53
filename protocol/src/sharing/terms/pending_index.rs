//! An index of the proposals that are neither accepted nor declined.
//!
//! Agreements stay stored for years, one for each customer. With the index, finding the few
//! proposals that wait for an answer does not read them all. A home from before the index gets it
//! with its next step in any negotiation.

use serde::{Deserialize, Serialize};

use super::{NegotiationState, Proposal};
use crate::{
    model::codec::Coded,
    peer::case::Case,
    step::{
        store::StoreResult,
        table::{Key, Table},
        tx::Tx,
    },
};

/// A row whose key holds all the information.
#[derive(Debug, Serialize, Deserialize)]
struct Marker;

impl Coded for Marker {}

/// The key of the row that marks the index as complete.
fn complete_key() -> Key {
    Key::meta("awaited-terms")
}

/// The key of a proposal in the index.
pub(super) fn key(proposal: &Proposal) -> Key {
    Key::table(Table::AwaitedTerms)
        .join(proposal.relationship.as_bytes())
        .join(proposal.body.id().as_bytes())
}

/// Whether a proposal in this state is in the index.
pub(super) fn is_indexed(state: NegotiationState) -> bool {
    matches!(
        state,
        NegotiationState::Proposed | NegotiationState::Countered
    )
}

/// Brings the index up to date with a proposal that was just saved.
pub(super) fn update(tx: &mut Tx<'_>, proposal: &Proposal) -> StoreResult<()> {
    if !tx.has(&complete_key())? {
        for earlier in Proposal::load_all(tx)? {
            if is_indexed(earlier.body.state()) {
                tx.put(&key(&earlier), &Marker);
            }
        }
        tx.put(&complete_key(), &Marker);
    }

    if is_indexed(proposal.body.state()) {
        tx.put(&key(proposal), &Marker);
    } else {
        tx.delete(&key(proposal));
    }
    Ok(())
}

/// Loads the proposals that are neither accepted nor declined. Without a complete index it loads
/// all.
pub(super) fn load_candidates(tx: &Tx<'_>) -> StoreResult<Vec<Proposal>> {
    if !tx.has(&complete_key())? {
        return Proposal::load_all(tx);
    }

    let mut proposals = Vec::new();
    for key in tx.scan_keys(&Key::table(Table::AwaitedTerms))? {
        let peer = key.first_id().into();
        let id = key.second_id().into();
        proposals.extend(Proposal::find(tx, peer, id)?);
    }
    Ok(proposals)
}
