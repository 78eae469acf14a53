//! The part of the shop that runs inside the engine's steps: the tasks for its logins, its API keys,
//! repeated calls and its mirror. Like the engine, it has no clock, disk or network.

pub mod api_keys;
pub mod idempotency;
pub mod logins;
pub mod mirror;
