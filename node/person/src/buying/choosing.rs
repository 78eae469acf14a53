//! Chooses an offer. All local checks come first, and only then is the seller's web site asked.

use std::{collections::BTreeSet, time::Duration};

use allod_api::{
    ChoiceJson, ChoicePreviewJson, ChoiceRequest, ChoiceState, FieldJson, MarketUseJson, Time,
    convert_all, to_texts,
};
use allod_app::{
    computed,
    markets::own_markets::WAIT_MAX,
    server::{Api, Reply, input::parse_field_path, internal_failure},
};
use allod_core::{domain_file, failure::NodeRefusal};
use allod_formats::{text::registered_domain, time_text::now};
use allod_protocol::{
    exchanges::wishes::{self, DealState, Origin, Plan, Route, ShowWish, WishState, WishView},
    model::{
        id::join_first_ids,
        market::{ComputedAnswer, MarketUrl, OfferId, WishId},
        path::{FieldPath, Selector},
        refusal::Refusal,
    },
    operations::view,
    peer::{
        domain::{self, DomainClaim, State},
        markets::ManageMarkets,
    },
    step::command::{
        self, ChooseOffer, ChosenOffer, DeliveryObstacle, OnMissingField, WithAnswers,
    },
    wire::post::SignedOffer,
};
use futures::future::try_join_all;
use itertools::Itertools;
use tokio::time::{Instant, sleep};

use super::{
    fetching::{Contact, FoundOffer, fetch_offers},
    market_sync,
    ranking::{Ranker, is_metered},
    switches, views,
};
use crate::excerpt;

/// How often a choice is looked at while its caller waits for the loan.
const LOOK_EVERY: Duration = Duration::from_millis(50);

/// What would be sent, as the engine takes it and as the user sees it.
pub struct ChoicePreview {
    wish: WishView,
    found: FoundOffer,
    choice: ChooseOffer,
    lends: Vec<FieldPath>,
    /// What the seller's web site has to confirm.
    claim: Option<DomainClaim>,
    pub json: ChoicePreviewJson,
}

fn can_choose(wish: &WishView) -> bool {
    !matches!(wish.state, WishState::Chosen | WishState::Closed)
}

/// The offer whose id begins like this, and its wish. Markets are asked only if it is not here, as
/// after a restart.
async fn find(api: &Api, beginning: &str, wish: Option<String>) -> Reply<(WishView, FoundOffer)> {
    let missing = || Refusal::NoSuchOffer {
        id: excerpt(beginning),
    };
    OfferId::parse_prefix(beginning).ok_or_else(missing)?;
    let wishes = match wish {
        Some(id) => vec![api.output(ShowWish(id)).await?],
        None => api.output(wishes::ListWishes).await?,
    };
    let fits = |found: &FoundOffer| found.view.id.long().starts_with(beginning);
    let mut fitting = Vec::new();

    for wish in &wishes {
        let mut offers = fetch_offers(api, wish, Contact::Nobody).await?.offers;
        if let Some(deal) = &wish.deal
            && !can_choose(wish)
        {
            offers.push(FoundOffer {
                view: deal.offer.clone(),
                signed: None,
            });
        }

        fitting.extend(
            offers
                .into_iter()
                .filter(fits)
                .map(|found| (wish.clone(), found)),
        );
    }

    if fitting.is_empty() {
        // Reading a board tells the market its category, so a mistyped id must not reveal all the
        // user's wishes.
        let mut asked = wishes.iter().filter(|wish| can_choose(wish)).collect_vec();
        if asked.len() > 1 {
            asked.retain(|wish| wish.published.is_some());
        }

        let fetched = try_join_all(
            asked
                .iter()
                .map(|wish| fetch_offers(api, wish, Contact::Markets)),
        )
        .await?;
        for (wish, fetched) in asked.into_iter().zip(fetched) {
            fitting.extend(
                fetched
                    .offers
                    .into_iter()
                    .filter(fits)
                    .map(|found| (wish.clone(), found)),
            );
        }
    }

    if fitting.iter().any(|(wish, _)| can_choose(wish)) {
        fitting.retain(|(wish, _)| can_choose(wish));
    }

    let (wish, found) = fitting.first().cloned().ok_or_else(missing)?;
    if fitting
        .iter()
        .any(|(_, other)| other.view.id != found.view.id)
    {
        let fits = join_first_ids(fitting.iter().map(|(_, found)| found.view.id.long()));
        return Err(Refusal::Ambiguous {
            beginning: beginning.to_owned(),
            fits,
        }
        .into());
    }

    if can_choose(&wish) && fitting.len() > 1 {
        return Err(NodeRefusal::OfferFitsSeveral {
            id: found.view.id.long(),
            wish: wish.id.long(),
        }
        .into());
    }
    Ok((wish, found))
}

fn is_delicate(answer: &str) -> bool {
    ComputedAnswer::parse(answer).is_some_and(ComputedAnswer::is_sensitive)
}

/// The choice in the engine's form.
fn to_choose(
    wish: WishId,
    found: &FoundOffer,
    request: &ChoiceRequest,
    shunned: Vec<MarketUrl>,
) -> Reply<ChooseOffer> {
    let board = |signed: &SignedOffer| ChosenOffer::Board(Box::new(signed.clone()));
    let offer = found
        .signed
        .as_deref()
        .map_or(ChosenOffer::Held(found.view.id), board);
    let paths = request
        .only
        .as_ref()
        .map(|only| only.iter().map(|path| parse_field_path(path)).try_collect());
    let mut only: Option<Vec<FieldPath>> = paths.transpose()?;

    if let Some(only) = &mut only {
        // The user names a sensitive criterion to allow it, and the engine takes only what the
        // offer asks for.
        let asks = &found.view.offer.asks;
        let requires = &found.view.offer.requires;
        let is_revealed =
            |path: &str| is_delicate(path) && requires.iter().any(|one| one.answer == path);
        only.retain(|path| asks.contains(path) || !is_revealed(&path.to_string()));
    }

    Ok(ChooseOffer {
        wish,
        offer,
        only,
        terms: request.terms.clone(),
        avoided_markets: shunned,
    })
}

async fn values(api: &Api, lends: &[FieldPath]) -> Reply<Vec<FieldJson>> {
    if lends.is_empty() {
        return Ok(Vec::new());
    }

    let selectors = Vec::from_iter(lends.iter().cloned().map(Selector::Field));
    let preview = view::Preview {
        peer: None,
        selectors: selectors.clone(),
        missing: OnMissingField::Skip,
    };
    let mut views = api.output(preview).await?;
    computed::add_to_preview(api, &selectors, OnMissingField::Skip, &mut views).await?;
    Ok(convert_all(views))
}

/// The claim that has to be confirmed. A connected company's offer has none, unless its own web
/// site has denied it.
fn claim(origin: &Origin) -> Option<DomainClaim> {
    match origin {
        Origin::Market { seller, .. } => Some(seller.clone()),
        Origin::Peer {
            domain: Some(claim),
            ..
        } if matches!(claim.state, State::Denied | State::Gone) => Some(DomainClaim {
            domain: claim.domain.clone(),
            key: claim.key,
        }),
        Origin::Peer { .. } | Origin::Typed { .. } => None,
    }
}

/// The markets of the user and of the seller that are run by another connected company.
async fn shunned(api: &Api, origin: &Origin) -> Reply<Vec<(MarketUrl, MarketUseJson)>> {
    let Origin::Market { seller, markets } = origin else {
        return Ok(Vec::new());
    };

    let ours = api.output(ManageMarkets::List).await?;
    let peers = api.output(command::Peers {}).await?;
    let all = BTreeSet::from_iter(
        ours.into_iter()
            .map(|market| market.url)
            .chain(markets.iter().cloned()),
    );
    let others = all
        .iter()
        .filter(|url| registered_domain(url.host()) != registered_domain(&seller.domain));
    let each = others.map(|url| (url.clone(), views::market_use(&peers, url)));
    Ok(each.filter(|(_, usage)| usage.peer.is_some()).collect())
}

/// Runs all local checks. Nothing is sent or stored.
pub async fn preview(api: &Api, id: &str, request: &ChoiceRequest) -> Reply<ChoicePreview> {
    let (wish, found) = find(api, id, request.wish.clone()).await?;
    let view = &found.view;
    let id = found.view.id.long();
    let mut watched = shunned(api, &view.origin).await?;
    let choice = || {
        to_choose(
            wish.id,
            &found,
            request,
            watched.iter().map(|(url, _)| url.clone()).collect(),
        )
    };
    let planned = wishes::PreviewChoice(choice()?);
    let choice = choice()?;

    let (lends, terms, takes_terms, route) = match view.origin {
        // The company of a typed offer is told nothing, so there is nothing to plan.
        Origin::Typed {
            is_current: false, ..
        } if can_choose(&wish) => (Vec::new(), None, None, Route::default()),
        _ => {
            let Plan {
                lends,
                terms,
                takes_terms,
                route,
            } = api.output(planned).await?;
            let terms = (!lends.is_empty()).then_some(terms);
            (lends, terms, Some(takes_terms), route)
        }
    };
    let others = fetch_offers(api, &wish, Contact::Nobody).await?.offers;

    let is_metered = is_metered(
        others
            .iter()
            .filter(|other| !other.has_ended())
            .map(|other| &other.view),
    );
    let (mut offer, _) = Ranker::of(api, &wish).await?.judge(view, is_metered);
    if let Some(failed) = offer.requires.iter().find(|one| !one.met) {
        return Err(NodeRefusal::NotEligible {
            answer: failed.answer.clone(),
            wish: wish.id.long(),
        }
        .into());
    }

    offer.takes_terms = takes_terms;
    watched.retain(|(url, _)| route.ours.contains(url) || route.theirs.contains(url));
    let values = values(api, &lends).await?;
    let claim = claim(&view.origin);
    let markets = to_texts(&route.theirs);
    let those = |is: &dyn Fn(&FieldPath) -> bool| {
        lends
            .iter()
            .filter(|path| is(path))
            .map(FieldPath::text)
            .collect()
    };

    let mut json = ChoicePreviewJson {
        wish: wish.id.long(),
        reveals: offer
            .requires
            .iter()
            .filter(|one| !offer.is_typed() && is_delicate(&one.answer))
            .cloned()
            .collect(),
        offer,
        introduced_as: if markets.is_empty() {
            None
        } else {
            Some(api.output(command::Status {}).await?.name)
        },
        missing: those(&|path| values.iter().all(|field| field.path != path.text())),
        delicate: those(&|path| Selector::Field(path.clone()).is_sensitive()),
        values,
        until: Time(now().after(Duration::from_secs(view.offer.keeps_s))),
        clauses: terms
            .iter()
            .flat_map(|terms| &terms.clauses)
            .map(Into::into)
            .collect(),
        terms: terms.map(|terms| terms.name),
        site: claim.as_ref().map(|claim| claim.domain.clone()),
        markets,
        watched: watched.into_iter().map(|(_, usage)| usage).collect(),
        digest: String::new(),
    };
    let values = Vec::from_iter(json.values.iter().map(|field| (&field.path, &field.value)));

    let shown = (
        id,
        values,
        &json.introduced_as,
        &json.clauses,
        &json.site,
        &json.markets,
        &json.watched,
    );
    json.digest = views::digest(&shown);

    Ok(ChoicePreview {
        wish,
        found,
        choice,
        lends,
        claim,
        json,
    })
}

/// Refuses unless the user has seen and allowed everything that would be sent.
fn check_consent(preview: &ChoicePreviewJson, request: &ChoiceRequest) -> Reply<()> {
    views::check_digest(request.digest.as_deref(), &preview.digest)?;
    if let Some(path) = preview.missing.first() {
        let how = if path.starts_with("answer/") {
            "computed"
        } else {
            "typed"
        }
        .to_owned();
        return Err(NodeRefusal::OfferAsksMissing {
            path: path.clone(),
            how,
        }
        .into());
    }

    match preview.delicate.first() {
        Some(path) if request.only.is_none() => Err(Refusal::OfferAsksDelicate {
            id: preview.offer.offer.clone(),
            path: path.clone(),
        }
        .into()),
        _ => Ok(()),
    }
}

/// Makes the choice, and waits at most [`WAIT_MAX`] for the loan.
pub async fn accept(api: &Api, id: &str, request: &ChoiceRequest) -> Reply<ChoiceJson> {
    let seen = preview(api, id, request).await?;
    check_consent(&seen.json, request)?;
    let ChoicePreview {
        wish,
        found,
        claim,
        json,
        ..
    } = seen;

    if json.offer.is_typed() {
        switches::begin(api, &wish, Some(found.view.id)).await?;
        market_sync::run_now(api, wish.id, Instant::now() + WAIT_MAX).await?;
        return views::wish(api, wish)
            .await?
            .choice
            .ok_or_else(|| internal_failure("choice"));
    }

    if found.signed.is_some() {
        let there = fetch_offers(api, &wish, Contact::Markets).await?.offers;
        if there.iter().all(|other| other.view.id != found.view.id) {
            return Err(NodeRefusal::OfferGone {
                wish: wish.id.long(),
            }
            .into());
        }
    }

    if let Some(claim) = claim {
        match domain_file::fetch(api.system().environment(), &claim)
            .await
            .0
        {
            domain::CheckResult::Named => {}
            domain::CheckResult::NotNamed => {
                return Err(NodeRefusal::SellerDenied {
                    domain: claim.domain,
                }
                .into());
            }
            domain::CheckResult::NoAnswer => {
                return Err(NodeRefusal::SellerSilent {
                    domain: claim.domain,
                }
                .into());
            }
        }
    }

    switches::begin(api, &wish, None).await?;
    // Those calls took time, in which a value or the user's terms may have changed.
    let again = ChoiceRequest {
        wish: Some(json.wish),
        digest: Some(json.digest),
        ..request.clone()
    };
    let ChoicePreview {
        choice,
        lends,
        json,
        ..
    } = preview(api, &json.offer.offer, &again).await?;
    check_consent(&json, &again)?;
    let answers =
        computed::answers_to_lend(api, &Vec::from_iter(lends.into_iter().map(Selector::Field)))
            .await?;
    let end = Instant::now() + WAIT_MAX;
    let (_, peers) = api.run(WithAnswers(answers, choice)).await?;
    let mut choice = outcome(api, wish.id, end).await?;

    if choice.state == ChoiceState::Lent
        && peers
            .iter()
            .any(|peer| peer.obstacle == Some(DeliveryObstacle::Offline))
    {
        choice.state = ChoiceState::Queued.into();
        choice.because = Some("away".to_owned());
    }
    Ok(choice)
}

async fn outcome(api: &Api, id: WishId, end: Instant) -> Reply<ChoiceJson> {
    market_sync::run_now(api, id, end).await?;
    loop {
        let wish = api.output(ShowWish(id.long())).await?;
        let state = wish.deal.as_ref().map(|deal| deal.state.clone());
        if state.as_ref().is_some_and(DealState::is_waiting) && Instant::now() < end {
            sleep(LOOK_EVERY).await;
            continue;
        }

        let choice = views::wish(api, wish)
            .await?
            .choice
            .ok_or_else(|| internal_failure("choice"))?;
        return match (state, choice.because.clone()) {
            (Some(DealState::Failed(_)), Some(why)) => Err(NodeRefusal::ChoiceFailed {
                from: choice.from,
                why,
            }
            .into()),
            _ => Ok(choice),
        };
    }
}
