//! `/v1/rights`: requests for access or erasure, their deadlines and their answers.

use allod_protocol::{
    command::Told,
    rights::{self, Explanation, Step, View},
};
use axum::{Json, extract::State};
use utoipa_axum::{router::OpenApiRouter, routes};

use super::{
    json::{NewRightRequest, RequestJson, RightAnswerRequest, SentRequestJson},
    letters::routes as letters,
    outcome,
};
use crate::api::{
    Api,
    errors::ErrorJson,
    input::{Body, Parameters, PathPart, bad_parameter},
    reply::{Items, Reply, told},
};

pub fn routes() -> OpenApiRouter<Api> {
    outcome::routes()
        .routes(routes!(request_right, list_rights))
        .routes(routes!(show_right))
        .routes(routes!(answer_right))
        .routes(routes!(withdraw_right))
        .merge(letters::routes())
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
