//! Routes under `/v1/intents` and `/v1/offers`, by which a company sees wishes and makes offers.

use axum::Json;
use serde_json::Value;

use super::{
    following,
    intents::{self, Wanted},
    json::{IntentFilter, IntentJson, IntentsJson, OwnOfferJson, QuoteRequest, SellingJson},
    own::{self, Reader},
};
use crate::api::{Api, Body, Items, Paged, Parameters, PathPart, Reply, Routes, internal, routes};

pub fn routes() -> Routes {
    routes!(
        "offers",
        [
            list_intents,
            show_intent,
            make_quote,
            list_own_offers,
            publish_offer,
            show_own_offer,
            withdraw_offer,
            selling
        ]
    )
}

/// The open wishes of customers and markets, oldest first. The first page asks the markets, for at most five seconds.
#[utoipa::path(get, path = "/v1/intents", responses((status = 200, body = IntentsJson)),
    params(IntentFilter, Paged, ("newest" = Option<bool>, Query, description = "Lists the newest first"),
        ("offline" = Option<bool>, Query, description = "Asks no market, and lists what was read before")))]
async fn list_intents(api: Api, parameters: Parameters) -> Reply<IntentsJson> {
    intents::only_companies(&api)?;
    let mut wanted = Wanted::read(&parameters)?;
    wanted.is_newest_first = parameters.flag("newest")?;
    if !parameters.flag("offline")? && wanted.begins_with_markets() {
        following::ask(&api).await?;
    }
    Ok(Json(intents::list(&api, &wanted).await?))
}

/// One open wish.
#[utoipa::path(get, path = "/v1/intents/{id}", responses((status = 200, body = IntentJson)))]
async fn show_intent(api: Api, PathPart(id): PathPart) -> Reply<IntentJson> {
    let open = intents::named(&api, &id).await?;
    Ok(Json(intents::described(&api, vec![open]).await?.pop().ok_or_else(|| internal("describing a wish"))?))
}

/// Answers a wish with a quote, of which a company may make three. It waits for markets for at most five seconds.
#[utoipa::path(post, path = "/v1/intents/{id}/offers", request_body = QuoteRequest,
    responses((status = 200, body = OwnOfferJson)))]
async fn make_quote(api: Api, PathPart(id): PathPart, Body(request): Body<QuoteRequest>) -> Reply<OwnOfferJson> {
    Ok(Json(own::quote(&api, &id, request, Reader::Owner).await?))
}

/// Our standing offers and quotes, newest first. One that has ended stays for a week, or a year if it was chosen.
#[utoipa::path(get, path = "/v1/offers", responses((status = 200, body = Items<OwnOfferJson>)), params(Paged))]
async fn list_own_offers(api: Api, parameters: Parameters) -> Reply<Items<OwnOfferJson>> {
    Ok(Json(own::list(&api, parameters.page()?, Reader::Owner).await?))
}

/// Publishes a standing offer, which replaces the one with the same name. The body is the offer's file.
#[utoipa::path(post, path = "/v1/offers", request_body = Object, responses((status = 200, body = OwnOfferJson)))]
async fn publish_offer(api: Api, Body(file): Body<Value>) -> Reply<OwnOfferJson> {
    Ok(Json(own::publish(&api, &file, Reader::Owner).await?))
}

/// One offer or quote.
#[utoipa::path(get, path = "/v1/offers/{id}", responses((status = 200, body = OwnOfferJson)))]
async fn show_own_offer(api: Api, PathPart(id): PathPart) -> Reply<OwnOfferJson> {
    Ok(Json(own::show(&api, &id, Reader::Owner).await?))
}

/// Withdraws an offer or a quote. Those who chose it stay customers.
#[utoipa::path(post, path = "/v1/offers/{id}/withdraw", responses((status = 200, body = OwnOfferJson)))]
async fn withdraw_offer(api: Api, PathPart(id): PathPart) -> Reply<OwnOfferJson> {
    Ok(Json(own::withdraw(&api, id, Reader::Owner).await?))
}

/// The standing offers, whom they can reach, and how many wishes are open. No market is asked.
#[utoipa::path(get, path = "/v1/selling", responses((status = 200, body = SellingJson)))]
async fn selling(api: Api) -> Reply<SellingJson> {
    Ok(Json(own::selling(&api).await?))
}
