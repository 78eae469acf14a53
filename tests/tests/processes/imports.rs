//! The end-to-end tests of imports.

pub mod ambiguous_tables;
pub mod bank_formats;
pub mod health;
pub mod omissions;
pub mod originals;
pub mod reader_process;
