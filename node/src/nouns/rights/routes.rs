//! `/v1/rights`: requests for access or erasure, their deadlines and their answers.

use allod_protocol::{
    command::Told,
    rights::{self, Answered, Explanation, Right, Step, View},
};
use axum::{Json, extract::State};
use clap::ValueEnum;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;
use utoipa_axum::{router::OpenApiRouter, routes};

use super::outcome::{self, RightOutcomeJson};
use crate::api::{
    Api,
    errors::ErrorJson,
    input::{Body, Parameters, PathPart, bad_parameter},
    reply::{Items, Reply, ToldJson, known_time, told},
};
use crate::nouns::letters::routes::{self as letters, LetterJson};

pub fn routes() -> OpenApiRouter<Api> {
    outcome::routes()
        .routes(routes!(request_right, list_rights))
        .routes(routes!(show_right))
        .routes(routes!(answer_right))
        .routes(routes!(withdraw_right))
        .merge(letters::routes())
}

/// One of the nine rights.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema, ValueEnum)]
#[serde(rename_all = "lowercase")]
pub enum RightWord {
    Access,
    Erase,
    Port,
    Rectify,
    Restrict,
    Object,
    Review,
    Cancel,
    Undo,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema, ValueEnum)]
#[serde(rename_all = "lowercase")]
pub enum OutcomeWord {
    Done,
    Partly,
    Refuse,
    Extend,
}

impl RightWord {
    /// The id of one of its sentences.
    pub fn message(self, family: &str) -> String {
        format!("{family}-{}", Right::from(self).word())
    }
}

// Both enums list the rights in the same order.
impl From<RightWord> for Right {
    fn from(word: RightWord) -> Self {
        Self::ALL[word as usize]
    }
}

impl From<Right> for RightWord {
    fn from(right: Right) -> Self {
        Self::value_variants()[right as usize]
    }
}

/// What `POST /v1/rights` takes.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct NewRightRequest {
    pub who: String,
    pub right: RightWord,
    /// Records, fields or columns; none for everything.
    #[serde(default)]
    #[schema(max_items = 256)]
    pub paths: Vec<String>,
    #[serde(default)]
    #[schema(max_length = 2048)]
    pub text: String,
}

/// What `POST /v1/rights/{id}/answer` takes. Every outcome but `done` needs a ground or a text.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct RightAnswerRequest {
    pub outcome: OutcomeWord,
    #[serde(default)]
    #[schema(max_length = 2048)]
    pub ground: String,
    #[serde(default)]
    #[schema(max_length = 2048)]
    pub text: String,
    /// Others to whom the request was passed on.
    #[serde(default)]
    #[schema(max_items = 64)]
    pub told: Vec<String>,
    /// With `partly`: the kinds, records, fields or columns to leave out. A partial erasure without any keeps all own records.
    #[serde(default)]
    pub keep: Vec<String>,
    /// With `partly`: until when they are kept, as RFC 3339.
    pub until: Option<String>,
    /// The company did it in another way, and its node only signs the answer.
    #[serde(default)]
    pub by_hand: bool,
}

/// One request.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct RequestJson {
    pub request: String,
    pub who: String,
    /// `in` or `out`.
    pub direction: String,
    pub right: RightWord,
    pub paths: Vec<String>,
    pub text: String,
    /// Only for a request by letter. Its state can also be `draft`, `paused` or `complained`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub letter: Option<LetterJson>,
    /// `waiting`, `extended`, `overdue`, `answered`, `partly`, `refused` or `withdrawn`.
    pub state: String,
    pub asked: String,
    /// The time of the company's receipt. Until there is one, `due` counts from `asked`.
    pub received: Option<String>,
    /// The last second of the last day, in UTC.
    pub due: String,
    /// None once the request has ended.
    pub next: Option<NextStepJson>,
    pub extension: Option<ExplanationJson>,
    pub answer: Option<ExplanationJson>,
    /// The other side is frozen or was restored lately, so it may not be who it was.
    pub in_doubt: bool,
    #[serde(flatten)]
    pub outcome: RightOutcomeJson,
}

/// What our side should do next.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct NextStepJson {
    /// `answer` by that time, or `remind` after it. For a letter also `send`, `resume`, `complain` or `inquire`.
    pub what: String,
    pub to: String,
    pub on: String,
}

/// An answer or an extension, in its writer's words.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct ExplanationJson {
    pub at: String,
    pub ground: String,
    pub text: String,
    /// Others to whom the request was passed on.
    pub passed_to: Vec<String>,
}

/// A request after a step of ours.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct SentRequestJson {
    #[serde(flatten)]
    pub request: RequestJson,
    /// How it went out: `allod` or `letter`.
    pub via: String,
    /// The letters that were written; none when it goes by Allod.
    pub files: Vec<String>,
    pub told: Vec<ToldJson>,
}

impl From<View> for RequestJson {
    fn from(View { request, peer, state, in_doubt, transfer }: View) -> Self {
        let due = known_time(request.answer_due());
        let (direction, what) = if request.is_ours { ("out", "remind") } else { ("in", "answer") };
        let explained = |Answered { at, explanation: Explanation { ground, text, told }, .. }| ExplanationJson {
            at: known_time(at),
            ground,
            text,
            passed_to: told,
        };
        Self {
            outcome: RightOutcomeJson::of(&request, transfer),
            request: request.shown.long(),
            next: request.end.is_none().then(|| NextStepJson {
                what: what.to_owned(),
                to: peer.clone(),
                on: due.clone(),
            }),
            who: peer,
            direction: direction.to_owned(),
            right: request.body.right.into(),
            paths: request.body.paths,
            text: request.body.text,
            state: format!("{state:?}").to_lowercase(),
            asked: known_time(request.body.asked),
            received: request.body.received.map(known_time),
            due,
            extension: request.extension.map(explained),
            answer: request.end.map(explained),
            in_doubt,
            letter: None,
        }
    }
}

fn sent((view, peers): (View, Vec<Told>)) -> Json<SentRequestJson> {
    Json(SentRequestJson { request: view.into(), via: "allod".to_owned(), files: Vec::new(), told: told(peers) })
}

/// Asks a company for access or erasure. This also works after the relationship has ended.
#[utoipa::path(post, path = "/v1/rights", tag = "rights", request_body = NewRightRequest,
    responses((status = 200, body = SentRequestJson), (status = "default", body = ErrorJson)))]
async fn request_right(State(api): State<Api>, Body(new): Body<NewRightRequest>) -> Reply<SentRequestJson> {
    api.run(rights::New { peer: new.who, right: new.right.into(), paths: new.paths, text: new.text }).await.map(sent)
}

/// Requests both ways, oldest first.
#[utoipa::path(get, path = "/v1/rights", tag = "rights",
    params(
        ("direction" = Option<String>, Query, description = "`in` or `out`"),
        ("limit" = Option<usize>, Query), ("after" = Option<String>, Query)),
    responses((status = 200, body = Items<RequestJson>), (status = "default", body = ErrorJson)))]
async fn list_rights(State(api): State<Api>, mut parameters: Parameters) -> Reply<Items<RequestJson>> {
    let ours = match parameters.one("direction")?.as_deref() {
        None => None,
        Some("in") => Some(false),
        Some("out") => Some(true),
        Some(_) => return Err(bad_parameter("direction", "is not in or out")),
    };
    let page = parameters.page()?;
    parameters.finish()?;
    letters::list(&api, ours, page).await.map(Json)
}

/// One request.
#[utoipa::path(get, path = "/v1/rights/{id}", tag = "rights", params(("id" = String, Path)),
    responses((status = 200, body = RequestJson), (status = "default", body = ErrorJson)))]
async fn show_right(State(api): State<Api>, PathPart(id): PathPart) -> Reply<RequestJson> {
    letters::find(&api, &id).await.map(Json)
}

/// Signs the company's answer, or takes two more months. `done` and `partly` give, erase or correct the records about the person.
#[utoipa::path(post, path = "/v1/rights/{id}/answer", tag = "rights", params(("id" = String, Path)), request_body = RightAnswerRequest,
    responses((status = 200, body = SentRequestJson), (status = "default", body = ErrorJson)))]
async fn answer_right(
    State(api): State<Api>,
    PathPart(request): PathPart,
    Body(answer): Body<RightAnswerRequest>,
) -> Reply<SentRequestJson> {
    outcome::answer(&api, request, answer).await.map(sent)
}

/// Withdraws a request of ours.
#[utoipa::path(post, path = "/v1/rights/{id}/withdraw", tag = "rights", params(("id" = String, Path)),
    responses((status = 200, body = SentRequestJson), (status = "default", body = ErrorJson)))]
async fn withdraw_right(State(api): State<Api>, PathPart(request): PathPart) -> Reply<SentRequestJson> {
    api.run(rights::Reply { request, step: Step::Withdrawn, explanation: Explanation::default() }).await.map(sent)
}
