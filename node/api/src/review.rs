//! A company's review of its keys, codes and systems after a restore.

use allod_protocol::{
    model::{id::CodeId, time::Timestamp},
    operations::review::Waiting,
    sharing::api_keys::ApiKey,
};

use crate::{LoginJson, Time, to_texts};

operations! {
    /// What waits for the review, on any shard.
    GET "/v1/review" ShowReview -> ReviewJson;

    /// Turns a key, a login or a code on again, by the beginning of its id. With `systems`, says that their list is
    /// complete.
    POST "/v1/review/{id}/approve" ApproveReview[id] -> ReviewJson;
}

json_structs! {
    /// What waits for a company's review after a restore.
    #[derive(Default)]
    pub struct ReviewJson from waiting: Waiting {
        /// The systems that the backup knows. Absent once the company has said that the list is complete.
        systems: Option<Vec<String>>,
        /// The gateway's keys that are off.
        keys: Vec<ReviewKeyJson>,
        /// The logins that are off.
        logins?: Vec<LoginJson>,
        /// The counter codes that are off.
        codes: Vec<ReviewCodeJson>,
    }
}

impl ReviewJson {
    #[must_use]
    pub const fn is_empty(&self) -> bool {
        self.systems.is_none() && self.keys.is_empty() && self.logins.is_empty() && self.codes.is_empty()
    }

    /// Adds what waits on other shards.
    #[must_use]
    pub fn with(mut self, shards: Vec<(u8, Self)>) -> Self {
        for (_, mut theirs) in shards {
            theirs.keys.retain(|key| !self.keys.contains(key));
            theirs.codes.retain(|code| !self.codes.contains(code));
            theirs.logins.retain(|login| !self.logins.contains(login));
            self.logins.extend(theirs.logins);
            self.systems = self.systems.or(theirs.systems);
            self.keys.extend(theirs.keys);
            self.codes.extend(theirs.codes);
        }
        self
    }
}

json_structs! {
    /// A key that is off.
    #[derive(PartialEq)]
    pub struct ReviewKeyJson from key: ApiKey {
        key: String = key.id.long(),
        name: String,
        scopes: Vec<String> = to_texts(key.scopes),
    }

    /// A counter code that is off.
    #[derive(PartialEq)]
    pub struct ReviewCodeJson from code: (CodeId, Timestamp) {
        code: String = code.0.long(),
        made: Time = Time(code.1),
    }
}
