//! Sums of what the person spent and used, contracts, and SQL queries.

pub mod contracts;
pub mod duplicates;
mod health;
mod names;
pub mod routes;
pub(crate) mod sql;
mod statements;
mod upcoming;
