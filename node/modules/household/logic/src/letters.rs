//! Requests by letter, to companies that do not run Allod or whose program can't read the request.
//!
//! They share the `letter` command, its listing and its screens with the requests that go over
//! Allod.

pub mod cancellations;
pub mod composer;
pub mod listing;
pub mod move_plan;
pub mod own_reply;
pub(crate) mod replies;
pub(crate) mod routes;
pub(crate) mod sending;
pub mod store;
pub mod terms;

#[cfg(test)]
mod tests;
