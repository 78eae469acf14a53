//! Records and their fields: writing, reading and removing them.

pub mod routes;
pub mod sender;
