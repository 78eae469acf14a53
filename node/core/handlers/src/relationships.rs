//! Ending a relationship, and resuming one after a restore. Both act on a peer and on all its
//! grants.

pub mod overview;
mod resumption;
pub(crate) mod routes;
