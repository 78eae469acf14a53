//! Moving house: who is to be told, and the routes that plan a move.
//!
//! The plan itself is in [`crate::letters::move_plan`], since letters announce it.

mod checklist;
mod need;
pub(crate) mod routes;
