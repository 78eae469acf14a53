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

/// A row whose key says it all.
#[derive(Debug, Serialize, Deserialize)]
struct Mark;

impl Coded for Mark {}

/// The row that says that the index is complete.
fn complete() -> Key {
    Key::meta("awaited-terms")
}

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
        for earlier in Proposal::all(tx)?
            .iter()
            .filter(|one| has(one.body.state()))
        {
            tx.put(&key(earlier), &Mark);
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

/// At least all proposals that are neither accepted nor declined.
pub(super) fn candidates(tx: &Tx<'_>) -> StoreResult<Vec<Proposal>> {
    if !tx.has(&complete())? {
        return Proposal::all(tx);
    }

    let mut all = Vec::new();
    for key in tx.keys(&Key::table(Table::AwaitedTerms))? {
        all.extend(Proposal::find(
            tx,
            key.sixteen(0).into(),
            key.sixteen(16).into(),
        )?);
    }
    Ok(all)
}
