//! Serves the gateway's port, and lets in only calls that carry a key.
//!
//! The key is checked before a body is read, so a stranger costs a seat and one lookup. Refusals leave here too, where
//! they lose the names of customers.

use std::{convert::Infallible, sync::Arc};

use allod_core::{
    daemon::{limits::GOODBYE, logging::Seldom, node::reached},
    failure::{Failure, NodeRefusal},
};
use allod_gateway::{
    listener::{Arrival, Listener},
    seats::{Seat, Seats},
    shards::{CONTROL, CREDENTIAL, RECOGNISED},
    webhook,
};
use allod_protocol::{
    model::{
        id::RelationshipId,
        refusal::{Code, Fact, Refusal},
    },
    sharing::api_keys::{SecretHash, UseKey},
};
use axum::{
    Router,
    http::{HeaderMap, HeaderValue, Method, Request, StatusCode, header},
    response::{IntoResponse, Response},
};
use hyper::body::Incoming;
use tokio::{sync::Semaphore, task::JoinSet, time::timeout};

use super::{caller::Caller, calls, inner};
use crate::api::{
    Api, ApiError, lease,
    server::{self, ACCEPT_PAUSE, Pace},
};

/// Lookups of strangers' keys that may wait for the engine at once. Its queue stays free for everybody else.
const GUESSES_AT_ONCE: usize = 8;
/// The seconds after which a caller should try again.
const RETRY_AFTER: &str = "5";

struct Door {
    api: Api,
    router: Router,
    control: Router,
    guesses: Semaphore,
    pace: Pace,
}

/// Answers calls and rings webhooks until the node stops, then gives open calls a moment to finish.
pub async fn serve(listener: Listener, api: Api, control: Router) {
    api.shards().inspect(|shards| shards.announce(&listener));
    let ringing = tokio::spawn(webhook::keep_ringing(Arc::clone(api.node()), api.kept()));
    let (router, pace) = (calls::router(api.clone()), Pace { file_max_bytes: 0, ..Pace::default() });
    let door = Arc::new(Door { api, router, control, guesses: Semaphore::new(GUESSES_AT_ONCE), pace });
    let (seats, mut connections, mut kept_out) = (Seats::default(), JoinSet::new(), Seldom::default());
    loop {
        tokio::select! {
            biased;
            () = reached(door.api.stopping()) => break,
            Some(_) = connections.join_next() => {}
            arrival = listener.accept() => match arrival {
                Ok(arrival) => {
                    let seat = Arc::new(seats.take(arrival.from));
                    connections.spawn(Arc::clone(&door).connection(arrival, seat));
                }
                Err(error) => {
                    if let Some(times) = kept_out.count() {
                        tracing::warn!(why = %error, times, "a caller of the gateway could not be let in");
                    }
                    tokio::time::sleep(ACCEPT_PAUSE).await;
                }
            },
        }
    }
    ringing.abort();
    drop(listener);
    let _ = timeout(GOODBYE, async { while connections.join_next().await.is_some() {} }).await;
}

impl Door {
    async fn connection(self: Arc<Self>, arrival: Arrival, seat: Arc<Seat>) {
        let (pace, stopping, own_seat) = (self.pace, self.api.stopping(), Arc::clone(&seat));
        let served = async move {
            if let Ok(Ok(stream)) = timeout(pace.deadline, arrival.open()).await {
                let answer = move |request| Arc::clone(&self).answer(request, Arc::clone(&own_seat));
                server::converse(stream, pace, stopping, answer).await;
            }
        };
        tokio::select! {
            () = served => {}
            () = seat.lost() => {}
        }
    }

    async fn answer(self: Arc<Self>, request: Request<Incoming>, seat: Arc<Seat>) -> Result<Response, Infallible> {
        let Some((shards, credential)) = self.api.shards().zip(request.headers().get(CREDENTIAL)) else {
            return self.answer_program(request, seat).await;
        };
        // A call that was meant for another process must not be passed on, or it might come back.
        if !shards.recognises(credential) {
            return Ok(closing(refusal(Refusal::Unauthorized {}.into(), None)));
        }
        let mut response = if !seat.keep_for_node() {
            closing(refusal(Refusal::Busy {}.into(), None))
        } else if request.uri().path().starts_with(CONTROL) {
            inner::answer(request, self.control.clone(), self.pace).await
        } else {
            self.answer_program(request, seat).await?
        };
        response.headers_mut().insert(RECOGNISED, HeaderValue::from_static("true"));
        Ok(response)
    }

    async fn answer_program(&self, request: Request<Incoming>, seat: Arc<Seat>) -> Result<Response, Infallible> {
        let method = request.method().clone();
        let answer = async { self.answer_here(request, seat).await.unwrap_or_else(|never| match never {}) };
        let answer = lease::under(&self.api.node().lease, &method, answer).await;
        Ok(answer.unwrap_or_else(|failure| closing(refusal(failure, None))))
    }

    async fn answer_here(&self, mut request: Request<Incoming>, seat: Arc<Seat>) -> Result<Response, Infallible> {
        let path = request.uri().path();
        let person = path.split('/').find_map(RelationshipId::whole);
        let is_open = request.method() == Method::GET && path == calls::DOCUMENT;
        if !is_open || !hyper::body::Body::is_end_stream(request.body()) {
            match self.admit(secret_of(request.headers()), &seat).await {
                Ok(caller) => request.extensions_mut().insert(caller),
                Err(failure) => return Ok(closing(refusal(failure, None))),
            };
        }
        let mut response = server::answer(request, self.router.clone(), self.pace).await?;
        if let Some(failure) = response.extensions_mut().remove::<Failure>() {
            let closes = response.headers_mut().remove(header::CONNECTION);
            response = refusal(failure, person);
            response.headers_mut().extend(closes.map(|close| (header::CONNECTION, close)));
        }
        response.headers_mut().insert(header::CACHE_CONTROL, HeaderValue::from_static("no-store"));
        Ok(response)
    }

    async fn admit(&self, hash: Option<SecretHash>, seat: &Seat) -> Result<Caller, Failure> {
        let hash = hash.ok_or(Refusal::Unauthorized {})?;
        let _turn = if seat.is_kept() { None } else { self.guesses.acquire().await.ok() };
        let (key, _) = self.api.run(UseKey(hash)).await?;
        if seat.keep() { Ok(Caller { key, hash }) } else { Err(Refusal::Busy {}.into()) }
    }
}

/// Ends the connection after a response, since the request's body was not read.
fn closing(mut response: Response) -> Response {
    response.headers_mut().insert(header::CONNECTION, HeaderValue::from_static("close"));
    response
}

fn secret_of(headers: &HeaderMap) -> Option<SecretHash> {
    let (scheme, secret) = headers.get(header::AUTHORIZATION)?.to_str().ok()?.split_once(' ')?;
    scheme.eq_ignore_ascii_case("bearer").then(|| SecretHash::of(secret.trim().as_bytes()))
}

/// The response for a failure. `person` is the customer that the call's path names.
fn refusal(mut failure: Failure, person: Option<RelationshipId>) -> Response {
    let is_away = [Refusal::Locked {}.id(), Refusal::Busy {}.id(), NodeRefusal::Stopping {}.id()].contains(&failure.id);
    if is_away {
        failure = NodeRefusal::GatewayAway { cause: failure.id.to_owned() }.into();
    } else if let Some(person) = person {
        if failure.id == "no-peer" {
            // The relationship was erased, and the refusal would suggest the name of another customer.
            failure = Refusal::PeerClosed { peer: String::new() }.into();
        }
        let names = failure.facts.iter_mut().filter(|(name, _)| *name == "peer");
        names.for_each(|(_, name)| *name = Fact::Text(person.long()));
    }
    let is_away = is_away || lease::is_of_lease(&failure);
    let (code, mut response) = (failure.code, ApiError(failure).into_response());
    if is_away {
        *response.status_mut() = StatusCode::SERVICE_UNAVAILABLE;
        response.headers_mut().insert(header::RETRY_AFTER, HeaderValue::from_static(RETRY_AFTER));
    } else if code == Code::Unauthorized {
        response.headers_mut().insert(header::WWW_AUTHENTICATE, HeaderValue::from_static("Bearer"));
    }
    response
}
