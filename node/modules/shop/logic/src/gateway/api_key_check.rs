//! Checks the API key of a call to the gateway, and that the key has the route's scope.
//!
//! The engine looks the key up by the hash of its secret. A node without its shard's lease asks the
//! writer to do that.

use allod_daemon::HasNode;
use allod_handlers::server::{Api, ApiError, Reply};
use allod_protocol::{back_office::api_keys::SecretHash, model::refusal::Refusal};
use allod_runtime::failure::NodeRefusal;
use allod_shop_engine::api_keys::UseKey;
use axum::{
    extract::{Request, State},
    http::{HeaderMap, HeaderValue, header},
};
use tokio::sync::Semaphore;

use super::{
    caller::Caller,
    connection_limits::{Pool, Slot},
};
use crate::standby::{WriterClient, key_lookup};

/// Lookups for anonymous connections that may wait for the engine at once. Its queue stays free for
/// everybody else.
const ANONYMOUS_LOOKUPS_MAX: usize = 8;

/// Authenticates the calls of one gateway.
pub struct ApiKeyCheck {
    api: Api,
    anonymous_lookups: Semaphore,
}

impl ApiKeyCheck {
    pub fn new(api: Api) -> Self {
        Self {
            api,
            anonymous_lookups: Semaphore::new(ANONYMOUS_LOOKUPS_MAX),
        }
    }

    /// Checks a call's key, and moves its connection into the pool of programs. `slot` is `None`
    /// for a forwarded call, which the node that received it has already limited.
    ///
    /// # Errors
    /// If the key is missing or not valid, if no engine can check it, or if the pool is full.
    pub async fn authenticate(&self, headers: &HeaderMap, slot: Option<&Slot>) -> Reply<Caller> {
        let authorization = headers
            .get(header::AUTHORIZATION)
            .ok_or(Refusal::Unauthorized {})?;
        let hash = hash_bearer_secret(authorization).ok_or(Refusal::Unauthorized {})?;

        let _permit = if slot.is_none_or(Slot::is_authenticated) {
            None
        } else {
            self.anonymous_lookups.acquire().await.ok()
        };

        let lease = &self.api.node().lease;
        let key = match WriterClient::of(&self.api) {
            Some(writer) if slot.is_some() && lease.confirm().is_err() => {
                key_lookup::look_up(writer, authorization).await?
            }
            _ => tokio::select! {
                biased;
                failure = lease.wait_until_lapsed() => return Err(failure),
                found = self.api.output(UseKey(hash)) => found?,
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
    State(required): State<&'static str>,
    caller: Caller,
    request: Request,
) -> Result<Request, ApiError> {
    let scopes = &caller.key.scopes;
    if scopes.iter().any(|scope| scope.keyword() == required) {
        return Ok(request);
    }

    let scope = if required == "read" {
        "read:PURPOSE"
    } else {
        required
    };
    Err(NodeRefusal::LacksScope {
        scope: scope.to_owned(),
    }
    .into())
}

/// The hash of the secret in a header of the form `Bearer SECRET`.
fn hash_bearer_secret(authorization: &HeaderValue) -> Option<SecretHash> {
    let (scheme, secret) = authorization.to_str().ok()?.split_once(' ')?;
    scheme
        .eq_ignore_ascii_case("bearer")
        .then(|| SecretHash::from_secret(secret.trim().as_bytes()))
}
