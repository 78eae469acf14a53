//! Runs a call with an `Idempotency-Key` only once, as the IETF's draft of that header describes.
//!
//! This layer comes directly before the handlers, so it runs at the node that makes the change.
//! The engine writes the call's row together with that change. A call without a row has therefore
//! changed nothing, however it ended, and may run again. Only the shard's one writer gets here, so
//! the calls in progress are tracked in its memory.

use std::{
    collections::BTreeSet,
    sync::{Arc, Mutex},
    time::Duration,
};

use allod_api::{GatewayConfirm, GatewayPassed, Operation, ReadParcel, Route};
use allod_handlers::server::{Api, ApiError, Reply, Routes, input::BufferedBody, internal_failure};
use allod_protocol::{back_office::feed::Cursor, model::limits::STEP_MAX_BYTES, step::task::Rider};
use allod_runtime::{failure::NodeRefusal, system::locked};
use allod_shop_engine::idempotency::{
    CallStatus, FindCall, IdempotentCall, RemoveExpiredCalls, StoreAnswer,
};
use axum::{
    Json,
    body::{Body, to_bytes},
    extract::{MatchedPath, Request, State},
    http::request::Parts,
    middleware::{self, Next},
    response::{IntoResponse, Response},
};
use serde_json::{Map, Value};
use tokio::time::sleep;

use crate::idempotency_key;

/// The calls whose answers hold what a customer lends, or her account. None of it is stored: their
/// handlers get [`RepeatedCall`], and read again.
const UNSTORED_ROUTES: [Route; 3] = [
    GatewayPassed::ROUTE,
    GatewayConfirm::ROUTE,
    ReadParcel::ROUTE,
];
/// The members of the other answers that an erasure would have to remove. They only repeat the
/// request, so they are taken from that and never stored.
const ECHOED_MEMBERS: [&str; 2] = ["text", "customer"];
/// The pause between two removals of expired calls.
const CLEANUP_PAUSE: Duration = Duration::from_mins(10);

/// Marks a call that has run before, for its handler. It holds the end of the feed at that time.
#[derive(Clone, Copy)]
pub struct RepeatedCall(pub Cursor);

/// What is stored of a call's answer.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Replay {
    /// The answer, which a repetition gets again.
    StoredAnswer,
    /// Nothing. A repetition runs the handler again, with [`RepeatedCall`].
    RunHandler,
}

/// The ids of the calls in progress.
#[derive(Default)]
struct RunningCalls(Mutex<BTreeSet<[u8; 16]>>);

/// Marks one call as in progress, until it is dropped.
struct RunningCallGuard {
    running: Arc<RunningCalls>,
    id: [u8; 16],
}

impl RunningCallGuard {
    /// Returns `None` if a call with this id is already in progress.
    fn acquire(api: &Api, id: [u8; 16]) -> Option<Self> {
        let running = api.state::<RunningCalls>();
        let is_new = locked(&running.0).insert(id);
        is_new.then(|| Self { running, id })
    }
}

impl Drop for RunningCallGuard {
    fn drop(&mut self) {
        locked(&self.running.0).remove(&self.id);
    }
}

/// Puts this layer in front of some routes.
pub fn add_layer(mut routes: Routes, api: &Api) -> Routes {
    let layer = middleware::from_fn_with_state(api.clone(), handle_call);
    routes.router = routes.router.route_layer(layer);
    routes
}

async fn handle_call(
    State(api): State<Api>,
    route: MatchedPath,
    request: Request,
    handler: Next,
) -> Result<Response, ApiError> {
    let (head, body) = request.into_parts();
    if !idempotency_key::is_given(&head) {
        return Ok(handler.run(Request::from_parts(head, body)).await);
    }

    let call = idempotency_key::identify_call(&head)?;
    let is_this_route = |unstored: &Route| unstored.matches(head.method.as_str(), route.as_str());
    let replay = if UNSTORED_ROUTES.iter().any(is_this_route) {
        Replay::RunHandler
    } else {
        Replay::StoredAnswer
    };
    let guard = RunningCallGuard::acquire(&api, call.id).ok_or(NodeRefusal::CallUnderWay {})?;

    // A caller who has disconnected is the one who will repeat the call, and needs its answer then.
    let work = move |api: Api| async move {
        let _guard = guard;
        run_or_replay(&api, call, replay, head, handler).await
    };
    Ok(api.run_to_completion(work).await?)
}

/// Runs a new call and stores its answer, or answers a repetition.
async fn run_or_replay(
    api: &Api,
    call: IdempotentCall,
    replay: Replay,
    mut head: Parts,
    handler: Next,
) -> Reply<Response> {
    let run_handler = |head| handler.run(Request::from_parts(head, Body::empty()));
    match api.output(FindCall(call)).await? {
        CallStatus::Conflict => Err(NodeRefusal::CallKeyReused {}.into()),
        CallStatus::QuotaExceeded => Err(NodeRefusal::TooManyCalls {}.into()),
        CallStatus::Done { feed, .. } if replay == Replay::RunHandler => {
            head.extensions.insert(RepeatedCall(feed));
            Ok(run_handler(head).await)
        }
        CallStatus::Done { answer, .. } => {
            let stored = answer.ok_or(NodeRefusal::CallAnswerLost {})?;
            let body = head.extensions.get::<BufferedBody>();
            let request = body.map(BufferedBody::as_ref).unwrap_or_default();
            let answer =
                rebuild_answer(&stored, request).ok_or_else(|| internal_failure("calls"))?;
            Ok(Json(answer).into_response())
        }
        CallStatus::New => {
            // The engine writes the rider's row in the step that makes the handler's change.
            let rider: Arc<dyn Rider> = Arc::new(call);
            head.extensions.insert(Arc::downgrade(&rider));
            let response = run_handler(head).await;
            store_if_successful(api, call, replay, response).await
        }
    }
}

/// Stores what a repetition needs of a successful response, and returns the response.
async fn store_if_successful(
    api: &Api,
    call: IdempotentCall,
    replay: Replay,
    response: Response,
) -> Reply<Response> {
    if !response.status().is_success() {
        return Ok(response);
    }

    let (parts, body) = response.into_parts();
    let body = to_bytes(body, usize::MAX)
        .await
        .map_err(|_| internal_failure("calls"))?;
    let stored = match replay {
        Replay::RunHandler => Some(String::new()),
        Replay::StoredAnswer => strip_answer(&body),
    };
    if let Some(stored) = stored {
        // If this fails, the caller still gets the answer, and a repetition learns that it was
        // lost.
        let _ = api.output(StoreAnswer(call, stored)).await;
    }
    Ok(Response::from_parts(parts, body.into()))
}

/// The answer as it is stored, without the values that echo the request. It is `None` if the answer
/// is no JSON object, or is too large.
fn strip_answer(body: &[u8]) -> Option<String> {
    let mut answer: Map<String, Value> = serde_json::from_slice(body).ok()?;
    for (_, value) in echoed_members(&mut answer) {
        *value = Value::Null;
    }
    Some(Value::Object(answer).to_string()).filter(|text| text.len() <= STEP_MAX_BYTES)
}

/// Rebuilds an answer from its stored form and the repeated request.
fn rebuild_answer(stored: &str, request: &[u8]) -> Option<Map<String, Value>> {
    let mut answer = serde_json::from_str(stored).ok()?;
    let request: Value = serde_json::from_slice(request).unwrap_or_default();
    for (name, value) in echoed_members(&mut answer) {
        *value = request[name].clone();
    }
    Some(answer)
}

fn echoed_members(answer: &mut Map<String, Value>) -> impl Iterator<Item = (&String, &mut Value)> {
    answer
        .iter_mut()
        .filter(|(name, _)| ECHOED_MEMBERS.contains(&name.as_str()))
}

/// Removes the stored calls once they are a day old. It never returns.
pub async fn remove_expired_forever(api: Api) {
    loop {
        sleep(CLEANUP_PAUSE).await;
        while api.output(RemoveExpiredCalls).await == Ok(true) {}
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn a_message_and_a_customer_number_are_not_stored_and_come_back_from_the_request() {
        for request in [
            json!({ "text": "Dear Ana" }),
            json!({ "customer": "Ana-7" }),
        ] {
            let mut answer = request.clone();
            answer["number"] = 1.into();
            let stored = strip_answer(answer.to_string().as_bytes()).unwrap();
            assert!(!stored.contains("Ana"), "{stored}");
            assert_eq!(
                rebuild_answer(&stored, request.to_string().as_bytes()).map(Value::Object),
                Some(answer)
            );
        }
    }
}
