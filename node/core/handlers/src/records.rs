//! Records and their fields: writing, reading and removing them.

pub mod labels;
pub mod routes;
pub mod sender;
