//! The gateway's calls by which a pricing program reads wishes and makes offers. They name a customer by her id alone.

use std::time::Duration;

use allod_core::failure::Failure;
use allod_protocol::{
    model::{
        market::{IntentId, OfferId},
        refusal::{Fact, Refusal},
    },
    sharing::api_keys::UseKey,
};
use axum::Json;
use serde_json::Value;
use tokio::time::Instant;

use super::{caller::Caller, feed::wait};
use crate::{
    api::{Api, Body, Items, Paged, Parameters, PathPart, Reply},
    features::offers::{
        intents::{self, Wanted},
        json::{IntentFilter, IntentsJson, OwnOfferJson, QuoteRequest},
        own::{self, Reader},
    },
};

/// The open wishes of customers and markets, in the order in which they came. Markets are read in the background.
#[utoipa::path(get, path = "/v1/intents", responses((status = 200, body = IntentsJson)),
    params(IntentFilter, Paged,
        ("wait" = Option<u64>, Query, maximum = 60, description = "Seconds to wait if no wish fits")))]
pub async fn list_intents(api: Api, caller: Caller, parameters: Parameters) -> Reply<IntentsJson> {
    let until = Instant::now() + Duration::from_secs(wait(&parameters)?);
    let mut listing = intents::await_list(&api, &Wanted::read(&parameters)?, until).await?;
    // The key may have ended while the call waited.
    api.run(UseKey(caller.hash)).await?;
    listing.items.iter_mut().for_each(|wish| wish.peer = wish.who.take().map(|who| who.person));
    Ok(Json(listing))
}

/// Answers a wish with a quote, of which a company may make three. Each call that succeeds makes another.
#[utoipa::path(post, path = "/v1/intents/{id}/offers", request_body = QuoteRequest,
    responses((status = 200, body = OwnOfferJson)))]
pub async fn make_quote(api: Api, PathPart(id): PathPart, Body(request): Body<QuoteRequest>) -> Reply<OwnOfferJson> {
    IntentId::whole(&id).ok_or_else(|| unknown(&id, "intents"))?;
    Ok(Json(own::quote(&api, &id, request, Reader::Program).await.map_err(nameless)?))
}

/// The company's standing offers and quotes, newest first.
#[utoipa::path(get, path = "/v1/offers", responses((status = 200, body = Items<OwnOfferJson>)), params(Paged))]
pub async fn list_offers(api: Api, parameters: Parameters) -> Reply<Items<OwnOfferJson>> {
    Ok(Json(own::list(&api, parameters.page()?, Reader::Program).await?))
}

/// Publishes a standing offer, which replaces the one with the same name. The body is the offer's file.
#[utoipa::path(post, path = "/v1/offers", request_body = Object, responses((status = 200, body = OwnOfferJson)))]
pub async fn publish_offer(api: Api, Body(file): Body<Value>) -> Reply<OwnOfferJson> {
    Ok(Json(own::publish(&api, &file, Reader::Program).await?))
}

/// One offer or quote.
#[utoipa::path(get, path = "/v1/offers/{id}", responses((status = 200, body = OwnOfferJson)))]
pub async fn show_offer(api: Api, PathPart(id): PathPart) -> Reply<OwnOfferJson> {
    OfferId::whole(&id).ok_or_else(|| unknown(&id, "offers"))?;
    Ok(Json(own::show(&api, &id, Reader::Program).await?))
}

/// Withdraws an offer or a quote. Repeating it changes nothing.
#[utoipa::path(delete, path = "/v1/offers/{id}", responses((status = 200, body = OwnOfferJson)))]
pub async fn withdraw_offer(api: Api, PathPart(id): PathPart) -> Reply<OwnOfferJson> {
    OfferId::whole(&id).ok_or_else(|| unknown(&id, "offers"))?;
    Ok(Json(own::withdraw(&api, id, Reader::Program).await.map_err(nameless)?))
}

fn unknown(id: &str, verb: &str) -> Refusal {
    Refusal::NoSuchCase { id: id.chars().take(64).collect(), verb: verb.to_owned() }
}

/// These paths name no customer, so the door can't put her id in the place of her name.
fn nameless(mut failure: Failure) -> Failure {
    let names = failure.facts.iter_mut().filter(|(name, _)| *name == "peer");
    names.for_each(|(_, name)| *name = Fact::Text("this customer".to_owned()));
    failure
}
