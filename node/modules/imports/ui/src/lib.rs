//! The screens, commands and sentences of imports. [`INTERFACE`] adds them to a program.

#[macro_use]
extern crate allod_cli;
#[macro_use]
extern crate allod_messages;

pub mod commands;
pub mod mail_upload;
pub mod screens;
pub mod tree;
pub mod upload;
pub mod wording;

use allod_interface::Interface;

/// The interface of imports.
pub static INTERFACE: Interface = Interface {
    screens: &screens::Imports,
    commands: &tree::COMMANDS,
    catalogues: &[catalogue!["imports", "other", "page"]],
    ..Interface::NONE
};
