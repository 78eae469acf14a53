//! The `allod` program: its control API, its command line and its page in the browser.
//!
//! - [`program`] parses the command line and runs a command. [`run`] starts a node from the parts in `allod-core`.
//! - [`control`] assembles the control API, which is HTTP and JSON over a Unix socket. [`api`] has what its routes
//!   share, and [`client`] calls it.
//! - [`page`] serves the browser interface. Like the command line, it reaches the engine only through the control API.
//! - [`messages`] has every sentence in English and French, [`typed`] parses what people type, and [`letter`] writes
//!   letters.
//! - [`demo`] runs the demonstration with two nodes.
//!
//! Each feature has one folder in `features/`, with its routes, commands, screens and messages. Its operations are
//! declared in `allod-api`.
//!
//! # Example
//!
//! A failure carries a message id and facts. They give two lines, which say what happened and what to try:
//!
//! ```
//! use allod_node::{messages::{Lang, Messages}, msg};
//!
//! let (what, attempt) = Messages::of(Lang::English).two_lines(msg!("node-no-home", home = "/srv/allod"));
//!
//! assert!(what.contains("/srv/allod"));
//! assert!(attempt.contains("allod"));
//! ```

#[macro_use]
pub mod messages;

pub mod api;
mod cli;
pub mod client;
pub mod control;
pub mod demo;
mod features;
#[cfg(test)]
mod fixtures;
pub mod letter;
pub mod page;
pub mod program;
pub mod run;
mod screens;
mod shards;
pub mod typed;

pub use features::agents::mcp::serve as serve_mcp;
