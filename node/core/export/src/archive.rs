//! Writes a full export: a ZIP archive with the records as JSON, followed by their original files.
//!
//! The archive is streamed, so only a few chunks are in memory. The command line and the page both
//! use it.

use std::{
    collections::BTreeSet,
    io::{self, BufWriter, Write},
};

use allod_api::{
    DownloadFile, ExportRecords, FILE_NAME_HEADER, Request, export_layout::ORIGINALS_FOLDER,
    may_name_file, safe_name,
};
use allod_client::{Client, ClientError, Download, parse_answer};
use allod_protocol::{
    model::{path::RecordPath, refusal::Code},
    record::files::ORIGINAL,
};
use data_encoding::BASE64;
use tokio::{runtime::Handle, sync::mpsc};
use zip::{ZipWriter, write::SimpleFileOptions};

use crate::records::{ExportFormat, ExportWriter};

/// The member with the records. It sorts before the originals, so an unpacked archive is imported
/// in the same order.
const RECORDS_MEMBER: &str = "allod.json";
const CHUNK_BYTES: usize = 64 * 1024;
/// The number of records that one request fetches.
const RECORDS_PER_PAGE: usize = 500;

/// What an archive holds.
#[derive(Default)]
pub struct ArchiveCounts {
    /// The number of records.
    pub records: u64,
    /// The number of original files.
    pub originals: u64,
}

/// A chunk of an archive, or its end.
pub enum ArchiveChunk {
    /// The next bytes of the archive.
    Bytes(Vec<u8>),
    /// The archive is complete.
    End(ArchiveCounts),
}

/// An archive that is being written. Dropping it stops the work.
pub struct Archive(mpsc::Receiver<Result<ArchiveChunk, ClientError>>);

/// A page of an export, with its records as the node wrote them.
#[derive(serde::Deserialize)]
struct ExportPage {
    exported: String,
    items: Vec<serde_json::Value>,
    next: Option<String>,
}

impl Archive {
    /// Starts to write the archive of all records, or of one kind.
    ///
    /// # Errors
    /// The node refuses the export. That is reported here, before any byte is written.
    pub async fn begin(client: &Client, kind: Option<&str>) -> Result<Self, ClientError> {
        let request = ExportRecords::new().kind(kind).limit(RECORDS_PER_PAGE);
        let first_page = fetch_page(client, &request).await?;

        let client = client.clone();
        let runtime = Handle::current();
        let (sender, receiver) = mpsc::channel(2);
        tokio::task::spawn_blocking(move || {
            let out = BufWriter::with_capacity(CHUNK_BYTES, ChunkWriter(sender.clone()));
            let outcome = write_archive(&client, &runtime, request, first_page, out);
            let _ = sender.blocking_send(outcome.map(ArchiveChunk::End));
        });
        Ok(Self(receiver))
    }

    /// Returns the next chunk. The archive is complete only after [`ArchiveChunk::End`].
    ///
    /// # Errors
    /// A request to the node fails, or the writer stops before the end.
    pub async fn next(&mut self) -> Result<ArchiveChunk, ClientError> {
        self.0
            .recv()
            .await
            .unwrap_or_else(|| Err(broken(io::Error::from(io::ErrorKind::UnexpectedEof))))
    }
}

/// The fingerprint of the file that an exported record names.
#[must_use]
pub fn original_fingerprint(record: &serde_json::Value) -> Option<&str> {
    let fingerprint = record["fields"][ORIGINAL]["value"].as_str()?;
    let path: RecordPath = record["record"].as_str()?.parse().ok()?;
    may_name_file(&path.kind).then_some(fingerprint)
}

async fn fetch_page(client: &Client, request: &ExportRecords) -> Result<ExportPage, ClientError> {
    parse_answer(client.call(request.to_call().untyped()).await?)
}

/// Writes the whole archive, starting with the records of `page`. It blocks on each request.
fn write_archive(
    client: &Client,
    runtime: &Handle,
    mut request: ExportRecords,
    mut page: ExportPage,
    out: impl Write,
) -> Result<ArchiveCounts, ClientError> {
    // A stream can be read back only if it is compressed. The lowest level is enough, since most
    // originals are already.
    let options = SimpleFileOptions::default()
        .compression_level(Some(1))
        .unix_permissions(0o600);
    let options = options.last_modified_time(zip_time(&page.exported).unwrap_or_default());
    let mut zip = ZipWriter::new_stream(out);

    zip.start_file(RECORDS_MEMBER, options.large_file(true))
        .map_err(broken)?;
    let json = BufWriter::with_capacity(CHUNK_BYTES, &mut zip);
    let mut document =
        ExportWriter::begin(json, ExportFormat::Json, &page.exported).map_err(broken)?;
    let mut fingerprints = BTreeSet::new();
    loop {
        for record in &page.items {
            document.add(record).map_err(broken)?;
            fingerprints.extend(original_fingerprint(record).map(str::to_owned));
        }
        let Some(next) = &page.next else { break };
        request = request.after(next);
        page = runtime.block_on(fetch_page(client, &request))?;
    }

    let mut counts = ArchiveCounts {
        records: document.finish().map_err(broken)?.1,
        originals: 0,
    };
    let mut taken_names = BTreeSet::new();
    for fingerprint in fingerprints {
        let download = runtime.block_on(client.download(DownloadFile::new(fingerprint)));
        let mut download = match download {
            // Its record came from an export without originals.
            Err(ClientError::Rejected(error)) if error.code == Code::NotFound => continue,
            download => download?,
        };

        let name = claim_unique_name(&downloaded_name(&download)?, &mut taken_names);
        zip.start_file(format!("{ORIGINALS_FOLDER}/{name}"), options)
            .map_err(broken)?;
        while let Some(chunk) = runtime.block_on(download.next())? {
            zip.write_all(&chunk).map_err(broken)?;
        }
        counts.originals += 1;
    }

    zip.finish().map_err(broken)?.flush().map_err(broken)?;
    Ok(counts)
}

/// The name that the node gives a file, made safe for a disk.
fn downloaded_name(download: &Download) -> Result<String, ClientError> {
    let encoded = download.header(FILE_NAME_HEADER).unwrap_or_default();
    let name = BASE64.decode(encoded.as_bytes()).map_err(broken)?;
    Ok(safe_name(&String::from_utf8_lossy(&name)))
}

/// Converts a time in RFC 3339 to that of a ZIP file, which has no zone.
fn zip_time(text: &str) -> Option<zip::DateTime> {
    let two_digits_at = |offset: usize| text.get(offset..offset + 2)?.parse::<u8>().ok();
    let year = text.get(..4)?.parse().ok()?;
    let month = two_digits_at(5)?;
    let day = two_digits_at(8)?;
    let hour = two_digits_at(11)?;
    let minute = two_digits_at(14)?;
    zip::DateTime::from_date_and_time(year, month, day, hour, minute, 0).ok()
}

/// Adds `name` to `taken`, with a number if it is there already. Some file systems ignore case, so
/// this does too.
fn claim_unique_name(name: &str, taken: &mut BTreeSet<String>) -> String {
    let (stem, extension) = name.rsplit_once('.').unwrap_or((name, ""));
    let mut candidate = name.to_owned();
    let mut number = 1_u64;
    while !taken.insert(candidate.to_lowercase()) {
        number += 1;
        candidate = format!("{stem} ({number}).{extension}");
    }
    candidate
}

/// Sends what is written to the [`Archive`], and blocks while its reader lags behind.
struct ChunkWriter(mpsc::Sender<Result<ArchiveChunk, ClientError>>);

impl Write for ChunkWriter {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.0
            .blocking_send(Ok(ArchiveChunk::Bytes(bytes.to_vec())))
            .map_err(|_| io::ErrorKind::BrokenPipe)?;
        Ok(bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

fn broken(why: impl ToString) -> ClientError {
    ClientError::Broken(why.to_string())
}
