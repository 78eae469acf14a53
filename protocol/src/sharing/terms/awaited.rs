//! An index of the proposals that are neither accepted nor declined.
//!
//! Agreements stay stored for years, one for each customer. With the index, finding the few
//! proposals that wait for an answer does not read them all. A home from before the index gets it
//! with its next step in any negotiation.

use serde::{Deserialize, Serialize};

use super::{Proposal, State};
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
struct Mark;

impl Coded for Mark {}

/// The key of the row that marks the index as complete.
fn complete() -> Key {
    Key::meta("awaited-terms")
}

/// The key of a proposal in the index.
pub(super) fn key(proposal: &Proposal) -> Key {
    Key::table(Table::AwaitedTerms)
        .and(proposal.relationship.as_bytes())
        .and(proposal.body.id().as_bytes())
}

/// Whether a proposal in this state is in the index.
pub(super) fn has(state: State) -> bool {
    matches!(state, State::Proposed | State::Countered)
}

/// Brings the index up to date with a proposal that was just saved.
pub(super) fn note(tx: &mut Tx<'_>, proposal: &Proposal) -> StoreResult<()> {
    if !tx.has(&complete())? {
        for earlier in Proposal::all(tx)? {
            if has(earlier.body.state()) {
                tx.put(&key(&earlier), &Mark);
            }
        }
        tx.put(&complete(), &Mark);
    }

    if has(proposal.body.state()) {
        tx.put(&key(proposal), &Mark);
    } else {
        tx.delete(&key(proposal));
    }
    Ok(())
}

/// Loads the proposals that are neither accepted nor declined. Without a complete index it loads
/// all.
pub(super) fn candidates(tx: &Tx<'_>) -> StoreResult<Vec<Proposal>> {
    if !tx.has(&complete())? {
        return Proposal::all(tx);
    }

    let mut proposals = Vec::new();
    for key in tx.keys(&Key::table(Table::AwaitedTerms))? {
        let peer = key.first_id().into();
        let id = key.second_id().into();
        proposals.extend(Proposal::find(tx, peer, id)?);
    }
    Ok(proposals)
}
