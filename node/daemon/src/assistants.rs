//! The person's own assistants, which borrow as companies do.

pub mod preferences;
pub(crate) mod routes;
pub mod sockets;
pub mod summary;
mod tools;
