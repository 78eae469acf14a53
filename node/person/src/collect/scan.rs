//! Scans a collected folder, and finds which of its files are complete. Nothing here writes.

use std::{fs, fs::File, path::Path};

use allod_app::server::rows::short_digest;
use allod_client::imports::files::UnopenedFile;
use allod_platform::file::{Positioned, canonical, modified_time};

use super::folders::Mark;

/// The depth of the scan, which is enough for
/// `.thunderbird/PROFILE/ImapMail/SERVER/Archives.sbd/2024/cur`.
const LEVELS_MAX: usize = 6;
/// How browsers and download tools name a file until it is complete.
const UNFINISHED: [&str; 7] = [
    ".part",
    ".partial",
    ".crdownload",
    ".opdownload",
    ".download",
    ".tmp",
    "~",
];
const TAIL_BYTES: u64 = 4_096;

/// A file as one scan found it.
#[derive(Clone)]
pub struct ScannedFile {
    pub file: UnopenedFile,
    pub stamp: u64,
    pub size_bytes: u64,
}

/// The files of a folder, without those of the node's own home.
pub fn files(folder: &Path, home: &Path) -> impl Iterator<Item = ScannedFile> {
    let home = canonical(home).unwrap_or_else(|_| home.to_owned());
    UnopenedFile::walk(folder, LEVELS_MAX)
        .filter(move |file| {
            !file.path.starts_with(&home) && !UNFINISHED.iter().any(|end| file.name.ends_with(end))
        })
        .filter_map(ScannedFile::of)
}

impl ScannedFile {
    fn of(file: UnopenedFile) -> Option<Self> {
        let about = fs::symlink_metadata(&file.path)
            .ok()
            .filter(|about| about.is_file() && about.len() > 0)?;
        let (seconds, nanoseconds) = modified_time(&about);
        let stamp = format!("{} {seconds} {nanoseconds} {}", about.len(), file.name);
        Some(Self {
            file,
            stamp: short_digest(stamp.as_bytes()),
            size_bytes: about.len(),
        })
    }

    pub fn id(&self) -> u64 {
        short_digest(self.file.name.as_bytes())
    }

    pub fn is_unchanged(&self) -> bool {
        Self::of(self.file.clone()).is_some_and(|now| now.stamp == self.stamp)
    }

    fn bytes_before(&self, end: u64, most: u64) -> Option<Vec<u8>> {
        let mut bytes = vec![0; usize::try_from(end.min(most)).ok()?];
        File::open(&self.file.path)
            .ok()?
            .read_exact_at(&mut bytes, end.saturating_sub(most))
            .ok()?;
        Some(bytes)
    }

    fn tail(&self, end: u64) -> u64 {
        self.bytes_before(end, TAIL_BYTES)
            .map_or(0, |bytes| short_digest(&bytes))
    }

    pub fn mark(&self) -> Mark {
        Mark {
            stamp: self.stamp,
            size_bytes: self.size_bytes,
            tail: self.tail(self.size_bytes),
            open_ended: None,
        }
    }

    /// Whether this is the file that `mark` describes, possibly with bytes appended.
    pub fn continues(&self, mark: &Mark) -> bool {
        self.tail(mark.size_bytes) == mark.tail
    }
}
