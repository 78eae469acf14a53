//! Reads mail: its senders go to the register of companies, its bills are imported, and replies are
//! filed with the letters that they answer.
//!
//! `intake` decides all of that for one mail. `reading` brings it the mail of a connected account,
//! and `saved` that of a file or a folder.

mod documents;
mod intake;
mod ledger;
mod login_retries;
pub mod polling;
pub(crate) mod private;
mod reading;
pub(crate) mod routes;
pub(crate) mod saved;
