//! Makes one answer about quote requests and offers from those of all shards, on the control socket
//! and at the gateway.
//!
//! Each shard has every standing offer, with its own followers and choosers. A quote request and
//! its quotes are on one shard: the customer's, or for a request on a board, the one that works at
//! relays. Only this node's own shard can refuse a listing. Any other that gives no part is noted
//! as missing.

use std::{collections::BTreeMap, time::Duration};

use allod_api::{
    GatewayListQuoteRequests, ListOwnOffers, ListReceivedQuoteRequests, OfferDelivery,
    OwnOfferJson, ReceivedQuoteRequestsJson, Request, SellingSubject, ShowOwnOffer,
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
    call::{ErrorResponse, ShardCall, ShardResult, read_json, with_deadline},
    offers::{self, Coverage},
};
use crate::feed_query::WAIT_MAX_S;

/// How long one shard may take. It waits for relays for much less.
const SELLING_TIMEOUT: Duration = Duration::from_secs(30);
/// The largest answer that is read, many times a page of offers with all who chose them.
const READ_MAX_BYTES: usize = 256 * 1024 * 1024;
/// The statuses of a shard that gave no answer, at the gateway and on the control socket.
const UNAVAILABLE_STATUSES: [StatusCode; 2] =
    [StatusCode::SERVICE_UNAVAILABLE, StatusCode::GATEWAY_TIMEOUT];
/// How often a listing that waits asks the shards again.
const WAITING_PAUSE: Duration = Duration::from_secs(1);
/// How many times, and with which pause, a change of a standing offer polls until the relays have
/// it.
const POSTING_POLLS: usize = 10;
const POSTING_PAUSE: Duration = Duration::from_millis(300);

/// Answers a request about quote requests or offers for the whole company.
pub(super) async fn answer(call: &ShardCall, subject: SellingSubject) -> ShardResult {
    let own = call.shards.own_shard();
    let all = call.shards.numbers()?;
    let others: Vec<_> = all.iter().copied().filter(|shard| *shard != own).collect();

    Ok(match subject {
        SellingSubject::QuoteRequests => json_response(list_quote_requests(call, &all).await?),
        SellingSubject::QuoteRequest => {
            let (_, quote_request) = find_owning_shard::<Value>(call, &others).await?;
            json_response(quote_request)
        }
        SellingSubject::Offers => {
            let limit = parse_page(call.parse_operation::<ListOwnOffers>()?.limit, None)?.limit;
            let pages = gather_all_parts(call, &others).await?;
            json_response(offers::merge_pages(pages, coverage(call), limit))
        }
        SellingSubject::NewOffer => {
            let view = ask_shard(call, own).await?;
            merge_offer(call, &others, own, view).await
        }
        SellingSubject::Offer => {
            let (shard, view) = find_owning_shard(call, &others).await?;
            merge_offer(call, &others, shard, view).await
        }
        SellingSubject::Overview => {
            let overviews = gather_all_parts(call, &others).await?;
            json_response(offers::merge_overviews(overviews, coverage(call)))
        }
    })
}

fn json_response(answer: impl Serialize) -> Response {
    Json(answer).into_response()
}

/// Whether all shards have answered this call so far.
fn coverage(call: &ShardCall) -> Coverage {
    if call.missing.all().is_empty() {
        Coverage::AllShards
    } else {
        Coverage::SomeMissing
    }
}

/// Adds the other shards' views of a standing offer to that of `first_shard`. After a change it
/// waits briefly until the relays have the offer.
async fn merge_offer(
    call: &ShardCall,
    others: &[u8],
    first_shard: u8,
    first_view: OwnOfferJson,
) -> Response {
    // A quote is on one shard only.
    if first_view.quote_request.is_some() {
        return json_response(first_view);
    }

    let show = call.with_request(ShowOwnOffer::new(&first_view.offer));
    let remaining: Vec<_> = others
        .iter()
        .copied()
        .filter(|shard| *shard != first_shard)
        .collect();
    let is_change = !call.head.method.is_safe();
    let mut polls_left = if is_change { POSTING_POLLS } else { 1 };
    loop {
        let mut views = gather_parts::<OwnOfferJson>(&show, &remaining).await;
        polls_left -= 1;

        let is_settled = views
            .values()
            .flat_map(|view| &view.relays)
            .all(|relay| relay.state == OfferDelivery::Sent || relay.problem.is_some());
        if is_settled || polls_left == 0 {
            views.insert(first_shard, first_view);
            return json_response(offers::merge_views(views.into_values(), coverage(call)).pop());
        }
        sleep(POSTING_PAUSE).await;
    }
}

/// Lists the quote requests of one shard after those of the other, and waits for one if that is
/// asked.
async fn list_quote_requests(
    call: &ShardCall,
    shards: &[u8],
) -> ShardResult<ReceivedQuoteRequestsJson> {
    let wait = call
        .parse_operation::<GatewayListQuoteRequests>()?
        .wait
        .unwrap_or(0);
    if wait > WAIT_MAX_S {
        // The local handler reports the invalid parameter.
        return ask_shard(call, call.shards.own_shard()).await;
    }

    let mut filter: ListReceivedQuoteRequests = call.parse_operation()?;
    let page = parse_page(filter.limit.take(), filter.after.take())?;
    let deadline = Instant::now() + Duration::from_secs(wait);
    let mut cursor = MergedCursor::parse(page.after.as_deref());
    loop {
        let listing =
            page_of_quote_requests(call, shards, &filter, page.limit, &mut cursor).await?;
        if !listing.items.is_empty() || listing.next.is_some() || Instant::now() >= deadline {
            return Ok(listing);
        }
        tokio::select! {
            () = sleep(WAITING_PAUSE) => {}
            () = wait_for_flag(call.api.stopping()) => return Ok(listing),
        }
    }
}

/// Fills one page, and moves the cursor of each shard past what it gave.
async fn page_of_quote_requests(
    call: &ShardCall,
    shards: &[u8],
    filter: &ListReceivedQuoteRequests,
    limit: usize,
    cursor: &mut MergedCursor,
) -> ShardResult<ReceivedQuoteRequestsJson> {
    let mut all = ReceivedQuoteRequestsJson::default();
    let mut has_more = false;
    for &shard in shards {
        // A shard is asked for its count even if the page is full.
        let capacity = limit.saturating_sub(all.items.len());
        let after = cursor.0.get(&shard).map(String::as_str);
        let request = call.with_request(filter.to_call().page(capacity.max(1), after));
        let Some(page) = fetch_part::<ReceivedQuoteRequestsJson>(&request, shard).await? else {
            continue;
        };

        all.found += page.found;
        all.cut = all.cut || page.cut;
        all.behind.extend(page.behind);
        if capacity == 0 {
            has_more |= !page.items.is_empty();
            continue;
        }

        has_more |= page.next.is_some();
        let is_exhausted = filter.newest && page.next.is_none();
        let position = if is_exhausted {
            exhausted_cursor(&page.cursor)
        } else {
            page.cursor
        };
        cursor.0.insert(shard, position);
        all.items.extend(page.items);
    }

    Ok(ReceivedQuoteRequestsJson {
        next: has_more.then(|| cursor.encode()),
        cursor: cursor.encode(),
        ..all
    })
}

/// The cursor at which a shard's listing from the newest on has nothing left. A cursor has the form
/// `EPOCH.NUMBER`.
fn exhausted_cursor(cursor: &str) -> String {
    let (epoch, _) = cursor.split_once('.').unwrap_or_default();
    format!("{epoch}.0")
}

/// Finds the first shard that has the quote request or offer in the path, and returns it with its
/// answer. That is reported as unknown only if all shards have said so.
async fn find_owning_shard<T: DeserializeOwned>(
    call: &ShardCall,
    others: &[u8],
) -> ShardResult<(u8, T)> {
    let own = call.shards.own_shard();
    let mut refusal = match ask_shard(call, own).await {
        Err(refused) if is_unknown_case(&refused) => refused,
        answer => return Ok((own, answer?)),
    };
    for &shard in others {
        match ask_shard(call, shard).await {
            Err(refused) if is_unknown_case(&refused) => {}
            Err(refused) if UNAVAILABLE_STATUSES.contains(&refused.response.status()) => {
                refusal = refused
            }
            answer => return Ok((shard, answer?)),
        }
    }
    Err(refusal)
}

/// The parts of all shards, in their order.
async fn gather_all_parts<T: DeserializeOwned>(
    call: &ShardCall,
    others: &[u8],
) -> ShardResult<Vec<T>> {
    let own_part = ask_shard(call, call.shards.own_shard()).await?;
    let mut parts = gather_parts(call, others).await;
    parts.insert(call.shards.own_shard(), own_part);
    Ok(parts.into_values().collect())
}

/// The parts of some other shards, which are asked concurrently. A shard that fails is left out,
/// and recorded in `call.missing`.
async fn gather_parts<T: DeserializeOwned>(call: &ShardCall, others: &[u8]) -> BTreeMap<u8, T> {
    let mut fetches = Vec::new();
    for &shard in others {
        fetches.push(fetch_part(call, shard));
    }

    let mut parts = BTreeMap::new();
    for (&shard, outcome) in others.iter().zip(join_all(fetches).await) {
        if let Ok(Some(answer)) = outcome {
            parts.insert(shard, answer);
        }
    }
    parts
}

/// One shard's part of an answer, if it has one. Only our own shard's refusal ends the request.
async fn fetch_part<T: DeserializeOwned>(call: &ShardCall, shard: u8) -> ShardResult<Option<T>> {
    match ask_shard(call, shard).await {
        Ok(answer) => Ok(Some(answer)),
        Err(refused) if is_unknown_case(&refused) => Ok(None),
        Err(refused) if shard == call.shards.own_shard() => Err(refused),
        Err(_) => {
            call.missing.add(shard);
            Ok(None)
        }
    }
}

/// Has one shard answer the call, which may be our own, and parses the JSON.
async fn ask_shard<T: DeserializeOwned>(call: &ShardCall, shard: u8) -> ShardResult<T> {
    let sent = async {
        if shard == call.shards.own_shard() {
            Ok(call.handle_locally().await)
        } else {
            call.forward_to(shard).await
        }
    };
    let response = with_deadline(SELLING_TIMEOUT, shard, sent).await??;
    read_json(shard, response, READ_MAX_BYTES).await
}

/// Whether a shard does not have this quote request or offer, and has changed nothing.
fn is_unknown_case(refused: &ErrorResponse) -> bool {
    let no_case = Refusal::NoSuchCase {
        id: String::new(),
        verb: String::new(),
    };
    let not_open = NodeRefusal::QuoteRequestNotOpen { id: String::new() };
    refused.id == no_case.id() || refused.id == not_open.id()
}
