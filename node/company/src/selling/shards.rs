//! Makes the routes for wishes and offers answer for all shards of a company, on the control socket and at the gateway.
//!
//! The handlers know only their own shard. Each shard has every standing offer, with its own followers and choosers. A
//! wish and its quotes are on one shard: the customer's, or for a board's wish the one that works at markets. This
//! layer puts a request to the shards and makes one answer of theirs, which names in `missing` those that gave none.

mod call;
mod merge;

use std::time::Duration;

use allod_api::{
    GatewayListIntents, IntentsJson, Items, ListIntents, ListOwnOffers, OfferDelivery, Operation, OwnOfferJson,
    PublishOffer, Request as _, ShowOwnOffer, ShowSelling,
};
use allod_app::{
    server::{Api, page},
    shards::Positions,
};
use allod_core::system::reached;
use axum::{
    Extension, Router,
    extract::{MatchedPath, Request, State},
    middleware::{self, Next},
    response::Response,
};
use tokio::time::{Instant, sleep};

use self::call::{Call, Outcome};
use crate::{selling::offers::Reader, shards::HasShards};

/// How often a listing that waits asks the shards again.
const WAITING_PAUSE: Duration = Duration::from_secs(1);
/// How often, and with which pause, a change of a standing offer looks whether the markets have it.
const POSTING_LOOKS: usize = 10;
const POSTING_PAUSE: Duration = Duration::from_millis(300);

/// Puts the layer around the routes of the control API. Without PostgreSQL it adds nothing.
pub fn around(router: Router<Api>, api: &Api) -> Router<Api> {
    let layer = |State(api), route, request, next| across(api, Reader::Owner, route, request, next);
    if api.shards().is_some() { router.route_layer(middleware::from_fn_with_state(api.clone(), layer)) } else { router }
}

/// The layer for the gateway's routes.
pub async fn at_gateway(Extension(api): Extension<Api>, route: MatchedPath, request: Request, next: Next) -> Response {
    across(api, Reader::Program, route, request, next).await
}

/// Other routes pass through untouched, and so does everything with fewer than two shards.
async fn across(api: Api, reader: Reader, route: MatchedPath, request: Request, next: Next) -> Response {
    let is_selling = matches!(route.as_str().split('/').nth(2), Some("offers" | "intents" | "selling"));
    let Some(shards) = api.shards().filter(|_| is_selling && !call::is_for_one(&request)) else {
        return next.run(request).await;
    };
    if shards.members().len() == 1 {
        return next.run(request).await;
    }
    let is_read = request.method().is_safe();
    let answer = async {
        let call = Call::new(shards, reader, request, next)?;
        match route.as_str() {
            path if path == ListIntents::ROUTE.path => wishes(&api, &call).await,
            path if path == ShowSelling::ROUTE.path => Ok(call.answer(&merge::selling(call.gather().await?))),
            path if path == ListOwnOffers::ROUTE.path && is_read => {
                let limit = page(call.operation::<ListOwnOffers>()?.limit, None)?.limit;
                Ok(call.answer(&merge::page(call.gather::<Items<OwnOfferJson>>().await?, limit)))
            }
            path if path == PublishOffer::ROUTE.path => whole_offer(&call, call.at_own().await?, POSTING_LOOKS).await,
            path if path.starts_with(ShowOwnOffer::ROUTE.path) => {
                whole_offer(&call, call.at_holder().await?, if is_read { 1 } else { POSTING_LOOKS }).await
            }
            _ => Ok(call.answer(&call.at_holder::<serde_json::Value>().await?.1)),
        }
    };
    answer.await.unwrap_or_else(|refused| *refused.0)
}

/// Adds to one shard's view of a standing offer those of the others, and waits a little for its markets.
async fn whole_offer(call: &Call, (holder, first): (u8, OwnOfferJson), looks: usize) -> Outcome<Response> {
    if first.intent.is_some() {
        return Ok(call.answer(&first));
    }
    let (show, mut looks) = (call.reading(ShowOwnOffer::new(&first.offer)), 1..looks);
    loop {
        let mut views = show.gather_from(|shard| shard != holder).await;
        views.insert(holder, first.clone());
        let is_posted =
            |view: &OwnOfferJson| view.markets.iter().all(|at| at.state == OfferDelivery::Sent || at.problem.is_some());
        if views.iter().all(|(shard, view)| *shard == holder || is_posted(view)) || looks.next().is_none() {
            let is_whole = call.missing().is_empty();
            return Ok(call.answer(&merge::offers(views.into_values(), is_whole).pop()));
        }
        sleep(POSTING_PAUSE).await;
    }
}

/// Lists the wishes of one shard after those of the other, and waits for one if that is asked.
async fn wishes(api: &Api, call: &Call) -> Outcome<Response> {
    let wait = call.operation::<GatewayListIntents>()?.wait.unwrap_or(0);
    if wait > 60 {
        return Ok(call.answer(&call.at_own::<IntentsJson>().await?.1));
    }
    let mut filter: ListIntents = call.operation()?;
    let page = page(filter.limit.take(), filter.after.take())?;
    let (until, mut at) = (Instant::now() + Duration::from_secs(wait), Positions::read(page.after.as_deref()));
    loop {
        let listing = page_of_wishes(call, &filter, page.limit, &mut at).await?;
        if !listing.items.is_empty() || listing.next.is_some() || Instant::now() >= until {
            return Ok(call.answer(&listing));
        }
        tokio::select! {
            () = sleep(WAITING_PAUSE) => {}
            () = reached(api.stopping()) => return Ok(call.answer(&listing)),
        }
    }
}

/// Fills one page, and moves the cursor of each shard past what it gave.
async fn page_of_wishes(call: &Call, filter: &ListIntents, limit: usize, at: &mut Positions) -> Outcome<IntentsJson> {
    let (mut all, mut has_more) = (IntentsJson::default(), false);
    for &shard in call.all() {
        // A shard for which the page has no room is still asked how many it has.
        let room = limit.saturating_sub(all.items.len());
        let asked = call.reading(filter.to_call().page(room.max(1), at.0.get(&shard).map(String::as_str)));
        let Some(page) = asked.part::<IntentsJson>(shard).await? else { continue };
        (all.found, all.cut) = (all.found + page.found, all.cut || page.cut);
        all.behind.extend(page.behind);
        if room == 0 {
            has_more |= !page.items.is_empty();
            continue;
        }
        has_more |= page.next.is_some();
        let is_through = filter.newest && page.next.is_none();
        at.0.insert(shard, if is_through { super::intents::before_all(&page.cursor) } else { page.cursor });
        all.items.extend(page.items);
    }
    Ok(IntentsJson { next: has_more.then(|| at.written()), cursor: at.written(), ..all })
}
