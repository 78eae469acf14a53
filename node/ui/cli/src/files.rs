//! Reads the files that a command names, and saves those that it downloads.

use std::{
    fs::File,
    io::{Read, Write},
    path::Path,
};

use allod_api::DownloadFile;
use allod_client::Download;

use crate::terminal::{CliResult, ExplainError, Session, error::AtPath, new_file::NewFile};

/// Writes a stored file to a new one on the disk, and returns its size.
pub async fn download_stored_file(
    session: &Session,
    fingerprint: &str,
    destination: &Path,
) -> CliResult<u64> {
    let file = NewFile::create_untrusted(destination)?;
    let download = session
        .client
        .download(DownloadFile::new(fingerprint))
        .await
        .explain_error(session)?;
    write_download(session, download, file, destination).await
}

/// Writes a download to the file that was begun for `destination`, and returns its size.
pub async fn write_download(
    session: &Session,
    mut download: Download,
    mut file: NewFile,
    destination: &Path,
) -> CliResult<u64> {
    let mut size_bytes = 0;
    while let Some(chunk) = download.next().await.explain_error(session)? {
        file.write_all(&chunk).at_path(destination)?;
        size_bytes += chunk.len() as u64;
    }
    file.finish().map(|()| size_bytes)
}

/// Makes a path absolute, since the node has another working directory.
pub fn absolute_path(path: &Path) -> CliResult<String> {
    Ok(std::path::absolute(path)
        .at_path(path)?
        .display()
        .to_string())
}

/// Like [`read_at_most`], for a text.
pub fn read_text_at_most(path: &Path, max_bytes: u64) -> CliResult<String> {
    File::open(path)
        .and_then(|file| std::io::read_to_string(file.take(max_bytes)))
        .at_path(path)
}

/// Reads a file, or its beginning if it is larger.
pub fn read_at_most(path: &Path, max_bytes: u64) -> CliResult<Vec<u8>> {
    let mut bytes = Vec::new();
    File::open(path)
        .and_then(|file| file.take(max_bytes).read_to_end(&mut bytes))
        .at_path(path)?;
    Ok(bytes)
}
