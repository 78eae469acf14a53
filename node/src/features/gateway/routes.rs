//! Routes of the control socket under `/v1/keys` and `/v1/systems`. No key of the gateway reaches them.

use allod_gateway::webhook;
use allod_protocol::{
    model::refusal::Refusal,
    sharing::{
        api_keys::{ApiKey, ListKeys, RemoveKey, SecretHash},
        systems::{AddKey, AddSystem, ListSystems, MIRROR, RemoveSystem, SystemView},
    },
};
use axum::Json;
use data_encoding::HEXLOWER;
use rand_core::Rng;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::{
    api::{Api, Body, DoneJson, Items, PathPart, Reply, Routes, read_time, routes, time},
    shards::Others,
};

/// The beginning of every secret, by which scanners of source code can find one.
const SECRET_PREFIX: &str = "allod_";

pub fn routes() -> Routes {
    routes!("gateway", [key_list, key_add, key_remove, system_list, system_add, system_remove])
}

/// What `POST /v1/keys` takes.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct KeyRequest {
    name: String,
    /// One or more of `connect`, `ask`, `feed`, `give`, `rights`, `offers`, `metrics` and `read:PURPOSE`.
    scopes: Vec<String>,
    /// The system that keeps what this key reads.
    system: Option<String>,
    /// RFC 3339.
    until: Option<String>,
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
    pub until: Option<String>,
    /// It may have been used for up to ten minutes after this.
    pub last_use: Option<String>,
}

impl From<ApiKey> for KeyJson {
    fn from(ApiKey { id, name, scopes, system, until, last_use }: ApiKey) -> Self {
        let scopes = scopes.iter().map(ToString::to_string).collect();
        Self { key: id.long(), name, scopes, system, until: until.and_then(time), last_use: last_use.and_then(time) }
    }
}

/// What `POST /v1/systems` takes.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct SystemRequest {
    name: String,
    /// Whether it owes a part of every answer to a rights request.
    #[serde(default)]
    rights: bool,
    /// The URL at which it is told that the feed moved.
    webhook: Option<String>,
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
    pub oldest: Option<String>,
    pub rights: bool,
    /// Whether it has a webhook. An answer of 410 ends one.
    pub webhook: bool,
}

impl From<SystemView> for SystemJson {
    fn from(SystemView { system, behind, oldest, .. }: SystemView) -> Self {
        let (rights, webhook) = (system.answers_rights, system.webhook.is_some());
        Self { system: system.name, behind, oldest: oldest.and_then(time), rights, webhook }
    }
}

/// The keys of the gateway, without their secrets, each with its last use on any shard.
#[utoipa::path(get, path = "/v1/keys", responses((status = 200, body = Items<KeyJson>)))]
async fn key_list(api: Api, others: Others) -> Reply<Items<KeyJson>> {
    let mut keys = Items::<KeyJson>::all(api.run(ListKeys).await?.0);
    let at = |key: &KeyJson| read_time(key.last_use.as_deref()?).ok();
    for theirs in others.repeat::<Items<KeyJson>>().await.into_iter().flat_map(|(_, listed)| listed.items) {
        if let Some(ours) = keys.items.iter_mut().find(|ours| ours.key == theirs.key && at(ours) < at(&theirs)) {
            ours.last_use = theirs.last_use;
        }
    }
    Ok(Json(keys))
}

/// Makes a key of the gateway.
#[utoipa::path(post, path = "/v1/keys", request_body = KeyRequest, responses((status = 200, body = AddedKeyJson)))]
async fn key_add(api: Api, Body(request): Body<KeyRequest>) -> Reply<AddedKeyJson> {
    let scopes = request.scopes.iter().map(|word| word.parse()).collect::<Result<_, Refusal>>()?;
    let until = request.until.as_deref().map(read_time).transpose()?;
    let mut random = zeroize::Zeroizing::new([0; 32]);
    allod_platform::rng().fill_bytes(&mut *random);
    let secret = format!("{SECRET_PREFIX}{}", HEXLOWER.encode(&*random));
    let (name, hash) = (request.name.trim().to_owned(), SecretHash::of(secret.as_bytes()));
    let (key, _) = api.run(AddKey { name, scopes, system: request.system, until, hash }).await?;
    Ok(Json(AddedKeyJson { key: key.id.long(), secret }))
}

/// Ends a key, which is named by its name or the beginning of its id.
#[utoipa::path(post, path = "/v1/keys/{id}/remove", responses((status = 200, body = KeyJson)))]
async fn key_remove(api: Api, PathPart(id): PathPart) -> Reply<KeyJson> {
    Ok(Json(api.run(RemoveKey(id)).await?.0.into()))
}

/// The systems that purges wait for, on any shard.
#[utoipa::path(get, path = "/v1/systems", responses((status = 200, body = Items<SystemJson>)))]
async fn system_list(api: Api, others: Others) -> Reply<Items<SystemJson>> {
    let mut systems = Items::<SystemJson>::all(api.run(ListSystems).await?.0);
    for theirs in others.repeat::<Items<SystemJson>>().await.into_iter().flat_map(|(_, listed)| listed.items) {
        match systems.items.iter_mut().find(|ours| ours.system == theirs.system) {
            Some(ours) => {
                ours.behind = ours.behind.saturating_add(theirs.behind);
                ours.oldest = ours.oldest.take().into_iter().chain(theirs.oldest).min_by_key(|at| read_time(at).ok());
            }
            None => systems.items.push(theirs),
        }
    }
    Ok(Json(systems))
}

/// Registers a system. From then on no purge is confirmed before it has followed the feed.
#[utoipa::path(post, path = "/v1/systems", request_body = SystemRequest,
    responses((status = 200, body = AddedSystemJson)))]
async fn system_add(api: Api, Body(request): Body<SystemRequest>) -> Reply<AddedSystemJson> {
    let system = other_than_mirror(request.name)?;
    let webhook = match request.webhook {
        Some(url) => Some(webhook::new(url, api.node().settings().gateway.private_webhooks).await?),
        None => None,
    };
    let webhook_secret = webhook.as_ref().map(|webhook| webhook.secret.clone());
    api.run(AddSystem { name: system.clone(), answers_rights: request.rights, webhook }).await?;
    Ok(Json(AddedSystemJson { system, webhook_secret }))
}

/// Removes a system with its keys, which declares that its copies are gone.
#[utoipa::path(post, path = "/v1/systems/{name}/remove", responses((status = 200, body = DoneJson)))]
async fn system_remove(api: Api, PathPart(name): PathPart) -> Reply<DoneJson> {
    api.run(RemoveSystem(other_than_mirror(name)?)).await?;
    Ok(Json(DoneJson::done()))
}

fn other_than_mirror(name: String) -> Result<String, Refusal> {
    if name.eq_ignore_ascii_case(MIRROR) { Err(Refusal::SystemIsMirror {}) } else { Ok(name) }
}
