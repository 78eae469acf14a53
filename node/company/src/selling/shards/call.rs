//! A request that is kept, so that it can be put to each shard in the way in which it came.

use std::{collections::BTreeMap, sync::Arc, time::Duration};

use allod_api::{ErrorJson, Operation};
use allod_app::server::{
    ApiError,
    input::{Whole, peek},
};
use allod_client::shards::{MISSING, Missing, listed};
use allod_core::failure::{Failure, NodeRefusal};
use allod_protocol::model::refusal::Refusal;
use axum::{
    Json,
    body::Body,
    extract::Request,
    http::{HeaderValue, Method, StatusCode, header::AUTHORIZATION, request::Parts},
    middleware::Next,
    response::{IntoResponse, Response},
};
use futures::future::join_all;
use serde::{Serialize, de::DeserializeOwned};
use serde_json::json;
use tokio::time::timeout;

use crate::{
    selling::offers::Reader,
    shards::{Away, Shards, passed_on},
};

/// The header of a request that this layer has sent. It is answered by the shard that gets it.
const ALONE: &str = "allod-alone";
/// How long one shard may take. It waits for markets for much less.
const PATIENCE: Duration = Duration::from_secs(30);
/// The largest answer that is read, many times a page of offers with all who chose them.
const READ_MAX_BYTES: usize = 256 * 1024 * 1024;

/// The response that ends a request early.
pub struct Refused(pub Box<Response>);

impl From<Failure> for Refused {
    fn from(failure: Failure) -> Self {
        Self(Box::new(ApiError(failure).into_response()))
    }
}

pub type Outcome<T> = Result<T, Refused>;

/// Why a shard's answer is not the thing that was asked for.
enum ShardError {
    /// It does not have this wish or offer, and has changed nothing.
    Unknown,
    Away,
    Refusal,
}

pub fn is_for_one(request: &Request) -> bool {
    request.headers().contains_key(ALONE)
}

#[derive(Clone)]
pub struct Call {
    shards: Arc<Shards>,
    all: Vec<u8>,
    reader: Reader,
    /// With the body among its extensions.
    head: Parts,
    handler: Next,
    missing: Missing,
}

impl Call {
    pub fn new(shards: &Arc<Shards>, reader: Reader, request: Request, handler: Next) -> Outcome<Self> {
        let all = shards.numbers()?;
        let (mut head, _) = request.into_parts();
        if head.method == Method::HEAD {
            head.method = Method::GET;
        }
        Ok(Self { shards: Arc::clone(shards), all, reader, head, handler, missing: Missing::default() })
    }

    /// A `GET` by the same caller. This node's own shard can be asked it only if the route is the same.
    pub fn reading(&self, request: impl allod_api::Request) -> Self {
        let (mut call, url) = (self.clone(), request.to_call().url);
        (call.head.method, call.head.uri) = (Method::GET, url.as_str().parse().expect("a `Url` is escaped"));
        call.head.extensions.remove::<Whole>();
        call
    }

    pub fn operation<O: Operation>(&self) -> Result<O, Failure> {
        peek(&self.head)
    }

    pub fn all(&self) -> &[u8] {
        &self.all
    }

    /// The shards that have given no answer.
    pub fn missing(&self) -> Vec<u8> {
        self.missing.all()
    }

    /// The response with this answer.
    pub fn answer(&self, answer: &impl Serialize) -> Response {
        let (mut answer, missing) = (json!(answer), self.missing());
        let named = HeaderValue::try_from(listed(&missing)).ok().filter(|_| !missing.is_empty());
        if let Some(members) = answer.as_object_mut().filter(|_| named.is_some()) {
            members.insert("missing".to_owned(), missing.into());
        }
        (named.map(|named| [(MISSING, named)]), Json(answer)).into_response()
    }

    /// The answer of this node's own shard.
    pub async fn at_own<T: DeserializeOwned>(&self) -> Outcome<(u8, T)> {
        let own = self.shards.own();
        Ok((own, self.at(own).await.map_err(|(_, refused)| refused)?))
    }

    /// The answer of the first shard that has what the path names. It is unknown only if all of them have said so.
    pub async fn at_holder<T: DeserializeOwned>(&self) -> Outcome<(u8, T)> {
        let mut refusal = match self.at(self.shards.own()).await {
            Ok(answer) => return Ok((self.shards.own(), answer)),
            Err((ShardError::Unknown, refused)) => refused,
            Err((_, refused)) => return Err(refused),
        };
        for &shard in self.all.iter().filter(|shard| **shard != self.shards.own()) {
            match self.at(shard).await {
                Ok(answer) => return Ok((shard, answer)),
                Err((ShardError::Refusal, refused)) => return Err(refused),
                Err((ShardError::Away, refused)) => refusal = refused,
                Err((ShardError::Unknown, _)) => {}
            }
        }
        Err(refusal)
    }

    /// One shard's part of an answer, if it has one. Only our own shard's refusal ends the request.
    pub async fn part<T: DeserializeOwned>(&self, shard: u8) -> Outcome<Option<T>> {
        match self.at(shard).await {
            Ok(part) => return Ok(Some(part)),
            Err((ShardError::Unknown, _)) => {}
            Err((_, refused)) if shard == self.shards.own() => return Err(refused),
            Err(_) => self.missing.add(shard),
        }
        Ok(None)
    }

    /// The parts of all shards, in their order.
    pub async fn gather<T: DeserializeOwned>(&self) -> Outcome<(Vec<T>, bool)> {
        let (own, answer) = self.at_own().await?;
        let mut parts = self.gather_from(|shard| shard != own).await;
        parts.insert(own, answer);
        Ok((parts.into_values().collect(), self.missing().is_empty()))
    }

    /// The parts of some of the other shards.
    pub async fn gather_from<T: DeserializeOwned>(&self, is_asked: impl Fn(u8) -> bool) -> BTreeMap<u8, T> {
        let asked =
            Vec::from_iter(self.all.iter().copied().filter(|shard| *shard != self.shards.own() && is_asked(*shard)));
        let parts = join_all(Vec::from_iter(asked.iter().map(|shard| self.part(*shard)))).await;
        asked.into_iter().zip(parts).filter_map(|(shard, part)| Some((shard, part.ok()??))).collect()
    }

    async fn at<T: DeserializeOwned>(&self, shard: u8) -> Result<T, (ShardError, Refused)> {
        let in_doubt = || (ShardError::Away, Away::InDoubt.at(shard).into());
        let sent = timeout(PATIENCE, self.send(shard)).await.map_err(|_| in_doubt())?;
        let (head, body) = sent.map_err(|failure| (ShardError::Away, failure.into()))?.into_parts();
        let bytes = axum::body::to_bytes(body, READ_MAX_BYTES).await.map_err(|_| in_doubt())?;
        if head.status.is_success() {
            return serde_json::from_slice(&bytes).map_err(|_| in_doubt());
        }
        let no_case = Refusal::NoSuchCase { id: String::new(), verb: String::new() }.id();
        let unknown = [no_case, NodeRefusal::WishNotOpen { id: String::new() }.id()];
        let lack = match serde_json::from_slice::<ErrorJson>(&bytes) {
            Ok(refusal) if unknown.contains(&refusal.error.id.as_str()) => ShardError::Unknown,
            _ if [StatusCode::SERVICE_UNAVAILABLE, StatusCode::GATEWAY_TIMEOUT].contains(&head.status) => {
                ShardError::Away
            }
            _ => ShardError::Refusal,
        };
        Err((lack, Refused(Box::new(Response::from_parts(head, bytes.into())))))
    }

    async fn send(&self, shard: u8) -> Result<Response, Failure> {
        if shard == self.shards.own() {
            return Ok(self.handler.clone().run(Request::from_parts(self.head.clone(), Body::empty())).await);
        }
        let mut request = passed_on(&self.head);
        request.headers_mut().insert(ALONE, HeaderValue::from_static("true"));
        let response = match self.reader {
            Reader::Owner => self.shards.control(shard, request).await,
            Reader::Program => {
                let key = self.head.headers.get(AUTHORIZATION).map(|key| (AUTHORIZATION, key.clone()));
                request.headers_mut().extend(key);
                self.shards.send(shard, request).await
            }
        };
        Ok(response?.map(Body::new))
    }
}
