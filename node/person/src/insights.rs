//! SQL queries, and sums of what the user spent and used.

pub(crate) mod contracts;
mod health;
pub mod names;
pub mod routes;
pub(crate) mod sql;
