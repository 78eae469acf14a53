//! A node's side of relays: the JSON of their routes, and the client that calls them
//! (`docs/protocol/relay.md` §25).

pub mod allowance_proof;
pub mod client;
pub mod client_pool;
pub mod courier;
pub mod credentials;
pub mod json;
