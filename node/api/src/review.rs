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

    /// Turns a key, a login or a code on again, by the beginning of its id. With `systems`, says
    /// that their list is complete. `mirror` and `gifts` let those go on, and `all` does all of
    /// this.
    POST "/v1/review/{id}/approve" ApproveReview[id] -> ReviewJson;
}

json_structs! {
    /// What waits for a company's review after a restore.
    #[derive(Default)]
    pub struct ReviewJson from waiting: Waiting {
        /// The systems that the backup knows. Absent once the company has said that the list is
        /// complete.
        systems: Option<Vec<String>>,
        /// The gateway's keys that are off.
        keys: Vec<ReviewKeyJson>,
        /// The logins that are off.
        logins?: Vec<LoginJson>,
        /// The counter codes that are off.
        codes: Vec<ReviewCodeJson>,
        /// Present while the mirror's database is left alone.
        mirror?: bool = waiting.mirror,
        /// Present while invoices, and all else that customers are given or lent, are on hold.
        gifts?: bool = waiting.gifts,
        /// How many customers are back, on the shards that were restored in the last 30 days.
        customers?: Option<CustomersBackJson> = None,
    }
}

impl ReviewJson {
    #[must_use]
    pub const fn is_empty(&self) -> bool {
        let are_all_on = self.keys.is_empty() && self.logins.is_empty() && self.codes.is_empty();
        are_all_on && self.systems.is_none() && !self.mirror && !self.gifts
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
            self.mirror |= theirs.mirror;
            self.gifts |= theirs.gifts;

            self.customers =
                self.customers
                    .into_iter()
                    .chain(theirs.customers)
                    .reduce(|one, other| CustomersBackJson {
                        restored: one.restored.max(other.restored),
                        back: one.back.saturating_add(other.back),
                        away: one.away.saturating_add(other.away),
                    });
        }
        self
    }
}

json_structs! {
    /// How far a company has come since a restore. A frozen relationship is in neither count.
    pub struct CustomersBackJson {
        /// When the backup was restored.
        restored: Time,
        /// The customers with whom everything flows again, in both directions.
        back: u64,
        /// Those who have not been heard, whose values are paused, or whose invoices are on hold.
        away: u64,
    }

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
