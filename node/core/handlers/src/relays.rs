//! The relays that a person or a company chose, and the clients through which other features call
//! them.

pub mod own_relays;
pub(crate) mod routes;
