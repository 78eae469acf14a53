//! Index from the ids that people see and type to the rows of their cases.
//!
//! A grant or request is shown under its wire id, so that both sides can talk about it. If a peer
//! chooses an id whose short form is in use here, it is shown under a random one instead. The peer
//! cannot observe the difference.

use serde::{Deserialize, Serialize};

use crate::{
    model::{
        codec::Coded,
        id::{RelationshipId, SHOWN_LETTERS},
    },
    step::{store::StoreResult, table::Key, tx::Tx},
};

/// The first letter of an id carries three bits, each other one five.
const SHOWN_BITS: usize = 3 + 5 * (SHOWN_LETTERS - 1);

/// What a shown id leads to.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ShownIdRow {
    /// The relationship that the case belongs to.
    pub relationship: RelationshipId,
    /// The id on the wire.
    pub id: [u8; 16],
}

impl Coded for ShownIdRow {}

/// Adds the id of a case, which a peer chose, to the index with the key prefix `index`. Returns the
/// id under which people see the case. That is `id` itself, or a random one if another id in the
/// index has the same first eight letters.
pub(crate) fn register(
    tx: &mut Tx<'_>,
    index: Key,
    relationship: RelationshipId,
    id: [u8; 16],
) -> StoreResult<[u8; 16]> {
    let short_form = |id| u128::from_be_bytes(id) >> (128 - SHOWN_BITS);
    let prefix = index.clone().join(&id[..SHOWN_BITS / 8]);
    let neighbours = tx.scan_raw(&prefix, None, usize::MAX)?;
    let is_taken = neighbours
        .iter()
        .any(|(key, _)| short_form(key.last_id()) == short_form(id));

    let mut shown = id;
    if is_taken {
        tx.rng.fill_bytes(&mut shown);
    }

    tx.put(&index.join(&shown), &ShownIdRow { relationship, id });
    Ok(shown)
}
