//! The terms that a company promised one person in an offer that the person chose. The company
//! signs a proposal of these terms automatically, as it does those that it accepts from everybody.

use serde::{Deserialize, Serialize};

use super::Proposal;
use crate::{
    model::{codec::Coded, id::RelationshipId},
    peer::{case::Case, relationship::Relationship},
    step::{
        store::StoreResult,
        table::{Key, Table},
        tx::{StepResult, Tx},
    },
    wire::extras::Clause,
};

#[derive(Default, Serialize, Deserialize)]
struct Promised(Vec<Vec<Clause>>);

impl Coded for Promised {}

fn key(peer: RelationshipId) -> Key {
    Key::table(Table::Terms).join(peer.as_bytes()).join(&[0])
}

/// Replaces the terms that our company has promised to a peer, and signs the peer's waiting
/// proposals that match them.
pub(crate) fn promise(
    tx: &mut Tx<'_>,
    peer: &Relationship,
    texts: Vec<Vec<Clause>>,
) -> StepResult<()> {
    tx.put(&key(peer.id), &Promised(texts));
    for mut proposal in Proposal::load_all_with(tx, peer.id)? {
        proposal.sign_if_accepted(tx, peer)?;
    }
    Ok(())
}

/// Loads the texts that are promised to a peer.
pub(super) fn load(tx: &Tx<'_>, peer: RelationshipId) -> StoreResult<Vec<Vec<Clause>>> {
    Ok(tx.get::<Promised>(&key(peer))?.unwrap_or_default().0)
}

/// Deletes all that is promised to a peer.
pub(crate) fn delete(tx: &mut Tx<'_>, peer: RelationshipId) -> StoreResult<()> {
    if tx.has(&key(peer))? {
        tx.delete(&key(peer));
    }
    Ok(())
}
