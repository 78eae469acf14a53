//! Accepts a shard whose database went back in time, by the rules of a restore from a backup.
//!
//! Nobody serves the shard until the rules have been applied to all its customers. After an
//! interruption they are applied to all again. That ends logs which nobody has seen, as restoring a
//! backup of a restored home does.

use std::{path::Path, sync::Arc, thread, time::Instant};

use allod_platform::{home::Home, rng};
use allod_protocol::operations::restore as incarnation;
use allod_runtime::{
    failure::{Failure, NodeRefusal},
    restore::commit_steps,
};
use allod_store::postgres::{Database, LeaseTiming, PostgresStore, Shard, ShardRow, ShardState};

use super::{offline_shard, open_upgraded, open_vault, require_own_shard};
use crate::{
    clock::{self, Clock},
    config::Settings,
};

/// A shard that no node serves.
pub struct UnservedShard {
    shard: Arc<Shard>,
    row: ShardRow,
    _home: Home,
}

impl UnservedShard {
    /// Locks the home, and compares the database with what the home has seen. If the shard seems
    /// healthy, this takes up to ten seconds to make sure that it has no writer.
    ///
    /// # Errors
    /// `NodeRefusal::NotMoved` if the store is not in PostgreSQL, and `NodeRefusal::ShardServed` if
    /// the shard has a writer. It also fails if the home is in use, the database fails, or the
    /// shard is missing, another's or still filling.
    pub fn find(dir: &Path) -> Result<Self, Failure> {
        clock::require_after_1970()?;
        let settings = Settings::load(dir)?;
        let postgres = settings
            .store
            .postgres
            .as_ref()
            .ok_or(NodeRefusal::NotMoved {})?;
        let database = open_upgraded(postgres)?;
        let number = postgres.shard;

        // This comes before the poll, which would stop another company's shards.
        require_own_shard(&database, number, &settings.node)?;
        let home = Home::open(dir)?;
        let shard = offline_shard::open_shard(&database, number, dir)?;
        shard.poll_shards()?;

        let row = offline_shard::load_row(&database, number)?.ok_or(NodeRefusal::ShardLost {
            shard: number.into(),
        })?;
        match row.state {
            ShardState::Filling => {
                return Err(NodeRefusal::ShardFilling {
                    shard: number.into(),
                }
                .into());
            }
            ShardState::Ready => require_no_writer(&database, &row)?,
            ShardState::WentBack | ShardState::Restoring => {}
        }

        Ok(Self {
            shard,
            row,
            _home: home,
        })
    }

    /// The shard's number.
    #[must_use]
    pub fn number(&self) -> u8 {
        self.row.shard
    }

    /// Whether a node has already detected that the shard's database went back in time. Otherwise
    /// only its operator can know.
    #[must_use]
    pub fn is_rewind_noticed(&self) -> bool {
        self.row.state != ShardState::Ready
    }

    /// Applies the rules of a restore to this shard. Returns the numbers of the other shards that
    /// need the same: those known to have gone back, or all if no node had detected the rewind.
    ///
    /// # Errors
    /// `NodeRefusal::ShardServed` if somebody has committed since [`UnservedShard::find`]. It also
    /// fails if the database does, or another node takes the shard meanwhile.
    pub fn restore(self) -> Result<Vec<u8>, Failure> {
        let database = self.shard.database();
        if !self.is_rewind_noticed() {
            database.mark_went_back(&self.row)?;
        }

        let rows = database.load_shards()?;
        let (own, others): (Vec<_>, Vec<_>) =
            rows.iter().partition(|row| row.shard == self.number());
        if !own.into_iter().all(has_gone_back) {
            return Err(NodeRefusal::ShardServed {
                shard: self.number().into(),
            }
            .into());
        }

        offline_shard::run_and_release(&self.shard, has_gone_back, |vault| {
            apply_restore_rules(&self.shard, vault)
        })?;

        Ok(others
            .into_iter()
            .filter(|row| has_gone_back(row) || !self.is_rewind_noticed())
            .map(|row| row.shard)
            .collect())
    }
}

fn has_gone_back(row: &ShardRow) -> bool {
    matches!(row.state, ShardState::WentBack | ShardState::Restoring)
}

/// Treats a shard as restored from a backup: begins a new log with each customer. The mirror keeps
/// its URL, so it goes on without the owner, and drops what was revoked.
fn apply_restore_rules(shard: &Arc<Shard>, vault: &[u8]) -> Result<(), Failure> {
    let vault = open_vault(vault)?;
    let now = Clock::start().now();
    let rng = &mut rng();
    let mut store = PostgresStore::new(Arc::clone(shard));
    commit_steps(&mut store, |view, after| {
        incarnation::prepare_rewound_page(view, &vault, now, rng, after)
    })?;
    Ok(())
}

/// Fails if somebody commits to the shard. It waits as long as a standby would, since a restored
/// row still names the writer that it had then.
fn require_no_writer(database: &Database, row: &ShardRow) -> Result<(), Failure> {
    let began = Instant::now();
    let pace = LeaseTiming::default();
    while row.writer.is_some() && began.elapsed() < pace.takeover {
        thread::sleep(pace.heartbeat / 2);
        let current = offline_shard::load_row(database, row.shard)?;
        if current.is_none_or(|current| current.position != row.position) {
            return Err(NodeRefusal::ShardServed {
                shard: row.shard.into(),
            }
            .into());
        }
    }
    Ok(())
}
