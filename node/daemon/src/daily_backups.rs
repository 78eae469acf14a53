//! Daily backups to a folder that the person chose.

mod folder;
pub mod routes;
pub mod schedule;
