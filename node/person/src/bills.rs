//! Bills and other documents.
//!
//! A *paper* is one stored document, such as an invoice, a reminder or a credit note. A *debt*
//! groups the papers about one bill, and is matched with payments to find what is left to pay.

pub mod attachments;
mod corrections;
mod debts;
pub mod document;
mod fraud_warnings;
pub mod listing;
mod payment_history;
mod payment_matching;
mod quota;
pub mod routes;
mod views;

#[cfg(test)]
mod tests;
