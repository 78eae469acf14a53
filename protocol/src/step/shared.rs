//! How a module describes the rows that all shards of a company have in common.
//!
//! An item is named `WORD/ID`, and its bytes hold its definition and nothing that one shard counts.
//! A step only notes that it changed one. [`crate::operations::shared`] does the rest, and only in
//! a home that is a shard.

use std::sync::{Arc, OnceLock};

use serde::{Deserialize, Serialize};

use crate::{
    model::{
        codec::{self, Coded},
        id::ShortId,
    },
    step::{
        store::StoreResult,
        table::Key,
        tx::{Misbehaviour, StepError, StepResult, Tx},
    },
};

type ReadItem = fn(&Tx<'_>, &str) -> StoreResult<Option<Vec<u8>>>;
type AdoptItem = fn(&mut Tx<'_>, &str, Option<&[u8]>) -> StepResult<()>;

/// One kind of shared item. Its word and its rank are stored, so they never change.
pub(crate) struct SharedKind {
    /// The first part of its items' names.
    pub prefix: &'static str,
    /// Lower ranks are published and adopted first, so an item may depend on them.
    pub rank: u8,
    /// The ids of those that exist here.
    pub ids: fn(&Tx<'_>) -> StoreResult<Vec<String>>,
    /// An item's bytes, which are never empty, or `None` if it does not exist.
    pub read: ReadItem,
    /// Makes an item equal to these bytes, with all that the command for it would do. An item that
    /// it refuses stays as it is, and is offered again at the next start.
    pub adopt: AdoptItem,
}

impl SharedKind {
    /// Records that this step adds, changes or removes the item with this id, so that a shard
    /// publishes it to the company's other shards.
    pub(crate) fn note_changed(&self, tx: &mut Tx<'_>, id: &str) {
        tx.changed_shared_items.push(self.item_name(id));
    }

    /// The name of the item with this id.
    pub(crate) fn item_name(&self, id: &str) -> String {
        format!("{}/{id}", self.prefix)
    }
}

/// Decodes an item that a company's shards share. Fields that an older program left out read as
/// zero, and those that a newer one appended are ignored.
pub(crate) fn decode<T: Coded>(bytes: &[u8]) -> StepResult<T> {
    if let Ok(item) = codec::decode_row(bytes) {
        return Ok(item);
    }

    let mut fields = bytes
        .strip_prefix(&T::VERSION.to_le_bytes())
        .ok_or(UNREADABLE)?;
    codec::decode_stored_prefix(&mut fields).ok_or(UNREADABLE)
}

/// The error for an item that only a newer program can read.
pub(crate) const UNREADABLE: StepError = StepError::Misbehaved(Misbehaviour::Malformed);

/// Where a step leaves the names of the shared items that it changed, before its reply is sent.
pub type ChangedNames = Arc<OnceLock<Vec<String>>>;

/// The row that makes a home one of a company's shards. It is written when the home first runs as
/// one.
#[derive(Debug, Default, Serialize, Deserialize)]
pub(crate) struct ShardMembership {
    pub shard: u8,
    /// Whether all records that the home had before it became a shard are queued for publishing to
    /// the other shards.
    pub is_listed: bool,
    /// The cursor of that work: the last record that was queued.
    pub after: Option<Vec<u8>>,
}

impl Coded for ShardMembership {}

impl ShardMembership {
    pub(crate) fn key() -> Key {
        Key::meta("shard")
    }
}

/// This home's shard, if it has run as one.
pub(crate) fn load_shard(tx: &Tx<'_>) -> StoreResult<Option<u8>> {
    let membership: Option<ShardMembership> = tx.get(&ShardMembership::key())?;
    Ok(membership.map(|membership| membership.shard))
}

/// Replaces the last byte of `id` with this home's shard number, so that any of the company's
/// gateways can route by the id. In a home that is not a shard, the id stays as it is.
pub(crate) fn with_shard_byte<Id: ShortId>(tx: &Tx<'_>, id: Id) -> StoreResult<Id> {
    let mut bytes: [u8; 16] = id.into();
    if let Some(number) = load_shard(tx)? {
        bytes[15] = number;
    }
    Ok(bytes.into())
}
