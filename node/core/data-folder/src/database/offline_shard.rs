//! Lets a command write a shard that nobody serves.

use std::{path::Path, sync::Arc};

use allod_platform::home::WithPath;
use allod_runtime::{
    failure::{Failure, NodeRefusal},
    lease::ShardEnd,
};
use allod_store::postgres::{Database, LeaseTiming, Shard, ShardRow};

/// The last commit of a command that was killed may still arrive, and make a takeover miss.
const TAKEOVER_ATTEMPTS: usize = 3;

/// Opens a shard for a command. Unlike a node, a command does not wait for a database that is
/// unreachable.
pub(super) fn open_shard(
    database: &Arc<Database>,
    shard: u8,
    home: &Path,
) -> Result<Arc<Shard>, Failure> {
    let shard =
        Shard::new(Arc::clone(database), shard, home, LeaseTiming::default()).with_path(home)?;
    shard.give_up();
    Ok(shard)
}

/// A shard's row as it is now, if there is one.
pub(super) fn load_row(database: &Database, shard: u8) -> Result<Option<ShardRow>, Failure> {
    Ok(database
        .load_shards()?
        .into_iter()
        .find(|row| row.shard == shard))
}

/// Takes over a shard whose row `is_eligible`, does the work with its vault's bytes, and leaves it
/// ready for a node.
pub(super) fn run_and_release<T>(
    shard: &Arc<Shard>,
    is_eligible: impl Fn(&ShardRow) -> bool,
    work: impl FnOnce(&[u8]) -> Result<T, Failure>,
) -> Result<T, Failure> {
    let outcome =
        seize_and_run(shard, is_eligible, work).map_err(|failure| match shard.end_reason() {
            Some(ShardEnd::Fenced | ShardEnd::WentBack) => NodeRefusal::ShardContested {}.into(),
            Some(ShardEnd::Stopped) => NodeRefusal::DatabaseInterrupted {}.into(),
            Some(damaged @ ShardEnd::Damaged(_)) => damaged.into(),
            None => failure,
        });
    shard.release();
    outcome
}

/// Takes over a shard whose row `is_eligible`, runs `work` with its vault's bytes, and declares the
/// shard ready. It refuses if the shard is not eligible, or if each attempt to take it over fails.
fn seize_and_run<T>(
    shard: &Shard,
    is_eligible: impl Fn(&ShardRow) -> bool,
    work: impl FnOnce(&[u8]) -> Result<T, Failure>,
) -> Result<T, Failure> {
    for _ in 0..TAKEOVER_ATTEMPTS {
        let Some(row) = load_row(shard.database(), shard.number())?.filter(&is_eligible) else {
            break;
        };
        if let Some(vault) = shard.seize(&row)? {
            let output = work(&vault)?;
            shard.mark_ready()?;
            return Ok(output);
        }
    }
    Err(NodeRefusal::ShardContested {}.into())
}
