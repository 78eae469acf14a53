//! Routes that search values (`/v1/search`) and list records by kind (`/v1/kinds`).

use std::sync::Arc;

use allod_core::{
    failure::{Failure, NodeRefusal},
    finance::Books,
    index::{Found, Index},
};
use allod_platform::process;
use allod_protocol::step::command::FieldView;
use axum::Json;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::search_lent::LentSearch;
use crate::api::{
    Api, Items, Parameters, PathPart, Reply, Routes,
    input::{read_kind, read_purpose},
    internal, known_time, routes,
};

/// The most results in one answer.
const FOUND_MAX: usize = 1_000;

pub fn routes() -> Routes {
    routes!("records", [search, kinds, of_kind])
}

/// A field that was found.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct FoundJson {
    pub path: String,
    /// What the record is called, where the value does not say it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub record: Option<String>,
    /// The day and amount of an own record, where it has them.
    #[serde(default)]
    pub beside: serde_json::Value,
    pub value: serde_json::Value,
    pub r#type: String,
    at: String,
    source: String,
    /// Who lends it.
    #[serde(skip_serializing_if = "Option::is_none")]
    peer: Option<String>,
}

impl From<FieldView> for FoundJson {
    fn from(view: FieldView) -> Self {
        let FieldView { path, value, at, source, peer, .. } = view;
        let (r#type, value) = (value.kind_of().as_str().to_owned(), allod_formats::json::to_json(&value));
        Self { path, record: None, beside: serde_json::json!({}), value, r#type, at: known_time(at), source, peer }
    }
}

impl From<Found> for FoundJson {
    fn from(found: Found) -> Self {
        let Found { path, record, beside, value, value_type, at, source } = found;
        Self { path, record, beside, value, r#type: value_type, at, source, peer: None }
    }
}

/// A kind, and how many records it has.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct KindJson {
    pub kind: String,
    pub records: u64,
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

/// Own values in which these words stand, best first. With `from`, what that peer lends; each value then counts as a
/// read.
#[utoipa::path(get, path = "/v1/search", responses((status = 200, body = Items<FoundJson>)),
    params(
        ("q" = String, Query), ("kind" = Option<String>, Query), ("from" = Option<String>, Query),
        ("purpose" = Option<String>, Query), ("limit" = Option<usize>, Query), ("after" = Option<usize>, Query)))]
async fn search(api: Api, parameters: Parameters) -> Reply<Items<FoundJson>> {
    let text = parameters.required("q")?;
    let kind = parameters.one("kind")?.as_deref().map(read_kind).transpose()?;
    let from = parameters.one("from")?;
    let purpose = parameters.one("purpose")?.as_deref().map(read_purpose).transpose()?;
    let limit = parameters.read("limit", "a number")?.unwrap_or(50).min(FOUND_MAX);
    let skip: usize = parameters.read("after", "a cursor")?.unwrap_or(0);
    let end = skip.saturating_add(limit);
    let (items, has_more) = if let Some(peer) = from {
        let (found, has_more) = LentSearch { peer, text, kind, purpose, after: None }.read(&api, skip, limit).await?;
        (found.into_iter().map(Into::into).collect(), has_more)
    } else {
        let kind = kind.map(|kind| kind.to_string());
        let found =
            with_index(&api, move |index| Ok(index.search(&text, kind.as_deref(), end.saturating_add(1)))).await?;
        let has_more = found.len() > end;
        (found.into_iter().take(end).skip(skip).map(Into::into).collect(), has_more)
    };
    Ok(Json(Items { items, next: has_more.then(|| end.to_string()) }))
}

/// Each kind with how many records it has.
#[utoipa::path(get, path = "/v1/kinds", responses((status = 200, body = Items<KindJson>)))]
async fn kinds(api: Api) -> Reply<Items<KindJson>> {
    let kinds = with_index(&api, |index| Ok(index.kinds())).await?;
    Ok(Json(Items::all(kinds.into_iter().map(|(kind, records)| KindJson { kind, records }).collect())))
}

/// A record in the list of its kind.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct SortedRecordJson {
    pub record: String,
    /// `value` and `type` by field name, without files.
    #[schema(value_type = Object)]
    pub fields: serde_json::Value,
}

/// The records of one kind, newest first and then by name.
#[utoipa::path(get, path = "/v1/kinds/{kind}", responses((status = 200, body = Items<SortedRecordJson>)),
    params(("skip" = Option<usize>, Query), ("limit" = Option<usize>, Query)))]
async fn of_kind(api: Api, PathPart(kind): PathPart, parameters: Parameters) -> Reply<Items<SortedRecordJson>> {
    let skip: usize = parameters.read("skip", "a number")?.unwrap_or(0);
    let limit = parameters.read("limit", "a number")?.unwrap_or(50).min(FOUND_MAX);
    let [skip, limit] = [skip, limit].map(|number| u32::try_from(number).unwrap_or(u32::MAX));
    let records = with_index(&api, move |index| Ok(index.records(&kind, skip, limit))).await?;
    Ok(Json(Items::all(records.into_iter().map(|(record, fields)| SortedRecordJson { record, fields }).collect())))
}
