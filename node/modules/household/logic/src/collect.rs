//! Folders whose files the daemon imports as they appear.

mod bank_files;
mod folders;
mod given_up;
pub(crate) mod routes;
mod scan;
pub mod watcher;
