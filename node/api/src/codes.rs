//! Counter codes, which a company prints so that anybody can connect with it.

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::{Items, PlannedAskJson, Time, Word};

operations! {
    /// Makes a counter code with the present addresses, or those of the emptiest shards. A company may have 32.
    POST "/v1/codes" AddCode {
        /// What is asked of everybody who connects by it.
        ask: Option<PlannedAskJson>,
        /// Up to eight multiaddrs of a name or a load balancer in front of the company, to be named instead of its own.
        front: Vec<String>,
    } -> CodeJson;

    /// The counter codes that are not withdrawn, newest first.
    GET "/v1/codes" ListCodes -> Items<CodeJson>;

    /// Withdraws a counter code. Those who came by it stay connected.
    DELETE "/v1/codes/{id}" RemoveCode[id] -> WithdrawnCodeJson;
}

states! {
    /// From where a counter code works.
    pub enum CodeReach {
        Internet = "internet",
        Market = "market",
        Network = "network",
        Computer = "computer",
        Nowhere = "nowhere",
    }

    /// Why one failure can stop a counter code.
    pub enum CodeRisk {
        Down = "down",
        OneShard = "one-shard",
        OneComputer = "one-computer",
        Market = "market",
    }
}

/// A counter code.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct CodeJson {
    pub id: String,
    /// The text, which is also what the QR code holds. It has no secret, and works until it is withdrawn.
    pub code: String,
    pub made: Time,
    /// Where its scanner calls.
    pub addresses: Vec<String>,
    /// The markets that it names and that are still ours.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub markets: Vec<String>,
    /// `internet`, `market`, `network` (the local one), `computer` or `nowhere`: how those of its addresses and markets
    /// that are still ours can be called, by their form. Nothing was tried.
    #[schema(value_type = String)]
    pub reach: Word<CodeReach>,
    /// Present if its addresses were given as the company's front. Allod does not know where they lead.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub front: bool,
    /// The shards that give out one of its addresses.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub shards: Vec<u8>,
    /// Why a failure can stop it, although other nodes of the company serve: `down` (all these shards are down now),
    /// `one-shard`, `one-computer` (it lacks the address of its shard's standby) or `market` (one shard reads its box).
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    pub risk: Option<Word<CodeRisk>>,
    /// Its `terms` are the code of a standard set, or `own`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub ask: Option<PlannedAskJson>,
}

/// A counter code that was withdrawn.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct WithdrawnCodeJson {
    pub id: String,
}
