//! Routes under `/v1/codes`, which make, list and withdraw counter codes.

use allod_network::{any_public, only_here};
use allod_protocol::model::address::any_is_open_to_all;
use allod_protocol::{
    peer::pairing::code::RemoveCode,
    step::command::{self, CodeView},
};
use axum::Json;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::{
    api::{Api, Body, Items, PathPart, Reply, Routes, known_time, routes},
    features::pairing::routes::PlannedAskJson,
};

pub fn routes() -> Routes {
    routes!("codes", [add_code, codes, remove_code])
}

/// What `POST /v1/codes` takes.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct CodeRequest {
    /// What is asked of everybody who connects by it.
    ask: Option<PlannedAskJson>,
}

/// A counter code.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct CodeJson {
    pub id: String,
    /// The text, which is also what the QR code holds. It has no secret, and works until it is withdrawn.
    pub code: String,
    pub made: String,
    /// Where its scanner calls.
    pub addresses: Vec<String>,
    /// The markets that it names and that are still ours.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub markets: Vec<String>,
    /// `internet`, `market`, `network` (the local one), `computer` or `nowhere`: how those of its addresses and markets
    /// that are still ours can be called, by their form. Nothing was tried.
    pub reach: String,
    /// Its `terms` are the code of a standard set, or `own`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub ask: Option<PlannedAskJson>,
}

impl From<CodeView> for CodeJson {
    fn from(code: CodeView) -> Self {
        let reach = match &code.still_ours[..] {
            ours if !code.markets.is_empty() && !any_is_open_to_all(ours) => "market",
            [] => "nowhere",
            ours if any_public(ours) => "internet",
            ours if only_here(ours) => "computer",
            _ => "network",
        };
        Self {
            id: code.id.long(),
            code: code.text,
            made: known_time(code.made),
            addresses: code.addresses,
            markets: code.markets.iter().map(ToString::to_string).collect(),
            reach: reach.to_owned(),
            ask: code.ask.map(PlannedAskJson::from),
        }
    }
}

/// A counter code that was withdrawn.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct WithdrawnCodeJson {
    pub id: String,
}

/// Makes a counter code with the present addresses. A company may have 32.
#[utoipa::path(post, path = "/v1/codes", request_body = CodeRequest, responses((status = 200, body = CodeJson)))]
pub async fn add_code(api: Api, Body(request): Body<CodeRequest>) -> Reply<CodeJson> {
    let ask = request.ask.map(PlannedAskJson::read).transpose()?;
    Ok(Json(api.run(command::AddCode { ask }).await?.0.into()))
}

/// The counter codes that are not withdrawn, newest first.
#[utoipa::path(get, path = "/v1/codes", responses((status = 200, body = Items<CodeJson>)))]
pub async fn codes(api: Api) -> Reply<Items<CodeJson>> {
    Ok(Json(Items::all(api.run(command::Codes {}).await?.0)))
}

/// Withdraws a counter code. Those who came by it stay connected.
#[utoipa::path(delete, path = "/v1/codes/{id}", responses((status = 200, body = WithdrawnCodeJson)))]
pub async fn remove_code(api: Api, PathPart(code): PathPart) -> Reply<WithdrawnCodeJson> {
    Ok(Json(WithdrawnCodeJson { id: api.run(RemoveCode { code }).await?.0.long() }))
}
