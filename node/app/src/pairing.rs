//! Invitations, and the pairing of two nodes.

pub mod routes;
mod through_markets;
