//! Asks a shard's writer to check a key, for a node that has no engine of its own.

use std::sync::Arc;

use allod_api::KeyJson;
use allod_core::failure::Failure;
use allod_protocol::{
    model::refusal::Refusal,
    sharing::api_keys::{ApiKey, KeyId},
};
use axum::{
    body::Body,
    http::{HeaderValue, Request, StatusCode, Uri, header::AUTHORIZATION},
};
use tokio::time::timeout;

use super::{
    Away, Shards,
    call::{PATIENCE, READ_MAX_BYTES, buffered},
};

/// Where a writer tells another node what the key of a call may do.
pub const PATH: &str = "/key";

/// The key that this header holds, according to the first writer that answers.
pub async fn look_up(shards: &Arc<Shards>, authorization: &HeaderValue) -> Result<ApiKey, Failure> {
    let mut writers = shards.up();
    let mut away = None;
    if writers.is_empty() {
        // The call fails at once, and says why.
        writers.push(shards.own());
    }

    for shard in writers {
        match timeout(PATIENCE, ask(shards, shard, authorization))
            .await
            .unwrap_or(Err(Away::NoAnswer.at(shard)))
        {
            Ok(key) => return Ok(key.ok_or(Refusal::Unauthorized {})?),
            Err(failure) => away = away.or(Some(failure)),
        }
    }
    Err(away.unwrap_or_else(|| shards.unknown()))
}

async fn ask(
    shards: &Arc<Shards>,
    shard: u8,
    authorization: &HeaderValue,
) -> Result<Option<ApiKey>, Failure> {
    let mut request = Request::new(Body::empty());
    *request.uri_mut() = Uri::from_static(PATH);
    request
        .headers_mut()
        .insert(AUTHORIZATION, authorization.clone());

    // Only the key was sent, so the call itself is in no doubt.
    let certain = |failure| {
        if failure == Away::InDoubt.at(shard) {
            Away::NoAnswer.at(shard)
        } else {
            failure
        }
    };
    let (head, body) = shards
        .send(shard, request)
        .await
        .map_err(certain)?
        .into_parts();

    // A refusal is read too, which keeps the connection for the next guess.
    let json = buffered(shard, body, READ_MAX_BYTES)
        .await
        .map_err(certain)?;
    if head.status == StatusCode::UNAUTHORIZED {
        return Ok(None);
    }

    let known = |KeyJson {
                     key,
                     name,
                     scopes,
                     system,
                     ..
                 }| {
        let scopes = scopes
            .iter()
            .filter_map(|scope| scope.parse().ok())
            .collect();
        Some(ApiKey {
            id: KeyId::parse(&key)?,
            name,
            scopes,
            system,
            until: None,
            last_use: None,
        })
    };

    serde_json::from_slice(&json)
        .ok()
        .and_then(known)
        .map(Some)
        .ok_or_else(|| Away::Down.at(shard))
}
