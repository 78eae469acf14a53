//! A company's gateway, through which its own programs reach the node with API keys that have
//! scopes.
//!
//! A call passes [`listener`], [`server`], `access_log`, `api_key_check`, `router`, a standby's
//! forwarding and `idempotency` before it reaches its handler.

mod access_log;
pub(crate) mod admin_routes;
mod api_key_check;
pub mod caller;
mod connect;
pub(crate) mod connection_limits;
mod feed;
mod idempotency;
pub mod listener;
mod metrics;
pub mod openapi;
mod parcels;
mod people;
mod probes;
mod rights;
pub mod router;
pub mod server;
mod threads;
mod webhook;
