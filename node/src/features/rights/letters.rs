//! Requests by letter, to companies that do not run Allod or whose program can't read the request.
//!
//! They share the `rights` command, its listing and its screens with the requests that go over Allod.

pub mod answer;
pub mod calendar;
pub mod cancelling;
pub mod commands;
mod compose;
pub mod contracts;
pub mod law;
pub mod moving;
mod news;
pub mod page;
pub mod refusal;
pub mod replies;
pub mod routes;
pub mod sending;
mod standing;
pub mod store;
pub mod wording;

pub use self::news::news;

#[cfg(test)]
mod tests;
