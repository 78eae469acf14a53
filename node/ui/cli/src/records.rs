//! Records and their fields: writing, reading, searching and removing them.

pub mod get;
pub mod me;
pub mod remove;
pub mod search;
pub mod set;
