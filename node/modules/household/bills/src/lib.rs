//! Settles bills, in the same way on a computer and on a phone.
//!
//! A *document* is one stored invoice, reminder, credit note or the like. [`debts`] groups the
//! documents about one bill, and [`payment_matching`] finds what the person's payments and marks
//! leave of each debt. A phone has no payments.

#[macro_use]
extern crate allod_handlers;

pub mod debts;
pub mod document;
pub mod instalments;
mod invoices;
pub mod payment_matching;
#[cfg(test)]
mod tests;
pub mod transaction;

use allod_handlers::server::Logic;

use self::invoices::{list_invoices, sum_invoices};

/// All of the household's logic that a phone runs: the invoices that connected companies send.
pub static LOGIC: Logic = Logic {
    routes: || routes!("gifts", [list_invoices, sum_invoices]),
    ..Logic::NONE
};
