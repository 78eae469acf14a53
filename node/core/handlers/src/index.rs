//! The node's own records in memory, and the routes under `/v1/kinds`, which list them by kind.

pub mod contacts;
pub mod customer_numbers;

use std::sync::atomic::{AtomicBool, Ordering};

use allod_api::{Items, KindJson, ListKinds, ListOfKind, SortedRecordJson};
use allod_search::Index;

use crate::server::{Api, Reply, Routes, internal_failure};

/// The most results in one answer.
pub(crate) const FOUND_MAX: usize = 1_000;

/// The node's search index. It is `None` until it is first used, and after it was wiped or its
/// update failed.
type SharedIndex = tokio::sync::Mutex<Option<Index>>;

/// Whether the index was used since [`wipe_if_unused`] last ran.
#[derive(Default)]
struct WasUsed(AtomicBool);

/// Held while something is derived from a snapshot of the index, so that a wipe can wait for it.
#[derive(Default)]
pub struct SnapshotLock(pub tokio::sync::Mutex<()>);

pub(crate) fn routes() -> Routes {
    routes!("records", [kinds, of_kind])
}

/// Updates the index and runs `work` on it, on a thread that may block. If the update fails, the
/// index is rebuilt next time.
///
/// It first links the records of customers who have got a number, so that `work` never meets such a
/// customer's record as a stranger's.
pub async fn with_index<T: Send + 'static>(
    api: &Api,
    work: impl FnOnce(&mut Index) -> T + Send + 'static,
) -> Reply<T> {
    // A node that can't write must still be able to search.
    let _ = customer_numbers::link_queued(api).await;

    // This runs in its own task, so that the index is not lost when a caller disconnects.
    api.run_to_completion(|api| refresh_and_run(api, work))
        .await
}

/// Takes the index out of its slot, brings it up to date or builds it, runs `work` on a thread that
/// may block, and puts it back. After a failure the slot stays empty.
async fn refresh_and_run<T: Send + 'static>(
    api: Api,
    work: impl FnOnce(&mut Index) -> T + Send + 'static,
) -> Reply<T> {
    let host = &api.host;
    let shared = api.state::<SharedIndex>();
    let mut slot = shared.lock().await;
    api.state::<WasUsed>().0.store(true, Ordering::Relaxed);
    let changes = &host.event_buffer.changes;
    let mut index = Index::refresh(slot.take(), &*host.system, changes, &host.name).await?;

    let working = host
        .system
        .run_blocking(move || Ok((work(&mut index), index)));
    let (output, index) = working.await.map_err(|_| internal_failure("index"))?;
    *slot = Some(index);
    Ok(output)
}

/// Reads the index without updating it. Returns `None` if it is in use, or if there is none.
pub fn peek<T>(api: &Api, read: impl FnOnce(&Index) -> T) -> Option<T> {
    api.state::<SharedIndex>()
        .try_lock()
        .ok()?
        .as_ref()
        .map(read)
}

/// Drops the index, so that the values that it holds in the clear leave memory. Its next use builds
/// it again.
pub async fn wipe(api: &Api) {
    let lock = api.state::<SnapshotLock>();
    let _guard = lock.0.lock().await;
    *api.state::<SharedIndex>().lock().await = None;
}

/// Drops the index if it is larger than this, and was not used since the last call.
pub async fn wipe_if_unused(api: &Api, size_max_bytes: u64) {
    let was_used = api.state::<WasUsed>().0.swap(false, Ordering::Relaxed);
    if !was_used && peek(api, Index::size_bytes) > Some(size_max_bytes) {
        wipe(api).await;
    }
}

/// Handles `GET /v1/kinds`.
async fn kinds(api: Api, _: ListKinds) -> Reply<Items<KindJson>> {
    let kinds = with_index(&api, |index| index.kind_counts()).await?;
    Ok(kinds
        .into_iter()
        .map(|(kind, records)| KindJson { kind, records })
        .collect())
}

/// Handles `GET /v1/kinds/{kind}`.
async fn of_kind(api: Api, request: ListOfKind) -> Reply<Items<SortedRecordJson>> {
    let skip = request.skip.unwrap_or(0);
    let limit = request.limit.unwrap_or(50).min(FOUND_MAX);
    let skip = u32::try_from(skip).unwrap_or(u32::MAX);
    let limit = u32::try_from(limit).unwrap_or(u32::MAX);

    let records = with_index(&api, move |index| {
        index.list_records(&request.kind, skip, limit)
    })
    .await?;
    Ok(records
        .into_iter()
        .map(|(record, fields)| SortedRecordJson { record, fields })
        .collect())
}
