//! Reaching a peer: dialling, encrypted sessions, relayed messages, and the gossip hints that ask a
//! peer to connect.

pub mod dialler;
pub(crate) mod hints;
pub mod invariants;
pub(crate) mod outgoing;
pub(crate) mod post_scheduler;
pub mod session;
pub(crate) mod shares;
