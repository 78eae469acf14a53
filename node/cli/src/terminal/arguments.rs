//! The options that several commands share.
//!
//! A command's own options are next to its function, in its feature's folder. Help texts are in the message catalogues,
//! one for each command and option, and `program::help` inserts them.

use std::path::PathBuf;

use clap::{Args, Subcommand};

/// Which part of a listing.
#[derive(Args, Clone, Default)]
pub struct PagingArgs {
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u32).range(1..))]
    pub limit: Option<u32>,
    #[arg(long, value_name = "CURSOR")]
    pub after: Option<String>,
}

/// The options of a command that has only actions.
#[derive(Args)]
pub struct ActionArgs<A: Subcommand> {
    #[command(subcommand)]
    pub action: Option<A>,
}

/// The options of a command that prints a listing unless an action is named.
#[derive(Args)]
pub struct ListingArgs<A: Subcommand> {
    #[command(subcommand)]
    pub action: Option<A>,
    #[command(flatten)]
    pub page: PagingArgs,
}

/// The options of a command that has none.
#[derive(Args)]
pub struct NoArgs {}

#[derive(Args)]
pub struct Open {
    pub link: Option<String>,
    #[arg(long)]
    pub print: bool,
}

#[derive(Subcommand)]
pub enum ServiceAction {
    Install {
        #[arg(long, value_name = "FILE")]
        passphrase_file: Option<PathBuf>,
    },
    Remove,
    Status,
}
