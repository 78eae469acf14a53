//! The routes `/v1/files`, which store a file of a company's answer and download any stored file.

use allod_api::{
    DownloadFile, FILE_NAME_HEADER, INVOICE_KIND, StoredFileJson, UploadFile, file_format::is_pdf,
    invoice::ORIGINAL_FIELDS, safe_name_for,
};
use allod_protocol::{
    model::value::{Scalar, Value},
    sharing::gift,
    step::command,
};
use allod_runtime::failure::NodeRefusal;
use axum::{
    body::Body,
    response::{IntoResponse, Response},
};
use data_encoding::BASE64;
use futures::{StreamExt, stream};
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};

use super::store;
use crate::server::{
    Api, Reply, Routes,
    input::{BufferedBody, parse_path},
};

/// The route that stores a file, which a phone lacks.
pub fn upload_routes() -> Routes {
    routes!("records", [keep_answer_file])
}

pub fn download_routes() -> Routes {
    routes!("records", [stored_file])
}

/// Handles `POST /v1/files`.
async fn keep_answer_file(
    api: Api,
    file: BufferedBody,
    request: UploadFile,
) -> Reply<StoredFileJson> {
    Ok(StoredFileJson {
        record: store::store_answer_file(&api, &request.name, file.as_ref()).await?,
    })
}

/// Handles `GET /v1/files/{id}`, which downloads a stored file a part at a time. The id is the
/// file's fingerprint, or the id of an invoice that a company sent as a gift.
async fn stored_file(api: Api, DownloadFile { id: fingerprint }: DownloadFile) -> Reply<Response> {
    if fingerprint.starts_with(gift::ID_PREFIX) {
        return download_invoice_original(&api, &fingerprint).await;
    }

    let file = store::find_file(&api, &fingerprint)
        .await?
        .ok_or(NodeRefusal::NoFile {})?;
    let headers = download_headers(&file.name, file.size_bytes);

    // After an error the connection breaks off, so the caller sees that something is missing.
    let parts = stream::iter(0..file.part_count()).then(move |number| {
        let api = api.clone();
        let fingerprint = file.fingerprint.clone();
        async move {
            let part = store::read_part(&api, &fingerprint, number).await;
            part.map(axum::body::Bytes::from_owner)
                .map_err(|failure| std::io::Error::other(failure.id))
        }
    });
    Ok((headers, Body::from_stream(parts)).into_response())
}

/// Answers with the original PDF or XML of an invoice that a company sent. Its bytes are not in the
/// file store, but split over the [`ORIGINAL_FIELDS`] of the invoice's record.
async fn download_invoice_original(api: &Api, id: &str) -> Reply<Response> {
    let record = format!("{INVOICE_KIND}/{id}");
    let fields = api
        .output(command::Get::new(vec![parse_path(&record)?], None))
        .await?;
    let value_of = |name| {
        fields
            .iter()
            .find(|field| field.path == format!("{record}/{name}"))
            .map(|field| &field.value)
    };

    let mut bytes = Vec::new();
    for field in ORIGINAL_FIELDS {
        let Some(Value::Scalar(Scalar::Bytes(part))) = value_of(field) else {
            break;
        };
        bytes.extend_from_slice(part);
    }
    if bytes.is_empty() {
        return Err(NodeRefusal::NoFile {}.into());
    }

    // The company chose the name, and must not choose an extension that makes it a program.
    let name = value_of("file_name")
        .ok_or(NodeRefusal::NoFile {})?
        .to_string();
    let stem = name.rsplit_once('.').map_or(&*name, |(stem, _)| stem);
    let extension = if is_pdf(&bytes) { "pdf" } else { "xml" };
    let name = safe_name_for(&format!("{stem}.{extension}"), &bytes);
    Ok((download_headers(&name, bytes.len() as u64), bytes).into_response())
}

/// The headers of a download. A stranger wrote the file, so no browser may show it.
fn download_headers(name: &str, size_bytes: u64) -> [(&'static str, String); 5] {
    [
        ("content-type", "application/octet-stream".to_owned()),
        ("content-length", size_bytes.to_string()),
        ("content-disposition", content_disposition(name)),
        ("x-content-type-options", "nosniff".to_owned()),
        (FILE_NAME_HEADER, BASE64.encode(name.as_bytes())),
    ]
}

/// The header that has a browser save the file under this name (RFC 6266).
fn content_disposition(name: &str) -> String {
    const ESCAPED: &AsciiSet = &NON_ALPHANUMERIC.remove(b'.').remove(b'_').remove(b'-');

    let is_plain = |letter: char| letter.is_ascii_alphanumeric() || "._-".contains(letter);
    let plain = name.replace(|letter| !is_plain(letter), "-");
    let escaped = utf8_percent_encode(name, ESCAPED);
    format!("attachment; filename=\"{plain}\"; filename*=UTF-8''{escaped}")
}
