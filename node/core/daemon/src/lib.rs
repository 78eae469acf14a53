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
//! - [`server`] serves the control socket, and [`LOGIC`] has the handlers for backups.
//! - [`assistants`] borrow through sockets of their own, which only the program `allod` opens.

#[macro_use]
extern crate allod_handlers;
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
pub mod node;
pub mod outside;
pub mod outside_state;
pub mod reach;
pub mod server;
pub mod shard_addresses;
mod system;
pub mod unsent_revocations;

use std::sync::Arc;

use allod_handlers::server::{Logic, Routes};
use allod_runtime::computer::spawn;

pub use self::{
    engine::MakeOpener,
    has_node::HasNode,
    node::{LISTENING_WITHIN, Node, listen_failure},
    system::build_api,
};

/// What every node on a computer has: backups, and being reached from outside.
pub static LOGIC: Logic = Logic {
    routes: || {
        Routes::from([
            backup::routes(),
            outside::routes(),
            daily_backups::routes::routes(),
        ])
    },
    start: Some(|api| {
        spawn(daily_backups::schedule::run_daily_backups(api.clone()));
        spawn(unsent_revocations::follow_deliveries(api.clone()));
        spawn(shard_addresses::announce_addresses(Arc::clone(api.node())));
        spawn(outside::maintain_reachability(Arc::clone(api.node())));
    }),
    wake: Some(daily_backups::schedule::wake),
    examine: Some(|api| {
        Box::pin(async {
            if api.is_company() {
                return Vec::new();
            }
            Vec::from_iter(daily_backups::routes::check_backups(api).await)
        })
    }),
    // A data folder may have an assistant's asks, whichever program runs it.
    describe_ask: Some(|api, ask, detail| {
        Box::pin(assistants::routes::describe_ask(api, ask, detail))
    }),
    before_unproved_answer: Some(|api, ask| {
        Box::pin(assistants::routes::reject_agent_ask(api, ask))
    }),
    backup_until: Some(|api| Box::pin(daily_backups::schedule::holds_until(api))),
    before_dialling: Some(|api, addresses| Box::pin(api.node().allow_dialling(addresses))),
    are_addresses_local: Some(allod_network::is_unreachable_from_outside),
    ..Logic::NONE
};
