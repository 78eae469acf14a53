//! The keys of a company's gateway, and the systems that keep copies.

use allod_protocol::sharing::{api_keys::ApiKey, systems::SystemView};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::{DoneJson, Items, Time};

operations! {
    /// The keys of the gateway, without their secrets, each with its last use on any shard.
    GET "/v1/keys" ListKeys -> Items<KeyJson>;

    /// Makes a key of the gateway.
    POST "/v1/keys" AddKey(
        name: String,
        /// One or more of `connect`, `ask`, `feed`, `give`, `rights`, `offers`, `metrics` and `read:PURPOSE`.
        scopes: Vec<String>,
    ) {
        /// The system that keeps what this key reads.
        system: Option<String>,
        /// RFC 3339.
        until: Option<String>,
    } -> AddedKeyJson;

    /// Ends a key, which is named by its name or the beginning of its id.
    POST "/v1/keys/{id}/remove" RemoveKey[id] -> KeyJson;

    /// The systems that purges wait for, on any shard.
    GET "/v1/systems" ListSystems -> Items<SystemJson>;

    /// Registers a system. From then on no purge is confirmed before it has followed the feed.
    POST "/v1/systems" AddSystem(name: String) {
        /// Whether it owes a part of every answer to a rights request.
        rights: bool,
        /// The URL at which it is told that the feed moved.
        webhook: Option<String>,
    } -> AddedSystemJson;

    /// Removes a system with its keys, which declares that its copies are gone.
    POST "/v1/systems/{name}/remove" RemoveSystem[name] -> DoneJson;
}

/// A new key.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct AddedKeyJson {
    pub key: String,
    /// It is shown this once. Only its hash is kept.
    pub secret: String,
}

/// A key without its secret.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct KeyJson {
    pub key: String,
    pub name: String,
    pub scopes: Vec<String>,
    pub system: Option<String>,
    pub until: Option<Time>,
    /// It may have been used for up to ten minutes after this.
    pub last_use: Option<Time>,
}

impl From<ApiKey> for KeyJson {
    fn from(ApiKey { id, name, scopes, system, until, last_use }: ApiKey) -> Self {
        let scopes = scopes.iter().map(ToString::to_string).collect();
        Self {
            key: id.long(),
            name,
            scopes,
            system,
            until: until.and_then(Time::unless_never),
            last_use: last_use.and_then(Time::unless_never),
        }
    }
}

/// A new system.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct AddedSystemJson {
    pub system: String,
    /// It signs the webhooks, and is shown this once.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub webhook_secret: Option<String>,
}

/// A program that keeps copies, and how far it has followed the feed.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct SystemJson {
    pub system: String,
    /// How many people it has not confirmed.
    pub behind: u64,
    /// When the one changed who has waited longest.
    pub oldest: Option<Time>,
    pub rights: bool,
    /// Whether it has a webhook. An answer of 410 ends one.
    pub webhook: bool,
}

impl From<SystemView> for SystemJson {
    fn from(SystemView { system, behind, oldest, .. }: SystemView) -> Self {
        let (rights, webhook) = (system.answers_rights, system.webhook.is_some());
        Self { system: system.name, behind, oldest: oldest.and_then(Time::unless_never), rights, webhook }
    }
}
