//! Requests for fields, and their answers.

mod alike;
mod rounds;
pub(crate) mod routes;
