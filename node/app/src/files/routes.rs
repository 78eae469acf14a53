//! The routes `/v1/files`, which store a file of a company's answer and hand any stored file back.

use allod_api::{DownloadFile, FILE_NAME_HEADER, StoredFileJson, UploadFile};
use allod_core::failure::NodeRefusal;
use axum::{
    body::Body,
    http::header::{CONTENT_DISPOSITION, CONTENT_LENGTH, CONTENT_TYPE, X_CONTENT_TYPE_OPTIONS},
    response::{IntoResponse, Response},
};
use data_encoding::BASE64;
use futures::{StreamExt, stream};

use super::store;
use crate::server::{Api, Reply, Routes, input::Whole};

pub fn routes() -> Routes {
    routes!("records", [keep_answer_file, stored_file])
}

async fn keep_answer_file(api: Api, file: Whole, request: UploadFile) -> Reply<StoredFileJson> {
    Ok(StoredFileJson { record: store::put_answer(&api, &request.name, file.as_ref()).await? })
}

async fn stored_file(api: Api, DownloadFile { id: fingerprint }: DownloadFile) -> Reply<Response> {
    let file = store::find(&api, &fingerprint).await?.ok_or(NodeRefusal::NoFile {})?;
    // A stranger wrote it, so no browser may show it.
    let headers = [
        (CONTENT_TYPE.as_str(), "application/octet-stream".to_owned()),
        (CONTENT_LENGTH.as_str(), file.size_bytes.to_string()),
        (CONTENT_DISPOSITION.as_str(), disposition(&file.name)),
        (X_CONTENT_TYPE_OPTIONS.as_str(), "nosniff".to_owned()),
        (FILE_NAME_HEADER, BASE64.encode(file.name.as_bytes())),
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
