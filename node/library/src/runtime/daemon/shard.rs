//! Takes over a shard in PostgreSQL, at the start or as a standby, and notices when the node has
//! lost it.

use std::{path::Path, sync::Arc, time::Duration};

use allod_daemon::{LISTENING_WITHIN, Node, listen_failure, node::blocking_with_keys};
use allod_data_folder::{
    config::{PostgresSettings, Settings},
    database,
    vault_file::VaultSecret,
};
use allod_network::{NetworkCommand, StartError};
use allod_platform::home::WithPath;
use allod_protocol::operations::takeover::ShardPlace;
use allod_runtime::{
    computer::blocking,
    failure::{Failure, NodeRefusal},
    lease::ShardEnd,
    limits::SHUTDOWN_TIMEOUT,
};
use allod_store::postgres::{DatabaseError, LeaseTiming, Shard, WatchOutcome};
use tokio::time::{Instant, sleep};
use zeroize::Zeroizing;

/// The pause between two polls of the shard. A standby takes over this soon after a clean stop.
const WATCH_EVERY: Duration = Duration::from_millis(500);
/// How long a stopping node waits for its engine after the lease has lapsed.
const ENGINE_STOP_TIMEOUT: Duration = Duration::from_secs(1);

/// Connects to the database, and prepares to watch the shard. The caller holds the home's lock.
pub async fn open_shard(
    settings: &PostgresSettings,
    node: &str,
    home: &Path,
) -> Result<Arc<Shard>, Failure> {
    let settings = settings.clone();
    let node = node.to_owned();
    let home = home.to_owned();
    blocking(move || {
        if !database::files_readable_by_others(&settings.url_file, &settings.secret_file).is_empty()
        {
            tracing::warn!("other users can read the file of the database's URL or of the secret");
        }

        let database = database::open_upgraded(&settings)?;
        database::require_own_shard(&database, settings.shard, &node)?;
        Settings::save_upgraded(&home)?;
        Ok(Shard::new(database, settings.shard, &home, LeaseTiming::default()).with_path(&home)?)
    })
    .await
}

/// Reads what the engine has to know of the store before it opens.
pub async fn find_place(shard: &Arc<Shard>) -> Result<ShardPlace, Failure> {
    let number = shard.number();
    let database = Arc::clone(shard.database());
    blocking(move || {
        let published_changes = if database.load_shards()?.len() > 1 {
            database.require_no_earlier_neighbour(number)?;
            Some(database.count_published_changes()?)
        } else {
            None
        };
        Ok(ShardPlace {
            number,
            published_changes,
        })
    })
    .await
}

/// A node's way from standby to writer.
pub struct Takeover {
    pub node: Arc<Node>,
    pub shard: Arc<Shard>,
    /// The addresses that it listens on as the writer.
    pub listen: Vec<String>,
}

impl Takeover {
    /// Takes over the shard when the node starts, if it is free. If it is not and `may_stand_by` is
    /// set, this returns at once and the node is a standby. Otherwise it fails if the writer is
    /// alive, and waits for a silent writer's time to run out, calling `on_wait` when it begins to
    /// wait.
    pub async fn try_at_start(
        &self,
        may_stand_by: bool,
        mut on_wait: Option<impl FnOnce()>,
    ) -> Result<(), Failure> {
        let shard = u64::from(self.shard.number());
        let mut is_announced = false;
        loop {
            match self.poll_shard().await? {
                WatchOutcome::TakenOver(vault) => return self.become_writer(vault).await,
                WatchOutcome::Unknown(error) => return Err(error.into()),
                WatchOutcome::Filling => return Err(NodeRefusal::ShardFilling { shard }.into()),
                WatchOutcome::Written | WatchOutcome::Idle if may_stand_by => return Ok(()),
                WatchOutcome::Written => return Err(NodeRefusal::ShardWritten { shard }.into()),
                WatchOutcome::Idle => {}
            }

            if !is_announced {
                is_announced = true;
                match on_wait.take() {
                    Some(on_wait) => on_wait(),
                    None => tracing::info!(
                        "the shard has a writer, which gets ten seconds to show that it is alive"
                    ),
                }
            }
            sleep(WATCH_EVERY).await;
        }
    }

    /// Runs for as long as the node serves the shard or stands by, and returns the failure with
    /// which it must stop. A standby first waits to take over. A writer whose commits stay
    /// unconfirmed for long closes its ports until the database confirms one again.
    pub async fn run_until_lost(&self) -> Failure {
        if self.node.lease.is_standby()
            && let Err(failure) = self.stand_by().await
        {
            return failure;
        }

        let mut is_listening = true;
        loop {
            let Some(unconfirmed) = self.shard.unconfirmed_for() else {
                return self.shard.end_reason().unwrap_or(ShardEnd::Stopped).into();
            };

            // By now another node may serve. Customers who find this one's port open would not look
            // for that one.
            let may_be_replaced = unconfirmed >= LeaseTiming::default().takeover;
            if is_listening && may_be_replaced {
                is_listening = false;
                let _ = self.node.network.send(NetworkCommand::Hide).await;
            } else if !is_listening && !may_be_replaced {
                is_listening = true;
                if let Err(failure) = self.listen().await {
                    return failure;
                }
            }
            sleep(WATCH_EVERY / 2).await;
        }
    }

    /// Stops the engine. Returns `false` if it was left behind, waiting for a database that hangs.
    pub async fn stop_engine(&self) -> bool {
        self.shard.give_up();
        let given_up = async {
            self.node.lease.wait_until_lapsed().await;
            sleep(ENGINE_STOP_TIMEOUT).await;
        };
        tokio::select! {
            () = self.node.engine.stop() => true,
            () = given_up => false,
        }
    }

    /// Polls the shard until its writer is gone, and then becomes the writer.
    async fn stand_by(&self) -> Result<(), Failure> {
        let mut was_unreachable = false;
        loop {
            sleep(WATCH_EVERY).await;
            let is_unreachable = match self.poll_shard().await? {
                WatchOutcome::TakenOver(vault) => return self.become_writer(vault).await,
                WatchOutcome::Unknown(error @ DatabaseError::Damaged(_)) => {
                    return Err(error.into());
                }
                WatchOutcome::Unknown(_) => true,
                WatchOutcome::Written | WatchOutcome::Idle | WatchOutcome::Filling => false,
            };

            match (was_unreachable, is_unreachable) {
                (false, true) => tracing::warn!("the store's database is waited for"),
                (true, false) => tracing::info!("the store's database answers again"),
                _ => {}
            }
            was_unreachable = is_unreachable;
        }
    }

    /// Reads the shard's state once, and takes it over if it is free.
    async fn poll_shard(&self) -> Result<WatchOutcome, Failure> {
        let shard = Arc::clone(&self.shard);
        let watched = blocking(move || Ok(shard.try_take_over()?)).await?;
        if !matches!(watched, WatchOutcome::Unknown(_)) {
            self.node.lease.record_standby_contact();
        }
        Ok(watched)
    }

    /// Starts to serve as the shard's writer. It listens before it opens the engine, which needs
    /// its addresses for its first messages.
    async fn become_writer(&self, vault: Zeroizing<Vec<u8>>) -> Result<(), Failure> {
        let node = &self.node;
        node.vault_file.cache_bytes(vault);
        let file = Arc::clone(&node.vault_file);
        let vault = blocking_with_keys(move || file.unlock(&VaultSecret::None)).await?;

        self.listen().await?;
        let has_all = |addresses: &[String]| addresses.len() >= self.listen.len();
        node.listening.wait_until(has_all, LISTENING_WITHIN).await;

        let unlocked = node.engine.unlock((node.make_opener)(vault)).await;
        if let Err(failure) = unlocked {
            // If the shard was lost meanwhile, that is the cause.
            return Err(self.shard.end_reason().map_or(failure, Failure::from));
        }

        node.lease.mark_writer();
        tracing::info!(
            shard = self.shard.number(),
            "this node is the shard's writer"
        );

        // If this fails, the next takeover tries again.
        let database = Arc::clone(self.shard.database());
        tokio::spawn(blocking(move || Ok(database.empty_published_changes()?)));
        Ok(())
    }

    /// Opens the ports for peers. A port that was just closed may take a moment to be free, so a
    /// taken port is retried for up to [`SHUTDOWN_TIMEOUT`].
    async fn listen(&self) -> Result<(), Failure> {
        let began = Instant::now();
        loop {
            match self.node.listen(self.listen.clone()).await? {
                Err(StartError::PortTaken { .. }) if began.elapsed() < SHUTDOWN_TIMEOUT => {
                    sleep(WATCH_EVERY / 2).await
                }
                outcome => {
                    return outcome.map_err(|error| listen_failure(error, self.node.settings.kind));
                }
            }
        }
    }
}
