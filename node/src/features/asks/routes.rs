//! Routes under `/v1/asks`, which make, list, answer, decline and withdraw asks.

use allod_protocol::{
    model::answer::SOURCE_COMPUTED,
    sharing::terms::choice::Loan,
    step::command::{self, AskDirection, AskState, AskView, Delivery, Lending},
};
use axum::Json;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::alike;
use crate::{
    api::{
        Api, Body, DoneJson, Items, Paged, Parameters, PathPart, Reply, Routes, bad_parameter,
        input::{read_mode, read_mode_for, read_purpose, selectors},
        json::{AskDetailJson, AskFlagJson, AskJson, AskedSelectorJson, FieldJson},
        known_time, read_time, routes, time,
    },
    features::{
        agents,
        grants::routes::{GrantedJson, granted},
        records::computed,
        terms,
    },
};

pub fn routes() -> Routes {
    routes!("asks", [ask, asks, detail, answer, decline, withdraw]).merge(super::everybody::routes())
}

/// What `POST /v1/asks` takes.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct AskRequest {
    peer: String,
    /// What is required.
    selectors: Vec<String>,
    /// What is welcome.
    #[serde(default)]
    optional: Vec<String>,
    purpose: String,
    reason: Option<String>,
    benefit: Option<String>,
    /// RFC 3339.
    until: Option<String>,
    /// `follow` unless given, `once` or `reference`. With a computed answer it is always `once`.
    mode: Option<String>,
    /// The name of the company's own terms.
    terms: Option<String>,
}

/// An ask that is on its way.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct AskedJson {
    pub ask: String,
    /// `sent` or `queued`.
    pub state: String,
}

impl From<AskView> for AskJson {
    fn from(ask: AskView) -> Self {
        let selector = |(selector, required): (allod_protocol::model::path::Selector, bool)| AskedSelectorJson {
            selector: selector.to_string(),
            required,
            delicate: selector.is_delicate(),
        };
        Self {
            ask: ask.ask,
            peer: ask.peer,
            direction: if ask.direction == AskDirection::Incoming { "in" } else { "out" }.into(),
            selectors: ask.selectors.into_iter().map(selector).collect(),
            purpose: ask.purpose.as_str().to_owned(),
            reason: ask.reason,
            benefit: ask.benefit,
            mode: ask.mode.as_str().into(),
            until: ask.until.and_then(time),
            terms: ask.terms,
            at: known_time(ask.at),
            state: ask.state.as_str().into(),
            declined_because: ask.declined_because,
            grant: ask.grant,
            answers_grant: ask.answers_grant,
        }
    }
}

/// What `POST /v1/asks/{id}/answer` takes.
#[derive(Default, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct AnswerRequest {
    /// All that was asked unless given, optional selectors too, but nothing delicate. It must name something.
    pub only: Option<Vec<String>>,
    /// RFC 3339; as asked unless given.
    pub until: Option<String>,
    /// `follow`, `once` or `reference`; as asked unless given.
    pub mode: Option<String>,
    /// The terms to lend under; the person's default unless given.
    pub terms: Option<String>,
}

/// What `POST /v1/asks/{id}/decline` takes.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct DeclineRequest {
    reason: Option<String>,
}

/// Asks a peer to lend.
#[utoipa::path(post, path = "/v1/asks", request_body = AskRequest, responses((status = 200, body = AskedJson)))]
async fn ask(api: Api, Body(request): Body<AskRequest>) -> Reply<AskedJson> {
    let (required, optional) = (selectors(&request.selectors)?, selectors(&request.optional)?);
    let mode = read_mode_for(request.mode.as_deref(), [&required, &optional])?;
    let lending = Lending {
        peer: request.peer,
        selectors: required,
        purpose: read_purpose(&request.purpose)?,
        until: request.until.as_deref().map(read_time).transpose()?,
        mode,
        terms: request.terms,
    };
    let command = command::Ask { lending, optional, reason: request.reason, benefit: request.benefit };
    let (ask, told) = api.run(command).await?;
    let is_sent = told.first().is_some_and(|told| told.state == Delivery::Delivered);
    Ok(Json(AskedJson { ask, state: if is_sent { "sent" } else { "queued" }.into() }))
}

/// Asks both ways.
#[utoipa::path(get, path = "/v1/asks", responses((status = 200, body = Items<AskJson>)),
    params(("direction" = Option<String>, Query, description = "`in` or `out`"),
        ("open" = Option<bool>, Query, description = "Leaves out those that were answered or withdrawn"), Paged))]
async fn asks(api: Api, parameters: Parameters) -> Reply<Items<AskJson>> {
    let direction = parameters.word("direction", &[("in", AskDirection::Incoming), ("out", AskDirection::Outgoing)])?;
    let page = parameters.page()?;
    let (listing, _) = match parameters.flag("open")? {
        true => api.run(allod_protocol::operations::view::OpenAsks(direction, page)).await?,
        false => api.run(command::Asks { direction, page }).await?,
    };
    Ok(Json(Items::of(listing)))
}

/// One ask, with the exact values that would leave.
#[utoipa::path(get, path = "/v1/asks/{id}", operation_id = "ask_detail",
    responses((status = 200, body = AskDetailJson)))]
async fn detail(api: Api, PathPart(id): PathPart) -> Reply<AskDetailJson> {
    let ((ask, mut values), _) = api.run(command::AskDetail { ask: id }).await?;
    let flags = AskFlagJson::of(api.run(allod_protocol::exchanges::rules::FlagsOf(ask.ask.clone())).await?.0);
    let waits = ask.direction == AskDirection::Incoming && ask.state == AskState::Open;
    if waits {
        let asked = Vec::from_iter(ask.selectors.iter().map(|(selector, _)| selector.clone()));
        computed::preview(&api, &asked, command::Missing::Skipped, &mut values).await?;
    }
    let under = if waits { terms::routes::choice_for(&api, &ask.ask).await } else { None };
    let alike = alike::find(&api, &ask, &values).await?;
    let mut values = Vec::from_iter(values.into_iter().map(FieldJson::from));
    let agent = agents::routes::asking(&api, &ask).await?;
    if agent.is_some() {
        // A computed answer holds no text to clean, and keeps its type so that it can be worded.
        let stored = values.iter_mut().filter(|field| field.source != SOURCE_COMPUTED);
        stored.for_each(|field| field.value = agents::tools::handed(&field.value).into());
    }
    Ok(Json(AskDetailJson { ask: ask.into(), values, flags, under, alike, agent }))
}

/// Lends what was asked, or a part of it.
#[utoipa::path(post, path = "/v1/asks/{id}/answer", request_body = AnswerRequest,
    responses((status = 200, body = GrantedJson)))]
async fn answer(
    api: Api,
    PathPart(id): PathPart,
    proved: Option<axum::Extension<crate::api::gate::Proved>>,
    Body(request): Body<AnswerRequest>,
) -> Reply<GrantedJson> {
    agents::routes::check_answer(&api, &id, proved).await?;
    let until = request.until.as_deref().map(read_time).transpose()?;
    let mode = request.mode.as_deref().map(read_mode).transpose()?;
    let only = match request.only {
        Some(only) => selectors(&only)?,
        None => {
            let ((ask, _), _) = api.run(command::AskDetail { ask: id.clone() }).await?;
            ask.selectors.into_iter().map(|asked| asked.0).filter(|one| !one.is_delicate()).collect()
        }
    };
    // A form in which nothing was ticked lends nothing.
    if only.is_empty() {
        return Err(bad_parameter("only", "names nothing").into());
    }
    let answers = computed::leaving(&api, &only).await?;
    let lend = || command::AnswerAsk { ask: id.clone(), only: only.clone(), until, mode, terms: request.terms.clone() };
    let command = || command::WithAnswers(answers.clone(), lend());
    granted(terms::routes::lend(&api, Loan::Asked(id.clone()), request.terms.clone(), command).await?)
}

/// Does not lend.
#[utoipa::path(post, path = "/v1/asks/{id}/decline", request_body = DeclineRequest,
    responses((status = 200, body = DoneJson)))]
async fn decline(api: Api, PathPart(id): PathPart, Body(request): Body<DeclineRequest>) -> Reply<DoneJson> {
    api.run(command::DeclineAsk { ask: id, reason: request.reason }).await?;
    Ok(Json(DoneJson::done()))
}

/// Takes our own ask back.
#[utoipa::path(post, path = "/v1/asks/{id}/withdraw", responses((status = 200, body = DoneJson)))]
async fn withdraw(api: Api, PathPart(id): PathPart) -> Reply<DoneJson> {
    api.run(command::WithdrawAsk { ask: id }).await?;
    Ok(Json(DoneJson::done()))
}
