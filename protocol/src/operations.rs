//! Operations that span several layers: imports, restores, answers to rights requests, and read-only views.

pub mod fulfil;
pub mod import;
pub mod migrate_ids;
pub mod restore;
pub mod view;
