//! Sends a quote request to markets, to a connected company, or as a letter. Each of these begins
//! with a preview.

use std::time::Duration;

use allod_api::{
    QuoteRequestChannel, QuoteRequestJson, QuoteRequestPreviewJson, QuoteRequestSentJson,
    RelayUseJson, SendQuoteRequest, TellRequest, Who, deliveries_json, needs_letter,
};
use allod_handlers::{
    relays::own_relays::WAIT_MAX,
    server::{Api, Reply, bad_parameter},
};
use allod_household::{companies::lookup, computed, excerpt, non_empty};
use allod_messages::Lang;
use allod_protocol::{
    exchanges::quote_requests::{
        DraftNeed, PublishQuoteRequest, QuoteRequestView, SendQuoteRequest as SendQuoteRequestTask,
        ShowQuoteRequest, TermsFor,
    },
    model::{
        answer::MonthlyAnswers,
        limits::QUOTE_REQUEST_ANSWERS_MAX,
        purpose::Purpose,
        refusal::Refusal,
        relay::{ComputedAnswer, RelayUrl},
    },
    record::answers::PinAnswers,
    sharing::clauses::sets::BUILT_IN,
    step::command::WithAnswers,
    wire::post::Need,
};
use allod_runtime::failure::NodeRefusal;
use allod_text::{json::scalar_to_json, time_text::format_sortable};
use tokio::time::Instant;

use super::{
    letter,
    market_sync::{self, JobKind, JobSchedule, is_refusal},
    views,
};

/// What a quote request would send, both as the engine takes it and as the user sees it.
pub struct QuoteRequestPreview {
    quote_request: QuoteRequestView,
    need: Need,
    answers: MonthlyAnswers,
    /// The petname of the company, if the quote request goes to it through Allod.
    peer: Option<String>,
    pub json: QuoteRequestPreviewJson,
}

/// Computes the answers at `paths` that a quote request would disclose, without fixing their values
/// yet.
///
/// # Errors
/// Fails if a path names no computed answer, or a sensitive one.
async fn compute_disclosed_answers(api: &Api, paths: &[String]) -> Reply<MonthlyAnswers> {
    let mut selectors = Vec::new();
    for path in paths {
        let answer = ComputedAnswer::parse(path).ok_or_else(|| Refusal::NoSuchAnswer {
            path: excerpt(path),
        })?;
        if answer.is_sensitive() {
            let most = QUOTE_REQUEST_ANSWERS_MAX as u64;
            return Err(Refusal::BadTells { most }.into());
        }
        selectors.push(answer.selector());
    }

    computed::answers_to_lend(api, &selectors).await
}

/// Runs all local checks for sending the quote request `id`, and describes what would be sent.
/// Nothing is sent or stored.
pub async fn preview(api: &Api, id: String, request: &TellRequest) -> Reply<QuoteRequestPreview> {
    let quote_request = api.output(ShowQuoteRequest(id.into())).await?;
    let answers = compute_disclosed_answers(api, &request.tell).await?;
    let company = match &request.who {
        Some(name) => Some(lookup::find_company(api, name).await?.who),
        None => None,
    };

    let draft_for = |peer| DraftNeed {
        quote_request: quote_request.id.into(),
        peer,
        tells: answers.values.clone(),
        says: request.say.clone().unwrap_or_default(),
    };
    let mut peer = company.as_ref().and_then(|company| company.peer.clone());
    let drafted = match api.output(draft_for(peer.clone())).await {
        // This peer can't receive the quote request over Allod, so it gets a letter.
        Err(failure) if needs_letter(failure.id) => {
            peer = None;
            api.output(draft_for(None)).await
        }
        drafted => drafted,
    };
    let need = drafted.map_err(|failure| match failure.id {
        "text-too-long" => views::usage_error(failure.id, failure),
        _ => failure,
    })?;

    let mut json = describe_need(&need);
    match company {
        Some(company) => {
            add_recipient(
                api,
                &mut json,
                &quote_request,
                company,
                peer.as_deref(),
                request,
            )
            .await?
        }
        None => json.relays = select_relays(api, &quote_request).await?,
    }
    json.digest = views::preview_digest(&json);

    Ok(QuoteRequestPreview {
        quote_request,
        need,
        answers,
        peer,
        json,
    })
}

/// The part of a preview that does not depend on the recipient.
fn describe_need(need: &Need) -> QuoteRequestPreviewJson {
    let last_second = need.until().before(Duration::from_secs(1));
    let last_day = format_sortable(last_second)
        .chars()
        .take("YYYY-MM-DD".len())
        .collect();

    QuoteRequestPreviewJson {
        via: QuoteRequestChannel::Relay.into(),
        category: need.category.as_str().to_owned(),
        area: need.area.to_string(),
        last_day,
        tells: need
            .tells
            .iter()
            .map(|(answer, value)| (answer.as_str().to_owned(), scalar_to_json(value)))
            .collect(),
        says: non_empty(&need.says),
        ..QuoteRequestPreviewJson::default()
    }
}

/// Completes a preview for one company, with the user's terms. The quote request goes over Allod if
/// `peer` has the company's petname, and otherwise as a letter.
async fn add_recipient(
    api: &Api,
    json: &mut QuoteRequestPreviewJson,
    quote_request: &QuoteRequestView,
    company: Who,
    peer: Option<&str>,
    request: &TellRequest,
) -> Reply<()> {
    let purpose = Purpose::parse("CustomerCare").expect("it is in the list of purposes");
    let named = quote_request.terms.clone();
    let terms = api.output(TermsFor { named, purpose }).await?;

    // The built-in terms describe what Allod does, and mean nothing to a company without it.
    if peer.is_some() || terms.name != BUILT_IN {
        json.clauses = terms.clauses.iter().map(Into::into).collect();
    }
    json.published_at = quote_request
        .relays
        .iter()
        .map(|(relay, _)| relay.to_string())
        .collect();

    if let Some(peer) = peer {
        json.to = Some(peer.to_owned());
        json.via = QuoteRequestChannel::Allod.into();
    } else {
        let lang = Lang::from_locale(request.lang.as_deref().unwrap_or_default());
        json.to = Some(company.company.clone());
        json.via = QuoteRequestChannel::Letter.into();
        json.letter = Some(letter::compose(api, company, json, lang).await?);
    }
    Ok(())
}

/// The relays that a quote request would go to. A published request names its relays in its bytes,
/// so they can't change.
///
/// # Errors
/// Fails if the user has no relay, or only relays that peers run.
async fn select_relays(api: &Api, quote_request: &QuoteRequestView) -> Reply<Vec<RelayUseJson>> {
    if !quote_request.relays.is_empty() {
        return Ok(quote_request
            .relays
            .iter()
            .map(|(relay, _)| RelayUseJson::new(relay, None))
            .collect());
    }

    let own_relays = views::load_own_relays(api).await?;
    let relays: Vec<_> = own_relays.into_iter().map(|relay| relay.json).collect();
    let best = relays
        .iter()
        .find(|relay| relay.problem.is_none())
        .or(relays.first())
        .ok_or(Refusal::NoRelayToUse {})?;

    if let Some(peer) = &best.peer {
        return Err(NodeRefusal::RelayOfPeer {
            relay: best.relay.clone(),
            peer: peer.clone(),
        }
        .into());
    }
    Ok(relays)
}

/// Builds the preview again, and refuses if it differs from the one that the user saw.
async fn require_unchanged_preview(
    api: &Api,
    id: String,
    request: &TellRequest,
) -> Reply<QuoteRequestPreview> {
    let fresh = preview(api, id, request).await?;
    views::require_same_digest(request.digest.as_deref(), &fresh.json.digest)?;
    Ok(fresh)
}

/// Posts a quote request to the user's markets at once. If no relay answers, it stays queued.
///
/// # Errors
/// Fails if the preview has changed. It also fails if all relays refuse, and the quote request then
/// stays unpublished.
pub async fn publish(api: &Api, id: String, request: &TellRequest) -> Reply<QuoteRequestJson> {
    if request.who.is_some() {
        return Err(bad_parameter(
            "who",
            "goes with sending, not with publishing",
        ));
    }

    let QuoteRequestPreview {
        quote_request,
        need,
        answers,
        json,
        ..
    } = require_unchanged_preview(api, id, request).await?;
    let relays = json
        .relays
        .iter()
        .filter(|relay| relay.problem.is_none())
        .filter_map(|relay| RelayUrl::parse(&relay.relay))
        .collect();
    let command = PublishQuoteRequest {
        quote_request: quote_request.id.into(),
        tells: need.tells,
        says: need.says,
        relays,
    };
    api.run(WithAnswers(answers, command)).await?;

    let deadline = Instant::now() + WAIT_MAX;
    market_sync::run_quote_request_jobs(api, quote_request.id, deadline).await?;

    let quote_request = api
        .output(ShowQuoteRequest(quote_request.id.into()))
        .await?;
    if let Some(refusal) = refusal_if_all_relays_refused(api, &quote_request) {
        market_sync::unpublish(api, quote_request.id, deadline).await?;
        return Err(refusal.into());
    }
    views::describe_quote_request(api, quote_request).await
}

/// Returns the first relay's refusal, if every relay refused to post the quote request.
fn refusal_if_all_relays_refused(
    api: &Api,
    quote_request: &QuoteRequestView,
) -> Option<NodeRefusal> {
    let schedule = api.state::<JobSchedule>();
    let mut refusals = Vec::new();
    for (relay, is_posted) in &quote_request.relays {
        let error = schedule.last_error(quote_request.id, relay, JobKind::Post)?;
        if *is_posted || !is_refusal(&error) {
            return None;
        }

        refusals.push(NodeRefusal::QuoteRequestRefused {
            relay: relay.to_string(),
            problem: market_sync::problem_code(&error).to_owned(),
        });
    }
    refusals.into_iter().next()
}

/// Sends a quote request to one company in the user's name. For a company without Allod it only
/// writes a letter, which the user sends.
pub async fn send_quote_request(
    api: Api,
    SendQuoteRequest { id, body: request }: SendQuoteRequest,
) -> Reply<QuoteRequestSentJson> {
    if request.who.is_none() {
        return Err(bad_parameter("who", "is missing"));
    }

    let QuoteRequestPreview {
        quote_request,
        need,
        answers,
        peer,
        json,
    } = require_unchanged_preview(&api, id, &request).await?;
    let deliveries = if let Some(peer) = peer {
        let command = SendQuoteRequestTask {
            quote_request: quote_request.id.into(),
            peer,
            tells: need.tells,
            says: need.says,
        };
        let (_, deliveries) = api.run(WithAnswers(answers, command)).await?;
        deliveries
    } else {
        // The letter discloses these answers too, so their values are fixed.
        let (_, deliveries) = api.run(PinAnswers(answers)).await?;
        deliveries
    };

    Ok(QuoteRequestSentJson {
        via: json.via,
        files: Vec::new(),
        deliveries: deliveries_json(deliveries),
        letter: json.letter,
    })
}
