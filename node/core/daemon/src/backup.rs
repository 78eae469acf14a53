//! The route `/v1/backup`, which returns an encrypted snapshot that the 24 words open.
//!
//! The file is complete before its first byte is sent, so a slow client blocks nobody.

use std::sync::Arc;

use allod_api::{
    BACKUP_RECORDS_HEADER, BACKUP_TIME_HEADER, ConfirmBackup, DoneJson, DownloadBackup,
};
use allod_handlers::server::{Api, Reply, Routes};
use allod_runtime::{failure::NodeRefusal, limits::BACKUPS_MAX};
use allod_text::time_text::format_sortable;
use axum::{
    body::Body,
    http::header::{CONTENT_LENGTH, CONTENT_TYPE},
    response::{IntoResponse, Response},
};
use futures::stream;
use tokio::{
    fs::File,
    io::AsyncReadExt,
    sync::{OwnedSemaphorePermit, Semaphore},
};

use crate::{HasNode, daily_backups::schedule};

/// How much of the file is read and sent at once.
const PIECE_BYTES: usize = 64 * 1024;

/// Limits how many backups are downloaded at once. One that goes to the folder needs no permit, so
/// that it never turns a caller away.
struct Permits(Arc<Semaphore>);

impl Default for Permits {
    fn default() -> Self {
        Self(Arc::new(Semaphore::new(BACKUPS_MAX)))
    }
}

/// Allows one more download, which counts as under way until the permit is dropped.
fn acquire_permit(api: &Api) -> Result<OwnedSemaphorePermit, NodeRefusal> {
    Arc::clone(&api.state::<Permits>().0)
        .try_acquire_owned()
        .map_err(|_| NodeRefusal::BackupUnderWay {})
}

/// The routes that download a backup.
pub fn routes() -> Routes {
    routes!("node", [backup, confirm_backup])
}

async fn confirm_backup(api: Api, request: ConfirmBackup) -> Reply<DoneJson> {
    schedule::record_download(&api, request.at.0.min(api.now())).await?;
    Ok(DoneJson::done())
}

/// Makes a backup and streams it to the caller. A company records the export in its audit log. The
/// time of the backup is saved as that of the last one when its final piece has been read, unless
/// the caller will confirm that it has stored the file.
async fn backup(api: Api, request: DownloadBackup) -> Reply<Response> {
    let permit = acquire_permit(&api)?;
    if api.is_company() {
        api.run(allod_protocol::back_office::audit::RecordExport)
            .await?;
    }

    let backup_file = api.node().backup().await?;
    let headers = [
        (CONTENT_TYPE.as_str(), "application/octet-stream".to_owned()),
        (CONTENT_LENGTH.as_str(), backup_file.size_bytes.to_string()),
        (
            BACKUP_RECORDS_HEADER,
            backup_file.metadata.records.to_string(),
        ),
        (
            BACKUP_TIME_HEADER,
            format_sortable(backup_file.metadata.created_at),
        ),
    ];

    // After an error the connection breaks off, so the caller sees that something is missing.
    let at = backup_file.metadata.created_at;
    let confirm_later = request.confirm_later;
    let download = (
        File::from_std(backup_file.file),
        backup_file.size_bytes,
        api,
        permit,
    );
    let pieces = stream::try_unfold(
        download,
        move |(mut file, remaining_bytes, api, permit)| async move {
            let mut piece = Vec::with_capacity(PIECE_BYTES);
            let read_bytes = file.read_buf(&mut piece).await? as u64;
            if read_bytes == 0 {
                return std::io::Result::Ok(None);
            }

            if read_bytes == remaining_bytes && !confirm_later {
                // The backup is good even if its time can't be recorded.
                let _ = schedule::record_download(&api, at).await;
            }
            let remaining_bytes = remaining_bytes.saturating_sub(read_bytes);
            Ok(Some((piece, (file, remaining_bytes, api, permit))))
        },
    );
    Ok((headers, Body::from_stream(pieces)).into_response())
}
