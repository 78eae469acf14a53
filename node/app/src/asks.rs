//! Requests for fields, and their answers.

mod alike;
pub mod routes;
