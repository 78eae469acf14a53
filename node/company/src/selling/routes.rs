//! Routes under `/v1/intents` and `/v1/offers`, by which a company sees wishes and makes offers.

use allod_api::{
    IntentJson, IntentsJson, Items, ListIntents, ListOwnOffers, MakeQuote, OwnOfferJson,
    PublishOffer, SellingJson, ShowIntent, ShowOwnOffer, ShowSelling, WithdrawOffer,
};
use allod_app::server::{Api, Reply, Routes, internal_failure, parse_page};

use super::{wishes, wishes::WishFilter};
use crate::selling::{board_sync, offers, offers::Audience};

/// The routes of this module.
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

async fn list_intents(api: Api, request: ListIntents) -> Reply<IntentsJson> {
    wishes::require_company(&api)?;
    let is_offline = request.offline;
    let filter = WishFilter::parse(request)?;
    if !is_offline && filter.begins_with_relays() {
        board_sync::sync_now(&api).await?;
    }
    wishes::list(&api, &filter).await
}

async fn show_intent(api: Api, ShowIntent { id }: ShowIntent) -> Reply<IntentJson> {
    let wish = wishes::resolve(&api, &id).await?;
    wishes::describe_wishes(&api, vec![wish])
        .await?
        .pop()
        .ok_or_else(|| internal_failure("describing a wish"))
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
    offers::show(&api, &id, Audience::Owner).await
}

async fn withdraw_offer(api: Api, WithdrawOffer { id }: WithdrawOffer) -> Reply<OwnOfferJson> {
    offers::withdraw(&api, id, Audience::Owner).await
}

async fn selling(api: Api, _: ShowSelling) -> Reply<SellingJson> {
    offers::overview(&api).await
}
