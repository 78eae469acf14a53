//! Starts and stops a node with its home, engine, network and control socket.
//!
//! [`Daemon::start`] reads the settings, locks the home, opens the vault and the store, starts the
//! network and the engine's thread, and binds the socket. On shutdown the engine finishes its
//! batch, the store and the connections are closed, callers get their last answers, and the socket
//! is removed. Whatever concerns the whole process, such as signals and the log, is left to the
//! caller.
//!
//! On PostgreSQL the engine is opened, and the network listens, only once the node has taken over
//! its shard. A standby is ready before that. The shard is released last, when nothing can leave
//! any more.

pub mod network;
mod shard;
mod store;

use std::{
    path::{Path, PathBuf},
    sync::{Arc, atomic::Ordering},
    time::Duration,
};

use allod_client::Client;
use allod_daemon::{
    LISTENING_WITHIN, MakeOpener, Node,
    background::Background,
    bridge::{Announced, Bridge, NodeAddresses},
    courier::Couriers,
    driver::{Driver, ThreadExit},
    home_watch::HomeWatch,
    node::Shutdown,
    server::{
        socket::{self, ClientLimits, GatewayUrl, Socket},
        system_proxy,
    },
};
use allod_data_folder::{
    clock::{self, Clock},
    config::{GatewaySettings, Settings, normalize_announced},
    init, relocation,
};
use allod_handlers::server::{Api, Logic};
use allod_network::NetworkCommand;
use allod_platform::{
    file::display_path,
    home::{Home, HomeError, SOCKET, own_user, require_writable_disk},
    local_socket, rng,
    signals::ShutdownCause,
};
use allod_protocol::{
    model::refusal::Refusal, operations::takeover::ShardPlace, step::store::StoreFault,
};
use allod_runtime::{
    computer::COMPUTER,
    event_buffer::EventBuffer,
    failure::{Failure, NodeRefusal},
    kind::ConfiguredKind,
    lease::{Lease, ShardEnd},
    limits::{NETWORK_EVENTS_MAX, PREDECESSOR_TIMEOUT},
    relay::client_pool::ClientPool,
    system::wait_for_flag,
};
use allod_shop::gateway::{self, listener::Listener};
use futures::future::OptionFuture;
use tokio::{
    sync::{Mutex, mpsc, oneshot},
    task::JoinHandle,
    time::{Instant, sleep},
};

use self::{
    network::{network_config, shut_down, start_network},
    shard::Takeover,
    store::{Storage, start_failure},
};
use super::{
    control,
    process::{Embedding, Process},
};

pub use self::store::Passphrase;

/// A running node.
pub struct Daemon {
    node: Arc<Node>,
    api: Api,
    client: Client,
    process: Arc<dyn Process>,
    engine_exit: oneshot::Receiver<ThreadExit>,
    /// Takes the order to close all connections.
    pub network: mpsc::Sender<NetworkCommand>,
    serving: JoinHandle<()>,
    /// The gateway's server, if there is one.
    gateway: Option<JoinHandle<()>>,
    background: Background,
    /// `None` on a local store.
    takeover: Option<Takeover>,
    /// Keeps the home locked.
    home_watch: HomeWatch,
}

/// Says how the engine opens, given the settings and the place of a shard in its store.
type PrepareOpener = dyn FnOnce(&Settings, Option<ShardPlace>) -> MakeOpener + Send;

/// The inputs of [`Daemon::start`].
pub struct DaemonConfig {
    pub home: PathBuf,
    /// Listen addresses that override the settings, unless the list is empty.
    pub listen: Vec<String>,
    /// Addresses to announce that override the settings, unless the list is empty.
    pub announce: Vec<String>,
    /// What overrides the settings of the gateway.
    pub gateway: GatewaySettings,
    pub passphrase: Passphrase,
    /// Whether it starts without its keys.
    pub locked: bool,
    /// Whether it waits for its turn while another node writes its shard.
    pub standby: bool,
    /// Tells the person at the terminal that the start waits for the shard's last writer.
    pub on_wait: Option<Box<dyn FnOnce() + Send + Sync>>,
    /// The logic that the node has beyond the core.
    pub modules: Vec<&'static Logic>,
    pub process: Arc<dyn Process>,
    pub make_opener: Box<PrepareOpener>,
}

impl DaemonConfig {
    /// Starts the node of this home as its settings say, without a passphrase or a module.
    #[must_use]
    pub fn new(home: PathBuf) -> Self {
        Self {
            home,
            listen: Vec::new(),
            announce: Vec::new(),
            gateway: GatewaySettings::default(),
            passphrase: Passphrase::Given(None),
            locked: false,
            standby: false,
            on_wait: None,
            modules: Vec::new(),
            process: Arc::new(Embedding),
            make_opener: Box::new(allod_daemon::engine::make_opener),
        }
    }
}

impl Daemon {
    /// Starts a node, and returns when it can answer callers. After a failure nothing is left
    /// running.
    pub async fn start(parts: DaemonConfig) -> Result<Self, Failure> {
        relocation::refuse_if_moved(&parts.home)?;
        if init::is_unfinished(&parts.home) {
            return Err(NodeRefusal::HomeIncomplete {
                home: display_path(&parts.home),
            }
            .into());
        }
        clock::require_after_1970()?;

        // The caller's options override the settings.
        let dir = parts.home;
        let settings = Settings::load(&dir)?;
        let announce = if parts.announce.is_empty() {
            settings.announce.clone()
        } else {
            normalize_announced(&parts.announce)?
        };
        if parts.standby && settings.store.postgres.is_none() {
            return Err(NodeRefusal::StandbyWithoutShard {}.into());
        }
        let is_isolated = parts.process.is_isolated();

        let home = lock_home(&dir).await?;
        system_proxy::recall(&dir);
        // A full disk must not stop the start. `doctor` tries again, and reports a failure.
        let _ = system_proxy::save(&dir);
        relocation::finish_arrival(&home).await?;
        let gateway = if is_isolated {
            None
        } else {
            bind_gateway(&dir, &settings, parts.gateway).await?
        };
        let Storage {
            store,
            store_is_new,
            store_file,
            shard,
            vault_file,
            vault,
            gate,
            disk_watch: room,
            reserve,
        } = match &settings.store.postgres {
            Some(postgres) => Storage::open_in_database(&dir, &settings, postgres).await?,
            None => Storage::open_in_home(&dir, &settings, parts.passphrase, parts.locked).await?,
        };
        let lease = match &shard {
            Some(shard) => Lease::for_shard(COMPUTER, shard.clone()),
            None => Lease::default(),
        };
        let place = OptionFuture::from(shard.as_ref().map(shard::find_place)).await;
        let mut make_opener = (parts.make_opener)(&settings, place.transpose()?);
        if is_isolated {
            make_opener = allod_daemon::engine::isolate(make_opener);
        }

        // Start the network.
        let listen = if is_isolated {
            Vec::new()
        } else if parts.listen.is_empty() {
            settings.listen_addresses()
        } else {
            parts.listen
        };
        let mut config = network_config(
            &settings,
            allod_network::ports::without_unsupported_quic(listen),
        );
        let process = parts.process;
        if let Some(prologue) = process.noise_prologue() {
            config.noise_prologue = prologue;
        }
        let background = Background::start().map_err(|error| NodeRefusal::Internal {
            what: format!("no threads can be started: {error}"),
        })?;
        let (event_sender, events) = mpsc::channel(NETWORK_EVENTS_MAX);
        let (network, listen) =
            start_network(background.handle(), &dir, &settings, &config, &event_sender)?;
        reserve.refill();
        reserve.refill_inodes();

        // Start the engine's thread, and the engine too if the vault is open.
        let clock = Clock::start();
        let outside = allod_daemon::outside_state::OutsideState::load(&dir);
        let listening = NodeAddresses::announcing(Announced {
            typed: announce,
            forwarded: outside.file().forwarded,
        });
        let run_id = format!("{:x}", clock.now().wall.as_millis());
        let event_buffer = Arc::new(EventBuffer::new(run_id));
        let relays = ClientPool::new(COMPUTER, lease.clone());
        let couriers = Couriers::new(background.handle().clone(), relays.clone());
        let driver = Driver {
            gate: Arc::clone(&gate),
            store,
            bridge: Bridge::new(network.clone(), listening.clone(), couriers.clone()),
            network: events,
            event_buffer: Arc::clone(&event_buffer),
            clock,
            rng: Box::new(rng()),
            vault_file: Arc::clone(&vault_file),
            lease: lease.clone(),
            disk_watch: room,
            reserve: reserve.clone(),
        };
        let (engine, mut engine_exit, _) = driver.start();
        let unlocked = match vault {
            Some(vault) => match engine.upgrade(&dir, &settings, vault).await {
                Ok(vault) => engine.unlock(make_opener(vault)).await,
                Err(failure) => Err(failure),
            },
            None => Ok(()),
        };

        let socket_path = dir.join(SOCKET);
        let node = Arc::new(Node {
            home: dir,
            store_is_new: store_is_new.into(),
            settings,
            clock,
            listening,
            outside,
            network: network.clone(),
            relays,
            couriers,
            engine,
            gate,
            event_buffer,
            vault_file,
            shard: shard.clone(),
            lease,
            make_opener,
            shutdown: Shutdown::default(),
            vault_lock: Mutex::new(()),
        });

        // Take over the shard and bind the socket. After a failure, all that was started is
        // stopped.
        let takeover = shard.map(|shard| Takeover {
            node: Arc::clone(&node),
            shard,
            listen: listen.clone(),
        });
        let taken_over = match &takeover {
            Some(takeover) => takeover.try_at_start(parts.standby, parts.on_wait).await,
            None => Ok(()),
        };
        let socket = match unlocked {
            Ok(()) => taken_over.and_then(|()| {
                let _inode = reserve.release_inode();
                Socket::bind(&socket_path)
            }),
            Err(_) => Err(engine_start_failure(&mut engine_exit).await),
        };
        let socket = match socket {
            Ok(socket) => socket,
            Err(failure) => {
                stop_engine(&node, takeover.as_ref()).await;
                shut_down(&network).await;
                node.lease.release().await;
                return Err(failure);
            }
        };

        // Serve the API to the gateway, this process and the control socket.
        let (router, api) = control::build_router(Arc::clone(&node), &parts.modules, &process);
        let gateway = gateway.map(|listener| spawn_gateway(listener, api.clone()));
        let transport = || socket::internal_transport(router.clone(), node.stopping());
        let client = Client::with_transport(COMPUTER, transport());
        process.attach(&api, transport()).await;

        let home_watch = HomeWatch {
            home,
            store: store_file,
            vault_file: Arc::clone(&node.vault_file),
            socket: socket_path,
            socket_gone: socket.deleted_signal(),
        };
        let serving = socket::serve(
            socket,
            own_user(),
            router,
            ClientLimits::default(),
            node.stopping(),
        );
        let serving = tokio::spawn(serving);

        // A shard waits for its addresses during the takeover instead.
        if takeover.is_none() {
            let has_all = |addresses: &[String]| addresses.len() >= listen.len();
            node.listening.wait_until(has_all, LISTENING_WITHIN).await;
        }
        Ok(Self {
            node,
            api,
            client,
            process,
            engine_exit,
            network,
            serving,
            gateway,
            background,
            takeover,
            home_watch,
        })
    }

    /// The node.
    #[must_use]
    pub fn node(&self) -> &Arc<Node> {
        &self.node
    }

    /// The state that the handlers share.
    #[must_use]
    pub fn api(&self) -> &Api {
        &self.api
    }

    /// A client that calls the node inside this process.
    #[must_use]
    pub fn client(&self) -> &Client {
        &self.client
    }

    /// The gateway's URL, if the node has a gateway.
    #[must_use]
    pub fn gateway_url(&self) -> Option<String> {
        self.api.state::<GatewayUrl>().0.get().cloned()
    }

    /// The locked home.
    #[must_use]
    pub fn home(&self) -> &Home {
        &self.home_watch.home
    }

    /// The control socket.
    #[must_use]
    pub fn socket(&self) -> &Path {
        &self.home_watch.socket
    }

    /// Runs until `stop` is called, `shutdown` resolves, the store or engine fails, or the shard is
    /// lost. Then it shuts down in order.
    pub async fn run_until(
        mut self,
        shutdown: impl Future<Output = ShutdownCause>,
    ) -> Result<ShutdownCause, Failure> {
        let shard_lost = OptionFuture::from(self.takeover.as_ref().map(Takeover::run_until_lost));
        let outcome = tokio::select! {
            cause = shutdown => Ok(cause),
            () = wait_for_flag(self.node.shutdown.requested.subscribe()) => Ok(ShutdownCause::Requested),
            exit = &mut self.engine_exit => Err(exit_failure(exit.unwrap_or_else(|_| thread_gone()))),
            failure = self.home_watch.wait_until_lost() => Err(failure),
            Some(failure) = shard_lost => Err(failure),
        };

        // The store's own error does not say that its disk has turned read-only.
        let outcome = outcome.map_err(|failure| {
            require_writable_disk(&self.node.home).map_or_else(Failure::from, |()| failure)
        });
        // The failure is logged at once, in case the shutdown fails too.
        let mut outcome = outcome.inspect_err(log_fatal);
        if outcome.is_ok() {
            allod_daemon::daily_backups::catch_up(&self.api).await;
        }
        self.process.close(outcome.is_err()).await;

        let has_stopped = stop_engine(&self.node, self.takeover.as_ref()).await;
        if outcome.is_ok() {
            let exit = if has_stopped {
                self.engine_exit.await.unwrap_or_else(|_| thread_gone())
            } else {
                ThreadExit::Shard(ShardEnd::Stopped)
            };
            if let Err(failure) = require_clean_exit(exit) {
                log_fatal(&failure);
                outcome = Err(failure);
            }
        }

        // The ports are free before the release, since a standby on this machine may want them.
        let released = async {
            shut_down(&self.network).await;
            self.node.lease.release().await;
        };
        let couriers_ended = async {
            if has_stopped {
                self.node.couriers.wait_until_ended().await;
            }
        };
        tokio::join!(released, couriers_ended);

        let stages = &self.node.shutdown;
        if stages.erases_home.load(Ordering::Relaxed)
            && let Err(failure) = relocation::erase(&self.home_watch.home)
        {
            log_fatal(&failure);
            outcome = Err(failure);
        }
        stages
            .engine_stopped
            .send_replace(Some(outcome.clone().map(|_| ())));
        stages.closing.send_replace(true);
        let _ = self.serving.await;
        if let Some(serving) = self.gateway {
            let _ = serving.await;
        }

        drop(self.background);
        outcome
    }
}

/// Opens the gateway's port, if the settings or the overrides name one. Only a company may have it.
async fn bind_gateway(
    dir: &Path,
    settings: &Settings,
    overrides: GatewaySettings,
) -> Result<Option<Listener>, Failure> {
    let gateway = settings.gateway.clone().overridden_by(overrides);
    if gateway.address.is_some() && settings.kind != ConfiguredKind::Company {
        return Err(Refusal::OnlyCompanies {}.into());
    }
    Ok(Listener::bind(&gateway, dir).await?)
}

/// Starts the gateway's server, and stores its URL for `status`.
fn spawn_gateway(listener: Listener, api: Api) -> JoinHandle<()> {
    let url = api.state::<GatewayUrl>();
    url.0.get_or_init(|| listener.url().to_owned());
    tokio::spawn(gateway::server::serve(listener, api))
}

/// Waits for the thread of an engine that could not be opened, and returns why it ended.
async fn engine_start_failure(exit: &mut oneshot::Receiver<ThreadExit>) -> Failure {
    match exit.await {
        Ok(ThreadExit::Store(fault)) => start_failure(fault),
        Ok(exit) => exit_failure(exit),
        Err(_) => exit_failure(ThreadExit::Engine("it did not start".to_owned())),
    }
}

/// Fails unless the engine's thread ended as it should after an order to stop.
fn require_clean_exit(exit: ThreadExit) -> Result<(), Failure> {
    match exit {
        ThreadExit::Stopped => Ok(()),
        // All that was acknowledged is durable, so this stop is as good as any.
        ThreadExit::Shard(ShardEnd::Stopped) => {
            tracing::warn!("the node stops without an answer from its database");
            Ok(())
        }
        exit => Err(exit_failure(exit)),
    }
}

fn log_fatal(failure: &Failure) {
    tracing::error!(id = failure.id, "the node cannot go on and stops");
}

/// Locks the home. If a node that is shutting down still holds it, this waits.
async fn lock_home(dir: &Path) -> Result<Home, Failure> {
    let began = Instant::now();
    loop {
        let error = match Home::open(dir) {
            Ok(home) => return Ok(home),
            Err(error) => error,
        };

        // A node whose socket still accepts connections is not shutting down.
        let is_holder_stopping = matches!(error, HomeError::InUse { .. })
            && !local_socket::is_listening(&dir.join(SOCKET))
            && began.elapsed() < PREDECESSOR_TIMEOUT;
        if !is_holder_stopping {
            return Err(error.into());
        }
        sleep(Duration::from_millis(50)).await;
    }
}

/// Stops the engine, and returns whether its thread has ended.
async fn stop_engine(node: &Node, takeover: Option<&Takeover>) -> bool {
    if let Some(takeover) = takeover {
        return takeover.stop_engine().await;
    }
    node.engine.stop().await;
    true
}

/// The exit that is assumed when the engine's thread has ended without reporting one.
fn thread_gone() -> ThreadExit {
    ThreadExit::Engine("its thread is gone".to_owned())
}

/// The failure that a node reports when its engine's thread has ended by itself.
fn exit_failure(exit: ThreadExit) -> Failure {
    match exit {
        ThreadExit::Stopped => NodeRefusal::Stopping {}.into(),
        ThreadExit::Store(StoreFault::Full) => NodeRefusal::StoppedFull {}.into(),
        ThreadExit::Store(fault) => fault.into(),
        ThreadExit::Vault(failure) | ThreadExit::Upgrade(failure) => failure,
        ThreadExit::Shard(exit) => exit.into(),
        ThreadExit::Engine(detail) => NodeRefusal::EngineFault { detail }.into(),
        ThreadExit::Network => NodeRefusal::NetworkFailed {
            why: "it ended".to_owned(),
        }
        .into(),
    }
}
