//! A company's customers: their table, their recent activity, and downloads of them as CSV files.
//!
//! Lists and counts come from the roster in the store. Only a search by words needs memory: the
//! index of words here, and that of the company's own contacts.

mod downloads;
mod filter;
pub mod indexing;
mod lent_name;
mod names;
mod news;
mod numbers;
mod queue;
mod reading;
pub mod roster;
pub(crate) mod routes;
mod rows;
mod search;
mod sheet;
mod terms;
mod word_index;
