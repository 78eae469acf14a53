//! Reaching a peer: dialling, encrypted sessions, and the gossip hints that say there is news.

pub mod dialler;
pub(crate) mod hints;
pub mod invariants;
pub(crate) mod keeper;
pub(crate) mod outgoing;
pub mod session;
pub(crate) mod shares;
