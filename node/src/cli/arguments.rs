//! The options that several verbs share. A verb's own options stand beside its function, in its noun's folder.
//!
//! Help texts are not here: they stand in the message catalogues, one for each verb and option, and `help` puts them in.

use std::path::PathBuf;

use clap::{Args, Parser, Subcommand, ValueEnum};

use crate::nouns;

#[derive(Parser, Debug)]
#[command(name = "allod", version, disable_help_subcommand = true, arg_required_else_help = true)]
pub struct Arguments {
    #[command(flatten)]
    pub global: Global,
    #[command(subcommand)]
    pub verb: Verb,
}

/// What every verb takes.
#[derive(Args, Debug, Clone)]
pub struct Global {
    #[arg(long, global = true, value_name = "DIR")]
    pub home: Option<PathBuf>,
    #[arg(long, global = true)]
    pub json: bool,
    #[arg(long, global = true, value_name = "LANG", ignore_case = true)]
    pub lang: Option<Language>,
}

/// A language of sentences and tables.
#[derive(ValueEnum, Debug, Clone, Copy, PartialEq, Eq)]
pub enum Language {
    En,
    Fr,
}

/// Which part of a listing.
#[derive(Args, Debug, Clone, Default)]
pub struct Page {
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u32).range(1..))]
    pub limit: Option<u32>,
    #[arg(long, value_name = "CURSOR")]
    pub after: Option<String>,
}

#[derive(Subcommand, Debug)]
pub enum Verb {
    #[command(flatten)]
    Of(Box<nouns::Verb>),
    Completions(Completions),
    Man(Man),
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

#[derive(ValueEnum, Debug, Clone, Copy, PartialEq, Eq)]
pub enum ModeWord {
    Follow,
    Once,
    Reference,
    Give,
}

#[derive(Args, Debug)]
pub struct Completions {
    #[arg(value_name = "SHELL")]
    pub shell: clap_complete::Shell,
}

#[derive(Args, Debug)]
pub struct Man {
    #[arg(value_name = "VERB")]
    pub verb: Option<String>,
    #[arg(long, value_name = "DIR", conflicts_with = "verb")]
    pub to: Option<PathBuf>,
}
