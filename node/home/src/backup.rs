//! Makes a backup: a snapshot of the rows and the vault, sealed into an anonymous file.
//!
//! The engine's thread writes it between two steps and handles nothing else meanwhile. The caller can then download it
//! at any speed. The file is on the home's disk, and disappears when it is closed or the process dies.

use std::{
    fs::File,
    io::{self, Seek},
    path::Path,
};

pub use allod_core::backup::WriteError;
use allod_core::{
    backup::{self, About},
    failure::{Failure, NodeRefusal},
};
use allod_crypto::Vault;
use allod_platform::file::shown;
use allod_protocol::step::store::View;
use rand_core::CryptoRng;

use crate::config::Settings;

/// A backup that nobody has fetched yet.
#[derive(Debug)]
pub struct BackupFile {
    /// The file, positioned at its start.
    pub file: File,
    pub size_bytes: u64,
    pub about: About,
}

/// What a backup keeps of these settings.
#[must_use]
pub fn about(settings: &Settings) -> About {
    let Settings { node, name, kind, carry, listen, announce, .. } = settings.clone();
    About { carry, listen: Some(listen), announce, ..About::new(node, name, kind) }
}

/// The failure for a backup file that could not be created or written.
pub fn no_file(home: &Path, error: &io::Error) -> Failure {
    match error.kind() {
        io::ErrorKind::StorageFull | io::ErrorKind::QuotaExceeded | io::ErrorKind::FileTooLarge => {
            NodeRefusal::BackupNoRoom { home: shown(home) }.into()
        }
        _ => Failure::io(home, error),
    }
}

/// Writes the backup into an empty file, and rewinds the file.
pub fn make(
    file: File,
    about: About,
    view: &dyn View,
    vault: &Vault,
    rng: &mut dyn CryptoRng,
) -> Result<BackupFile, WriteError> {
    let (mut file, size_bytes) = backup::write(file, &about, view, vault, rng)?;
    file.rewind()?;
    Ok(BackupFile { file, size_bytes, about })
}

#[cfg(test)]
mod tests {
    use allod_core::{backup::ClosedBackup, kind::KindWord, limits::BACKUP_PAGE_ROWS};
    use allod_crypto::Protection;
    use allod_platform::rng;
    use allod_protocol::{
        model::time::Timestamp,
        step::store::{Batch, Store},
    };
    use allod_store::MemoryStore;

    use super::*;

    #[test]
    fn each_row_is_in_it_once_whatever_the_pages_are() {
        let (vault, phrase) = Vault::create(Protection::None, &mut rng());
        let about = About {
            at: Timestamp::from_millis(1),
            node: "node".to_owned(),
            name: "alice".to_owned(),
            kind: KindWord::Person,
            carry: None,
            listen: None,
            announce: Vec::new(),
            records: 0,
            peers: 0,
        };
        for count in [0, 1, BACKUP_PAGE_ROWS - 1, BACKUP_PAGE_ROWS, 3 * BACKUP_PAGE_ROWS + 1] {
            let mut store = MemoryStore::default();
            let mut batch = Batch::new();
            for number in 0..count {
                batch.put((number as u32).to_be_bytes().to_vec(), vec![1; number % 9]);
            }
            store.commit(&batch).unwrap();
            let made = make(tempfile::tempfile().unwrap(), about.clone(), &store, &vault, &mut rng()).unwrap();
            assert_eq!(made.file.metadata().unwrap().len(), made.size_bytes);
            let mut backup = ClosedBackup::read(made.file).unwrap().open(&phrase).unwrap();
            assert!(Vault::read(&backup.vault).unwrap().unlock_phrase(&phrase).is_ok());
            let rows: Vec<_> = std::iter::from_fn(|| backup.rows.next_row().unwrap()).collect();
            assert_eq!(rows, store.scan(&[], None, usize::MAX).unwrap());
            assert_eq!(rows.len(), count);
        }
    }
}
