//! The handlers that import a file and undo an import, for a person and a company alike.
//!
//! They are apart from `allod-handlers`, so that a node can be built without the file readers of
//! [`allod_formats::import`].

#[macro_use]
extern crate allod_handlers;

pub mod health;
pub mod mailed;
pub mod routes;
