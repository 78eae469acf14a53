//! Reads and confirms the feeds of all shards as one.
//!
//! After `restarted`, a reader deletes everybody who was not listed again by the first empty page.
//! So if one shard restarts, all do, and no page is empty until each has been read to its end.
//! While a shard that has not relisted all its people is down, the others' changes are still
//! returned, and 503 replaces the empty page.

use std::time::Duration;

use allod_api::{ChangedPersonJson, FeedConfirmedJson, FeedJson, GatewayDone, GatewayReadFeed};
use allod_core::{failure::Failure, system::wait_for_flag};
use allod_protocol::{
    back_office::feed::positions::{Position, Positions},
    model::refusal::Refusal,
};
use axum::{Json, response::IntoResponse};
use futures::{StreamExt, stream::FuturesUnordered};
use tokio::time::{Instant, sleep, sleep_until};

use super::call::{ErrorResponse, ShardAnswers, ShardCall, ShardResult, gather};
use crate::feed_query::{FeedQuery, WAIT_MAX_S};

/// While a call waits, the pause before it tries a shard again or looks for a new one.
const POLL_PAUSE: Duration = Duration::from_secs(1);

/// Answers `GET /v1/feed`.
pub(super) async fn read_merged(call: &ShardCall) -> ShardResult {
    let FeedQuery { after, limit, wait } = FeedQuery::parse(call.parse_operation()?)?;
    let mut positions = after.unwrap_or_default();
    let deadline = Instant::now() + wait;
    loop {
        let (page, relisting_refusal) = next_page(call, &mut positions, limit).await?;
        let may_wait = page.items.is_empty() && !page.restarted && Instant::now() < deadline;
        let reads_again = may_wait
            && tokio::select! {
                biased;
                () = wait_for_flag(call.api.stopping()) => false,
                () = sleep_until(deadline) => true,
                outcome = wait_for_changes(call, &positions) => outcome.map(|()| true)?,
            };

        if !reads_again {
            return match relisting_refusal {
                Some(refusal) if page.items.is_empty() => Err(refusal),
                _ => Ok(Json(page).into_response()),
            };
        }
    }
}

/// Reads a page and advances the positions. If a shard that is relisting its people gave no answer,
/// its refusal is returned too.
async fn next_page(
    call: &ShardCall,
    positions: &mut Positions,
    limit: usize,
) -> ShardResult<(FeedJson, Option<ErrorResponse>)> {
    let shards = list_shards_for(call, positions).await?;
    let limit_per_shard = (limit / shards.len()).max(1);
    positions.add_missing_shards(&shards);

    // A cursor that names a shard which does not exist is from before the database was restored.
    let mut continued = None;
    if positions.is_within(&shards) {
        let pages = read_shards(call, positions, limit_per_shard).await?;
        if pages.answers.iter().all(|(_, page)| !page.restarted) {
            continued = Some(pages);
        }
    }

    let restarted = continued.is_none();
    let ShardAnswers {
        answers,
        missing,
        refusals,
    } = match continued {
        Some(pages) => pages,
        None => {
            *positions = Positions::restart(&shards);
            read_shards(call, positions, limit_per_shard).await?
        }
    };
    let items = merge_pages(answers, positions, limit, limit_per_shard)?;

    let relisting_refusal = missing
        .iter()
        .zip(refusals)
        .find(|(shard, _)| is_relisting(positions, **shard))
        .map(|(_, refusal)| refusal);
    let page = FeedJson {
        items,
        cursor: positions.to_string(),
        restarted,
        missing,
    };
    Ok((page, relisting_refusal))
}

/// Reads at most `limit` people from each shard, without waiting for changes.
async fn read_shards(
    call: &ShardCall,
    positions: &Positions,
    limit: usize,
) -> ShardResult<ShardAnswers<FeedJson>> {
    let mut calls = Vec::new();
    for position in &positions.0 {
        calls.push((position.shard, feed_call(call, position, limit, 0)));
    }
    gather(calls).await
}

/// Joins the shards' pages as far as they fit within `limit`, and advances the positions of those
/// that do.
fn merge_pages(
    pages: Vec<(u8, FeedJson)>,
    positions: &mut Positions,
    limit: usize,
    limit_per_shard: usize,
) -> ShardResult<Vec<ChangedPersonJson>> {
    let Positions(positions) = positions;
    let mut items = Vec::new();
    let mut served = Vec::new();
    for (shard, page) in pages {
        let Some(position) = positions.iter_mut().find(|known| known.shard == shard) else {
            continue;
        };
        if items.len() + page.items.len() > limit {
            continue;
        }

        position.after = Some(page.cursor.parse()?);
        position.is_relisting &= page.items.len() == limit_per_shard;
        if !page.items.is_empty() {
            served.push(shard);
        }
        items.extend(page.items);
    }

    // A shard that had a turn goes last, so that none starves if there are more shards than items
    // on a page.
    positions.sort_by_key(|position| served.contains(&position.shard));
    Ok(items)
}

fn is_relisting(positions: &Positions, shard: u8) -> bool {
    positions
        .0
        .iter()
        .any(|position| position.shard == shard && position.is_relisting)
}

/// Lists all shards, and refreshes the list if the cursor names an unknown one. Another gateway may
/// have written the cursor, and have seen a new shard first.
async fn list_shards_for(call: &ShardCall, positions: &Positions) -> Result<Vec<u8>, Failure> {
    if !positions.is_within(&call.shards.numbers()?) {
        call.shards.refresh_members().await?;
    }
    call.shards.numbers()
}

/// The call that reads one shard's feed from its position.
fn feed_call(call: &ShardCall, position: &Position, limit: usize, wait_s: u64) -> ShardCall {
    let after = position.after.map(|cursor| cursor.to_string());
    let request = GatewayReadFeed::new().after(after).limit(limit);
    call.with_request(request.wait(wait_s))
}

/// Returns when a shard has changes, or one was added. It fails if the key has ended meanwhile,
/// which this node's own handler would not check again before the next page.
async fn wait_for_changes(call: &ShardCall, positions: &Positions) -> ShardResult<()> {
    let mut polls = FuturesUnordered::new();
    for position in &positions.0 {
        polls.push(wait_for_shard_changes(call, position));
    }

    while call.shards.members().len() <= positions.0.len() {
        tokio::select! {
            Some(outcome) = polls.next() => return outcome,
            () = sleep(POLL_PAUSE) => {}
        }
    }
    Ok(())
}

/// Returns when one shard has changes. It retries while the shard is down.
async fn wait_for_shard_changes(call: &ShardCall, position: &Position) -> ShardResult<()> {
    let poll = feed_call(call, position, 1, WAIT_MAX_S);
    loop {
        match poll.fetch_json::<FeedJson>(position.shard).await {
            Ok(page) if page.restarted || !page.items.is_empty() => return Ok(()),
            Err(refused) if refused.response.status().is_client_error() => return Err(refused),
            _ => {}
        }
        sleep(POLL_PAUSE).await;
    }
}

/// Answers `POST /v1/feed/done`. A shard that is down misses the confirmation, and gets it with any
/// later cursor.
pub(super) async fn confirm_merged(call: &ShardCall) -> ShardResult {
    let GatewayDone { cursor } = call.parse_operation()?;
    let positions: Positions = cursor.parse()?;
    if !positions.is_within(&list_shards_for(call, &positions).await?) {
        return Err(Refusal::OldCursor {}.into());
    }

    let mut calls = Vec::new();
    for position in &positions.0 {
        if let Some(after) = position.after {
            let confirmation = GatewayDone::new(after.to_string());
            calls.push((position.shard, call.with_request(confirmation)));
        }
    }

    let ShardAnswers {
        mut answers,
        missing,
        ..
    } = gather(calls).await?;
    let (_, FeedConfirmedJson { system, .. }) = answers.pop().ok_or(Refusal::BadCursor {})?;
    Ok(Json(FeedConfirmedJson { system, missing }).into_response())
}
