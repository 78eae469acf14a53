//! The routes for buying.

use allod_api::{
    AddWish, BlockDomain, BlockedJson, CancelChoice, ChoiceJson, ChoicePreviewJson, ChooseOffer,
    CloseWish, CompareOffers, ComparisonJson, FollowOffers, FollowedJson, Items, ListBlocked,
    ListFollowed, ListWishes, NoteSwitch, OfferIdJson, PreviewChoice, PreviewWish, PublishWish,
    RemoveTypedOffer, ShowWish, TypeOffer, UnblockDomain, UnfollowOffers, WishJson,
    WishPreviewJson, deliveries_json,
};
use allod_app::{
    markets::own_markets::WAIT_MAX,
    records::sender::load_sender,
    server::{Api, Reply, Routes, bad_parameter, internal_failure, parse_optional_timestamp},
};
use allod_core::{country, failure::NodeRefusal};
use allod_formats::{
    offer,
    offer::{Amount, Defaults},
    text::registered_domain,
    time_text::now,
};
use allod_protocol::{
    exchanges::{
        wishes,
        wishes::{
            AddOffer, BlockedDomains, DealState, Follow, FollowView,
            ListFollowed as ListFollowedTask, RemoveOffer, ShowWish as ShowWishTask,
        },
    },
    model::{
        address::parse_domain,
        market::{Area, Category},
        refusal::Refusal,
    },
    step::command,
};
use itertools::Itertools;
use strum::IntoEnumIterator;
use tokio::time::Instant;

use super::{
    choosing,
    fetching::{Contact, fetch_offers},
    market_sync, publishing,
    publishing::send_wish,
    ranking::{Ranker, Ranking},
    switches::{self, Switches},
    views,
};
use crate::{companies::lookup, excerpt};

pub fn routes() -> Routes {
    routes!(
        "wishes",
        [
            list_wishes,
            add_wish,
            show_wish,
            close_wish,
            cancel_choice,
            note_switch,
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
    COUNTRIES
        .split(' ')
        .any(|code| area.as_str().starts_with(code))
}

fn category(word: &str) -> Result<Category, NodeRefusal> {
    Category::parse(&word.to_ascii_lowercase()).ok_or(NodeRefusal::BadCategory {})
}

fn amount(text: &str) -> Result<Amount, NodeRefusal> {
    Amount::parse(text).ok_or_else(|| NodeRefusal::BadAmount {
        text: excerpt(text),
    })
}

async fn list_wishes(api: Api, _: ListWishes) -> Reply<Items<WishJson>> {
    Ok(Items::single_page(
        views::wishes(&api, api.output(wishes::ListWishes).await?).await?,
    ))
}

async fn add_wish(api: Api, new: AddWish) -> Reply<WishJson> {
    let category = category(new.category.as_str())?;
    let until = parse_optional_timestamp(&new.until)?;
    let most = new.max.as_deref().map(amount).transpose()?;
    let most = most.map(|most| wishes::Amount {
        value: most.to_decimal(),
        currency: most.currency,
    });
    let area = match new.area {
        Some(area) => Area::parse(area.trim()),
        None => {
            let written = load_sender(&api).await?.country;
            Area::parse(country::find_code(&written).unwrap_or(written.trim()))
        }
    };
    let area = Some(area.filter(exists).ok_or(NodeRefusal::BadArea {})?);

    let wish = api
        .output(wishes::AddWish {
            text: new.text,
            category,
            area,
            price_max: most,
            until,
            terms: new.terms,
        })
        .await?;
    views::wish(&api, wish).await
}

async fn show_wish(api: Api, ShowWish { id }: ShowWish) -> Reply<WishJson> {
    views::wish(&api, api.output(ShowWishTask(id)).await?).await
}

async fn close_wish(api: Api, CloseWish { id }: CloseWish) -> Reply<WishJson> {
    let wish = api.output(wishes::CloseWish(id)).await?;
    market_sync::run_now(&api, wish.id, Instant::now() + WAIT_MAX).await?;
    views::wish(&api, wish).await
}

async fn cancel_choice(api: Api, CancelChoice { id }: CancelChoice) -> Reply<WishJson> {
    views::wish(&api, api.output(wishes::CancelChoice(id)).await?).await
}

async fn note_switch(api: Api, request: NoteSwitch) -> Reply<WishJson> {
    views::wish(&api, switches::note(&api, request).await?).await
}

async fn preview_wish(api: Api, request: PreviewWish) -> Reply<WishPreviewJson> {
    Ok(publishing::preview(&api, request.id, &request.body)
        .await?
        .json)
}

async fn publish_wish(api: Api, request: PublishWish) -> Reply<WishJson> {
    api.run_to_completion(|api| async move {
        publishing::publish(&api, request.id, &request.body).await
    })
    .await
}

async fn compare_offers(
    api: Api,
    CompareOffers { id, offline }: CompareOffers,
) -> Reply<ComparisonJson> {
    let contact = if offline {
        Contact::Nobody
    } else {
        Contact::Markets
    };
    let wish = api.output(ShowWishTask(id)).await?;
    let (fetched, ranker) =
        tokio::try_join!(fetch_offers(&api, &wish, contact), Ranker::of(&api, &wish))?;
    let mut offers = Vec::from_iter(
        fetched
            .offers
            .into_iter()
            .filter(|one| !one.has_ended())
            .map(|one| one.view),
    );

    // The chosen offer stays listed after its seller withdraws it.
    if let Some(deal) = wish.deal
        && !matches!(deal.state, DealState::Failed(_))
        && offers.iter().all(|one| one.id != deal.offer.id)
    {
        offers.push(deal.offer);
    }

    let ranking = tokio::task::spawn_blocking(move || ranker.rank(&offers)).await;
    let Ranking {
        items,
        currency,
        usage,
        typed_kwh,
    } = ranking.map_err(|_| internal_failure("comparison"))?;
    let wish = views::wish(&api, api.output(ShowWishTask(wish.id.long())).await?).await?;
    Ok(ComparisonJson {
        items,
        wish,
        currency,
        usage,
        typed_kwh,
        markets: fetched.markets,
        blocked: fetched.blocked,
    })
}

async fn type_offer(api: Api, new: TypeOffer) -> Reply<OfferIdJson> {
    let wish = api.output(ShowWishTask(new.id)).await?;
    let from = new.from.trim().to_owned();
    let defaults = Defaults {
        category: Some(wish.category),
        ..Defaults::default()
    };
    let offer = match (new.price, new.file) {
        _ if from.is_empty() => {
            return Err(views::misuse(
                "wishes-from-missing",
                bad_parameter("from", "is missing"),
            ));
        }
        (Some(price), None) => offer::from_value(
            &offer::single_payment_file(&from, &amount(&price)?),
            now(),
            &defaults,
        )?,
        (None, Some(file)) => offer::read(file.as_bytes(), now(), &defaults)?,
        _ => {
            return Err(bad_parameter(
                "price",
                "is needed, or else file, but not both",
            ));
        }
    };

    let id = api
        .output(AddOffer {
            wish: wish.id.long(),
            from,
            offer,
            is_current: new.current,
        })
        .await?;
    Ok(OfferIdJson { offer: id.long() })
}

async fn remove_typed_offer(api: Api, request: RemoveTypedOffer) -> Reply<OfferIdJson> {
    let (_, offer) = api.output(RemoveOffer(request.offer)).await?;
    api.change_row(move |all: &mut Switches| all.forget_choice_of(offer))
        .await?;
    Ok(OfferIdJson {
        offer: offer.long(),
    })
}

async fn preview_choice(api: Api, request: PreviewChoice) -> Reply<ChoicePreviewJson> {
    Ok(choosing::preview(&api, &request.offer, &request.body)
        .await?
        .json)
}

async fn choose_offer(api: Api, request: ChooseOffer) -> Reply<ChoiceJson> {
    choosing::accept(&api, &request.offer, &request.body).await
}

async fn list_blocked(api: Api, _: ListBlocked) -> Reply<Items<BlockedJson>> {
    let domains = api.output(BlockedDomains::List).await?;
    Ok(domains
        .into_iter()
        .map(|domain| BlockedJson { domain })
        .collect())
}

fn written(name: &str) -> Reply<String> {
    let bad = || {
        views::misuse(
            "wishes-bad-site",
            Refusal::BadDomain {
                name: name.chars().take(253).collect(),
            },
        )
    };
    parse_domain(name).ok_or_else(bad)
}

async fn block_domain(api: Api, request: BlockDomain) -> Reply<BlockedJson> {
    let domain = written(&request.domain)?;
    if registered_domain(&domain).is_none() {
        return Err(views::misuse(
            "wishes-shared-ending",
            Refusal::BadDomain { name: domain },
        ));
    }
    api.run(BlockedDomains::Add(domain.clone())).await?;
    Ok(BlockedJson { domain })
}

async fn unblock_domain(api: Api, request: UnblockDomain) -> Reply<BlockedJson> {
    let domain = written(&request.domain)?;
    if !api.output(BlockedDomains::List).await?.contains(&domain) {
        return Err(NodeRefusal::NotBlocked { domain }.into());
    }
    api.run(BlockedDomains::Remove(domain.clone())).await?;
    Ok(BlockedJson { domain })
}

async fn list_followed(api: Api, _: ListFollowed) -> Reply<Items<FollowedJson>> {
    Ok(Items::single_page(api.output(ListFollowedTask).await?))
}

async fn follow(api: &Api, name: String, categories: Vec<Category>) -> Reply<FollowedJson> {
    let peer = api
        .output(command::Peer {
            name: lookup::peer(api, name).await?,
        })
        .await?
        .peer;
    let ((), peers) = api
        .run(Follow {
            peer: peer.clone(),
            categories,
        })
        .await?;
    let now = api
        .output(ListFollowedTask)
        .await?
        .into_iter()
        .find(|one| one.peer == peer);
    let now = now.unwrap_or(FollowView {
        peer,
        categories: Vec::new(),
        offers: Vec::new(),
    });
    Ok(FollowedJson {
        told: deliveries_json(peers),
        ..now.into()
    })
}

async fn follow_offers(api: Api, new: FollowOffers) -> Reply<FollowedJson> {
    let named: Vec<Category> = new
        .categories
        .iter()
        .map(|word| category(word))
        .try_collect()?;
    follow(
        &api,
        new.name,
        if named.is_empty() {
            Category::iter().collect()
        } else {
            named
        },
    )
    .await
}

async fn unfollow_offers(api: Api, UnfollowOffers { name }: UnfollowOffers) -> Reply<FollowedJson> {
    follow(&api, name, Vec::new()).await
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
