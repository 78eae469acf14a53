//! A company's back office: its audit trail, its feed, and the systems and downloaded files that
//! hold copies of lent values. It also has the rows of logins and API keys, which each step and each
//! restore must check. The commands that manage those are in the shop's module.
//!
//! These modules know a grant only by its id. [`crate::sharing`] tells them what a customer has
//! lent or revoked, and asks them whether every copy is gone before it confirms a purge.

pub mod api_keys;
pub mod audit;
pub mod downloads;
pub mod feed;
pub mod queue;
pub(crate) mod showings;
pub mod staff;
pub mod systems;
