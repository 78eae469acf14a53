//! The routes that end or resume everything that is lent to a peer.

use allod_protocol::step::command::{self};
use axum::Json;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::{
    api::{Api, Body, PathPart, Reply, Routes, ToldJson, input::selectors, json::GrantJson, routes, told},
    features::grants::routes::{RevokedJson, revoked},
};

pub fn routes() -> Routes {
    routes!("peers", [forget, resume, accept_backup, revoke]).merge(super::dealings::routes())
}

/// What `POST /v1/peers/{name}/revoke` takes.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct RevokePeerRequest {
    /// All that is lent to the peer where none is named.
    #[serde(default)]
    selectors: Vec<String>,
}

/// A relationship that is closed.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct ForgottenJson {
    pub peer: String,
    /// The grants that ended with it.
    pub revoked: Vec<String>,
    pub told: Vec<ToldJson>,
}

/// The result of resuming after a restore.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct ResumedJson {
    pub peer: String,
    /// The grants that were resumed.
    pub resumed: Vec<GrantJson>,
}

/// Closes the relationship: revokes everything, both ways.
#[utoipa::path(post, path = "/v1/peers/{name}/forget", responses((status = 200, body = ForgottenJson)))]
async fn forget(api: Api, PathPart(name): PathPart) -> Reply<ForgottenJson> {
    let (revoked, who) = api.run(command::Forget { peer: name.clone() }).await?;
    Ok(Json(ForgottenJson { peer: name, revoked, told: told(who) }))
}

/// Resumes the grants to a peer that a restore suspended.
#[utoipa::path(post, path = "/v1/peers/{name}/resume", responses((status = 200, body = ResumedJson)))]
async fn resume(api: Api, PathPart(name): PathPart) -> Reply<ResumedJson> {
    let (grants, _) = api.run(command::Resume { peer: name.clone() }).await?;
    Ok(Json(ResumedJson { peer: name, resumed: grants.into_iter().map(GrantJson::from).collect() }))
}

/// Lets in the restored backup of a peer that waits for a yes (`doubt-backup-waits`). What is lent goes to it when it
/// next connects.
#[utoipa::path(post, path = "/v1/peers/{name}/accept-backup", responses((status = 200, body = ResumedJson)))]
async fn accept_backup(api: Api, PathPart(name): PathPart) -> Reply<ResumedJson> {
    api.run(command::AcceptBackup { peer: name.clone() }).await?;
    Ok(Json(ResumedJson { peer: name, resumed: Vec::new() }))
}

/// Takes back what is lent to a peer, all of it or some selectors, durably, before it answers.
#[utoipa::path(post, path = "/v1/peers/{name}/revoke", operation_id = "revoke_peer", request_body = RevokePeerRequest,
    responses((status = 200, body = RevokedJson)))]
async fn revoke(api: Api, PathPart(name): PathPart, Body(request): Body<RevokePeerRequest>) -> Reply<RevokedJson> {
    let command = command::RevokePeer { peer: name, selectors: selectors(&request.selectors)? };
    revoked(api.run(command).await?)
}
