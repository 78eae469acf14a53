//! Requests for fields, and their answers.

pub mod routes;
