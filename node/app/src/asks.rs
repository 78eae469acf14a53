//! Requests for fields, and their answers.

mod alike;
pub(crate) mod routes;
