//! The QR reader of the phone's app. A stranger may have made the picture, so this is a program of
//! its own, which runs in a worker and has no keys.

#![cfg(target_arch = "wasm32")]

use wasm_bindgen::prelude::wasm_bindgen;

/// The text of the code in a PNG or JPEG file, if it has one.
#[wasm_bindgen]
#[must_use]
pub fn read(picture: &[u8]) -> Option<String> {
    allod_qr::read(picture)
        .ok()
        .map(|text| text.as_str().to_owned())
}
