//! The JSON types that the page and several features read, such as fields, grants, asks and peers.
//!
//! The feature that owns the routes fills them. They are here so that imports run one way.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};
use utoipa::ToSchema;

/// One field.
#[derive(Clone, Default, Serialize, Deserialize, ToSchema)]
pub struct FieldJson {
    pub path: String,
    /// Decimals and integers beyond 2^53 are strings as written, bytes are Base64, the other types are JSON's own.
    pub value: serde_json::Value,
    pub r#type: String,
    pub version: u64,
    pub at: String,
    pub source: String,
    /// Who lends it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub peer: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub grant: Option<String>,
    /// Under which selector it would leave, where that is the question.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub selector: Option<String>,
    /// On a company's node: whom the record is about, in a word that `/v1/set` takes. No other peer can get it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub about: Option<String>,
}

/// One grant.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct GrantJson {
    pub grant: String,
    pub peer: String,
    /// `given` or `held`.
    pub direction: String,
    pub selectors: Vec<String>,
    /// Selectors that were revoked while the rest of the grant stays active.
    pub taken_back: Vec<String>,
    pub purpose: String,
    pub mode: String,
    pub from: String,
    pub until: Option<String>,
    pub lease_until: Option<String>,
    /// `active`, `suspended`, `revoked` or `expired`.
    pub state: String,
    pub ended_at: Option<String>,
    /// Its holder ended it.
    pub given_back: bool,
    /// Our clock ran ahead and ended it. `ended_at` is the end that was agreed, which has not come yet.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub ended_early: bool,
    /// `none`, `awaited` or `confirmed`: whether the holder said that it dropped keys and values.
    pub purge: String,
    pub purged_at: Option<String>,
    /// While the purge is awaited: `untold` if the end has not arrived, `heard` if it has, `lost` if the holder has no
    /// record of the grant since a restore.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub unconfirmed: Option<String>,
    /// Hex of the agreement's hash.
    pub agreement: String,
    pub last_delivery: Option<String>,
    pub last_use: Option<String>,
    pub uses: u64,
}

/// How often a field was handed out to a purpose, in a period.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct UsedJson {
    pub at: String,
    pub peer: String,
    pub direction: String,
    pub grant: String,
    pub path: String,
    pub purpose: String,
    pub count: u64,
    pub from: String,
    pub to: String,
    /// Why it was read, in the reader's words.
    pub reason: Option<String>,
    /// The reader keeps it in its own database, where reads are not counted.
    pub kept: bool,
    /// The reader downloaded it into a file, which taking back does not reach. Absent otherwise.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub downloaded: bool,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub unusual: Option<UnusualJson>,
}

/// In the month of a report (UTC), the peer used our things more than three times as often as usual.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct UnusualJson {
    pub count: u64,
    pub usual: u64,
}

/// One ask.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct AskJson {
    pub ask: String,
    pub peer: String,
    /// `in`: we were asked. `out`: we asked.
    pub direction: String,
    pub selectors: Vec<AskedSelectorJson>,
    pub purpose: String,
    pub reason: Option<String>,
    pub benefit: Option<String>,
    pub mode: String,
    pub until: Option<String>,
    /// The asker's terms, if it brings any: the code of a ready set, or `own`.
    pub terms: Option<String>,
    pub at: String,
    /// `open`, `granted`, `partly`, `declined` or `withdrawn`.
    pub state: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub declined_because: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub grant: Option<String>,
    /// A second grant, which has the computed answers.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub answers_grant: Option<String>,
}

/// A selector that is asked for.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct AskedSelectorJson {
    pub selector: String,
    pub required: bool,
    /// It is lent only if the answer names it.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub delicate: bool,
}

/// An ask, and what would leave if it were answered in full.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct AskDetailJson {
    #[serde(flatten)]
    pub ask: AskJson,
    pub values: Vec<FieldJson>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub flags: Vec<AskFlagJson>,
    /// The terms that they would go under, while the ask waits for us.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub under: Option<TermsChoiceJson>,
    /// Where something like a value is that is asked for and missing.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub alike: Vec<AlikeJson>,
    /// Present if one of the person's own assistants asks. The values are then the texts that it would read.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub agent: Option<AgentAskJson>,
}

/// Something to notice about an ask before answering it.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct AskFlagJson {
    /// `purpose`: its purpose does not usually need these. `before`: the peer has not asked for these before.
    pub beyond: String,
    pub selectors: Vec<String>,
}

/// A value that may be the one that is asked for.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct AlikeJson {
    /// What is asked for, and is not there.
    pub selector: String,
    /// Where something like it is.
    pub path: String,
    pub value: serde_json::Value,
    pub r#type: String,
}

/// What an ask has in addition if an assistant made it.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct AgentAskJson {
    pub runs_at: String,
    /// For how long it asked. It gets 60 at most, unless the answer names an end.
    pub minutes: u64,
}

/// The terms that the answer to an ask would go under.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct TermsChoiceJson {
    /// `built_in`, `unsent`, `announced`, `differs`, `cannot_sign`, or the state of the proposal.
    pub state: String,
    pub proposal: Option<String>,
    pub clauses: Vec<ClauseJson>,
    /// How the company's terms differ from the person's, while that waits for an answer.
    pub changes: Vec<TermsChangeJson>,
}

/// One clause.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct ClauseJson {
    /// The word of a ready clause, or `own`.
    pub clause: String,
    pub text: String,
    /// `software`, `check` or `promise`.
    pub kept_by: String,
    /// Its line in W3C DPV 2.3, which is compared and shown but never evaluated.
    pub machine: String,
    /// The signed sentence in each language.
    pub sentences: BTreeMap<String, String>,
}

/// One point on which two texts differ. A side that says nothing on it has none.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct TermsChangeJson {
    pub person: Option<ClauseJson>,
    pub company: Option<ClauseJson>,
}

/// One entry of a log.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct EntryJson {
    pub at: String,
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

/// One relationship.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct PeerJson {
    /// Never changes; it is taken wherever a peer is named.
    pub id: String,
    /// Our own name for it.
    pub peer: String,
    /// `person` or `vendor`, as it says itself.
    pub kind: Option<String>,
    /// Its own name for itself, which nothing proves.
    pub calls_itself: String,
    /// The account that our invitation named, or that was set here since.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub account: Option<String>,
    /// On a company's node: its own number for this customer, who never sees it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub customer: Option<String>,
    /// On a company's node: the company is not known to have chosen `peer`, so `about` does not take that name.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub self_named: bool,
    /// It began with a counter code or a chosen offer, so nobody compared the words then.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub by_code: bool,
    /// With `by_code`: the six words that both sides keep, to compare before the company links an account.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub words: Vec<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub domain: Option<DomainJson>,
    pub since: String,
    pub online: bool,
    /// `direct` or `market`: the way that its connection takes. It is null while there is none.
    pub via: Option<String>,
    /// The markets at which both sides have a box.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub markets: Vec<String>,
    /// Its other markets, which this node does not contact.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub other_markets: Vec<String>,
    /// It is offline, and has neither a public address nor a market in common with this node.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub needs_market: bool,
    /// It has many customers, and asked this node to come back by then. It is not connected, but news goes to it at
    /// once.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub next_visit: Option<String>,
    pub last_seen: Option<String>,
    /// Until when what it lends may be read without hearing from it.
    pub lease_until: Option<String>,
    pub theirs: PositionJson,
    pub mine: PositionJson,
    /// `paired`, `pending`, `frozen`, `closed`, or `restored`: this node was restored from a backup, and what it lends
    /// is suspended.
    pub state: String,
    /// It is frozen since this home is an older copy than the peer knows.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub knows_newer: bool,
    /// It is a company that has not said that it reads requests.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub needs_letters: bool,
    /// Doubts about who one of the two sides is, after somebody restored a backup.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub doubts: Vec<DoubtJson>,
    /// Entries of ours that it has not acknowledged.
    pub queued: u64,
    /// Fields whose newest version it does not have yet.
    pub due: u64,
    pub addresses: Vec<String>,
    /// Why it was not reached last.
    pub last_problem: Option<ProblemJson>,
    /// Problems that do not stop the relationship.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub concerns: Vec<ConcernJson>,
    /// What was taken back, if it has not heard of that.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub untold: Option<UntoldJson>,
}

/// One thing that is wrong with a peer.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct ConcernJson {
    /// `concern-` and `clock-ahead`, `clock-behind`, `false-claim`, `old-keys`, `older`, `newer` or `over-quota`: its
    /// key in the message catalogues.
    pub id: String,
    /// The minutes by which its clock differs, or the age of the keys in days; else 0.
    pub count: u64,
}

/// Where a log stands.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct PositionJson {
    pub seq: u64,
}

/// Something that went wrong, and when.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct ProblemJson {
    /// Its key in the message catalogues.
    pub id: String,
    /// In English.
    pub message: String,
    pub at: String,
    /// With whom, where that is not said beside it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub peer: Option<String>,
}

/// The domain that a peer names.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct DomainJson {
    /// In ASCII, so that letters of other scripts show as punycode.
    pub name: String,
    pub key: String,
    /// `checking`, `unchecked` (it never answered), `denied`, `proven`, `stale` (no answer lately) or `gone` (it was
    /// proven before).
    pub state: String,
    /// When the domain last named the key.
    pub checked: Option<String>,
}

/// One doubt.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct DoubtJson {
    /// Ours about the peer: `doubt-paused`, `doubt-backup-waits`, `doubt-rival`, `doubt-rival-let-in`,
    /// `doubt-contested`. The peer's about us begin with `doubt-we-`.
    pub id: String,
    /// The end of the pause, the date of the backup, or when the second computer was seen.
    pub at: Option<String>,
}

/// What was taken back from a peer that has not heard of it.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct UntoldJson {
    pub selectors: Vec<String>,
    /// When the peer was last heard.
    pub since: String,
    /// Until when its node lets it read them, which may have passed; `null` if it can until it hears.
    pub readable_until: Option<String>,
}

/// What changed.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct ChangesJson {
    /// The `after` of the next request. It counts from the start of this process.
    pub revision: u64,
    /// Their ids; `null` if any of them may have changed.
    pub peers: Option<Vec<String>>,
    /// Changes whenever the list of open asks may have.
    pub asks: u64,
}

/// Something that a company has, or may have.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct HoldJson {
    /// One of `name email phone address birthday bank_account`, a selector, or the person's own words.
    pub what: String,
    pub since: Option<String>,
    pub sure: bool,
    pub lent: bool,
    /// `mail`, `bank`, `typed` or `peer`.
    pub by: String,
}

/// A text in an answer. A missing one reads as empty.
pub trait Text {
    fn as_text(&self) -> &str;
}

impl Text for str {
    fn as_text(&self) -> &str {
        self
    }
}

impl Text for String {
    fn as_text(&self) -> &str {
        self
    }
}

impl Text for Option<String> {
    fn as_text(&self) -> &str {
        self.as_deref().unwrap_or_default()
    }
}

impl Text for Value {
    fn as_text(&self) -> &str {
        self.as_str().unwrap_or_default()
    }
}

/// A value as people read it: text as it is, lists with commas, maps as `name: value`.
#[must_use]
pub fn value_text(value: &Value) -> String {
    match value {
        Value::Null => String::new(),
        Value::String(text) => text.clone(),
        Value::Array(items) => items.iter().map(value_text).collect::<Vec<_>>().join(", "),
        Value::Object(pairs) => {
            pairs.iter().map(|(name, item)| format!("{name}: {}", value_text(item))).collect::<Vec<_>>().join(", ")
        }
        other => other.to_string(),
    }
}

/// A company's shards.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct ShardsJson {
    /// That of the node which answers.
    pub shard: u8,
    pub shards: Vec<u8>,
}

/// Where an id belongs.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct WhereJson {
    /// It is `null` if no shard has the id.
    pub shard: Option<u8>,
}
