//! The markets that a person or a company chose, and the clients through which other features call
//! them.

pub mod own_markets;
pub(crate) mod routes;
