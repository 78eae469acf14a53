//! Readers for the file formats that Allod takes from other programs.
//!
//! - [`import`] turns bank statements, contacts, calendars, meter readings and other files into
//!   records. [`import::read`] does so in this process, and [`import::confined::read`] in a
//!   sandbox.
//! - [`files`] finds the files in a folder or an archive.
//! - [`mime`] takes the text and the files out of a mail, and `reply` reads the answer to a letter.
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

pub mod files;
pub mod import;
pub mod mime;
pub mod reply;
mod text;
