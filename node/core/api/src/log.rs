//! The signed history shared with each peer.

use std::collections::BTreeMap;

use allod_protocol::model::time::Timestamp;
use serde_json::{Map, Value};

use crate::{Items, OrText, Time, Word};

operations! {
    /// All that passed, newest last. A company with more than 1,000 customers lists them one after
    /// the other.
    GET "/v1/log" ReadLog {
        peer: Option<String>,
        /// RFC 3339
        #[schema(value_type = Option<String>)]
        since: Option<OrText<Timestamp>>,
        limit: Option<usize>,
        after: Option<String>,
    } -> Items<EntryJson>, is_for_computers = true;

    /// What happened last, newest first. Keys, values and addresses that nodes exchange by
    /// themselves are left out.
    GET "/v1/latest" ReadLatest { peer: Option<String>, skip: Option<usize>, limit: Option<usize> }
        -> Items<EntryJson>;

    /// The same, from only the last 64 KiB of what each side has written, so that no peer can make
    /// it slow.
    GET "/v1/recent" ReadRecent { peer: Option<String>, limit: Option<usize> } -> Items<EntryJson>;

    /// Checks chains and signatures of all logs, or of one peer's.
    GET "/v1/verify" VerifyLogs { peer: Option<String> } -> VerifiedJson, is_for_computers = true;
}

states! {
    /// Which side wrote an entry: this node, or its peer.
    pub enum EntryDirection { Sent = "sent", Received = "received" }

    /// The kinds of entries that an interface tells apart. Each compares equal to the `kind` of its
    /// entries.
    pub enum EntryName {
        Granted = "Granted",
        Read = "Read",
        RightRequested = "RightRequested",
        Used = "Used",
    }
}

impl PartialEq<EntryName> for String {
    fn eq(&self, name: &EntryName) -> bool {
        self == name.as_str()
    }
}

json_structs! {
    /// One entry of a log.
    pub struct EntryJson {
        at: Time,
        /// For a report of uses, the time of the last one, which may be long before `at`.
        used_at?: Option<Time>,
        peer: String,
        /// `sent` or `received`.
        direction: Word<EntryDirection> as String,
        log: String,
        seq: u64,
        kind: String,
        /// One line, in English.
        summary: String,
        /// The key and the facts of that line in the message catalogues.
        summary_of: LineJson,
        grant?: Option<String>,
        selectors: Vec<String>,
    }

    /// A line of the message catalogues.
    pub struct LineJson {
        id: String,
        facts: Map<String, Value> as Object,
    }

    /// Whether all logs hold together.
    pub struct VerifiedJson {
        ok: bool,
        entries: u64,
        /// What is missing or wrong, a line each, in English.
        gaps: Vec<String>,
        gaps_of: Vec<LineJson>,
        /// Each log's position.
        heads: BTreeMap<String, HeadJson>,
    }

    /// Where a log stands.
    pub struct HeadJson {
        seq: u64,
        hash: String,
    }
}
