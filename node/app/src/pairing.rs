//! Invitations, and the pairing of two nodes.

pub mod links;
mod market_consent;
mod retry_list;
pub mod retrying;
pub mod routes;
