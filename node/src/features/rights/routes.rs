//! Routes under `/v1/rights`, which make, list, answer and withdraw rights requests.

use allod_protocol::{
    exchanges::rights::{self, Explanation, Step, View},
    step::command::DeliveryStatus,
};
use axum::Json;

use super::{
    json::{NewRightRequest, RequestJson, RightAnswerRequest, SentRequestJson},
    letters::routes as letters,
    outcome, parts,
};
use crate::{
    api::{Api, Body, Items, Paged, Parameters, PathPart, Reply, Routes, routes, told},
    features::companies::who,
};

pub fn routes() -> Routes {
    routes!("rights", [request_right, list_rights, show_right, answer_right, withdraw_right])
        .merge(outcome::routes())
        .merge(parts::routes())
        .merge(letters::routes())
}

fn sent((view, peers): (View, Vec<DeliveryStatus>)) -> Json<SentRequestJson> {
    Json(SentRequestJson { request: view.into(), via: "allod".to_owned(), files: Vec::new(), told: told(peers) })
}

/// Asks a company for access or erasure. This also works after the relationship has ended.
#[utoipa::path(post, path = "/v1/rights", request_body = NewRightRequest,
    responses((status = 200, body = SentRequestJson)))]
async fn request_right(api: Api, Body(new): Body<NewRightRequest>) -> Reply<SentRequestJson> {
    let peer = who::peer(&api, new.who).await?;
    Ok(api.run(rights::New { peer, right: new.right.into(), paths: new.paths, text: new.text }).await.map(sent)?)
}

/// Requests both ways, oldest first.
#[utoipa::path(get, path = "/v1/rights", responses((status = 200, body = Items<RequestJson>)),
    params(("direction" = Option<String>, Query, description = "`in` or `out`"), Paged))]
async fn list_rights(api: Api, parameters: Parameters) -> Reply<Items<RequestJson>> {
    let ours = parameters.word("direction", &[("in", false), ("out", true)])?;
    let page = parameters.page()?;
    Ok(letters::list(&api, ours, page).await.map(Json)?)
}

/// One request.
#[utoipa::path(get, path = "/v1/rights/{id}", responses((status = 200, body = RequestJson)))]
async fn show_right(api: Api, PathPart(id): PathPart) -> Reply<RequestJson> {
    Ok(letters::find(&api, &id).await.map(Json)?)
}

/// Signs the company's answer, or takes two more months. `done` and `partly` give, erase or correct the records about
/// the person.
#[utoipa::path(post, path = "/v1/rights/{id}/answer", request_body = RightAnswerRequest,
    responses((status = 200, body = SentRequestJson)))]
async fn answer_right(
    api: Api,
    PathPart(request): PathPart,
    Body(answer): Body<RightAnswerRequest>,
) -> Reply<SentRequestJson> {
    Ok(outcome::answer(&api, request, answer).await.map(sent)?)
}

/// Withdraws a request of ours.
#[utoipa::path(post, path = "/v1/rights/{id}/withdraw", responses((status = 200, body = SentRequestJson)))]
async fn withdraw_right(api: Api, PathPart(request): PathPart) -> Reply<SentRequestJson> {
    Ok(api
        .run(rights::Reply { request, step: Step::Withdrawn, explanation: Explanation::default() })
        .await
        .map(sent)?)
}
