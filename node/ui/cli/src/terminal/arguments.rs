//! The options that several commands share.
//!
//! A command's own options are next to its function, in its feature's folder. Help texts are in the
//! message catalogues, one for each command and option, and `program::help` inserts them.

use std::path::PathBuf;

use allod_messages::typed;
use allod_protocol::model::{refusal::Refusal, time::Timestamp, value::Type};
use allod_text::time_text::{self, TimeBound, now};
use clap::{Args, Subcommand};

use super::{
    CliError, CliResult,
    prompt::PassphraseSource,
    screen::{lang, zone},
};

/// Which part of a listing.
#[derive(Args, Clone, Default)]
pub struct PagingArgs {
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u32).range(1..))]
    pub limit: Option<u32>,
    #[arg(long, value_name = "CURSOR")]
    pub after: Option<String>,
}

/// The option `--since`.
#[derive(Args)]
pub struct SinceArg {
    #[arg(long, value_name = "TIME")]
    pub since: Option<String>,
}

impl SinceArg {
    /// Parses the option, if it was given.
    pub fn parse(&self) -> CliResult<Option<Timestamp>> {
        parse_time_option("--since", self.since.as_deref(), TimeBound::Since)
    }
}

/// The option `--until`.
#[derive(Args)]
pub struct UntilArg {
    #[arg(long, value_name = "TIME")]
    pub until: Option<String>,
}

impl UntilArg {
    pub fn parse(&self) -> CliResult<Option<Timestamp>> {
        parse_time_option("--until", self.until.as_deref(), TimeBound::Until)
    }

    /// The end of something that begins now, such as a grant.
    ///
    /// # Errors
    /// It is not a valid time, or lies in the past.
    pub fn parse_future(&self) -> CliResult<Option<Timestamp>> {
        let end = self.parse()?;
        if end.is_some_and(|end| end <= now()) {
            Err(Refusal::BadEnd {}.into())
        } else {
            Ok(end)
        }
    }
}

/// Parses the time that was typed for an option.
fn parse_time_option(
    option: &str,
    typed: Option<&str>,
    meaning: TimeBound,
) -> CliResult<Option<Timestamp>> {
    let Some(text) = typed else { return Ok(None) };
    // A date may be typed in the format of the user's language.
    let iso_date = typed::normalise(Type::Date, text, lang());
    let normalized = iso_date.as_deref().unwrap_or(text);

    match time_text::parse_time(normalized, meaning, now(), zone()) {
        Some(time) => Ok(Some(time)),
        None => Err(CliError::usage(msg!("cli-bad-time", text, option))),
    }
}

/// How a new home's passphrase is given.
#[derive(Args)]
pub struct NewPassphraseArgs {
    #[arg(long, value_name = "FILE")]
    passphrase_file: Option<PathBuf>,
    #[arg(long, conflicts_with = "passphrase_file")]
    pub no_passphrase: bool,
}

impl NewPassphraseArgs {
    /// Finds where the new passphrase comes from. Returns `None` with `--no-passphrase`.
    pub fn source(&self) -> CliResult<Option<PassphraseSource>> {
        PassphraseSource::find_new(
            self.no_passphrase,
            self.passphrase_file.as_deref(),
            "--passphrase-file",
        )
    }
}

/// The options of a command that shows a state unless an action is named.
#[derive(Args)]
pub struct ActionArgs<A: Subcommand> {
    #[command(subcommand)]
    pub action: Option<A>,
}

/// The options of a verb that also has subcommands, such as `loans` with `loans show`. The verb
/// must require no argument.
#[derive(Args)]
#[command(args_conflicts_with_subcommands = true)]
pub struct VerbOr<V: Args, S: Subcommand> {
    #[command(subcommand)]
    pub subcommand: Option<S>,
    #[command(flatten)]
    pub verb: V,
}

/// The options of a command that has none.
#[derive(Args)]
pub struct NoArgs {}

/// The option of a command that may need the passphrase.
#[derive(Args)]
pub struct PassphraseFileArgs {
    #[arg(long, value_name = "FILE")]
    pub passphrase_file: Option<PathBuf>,
}

#[derive(Args)]
pub struct OpenArgs {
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

// The options of a list that can be limited to what came in or to what went out.
#[derive(Args)]
pub struct InOutArgs {
    #[arg(long = "in", conflicts_with = "outgoing")]
    incoming: bool,
    #[arg(long = "out")]
    outgoing: bool,
    #[command(flatten)]
    pub page: PagingArgs,
}

impl InOutArgs {
    /// Returns the direction that the options choose, or `None` for both.
    pub fn direction<T>(&self, incoming: T, outgoing: T) -> Option<T> {
        if self.incoming {
            Some(incoming)
        } else if self.outgoing {
            Some(outgoing)
        } else {
            None
        }
    }
}
