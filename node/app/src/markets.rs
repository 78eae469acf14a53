//! The markets that a person or a company chose, and the clients through which other features call
//! them.

pub mod ours;
pub(crate) mod routes;
