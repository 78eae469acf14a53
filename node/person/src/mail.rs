//! Reads the connected mailboxes.

mod ledger;
mod papers;
pub mod polling;
mod reading;
pub(crate) mod routes;
