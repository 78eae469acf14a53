//! Routes under `/v1/review`. No key of the gateway reaches them.

use allod_core::daemon::doctor::Check;
use allod_protocol::{
    model::refusal::Code,
    operations::review::{Approve, List, Waiting},
};
use axum::Json;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::{
    api::{Api, PathPart, Reply, Routes, known_time, routes},
    shards::Others,
};

pub fn routes() -> Routes {
    routes!("node", [review_show, review_approve])
}

/// What waits for a company's review after a restore.
#[derive(Default, Serialize, Deserialize, ToSchema)]
pub struct ReviewJson {
    /// The systems that the backup knows. Absent once the company has said that the list is complete.
    pub systems: Option<Vec<String>>,
    /// The gateway's keys that are off.
    pub keys: Vec<ReviewKeyJson>,
    /// The counter codes that are off.
    pub codes: Vec<ReviewCodeJson>,
}

/// A key that is off.
#[derive(PartialEq, Serialize, Deserialize, ToSchema)]
pub struct ReviewKeyJson {
    pub key: String,
    pub name: String,
    pub scopes: Vec<String>,
}

/// A counter code that is off.
#[derive(PartialEq, Serialize, Deserialize, ToSchema)]
pub struct ReviewCodeJson {
    pub code: String,
    pub made: String,
}

impl From<Waiting> for ReviewJson {
    fn from(Waiting { systems, keys, codes }: Waiting) -> Self {
        let keys = keys.into_iter().map(|key| ReviewKeyJson {
            key: key.id.long(),
            name: key.name,
            scopes: key.scopes.iter().map(ToString::to_string).collect(),
        });
        let codes = codes.into_iter().map(|(code, made)| ReviewCodeJson { code: code.long(), made: known_time(made) });
        Self { systems, keys: keys.collect(), codes: codes.collect() }
    }
}

impl ReviewJson {
    pub const fn is_empty(&self) -> bool {
        self.systems.is_none() && self.keys.is_empty() && self.codes.is_empty()
    }

    /// Adds what waits on other shards.
    fn with(mut self, shards: Vec<(u8, Self)>) -> Self {
        for (_, mut theirs) in shards {
            theirs.keys.retain(|key| !self.keys.contains(key));
            theirs.codes.retain(|code| !self.codes.contains(code));
            self.systems = self.systems.or(theirs.systems);
            self.keys.extend(theirs.keys);
            self.codes.extend(theirs.codes);
        }
        self
    }
}

/// What waits for the review, on any shard.
#[utoipa::path(get, path = "/v1/review", responses((status = 200, body = ReviewJson)))]
async fn review_show(api: Api, others: Others) -> Reply<ReviewJson> {
    Ok(Json(ReviewJson::from(api.run(List).await?.0).with(others.repeat().await)))
}

/// Turns a key or a code on again, by the beginning of its id. With `systems`, says that their list is complete.
#[utoipa::path(post, path = "/v1/review/{id}/approve", responses((status = 200, body = ReviewJson)))]
async fn review_approve(api: Api, others: Others, PathPart(id): PathPart) -> Reply<ReviewJson> {
    let (ours, theirs) = (api.run(Approve(id)).await, others.repeat().await);
    let ours = match ours {
        // Only another shard was restored.
        Err(failure) if failure.code == Code::NotFound && !theirs.is_empty() => api.run(List).await?,
        ours => ours?,
    };
    Ok(Json(ReviewJson::from(ours.0).with(theirs)))
}

pub async fn examine(api: &Api) -> Option<Check> {
    let waiting = ReviewJson::from(api.run(List).await.ok()?.0);
    (!waiting.is_empty()).then(|| Check { name: "review", ok: false, id: "review-waits", facts: Vec::new() })
}
