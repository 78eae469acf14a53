//! The options that several commands share.
//!
//! A command's own options are next to its function, in its feature's folder. Help texts are in the message catalogues,
//! one for each command and option, and `program::help` inserts them.

use std::path::PathBuf;

use clap::{Args, Subcommand};

/// Which part of a listing.
#[derive(Args, Debug, Clone, Default)]
pub struct PagingArgs {
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u32).range(1..))]
    pub limit: Option<u32>,
    #[arg(long, value_name = "CURSOR")]
    pub after: Option<String>,
}

/// The options of a verb that has none.
#[derive(Args, Debug)]
pub struct NoArgs {}

#[derive(Args, Debug)]
pub struct Open {
    #[arg(value_name = "LINK")]
    pub link: Option<String>,
    #[arg(long)]
    pub print: bool,
}

#[derive(Args, Debug)]
pub struct Service {
    #[command(subcommand)]
    pub action: Option<ServiceAction>,
}

#[derive(Subcommand, Debug)]
pub enum ServiceAction {
    Install {
        #[arg(long, value_name = "FILE")]
        passphrase_file: Option<PathBuf>,
    },
    Remove,
    Status,
}
