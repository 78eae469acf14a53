//! A company's gateway, through which its own programs reach the node with keys that have scopes.

mod caller;
mod calls;
mod connect;
pub mod door;
mod feed;
mod inner;
mod metrics;
mod people;
mod refusals;
mod rights;
pub(crate) mod routes;
mod selling;
pub(crate) mod shards;
