//! Converts clap's errors into usage errors with exit code 2, and prints help.

use std::ffi::OsString;

use allod_cli::terminal::{
    error::{CliError, Done},
    screen::{is_json, note},
};
use allod_messages::{Facts, Lang, Message};
use clap::{
    Command,
    error::{ContextKind, ContextValue, ErrorKind},
};
use strum::IntoEnumIterator;

use super::help::print_help;

/// The arguments before `--`, which may be options.
fn options(typed: &[OsString]) -> impl Iterator<Item = &str> {
    typed
        .iter()
        .skip(1)
        .take_while(|word| *word != "--")
        .filter_map(|word| word.to_str())
}

/// Whether `--json` was given. This works even if the other arguments can't be parsed.
pub fn names_json(typed: &[OsString]) -> bool {
    options(typed).any(|word| word == "--json")
}

/// The position of the command's name, after the global options that stand before it.
fn verb_position(typed: &[OsString]) -> usize {
    let takes_value = |word: &OsString| word == "--home" || word == "--lang";
    let mut verb = 1;
    while let Some(word) = typed
        .get(verb)
        .filter(|word| word.to_string_lossy().starts_with('-'))
    {
        verb += if takes_value(word) { 2 } else { 1 };
    }
    verb
}

/// Whether the line is `help all`, after [`with_help_as_option`] has rewritten it.
pub fn asks_for_all_commands(typed: &[OsString]) -> bool {
    typed
        .get(verb_position(typed))
        .is_some_and(|word| word == "all")
        && options(typed).any(|word| word == "--help")
}

/// Rewrites `help`, `help COMMAND` and `version` to the options `--help` and `--version`.
pub fn with_help_as_option(mut typed: Vec<OsString>) -> Vec<OsString> {
    let verb = verb_position(&typed);
    let option = match typed.get(verb).and_then(|word| word.to_str()) {
        Some("help") => "--help",
        Some("version") => "--version",
        _ => return typed,
    };

    typed.remove(verb);
    typed.push(option.into());
    typed
}

/// The language that `--lang` names, if it is supported.
pub fn names_lang(typed: &[OsString]) -> Option<Lang> {
    let words: Vec<&str> = options(typed).collect();
    let joined = words.iter().find_map(|word| word.strip_prefix("--lang="));
    let apart = words
        .windows(2)
        .find(|pair| pair[0] == "--lang")
        .map(|pair| pair[1]);
    let asked = joined.or(apart)?;
    Lang::iter().find(|lang| asked.eq_ignore_ascii_case(lang.as_str()))
}

/// Prints help, or converts clap's error into a [`CliError`].
pub fn refuse(error: &clap::Error, typed: &[OsString], command: &Command) -> Done {
    match error.kind() {
        ErrorKind::DisplayHelp | ErrorKind::DisplayVersion => print_help(&error.render()),
        ErrorKind::DisplayHelpOnMissingArgumentOrSubcommand if !is_json() => {
            note(error.render().to_string().trim_end());
            Err(CliError::usage("cli-no-verb"))
        }
        _ => Err(CliError::usage(explain(error, &help_of(typed, command)))),
    }
}

fn explain(error: &clap::Error, help: &str) -> Message {
    let of = |kind: ContextKind| error.get(kind).map(words).unwrap_or_default();
    // Clap writes `<PATH>...` for what may be repeated.
    let option = of(ContextKind::InvalidArg).replace("...", "");
    let facts = facts!(help, option = &option);
    match error.kind() {
        ErrorKind::DisplayHelpOnMissingArgumentOrSubcommand | ErrorKind::MissingSubcommand => {
            "cli-no-verb".into()
        }
        ErrorKind::UnknownArgument => match of(ContextKind::SuggestedArg) {
            nearest if nearest.is_empty() => msg!("cli-unknown-option", ..facts),
            nearest => msg!("cli-unknown-option-near", nearest, ..facts),
        },
        ErrorKind::InvalidSubcommand => {
            let facts = facts.with("verb", of(ContextKind::InvalidSubcommand));
            match of(ContextKind::SuggestedSubcommand) {
                nearest if nearest.is_empty() => msg!("cli-unknown-verb", ..facts),
                // Clap names the most similar one last.
                all => msg!(
                    "cli-unknown-verb-near",
                    nearest = all.rsplit(", ").next().unwrap_or_default(),
                    ..facts
                ),
            }
        }
        ErrorKind::MissingRequiredArgument if option.starts_with("--price") => {
            msg!("wishes-price-missing", ..facts)
        }
        ErrorKind::MissingRequiredArgument if option.starts_with("--category <C|own>") => {
            msg!("companies-set-missing", ..facts)
        }
        ErrorKind::MissingRequiredArgument => missing(&option, facts, help),
        ErrorKind::InvalidValue | ErrorKind::ValueValidation => match of(ContextKind::InvalidValue)
        {
            value if value.is_empty() && option.starts_with('<') => missing(&option, facts, help),
            value if value.is_empty() => msg!("cli-option-needs-value", ..facts),
            value => {
                let facts = facts.with("value", value);
                match of(ContextKind::ValidValue) {
                    valid if valid.is_empty() => msg!("cli-bad-option-value", ..facts),
                    valid => msg!("cli-bad-option-word", valid, ..facts),
                }
            }
        },
        ErrorKind::ArgumentConflict => {
            let other = of(ContextKind::PriorArg);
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

/// The error for a missing argument, with an example that includes it.
fn missing(option: &str, facts: Facts, help: &str) -> Message {
    // Clap names it as `<PATH[:TYPE][=VALUE]>`, `--purpose <PURPOSE>` or `<GRANT|PEER>`.
    let named = option.split_once('<').map_or(option, |(_, value)| value);
    let what = named
        .split(['>', '['])
        .next()
        .unwrap_or_default()
        .to_lowercase()
        .replace('|', "-");
    let verb = help.split(' ').nth(1).unwrap_or_default();
    let example = allod_cli::notes(verb).example.unwrap_or(help);

    msg!(
        "cli-missing",
        what,
        example,
        command = format!("allod {verb}"),
        ..facts
    )
}

/// `allod COMMAND --help` for the command that was typed.
fn help_of(typed: &[OsString], command: &Command) -> String {
    let mut before = "";
    for word in options(typed) {
        let is_value = matches!(before, "--home" | "--lang");
        if !is_value && let Some(found) = command.find_subcommand(word) {
            return format!("allod {} --help", found.get_name());
        }
        before = word;
    }
    "allod --help".to_owned()
}

fn words(value: &ContextValue) -> String {
    match value {
        ContextValue::String(text) => text.clone(),
        ContextValue::Strings(texts) => texts.join(", "),
        ContextValue::StyledStr(text) => text.to_string(),
        ContextValue::StyledStrs(texts) => allod_api::to_texts(texts).join(", "),
        ContextValue::Number(number) => number.to_string(),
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
            ("allod peers show help", "allod peers show help"),
            ("allod", "allod"),
        ] {
            let words = |line: &str| line.split(' ').map(OsString::from).collect::<Vec<_>>();
            assert_eq!(with_help_as_option(words(typed)), words(read), "{typed}");
        }
    }
}
