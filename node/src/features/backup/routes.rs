//! The route `/v1/backup`, which returns an encrypted snapshot that the 24 words open.
//!
//! The file is complete before its first byte is sent, so a slow client blocks nobody.

use allod_core::failure::NodeRefusal;
use axum::{
    body::Body,
    http::header::{CONTENT_LENGTH, CONTENT_TYPE},
    response::{IntoResponse, Response},
};
use futures::stream;
use tokio::{fs::File, io::AsyncReadExt};

use crate::{
    api::{Api, Routes, known_time, routes},
    features::backups::schedule,
};

/// How much of the file is read and sent at once.
const PIECE_BYTES: usize = 64 * 1024;
/// The header with the count of records.
pub const RECORDS: &str = "allod-records";
/// The header with the time of the snapshot.
pub const AT: &str = "allod-at";

pub fn routes() -> Routes {
    routes!("node", [backup])
}

/// A backup of this moment, which the recovery phrase opens. One is made or fetched at a time.
#[utoipa::path(get, path = "/v1/backup",
    responses((status = 200, body = Vec<u8>, content_type = "application/octet-stream", headers(
            ("allod-records" = u64, description = "How many records are in it"),
            ("allod-at" = String, description = "The moment that it shows, RFC 3339")))))]
async fn backup(api: Api) -> Result<Response, crate::api::ApiError> {
    let place = api.backups().try_acquire_owned().map_err(|_| NodeRefusal::BackupUnderWay {})?;
    let made = api.node().backup().await?;
    let headers = [
        (CONTENT_TYPE.as_str(), "application/octet-stream".to_owned()),
        (CONTENT_LENGTH.as_str(), made.size_bytes.to_string()),
        (RECORDS, made.about.records.to_string()),
        (AT, known_time(made.about.at)),
    ];
    // After an error the connection breaks off, so the caller sees that something is missing.
    let (at, state) = (made.about.at, (File::from_std(made.file), made.size_bytes, api, place));
    let pieces = stream::try_unfold(state, move |(mut file, left_bytes, api, place)| async move {
        let mut piece = Vec::with_capacity(PIECE_BYTES);
        let count = file.read_buf(&mut piece).await? as u64;
        if count > 0 && count == left_bytes {
            // The backup is good even if its time can't be noted.
            let _ = schedule::note(&api, at).await;
        }
        std::io::Result::Ok((count > 0).then_some((piece, (file, left_bytes.saturating_sub(count), api, place))))
    });
    Ok((headers, Body::from_stream(pieces)).into_response())
}
