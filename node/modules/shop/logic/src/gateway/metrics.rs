//! The gateway's `/metrics`, which holds counts and never a name.
//!
//! A node on PostgreSQL also reports the state of its shard. Without the lease it still reports
//! that and its calls, since an operator needs them most at such a time.

use std::{
    collections::VecDeque,
    sync::atomic::Ordering,
    time::{Duration, Instant},
};

use allod_api::{GatewayMetrics, MirrorState};
use allod_daemon::HasNode;
use allod_handlers::server::{Api, Reply};
use allod_protocol::{
    back_office::systems::{ListSystems, MIRROR},
    exchanges::rights::{Request, Right},
    model::{refusal::Fact, time::Timestamp},
    peer::case::Case,
    sharing::purges::ListPendingPurges,
    step::{
        command,
        tx::{StepError, Tx},
    },
};
use allod_runtime::{
    failure::NodeRefusal,
    open_metrics::{CONTENT_TYPE, Metrics},
    system::locked,
};
use axum::{
    http::{HeaderMap, HeaderValue, header::AUTHORIZATION},
    response::{IntoResponse, Response},
};
use strum::IntoEnumIterator;
use tokio::sync::Mutex;

use crate::{
    checks,
    gateway::{access_log::CallMetrics, webhook::AttemptStats},
    mirror,
};

/// Counting reads all open cases. An answer is cached for this many times as long as it took, so
/// that a scraper gets only a small share of the engine's time.
const CACHE_TIME_FACTOR: u32 = 50;
/// An answer is never older than this, however long it waited for a busy engine.
const CACHE_AGE_MAX: Duration = Duration::from_secs(30);

/// How long after its last checked call a key still reads a shard's own metrics, if nobody can
/// check it.
const READER_KNOWN_FOR: Duration = Duration::from_hours(1);
/// The most keys that are remembered for that.
const READERS_MAX: usize = 16;

/// The hashes of the keys that read the metrics last, the newest first.
#[derive(Default)]
struct RecentReaders(std::sync::Mutex<VecDeque<([u8; 32], Instant)>>);

/// The last answer, and until when it is reused.
#[derive(Default)]
struct CachedMetrics(Mutex<Option<(Instant, String)>>);

/// Lists the right and the deadline of each open request to this company.
fn list_open_rights(tx: &mut Tx<'_>) -> Result<Vec<(Right, Timestamp)>, StepError> {
    let incoming = Request::load_all_open(tx)?
        .into_iter()
        .filter(|request| !request.is_ours);
    Ok(incoming
        .map(|request| (request.body.right, request.answer_due()))
        .collect())
}

/// Answers `GET /metrics`. The engine's counts are left out while the node lacks its lease.
pub async fn metrics(api: Api, headers: HeaderMap, _: GatewayMetrics) -> Reply<Response> {
    let lease = &api.node().lease;
    if lease.is_on_shard() {
        remember_reader(&api, &headers);
    }

    let counts = tokio::select! {
        biased;
        _ = lease.wait_until_lapsed() => None,
        counts = cached_engine_metrics(&api) => {
            let counts = counts?;
            lease.confirm().is_ok().then_some(counts)
        }
    };

    let node_metrics = collect_node_metrics(&api);
    let text = match counts {
        Some(counts) => node_metrics.encode_before(&counts),
        None => node_metrics.encode(),
    };
    Ok(metrics_response(text))
}

/// Remembers the key of a call, so that it can read the node's metrics during an outage.
fn remember_reader(api: &Api, headers: &HeaderMap) {
    let hash = key_hash(headers);
    let readers = api.state::<RecentReaders>();
    let mut readers = locked(&readers.0);
    readers.retain(|(known, _)| *known != hash);
    readers.push_front((hash, Instant::now()));
    readers.truncate(READERS_MAX);
}

/// The answer to a key that can't be checked now, if it has read the metrics lately.
pub fn answer_recent_reader(api: &Api, headers: &HeaderMap) -> Option<Response> {
    let hash = key_hash(headers);
    let is_known = locked(&api.state::<RecentReaders>().0)
        .iter()
        .any(|(known, read_at)| *known == hash && read_at.elapsed() < READER_KNOWN_FOR);
    is_known.then(|| metrics_response(collect_node_metrics(api).encode()))
}

fn key_hash(headers: &HeaderMap) -> [u8; 32] {
    let authorization = headers.get(AUTHORIZATION);
    let bytes = authorization.map(HeaderValue::as_bytes).unwrap_or_default();
    allod_crypto::sha256(&[b"allod/metrics-reader", bytes])
}

fn metrics_response(text: String) -> Response {
    let headers = [
        ("content-type", CONTENT_TYPE),
        ("cache-control", "no-store"),
    ];
    (headers, text).into_response()
}

/// The metrics of this node's calls, and of its shard if it has one. It reads nothing from the
/// store.
fn collect_node_metrics(api: &Api) -> Metrics {
    let mut all = Metrics::default();
    let lease = &api.node().lease;
    api.state::<CallMetrics>().add_to(&mut all);
    let Some(shard) = &api.node().shard else {
        return all;
    };

    let roles = ["writer", "standby"].map(|role| (role, u64::from(lease.role() == role)));
    all.add_gauges("role", "1 for what this node is", "role", &roles);
    all.add_gauge("shard", "The number of its shard", shard.number().into());
    all.add_gauge(
        "serving",
        "1 if it is the writer and holds its lease",
        lease.confirm().is_ok().into(),
    );
    let help =
        "The time since a writer's last confirmed commit began, or since a standby's last answer";
    all.add_gauge(
        "store_silent_seconds",
        help,
        lease.database_silence().unwrap_or_default().as_secs(),
    );

    let statements = shard.statement_counts();
    all.add_counter(
        "store_commits",
        "Confirmed commits, with the heartbeats",
        statements.commits.load(Ordering::Relaxed),
    );
    all.add_counter(
        "store_reads",
        "Reads that the cache could not answer",
        statements.reads.load(Ordering::Relaxed),
    );
    all.add_counter(
        "store_retries",
        "Statements that were sent again",
        statements.retries.load(Ordering::Relaxed),
    );

    let members = shard
        .members()
        .into_iter()
        .map(|member| (member.row.shard, member.is_up.into()));
    all.add_shard_gauges(
        "shard_up",
        "1 if its writer has committed within five seconds",
        members,
    );
    all
}

/// The engine's metrics as text, from the cache if that is fresh.
async fn cached_engine_metrics(api: &Api) -> Reply<String> {
    let cache = api.state::<CachedMetrics>();
    let mut cache = cache.0.lock().await;
    let started_at = Instant::now();
    let (until, text) = match cache.take().filter(|(until, _)| started_at < *until) {
        Some(fresh) => fresh,
        None => {
            let text = collect_engine_metrics(api).await?.encode();
            (
                started_at + (started_at.elapsed() * CACHE_TIME_FACTOR).min(CACHE_AGE_MAX),
                text,
            )
        }
    };

    *cache = Some((until, text.clone()));
    Ok(text)
}

/// Collects the metrics that need the engine.
async fn collect_engine_metrics(api: &Api) -> Reply<Metrics> {
    let mut all = Metrics::default();
    let now = api.now();

    add_status_metrics(&mut all, api).await?;
    add_purge_metrics(&mut all, api, now).await?;
    add_system_metrics(&mut all, api, now).await?;
    add_rights_metrics(&mut all, api, now).await?;
    add_check_metrics(&mut all, api, now).await?;
    Ok(all)
}

/// The seconds since a time, or 0 if there is none.
fn age_s(since: Option<Timestamp>, now: Timestamp) -> u64 {
    since.map_or(0, |since| now.since(since).as_secs())
}

/// Adds the counts of relationships and grants, and the size of the store.
async fn add_status_metrics(all: &mut Metrics, api: &Api) -> Reply<()> {
    let status = api.output(command::Status {}).await?;
    all.add_gauges(
        "peers",
        "Relationships that run",
        "state",
        &[("paired", status.peers_paired)],
    );
    let back = ("back", status.peers_back);
    let away = ("away", status.peers_away);
    all.add_gauges(
        "customers",
        "Customers who are back after a restore, and those who are not",
        "state",
        &[back, away],
    );
    all.add_gauge(
        "sessions",
        "Customers who are connected now",
        status.peers_online,
    );
    let grants = [("held", status.grants_held), ("given", status.grants_given)];
    all.add_gauges("grants", "Loans and gifts that run", "direction", &grants);

    let store = api
        .node()
        .engine
        .store_state()
        .await
        .ok_or(NodeRefusal::Stopping {})?;
    all.add_gauge("store_bytes", "The size of the store", store.size_bytes);
    Ok(())
}

async fn add_purge_metrics(all: &mut Metrics, api: &Api, now: Timestamp) -> Reply<()> {
    let purges = api.output(ListPendingPurges).await?;
    all.add_gauge(
        "purges_waiting",
        "People who wait to hear that their copies were dropped",
        purges.len() as u64,
    );

    let oldest = age_s(purges.iter().map(|(_, since)| *since).min(), now);
    all.add_gauge(
        "purge_oldest_seconds",
        "How long the first of them has waited",
        oldest,
    );
    Ok(())
}

/// Adds how far the company's systems and its mirror lag behind the feed, and the webhooks'
/// attempts.
async fn add_system_metrics(all: &mut Metrics, api: &Api, now: Timestamp) -> Reply<()> {
    let mut systems = api.output(ListSystems).await?;
    systems.retain(|view| view.system.name != MIRROR);
    let behind = systems.iter().map(|view| view.behind).max().unwrap_or(0);
    all.add_gauge(
        "systems_due",
        "People whom the slowest system has not confirmed",
        behind,
    );
    let oldest = age_s(systems.iter().filter_map(|view| view.oldest).min(), now);
    all.add_gauge(
        "systems_lag_seconds",
        "The age of the oldest change that a system has not confirmed",
        oldest,
    );

    if let Some(mirror) = mirror::last_status(api).await? {
        let is_up = mirror.fault.is_none() && mirror.state != MirrorState::NeedsUrl;
        all.add_gauge(
            "mirror_up",
            "0 if its database does not work, or if it waits for a review",
            is_up.into(),
        );
        all.add_gauge(
            "mirror_due",
            "People whom the mirror has not written",
            mirror.due,
        );
        all.add_gauge(
            "mirror_lag_seconds",
            "The age of the oldest change that it lacks",
            mirror.lag_s,
        );
    }

    all.add_counters(
        "webhook_attempts",
        "Attempts to deliver a webhook",
        "outcome",
        &api.state::<AttemptStats>().counts(),
    );
    Ok(())
}

async fn add_rights_metrics(all: &mut Metrics, api: &Api, now: Timestamp) -> Reply<()> {
    let rights = api.step(list_open_rights).await?;
    let mut open = Vec::new();
    for right in Right::iter() {
        let requests = rights.iter().filter(|(requested, _)| *requested == right);
        open.push((right.as_str(), requests.count() as u64));
    }
    all.add_gauges(
        "rights_open",
        "Requests that wait for an answer",
        "right",
        &open,
    );

    let overdue = rights.iter().filter(|(_, due)| *due < now).count();
    all.add_gauge(
        "rights_overdue",
        "Requests whose deadline has passed",
        overdue as u64,
    );
    Ok(())
}

/// Adds which health checks fail, and the age of the last backup.
async fn add_check_metrics(all: &mut Metrics, api: &Api, now: Timestamp) -> Reply<()> {
    let results = checks::run_checks(api).await?;
    let failing = checks::CHECK_NAMES.map(|name| {
        let is_failing = results.iter().any(|check| check.name == name && !check.ok);
        (name, u64::from(is_failing))
    });
    all.add_gauges(
        "check_failing",
        "1 if this check of doctor and Today fails",
        "check",
        &failing,
    );

    let backup_time = results
        .iter()
        .filter(|check| check.name == "backup")
        .flat_map(|check| &check.facts)
        .find(|(name, _)| *name == "at");
    if let Some((_, Fact::Time(at))) = backup_time {
        all.add_gauge(
            "backup_age_seconds",
            "The age of the last backup",
            age_s(Some(*at), now),
        );
    }
    Ok(())
}
