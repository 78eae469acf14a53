//! A company's gateway, through which its own programs reach the node with API keys that have scopes.
//!
//! A call passes [`listener`], [`server`], `api_key_check`, `router` and the router of shards before it
//! reaches its handler.

pub(crate) mod admin_routes;
mod api_key_check;
mod caller;
mod connect;
pub(crate) mod connection_limits;
mod feed;
pub mod listener;
mod metrics;
pub mod open_metrics;
mod people;
mod rights;
mod router;
mod selling;
pub mod server;
mod shard_control;
mod threads;
mod webhook;
