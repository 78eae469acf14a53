//! QR codes, as `allod-qr` draws them. A picture is untrusted, so [`scan`] reads it in the sandbox.

#[cfg(not(target_arch = "wasm32"))]
mod confined;

pub use allod_qr::{Code, Margin, PICTURE_SIZE_MAX_BYTES, Paint, ReadError};
#[cfg(not(target_arch = "wasm32"))]
pub use confined::{PICTURE_JOB, scan};
