//! Finds and opens the files that are sent to a node for import.

pub mod files;
pub mod mail;
