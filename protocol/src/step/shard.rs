//! Which shard of a store in PostgreSQL a home is, and what follows from that.
//!
//! A new store has only shard 0. One from an earlier version may have more, and each of those is a
//! node of its own. They have the same codes, keys and domain, which only shard 0 may change. A
//! *later shard* serves the customers that it has, and takes no new ones.

use serde::{Deserialize, Serialize};

use crate::{
    model::{codec::Coded, refusal::Refusal, target::IS_PHONE_BUILD},
    step::{
        store::StoreResult,
        table::Key,
        tx::{StepResult, Tx},
    },
};

/// The row of a home that has run as a shard.
#[derive(Default, Serialize, Deserialize)]
struct ShardMembership {
    shard: u8,
    /// These two are only part of the row's layout.
    is_listed: bool,
    after: Option<Vec<u8>>,
}

impl Coded for ShardMembership {}

/// The row of a home that has begun to run apart from the other shards of its store.
#[derive(Serialize, Deserialize)]
struct Separated(bool);

impl Coded for Separated {}

/// This home's shard, if it has run as one.
pub fn load_number(tx: &Tx<'_>) -> StoreResult<Option<u8>> {
    let membership: Option<ShardMembership> = tx.get(&Key::meta("shard"))?;
    Ok(membership.map(|membership| membership.shard))
}

pub(crate) fn save_number(tx: &mut Tx<'_>, shard: u8) {
    let membership = ShardMembership {
        shard,
        ..ShardMembership::default()
    };
    tx.put(&Key::meta("shard"), &membership);
}

pub(crate) fn is_separated(tx: &Tx<'_>) -> StoreResult<bool> {
    tx.has(&Key::meta("separated"))
}

pub(crate) fn mark_separated(tx: &mut Tx<'_>) {
    tx.put(&Key::meta("separated"), &Separated(true));
}

/// Lets a home that is restored from a backup be a company of its own, since it needs codes for its
/// new card key.
pub(crate) fn forget_separation(tx: &mut Tx<'_>) {
    tx.delete(&Key::meta("separated"));
}

/// Whether this home is a later shard.
pub(crate) fn is_later(tx: &Tx<'_>) -> StoreResult<bool> {
    if IS_PHONE_BUILD {
        return Ok(false);
    }
    Ok(load_number(tx)?.is_some_and(|number| number != 0) && is_separated(tx)?)
}

/// Refuses on a later shard.
pub(crate) fn require_first(tx: &Tx<'_>) -> StepResult<()> {
    if is_later(tx)? {
        return Err(Refusal::OnlyFirstShard {}.into());
    }
    Ok(())
}
