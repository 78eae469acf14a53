//! Draws QR codes for a terminal or a file, and reads them from pictures.
//!
//! [`Code`] draws and [`read()`] reads. Both handle any text, and leave it to the caller to parse
//! invitations. Uppercase letters, digits and `:`, as in `ALLOD:` and Base32, give the smallest
//! code.
//!
//! It is a crate of its own so that it is optimised in every build. Unoptimised, a phone's photo
//! takes minutes.

#[cfg(not(target_arch = "wasm32"))]
mod confined;
mod detect;
pub mod read;
mod render;

#[cfg(not(target_arch = "wasm32"))]
pub use confined::{PICTURE_JOB, scan};
pub use read::{PICTURE_PIXELS_MAX, PICTURE_SIZE_MAX_BYTES, ReadError, read, read_page};
pub use render::{Code, Margin, Paint, TooLong};
