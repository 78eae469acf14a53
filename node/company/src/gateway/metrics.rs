//! The gateway's `/metrics`, which holds counts and never a name.
//!
//! A node on PostgreSQL also tells how it holds its shard. Without the lease it tells only that and
//! its calls, which is when an operator needs them most.

use std::{
    collections::VecDeque,
    sync::atomic::Ordering,
    time::{Duration, Instant},
};

use allod_api::GatewayMetrics;
use allod_app::server::{Api, Reply};
use allod_core::{
    failure::NodeRefusal,
    open_metrics::{CONTENT_TYPE, Metrics},
    system::locked,
};
use allod_daemon::HasNode;
use allod_protocol::{
    exchanges::rights::{Request, Right},
    model::{refusal::Fact, time::Timestamp},
    peer::case::Case,
    sharing::systems::{ListPendingPurges, ListSystems, MIRROR},
    step::{
        command,
        tx::{StepError, Tx},
    },
};
use axum::{
    http::{HeaderMap, HeaderValue, header::AUTHORIZATION},
    response::{IntoResponse, Response},
};
use strum::IntoEnumIterator;
use tokio::sync::Mutex;

use crate::{
    checks,
    gateway::{access_log::Counts, webhook::Attempts},
    mirror,
};

/// Counting reads all that waits. An answer is reused for this many times as long as it took, so
/// that a scraper can take only that small a share of the engine's time.
const REUSED_FOR: u32 = 50;
/// An answer is never older than this, however long it waited for a busy engine.
const AGE_MAX: Duration = Duration::from_secs(30);

/// How long after its last checked call a key still reads a shard's own metrics, if nobody can
/// check it.
const READER_KNOWN_FOR: Duration = Duration::from_secs(3_600);
/// The most keys that are remembered for that.
const READERS_MAX: usize = 16;

/// The hashes of the keys that read the metrics last, the newest first.
#[derive(Default)]
struct Readers(std::sync::Mutex<VecDeque<([u8; 32], Instant)>>);

/// The last answer, and until when it is reused.
#[derive(Default)]
struct CachedMetrics(Mutex<Option<(Instant, String)>>);

/// Lists the right and the deadline of each open request to this company.
fn open_rights(tx: &mut Tx<'_>) -> Result<Vec<(Right, Timestamp)>, StepError> {
    let theirs = Request::load_all_open(tx)?
        .into_iter()
        .filter(|request| !request.is_ours);
    Ok(theirs
        .map(|request| (request.body.right, request.answer_due()))
        .collect())
}

pub async fn metrics(api: Api, headers: HeaderMap, _: GatewayMetrics) -> Reply<Response> {
    let lease = &api.node().lease;
    if lease.is_on_shard() {
        let hash = key_hash(&headers);
        let readers = api.state::<Readers>();
        let mut readers = locked(&readers.0);
        readers.retain(|(known, _)| *known != hash);
        readers.push_front((hash, Instant::now()));
        readers.truncate(READERS_MAX);
    }

    let counts = tokio::select! {
        biased;
        _ = lease.wait_until_lapsed() => None,
        counts = recent_counts(&api) => {
            let counts = counts?;
            lease.confirm().is_ok().then_some(counts)
        }
    };
    let own = of_node(&api);
    Ok(answer(counts.map_or_else(
        || own.encode(),
        |counts| own.encode_before(&counts),
    )))
}

/// The answer to a key that can't be checked now, if it has read the metrics lately.
pub fn for_known_reader(api: &Api, headers: &HeaderMap) -> Option<Response> {
    let hash = key_hash(headers);
    let is_known =
        |(known, at): &([u8; 32], Instant)| *known == hash && at.elapsed() < READER_KNOWN_FOR;
    let is_known = locked(&api.state::<Readers>().0).iter().any(is_known);
    is_known.then(|| answer(of_node(api).encode()))
}

fn key_hash(headers: &HeaderMap) -> [u8; 32] {
    allod_crypto::sha256(&[
        b"allod/metrics-reader",
        headers
            .get(AUTHORIZATION)
            .map_or(&[], HeaderValue::as_bytes),
    ])
}

fn answer(text: String) -> Response {
    (
        [
            ("content-type", CONTENT_TYPE),
            ("cache-control", "no-store"),
        ],
        text,
    )
        .into_response()
}

/// This node's calls, and how it holds its shard if it has one. It reads no row.
fn of_node(api: &Api) -> Metrics {
    let mut all = Metrics::default();
    let lease = &api.node().lease;
    api.state::<Counts>().add_to(&mut all);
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
    let calls = shard.statement_counts();
    all.add_counter(
        "store_commits",
        "Confirmed commits, with the heartbeats",
        calls.commits.load(Ordering::Relaxed),
    );
    all.add_counter(
        "store_reads",
        "Reads that the cache could not answer",
        calls.reads.load(Ordering::Relaxed),
    );
    all.add_counter(
        "store_retries",
        "Statements that were sent again",
        calls.retries.load(Ordering::Relaxed),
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

async fn recent_counts(api: &Api) -> Reply<String> {
    let last = api.state::<CachedMetrics>();
    let mut last = last.0.lock().await;
    let began = Instant::now();
    let (until, text) = match last.take().filter(|(until, _)| began < *until) {
        Some(fresh) => fresh,
        None => {
            let text = count(api).await?.encode();
            (began + (began.elapsed() * REUSED_FOR).min(AGE_MAX), text)
        }
    };
    *last = Some((until, text.clone()));
    Ok(text)
}

async fn count(api: &Api) -> Reply<Metrics> {
    let mut all = Metrics::default();
    let now = api.now();
    let age_s = |since: Option<Timestamp>| since.map_or(0, |since| now.since(since).as_secs());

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

    let purges = api.output(ListPendingPurges).await?;
    all.add_gauge(
        "purges_waiting",
        "People who wait to hear that their copies were dropped",
        purges.len() as u64,
    );
    let oldest = age_s(purges.iter().map(|(_, since)| *since).min());
    all.add_gauge(
        "purge_oldest_seconds",
        "How long the first of them has waited",
        oldest,
    );

    let systems = api.output(ListSystems).await?;
    let others = Vec::from_iter(systems.iter().filter(|view| view.system.name != MIRROR));
    let behind = others.iter().map(|view| view.behind).max().unwrap_or(0);
    all.add_gauge(
        "systems_due",
        "People whom the slowest system has not confirmed",
        behind,
    );
    let oldest = age_s(others.iter().filter_map(|view| view.oldest).min());
    all.add_gauge(
        "systems_lag_seconds",
        "The age of the oldest change that a system has not confirmed",
        oldest,
    );
    if let Some(mirror) = mirror::status(api).await? {
        let is_up = mirror.fault.is_none() && mirror.state != allod_api::MirrorState::Unreviewed;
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
        &api.state::<Attempts>().counts(),
    );

    let rights = api.step(open_rights).await?;
    let open: Vec<_> = Right::iter()
        .map(|right| {
            (
                right.as_str(),
                rights.iter().filter(|(one, _)| *one == right).count() as u64,
            )
        })
        .collect();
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

    let found = checks::examine(api).await?;
    let failing = checks::NAMES.map(|name| {
        (
            name,
            found
                .iter()
                .any(|check| check.name == name && !check.ok)
                .into(),
        )
    });
    all.add_gauges(
        "check_failing",
        "1 if this check of doctor and Today fails",
        "check",
        &failing,
    );
    let of_backup = found.iter().filter(|check| check.name == "backup");
    if let Some((_, Fact::Time(at))) = of_backup
        .flat_map(|check| &check.facts)
        .find(|(name, _)| *name == "at")
    {
        all.add_gauge(
            "backup_age_seconds",
            "The age of the last backup",
            age_s(Some(*at)),
        );
    }
    Ok(all)
}
