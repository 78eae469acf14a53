//! Sends a wish to markets, to a connected company, or as a letter. Each way begins with its
//! preview.

use std::time::Duration;

use allod_api::{
    MarketUseJson, SendWish, TellRequest, WishChannel, WishJson, WishPreviewJson, WishSentJson,
    deliveries_json, needs_letter,
};
use allod_app::{
    computed,
    markets::own_markets::WAIT_MAX,
    server::{Api, Reply, bad_parameter},
};
use allod_core::failure::NodeRefusal;
use allod_formats::{json::scalar_to_json, time_text::format_sortable};
use allod_messages::Lang;
use allod_protocol::{
    exchanges::wishes::{
        DraftNeed, PublishWish, SendWish as SendWishTask, ShowWish, TermsFor, WishView,
    },
    model::{
        answer::MonthlyAnswers,
        limits::WISH_ANSWERS_MAX,
        market::{ComputedAnswer, MarketUrl},
        purpose::Purpose,
        refusal::Refusal,
    },
    record::answers::FixAnswers,
    sharing::clauses::sets::BUILT_IN,
    step::command::WithAnswers,
    wire::post::Need,
};
use tokio::time::Instant;

use super::{
    letter, market_sync,
    market_sync::{Schedule, Work, is_refusal},
    views,
};
use crate::{companies::lookup, excerpt, non_empty};

/// What would be sent, as the engine takes it and as the user sees it.
pub struct WishPreview {
    wish: WishView,
    need: Need,
    answers: MonthlyAnswers,
    /// The petname of the company, if the wish goes to it through Allod.
    peer: Option<String>,
    pub json: WishPreviewJson,
}

/// The named answers, with the values that would leave. None is fixed yet.
async fn tells(api: &Api, paths: &[String]) -> Reply<MonthlyAnswers> {
    let mut selectors = Vec::new();
    for path in paths {
        match ComputedAnswer::parse(path) {
            None => {
                return Err(Refusal::NoSuchAnswer {
                    path: excerpt(path),
                }
                .into());
            }
            Some(answer) if answer.is_sensitive() => {
                return Err(Refusal::BadTells {
                    most: WISH_ANSWERS_MAX as u64,
                }
                .into());
            }
            Some(answer) => selectors.push(answer.selector()),
        }
    }
    computed::answers_to_lend(api, &selectors).await
}

/// Runs all local checks. Nothing is sent or stored.
pub async fn preview(api: &Api, id: String, request: &TellRequest) -> Reply<WishPreview> {
    let wish = api.output(ShowWish(id)).await?;
    let answers = tells(api, &request.tell).await?;
    let says = request.say.clone().unwrap_or_default();
    let draft = |peer| DraftNeed {
        wish: wish.id.long(),
        peer,
        tells: answers.values.clone(),
        says: says.clone(),
    };
    let company = match &request.who {
        Some(name) => Some(lookup::one(api, name).await?.who),
        None => None,
    };
    let mut peer = company.as_ref().and_then(|company| company.peer.clone());

    let drafted = match api.output(draft(peer.clone())).await {
        Err(failure) if needs_letter(failure.id) => {
            peer = None;
            api.output(draft(None)).await
        }
        drafted => drafted,
    };
    let need = drafted.map_err(|failure| match failure.id {
        "text-too-long" => views::misuse(failure.id, failure),
        _ => failure,
    })?;

    let mut json = WishPreviewJson {
        via: WishChannel::Market.into(),
        category: need.category.as_str().to_owned(),
        area: need.area.to_string(),
        last_day: format_sortable(need.until().before(Duration::from_secs(1)))
            .chars()
            .take(10)
            .collect(),
        tells: need
            .tells
            .iter()
            .map(|(answer, value)| (answer.as_str().to_owned(), scalar_to_json(value)))
            .collect(),
        says: non_empty(&need.says),
        ..WishPreviewJson::default()
    };

    if let Some(company) = company {
        let purpose = Purpose::parse("CustomerCare").expect("it is in the list of purposes");
        let set = api
            .output(TermsFor {
                named: wish.terms.clone(),
                purpose,
            })
            .await?;

        // The built-in terms describe what Allod does, and mean nothing to a company without it.
        if peer.is_some() || set.name != BUILT_IN {
            json.clauses = set.clauses.iter().map(Into::into).collect();
        }

        json.published_at = wish
            .markets
            .iter()
            .map(|(market, _)| market.to_string())
            .collect();
        json.to = Some(peer.clone().unwrap_or_else(|| company.company.clone()));
        json.via = if peer.is_some() {
            WishChannel::Allod
        } else {
            WishChannel::Letter
        }
        .into();
        if peer.is_none() {
            let lang = Lang::from_locale(request.lang.as_deref().unwrap_or_default());
            json.letter = Some(letter::write(api, company, &json, lang).await?);
        }
    } else {
        json.markets = markets_for(api, &wish).await?;
    }

    json.digest = views::digest(&json);
    Ok(WishPreview {
        wish,
        need,
        answers,
        peer,
        json,
    })
}

/// The markets that a wish would go to. One that is out already names its markets in its bytes, and
/// keeps them.
async fn markets_for(api: &Api, wish: &WishView) -> Reply<Vec<MarketUseJson>> {
    if !wish.markets.is_empty() {
        return Ok(wish
            .markets
            .iter()
            .map(|(market, _)| MarketUseJson::new(market, None))
            .collect());
    }

    let markets = Vec::from_iter(
        views::markets(api)
            .await?
            .into_iter()
            .map(|(usage, _)| usage),
    );
    match markets
        .iter()
        .find(|one| one.problem.is_none())
        .or(markets.first())
    {
        None => Err(Refusal::NoMarketToUse {}.into()),
        Some(MarketUseJson {
            market,
            peer: Some(peer),
            ..
        }) => Err(NodeRefusal::MarketOfPeer {
            market: market.clone(),
            peer: peer.clone(),
        }
        .into()),
        Some(_) => Ok(markets),
    }
}

/// The preview, if it is the one that the user saw.
async fn as_seen(api: &Api, id: String, request: &TellRequest) -> Reply<WishPreview> {
    let previewed = preview(api, id, request).await?;
    views::check_digest(request.digest.as_deref(), &previewed.json.digest)?;
    Ok(previewed)
}

/// Posts a wish at once. If no market answers it stays queued, and if all refuse it stays
/// unpublished.
pub async fn publish(api: &Api, id: String, request: &TellRequest) -> Reply<WishJson> {
    if request.who.is_some() {
        return Err(bad_parameter(
            "who",
            "goes with sending, not with publishing",
        ));
    }
    let WishPreview {
        wish,
        need: Need { tells, says, .. },
        answers,
        json,
        ..
    } = as_seen(api, id, request).await?;
    let usable = json.markets.iter().filter(|one| one.problem.is_none());
    let markets = usable
        .filter_map(|one| MarketUrl::parse(&one.market))
        .collect();
    api.run(WithAnswers(
        answers,
        PublishWish {
            wish: wish.id.long(),
            tells,
            says,
            markets,
        },
    ))
    .await?;

    let end = Instant::now() + WAIT_MAX;
    market_sync::run_now(api, wish.id, end).await?;
    let wish = api.output(ShowWish(wish.id.long())).await?;
    let schedule = api.state::<Schedule>();
    let refusal = |(market, has): &(MarketUrl, bool)| {
        let error = schedule
            .error(wish.id, market, Work::Post)
            .filter(|error| !has && is_refusal(error))?;
        Some(NodeRefusal::WishRefused {
            market: market.to_string(),
            problem: market_sync::problem(&error).to_owned(),
        })
    };
    let refusals: Option<Vec<_>> = wish.markets.iter().map(refusal).collect();
    if let Some(first) = refusals.into_iter().flatten().next() {
        market_sync::unpublish(api, wish.id, end).await?;
        return Err(first.into());
    }
    views::wish(api, wish).await
}

/// Asks one company in the user's name. A letter is only written, and they send it themselves.
pub async fn send_wish(api: Api, SendWish { id, body: request }: SendWish) -> Reply<WishSentJson> {
    if request.who.is_none() {
        return Err(bad_parameter("who", "is missing"));
    }

    let WishPreview {
        wish,
        need: Need { tells, says, .. },
        answers,
        peer,
        json,
    } = as_seen(&api, id, &request).await?;
    let peers = match peer {
        Some(peer) => {
            api.run(WithAnswers(
                answers,
                SendWishTask {
                    wish: wish.id.long(),
                    peer,
                    tells,
                    says,
                },
            ))
            .await?
            .1
        }
        None => api.run(FixAnswers(answers)).await?.1,
    };

    Ok(WishSentJson {
        via: json.via,
        files: Vec::new(),
        told: deliveries_json(peers),
        letter: json.letter,
    })
}
