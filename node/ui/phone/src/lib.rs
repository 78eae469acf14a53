//! The phone's app: the engine, the logic and the screens of a computer, as WebAssembly in a
//! browser.
//!
//! ```text
//! web/shell.js ─ request ─▶ page ─▶ control API ─▶ driver ─▶ IndexedDB, then the courier ─▶ relays
//! ```
//!
//! The shell in `web` is the one document. It calls [`start`] once, and [`request`] for each
//! screen. `browser` is what this crate asks of it, besides timers and HTTP. `home` is what is
//! stored, `driver` runs the engine, `node` serves the operations that a daemon serves on a
//! computer, and `host` serves the page.
//!
//! A panic ends the whole app, since WebAssembly can't unwind. The shell then offers to open it
//! again.

#![cfg(target_arch = "wasm32")]

#[macro_use]
extern crate allod_handlers;

mod browser;
mod driver;
mod home;
mod host;
mod modules;
mod node;
mod push;

use std::sync::OnceLock;

use allod_phone_environment::Web;
use allod_protocol::peer::quiet_start::StartCause;
use axum::{
    Router,
    body::{Body, to_bytes},
    extract::Request,
    http::header::CONTENT_TYPE,
};
use js_sys::{Array, Uint8Array};
use tower::ServiceExt;
use wasm_bindgen::prelude::{JsError, JsValue, wasm_bindgen};

use self::browser::Shell;

static SCREENS: OnceLock<Router> = OnceLock::new();

/// Starts the app over the stored rows. `lang` is the browser's language, which counts until the
/// person chooses one. `has_code` says that a link with a code has opened the app.
///
/// # Errors
/// The sentence that says why the stored home can't be opened. Nothing of it is changed.
#[wasm_bindgen]
pub async fn start(
    shell: Shell,
    web: Web,
    keys: Array,
    values: Array,
    lang: String,
    has_code: bool,
) -> Result<(), String> {
    browser::attach(shell);
    allod_phone_environment::attach(web);
    let started_by = if has_code {
        StartCause::Code
    } else {
        StartCause::Owner
    };
    let to_byte_vectors = |array: &Array| {
        array
            .iter()
            .map(|item| Uint8Array::new(&item).to_vec())
            .collect::<Vec<_>>()
    };
    let screens = host::serve(
        to_byte_vectors(&keys)
            .into_iter()
            .zip(to_byte_vectors(&values)),
        &lang,
        started_by,
    )
    .await?;
    SCREENS.get_or_init(|| screens);
    Ok(())
}

/// Answers a request for a screen. Returns its status, its headers as pairs, and its body.
///
/// # Errors
/// If the request is malformed, the app has not started, or its new home can't be stored.
#[wasm_bindgen]
pub async fn request(
    method: String,
    path: String,
    content_type: String,
    is_refresh: bool,
    body: Vec<u8>,
) -> Result<Array, JsError> {
    // Only a form changes anything, so the first one is what makes a look a home.
    if method != "GET" {
        let stored = browser::commit_deferred().await;
        stored.map_err(|_| JsError::new("the home was not stored"))?;
    }

    let request = Request::builder()
        .method(method.as_str())
        .uri(path)
        .header(CONTENT_TYPE, content_type);
    let request = if is_refresh {
        request.header("x-by-itself", "1")
    } else {
        request
    };

    let screens = SCREENS
        .get()
        .ok_or_else(|| JsError::new("the app has not started"))?;
    let request = request.body(Body::from(body))?;
    let (head, body) = screens.clone().oneshot(request).await?.into_parts();

    let headers = Array::new();
    for (name, value) in &head.headers {
        let name = JsValue::from(name.as_str());
        let value = JsValue::from(value.to_str().unwrap_or_default());
        headers.push(&Array::of2(&name, &value));
    }
    let status = JsValue::from(head.status.as_u16());
    let body = to_bytes(body, usize::MAX).await?;
    Ok(Array::of3(&status, &headers, &Uint8Array::from(&body[..])))
}

/// The shell calls this when the app is visible again or back online. A browser ends the
/// connections of a hidden app, so the node reconnects, and checks its backups at relays.
#[wasm_bindgen]
pub fn wake() {
    node::wake();
    push::renew();
    host::check_backup();
}
