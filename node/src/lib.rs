//! The `allod` program, which joins the logic, the page and the command line.
//!
//! [`program`] parses the command line and runs a command. [`run`] starts a node, and [`control`]
//! assembles its API.

#[macro_use]
extern crate allod_app;
#[macro_use]
extern crate allod_messages;

pub mod control;
mod demo;
mod fence;
#[cfg(test)]
mod fixtures;
mod lifecycle;
mod limits;
pub mod program;
mod relocation;
pub mod run;
