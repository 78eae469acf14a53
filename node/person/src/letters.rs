//! Requests by letter, to companies that do not run Allod or whose program can't read the request.
//!
//! They share the `rights` command, its listing and its screens with the requests that go over Allod.

pub(crate) mod cancelling;
mod compose;
pub(crate) mod replies;
pub(crate) mod routes;
pub(crate) mod sending;
mod store;

#[cfg(test)]
mod tests;
