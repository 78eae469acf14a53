//! Durable key-value storage for a node, on sled, redb or [`postgres`].
//!
//! [`open()`] returns the engine that an [`EngineName`] chooses, behind the protocol's [`Store`]
//! trait. A commit is atomic, and is on the disk when it returns. [`MemoryStore`] implements the
//! same trait for tests.
//!
//! The caller knows from the vault whether a store must exist. If it must, a missing, empty or torn
//! file is reported as damage and never replaced by a new store. Panics in an engine are caught and
//! become a [`StoreFault`]. After a fault, every call returns that same fault.
//!
//! # Example
//!
//! ```
//! use allod_protocol::step::store::Batch;
//! use allod_store::{EngineName, IfMissing, open};
//!
//! let dir = tempfile::tempdir().unwrap();
//! let mut store = open(EngineName::Sled, dir.path(), IfMissing::Create).unwrap();
//!
//! let mut batch = Batch::new();
//! batch.put(b"city".to_vec(), b"Lyon".to_vec());
//! store.commit(&batch).unwrap();
//! assert_eq!(store.get(b"city").unwrap(), Some(b"Lyon".to_vec()));
//! ```

mod checksum;
mod commit_count;
mod panic_guard;
pub mod postgres;
mod redb;
mod rollback;
mod shutdown_mark;
mod sled;
mod slices;
#[cfg(test)]
mod tests;

use std::{fmt, fs, io, path::Path, thread, time::Duration};

use allod_protocol::step::store::{Store, StoreFault};
use serde::{Deserialize, Serialize};

pub use allod_runtime::memory_store::MemoryStore;
use allod_runtime::memory_store::{assert_no_reserved_keys, scan_start};

/// How often, and how far apart, opening a locked file is retried. That is a second in all.
const LOCK_RETRIES: usize = 40;
const LOCK_RETRY_DELAY: Duration = Duration::from_millis(25);

/// What [`open()`] does if there is no store.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum IfMissing {
    /// Create an empty one.
    Create,
    /// Report damage, since the store is known to have existed.
    Fail,
}

/// The database that holds the store, as `store.engine` in the settings names it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum EngineName {
    /// The default.
    #[default]
    Sled,
    /// One file, with a checksum on every page.
    Redb,
}

impl EngineName {
    /// The engine's name in the settings.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Sled => "sled",
            Self::Redb => "redb",
        }
    }

    fn data_file(self) -> &'static str {
        match self {
            Self::Sled => sled::DATA_FILE,
            Self::Redb => redb::DATA_FILE,
        }
    }

    /// The other engine.
    #[must_use]
    pub fn other(self) -> Self {
        match self {
            Self::Sled => Self::Redb,
            Self::Redb => Self::Sled,
        }
    }
}

impl fmt::Display for EngineName {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.as_str())
    }
}

/// Opens the store in `dir`.
///
/// # Errors
/// If its files cannot be read or are damaged, or if it is missing and may not be created.
pub fn open(
    engine: EngineName,
    dir: &Path,
    if_missing: IfMissing,
) -> Result<Box<dyn Store>, StoreFault> {
    if if_missing == IfMissing::Fail {
        require_data_file(engine, dir)?;
        return open_engine(engine, dir, if_missing);
    }

    let to_fault = |error: io::Error| io_fault(&error);
    allod_platform::home::create_directory(dir).map_err(to_fault)?;
    let was_never_used =
        commit_count::is_certainly_zero(dir).map_err(to_fault)? && !was_closed_cleanly(dir);
    match open_engine(engine, dir, if_missing) {
        // An interrupted first start leaves files that the engine cannot open.
        Err(StoreFault::Damaged { .. }) if was_never_used => {
            empty_directory(dir).map_err(to_fault)?;
            open_engine(engine, dir, if_missing)
        }
        opened => opened,
    }
}

fn open_engine(
    engine: EngineName,
    dir: &Path,
    if_missing: IfMissing,
) -> Result<Box<dyn Store>, StoreFault> {
    Ok(match engine {
        EngineName::Sled => Box::new(sled::SledStore::open(dir, if_missing)?),
        EngineName::Redb => Box::new(redb::RedbStore::open(dir, if_missing)?),
    })
}

/// Whether no store of this engine is in `dir`.
#[must_use]
pub fn is_absent(engine: EngineName, dir: &Path) -> bool {
    !dir.join(engine.data_file()).exists()
}

/// Returns the other engine if the store in `dir` belongs to that one.
#[must_use]
pub fn detect_other_engine(engine: EngineName, dir: &Path) -> Option<EngineName> {
    let other = engine.other();
    if is_absent(engine, dir) && !is_absent(other, dir) {
        Some(other)
    } else {
        None
    }
}

/// Opens the store's data file, so that the caller can notice if it is moved.
///
/// # Errors
/// If the file is missing or can't be opened.
pub fn pin_data_file(engine: EngineName, dir: &Path) -> io::Result<allod_platform::home::Pinned> {
    allod_platform::home::Pinned::open(&dir.join(engine.data_file()))
}

/// Removes everything in `dir`, durably.
fn empty_directory(dir: &Path) -> io::Result<()> {
    for entry in fs::read_dir(dir)? {
        allod_platform::home::remove(&entry?.path())?;
    }
    allod_platform::home::sync_directory(dir)
}

/// Retries while the engine's file is locked. A forked child holds our locks until it calls exec.
/// No other node can have the store, because the home has its own lock.
fn retry_while_locked<T, E>(
    mut open: impl FnMut() -> Result<T, E>,
    is_locked: impl Fn(&E) -> bool,
) -> Result<T, E> {
    for _ in 0..LOCK_RETRIES {
        match open() {
            Err(error) if is_locked(&error) => thread::sleep(LOCK_RETRY_DELAY),
            other => return other,
        }
    }
    open()
}

/// Whether the store in `dir` was closed cleanly. Call this before opening it, which removes the
/// shutdown mark.
#[must_use]
pub fn was_closed_cleanly(dir: &Path) -> bool {
    matches!(shutdown_mark::read(dir), Ok(Some(_)))
}

/// Fails if the data file is missing or empty. The engines would take it for a new store and
/// silently lose everything.
fn require_data_file(engine: EngineName, dir: &Path) -> Result<(), StoreFault> {
    let metadata = allod_platform::home::if_found(fs::metadata(dir.join(engine.data_file())))
        .map_err(|error| io_fault(&error))?;
    match metadata {
        Some(file) if file.len() == 0 => {
            Err(damaged(&format!("the file of the {engine} store is empty")))
        }
        Some(_) => Ok(()),
        None => Err(damaged(&format!("the {engine} store is gone"))),
    }
}

fn damaged(detail: &str) -> StoreFault {
    StoreFault::Damaged {
        detail: detail.to_owned(),
    }
}

/// Classifies an I/O error.
fn io_fault(error: &io::Error) -> StoreFault {
    match error.kind() {
        io::ErrorKind::StorageFull | io::ErrorKind::QuotaExceeded => StoreFault::Full,
        io::ErrorKind::InvalidData | io::ErrorKind::UnexpectedEof => StoreFault::Damaged {
            detail: error.to_string(),
        },
        _ => StoreFault::Io {
            detail: error.to_string(),
        },
    }
}

/// The total size of the files below `dir`. Unreadable ones count as 0.
pub fn size_of_files_bytes(dir: &Path) -> u64 {
    let Ok(entries) = fs::read_dir(dir) else {
        return 0;
    };
    entries
        .flatten()
        .map(|entry| match entry.metadata() {
            Ok(metadata) if metadata.is_dir() => size_of_files_bytes(&entry.path()),
            Ok(metadata) => metadata.len(),
            Err(_) => 0,
        })
        .sum()
}

/// Takes rows while their keys begin with `prefix`. Errors are passed on, or the listing would look
/// complete.
fn take_while_prefixed<R>(
    prefix: &[u8],
    rows: impl Iterator<Item = Result<R, StoreFault>>,
    key: impl Fn(&R) -> &[u8],
) -> impl Iterator<Item = Result<R, StoreFault>> {
    rows.take_while(move |row| match row {
        Ok(row) => key(row).starts_with(prefix),
        Err(_) => true,
    })
}
