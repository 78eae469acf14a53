//! The store on redb 5, which uses one copy-on-write file with a checksum on every page.
//!
//! Each commit is one durable transaction. After an unclean shutdown redb verifies every checksum
//! (0.4 s for a million rows), and falls back to the previous commit if the last one is torn. An
//! acknowledged commit that was damaged later looks the same, so a [`CommitCount`] counts commits
//! outside the file. Quick repair is off, since it skips that check and costs a second sync in each
//! commit. After a clean shutdown only small files are verified. [`Store::check`] verifies any
//! size.

use std::{
    cell::RefCell,
    fs, io,
    path::{Path, PathBuf},
};

use ::redb::{
    Database, DatabaseError, ReadOnlyTable, ReadableDatabase, ReadableTable, TableDefinition,
};
use allod_platform::home::Pinned;
use allod_protocol::step::store::{Batch, Row, Store, StoreFault, View};

use crate::{
    IfMissing,
    commit_count::CommitCount,
    io_fault,
    panic_guard::{PanicGuard, catch_panic},
    retry_while_locked, shutdown_mark,
};

pub(super) const DATA_FILE: &str = "store.redb";

const CACHE_BYTES: usize = 16 * 1024 * 1024;
/// Files up to this size are verified at each open. That takes 1 ms for each MiB, or a few on a
/// slow disk.
const CHECKED_AT_OPEN_MAX_BYTES: u64 = 16 * 1024 * 1024;
/// All rows. The number is the layout's version.
const ROWS: TableDefinition<'_, &[u8], &[u8]> = TableDefinition::new("allod store 1");
/// A table whose only row is the number of commits.
const COMMITS: TableDefinition<'_, (), u64> = TableDefinition::new("allod commits");

type RowTable = ReadOnlyTable<&'static [u8], &'static [u8]>;

pub(super) struct RedbStore {
    /// Only `drop` takes it. It is in a cell because the integrity check needs exclusive access.
    db: RefCell<Option<Database>>,
    /// The cached read transaction of the last commit. Opening one for each read costs more than
    /// the read.
    rows: RefCell<Option<RowTable>>,
    path: PathBuf,
    directory: Pinned,
    commits: u64,
    commit_count: CommitCount,
    guard: PanicGuard,
}

impl RedbStore {
    /// Opens the store in `dir`.
    pub(super) fn open(dir: &Path, if_missing: IfMissing) -> Result<Self, StoreFault> {
        let place = Pinned::open(dir).map_err(|error| io_fault(&error))?;
        let commit_count = CommitCount::open(dir).map_err(|error| io_fault(&error))?;

        let (db, commits) = catch_panic(|| {
            let db = open_database(dir, if_missing)?;
            let commits = read_commit_count(&db)?;
            if commits < commit_count.lower_bound() {
                return Err(StoreFault::Damaged {
                    detail: "the last commits are missing".to_owned(),
                });
            }

            shutdown_mark::remove(dir).map_err(|error| io_fault(&error))?;
            Ok((db, commits))
        })?;

        Ok(Self {
            db: RefCell::new(Some(db)),
            rows: RefCell::new(None),
            path: dir.join(DATA_FILE),
            directory: place,
            commits,
            commit_count,
            guard: PanicGuard::default(),
        })
    }

    /// Calls into the engine, unless it has failed before.
    fn with_db<T>(
        &self,
        call: impl FnOnce(&mut Database) -> Result<T, StoreFault>,
    ) -> Result<T, StoreFault> {
        self.guard.run(|| {
            let mut db = self.db.borrow_mut();
            call(
                db.as_mut()
                    .expect("the engine leaves only when the store is dropped"),
            )
        })
    }

    /// Reads the rows of the last commit.
    fn with_rows<T>(
        &self,
        read: impl FnOnce(&RowTable) -> Result<T, StoreFault>,
    ) -> Result<T, StoreFault> {
        self.with_db(|db| {
            let mut rows = self.rows.borrow_mut();
            match &*rows {
                Some(rows) => read(rows),
                None => read(rows.insert(open_rows(db)?)),
            }
        })
    }
}

impl View for RedbStore {
    fn get(&self, key: &[u8]) -> Result<Option<Vec<u8>>, StoreFault> {
        self.with_rows(|rows| {
            let value = rows.get(key).map_err(redb_fault)?;
            Ok(value.map(|value| value.value().to_vec()))
        })
    }

    fn scan(
        &self,
        prefix: &[u8],
        after: Option<&[u8]>,
        limit: usize,
    ) -> Result<Vec<Row>, StoreFault> {
        self.with_rows(|rows| {
            let start = crate::scan_start(prefix, after);
            let rows = rows
                .range(start.as_slice()..)
                .map_err(redb_fault)?
                .map(|row| row.map_err(redb_fault));
            crate::take_while_prefixed(prefix, rows, |(key, _)| key.value())
                .take(limit)
                .map(|row| row.map(|(key, value)| (key.value().to_vec(), value.value().to_vec())))
                .collect()
        })
    }
}

impl Store for RedbStore {
    fn commit(&mut self, batch: &Batch) -> Result<(), StoreFault> {
        crate::assert_no_reserved_keys(batch);
        if batch.is_empty() {
            return Ok(());
        }

        let commits = self.commits + 1;
        // An open read transaction would keep redb from reusing pages.
        self.rows.take();
        self.with_db(|db| write_batch(db, batch, commits))?;

        self.commits = commits;
        self.guard.run(|| {
            self.commit_count
                .record(commits)
                .map_err(|error| io_fault(&error))
        })
    }

    fn check(&self) -> Result<(), StoreFault> {
        self.rows.take();
        self.with_db(|db| {
            let was_intact = db.check_integrity().map_err(redb_fault)?;
            if !was_intact {
                return Err(StoreFault::Damaged {
                    detail: "redb has had to repair the store".to_owned(),
                });
            }
            Ok(())
        })
    }

    fn size_bytes(&self) -> u64 {
        fs::metadata(&self.path).map_or(0, |metadata| metadata.len())
    }

    fn engine(&self) -> &'static str {
        "redb"
    }
}

impl Drop for RedbStore {
    fn drop(&mut self) {
        let Some(db) = self.db.take() else { return };
        self.rows.take();
        if self.guard.has_failed() {
            // Closing would mark the file as sound. The process is about to end.
            std::mem::forget(db);
        } else {
            // Without a shutdown mark the next open assumes a crash, which costs only time.
            let _ = catch_panic(|| {
                db.close().map_err(redb_fault)?;
                shutdown_mark::write(&self.directory, self.size_bytes())
                    .map_err(|error| io_fault(&error))
            });
        }
    }
}

/// Opens or creates the file, after comparing its length with the shutdown mark.
fn open_database(dir: &Path, if_missing: IfMissing) -> Result<Database, StoreFault> {
    let path = dir.join(DATA_FILE);
    let may_create = if_missing == IfMissing::Create;
    let length_bytes = match fs::metadata(&path) {
        Ok(metadata) => metadata.len(),
        Err(error) if error.kind() == io::ErrorKind::NotFound && may_create => 0,
        Err(error) => return Err(io_fault(&error)),
    };

    let length_at_shutdown = shutdown_mark::read(dir).map_err(|error| io_fault(&error))?;
    if length_at_shutdown.is_some_and(|length| length != length_bytes) {
        return Err(StoreFault::Damaged {
            detail: "the store has another length than at its end".to_owned(),
        });
    }

    let mut builder = Database::builder();
    builder.set_cache_size(CACHE_BYTES);
    builder
        .set_check_integrity_on_open(length_bytes > 0 && length_bytes <= CHECKED_AT_OPEN_MAX_BYTES);
    let open = || {
        if may_create {
            builder.create(&path)
        } else {
            builder.open(&path)
        }
    };
    let is_locked = |error: &DatabaseError| matches!(error, DatabaseError::DatabaseAlreadyOpen);
    let db = retry_while_locked(open, is_locked).map_err(redb_fault)?;

    // Opening the table for writing creates it.
    if may_create {
        let transaction = db.begin_write().map_err(redb_fault)?;
        transaction.open_table(ROWS).map_err(redb_fault)?;
        transaction.commit().map_err(redb_fault)?;
    } else {
        open_rows(&db)?;
    }
    Ok(db)
}

fn open_rows(db: &Database) -> Result<RowTable, StoreFault> {
    db.begin_read()
        .map_err(redb_fault)?
        .open_table(ROWS)
        .map_err(redb_fault)
}

/// Applies a batch and the new commit count in one durable transaction.
fn write_batch(db: &Database, batch: &Batch, commits: u64) -> Result<(), StoreFault> {
    let transaction = db.begin_write().map_err(redb_fault)?;
    transaction
        .open_table(COMMITS)
        .map_err(redb_fault)?
        .insert((), commits)
        .map_err(redb_fault)?;

    let mut rows = transaction.open_table(ROWS).map_err(redb_fault)?;
    for (key, value) in batch.writes() {
        match value {
            Some(value) => rows.insert(key, value).map_err(redb_fault)?,
            None => rows.remove(key).map_err(redb_fault)?,
        };
    }
    drop(rows);

    transaction.commit().map_err(redb_fault)
}

/// The commit count in the file, or 0 if it has none yet.
fn read_commit_count(db: &Database) -> Result<u64, StoreFault> {
    let commits = match db.begin_read().map_err(redb_fault)?.open_table(COMMITS) {
        Ok(commits) => commits,
        Err(::redb::TableError::TableDoesNotExist(_)) => return Ok(0),
        Err(error) => return Err(redb_fault(error)),
    };
    Ok(commits
        .get(())
        .map_err(redb_fault)?
        .map_or(0, |count| count.value()))
}

/// Classifies an error of redb. Anything but an I/O error or a locked or closed database counts as
/// damage.
fn redb_fault(error: impl Into<::redb::Error>) -> StoreFault {
    match error.into() {
        ::redb::Error::Io(error) => io_fault(&error),
        error @ (::redb::Error::DatabaseAlreadyOpen
        | ::redb::Error::PreviousIo
        | ::redb::Error::DatabaseClosed) => StoreFault::Io {
            detail: error.to_string(),
        },
        error => StoreFault::Damaged {
            detail: error.to_string(),
        },
    }
}
