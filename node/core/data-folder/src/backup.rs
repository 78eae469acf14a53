//! Writes a backup: a snapshot of the rows and the vault, sealed into an anonymous file.
//!
//! The engine's thread writes it in chunks, and goes on serving in between. It is still a snapshot
//! of one moment: before a commit changes a row that is not copied yet, the row's old value is
//! preserved. The caller can then download the file at any speed. It is on the home's disk, and
//! disappears when it is closed or the process dies.

use std::{
    collections::BTreeMap,
    fs::File,
    io::{self, Seek},
    path::Path,
};

use allod_crypto::Vault;
use allod_platform::{file::display_path, rng};
use allod_protocol::step::store::{Batch, StoreResult, View};
pub use allod_runtime::backup::WriteError;
use allod_runtime::{
    backup::{BackupMetadata, BackupWriter},
    failure::{Failure, NodeRefusal},
    limits::BACKUP_PAGE_ROWS,
};
use rand_core::CryptoRng;

use crate::config::Settings;

/// The name of the row that says where daily backups go.
pub const SCHEDULE_ROW: &str = "backups";
/// The file that a home gets when a folder for daily backups is chosen in it. No backup includes
/// this file, so a restored home lacks it.
pub const MARK_FILE: &str = "backups.mark";

/// A chunk ends with the page that takes it beyond this size. That is a few milliseconds of work.
const CHUNK_BYTES: usize = 256 << 10;
/// The rows of a page where each page costs a round trip.
const REMOTE_PAGE_ROWS: usize = 512;
/// What a preserved row takes in memory besides its own bytes.
const ROW_OVERHEAD_BYTES: usize = 96;

/// A backup that nobody has fetched yet.
#[derive(Debug)]
pub struct BackupFile {
    /// The file, positioned at its start.
    pub file: File,
    pub size_bytes: u64,
    pub metadata: BackupMetadata,
}

/// The metadata of a backup of a home with these settings.
#[must_use]
pub fn backup_metadata(settings: &Settings) -> BackupMetadata {
    let Settings {
        node,
        name,
        kind,
        carry,
        listen,
        announce,
        ..
    } = settings.clone();
    BackupMetadata {
        carry,
        listen,
        announce,
        gateway: settings.gateway.to_text(),
        ..BackupMetadata::new(node, name, kind)
    }
}

/// The failure for a backup file that could not be created or written.
pub fn backup_file_failure(home: &Path, error: &io::Error) -> Failure {
    match error.kind() {
        io::ErrorKind::StorageFull | io::ErrorKind::QuotaExceeded | io::ErrorKind::FileTooLarge => {
            NodeRefusal::BackupNoRoom {
                home: display_path(home),
            }
            .into()
        }
        io::ErrorKind::ReadOnlyFilesystem => NodeRefusal::HomeReadOnly {
            home: display_path(home),
        }
        .into(),
        _ => Failure::io(home, error),
    }
}

/// A backup that is being written.
pub struct BackupInProgress {
    writer: BackupWriter<File, Box<dyn CryptoRng + Send>>,
    metadata: BackupMetadata,
    /// All rows up to this key are copied.
    copied_until: Option<Vec<u8>>,
    /// The later rows that were changed since the beginning, as they were then. `None` if there was
    /// no such row.
    preserved: BTreeMap<Vec<u8>, Option<Vec<u8>>>,
    preserved_bytes: usize,
}

impl BackupInProgress {
    /// Begins a backup of this moment in an empty file.
    ///
    /// # Errors
    /// If the file can't be written, or the metadata is longer than a backup holds.
    pub fn begin(file: File, about: BackupMetadata, vault: &Vault) -> io::Result<Self> {
        let random: Box<dyn CryptoRng + Send> = Box::new(rng());
        let writer = BackupWriter::begin(file, &about, vault, random)?;
        Ok(Self {
            writer,
            metadata: about,
            copied_until: None,
            preserved: BTreeMap::new(),
            preserved_bytes: 0,
        })
    }

    /// Preserves the rows that a batch is about to change. It must be called before each commit.
    ///
    /// # Errors
    /// If the store can't be read.
    pub fn before_commit(&mut self, view: &dyn View, batch: &Batch) -> StoreResult<()> {
        let keys: Vec<Vec<u8>> = batch
            .writes()
            .map(|(key, _)| key)
            .filter(|key| {
                Some(*key) > self.copied_until.as_deref() && !self.preserved.contains_key(*key)
            })
            .map(<[u8]>::to_vec)
            .collect();

        view.prefetch(&keys)?;
        for key in keys {
            let value = view.get(&key)?;
            self.preserved_bytes += preserved_row_bytes(&key, value.as_deref());
            self.preserved.insert(key, value);
        }
        Ok(())
    }

    /// Copies the next chunk, and returns whether that was the last.
    ///
    /// # Errors
    /// [`WriteError::Store`] if the rows can't be read, and [`WriteError::File`] if one can't be
    /// exported or the file can't be written.
    pub fn copy_chunk(&mut self, view: &dyn View) -> Result<bool, WriteError> {
        let limit = if view.is_remote() {
            REMOTE_PAGE_ROWS
        } else {
            BACKUP_PAGE_ROWS
        };

        let mut read_bytes = 0;
        while read_bytes < CHUNK_BYTES {
            let page = view.scan(&[], self.copied_until.as_deref(), limit)?;
            self.copied_until = page.get(limit - 1).map(|(last, _)| last.clone());
            read_bytes += page
                .iter()
                .map(|(key, value)| key.len() + value.len())
                .sum::<usize>();

            let mut rows = page
                .into_iter()
                .map(|(key, value)| (key, Some(value)))
                .collect();
            self.substitute_preserved(&mut rows);
            for (key, value) in rows {
                if let Some(value) = value {
                    self.writer.write_row(&key, &value)?;
                }
            }

            if self.copied_until.is_none() {
                return Ok(true);
            }
        }
        Ok(false)
    }

    /// Moves the preserved old values of all rows up to the end of this page into `page`, where
    /// they replace the store's present values. `None` stands for a row that did not exist when the
    /// backup began.
    fn substitute_preserved(&mut self, page: &mut BTreeMap<Vec<u8>, Option<Vec<u8>>>) {
        while let Some(first) = self.preserved.first_entry()
            && self
                .copied_until
                .as_ref()
                .is_none_or(|last| first.key() <= last)
        {
            let (key, value) = first.remove_entry();
            self.preserved_bytes -= preserved_row_bytes(&key, value.as_deref());
            page.insert(key, value);
        }
    }

    /// Ends the file after the last chunk, and rewinds it.
    ///
    /// # Errors
    /// If the output can't be written.
    pub fn finish(self) -> io::Result<BackupFile> {
        let (mut file, size_bytes) = self.writer.finish()?;
        file.rewind()?;
        Ok(BackupFile {
            file,
            size_bytes,
            metadata: self.metadata,
        })
    }

    /// The memory that the preserved rows take.
    #[must_use]
    pub const fn preserved_bytes(&self) -> usize {
        self.preserved_bytes
    }
}

fn preserved_row_bytes(key: &[u8], value: Option<&[u8]>) -> usize {
    ROW_OVERHEAD_BYTES + key.len() + value.map_or(0, <[u8]>::len)
}

#[cfg(test)]
mod tests {
    use allod_crypto::Protection;
    use allod_protocol::step::store::Store;
    use allod_runtime::{backup::ClosedBackup, kind::ConfiguredKind};
    use allod_store::MemoryStore;

    use super::*;

    #[test]
    fn it_holds_each_row_once_and_as_it_was_at_the_beginning_whatever_is_committed_meanwhile() {
        let (vault, phrase) = Vault::create(Protection::None, &mut rng());
        let about = BackupMetadata::new(
            "node".to_owned(),
            "alice".to_owned(),
            ConfiguredKind::Person,
        );
        let key = |number: usize| (number as u32).to_be_bytes().to_vec();
        for count in [
            0,
            1,
            BACKUP_PAGE_ROWS - 1,
            BACKUP_PAGE_ROWS,
            3 * BACKUP_PAGE_ROWS,
            5 * BACKUP_PAGE_ROWS + 1,
        ] {
            let mut store = MemoryStore::default();
            let mut batch = Batch::new();
            (0..count).for_each(|number| {
                batch.put(key(2 * number), vec![1; CHUNK_BYTES / BACKUP_PAGE_ROWS])
            });
            store.commit(&batch).unwrap();
            let wanted = store.scan(&[], None, usize::MAX).unwrap();
            let mut making =
                BackupInProgress::begin(tempfile::tempfile().unwrap(), about.clone(), &vault)
                    .unwrap();
            let mut pieces = 0;

            loop {
                // Rows are added, changed and removed on both sides of the copied ones, many of
                // them repeatedly.
                let mut batch = Batch::new();
                for number in 0..2 * count + 3 {
                    match (number + pieces) % 7 {
                        0 | 1 => batch.put(key(number), vec![2; CHUNK_BYTES / BACKUP_PAGE_ROWS]),
                        2 => batch.delete(key(number)),
                        _ => {}
                    }
                }

                making.before_commit(&store, &batch).unwrap();
                store.commit(&batch).unwrap();
                pieces += 1;
                if making.copy_chunk(&store).unwrap() {
                    break;
                }
            }
            assert!(
                pieces > 1 || count <= BACKUP_PAGE_ROWS,
                "{count} rows were copied in one piece"
            );
            assert_eq!(making.preserved_bytes(), 0);

            let made = making.finish().unwrap();
            assert_eq!(made.file.metadata().unwrap().len(), made.size_bytes);
            let mut backup = ClosedBackup::read(made.file)
                .unwrap()
                .open(&phrase)
                .unwrap();
            assert!(
                Vault::read(&backup.vault)
                    .unwrap()
                    .unlock_phrase(&phrase)
                    .is_ok()
            );
            let rows: Vec<_> = std::iter::from_fn(|| backup.rows.next_row().unwrap()).collect();
            assert!(rows == wanted, "of {count} rows");
        }
    }
}
