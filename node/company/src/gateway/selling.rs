//! The gateway's calls by which a pricing program reads wishes and makes offers. They name
//! customers only by their ids.

use allod_api::{
    GatewayListIntents, GatewayListOffers, GatewayMakeQuote, GatewayPublishOffer, GatewayShowOffer,
    GatewayWithdrawOffer, IntentsJson, Items, ListIntents, OwnOfferJson,
};
use allod_app::server::{Api, Reply, parse_page};
use allod_core::failure::Failure;
use allod_protocol::{
    model::relay::{OfferId, WishId},
    sharing::api_keys::UseKey,
};
use tokio::time::Instant;

use super::caller::Caller;
use crate::{
    feed_query::parse_wait,
    gateway_errors::replace_peer,
    selling::{
        offers::{self, Audience},
        wishes::{self, WishFilter, no_such_case},
    },
};

/// Lists the open wishes. If none matches, it waits for as long as the caller asks.
pub async fn list_intents(
    api: Api,
    caller: Caller,
    request: GatewayListIntents,
) -> Reply<IntentsJson> {
    let GatewayListIntents {
        category,
        area,
        from,
        limit,
        after,
        wait,
    } = request;
    let deadline = Instant::now() + parse_wait(wait)?;

    let filter = WishFilter::parse(ListIntents {
        category,
        area,
        from,
        limit,
        after,
        ..ListIntents::new()
    })?;
    let mut listing = wishes::list_or_wait(&api, &filter, deadline).await?;

    // The key may have expired or been removed while the call waited.
    api.run(UseKey(caller.hash)).await?;

    for wish in &mut listing.items {
        wish.peer = wish.who.take().map(|name| name.person);
    }
    Ok(listing)
}

/// Answers the wish that has this whole id with a quote.
pub async fn make_quote(
    api: Api,
    GatewayMakeQuote { id, body: request }: GatewayMakeQuote,
) -> Reply<OwnOfferJson> {
    WishId::parse(&id).ok_or_else(|| no_such_case(&id, "intents"))?;
    offers::make_quote(&api, &id, request, Audience::Program)
        .await
        .map_err(hide_customer_name)
}

/// Lists the company's offers and quotes.
pub async fn list_offers(api: Api, request: GatewayListOffers) -> Reply<Items<OwnOfferJson>> {
    let page = parse_page(request.limit, request.after)?;
    offers::list(&api, page, Audience::Program).await
}

/// Publishes a standing offer.
pub async fn publish_offer(
    api: Api,
    GatewayPublishOffer { body: file }: GatewayPublishOffer,
) -> Reply<OwnOfferJson> {
    offers::publish(&api, &file, Audience::Program).await
}

/// Shows the offer or quote that has this whole id.
pub async fn show_offer(
    api: Api,
    GatewayShowOffer { id }: GatewayShowOffer,
) -> Reply<OwnOfferJson> {
    OfferId::parse(&id).ok_or_else(|| no_such_case(&id, "offers"))?;
    offers::show(&api, &id, Audience::Program).await
}

/// Withdraws the offer or quote that has this whole id.
pub async fn withdraw_offer(
    api: Api,
    GatewayWithdrawOffer { id }: GatewayWithdrawOffer,
) -> Reply<OwnOfferJson> {
    OfferId::parse(&id).ok_or_else(|| no_such_case(&id, "offers"))?;
    offers::withdraw(&api, id, Audience::Program)
        .await
        .map_err(hide_customer_name)
}

/// Removes a customer's name from a failure. These paths hold no customer's id that the server
/// could put in its place.
fn hide_customer_name(mut failure: Failure) -> Failure {
    replace_peer(&mut failure, "this customer");
    failure
}
