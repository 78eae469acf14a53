//! Converts clap's errors into usage errors with exit code 2, and prints help.

use std::ffi::OsString;

use allod_cli::terminal::{
    error::{CliError, CliResult},
    screen::{eprint_line, is_json},
};
use allod_messages::{Facts, Lang, Message};
use clap::{
    ArgMatches, Command,
    error::{ContextKind, ContextValue, ErrorKind},
};
use strum::IntoEnumIterator;

use super::help::print_help;

/// The arguments before `--`, which may be options.
fn options(typed: &[OsString]) -> impl Iterator<Item = &str> {
    typed
        .iter()
        .skip(1)
        .take_while(|argument| *argument != "--")
        .filter_map(|argument| argument.to_str())
}

/// Whether `--json` was given. This works even if the other arguments can't be parsed.
pub fn has_json_flag(typed: &[OsString]) -> bool {
    options(typed).any(|argument| argument == "--json")
}

/// The position of the command's name, after the global options that stand before it.
fn verb_position(typed: &[OsString]) -> usize {
    let takes_value = |argument: &OsString| argument == "--home" || argument == "--lang";
    let mut position = 1;
    while let Some(argument) = typed.get(position)
        && argument.to_string_lossy().starts_with('-')
    {
        position += if takes_value(argument) { 2 } else { 1 };
    }
    position
}

/// The words of the command that was parsed, such as `backup` and `list`.
pub fn command_words(mut matches: &ArgMatches) -> Vec<&str> {
    let mut words = Vec::new();
    while let Some((word, below)) = matches.subcommand() {
        words.push(word);
        matches = below;
    }
    words
}

/// Rewrites `help`, `help COMMAND` and `version` to the options `--help` and `--version`.
pub fn with_help_as_option(mut typed: Vec<OsString>) -> Vec<OsString> {
    let verb = verb_position(&typed);
    let option = match typed.get(verb).and_then(|argument| argument.to_str()) {
        Some("help") => "--help",
        Some("version") => "--version",
        _ => return typed,
    };

    typed.remove(verb);
    typed.push(option.into());
    typed
}

/// The language that `--lang` names, if it is supported.
pub fn find_lang_option(typed: &[OsString]) -> Option<Lang> {
    let arguments: Vec<&str> = options(typed).collect();
    let with_equals = arguments
        .iter()
        .find_map(|argument| argument.strip_prefix("--lang="));
    let with_space = arguments
        .windows(2)
        .find(|pair| pair[0] == "--lang")
        .map(|pair| pair[1]);

    let requested = with_equals.or(with_space)?;
    Lang::iter().find(|lang| requested.eq_ignore_ascii_case(lang.as_str()))
}

/// Prints help, or converts clap's error into a [`CliError`].
pub fn handle_parse_error(error: &clap::Error, typed: &[OsString], command: &Command) -> CliResult {
    match error.kind() {
        ErrorKind::DisplayHelp | ErrorKind::DisplayVersion => print_help(&error.render()),
        ErrorKind::DisplayHelpOnMissingArgumentOrSubcommand if !is_json() => {
            eprint_line(error.render().to_string().trim_end());
            Err(CliError::usage(msg!(
                "cli-no-verb",
                help = help_command(typed, command)
            )))
        }
        _ => Err(CliError::usage(explain(
            error,
            &help_command(typed, command),
        ))),
    }
}

/// Chooses the message for clap's error. `help` is the command line that shows the relevant help.
fn explain(error: &clap::Error, help: &str) -> Message {
    // Clap writes `<PATH>...` for what may be repeated.
    let option = context_text(error, ContextKind::InvalidArg).replace("...", "");
    let facts = facts!(help, option = &option);
    match error.kind() {
        ErrorKind::DisplayHelpOnMissingArgumentOrSubcommand | ErrorKind::MissingSubcommand => {
            msg!("cli-no-verb", ..facts)
        }
        ErrorKind::UnknownArgument => {
            let nearest = context_text(error, ContextKind::SuggestedArg);
            if nearest.is_empty() {
                msg!("cli-unknown-option", ..facts)
            } else {
                msg!("cli-unknown-option-near", nearest, ..facts)
            }
        }
        ErrorKind::InvalidSubcommand => explain_unknown_verb(error, facts),
        ErrorKind::MissingRequiredArgument if option.starts_with("--price") => {
            msg!("quote-requests-price-missing", ..facts)
        }
        ErrorKind::MissingRequiredArgument if option.starts_with("--category <C|own>") => {
            msg!("companies-set-missing", ..facts)
        }
        ErrorKind::MissingRequiredArgument => explain_missing_argument(&option, facts, help),
        ErrorKind::InvalidValue | ErrorKind::ValueValidation => {
            explain_invalid_value(error, &option, facts, help)
        }
        ErrorKind::ArgumentConflict => {
            let other = context_text(error, ContextKind::PriorArg);
            if other == option || other.is_empty() {
                msg!("cli-option-twice", ..facts)
            } else {
                msg!("cli-options-conflict", other, ..facts)
            }
        }
        ErrorKind::TooFewValues | ErrorKind::WrongNumberOfValues | ErrorKind::NoEquals => {
            msg!("cli-option-needs-value", ..facts)
        }
        ErrorKind::TooManyValues => msg!("cli-too-many-values", ..facts),
        ErrorKind::InvalidUtf8 => msg!("cli-not-utf8", ..facts),
        _ => msg!("cli-wrong-usage", ..facts),
    }
}

/// The message for an unknown command, with the most similar one if clap suggests any.
fn explain_unknown_verb(error: &clap::Error, facts: Facts) -> Message {
    let facts = facts.with("verb", context_text(error, ContextKind::InvalidSubcommand));
    let suggestions = context_text(error, ContextKind::SuggestedSubcommand);
    if suggestions.is_empty() {
        return msg!("cli-unknown-verb", ..facts);
    }

    // Clap names the most similar one last.
    let nearest = suggestions.rsplit(", ").next().unwrap_or_default();
    msg!("cli-unknown-verb-near", nearest, ..facts)
}

/// The message for an argument whose value is empty or invalid, with the valid values if clap lists
/// them.
fn explain_invalid_value(error: &clap::Error, option: &str, facts: Facts, help: &str) -> Message {
    let value = context_text(error, ContextKind::InvalidValue);
    if value.is_empty() {
        let is_positional = option.starts_with('<');
        return if is_positional {
            explain_missing_argument(option, facts, help)
        } else {
            msg!("cli-option-needs-value", ..facts)
        };
    }

    let facts = facts.with("value", value);
    let valid = context_text(error, ContextKind::ValidValue);
    if valid.is_empty() {
        msg!("cli-bad-option-value", ..facts)
    } else {
        msg!("cli-bad-option-word", valid, ..facts)
    }
}

/// The error for a missing argument, with an example that includes it.
fn explain_missing_argument(option: &str, facts: Facts, help: &str) -> Message {
    // Clap names it as `<PATH[:TYPE][=VALUE]>`, `--purpose <PURPOSE>` or `<GRANT|PEER>`.
    let placeholder = option.split_once('<').map_or(option, |(_, value)| value);
    let what = placeholder
        .split(['>', '['])
        .next()
        .unwrap_or_default()
        .to_lowercase()
        .replace('|', "-");
    let command = help.trim_end_matches(" --help");
    let words = Vec::from_iter(command.split(' ').skip(1));
    let example = crate::modules::notes(&words).example.unwrap_or(help);

    msg!("cli-missing", what, example, command, ..facts)
}

/// `allod COMMAND --help` for the command that was typed.
fn help_command(typed: &[OsString], mut command: &Command) -> String {
    let mut words = vec!["allod"];
    let mut previous = "";
    for argument in options(typed) {
        let is_value = matches!(previous, "--home" | "--lang");
        previous = argument;
        if is_value || argument.starts_with('-') {
            continue;
        }
        let Some(found) = command.find_subcommand(argument) else {
            break;
        };
        words.push(found.get_name());
        command = found;
    }
    format!("{} --help", words.join(" "))
}

/// A piece of an error's context as text. It is empty if the error has none of this kind.
fn context_text(error: &clap::Error, kind: ContextKind) -> String {
    match error.get(kind) {
        Some(ContextValue::String(text)) => text.clone(),
        Some(ContextValue::Strings(texts)) => texts.join(", "),
        Some(ContextValue::StyledStr(text)) => text.to_string(),
        Some(ContextValue::StyledStrs(texts)) => allod_api::to_texts(texts).join(", "),
        Some(ContextValue::Number(number)) => number.to_string(),
        _ => String::new(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn help_and_version_are_taken_for_the_options_of_that_name_where_a_verb_stands() {
        for (typed, read) in [
            ("allod help", "allod --help"),
            ("allod help lend", "allod lend --help"),
            (
                "allod --home help --json version",
                "allod --home help --json --version",
            ),
            ("allod peer show help", "allod peer show help"),
            ("allod", "allod"),
        ] {
            let words = |line: &str| line.split(' ').map(OsString::from).collect::<Vec<_>>();
            assert_eq!(with_help_as_option(words(typed)), words(read), "{typed}");
        }
    }
}
