//! Builds help, shell completions and man pages from clap's description and the message catalogue.
//!
//! A command's text is `help-COMMAND`, with hyphens between its words. An option's text is
//! `help-COMMAND-OPTION`, or `help-any-OPTION` if several commands share it. `--help` also says
//! whether the command is stable, and its man page adds the JSON keys for scripts. The exit codes are
//! listed below `allod --help` and on each man page.

use std::{
    fs,
    path::{Path, PathBuf},
};

use allod_cli::{
    CliCommand, Place,
    terminal::{
        error::{AtPath, CliError, CliResult},
        screen::{has_colour, lang, print_bytes},
    },
};
use allod_messages::{Lang, Messages};
use clap::{
    Arg, ArgAction, Args, Command, CommandFactory, Subcommand,
    builder::{NonEmptyStringValueParser, StyledStr, Styles, ValueParser},
};

use super::{Arguments, HelpCommand};
use crate::modules;

/// The id of a heading, and the commands that stand under it.
type Group = (&'static str, &'static str);

/// The headings of `allod --help`, with the core's commands.
const HEADINGS: [Group; 7] = [
    (
        "help-group-start",
        "open init start run stop restart status lock unlock doctor service",
    ),
    (
        "help-group-lend",
        "pair set get ask request lend loans take-back log",
    ),
    ("help-group-data", "today export data"),
    ("help-group-connect", "company letter peer message terms"),
    ("help-group-safe", "backup device passphrase relay"),
    ("help-group-company", "admin"),
    ("help-group-tools", "assistant completions man"),
];

/// The id of the heading above a command. That of a module stands under its neighbour's.
fn heading_of(name: &str) -> Option<&'static str> {
    let is_listed = |(_, names): &&Group| names.split(' ').any(|listed| listed == name);
    if let Some((id, _)) = HEADINGS.iter().find(is_listed) {
        return Some(id);
    }

    let added = modules::commands().find(|commands| commands.include(&[name]))?;
    let (Place::Before(neighbour) | Place::After(neighbour)) = added.place;
    heading_of(neighbour)
}

/// The names of the commands under this heading.
fn commands_under<'c>(program: &'c Command, id: &str) -> Vec<&'c str> {
    let names = program.get_subcommands().map(Command::get_name);
    names.filter(|name| heading_of(name) == Some(id)).collect()
}

/// The arguments and the commands, as the core and the modules declare them.
fn declared() -> Command {
    let core =
        HelpCommand::augment_subcommands(CliCommand::augment_subcommands(Arguments::command()));
    modules::commands().fold(core, |program, commands| commands.add_to(program))
}

/// The whole command without any text. It is enough to parse a correct line, and needs no
/// catalogue.
#[must_use]
pub fn grammar() -> Command {
    let version = Arg::new("version")
        .short('V')
        .long("version")
        .action(ArgAction::Version);
    let command = declared()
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
    let template = overview_template(&command, messages);
    let footer = ["help-subcommands", "help-first-steps", "help-exit-codes"]
        .map(|id| messages.text(id))
        .join("\n\n");

    localize(command, "allod", messages)
        .help_template(template)
        .after_help(footer)
        .subcommand_value_name(messages.text("help-value-command"))
        .subcommand_help_heading(messages.text("help-heading-commands"))
        .mut_subcommands(|below| localize_tree(below, &[], messages))
}

/// Adds the texts to a command and to all below it. `parents` are the words before its name.
fn localize_tree(command: Command, parents: &[&str], messages: &Messages) -> Command {
    let name = command.get_name().to_owned();
    let words = [parents, &[&name]].concat();
    localize(command, &words.join("-"), messages)
        .subcommand_value_name(messages.text("help-value-command"))
        .subcommand_help_heading(messages.text("help-heading-commands"))
        .mut_subcommands(|below| localize_tree(below, &words, messages))
}

/// Like [`localized_command`], with the details that `--help` and the manual add.
pub fn detailed_command(lang: Lang) -> Command {
    localized_command(lang).mut_subcommands(|below| add_details(below, &[], Messages::of(lang)))
}

fn add_details(command: Command, parents: &[&str], messages: &Messages) -> Command {
    let name = command.get_name().to_owned();
    let words = [parents, &[&name]].concat();
    let after = after_help(&command, &words, messages);
    command
        .after_long_help(after)
        .mut_subcommands(|below| add_details(below, &words, messages))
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
fn overview_template(program: &Command, messages: &Messages) -> String {
    let style = *Styles::default().get_header();
    let heading = |id: &str| format!("{style}{}:{style:#}", messages.text(id));
    let verbs = program.get_subcommands().map(Command::get_name);
    let width = verbs.map(str::len).max().unwrap_or_default();
    let row =
        |verb: &str| Command::new(format!("{verb:width$}")).about(messages.text(help_id(&[verb])));

    let mut sections = String::new();
    for (id, _) in HEADINGS {
        let group = Command::new("allod")
            .disable_help_subcommand(true)
            .subcommands(commands_under(program, id).into_iter().map(row));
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

/// The text below a command's help, with further notes and whether it is stable.
fn after_help(command: &Command, words: &[&str], messages: &Messages) -> String {
    let mut parts = Vec::new();
    parts.extend(messages.find(&help_id(&[words, &["more"]].concat())));

    if allod_cli::stable::is_stable(words) {
        parts.push(messages.text("help-stable"));
    } else if !command.is_subcommand_required_set() {
        parts.push(messages.text("help-unstable"));
    }
    parts.join("\n\n").trim_end().to_owned()
}

/// The whole command as the manual has it, with the JSON keys of each command.
fn manual_command(lang: Lang) -> Command {
    detailed_command(lang).mut_subcommands(|below| add_json_keys(below, &[], Messages::of(lang)))
}

fn add_json_keys(mut command: Command, parents: &[&str], messages: &Messages) -> Command {
    let name = command.get_name().to_owned();
    let words = [parents, &[&name]].concat();
    let keys = modules::notes(&words).json_keys();
    if !keys.is_empty() {
        command = with_paragraph(command, &messages.text(msg!("help-json", keys)));
    }
    command.mut_subcommands(|below| add_json_keys(below, &words, messages))
}

/// Adds the exit codes to a command's man page. The main page has them already.
fn with_exit_codes(command: Command, messages: &Messages) -> Command {
    if command.get_name() == "allod" {
        return command;
    }
    with_paragraph(command, &messages.text("help-exit-codes"))
}

/// Adds a paragraph at the end of a command's long help.
fn with_paragraph(command: Command, paragraph: &str) -> Command {
    let after = command
        .get_after_long_help()
        .map(ToString::to_string)
        .unwrap_or_default();
    let text = format!("{after}\n\n{paragraph}");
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
    let mut all = manual_command(lang());
    all.build();
    if let Some(directory) = args.to {
        return write_man_pages(&all, &directory, "allod");
    }

    let mut page = &all;
    let mut name = "allod".to_owned();
    for verb in &args.verb {
        page = page.find_subcommand(verb).ok_or_else(|| {
            CliError::usage(msg!("cli-unknown-verb", verb, help = "allod --help"))
        })?;
        name = format!("{name}-{}", page.get_name());
    }
    print_bytes(&render_man_page(page.clone().display_name(name))?)
}

fn render_man_page(page: Command) -> CliResult<Vec<u8>> {
    let mut text = Vec::new();
    clap_mangen::Man::new(with_exit_codes(page, Messages::of(lang()))).render(&mut text)?;
    Ok(text)
}

/// Writes a command's man page, and those of all commands below it.
fn write_man_pages(command: &Command, directory: &Path, name: &str) -> CliResult {
    let path = directory.join(format!("{name}.1"));
    let page = render_man_page(command.clone().display_name(name.to_owned()))?;
    fs::write(&path, page).at_path(&path)?;

    for below in command.get_subcommands() {
        write_man_pages(below, directory, &format!("{name}-{}", below.get_name()))?;
    }
    Ok(())
}

#[derive(Args)]
pub struct Completions {
    shell: clap_complete::Shell,
}

#[derive(Args)]
pub struct Man {
    #[arg(value_name = "COMMAND")]
    verb: Vec<String>,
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
        crate::ALL_MODULES.install();
        for lang in Lang::iter() {
            let messages = Messages::of(lang);
            let mut lacking = Vec::new();
            each(&declared(), "allod", &mut |id, command| {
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
        crate::ALL_MODULES.install();
        let program = grammar();
        let listed = HEADINGS.map(|(id, _)| commands_under(&program, id));
        assert_eq!(
            listed.concat().len(),
            program.get_subcommands().count(),
            "each command needs a heading"
        );
        assert_eq!(
            listed[2].join(" "),
            "today import export data mail bill contract spending"
        );

        for lang in Lang::iter() {
            let messages = Messages::of(lang);
            let template = overview_template(&program, messages);
            let help = localized_command(lang)
                .help_template(template)
                .render_help()
                .to_string();
            for ((id, _), verbs) in HEADINGS.into_iter().zip(&listed) {
                assert!(messages.has(id), "{lang:?} lacks {id}");
                let heading = format!("{}:", messages.text(id));
                let below = help.lines().skip_while(|line| *line != heading).skip(1);
                let rows = below
                    .take_while(|line| !line.is_empty())
                    .filter(|line| !line.starts_with("   "));
                let shown: Vec<&str> = rows
                    .filter_map(|line| line.trim_start().split([' ', ',']).next())
                    .collect();
                assert_eq!(&shown, verbs, "{help}");
            }
        }
    }

    #[test]
    fn no_two_names_differ_only_by_a_plural() {
        crate::ALL_MODULES.install();
        each(&grammar(), "allod", &mut |id, command| {
            for name in command.get_subcommands().map(Command::get_name) {
                let plurals = [
                    format!("{name}s"),
                    format!("{name}es"),
                    format!("{}ies", name.trim_end_matches('y')),
                ];
                for plural in plurals {
                    assert!(command.find_subcommand(&plural).is_none(), "{id} {plural}");
                }
            }
        });
    }

    #[test]
    fn only_the_word_in_saved_receipts_is_a_second_name_and_help_shows_none() {
        crate::ALL_MODULES.install();
        let mut aliases = Vec::new();
        each(&grammar(), "allod", &mut |id, command| {
            assert_eq!(command.get_visible_aliases().count(), 0, "{id}");
            aliases.extend(
                command
                    .get_all_aliases()
                    .map(|alias| format!("{alias} for {id}")),
            );
        });
        assert_eq!(aliases, ["revoke for take-back"]);
    }

    #[test]
    fn english_help_is_in_the_imperative() {
        crate::ALL_MODULES.install();
        each(
            &localized_command(Lang::English),
            "allod",
            &mut |id, command| {
                let about = command.get_about().unwrap().to_string();
                let verb = about.split([' ', ',']).next().unwrap();
                assert!(
                    !verb.ends_with('s') || verb.ends_with("ss"),
                    "{id}: {about}"
                );
            },
        );
    }

    #[test]
    fn the_description_holds_together() {
        crate::ALL_MODULES.install();
        for lang in Lang::iter() {
            localized_command(lang).debug_assert();
        }
    }

    #[test]
    fn exit_codes_stand_on_each_page_of_the_manual_and_below_the_help_of_the_whole() {
        crate::ALL_MODULES.install();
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

        let has_json = |verb: &&Command| {
            !verb.is_subcommand_required_set() && !["completions", "man"].contains(&verb.get_name())
        };
        for verb in all.get_subcommands().filter(has_json) {
            let after = verb.get_after_long_help().unwrap().to_string();
            assert!(!after.contains("{\""), "{verb}");
        }
        for verb in manual_command(Lang::English)
            .get_subcommands()
            .filter(has_json)
        {
            let after = verb.get_after_long_help().unwrap().to_string();
            assert!(
                after.contains("{\"") && after.contains("This command is"),
                "{verb}"
            );
        }
    }

    #[test]
    fn helping_with_set_warns_of_the_process_list_and_the_shells_history() {
        crate::ALL_MODULES.install();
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
