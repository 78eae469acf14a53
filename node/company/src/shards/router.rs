//! The control API of a company with several shards.
//!
//! A request with the header `allod-shard` is answered by that shard alone, wherever it is sent. Without it, a route
//! that takes `Others` answers for the whole company, and any other route for this node's shard. An answer that
//! leaves a shard out names it, in the header `allod-missing` and in its member `missing`.

use std::sync::Arc;

use allod_app::{
    server::{Api, ApiError, FromShard, bad_parameter, internal},
    shards::{CompanyWide, ShardClients},
};
use allod_client::{
    Client, Pending, Transport,
    shards::{MISSING, Missing, SHARD, listed},
};
use allod_core::{computer::COMPUTER, failure::Failure};
use axum::{
    Json, Router,
    body::Body,
    extract::{Request, State},
    http::{HeaderValue, header::CONTENT_LENGTH},
    middleware::{self, Next},
    response::{IntoResponse, Response},
};
use serde_json::Value;

use super::passed_on;
use crate::shards::{Away, HasShards, Shards};

/// Puts the choice of a shard in front of all routes. Without PostgreSQL it adds nothing.
pub fn around(router: Router, api: &Api) -> Router {
    match api.shards() {
        Some(shards) => router.layer(middleware::from_fn_with_state(Arc::clone(shards), dispatch)),
        None => router,
    }
}

/// The transport to the writer of a shard. It reaches only the routes that concern customers.
struct ToShard(Arc<Shards>, u8);

impl Transport for ToShard {
    fn send(&self, request: Request) -> Pending<'_, Response> {
        Box::pin(async move { Ok(self.0.control(self.1, request).await?.map(Body::new)) })
    }
}

fn clients(api: &Api) -> Result<ShardClients, Failure> {
    let Some(shards) = api.shards() else { return Ok(Vec::new()) };
    let others = shards.numbers()?.into_iter().filter(|shard| *shard != shards.own());
    Ok(others.map(|shard| (shard, Client::over(COMPUTER, ToShard(Arc::clone(shards), shard)))).collect())
}

async fn dispatch(State(shards): State<Arc<Shards>>, mut request: Request, next: Next) -> Result<Response, ApiError> {
    if request.extensions().get::<FromShard>().is_some() {
        return Ok(next.run(request).await);
    }
    if let Some(named) = request.headers_mut().remove(SHARD) {
        let shard = named.to_str().ok().and_then(|text| text.parse::<u8>().ok());
        let shard = shard.ok_or_else(|| bad_parameter(SHARD, "is not the number of a shard"))?;
        return if shard == shards.own() {
            Ok(next.run(request).await)
        } else {
            forward(&shards, shard, request).await
        };
    }
    let missing = Missing::default();
    request.extensions_mut().insert(CompanyWide { missing: missing.clone(), clients });
    let response = next.run(request).await;
    let missing = missing.all();
    if missing.is_empty() || !response.status().is_success() {
        Ok(response)
    } else {
        with_missing(response, &missing).await
    }
}

async fn forward(shards: &Arc<Shards>, shard: u8, request: Request) -> Result<Response, ApiError> {
    let (parts, _) = request.into_parts();
    let mut passed = passed_on(&parts);
    let of_the_body = parts.headers.iter().filter(|(name, _)| name.as_str().starts_with("content-"));
    passed.headers_mut().extend(of_the_body.map(|(name, value)| (name.clone(), value.clone())));
    Ok(shards.control(shard, passed).await?.map(Body::new))
}

async fn with_missing(response: Response, missing: &[u8]) -> Result<Response, ApiError> {
    let (mut parts, body) = response.into_parts();
    let bytes = axum::body::to_bytes(body, usize::MAX).await.unwrap_or_default();
    let mut answer: serde_json::Map<String, Value> = serde_json::from_slice(&bytes).map_err(|_| internal("shards"))?;
    answer.insert("missing".to_owned(), missing.into());
    parts.headers.remove(CONTENT_LENGTH);
    parts.headers.insert(MISSING, HeaderValue::try_from(listed(missing)).map_err(|_| internal("shards"))?);
    Ok((parts, Json(answer)).into_response())
}

/// The failure of a request that can't do without this shard.
pub fn away(shard: u8) -> Failure {
    Away::NoAnswer.at(shard)
}
