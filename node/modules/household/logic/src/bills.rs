//! Bills and other documents on a computer: where they come from, who sent them, what confirms their
//! values, and what the person's statements show. `allod_handlers::bills` settles them.

pub mod attachments;
mod collection;
pub(crate) mod contract_document;
mod corrections;
pub mod details;
mod earlier_answers;
mod fraud_warnings;
mod identity;
pub mod listing;
pub(crate) mod owed;
pub mod paper_bill;
mod payment_history;
mod quota;
pub mod routes;
mod saved_mail;
pub mod senders;
mod track_record;
mod transfer;
mod views;

#[cfg(test)]
mod tests;

pub(crate) use allod_bills::document;
