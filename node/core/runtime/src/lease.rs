//! Decides whether a node may answer or send anything, which on PostgreSQL depends on its shard's
//! lease.
//!
//! ```text
//! standby ─ takeover ─▶ writer, with the lease ◀─▶ writer, waiting for the database
//!                                 └──▶ ended: fenced, gone back in time, or released
//! ```
//!
//! A request handler calls [`Lease::confirm`], and refuses at once if that fails. Background work
//! waits in [`Lease::wait_until_held`]. A node with a local store always holds its lease, and none
//! of these calls costs it anything.

pub mod responses;

use std::{
    sync::{Arc, Mutex},
    time::Duration,
};

use allod_protocol::step::store::StoreFault;
use tokio::sync::{RwLock, RwLockReadGuard, watch};

use crate::{
    failure::{Failure, NodeRefusal},
    system::{Environment, Instant, locked},
};

/// The ids of the refusals that [`Lease::confirm`] gives.
pub const REFUSAL_IDS: [&str; 3] = ["node-standby", "node-database-awaited", "node-shard-left"];

/// How often a lease that has lapsed is checked.
const POLL_INTERVAL: Duration = Duration::from_millis(100);
/// How long a release waits for the acknowledgements that are under way, and then for the database.
const RELEASE_TIMEOUT: Duration = Duration::from_secs(1);

/// A node's right to serve. Clones share it, and the default is that of a local store.
#[derive(Clone, Default)]
pub struct Lease(Option<Arc<ShardLease>>);

struct ShardLease {
    shard: Arc<dyn LeasedShard>,
    environment: &'static dyn Environment,
    stage: watch::Sender<Stage>,
    /// When the database last answered this node as a standby.
    standby_contact_at: Mutex<Instant>,
    /// Each request that may change something holds this for reading until it has its answer.
    pending_changes: RwLock<()>,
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
    pub fn for_shard(environment: &'static dyn Environment, shard: Arc<dyn LeasedShard>) -> Self {
        let stage = watch::Sender::new(Stage::Standby);
        let watched = Mutex::new(Instant::now());
        Self(Some(Arc::new(ShardLease {
            shard,
            environment,
            stage,
            standby_contact_at: watched,
            pending_changes: RwLock::default(),
        })))
    }

    /// Records that the database has answered this standby.
    pub fn record_standby_contact(&self) {
        if let Some(shared) = &self.0 {
            *locked(&shared.standby_contact_at) = Instant::now();
        }
    }

    /// Marks the engine as open after a takeover, and wakes all that waited for it.
    pub fn mark_writer(&self) {
        if let Some(shared) = &self.0 {
            shared.stage.send_replace(Stage::Writer);
        }
    }

    /// Ends the lease, so that a standby takes over at once. The engine and the network must have
    /// been told to stop.
    pub async fn release(&self) {
        let Some(shared) = &self.0 else { return };

        let _no_pending_changes = shared
            .environment
            .timeout(RELEASE_TIMEOUT, shared.pending_changes.write())
            .await;
        shared.stage.send_replace(Stage::Released);

        let shard = Arc::clone(&shared.shard);
        let released = shared.environment.run_blocking(move || {
            shard.release();
            Ok(())
        });
        // Without the database's answer the standby only takes longer.
        let _ = shared.environment.timeout(RELEASE_TIMEOUT, released).await;
    }

    /// Checks without waiting whether this node may answer now.
    ///
    /// # Errors
    /// One of [`REFUSAL_IDS`], which all have the code `Unreachable`.
    pub fn confirm(&self) -> Result<(), Failure> {
        let Some(shared) = &self.0 else { return Ok(()) };
        let stage = *shared.stage.borrow();
        let shard = u64::from(shared.shard.number());
        let refusal = match stage {
            Stage::Writer if shared.shard.holds_lease() => return Ok(()),
            Stage::Writer if shared.shard.is_writer() => NodeRefusal::DatabaseAwaited {
                seconds: self.database_silence().unwrap_or_default().as_secs(),
            },
            Stage::Standby => NodeRefusal::Standby { shard },
            Stage::Writer | Stage::Released => NodeRefusal::ShardLeft { shard },
        };
        Err(refusal.into())
    }

    /// Waits until this node holds its shard's lease, through its time as a standby or an outage of
    /// the database, and then returns `true`. Returns `false` if the lease will never be held. A
    /// node with a local store gets `true` at once.
    pub async fn wait_until_held(&self) -> bool {
        let Some(shared) = &self.0 else { return true };
        let mut stage = shared.stage.subscribe();
        loop {
            let is_writer = stage
                .wait_for(|stage| *stage != Stage::Standby)
                .await
                .is_ok_and(|stage| *stage == Stage::Writer);
            if !is_writer {
                return false;
            }

            if shared.shard.holds_lease() || !shared.shard.is_writer() {
                return shared.shard.is_writer();
            }
            shared.environment.sleep(POLL_INTERVAL).await;
        }
    }

    /// Waits until this node may no longer answer, and returns the refusal of [`Lease::confirm`].
    /// It never returns for a local store.
    pub async fn wait_until_lapsed(&self) -> Failure {
        let Some(shared) = &self.0 else {
            return std::future::pending().await;
        };

        let mut stage = shared.stage.subscribe();
        loop {
            if let Err(failure) = self.confirm() {
                return failure;
            }
            let remaining = shared
                .shard
                .lease_length()
                .saturating_sub(self.database_silence().unwrap_or_default());
            let _ = shared.environment.timeout(remaining, stage.changed()).await;
        }
    }

    /// Makes [`Lease::release`] wait, up to its timeout, until the returned guard is dropped, so
    /// that a durable change can still be acknowledged. A local store needs no guard.
    pub async fn delay_release(&self) -> Option<RwLockReadGuard<'_, ()>> {
        Some(self.0.as_ref()?.pending_changes.read().await)
    }

    /// Whether the store is in PostgreSQL.
    #[must_use]
    pub fn is_on_shard(&self) -> bool {
        self.0.is_some()
    }

    /// Whether the node waits for its takeover.
    #[must_use]
    pub fn is_standby(&self) -> bool {
        self.0
            .as_ref()
            .is_some_and(|shared| *shared.stage.borrow() == Stage::Standby)
    }

    /// `writer` or `standby`.
    #[must_use]
    pub fn role(&self) -> &'static str {
        if self.is_standby() {
            "standby"
        } else {
            "writer"
        }
    }

    /// How long the database has not confirmed this node: the time since a writer's last confirmed
    /// commit began, or since the database last answered a standby. It is `None` for a local store.
    #[must_use]
    pub fn database_silence(&self) -> Option<Duration> {
        let shared = self.0.as_ref()?;
        let watched = || locked(&shared.standby_contact_at).elapsed();
        shared
            .shard
            .unconfirmed_for()
            .or_else(|| self.is_standby().then(watched))
    }

    /// How long the database has been silent, if that is at least the length of a lease. A shorter
    /// silence is no outage.
    #[must_use]
    pub fn database_outage(&self) -> Option<Duration> {
        let length = self.0.as_ref()?.shard.lease_length();
        self.database_silence().filter(|silent| *silent >= length)
    }

    /// Why the node is done with its shard, if it is.
    #[must_use]
    pub fn end_reason(&self) -> Option<ShardEnd> {
        self.0.as_ref()?.shard.end_reason()
    }

    /// Blocks the engine's thread until the lease is held, even before [`Lease::mark_writer`].
    ///
    /// # Errors
    /// A [`ShardEnd`] if this node can never hold the lease again.
    pub fn renew(&self) -> Result<(), ShardEnd> {
        match &self.0 {
            Some(shared) => shared.shard.confirm_lease(),
            None => Ok(()),
        }
    }
}

/// What a [`Lease`] needs of a shard. The store implements it.
pub trait LeasedShard: Send + Sync {
    /// How long one confirmation by the database lasts.
    fn lease_length(&self) -> Duration;
    /// The shard's number within its company.
    fn number(&self) -> u8;
    /// Whether this node has taken the shard over, and has not lost it.
    fn is_writer(&self) -> bool;
    /// Whether the database has confirmed that within the length of a lease.
    fn holds_lease(&self) -> bool;
    /// The time since a writer's last confirmed commit began.
    fn unconfirmed_for(&self) -> Option<Duration>;
    /// Why this node is done with the shard, if it is.
    fn end_reason(&self) -> Option<ShardEnd>;
    /// Blocks until the lease is held.
    ///
    /// # Errors
    /// A [`ShardEnd`] if this node can never hold the lease again.
    fn confirm_lease(&self) -> Result<(), ShardEnd>;
    /// Gives the shard up, and blocks until the database answers.
    fn release(&self);
}

/// Why a node will never read or write the shard again.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ShardEnd {
    /// Another node has taken over.
    Fenced,
    /// The database lacks commits that were confirmed, or it is being restored.
    WentBack,
    /// The database reports damage, or this column does not open.
    Damaged(&'static str),
    /// The node gave up while the database was away, or the shard was released.
    Stopped,
}

impl From<ShardEnd> for StoreFault {
    fn from(ended: ShardEnd) -> Self {
        match ended {
            ShardEnd::Fenced => Self::Io {
                detail: "another node has taken over".to_owned(),
            },
            ShardEnd::Stopped => Self::Io {
                detail: "the database did not answer".to_owned(),
            },
            ShardEnd::WentBack => Self::Damaged {
                detail: "the database went back in time".to_owned(),
            },
            ShardEnd::Damaged(what) => Self::Damaged {
                detail: format!("the database's {what} cannot be read"),
            },
        }
    }
}

impl From<ShardEnd> for Failure {
    fn from(ended: ShardEnd) -> Self {
        match ended {
            ShardEnd::Fenced => NodeRefusal::ShardFenced {},
            ShardEnd::WentBack => NodeRefusal::ShardWentBack {},
            ShardEnd::Damaged(column) => NodeRefusal::DatabaseDamaged {
                column: column.to_owned(),
            },
            ShardEnd::Stopped => NodeRefusal::ShardGivenUp {},
        }
        .into()
    }
}
