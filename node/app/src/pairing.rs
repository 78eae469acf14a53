//! Invitations, and the pairing of two nodes.

pub mod links;
mod retries;
pub mod retrying;
pub mod routes;
mod through_markets;
