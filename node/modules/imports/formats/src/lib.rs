//! Readers and writers for the file formats that Allod exchanges with other programs.
//!
//! - [`import`] turns bank statements, contacts, calendars, meter readings and other files into
//!   records. [`import::read`] does so in this process, and [`import::confined::read`] in a
//!   sandbox.
//! - [`export`] writes records as JSON, vCard, CSV or iCalendar.
//! - [`mime`] takes the text and the files out of a mail, and `reply` reads the answer to a letter.
//! - [`qr`] reads a QR code from a picture.
//!
//! The parts that need the sandbox or a disk are left out of WebAssembly.
//!
//! # Example
//!
//! ```
//! use allod_api::file_format::Format;
//! use allod_formats::import::{self, Hints};
//!
//! let card = b"BEGIN:VCARD\r\nVERSION:3.0\r\nFN:Ida Moreau\r\n\
//!     EMAIL:ida@example.org\r\nEND:VCARD\r\n";
//! let imported = import::read(card, Hints::new("ida.vcf", None, None)).unwrap();
//!
//! assert_eq!(imported.format, Format::VCard);
//! assert_eq!(imported.records[0].record.to_string(), "contact/ida-moreau");
//! ```

pub mod export;
pub mod import;
pub mod mime;
pub mod qr;
#[cfg(not(target_arch = "wasm32"))]
pub mod reply;
mod text;

// The manifest names this crate only to turn on a feature.
#[cfg(target_arch = "wasm32")]
use getrandom as _;
