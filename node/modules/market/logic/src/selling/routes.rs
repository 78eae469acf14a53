//! Routes under `/v1/received-quote-requests` and `/v1/offers`, by which a company sees quote
//! requests and makes offers.

use allod_api::{
    Items, ListOwnOffers, ListReceivedQuoteRequests, MakeQuote, OwnOfferJson, PublishOffer,
    ReceivedQuoteRequestJson, ReceivedQuoteRequestsJson, SellingJson, ShowOwnOffer,
    ShowReceivedQuoteRequest, ShowSelling, WithdrawOffer,
};
use allod_handlers::server::{Api, Reply, Routes, internal_failure, parse_page};

use super::{quote_requests, quote_requests::QuoteRequestFilter};
use crate::selling::{board_sync, offers, offers::Audience};

/// The routes of this module.
pub fn routes() -> Routes {
    routes!(
        "offers",
        [
            list_received_quote_requests,
            show_received_quote_request,
            make_quote,
            list_own_offers,
            publish_offer,
            show_own_offer,
            withdraw_offer,
            selling
        ]
    )
}

async fn list_received_quote_requests(
    api: Api,
    request: ListReceivedQuoteRequests,
) -> Reply<ReceivedQuoteRequestsJson> {
    quote_requests::require_company(&api)?;
    let is_offline = request.offline;
    let filter = QuoteRequestFilter::parse(request)?;
    if !is_offline && filter.begins_with_markets() {
        board_sync::sync_now(&api).await?;
    }
    quote_requests::list(&api, &filter).await
}

async fn show_received_quote_request(
    api: Api,
    ShowReceivedQuoteRequest { id }: ShowReceivedQuoteRequest,
) -> Reply<ReceivedQuoteRequestJson> {
    let quote_request = quote_requests::resolve(&api, &id).await?;
    quote_requests::describe_quote_requests(&api, vec![quote_request])
        .await?
        .pop()
        .ok_or_else(|| internal_failure("describing a quote request"))
}

async fn make_quote(api: Api, MakeQuote { id, body: request }: MakeQuote) -> Reply<OwnOfferJson> {
    offers::make_quote(&api, &id, request, Audience::Owner).await
}

async fn list_own_offers(api: Api, request: ListOwnOffers) -> Reply<Items<OwnOfferJson>> {
    let page = parse_page(request.limit, request.after)?;
    offers::list(&api, page, Audience::Owner).await
}

async fn publish_offer(api: Api, PublishOffer { body: file }: PublishOffer) -> Reply<OwnOfferJson> {
    offers::publish(&api, &file, Audience::Owner).await
}

async fn show_own_offer(api: Api, ShowOwnOffer { id }: ShowOwnOffer) -> Reply<OwnOfferJson> {
    offers::show(&api, id.into(), Audience::Owner).await
}

async fn withdraw_offer(api: Api, WithdrawOffer { id }: WithdrawOffer) -> Reply<OwnOfferJson> {
    offers::withdraw(&api, id, Audience::Owner).await
}

async fn selling(api: Api, _: ShowSelling) -> Reply<SellingJson> {
    offers::overview(&api).await
}
