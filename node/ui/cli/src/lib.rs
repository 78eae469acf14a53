//! The commands of `allod`. They reach a running node only through the operations of `allod-api`.
//!
//! [`CliCommand`] is the core's tree of commands, to which a module adds its [`Commands`]. Each runs
//! with a [`terminal::Session`].
//! [`terminal`] has what all commands share: output, prompts and errors. Each other module has the
//! options and functions of one feature.

#[macro_use]
extern crate allod_messages;

/// Makes a [`terminal::Row`] of `column => value`. Each value is written as its
/// [`terminal::row::Cell`] says.
#[macro_export]
macro_rules! row {
    ($($column:expr => $value:expr),+ $(,)?) => {
        Vec::from([$(($column, $crate::terminal::row::Cell::to_cell(&$value))),+])
    };
}

#[macro_use]
mod tree;

mod addresses;
mod app_address;
pub mod asks;
pub mod assistants;
pub mod backup;
mod breaches;
pub mod commands;
mod daily_backups;
mod devices;
mod domain;
mod events;
pub mod export;
pub mod files;
pub mod gifts;
pub mod grants;
mod log;
pub mod node;
pub mod pairing;
mod passing_on;
pub mod peers;
mod reach;
pub mod records;
mod relationships;
mod relay_install;
mod relay_server;
pub mod relays;
pub mod relocation;
pub mod rights;
mod rules;
pub mod stable;
mod store;
pub mod terminal;
mod terms;
mod threads;
pub mod today;

pub use self::{
    assistants::mcp::serve as serve_mcp,
    commands::CliCommand,
    tree::{Commands, Place, Runnable, Running},
};
