//! Makes one answer about wishes and offers from those of all shards, on the control socket and at
//! the gateway.
//!
//! Each shard has every standing offer, with its own followers and choosers. A wish and its quotes
//! are on one shard: the customer's, or for a board's wish the one that works at markets. Only this
//! node's own shard can refuse a listing. Any other that gives no part is noted as missing.

use std::{collections::BTreeMap, time::Duration};

use allod_api::{
    GatewayListIntents, IntentsJson, ListIntents, ListOwnOffers, OfferDelivery, OwnOfferJson,
    Request, SellingSubject, ShowOwnOffer,
};
use allod_app::{server::parse_page, shards::MergedCursor};
use allod_core::{failure::NodeRefusal, system::wait_for_flag};
use allod_protocol::model::refusal::Refusal;
use axum::{
    Json,
    http::StatusCode,
    response::{IntoResponse, Response},
};
use futures::future::join_all;
use serde::{Serialize, de::DeserializeOwned};
use serde_json::Value;
use tokio::time::{Instant, sleep};

use super::{
    call::{Call, Outcome, Refused, read, within},
    offers,
};
use crate::feed_query::WAIT_MAX_S;

/// How long one shard may take. It waits for markets for much less.
const PATIENCE: Duration = Duration::from_secs(30);
/// The largest answer that is read, many times a page of offers with all who chose them.
const READ_MAX_BYTES: usize = 256 * 1024 * 1024;
/// The statuses of a shard that gave no answer, at the gateway and on the control socket.
const AWAY: [StatusCode; 2] = [StatusCode::SERVICE_UNAVAILABLE, StatusCode::GATEWAY_TIMEOUT];
/// How often a listing that waits asks the shards again.
const WAITING_PAUSE: Duration = Duration::from_secs(1);
/// How often, and with which pause, a change of a standing offer looks whether the markets have it.
const POSTING_LOOKS: usize = 10;
const POSTING_PAUSE: Duration = Duration::from_millis(300);

pub(super) async fn answer(call: &Call, subject: SellingSubject) -> Outcome {
    let own = call.shards.own();
    let all = &call.shards.numbers()?;
    let others = &Vec::from_iter(all.iter().copied().filter(|shard| *shard != own));
    Ok(match subject {
        SellingSubject::Wishes => json(wishes(call, all).await?),
        SellingSubject::Wish => json(at_holder::<Value>(call, others).await?.1),
        SellingSubject::Offers => {
            let limit = parse_page(call.operation::<ListOwnOffers>()?.limit, None)?.limit;
            json(offers::page(
                all_parts(call, others).await?,
                is_whole(call),
                limit,
            ))
        }
        SellingSubject::NewOffer => whole_offer(call, others, (own, ask(call, own).await?)).await,
        SellingSubject::Offer => whole_offer(call, others, at_holder(call, others).await?).await,
        SellingSubject::Overview => json(offers::selling(
            all_parts(call, others).await?,
            is_whole(call),
        )),
    })
}

fn json(answer: impl Serialize) -> Response {
    Json(answer).into_response()
}

fn is_whole(call: &Call) -> bool {
    call.missing.all().is_empty()
}

/// Adds to one shard's view of a standing offer those of the others. After a change it waits a
/// little for its markets.
async fn whole_offer(call: &Call, others: &[u8], (holder, first): (u8, OwnOfferJson)) -> Response {
    if first.intent.is_some() {
        return json(first);
    }

    let mut looks = 1..if call.head.method.is_safe() {
        1
    } else {
        POSTING_LOOKS
    };
    let show = call.with(ShowOwnOffer::new(&first.offer));
    let asked = Vec::from_iter(others.iter().copied().filter(|shard| *shard != holder));
    loop {
        let mut views = parts_of::<OwnOfferJson>(&show, &asked).await;
        let mut places = views.values().flat_map(|view| &view.markets);
        if places.all(|at| at.state == OfferDelivery::Sent || at.problem.is_some())
            || looks.next().is_none()
        {
            views.insert(holder, first);
            return json(offers::merged(views.into_values(), is_whole(call)).pop());
        }
        sleep(POSTING_PAUSE).await;
    }
}

/// Lists the wishes of one shard after those of the other, and waits for one if that is asked.
async fn wishes(call: &Call, all: &[u8]) -> Outcome<IntentsJson> {
    let wait = call.operation::<GatewayListIntents>()?.wait.unwrap_or(0);
    if wait > WAIT_MAX_S {
        // The handler says what is wrong.
        return ask(call, call.shards.own()).await;
    }

    let mut filter: ListIntents = call.operation()?;
    let page = parse_page(filter.limit.take(), filter.after.take())?;
    let until = Instant::now() + Duration::from_secs(wait);
    let mut at = MergedCursor::parse(page.after.as_deref());
    loop {
        let listing = page_of_wishes(call, all, &filter, page.limit, &mut at).await?;
        if !listing.items.is_empty() || listing.next.is_some() || Instant::now() >= until {
            return Ok(listing);
        }
        tokio::select! {
            () = sleep(WAITING_PAUSE) => {}
            () = wait_for_flag(call.api.stopping()) => return Ok(listing),
        }
    }
}

/// Fills one page, and moves the cursor of each shard past what it gave.
async fn page_of_wishes(
    call: &Call,
    shards: &[u8],
    filter: &ListIntents,
    limit: usize,
    at: &mut MergedCursor,
) -> Outcome<IntentsJson> {
    let mut all = IntentsJson::default();
    let mut has_more = false;
    for &shard in shards {
        // A shard for which the page has no room is still asked how many it has.
        let room = limit.saturating_sub(all.items.len());
        let asked = call.with(
            filter
                .to_call()
                .page(room.max(1), at.0.get(&shard).map(String::as_str)),
        );
        let Some(page) = part::<IntentsJson>(&asked, shard).await? else {
            continue;
        };

        all.found += page.found;
        all.cut = all.cut || page.cut;
        all.behind.extend(page.behind);
        if room == 0 {
            has_more |= !page.items.is_empty();
            continue;
        }

        has_more |= page.next.is_some();
        let is_through = filter.newest && page.next.is_none();
        at.0.insert(
            shard,
            if is_through {
                before_all(&page.cursor)
            } else {
                page.cursor
            },
        );
        all.items.extend(page.items);
    }

    Ok(IntentsJson {
        next: has_more.then(|| at.encode()),
        cursor: at.encode(),
        ..all
    })
}

/// The cursor at which a shard's listing from the newest on has nothing left. A cursor is
/// `run.number`.
fn before_all(cursor: &str) -> String {
    format!("{}.0", cursor.split_once('.').unwrap_or_default().0)
}

/// The answer of the first shard that has what the path names. It is unknown only if all of them
/// have said so.
async fn at_holder<T: DeserializeOwned>(call: &Call, others: &[u8]) -> Outcome<(u8, T)> {
    let own = call.shards.own();
    let mut refusal = match ask(call, own).await {
        Err(refused) if is_unknown(&refused) => refused,
        answer => return Ok((own, answer?)),
    };
    for &shard in others {
        match ask(call, shard).await {
            Err(refused) if is_unknown(&refused) => {}
            Err(refused) if AWAY.contains(&refused.response.status()) => refusal = refused,
            answer => return Ok((shard, answer?)),
        }
    }
    Err(refusal)
}

/// The parts of all shards, in their order.
async fn all_parts<T: DeserializeOwned>(call: &Call, others: &[u8]) -> Outcome<Vec<T>> {
    let ours = ask(call, call.shards.own()).await?;
    let mut parts = parts_of(call, others).await;
    parts.insert(call.shards.own(), ours);
    Ok(parts.into_values().collect())
}

/// The parts of some other shards, which are asked all at once.
async fn parts_of<T: DeserializeOwned>(call: &Call, others: &[u8]) -> BTreeMap<u8, T> {
    let parts = join_all(Vec::from_iter(
        others.iter().map(|shard| part(call, *shard)),
    ))
    .await;
    others
        .iter()
        .zip(parts)
        .filter_map(|(shard, part)| Some((*shard, part.ok()??)))
        .collect()
}

/// One shard's part of an answer, if it has one. Only our own shard's refusal ends the request.
async fn part<T: DeserializeOwned>(call: &Call, shard: u8) -> Outcome<Option<T>> {
    match ask(call, shard).await {
        Err(refused) if is_unknown(&refused) => {}
        Err(_) if shard != call.shards.own() => call.missing.add(shard),
        part => return part.map(Some),
    }
    Ok(None)
}

async fn ask<T: DeserializeOwned>(call: &Call, shard: u8) -> Outcome<T> {
    let sent = async {
        if shard == call.shards.own() {
            Ok(call.handle().await)
        } else {
            call.pass_to(shard).await
        }
    };
    read(shard, within(PATIENCE, shard, sent).await??, READ_MAX_BYTES).await
}

/// Whether a shard does not have this wish or offer, and has changed nothing.
fn is_unknown(refused: &Refused) -> bool {
    let no_case = Refusal::NoSuchCase {
        id: String::new(),
        verb: String::new(),
    }
    .id();
    [no_case, NodeRefusal::WishNotOpen { id: String::new() }.id()].contains(&refused.id.as_str())
}
