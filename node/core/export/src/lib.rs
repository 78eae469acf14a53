//! Writes a person's data as files for other programs.
//!
//! - [`records`] writes records as JSON, vCard, CSV or iCalendar.
//! - `archive` adds their original files, in a ZIP archive.
//! - `letter_file` writes a letter as a PDF or as a mail.
//!
//! A phone has only the first.

#[cfg(not(target_arch = "wasm32"))]
pub mod archive;
#[cfg(not(target_arch = "wasm32"))]
pub mod letter_file;
#[cfg(not(target_arch = "wasm32"))]
mod photo_location;
pub mod records;

// The manifest names this crate only to turn on a feature.
#[cfg(target_arch = "wasm32")]
use getrandom as _;
