//! QR codes, as `allod-qr` draws them. A picture is untrusted, so [`scan`] reads it in the sandbox.

mod confined;

pub use allod_qr::{Code, Margin, PICTURE_SIZE_MAX_BYTES, Paint, ReadError};
pub use confined::{PICTURE, scan};
