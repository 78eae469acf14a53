//! Importing files, undoing an import, and exporting. The file readers are in
//! [`allod_formats::import`].

pub mod health;
pub mod mailed;
pub mod routes;
