//! Reads the connected mailboxes.

mod ledger;
pub mod polling;
mod reading;
pub(crate) mod routes;
