//! The checks of a home whose store is in PostgreSQL. They use a connection of their own, and
//! change nothing.

use std::{path::Path, thread, time::Instant};

use allod_platform::home::WithPath;
use allod_runtime::{
    doctor::Check,
    failure::{Failure, NodeRefusal},
};
use allod_store::postgres::{Database, LeaseTiming, Replicas, ShardRow, ShardState, read_marks};
use itertools::Itertools;

use crate::{
    config::{PostgresSettings, Settings},
    database,
};

/// Runs `doctor`'s checks of a home on PostgreSQL: its credential files, the database, the replicas
/// and the shards. It blocks, for as long as a lease if a shard has lost its writer.
pub fn examine(home: &Path, settings: &Settings) -> Vec<Check> {
    let Some(postgres) = &settings.store.postgres else {
        return Vec::new();
    };

    let mut checks = Vec::new();
    for path in database::files_readable_by_others(&postgres.url_file, &postgres.secret_file) {
        checks.push(
            Check::problem("vault", "doctor-file-open").with_text("path", path.to_string_lossy()),
        );
    }
    match examine_database(home, settings, postgres) {
        Ok(more) => checks.extend(more),
        Err(failure) => checks.push(Check::from_failure("postgres", failure)),
    }
    checks
}

/// Connects to the database, and checks this home's shard, the replicas, and whether any shard has
/// gone back in time or has no writer.
fn examine_database(
    home: &Path,
    settings: &Settings,
    postgres: &PostgresSettings,
) -> Result<Vec<Check>, Failure> {
    // The highest positions that this home has seen are read first, since a commit may raise one
    // while the rows are on their way.
    let marks = read_marks(home).with_path(home)?;
    let database = database::open(postgres)?;
    let rows = database.load_shards()?;
    let number = postgres.shard;

    let own = check_own_shard(&database, &rows, &marks, number, &settings.node)
        .unwrap_or_else(|failure| Check::from_failure("shard", failure));

    let (mut gone_back, others): (Vec<_>, Vec<_>) = rows
        .iter()
        .cloned()
        .partition(|row| has_gone_back(row, &marks));
    gone_back.retain(|row| row.shard != number);
    let mut shard_checks = Vec::new();
    shard_checks.extend(report_shards("doctor-shards-went-back", &gone_back));
    shard_checks.extend(report_shards(
        "doctor-shards-unserved",
        &find_unserved(&database, others)?,
    ));
    if shard_checks.is_empty() && own.ok {
        shard_checks.push(
            Check::passed("shards", "doctor-shards-ok").with_number("count", rows.len() as u64),
        );
    }

    let mut checks = vec![
        Check::passed("postgres", "doctor-postgres-ok"),
        own,
        check_replicas(database.load_replicas()?),
    ];
    checks.extend(shard_checks);
    Ok(checks)
}

/// Checks that the shard `number` exists, belongs to the home with the id `node`, has a vault that
/// opens, is filled, and has not gone back in time. `marks` are the highest positions that this
/// home has seen.
fn check_own_shard(
    database: &Database,
    rows: &[ShardRow],
    marks: &[i64],
    number: u8,
    node: &str,
) -> Result<Check, Failure> {
    let shard = u64::from(number);
    let row = rows
        .iter()
        .find(|row| row.shard == number)
        .ok_or(NodeRefusal::ShardLost { shard })?;
    database::require_own_shard(database, number, node)?;
    database::open_vault(&database.load_vault(number)?)?;

    if row.state == ShardState::Filling {
        return Err(NodeRefusal::ShardFilling { shard }.into());
    }
    if has_gone_back(row, marks) {
        return Err(NodeRefusal::ShardWentBack {}.into());
    }
    Ok(Check::passed("shard", "doctor-shard-ok").with_number("shard", shard))
}

/// Whether a shard has gone back in time: its state says so, or its position is below the highest
/// that this home has seen (`marks`).
fn has_gone_back(row: &ShardRow, marks: &[i64]) -> bool {
    match row.state {
        ShardState::WentBack | ShardState::Restoring => true,
        ShardState::Ready => row.position < marks[usize::from(row.shard)],
        ShardState::Filling => false,
    }
}

/// A failed check that lists these shards, unless there are none.
fn report_shards(id: &'static str, rows: &[ShardRow]) -> Option<Check> {
    if rows.is_empty() {
        return None;
    }
    let numbers = rows.iter().map(|row| row.shard).join(", ");
    Some(
        Check::problem("shards", id)
            .with_text("shards", numbers)
            .with_number("count", rows.len() as u64),
    )
}

/// Returns the shards among `suspects` that nobody serves: they are not ready, have no writer, or
/// get no commit for as long as a lease. It blocks while it watches them.
fn find_unserved(
    database: &Database,
    mut suspects: Vec<ShardRow>,
) -> Result<Vec<ShardRow>, Failure> {
    let began = Instant::now();
    let pace = LeaseTiming::default();
    let has_writer = |row: &ShardRow| row.state == ShardState::Ready && row.writer.is_some();

    while suspects.iter().any(has_writer) && began.elapsed() < pace.lease {
        thread::sleep(pace.heartbeat / 4);
        let current = database.load_shards()?;
        let has_moved = |row: &ShardRow| {
            current
                .iter()
                .any(|newer| newer.shard == row.shard && newer.position != row.position)
        };
        suspects.retain(|row| !(has_writer(row) && has_moved(row)));
    }
    Ok(suspects)
}

/// Reports whether commits survive the loss of the database's leader: `fsync` must be on, and if
/// there are replicas, a commit must wait for one.
fn check_replicas(replicas: Replicas) -> Check {
    const NAME: &str = "replicas";
    let Replicas {
        following,
        synchronous,
        has_synchronous_standbys: is_waited_for,
        is_fsync_on: is_synced,
    } = replicas;
    let check = match (following, synchronous) {
        _ if !is_synced => Check::problem(NAME, "doctor-replicas-no-fsync"),
        (0, _) if is_waited_for => Check::problem(NAME, "doctor-replicas-missing"),
        // The owner may have chosen this, or a managed service may copy the disk. So it is reported
        // but passes.
        (0, _) => Check::passed(NAME, "doctor-replicas-none"),
        (_, Some(1..)) => Check::passed(NAME, "doctor-replicas-ok"),
        (_, None) if is_waited_for => Check::passed(NAME, "doctor-replicas-unknown"),
        _ => Check::problem(NAME, "doctor-replicas-behind"),
    };
    check.with_number("count", following.unsigned_abs())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn replicas_pass_only_if_a_commit_may_wait_for_one() {
        for (following, synchronous, is_waited_for, is_synced, ok, id) in [
            (2, Some(1), true, true, true, "doctor-replicas-ok"),
            (2, Some(1), true, false, false, "doctor-replicas-no-fsync"),
            (2, Some(0), true, true, false, "doctor-replicas-behind"),
            (2, None, false, true, false, "doctor-replicas-behind"),
            (2, None, true, true, true, "doctor-replicas-unknown"),
            (0, Some(0), true, true, false, "doctor-replicas-missing"),
            (0, Some(0), false, true, true, "doctor-replicas-none"),
        ] {
            let check = check_replicas(Replicas {
                following,
                synchronous,
                has_synchronous_standbys: is_waited_for,
                is_fsync_on: is_synced,
            });
            assert_eq!((check.ok, check.id), (ok, id));
        }
    }
}
