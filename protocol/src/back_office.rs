//! A company's back office: its employees' logins, its API keys, its audit trail, its feed, and the
//! systems and downloaded files that hold copies of lent values.
//!
//! These modules know a grant only by its id. [`crate::sharing`] tells them what a customer has
//! lent or revoked, and asks them whether every copy is gone before it confirms a purge.

pub mod api_keys;
pub mod audit;
pub mod downloads;
pub mod feed;
pub mod idempotency;
pub mod mirror;
pub mod queue;
pub(crate) mod showings;
pub mod staff;
pub mod systems;
