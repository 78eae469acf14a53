//! A program's call, kept so that it can be put to several shards. Its body has 1 MiB at most, and is never copied.

use std::{sync::Arc, time::Duration};

use allod_api::Operation;
use allod_app::server::{
    Api,
    input::{Whole, peek},
};
use allod_client::{ANSWER_DEADLINE, lease};
use allod_core::failure::Failure;
use allod_daemon::HasNode;
use axum::{
    body::Body,
    extract::Request,
    http::{Method, StatusCode, header::AUTHORIZATION, request::Parts},
    middleware::Next,
    response::Response,
};
use futures::future::join_all;
use serde::de::DeserializeOwned;
use tokio::time::timeout;

use crate::{
    gateway::errors::{refusal, rewritten},
    shards::{Away, Shards, passed_on},
};

/// How long one shard may hold up an answer that can do without it.
pub const PATIENCE: Duration = Duration::from_secs(15);
/// The largest answer that is read here, many times a page of a thousand requests.
const READ_MAX_BYTES: usize = 64 * 1024 * 1024;

/// An answer, or the refusal that ends the call early.
pub type Outcome<T = Response> = Result<T, Box<Response>>;

#[derive(Clone)]
pub struct Call {
    pub api: Api,
    pub shards: Arc<Shards>,
    /// With the body among its extensions.
    pub head: Parts,
    handler: Next,
}

/// What several shards have answered.
pub struct Gathered<T> {
    pub answers: Vec<(u8, T)>,
    /// The shards that gave no answer, each with the refusal that says why.
    pub missing: Vec<(u8, Response)>,
}

impl Call {
    pub fn new(api: Api, shards: Arc<Shards>, request: Request, handler: Next) -> Self {
        let (mut head, _) = request.into_parts();
        // The answers of the shards are read, so they need their bodies.
        if head.method == Method::HEAD {
            head.method = Method::GET;
        }
        Self { api, shards, head, handler }
    }

    /// The same operation with other fields.
    pub fn with(&self, operation: &impl Operation) -> Self {
        let (mut call, allod_api::Call { url, body, .. }) = (self.clone(), operation.to_call());
        call.head.uri = url.as_str().parse().expect("a `Url` is escaped");
        if let Some(body) = body {
            call.head.extensions.insert(Whole(Arc::new(body.to_string().into_bytes().into())));
        }
        call
    }

    /// Reads its operation, as its handler does.
    pub fn operation<O: Operation>(&self) -> Outcome<O> {
        Ok(peek(&self.head).map_err(refusal)?)
    }

    /// The numbers of all shards.
    pub fn all(&self) -> Outcome<Vec<u8>> {
        Ok(self.shards.numbers().map_err(refusal)?)
    }

    /// The answer of this node's own handler.
    pub async fn here(&self) -> Response {
        let answer = self.handler.clone().run(Request::from_parts(self.head.clone(), Body::empty()));
        let answer = lease::under(&self.api.node().lease, &self.head.method, answer).await;
        answer.map_or_else(refusal, |response| rewritten(response, &self.head.uri))
    }

    /// The answer of one shard, which is 503 if it gives none.
    pub async fn at(&self, shard: u8) -> Response {
        if self.shards.is_here(shard) && self.api.node().lease.confirm().is_ok() {
            return self.here().await;
        }
        let mut request = passed_on(&self.head);
        request.headers_mut().extend(self.head.headers.get(AUTHORIZATION).map(|key| (AUTHORIZATION, key.clone())));
        let sent = timeout(ANSWER_DEADLINE, self.shards.send(shard, request)).await;
        sent.unwrap_or_else(|_| Err(Away::InDoubt.at(shard))).map_or_else(refusal, |response| response.map(Body::new))
    }

    /// The JSON that one shard answers with success, or else its refusal.
    pub async fn fetch<T: DeserializeOwned>(&self, shard: u8) -> Outcome<T> {
        match self.at(shard).await {
            response if response.status() == StatusCode::OK => Ok(read(shard, response).await.map_err(refusal)?.0),
            refused => Err(refused.into()),
        }
    }
}

/// Puts a call to each of some shards, all at once. It fails if none answers, or if one finds fault with the call.
pub async fn gather<T: DeserializeOwned>(calls: Vec<(u8, Call)>) -> Outcome<Gathered<T>> {
    let fetch = |(shard, call): (u8, Call)| async move {
        let answer = timeout(PATIENCE, call.fetch(shard)).await;
        (shard, answer.unwrap_or_else(|_| Err(refusal(Away::InDoubt.at(shard)).into())))
    };
    let (mut answers, mut missing) = (Vec::new(), Vec::new());
    for (shard, answer) in join_all(calls.into_iter().map(fetch)).await {
        match answer {
            Ok(answer) => answers.push((shard, answer)),
            Err(refused) if refused.status().is_server_error() => missing.push((shard, *refused)),
            Err(refused) => return Err(refused),
        }
    }
    missing.sort_by_key(|(shard, _)| *shard);
    if answers.is_empty() && !missing.is_empty() {
        return Err(missing.swap_remove(0).1.into());
    }
    Ok(Gathered { answers, missing })
}

/// The numbers of the shards that gave no answer.
pub fn numbers(missing: &[(u8, Response)]) -> Vec<u8> {
    missing.iter().map(|(shard, _)| *shard).collect()
}

/// Reads the JSON of a shard's response, and gives the response back.
pub async fn read<T: DeserializeOwned>(shard: u8, response: Response) -> Result<(T, Response), Failure> {
    let (head, body) = response.into_parts();
    let bytes = axum::body::to_bytes(body, READ_MAX_BYTES).await.map_err(|_| Away::InDoubt.at(shard))?;
    let json = serde_json::from_slice(&bytes).map_err(|_| Away::InDoubt.at(shard))?;
    Ok((json, Response::from_parts(head, bytes.into())))
}
