//! Routes that search values (`/v1/search`) and list records by kind (`/v1/kinds`).

use std::sync::Arc;

use allod_api::{FoundJson, Items, KindJson, ListKinds, ListOfKind, Search, SortedRecordJson, Time, Word};
use allod_core::{
    failure::{Failure, NodeRefusal},
    finance::Books,
    index::{Found, Index},
};
use allod_platform::process;

use super::search_lent::LentSearch;
use crate::server::{
    Api, Reply, Routes,
    input::{read_kind, read_purpose},
    internal, read_time,
};

/// The most results in one answer.
const FOUND_MAX: usize = 1_000;

pub fn routes() -> Routes {
    routes!("records", [search, kinds, of_kind])
}

fn found_json(Found { path, record, beside, value, value_type, at, source }: Found) -> FoundJson {
    let at = Time(read_time(&at).unwrap_or_default());
    FoundJson { path, record, beside, value, r#type: Word::parse(&value_type), at, source, peer: None }
}

fn failed(error: rusqlite::Error) -> Failure {
    NodeRefusal::Internal { what: format!("the index: {error}") }.into()
}

/// Updates the index and runs `work` on it, on a thread that may block. If the update fails, the index is rebuilt next
/// time.
pub async fn with_index<T: Send + 'static>(
    api: &Api,
    work: impl FnOnce(&mut Index) -> rusqlite::Result<T> + Send + 'static,
) -> Result<T, Failure> {
    let own = api.clone();
    // This runs in its own task, so that the index is not lost when a caller hangs up.
    let done = api.node().to_its_end(|_| async move {
        let mut held = own.index().lock().await;
        let mut index = Index::refreshed(held.take(), own.node()).await?;
        let worked = tokio::task::spawn_blocking(move || (work(&mut index), index));
        let (outcome, index) = worked.await.map_err(|_| internal("index"))?;
        *held = Some(index);
        outcome.map_err(failed)
    });
    done.await
}

/// Whether the index leaves out values of others for lack of room. An index that is in use says no.
pub fn is_index_over_budget(api: &Api) -> bool {
    api.index().try_lock().is_ok_and(|index| index.as_ref().is_some_and(Index::is_over_budget))
}

/// Held while books are made, so that only one set is in the making at a time.
#[derive(Default)]
struct Bookkeeping(tokio::sync::Mutex<()>);

/// The books as of now. Searches and lists go on while they are made.
pub async fn books(api: &Api) -> Result<Arc<Books>, Failure> {
    let own = api.clone();
    let made = api.node().to_its_end(|_| async move {
        let bookkeeping = own.kept::<Bookkeeping>();
        let _turn = bookkeeping.0.lock().await;
        let lazy = with_index(&own, |index| Ok(index.lazy_books())).await?;
        if let Some(books) = lazy.made() {
            return Ok(books);
        }
        let made = tokio::task::spawn_blocking(move || {
            // Making the books is the peak of the node's memory, so what reading has freed is given back first.
            process::give_back_memory();
            lazy.get().inspect(|_| process::give_back_memory())
        });
        made.await.map_err(|_| internal("books"))?.map_err(failed)
    });
    made.await
}

/// Brings the index and the books up to date ahead of their next use. A locked node has neither.
pub async fn prepare(api: Api) {
    let _ = books(&api).await;
}

/// Wipes the index. It waits for books that are being made, since those hold a part of it.
pub async fn forget(api: &Api) {
    let bookkeeping = api.kept::<Bookkeeping>();
    let _turn = bookkeeping.0.lock().await;
    *api.index().lock().await = None;
}

async fn search(api: Api, request: Search) -> Reply<Items<FoundJson>> {
    let text = request.q;
    let kind = request.kind.as_deref().map(read_kind).transpose()?;
    let purpose = request.purpose.as_deref().map(read_purpose).transpose()?;
    let limit = request.limit.unwrap_or(50).min(FOUND_MAX);
    let skip = request.after.unwrap_or(0);
    let end = skip.saturating_add(limit);
    let (items, has_more) = if let Some(peer) = request.from {
        let (found, has_more) = LentSearch { peer, text, kind, purpose, after: None }.read(&api, skip, limit).await?;
        (found.into_iter().map(Into::into).collect(), has_more)
    } else {
        let kind = kind.map(|kind| kind.to_string());
        let found =
            with_index(&api, move |index| Ok(index.search(&text, kind.as_deref(), end.saturating_add(1)))).await?;
        let has_more = found.len() > end;
        (found.into_iter().take(end).skip(skip).map(found_json).collect(), has_more)
    };
    Ok(Items { items, next: has_more.then(|| end.to_string()) })
}

async fn kinds(api: Api, _: ListKinds) -> Reply<Items<KindJson>> {
    let kinds = with_index(&api, |index| Ok(index.kinds())).await?;
    Ok(Items::all(kinds.into_iter().map(|(kind, records)| KindJson { kind, records }).collect()))
}

async fn of_kind(api: Api, request: ListOfKind) -> Reply<Items<SortedRecordJson>> {
    let skip = request.skip.unwrap_or(0);
    let limit = request.limit.unwrap_or(50).min(FOUND_MAX);
    let [skip, limit] = [skip, limit].map(|number| u32::try_from(number).unwrap_or(u32::MAX));
    let records = with_index(&api, move |index| Ok(index.records(&request.kind, skip, limit))).await?;
    Ok(Items::all(records.into_iter().map(|(record, fields)| SortedRecordJson { record, fields }).collect()))
}
