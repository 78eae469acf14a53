//! Settles bills, in the same way on a computer and on a phone.
//!
//! A *document* is one stored invoice, reminder, credit note or the like. [`debts`] groups the
//! documents about one bill, and [`payment_matching`] finds what the person's payments and marks
//! leave of each debt. A phone has no payments.

pub mod debts;
pub mod document;
pub mod instalments;
pub mod payment_matching;
pub mod transaction;

#[cfg(test)]
mod tests;
