//! Previews and makes the choice of an offer (`docs/protocol/offers.md` §24.6).
//!
//! All local checks come first, and only then is the seller's web site contacted.

use std::{collections::BTreeSet, time::Duration};

use allod_api::{
    ChoiceJson, ChoicePreviewJson, ChoiceRequest, ChoiceState, ComparedJson, FieldJson, GrantJson,
    RelayUseJson, Time, convert_all, to_texts,
};
use allod_handlers::{
    relays::own_relays::WAIT_MAX,
    server::{Api, Reply, input::parse_field_path, internal_failure},
};
use allod_household::{computed, excerpt};
use allod_protocol::{
    exchanges::quote_requests::{
        self, DealState, Origin, Plan, QuoteRequestView, Route, ShowQuoteRequest,
    },
    model::{
        id::join_first_ids,
        path::{FieldPath, Selector},
        postal::{self, Line},
        purpose::Purpose,
        refusal::Refusal,
        relay::{ComputedAnswer, OfferId, QuoteRequestId, RelayUrl},
        time::Timestamp,
    },
    operations::{older_grants::ListOlderGrants, view},
    peer::{
        domain::{CheckResult, DomainClaim, State},
        relays::ManageRelays,
    },
    step::command::{
        self, ChooseOffer, ChosenOffer, DeliveryObstacle, NodeKind, OnMissingField, PeerState,
        WithAnswers,
    },
    wire::post::SignedOffer,
};
use allod_runtime::{domain_file, failure::NodeRefusal};
use allod_text::{sender_names::registered_domain, time_text::now};
use futures::future::try_join_all;
use itertools::Itertools;
use tokio::time::{Instant, sleep};

use super::{
    can_choose,
    fetching::{FetchMode, FoundOffer, fetch_offers},
    market_sync,
    ranking::{Ranker, any_priced_per_kwh},
    switches, views,
};

/// How often the state of a choice is polled while its caller waits for the grant.
const POLL_INTERVAL: Duration = Duration::from_millis(50);

/// What a choice would send, both as the engine takes it and as the user sees it.
pub struct ChoicePreview {
    quote_request: QuoteRequestView,
    offer: FoundOffer,
    command: ChooseOffer,
    lent_paths: Vec<FieldPath>,
    /// What the seller's web site has to confirm.
    claim: Option<DomainClaim>,
    pub json: ChoicePreviewJson,
}

/// An offer with the quote request for which it was found.
#[derive(Clone)]
struct Candidate {
    quote_request: QuoteRequestView,
    offer: FoundOffer,
}

/// Finds the one offer whose id starts with `id_prefix`, for the given quote request or for any.
/// Relays are contacted only if it is not cached, as after a restart.
async fn find_offer(
    api: &Api,
    id_prefix: &str,
    quote_request_id: Option<String>,
) -> Reply<Candidate> {
    let not_found = || Refusal::NoSuchOffer {
        id: excerpt(id_prefix),
    };
    OfferId::parse_prefix(id_prefix).ok_or_else(not_found)?;
    let quote_requests = match quote_request_id {
        Some(id) => vec![api.output(ShowQuoteRequest(id.into())).await?],
        None => api.output(quote_requests::ListQuoteRequests).await?,
    };

    let mut candidates = find_cached_candidates(api, &quote_requests, id_prefix).await?;
    if candidates.is_empty() {
        candidates = find_candidates_at_relays(api, &quote_requests, id_prefix).await?;
    }

    // Quote requests that are still open take precedence.
    if candidates
        .iter()
        .any(|candidate| can_choose(&candidate.quote_request))
    {
        candidates.retain(|candidate| can_choose(&candidate.quote_request));
    }

    let first = candidates.first().cloned().ok_or_else(not_found)?;
    let offer_ids = candidates
        .iter()
        .map(|candidate| candidate.offer.view.id)
        .collect_vec();
    if !offer_ids.iter().all_equal() {
        return Err(Refusal::Ambiguous {
            beginning: id_prefix.to_owned(),
            fits: join_first_ids(offer_ids.iter().map(|id| id.to_full_string())),
        }
        .into());
    }
    if can_choose(&first.quote_request) && candidates.len() > 1 {
        return Err(NodeRefusal::OfferFitsSeveral {
            id: first.offer.view.id.to_full_string(),
            quote_request: first.quote_request.id.to_full_string(),
        }
        .into());
    }
    Ok(first)
}

/// Searches the offers that are known locally, including those that were already chosen.
async fn find_cached_candidates(
    api: &Api,
    quote_requests: &[QuoteRequestView],
    id_prefix: &str,
) -> Reply<Vec<Candidate>> {
    let mut candidates = Vec::new();
    for quote_request in quote_requests {
        let mut offers = fetch_offers(api, quote_request, FetchMode::CachedOnly)
            .await?
            .offers;
        if let Some(deal) = &quote_request.deal
            && !can_choose(quote_request)
        {
            offers.push(FoundOffer {
                view: deal.offer.clone(),
                signed: None,
            });
        }
        candidates.extend(filter_by_id_prefix(quote_request, offers, id_prefix));
    }
    Ok(candidates)
}

async fn find_candidates_at_relays(
    api: &Api,
    quote_requests: &[QuoteRequestView],
    id_prefix: &str,
) -> Reply<Vec<Candidate>> {
    // Reading a board reveals its category to the relay, so a mistyped id must not reveal all of
    // the user's quote requests.
    let mut searched = quote_requests
        .iter()
        .filter(|quote_request| can_choose(quote_request))
        .collect_vec();
    if searched.len() > 1 {
        searched.retain(|quote_request| quote_request.published.is_some());
    }

    let fetches = searched
        .iter()
        .map(|quote_request| fetch_offers(api, quote_request, FetchMode::ContactRelays));
    let results = try_join_all(fetches).await?;

    let mut candidates = Vec::new();
    for (quote_request, fetched) in searched.into_iter().zip(results) {
        candidates.extend(filter_by_id_prefix(
            quote_request,
            fetched.offers,
            id_prefix,
        ));
    }
    Ok(candidates)
}

fn filter_by_id_prefix(
    quote_request: &QuoteRequestView,
    offers: Vec<FoundOffer>,
    id_prefix: &str,
) -> Vec<Candidate> {
    offers
        .into_iter()
        .filter(|offer| offer.view.id.to_full_string().starts_with(id_prefix))
        .map(|offer| Candidate {
            quote_request: quote_request.clone(),
            offer,
        })
        .collect()
}

fn is_sensitive_answer(path: &str) -> bool {
    ComputedAnswer::parse(path).is_some_and(ComputedAnswer::is_sensitive)
}

/// Builds the engine's command for a choice.
fn build_command(
    quote_request: QuoteRequestId,
    found: &FoundOffer,
    request: &ChoiceRequest,
    avoided_relays: &[(RelayUrl, RelayUseJson)],
) -> Reply<ChooseOffer> {
    let offer = match found.signed.as_deref() {
        Some(signed) => ChosenOffer::Board(Box::new(SignedOffer::clone(signed))),
        None => ChosenOffer::Held(found.view.id),
    };
    let only = match &request.only {
        Some(paths) => Some(parse_paths_to_lend(paths, found)?),
        None => None,
    };

    Ok(ChooseOffer {
        quote_request,
        offer,
        only,
        terms: request.terms.clone(),
        avoided_relays: avoided_relays.iter().map(|(url, _)| url.clone()).collect(),
    })
}

/// Parses the paths that the user allows. The user also names a sensitive criterion to allow it,
/// but the engine accepts only paths that the offer asks for, so such criteria are dropped.
fn parse_paths_to_lend(allowed: &[String], found: &FoundOffer) -> Reply<Vec<FieldPath>> {
    let offer = &found.view.offer;
    let is_sensitive_criterion = |path: &str| {
        is_sensitive_answer(path)
            && offer
                .requires
                .iter()
                .any(|criterion| criterion.answer == path)
    };

    let mut paths: Vec<FieldPath> = allowed
        .iter()
        .map(|path| parse_field_path(path))
        .try_collect()?;
    paths.retain(|path| offer.asks.contains(path) || !is_sensitive_criterion(&path.to_string()));
    Ok(paths)
}

/// The name or id of the connected company that makes an offer, if there is one.
async fn find_seller(api: &Api, origin: &Origin) -> Reply<Option<String>> {
    let seller = match origin {
        Origin::Typed { .. } => return Ok(None),
        Origin::Peer { peer, .. } => return Ok(Some(peer.clone())),
        Origin::Relay { seller, .. } => seller,
    };

    let peers = api.output(command::Peers {}).await?;
    let connected = peers.iter().find(|peer| {
        let has_domain = peer
            .domain
            .as_ref()
            .is_some_and(|proof| proof.domain == seller.domain && proof.key == seller.key);
        has_domain
            && peer.kind == Some(NodeKind::Company)
            && matches!(peer.state, PeerState::Paired | PeerState::Restored)
    });
    Ok(connected.map(|peer| peer.id.to_full_string()))
}

/// Loads the values that would be lent, including computed answers. Missing fields are skipped. The
/// address is the one that is proposed for this seller and purpose.
async fn preview_values(
    api: &Api,
    origin: &Origin,
    purpose: &Purpose,
    paths: &[FieldPath],
) -> Reply<Vec<FieldJson>> {
    if paths.is_empty() {
        return Ok(Vec::new());
    }

    let selectors = paths.iter().cloned().map(Selector::Field).collect_vec();
    let preview = view::Preview {
        peer: find_seller(api, origin).await?,
        selectors: selectors.clone(),
        missing: OnMissingField::Skip,
        purpose: Some(purpose.clone()),
        address: None,
    };

    let mut fields = api.output(preview).await?;
    computed::add_to_preview(api, &selectors, OnMissingField::Skip, &mut fields).await?;
    Ok(convert_all(fields))
}

/// The running loans to the seller that would outlast one of these paths with this end.
async fn find_older_loans(
    api: &Api,
    found: &FoundOffer,
    paths: &[FieldPath],
    until: Timestamp,
) -> Reply<Vec<GrantJson>> {
    let Some(peer) = find_seller(api, &found.view.origin).await? else {
        return Ok(Vec::new());
    };
    let list = ListOlderGrants {
        peer,
        selectors: paths.iter().cloned().map(Selector::Field).collect(),
        purpose: Some(found.view.offer.purpose.clone()),
        until: Some(until),
        mode: command::Mode::Follow,
        address: None,
    };
    Ok(convert_all(api.output(list).await?))
}

/// The claim that the seller's web site has to confirm. A connected company's offer has none,
/// unless its site has denied or dropped the key.
fn claim_to_verify(origin: &Origin) -> Option<DomainClaim> {
    match origin {
        Origin::Relay { seller, .. } => Some(seller.clone()),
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

/// Finds the relays, the user's and the seller's, that a connected company other than the seller
/// runs.
async fn find_relays_to_avoid(api: &Api, origin: &Origin) -> Reply<Vec<(RelayUrl, RelayUseJson)>> {
    let Origin::Relay {
        seller,
        relays: seller_relays,
    } = origin
    else {
        return Ok(Vec::new());
    };

    let own_relays = api.output(ManageRelays::List).await?;
    let peers = api.output(command::Peers {}).await?;
    let mut urls: BTreeSet<RelayUrl> = own_relays.into_iter().map(|relay| relay.url).collect();
    urls.extend(seller_relays.iter().cloned());

    let mut avoided = Vec::new();
    for url in urls {
        let is_run_by_seller = registered_domain(url.host()) == registered_domain(&seller.domain);
        let relay = views::describe_relay(&peers, &url);
        if relay.peer.is_some() && !is_run_by_seller {
            avoided.push((url, relay));
        }
    }
    Ok(avoided)
}

/// Prices an offer as the comparison does, and refuses it if the user does not meet its criteria.
async fn evaluate_eligible_offer(
    api: &Api,
    quote_request: &QuoteRequestView,
    found: &FoundOffer,
) -> Reply<ComparedJson> {
    let all_offers = fetch_offers(api, quote_request, FetchMode::CachedOnly)
        .await?
        .offers;
    let running = all_offers.iter().filter(|other| !other.has_expired());
    let is_any_metered = any_priced_per_kwh(running.map(|other| &other.view));

    let ranker = Ranker::load(api, quote_request).await?;
    let (offer, _) = ranker.evaluate(&found.view, is_any_metered);
    if let Some(unmet) = offer.requires.iter().find(|requirement| !requirement.met) {
        return Err(NodeRefusal::NotEligible {
            answer: unmet.answer.clone(),
            quote_request: quote_request.id.to_full_string(),
        }
        .into());
    }
    Ok(offer)
}

/// Runs all local checks for choosing the offer `id`, and describes what would be sent. Nothing is
/// sent to the seller or stored.
pub async fn preview(api: &Api, id: &str, request: &ChoiceRequest) -> Reply<ChoicePreview> {
    let Candidate {
        quote_request,
        offer: found,
    } = find_offer(api, id, request.quote_request.clone()).await?;
    let origin = &found.view.origin;
    let mut avoided_relays = find_relays_to_avoid(api, origin).await?;
    let command = build_command(quote_request.id, &found, request, &avoided_relays)?;

    // The company of a typed offer is sent nothing, so there is nothing to plan.
    let is_typed_alternative = matches!(
        origin,
        Origin::Typed {
            is_current: false,
            ..
        }
    );
    let plan: Option<Plan> = if is_typed_alternative && can_choose(&quote_request) {
        None
    } else {
        let planned = build_command(quote_request.id, &found, request, &avoided_relays)?;
        Some(api.output(quote_requests::PreviewChoice(planned)).await?)
    };

    let mut offer = evaluate_eligible_offer(api, &quote_request, &found).await?;
    offer.takes_terms = plan.as_ref().map(|plan| plan.takes_terms);
    let (lent_paths, terms, route) = match plan {
        Some(plan) if plan.lends.is_empty() => (Vec::new(), None, plan.route),
        Some(plan) => (plan.lends, Some(plan.terms), plan.route),
        None => (Vec::new(), None, Route::default()),
    };

    // The user is warned of avoided relays that the route has to use anyway.
    avoided_relays.retain(|(url, _)| route.ours.contains(url) || route.theirs.contains(url));

    let values = preview_values(api, origin, &found.view.offer.purpose, &lent_paths).await?;
    let missing = find_missing(&lent_paths, |path| {
        values.iter().any(|field| field.path == path)
    });
    let sensitive = lent_paths
        .iter()
        .filter(|&path| Selector::Field(path.clone()).is_sensitive())
        .map(FieldPath::text)
        .collect();
    let revealed_criteria = offer
        .requires
        .iter()
        .filter(|requirement| !offer.is_typed() && is_sensitive_answer(&requirement.answer))
        .cloned()
        .collect();

    let claim = claim_to_verify(origin);
    let introduced_as = if route.theirs.is_empty() {
        None
    } else {
        Some(api.output(command::Status {}).await?.name)
    };

    let until = now().after(Duration::from_secs(found.view.offer.keeps_s));
    let older_loans = find_older_loans(api, &found, &lent_paths, until).await?;
    let mut json = ChoicePreviewJson {
        quote_request: quote_request.id.to_full_string(),
        reveals: revealed_criteria,
        offer,
        introduced_as,
        missing,
        delicate: sensitive,
        values,
        until: Time(until),
        older_loans,
        clauses: terms
            .iter()
            .flat_map(|terms| &terms.clauses)
            .map(Into::into)
            .collect(),
        terms: terms.map(|terms| terms.name),
        site: claim.as_ref().map(|claim| claim.domain.clone()),
        relays: to_texts(&route.theirs),
        watched: avoided_relays.into_iter().map(|(_, relay)| relay).collect(),
        digest: String::new(),
    };
    json.digest = consent_digest(found.view.id, &json);

    Ok(ChoicePreview {
        quote_request,
        offer: found,
        command,
        lent_paths,
        claim,
        json,
    })
}

/// A digest of the parts of a preview that the user consents to.
fn consent_digest(offer: OfferId, preview: &ChoicePreviewJson) -> String {
    let values = preview
        .values
        .iter()
        .map(|field| (&field.path, &field.value))
        .collect_vec();
    views::preview_digest(&(
        offer.to_full_string(),
        values,
        &preview.introduced_as,
        &preview.clauses,
        &preview.site,
        &preview.relays,
        &preview.watched,
    ))
}

/// Refuses unless the user has seen and allowed everything that would be sent.
fn require_consent(preview: &ChoicePreviewJson, request: &ChoiceRequest) -> Reply<()> {
    views::require_same_digest(request.digest.as_deref(), &preview.digest)?;

    if let Some(path) = preview.missing.first() {
        let how = if path.starts_with("answer/") {
            "computed"
        } else {
            "typed"
        };
        return Err(NodeRefusal::OfferAsksMissing {
            path: path.clone(),
            how: how.to_owned(),
        }
        .into());
    }

    // A sensitive field is lent only if the user lists the fields.
    if let Some(path) = preview.delicate.first()
        && request.only.is_none()
    {
        return Err(Refusal::OfferAsksDelicate {
            id: preview.offer.offer.clone(),
            path: path.clone(),
        }
        .into());
    }
    Ok(())
}

/// Chooses the offer `id`, and waits at most [`WAIT_MAX`] for the grant.
pub async fn choose(api: &Api, id: &str, request: &ChoiceRequest) -> Reply<ChoiceJson> {
    let ChoicePreview {
        quote_request,
        offer,
        claim,
        json,
        ..
    } = preview(api, id, request).await?;
    require_consent(&json, request)?;
    if json.offer.is_typed() {
        return choose_typed_offer(api, quote_request, offer.view.id).await;
    }

    if offer.signed.is_some() {
        require_still_on_board(api, &quote_request, offer.view.id).await?;
    }
    if let Some(claim) = claim {
        verify_seller_domain(api, claim).await?;
    }
    switches::begin_switch(api, &quote_request, None).await?;

    // Those calls took time, in which a value or the user's terms may have changed.
    let pinned_request = ChoiceRequest {
        quote_request: Some(json.quote_request),
        digest: Some(json.digest),
        ..request.clone()
    };
    let fresh = preview(api, &json.offer.offer, &pinned_request).await?;
    require_consent(&fresh.json, &pinned_request)?;

    let selectors = fresh
        .lent_paths
        .into_iter()
        .map(Selector::Field)
        .collect_vec();
    let answers = computed::answers_to_lend(api, &selectors).await?;
    let deadline = Instant::now() + WAIT_MAX;
    let choose = command::Ending(request.end.clone(), fresh.command);
    let (_, deliveries) = api.run(WithAnswers(answers, choose)).await?;
    let mut choice = wait_for_outcome(api, quote_request.id, deadline).await?;

    let is_seller_offline = deliveries
        .iter()
        .any(|delivery| delivery.obstacle == Some(DeliveryObstacle::Offline));
    if choice.state == ChoiceState::Lent && is_seller_offline {
        choice.state = ChoiceState::Queued.into();
        choice.because = Some("away".to_owned());
    }
    Ok(choice)
}

/// Records the choice of an offer that the user typed in, which closes the quote request at its
/// markets.
async fn choose_typed_offer(
    api: &Api,
    quote_request: QuoteRequestView,
    offer: OfferId,
) -> Reply<ChoiceJson> {
    switches::begin_switch(api, &quote_request, Some(offer)).await?;
    market_sync::run_quote_request_jobs(api, quote_request.id, Instant::now() + WAIT_MAX).await?;
    describe_choice_of(api, quote_request).await
}

/// Reads the boards again, and refuses an offer that its seller has withdrawn.
async fn require_still_on_board(
    api: &Api,
    quote_request: &QuoteRequestView,
    offer: OfferId,
) -> Reply<()> {
    let listed = fetch_offers(api, quote_request, FetchMode::ContactRelays)
        .await?
        .offers;
    if listed.iter().any(|found| found.view.id == offer) {
        return Ok(());
    }

    let quote_request = quote_request.id.to_full_string();
    Err(NodeRefusal::OfferGone { quote_request }.into())
}

/// Fetches the domain's file, and refuses unless it names the seller's key.
async fn verify_seller_domain(api: &Api, claim: DomainClaim) -> Reply<()> {
    let (result, _) = domain_file::fetch(api.system().environment(), &claim).await;
    let domain = claim.domain;
    match result {
        CheckResult::Named => Ok(()),
        CheckResult::NotNamed => Err(NodeRefusal::SellerDenied { domain }.into()),
        CheckResult::NoAnswer => Err(NodeRefusal::SellerSilent { domain }.into()),
    }
}

/// Posts a quote request's choice, and polls until it is settled or `deadline` passes. A failed
/// choice is an error.
async fn wait_for_outcome(api: &Api, id: QuoteRequestId, deadline: Instant) -> Reply<ChoiceJson> {
    market_sync::run_quote_request_jobs(api, id, deadline).await?;

    let quote_request = loop {
        let quote_request = api.output(ShowQuoteRequest(id.into())).await?;
        let is_waiting = quote_request
            .deal
            .as_ref()
            .is_some_and(|deal| deal.state.is_waiting());
        if !is_waiting || Instant::now() >= deadline {
            break quote_request;
        }
        sleep(POLL_INTERVAL).await;
    };

    let has_failed = quote_request
        .deal
        .as_ref()
        .is_some_and(|deal| matches!(deal.state, DealState::Failed(_)));
    let choice = describe_choice_of(api, quote_request).await?;
    if has_failed && let Some(why) = choice.because {
        let from = choice.from;
        return Err(NodeRefusal::ChoiceFailed { from, why }.into());
    }
    Ok(choice)
}

/// Describes the choice of a quote request that is known to have one.
async fn describe_choice_of(api: &Api, quote_request: QuoteRequestView) -> Reply<ChoiceJson> {
    let json = views::describe_quote_request(api, quote_request).await?;
    json.choice.ok_or_else(|| internal_failure("choice"))
}

/// The `paths` that have no value. An empty line is not missing if its address is lent whole, and
/// has a street or a PO box.
fn find_missing(paths: &[FieldPath], has_value: impl Fn(&str) -> bool) -> Vec<String> {
    let lent = Vec::from_iter(paths.iter().cloned().map(Selector::Field));
    let is_in_filled_address = |path: &FieldPath| {
        let mut places = [Line::Street, Line::PostBox].into_iter();
        postal::is_in_whole_address(&Selector::Field(path.clone()), &lent)
            && places.any(|line| has_value(&line.path_in(&path.record).text()))
    };
    paths
        .iter()
        .filter(|path| !has_value(&path.text()) && !is_in_filled_address(path))
        .map(FieldPath::text)
        .collect()
}
