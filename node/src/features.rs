//! The program's features, with one folder each.
//!
//! `FEATURE.rs` lists the feature's commands. `FEATURE/routes.rs` has its handlers, `FEATURE/commands.rs` its commands
//! with their options, and `FEATURE/{en,fr}.ftl` its messages. The table at the end of this file joins them into one
//! program.

// These are declared outside the table because rustfmt does not follow modules that a macro declares.
pub mod agents;
pub mod answers;
pub mod asks;
pub mod backup;
pub mod backups;
pub mod codes;
pub mod collect;
pub mod companies;
pub mod corrections;
pub mod customer_list;
pub mod customers;
pub mod documents;
pub mod domain;
pub mod events;
pub mod files;
pub mod gateway;
pub mod gifts;
pub mod grants;
pub mod imports;
pub mod insights;
pub mod limits;
pub mod log;
pub mod mail;
pub mod mailboxes;
pub mod market_server;
pub mod markets;
pub mod mirror;
pub mod node;
pub mod offers;
pub mod pairing;
pub mod payments;
pub mod peers;
pub mod records;
pub mod relationships;
pub mod review;
pub mod rights;
pub mod rules;
pub mod store;
pub mod terms;
pub mod watching;
pub mod wishes;

use axum::Router;

use crate::{
    api::Routes,
    cli::{Session, error::Done, notes::Notes},
    page::Page,
};

/// Declares a feature's commands, each as `Name(its options) => its function, its notes;`.
macro_rules! commands {
    ($($verb:ident($options:ty) => $run:path, $notes:expr;)+) => {
        #[derive(clap::Subcommand, Debug)]
        #[allow(clippy::large_enum_variant, reason = "a process parses one command")]
        pub enum CliCommand {
            $($verb($options),)+
        }

        pub fn notes(verb: &str) -> Option<$crate::cli::notes::Notes> {
            None$(.or_else(|| verb.eq_ignore_ascii_case(stringify!($verb)).then(|| $notes)))+
        }

        impl CliCommand {
            pub async fn run(self, session: &$crate::cli::Session) -> $crate::cli::error::Done {
                match self {
                    $(Self::$verb(options) => futures::FutureExt::boxed_local($run(session, options)),)+
                }
                .await
            }
        }
    };
}
use commands;

/// Joins the features' commands and routes. `allod --help` lists the commands in this order. `FEATURE + page` adds the
/// screens of `FEATURE/page.rs` to the page. `files` and `mailboxes` have no command, so they are not in the table.
macro_rules! features {
    ($($feature:ident $(+ $page:ident)?,)+) => {
        #[derive(clap::Subcommand, Debug)]
        #[allow(non_camel_case_types, reason = "each variant is named after its module")]
        pub enum CliCommand {
            $(#[command(flatten)] $feature($feature::CliCommand),)+
        }

        impl CliCommand {
            pub async fn run(self, session: &Session) -> Done {
                match self {
                    $(Self::$feature(verb) => verb.run(session).await,)+
                }
            }
        }

        pub fn notes(verb: &str) -> Notes {
            let verb = verb.replace('-', "");
            None$(.or_else(|| $feature::notes(&verb)))+.unwrap_or_default()
        }

        pub fn screens() -> Router<Page> {
            files::page::routes().merge(mailboxes::page::routes())$($(.merge($feature::$page::routes()))?)+
        }

        pub fn routes() -> Routes {
            let own = files::routes::routes().merge(mailboxes::routes::routes()).merge(limits::routes::routes());
            own$(.merge($feature::routes::routes()))+
        }
    };
}

features! {
    node,
    records,
    insights + page,
    payments + page,
    documents + page,
    answers + page,
    imports,
    collect + page,
    mail + page,
    customer_list + page,
    pairing + page,
    codes + page,
    peers + page,
    relationships,
    domain + page,
    markets + page,
    asks + page,
    grants + page,
    gifts + page,
    companies + page,
    customers + page,
    offers + page,
    rules + page,
    watching + page,
    terms + page,
    wishes + page,
    rights + page,
    agents + page,
    mirror,
    store,
    gateway,
    log,
    events,
    backup,
    backups + page,
    review + page,
}
