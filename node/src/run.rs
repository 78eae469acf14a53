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
    sync::Arc,
    time::Duration,
};

use allod_company::gateway::{
    self,
    listener::{Listener, Reloads},
};
use allod_core::{
    computer::COMPUTER,
    event_buffer::EventBuffer,
    failure::{Failure, NodeRefusal},
    kind::KindWord,
    lease::{Ended, Lease},
    limits::{GOODBYE, NETWORK_EVENTS_MAX, PREDECESSOR, SOCKET},
    market::clients::Clients,
    system::reached,
};
use allod_daemon::{
    LISTENING_WITHIN, MakeOpener, Node,
    background::Background,
    bridge::{Announced, Bridge, Listening},
    courier::Couriers,
    driver::{Driver, ThreadExit},
    home_watch::HomeWatch,
    node::Stages,
    server::socket::{self, GatewayUrl, Pace, Socket},
};
use allod_home::{
    Prompt, clock,
    clock::Clock,
    config::{GatewaySettings, Settings, announced},
    init, logging,
    passphrase::PassphraseSources,
};
use allod_messages::{Lang, Messages};
use allod_network::NetworkCommand;
use allod_page::{Computer, framework::Page, server::FirstVisit};
use allod_platform::{
    file::shown,
    home::{Home, HomeError, own_user},
    local_socket, process, rng, service,
    signals::{Farewell, Signals},
};
use allod_protocol::{
    model::refusal::Refusal,
    step::{command, store::StoreFault},
};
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
    pub parts: Parts,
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
    end: oneshot::Receiver<ThreadExit>,
    network: mpsc::Sender<NetworkCommand>,
    serving: JoinHandle<()>,
    /// The gateway's URL and its server, if there is one.
    gateway: Option<(String, JoinHandle<()>)>,
    reloads: Arc<Reloads>,
    background: Background,
    /// `None` on a local store.
    takeover: Option<Takeover>,
    /// Keeps the home locked.
    home_watch: HomeWatch,
}

/// The inputs of [`Daemon::start`].
pub struct Parts {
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
    pub waits: Option<Box<dyn FnOnce() + Send + Sync>>,
    /// The page, if it is already open for a first visit, or is a demo's.
    pub page: Option<Page>,
    /// What confines the node, if it is a demo's.
    pub(crate) fence: Option<Fence>,
    pub make_opener: Box<dyn FnOnce(&Settings) -> MakeOpener + Send>,
}

impl Daemon {
    /// Starts a node, and returns when it can answer callers. After a failure nothing is left
    /// running.
    pub async fn start(parts: Parts) -> Result<Self, Failure> {
        let Parts {
            home: dir,
            listen,
            announce,
            gateway,
            passphrase,
            locked,
            page,
            ..
        } = parts;
        if init::is_half_made(&dir) {
            return Err(NodeRefusal::HomeHalfMade { home: shown(&dir) }.into());
        }
        clock::confirm()?;
        let settings = Settings::load(&dir)?;
        let announce = if announce.is_empty() {
            settings.announce.clone()
        } else {
            announced(&announce)?
        };
        if parts.standby && settings.store.postgres.is_none() {
            return Err(NodeRefusal::StandbyWithoutShard {}.into());
        }
        let make_opener = (parts.make_opener)(&settings);
        let home = take(&dir).await?;
        let gateway = settings.gateway.clone().overridden_by(gateway);
        if gateway.address.is_some() && settings.kind != KindWord::Vendor {
            return Err(Refusal::OnlyCompanies {}.into());
        }
        let gateway = Listener::bind(&gateway, &dir).await?;
        let Storage {
            store,
            store_is_new,
            place,
            shard,
            vault_file,
            vault,
            gate,
            room,
            reserve,
        } = match &settings.store.postgres {
            Some(postgres) => Storage::in_database(&dir, &settings, postgres).await?,
            None => Storage::in_home(&dir, &settings, passphrase, locked).await?,
        };
        let lease = shard
            .clone()
            .map(|shard| Lease::of(COMPUTER, shard))
            .unwrap_or_default();

        let listen = allod_network::ports::servable(if listen.is_empty() {
            settings.listens()
        } else {
            listen
        });
        let (events_in, events) = mpsc::channel(NETWORK_EVENTS_MAX);
        let mut wanted = network_config(&settings, listen);
        if parts.fence.is_some() {
            wanted.noise_prologue = Fence::NOISE_PROLOGUE;
        }
        let background = Background::start().map_err(|error| NodeRefusal::Internal {
            what: format!("no threads can be started: {error}"),
        })?;
        let (network, listen) =
            start_network(background.handle(), &dir, &settings, &wanted, &events_in)?;
        reserve.refill();
        let clock = Clock::start();
        let outside = allod_daemon::outside_state::Outside::load(&dir);
        let listening = Listening::announcing(Announced {
            typed: announce,
            forwarded: outside.file().forwarded,
        });
        let event_buffer = Arc::new(EventBuffer::new(format!(
            "{:x}",
            clock.now().wall.as_millis()
        )));
        let markets = Clients::new(COMPUTER, lease.clone());
        let couriers = Couriers::new(background.handle().clone(), markets.clone());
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
            room,
            reserve,
        };
        let (engine, mut end, _) = driver.start(Handle::current());
        let opened = match vault {
            Some(vault) => engine.unlock(make_opener(vault)).await,
            None => Ok(()),
        };
        let socket_path = dir.join(SOCKET);
        let page = page.unwrap_or_else(|| Page::of(&dir, FirstVisit::default(), &Computer));
        let node = Arc::new(Node {
            home: dir,
            store_is_new: store_is_new.into(),
            settings,
            clock,
            listening,
            outside,
            network: network.clone(),
            markets,
            couriers,
            engine,
            gate,
            event_buffer,
            vault_file,
            shard: shard.clone(),
            lease,
            make_opener,
            stages: Stages::default(),
            turn: Mutex::new(()),
        });
        let takeover = shard.map(|shard| Takeover {
            node: Arc::clone(&node),
            shard,
            listen: listen.clone(),
        });
        let taken = match &takeover {
            Some(takeover) => takeover.at_start(parts.standby, parts.waits).await,
            None => Ok(()),
        };
        let socket = match opened {
            Ok(()) => taken.and_then(|()| Socket::bind(&socket_path)),
            Err(_) => Err(
                match (&mut end)
                    .await
                    .unwrap_or(ThreadExit::Engine("it did not start".to_owned()))
                {
                    ThreadExit::Store(fault) => start_failure(fault),
                    ended => end_failure(ended),
                },
            ),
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
        let (mut router, state) = crate::control::router(Arc::clone(&node), page.clone());
        if let Some(fence) = parts.fence {
            router = fence.around(router);
        }
        let reloads = state.kept();
        let gateway = gateway.map(|listener| {
            let url = state
                .kept::<GatewayUrl>()
                .0
                .get_or_init(|| listener.url().to_owned())
                .clone();
            (
                url,
                tokio::spawn(gateway::server::serve(listener, state, router.clone())),
            )
        });
        page.set_company(node.settings.kind == KindWord::Vendor);
        page.attach(
            socket::inside(router.clone(), node.stopping()),
            Arc::clone(&node.gate),
            node.lease.clone(),
        );
        let home_watch = HomeWatch {
            home,
            store: place,
            vault_file: Arc::clone(&node.vault_file),
            socket: socket_path,
            socket_gone: socket.gone(),
        };
        let serving = socket::serve(socket, own_user(), router, Pace::default(), node.stopping());
        let serving = tokio::spawn(serving);
        page.resume().await;
        if takeover.is_none() {
            node.listening
                .until(
                    |addresses| addresses.len() >= listen.len(),
                    LISTENING_WITHIN,
                )
                .await;
        }
        Ok(Self {
            node,
            page,
            end,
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

    /// Runs until `stop` is called, `told` resolves, the store or engine fails, or the shard is
    /// lost. Then it shuts down in order.
    pub async fn until(
        mut self,
        told: impl Future<Output = Farewell>,
    ) -> Result<Farewell, Failure> {
        let shard_lost = OptionFuture::from(self.takeover.as_ref().map(Takeover::until_lost));
        let ended = tokio::select! {
            farewell = told => Ok(farewell),
            () = reached(self.node.stages.asked.subscribe()) => Ok(Farewell::Asked),
            ended = &mut self.end => Err(end_failure(ended.unwrap_or_else(|_| thread_gone()))),
            failure = self.home_watch.lost() => Err(failure),
            Some(failure) = shard_lost => Err(failure),
        };

        // The failure is logged at once, in case the shutdown fails too.
        let logged =
            |failure: &Failure| tracing::error!(id = failure.id, "the node cannot go on and stops");
        let ended = ended.inspect_err(logged);
        service::report_stopping();
        if ended.is_err() {
            // Let the page's pending requests get their answers.
            let _ = timeout(GOODBYE, self.page.answered()).await;
        }

        self.page.close().await;
        let has_stopped = stop_engine(&self.node, self.takeover.as_ref()).await;
        let ended = match ended {
            Ok(farewell) => {
                let exit = if has_stopped {
                    self.end.await
                } else {
                    Ok(ThreadExit::Shard(Ended::Stopped))
                };
                match exit.unwrap_or_else(|_| thread_gone()) {
                    ThreadExit::Stopped => Ok(farewell),
                    // All that was acknowledged is durable, so this stop is as good as any.
                    ThreadExit::Shard(Ended::Stopped) => {
                        tracing::warn!("the node stops without an answer from its database");
                        Ok(farewell)
                    }
                    ended => Err(end_failure(ended)).inspect_err(logged),
                }
            }
            failed => failed,
        };

        // The ports are free before the release, since a standby on this machine may want them.
        let released = async {
            shut_down(&self.network).await;
            self.node.lease.release().await;
        };
        tokio::join!(
            released,
            OptionFuture::from(has_stopped.then(|| self.node.couriers.ended()))
        );
        self.node
            .stages
            .engine_stopped
            .send_replace(Some(ended.clone().map(|_| ())));
        self.node.stages.closing.send_replace(true);
        let _ = self.serving.await;
        if let Some((_, serving)) = self.gateway {
            let _ = serving.await;
        }

        drop(self.background);
        ended
    }
}

/// Runs a node until it is told to stop.
pub async fn run(options: RunOptions) -> Result<Farewell, Failure> {
    logging::start();
    allod_daemon::hardening::harden()?;
    let RunOptions {
        mut parts,
        warn,
        json,
        lang,
        first_visit: may_visit,
    } = options;
    let locked = parts.locked;
    let warn = warn.unwrap_or_else(|| Box::new(|_| {}));

    if !json {
        // Stderr may be closed.
        let say = move || {
            drop(writeln!(
                io::stderr(),
                "{}",
                Messages::of(lang).text("run-awaits-writer")
            ))
        };
        parts.waits = Some(Box::new(say));
    }

    if may_visit
        && (!parts.home.join(allod_home::config::FILE).exists() || init::is_half_made(&parts.home))
    {
        first_visit(&mut parts).await?;
    }

    // Until the node is ready, a signal kills it at once. That is safe, since nothing has been
    // acknowledged.
    let daemon = Daemon::start(parts).await?;
    let farewell = farewell(&daemon).map_err(|error| NodeRefusal::Internal {
        what: format!("no signals can be listened to: {error}"),
    })?;

    // Reading the store's files and checking the passphrase used memory that is free again.
    process::give_back_memory();
    // A closed stdout is no reason to stop.
    let _ = say_ready(&daemon, json, lang, &mut io::stdout().lock());
    let in_window = io::stdout().is_terminal() && !json;
    let telling = in_window.then(|| {
        tokio::spawn(notice::tell(
            Arc::clone(&daemon.node.event_buffer),
            Messages::of(lang),
            locked,
        ))
    });

    // Notify on the desktop if `open` or the service started the node, which they do locked. A node
    // that a program runs with `--json` stays silent.
    let on_desktop = (locked || !json && !in_window) && allod_platform::desktop::has_services();
    let speaking =
        on_desktop.then(|| tokio::spawn(daemon.page.clone().speak_up(!may_visit && !in_window)));
    let warning = tokio::spawn(warn_of_an_older_copy(Arc::clone(daemon.node()), warn));
    service::report_ready();
    tracing::info!("ready");
    let ended = daemon.until(farewell).await;
    telling.iter().chain(&speaking).for_each(JoinHandle::abort);
    warning.abort();
    ended
}

/// Listens for the signal that stops the node. A person's node has nothing to reload, so every
/// SIGHUP stops it.
fn farewell(daemon: &Daemon) -> io::Result<impl Future<Output = Farewell> + use<>> {
    let signals = Signals::listen()?;
    let reloads = Arc::clone(&daemon.reloads);
    Ok(match daemon.node.settings.kind {
        KindWord::Vendor => {
            Either::Left(signals.farewell_of_server(async move || reloads.order())?)
        }
        _ => Either::Right(signals.farewell()),
    })
}

/// Warns once, as soon as a peer is known to have seen a newer state of this home.
async fn warn_of_an_older_copy(node: Arc<Node>, warn: Warn) {
    loop {
        // The position is taken before the query, so that no event is missed in between.
        let after = node.event_buffer.newest();
        if let Ok((status, _)) = node.engine.run(command::Status {}).await
            && !status.older_than.is_empty()
        {
            tracing::warn!(
                peers = status.older_than.len(),
                "this home is an older copy than peers know: nothing more is exchanged with them"
            );
            return warn(&status.older_than);
        }
        node.event_buffer.next_of("forked", after).await;
    }
}

/// Lets the user create a home on the page, and continues with the passphrase chosen there.
async fn first_visit(parts: &mut Parts) -> Result<(), Failure> {
    init::confirm_free(&parts.home)?;
    let (visit, made) = FirstVisit::begin();
    let page = Page::of(&parts.home, visit, &Computer);
    let url = page.link().await?;
    let links = FirstVisit::hand_out_links(page.clone());

    // The parent process opens this link in the browser.
    let _ = writeln!(io::stdout(), "{}", json!({ "page": url }));
    let passphrase = timeout(FIRST_VISIT_MAX, made)
        .await
        .ok()
        .and_then(Result::ok)
        .ok_or(NodeRefusal::Stopping {})?;
    links.abort();
    let prompt = passphrase.map(|passphrase| -> Prompt { Box::new(move || Ok(passphrase)) });
    parts.passphrase = PassphraseSources { file: None, prompt };
    parts.locked = false;
    parts.page = Some(page);
    Ok(())
}

fn say_ready(daemon: &Daemon, json: bool, lang: Lang, out: &mut dyn Write) -> io::Result<()> {
    let listen = daemon.node.listening();
    let announce = daemon.node.announced();
    if json {
        let mut line = json!({ "ready": true, "listen": listen, "socket": shown(daemon.socket()) });
        if !announce.is_empty() {
            line["announce"] = announce.into();
        }
        if let Some((url, _)) = &daemon.gateway {
            line["gateway"] = url.as_str().into();
        }
        line["role"] = daemon.node.lease.role().into();
        writeln!(out, "{line}")?;
    } else {
        let messages = Messages::of(lang);
        writeln!(out, "{}", messages.text("run-ready"))?;
        if daemon.node.lease.is_standby() {
            writeln!(out, "{}", messages.text("run-stands-by"))?;
        }

        for address in listen {
            writeln!(out, "  {address}")?;
        }

        if !announce.is_empty() {
            writeln!(
                out,
                "{}\n  {}",
                messages.text("run-announced"),
                announce.join("\n  ")
            )?;
        }

        if let Some((url, _)) = &daemon.gateway {
            writeln!(out, "{}", messages.text(msg!("gateway-runs", url)))?;
        }
    }
    out.flush()
}

/// Locks the home. If a node that is shutting down still holds it, this waits.
async fn take(dir: &Path) -> Result<Home, Failure> {
    let began = Instant::now();
    loop {
        let error = match Home::open(dir) {
            Ok(home) => return Ok(home),
            Err(error) => error,
        };

        // A node whose socket still accepts connections is not shutting down.
        let leaving = matches!(error, HomeError::InUse { .. })
            && !local_socket::is_listening(&dir.join(SOCKET))
            && began.elapsed() < PREDECESSOR;
        if !leaving {
            return Err(error.into());
        }
        sleep(Duration::from_millis(50)).await;
    }
}

/// Returns whether the engine's thread has ended.
async fn stop_engine(node: &Node, takeover: Option<&Takeover>) -> bool {
    match takeover {
        Some(takeover) => return takeover.stop_engine().await,
        None => node.engine.stop().await,
    }
    true
}

fn thread_gone() -> ThreadExit {
    ThreadExit::Engine("its thread is gone".to_owned())
}

fn end_failure(ended: ThreadExit) -> Failure {
    match ended {
        ThreadExit::Stopped => NodeRefusal::Stopping {}.into(),
        ThreadExit::Store(StoreFault::Full) => NodeRefusal::StoppedFull {}.into(),
        ThreadExit::Store(fault) => fault.into(),
        ThreadExit::Vault(failure) => failure,
        ThreadExit::Shard(ended) => ended.into(),
        ThreadExit::Engine(detail) => NodeRefusal::EngineFault { detail }.into(),
        ThreadExit::Network => NodeRefusal::NetworkFailed {
            why: "it ended".to_owned(),
        }
        .into(),
    }
}

#[cfg(test)]
mod tests;
