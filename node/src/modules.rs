//! The modules of a program, which it lists once for the whole process.

use std::sync::OnceLock;

use allod_cli::{CliCommand, Commands, Runnable, terminal::help_notes::HelpNotes};
use allod_handlers::server::Logic;
use allod_interface::Interface;
use allod_page::{Computer, framework::Screens};

/// What a program has beyond the core. A module stands after those that it needs.
pub struct Modules {
    pub logic: &'static [&'static Logic],
    pub interfaces: &'static [&'static Interface],
}

static INSTALLED: OnceLock<&Modules> = OnceLock::new();

impl Modules {
    /// Makes these the modules of this process, unless it has some.
    pub fn install(&'static self) {
        let modules = INSTALLED.get_or_init(|| self);
        for logic in modules.logic {
            allod_messages::install(logic.catalogues);
        }
        for interface in modules.interfaces {
            allod_messages::install(interface.catalogues);
        }
    }
}

pub(crate) fn installed() -> &'static Modules {
    INSTALLED
        .get()
        .expect("`program::main` installs them first")
}

/// All screens of the program's page.
#[must_use]
pub fn screens() -> Vec<&'static dyn Screens> {
    let added = installed()
        .interfaces
        .iter()
        .map(|interface| interface.screens);
    allod_page::on_device(&Computer, added)
}

/// The commands that the modules add.
pub(crate) fn commands() -> impl Iterator<Item = &'static Commands> {
    installed()
        .interfaces
        .iter()
        .flat_map(|interface| interface.commands)
}

/// The added commands that include the one with these words. The core has all others.
pub(crate) fn find_commands(words: &[&str]) -> Option<&'static Commands> {
    commands().filter(|commands| commands.include(words)).last()
}

/// The help notes of the command with these words.
pub(crate) fn notes(words: &[&str]) -> HelpNotes {
    match find_commands(words) {
        Some(commands) => commands.notes(words),
        None => CliCommand::notes(words),
    }
}
