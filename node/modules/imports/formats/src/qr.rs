//! Reads a QR code from a picture. A picture is untrusted, so [`scan`] reads it in the sandbox.

#[cfg(not(target_arch = "wasm32"))]
mod confined;

#[cfg(not(target_arch = "wasm32"))]
pub use confined::{PICTURE_JOB, scan};
