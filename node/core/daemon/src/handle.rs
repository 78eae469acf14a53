//! The handle through which callers reach the engine's thread, and the orders that it carries.

use std::{
    fs::File,
    path::{Path, PathBuf},
};

use allod_crypto::Vault;
use allod_data_folder::{backup::BackupFile, config::Settings};
use allod_protocol::{
    model::refusal::Refusal,
    step::{
        command::{Answer, AnyCommand, AnyOutput, Command, Status},
        store::StoreFault,
    },
};
use allod_runtime::{
    failure::{Failure, NodeRefusal, UnknownOutcomeCause},
    lease::Lease,
    system::downcast_answer,
};
use tokio::sync::{
    mpsc::{self, error::TrySendError},
    oneshot,
};
use zeroize::Zeroizing;

use super::engine::{MakeOpener, Opener};

/// The channel on which a caller waits for the outcome of its order.
pub type Reply<T> = oneshot::Sender<Result<T, Failure>>;

/// A request to the engine's thread.
pub enum Order {
    /// Hands a command to the engine.
    Command {
        command: AnyCommand,
        reply: Reply<Answer<AnyOutput>>,
    },
    /// Drops the engine with its keys and closes all links.
    Lock { done: Reply<()> },
    /// Brings this data folder into the current format, unless an engine runs.
    Upgrade {
        home: PathBuf,
        vault: Box<Vault>,
        done: Reply<Vault>,
    },
    /// Starts an engine, unless one runs.
    Unlock { open: Opener, done: Reply<()> },
    /// Drops the engine and closes all links, and then starts another with the same keys.
    Restart {
        make_opener: MakeOpener,
        done: Reply<()>,
    },
    /// Changes the passphrase, durably.
    ChangePassphrase {
        passphrase: Option<Zeroizing<String>>,
        done: Reply<()>,
    },
    /// Tells the engine the addresses that peers are given now.
    Announce { done: oneshot::Sender<()> },
    /// Reports the store's state.
    Store { reply: oneshot::Sender<StoreState> },
    /// Reads and verifies the whole store.
    CheckStore {
        reply: oneshot::Sender<Result<(), StoreFault>>,
    },
    /// Writes a backup into this file, which is empty.
    Backup {
        file: File,
        settings: Settings,
        reply: Reply<BackupFile>,
    },
    /// Finishes the current batch and ends the thread. `done` fires when the store is closed.
    Stop { done: oneshot::Sender<()> },
}

/// The store as `status` shows it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct StoreState {
    pub engine: &'static str,
    pub size_bytes: u64,
    pub locked: bool,
}

tokio::task_local! {
    /// It is set within [`as_long_work`].
    static LONG_WORK: ();
}

/// Runs work that nobody waits for. Its commands let those of callers go first, and get at least a
/// quarter of the engine's time.
pub async fn as_long_work<F: Future>(work: F) -> F::Output {
    LONG_WORK.scope((), work).await
}

/// The sending end of the engine's queue.
///
/// On PostgreSQL, all that reads or writes rows waits for the shard's lease. So background work
/// begins at a takeover, and rests during an outage of the database.
#[derive(Clone)]
pub struct EngineHandle {
    pub(super) orders: mpsc::Sender<Order>,
    pub(super) long_work: mpsc::Sender<Order>,
    pub(super) lease: Lease,
}

impl EngineHandle {
    /// Runs a command. If the queue is full, it is refused as busy instead of waiting.
    ///
    /// # Errors
    /// The command's refusal, `Refusal::Busy` if the queue is full, or `NodeRefusal::Stopping` if
    /// the engine's thread has ended. If the shard's lease is lost while the command runs, it is
    /// `NodeRefusal::OutcomeUnknown`.
    pub async fn run<C: Command>(&self, command: C) -> Result<Answer<C::Output>, Failure> {
        downcast_answer(self.run_erased(command.into_any()).await?)
    }

    /// Runs a command, and returns only its output.
    ///
    /// # Errors
    /// As [`EngineHandle::run`].
    pub async fn output<C: Command>(&self, command: C) -> Result<C::Output, Failure> {
        Ok(self.run(command).await?.0)
    }

    /// Runs a command of any type, and waits for the shard's lease before and after it. If the
    /// queue is full, the command is refused as busy.
    pub(super) async fn run_erased(
        &self,
        command: AnyCommand,
    ) -> Result<Answer<AnyOutput>, Failure> {
        self.require_lease().await?;
        let (reply, answer) = oneshot::channel();
        let is_long_work = LONG_WORK.try_get().is_ok();
        let queue = if is_long_work {
            &self.long_work
        } else {
            &self.orders
        };
        queue
            .try_send(Order::Command { command, reply })
            .map_err(|error| match error {
                TrySendError::Full(_) => Failure::from(Refusal::Busy {}),
                TrySendError::Closed(_) => NodeRefusal::Stopping {}.into(),
            })?;
        let answer = answer.await.map_err(|_| NodeRefusal::Stopping {})??;

        // The process may have been frozen since the engine answered, and its caller may be about
        // to send something.
        self.require_lease()
            .await
            .map_err(|_| NodeRefusal::outcome_unknown(UnknownOutcomeCause::ShardLost))?;
        Ok(answer)
    }

    /// Locks the node, and returns when the keys are wiped.
    ///
    /// # Errors
    /// If the engine's thread has ended, or fails while it locks.
    pub async fn lock(&self) -> Result<(), Failure> {
        self.try_request(|done| Order::Lock { done }).await
    }

    /// Upgrades a home with its own store if these settings are of an earlier format. It comes
    /// before the first [`Self::unlock`], and gives the vault back for that.
    ///
    /// # Errors
    /// If the upgrade fails, which ends the engine's thread.
    pub async fn upgrade(
        &self,
        home: &Path,
        settings: &Settings,
        vault: Vault,
    ) -> Result<Vault, Failure> {
        if !settings.upgrade().is_needed() {
            return Ok(vault);
        }
        let home = home.to_owned();
        let vault = Box::new(vault);
        self.try_request(|done| Order::Upgrade { home, vault, done })
            .await
    }

    /// Unlocks the node, and returns when the engine runs.
    ///
    /// # Errors
    /// If `open` fails, the engine can't start from the store, or its thread has ended.
    pub async fn unlock(&self, open: Opener) -> Result<(), Failure> {
        self.try_request(|done| Order::Unlock { open, done }).await
    }

    /// Replaces the running engine by a new one. No caller finds the node locked in between.
    pub(crate) async fn restart(&self, make_opener: MakeOpener) -> Result<(), Failure> {
        self.try_request(|done| Order::Restart { make_opener, done })
            .await
    }

    /// Changes the passphrase.
    ///
    /// # Errors
    /// If the node is locked or stopping, or the vault can't be replaced.
    pub async fn change_passphrase(
        &self,
        passphrase: Option<Zeroizing<String>>,
    ) -> Result<(), Failure> {
        self.try_request(|done| Order::ChangePassphrase { passphrase, done })
            .await
    }

    /// Returns when the engine, if one runs, knows the addresses that peers are given now.
    pub(crate) async fn announce(&self) {
        let _ = self.request(|done| Order::Announce { done }).await;
    }

    /// The store's state. `None` if the thread is gone.
    pub async fn store_state(&self) -> Option<StoreState> {
        self.require_lease().await.ok()?;
        self.request(|reply| Order::Store { reply }).await
    }

    /// Reads the whole store once. `None` if the thread is gone.
    pub(crate) async fn check_store(&self) -> Option<Result<(), StoreFault>> {
        self.require_lease().await.ok()?;
        self.request(|reply| Order::CheckStore { reply }).await
    }

    /// Writes a backup into an empty file.
    ///
    /// # Errors
    /// If the node is locked or stops before the end, if the store or the file fails, or if the
    /// shard's lease is lost.
    pub async fn backup(&self, file: File, settings: Settings) -> Result<BackupFile, Failure> {
        // The header needs the count of records, which at first takes a large company seconds.
        // Waiting for it here lets the engine's thread serve others meanwhile.
        self.run(Status {}).await?;
        let backup = self
            .try_request(|reply| Order::Backup {
                file,
                settings,
                reply,
            })
            .await?;
        self.require_lease().await.map(|()| backup)
    }

    /// Ends the thread; returns when its store is closed.
    pub async fn stop(&self) {
        let _ = self.request(|done| Order::Stop { done }).await;
    }

    /// Waits for the shard's lease, and fails if it is lost for good.
    async fn require_lease(&self) -> Result<(), Failure> {
        if self.lease.wait_until_held().await {
            Ok(())
        } else {
            self.lease.confirm()
        }
    }

    /// Sends an order to the engine's thread, and waits for its result. It fails with
    /// `NodeRefusal::Stopping` if the thread is gone.
    async fn try_request<T>(&self, order: impl FnOnce(Reply<T>) -> Order) -> Result<T, Failure> {
        self.request(order)
            .await
            .unwrap_or_else(|| Err(NodeRefusal::Stopping {}.into()))
    }

    /// Sends an order and waits for its reply. Returns `None` if the thread is gone.
    async fn request<T>(&self, order: impl FnOnce(oneshot::Sender<T>) -> Order) -> Option<T> {
        let (reply, answer) = oneshot::channel();
        self.orders.send(order(reply)).await.ok()?;
        answer.await.ok()
    }
}
