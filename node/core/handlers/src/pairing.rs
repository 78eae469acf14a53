//! Invitations, and the pairing of two nodes.

pub mod card_fetch;
pub mod check_ins;
pub mod links;
mod orders;
pub(crate) mod relay_consent;
pub mod routes;
