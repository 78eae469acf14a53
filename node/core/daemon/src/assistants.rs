//! The person's own AI assistants, which ask for and receive grants as companies do.

pub mod preferences;
pub mod routes;
pub mod sockets;
pub mod summary;
mod tools;
