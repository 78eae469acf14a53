//! Takes a user's files to a node, and makes files of what a node holds.
//!
//! The page and the command line both do this around their requests, on a computer.
//!
//! - [`imports`] finds and opens the files to import, and [`export`] writes a full export.
//! - [`letter_file`] writes a letter as a PDF or a mail, and [`letters`] files a company's answer.
//! - [`wordpress_plugin`] packs the files of a web shop's checkout.

pub mod export;
pub mod imports;
pub mod letter_file;
pub mod letters;
mod photo_location;
pub mod wordpress_plugin;
