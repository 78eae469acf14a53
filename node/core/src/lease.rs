//! Says whether a node may answer or send anything, which on PostgreSQL depends on its shard's lease.
//!
//! ```text
//! standby ─ takeover ─▶ writer, with the lease ◀─▶ writer, waiting for the database
//!                                 └──▶ ended: fenced, gone back in time, or released
//! ```
//!
//! Whoever has a caller asks [`Lease::confirm`] and refuses at once. Background work waits in [`Lease::held`]. A node
//! with a local store always holds its lease, and none of these calls costs it anything.

use std::{
    sync::{Arc, Mutex, PoisonError},
    time::{Duration, Instant},
};

use allod_store::postgres::{Ended, Pace, Shard};
use tokio::{
    sync::{RwLock, RwLockReadGuard, watch},
    task::spawn_blocking,
    time::{sleep, timeout},
};

use crate::failure::{Failure, NodeRefusal};

/// The ids of the refusals that [`Lease::confirm`] gives.
pub const REFUSALS: [&str; 3] = ["node-standby", "node-database-awaited", "node-shard-left"];

/// How often a lease that has lapsed is looked at.
const LOOK_EVERY: Duration = Duration::from_millis(100);
/// How long a release waits for the acknowledgements that are under way, and then for the database.
const RELEASE_WITHIN: Duration = Duration::from_secs(1);

/// A node's right to serve. Clones share it, and the default is that of a local store.
#[derive(Clone, Default)]
pub struct Lease(Option<Arc<Shared>>);

struct Shared {
    shard: Arc<Shard>,
    stage: watch::Sender<Stage>,
    /// When the database last answered this node as a standby.
    watched: Mutex<Instant>,
    /// Each request that may change something holds this for reading until it has its answer.
    changing: RwLock<()>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Stage {
    /// The engine is not open yet.
    Standby,
    Writer,
    Released,
}

impl Lease {
    /// The lease of a node that has not taken this shard over yet.
    #[must_use]
    pub fn of(shard: Arc<Shard>) -> Self {
        let (stage, watched) = (watch::Sender::new(Stage::Standby), Mutex::new(Instant::now()));
        Self(Some(Arc::new(Shared { shard, stage, watched, changing: RwLock::default() })))
    }

    /// Notes that the database has answered this standby.
    pub fn note_watched(&self) {
        if let Some(shared) = &self.0 {
            *shared.watched.lock().unwrap_or_else(PoisonError::into_inner) = Instant::now();
        }
    }

    /// Notes that the engine is open after a takeover, and wakes all that waited for it.
    pub fn begin(&self) {
        if let Some(shared) = &self.0 {
            shared.stage.send_replace(Stage::Writer);
        }
    }

    /// Ends the lease, so that a standby takes over at once. The engine and the network must have been told to stop.
    pub async fn release(&self) {
        let Some(shared) = &self.0 else { return };
        let _answered = timeout(RELEASE_WITHIN, shared.changing.write()).await;
        shared.stage.send_replace(Stage::Released);
        let shard = Arc::clone(&shared.shard);
        // Without the database's answer the standby only takes longer.
        let _ = timeout(RELEASE_WITHIN, spawn_blocking(move || shard.release())).await;
    }

    /// Says without waiting whether this node may answer now.
    ///
    /// # Errors
    /// One of [`REFUSALS`], which all have the code `Unreachable`.
    pub fn confirm(&self) -> Result<(), Failure> {
        let Some(shared) = &self.0 else { return Ok(()) };
        let (stage, shard) = (*shared.stage.borrow(), u64::from(shared.shard.number()));
        let refusal = match stage {
            Stage::Writer if shared.shard.holds_lease() => return Ok(()),
            Stage::Writer if shared.shard.is_writer() => {
                NodeRefusal::DatabaseAwaited { seconds: self.silent_for().unwrap_or_default().as_secs() }
            }
            Stage::Standby => NodeRefusal::Standby { shard },
            Stage::Writer | Stage::Released => NodeRefusal::ShardLeft { shard },
        };
        Err(refusal.into())
    }

    /// Waits for the takeover, and through an outage of the database. Returns `false` if the lease will never be held.
    pub async fn held(&self) -> bool {
        let Some(shared) = &self.0 else { return true };
        let mut stage = shared.stage.subscribe();
        while stage.wait_for(|stage| *stage != Stage::Standby).await.is_ok_and(|stage| *stage == Stage::Writer) {
            if shared.shard.holds_lease() || !shared.shard.is_writer() {
                return shared.shard.is_writer();
            }
            sleep(LOOK_EVERY).await;
        }
        false
    }

    /// Returns the refusal of [`Lease::confirm`], as soon as there is one.
    pub async fn lapsed(&self) -> Failure {
        let Some(shared) = &self.0 else { return std::future::pending().await };
        let mut stage = shared.stage.subscribe();
        loop {
            if let Err(failure) = self.confirm() {
                return failure;
            }
            let left = Pace::default().lease.saturating_sub(self.silent_for().unwrap_or_default());
            let _ = timeout(left, stage.changed()).await;
        }
    }

    /// Holds back a release until the guard is dropped, so that a durable change can still be acknowledged.
    pub async fn changing(&self) -> Option<RwLockReadGuard<'_, ()>> {
        Some(self.0.as_ref()?.changing.read().await)
    }

    /// Whether the store is in PostgreSQL.
    #[must_use]
    pub fn is_of_shard(&self) -> bool {
        self.0.is_some()
    }

    /// Whether the node waits for its takeover.
    #[must_use]
    pub fn is_standby(&self) -> bool {
        self.0.as_ref().is_some_and(|shared| *shared.stage.borrow() == Stage::Standby)
    }

    /// `writer` or `standby`.
    #[must_use]
    pub fn role(&self) -> &'static str {
        if self.is_standby() { "standby" } else { "writer" }
    }

    /// The time since a writer's last confirmed commit began, or since the database last answered a standby.
    #[must_use]
    pub fn silent_for(&self) -> Option<Duration> {
        let shared = self.0.as_ref()?;
        let watched = || shared.watched.lock().unwrap_or_else(PoisonError::into_inner).elapsed();
        shared.shard.unconfirmed_for().or_else(|| self.is_standby().then(watched))
    }

    /// The same time, if it is longer than a lease.
    #[must_use]
    pub fn awaits_database_for(&self) -> Option<Duration> {
        self.silent_for().filter(|silent| *silent >= Pace::default().lease)
    }

    /// Why the node is done with its shard, if it is.
    #[must_use]
    pub fn ended(&self) -> Option<Ended> {
        self.0.as_ref()?.shard.ended()
    }

    /// Whether the shard has what its company shares.
    pub(crate) fn is_current(&self) -> bool {
        self.0.as_ref().is_none_or(|shared| shared.shard.is_current())
    }

    /// Blocks the engine's thread until the lease is held, even before [`Lease::begin`].
    pub(crate) fn renew(&self) -> Result<(), Ended> {
        self.0.as_ref().map_or(Ok(()), |shared| shared.shard.confirm_lease())
    }
}
