//! Makes a home that holds only settings, for a shard that exists.
//!
//! The home is marked as unfinished, as in `init`, so an interrupted join can be repeated.

use std::path::Path;

use allod_network::ports;
use allod_platform::{
    home::{self, WithPath},
    rng,
};
use allod_runtime::{
    failure::{Failure, NodeRefusal},
    kind::ConfiguredKind,
};
use allod_store::postgres::{MARKS_FILE, ShardState};

use super::{ShardSettings, offline_shard, open};
use crate::{
    config::{PostgresSettings, Settings},
    init::{self, Unfinished},
};

/// Creates a home for the shard that `files` names, and returns the company's name.
///
/// # Errors
/// If `dir` is taken or can't be written, if the database can't be opened, or if the shard does not
/// exist or is not filled yet.
pub fn join(dir: &Path, files: PostgresSettings) -> Result<String, Failure> {
    init::require_available(dir)?;
    let database = open(&files)?;
    let row = offline_shard::load_row(&database, files.shard)?.ok_or(NodeRefusal::NoShard {})?;
    if row.state == ShardState::Filling {
        let shard = files.shard.into();
        return Err(NodeRefusal::ShardFilling { shard }.into());
    }

    let shared = ShardSettings::load(&database, files.shard)?;
    let mut settings = Settings::new(
        shared.node,
        shared.name,
        ConfiguredKind::Company,
        ports::choose_free(&mut rng()),
    );
    settings.carry = shared.carry;
    settings.store.postgres = Some(files);

    let unfinished = Unfinished::begin(dir)?;
    home::remove(&dir.join(MARKS_FILE)).with_path(dir)?;
    settings.write(dir).with_path(dir)?;
    unfinished.finish()?;
    Ok(settings.name)
}
