//! A buffered request, which can be sent to any shard through the port at which it arrived. Its
//! body is never copied.

use std::{sync::Arc, time::Duration};

use allod_api::{ErrorJson, LOGIN_HEADER, Operation};
use allod_app::server::{
    Api, ApiError,
    input::{BufferedBody, peek_operation},
};
use allod_client::{ANSWER_DEADLINE, shards::MissingShards};
use allod_core::{failure::Failure, lease::responses};
use allod_daemon::HasNode;
use axum::{
    body::{Body, Bytes},
    extract::Request,
    http::{HeaderMap, HeaderValue, header::AUTHORIZATION, request::Parts},
    middleware::Next,
    response::{IntoResponse, Response},
};
use futures::future::join_all;
use serde::de::DeserializeOwned;
use tokio::time::timeout;

use super::{ShardUnavailable, Shards};
use crate::{
    gateway_errors::{error_response, rewrite_error},
    idempotency_key,
};

/// The header of a request for one shard's part of an answer. The shard that gets it asks no other.
pub const ALONE_HEADER: &str = "allod-alone";
/// How long one shard may hold up an answer of the gateway that can do without it.
pub const SHARD_TIMEOUT: Duration = Duration::from_secs(15);
/// The largest answer of a gateway that is read, many times a page of a thousand requests.
pub const READ_MAX_BYTES: usize = 64 * 1024 * 1024;

/// Where a request arrived. It is forwarded to the same port of another shard.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Port {
    Control,
    Gateway,
}

/// The response that ends a request early. The gateway's server rewrites it like any other error.
pub struct ErrorResponse {
    /// The id of the error in a shard's response. It is empty for a failure of this node's router.
    pub id: String,
    pub response: Box<Response>,
}

impl ErrorResponse {
    /// Reads a shard's error response.
    pub async fn read(shard: u8, response: Response, max_bytes: usize) -> Self {
        let (head, body) = response.into_parts();
        let body = match read_body(shard, body, max_bytes).await {
            Ok(body) => body,
            Err(failure) => return Self::from(failure),
        };

        let parsed = serde_json::from_slice::<ErrorJson>(&body);
        Self {
            id: parsed.map(|json| json.error.id).unwrap_or_default(),
            response: Box::new(Response::from_parts(head, body.into())),
        }
    }
}

impl<E: Into<Failure>> From<E> for ErrorResponse {
    fn from(error: E) -> Self {
        Self {
            id: String::new(),
            response: Box::new(ApiError::from(error).into_response()),
        }
    }
}

impl IntoResponse for ErrorResponse {
    fn into_response(self) -> Response {
        *self.response
    }
}

/// An answer, or the error response that ends the request.
pub type ShardResult<T = Response> = Result<T, ErrorResponse>;

/// A request with all that it takes to answer it here, or to forward it to another shard.
#[derive(Clone)]
pub struct ShardCall {
    pub api: Api,
    pub shards: Arc<Shards>,
    pub port: Port,
    /// With the body among its extensions.
    pub head: Parts,
    pub handler: Next,
    /// Whether it is forwarded with [`ALONE_HEADER`].
    pub is_part: bool,
    /// The shards that the router is to name in the response, because they gave no answer.
    pub missing: MissingShards,
}

impl ShardCall {
    /// Another request by the same caller. This node's own handler can be given it only if the
    /// route is the same.
    pub fn with_request(&self, request: impl allod_api::Request) -> Self {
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
    pub fn parse_operation<O: Operation>(&self) -> Result<O, Failure> {
        peek_operation(&self.head)
    }

    /// The response of this node's own handler.
    pub async fn handle_locally(&self) -> Response {
        let request = Request::from_parts(self.head.clone(), Body::empty());
        self.handler.clone().run(request).await
    }

    /// Forwards the request to a shard's writer, and returns its response.
    pub async fn forward_to(&self, shard: u8) -> Result<Response, Failure> {
        let buffered_body = self.head.extensions.get::<BufferedBody>().cloned();
        let body = buffered_body.map(Bytes::from_owner).unwrap_or_default();
        let mut request = Request::new(Body::from(body));
        *request.method_mut() = self.head.method.clone();
        *request.uri_mut() = self.head.uri.clone();
        *request.headers_mut() = self.forwarded_headers();

        match self.port {
            Port::Gateway => self.shards.send(shard, request).await,
            Port::Control => self.shards.send_control(shard, request).await,
        }
    }

    /// The headers that another shard gets: a program's key and `Idempotency-Key`, or else an
    /// employee's login and those that describe the body.
    fn forwarded_headers(&self) -> HeaderMap {
        let original = &self.head.headers;
        let mut headers = HeaderMap::new();
        if self.is_part {
            headers.insert(ALONE_HEADER, HeaderValue::from_static("true"));
        }

        match self.port {
            Port::Gateway => {
                if let Some(key) = original.get(AUTHORIZATION) {
                    headers.insert(AUTHORIZATION, key.clone());
                }
                for key in original.get_all(idempotency_key::HEADER) {
                    headers.append(idempotency_key::HEADER, key.clone());
                }
            }
            Port::Control => {
                for (name, value) in original {
                    if name.as_str().starts_with("content-") || name == LOGIN_HEADER {
                        headers.append(name.clone(), value.clone());
                    }
                }
            }
        }
        headers
    }

    /// Returns this node's answer to a program only if the node holds its lease, and an error
    /// otherwise.
    pub async fn answer_under_lease(&self, answer: impl Future<Output = Response>) -> Response {
        let node_lease = &self.api.node().lease;
        match responses::run_under_lease(node_lease, &self.head.method, answer).await {
            Ok(response) => rewrite_error(response, &self.head.uri),
            Err(failure) => error_response(failure),
        }
    }

    /// The response of one shard's gateway, which is 503 if it gives none.
    pub async fn send_to_shard(&self, shard: u8) -> Response {
        if self.shards.is_served_here(shard) && self.api.node().lease.confirm().is_ok() {
            return self.answer_under_lease(self.handle_locally()).await;
        }
        self.send_to_writer(shard).await
    }

    /// Like [`Self::send_to_shard`], but always calls the shard's writer, even if this node has just become
    /// that.
    pub async fn send_to_writer(&self, shard: u8) -> Response {
        with_deadline(ANSWER_DEADLINE, shard, self.forward_to(shard))
            .await
            .flatten()
            .unwrap_or_else(error_response)
    }

    /// The JSON that one shard's gateway answers with success.
    pub async fn fetch_json<T: DeserializeOwned>(&self, shard: u8) -> ShardResult<T> {
        read_json(shard, self.send_to_shard(shard).await, READ_MAX_BYTES).await
    }
}

/// What the gateways of several shards have answered.
pub struct ShardAnswers<T> {
    pub answers: Vec<(u8, T)>,
    /// The shards that gave no answer.
    pub missing: Vec<u8>,
    /// For each of those, the refusal that says why.
    pub refusals: Vec<ErrorResponse>,
}

/// Sends each call to its shard, all concurrently. It fails if no shard answers, or if one rejects
/// its call.
pub async fn gather<T: DeserializeOwned>(
    calls: Vec<(u8, ShardCall)>,
) -> ShardResult<ShardAnswers<T>> {
    let fetches = calls.into_iter().map(|(shard, call)| async move {
        let answer = with_deadline(SHARD_TIMEOUT, shard, call.fetch_json(shard)).await;
        (
            shard,
            answer.unwrap_or_else(|timed_out| Err(timed_out.into())),
        )
    });

    let mut answers = Vec::new();
    let mut unavailable = Vec::new();
    for (shard, answer) in join_all(fetches).await {
        match answer {
            Ok(answer) => answers.push((shard, answer)),
            Err(refused) if refused.response.status().is_server_error() => {
                unavailable.push((shard, refused));
            }
            Err(refused) => return Err(refused),
        }
    }

    unavailable.sort_by_key(|(shard, _)| *shard);
    if answers.is_empty() && !unavailable.is_empty() {
        let (_, first_refusal) = unavailable.swap_remove(0);
        return Err(first_refusal);
    }

    let (missing, refusals) = unavailable.into_iter().unzip();
    Ok(ShardAnswers {
        answers,
        missing,
        refusals,
    })
}

/// Waits for a shard's answer for at most `deadline`. A shard that takes longer may still carry the
/// call out.
pub async fn with_deadline<T>(
    deadline: Duration,
    shard: u8,
    answer: impl Future<Output = T>,
) -> Result<T, Failure> {
    timeout(deadline, answer)
        .await
        .map_err(|_| ShardUnavailable::InDoubt.to_failure(shard))
}

/// Reads the JSON of a shard's response, or else its refusal.
pub async fn read_json<T: DeserializeOwned>(
    shard: u8,
    response: Response,
    max_bytes: usize,
) -> ShardResult<T> {
    if !response.status().is_success() {
        return Err(ErrorResponse::read(shard, response, max_bytes).await);
    }
    let body = read_body(shard, response.into_body(), max_bytes).await?;
    Ok(serde_json::from_slice(&body).map_err(|_| ShardUnavailable::InDoubt.to_failure(shard))?)
}

/// Reads the body of a shard's response to its end.
pub async fn read_body(shard: u8, body: Body, max_bytes: usize) -> Result<Bytes, Failure> {
    axum::body::to_bytes(body, max_bytes)
        .await
        .map_err(|_| ShardUnavailable::InDoubt.to_failure(shard))
}
