//! A company's review of its keys, codes and systems after a restore.

use allod_protocol::operations::review::Waiting;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::Time;

operations! {
    /// What waits for the review, on any shard.
    GET "/v1/review" ShowReview -> ReviewJson;

    /// Turns a key or a code on again, by the beginning of its id. With `systems`, says that their list is complete.
    POST "/v1/review/{id}/approve" ApproveReview[id] -> ReviewJson;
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

impl From<Waiting> for ReviewJson {
    fn from(Waiting { systems, keys, codes }: Waiting) -> Self {
        let keys = keys.into_iter().map(|key| ReviewKeyJson {
            key: key.id.long(),
            name: key.name,
            scopes: key.scopes.iter().map(ToString::to_string).collect(),
        });
        let codes = codes.into_iter().map(|(code, made)| ReviewCodeJson { code: code.long(), made: Time(made) });
        Self { systems, keys: keys.collect(), codes: codes.collect() }
    }
}

impl ReviewJson {
    #[must_use]
    pub const fn is_empty(&self) -> bool {
        self.systems.is_none() && self.keys.is_empty() && self.codes.is_empty()
    }

    /// Adds what waits on other shards.
    #[must_use]
    pub fn with(mut self, shards: Vec<(u8, Self)>) -> Self {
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
    pub made: Time,
}
