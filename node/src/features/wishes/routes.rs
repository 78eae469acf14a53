//! The routes for buying. [`super::json`] lists them.

use allod_core::{
    country,
    failure::{Failure, NodeRefusal},
};
use allod_formats::{
    offer::{self, Amount, Defaults},
    text::registered_domain,
    time_text::now,
};
use allod_protocol::{
    exchanges::wishes::{self, AddOffer, Blocked, DealState, Follow, FollowView, Follows, RemoveOffer, Show},
    model::{
        address::read_domain,
        market::{Area, Category},
        refusal::Refusal,
    },
    step::command,
};
use axum::Json;
use tokio::time::Instant;

use super::{
    choosing, errands,
    gathering::{Contact, gather},
    json::{
        BlockRequest, BlockedJson, ChoiceJson, ChoicePreviewJson, ChoiceRequest, ComparisonJson, FollowRequest,
        FollowedJson, OfferIdJson, TellRequest, TypedOfferRequest, WishJson, WishPreviewJson, WishRequest,
        WishSentJson,
    },
    judging::{Judge, Ranking},
    telling, views,
};
use crate::{
    api::{Api, Body, Items, Parameters, PathPart, Reply, Routes, bad_parameter, internal, read_time, routes, told},
    features::{companies::who, markets::WAIT_MAX, records::sender::sender},
};

pub fn routes() -> Routes {
    routes!(
        "wishes",
        [
            list_wishes,
            add_wish,
            show_wish,
            close_wish,
            cancel_choice,
            preview_wish,
            publish_wish,
            send_wish,
            compare_offers,
            type_offer,
            remove_typed_offer,
            preview_choice,
            choose_offer,
            list_blocked,
            block_domain,
            unblock_domain,
            list_followed,
            follow_offers,
            unfollow_offers
        ]
    )
}

/// The countries of ISO 3166-1, and Kosovo.
const COUNTRIES: &str = "\
    AD AE AF AG AI AL AM AO AQ AR AS AT AU AW AX AZ BA BB BD BE BF BG BH BI BJ BL BM BN BO BQ BR BS BT BV BW BY BZ \
    CA CC CD CF CG CH CI CK CL CM CN CO CR CU CV CW CX CY CZ DE DJ DK DM DO DZ EC EE EG EH ER ES ET FI FJ FK FM FO \
    FR GA GB GD GE GF GG GH GI GL GM GN GP GQ GR GS GT GU GW GY HK HM HN HR HT HU ID IE IL IM IN IO IQ IR IS IT JE \
    JM JO JP KE KG KH KI KM KN KP KR KW KY KZ LA LB LC LI LK LR LS LT LU LV LY MA MC MD ME MF MG MH MK ML MM MN MO \
    MP MQ MR MS MT MU MV MW MX MY MZ NA NC NE NF NG NI NL NO NP NR NU NZ OM PA PE PF PG PH PK PL PM PN PR PS PT PW \
    PY QA RE RO RS RU RW SA SB SC SD SE SG SH SI SJ SK SL SM SN SO SR SS ST SV SX SY SZ TC TD TF TG TH TJ TK TL TM \
    TN TO TR TT TV TW TZ UA UG UM US UY UZ VA VC VE VG VI VN VU WF WS XK YE YT ZA ZM ZW";

fn exists(area: &Area) -> bool {
    COUNTRIES.split(' ').any(|code| area.as_str().starts_with(code))
}

fn category(word: &str) -> Result<Category, NodeRefusal> {
    Category::parse(&word.to_ascii_lowercase()).ok_or(NodeRefusal::BadCategory {})
}

fn amount(text: &str) -> Result<Amount, NodeRefusal> {
    Amount::parse(text).ok_or_else(|| NodeRefusal::BadAmount { text: text.chars().take(64).collect() })
}

/// Our wishes, newest first. One that has ended is kept for 90 days.
#[utoipa::path(get, path = "/v1/wishes", responses((status = 200, body = Items<WishJson>)))]
async fn list_wishes(api: Api) -> Reply<Items<WishJson>> {
    Ok(Json(Items::all(views::wishes(&api, api.run(wishes::List).await?.0).await?)))
}

/// Keeps a new wish at home.
#[utoipa::path(post, path = "/v1/wishes", request_body = WishRequest, responses((status = 200, body = WishJson)))]
async fn add_wish(api: Api, Body(new): Body<WishRequest>) -> Reply<WishJson> {
    let (category, until) = (category(&new.category)?, new.until.as_deref().map(read_time).transpose()?);
    let most = new.max.as_deref().map(amount).transpose()?;
    let most = most.map(|most| wishes::Amount { value: most.decimal(), currency: most.currency });
    let area = match new.area {
        Some(area) => Area::parse(area.trim()),
        None => {
            let written = sender(&api).await?.country;
            Area::parse(country::code(&written).unwrap_or(written.trim()))
        }
    };
    let area = Some(area.filter(exists).ok_or(NodeRefusal::BadArea {})?);
    let (wish, _) = api.run(wishes::Add { text: new.text, category, area, most, until, terms: new.terms }).await?;
    Ok(Json(views::wish(&api, wish).await?))
}

/// One wish.
#[utoipa::path(get, path = "/v1/wishes/{id}", responses((status = 200, body = WishJson)))]
async fn show_wish(api: Api, PathPart(id): PathPart) -> Reply<WishJson> {
    Ok(Json(views::wish(&api, api.run(Show(id)).await?.0).await?))
}

/// Ends a wish everywhere, and cancels a choice that still waits. `markets` are those that may still have it.
#[utoipa::path(post, path = "/v1/wishes/{id}/close", responses((status = 200, body = WishJson)))]
async fn close_wish(api: Api, PathPart(id): PathPart) -> Reply<WishJson> {
    let (wish, _) = api.run(wishes::Close(id)).await?;
    errands::hurry(&api, wish.id, Instant::now() + WAIT_MAX).await?;
    Ok(Json(views::wish(&api, wish).await?))
}

/// Cancels a choice that still waits. The wish stays, with its offers.
#[utoipa::path(post, path = "/v1/wishes/{id}/cancel", responses((status = 200, body = WishJson)))]
async fn cancel_choice(api: Api, PathPart(id): PathPart) -> Reply<WishJson> {
    Ok(Json(views::wish(&api, api.run(wishes::Cancel(id)).await?.0).await?))
}

/// Shows all that would leave with a wish. Nothing leaves.
#[utoipa::path(post, path = "/v1/wishes/{id}/preview", request_body = TellRequest,
    responses((status = 200, body = WishPreviewJson)))]
async fn preview_wish(api: Api, PathPart(id): PathPart, Body(request): Body<TellRequest>) -> Reply<WishPreviewJson> {
    Ok(Json(telling::preview(&api, id, &request).await?.json))
}

/// Posts a wish at our markets, and waits for them for at most five seconds.
#[utoipa::path(post, path = "/v1/wishes/{id}/publish", request_body = TellRequest,
    responses((status = 200, body = WishJson)))]
async fn publish_wish(api: Api, PathPart(id): PathPart, Body(request): Body<TellRequest>) -> Reply<WishJson> {
    let own = api.clone();
    Ok(Json(api.node().to_its_end(|_| async move { telling::publish(&own, id, &request).await }).await?))
}

/// Sends a wish to a connected company, or writes it as a letter.
#[utoipa::path(post, path = "/v1/wishes/{id}/send", request_body = TellRequest,
    responses((status = 200, body = WishSentJson)))]
async fn send_wish(api: Api, PathPart(id): PathPart, Body(request): Body<TellRequest>) -> Reply<WishSentJson> {
    Ok(Json(telling::send(&api, id, &request).await?))
}

/// The offers for a wish, judged at home. It asks our markets first, which learn the category and the country.
#[utoipa::path(get, path = "/v1/wishes/{id}/offers", responses((status = 200, body = ComparisonJson)),
    params(("offline" = Option<bool>, Query, description = "Contacts no market")))]
async fn compare_offers(api: Api, PathPart(id): PathPart, parameters: Parameters) -> Reply<ComparisonJson> {
    let contact = if parameters.flag("offline")? { Contact::Nobody } else { Contact::Markets };
    let (wish, _) = api.run(Show(id)).await?;
    let (gathered, judge) = tokio::try_join!(gather(&api, &wish, contact), Judge::of(&api, &wish))?;
    let mut offers = Vec::from_iter(gathered.offers.into_iter().filter(|one| !one.has_ended()).map(|one| one.view));
    // What she chose stays in sight after its seller has taken it back.
    let chosen = wish.deal.iter().filter(|deal| !matches!(deal.state, DealState::Failed(_))).map(|deal| &deal.offer);
    offers.extend(Vec::from_iter(chosen.filter(|chosen| offers.iter().all(|one| one.id != chosen.id)).cloned()));
    let ranking = tokio::task::spawn_blocking(move || judge.rank(&offers)).await;
    let Ranking { items, currency, usage } = ranking.map_err(|_| internal("comparison"))?;
    let wish = views::wish(&api, api.run(Show(wish.id.long())).await?.0).await?;
    Ok(Json(ComparisonJson { items, wish, currency, usage, markets: gathered.markets, blocked: gathered.blocked }))
}

/// Types an offer in.
#[utoipa::path(post, path = "/v1/wishes/{id}/offers", request_body = TypedOfferRequest,
    responses((status = 200, body = OfferIdJson)))]
async fn type_offer(api: Api, PathPart(id): PathPart, Body(new): Body<TypedOfferRequest>) -> Reply<OfferIdJson> {
    let ((wish, _), from) = (api.run(Show(id)).await?, new.from.trim().to_owned());
    let defaults = Defaults { category: Some(wish.category), ..Defaults::default() };
    let offer = match (new.price, new.file) {
        _ if from.is_empty() => {
            return Err(views::misuse("wishes-from-missing", bad_parameter("from", "is missing")).into());
        }
        (Some(price), None) => offer::from_value(&offer::plain(&from, &amount(&price)?), now(), &defaults)?,
        (None, Some(file)) => offer::read(file.as_bytes(), now(), &defaults)?,
        _ => return Err(bad_parameter("price", "is needed, or else file, but not both").into()),
    };
    let (id, _) = api.run(AddOffer { wish: wish.id.long(), from, offer, is_current: new.current }).await?;
    Ok(Json(OfferIdJson { offer: id.long() }))
}

/// Removes an offer that was typed in.
#[utoipa::path(post, path = "/v1/compared/{offer}/remove", responses((status = 200, body = OfferIdJson)))]
async fn remove_typed_offer(api: Api, PathPart(id): PathPart) -> Reply<OfferIdJson> {
    let ((_, offer), _) = api.run(RemoveOffer(id)).await?;
    Ok(Json(OfferIdJson { offer: offer.long() }))
}

/// Shows all that would leave if an offer were chosen. The seller is not contacted.
#[utoipa::path(post, path = "/v1/compared/{offer}/preview", request_body = ChoiceRequest,
    responses((status = 200, body = ChoicePreviewJson)))]
async fn preview_choice(api: Api, PathPart(id): PathPart, Body(new): Body<ChoiceRequest>) -> Reply<ChoicePreviewJson> {
    Ok(Json(choosing::preview(&api, &id, &new).await?.json))
}

/// Chooses an offer, and waits at most five seconds for the loan.
#[utoipa::path(post, path = "/v1/compared/{offer}/accept", request_body = ChoiceRequest,
    responses((status = 200, body = ChoiceJson)))]
async fn choose_offer(api: Api, PathPart(id): PathPart, Body(new): Body<ChoiceRequest>) -> Reply<ChoiceJson> {
    Ok(Json(choosing::accept(&api, &id, &new).await?))
}

/// The domains whose offers are not shown.
#[utoipa::path(get, path = "/v1/blocked", responses((status = 200, body = Items<BlockedJson>)))]
async fn list_blocked(api: Api) -> Reply<Items<BlockedJson>> {
    let (domains, _) = api.run(Blocked::List).await?;
    Ok(Json(Items::all(domains.into_iter().map(|domain| BlockedJson { domain }).collect())))
}

fn written(name: &str) -> Result<String, Failure> {
    let bad = || views::misuse("wishes-bad-site", Refusal::BadDomain { name: name.chars().take(253).collect() });
    read_domain(name).ok_or_else(bad)
}

/// Hides the offers of a domain, and of every name under it. A choice that waits for it is cancelled.
#[utoipa::path(post, path = "/v1/blocked", request_body = BlockRequest, responses((status = 200, body = BlockedJson)))]
async fn block_domain(api: Api, Body(request): Body<BlockRequest>) -> Reply<BlockedJson> {
    let domain = written(&request.domain)?;
    if registered_domain(&domain).is_none() {
        return Err(views::misuse("wishes-shared-ending", Refusal::BadDomain { name: domain }).into());
    }
    api.run(Blocked::Add(domain.clone())).await?;
    Ok(Json(BlockedJson { domain }))
}

/// Takes a domain off that list.
#[utoipa::path(post, path = "/v1/blocked/remove", request_body = BlockRequest,
    responses((status = 200, body = BlockedJson)))]
async fn unblock_domain(api: Api, Body(request): Body<BlockRequest>) -> Reply<BlockedJson> {
    let domain = written(&request.domain)?;
    if !api.run(Blocked::List).await?.0.contains(&domain) {
        return Err(NodeRefusal::NotBlocked { domain }.into());
    }
    api.run(Blocked::Remove(domain.clone())).await?;
    Ok(Json(BlockedJson { domain }))
}

impl From<FollowView> for FollowedJson {
    fn from(FollowView { peer, categories, offers }: FollowView) -> Self {
        let categories = categories.iter().map(|category| category.as_str().to_owned()).collect();
        Self { peer, categories, offers: offers.len() as u64, told: Vec::new() }
    }
}

/// The companies whose standing offers we asked to see.
#[utoipa::path(get, path = "/v1/followed", responses((status = 200, body = Items<FollowedJson>)))]
async fn list_followed(api: Api) -> Reply<Items<FollowedJson>> {
    Ok(Json(Items::all(api.run(Follows).await?.0)))
}

async fn follow(api: &Api, name: String, categories: Vec<Category>) -> Result<FollowedJson, Failure> {
    let peer = api.run(command::Peer { name: who::peer(api, name).await? }).await?.0.peer;
    let ((), peers) = api.run(Follow { peer: peer.clone(), categories }).await?;
    let now = api.run(Follows).await?.0.into_iter().find(|one| one.peer == peer);
    let now = now.unwrap_or(FollowView { peer, categories: Vec::new(), offers: Vec::new() });
    Ok(FollowedJson { told: told(peers), ..now.into() })
}

/// Asks a connected company for its standing offers. The categories replace those that were asked for before.
#[utoipa::path(post, path = "/v1/peers/{name}/follow", request_body = FollowRequest,
    responses((status = 200, body = FollowedJson)))]
async fn follow_offers(api: Api, PathPart(name): PathPart, Body(new): Body<FollowRequest>) -> Reply<FollowedJson> {
    let named: Vec<Category> = new.categories.iter().map(|word| category(word)).collect::<Result<_, _>>()?;
    Ok(Json(follow(&api, name, if named.is_empty() { Category::ALL.to_vec() } else { named }).await?))
}

/// Stops following a company's offers.
#[utoipa::path(post, path = "/v1/peers/{name}/unfollow", responses((status = 200, body = FollowedJson)))]
async fn unfollow_offers(api: Api, PathPart(name): PathPart) -> Reply<FollowedJson> {
    Ok(Json(follow(&api, name, Vec::new()).await?))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_area_lies_in_a_country_that_exists() {
        let is_real = |text: &str| exists(&Area::parse(text).unwrap());
        assert!(is_real("AD") && is_real("fr-69") && is_real("ZW"));
        assert!(!is_real("ZZ") && !is_real("ZZ-69"));
    }
}
