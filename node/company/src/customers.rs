//! A company's customers as a table, what they did last, and the files that they were downloaded
//! into.

mod downloads;
mod merge;
pub mod roster;
pub(crate) mod routes;
mod rows;
mod sheet;
