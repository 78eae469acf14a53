//! The part of Settings for the export with the original files.

use std::io;

use allod_api::ZIP_FORMAT;
use allod_export::archive::{Archive, ArchiveChunk};
use axum::body::Body;
use futures::stream;

use crate::{
    framework::{PageContext, PageResult},
    screens::settings::attached,
};

/// Sends everything as an archive, with the original files.
pub async fn with_originals(context: &PageContext) -> PageResult {
    let archive = Archive::begin(&context.client, None)
        .await
        .map_err(|error| context.error_screen(&error))?;
    let pieces = stream::try_unfold(archive, |mut archive| async move {
        match archive.next().await {
            Ok(ArchiveChunk::Bytes(bytes)) => Ok(Some((bytes, archive))),
            Ok(ArchiveChunk::End(_)) => Ok(None),
            Err(_) => Err(io::Error::from(io::ErrorKind::UnexpectedEof)),
        }
    });
    Ok(attached(
        ZIP_FORMAT,
        "application/zip",
        Body::from_stream(pieces),
    ))
}
