//! The routes that end or resume everything that is lent to a peer.

use allod_protocol::command::{Answer, Command};
use axum::{Json, extract::State};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;
use utoipa_axum::{router::OpenApiRouter, routes};

use crate::{
    api::{
        Api,
        errors::{ErrorJson, unexpected},
        input::{Body, PathPart, selectors},
        reply::{Reply, ToldJson, told},
    },
    nouns::grants::routes::{GrantJson, RevokedJson, revoked},
};

pub fn routes() -> OpenApiRouter<Api> {
    OpenApiRouter::new()
        .routes(routes!(forget))
        .routes(routes!(resume))
        .routes(routes!(accept_backup))
        .routes(routes!(revoke))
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

/// What goes on after a restore.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct ResumedJson {
    pub peer: String,
    /// The grants that go on.
    pub resumed: Vec<GrantJson>,
}

/// Closes the relationship: revokes everything, both ways.
#[utoipa::path(post, path = "/v1/peers/{name}/forget", tag = "peers", params(("name" = String, Path)),
    responses((status = 200, body = ForgottenJson), (status = "default", body = ErrorJson)))]
async fn forget(State(api): State<Api>, PathPart(name): PathPart) -> Reply<ForgottenJson> {
    match api.ask(Command::Forget { peer: name }).await? {
        Answer::Forgotten { peer, revoked, told: who } => Ok(Json(ForgottenJson { peer, revoked, told: told(who) })),
        _ => Err(unexpected("forget")),
    }
}

/// After a restore: what is lent to a peer goes on.
#[utoipa::path(post, path = "/v1/peers/{name}/resume", tag = "peers", params(("name" = String, Path)),
    responses((status = 200, body = ResumedJson), (status = "default", body = ErrorJson)))]
async fn resume(State(api): State<Api>, PathPart(name): PathPart) -> Reply<ResumedJson> {
    match api.ask(Command::Resume { peer: name.clone() }).await? {
        Answer::Resumed(grants) => {
            Ok(Json(ResumedJson { peer: name, resumed: grants.into_iter().map(GrantJson::from).collect() }))
        }
        _ => Err(unexpected("resume")),
    }
}

/// Lets in the restored backup of a peer that waits for a yes (`doubt-backup-waits`). What is lent goes to it when it next connects.
#[utoipa::path(post, path = "/v1/peers/{name}/accept-backup", tag = "peers", params(("name" = String, Path)),
    responses((status = 200, body = ResumedJson), (status = "default", body = ErrorJson)))]
async fn accept_backup(State(api): State<Api>, PathPart(name): PathPart) -> Reply<ResumedJson> {
    api.ask(Command::AcceptBackup { peer: name.clone() }).await?;
    Ok(Json(ResumedJson { peer: name, resumed: Vec::new() }))
}

/// Takes back what is lent to a peer, all of it or some selectors, durably, before it answers.
#[utoipa::path(post, path = "/v1/peers/{name}/revoke", tag = "grants", operation_id = "revoke_peer",
    request_body = RevokePeerRequest, params(("name" = String, Path)),
    responses((status = 200, body = RevokedJson), (status = "default", body = ErrorJson)))]
async fn revoke(
    State(api): State<Api>,
    PathPart(name): PathPart,
    Body(request): Body<RevokePeerRequest>,
) -> Reply<RevokedJson> {
    let command = Command::RevokePeer { peer: name, selectors: selectors(&request.selectors)? };
    revoked(api.ask(command).await?)
}
