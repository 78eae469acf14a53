//! The routes for quote requests, offers and choices, and for blocking and following sellers.

use allod_api::{
    AddQuoteRequest, BlockDomain, BlockedJson, CancelChoice, ChoiceJson, ChoicePreviewJson,
    ChooseOffer, CloseQuoteRequest, CompareOffers, ComparisonJson, FollowOffers, FollowedJson,
    Items, ListBlocked, ListFollowed, ListQuoteRequests, NoteSwitch, OfferIdJson, PreviewChoice,
    PreviewQuoteRequest, PublishQuoteRequest, QuoteRequestJson, QuoteRequestPreviewJson,
    RemoveTypedOffer, ShowQuoteRequest, TypeOffer, UnblockDomain, UnfollowOffers, deliveries_json,
};
use allod_finance::offer::{self, Amount, Defaults};
use allod_handlers::{
    records::sender::load_sender,
    relays::own_relays::WAIT_MAX,
    server::{Api, Reply, Routes, bad_parameter, internal_failure, parse_optional_timestamp},
};
use allod_household::{companies::lookup, excerpt};
use allod_protocol::{
    exchanges::quote_requests::{
        self, AddOffer, BlockedDomains, DealState, Follow, FollowView,
        ListFollowed as ListFollowedTask, RemoveOffer, ShowQuoteRequest as ShowQuoteRequestTask,
    },
    model::{
        address::parse_domain,
        refusal::Refusal,
        relay::{Area, Category},
    },
    step::command,
};
use allod_runtime::{country, failure::NodeRefusal};
use allod_text::{sender_names::registered_domain, time_text::now};
use itertools::Itertools;
use strum::IntoEnumIterator;
use tokio::{task::spawn_blocking, time::Instant};

use super::{
    choosing,
    fetching::{FetchMode, fetch_offers},
    market_sync,
    publishing::{self, send_quote_request},
    ranking::Ranker,
    switches::{self, Switches},
    views,
};

/// The routes for buying.
pub fn routes() -> Routes {
    routes!(
        "quote_requests",
        [
            list_quote_requests,
            add_quote_request,
            show_quote_request,
            close_quote_request,
            cancel_choice,
            note_switch,
            preview_quote_request,
            publish_quote_request,
            send_quote_request,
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
    AD AE AF AG AI AL AM AO AQ AR AS AT AU AW AX AZ BA BB BD BE BF BG BH BI BJ BL BM BN BO BQ BR \
    BS BT BV BW BY BZ CA CC CD CF CG CH CI CK CL CM CN CO CR CU CV CW CX CY CZ DE DJ DK DM DO DZ \
    EC EE EG EH ER ES ET FI FJ FK FM FO FR GA GB GD GE GF GG GH GI GL GM GN GP GQ GR GS GT GU GW \
    GY HK HM HN HR HT HU ID IE IL IM IN IO IQ IR IS IT JE JM JO JP KE KG KH KI KM KN KP KR KW KY \
    KZ LA LB LC LI LK LR LS LT LU LV LY MA MC MD ME MF MG MH MK ML MM MN MO MP MQ MR MS MT MU MV \
    MW MX MY MZ NA NC NE NF NG NI NL NO NP NR NU NZ OM PA PE PF PG PH PK PL PM PN PR PS PT PW PY \
    QA RE RO RS RU RW SA SB SC SD SE SG SH SI SJ SK SL SM SN SO SR SS ST SV SX SY SZ TC TD TF TG \
    TH TJ TK TL TM TN TO TR TT TV TW TZ UA UG UM US UY UZ VA VC VE VG VI VN VU WF WS XK YE YT ZA \
    ZM ZW";

fn is_in_known_country(area: &Area) -> bool {
    COUNTRIES
        .split(' ')
        .any(|code| area.as_str().starts_with(code))
}

fn parse_category(text: &str) -> Result<Category, NodeRefusal> {
    Category::parse(&text.to_ascii_lowercase()).ok_or(NodeRefusal::BadCategory {})
}

fn parse_amount(text: &str) -> Result<Amount, NodeRefusal> {
    Amount::parse(text).ok_or_else(|| NodeRefusal::BadAmount {
        text: excerpt(text),
    })
}

async fn list_quote_requests(api: Api, _: ListQuoteRequests) -> Reply<Items<QuoteRequestJson>> {
    let quote_requests = api.output(quote_requests::ListQuoteRequests).await?;
    Ok(Items::single_page(
        views::describe_quote_requests(&api, quote_requests).await?,
    ))
}

async fn add_quote_request(api: Api, request: AddQuoteRequest) -> Reply<QuoteRequestJson> {
    let category = parse_category(request.category.as_str())?;
    let until = parse_optional_timestamp(&request.until)?;
    let max = request.max.as_deref().map(parse_amount).transpose()?;
    let price_max = max.map(|max| quote_requests::Amount {
        value: max.to_decimal(),
        currency: max.currency,
    });

    // The area defaults to the country in which the user lives.
    let area = match request.area {
        Some(area) => Area::parse(area.trim()),
        None => {
            let own_country = load_sender(&api).await?.country;
            Area::parse(country::find_code(&own_country).unwrap_or(own_country.trim()))
        }
    };
    let area = area
        .filter(is_in_known_country)
        .ok_or(NodeRefusal::BadArea {})?;

    let command = quote_requests::AddQuoteRequest {
        text: request.text,
        category,
        area: Some(area),
        price_max,
        until,
        terms: request.terms,
    };
    let quote_request = api.output(command).await?;
    views::describe_quote_request(&api, quote_request).await
}

async fn show_quote_request(
    api: Api,
    ShowQuoteRequest { id }: ShowQuoteRequest,
) -> Reply<QuoteRequestJson> {
    let quote_request = api.output(ShowQuoteRequestTask(id.into())).await?;
    views::describe_quote_request(&api, quote_request).await
}

async fn close_quote_request(
    api: Api,
    CloseQuoteRequest { id }: CloseQuoteRequest,
) -> Reply<QuoteRequestJson> {
    let quote_request = api
        .output(quote_requests::CloseQuoteRequest(id.into()))
        .await?;
    market_sync::run_quote_request_jobs(&api, quote_request.id, Instant::now() + WAIT_MAX).await?;
    views::describe_quote_request(&api, quote_request).await
}

async fn cancel_choice(api: Api, CancelChoice { id }: CancelChoice) -> Reply<QuoteRequestJson> {
    let quote_request = api.output(quote_requests::CancelChoice(id)).await?;
    views::describe_quote_request(&api, quote_request).await
}

async fn note_switch(api: Api, request: NoteSwitch) -> Reply<QuoteRequestJson> {
    let quote_request = switches::update_switch(&api, request).await?;
    views::describe_quote_request(&api, quote_request).await
}

async fn preview_quote_request(
    api: Api,
    request: PreviewQuoteRequest,
) -> Reply<QuoteRequestPreviewJson> {
    let preview = publishing::preview(&api, request.id, &request.body).await?;
    Ok(preview.json)
}

async fn publish_quote_request(api: Api, request: PublishQuoteRequest) -> Reply<QuoteRequestJson> {
    api.run_to_completion(|api| async move {
        publishing::publish(&api, request.id, &request.body).await
    })
    .await
}

async fn compare_offers(
    api: Api,
    CompareOffers { id, offline }: CompareOffers,
) -> Reply<ComparisonJson> {
    let mode = if offline {
        FetchMode::CachedOnly
    } else {
        FetchMode::ContactRelays
    };
    let quote_request = api.output(ShowQuoteRequestTask(id.into())).await?;
    let (fetched, ranker) = tokio::try_join!(
        fetch_offers(&api, &quote_request, mode),
        Ranker::load(&api, &quote_request)
    )?;

    let mut offers = fetched
        .offers
        .into_iter()
        .filter(|offer| !offer.has_expired())
        .map(|offer| offer.view)
        .collect_vec();

    // The chosen offer stays listed after its seller withdraws it.
    if let Some(deal) = quote_request.deal
        && !matches!(deal.state, DealState::Failed(_))
        && offers.iter().all(|offer| offer.id != deal.offer.id)
    {
        offers.push(deal.offer);
    }

    let ranking = spawn_blocking(move || ranker.rank(&offers))
        .await
        .map_err(|_| internal_failure("comparison"))?;

    // Contacting the relays may have changed the quote request.
    let quote_request = api
        .output(ShowQuoteRequestTask(quote_request.id.into()))
        .await?;
    Ok(ComparisonJson {
        items: ranking.items,
        quote_request: views::describe_quote_request(&api, quote_request).await?,
        currency: ranking.currency,
        usage: ranking.usage,
        typed_kwh: ranking.typed_kwh,
        billed_kwh: ranking.billed_kwh,
        relays: fetched.relays,
        blocked: fetched.blocked_count,
    })
}

/// Adds an offer that the user typed in, either as one price or as an offer file.
async fn type_offer(api: Api, request: TypeOffer) -> Reply<OfferIdJson> {
    let quote_request = api.output(ShowQuoteRequestTask(request.id.into())).await?;
    let from = request.from.trim().to_owned();
    if from.is_empty() {
        let failure = bad_parameter("from", "is missing");
        return Err(views::usage_error("quote-requests-from-missing", failure));
    }

    let defaults = Defaults {
        category: Some(quote_request.category),
        ..Defaults::default()
    };
    let offer = match (request.price, request.file) {
        (Some(price), None) => {
            let file = offer::single_payment_file(&from, &parse_amount(&price)?);
            offer::from_value(&file, now(), &defaults)?
        }
        (None, Some(file)) => offer::read(file.as_bytes(), now(), &defaults)?,
        _ => {
            return Err(bad_parameter(
                "price",
                "is needed, or else file, but not both",
            ));
        }
    };

    let command = AddOffer {
        quote_request: quote_request.id.into(),
        from,
        offer,
        is_current: request.current,
    };
    let id = api.output(command).await?;
    Ok(OfferIdJson {
        offer: id.to_full_string(),
    })
}

async fn remove_typed_offer(api: Api, request: RemoveTypedOffer) -> Reply<OfferIdJson> {
    let (_, id) = api.output(RemoveOffer(request.offer)).await?;
    api.change_row(move |switches: &mut Switches| switches.remove_for_typed_offer(id))
        .await?;
    Ok(OfferIdJson {
        offer: id.to_full_string(),
    })
}

async fn preview_choice(api: Api, request: PreviewChoice) -> Reply<ChoicePreviewJson> {
    let preview = choosing::preview(&api, &request.offer, &request.body).await?;
    Ok(preview.json)
}

async fn choose_offer(api: Api, request: ChooseOffer) -> Reply<ChoiceJson> {
    choosing::choose(&api, &request.offer, &request.body).await
}

async fn list_blocked(api: Api, _: ListBlocked) -> Reply<Items<BlockedJson>> {
    let domains = api.output(BlockedDomains::List).await?;
    Ok(domains
        .into_iter()
        .map(|domain| BlockedJson { domain })
        .collect())
}

fn parse_seller_domain(text: &str) -> Reply<String> {
    parse_domain(text).ok_or_else(|| {
        // The refusal quotes no more than the longest domain name.
        let name = text.chars().take(253).collect();
        views::usage_error("quote-requests-bad-site", Refusal::BadDomain { name })
    })
}

async fn block_domain(api: Api, request: BlockDomain) -> Reply<BlockedJson> {
    let domain = parse_seller_domain(&request.domain)?;

    // Blocking a public suffix would block unrelated sellers.
    if registered_domain(&domain).is_none() {
        let refusal = Refusal::BadDomain { name: domain };
        return Err(views::usage_error("quote-requests-shared-ending", refusal));
    }

    api.run(BlockedDomains::Add(domain.clone())).await?;
    Ok(BlockedJson { domain })
}

async fn unblock_domain(api: Api, request: UnblockDomain) -> Reply<BlockedJson> {
    let domain = parse_seller_domain(&request.domain)?;
    if !api.output(BlockedDomains::List).await?.contains(&domain) {
        return Err(NodeRefusal::NotBlocked { domain }.into());
    }

    api.run(BlockedDomains::Remove(domain.clone())).await?;
    Ok(BlockedJson { domain })
}

async fn list_followed(api: Api, _: ListFollowed) -> Reply<Items<FollowedJson>> {
    Ok(Items::single_page(api.output(ListFollowedTask).await?))
}

/// Sets the categories in which the user follows a company's offers. An empty list stops following.
async fn set_followed_categories(
    api: &Api,
    name: String,
    categories: Vec<Category>,
) -> Reply<FollowedJson> {
    let name = lookup::resolve_petname(api, name).await?;
    let peer = api.output(command::Peer { name: name.into() }).await?.peer;

    let command = Follow {
        peer: peer.clone(),
        categories,
    };
    let ((), deliveries) = api.run(command).await?;

    let followed = api.output(ListFollowedTask).await?;
    let view = followed.into_iter().find(|view| view.peer == peer);
    let view = view.unwrap_or(FollowView {
        peer,
        categories: Vec::new(),
        offers: Vec::new(),
    });
    Ok(FollowedJson {
        deliveries: deliveries_json(deliveries),
        ..view.into()
    })
}

async fn follow_offers(api: Api, request: FollowOffers) -> Reply<FollowedJson> {
    let mut categories: Vec<Category> = request
        .categories
        .iter()
        .map(|text| parse_category(text))
        .try_collect()?;
    if categories.is_empty() {
        categories = Category::iter().collect();
    }

    set_followed_categories(&api, request.name, categories).await
}

async fn unfollow_offers(api: Api, UnfollowOffers { name }: UnfollowOffers) -> Reply<FollowedJson> {
    set_followed_categories(&api, name, Vec::new()).await
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_area_lies_in_a_country_that_exists() {
        let is_real = |text: &str| is_in_known_country(&Area::parse(text).unwrap());
        assert!(is_real("AD") && is_real("fr-69") && is_real("ZW"));
        assert!(!is_real("ZZ") && !is_real("ZZ-69"));
    }
}
