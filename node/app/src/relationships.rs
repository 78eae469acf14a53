//! Ending a relationship, and resuming one after a restore. Both act on a peer and on all its
//! grants.

mod dealings;
pub(crate) mod routes;
