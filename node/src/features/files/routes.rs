//! The routes `/v1/files`, which store a file of a company's answer and hand any stored file back.

use axum::{
    Json,
    body::Body,
    http::header::{CONTENT_DISPOSITION, CONTENT_LENGTH, CONTENT_TYPE, X_CONTENT_TYPE_OPTIONS},
    response::{IntoResponse, Response},
};
use data_encoding::BASE64;
use futures::{StreamExt, stream};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::store;
use crate::api::{Api, ApiError, Parameters, PathPart, Reply, Routes, input::Whole, routes};

/// The header with the file's name, in Base64.
pub(super) const NAME: &str = "allod-name";

pub fn routes() -> Routes {
    routes!("records", [keep_answer_file, stored_file])
}

/// A file of an answer that was stored.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct StoredFileJson {
    /// The record that names it. The file is removed with this record.
    pub record: String,
}

/// Stores a file of a company's answer, of 32 MiB at most. The body is the file as it is.
#[utoipa::path(post, path = "/v1/files", request_body(content = Vec<u8>, content_type = "application/octet-stream"),
    responses((status = 200, body = StoredFileJson)), params(("name" = String, Query)))]
async fn keep_answer_file(api: Api, parameters: Parameters, file: Whole) -> Reply<StoredFileJson> {
    Ok(Json(StoredFileJson { record: store::put_answer(&api, &parameters.required("name")?, file.as_ref()).await? }))
}

/// The file that a record names in its field `original`.
#[utoipa::path(get, path = "/v1/files/{id}",
    responses((status = 200, body = Vec<u8>, content_type = "application/octet-stream", headers(
            ("allod-name" = String, description = "A name that is safe on a disk, in Base64")))))]
async fn stored_file(api: Api, PathPart(fingerprint): PathPart) -> Result<Response, ApiError> {
    let file = store::find(&api, &fingerprint).await?;
    // A stranger wrote it, so no browser may show it.
    let headers = [
        (CONTENT_TYPE.as_str(), "application/octet-stream".to_owned()),
        (CONTENT_LENGTH.as_str(), file.size_bytes.to_string()),
        (CONTENT_DISPOSITION.as_str(), disposition(&file.name)),
        (X_CONTENT_TYPE_OPTIONS.as_str(), "nosniff".to_owned()),
        (NAME, BASE64.encode(file.name.as_bytes())),
    ];
    // After an error the connection breaks off, so the caller sees that something is missing.
    let parts = stream::iter(0..file.parts()).then(move |number| {
        let (api, fingerprint) = (api.clone(), file.fingerprint.clone());
        async move {
            let part = store::part(&api, &fingerprint, number).await;
            part.map(axum::body::Bytes::from_owner).map_err(|failure| std::io::Error::other(failure.id))
        }
    });
    Ok((headers, Body::from_stream(parts)).into_response())
}

/// The header that has a browser save the file under this name (RFC 6266).
fn disposition(name: &str) -> String {
    let is_plain = |letter: char| letter.is_ascii_alphanumeric() || "._-".contains(letter);
    let escape = |byte: u8| if is_plain(byte.into()) { char::from(byte).to_string() } else { format!("%{byte:02X}") };
    let (plain, escaped) = (name.replace(|letter| !is_plain(letter), "-"), String::from_iter(name.bytes().map(escape)));
    format!("attachment; filename=\"{plain}\"; filename*=UTF-8''{escaped}")
}
