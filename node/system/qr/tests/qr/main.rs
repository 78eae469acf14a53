//! Tests of reading QR codes.

mod pictures;
mod terminals;
