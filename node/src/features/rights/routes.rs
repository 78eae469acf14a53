//! Routes under `/v1/rights`, which make, list, answer and withdraw rights requests.

use allod_protocol::{
    exchanges::rights::{self, Explanation, Step, View},
    operations::fulfil::clues::Gather,
    step::command::DeliveryStatus,
};
use axum::Json;

use super::{
    json::{NewRightRequest, OutcomeWord, RequestJson, RightAnswerRequest, SentRequestJson},
    letters::{replies, routes as letters, sending},
    outcome, parts,
    probable::{self, GuessesJson, Sought},
};
use crate::{
    api::{Api, Body, Items, Paged, Parameters, PathPart, Reply, Routes, routes, told},
    features::companies::who,
    shards::Others,
};

pub fn routes() -> Routes {
    routes!("rights", [request_right, list_rights, show_right, answer_right, withdraw_right])
        .merge(outcome::routes())
        .merge(parts::routes())
        .merge(letters::routes())
        .merge(sending::routes())
        .merge(replies::routes())
}

fn sent((view, peers): (View, Vec<DeliveryStatus>)) -> Json<SentRequestJson> {
    let (via, files, left_out) = ("allod".to_owned(), Vec::new(), Vec::new());
    Json(SentRequestJson { request: view.into(), via, files, told: told(peers), left_out, left_out_more: None })
}

/// Asks a company for access or erasure. This also works after the relationship has ended.
#[utoipa::path(post, path = "/v1/rights", request_body = NewRightRequest,
    responses((status = 200, body = SentRequestJson)))]
async fn request_right(api: Api, Body(new): Body<NewRightRequest>) -> Reply<SentRequestJson> {
    let peer = who::peer(&api, new.who).await?;
    Ok(api.run(rights::New { peer, right: new.right.into(), paths: new.paths, text: new.text }).await.map(sent)?)
}

/// Requests both ways, oldest first, of all shards.
#[utoipa::path(get, path = "/v1/rights", responses((status = 200, body = Items<RequestJson>)),
    params(("direction" = Option<String>, Query, description = "`in` or `out`"),
        ("waiting" = Option<bool>, Query, description = "Only those that wait for our answer, by due date"), Paged))]
async fn list_rights(api: Api, others: Others, parameters: Parameters) -> Reply<Items<RequestJson>> {
    let ours = parameters.word("direction", &[("in", false), ("out", true)])?;
    let (page, is_waiting) = (parameters.page()?, parameters.flag("waiting")?);
    let own = if is_waiting {
        Items::of(api.run(rights::ListWaiting(others.own_page(&page))).await?.0)
    } else {
        letters::list(&api, ours, others.own_page(&page)).await?
    };
    let is_by_due = is_waiting || ours == Some(false);
    let order = |request: &RequestJson| {
        let due = request.next.as_ref().filter(|_| is_by_due).map(|_| request.due.clone());
        (due.is_none(), due, request.asked.clone())
    };
    Ok(Json(others.merge(&page, own, order).await))
}

/// One request.
#[utoipa::path(get, path = "/v1/rights/{id}", responses((status = 200, body = RequestJson)))]
async fn show_right(api: Api, PathPart(id): PathPart) -> Reply<RequestJson> {
    Ok(Json(sending::with_outgoing(&api, letters::find(&api, &id).await?).await?))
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
    let mut guesses = GuessesJson::default();
    if matches!(answer.outcome, OutcomeWord::Done | OutcomeWord::Partly) {
        let asker = api.run(Gather(request.clone())).await?.0;
        guesses = probable::guess(&api, asker, Sought::default()).await?.unwrap_or_default();
        guesses.probable.retain(|one| !answer.include.contains(&one.record));
    }
    let Json(answered) = sent(outcome::answer(&api, request, answer).await?);
    let (left_out, left_out_more) = (guesses.probable, Some(guesses.more).filter(|more| *more > 0));
    Ok(Json(SentRequestJson { left_out, left_out_more, ..answered }))
}

/// Withdraws a request of ours.
#[utoipa::path(post, path = "/v1/rights/{id}/withdraw", responses((status = 200, body = SentRequestJson)))]
async fn withdraw_right(api: Api, PathPart(request): PathPart) -> Reply<SentRequestJson> {
    Ok(api
        .run(rights::Reply { request, step: Step::Withdrawn, explanation: Explanation::default() })
        .await
        .map(sent)?)
}
