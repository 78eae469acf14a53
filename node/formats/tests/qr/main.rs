//! Reading QR codes. These tests are many times faster with `--release`.

mod pictures;
mod terminals;
