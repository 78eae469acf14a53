//! Makes one page of a listing from the pages of all shards.
//!
//! A listing's cursor is a place in an order that all shards share, so each of them gets the same
//! call.

use allod_api::{Items, MergedItems};
use allod_app::server::{Parameters, parse_timestamp};
use allod_protocol::operations::fulfil::parts;
use axum::{Json, response::IntoResponse};
use itertools::Itertools;
use serde_json::Value;

use super::call::{Call, Gathered, Outcome, gather};

/// The customers of all shards.
pub(super) async fn people(call: &Call) -> Outcome {
    let mut gathered = pages(call).await?;
    let is_search = !Parameters::from_uri(&call.head.uri)?
        .all("customer")
        .is_empty();
    // A program would take an empty answer to mean that nobody has this number.
    if is_search
        && !gathered.missing.is_empty()
        && gathered
            .answers
            .iter()
            .all(|(_, page)| page.items.is_empty())
    {
        return Err(gathered.refusals.swap_remove(0));
    }

    merged(call, gathered, |person| {
        person["person"].as_str().map(str::to_owned)
    })
}

/// The open requests of all shards.
pub(super) async fn rights(call: &Call) -> Outcome {
    let place = |open: &Value| {
        Some(parts::request_cursor(
            parse_timestamp(open["due"].as_str()?).ok()?,
            open["request"].as_str()?,
        ))
    };
    merged(call, pages(call).await?, place)
}

async fn pages(call: &Call) -> Outcome<Gathered<Items<Value>>> {
    gather(
        call.shards
            .numbers()?
            .into_iter()
            .map(|shard| (shard, call.clone()))
            .collect(),
    )
    .await
}

fn merged(
    call: &Call,
    gathered: Gathered<Items<Value>>,
    place: fn(&Value) -> Option<String>,
) -> Outcome {
    let limit = Parameters::from_uri(&call.head.uri)?.page()?.limit;
    let has_more = gathered.answers.iter().any(|(_, page)| page.next.is_some());
    let mut sorted = gathered
        .answers
        .into_iter()
        .flat_map(|(_, page)| page.items)
        .sorted_by_cached_key(place);
    let items = sorted.by_ref().take(limit).collect_vec();
    let next = if has_more || sorted.next().is_some() {
        items.last().and_then(place)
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
