//! Reaching a peer: our own addresses, dialling, discovery on the local network, links, encrypted
//! sessions, relayed messages, and the gossip hints that ask a peer to connect.

pub mod dialler;
pub(crate) mod discovery;
pub(crate) mod hints;
pub mod invariants;
pub(crate) mod links;
pub(crate) mod listen_addresses;
pub(crate) mod outgoing;
pub(crate) mod post_scheduler;
pub(crate) mod quiet_period;
pub(crate) mod rests;
pub(crate) mod searches;
pub mod session;
pub(crate) mod shares;
