//! Tests of reading QR codes, which are many times faster with `--release`.

mod pictures;
mod terminals;
