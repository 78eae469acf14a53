//! Fetches a stored file from the node for a command.

use std::{io::Write, path::Path};

use allod_api::DownloadFile;

use crate::terminal::{CliError, Done, Session, new_file::NewFile};

/// Writes a stored file to a new one on the disk, and returns its size.
pub async fn save(session: &Session, fingerprint: &str, to: &Path) -> Done<u64> {
    let (mut file, mut size_bytes) = (NewFile::begin_foreign(to)?, 0);
    let download = session.client.download(DownloadFile::new(fingerprint)).await;
    let mut download = download.map_err(|error| session.explain(error))?;
    while let Some(piece) = download.next().await.map_err(|error| session.explain(error))? {
        file.write_all(&piece).map_err(|error| CliError::file(to, &error))?;
        size_bytes += piece.len() as u64;
    }
    file.finish().map(|()| size_bytes)
}
