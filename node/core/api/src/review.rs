//! What waits after a restore: the secrets to enter again, and a company's review of its keys,
//! codes and systems.

use allod_protocol::{
    back_office::api_keys::ApiKey,
    model::{id::CodeId, time::Timestamp},
    operations::review::PendingReview,
    step::outside_secrets::SecretSlot,
};

use crate::{LoginJson, Time, Word, to_texts};

operations! {
    /// What waits for the review.
    GET "/v1/review" ShowReview -> ReviewJson;

    /// Turns a key, a login or a code on again, by the beginning of its id. With `systems`, says
    /// that their list is complete. `gifts` lets those go on, and `all` does all of
    /// this.
    POST "/v1/review/{id}/approve" ApproveReview[id] -> ReviewJson;
}

json_structs! {
    /// What waits for a company's review after a restore.
    #[derive(Default)]
    pub struct ReviewJson from waiting: PendingReview {
        /// The systems that the backup knows. Absent once the company has said that the list is
        /// complete.
        systems: Option<Vec<String>>,
        /// The gateway's keys that are off.
        keys: Vec<ReviewKeyJson>,
        /// The logins that are off.
        logins?: Vec<LoginJson>,
        /// The counter codes that are off.
        codes: Vec<ReviewCodeJson>,
        /// The passwords and other outside secrets to enter again. A person's node has these too.
        missing_secrets?: Vec<MissingSecretJson>,
        /// The relays that may still show the codes from before the restore, through which no loan
        /// arrives. They are older, or have not answered.
        relays_with_old_codes?: Vec<String> = to_texts(&waiting.relays_with_old_codes),
        /// Present while invoices, and all else that customers are given or lent, are on hold.
        gifts?: bool = waiting.gifts,
        /// How many customers are back, if the restore was in the last 30 days.
        customers?: Option<CustomersBackJson> = None,
    }
}

impl ReviewJson {
    /// Whether nothing waits for an approval. Secrets may still be missing.
    #[must_use]
    pub const fn is_empty(&self) -> bool {
        let are_all_on = self.keys.is_empty() && self.logins.is_empty() && self.codes.is_empty();
        are_all_on && self.systems.is_none() && !self.gifts
    }
}

states! {
    /// What a missing secret is for.
    pub enum MissingSecret {
        Mirror = "mirror",
        Proxy = "proxy",
        Mail = "mail",
        Webhook = "webhook",
    }
}

impl MissingSecretJson {
    /// The id of the message that asks for it, which takes its `name` and says what to type.
    #[must_use]
    pub fn message_id(&self) -> &'static str {
        match self.kind.known() {
            Some(MissingSecret::Mirror) => "secret-missing-mirror",
            Some(MissingSecret::Proxy) => "secret-missing-proxy",
            Some(MissingSecret::Mail) => "secret-missing-mail",
            Some(MissingSecret::Webhook) => "secret-missing-webhook",
            None => "secret-missing-other",
        }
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

    /// A secret that no backup holds, and that has not been entered since the restore.
    #[derive(PartialEq)]
    pub struct MissingSecretJson from slot: SecretSlot {
        /// `mirror`, `proxy`, `mail` or `webhook`.
        kind: Word<MissingSecret> as String = Word::parse(slot.kind.as_str()),
        /// The relay, the mail account or the system. It is empty for the mirror.
        name: String,
    }

    /// A key that is off.
    #[derive(PartialEq)]
    pub struct ReviewKeyJson from key: ApiKey {
        key: String = key.id.to_full_string(),
        name: String,
        scopes: Vec<String> = to_texts(key.scopes),
    }

    /// A counter code that is off.
    #[derive(PartialEq)]
    pub struct ReviewCodeJson from code: (CodeId, Timestamp) {
        code: String = code.0.to_full_string(),
        made: Time = Time(code.1),
    }
}
