//! The signed history shared with each peer.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};
use utoipa::ToSchema;

use crate::{Items, Time};

operations! {
    /// All that passed, newest last.
    GET "/v1/log" ReadLog {
        peer: Option<String>,
        /// RFC 3339
        since: Option<String>,
        limit: Option<usize>,
        after: Option<String>,
    } -> Items<EntryJson>;

    /// What happened last, newest first. Keys, values and addresses that nodes exchange by themselves are left out.
    GET "/v1/latest" ReadLatest { peer: Option<String>, skip: Option<usize>, limit: Option<usize> } -> Items<EntryJson>;

    /// Checks chains and signatures of all logs, or of one peer's.
    GET "/v1/verify" VerifyLogs { peer: Option<String> } -> VerifiedJson;
}

/// One entry of a log.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct EntryJson {
    pub at: Time,
    pub peer: String,
    /// `sent` or `received`.
    pub direction: String,
    pub log: String,
    pub seq: u64,
    pub kind: String,
    /// One line, in English.
    pub summary: String,
    /// The key and the facts of that line in the message catalogues.
    pub summary_of: LineJson,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub grant: Option<String>,
    pub selectors: Vec<String>,
}

/// A line of the message catalogues.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct LineJson {
    pub id: String,
    #[schema(value_type = Object)]
    pub facts: Map<String, Value>,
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
