//! Carries a call with an `Idempotency-Key` out once, as the IETF's draft of that header describes.
//!
//! This layer stands right in front of the handlers, so it runs at the shard that makes the change.
//! The engine writes the call's row together with that change. A call without a row has therefore
//! changed nothing, however it ended, and may run again. Only the shard's one writer gets here, so
//! the calls under way are known in its memory.

use std::{
    collections::BTreeSet,
    sync::{Arc, Mutex},
    time::Duration,
};

use allod_api::{GatewayConfirm, GatewayPassed, Operation};
use allod_app::server::{Api, ApiError, Reply, Routes, input::BufferedBody, internal_failure};
use allod_core::{failure::NodeRefusal, system::locked};
use allod_protocol::{
    model::limits::STEP_MAX_BYTES,
    sharing::{
        feed::Cursor,
        idempotency::{CallStatus, FindCall, IdempotentCall, RemoveExpiredCalls, StoreAnswer},
    },
    step::task::Rider,
};
use axum::{
    Json,
    extract::{MatchedPath, Request, State},
    http::request::Parts,
    middleware::{self, Next},
    response::{IntoResponse, Response},
};
use serde_json::{Map, Value};

use crate::idempotency_key;

/// The calls whose answers hold what a customer lends, or her account. None of it is stored: their
/// handlers get [`Repeated`], and read again.
const READ_AGAIN: [&str; 2] = [GatewayPassed::ROUTE.path, GatewayConfirm::ROUTE.path];
/// The members of the other answers that an erasure would have to remove. They only repeat the
/// request, so they are taken from that and never stored.
const ECHOED: [&str; 2] = ["text", "customer"];
/// The pause between two sweeps of the calls whose day is over.
const SWEEP_PAUSE: Duration = Duration::from_secs(600);

/// Tells a handler that its call was carried out before, when the feed ended here.
#[derive(Clone, Copy)]
pub struct Repeated(pub Cursor);

/// The ids of the calls under way.
#[derive(Default)]
struct UnderWay(Mutex<BTreeSet<[u8; 16]>>);

/// One call's place among those, until it is dropped.
struct Turn(Arc<UnderWay>, [u8; 16]);

impl Turn {
    fn take(api: &Api, id: [u8; 16]) -> Option<Self> {
        let all = api.state::<UnderWay>();
        let is_new = locked(&all.0).insert(id);
        is_new.then(|| Self(all, id))
    }
}

impl Drop for Turn {
    fn drop(&mut self) {
        locked(&self.0.0).remove(&self.1);
    }
}

/// Puts this layer in front of some routes.
pub fn around(mut routes: Routes, api: &Api) -> Routes {
    routes.router = routes
        .router
        .route_layer(middleware::from_fn_with_state(api.clone(), answer));
    routes
}

async fn answer(
    State(api): State<Api>,
    route: MatchedPath,
    request: Request,
    handler: Next,
) -> Result<Response, ApiError> {
    let (head, body) = request.into_parts();
    if !idempotency_key::is_given(&head) {
        return Ok(handler.run(Request::from_parts(head, body)).await);
    }

    let claim = idempotency_key::claim(&head)?;
    let reads_again = READ_AGAIN.contains(&route.as_str());
    let turn = Turn::take(&api, claim.id).ok_or(NodeRefusal::CallUnderWay {})?;

    // A caller who has hung up is the one who will repeat the call, and needs its answer then.
    let work = move |api: Api| async move {
        let _turn = turn;
        once(&api, claim, reads_again, head, handler).await
    };
    Ok(api.run_to_completion(work).await?)
}

async fn once(
    api: &Api,
    claim: IdempotentCall,
    reads_again: bool,
    mut head: Parts,
    handler: Next,
) -> Reply<Response> {
    let run = |head| handler.run(Request::from_parts(head, axum::body::Body::empty()));
    match api.output(FindCall(claim)).await? {
        CallStatus::Conflict => Err(NodeRefusal::CallKeyReused {}.into()),
        CallStatus::QuotaExceeded => Err(NodeRefusal::TooManyCalls {}.into()),
        CallStatus::Done { feed, .. } if reads_again => {
            head.extensions.insert(Repeated(feed));
            Ok(run(head).await)
        }
        CallStatus::Done { answer: None, .. } => Err(NodeRefusal::CallAnswerLost {}.into()),
        CallStatus::Done {
            answer: Some(stored),
            ..
        } => {
            let request = head
                .extensions
                .get::<BufferedBody>()
                .map(BufferedBody::as_ref)
                .unwrap_or_default();
            Ok(
                Json(restored(&stored, request).ok_or_else(|| internal_failure("calls"))?)
                    .into_response(),
            )
        }
        CallStatus::New => {
            let rider: Arc<dyn Rider> = Arc::new(claim);
            head.extensions.insert(Arc::downgrade(&rider));
            let response = run(head).await;
            if !response.status().is_success() {
                return Ok(response);
            }

            let (parts, body) = response.into_parts();
            let body = axum::body::to_bytes(body, usize::MAX)
                .await
                .map_err(|_| internal_failure("calls"))?;
            let kept = if reads_again {
                Some(String::new())
            } else {
                to_store(&body)
            };
            if let Some(kept) = kept {
                // If this fails, the caller still gets the answer, and a repetition is told that it
                // was lost.
                let _ = api.output(StoreAnswer(claim, kept)).await;
            }
            Ok(Response::from_parts(parts, body.into()))
        }
    }
}

fn to_store(body: &[u8]) -> Option<String> {
    let mut answer: Map<String, Value> = serde_json::from_slice(body).ok()?;
    echoed(&mut answer).for_each(|(_, value)| *value = Value::Null);
    Some(Value::Object(answer).to_string()).filter(|text| text.len() <= STEP_MAX_BYTES)
}

fn restored(stored: &str, request: &[u8]) -> Option<Map<String, Value>> {
    let mut answer = serde_json::from_str(stored).ok()?;
    let request: Value = serde_json::from_slice(request).unwrap_or_default();
    echoed(&mut answer).for_each(|(name, value)| *value = request[name].clone());
    Some(answer)
}

fn echoed(answer: &mut Map<String, Value>) -> impl Iterator<Item = (&String, &mut Value)> {
    answer
        .iter_mut()
        .filter(|(name, _)| ECHOED.contains(&name.as_str()))
}

/// Forgets the calls whose day is over. It never returns.
pub async fn keep_sweeping(api: Api) {
    loop {
        tokio::time::sleep(SWEEP_PAUSE).await;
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
            let stored = to_store(answer.to_string().as_bytes()).unwrap();
            assert!(!stored.contains("Ana"), "{stored}");
            assert_eq!(
                restored(&stored, request.to_string().as_bytes()).map(Value::Object),
                Some(answer)
            );
        }
    }
}
