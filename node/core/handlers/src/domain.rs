//! Domain proofs, which a company publishes and a person's node checks.

pub mod check;
pub(crate) mod routes;
