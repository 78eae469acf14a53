//! Ending a relationship, and resuming one after a restore. Both act on a peer and on all its
//! grants.

mod overview;
pub(crate) mod routes;
