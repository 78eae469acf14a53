//! The running node as its callers see it: the engine's handle, the vault file, the network and the
//! settings.

use std::{
    path::PathBuf,
    sync::{
        Arc,
        atomic::{AtomicBool, Ordering},
    },
    time::Duration,
};

use allod_crypto::Vault;
use allod_data_folder::{
    backup::{BackupFile, backup_file_failure},
    clock::Clock,
    config::{Settings, preferred_port},
    passphrase, vault_file,
    vault_file::{VaultFile, VaultSecret},
};
use allod_network::{NetworkCommand, StartError, is_unreachable_from_outside, ports};
use allod_platform::rng;
use allod_protocol::model::refusal::Refusal;
use allod_runtime::{
    computer::{COMPUTER, blocking},
    event_buffer::EventBuffer,
    failure::{Failure, NodeRefusal},
    gate::{Gate, fingerprint},
    kind::ConfiguredKind,
    lease::Lease,
    relay::client_pool::ClientPool,
};
use allod_store::postgres::Shard;
use tokio::sync::{Mutex, mpsc, oneshot, watch};
use zeroize::Zeroizing;

use super::{bridge::NodeAddresses, engine::MakeOpener, handle::EngineHandle};
use crate::{courier::Couriers, outside_state::OutsideState};

/// How long the start waits for the listen addresses before it reports readiness without them.
pub const LISTENING_WITHIN: Duration = Duration::from_secs(2);

/// A running node.
pub struct Node {
    pub home: PathBuf,
    pub settings: Settings,
    pub clock: Clock,
    pub listening: NodeAddresses,
    pub outside: OutsideState,
    pub network: mpsc::Sender<NetworkCommand>,
    pub relays: ClientPool,
    pub couriers: Couriers,
    pub engine: EngineHandle,
    pub gate: Arc<Gate>,
    pub event_buffer: Arc<EventBuffer>,
    pub vault_file: Arc<VaultFile>,
    /// The hold on a shard, if the store is in PostgreSQL.
    pub shard: Option<Arc<Shard>>,
    pub lease: Lease,
    pub make_opener: MakeOpener,
    pub shutdown: Shutdown,
    /// Whether the store was created during a locked start, before the vault could say whether one
    /// had existed.
    pub store_is_new: AtomicBool,
    /// Serialises locking, unlocking and passphrase changes.
    pub vault_lock: Mutex<()>,
}

/// The progress of a shutdown.
#[derive(Default)]
pub struct Shutdown {
    /// A caller has asked the node to stop.
    pub requested: watch::Sender<bool>,
    /// The home has moved to another device, and is erased once its store is closed.
    pub erases_home: AtomicBool,
    /// The outcome, once the store and the links are closed.
    pub engine_stopped: watch::Sender<Option<Result<(), Failure>>>,
    /// The control socket accepts no more connections.
    pub closing: watch::Sender<bool>,
}

impl Node {
    /// The addresses that it listens on.
    #[must_use]
    pub fn bound_addresses(&self) -> Vec<String> {
        self.listening.bound()
    }

    /// The addresses that it announces instead of its listen addresses, if any.
    #[must_use]
    pub fn announced(&self) -> Vec<String> {
        self.listening.announced()
    }

    /// Becomes true when the control socket closes.
    #[must_use]
    pub fn stopping(&self) -> watch::Receiver<bool> {
        self.shutdown.closing.subscribe()
    }

    /// Asks the node to stop, and returns when its store is closed.
    ///
    /// # Errors
    /// The failure that ended the engine, if the shutdown was not clean.
    pub async fn stop(&self) -> Result<(), Failure> {
        self.shutdown.requested.send_replace(true);
        let mut stopped = self.shutdown.engine_stopped.subscribe();
        let stopped = stopped.wait_for(Option::is_some).await;
        match stopped.as_deref() {
            Ok(Some(outcome)) => outcome.clone(),
            Ok(None) | Err(_) => Ok(()),
        }
    }

    /// Wipes all keys from memory.
    ///
    /// # Errors
    /// `NodeRefusal::VaultInDatabase` on PostgreSQL, where a node can't be locked. Otherwise as
    /// [`EngineHandle::lock`].
    pub async fn lock(&self) -> Result<(), Failure> {
        self.require_local_vault()?;
        let _guard = self.vault_lock.lock().await;
        let result = self.engine.lock().await;
        self.couriers.wait_until_ended().await;
        self.relays.shut_down();
        result
    }

    /// Opens the vault and starts the engine, unless it runs. A wrong key is refused even then.
    ///
    /// # Errors
    /// If the key is wrong, the vault can't be read, or the engine can't start.
    /// `NodeRefusal::VaultSwapped` if the vault is not that of the first unlock.
    pub async fn unlock(&self, key: VaultSecret) -> Result<(), Failure> {
        let _guard = self.vault_lock.lock().await;
        let mut vault = self.open_vault(key).await?;
        if self.store_is_new.load(Ordering::Relaxed) {
            vault = self.accept_new_store(vault).await?;
        }

        let vault_fingerprint = fingerprint(&vault);
        let vault = self
            .engine
            .upgrade(&self.home, &self.settings, vault)
            .await?;
        self.engine.unlock((self.make_opener)(vault)).await?;
        self.gate
            .vault_fingerprint
            .get_or_init(|| vault_fingerprint);
        // This drops no client. It only tells the pool's subscribers that the node is unlocked.
        self.relays.retain(|_| true);
        Ok(())
    }

    /// Ends the engine with all its connections, and opens it again. A locked node stays locked.
    ///
    /// # Errors
    /// If the engine's thread has ended, or the engine can't start from the store.
    pub async fn restart_engine(&self) -> Result<(), Failure> {
        let _guard = self.vault_lock.lock().await;
        self.engine.restart(Arc::clone(&self.make_opener)).await?;
        // This drops no client. It only wakes the pool's subscribers, as unlocking does.
        self.relays.retain(|_| true);
        Ok(())
    }

    /// Checks that this is the passphrase of the vault that the engine was opened with.
    ///
    /// # Errors
    /// If the passphrase is wrong, the node was never unlocked, or the vault is unreadable, swapped
    /// or in the database.
    pub async fn check_passphrase(&self, passphrase: Zeroizing<String>) -> Result<(), Failure> {
        self.require_local_vault()?;
        let _guard = self.gate.passphrase_check.lock().await;
        // Before the first unlock, nothing proves that the vault file belongs to this home.
        self.gate
            .vault_fingerprint
            .get()
            .ok_or(Refusal::Locked {})?;
        self.open_vault(VaultSecret::Passphrase(passphrase))
            .await
            .map(drop)
    }

    /// Changes the passphrase. With `None`, anybody who can read the vault file can open it, so
    /// that is refused while an assistant is connected.
    ///
    /// # Errors
    /// If `old` is wrong, `new` is rejected, the vault is in the database or can't be replaced, or
    /// the node is stopping. `NodeRefusal::AgentKeepsPassphrase` for `None` with an assistant.
    pub async fn change_passphrase(
        &self,
        old: VaultSecret,
        new: Option<Zeroizing<String>>,
    ) -> Result<(), Failure> {
        self.require_local_vault()?;
        let _guard = self.vault_lock.lock().await;
        let new = new.map(passphrase::validate).transpose()?;
        let mut vault = self.open_vault(old).await?;
        // `is_closed` means that an assistant is connected.
        if new.is_none() && self.gate.is_closed() {
            return Err(NodeRefusal::AgentKeepsPassphrase {}.into());
        }

        let store = self
            .engine
            .store_state()
            .await
            .ok_or(NodeRefusal::Stopping {})?;
        if !store.locked {
            // The running engine must make the change, or its next write of the vault would undo
            // it.
            return self.engine.change_passphrase(new).await;
        }

        let file = Arc::clone(&self.vault_file);
        blocking_with_keys(move || {
            let mut rng = rng();
            vault_file::set_passphrase(&mut vault, new.as_ref(), &mut rng);
            file.replace(&vault, &mut rng)
        })
        .await
    }

    /// Whether others can reach this node from their machines.
    #[must_use]
    pub fn is_reachable(&self) -> bool {
        !is_unreachable_from_outside(&self.listening.advertised())
    }

    /// Listens on all interfaces, now and after restarts, and returns the addresses. After a
    /// failure the setting may already be saved.
    ///
    /// # Errors
    /// If the settings can't be read or changed, the network can't listen at the addresses, or the
    /// node is stopping.
    pub async fn listen_on_all_interfaces(&self) -> Result<Vec<String>, Failure> {
        let _guard = self.vault_lock.lock().await;
        if self.is_reachable() {
            return Ok(self.listening.bound());
        }

        if Settings::load(&self.home)?.listens_on_loopback_only() {
            // A company keeps its port, which its customers know.
            let current_port = if self.settings.kind == ConfiguredKind::Company {
                preferred_port(&self.listening.bound())
            } else {
                None
            };
            let port = current_port.unwrap_or_else(|| ports::choose_free(&mut rng()));
            Settings::listen_on_all_interfaces(&self.home, port)?;
        }

        let addresses =
            ports::without_unsupported_quic(Settings::load(&self.home)?.listen_addresses());
        let has_quic = addresses.iter().any(|address| address.contains("/quic-v1"));
        self.listen(addresses)
            .await?
            .map_err(|error| listen_failure(error, self.settings.kind))?;

        // An invitation names addresses of each transport.
        let is_ready = |addresses: &[String]| {
            has_remote_address(addresses, "/tcp/")
                && (!has_quic || has_remote_address(addresses, "/quic-v1"))
        };
        self.listening.wait_until(is_ready, LISTENING_WITHIN).await;
        Ok(self.listening.bound())
    }

    /// Tells the network to listen at these addresses, and returns its answer.
    ///
    /// # Errors
    /// [`NodeRefusal::Stopping`] if the network has ended. The inner error says why it can't
    /// listen.
    pub async fn listen(
        &self,
        addresses: Vec<String>,
    ) -> Result<Result<(), StartError>, NodeRefusal> {
        let (done, outcome) = oneshot::channel();
        self.network
            .send(NetworkCommand::Listen { addresses, done })
            .await
            .map_err(|_| NodeRefusal::Stopping {})?;
        outcome.await.map_err(|_| NodeRefusal::Stopping {})
    }

    /// Allows dialling these addresses even if they are on this machine, because the user typed
    /// them.
    pub async fn allow_dialling(&self, addresses: Vec<String>) {
        // Sending fails only if the node is stopping, and then nobody is dialled.
        let _ = self
            .network
            .send(NetworkCommand::Expect { addresses })
            .await;
    }

    /// Makes a backup in an anonymous file.
    ///
    /// # Errors
    /// If the file can't be created in the home. Otherwise as [`EngineHandle::backup`].
    pub async fn backup(&self) -> Result<BackupFile, Failure> {
        let home = self.home.clone();
        let file = blocking(move || {
            tempfile::tempfile_in(&home).map_err(|error| backup_file_failure(&home, &error))
        })
        .await?;
        // The owner may have edited the settings since the start.
        let settings = Settings::load(&self.home).unwrap_or_else(|_| self.settings.clone());
        self.engine.backup(file, settings).await
    }

    /// Runs the work to completion even if its caller disconnects. Cancelled work could otherwise
    /// race with the next request.
    ///
    /// # Errors
    /// The error of `work`, or `NodeRefusal::Internal` if it ends without a result.
    pub async fn run_to_completion<T, F>(
        self: &Arc<Self>,
        work: impl FnOnce(Arc<Self>) -> F,
    ) -> Result<T, Failure>
    where
        T: Send + 'static,
        F: Future<Output = Result<T, Failure>> + Send + 'static,
    {
        COMPUTER.run_to_completion(work(Arc::clone(self))).await
    }

    /// Refuses what concerns a passphrase, if the vault is in the database.
    ///
    /// # Errors
    /// `NodeRefusal::VaultInDatabase`.
    pub fn require_local_vault(&self) -> Result<(), Failure> {
        if self.shard.is_some() {
            Err(NodeRefusal::VaultInDatabase {}.into())
        } else {
            Ok(())
        }
    }

    /// Checks that the store that this start created has not replaced a lost one, and records in
    /// the vault that a store exists. Only the vault knows whether one existed before, so a locked
    /// start can't check it.
    async fn accept_new_store(&self, mut vault: Vault) -> Result<Vault, Failure> {
        if vault.store_created() {
            return Err(NodeRefusal::StoreDamaged {
                detail: "it is missing".to_owned(),
            }
            .into());
        }

        vault.set_store_created();
        let file = Arc::clone(&self.vault_file);
        let vault =
            blocking_with_keys(move || file.replace(&vault, &mut rng()).map(|()| vault)).await?;
        self.store_is_new.store(false, Ordering::Relaxed);
        Ok(vault)
    }

    /// Opens the vault file, and checks that it is the vault of this node's first unlock.
    async fn open_vault(&self, key: VaultSecret) -> Result<Vault, Failure> {
        let file = Arc::clone(&self.vault_file);
        let vault = blocking_with_keys(move || file.unlock(&key)).await?;

        // Any program of this user can put a vault there whose passphrase it knows.
        if let Some(expected) = self.gate.vault_fingerprint.get()
            && *expected != fingerprint(&vault)
        {
            return Err(NodeRefusal::VaultSwapped {}.into());
        }
        Ok(vault)
    }
}

/// Whether other machines can dial one of these addresses over this transport.
fn has_remote_address(addresses: &[String], transport: &str) -> bool {
    addresses.iter().any(|address| {
        address.contains(transport) && !is_unreachable_from_outside(std::slice::from_ref(address))
    })
}

/// Like [`blocking`], and then overwrites what the work left on the stack. The pool's threads
/// outlive a lock.
///
/// # Errors
/// The error of `work`, or `NodeRefusal::Internal` if it ends without a result.
pub async fn blocking_with_keys<T: Send + 'static>(
    work: impl FnOnce() -> Result<T, Failure> + Send + 'static,
) -> Result<T, Failure> {
    // If the work were inlined, its variables would lie above the part of the stack that is
    // overwritten.
    let work: Box<dyn FnOnce() -> Result<T, Failure> + Send> = std::hint::black_box(Box::new(work));
    blocking(move || {
        let result = work();
        allod_platform::process::clear_stack();
        result
    })
    .await
}

/// Converts a network start error into the failure for a node of this kind.
pub fn listen_failure(error: StartError, kind: ConfiguredKind) -> Failure {
    match error {
        StartError::SecretsWouldBeLogged => NodeRefusal::SecretsWouldBeLogged {}.into(),
        StartError::BadAddress { address } => NodeRefusal::BadListen { address }.into(),
        StartError::PortTaken { port, .. } if kind == ConfiguredKind::Company => {
            NodeRefusal::OwnPortTaken { port: port.into() }.into()
        }
        StartError::PortTaken { address, port } => {
            let free = ports::choose_free(&mut rng());
            let listen = address.replace(&format!("/{port}"), &format!("/{free}"));
            NodeRefusal::PortTaken {
                port: port.into(),
                listen,
            }
            .into()
        }
        error => NodeRefusal::NetworkFailed {
            why: error.to_string(),
        }
        .into(),
    }
}
