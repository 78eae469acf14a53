//! The things that a node offers, one folder each.
//!
//! `NOUN.rs` lists the noun's verbs. `NOUN/routes.rs` has its part of the control API with the JSON types, `NOUN/verbs.rs` its commands
//! with their options, and `NOUN/{en,fr}.ftl` its sentences. The table at the end of this file joins them into one program.

// These stand outside the table because rustfmt does not follow modules that a macro declares.
pub mod asks;
pub mod backup;
pub mod events;
pub mod grants;
pub mod imports;
pub mod log;
pub mod node;
pub mod pairing;
pub mod peers;
pub mod records;

use utoipa_axum::router::OpenApiRouter;

use crate::{
    api::Api,
    cli::{Session, ending::Done},
};

/// Declares a noun's verbs: `Name(its options) => its function`.
macro_rules! verbs {
    ($($verb:ident($options:ty) => $run:path,)+) => {
        #[derive(clap::Subcommand, Debug)]
        pub enum Verb {
            $($verb($options),)+
        }

        impl Verb {
            pub async fn run(self, session: &$crate::cli::Session) -> $crate::cli::ending::Done {
                match self {
                    $(Self::$verb(options) => $run(session, options).await,)+
                }
            }
        }
    };
}
use verbs;

/// Joins the nouns' verbs, routes and sentences. `allod --help` lists the verbs in this order.
macro_rules! nouns {
    ($($noun:ident),+) => {
        #[derive(clap::Subcommand, Debug)]
        #[allow(non_camel_case_types, reason = "each variant is named after its module")]
        pub enum Verb {
            $(#[command(flatten)] $noun($noun::Verb),)+
        }

        impl Verb {
            pub async fn run(self, session: &Session) -> Done {
                match self {
                    $(Self::$noun(verb) => verb.run(session).await,)+
                }
            }
        }

        pub fn routes() -> OpenApiRouter<Api> {
            OpenApiRouter::new()$(.merge($noun::routes::routes()))+
        }

        pub const ENGLISH: &str = concat!($(include_str!(concat!("nouns/", stringify!($noun), "/en.ftl"))),+);
        pub const FRENCH: &str = concat!($(include_str!(concat!("nouns/", stringify!($noun), "/fr.ftl"))),+);
    };
}

nouns! { node, records, imports, pairing, peers, asks, grants, log, events, backup }
