//! The `allod` program, which joins the logic, the page and the command line.
//!
//! [`program`] parses the command line and runs a command. [`run`] starts a node through the
//! crate [`allod`], and [`control`] has the routes that the program adds to it. [`ALL_MODULES`] is
//! the one list of its modules.

#[macro_use]
extern crate allod_cli;
#[macro_use]
extern crate allod_handlers;
#[macro_use]
extern crate allod_messages;

mod all_modules;
pub mod control;
mod demo;
mod demo_host;
#[cfg(test)]
mod fixtures;
pub mod modules;
mod process;
pub mod program;
mod rescue;
pub mod restart;
pub mod run;

pub use self::{all_modules::ALL_MODULES, modules::Modules};
