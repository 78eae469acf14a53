//! Bills and other documents. A bill is one debt, with its company, its papers, its payments and
//! what is left.

pub mod attachments;
mod corrections;
mod debts;
mod describing;
pub mod document;
mod fraud_warnings;
pub mod listing;
mod payment_history;
mod payment_matching;
mod quota;
pub mod routes;

#[cfg(test)]
mod tests;
