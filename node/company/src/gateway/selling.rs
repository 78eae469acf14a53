//! The gateway's calls by which a pricing program reads wishes and makes offers. They name
//! customers only by their ids.

use allod_api::{
    GatewayListIntents, GatewayListOffers, GatewayMakeQuote, GatewayPublishOffer, GatewayShowOffer,
    GatewayWithdrawOffer, IntentsJson, Items, ListIntents, OwnOfferJson,
};
use allod_app::server::{Api, Reply, parse_page};
use allod_core::failure::Failure;
use allod_protocol::{
    model::market::{OfferId, WishId},
    sharing::api_keys::UseKey,
};
use tokio::time::Instant;

use super::caller::Caller;
use crate::{
    feed_query::waiting_time,
    gateway_errors::replace_peer,
    selling::{
        intents::{self, IntentFilter, no_such_case},
        offers::{self, Reader},
    },
};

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
    let until = Instant::now() + waiting_time(wait)?;

    let wanted = IntentFilter::read(ListIntents {
        category,
        area,
        from,
        limit,
        after,
        ..ListIntents::new()
    })?;
    let mut listing = intents::await_list(&api, &wanted, until).await?;

    // The key may have ended while the call waited.
    api.run(UseKey(caller.hash)).await?;
    listing
        .items
        .iter_mut()
        .for_each(|wish| wish.peer = wish.who.take().map(|who| who.person));
    Ok(listing)
}

pub async fn make_quote(
    api: Api,
    GatewayMakeQuote { id, body: request }: GatewayMakeQuote,
) -> Reply<OwnOfferJson> {
    WishId::parse(&id).ok_or_else(|| no_such_case(&id, "intents"))?;
    offers::quote(&api, &id, request, Reader::Program)
        .await
        .map_err(nameless)
}

pub async fn list_offers(api: Api, request: GatewayListOffers) -> Reply<Items<OwnOfferJson>> {
    offers::list(
        &api,
        parse_page(request.limit, request.after)?,
        Reader::Program,
    )
    .await
}

pub async fn publish_offer(
    api: Api,
    GatewayPublishOffer { body: file }: GatewayPublishOffer,
) -> Reply<OwnOfferJson> {
    offers::publish(&api, &file, Reader::Program).await
}

pub async fn show_offer(
    api: Api,
    GatewayShowOffer { id }: GatewayShowOffer,
) -> Reply<OwnOfferJson> {
    OfferId::parse(&id).ok_or_else(|| no_such_case(&id, "offers"))?;
    offers::show(&api, &id, Reader::Program).await
}

pub async fn withdraw_offer(
    api: Api,
    GatewayWithdrawOffer { id }: GatewayWithdrawOffer,
) -> Reply<OwnOfferJson> {
    OfferId::parse(&id).ok_or_else(|| no_such_case(&id, "offers"))?;
    offers::withdraw(&api, id, Reader::Program)
        .await
        .map_err(nameless)
}

/// These paths name no customer, so the server can't put the id in the place of the name.
fn nameless(mut failure: Failure) -> Failure {
    replace_peer(&mut failure, "this customer");
    failure
}
