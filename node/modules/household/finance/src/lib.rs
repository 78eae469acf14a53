//! Turns a person's bank statements and meter readings into sums, contracts and costs.
//!
//! [`Books`] are built from records, which are given as [`allod_text::row::Row`]s. They hold each
//! [`Payment`] with its payee and its category. Spending is the money that went out, less refunds. Money that
//! stays with its owner is not spending. All of this is guessed from labels, so what is excluded is
//! listed with its reason, and the person's [`corrections`] override every guess.
//!
//! - [`payee`] finds out from a bank's label who was paid.
//! - [`sums`] adds payments up, and [`contracts`] finds those that recur.
//! - [`pairing`] finds the payments that two files of one account share.
//! - [`coverage`] says how far the statements of each account go.
//! - [`readings`] sums meter readings by day, and [`tariff`] prices an [`offer`] with them.
//! - [`computed`] rounds all this to answers that can be shared, such as a yearly consumption.
//!
//! Nothing here reads the store. `allod-search` supplies the records, and caches the books.

mod account_number;
mod amount;
mod books;
mod calendar;
mod categories;
pub mod computed;
pub mod contracts;
pub mod corrections;
pub mod coverage;
mod derived;
mod label;
mod label_cache;
mod movement;
pub mod offer;
mod owner;
pub mod pairing;
pub mod payee;
mod payment;
pub mod readings;
mod refunds;
pub mod sums;
pub mod tariff;
mod transfers;
mod variants;

use self::{
    amount::parse_amount,
    calendar::{DAY_SECONDS, parse_day, unix_seconds_range},
    categories::{GROCERIES, INSURANCE, OWN_TRANSFER, REPAID, SERVICES, SHOPPING},
    sums::INCOME,
};
pub use self::{
    books::{BOOK_KINDS, Books, OWNER_FIELDS},
    calendar::covered_share,
    categories::{CARD, FUTURE, all_groups},
    payment::Payment,
};
