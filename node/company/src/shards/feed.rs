//! Reads and confirms the feeds of all shards as one.
//!
//! A reader that is told `restarted` drops everybody whom it has not met again when a page is
//! empty. So if one shard begins again, all do, and no page is empty until each has been read to
//! its end. While a shard that still owes its people is down, the others' news go on, and 503
//! stands in the place of the empty page.

use std::time::Duration;

use allod_api::{FeedConfirmedJson, FeedJson, GatewayDone, GatewayReadFeed};
use allod_core::{failure::Failure, system::wait_for_flag};
use allod_protocol::{
    model::refusal::Refusal,
    sharing::feed::positions::{Position, Positions},
};
use axum::{Json, response::IntoResponse};
use futures::{StreamExt, stream::FuturesUnordered};
use tokio::time::{Instant, sleep, sleep_until};

use super::call::{Call, Gathered, Outcome, Refused, gather};
use crate::feed_query::{FeedQuery, WAIT_MAX_S};

/// While a call waits, the pause before it tries a shard again or looks for a new one.
const LOOK_PAUSE: Duration = Duration::from_secs(1);

/// Answers `GET /v1/feed`.
pub(super) async fn read(call: &Call) -> Outcome {
    let FeedQuery { after, limit, wait } = FeedQuery::read(call.operation()?)?;
    let mut positions = after.unwrap_or_default();
    let until = Instant::now() + wait;
    loop {
        let (page, owing) = next_page(call, &mut positions, limit).await?;
        let looks_again = page.items.is_empty()
            && !page.restarted
            && Instant::now() < until
            && tokio::select! {
                biased;
                () = wait_for_flag(call.api.stopping()) => false,
                () = sleep_until(until) => true,
                outcome = news(call, &positions) => outcome.map(|()| true)?,
            };

        if !looks_again {
            return match owing {
                Some(refusal) if page.items.is_empty() => Err(refusal),
                _ => Ok(Json(page).into_response()),
            };
        }
    }
}

/// Reads a page and moves the positions. It comes with the refusal of a shard that still owes its
/// people, if one does.
async fn next_page(
    call: &Call,
    positions: &mut Positions,
    limit: usize,
) -> Outcome<(FeedJson, Option<Refused>)> {
    let shards = shards_for(call, positions).await?;
    let share = (limit / shards.len()).max(1);
    let pages = |positions: &Positions| {
        gather::<FeedJson>(
            positions
                .0
                .iter()
                .map(|one| (one.shard, reading(call, one, share, 0)))
                .collect(),
        )
    };
    positions.add_missing_shards(&shards);

    // A cursor that names a shard which does not exist is from before the database went back.
    let read_on = if positions.is_within(&shards) {
        Some(pages(positions).await?)
    } else {
        None
    };
    let read_on = read_on.filter(|pages| pages.answers.iter().all(|(_, page)| !page.restarted));
    let restarted = read_on.is_none();
    let Gathered {
        answers,
        missing,
        refusals,
    } = match read_on {
        Some(pages) => pages,
        None => {
            *positions = Positions::restart(&shards);
            pages(positions).await?
        }
    };
    let mut items = Vec::new();
    let mut served = Vec::new();

    for (shard, page) in answers {
        let position = positions
            .0
            .iter_mut()
            .find(|position| position.shard == shard);
        let Some(position) = position else {
            continue;
        };
        if items.len() + page.items.len() > limit {
            continue;
        }

        position.after = Some(page.cursor.parse()?);
        position.is_relisting &= page.items.len() == share;
        served.extend(page.items.first().map(|_| shard));
        items.extend(page.items);
    }

    // A shard that had a turn goes last, so that none starves if there are more shards than places
    // on a page.
    positions
        .0
        .sort_by_key(|position| served.contains(&position.shard));
    let owes = |shard: u8| {
        positions
            .0
            .iter()
            .any(|position| position.shard == shard && position.is_relisting)
    };
    let owing = missing
        .iter()
        .zip(refusals)
        .find_map(|(shard, refused)| owes(*shard).then_some(refused));

    Ok((
        FeedJson {
            items,
            cursor: positions.to_string(),
            restarted,
            missing,
        },
        owing,
    ))
}

/// All shards. Another gateway may have written the cursor, and have seen a new shard first.
async fn shards_for(call: &Call, positions: &Positions) -> Result<Vec<u8>, Failure> {
    if !positions.is_within(&call.shards.numbers()?) {
        call.shards.members_now().await?;
    }
    call.shards.numbers()
}

/// The call that reads on at one shard.
fn reading(call: &Call, position: &Position, limit: usize, wait_s: u64) -> Call {
    let after = position.after.map(|cursor| cursor.to_string());
    call.with(
        GatewayReadFeed::new()
            .after(after)
            .limit(limit)
            .wait(wait_s),
    )
}

/// Returns when a shard has something to say, or one was added. It fails if the key has ended
/// meanwhile, which this node's own handler would not check again before the next page.
async fn news(call: &Call, positions: &Positions) -> Outcome<()> {
    let mut polls =
        FuturesUnordered::from_iter(positions.0.iter().map(|position| news_at(call, position)));
    while call.shards.members().len() <= positions.0.len() {
        tokio::select! {
            Some(outcome) = polls.next() => return outcome,
            () = sleep(LOOK_PAUSE) => {}
        }
    }
    Ok(())
}

async fn news_at(call: &Call, position: &Position) -> Outcome<()> {
    let poll = reading(call, position, 1, WAIT_MAX_S);
    loop {
        match poll.fetch::<FeedJson>(position.shard).await {
            Ok(page) if page.restarted || !page.items.is_empty() => return Ok(()),
            Err(refused) if refused.response.status().is_client_error() => return Err(refused),
            _ => {}
        }
        sleep(LOOK_PAUSE).await;
    }
}

/// Answers `POST /v1/feed/done`. A shard that is down only goes on waiting, and each later cursor
/// has its part again.
pub(super) async fn done(call: &Call) -> Outcome {
    let GatewayDone { cursor } = call.operation()?;
    let positions: Positions = cursor.parse()?;
    if !positions.is_within(&shards_for(call, &positions).await?) {
        return Err(Refusal::OldCursor {}.into());
    }

    let part = |one: &Position| {
        Some((
            one.shard,
            call.with(GatewayDone::new(one.after?.to_string())),
        ))
    };
    let Gathered {
        mut answers,
        missing,
        ..
    } = gather(positions.0.iter().filter_map(part).collect()).await?;
    let (_, FeedConfirmedJson { system, .. }) = answers.pop().ok_or(Refusal::BadCursor {})?;
    Ok(Json(FeedConfirmedJson { system, missing }).into_response())
}
