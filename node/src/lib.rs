//! The `allod` program, which joins the logic, the page and the command line.
//!
//! [`program`] parses the command line and runs a command. [`run`] starts a node through the
//! crate [`allod`], and [`control`] has the routes that the program adds to it.

#[macro_use]
extern crate allod_handlers;
#[macro_use]
extern crate allod_messages;

pub mod control;
mod demo;
mod demo_web;
mod extension;
mod fence;
#[cfg(test)]
mod fixtures;
pub mod program;
mod rescue;
pub mod restart;
pub mod run;
