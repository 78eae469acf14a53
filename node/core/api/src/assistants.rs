//! The user's own assistants.

use crate::{DoneJson, Items, Time};

/// `runs_at` of an assistant whose model runs on this computer.
pub const RUNS_HERE: &str = "this machine";
/// The header with the passphrase, in Base64.
pub const PASSPHRASE_HEADER: &str = "allod-passphrase";
/// A client sets this header when it took a passphrase from a file.
pub const PASSPHRASE_FILE_HEADER: &str = "allod-passphrase-file";
/// The id of the refusal that asks for the passphrase.
pub const PASSPHRASE_NEEDED: &str = "node-agent-gate";

operations! {
    /// The connected assistants.
    GET "/v1/agents" ListAgents -> Items<AgentJson>;

    /// Connects an assistant. From then on, other requests need the header `allod-passphrase` too.
    POST "/v1/agents" AddAgent(
        name: String,
        /// The words "this machine", or the company that runs its model.
        runs_at: String,
    ) -> AgentJson,
        headers = &[("allod-passphrase", true, "The passphrase, as Base64 of its UTF-8")];

    /// Ends all that an assistant has, and disconnects it. The list of what it read stays.
    POST "/v1/agents/{name}/remove" RemoveAgent[name] -> DoneJson;
}

json_structs! {
    /// What an ask has in addition if an assistant made it.
    pub struct AgentAskJson {
        runs_at: String,
        /// For how long it asked.
        minutes: u64,
        /// For how long it gets the values, unless the answer names an end. That is 60 at most.
        default_minutes: u64,
    }

    /// A connected assistant.
    pub struct AgentJson {
        /// Its name as a peer.
        agent: String,
        /// The id of its relationship.
        id: String,
        runs_at: String,
        since: Time,
        /// Whether its program has called since the node started.
        seen: bool,
        /// The id of the message that says why it can't call now.
        cut_off?: Option<String>,
        /// What its program starts, with `args`.
        command: String,
        args: Vec<String>,
        /// All that a sandbox needs of the data folder.
        socket: String,
    }
}
