//! Serves the stylesheet, the script and the icon, which contain nothing personal.
//!
//! Only a computer has these routes. A phone's shell loads the same files from the app's host.

use axum::{
    http::{Uri, header::CONTENT_TYPE},
    response::{IntoResponse, Response},
    routing::get,
};

use super::Routes;

/// The routes of the three files.
pub fn routes() -> Routes {
    Routes::new()
        .route("/style.css", get(serve_asset))
        .route("/page.js", get(serve_asset))
        .route("/icon.svg", get(serve_asset))
}

/// Serves the file that the request's path names.
pub async fn serve_asset(uri: Uri) -> Response {
    let (content_type, text) = match uri.path() {
        "/style.css" => ("text/css; charset=utf-8", include_str!("style.css")),
        "/page.js" => ("text/javascript; charset=utf-8", include_str!("page.js")),
        _ => ("image/svg+xml", include_str!("icon.svg")),
    };
    ([(CONTENT_TYPE, content_type)], text).into_response()
}
