//! The checks of a home whose store is in PostgreSQL. They use a connection of their own, and
//! change nothing.

use std::{path::Path, thread, time::Instant};

use allod_core::{
    doctor::Check,
    failure::{Failure, NodeRefusal},
};
use allod_platform::home::WithPath;
use allod_store::postgres::{Database, Pace, Replicas, ShardRow, State, marks_of};
use itertools::Itertools;

use crate::{
    config::{PostgresSettings, Settings},
    database,
};

/// Runs them all. It blocks, for a lease's time if a shard has lost its writer.
pub fn examine(home: &Path, settings: &Settings) -> Vec<Check> {
    let Some(postgres) = &settings.store.postgres else {
        return Vec::new();
    };
    let open = database::open_to_others(&postgres.url_file, &postgres.secret_file);
    let open = open
        .iter()
        .map(|path| Check::bad("vault", "doctor-file-open").text("path", path.to_string_lossy()));
    let found = examine_database(home, settings, postgres)
        .unwrap_or_else(|failure| vec![Check::failed("postgres", failure)]);
    open.chain(found).collect()
}

fn examine_database(
    home: &Path,
    settings: &Settings,
    postgres: &PostgresSettings,
) -> Result<Vec<Check>, Failure> {
    // The marks are read first, since a commit may raise one while the rows are on their way.
    let marks = marks_of(home).with_path(home)?;
    let database = database::open(postgres)?;
    let rows = database.shards()?;
    let number = postgres.shard;
    let went_back = |row: &ShardRow| match row.state {
        State::WentBack | State::Restoring => true,
        State::Ready => row.position < marks[usize::from(row.shard)],
        State::Filling => false,
    };

    let own = || {
        let row = rows
            .iter()
            .find(|row| row.shard == number)
            .ok_or(NodeRefusal::ShardLost {
                shard: number.into(),
            })?;
        database::confirm_own(&database, number, &settings.node)?;
        database::open_vault(&database.vault(number)?)?;
        match row.state {
            State::Filling => Err(Failure::from(NodeRefusal::ShardFilling {
                shard: number.into(),
            })),
            _ if went_back(row) => Err(NodeRefusal::ShardWentBack {}.into()),
            _ => Ok(Check::ok("shard", "doctor-shard-ok").number("shard", number.into())),
        }
    };
    let own = own().unwrap_or_else(|failure| Check::failed("shard", failure));
    let (back, rest): (Vec<_>, Vec<_>) = rows.iter().cloned().partition(went_back);

    let listed = |id, rows: Vec<ShardRow>| {
        let numbers = rows.iter().map(|row| row.shard).join(", ");
        let check = Check::bad("shards", id)
            .text("shards", numbers)
            .number("count", rows.len() as u64);
        (!rows.is_empty()).then_some(check)
    };
    let back = listed(
        "doctor-shards-went-back",
        back.into_iter().filter(|row| row.shard != number).collect(),
    );
    let mut all = Vec::from_iter(
        back.into_iter()
            .chain(listed("doctor-shards-unserved", unserved(&database, rest)?)),
    );
    if all.is_empty() && own.ok {
        all.push(Check::ok("shards", "doctor-shards-ok").number("count", rows.len() as u64));
    }

    Ok([
        vec![
            Check::ok("postgres", "doctor-postgres-ok"),
            own,
            replicas(database.replicas()?),
        ],
        all,
    ]
    .concat())
}

/// Those of the shards that have no writer, or one that commits nothing for a lease's time.
fn unserved(database: &Database, mut still: Vec<ShardRow>) -> Result<Vec<ShardRow>, Failure> {
    let began = Instant::now();
    let pace = Pace::default();
    let is_written = |row: &ShardRow| row.state == State::Ready && row.writer.is_some();
    while still.iter().any(is_written) && began.elapsed() < pace.lease {
        thread::sleep(pace.heartbeat / 4);
        let now = database.shards()?;
        let has_moved = |row: &ShardRow| {
            now.iter()
                .any(|now| now.shard == row.shard && now.position != row.position)
        };
        still.retain(|row| !(is_written(row) && has_moved(row)));
    }
    Ok(still)
}

fn replicas(
    Replicas {
        following,
        synchronous,
        is_waited_for,
        is_synced,
    }: Replicas,
) -> Check {
    const NAME: &str = "replicas";
    let check = match (following, synchronous) {
        _ if !is_synced => Check::bad(NAME, "doctor-replicas-no-fsync"),
        (0, _) if is_waited_for => Check::bad(NAME, "doctor-replicas-missing"),
        // The owner may have chosen this, or a managed service may copy the disk. So it is reported
        // but passes.
        (0, _) => Check::ok(NAME, "doctor-replicas-none"),
        (_, Some(1..)) => Check::ok(NAME, "doctor-replicas-ok"),
        (_, None) if is_waited_for => Check::ok(NAME, "doctor-replicas-unknown"),
        _ => Check::bad(NAME, "doctor-replicas-behind"),
    };
    check.number("count", following.unsigned_abs())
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
            let check = replicas(Replicas {
                following,
                synchronous,
                is_waited_for,
                is_synced,
            });
            assert_eq!((check.ok, check.id), (ok, id));
        }
    }
}
