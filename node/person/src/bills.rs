//! Bills and other documents, each with its company, its due date and the payment that settled it.

pub mod attachments;
mod corrections;
pub mod document;
mod fraud_warnings;
pub mod listing;
mod payment_matching;
mod quota;
pub mod routes;

#[cfg(test)]
mod tests;
