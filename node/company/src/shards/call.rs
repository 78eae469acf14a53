//! A request that is kept, so that it can be put to any shard in the way in which it came. Its body
//! is never copied.

use std::{sync::Arc, time::Duration};

use allod_api::{ErrorJson, LOGIN_HEADER, Operation};
use allod_app::server::{
    Api, ApiError,
    input::{BufferedBody, peek_operation},
};
use allod_client::{ANSWER_DEADLINE, lease, shards::MissingShards};
use allod_core::failure::Failure;
use allod_daemon::HasNode;
use axum::{
    body::{Body, Bytes},
    extract::Request,
    http::{HeaderValue, header::AUTHORIZATION, request::Parts},
    middleware::Next,
    response::{IntoResponse, Response},
};
use futures::future::join_all;
use serde::de::DeserializeOwned;
use tokio::time::timeout;

use super::{Away, Shards};
use crate::{
    gateway_errors::{refusal, rewritten},
    idempotency_key,
};

/// The header of a request for one shard's part of an answer. The shard that gets it asks no other.
pub const ALONE: &str = "allod-alone";
/// How long one shard may hold up an answer of the gateway that can do without it.
pub const PATIENCE: Duration = Duration::from_secs(15);
/// The largest answer of a gateway that is read, many times a page of a thousand requests.
pub const READ_MAX_BYTES: usize = 64 * 1024 * 1024;

/// Where a request came in. It is passed on to the same place at another shard.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Port {
    Control,
    Gateway,
}

/// The response that ends a request early. The gateway's server rewrites it like any other error.
pub struct Refused {
    /// The id of the error in a shard's response. It is empty for a failure of this node's router.
    pub id: String,
    pub response: Box<Response>,
}

impl Refused {
    /// Reads a shard's error response.
    pub async fn read(shard: u8, response: Response, max_bytes: usize) -> Self {
        let (head, body) = response.into_parts();
        buffered(shard, body, max_bytes)
            .await
            .map_or_else(Self::from, |body| Self {
                id: serde_json::from_slice(&body)
                    .map(|ErrorJson { error }| error.id)
                    .unwrap_or_default(),
                response: Box::new(Response::from_parts(head, body.into())),
            })
    }
}

impl<E: Into<Failure>> From<E> for Refused {
    fn from(error: E) -> Self {
        Self {
            id: String::new(),
            response: Box::new(ApiError::from(error).into_response()),
        }
    }
}

impl IntoResponse for Refused {
    fn into_response(self) -> Response {
        *self.response
    }
}

pub type Outcome<T = Response> = Result<T, Refused>;

#[derive(Clone)]
pub struct Call {
    pub api: Api,
    pub shards: Arc<Shards>,
    pub port: Port,
    /// With the body among its extensions.
    pub head: Parts,
    pub handler: Next,
    /// Whether it is passed on with [`ALONE`].
    pub is_part: bool,
    /// The shards that the router is to name in the response, because they gave no answer.
    pub missing: MissingShards,
}

impl Call {
    /// Another request by the same caller. This node's own handler can be given it only if the
    /// route is the same.
    pub fn with(&self, request: impl allod_api::Request) -> Self {
        let mut call = self.clone();
        let allod_api::Call {
            method, url, body, ..
        } = request.to_call();
        call.head.method = method.parse().expect("a route names a method of HTTP");
        call.head.uri = url.as_str().parse().expect("a `Url` is escaped");
        let body = body.map(|body| body.to_string()).unwrap_or_default();
        call.head
            .extensions
            .insert(BufferedBody(Arc::new(body.into_bytes().into())));
        call
    }

    /// Reads its operation, as its handler does.
    pub fn operation<O: Operation>(&self) -> Result<O, Failure> {
        peek_operation(&self.head)
    }

    /// The response of this node's own handler.
    pub async fn handle(&self) -> Response {
        self.handler
            .clone()
            .run(Request::from_parts(self.head.clone(), Body::empty()))
            .await
    }

    /// The response of a shard's writer. Of the headers, it gets a program's key and
    /// `Idempotency-Key`, or else an employee's login and those that describe the body.
    pub async fn pass_to(&self, shard: u8) -> Result<Response, Failure> {
        let body = self
            .head
            .extensions
            .get::<BufferedBody>()
            .cloned()
            .map(Bytes::from_owner)
            .unwrap_or_default();
        let mut request = Request::new(Body::from(body));
        *request.method_mut() = self.head.method.clone();
        *request.uri_mut() = self.head.uri.clone();
        let given = &self.head.headers;
        let headers = request.headers_mut();
        if self.is_part {
            headers.insert(ALONE, HeaderValue::from_static("true"));
        }

        if self.port == Port::Gateway {
            headers.extend(
                given
                    .get(AUTHORIZATION)
                    .map(|key| (AUTHORIZATION, key.clone())),
            );
            for key in given.get_all(idempotency_key::HEADER) {
                headers.append(idempotency_key::HEADER, key.clone());
            }
            return self.shards.send(shard, request).await;
        }

        let kept = given
            .iter()
            .filter(|(name, _)| name.as_str().starts_with("content-") || *name == LOGIN_HEADER);
        headers.extend(kept.map(|(name, value)| (name.clone(), value.clone())));
        self.shards.control(shard, request).await
    }

    /// Lets an answer of this node leave the gateway, if the node holds its lease.
    pub async fn under_lease(&self, answer: impl Future<Output = Response>) -> Response {
        let answer =
            lease::run_under_lease(&self.api.node().lease, &self.head.method, answer).await;
        answer.map_or_else(refusal, |response| rewritten(response, &self.head.uri))
    }

    /// The response of one shard's gateway, which is 503 if it gives none.
    pub async fn at(&self, shard: u8) -> Response {
        if self.shards.is_here(shard) && self.api.node().lease.confirm().is_ok() {
            return self.under_lease(self.handle()).await;
        }
        self.at_writer(shard).await
    }

    /// The same from the shard's writer, even if this node has just become that.
    pub async fn at_writer(&self, shard: u8) -> Response {
        within(ANSWER_DEADLINE, shard, self.pass_to(shard))
            .await
            .flatten()
            .unwrap_or_else(refusal)
    }

    /// The JSON that one shard's gateway answers with success.
    pub async fn fetch<T: DeserializeOwned>(&self, shard: u8) -> Outcome<T> {
        read(shard, self.at(shard).await, READ_MAX_BYTES).await
    }
}

/// What the gateways of several shards have answered.
pub struct Gathered<T> {
    pub answers: Vec<(u8, T)>,
    /// The shards that gave no answer.
    pub missing: Vec<u8>,
    /// For each of those, the refusal that says why.
    pub refusals: Vec<Refused>,
}

/// Puts a call to each of some shards, all at once. It fails if none answers, or if one finds fault
/// with the call.
pub async fn gather<T: DeserializeOwned>(calls: Vec<(u8, Call)>) -> Outcome<Gathered<T>> {
    let fetch = |(shard, call): (u8, Call)| async move {
        (
            shard,
            within(PATIENCE, shard, call.fetch(shard))
                .await
                .unwrap_or_else(|failure| Err(failure.into())),
        )
    };
    let mut answers = Vec::new();
    let mut away = Vec::new();

    for (shard, answer) in join_all(calls.into_iter().map(fetch)).await {
        match answer {
            Err(refused) if refused.response.status().is_server_error() => {
                away.push((shard, refused))
            }
            answer => answers.push((shard, answer?)),
        }
    }

    away.sort_by_key(|(shard, _)| *shard);
    if answers.is_empty() && !away.is_empty() {
        return Err(away.swap_remove(0).1);
    }

    let (missing, refusals) = away.into_iter().unzip();
    Ok(Gathered {
        answers,
        missing,
        refusals,
    })
}

/// Waits for a shard. One that takes longer may still carry the call out.
pub async fn within<T>(
    deadline: Duration,
    shard: u8,
    answer: impl Future<Output = T>,
) -> Result<T, Failure> {
    timeout(deadline, answer)
        .await
        .map_err(|_| Away::InDoubt.at(shard))
}

/// Reads the JSON of a shard's response, or else its refusal.
pub async fn read<T: DeserializeOwned>(
    shard: u8,
    response: Response,
    max_bytes: usize,
) -> Outcome<T> {
    if !response.status().is_success() {
        return Err(Refused::read(shard, response, max_bytes).await);
    }
    let body = buffered(shard, response.into_body(), max_bytes).await?;
    Ok(serde_json::from_slice(&body).map_err(|_| Away::InDoubt.at(shard))?)
}

/// Reads the body of a shard's response to its end.
pub async fn buffered(shard: u8, body: Body, max_bytes: usize) -> Result<Bytes, Failure> {
    axum::body::to_bytes(body, max_bytes)
        .await
        .map_err(|_| Away::InDoubt.at(shard))
}
