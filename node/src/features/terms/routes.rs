//! Routes under `/v1/terms`, `/v1/proposals` and `/v1/agreements`, and the route for a grant's receipt.

use allod_core::failure::Failure;
use allod_protocol::{
    sharing::terms::{
        self, Response, View,
        choice::{Choose, Loan},
        receipt::Issue,
        sets::{self, Sets},
    },
    step::command::{Answer, Command, DeliveryStatus},
};
use axum::Json;
use clap::ValueEnum;
use serde::{Deserialize, Serialize};
use serde_json::Value;
use utoipa::ToSchema;

use super::{
    json::{AgreementJson, ProposalJson, TermsJson},
    letter, receipt,
};
use crate::{
    api::{
        Api, Body, Items, Paged, Parameters, PathPart, Reply, Routes, bad_parameter, input::read_purpose,
        json::TermsChoiceJson, read_time, routes, told,
    },
    features::companies::who,
    letter::Letter,
    messages::Lang,
    shards::{Listed, Others},
};

pub fn routes() -> Routes {
    routes!(
        "terms",
        [
            list_terms,
            new_terms,
            show_terms,
            default_terms,
            terms_letter,
            accept_terms,
            list_proposals,
            propose_terms,
            show_proposal,
            answer_proposal,
            list_agreements,
            terms_for_loan,
            show_receipt
        ]
    )
}

/// Runs a command that lends. If its terms were never proposed, this proposes them and tries again: a company that
/// accepts them in advance has signed by the time it acknowledges them.
pub async fn lend<C: Command>(
    api: &Api,
    loan: Loan,
    named: Option<String>,
    command: impl Fn() -> C,
) -> Result<Answer<C::Output>, Failure> {
    match api.run(command()).await {
        Err(failure) if failure.id == "terms-not-signed" => {
            api.run(Choose { loan, named, propose: true }).await?;
            api.run(command()).await
        }
        other => other,
    }
}

/// Returns the terms under which an ask would be granted. If there are none, answering the ask reports why.
pub async fn choice_for(api: &Api, ask: &str) -> Option<TermsChoiceJson> {
    Some(api.run(Choose { loan: Loan::Asked(ask.to_owned()), named: None, propose: false }).await.ok()?.0.into())
}

/// What `POST /v1/terms` takes.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct NewTermsRequest {
    name: String,
    /// Ready sets, words of ready clauses, sentences, or `WORD=SENTENCE`.
    clauses: Vec<String>,
    #[serde(default)]
    replace: bool,
}

/// What `POST /v1/terms/{name}/default` takes.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct DefaultTermsRequest {
    /// A purpose, or one of `everyday`, `tailoring`, `promotion` and `studies`; all purposes unless given.
    #[serde(rename = "for")]
    scope: Option<String>,
}

/// What `POST /v1/accepted-terms` takes.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct AcceptTermsRequest {
    terms: Vec<String>,
}

/// What `POST /v1/proposals` takes.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ProposeTermsRequest {
    who: String,
    terms: String,
    /// RFC 3339. No loan begins under the agreement after it.
    until: Option<String>,
}

#[derive(Clone, Copy, Debug, Serialize, Deserialize, ToSchema, ValueEnum)]
#[serde(rename_all = "lowercase")]
pub enum TermsAnswerWord {
    Accept,
    Decline,
    Counter,
}

/// What `POST /v1/proposals/{id}/answer` takes.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct AnswerTermsRequest {
    answer: TermsAnswerWord,
    /// The set to offer instead; with `counter` only.
    terms: Option<String>,
}

/// The ready sets of terms, and our own.
#[utoipa::path(get, path = "/v1/terms", responses((status = 200, body = Items<TermsJson>)))]
async fn list_terms(api: Api) -> Reply<Items<TermsJson>> {
    Ok(Json(Items::all(api.run(Sets::List).await?.0)))
}

/// Writes a set of our own.
#[utoipa::path(post, path = "/v1/terms", request_body = NewTermsRequest, responses((status = 200, body = TermsJson)))]
async fn new_terms(api: Api, Body(new): Body<NewTermsRequest>) -> Reply<TermsJson> {
    let task = Sets::New { name: new.name, clauses: new.clauses, replace: new.replace };
    Ok(Json(api.run(task).await?.0.remove(0).into()))
}

/// One set.
#[utoipa::path(get, path = "/v1/terms/{name}", responses((status = 200, body = TermsJson)))]
async fn show_terms(api: Api, PathPart(name): PathPart) -> Reply<TermsJson> {
    Ok(Json(api.run(Sets::Show(name)).await?.0.remove(0).into()))
}

/// From now on a company has to sign this set before it is lent anything.
#[utoipa::path(post, path = "/v1/terms/{name}/default", request_body = DefaultTermsRequest,
    responses((status = 200, body = TermsJson)))]
async fn default_terms(
    api: Api,
    PathPart(name): PathPart,
    Body(request): Body<DefaultTermsRequest>,
) -> Reply<TermsJson> {
    let task = Sets::Default { name, scope: request.scope.unwrap_or_else(|| sets::ALL.to_owned()) };
    Ok(Json(api.run(task).await?.0.remove(0).into()))
}

/// A letter that proposes a set to a company without Allod. Nothing is sent or stored.
#[utoipa::path(get, path = "/v1/terms/{name}/letter", responses((status = 200, body = Letter)),
    params(("who" = String, Query), ("lang" = Option<String>, Query, description = "`en` or `fr`")))]
async fn terms_letter(api: Api, PathPart(name): PathPart, parameters: Parameters) -> Reply<Letter> {
    let who = parameters.required("who")?;
    let lang = Lang::of_locale(&parameters.one("lang")?.unwrap_or_default());
    let set = api.run(Sets::Show(name)).await?.0.remove(0).into();
    Ok(letter::write(&api, &who, &set, lang).await.map(Json)?)
}

/// From now on this company signs these sets, and no others, without being asked.
#[utoipa::path(post, path = "/v1/accepted-terms", request_body = AcceptTermsRequest,
    responses((status = 200, body = Items<TermsJson>)))]
async fn accept_terms(api: Api, Body(request): Body<AcceptTermsRequest>) -> Reply<Items<TermsJson>> {
    Ok(Json(Items::all(api.run(Sets::Accept(request.terms)).await?.0)))
}

/// Reads a proposal again after a step, since the peer's answer can have come with its acknowledgement.
async fn sent(api: &Api, (view, peers): (View, Vec<DeliveryStatus>)) -> Reply<ProposalJson> {
    let now = api.run(terms::Show(view.proposal.shown.long())).await?.0;
    Ok(Json(ProposalJson { told: told(peers), ..now.into() }))
}

/// Signs a set of terms and sends it to a company.
#[utoipa::path(post, path = "/v1/proposals", request_body = ProposeTermsRequest,
    responses((status = 200, body = ProposalJson)))]
async fn propose_terms(api: Api, Body(new): Body<ProposeTermsRequest>) -> Reply<ProposalJson> {
    let until = new.until.as_deref().map(read_time).transpose()?;
    let peer = who::peer(&api, new.who).await?;
    sent(&api, api.run(terms::Propose { peer, terms: new.terms, until }).await?).await
}

async fn list(api: &Api, parameters: Parameters, state: Option<terms::State>) -> Result<terms::List, Failure> {
    let peer = match parameters.one("who")? {
        Some(name) => Some(who::peer(api, name).await?),
        None => None,
    };
    Ok(terms::List { peer, state, page: parameters.page()? })
}

/// Proposals, oldest first, of all shards.
#[utoipa::path(get, path = "/v1/proposals", responses((status = 200, body = Items<ProposalJson>)),
    params(("who" = Option<String>, Query),
        ("state" = Option<String>, Query, description = "`proposed` or `countered`"), Paged))]
async fn list_proposals(api: Api, others: Others, parameters: Parameters) -> Reply<Items<ProposalJson>> {
    let state =
        parameters.word("state", &[("proposed", terms::State::Proposed), ("countered", terms::State::Countered)])?;
    let mut wanted = list(&api, parameters, state).await?;
    // A name is one shard's own.
    let (others, page) = (if wanted.peer.is_some() { Others::default() } else { others }, wanted.page.clone());
    wanted.page = others.own_page(&page);
    let own = Items::of(api.run(wanted).await?.0);
    Ok(Json(others.merge(&page, own, |proposal: &ProposalJson| proposal.at.clone()).await))
}

impl Listed for ProposalJson {
    fn id(&self) -> &str {
        &self.proposal
    }
}

/// One proposal, by its own id or that of its agreement.
#[utoipa::path(get, path = "/v1/proposals/{id}", responses((status = 200, body = ProposalJson)))]
async fn show_proposal(api: Api, PathPart(id): PathPart) -> Reply<ProposalJson> {
    Ok(Json(api.run(terms::Show(id)).await?.0.into()))
}

/// Answers a proposal or a counter-offer. With an ask's id it answers that ask's terms, and `decline` proposes the
/// person's own.
#[utoipa::path(post, path = "/v1/proposals/{id}/answer", request_body = AnswerTermsRequest,
    responses((status = 200, body = ProposalJson)))]
async fn answer_proposal(
    api: Api,
    PathPart(id): PathPart,
    Body(request): Body<AnswerTermsRequest>,
) -> Reply<ProposalJson> {
    let response = match (request.answer, request.terms) {
        (TermsAnswerWord::Accept, None) => Response::Accept,
        (TermsAnswerWord::Decline, None) => Response::Decline,
        (TermsAnswerWord::Counter, Some(name)) => Response::Counter(name),
        _ => return Err(bad_parameter("terms", "goes with counter, and only with it").into()),
    };
    sent(&api, api.run(terms::Reply { id, response }).await?).await
}

/// The terms that a loan to this peer would go under, if it did not ask for it. Nothing is proposed.
#[utoipa::path(get, path = "/v1/peers/{name}/terms", responses((status = 200, body = TermsChoiceJson)),
    params(("purpose" = String, Query)))]
async fn terms_for_loan(api: Api, PathPart(peer): PathPart, parameters: Parameters) -> Reply<TermsChoiceJson> {
    let loan = Loan::Unasked { peer, purpose: read_purpose(&parameters.required("purpose")?)? };
    Ok(Json(api.run(Choose { loan, named: None, propose: false }).await?.0.into()))
}

/// What both sides signed, oldest first.
#[utoipa::path(get, path = "/v1/agreements", responses((status = 200, body = Items<AgreementJson>)),
    params(("who" = Option<String>, Query), Paged))]
async fn list_agreements(api: Api, parameters: Parameters) -> Reply<Items<AgreementJson>> {
    Ok(Json(Items::of(api.run(list(&api, parameters, Some(terms::State::Accepted)).await?).await?.0)))
}

/// The receipt of a grant after ISO/IEC TS 27560, as JSON-LD with its context inside.
#[utoipa::path(get, path = "/v1/grants/{id}/receipt", responses((status = 200, body = Object)))]
async fn show_receipt(api: Api, PathPart(id): PathPart) -> Reply<Value> {
    Ok(Json(receipt::linked_data(&api.run(Issue(id)).await?.0)))
}
