//! Replaces the secret of a company's store while no node serves it.
//!
//! Whoever has the old secret and a copy of the database also has the keys of the rows. So each
//! shard first gets jobs to reseal all its rows under new keys, which it does when it runs again.

use std::{path::Path, sync::Arc, thread};

use allod_platform::{home::Home, rng};
use allod_protocol::step::{job::Job, store::Store, tx::Tx};
use allod_runtime::failure::{Failure, NodeRefusal};
use allod_store::postgres::{
    Database, DatabaseError, LeaseTiming, PostgresStore, Shard, WatchOutcome,
};

use super::{offline_shard, open_vault, read_credentials, require_own_shard};
use crate::{clock::Clock, config::Settings};

/// Seals the store of this home under the secret in another file. After an interruption it can be
/// repeated.
///
/// Returns the path of the home's secret file, which still holds the old secret.
///
/// # Errors
/// `DatabaseInUse` while any node of the company runs, and `DatabaseSameSecret`.
pub fn replace(dir: &Path, new_file: &Path) -> Result<String, Failure> {
    let settings = Settings::load(dir)?;
    let postgres = settings
        .store
        .postgres
        .as_ref()
        .ok_or(NodeRefusal::NotMoved {})?;
    let old_file = postgres.secret_file.display().to_string();
    let _home = Home::open(dir)?;

    let open_with = |file| {
        read_credentials(&postgres.url_file, file)
            .map(|(target, secret)| Database::open(target, secret))
    };
    let database = match (open_with(&postgres.secret_file)?, open_with(new_file)?) {
        (Ok(_), Ok(_)) => return Err(NodeRefusal::DatabaseSameSecret {}.into()),
        // The answer to an earlier attempt was lost.
        (Err(DatabaseError::WrongSecret), Ok(_)) => return Ok(old_file),
        (database, _) => database?,
    };
    require_own_shard(&database, postgres.shard, &settings.node)?;

    for row in database.load_shards()? {
        let shard = offline_shard::open_shard(&database, row.shard, dir)?;
        let planned = schedule_resealing(&shard);
        shard.release();
        planned?;
    }

    let (_, new) = read_credentials(&postgres.url_file, new_file)?;
    if database.replace_secret(&new)? {
        Ok(old_file)
    } else {
        Err(NodeRefusal::DatabaseInUse {}.into())
    }
}

/// Takes over a shard that nobody serves, and schedules the jobs that reseal all its rows under new
/// keys. It waits out a writer that was killed, and refuses if one is alive.
fn schedule_resealing(shard: &Arc<Shard>) -> Result<(), Failure> {
    let vault = loop {
        match shard.try_take_over()? {
            WatchOutcome::TakenOver(vault) => break open_vault(&vault)?,
            WatchOutcome::Idle => thread::sleep(LeaseTiming::default().heartbeat / 2),
            WatchOutcome::Written => return Err(NodeRefusal::DatabaseInUse {}.into()),
            WatchOutcome::Filling => {
                return Err(NodeRefusal::ShardFilling {
                    shard: shard.number().into(),
                }
                .into());
            }
            WatchOutcome::Unknown(error) => return Err(error.into()),
        }
    };

    let mut store = PostgresStore::new(Arc::clone(shard));
    let mut rng = rng();
    let mut tx = Tx::new(&store, &vault, &mut rng, Clock::start().now());
    for bucket in 0..=u8::MAX {
        Job::schedule_reseal(&mut tx, bucket)?;
    }
    let (writes, _) = tx.finish();
    Ok(store.commit(&writes)?)
}
