//! The commands of `allod`. They reach a running node only through the operations of `allod-api`.
//!
//! [`CliCommand`] is a parsed command line, and runs with a [`terminal::Session`]. [`terminal`] has
//! what all commands share: output, prompts and errors. Each other module has the commands of one
//! feature, in a `commands!` table.

#[macro_use]
extern crate allod_messages;

/// Declares a feature's commands, each as `Name(its options) => its function, its notes;`. Clap's
/// attributes may stand before a name.
macro_rules! commands {
    ($($(#[$attribute:meta])* $verb:ident($options:ty) => $run:path, $notes:expr;)+) => {
        #[derive(clap::Subcommand)]
        #[allow(clippy::large_enum_variant, reason = "a process parses one command")]
        pub enum CliCommand {
            $($(#[$attribute])* $verb($options),)+
        }

        /// Returns the help notes of this feature's command `verb`, which has no hyphens.
        pub fn notes(verb: &str) -> Option<$crate::terminal::help_notes::HelpNotes> {
            $(
                if verb.eq_ignore_ascii_case(stringify!($verb)) {
                    return Some($notes);
                }
            )+
            None
        }

        impl CliCommand {
            /// Runs the command's function.
            pub async fn run(
                self,
                session: &$crate::terminal::Session,
            ) -> $crate::terminal::error::CliResult {
                let command = match self {
                    $(Self::$verb(options) => {
                        futures::FutureExt::boxed_local($run(session, options))
                    })+
                };
                command.await
            }
        }
    };
}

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
mod codes;
mod collect;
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
mod payments;
mod peers;
mod reach;
mod recipients;
mod records;
mod relationships;
mod relay_server;
pub mod relays;
pub mod relocation;
mod review;
mod rights;
mod rules;
mod selling;
mod staff;
mod store;
pub mod terminal;
mod terms;
mod threads;

pub use self::assistants::mcp::serve as serve_mcp;
use self::terminal::{Session, error::CliResult, help_notes::HelpNotes};

/// Joins the features' commands. The manual lists them in this order.
macro_rules! features {
    ($($feature:ident,)+) => {
        #[derive(clap::Subcommand)]
        #[allow(non_camel_case_types, reason = "each variant is named after its module")]
        pub enum CliCommand {
            $(#[command(flatten)] $feature($feature::CliCommand),)+
        }

        impl CliCommand {
            /// Runs the command. One that ends early after printing its JSON has succeeded.
            pub async fn run(self, session: &Session) -> CliResult {
                let outcome = match self {
                    $(Self::$feature(verb) => verb.run(session).await,)+
                };
                match outcome {
                    Err(terminal::CliError::Finished) => Ok(()),
                    other => other,
                }
            }
        }

        /// Returns the help notes of the command `verb`. An unknown command has empty ones.
        pub fn notes(verb: &str) -> HelpNotes {
            let verb = verb.replace('-', "");
            $(
                if let Some(notes) = $feature::notes(&verb) {
                    return notes;
                }
            )+
            HelpNotes::default()
        }
    };
}

features! {
    node,
    records,
    insights,
    payments,
    bills,
    answers,
    imports,
    collect,
    mail,
    pairing,
    reach,
    app_address,
    codes,
    peers,
    relationships,
    domain,
    relays,
    asks,
    grants,
    addresses,
    gifts,
    companies,
    customers,
    recipients,
    selling,
    rules,
    breaches,
    threads,
    terms,
    buying,
    rights,
    assistants,
    mirror,
    store,
    gateway,
    staff,
    log,
    events,
    backup,
    daily_backups,
    relocation,
    devices,
    review,
}
