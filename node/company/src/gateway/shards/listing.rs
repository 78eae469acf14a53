//! Makes one page of a listing from the pages of all shards.
//!
//! A listing's cursor is a place in an order that all shards share, so each of them gets the same call.

use allod_api::{Items, MergedItems};
use allod_app::server::{Parameters, read_time};
use allod_protocol::operations::fulfil::parts;
use axum::{Json, response::IntoResponse};
use serde_json::Value;

use super::call::{Call, Gathered, Outcome, gather, numbers};
use crate::gateway::errors::refusal;

/// The customers of all shards.
pub(super) async fn people(call: &Call) -> Outcome {
    let mut gathered = pages(call).await?;
    let is_search = !Parameters::of(&call.head.uri).map_err(refusal)?.all("customer").is_empty();
    // A program would take an empty answer to mean that nobody has this number.
    if is_search && !gathered.missing.is_empty() && gathered.answers.iter().all(|(_, page)| page.items.is_empty()) {
        return Ok(gathered.missing.swap_remove(0).1);
    }
    merged(call, gathered, |person| person["person"].as_str().map(str::to_owned)).await
}

/// The open requests of all shards.
pub(super) async fn rights(call: &Call) -> Outcome {
    let place = |open: &Value| Some(parts::place(read_time(open["due"].as_str()?).ok()?, open["request"].as_str()?));
    merged(call, pages(call).await?, place).await
}

async fn pages(call: &Call) -> Outcome<Gathered<Items<Value>>> {
    gather(call.all()?.into_iter().map(|shard| (shard, call.clone())).collect()).await
}

async fn merged(call: &Call, gathered: Gathered<Items<Value>>, place: fn(&Value) -> Option<String>) -> Outcome {
    let limit = Parameters::of(&call.head.uri).map_err(refusal)?.page().map_err(refusal)?.limit;
    let has_more = gathered.answers.iter().any(|(_, page)| page.next.is_some());
    let mut items = Vec::from_iter(gathered.answers.into_iter().flat_map(|(_, page)| page.items));
    items.sort_by_cached_key(place);
    let has_more = has_more || items.len() > limit;
    items.truncate(limit);
    let next = items.last().filter(|_| has_more).and_then(place);
    Ok(Json(MergedItems { items, next, missing: numbers(&gathered.missing) }).into_response())
}
