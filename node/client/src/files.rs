//! Writes the export that holds everything: a ZIP file with the records as JSON, and then their
//! originals.
//!
//! It is written as it is read, so only a few pieces are in memory. The command line and the page
//! both use it.

use std::{
    collections::BTreeSet,
    io::{self, BufWriter, Write},
};

use allod_api::{DownloadFile, ExportRecords, FILE_NAME_HEADER, Request, may_name_file, safe_name};
use allod_formats::export::{Document, ExportFormat, ORIGINALS};
use allod_protocol::{
    model::{path::RecordPath, refusal::Code},
    record::files::ORIGINAL,
};
use data_encoding::BASE64;
use tokio::{runtime::Handle, sync::mpsc};
use zip::{ZipWriter, write::SimpleFileOptions};

use crate::{Client, ClientError, broken, read};

/// The member with the records. It sorts before the originals, so an unpacked archive is imported
/// in the same order.
const RECORDS: &str = "allod.json";
const PIECE_BYTES: usize = 64 * 1024;

/// What an archive holds.
#[derive(Default)]
pub struct Counts {
    pub records: u64,
    pub originals: u64,
}

/// A piece of an archive, or its end.
pub enum Piece {
    Bytes(Vec<u8>),
    End(Counts),
}

/// An archive that is being written. Dropping it stops the work.
pub struct Archive(mpsc::Receiver<Result<Piece, ClientError>>);

/// A page of an export, with its records as the node wrote them.
#[derive(serde::Deserialize)]
struct Records {
    exported: String,
    items: Vec<serde_json::Value>,
    next: Option<String>,
}

impl Archive {
    /// Begins the archive of all records, or of one kind. A refusal comes here, before any byte.
    pub async fn begin(client: &Client, kind: Option<&str>) -> Result<Self, ClientError> {
        let request = ExportRecords::new().kind(kind).limit(500);
        let first = fetch(client, &request).await?;
        let client = client.clone();
        let runtime = Handle::current();
        let (pieces, archive) = mpsc::channel(2);
        tokio::task::spawn_blocking(move || {
            let out = BufWriter::with_capacity(PIECE_BYTES, Pieces(pieces.clone()));
            let _ =
                pieces.blocking_send(write(&client, &runtime, request, first, out).map(Piece::End));
        });
        Ok(Self(archive))
    }

    /// The next piece. An archive is whole only if [`Piece::End`] came.
    pub async fn next(&mut self) -> Result<Piece, ClientError> {
        self.0
            .recv()
            .await
            .unwrap_or_else(|| Err(broken(io::Error::from(io::ErrorKind::UnexpectedEof))))
    }
}

/// The fingerprint of the file that an exported record names.
#[must_use]
pub fn original_of(record: &serde_json::Value) -> Option<&str> {
    let fingerprint = record["fields"][ORIGINAL]["value"].as_str()?;
    may_name_file(&record["record"].as_str()?.parse::<RecordPath>().ok()?.kind)
        .then_some(fingerprint)
}

async fn fetch(client: &Client, request: &ExportRecords) -> Result<Records, ClientError> {
    read(client.call(request.to_call().untyped()).await?)
}

fn write(
    client: &Client,
    runtime: &Handle,
    mut request: ExportRecords,
    mut page: Records,
    out: impl Write,
) -> Result<Counts, ClientError> {
    // A stream can be read back only if it is compressed. The lowest level is enough, since most
    // originals are already.
    let options = SimpleFileOptions::default()
        .compression_level(Some(1))
        .unix_permissions(0o600);
    let options = options.last_modified_time(zip_time(&page.exported).unwrap_or_default());
    let mut zip = ZipWriter::new_stream(out);
    let mut fingerprints = BTreeSet::new();
    zip.start_file(RECORDS, options.large_file(true))
        .map_err(broken)?;
    let json = BufWriter::with_capacity(PIECE_BYTES, &mut zip);
    let mut document = Document::begin(json, ExportFormat::Json, &page.exported).map_err(broken)?;

    loop {
        for record in &page.items {
            document.add(record).map_err(broken)?;
            fingerprints.extend(original_of(record).map(str::to_owned));
        }
        let Some(next) = &page.next else { break };
        request = request.after(next);
        page = runtime.block_on(fetch(client, &request))?;
    }

    let mut counts = Counts {
        records: document.end().map_err(broken)?.1,
        originals: 0,
    };
    let mut taken = BTreeSet::new();
    for fingerprint in fingerprints {
        let mut download = match runtime.block_on(client.download(DownloadFile::new(fingerprint))) {
            // Its record came from an export without originals.
            Err(ClientError::Answered(error)) if error.code == Code::NotFound => continue,
            download => download?,
        };
        let name = BASE64
            .decode(
                download
                    .header(FILE_NAME_HEADER)
                    .unwrap_or_default()
                    .as_bytes(),
            )
            .map_err(broken)?;
        let name = free_name(&safe_name(&String::from_utf8_lossy(&name)), &mut taken);
        zip.start_file(format!("{ORIGINALS}/{name}"), options)
            .map_err(broken)?;
        while let Some(piece) = runtime.block_on(download.next())? {
            zip.write_all(&piece).map_err(broken)?;
        }
        counts.originals += 1;
    }

    zip.finish().map_err(broken)?.flush().map_err(broken)?;
    Ok(counts)
}

/// A time in RFC 3339 as a ZIP file has it, which is without a zone.
fn zip_time(text: &str) -> Option<zip::DateTime> {
    let two = |at: usize| text.get(at..at + 2)?.parse::<u8>().ok();
    zip::DateTime::from_date_and_time(
        text.get(..4)?.parse().ok()?,
        two(5)?,
        two(8)?,
        two(11)?,
        two(14)?,
        0,
    )
    .ok()
}

/// Numbers a name that is taken. Some disks do not tell capitals from small letters.
fn free_name(name: &str, taken: &mut BTreeSet<String>) -> String {
    let (stem, ending) = name.rsplit_once('.').unwrap_or((name, ""));
    let mut names = std::iter::once(name.to_owned())
        .chain((2_u64..).map(|number| format!("{stem} ({number}).{ending}")));
    names
        .find(|name| taken.insert(name.to_lowercase()))
        .unwrap_or_default()
}

struct Pieces(mpsc::Sender<Result<Piece, ClientError>>);

impl Write for Pieces {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.0
            .blocking_send(Ok(Piece::Bytes(bytes.to_vec())))
            .map_err(|_| io::ErrorKind::BrokenPipe)?;
        Ok(bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}
