//! Builds help, shell completions and man pages from clap's description and the message catalogue.
//!
//! A command's text is `help-COMMAND`. An option's text is `help-COMMAND-OPTION`, or
//! `help-any-OPTION` if several commands share it. `--help` adds the JSON keys for scripts, and
//! says that text may change while JSON may not. The exit codes are listed below `allod --help` and
//! on each man page.

use std::{
    fs,
    path::{Path, PathBuf},
};

use allod_cli::terminal::{
    error::{AtPath, CliError, CliResult},
    screen::{has_colour, lang, print_bytes},
};
use allod_messages::{Lang, Messages};
use clap::{
    Arg, ArgAction, Args, Command, CommandFactory,
    builder::{NonEmptyStringValueParser, StyledStr, Styles, ValueParser},
};

use super::Arguments;

/// The id of a heading, and the commands that stand under it.
type Group = (&'static str, &'static str);

/// The commands that `allod --help` lists.
const COMMON: [Group; 4] = [
    (
        "help-group-start",
        "demo open init start run status stop doctor",
    ),
    (
        "help-group-data",
        "me set get import search bills insights companies rights backup",
    ),
    ("help-group-connect", "pair invite accept"),
    ("help-group-lend", "asks answer lend loans take-back"),
];

/// The headings of `allod help all`.
const HEADINGS: [Group; 11] = [
    (
        "help-group-start",
        "demo open init start run status stop lock unlock service doctor",
    ),
    (
        "help-group-data",
        "me set get list history remove search query insights contract payments bills answers",
    ),
    ("help-group-files", "import imports collect mail export"),
    (
        "help-group-connect",
        "pair invite accept invitations peers message messages sync forget domain relay relays",
    ),
    (
        "help-group-lend",
        "ask asks answer decline lend loans addresses take-back give-back gifts rules",
    ),
    ("help-group-watch", "access used log watch breaches"),
    (
        "help-group-rights",
        "companies rights terms agreements receipt",
    ),
    ("help-group-trade", "intent offer"),
    (
        "help-group-safe",
        "backup backups restore resume move devices passphrase",
    ),
    ("help-group-tools", "agent mcp completions man"),
    (
        "help-group-company",
        "reach app code customers downloads recipients breach intents offers review \
         staff audit keys systems mirror store",
    ),
];

/// The whole command without any text. It is enough to parse a correct line, and needs no
/// catalogue.
#[must_use]
pub fn grammar() -> Command {
    let version = Arg::new("version")
        .short('V')
        .long("version")
        .action(ArgAction::Version);
    let command = Arguments::command()
        .version(env!("CARGO_PKG_VERSION"))
        .disable_version_flag(true)
        .arg(version);
    with_rules(command)
}

/// Adds `--help` to a command and to those below it, and refuses empty names.
fn with_rules(command: Command) -> Command {
    let help = Arg::new("help")
        .short('h')
        .long("help")
        .action(ArgAction::Help);
    let command = command
        .disable_help_flag(true)
        .disable_help_subcommand(true)
        .arg(help);
    command.mut_subcommands(with_rules).mut_args(|arg| {
        if takes_name(&arg) {
            arg.value_parser(NonEmptyStringValueParser::new())
        } else {
            arg
        }
    })
}

/// Whether an argument's value names something, and so must not be empty. Free text may be.
fn takes_name(arg: &Arg) -> bool {
    let is_string = arg.get_value_parser().type_id() == ValueParser::string().type_id();
    if arg.is_hide_set() || !is_string {
        return false;
    }

    let Some(value_names) = arg.get_value_names() else {
        return false;
    };
    match value_names[0].as_str() {
        "PATH" | "PEER" | "PETNAME" => true,
        "TEXT" | "LINK" => false,
        _ => arg.is_positional(),
    }
}

/// The whole command with its texts in that language.
#[must_use]
pub fn localized_command(lang: Lang) -> Command {
    let command = grammar();
    let messages = Messages::of(lang);
    let template = overview_template(&COMMON, &command, messages);
    let footer = ["help-other-commands", "help-first-steps", "help-exit-codes"]
        .map(|id| messages.text(id))
        .join("\n\n");

    localize(command, "allod", messages)
        .help_template(template)
        .after_help(footer)
        .subcommand_value_name(messages.text("help-value-command"))
        .subcommand_help_heading(messages.text("help-heading-commands"))
        .mut_subcommands(|verb| localize_verb(verb, messages))
}

/// Adds the texts to a top-level command and to its subcommands.
fn localize_verb(verb: Command, messages: &Messages) -> Command {
    let name = verb.get_name().to_owned();
    localize(verb, &name, messages)
        .subcommand_help_heading(messages.text("help-heading-commands"))
        .mut_subcommands(|action| {
            let id = format!("{name}-{}", action.get_name());
            localize(action, &id, messages)
        })
}

/// Like [`localized_command`], with the details that `--help` and the manual add.
pub fn detailed_command(lang: Lang) -> Command {
    localized_command(lang).mut_subcommands(|verb| {
        let after = after_help(verb.get_name(), Messages::of(lang));
        verb.after_long_help(after)
    })
}

/// Runs `help all`, which lists every command.
pub(super) fn print_all_commands() -> CliResult {
    let all = localized_command(lang());
    let template = overview_template(&HEADINGS, &all, Messages::of(lang()));
    print_help(&all.help_template(template).after_help(None).render_help())
}

/// Prints a help text, with its styles if the terminal takes them.
pub(super) fn print_help(help: &StyledStr) -> CliResult {
    let text = if has_colour() {
        help.ansi().to_string()
    } else {
        help.to_string()
    };
    print_bytes(text.as_bytes())
}

/// The template of a list of commands. Clap lists all commands under one heading, so each group is
/// rendered by itself.
fn overview_template(groups: &[Group], all: &Command, messages: &Messages) -> String {
    let style = *Styles::default().get_header();
    let heading = |id: &str| format!("{style}{}:{style:#}", messages.text(id));
    let verbs = groups.iter().flat_map(|(_, verbs)| verbs.split(' '));
    let width = verbs
        .map(|verb| name_with_aliases(verb, all).len())
        .max()
        .unwrap_or_default();
    let row = |verb: &str| {
        let names = name_with_aliases(verb, all);
        Command::new(format!("{names:width$}")).about(messages.text(help_id(&[verb])))
    };

    let mut sections = String::new();
    for (id, verbs) in groups {
        let group = Command::new("allod")
            .disable_help_subcommand(true)
            .subcommands(verbs.split(' ').map(row));
        let rows = group.help_template("{subcommands}").render_help();
        sections.push_str(&format!("{}\n{}\n", heading(id), rows.ansi()));
    }

    let usage = messages.text("help-heading-usage");
    let options = heading("help-heading-options");
    format!(
        "{{about-with-newline}}\n{usage} {{usage}}\n\n\
         {sections}{options}\n{{options}}{{after-help}}"
    )
}

/// A command's name with its aliases, such as `lend, grant`.
fn name_with_aliases(verb: &str, all: &Command) -> String {
    let command = all
        .find_subcommand(verb)
        .expect("a test checks that the groups name only commands");
    command.get_name_and_visible_aliases().join(", ")
}

/// Adds the catalogue's texts under this id to a command and to its arguments.
fn localize(command: Command, id: &str, messages: &Messages) -> Command {
    let template = format!(
        "{{about-with-newline}}\n{} {{usage}}\n\n{{all-args}}{{after-help}}",
        messages.text("help-heading-usage")
    );
    let command = command
        .about(messages.text(help_id(&[id])))
        .help_template(template);

    let mut position = 0;
    command.mut_args(|arg| {
        if arg.is_hide_set() {
            return arg;
        }
        position += 1;
        localize_argument(arg, id, position, messages)
    })
}

/// Adds its text, its heading and its position in the help to an argument of a command.
fn localize_argument(arg: Arg, command_id: &str, position: usize, messages: &Messages) -> Arg {
    // The command's own options come first, in their declared order, and the global ones last.
    let group_order = match arg.get_id().as_str() {
        "home" | "json" | "lang" => 800,
        "help" | "version" => 900,
        _ => 0,
    };
    let heading_id = if arg.is_positional() {
        "help-heading-arguments"
    } else {
        "help-heading-options"
    };

    let option = arg.get_id().as_str().replace('_', "-");
    let own_id = help_id(&[command_id, &option]);
    let shared_id = help_id(&["any", &option]);
    let text_id = if messages.has(&own_id) {
        &own_id
    } else {
        &shared_id
    };

    let takes_values = arg.get_action().takes_values();
    arg.help(messages.text(text_id))
        .help_heading(messages.text(heading_id))
        .display_order(group_order + position)
        .hide_possible_values(takes_values)
        .hide_default_value(takes_values)
}

/// The id of a help text, from the names of a command and of its option.
///
/// It is derived, because each command and option that clap knows has one. A test looks them all up
/// in both catalogues.
fn help_id(names: &[&str]) -> String {
    format!("help-{}", names.join("-"))
}

/// The text below a command's help, with further notes and its JSON keys.
fn after_help(verb: &str, messages: &Messages) -> String {
    let mut parts = Vec::new();
    parts.extend(messages.find(&help_id(&[verb, "more"])));

    let keys = allod_cli::notes(verb).json_keys();
    if !keys.is_empty() {
        parts.push(messages.text(msg!("help-json", keys)));
    }
    parts.join("\n\n").trim_end().to_owned()
}

/// Adds the exit codes to a command's man page. The main page has them already.
fn with_exit_codes(command: Command, messages: &Messages) -> Command {
    if command.get_name() == "allod" {
        return command;
    }

    let after = command
        .get_after_long_help()
        .map(ToString::to_string)
        .unwrap_or_default();
    let text = format!("{after}\n\n{}", messages.text("help-exit-codes"));
    command.after_long_help(text.trim_start().to_owned())
}

/// Runs `completions`, which prints a script for a shell.
pub(super) fn print_completions(args: Completions) -> CliResult {
    let mut script = Vec::new();
    clap_complete::generate(
        args.shell,
        &mut localized_command(lang()),
        "allod",
        &mut script,
    );
    print_bytes(&script)
}

/// Runs `man`, which prints one page or writes all of them into a directory.
pub(super) fn run_man(args: Man) -> CliResult {
    let mut all = detailed_command(lang());
    all.build();
    if let Some(directory) = args.to {
        return write_man_pages(&all, &directory, "allod");
    }

    let Some(verb) = &args.verb else {
        return print_bytes(&render_man_page(all)?);
    };
    let Some(found) = all.find_subcommand(verb) else {
        return Err(CliError::usage(msg!(
            "cli-unknown-verb",
            verb,
            help = "allod --help"
        )));
    };
    let page = found
        .clone()
        .display_name(format!("allod-{}", found.get_name()));
    print_bytes(&render_man_page(page)?)
}

fn render_man_page(page: Command) -> CliResult<Vec<u8>> {
    let mut text = Vec::new();
    clap_mangen::Man::new(with_exit_codes(page, Messages::of(lang()))).render(&mut text)?;
    Ok(text)
}

/// Writes a command's man page, and for `allod` itself also those of its commands.
fn write_man_pages(command: &Command, directory: &Path, name: &str) -> CliResult {
    let path = directory.join(format!("{name}.1"));
    let page = render_man_page(command.clone().display_name(name.to_owned()))?;
    fs::write(&path, page).at_path(&path)?;

    if name == "allod" {
        for verb in command.get_subcommands() {
            write_man_pages(verb, directory, &format!("{name}-{}", verb.get_name()))?;
        }
    }
    Ok(())
}

#[derive(Args)]
pub struct Completions {
    shell: clap_complete::Shell,
}

#[derive(Args)]
pub struct Man {
    verb: Option<String>,
    #[arg(long, value_name = "DIR", conflicts_with = "verb")]
    to: Option<PathBuf>,
}

#[cfg(test)]
mod tests {
    use strum::IntoEnumIterator;

    use super::*;

    fn each(command: &Command, id: &str, seen: &mut impl FnMut(&str, &Command)) {
        seen(id, command);
        for verb in command.get_subcommands() {
            let id = if id == "allod" {
                verb.get_name().to_owned()
            } else {
                format!("{id}-{}", verb.get_name())
            };
            each(verb, &id, seen);
        }
    }

    #[test]
    fn each_verb_and_each_option_has_a_text_in_both_languages() {
        for lang in Lang::iter() {
            let messages = Messages::of(lang);
            let mut lacking = Vec::new();
            each(&Arguments::command(), "allod", &mut |id, command| {
                let mut wanted = vec![(format!("help-{id}"), String::new())];
                for arg in command.get_arguments() {
                    let option = arg.get_id().as_str().replace('_', "-");
                    wanted.push((format!("help-{id}-{option}"), format!("help-any-{option}")));
                }

                lacking.extend(
                    wanted
                        .into_iter()
                        .filter(|(own, shared)| !messages.has(own) && !messages.has(shared))
                        .map(|(own, _)| own),
                );
            });
            assert!(lacking.is_empty(), "{lang:?} lacks {lacking:#?}");
        }
    }

    #[test]
    fn each_command_stands_under_one_heading_in_both_languages() {
        let mut listed: Vec<&str> = HEADINGS
            .into_iter()
            .flat_map(|(_, verbs)| verbs.split(' '))
            .collect();
        let arguments = Arguments::command();
        let mut all: Vec<&str> = arguments.get_subcommands().map(Command::get_name).collect();
        listed.sort_unstable();
        all.sort_unstable();
        assert_eq!(listed, all, "HEADINGS must name each command once");

        for lang in Lang::iter() {
            let messages = Messages::of(lang);
            let template = overview_template(&HEADINGS, &arguments, messages);
            let help = localized_command(lang)
                .help_template(template)
                .render_help()
                .to_string();
            for (id, verbs) in HEADINGS {
                assert!(messages.has(id), "{lang:?} lacks {id}");
                let heading = format!("{}:", messages.text(id));
                let below = help.lines().skip_while(|line| *line != heading).skip(1);
                let rows = below
                    .take_while(|line| !line.is_empty())
                    .filter(|line| !line.starts_with("   "));
                let shown: Vec<&str> = rows
                    .filter_map(|line| line.trim_start().split([' ', ',']).next())
                    .collect();
                assert_eq!(shown.join(" "), verbs, "{help}");
            }
        }
    }

    #[test]
    fn the_short_list_has_the_main_job_and_says_where_the_other_commands_are() {
        for lang in Lang::iter() {
            let help = localized_command(lang).render_help().to_string();
            for names in [
                "init",
                "start",
                "run",
                "pair",
                "invite",
                "set",
                "lend, grant",
                "get",
                "take-back, revoke",
            ] {
                assert!(help.contains(&format!("\n  {names} ")), "{names}: {help}");
            }
            assert!(
                help.contains("allod help all") && !help.contains("mirror"),
                "{help}"
            );
        }
    }

    #[test]
    fn the_protocols_words_name_the_same_commands_as_the_pages() {
        let all = grammar();
        for (alias, name) in [
            ("grant", "lend"),
            ("grants", "loans"),
            ("revoke", "take-back"),
            ("documents", "bills"),
        ] {
            assert_eq!(
                all.find_subcommand(alias).map(Command::get_name),
                Some(name)
            );
        }
    }

    #[test]
    fn the_description_holds_together() {
        for lang in Lang::iter() {
            localized_command(lang).debug_assert();
        }
    }

    #[test]
    fn exit_codes_stand_on_each_page_of_the_manual_and_below_the_help_of_the_whole() {
        let names_codes = |command: &Command| {
            let after = command
                .get_after_long_help()
                .or(command.get_after_help())
                .map(ToString::to_string);
            after.is_some_and(|after| after.contains("130") && after.contains("mean failure"))
        };
        let all = detailed_command(Lang::English);
        assert!(names_codes(&all));

        for verb in all.get_subcommands() {
            let page = with_exit_codes(verb.clone(), Messages::of(Lang::English));
            assert!(
                !names_codes(verb) && names_codes(&page),
                "{}",
                verb.get_name()
            );
        }

        for verb in all
            .get_subcommands()
            .filter(|verb| !["demo", "completions", "man"].contains(&verb.get_name()))
        {
            let after = verb.get_after_long_help().unwrap().to_string();
            assert!(
                after.contains("{\"") && after.contains("JSON doesn’t"),
                "{verb}"
            );
        }
    }

    #[test]
    fn helping_with_set_warns_of_the_process_list_and_the_shells_history() {
        let command = detailed_command(Lang::English);
        let after = command
            .find_subcommand("set")
            .unwrap()
            .get_after_long_help()
            .unwrap()
            .to_string();
        assert!(
            after.contains("process list") && after.contains("history"),
            "{after}"
        );
    }
}
