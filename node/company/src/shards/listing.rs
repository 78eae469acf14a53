//! Makes one page of a listing from the pages of all shards.
//!
//! A listing's cursor is a position in an order that all shards share, so each of them gets the
//! same call.

use allod_api::{Items, MergedItems};
use allod_app::server::{Parameters, parse_timestamp};
use allod_protocol::operations::fulfil::parts;
use axum::{Json, response::IntoResponse};
use itertools::Itertools;
use serde_json::Value;

use super::call::{ShardAnswers, ShardCall, ShardResult, gather};

/// Lists the customers of all shards.
pub(super) async fn list_people(call: &ShardCall) -> ShardResult {
    let mut gathered = gather_pages(call).await?;
    let is_search = !Parameters::from_uri(&call.head.uri)?
        .all("customer")
        .is_empty();
    let is_empty = gathered
        .answers
        .iter()
        .all(|(_, page)| page.items.is_empty());

    // A program would take an empty answer to mean that nobody has this number.
    if is_search && is_empty && !gathered.missing.is_empty() {
        return Err(gathered.refusals.swap_remove(0));
    }

    merge_pages(call, gathered, |person| {
        person["person"].as_str().map(str::to_owned)
    })
}

/// Lists the open rights requests of all shards.
pub(super) async fn list_rights(call: &ShardCall) -> ShardResult {
    merge_pages(call, gather_pages(call).await?, rights_cursor)
}

/// The cursor of an open rights request in a shard's answer.
fn rights_cursor(request: &Value) -> Option<String> {
    let due = parse_timestamp(request["due"].as_str()?).ok()?;
    Some(parts::request_cursor(due, request["request"].as_str()?))
}

async fn gather_pages(call: &ShardCall) -> ShardResult<ShardAnswers<Items<Value>>> {
    let shards = call.shards.numbers()?;
    let calls = shards.into_iter().map(|shard| (shard, call.clone()));
    gather(calls.collect()).await
}

/// Answers with the first items of all pages, in the order of their cursors.
fn merge_pages(
    call: &ShardCall,
    gathered: ShardAnswers<Items<Value>>,
    cursor_of: fn(&Value) -> Option<String>,
) -> ShardResult {
    let limit = Parameters::from_uri(&call.head.uri)?.page()?.limit;
    let has_more = gathered.answers.iter().any(|(_, page)| page.next.is_some());

    let mut sorted = gathered
        .answers
        .into_iter()
        .flat_map(|(_, page)| page.items)
        .sorted_by_cached_key(cursor_of);
    let items = sorted.by_ref().take(limit).collect_vec();
    let next = if has_more || sorted.next().is_some() {
        items.last().and_then(cursor_of)
    } else {
        None
    };

    Ok(Json(MergedItems {
        items,
        next,
        missing: gathered.missing,
    })
    .into_response())
}
