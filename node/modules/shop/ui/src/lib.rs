//! The shop's screens, commands and sentences. [`INTERFACE`] adds them to a program.

#[macro_use]
extern crate allod_cli;
#[macro_use]
extern crate allod_messages;

pub mod audit;
pub mod commands;
mod screens;
pub mod staff_page;
pub mod wordpress_plugin;

use allod_interface::Interface;

/// The shop's interface.
pub static INTERFACE: Interface = Interface {
    screens: &screens::Shop,
    commands: &commands::COMMANDS,
    catalogues: &[catalogue![
        "checkout",
        "codes",
        "counter",
        "customer",
        "customers",
        "domain",
        "gateway",
        "mirror",
        "other",
        "parcels",
        "recipients",
        "review",
        "sign_test",
        "staff"
    ]],
    ..Interface::NONE
};
