//! Routes under `/v1/intents` and `/v1/offers`, by which a company sees wishes and makes offers.

use allod_api::{
    IntentJson, IntentsJson, Items, ListIntents, ListOwnOffers, MakeQuote, OwnOfferJson,
    PublishOffer, SellingJson, ShowIntent, ShowOwnOffer, ShowSelling, WithdrawOffer,
};
use allod_app::server::{Api, Reply, Routes, internal_failure, parse_page};

use super::{intents, intents::IntentFilter};
use crate::selling::{board_sync, offers, offers::Reader};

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
    intents::only_companies(&api)?;
    let is_offline = request.offline;
    let wanted = IntentFilter::read(request)?;
    if !is_offline && wanted.begins_with_markets() {
        board_sync::ask(&api).await?;
    }
    intents::list(&api, &wanted).await
}

async fn show_intent(api: Api, ShowIntent { id }: ShowIntent) -> Reply<IntentJson> {
    let open = intents::named(&api, &id).await?;
    intents::described(&api, vec![open])
        .await?
        .pop()
        .ok_or_else(|| internal_failure("describing a wish"))
}

async fn make_quote(api: Api, MakeQuote { id, body: request }: MakeQuote) -> Reply<OwnOfferJson> {
    offers::quote(&api, &id, request, Reader::Owner).await
}

async fn list_own_offers(api: Api, request: ListOwnOffers) -> Reply<Items<OwnOfferJson>> {
    offers::list(
        &api,
        parse_page(request.limit, request.after)?,
        Reader::Owner,
    )
    .await
}

async fn publish_offer(api: Api, PublishOffer { body: file }: PublishOffer) -> Reply<OwnOfferJson> {
    offers::publish(&api, &file, Reader::Owner).await
}

async fn show_own_offer(api: Api, ShowOwnOffer { id }: ShowOwnOffer) -> Reply<OwnOfferJson> {
    offers::show(&api, &id, Reader::Owner).await
}

async fn withdraw_offer(api: Api, WithdrawOffer { id }: WithdrawOffer) -> Reply<OwnOfferJson> {
    offers::withdraw(&api, id, Reader::Owner).await
}

async fn selling(api: Api, _: ShowSelling) -> Reply<SellingJson> {
    offers::selling(&api).await
}
