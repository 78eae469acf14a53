//! The original files of documents and of companies' answers.

mod name;

use allod_protocol::model::path::Kind;

pub use self::name::{safe_name, safe_name_for};
use crate::{DOCUMENT_KIND, Raw, WAITING_DOCUMENT_KIND};

/// The largest file, which is more than mail providers carry.
pub const STORED_FILE_MAX_BYTES: usize = 32 * 1024 * 1024;
/// The kind of the records that name the files of companies' answers.
pub const ANSWER_FILE_KIND: &str = "answer_file";
/// The kinds whose records name files. A waiting document becomes a document, so in this order it
/// is seen as either.
pub const FILE_NAMING_KINDS: [&str; 3] = [WAITING_DOCUMENT_KIND, DOCUMENT_KIND, ANSWER_FILE_KIND];
/// The header of a downloaded file with its name, in Base64.
pub const FILE_NAME_HEADER: &str = "allod-name";

operations! {
    /// Stores a file of a company's answer, of 32 MiB at most. The body is the file as it is.
    POST "/v1/files" UploadFile(name: String) -> StoredFileJson, is_upload = true;

    /// The file that a record names in its field `original`.
    GET "/v1/files/{id}" DownloadFile[id] -> Raw,
        media_type = "application/octet-stream",
        answer_headers = &[
            (FILE_NAME_HEADER, "string", "A name that is safe on a disk, in Base64"),
        ];
}

json_structs! {
    /// A file of an answer that was stored.
    pub struct StoredFileJson {
        /// The record that names it. The file is removed with this record.
        record: String,
    }
}

/// Whether records of this kind can name a file.
#[must_use]
pub fn may_name_file(kind: &Kind) -> bool {
    FILE_NAMING_KINDS.contains(&kind.as_str())
}
