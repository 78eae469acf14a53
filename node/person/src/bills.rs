//! Bills and other documents, each with its company, its due date and the payment that settled it.

#[cfg(not(target_arch = "wasm32"))]
pub mod attachments;
mod corrections;
pub mod document;
mod fraud_warnings;
pub mod listing;
mod payment_matching;
#[cfg(not(target_arch = "wasm32"))]
mod quota;
pub mod routes;

#[cfg(test)]
mod tests;
