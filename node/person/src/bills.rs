//! Bills and other documents.
//!
//! A *document* is one stored invoice, reminder, credit note or the like. A *debt* groups the
//! documents about one bill, and is matched with payments to find what is left to pay.

pub mod attachments;
mod collection;
pub(crate) mod contract_document;
mod corrections;
mod debts;
pub mod details;
pub mod document;
mod earlier_answers;
mod fraud_warnings;
mod identity;
mod instalments;
pub mod listing;
pub(crate) mod owed;
pub mod paper_bill;
mod payment_history;
mod payment_matching;
mod quota;
pub mod routes;
mod saved_mail;
pub mod senders;
mod track_record;
mod transaction;
mod transfer;
mod views;

#[cfg(test)]
mod tests;
