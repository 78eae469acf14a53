//! Counter codes, which a company prints so that anybody can connect with it.

use crate::{DoctorJson, Items, PlannedAskJson, Time, Word};

operations! {
    /// Makes a counter code with the present addresses. A company may have 32.
    POST "/v1/codes" AddCode {
        /// What is asked of everybody who connects by it. A phone must be able to answer, so it
        /// has no computed answer, no column but those of `only_for`, and not the mode `reference`.
        ask: Option<PlannedAskJson>,
        /// Up to eight multiaddrs of a name or a load balancer in front of the company, to be named
        /// instead of its own.
        front: Vec<String>,
    } -> CodeJson, is_stable = true;

    /// The counter codes that are not withdrawn, newest first.
    GET "/v1/codes" ListCodes -> Items<CodeJson>, is_stable = true;

    /// Withdraws all counter codes, replaces the company's key and its card key, and moves the
    /// counter to new mailboxes. Each code gets a successor with the same ask and addresses, and
    /// with the present relays. The answer lists these. A domain's file must be published again.
    POST "/v1/codes/replace" ReplaceCodes -> Items<CodeJson>;

    /// Fetches the app, each relay with the cards of the codes, and the domain's file, as a phone
    /// would. The checks are named `app`, `relay` and `domain`. It takes up to a minute.
    GET "/v1/codes/test" TestSign -> DoctorJson;

    /// Withdraws a counter code. Those who came by it stay connected.
    DELETE "/v1/codes/{id}" RemoveCode[id] -> WithdrawnCodeJson, is_stable = true;
}

states! {
    /// From where a counter code works.
    pub enum CodeReach {
        Internet = "internet",
        Relay = "relay",
        Network = "network",
        Computer = "computer",
        Nowhere = "nowhere",
    }

    /// Why one failure can stop a counter code.
    pub enum CodeRisk {
        Unfiled = "unfiled",
        Down = "down",
        OneComputer = "one-computer",
    }
}

json_structs! {
    /// A counter code.
    pub struct CodeJson {
        id: String,
        /// The text, which the QR code holds unless there is a `link`. It has no secret, and works
        /// until withdrawn.
        code: String,
        /// `APP#CODE`, which a phone's camera opens. Allod reads it like the text. It is missing
        /// until the app's address is set.
        link?: Option<String>,
        made: Time,
        /// Where its scanner calls.
        addresses: Vec<String>,
        /// The relays that it names and that are still ours. Without one, no phone can use it.
        relays?: Vec<String>,
        /// Present if it names relays and none of them is still ours, so that phones can no longer
        /// use it.
        dead_for_phones?: bool,
        /// Present if it asks for something that a phone can't answer, as a code of an earlier
        /// release may.
        too_much_for_phones?: bool,
        /// The id of the code that it has just replaced.
        replaces?: Option<String>,
        /// `internet`, `relay`, `network` (the local one), `computer` or `nowhere`: how those of
        /// its addresses and relays that are still ours can be called, by their form. Nothing was
        /// tried.
        reach: Word<CodeReach> as String,
        /// Present if its addresses were given as the company's front. Allod does not know where
        /// they lead.
        front?: bool,
        /// Present if it is the code of the web shop's checkout, and so no sign for the counter.
        checkout?: bool,
        /// Shard 0, if the store is in PostgreSQL and the code has one of its addresses.
        shards?: Vec<u8>,
        /// Why the code may fail. `unfiled` means that a relay did not take its card at the last
        /// attempt. A code without a relay may be `down` (its shard has no writer now), or
        /// `one-computer` (it lacks the address of its shard's standby).
        risk?: Option<Word<CodeRisk>> as Option<String>,
        /// Its `terms` are the code of a standard set, or `own`.
        ask?: Option<PlannedAskJson>,
    }

    /// A counter code that was withdrawn.
    pub struct WithdrawnCodeJson {
        id: String,
    }
}

impl CodeJson {
    /// What its QR code holds.
    #[must_use]
    pub fn qr_text(&self) -> &String {
        self.link.as_ref().unwrap_or(&self.code)
    }

    /// The id of the message that says why no phone can use it, if that is so.
    #[must_use]
    pub fn phones_message_id(&self) -> Option<&'static str> {
        if self.dead_for_phones {
            Some("code-dead-for-phones")
        } else if self.relays.is_empty() {
            Some("code-no-phones")
        } else if self.too_much_for_phones {
            Some("code-too-much-for-phones")
        } else {
            None
        }
    }

    /// The host that its link opens, if it has one.
    #[must_use]
    pub fn app_host(&self) -> Option<&str> {
        self.link.as_deref()?.split('/').nth(2)
    }

    /// Whether all its relays run on this computer, which only a relay without HTTPS does.
    #[must_use]
    pub fn has_only_trial_relays(&self) -> bool {
        self.relays.iter().all(|url| url.starts_with("http://"))
    }
}
