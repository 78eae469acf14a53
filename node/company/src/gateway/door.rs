//! Serves the gateway's port, and lets in only calls that carry a key.
//!
//! The key is checked before a body is read, so a stranger costs a seat and one lookup. A node without its
//! shard's lease has a writer do that lookup. The company's other nodes come in with a credential of their own.

use std::{convert::Infallible, sync::Arc};

use allod_api::{GatewayMetrics, KeyJson, Operation};
use allod_app::server::{
    Api, FromShard,
    socket::{self, ACCEPT_PAUSE, Pace},
};
use allod_core::{
    daemon::{limits::GOODBYE, logging::Seldom, node::reached},
    failure::Failure,
};
use allod_gateway::{
    listener::{Arrival, Listener},
    seats::{Seat, Seats},
    shards::{CONTROL, CREDENTIAL, RECOGNISED},
    webhook,
};
use allod_protocol::{
    model::refusal::{Code, Refusal},
    sharing::api_keys::{SecretHash, UseKey},
};
use axum::{
    Json, Router,
    http::{HeaderMap, HeaderValue, Method, Request, header},
    response::{IntoResponse, Response},
};
use hyper::body::Incoming;
use tokio::{
    sync::Semaphore,
    task::{JoinHandle, JoinSet},
    time::timeout,
};

use super::{
    caller::Caller,
    calls, inner,
    refusals::{refusal, worded},
    shards::{emptiest, key},
};

/// Lookups of strangers' keys that may wait for the engine at once. Its queue stays free for everybody else.
const GUESSES_AT_ONCE: usize = 8;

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
    let counting = api.shards().map(|_| tokio::spawn(emptiest::keep_counting(api.clone())));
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
    counting.inspect(JoinHandle::abort);
    drop(listener);
    let _ = timeout(GOODBYE, async { while connections.join_next().await.is_some() {} }).await;
}

impl Door {
    async fn connection(self: Arc<Self>, arrival: Arrival, seat: Arc<Seat>) {
        let (pace, stopping, own_seat) = (self.pace, self.api.stopping(), Arc::clone(&seat));
        let served = async move {
            if let Ok(Ok(stream)) = timeout(pace.deadline, arrival.open()).await {
                let answer = move |request| Arc::clone(&self).answer(request, Arc::clone(&own_seat));
                socket::converse(stream, pace, stopping, answer).await;
            }
        };
        tokio::select! {
            () = served => {}
            () = seat.lost() => {}
        }
    }

    async fn answer(self: Arc<Self>, mut request: Request<Incoming>, seat: Arc<Seat>) -> Result<Response, Infallible> {
        let Some((shards, credential)) = self.api.shards().zip(request.headers().get(CREDENTIAL)) else {
            return Ok(self.answer_program(request, Some(&seat)).await);
        };
        // A call that was meant for another process must not be passed on, or it might come back.
        if !shards.recognises(credential) {
            return Ok(closing(refusal(Refusal::Unauthorized {})));
        }
        request.extensions_mut().insert(FromShard);
        let mut response = if !seat.keep_for_node() {
            closing(refusal(Refusal::Busy {}))
        } else if request.uri().path().starts_with(CONTROL) {
            inner::answer(request, self.control.clone(), self.pace).await
        } else if request.uri().path() == key::PATH {
            let caller = self.admit(request.headers(), None).await;
            caller.map_or_else(refusal, |caller| Json(KeyJson::from(caller.key)).into_response())
        } else {
            self.answer_program(request, None).await
        };
        response.headers_mut().insert(RECOGNISED, HeaderValue::from_static("true"));
        Ok(response)
    }

    /// `seat` is the program's own, or `None` if another node has passed its call on.
    async fn answer_program(&self, mut request: Request<Incoming>, seat: Option<&Seat>) -> Response {
        let uri = request.uri().clone();
        let is_open = request.method() == Method::GET && uri.path() == calls::DOCUMENT;
        if !is_open || !hyper::body::Body::is_end_stream(request.body()) {
            match self.admit(request.headers(), seat).await {
                Ok(caller) => request.extensions_mut().insert(caller),
                Err(failure) => {
                    let is_unchecked = failure.code == Code::Unreachable && uri.path() == GatewayMetrics::ROUTE.path;
                    let metrics = is_unchecked.then(|| super::metrics::for_known_reader(&self.api, request.headers()));
                    return closing(metrics.flatten().unwrap_or_else(|| refusal(failure)));
                }
            };
        }
        let Ok(response) = socket::answer(request, self.router.clone(), self.pace).await;
        let mut response = worded(response, &uri);
        response.headers_mut().insert(header::CACHE_CONTROL, HeaderValue::from_static("no-store"));
        response
    }

    /// Checks a call's key. Guesses and seats are limited by the node that the program called, and by no other.
    async fn admit(&self, headers: &HeaderMap, seat: Option<&Seat>) -> Result<Caller, Failure> {
        let authorization = headers.get(header::AUTHORIZATION).ok_or(Refusal::Unauthorized {})?;
        let hash = secret_of(authorization).ok_or(Refusal::Unauthorized {})?;
        let _turn = if seat.is_none_or(Seat::is_kept) { None } else { self.guesses.acquire().await.ok() };
        let lease = &self.api.node().lease;
        let key = match self.api.shards() {
            Some(shards) if seat.is_some() && lease.confirm().is_err() => key::checked(shards, authorization).await?,
            _ => tokio::select! {
                biased;
                failure = lease.lapsed() => return Err(failure),
                used = self.api.run(UseKey(hash)) => used?.0,
            },
        };
        if seat.is_none_or(Seat::keep) { Ok(Caller { key, hash }) } else { Err(Refusal::Busy {}.into()) }
    }
}

/// Ends the connection after a response, since the request's body was not read.
fn closing(mut response: Response) -> Response {
    response.headers_mut().insert(header::CONNECTION, HeaderValue::from_static("close"));
    response
}

fn secret_of(authorization: &HeaderValue) -> Option<SecretHash> {
    let (scheme, secret) = authorization.to_str().ok()?.split_once(' ')?;
    scheme.eq_ignore_ascii_case("bearer").then(|| SecretHash::of(secret.trim().as_bytes()))
}
