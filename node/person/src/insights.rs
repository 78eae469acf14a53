//! Search, SQL queries, and sums of what the person spent and used.

mod contracts;
mod health;
pub(crate) mod routes;
