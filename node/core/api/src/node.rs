//! Operations on the node itself: its status, its events, its vault and its health.

use allod_protocol::{model::limit::Limit, step::command::NodeKind};
use serde_json::{Map, Value};

use crate::{Items, OutsideJson, ProblemJson, Secret, Time, Word};

operations! {
    /// The OpenAPI document of all operations, the unstable ones included.
    GET "/v1/openapi.json" ShowOpenApi -> Value;

    /// The OpenAPI document of the stable operations.
    GET "/v1/openapi-stable.json" ShowStableOpenApi -> Value, is_stable = true;

    /// The limits that others have made this node reach since it started.
    GET "/v1/limits" ListLimits -> Items<LimitJson>;

    /// On a company's node: the checks that Today, `doctor` and the metrics share. It calls no
    /// relay.
    GET "/v1/checks" ListChecks -> Items<CheckJson>;

    /// Is it up, where, with whom, how much is in it.
    GET "/v1/status" ShowStatus {
        /// Leaves out the counts, which read all relationships
        brief: bool,
    } -> StatusJson, is_stable = true;

    /// Lets others reach this node from their machines, at once and from now on. What is lent stays
    /// as it is.
    POST "/v1/reachable" LetOthersReach -> ListeningJson;

    /// Stops the node cleanly; answers when its store is closed.
    POST "/v1/stop" Stop -> StoppedJson, is_stable = true;

    /// Restarts the node with the program that is installed now. It comes back locked, unless it
    /// can unlock itself. It goes on running if that program does not start.
    POST "/v1/restart" Restart {
        /// Answers when the store is closed, and not at once
        wait: bool,
    } -> StoppedJson;

    /// Wipes all keys from memory, until `unlock`. Links are closed, and commands are refused.
    POST "/v1/lock" Lock -> VaultJson, is_stable = true;

    /// Opens the vault again, with either the passphrase or the 24 words. A node without a
    /// passphrase needs neither.
    POST "/v1/unlock" Unlock {
        #[schema(value_type = Option<String>)]
        passphrase: Option<Secret>,
        /// The 24 words.
        #[schema(value_type = Option<String>)]
        phrase: Option<Secret>,
    } -> VaultJson, is_stable = true;

    /// Changes the passphrase, or takes it away.
    POST "/v1/passphrase" ChangePassphrase {
        /// The present one.
        #[schema(value_type = Option<String>)]
        old: Option<Secret>,
        /// Or the 24 words, where the present one is forgotten.
        #[schema(value_type = Option<String>)]
        phrase: Option<Secret>,
        /// The next one; `null` for none.
        #[schema(value_type = Option<String>)]
        #[serde(rename = "new")]
        next: Option<Secret>,
    } -> ProtectionJson;

    /// Makes a link to the page: whoever follows it within a minute is let in.
    POST "/v1/open" OpenPage -> OpenedJson;

    /// Checks the data folder, vault, store, logs, clock and network. It reads the whole store,
    /// which can take a while.
    GET "/v1/doctor" RunDoctor -> DoctorJson;
}

states! {
    /// How a node can be called from another network.
    pub enum NodeReach { Direct = "direct", Relay = "relay", None = "none" }

    /// Whether the keys are in memory.
    pub enum VaultState { Open = "open", Sealed = "sealed" }

    /// Whether a node writes its store, or waits to take it over.
    pub enum NodeRole { Writer = "writer", Standby = "standby" }
}

states! {
    /// What protects the keys in a vault.
    pub enum VaultProtection { Passphrase = "passphrase", None = "none" }
}

json_structs! {
    /// A limit of this node that was reached lately.
    pub struct LimitJson {
        /// `peer-budget`, `peer-log`, `relay-share`, `counter`, `sessions`, `relay`, `mail` or
        /// `search`.
        limit: Word<LimitKind> as String,
        /// The peer that reached it, or the relay that has it. Empty for the others.
        name: String,
    }
}

/// A limit that a node can reach. The first five are the engine's.
#[derive(Clone, Copy, Debug, PartialEq, Eq, strum::EnumString, strum::IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
pub enum LimitKind {
    PeerBudget,
    PeerLog,
    RelayShare,
    Counter,
    Sessions,
    Relay,
    Mail,
    Search,
}

same_cases!(Limit => LimitKind: PeerBudget, PeerLog, RelayShare, Counter, Sessions);

impl LimitJson {
    /// The id of the message that explains it.
    #[must_use]
    pub fn message_id(&self) -> &'static str {
        match self.limit.known() {
            Some(LimitKind::PeerBudget) => "limit-peer-budget",
            Some(LimitKind::PeerLog) => "limit-peer-log",
            Some(LimitKind::RelayShare) => "limit-relay-share",
            Some(LimitKind::Counter) => "limit-counter",
            Some(LimitKind::Sessions) => "limit-sessions",
            Some(LimitKind::Relay) => "limit-relay",
            Some(LimitKind::Mail) => "limit-mail",
            Some(LimitKind::Search) | None => "limit-search",
        }
    }
}

json_structs! {
    /// How the node is.
    #[derive(Default)]
    pub struct StatusJson {
        name: String,
        kind: Word<NodeKind> as String,
        version: String,
        uptime_s: u64,
        listen: Vec<String>,
        /// The addresses that others are told in place of those.
        announce?: Vec<String>,
        /// Whether others are told an address beyond this machine. The address may be a private
        /// one: `doctor` tells.
        reachable: bool,
        /// `direct`, `relay` or `none`: how it can be called from another network. The first needs
        /// a public address, which may not lead here, and the second a relay that answered within
        /// half a minute.
        reach: Word<NodeReach> as String,
        /// For a company: whether a customer has really reached it from there, and what its router
        /// does.
        outside?: Option<OutsideJson>,
        /// Absent while the vault is sealed, as all counts are.
        peers?: Option<PeerCounts>,
        records?: Option<u64>,
        fields?: Option<u64>,
        grants?: Option<GrantCounts>,
        due?: Option<u64>,
        /// Peers that know more of this node than it does itself: it is an older copy, and nothing
        /// more is exchanged with them.
        older_than?: Vec<String>,
        /// A code has opened a phone's app, which has not called all its companies since. Their
        /// news may be waiting, and `POST /v1/sync` fetches it.
        quiet?: bool,
        /// The node is moving to another device, and only reads. Absent otherwise.
        moving?: bool,
        /// `open`: the keys are in memory. `sealed`: the node is locked, or is a standby.
        vault: Word<VaultState> as String,
        /// The node is locked, and a revocation is not sent until it is unlocked. Absent otherwise.
        revocation_waits?: bool,
        /// Another program was installed in place of the one that runs. Absent otherwise.
        replaced?: bool,
        store: StoreJson,
        rss_bytes: u64,
        /// The part of that memory which the search index takes; absent while it is being filled or
        /// used.
        index_bytes?: Option<u64>,
        process: u32,
        /// `writer`: this node writes its store. `standby`: it waits to take over its shard, and
        /// gives no counts.
        role: Word<NodeRole> as String,
        /// The number of its shard, which is 0 on a local store.
        shard: u8,
        /// When PostgreSQL last answered, if that is five seconds ago or more. Until it is back
        /// there are no counts.
        database_awaited_since?: Option<Time>,
        /// The URL at which a company's programs call, if there is one.
        gateway?: Option<String>,
        /// Whether it is a node of `allod demo`, whose data folder is removed when that ends.
        demo?: bool,
        /// A disk that is nearly full, or what went wrong last with a peer that is not connected;
        /// that is only looked for where there are few.
        last_problem: Option<ProblemJson>,
    }
}

impl StatusJson {
    /// Whether a new invitation would work from some other computer.
    #[must_use]
    pub fn can_be_reached(&self) -> bool {
        self.reachable || self.reach == NodeReach::Relay
    }
}

json_structs! {
    /// How many peers.
    pub struct PeerCounts {
        paired: u64,
        online: u64,
    }

    /// How many grants that are not over.
    pub struct GrantCounts {
        given: u64,
        held: u64,
    }

    /// The store.
    #[derive(Default)]
    pub struct StoreJson {
        engine: String,
        /// In PostgreSQL, those of all shards together, or 0 if this node does not serve now.
        bytes: u64,
    }

    /// Where the node listens.
    pub struct ListeningJson {
        listen: Vec<String>,
        /// Whether others can reach it from their machines; not where this one has no network.
        reachable: bool,
    }

    /// The node has stopped.
    pub struct StoppedJson {
        stopped: bool,
    }

    /// Whether the keys are in memory.
    pub struct VaultJson {
        /// `open` or `sealed`.
        vault: Word<VaultState> as String,
    }

    /// How the vault is protected.
    pub struct ProtectionJson {
        /// `passphrase` or `none`.
        protection: Word<VaultProtection> as String,
    }

    /// A link to the page of this node.
    pub struct OpenedJson {
        /// Good once, for a minute.
        url: String,
    }

    /// What was looked at, and what to do about it.
    pub struct DoctorJson {
        checks: Vec<CheckJson>,
    }

    /// One thing that was looked at.
    pub struct CheckJson {
        name: String,
        ok: bool,
        /// In English.
        detail: String,
        /// In English; absent where nothing needs to be done.
        r#try: Option<String>,
        /// The key of these two lines in the message catalogues.
        id: String,
        facts: Map<String, Value> as Object,
    }
}

impl CheckJson {
    /// Whether it names a defence that this system lacks. Such a check passes, since nobody can fix
    /// it, but is not shown as healthy.
    pub fn is_gap(&self) -> bool {
        self.id.starts_with("doctor-gap-")
    }

    /// Whether there is something to do. A node that was set up today passes without a backup, but
    /// needs one.
    pub fn needs_action(&self) -> bool {
        !self.ok || self.id == "doctor-backup-none" || self.is_upgrade_note()
    }

    /// Whether it names something that an upgrade could not bring over.
    pub fn is_upgrade_note(&self) -> bool {
        self.name == "upgrade"
    }
}
