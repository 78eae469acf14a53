//! Offers stored files on the page, as downloads only.

use allod_api::{DownloadFile, Url};
use axum::{
    http::header::{CONTENT_DISPOSITION, CONTENT_LENGTH, CONTENT_TYPE},
    response::IntoResponse,
};

use crate::framework::{PageContext, PageResult, Routes};

pub fn routes() -> Routes {
    Routes::new().get("/files/{id}", download)
}

/// The address on the page that downloads this file.
#[must_use]
pub fn link(fingerprint: &str) -> String {
    Url::new("/files").segment(fingerprint).as_str().to_owned()
}

/// A stranger wrote the file, so the browser must never show it as one of our screens.
pub async fn download(context: PageContext, fingerprint: String) -> PageResult {
    let download = context
        .client
        .download(DownloadFile::new(fingerprint))
        .await;
    let download = download.map_err(|error| context.error_screen(&error))?;
    let headers = [CONTENT_TYPE, CONTENT_LENGTH, CONTENT_DISPOSITION].map(|name| {
        let value = download
            .header(name.as_str())
            .unwrap_or_default()
            .to_owned();
        (name, value)
    });
    Ok((headers, download.into_body()).into_response())
}
