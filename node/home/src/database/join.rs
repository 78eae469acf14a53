//! Makes a home that holds only settings, for a shard that exists or for a new one.
//!
//! The home is marked as unfinished, as in `init`, and names a new shard before the database has
//! it. So repeating an interrupted join finishes the same shard. Joining it by its number does that
//! too.

use std::{path::Path, sync::Arc};

use allod_core::{
    failure::{Failure, NodeRefusal},
    kind::ConfiguredKind,
};
use allod_crypto::Zeroizing;
use allod_network::ports;
use allod_platform::{
    home::{self, WithPath},
    rng,
};
use allod_store::postgres::{Database, DatabaseError, MARKS_FILE, ShardState};

use super::{ShardSettings, offline_shard, open, open_vault};
use crate::{
    config::{PostgresSettings, Settings},
    init::{self, Unfinished},
};

/// Creates the home, and returns its shard's number and the company's name. Without `requested` it
/// adds a shard.
///
/// # Errors
/// If `dir` is taken or can't be written, if the database can't be opened, if shard 0 is not filled
/// yet, or if the requested shard does not exist.
pub fn join(
    dir: &Path,
    files: &PostgresSettings,
    requested: Option<u8>,
) -> Result<(u8, String), Failure> {
    init::require_available(dir)?;
    let database = open(files)?;
    if offline_shard::load_row(&database, 0)?.is_none_or(|first| first.state == ShardState::Filling)
    {
        return Err(NodeRefusal::ShardFilling { shard: 0 }.into());
    }

    let existing = match requested {
        Some(number) => Some(number),
        None => find_interrupted_join(dir, &database)?,
    };
    let mut settings = settings_for(&database, existing)?;

    let unfinished = Unfinished::begin(dir)?;
    home::remove(&dir.join(MARKS_FILE)).with_path(dir)?;
    let shard_settings = ShardSettings::encode(&settings);
    let mut write_settings = |shard| -> Result<(), Failure> {
        settings.store.postgres = Some(PostgresSettings {
            shard,
            ..files.clone()
        });
        Ok(settings.write(dir).with_path(dir)?)
    };
    let number = match existing {
        Some(number) => {
            write_settings(number)?;
            number
        }
        None => add_shard(&database, &shard_settings, write_settings)?,
    };

    mark_ready(&database, number, dir)?;
    unfinished.finish()?;
    Ok((number, settings.name))
}

/// The settings of a home for an existing shard. A new shard takes those of shard 0, with a node id
/// of its own.
fn settings_for(database: &Database, existing: Option<u8>) -> Result<Settings, Failure> {
    let shared = ShardSettings::load(database, existing.unwrap_or(0))?;
    let node = match existing {
        Some(_) => shared.node,
        None => allod_core::own_name::generate_node_id(&mut rng()),
    };

    let mut settings = Settings::new(
        node,
        shared.name,
        ConfiguredKind::Company,
        ports::choose_free(&mut rng()),
    );
    settings.carry = shared.carry;
    Ok(settings)
}

/// The number of the new shard that an interrupted join in this directory has added to the
/// database, if any, so that joining again finishes it.
fn find_interrupted_join(dir: &Path, database: &Database) -> Result<Option<u8>, Failure> {
    let Ok(Settings { node, store, .. }) = Settings::load(dir) else {
        return Ok(None);
    };
    let Some(PostgresSettings { shard, .. }) = store.postgres else {
        return Ok(None);
    };

    // A shard that has had a writer is not new, even if this directory was about to join it.
    // That shows in the notice, which stays empty until a writer announces something.
    let is_unused = offline_shard::load_row(database, shard)?
        .is_some_and(|row| row.notice == Default::default());
    if shard != 0 && is_unused && ShardSettings::load(database, shard)?.node == node {
        Ok(Some(shard))
    } else {
        Ok(None)
    }
}

/// Adds a shard under the first free number. `before_attempt` is called with each number before it
/// is tried.
fn add_shard(
    database: &Database,
    shard_settings: &[u8],
    mut before_attempt: impl FnMut(u8) -> Result<(), Failure>,
) -> Result<u8, Failure> {
    let vault = new_vault(database)?;
    let taken = database.load_shards()?;
    for number in (1..=u8::MAX).filter(|number| taken.iter().all(|row| row.shard != *number)) {
        before_attempt(number)?;
        if database.add_shard(number, &vault, shard_settings)? {
            return Ok(number);
        }
    }
    Err(NodeRefusal::TooManyShards {}.into())
}

/// Makes the vault of a new shard: that of shard 0 with new keys in all buckets. The 24 words and
/// the blinded names stay the same, and no shard keeps a key that another one shreds.
fn new_vault(database: &Database) -> Result<Zeroizing<Vec<u8>>, DatabaseError> {
    let mut vault = open_vault(&database.load_vault(0)?)?;
    let rng = &mut rng();
    for bucket in 0..=u8::MAX {
        // A rotation that is under way is ended first, so that a new one can begin.
        vault.finish_rotation(bucket, rng);
        vault
            .begin_rotation(bucket, rng)
            .expect("its last rotation has just ended");
        vault.finish_rotation(bucket, rng);
    }
    Ok(vault.to_bytes(rng))
}

/// Declares a new shard ready. Like a new home it has no rows until its first start.
fn mark_ready(database: &Arc<Database>, number: u8, dir: &Path) -> Result<(), Failure> {
    if offline_shard::load_row(database, number)?
        .is_some_and(|row| row.state != ShardState::Filling)
    {
        return Ok(());
    }

    let shard = offline_shard::open_shard(database, number, dir)?;
    offline_shard::run_and_release(&shard, |row| row.state == ShardState::Filling, |_| Ok(()))
}
