//! Scans a collected folder, and finds which of its files are complete. Nothing here writes.

use std::{
    fs::{self, File},
    path::Path,
};

use allod_formats::files::UnopenedFile;
use allod_handlers::server::rows::short_digest;
use allod_platform::file::{Positioned, canonical, modified_time};

use super::folders::{BankFiles, ReadMark};

/// The depth of the scan, which is enough for
/// `.thunderbird/PROFILE/ImapMail/SERVER/Archives.sbd/2024/cur`.
const LEVELS_MAX: usize = 6;
/// How browsers and download tools name a file until it is complete.
const UNFINISHED_SUFFIXES: [&str; 7] = [
    ".part",
    ".partial",
    ".crdownload",
    ".opdownload",
    ".download",
    ".tmp",
    "~",
];
/// How much of a file's end is compared to see whether the file only grew.
const TAIL_BYTES: u64 = 4_096;

/// A file as one scan found it.
#[derive(Clone)]
pub struct ScannedFile {
    pub file: UnopenedFile,
    /// The fingerprint of its name, size and time of modification.
    pub stamp: u64,
    pub size_bytes: u64,
}

/// Lists the files of a folder, except unfinished downloads and the files of the node's own home.
/// If it is read `only` for some banks, subfolders and other types of files are left out.
pub fn list_files(
    folder: &Path,
    home: &Path,
    only: &[BankFiles],
) -> impl Iterator<Item = ScannedFile> {
    let home = canonical(home).unwrap_or_else(|_| home.to_owned());
    let levels = if only.is_empty() { LEVELS_MAX } else { 0 };
    let is_wanted = |file: &UnopenedFile| {
        only.is_empty() || only.iter().any(|bank| bank.has_extension_of(&file.name))
    };

    UnopenedFile::walk(folder, levels)
        .filter(is_wanted)
        .filter(move |file| !file.path.starts_with(&home) && !is_unfinished(&file.name))
        .filter_map(ScannedFile::stat)
}

fn is_unfinished(name: &str) -> bool {
    UNFINISHED_SUFFIXES
        .iter()
        .any(|suffix| name.ends_with(suffix))
}

impl ScannedFile {
    /// Reads a file's metadata. Returns `None` unless it is a regular file with some content.
    fn stat(file: UnopenedFile) -> Option<Self> {
        let metadata = fs::symlink_metadata(&file.path).ok()?;
        if !metadata.is_file() || metadata.len() == 0 {
            return None;
        }

        let (seconds, nanoseconds) = modified_time(&metadata);
        let stamp = format!("{} {seconds} {nanoseconds} {}", metadata.len(), file.name);
        Some(Self {
            file,
            stamp: short_digest(stamp.as_bytes()),
            size_bytes: metadata.len(),
        })
    }

    /// The fingerprint of its name.
    pub fn name_digest(&self) -> u64 {
        short_digest(self.file.name.as_bytes())
    }

    /// Whether the file on disk still has the size and the time that the scan found.
    pub fn is_unchanged(&self) -> bool {
        Self::stat(self.file.clone()).is_some_and(|current| current.stamp == self.stamp)
    }

    /// Reads up to `max_bytes` that end at the offset `end`.
    fn read_bytes_before(&self, end: u64, max_bytes: u64) -> Option<Vec<u8>> {
        let start = end.saturating_sub(max_bytes);
        let mut bytes = vec![0; usize::try_from(end - start).ok()?];

        let file = File::open(&self.file.path).ok()?;
        file.read_exact_at(&mut bytes, start).ok()?;
        Some(bytes)
    }

    /// Returns the fingerprint of the last bytes before the offset `end`, or 0 if they can't be
    /// read.
    fn read_tail_digest(&self, end: u64) -> u64 {
        self.read_bytes_before(end, TAIL_BYTES)
            .map_or(0, |bytes| short_digest(&bytes))
    }

    /// Builds the mark that says that the file was read up to its present end.
    pub fn to_mark(&self) -> ReadMark {
        ReadMark {
            stamp: self.stamp,
            size_bytes: self.size_bytes,
            tail_digest: self.read_tail_digest(self.size_bytes),
            open_ended_import: None,
        }
    }

    /// Whether this is the file that `mark` describes, possibly with bytes appended.
    pub fn continues(&self, mark: &ReadMark) -> bool {
        self.read_tail_digest(mark.size_bytes) == mark.tail_digest
    }
}
