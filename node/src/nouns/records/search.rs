//! `/v1/search`, `/v1/kinds`: finding own values, and how much there is.

use allod_protocol::{
    command::{Answer, Command, Page},
    path::{FieldName, Path, RecordPath},
};
use axum::{Json, extract::State};
use serde::Serialize;
use tokio::sync::MutexGuard;
use utoipa::ToSchema;
use utoipa_axum::{router::OpenApiRouter, routes};

use crate::{
    api::{
        Api,
        errors::{ErrorJson, unexpected},
        input::{Parameters, PathPart, bad_parameter},
        reply::{Items, Reply},
    },
    failure::{Failure, NodeRefusal},
    index::{Found, Index},
};

/// Records that are read at once while the index is filled.
const PAGE_RECORDS: usize = 500;
/// Fields that a search gives.
const FOUND_MAX: usize = 1_000;

pub fn routes() -> OpenApiRouter<Api> {
    OpenApiRouter::new().routes(routes!(search)).routes(routes!(kinds)).routes(routes!(of_kind))
}

/// A field that was found.
#[derive(Serialize, ToSchema)]
pub struct FoundJson {
    path: String,
    /// What the record is called, where the value does not say it.
    #[serde(skip_serializing_if = "Option::is_none")]
    record: Option<String>,
    value: serde_json::Value,
    r#type: String,
    at: String,
    source: String,
}

impl From<Found> for FoundJson {
    fn from(found: Found) -> Self {
        let Found { path, record, value, value_type, at, source } = found;
        Self { path, record, value, r#type: value_type, at, source }
    }
}

/// A kind, and how many records it has.
#[derive(Serialize, ToSchema)]
pub struct KindJson {
    kind: String,
    records: u64,
}

impl From<(String, u64)> for KindJson {
    fn from((kind, records): (String, u64)) -> Self {
        Self { kind, records }
    }
}

fn failed(error: rusqlite::Error) -> Failure {
    NodeRefusal::Internal { what: format!("the index: {error}") }.into()
}

/// The index as records are now.
pub async fn up_to_date(api: &Api) -> Result<MutexGuard<'_, Option<Index>>, Failure> {
    // In a task of its own, so that the work is not lost when a caller hangs up.
    let own = api.clone();
    api.node().to_its_end(|_| async move { refresh(&own).await }).await?;
    Ok(api.index().lock().await)
}

async fn refresh(api: &Api) -> Result<(), Failure> {
    let mut held = api.index().lock().await;
    if held.is_none() {
        api.take_stale().await;
        *held = Some(filled(api).await?);
    }
    let index = held.as_mut().expect("it was filled");
    for record in api.take_stale().await {
        let path: RecordPath = record.parse().map_err(|_| unexpected("index"))?;
        index.forget(&record).map_err(failed)?;
        let Ok(Answer::Fields(fields)) = api.ask(Command::get(vec![Path::Record(path.clone())], None)).await else {
            // It was removed.
            continue;
        };
        let named = |view: allod_protocol::command::FieldView| {
            let name = FieldName::parse(view.path.rsplit('/').next()?).ok()?;
            Some((name, view))
        };
        let fields = fields.into_iter().filter_map(named).collect();
        index.put(&[allod_protocol::command::ExportedRecord { record: path, fields, about: None }]).map_err(failed)?;
    }
    Ok(())
}

async fn filled(api: &Api) -> Result<Index, Failure> {
    let mut index = Index::new().map_err(failed)?;
    let mut after = None;
    loop {
        let page = Page { limit: PAGE_RECORDS, after };
        let Answer::Exported(listing) = api.ask(Command::Export { kind: None, page }).await? else {
            return Err(unexpected("export"));
        };
        let put = tokio::task::spawn_blocking(move || index.put(&listing.items).map(|()| index));
        index = put.await.map_err(|_| unexpected("index"))?.map_err(failed)?;
        after = listing.next;
        if after.is_none() {
            return Ok(index);
        }
    }
}

/// Fills the index before anybody asks; a locked node has none.
pub async fn prepare(api: Api) {
    let _ = up_to_date(&api).await;
}

/// Own values in which these words stand, best first. Nothing that others lend.
#[utoipa::path(get, path = "/v1/search", tag = "records",
    params(("q" = String, Query), ("kind" = Option<String>, Query), ("limit" = Option<usize>, Query)),
    responses((status = 200, body = Items<FoundJson>), (status = "default", body = ErrorJson)))]
async fn search(State(api): State<Api>, mut parameters: Parameters) -> Reply<Items<FoundJson>> {
    let text = parameters.one("q")?.ok_or_else(|| bad_parameter("q", "is missing"))?;
    let kind = parameters.one("kind")?;
    let limit = parameters.read("limit", "a number")?.unwrap_or(50).min(FOUND_MAX);
    parameters.finish()?;
    let index = up_to_date(&api).await?;
    let found = index.as_ref().map(|index| index.search(&text, kind.as_deref(), limit)).transpose().map_err(failed)?;
    Ok(Json(Items::all(found.unwrap_or_default())))
}

/// Each kind with how many records it has.
#[utoipa::path(get, path = "/v1/kinds", tag = "records",
    responses((status = 200, body = Items<KindJson>), (status = "default", body = ErrorJson)))]
async fn kinds(State(api): State<Api>, parameters: Parameters) -> Reply<Items<KindJson>> {
    parameters.finish()?;
    let index = up_to_date(&api).await?;
    let kinds = index.as_ref().map(Index::kinds).transpose().map_err(failed)?;
    Ok(Json(Items::all(kinds.unwrap_or_default())))
}

/// A record in the list of its kind.
#[derive(Serialize, ToSchema)]
pub struct SortedRecordJson {
    record: String,
    /// `value` and `type` by field name, without files.
    #[schema(value_type = Object)]
    fields: serde_json::Value,
}

/// The records of one kind, newest first and then by name.
#[utoipa::path(get, path = "/v1/kinds/{kind}", tag = "records",
    params(("kind" = String, Path), ("skip" = Option<usize>, Query), ("limit" = Option<usize>, Query)),
    responses((status = 200, body = Items<SortedRecordJson>), (status = "default", body = ErrorJson)))]
async fn of_kind(
    State(api): State<Api>,
    PathPart(kind): PathPart,
    mut parameters: Parameters,
) -> Reply<Items<SortedRecordJson>> {
    let skip: usize = parameters.read("skip", "a number")?.unwrap_or(0);
    let limit = parameters.read("limit", "a number")?.unwrap_or(50).min(FOUND_MAX);
    parameters.finish()?;
    let [skip, limit] = [skip, limit].map(|number| u32::try_from(number).unwrap_or(u32::MAX));
    let index = up_to_date(&api).await?;
    let records = index.as_ref().map(|index| index.records(&kind, skip, limit)).transpose().map_err(failed)?;
    Ok(Json(Items::all(
        records.into_iter().flatten().map(|(record, fields)| SortedRecordJson { record, fields }).collect::<Vec<_>>(),
    )))
}
