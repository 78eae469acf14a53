//! Declares commands, and adds those of modules to the tree of the core's.

use clap::{ArgMatches, Command, Subcommand};
use futures::future::LocalBoxFuture;

use crate::terminal::{CliResult, Session, help_notes::HelpNotes};

/// A command that runs.
pub type Running<'s> = LocalBoxFuture<'s, CliResult>;

/// An enum that [`commands!`](crate::commands!) has declared.
pub trait Runnable: Subcommand {
    /// Runs the command's function.
    fn run(session: &Session, command: Self) -> Running<'_>;

    /// Returns the help notes of the command with these words. An unknown one has none.
    fn notes(words: &[&str]) -> HelpNotes;
}

/// Declares an enum of commands, each as `Name(its options) => its function, its notes;`. Clap's
/// attributes may stand before a name. The entry `Actions` is a feature's own enum, flattened.
///
/// A command's texts are in the catalogues, under `help-` and its words.
#[macro_export]
macro_rules! commands {
    (
        $(#[$documentation:meta])*
        $name:ident {
            $($(#[$attribute:meta])* $command:ident($options:ty) => $run:path, $notes:expr;)+
        }
    ) => {
        $(#[$documentation])*
        #[derive(clap::Subcommand)]
        #[allow(clippy::large_enum_variant, reason = "a process parses one command")]
        pub enum $name {
            $($(#[$attribute])* $command($options),)+
        }

        impl $crate::Runnable for $name {
            fn run(session: &$crate::terminal::Session, command: Self) -> $crate::Running<'_> {
                match command {
                    $(Self::$command(options) => Box::pin($run(session, options)),)+
                }
            }

            fn notes(words: &[&str]) -> $crate::terminal::help_notes::HelpNotes {
                let Some((first, rest)) = words.split_first() else {
                    return Default::default();
                };
                let name = first.replace('-', "");
                $(if name.eq_ignore_ascii_case(stringify!($command)) {
                    return $notes.of_subcommand(rest);
                })+
                $(if stringify!($command) == "Actions" {
                    return $notes.of_subcommand(words);
                })+
                Default::default()
            }
        }
    };
}

/// Where added commands are listed: next to the one of this name, and under its heading.
#[derive(Clone, Copy)]
pub enum Place {
    Before(&'static str),
    After(&'static str),
}

/// Some commands of a module. Each replaces an earlier one of the same name.
pub struct Commands {
    /// The noun below which they stand. Without one they stand at the top.
    pub noun: Option<&'static str>,
    pub place: Place,
    pub has: fn(&str) -> bool,
    augment: fn(Command) -> Command,
    run: for<'s> fn(&'s Session, &ArgMatches) -> Running<'s>,
    notes: fn(&[&str]) -> HelpNotes,
}

impl Commands {
    /// The commands of `E`, at the top.
    #[must_use]
    pub const fn new<E: Runnable>(place: Place) -> Self {
        Self {
            noun: None,
            place,
            has: E::has_subcommand,
            augment: E::augment_subcommands,
            run: |session, matches| {
                let command = E::from_arg_matches(matches).expect("clap has checked the line");
                E::run(session, command)
            },
            notes: E::notes,
        }
    }

    /// Puts them below this noun instead.
    #[must_use]
    pub const fn below(self, noun: &'static str) -> Self {
        Self {
            noun: Some(noun),
            ..self
        }
    }

    /// Adds them to the program's whole command.
    #[must_use]
    pub fn add_to(&self, program: Command) -> Command {
        let Some(noun) = self.noun else {
            return self.insert_into(program);
        };
        program.mut_subcommands(|command| {
            if command.get_name() == noun {
                self.insert_into(command)
            } else {
                command
            }
        })
    }

    /// Whether the command with these words is one of them.
    #[must_use]
    pub fn include(&self, words: &[&str]) -> bool {
        let first = words
            .strip_prefix(self.noun.as_slice())
            .and_then(<[_]>::first);
        first.is_some_and(|name| (self.has)(name))
    }

    /// The help notes of the command with these words, which they [`include`](Self::include).
    #[must_use]
    pub fn notes(&self, words: &[&str]) -> HelpNotes {
        (self.notes)(&words[self.noun.as_slice().len()..])
    }

    /// Runs the command of a parsed line, which they [`include`](Self::include).
    pub fn run<'s>(&self, session: &'s Session, line: &ArgMatches) -> Running<'s> {
        let below = self.noun.and_then(|noun| line.subcommand_matches(noun));
        (self.run)(session, below.unwrap_or(line))
    }

    fn insert_into(&self, mut parent: Command) -> Command {
        let mut names = Vec::from_iter(parent.get_subcommands().map(|it| it.get_name().to_owned()));
        let position = |name| names.iter().position(|listed| listed == name);
        let place = match self.place {
            Place::Before(name) => position(name),
            Place::After(name) => position(name).map(|place| place + 1),
        };
        let mut place = place.unwrap_or(names.len());

        for command in (self.augment)(Command::default()).get_subcommands() {
            let name = command.get_name().to_owned();
            if names.contains(&name) {
                parent = parent.mut_subcommand(name, |_| command.clone());
            } else {
                parent = parent.subcommand(command);
                names.insert(place, name);
                place += 1;
            }
        }

        // Clap moves a subcommand that it changes to the end, so this also sorts them.
        for (place, name) in names.iter().enumerate() {
            parent = parent.mut_subcommand(name, |command| command.display_order(place));
        }
        parent
    }
}
