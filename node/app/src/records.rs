//! Records and their fields: writing, reading, searching and removing them.

pub mod computed;
pub mod give;
pub(crate) mod routes;
pub mod search;
mod search_lent;
pub mod sender;
