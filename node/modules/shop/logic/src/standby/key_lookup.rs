//! Asks the writer to check a key, for a node that has no engine of its own.

use std::{sync::Arc, time::Duration};

use allod_api::KeyJson;
use allod_handlers::server::Reply;
use allod_protocol::{
    back_office::api_keys::{ApiKey, KeyId},
    model::refusal::Refusal,
};
use axum::{
    body::Body,
    http::{HeaderValue, Request, StatusCode, Uri, header::AUTHORIZATION},
};
use tokio::time::timeout;

use super::{WriterClient, WriterUnavailable};

/// The path at which a writer tells another node what the key of a call may do.
pub const PATH: &str = "/key";

/// How long the writer may take, which is longer than a takeover.
const LOOKUP_TIMEOUT: Duration = Duration::from_secs(15);
/// The largest answer that is read, many times a key with all scopes.
const ANSWER_MAX_BYTES: usize = 1024 * 1024;

/// The key that this header holds, according to the writer.
pub async fn look_up(writer: &Arc<WriterClient>, authorization: &HeaderValue) -> Reply<ApiKey> {
    match timeout(LOOKUP_TIMEOUT, ask_writer(writer, authorization)).await {
        Ok(Ok(Some(key))) => Ok(key),
        Ok(Ok(None)) => Err(Refusal::Unauthorized {}.into()),
        // Only the key was sent, so the call itself is in no doubt.
        Ok(Err(WriterUnavailable::InDoubt)) | Err(_) => {
            Err(writer.refusal(WriterUnavailable::NoAnswer))
        }
        Ok(Err(cause)) => Err(writer.refusal(cause)),
    }
}

/// Returns `None` if the key is not valid.
async fn ask_writer(
    writer: &Arc<WriterClient>,
    authorization: &HeaderValue,
) -> Result<Option<ApiKey>, WriterUnavailable> {
    let mut request = Request::new(Body::empty());
    *request.uri_mut() = Uri::from_static(PATH);
    request
        .headers_mut()
        .insert(AUTHORIZATION, authorization.clone());
    let (head, body) = writer.send(request).await?.into_parts();

    // A refusal's body is read too, so that the connection can be used again.
    let json = axum::body::to_bytes(body, ANSWER_MAX_BYTES)
        .await
        .map_err(|_| WriterUnavailable::NoAnswer)?;
    if head.status == StatusCode::UNAUTHORIZED {
        return Ok(None);
    }
    parse_key(&json).map(Some).ok_or(WriterUnavailable::Down)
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
