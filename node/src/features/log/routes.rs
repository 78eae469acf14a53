//! Routes that list the entries exchanged with peers (`/v1/log`) and verify the logs (`/v1/verify`).
//!
//! Values are never shown.

use std::collections::BTreeMap;

use allod_core::daemon::limits::{PAGE_DEFAULT, PAGE_MAX};
use allod_protocol::step::command::{self, EntryView, LogQuery, VerifiedView};
use axum::Json;
use serde::{Deserialize, Serialize};
use serde_json::Value;
use utoipa::ToSchema;

use crate::{
    api::{
        Api, Items, Paged, Parameters, Reply, Routes,
        json::{EntryJson, LineJson},
        known_time, read_time, routes,
    },
    messages::{Facts, Lang, Messages},
};

pub fn routes() -> Routes {
    routes!("log", [log, latest, verify])
}

/// Returns a message's English text, and its id and facts.
fn line((id, facts): (&'static str, Vec<(&'static str, String)>)) -> (String, LineJson) {
    // Counts must be numbers, because they select a plural form.
    let number = |name: &str, text: &str| ["count", "gone"].contains(&name).then(|| text.parse::<u64>().ok()).flatten();
    let known = facts.iter().fold(Facts::none(), |known, (name, text)| match number(name, text) {
        Some(count) => known.number(*name, count),
        None => known.text(*name, text.clone()),
    });
    let facts = facts
        .into_iter()
        .map(|(name, text)| {
            let value = number(name, &text).map_or_else(|| Value::String(text), Value::from);
            (name.to_owned(), value)
        })
        .collect();
    (Messages::of(Lang::English).text(id, &known), LineJson { id: id.into(), facts })
}

impl From<EntryView> for EntryJson {
    fn from(entry: EntryView) -> Self {
        let (summary, summary_of) = line(entry.summary);
        Self {
            at: known_time(entry.at),
            peer: entry.peer,
            direction: entry.direction.into(),
            log: entry.log,
            seq: entry.seq,
            kind: entry.kind,
            summary,
            summary_of,
            grant: entry.grant,
            selectors: entry.selectors,
        }
    }
}

/// Whether all logs hold together.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct VerifiedJson {
    pub ok: bool,
    pub entries: u64,
    /// What is missing or wrong, a line each, in English.
    pub gaps: Vec<String>,
    pub gaps_of: Vec<LineJson>,
    /// Each log's position.
    pub heads: BTreeMap<String, HeadJson>,
}

/// Where a log stands.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct HeadJson {
    pub seq: u64,
    pub hash: String,
}

impl From<VerifiedView> for VerifiedJson {
    fn from(verified: VerifiedView) -> Self {
        let (gaps, gaps_of) = verified.gaps.into_iter().map(line).unzip();
        let heads = verified.heads.into_iter().map(|(log, seq, hash)| (log, HeadJson { seq, hash })).collect();
        Self { ok: verified.ok, entries: verified.entries, gaps, gaps_of, heads }
    }
}

/// All that passed, newest last.
#[utoipa::path(get, path = "/v1/log", responses((status = 200, body = Items<EntryJson>)),
    params(("peer" = Option<String>, Query), ("since" = Option<String>, Query, description = "RFC 3339"), Paged))]
async fn log(api: Api, parameters: Parameters) -> Reply<Items<EntryJson>> {
    let peer = parameters.one("peer")?;
    let since = parameters.one("since")?.as_deref().map(read_time).transpose()?;
    let page = parameters.page()?;
    let (listing, _) = api.run(command::Log { query: LogQuery { peer, since, page } }).await?;
    Ok(Json(Items::of(listing)))
}

/// What happened last, newest first. Keys, values and addresses that nodes exchange by themselves are left out.
#[utoipa::path(get, path = "/v1/latest", responses((status = 200, body = Items<EntryJson>)),
    params(("peer" = Option<String>, Query), ("skip" = Option<usize>, Query), ("limit" = Option<usize>, Query)))]
async fn latest(api: Api, parameters: Parameters) -> Reply<Items<EntryJson>> {
    let (peer, skip) = (parameters.one("peer")?, parameters.read("skip", "a number")?.unwrap_or(0));
    let limit = parameters.read("limit", "a number")?.unwrap_or(PAGE_DEFAULT).min(PAGE_MAX);
    let (listing, _) = api.run(command::Latest { peer, skip, limit }).await?;
    Ok(Json(Items::of(listing)))
}

/// Checks chains and signatures of all logs, or of one peer's.
#[utoipa::path(get, path = "/v1/verify", responses((status = 200, body = VerifiedJson)),
    params(("peer" = Option<String>, Query)))]
async fn verify(api: Api, parameters: Parameters) -> Reply<VerifiedJson> {
    let peer = parameters.one("peer")?;
    let (verified, _) = api.run(command::Verify { peer }).await?;
    Ok(Json(verified.into()))
}
