//! Routes that set, show and remove a company's mirror.

use std::time::Duration;

use allod_core::{config::KindWord, daemon::doctor::Check, failure::Failure};
use allod_gateway::mirror::{Mirror, State, Status};
use allod_protocol::{
    model::refusal::{Fact, Refusal},
    sharing::{mirror::DatabaseUrl, systems::MIRROR},
};
use axum::Json;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::{
    api::{Api, Body, Items, Reply, Routes, routes},
    client::Url,
    shards::Others,
};

/// How often, and how far apart, a removal asks the other shards whether they have emptied their rows.
const LEAVING_LOOKS: (u32, Duration) = (10, Duration::from_millis(500));

pub fn routes() -> Routes {
    routes!("mirror", [show_mirror, set_mirror, remove_mirror])
}

/// What `POST /v1/mirror` takes.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct MirrorRequest {
    /// A libpq URL, which may name several hosts.
    url: String,
    /// Declares that the copies in the former database are gone, if it can't be emptied.
    #[serde(default)]
    copies_are_gone: bool,
}

/// What `POST /v1/mirror/remove` takes.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct RemoveMirrorRequest {
    /// Declares that the copies in the database are gone, if it can't be emptied.
    #[serde(default)]
    copies_are_gone: bool,
}

/// How the mirror is doing.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct MirrorJson {
    /// `filling`, `current`, `behind` or `down`.
    pub state: String,
    /// The people whose rows may be out of date. Counting stops at 100,000.
    pub due: u64,
    /// Those of them whose rows the database would not change, mostly because of a lock. They are tried again.
    pub locked: u64,
    /// How long ago the person changed who has waited longest.
    pub lag_s: u64,
    /// Hosts, ports and name of the database.
    pub database: String,
    /// One word for why it is down.
    pub fault: Option<String>,
    /// The server's error code, if it gave one.
    pub sqlstate: Option<String>,
    /// Only after setting: the former database could not be emptied, and its copies were declared gone.
    pub left_copies: Option<bool>,
}

impl From<Status> for MirrorJson {
    fn from(status: Status) -> Self {
        let fault = if let State::Down(fault) = &status.state { Some(fault) } else { None };
        Self {
            state: status.state.as_str().to_owned(),
            due: status.due,
            locked: status.locked,
            lag_s: status.lag.as_secs(),
            database: status.database,
            fault: fault.map(|fault| fault.word().to_owned()),
            sqlstate: fault.map(|fault| fault.sqlstate().to_owned()).filter(|code| !code.is_empty()),
            left_copies: None,
        }
    }
}

impl MirrorJson {
    /// Adds another shard's part. The worse state counts.
    fn and(self, other: Self) -> Self {
        let (due, locked) = (self.due.saturating_add(other.due), self.locked.saturating_add(other.locked));
        let rank = |part: &Self| ["current", "behind", "filling", "down"].iter().position(|state| *state == part.state);
        let (lag_s, database) = (self.lag_s.max(other.lag_s), self.database.clone());
        Self { due, locked, lag_s, database, ..if rank(&other) > rank(&self) { other } else { self } }
    }
}

/// A mirror that was removed.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct MirrorRemovedJson {
    pub removed: bool,
    /// The database could not be emptied, and its copies were declared gone.
    pub left_copies: bool,
    /// The other shards that may still have rows there. Each confirms no further purge until it has removed them.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub waiting: Vec<u8>,
}

/// Starts the mirror's worker.
pub async fn start(api: Api) {
    api.kept::<Mirror>().start(api.node()).await;
}

/// The mirror's line in `doctor`, if there is a mirror.
pub async fn examine(api: &Api) -> Option<Check> {
    if api.node().settings().kind != KindWord::Vendor {
        return None;
    }
    let status = api.kept::<Mirror>().check(api.node()).await.ok()??;
    let (ok, id, facts) = match status.state {
        State::Down(fault) => {
            let text = |text: &str| Fact::Text(text.to_owned());
            (false, "mirror-down", vec![("fault", text(fault.word())), ("sqlstate", text(fault.sqlstate()))])
        }
        _ if status.locked > 0 => (false, "mirror-locked", vec![("count", Fact::Number(status.locked))]),
        _ => (true, "mirror-answers", Vec::new()),
    };
    Some(Check { name: "mirror", ok, id, facts })
}

async fn checked(api: &Api, others: &Others) -> Result<MirrorJson, Failure> {
    let ours = api.kept::<Mirror>().check(api.node()).await?.ok_or(Refusal::NoMirror {})?.into();
    let theirs = others.get(|_| Some(Url::new("/v1/mirror"))).await;
    Ok(theirs.into_iter().map(|(_, part)| part).fold(ours, MirrorJson::and))
}

/// Gives the other shards some seconds to leave the mirror, and returns those that are not known to have.
async fn still_leaving(others: &Others) -> Vec<u8> {
    let (mut leaving, (looks, pause)) = (Vec::new(), LEAVING_LOOKS);
    for _ in 0..looks {
        let listed = others.get::<Items<serde_json::Value>>(|_| Some(Url::new("/v1/systems"))).await;
        let has_it = |systems: &Items<serde_json::Value>| systems.items.iter().any(|one| one["system"] == MIRROR);
        leaving = listed.iter().filter(|(_, systems)| has_it(systems)).map(|(shard, _)| *shard).collect();
        if leaving.is_empty() {
            break;
        }
        tokio::time::sleep(pause).await;
    }
    leaving.extend(others.missing());
    leaving.sort_unstable();
    leaving.dedup();
    leaving
}

/// How the mirror is doing on all shards. It looks at the database first, for up to five seconds.
#[utoipa::path(get, path = "/v1/mirror", responses((status = 200, body = MirrorJson)))]
async fn show_mirror(api: Api, others: Others) -> Reply<MirrorJson> {
    Ok(Json(checked(&api, &others).await?))
}

/// Creates the schema `allod` in a database and fills it from now on. A former database is emptied first.
#[utoipa::path(post, path = "/v1/mirror", request_body = MirrorRequest, responses((status = 200, body = MirrorJson)))]
async fn set_mirror(api: Api, others: Others, Body(request): Body<MirrorRequest>) -> Reply<MirrorJson> {
    let (mirror, url, are_gone) = (api.kept::<Mirror>(), DatabaseUrl(request.url), request.copies_are_gone);
    let company = api.company();
    let left = api.node().to_its_end(|node| async move { mirror.set(&node, &company, url, are_gone).await }).await?;
    Ok(Json(MirrorJson { left_copies: left.then_some(true), ..checked(&api, &others).await? }))
}

/// Removes the mirror, and has each shard empty the database of its rows. The schema stays.
#[utoipa::path(post, path = "/v1/mirror/remove", request_body = RemoveMirrorRequest,
    responses((status = 200, body = MirrorRemovedJson)))]
async fn remove_mirror(api: Api, others: Others, Body(request): Body<RemoveMirrorRequest>) -> Reply<MirrorRemovedJson> {
    let (mirror, company, are_gone) = (api.kept::<Mirror>(), api.company(), request.copies_are_gone);
    let left_copies =
        api.node().to_its_end(|node| async move { mirror.remove(&node, &company, are_gone).await }).await?;
    Ok(Json(MirrorRemovedJson { removed: true, left_copies, waiting: still_leaving(&others).await }))
}
