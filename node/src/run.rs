//! Starts and stops a node with its home, engine, network and control socket.
//!
//! [`run`] hardens the process, reads the settings, locks the home, opens the vault and the store,
//! starts the network and the engine's thread, and binds the socket. It then reports readiness on
//! stdout and to systemd. On shutdown the engine finishes its batch, the store and the connections
//! are closed, callers get their last answers, and the socket is removed.
//!
//! On PostgreSQL the engine is opened, and the network listens, only once the node has taken over
//! its shard. A standby is ready before that. The shard is released last, when nothing can leave
//! any more.

mod network;
mod notice;
mod shard;
mod store;

use std::{
    io::{self, IsTerminal, Write},
    path::{Path, PathBuf},
    sync::{Arc, atomic::Ordering},
    time::Duration,
};

use allod_app::server::Api;
use allod_company::gateway::{
    self,
    listener::{Listener, ReloadSignal},
};
use allod_core::{
    computer::COMPUTER,
    event_buffer::EventBuffer,
    failure::{Failure, NodeRefusal},
    kind::ConfiguredKind,
    lease::{Lease, ShardEnd},
    limits::{NETWORK_EVENTS_MAX, PREDECESSOR_TIMEOUT, SHUTDOWN_TIMEOUT},
    relay::client_pool::ClientPool,
    system::wait_for_flag,
};
use allod_daemon::{
    LISTENING_WITHIN, MakeOpener, Node,
    background::Background,
    bridge::{Announced, Bridge, NodeAddresses},
    courier::Couriers,
    driver::{Driver, ThreadExit},
    home_watch::HomeWatch,
    node::Shutdown,
    server::socket::{self, ClientLimits, GatewayUrl, Socket},
};
use allod_home::{
    Prompt,
    clock::{self, Clock},
    config::{GatewaySettings, Settings, normalize_announced},
    init, logging,
    passphrase::PassphraseSources,
    relocation,
};
use allod_messages::{Lang, Messages};
use allod_network::NetworkCommand;
use allod_page::{Computer, framework::Page, server::FirstVisit};
use allod_platform::{
    file::display_path,
    home::{Home, HomeError, SOCKET, own_user},
    local_socket, process, rng, service,
    signals::{ShutdownCause, Signals},
};
use allod_protocol::{
    model::refusal::Refusal,
    step::{command, command::EventKind, store::StoreFault},
};
use axum::Router;
use futures::future::{Either, OptionFuture};
use serde_json::json;
use tokio::{
    runtime::Handle,
    sync::{Mutex, mpsc, oneshot},
    task::JoinHandle,
    time::{Instant, sleep, timeout},
};

use self::{
    network::{network_config, shut_down, start_network},
    shard::Takeover,
    store::{Storage, start_failure},
};
use crate::fence::Fence;

/// How long an unfinished first visit stays open.
const FIRST_VISIT_MAX: Duration = Duration::from_secs(6 * 3_600);

/// How the daemon is started.
pub struct RunOptions {
    pub config: DaemonConfig,
    /// Tells the person at the terminal which peers know a newer copy of this home.
    pub warn: Option<Warn>,
    pub json: bool,
    pub lang: Lang,
    /// Whether a home is made on the page if there is none.
    pub first_visit: bool,
}

/// A callback that receives the names of peers.
pub type Warn = Box<dyn FnOnce(&[String]) + Send>;

/// A running node.
pub struct Daemon {
    node: Arc<Node>,
    pub(crate) page: Page,
    engine_exit: oneshot::Receiver<ThreadExit>,
    network: mpsc::Sender<NetworkCommand>,
    serving: JoinHandle<()>,
    /// The gateway's URL and its server, if there is one.
    gateway: Option<(String, JoinHandle<()>)>,
    reloads: Arc<ReloadSignal>,
    background: Background,
    /// `None` on a local store.
    takeover: Option<Takeover>,
    /// Keeps the home locked.
    home_watch: HomeWatch,
}

/// The inputs of [`Daemon::start`].
pub struct DaemonConfig {
    pub home: PathBuf,
    /// Listen addresses that override the settings, unless the list is empty.
    pub listen: Vec<String>,
    /// Addresses to announce that override the settings, unless the list is empty.
    pub announce: Vec<String>,
    /// What overrides the settings of the gateway.
    pub gateway: GatewaySettings,
    pub passphrase: PassphraseSources,
    /// Whether it starts without its keys.
    pub locked: bool,
    /// Whether it waits for its turn while another node writes its shard.
    pub standby: bool,
    /// Tells the person at the terminal that the start waits for the shard's last writer.
    pub on_wait: Option<Box<dyn FnOnce() + Send + Sync>>,
    /// The page, if it is already open for a first visit, or is a demo's.
    pub page: Option<Page>,
    /// What confines the node, if it is a demo's.
    pub(crate) fence: Option<Fence>,
    pub make_opener: Box<dyn FnOnce(&Settings) -> MakeOpener + Send>,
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
        let make_opener = (parts.make_opener)(&settings);

        let home = lock_home(&dir).await?;
        relocation::finish_arrival(&home).await?;
        let gateway = bind_gateway(&dir, &settings, parts.gateway).await?;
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

        // Start the network.
        let listen = if parts.listen.is_empty() {
            settings.listen_addresses()
        } else {
            parts.listen
        };
        let mut config = network_config(
            &settings,
            allod_network::ports::without_unsupported_quic(listen),
        );
        if parts.fence.is_some() {
            config.noise_prologue = Fence::NOISE_PROLOGUE;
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
        let (engine, mut engine_exit, _) = driver.start(Handle::current());
        let unlocked = match vault {
            Some(vault) => engine.unlock(make_opener(vault)).await,
            None => Ok(()),
        };

        let socket_path = dir.join(SOCKET);
        let page = parts
            .page
            .unwrap_or_else(|| Page::for_home(&dir, FirstVisit::default(), &Computer));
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

        // Serve the API to the gateway, the page and the control socket.
        let (mut router, api) = crate::control::build_router(Arc::clone(&node), page.clone());
        if let Some(fence) = parts.fence {
            router = fence.wrap(router);
        }
        let reloads = api.state();
        let gateway = gateway.map(|listener| spawn_gateway(listener, api, router.clone()));
        page.set_is_company(node.settings.kind == ConfiguredKind::Company);
        page.attach(
            socket::internal_transport(router.clone(), node.stopping()),
            Arc::clone(&node.gate),
            node.lease.clone(),
        );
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
        page.resume_listening().await;

        // A shard waits for its addresses during the takeover instead.
        if takeover.is_none() {
            let has_all = |addresses: &[String]| addresses.len() >= listen.len();
            node.listening.wait_until(has_all, LISTENING_WITHIN).await;
        }
        Ok(Self {
            node,
            page,
            engine_exit,
            network,
            serving,
            gateway,
            reloads,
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

        // The failure is logged at once, in case the shutdown fails too.
        let mut outcome = outcome.inspect_err(log_fatal);
        service::report_stopping();
        if outcome.is_err() {
            // Let the page's pending requests get their answers.
            let _ = timeout(SHUTDOWN_TIMEOUT, self.page.wait_for_requests()).await;
        }
        self.page.close().await;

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
        if let Some((_, serving)) = self.gateway {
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

/// Starts the gateway's server, and stores its URL for `status`. Returns the URL and the server's
/// task.
fn spawn_gateway(listener: Listener, api: Api, router: Router) -> (String, JoinHandle<()>) {
    let gateway_url = api.state::<GatewayUrl>();
    let url = gateway_url
        .0
        .get_or_init(|| listener.url().to_owned())
        .clone();
    (
        url,
        tokio::spawn(gateway::server::serve(listener, api, router)),
    )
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

/// Runs a node until it is told to stop.
pub async fn run(options: RunOptions) -> Result<ShutdownCause, Failure> {
    logging::start();
    allod_daemon::hardening::harden()?;
    let RunOptions {
        config: mut parts,
        warn,
        json,
        lang,
        first_visit: may_visit,
    } = options;
    let locked = parts.locked;
    let warn = warn.unwrap_or_else(|| Box::new(|_| {}));

    if !json {
        parts.on_wait = Some(Box::new(move || {
            let text = Messages::of(lang).text("run-awaits-writer");
            // Stderr may be closed.
            let _ = writeln!(io::stderr(), "{text}");
        }));
    }

    let lacks_home =
        |home: &Path| !home.join(allod_home::config::FILE).exists() || init::is_unfinished(home);
    if may_visit && lacks_home(&parts.home) {
        run_first_visit(&mut parts).await?;
    }

    // Until the node is ready, a signal kills it at once. That is safe, since nothing has been
    // acknowledged.
    let daemon = Daemon::start(parts).await?;
    let shutdown = listen_for_shutdown(&daemon).map_err(|error| NodeRefusal::Internal {
        what: format!("no signals can be listened to: {error}"),
    })?;

    // Reading the store's files and checking the passphrase used memory that is free again.
    process::give_back_memory();
    // A closed stdout is no reason to stop.
    let _ = print_ready(&daemon, json, lang, &mut io::stdout().lock());

    let mut notifiers = Vec::new();
    let in_terminal = io::stdout().is_terminal() && !json;
    if in_terminal {
        let events = Arc::clone(&daemon.node.event_buffer);
        notifiers.push(tokio::spawn(notice::print_notices(
            events,
            Messages::of(lang),
            locked,
        )));
    }

    // Notify on the desktop if `open` or the service started the node, which they do locked. A node
    // that a program runs with `--json` stays silent.
    let is_unattended = locked || (!json && !in_terminal);
    if is_unattended && allod_platform::desktop::has_services() {
        let nobody_sees_page = !may_visit && !in_terminal;
        notifiers.push(tokio::spawn(
            daemon.page.clone().run_notifications(nobody_sees_page),
        ));
    }
    notifiers.push(tokio::spawn(warn_when_outdated(
        Arc::clone(daemon.node()),
        warn,
    )));

    service::report_ready();
    tracing::info!("ready");
    let outcome = daemon.run_until(shutdown).await;
    for task in notifiers {
        task.abort();
    }
    outcome
}

/// Listens for the signal that stops the node. A person's node has nothing to reload, so every
/// SIGHUP stops it.
fn listen_for_shutdown(daemon: &Daemon) -> io::Result<impl Future<Output = ShutdownCause> + use<>> {
    let signals = Signals::listen()?;
    let reloads = Arc::clone(&daemon.reloads);
    Ok(match daemon.node.settings.kind {
        ConfiguredKind::Company => {
            Either::Left(signals.wait_for_server_shutdown(async move || reloads.send())?)
        }
        _ => Either::Right(signals.wait_for_shutdown()),
    })
}

/// Warns once, as soon as a peer is known to have seen a newer state of this home.
async fn warn_when_outdated(node: Arc<Node>, warn: Warn) {
    loop {
        // The position is taken before the query, so that no event is missed in between.
        let after = node.event_buffer.newest_number();
        if let Ok((status, _)) = node.engine.run(command::Status {}).await
            && !status.older_than.is_empty()
        {
            tracing::warn!(
                peers = status.older_than.len(),
                "this home is an older copy than peers know: nothing more is exchanged with them"
            );
            return warn(&status.older_than);
        }
        node.event_buffer.wait_for(EventKind::Forked, after).await;
    }
}

/// Lets the user create a home on the page, and continues with the passphrase chosen there.
async fn run_first_visit(parts: &mut DaemonConfig) -> Result<(), Failure> {
    init::require_available(&parts.home)?;
    let (visit, home_created) = FirstVisit::begin();
    let page = Page::for_home(&parts.home, visit, &Computer);
    let url = page.create_link().await?;
    let links = FirstVisit::serve_links(page.clone());

    // The parent process opens this link in the browser.
    let _ = writeln!(io::stdout(), "{}", json!({ "page": url }));
    let Ok(Ok(passphrase)) = timeout(FIRST_VISIT_MAX, home_created).await else {
        return Err(NodeRefusal::Stopping {}.into());
    };
    links.abort();

    let prompt = passphrase.map(|passphrase| -> Prompt { Box::new(move || Ok(passphrase)) });
    parts.passphrase = PassphraseSources { file: None, prompt };
    parts.locked = false;
    parts.page = Some(page);
    Ok(())
}

/// Prints that the node is ready, and where it listens.
fn print_ready(daemon: &Daemon, json: bool, lang: Lang, out: &mut dyn Write) -> io::Result<()> {
    if json {
        writeln!(out, "{}", ready_json(daemon))?;
    } else {
        print_ready_text(daemon, Messages::of(lang), out)?;
    }
    out.flush()
}

/// The JSON line that tells the starting program that the node is ready, with its addresses, its
/// socket and its role.
fn ready_json(daemon: &Daemon) -> serde_json::Value {
    let listen = daemon.node.bound_addresses();
    let mut line =
        json!({ "ready": true, "listen": listen, "socket": display_path(daemon.socket()) });

    let announce = daemon.node.announced();
    if !announce.is_empty() {
        line["announce"] = announce.into();
    }
    if let Some((url, _)) = &daemon.gateway {
        line["gateway"] = url.as_str().into();
    }
    line["role"] = daemon.node.lease.role().into();
    line
}

fn print_ready_text(daemon: &Daemon, messages: &Messages, out: &mut dyn Write) -> io::Result<()> {
    writeln!(out, "{}", messages.text("run-ready"))?;
    if daemon.node.lease.is_standby() {
        writeln!(out, "{}", messages.text("run-stands-by"))?;
    }
    for address in daemon.node.bound_addresses() {
        writeln!(out, "  {address}")?;
    }

    let announce = daemon.node.announced();
    if !announce.is_empty() {
        writeln!(out, "{}", messages.text("run-announced"))?;
        writeln!(out, "  {}", announce.join("\n  "))?;
    }

    if let Some((url, _)) = &daemon.gateway {
        writeln!(out, "{}", messages.text(msg!("gateway-runs", url)))?;
    }
    Ok(())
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
        ThreadExit::Vault(failure) => failure,
        ThreadExit::Shard(exit) => exit.into(),
        ThreadExit::Engine(detail) => NodeRefusal::EngineFault { detail }.into(),
        ThreadExit::Network => NodeRefusal::NetworkFailed {
            why: "it ended".to_owned(),
        }
        .into(),
    }
}

#[cfg(test)]
mod tests;
