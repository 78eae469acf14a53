//! The market's screens, commands and sentences. [`INTERFACE`] adds them to a program.

#[macro_use]
extern crate allod_cli;
#[macro_use]
extern crate allod_messages;

mod commands;
mod screens;
mod wording;

use allod_interface::Interface;

/// The market's interface. It needs those of the household and of the shop.
pub static INTERFACE: Interface = Interface {
    screens: &screens::Market,
    commands: &commands::COMMANDS,
    catalogues: &[catalogue!["buying", "other", "selling"]],
    ..Interface::NONE
};
