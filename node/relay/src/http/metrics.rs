//! Counts what a relay does, and serves that as OpenMetrics on a port of its own.
//!
//! No metric names an address, a mailbox or a domain. The port asks for no key, so it belongs in a
//! private network.

use std::{
    collections::BTreeMap,
    convert::Infallible,
    sync::{
        Arc, Mutex,
        atomic::{AtomicU64, Ordering},
    },
    time::Duration,
};

use allod_platform::locked;
use allod_runtime::open_metrics::{CONTENT_TYPE, Metrics};
use axum::{
    body::Body,
    http::{HeaderValue, Method, Request, Response, StatusCode, header},
};
use hyper::{body::Incoming, server::conn::http1, service::service_fn};
use hyper_util::rt::TokioIo;
use tokio::{
    net::{TcpListener, TcpStream},
    task::JoinSet,
    time::{sleep, timeout},
};

use super::{ACCEPT_PAUSE, Server};
use crate::{
    limits::{
        BACKUPS_SIZE_BYTES, CLIENT_DEADLINE, HEAD_MAX_BYTES, LISTED, SCRAPES_AT_ONCE, SIZE_BYTES,
    },
    refusal::Refusal,
    store::StorageStats,
    tls::Acceptor,
};

/// How long a scrape waits for the database. After that it goes without what is stored.
const STORE_WAIT: Duration = Duration::from_secs(5);

/// The counts since the start.
#[derive(Default)]
pub(super) struct Counters {
    served: AtomicU64,
    refused: AtomicU64,
    failed: AtomicU64,
    pub(super) waits_cut_short: AtomicU64,
    limits_reached: Mutex<BTreeMap<&'static str, u64>>,
}

impl Counters {
    pub(super) fn count_served(&self) {
        self.served.fetch_add(1, Ordering::Relaxed);
    }

    /// Counts a request that failed or was refused, and the limit that it hit, if any.
    pub(super) fn count_refused(&self, refusal: &Refusal) {
        let counter = if matches!(refusal, Refusal::Fault(_)) {
            &self.failed
        } else {
            &self.refused
        };
        counter.fetch_add(1, Ordering::Relaxed);
        if let Refusal::Limit(name) = refusal {
            *locked(&self.limits_reached).entry(name).or_default() += 1;
        }
    }

    fn add_to(&self, metrics: &mut Metrics) {
        let outcomes = [
            ("served", &self.served),
            ("refused", &self.refused),
            ("failed", &self.failed),
        ];
        let outcomes = outcomes.map(|(word, counter)| (word, counter.load(Ordering::Relaxed)));
        metrics.add_counters(
            "relay_requests",
            "Requests by their outcome",
            "outcome",
            &outcomes,
        );

        // A series that begins at zero lets an alert see the first refusal.
        let names = LISTED
            .iter()
            .map(|limit| limit.name)
            .chain([SIZE_BYTES, BACKUPS_SIZE_BYTES]);
        let mut reached: BTreeMap<_, u64> = names.map(|name| (name, 0)).collect();
        reached.extend(locked(&self.limits_reached).iter());
        let reached: Vec<_> = reached.into_iter().collect();
        metrics.add_counters(
            "relay_limits_reached",
            "Refusals by the limit that caused them",
            "limit",
            &reached,
        );

        let cut_short = self.waits_cut_short.load(Ordering::Relaxed);
        metrics.add_counter(
            "relay_waits_cut_short",
            "Reads that could not wait, since the relay was crowded",
            cut_short,
        );
    }
}

/// Answers `GET /metrics` until it is dropped.
pub(crate) async fn serve(server: Arc<Server>, listener: TcpListener) {
    let mut scrapes = JoinSet::new();
    loop {
        tokio::select! {
            accepted = listener.accept(), if scrapes.len() < SCRAPES_AT_ONCE => match accepted {
                Ok((stream, _)) => drop(scrapes.spawn(serve_scrape(Arc::clone(&server), stream))),
                Err(_) => sleep(ACCEPT_PAUSE).await,
            },
            Some(_) = scrapes.join_next() => {}
        }
    }
}

/// Answers one request on a connection to the metrics port, within `CLIENT_DEADLINE`.
async fn serve_scrape(server: Arc<Server>, stream: TcpStream) {
    let service = service_fn(|request| {
        Box::pin(async { Ok::<_, Infallible>(handle_request(&server, request).await) })
    });
    let mut builder = http1::Builder::new();
    builder
        .keep_alive(false)
        .auto_date_header(false)
        .max_buf_size(HEAD_MAX_BYTES);

    // A scraper that fails tries again by itself.
    let _ = timeout(
        CLIENT_DEADLINE,
        builder.serve_connection(TokioIo::new(stream), service),
    )
    .await;
}

async fn handle_request(server: &Server, request: Request<Incoming>) -> Response<Body> {
    let mut response = Response::default();
    if request.method() == Method::GET && request.uri().path() == "/metrics" {
        *response.body_mut() = collect_metrics(server).await.encode().into();
        response
            .headers_mut()
            .insert(header::CONTENT_TYPE, HeaderValue::from_static(CONTENT_TYPE));
    } else {
        *response.status_mut() = StatusCode::NOT_FOUND;
    }
    response
}

/// Gathers the relay's metrics. Those of its storage are left out if the database does not answer
/// in time.
async fn collect_metrics(server: &Server) -> Metrics {
    let loading = server.context.store.read(|ledger| ledger.storage_stats());
    let stock = timeout(STORE_WAIT, loading).await;

    let mut metrics = Metrics::default();
    metrics.add_gauge(
        "relay_ready",
        "Whether /ready gives 200",
        u64::from(server.is_ready()),
    );
    server.counters.add_to(&mut metrics);
    metrics.add_counter_table(
        "relay_pushes",
        "Notifications by their push service and the HTTP status of its answer",
        ["service", "status"],
        &locked(&server.context.push_answers),
    );
    if let Acceptor::Managed(certificate) = &server.context.tls {
        metrics.add_gauge(
            "relay_certificate_valid_seconds",
            "How long the certificate that the relay renews by itself is still valid",
            certificate.time_left().as_secs(),
        );
    }

    let in_use = server
        .pools()
        .map(|pool| (pool.limit().name, pool.in_use()));
    metrics.add_gauges(
        "relay_in_use",
        "What all callers hold now of a limit that they share",
        "limit",
        &in_use,
    );

    let capacity = server
        .pools()
        .map(|pool| (pool.limit().name, pool.limit().max));
    metrics.add_gauges(
        "relay_capacity",
        "The size of each of these limits",
        "limit",
        &capacity,
    );

    if let Ok(Ok(stock)) = stock {
        add_storage_metrics(&mut metrics, &stock);
    }
    metrics
}

fn add_storage_metrics(metrics: &mut Metrics, stock: &StorageStats) {
    metrics.add_gauge(
        "relay_full",
        "Whether the relay takes nothing new",
        u64::from(stock.is_full),
    );
    metrics.add_gauge("relay_mailboxes", "Open mailboxes", stock.mailboxes);
    metrics.add_gauge(
        "relay_messages",
        "Stored messages in mailboxes",
        stock.messages,
    );
    metrics.add_gauge(
        "relay_openings",
        "Those messages that are new customers' first",
        stock.openings,
    );
    metrics.add_gauge("relay_cards", "Companies' filed cards", stock.cards);
    metrics.add_gauge("relay_backups", "People's backups", stock.backups);

    let stored = [
        (SIZE_BYTES, stock.used_bytes),
        (BACKUPS_SIZE_BYTES, stock.backups_bytes),
    ];
    metrics.add_gauges(
        "relay_stored_bytes",
        "What is stored or reserved under a size limit",
        "limit",
        &stored,
    );

    let limits = [
        (SIZE_BYTES, stock.size_max_bytes),
        (BACKUPS_SIZE_BYTES, stock.backups_max_bytes),
    ];
    metrics.add_gauges(
        "relay_stored_max_bytes",
        "These size limits",
        "limit",
        &limits,
    );
    metrics.add_gauge(
        "relay_disk_free_bytes",
        "Free space on the relay's disk",
        stock.free_bytes,
    );
}
