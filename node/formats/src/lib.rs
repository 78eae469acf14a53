//! Reads and writes files.

pub mod export;
pub mod import;
pub mod json;
pub mod lang;
pub mod payee;
pub mod qr;
pub mod text;
pub mod time_text;
