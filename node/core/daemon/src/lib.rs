//! A running node on a computer.
//!
//! This crate connects the engine of `allod-protocol`, which does no I/O, to the store, the network
//! and the clock. The crate `allod` puts its parts together into a [`Node`].
//!
//! - [`driver`] runs the engine on its own thread, which callers reach through a [`handle`].
//! - [`bridge`] connects that thread to the network, and to the [`courier`] for all that goes
//!   through relays.
//! - [`build_api`] offers the node to the handlers as their `System`. Those that need more of it
//!   use [`HasNode`].
//! - [`server`] serves the control socket, and [`routes`] has the handlers for backups.
//! - [`assistants`] borrow through sockets of their own, which only the program `allod` opens.

#[macro_use]
extern crate allod_handlers;
#[macro_use]
extern crate allod_messages;
#[cfg(test)]
extern crate self as allod_daemon;

pub mod assistants;
pub mod background;
mod backup;
pub mod bridge;
pub mod courier;
pub mod daily_backups;
pub mod doctor;
pub mod driver;
pub mod engine;
#[cfg(test)]
mod fixtures;
pub mod handle;
pub mod hardening;
mod has_node;
pub mod home_watch;
pub mod hooks;
pub mod node;
pub mod outside;
pub mod outside_state;
pub mod reach;
pub mod server;
pub mod shard_addresses;
mod system;
pub mod unsent_revocations;

use allod_handlers::server::Routes;

pub use self::{
    engine::MakeOpener,
    has_node::HasNode,
    node::{LISTENING_WITHIN, Node, listen_failure},
    system::build_api,
};

/// This crate's part of the control API.
#[must_use]
pub fn routes() -> Routes {
    Routes::from([
        backup::routes(),
        outside::routes(),
        daily_backups::routes::routes(),
    ])
}
