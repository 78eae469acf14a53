//! Folders whose files the daemon imports as they appear.

mod disk;
mod folders;
mod given_up;
pub(crate) mod routes;
pub mod watcher;
