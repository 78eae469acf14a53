//! The node's own records in memory, and the routes under `/v1/kinds`, which list them by kind.

use allod_api::{Items, KindJson, ListKinds, ListOfKind, SortedRecordJson};
use allod_core::index::Index;

use crate::server::{Api, Reply, Routes, internal};

/// The most results in one answer.
pub(crate) const FOUND_MAX: usize = 1_000;

/// It is `None` while the node is locked.
type SharedIndex = tokio::sync::Mutex<Option<Index>>;

pub(crate) fn routes() -> Routes {
    routes!("records", [kinds, of_kind])
}

/// Updates the index and runs `work` on it, on a thread that may block. If the update fails, the
/// index is rebuilt next time.
pub async fn with_index<T: Send + 'static>(
    api: &Api,
    work: impl FnOnce(&mut Index) -> T + Send + 'static,
) -> Reply<T> {
    // This runs in its own task, so that the index is not lost when a caller disconnects.
    let done = api.to_its_end(|api| async move {
        let shared = api.kept::<SharedIndex>();
        let host = &api.host;
        let mut held = shared.lock().await;
        let mut index = Index::refreshed(
            held.take(),
            &*host.system,
            &host.event_buffer.changes,
            &host.name,
        )
        .await?;
        let worked = host.system.blocking(move || Ok((work(&mut index), index)));
        let (output, index) = worked.await.map_err(|_| internal("index"))?;
        *held = Some(index);
        Ok(output)
    });
    done.await
}

/// Reads the index without updating it. Returns `None` if it is in use, or if there is none.
pub fn peek<T>(api: &Api, read: impl FnOnce(&Index) -> T) -> Option<T> {
    api.kept::<SharedIndex>()
        .try_lock()
        .ok()?
        .as_ref()
        .map(read)
}

/// Wipes the index.
pub async fn wipe(api: &Api) {
    *api.kept::<SharedIndex>().lock().await = None;
}

async fn kinds(api: Api, _: ListKinds) -> Reply<Items<KindJson>> {
    let kinds = with_index(&api, |index| index.kinds()).await?;
    Ok(kinds
        .into_iter()
        .map(|(kind, records)| KindJson { kind, records })
        .collect())
}

async fn of_kind(api: Api, request: ListOfKind) -> Reply<Items<SortedRecordJson>> {
    let skip = request.skip.unwrap_or(0);
    let limit = request.limit.unwrap_or(50).min(FOUND_MAX);
    let [skip, limit] = [skip, limit].map(|number| u32::try_from(number).unwrap_or(u32::MAX));
    let records = with_index(&api, move |index| index.records(&request.kind, skip, limit)).await?;
    Ok(records
        .into_iter()
        .map(|(record, fields)| SortedRecordJson { record, fields })
        .collect())
}
