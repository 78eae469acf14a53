//! The household's screens, commands and sentences on a computer. [`INTERFACE`] adds them to a program.

#[macro_use]
extern crate allod_cli;
#[macro_use]
extern crate allod_messages;

mod commands;
mod labels;
pub mod letter_files;
mod screens;

use allod_interface::Interface;

/// The household's interface. It needs that of imports.
pub static INTERFACE: Interface = Interface {
    screens: &screens::Household,
    commands: &commands::COMMANDS,
    catalogues: &[
        allod_household_phone::CATALOGUE,
        catalogue![
            "answers",
            "bills",
            "collect",
            "companies",
            "contracts",
            "corrections",
            "insights",
            "letters",
            "mail",
            "mail_accounts",
            "moving",
            "other",
            "page",
            "paper_bills",
            "payments",
            "senders",
            "statements"
        ],
    ],
    jobs: &[&letter_files::EXTRACT_TEXT],
};
