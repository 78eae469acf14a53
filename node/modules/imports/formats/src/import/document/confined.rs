//! Reads a document in the sandbox.
//!
//! The child sends a [`DocumentContent`] as JSON each time that it knows more, and the node uses
//! the last one. So a page that kills the parser does not lose what was read before it. The node
//! computes the fingerprint itself.

use std::io::{self, Cursor, Read, Seek};

use allod_api::file_format::Format;
use allod_platform::sandbox::{Job, Parent, Stopped, Stream};

use super::{DocumentContent, DocumentFile, parse, to_import_result};
use crate::import::{
    EncodedImport, Hints, ImportError,
    limits::{DOCUMENT_LIMITS, DOCUMENT_MAX_BYTES, DOCUMENT_TEXT_MAX_BYTES},
};

/// The sandbox job that reads one document.
pub static DOCUMENT_JOB: Job = Job::new("document", DOCUMENT_LIMITS, run_in_child);

/// A reading as JSON, in which each byte of the text may be escaped.
const READING_MAX_BYTES: usize = 3 * DOCUMENT_TEXT_MAX_BYTES;

/// Reads a file in a child of its own, whatever its name says. This blocks.
///
/// Returns `None` for a file that is neither a PDF nor an invoice in XML, or that exceeds
/// [`DOCUMENT_MAX_BYTES`].
///
/// # Errors
/// Only [`Stopped::NotStarted`], which is no fault of the file.
pub fn read(bytes: &[u8], name: &str) -> Result<Option<DocumentFile>, Stopped> {
    if bytes.len() > DOCUMENT_MAX_BYTES {
        return Ok(None);
    }

    let stream = DOCUMENT_JOB.run(&(), Cursor::new(bytes), Some(bytes.len() as u64));
    let last = match stream.and_then(receive) {
        Err(Stopped::NotStarted) => return Err(Stopped::NotStarted),
        last => last.unwrap_or_default(),
    };
    Ok(DocumentFile::from_file(bytes, name, last))
}

/// Returns the last content that a child sent about a document before it ended or was stopped,
/// without its invalid values. Returns `None` if the child sent none.
///
/// # Errors
/// Only [`Stopped::NotStarted`]. After any other stop, the last content is returned.
pub fn receive(
    mut stream: Stream<impl Read + Seek>,
) -> Result<Option<(Format, DocumentContent)>, Stopped> {
    let mut last = None;
    loop {
        match stream.next_json::<(Format, DocumentContent)>(READING_MAX_BYTES) {
            Ok(Some((format, reading))) => last = Some((format, reading.sanitised())),
            Err(Stopped::NotStarted) => return Err(Stopped::NotStarted),
            Ok(None) | Err(_) => return Ok(last),
        }
    }
}

/// Imports a document through a child of its own.
pub(in crate::import) fn import_confined(
    bytes: &[u8],
    hints: &Hints<'_>,
) -> Result<EncodedImport, ImportError> {
    let document = read(bytes, hints.name).map_err(|why| ImportError::Stopped {
        file: hints.name.to_owned(),
        why,
    })?;
    to_import_result(bytes, document)
}

/// The main function of the sandboxed child. It parses the file, and sends the content each time
/// that it knows more.
fn run_in_child(parent: &Parent) -> io::Result<()> {
    let mut sent = Ok(());
    // The bytes of a frame wait in a buffer, where they would be lost with the child.
    parse(&parent.read_whole_file()?, &mut |format, reading| {
        sent = parent
            .send_json(&(format, reading))
            .and_then(|()| parent.flush());
    });
    sent
}
