//! `/v1/terms`, `/v1/proposals` and `/v1/agreements`, and the receipt of a grant.

use allod_protocol::{
    command::{Answer, Command, Told},
    terms::{
        self, Response, View,
        choice::{Choose, Loan},
        receipt::Issue,
        sets::{self, Sets},
    },
};
use axum::{Json, extract::State};
use clap::ValueEnum;
use serde::{Deserialize, Serialize};
use serde_json::Value;
use utoipa::ToSchema;
use utoipa_axum::{router::OpenApiRouter, routes};

use super::{
    json::{AgreementJson, ProposalJson, TermsChoiceJson, TermsJson},
    letter, receipt,
};
use crate::{
    api::{
        Api,
        errors::{ErrorJson, read_time},
        input::{Body, Parameters, PathPart, bad_parameter},
        reply::{Items, Reply, told},
    },
    failure::Failure,
    letter::Letter,
    messages::Lang,
};

pub fn routes() -> OpenApiRouter<Api> {
    OpenApiRouter::new()
        .routes(routes!(list_terms, new_terms))
        .routes(routes!(show_terms))
        .routes(routes!(default_terms))
        .routes(routes!(terms_letter))
        .routes(routes!(accept_terms))
        .routes(routes!(list_proposals, propose_terms))
        .routes(routes!(show_proposal))
        .routes(routes!(answer_proposal))
        .routes(routes!(list_agreements))
        .routes(routes!(show_receipt))
}

/// Runs a command that lends. If its terms were never proposed, this proposes them and tries again: a company that accepts them in
/// advance has signed by the time it acknowledges them.
pub async fn lend(
    api: &Api,
    loan: Loan,
    named: Option<String>,
    command: impl Fn() -> Command,
) -> Result<Answer, Failure> {
    match api.ask(command()).await {
        Err(failure) if failure.id == "terms-not-signed" => {
            api.run(Choose { loan, named, propose: true }).await?;
            api.ask(command()).await
        }
        other => other,
    }
}

/// The terms that the answer to an ask would go under. If there are none, answering says why.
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

/// Runs a task that writes the record `terms/RECORD`.
async fn change(api: &Api, record: &str, task: Sets) -> Result<Vec<sets::Listed>, Failure> {
    let sets = api.run(task).await?.0;
    api.changed([format!("terms/{record}")]).await;
    Ok(sets)
}

/// The ready sets of terms, and our own.
#[utoipa::path(get, path = "/v1/terms", tag = "terms",
    responses((status = 200, body = Items<TermsJson>), (status = "default", body = ErrorJson)))]
async fn list_terms(State(api): State<Api>) -> Reply<Items<TermsJson>> {
    Ok(Json(Items::all(api.run(Sets::List).await?.0)))
}

/// Writes a set of our own.
#[utoipa::path(post, path = "/v1/terms", tag = "terms", request_body = NewTermsRequest,
    responses((status = 200, body = TermsJson), (status = "default", body = ErrorJson)))]
async fn new_terms(State(api): State<Api>, Body(new): Body<NewTermsRequest>) -> Reply<TermsJson> {
    let task = Sets::New { name: new.name.clone(), clauses: new.clauses, replace: new.replace };
    Ok(Json(change(&api, &new.name, task).await?.remove(0).into()))
}

/// One set.
#[utoipa::path(get, path = "/v1/terms/{name}", tag = "terms", params(("name" = String, Path)),
    responses((status = 200, body = TermsJson), (status = "default", body = ErrorJson)))]
async fn show_terms(State(api): State<Api>, PathPart(name): PathPart) -> Reply<TermsJson> {
    Ok(Json(api.run(Sets::Show(name)).await?.0.remove(0).into()))
}

/// From now on a company has to sign this set before it is lent anything.
#[utoipa::path(post, path = "/v1/terms/{name}/default", tag = "terms", params(("name" = String, Path)), request_body = DefaultTermsRequest,
    responses((status = 200, body = TermsJson), (status = "default", body = ErrorJson)))]
async fn default_terms(
    State(api): State<Api>,
    PathPart(name): PathPart,
    Body(request): Body<DefaultTermsRequest>,
) -> Reply<TermsJson> {
    let task = Sets::Default { name, scope: request.scope.unwrap_or_else(|| sets::ALL.to_owned()) };
    Ok(Json(change(&api, sets::DEFAULTS, task).await?.remove(0).into()))
}

/// A letter that proposes a set to a company without Allod. Nothing is sent or stored.
#[utoipa::path(get, path = "/v1/terms/{name}/letter", tag = "terms",
    params(("name" = String, Path), ("who" = String, Query), ("lang" = Option<String>, Query, description = "`en` or `fr`")),
    responses((status = 200, body = Letter), (status = "default", body = ErrorJson)))]
async fn terms_letter(State(api): State<Api>, PathPart(name): PathPart, mut parameters: Parameters) -> Reply<Letter> {
    let who = parameters.one("who")?.ok_or_else(|| bad_parameter("who", "is missing"))?;
    let lang = Lang::of_locale(&parameters.one("lang")?.unwrap_or_default());
    parameters.finish()?;
    let set = api.run(Sets::Show(name)).await?.0.remove(0).into();
    letter::write(&api, &who, &set, lang).await.map(Json)
}

/// From now on this company signs these sets, and no others, without being asked.
#[utoipa::path(post, path = "/v1/accepted-terms", tag = "terms", request_body = AcceptTermsRequest,
    responses((status = 200, body = Items<TermsJson>), (status = "default", body = ErrorJson)))]
async fn accept_terms(State(api): State<Api>, Body(request): Body<AcceptTermsRequest>) -> Reply<Items<TermsJson>> {
    Ok(Json(Items::all(change(&api, sets::ACCEPTED, Sets::Accept(request.terms)).await?)))
}

/// Reads a proposal again after a step, since the peer's answer can have come with its acknowledgement.
async fn sent(api: &Api, (view, peers): (View, Vec<Told>)) -> Reply<ProposalJson> {
    let now = api.run(terms::Show(view.proposal.shown.long())).await?.0;
    Ok(Json(ProposalJson { told: told(peers), ..now.into() }))
}

/// Signs a set of terms and sends it to a company.
#[utoipa::path(post, path = "/v1/proposals", tag = "terms", request_body = ProposeTermsRequest,
    responses((status = 200, body = ProposalJson), (status = "default", body = ErrorJson)))]
async fn propose_terms(State(api): State<Api>, Body(new): Body<ProposeTermsRequest>) -> Reply<ProposalJson> {
    let until = new.until.as_deref().map(read_time).transpose()?;
    sent(&api, api.run(terms::Propose { peer: new.who, terms: new.terms, until }).await?).await
}

fn list(mut parameters: Parameters, state: Option<terms::State>) -> Result<terms::List, Failure> {
    let list = terms::List { peer: parameters.one("who")?, state, page: parameters.page()? };
    parameters.finish().map(|()| list)
}

/// Proposals, oldest first.
#[utoipa::path(get, path = "/v1/proposals", tag = "terms",
    params(
        ("who" = Option<String>, Query), ("state" = Option<String>, Query, description = "`proposed` or `countered`"),
        ("limit" = Option<usize>, Query), ("after" = Option<String>, Query)),
    responses((status = 200, body = Items<ProposalJson>), (status = "default", body = ErrorJson)))]
async fn list_proposals(State(api): State<Api>, mut parameters: Parameters) -> Reply<Items<ProposalJson>> {
    let state = match parameters.one("state")?.as_deref() {
        None => None,
        Some("proposed") => Some(terms::State::Proposed),
        Some("countered") => Some(terms::State::Countered),
        Some(_) => return Err(bad_parameter("state", "is not proposed or countered")),
    };
    Ok(Json(Items::of(api.run(list(parameters, state)?).await?.0)))
}

/// One proposal, by its own id or that of its agreement.
#[utoipa::path(get, path = "/v1/proposals/{id}", tag = "terms", params(("id" = String, Path)),
    responses((status = 200, body = ProposalJson), (status = "default", body = ErrorJson)))]
async fn show_proposal(State(api): State<Api>, PathPart(id): PathPart) -> Reply<ProposalJson> {
    Ok(Json(api.run(terms::Show(id)).await?.0.into()))
}

/// Answers a proposal or a counter-offer. With an ask's id it answers that ask's terms, and `decline` proposes the person's own.
#[utoipa::path(post, path = "/v1/proposals/{id}/answer", tag = "terms", params(("id" = String, Path)), request_body = AnswerTermsRequest,
    responses((status = 200, body = ProposalJson), (status = "default", body = ErrorJson)))]
async fn answer_proposal(
    State(api): State<Api>,
    PathPart(id): PathPart,
    Body(request): Body<AnswerTermsRequest>,
) -> Reply<ProposalJson> {
    let response = match (request.answer, request.terms) {
        (TermsAnswerWord::Accept, None) => Response::Accept,
        (TermsAnswerWord::Decline, None) => Response::Decline,
        (TermsAnswerWord::Counter, Some(name)) => Response::Counter(name),
        _ => return Err(bad_parameter("terms", "goes with counter, and only with it")),
    };
    sent(&api, api.run(terms::Reply { id, response }).await?).await
}

/// What both sides signed, oldest first.
#[utoipa::path(get, path = "/v1/agreements", tag = "terms",
    params(("who" = Option<String>, Query), ("limit" = Option<usize>, Query), ("after" = Option<String>, Query)),
    responses((status = 200, body = Items<AgreementJson>), (status = "default", body = ErrorJson)))]
async fn list_agreements(State(api): State<Api>, parameters: Parameters) -> Reply<Items<AgreementJson>> {
    Ok(Json(Items::of(api.run(list(parameters, Some(terms::State::Accepted))?).await?.0)))
}

/// The receipt of a grant after ISO/IEC TS 27560, as JSON-LD with its context inside.
#[utoipa::path(get, path = "/v1/grants/{id}/receipt", tag = "terms", params(("id" = String, Path)),
    responses((status = 200, body = Object), (status = "default", body = ErrorJson)))]
async fn show_receipt(State(api): State<Api>, PathPart(id): PathPart) -> Reply<Value> {
    Ok(Json(receipt::linked_data(&api.run(Issue(id)).await?.0)))
}
