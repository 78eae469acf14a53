//! The commands of `allod`. They reach a running node only through the operations of `allod-api`.
//!
//! [`CliCommand`] is the tree of commands, and [`run`] runs one with a [`terminal::Session`].
//! [`terminal`] has what all commands share: output, prompts and errors. Each other module has the
//! options and functions of one feature.

#[macro_use]
extern crate allod_messages;

/// Makes a [`terminal::Row`] of `column => value`. Each value is written as its
/// [`terminal::row::Cell`] says.
macro_rules! row {
    ($($column:expr => $value:expr),+ $(,)?) => {
        Vec::from([$(($column, $crate::terminal::row::Cell::to_cell(&$value))),+])
    };
}

mod addresses;
mod answers;
mod app_address;
pub mod asks;
pub mod assistants;
pub mod backup;
mod bills;
mod breaches;
mod buying;
mod checkout;
mod codes;
mod collect;
mod commands;
mod companies;
mod customers;
mod daily_backups;
pub mod demo;
mod devices;
mod domain;
mod events;
mod files;
mod gateway;
mod gifts;
mod grants;
mod imports;
mod insights;
mod letters;
mod log;
mod mail;
mod mirror;
pub mod node;
mod pairing;
mod parcels;
mod payments;
mod peers;
mod reach;
mod recipients;
mod records;
mod relationships;
mod relay_install;
mod relay_server;
pub mod relays;
pub mod relocation;
mod review;
mod rights;
mod rules;
mod selling;
pub mod stable;
mod staff;
mod store;
pub mod terminal;
mod terms;
mod threads;
mod today;

pub use self::assistants::mcp::serve as serve_mcp;
pub use self::commands::CliCommand;
use self::terminal::{CliError, CliResult, Session};

/// Runs a command. One that ends early after printing its JSON has succeeded.
///
/// # Errors
/// What the command reports to the user.
pub async fn run(session: &Session, command: CliCommand) -> CliResult {
    match CliCommand::run(session, command).await {
        Err(CliError::Finished) => Ok(()),
        other => other,
    }
}
