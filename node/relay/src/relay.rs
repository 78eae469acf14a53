//! Starts and stops a relay, and runs its periodic work.

use std::{io, net::SocketAddr, sync::Arc, thread::JoinHandle, time::Duration};

use allod_platform::{
    home::{self, Home, WithPath},
    process,
};
use allod_protocol::peer::domain::DomainClaim;
use allod_runtime::{domain_file, relay::json::RelayInfo};
use tokio::{
    net::{TcpListener, TcpSocket},
    task::JoinSet,
    time::sleep,
};

use crate::{
    config::Config,
    context::Context,
    http::{Server, metrics},
    limits::{self, CONNECTIONS, Limit, OTHER_FILES},
    operator::{RelayError, open_ledger, reject_node_home},
    outside::Outside,
    push::{self, Signer},
    store::{Ledger, PendingUpgrade, Store},
    tls::Acceptor,
};

/// How often the clock is read. It is the wall clock, which may jump, so nothing sleeps until a
/// fixed time.
const TICK: Duration = Duration::from_millis(100);
const SWEEP_EVERY_S: u64 = 10;
/// The sellers that are checked again in one sweep, which makes 138,000 a day.
const RECHECKS_AT_ONCE: i64 = 16;

/// A running relay. Dropping it ends its work at once, as a crash would.
pub struct Relay {
    address: SocketAddr,
    metrics_address: Option<SocketAddr>,
    context: Arc<Context>,
    thread: JoinHandle<()>,
    tasks: JoinSet<()>,
    _home: Home,
}

impl Relay {
    /// Locks the home, opens the ports, and serves on the current tokio runtime.
    ///
    /// # Errors
    /// After a failure nothing is left running.
    pub async fn start(config: Config, outside: Arc<dyn Outside>) -> Result<Self, RelayError> {
        let dir = &config.home;
        reject_node_home(dir)?;
        home::create_directory(dir).with_path(dir)?;
        let home = Home::open(dir)?;
        let (listener, address) = open_port(config.listen)?;
        let (metrics_listener, metrics_address) = match config.metrics {
            Some(socket) => {
                let (listener, bound) = open_port(socket)?;
                (Some(listener), Some(bound))
            }
            None => (None, None),
        };

        if let Some(pending) = PendingUpgrade::find(dir)? {
            pending.run(dir)?;
        }
        let mut ledger = open_ledger(dir, Some(&config.url), Arc::clone(&outside))?;
        if ledger.url != config.url {
            return Err(RelayError::OtherUrl(ledger.url));
        }

        ledger.size_max_bytes = config.size_max_bytes;
        // A transaction measures the size, which the metrics show before the first post too.
        ledger.begin()?;
        ledger.detect_restore()?;
        ledger.remove_copied_notices()?;
        let push_signer = Signer::load_or_create(&mut ledger)?;
        ledger.commit()?;
        ledger.remove_stop_marks();

        let watchers = ledger.watchers.clone();
        let watched_mailboxes = ledger.readers.common_room.clone();
        let tracked_mailboxes = ledger.readers.tracking_room();
        let about = describe_relay(&config, &push_signer);

        let (store, thread) =
            Store::start(ledger).map_err(|error| RelayError::Database(error.to_string()))?;
        let context = Arc::new(Context {
            tls: Acceptor::new(&config),
            config,
            outside,
            store,
            push_answers: Default::default(),
        });

        let mut tasks = JoinSet::new();
        let server = Arc::new(Server::new(
            Arc::clone(&context),
            about,
            watchers,
            watched_mailboxes,
            tracked_mailboxes,
            connection_limit(),
        ));
        if let Some(listener) = metrics_listener {
            tasks.spawn(metrics::serve(Arc::clone(&server), listener));
        }

        tasks.spawn(server.serve(listener));
        if let Acceptor::Managed(certificate) = &context.tls {
            tasks.spawn(Arc::clone(certificate).keep_valid());
        }
        tasks.spawn(push::send_forever(Arc::clone(&context), push_signer));
        let round_s = context.config.round_s();
        tasks.spawn(run_every(round_s, Arc::clone(&context), release_round));
        tasks.spawn(run_every(SWEEP_EVERY_S, Arc::clone(&context), sweep));
        tasks.spawn(run_every(
            SWEEP_EVERY_S,
            Arc::clone(&context),
            recheck_sellers,
        ));

        Ok(Self {
            address,
            metrics_address,
            context,
            thread,
            tasks,
            _home: home,
        })
    }

    /// Where it listens for HTTP.
    #[must_use]
    pub fn address(&self) -> SocketAddr {
        self.address
    }

    /// Where it serves its metrics, if it does.
    #[must_use]
    pub fn metrics_address(&self) -> Option<SocketAddr> {
        self.metrics_address
    }

    /// Whether it renews its own certificate, and has no valid one.
    #[must_use]
    pub fn lacks_certificate(&self) -> bool {
        self.context.tls.lacks_certificate()
    }

    /// Returns only if a part of the relay has ended, after which it should be stopped.
    pub async fn failed(&mut self) {
        tokio::select! {
            () = self.context.store.ended() => {}
            _ = self.tasks.join_next() => {}
        }
    }

    /// Ends all connections, and closes the database.
    pub async fn stop(mut self) {
        self.tasks.shutdown().await;
        self.context.store.stop().await;
        // A thread that panicked has said so already.
        let _ = tokio::task::spawn_blocking(|| self.thread.join()).await;
    }
}

/// Returns the listener with its address, which has the port that the system chose.
fn open_port(address: SocketAddr) -> Result<(TcpListener, SocketAddr), RelayError> {
    let failed = |error| RelayError::Listen {
        address: address.to_string(),
        error,
    };
    let listener = listen(address).map_err(failed)?;
    let bound = listener.local_addr().map_err(failed)?;
    Ok((listener, bound))
}

fn listen(address: SocketAddr) -> io::Result<TcpListener> {
    /// Thousands of readers come back together after a restart. The system may allow fewer.
    const BACKLOG: u32 = 4_096;
    let socket = if address.is_ipv4() {
        TcpSocket::new_v4()
    } else {
        TcpSocket::new_v6()
    }?;
    socket.set_reuseaddr(allod_platform::REUSES_ADDRESS)?;
    socket.bind(address)?;
    socket.listen(BACKLOG)
}

/// The most connections, as far as the limit of open files allows them.
fn connection_limit() -> Limit {
    let wanted = CONNECTIONS.max + OTHER_FILES;
    let files = process::allow_files(wanted).unwrap_or(wanted);
    if files < wanted {
        tracing::warn!(
            files,
            wanted,
            "the limit of open files is low, so the relay takes fewer connections"
        );
    }

    Limit {
        max: files.min(wanted).saturating_sub(OTHER_FILES).max(1),
        ..CONNECTIONS
    }
}

/// The answer to `GET /v1/relay`.
fn describe_relay(config: &Config, push_signer: &Signer) -> RelayInfo {
    let size = Limit {
        name: limits::SIZE_BYTES,
        max: config.size_max_bytes,
    };
    let backups = Limit {
        name: limits::BACKUPS_SIZE_BYTES,
        max: config.size_max_bytes / limits::BACKUPS_SHARE,
    };
    let limits = limits::LISTED.iter().chain([&size, &backups]);
    let limits = limits
        .map(|limit| (limit.name.to_owned(), limit.max))
        .collect();

    RelayInfo {
        format: 1,
        url: config.url.to_string(),
        round_s: config.round_s(),
        limits,
        allowance: None,
        push_key: (!config.push_services.is_empty()).then(|| push_signer.public_key()),
    }
}

/// Runs work whenever the clock passes a multiple of the period, so that relays with the same
/// round release together.
fn run_every<F: Future<Output = ()>>(
    period_s: u64,
    context: Arc<Context>,
    work: impl Fn(Arc<Context>) -> F,
) -> impl Future<Output = ()> {
    let period_number =
        move |context: &Context| context.outside.now().as_millis() / 1_000 / period_s;
    let mut last = period_number(&context);
    async move {
        loop {
            sleep(TICK).await;
            let current = period_number(&context);
            if current != last {
                last = current;
                work(Arc::clone(&context)).await;
            }
        }
    }
}

/// Publishes the round's quote requests and closings. The store logs a failure, and the next round
/// makes up for it.
async fn release_round(context: Arc<Context>) {
    let _ = context.store.write(Ledger::release_round).await;
}

/// Removes all that has expired.
async fn sweep(context: Arc<Context>) {
    while context.store.write(Ledger::remove_expired).await == Ok(true) {}
}

/// Asks the domains of some sellers whether they still name their keys.
async fn recheck_sellers(context: Arc<Context>) {
    let check = async |claim: DomainClaim| {
        let keys = context
            .outside
            .fetch_domain_keys(claim.domain.clone())
            .await;
        let found = domain_file::find_key(keys.as_deref(), &claim.key);
        context
            .store
            .write(move |ledger| ledger.record_proof(&claim, found))
            .await
    };

    let due = context
        .store
        .write(|ledger| ledger.take_due_sellers(RECHECKS_AT_ONCE))
        .await
        .unwrap_or_default();
    futures::future::join_all(due.into_iter().map(check)).await;
}
