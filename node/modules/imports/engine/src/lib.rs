//! The part of imports that runs inside the engine's steps: it matches items to records, writes
//! them, and undoes that. Like the engine, it has no clock, disk or network.
//!
//! [`commands`] has the two commands, which take a [`page`] each, and [`import`] does their work.

pub mod commands;
pub mod import;
pub mod page;
