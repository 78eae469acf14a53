//! Invitations, and the pairing of two nodes.

pub mod check_ins;
pub mod links;
pub(crate) mod relay_consent;
mod retry_list;
pub mod retrying;
pub mod routes;
