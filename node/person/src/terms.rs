//! A person's own terms, the agreements that both sides signed, and receipts.

pub(crate) mod letter;
mod receipt;
pub(crate) mod routes;
