//! Asks a shard's writer to check a key, for a node that has no engine of its own.

use std::sync::Arc;

use allod_api::KeyJson;
use allod_core::failure::Failure;
use allod_protocol::{
    back_office::api_keys::{ApiKey, KeyId},
    model::refusal::Refusal,
};
use axum::{
    body::Body,
    http::{HeaderValue, Request, StatusCode, Uri, header::AUTHORIZATION},
};
use tokio::time::timeout;

use super::{
    ShardUnavailable, Shards,
    call::{READ_MAX_BYTES, SHARD_TIMEOUT, read_body},
};

/// The path at which a writer tells another node what the key of a call may do.
pub const PATH: &str = "/key";

/// The key that this header holds, according to the first writer that answers.
pub async fn look_up(shards: &Arc<Shards>, authorization: &HeaderValue) -> Result<ApiKey, Failure> {
    let mut writers = shards.reachable();
    if writers.is_empty() {
        // Calling our own shard fails at once, and says why.
        writers.push(shards.own_shard());
    }

    let mut first_failure = None;
    for shard in writers {
        let answer = timeout(SHARD_TIMEOUT, look_up_at(shards, shard, authorization)).await;
        match answer.unwrap_or(Err(ShardUnavailable::NoAnswer.to_failure(shard))) {
            Ok(Some(key)) => return Ok(key),
            Ok(None) => return Err(Refusal::Unauthorized {}.into()),
            Err(failure) => first_failure = first_failure.or(Some(failure)),
        }
    }
    Err(first_failure.unwrap_or_else(|| shards.unknown_members_failure()))
}

/// Asks one shard's writer about a key. Returns `None` if the key is not valid.
async fn look_up_at(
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
    let without_doubt = |failure| {
        if failure == ShardUnavailable::InDoubt.to_failure(shard) {
            ShardUnavailable::NoAnswer.to_failure(shard)
        } else {
            failure
        }
    };
    let response = shards.send(shard, request).await.map_err(without_doubt)?;
    let (head, body) = response.into_parts();

    // A refusal's body is read too, so that the connection can be used again.
    let json = read_body(shard, body, READ_MAX_BYTES)
        .await
        .map_err(without_doubt)?;
    if head.status == StatusCode::UNAUTHORIZED {
        return Ok(None);
    }

    let key = parse_key(&json).ok_or_else(|| ShardUnavailable::Down.to_failure(shard))?;
    Ok(Some(key))
}

/// Parses a writer's answer. Scopes that this release does not know are left out.
fn parse_key(json: &[u8]) -> Option<ApiKey> {
    let KeyJson {
        key,
        name,
        scopes,
        system,
        ..
    } = serde_json::from_slice(json).ok()?;
    let scopes = scopes.iter().filter_map(|scope| scope.parse().ok());

    Some(ApiKey {
        id: KeyId::parse(&key)?,
        name,
        scopes: scopes.collect(),
        system,
        until: None,
        last_use: None,
    })
}
