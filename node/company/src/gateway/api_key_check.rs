//! Checks the API key of a call to the gateway, and that the key has the route's scope.
//!
//! The engine looks the key up by the hash of its secret. A node without its shard's lease has a
//! writer do that.

use allod_app::server::{Api, ApiError};
use allod_core::failure::{Failure, NodeRefusal};
use allod_daemon::HasNode;
use allod_protocol::{
    model::refusal::Refusal,
    sharing::api_keys::{SecretHash, UseKey},
};
use axum::{
    extract::{Request, State},
    http::{HeaderMap, HeaderValue, header},
};
use tokio::sync::Semaphore;

use super::{
    caller::Caller,
    connection_limits::{Pool, Slot},
};
use crate::shards::{HasShards, remote_key_lookup};

/// Lookups for anonymous connections that may wait for the engine at once. Its queue stays free for
/// everybody else.
const GUESSES_AT_ONCE: usize = 8;

/// Authenticates the calls of one gateway.
pub struct ApiKeyCheck {
    api: Api,
    guesses: Semaphore,
}

impl ApiKeyCheck {
    pub fn new(api: Api) -> Self {
        Self {
            api,
            guesses: Semaphore::new(GUESSES_AT_ONCE),
        }
    }

    /// Checks a call's key. `slot` is `None` for a forwarded call, which the node that received it
    /// has limited.
    pub async fn authenticate(
        &self,
        headers: &HeaderMap,
        slot: Option<&Slot>,
    ) -> Result<Caller, Failure> {
        let authorization = headers
            .get(header::AUTHORIZATION)
            .ok_or(Refusal::Unauthorized {})?;
        let hash = secret_of(authorization).ok_or(Refusal::Unauthorized {})?;
        let _permit = if slot.is_none_or(Slot::is_authenticated) {
            None
        } else {
            self.guesses.acquire().await.ok()
        };
        let lease = &self.api.node().lease;

        let key = match self.api.shards() {
            Some(shards) if slot.is_some() && lease.confirm().is_err() => {
                remote_key_lookup::look_up(shards, authorization).await?
            }
            _ => tokio::select! {
                biased;
                failure = lease.wait_until_lapsed() => return Err(failure),
                used = self.api.output(UseKey(hash)) => used?,
            },
        };

        if slot.is_none_or(|slot| slot.promote(Pool::Programs)) {
            Ok(Caller { key, hash })
        } else {
            Err(Refusal::Busy {}.into())
        }
    }
}

/// Refuses a call whose key lacks this scope.
pub async fn require_scope(
    State(word): State<&'static str>,
    caller: Caller,
    request: Request,
) -> Result<Request, ApiError> {
    if caller
        .key
        .scopes
        .iter()
        .any(|scope| scope.keyword() == word)
    {
        return Ok(request);
    }
    Err(NodeRefusal::LacksScope {
        scope: if word == "read" { "read:PURPOSE" } else { word }.to_owned(),
    }
    .into())
}

fn secret_of(authorization: &HeaderValue) -> Option<SecretHash> {
    let (scheme, secret) = authorization.to_str().ok()?.split_once(' ')?;
    scheme
        .eq_ignore_ascii_case("bearer")
        .then(|| SecretHash::from_secret(secret.trim().as_bytes()))
}
