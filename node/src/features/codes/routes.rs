//! Routes under `/v1/codes`, which make, list and withdraw counter codes.

use allod_core::{config::announced, daemon::ways, failure::Failure};
use allod_network::{any_public, only_here};
use allod_protocol::{
    model::address::{any_is_open_to_all, by_place},
    peer::pairing::code::RemoveCode,
    step::command::{self, CodeAt, CodeView},
};
use allod_store::postgres::Member;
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
    /// Up to eight multiaddrs of a name or a load balancer in front of the company, to be named instead of its own.
    #[serde(default)]
    front: Vec<String>,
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
    /// Present if its addresses were given as the company's front. Allod does not know where they lead.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub front: bool,
    /// The shards that give out one of its addresses.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub shards: Vec<u8>,
    /// Why a failure can stop it, although other nodes of the company serve: `down` (all these shards are down now),
    /// `one-shard`, `one-computer` (it lacks the address of its shard's standby) or `market` (one shard reads its box).
    #[serde(skip_serializing_if = "Option::is_none")]
    pub risk: Option<String>,
    /// Its `terms` are the code of a standard set, or `own`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub ask: Option<PlannedAskJson>,
}

impl CodeJson {
    /// `members` are the company's shards, if it has any.
    fn of(code: CodeView, members: &[Member]) -> Self {
        let gives_out = |member: &Member, address: &String| member.row.notice.addresses.contains(address);
        let is_ours = |address: &String| {
            code.is_front || code.still_ours.contains(address) || members.iter().any(|one| gives_out(one, address))
        };
        let is_named = |member: &&Member| !code.is_front && code.addresses.iter().any(|one| gives_out(member, one));
        let named = Vec::from_iter(members.iter().filter(is_named));
        let reach = match &Vec::from_iter(code.addresses.iter().filter(|address| is_ours(address)).cloned())[..] {
            ours if !code.markets.is_empty() && !any_is_open_to_all(ours) => "market",
            [] => "nowhere",
            ours if any_public(ours) => "internet",
            ours if only_here(ours) => "computer",
            _ => "network",
        };
        let is_lacking = |place: &Vec<String>| !place.iter().any(|address| code.addresses.contains(address));
        let risk = match named[..] {
            _ if reach == "market" && members.len() > 1 => Some("market"),
            [] => None,
            _ if named.iter().all(|member| !member.is_up) => Some("down"),
            [_] if members.len() > 1 => Some("one-shard"),
            [only] if by_place(&only.row.notice.addresses).iter().any(is_lacking) => Some("one-computer"),
            _ => None,
        };
        Self {
            id: code.id.long(),
            front: code.is_front,
            shards: named.iter().map(|member| member.row.shard).collect(),
            risk: risk.map(str::to_owned),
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

/// Makes a counter code with the present addresses, or those of the emptiest shards. A company may have 32.
#[utoipa::path(post, path = "/v1/codes", request_body = CodeRequest, responses((status = 200, body = CodeJson)))]
pub async fn add_code(api: Api, Body(request): Body<CodeRequest>) -> Reply<CodeJson> {
    let ask = request.ask.map(PlannedAskJson::read).transpose()?;
    let members = api.node().shards_with_addresses()?;
    let at = code_at(&request.front, members.clone())?;
    Ok(Json(CodeJson::of(api.run(command::AddCode { ask, at }).await?.0, &members)))
}

fn code_at(front: &[String], mut members: Vec<Member>) -> Result<CodeAt, Failure> {
    // A code holds few addresses, and a scanner of an earlier release takes the first that answers.
    members.sort_by_key(|member| (!member.is_up, member.row.notice.customers));
    Ok(match (front, members.len()) {
        ([], 0 | 1) => CodeAt::Here,
        ([], _) => CodeAt::Shards(ways::across(&members)),
        _ => CodeAt::Front(announced(front)?),
    })
}

/// The counter codes that are not withdrawn, newest first.
#[utoipa::path(get, path = "/v1/codes", responses((status = 200, body = Items<CodeJson>)))]
pub async fn codes(api: Api) -> Reply<Items<CodeJson>> {
    let (members, (codes, _)) = (api.node().shards_with_addresses()?, api.run(command::Codes {}).await?);
    Ok(Json(Items::all(Vec::from_iter(codes.into_iter().map(|code| CodeJson::of(code, &members))))))
}

/// Withdraws a counter code. Those who came by it stay connected.
#[utoipa::path(delete, path = "/v1/codes/{id}", responses((status = 200, body = WithdrawnCodeJson)))]
pub async fn remove_code(api: Api, PathPart(code): PathPart) -> Reply<WithdrawnCodeJson> {
    Ok(Json(WithdrawnCodeJson { id: api.run(RemoveCode { code }).await?.0.long() }))
}
