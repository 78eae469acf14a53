//! Reads the files in the folder, to tell which are whole backups of this home, and of what time.
//!
//! A file is read once after each start, and again when its size or its time of change differs.

use std::{
    collections::HashMap,
    fs::{self, File},
    io::BufReader,
    path::{Path, PathBuf},
    sync::{Arc, Mutex},
    time::SystemTime,
};

use allod_crypto::SecretKey;
use allod_protocol::model::time::Timestamp;
use allod_runtime::{
    backup::{ClosedBackup, ReadError},
    system::locked,
};

/// What a file holds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Content {
    /// A whole backup of this moment, which the home's 24 words open.
    Backup(Timestamp),
    /// Nothing that could be restored.
    Unusable,
    /// The reader had no budget left for it.
    Unread,
}

/// What the files held when they were last read.
#[derive(Clone, Default)]
pub struct KnownContents(Arc<Mutex<HashMap<PathBuf, (FileStamp, Content)>>>);

/// A file's size, and when it was changed.
type FileStamp = (u64, Option<SystemTime>);

/// Reads files for one look at the folder.
pub struct ContentReader {
    key: SecretKey,
    known: KnownContents,
    budget_bytes: u64,
}

impl ContentReader {
    /// A reader for the backups that are sealed under `key`.
    pub fn new(key: SecretKey, known: KnownContents) -> Self {
        Self {
            key,
            known,
            budget_bytes: u64::MAX,
        }
    }

    /// The same reader, which reads only so much.
    pub fn with_budget(self, budget_bytes: u64) -> Self {
        Self {
            budget_bytes,
            ..self
        }
    }

    /// What this file holds. It blocks on the disk.
    pub fn read(&mut self, file: &Path) -> Content {
        let Some(about) = fs::metadata(file).ok().filter(fs::Metadata::is_file) else {
            return Content::Unusable;
        };
        let stamp = (about.len(), about.modified().ok());
        if let Some((known_stamp, content)) = locked(&self.known.0).get(file)
            && *known_stamp == stamp
        {
            return *content;
        }

        let Some(left) = self.budget_bytes.checked_sub(about.len()) else {
            return Content::Unread;
        };
        self.budget_bytes = left;

        let content = match self.read_to_end(file) {
            Ok(at) => Content::Backup(at),
            // The disk may do better next time.
            Err(ReadError::File(_)) => return Content::Unusable,
            Err(_) => Content::Unusable,
        };
        locked(&self.known.0).insert(file.to_owned(), (stamp, content));
        content
    }

    /// Forgets what is known of all files but these.
    pub fn forget_others(&self, files: &[&Path]) {
        locked(&self.known.0).retain(|file, _| files.contains(&file.as_path()));
    }

    fn read_to_end(&self, file: &Path) -> Result<Timestamp, ReadError> {
        let closed = ClosedBackup::read(BufReader::new(File::open(file)?))?;
        let mut backup = closed.open_with_key(self.key.duplicate())?;
        while backup.rows.next_row()?.is_some() {}
        Ok(backup.about.created_at)
    }
}
