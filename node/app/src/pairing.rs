//! Invitations, and the pairing of two nodes.

mod retries;
pub mod retrying;
pub mod routes;
mod through_markets;
