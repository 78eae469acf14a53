//! A company's customers: their table, their recent activity, and downloads of them as CSV files.

mod downloads;
mod lent_name;
mod names;
mod numbers;
mod queue;
pub mod roster;
pub(crate) mod routes;
mod rows;
mod sheet;
