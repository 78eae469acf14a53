//! The store on sled 0.34.7, with added syncs and damage detection.
//!
//! sled's `flush` does not wait for the device, so a power cut would lose acknowledged writes. Each
//! commit is therefore one batch, a `flush`, and a sync of the data file. The directory is synced
//! after each open, and sled's background flush is off. Syncing the data file is enough because
//! [`slices`] keeps rows too short for blob files.
//!
//! On damage sled either panics, which [`PanicGuard`] catches, or skips and overwrites the
//! unreadable part. To detect that, each batch also writes a [`StoreMark`]. Its commit count is
//! compared with the shutdown mark and the [`CommitCount`], which reveals a truncated log. Its
//! [`Checksum`] reveals a gap in the middle. A small store is verified at each open, and a
//! large one in the background after an unclean shutdown. If an open fails or loses commits,
//! [`RollbackCopy`] restores the files.
//!
//! Half-written snapshots are deleted first ([`remove_unfinished_snapshots`]). A snapshot only
//! saves reading the log, so an unreadable one is deleted too, if the store then passes all those
//! checks ([`SledStore::recover`]).

use std::{
    cell::Cell,
    fs::{self, File},
    io,
    ops::Bound,
    path::{Path, PathBuf},
};

use allod_platform::{
    file::LOCKS_ARE_MANDATORY,
    home::{self, Pinned},
};
use allod_protocol::step::store::{Batch, CheckProgress, Row, Store, StoreFault, View};
use allod_runtime::limits::RESERVED_TABLE;

use crate::{
    IfMissing,
    checksum::Checksum,
    commit_count::{self, CommitCount},
    damaged, io_fault,
    panic_guard::{PanicGuard, catch_panic},
    retry_while_locked,
    rollback::RollbackCopy,
    shutdown_mark,
    slices::{self, ValueHead},
};

pub(super) const DATA_FILE: &str = "db";

/// The prefix of sled's snapshot files, and the suffix of unfinished ones.
const SNAPSHOT_PREFIX: &str = "snap.";
const UNFINISHED_SUFFIX: &str = ".generating";
/// A snapshot ends with its length and its CRC-32.
const SNAPSHOT_END_BYTES: usize = 12;
/// The subdirectory in which a recovery is tried on a copy of the store.
const TRIAL_DIR: &str = "trial";

/// The size of sled's page cache. With 4 or 64 MiB, read times among a million rows differ by less
/// than a sixth.
const CACHE_BYTES: u64 = 16 * 1024 * 1024;
/// Stores up to this size are verified at each open, as with redb.
const VERIFIED_AT_OPEN_MAX_BYTES: u64 = 16 * 1024 * 1024;
/// One step of the verification reads about this much, so it delays callers no more than a full
/// commit does.
const VERIFICATION_STEP_BYTES: usize = 256 * 1024;
const MARK_KEY: &[u8] = &[RESERVED_TABLE];
/// The prefix of the mark, which names the version of the row layout.
const LAYOUT: &[u8] = b"allod store 2";

pub(super) struct SledStore {
    /// Only `drop` takes it.
    db: Option<::sled::Db>,
    data_file: File,
    directory: Pinned,
    mark: StoreMark,
    commit_count: CommitCount,
    /// The progress of the verification after an unclean shutdown, while it runs.
    verification: Option<Verification>,
    guard: PanicGuard,
}

/// The store's commit count and checksum.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct StoreMark {
    commits: u64,
    checksum: Checksum,
}

/// A verification that is under way, with the checksum of the rows up to a key.
#[derive(Debug, Default)]
struct Verification {
    last_key: Option<Vec<u8>>,
    checksum: Checksum,
}

/// When the rows of a large store are verified.
#[derive(Clone, Copy, PartialEq, Eq)]
enum VerifyWhen {
    Later,
    AtOnce,
}

impl SledStore {
    /// Opens the store in `dir`.
    pub(super) fn open(dir: &Path, if_missing: IfMissing) -> Result<Self, StoreFault> {
        let former = RollbackCopy::read(dir).map_err(|error| io_fault(&error))?;
        match Self::open_or_roll_back(dir, if_missing, VerifyWhen::Later, &former) {
            Err(damage @ StoreFault::Damaged { .. }) => match Self::recover(dir, &former) {
                Ok(Some(store)) => Ok(store),
                Ok(None) | Err(StoreFault::Damaged { .. }) => Err(damage),
                // A disk that is too full for the attempt must not be reported as damage, which
                // would advise a restore.
                Err(fault) => Err(fault),
            },
            opened => opened,
        }
    }

    /// Tries to open a damaged store without sled's unreadable snapshots. Returns `None` if there
    /// are none, or if no count of commits could prove that nothing is lost. After a failure the
    /// files are restored from `former`.
    fn recover(dir: &Path, former: &RollbackCopy) -> Result<Option<Self>, StoreFault> {
        let to_fault = |error: io::Error| io_fault(&error);
        let unreadable = find_unreadable_snapshots(dir).map_err(to_fault)?;
        let has_commit_count = shutdown_mark::read(dir).map_err(to_fault)?.is_some()
            || commit_count::read_lower_bound(dir).map_err(to_fault)? > 0;
        if unreadable.is_empty() || !has_commit_count {
            return Ok(None);
        }

        // Without a copy in memory a failure could not be rolled back.
        if !former.has_content() {
            Self::try_on_copy(dir, &unreadable)?;
        }

        if let Err(error) = unreadable.iter().try_for_each(fs::remove_file) {
            former.restore();
            return Err(to_fault(error));
        }
        let store = Self::open_or_roll_back(dir, IfMissing::Fail, VerifyWhen::AtOnce, former)?;

        tracing::warn!(
            files = unreadable.len(),
            "an unreadable snapshot of the database was removed: all data was read from its log \
             and checked, and nothing is lost"
        );
        Ok(Some(store))
    }

    /// Checks on a copy of the store that it opens and verifies without these snapshots.
    fn try_on_copy(dir: &Path, snapshots: &[PathBuf]) -> Result<(), StoreFault> {
        let trial = dir.join(TRIAL_DIR);
        let tried = match copy_without(dir, snapshots, &trial) {
            Ok(()) => Self::try_open(
                &trial,
                IfMissing::Fail,
                VerifyWhen::AtOnce,
                &Cell::default(),
            )
            .map(drop),
            Err(error) => Err(io_fault(&error)),
        };
        let removed = home::remove(&trial).map_err(|error| io_fault(&error));
        tried.and(removed)
    }

    /// Opens the store, and restores its files from `former` if that fails.
    fn open_or_roll_back(
        dir: &Path,
        if_missing: IfMissing,
        verified: VerifyWhen,
        former: &RollbackCopy,
    ) -> Result<Self, StoreFault> {
        let is_open_elsewhere = Cell::new(false);
        Self::try_open(dir, if_missing, verified, &is_open_elsewhere).inspect_err(|_| {
            // If another process has the store open, we changed nothing, and our copy may be stale.
            // And while a lock keeps us from the data file, only half of the copy could be
            // restored.
            if !is_open_elsewhere.get() && (!LOCKS_ARE_MANDATORY || wait_until_unlocked(dir)) {
                former.restore();
            }
        })
    }

    /// Opens and checks the store. `is_open_elsewhere` is set if another process has it open.
    fn try_open(
        dir: &Path,
        if_missing: IfMissing,
        verified: VerifyWhen,
        is_open_elsewhere: &Cell<bool>,
    ) -> Result<Self, StoreFault> {
        let place = Pinned::open(dir).map_err(|error| io_fault(&error))?;
        let commits_at_shutdown = shutdown_mark::read(dir).map_err(|error| io_fault(&error))?;
        let commit_count = CommitCount::open(dir).map_err(|error| io_fault(&error))?;

        let (db, data, mark) = catch_panic(|| {
            let db = open_database(dir, is_open_elsewhere)?;
            let data = open_to_sync(&dir.join(DATA_FILE)).map_err(|error| io_fault(&error))?;
            let mark = read_or_create_mark(&db, if_missing)?;
            if commits_at_shutdown.is_some_and(|commits| commits != mark.commits)
                || commit_count.lower_bound() > mark.commits
            {
                return Err(damaged("the last commits are missing"));
            }

            db.flush().map_err(|error| sled_fault(&error))?;
            Ok((db, data, mark))
        })?;

        let mut store = Self {
            db: Some(db),
            data_file: data,
            directory: place,
            mark,
            commit_count,
            verification: None,
            guard: PanicGuard::default(),
        };
        store
            .guard
            .run(|| store.data_file.sync_all().map_err(|error| io_fault(&error)))?;

        // This also runs after a clean shutdown, since one failed read can make sled skip part of
        // its log.
        if verified == VerifyWhen::AtOnce || store.size_bytes() <= VERIFIED_AT_OPEN_MAX_BYTES {
            store.check().inspect_err(|_| store.close_for_rollback())?;
        } else if commits_at_shutdown.is_none() {
            store.verification = Some(Verification::default());
        }

        store
            .guard
            .run(|| store.sync_files().map_err(|error| io_fault(&error)))?;
        Ok(store)
    }

    /// Closes sled after a failed check, on systems where its file lock would keep the rollback
    /// from writing. That runs on another thread, since it may hang. Elsewhere a failed store is
    /// never closed.
    fn close_for_rollback(&mut self) {
        if !LOCKS_ARE_MANDATORY {
            return;
        }
        let Some(db) = self.db.take() else { return };

        let close = move || {
            drop(db);
            Ok(())
        };
        let _ = std::thread::Builder::new().spawn(move || catch_panic(close));
    }

    /// Syncs sled's other files and the directory, since an open may have created them or replaced
    /// the snapshot. Then it removes the record of the last clean shutdown.
    fn sync_files(&self) -> io::Result<()> {
        open_to_sync(&self.directory.path().join("conf"))?.sync_all()?;
        home::sync_directory(self.directory.path())?;
        shutdown_mark::remove(self.directory.path())
    }

    /// Calls into the engine, unless it has failed before.
    fn with_db<T>(
        &self,
        call: impl FnOnce(&::sled::Db) -> Result<T, StoreFault>,
    ) -> Result<T, StoreFault> {
        self.guard.run(|| {
            let db = self.db.as_ref();
            call(db.expect("the engine leaves only when the store is dropped"))
        })
    }
}

impl StoreMark {
    fn to_bytes(self) -> Vec<u8> {
        [
            LAYOUT,
            &self.commits.to_be_bytes(),
            &self.checksum.to_bytes(),
        ]
        .concat()
    }

    fn from_bytes(stored: &[u8]) -> Result<Self, StoreFault> {
        Self::parse(stored).ok_or_else(|| damaged("the store's mark is none of this version"))
    }

    fn parse(stored: &[u8]) -> Option<Self> {
        let (commits, checksum) = stored.strip_prefix(LAYOUT)?.split_first_chunk()?;
        Some(Self {
            commits: u64::from_be_bytes(*commits),
            checksum: Checksum::from_bytes(checksum.try_into().ok()?),
        })
    }
}

impl Verification {
    /// Whether the verification has passed this key.
    fn has_passed(&self, key: &[u8]) -> bool {
        self.last_key.as_deref().is_some_and(|last| key <= last)
    }

    /// Verifies the next chunk of rows: long values must be complete, and each slice must belong to
    /// one. After the last row, the checksum must equal the one in `mark`.
    fn advance(&mut self, db: &::sled::Db, mark: StoreMark) -> Result<CheckProgress, StoreFault> {
        let from = self
            .last_key
            .take()
            .map_or(Bound::Unbounded, Bound::Excluded);
        let mut bytes = 0;
        for row in db.range::<Vec<u8>, _>((from, Bound::Unbounded)) {
            let (key, stored) = row.map_err(|error| sled_fault(&error))?;
            bytes += key.len() + stored.len();
            if key.first() != Some(&RESERVED_TABLE) {
                bytes += assemble_value(db, &key, &stored)?.len();
                self.checksum.add(&key, &stored);
            } else if let Some((owner, number)) = slices::parse_slice_key(&key) {
                // sled evicts only after 16,384 reads, and a range reads each page once. This
                // bounds what it holds.
                get_raw(db, &key)?;
                verify_slice_owner(db, owner, number)?;
            } else if StoreMark::from_bytes(&stored)? != mark {
                return Err(damaged("the store's mark is an old one"));
            }

            if bytes >= VERIFICATION_STEP_BYTES {
                self.last_key = Some(key.to_vec());
                return Ok(CheckProgress::Unfinished);
            }
        }

        if self.checksum == mark.checksum {
            Ok(CheckProgress::Finished)
        } else {
            Err(damaged("rows are missing, or are not the latest"))
        }
    }
}

impl View for SledStore {
    fn get(&self, key: &[u8]) -> Result<Option<Vec<u8>>, StoreFault> {
        self.with_db(|db| match get_raw(db, key)? {
            Some(head) => assemble_value(db, key, &head).map(Some),
            None => Ok(None),
        })
    }

    fn scan(
        &self,
        prefix: &[u8],
        after: Option<&[u8]>,
        limit: usize,
    ) -> Result<Vec<Row>, StoreFault> {
        self.with_db(|db| {
            // The slices are left out by their range. Passing over them would load all long values
            // into memory.
            let start = crate::scan_start(prefix, after);
            let slices_start = vec![RESERVED_TABLE];
            let resume = start.clone().max(vec![RESERVED_TABLE + 1]);
            let before_slices = (start < slices_start).then(|| db.range(start..slices_start));
            let after_slices = db.range(resume..);

            let rows = before_slices
                .into_iter()
                .flatten()
                .chain(after_slices)
                .map(|row| row.map_err(|error| sled_fault(&error)));
            crate::take_while_prefixed(prefix, rows, |(key, _)| key.as_ref())
                .take(limit)
                .map(|row| {
                    let (key, head) = row?;
                    Ok((key.to_vec(), assemble_value(db, &key, &head)?))
                })
                .collect()
        })
    }
}

impl Store for SledStore {
    /// Writes a batch durably, together with the new commit count and checksum. A verification that
    /// is under way is corrected for the rows that it has already passed.
    fn commit(&mut self, batch: &Batch) -> Result<(), StoreFault> {
        crate::assert_no_reserved_keys(batch);
        if batch.is_empty() {
            return Ok(());
        }

        let mut mark = StoreMark {
            commits: self.mark.commits + 1,
            ..self.mark
        };
        let mut verification = self.verification.take();
        self.with_db(|db| {
            let mut writes = ::sled::Batch::default();
            for (key, value) in batch.writes() {
                let rows = value
                    .map(|value| slices::split_value(key, value))
                    .unwrap_or_default();
                let new_head = rows.first().map(|(_, head)| head.as_slice());
                // This read also bounds memory: sled counts a page against its cache only when it
                // is read. A million blind writes took 4 GB.
                let old_head = get_raw(db, key)?;

                replace_in_checksum(&mut mark.checksum, key, old_head.as_deref(), new_head);
                if let Some(running) = &mut verification
                    && running.has_passed(key)
                {
                    replace_in_checksum(&mut running.checksum, key, old_head.as_deref(), new_head);
                }
                replace_rows(&mut writes, key, old_head.as_deref(), rows)?;
            }

            writes.insert(MARK_KEY, mark.to_bytes());
            db.apply_batch(writes).map_err(|error| sled_fault(&error))?;
            db.flush().map_err(|error| sled_fault(&error))?;
            // `flush` does not sync, and a commit must be durable before it is acknowledged.
            self.data_file.sync_all().map_err(|error| io_fault(&error))
        })?;

        self.mark = mark;
        self.verification = verification;
        self.guard.run(|| {
            self.commit_count
                .record(mark.commits)
                .map_err(|error| io_fault(&error))
        })
    }

    fn check(&self) -> Result<(), StoreFault> {
        let mut verification = Verification::default();
        self.with_db(|db| {
            while verification.advance(db, self.mark)? == CheckProgress::Unfinished {}
            Ok(())
        })
    }

    fn continue_check(&mut self) -> Result<CheckProgress, StoreFault> {
        let Some(mut verification) = self.verification.take() else {
            return Ok(CheckProgress::Finished);
        };
        let counted = self.with_db(|db| verification.advance(db, self.mark))?;
        if counted == CheckProgress::Unfinished {
            self.verification = Some(verification);
        }
        Ok(counted)
    }

    fn size_bytes(&self) -> u64 {
        crate::size_of_files_bytes(self.directory.path())
    }

    fn engine(&self) -> &'static str {
        "sled"
    }
}

impl Drop for SledStore {
    fn drop(&mut self) {
        let Some(db) = self.db.take() else { return };
        if self.guard.has_failed() {
            // Closing would write, and may wait for threads that are gone. The process is about to
            // end.
            std::mem::forget(db);
        } else {
            // Without a shutdown mark the next open assumes a crash, which costs only time.
            let _ = catch_panic(|| {
                drop(db);
                // No shutdown mark is written while the verification after the last crash is
                // unfinished.
                if self.verification.is_some() {
                    return Ok(());
                }
                shutdown_mark::write(&self.directory, self.mark.commits)
                    .map_err(|error| io_fault(&error))
            });
        }
    }
}

/// Starts sled. `is_open_elsewhere` is set if that fails because another process has its lock.
fn open_database(dir: &Path, is_open_elsewhere: &Cell<bool>) -> Result<::sled::Db, StoreFault> {
    let config = ::sled::Config::new()
        .path(dir)
        .cache_capacity(CACHE_BYTES)
        .flush_every_ms(None)
        .mode(::sled::Mode::LowSpace);
    let open = || {
        remove_unfinished_snapshots(dir)?;
        config.open()
    };

    retry_while_locked(open, is_locked)
        .inspect_err(|error| is_open_elsewhere.set(is_locked(error)))
        .map_err(|error| sled_fault(&error))
}

/// Reads the row with the store's commit count and checksum. It creates that row only in an empty
/// store that may be new, and otherwise reports its absence as damage.
fn read_or_create_mark(db: &::sled::Db, if_missing: IfMissing) -> Result<StoreMark, StoreFault> {
    if let Some(stored) = get_raw(db, MARK_KEY)? {
        return StoreMark::from_bytes(&stored);
    }

    // sled treats a completely unreadable log as a new store.
    if if_missing == IfMissing::Fail || !db.is_empty() {
        return Err(damaged("the store's mark is gone"));
    }

    let mark = StoreMark::default();
    db.insert(MARK_KEY, mark.to_bytes())
        .map_err(|error| sled_fault(&error))?;
    Ok(mark)
}

/// The full value under `key`, given the row `head` that is stored there. A long value is put
/// together from its slices.
fn assemble_value(db: &::sled::Db, key: &[u8], head: &[u8]) -> Result<Vec<u8>, StoreFault> {
    ValueHead::parse(head)?.assemble(key, |slice| get_raw(db, slice))
}

/// Checks that the value under the key `owner` has a slice with this number.
fn verify_slice_owner(db: &::sled::Db, owner: &[u8], number: usize) -> Result<(), StoreFault> {
    let head = get_raw(db, owner)?.ok_or_else(|| damaged("a slice belongs to no value"))?;
    if number >= ValueHead::parse(&head)?.slice_count() {
        return Err(damaged("a slice lies beyond the end of its value"));
    }
    Ok(())
}

/// Updates a checksum for a row whose stored bytes change from `old_head` to `new_head`. `None`
/// means that there is no row.
fn replace_in_checksum(
    checksum: &mut Checksum,
    key: &[u8],
    old_head: Option<&[u8]>,
    new_head: Option<&[u8]>,
) {
    if let Some(head) = old_head {
        checksum.remove(key, head);
    }
    if let Some(head) = new_head {
        checksum.add(key, head);
    }
}

/// Adds the writes that replace a value by `rows`, which are its new head and slices. Without rows
/// the value is deleted.
fn replace_rows(
    writes: &mut ::sled::Batch,
    key: &[u8],
    old_head: Option<&[u8]>,
    rows: Vec<Row>,
) -> Result<(), StoreFault> {
    if let Some(old_head) = old_head {
        let new_slice_count = rows.len().saturating_sub(1);
        for number in new_slice_count..ValueHead::parse(old_head)?.slice_count() {
            writes.remove(slices::slice_key(key, number));
        }
        if rows.is_empty() {
            writes.remove(key);
        }
    }

    for (key, stored) in rows {
        writes.insert(key, stored);
    }
    Ok(())
}

/// Waits a moment until nobody has locked the data file, and returns whether that happened.
fn wait_until_unlocked(dir: &Path) -> bool {
    match File::open(dir.join(DATA_FILE)) {
        Ok(data) => retry_while_locked(|| data.try_lock(), |_| true).is_ok(),
        Err(_) => true,
    }
}

/// Opens a file in order to sync it. Windows syncs only a file that is open for writing.
fn open_to_sync(path: &Path) -> io::Result<File> {
    File::options().write(true).open(path)
}

fn get_raw(db: &::sled::Db, key: &[u8]) -> Result<Option<::sled::IVec>, StoreFault> {
    db.get(key).map_err(|error| sled_fault(&error))
}

/// Deletes snapshots that a kill left half written. sled filters them by the wrong suffix, so it
/// would load one and fail on its checksum. The previous snapshot still exists. Nothing is deleted
/// while another process has the store open.
fn remove_unfinished_snapshots(dir: &Path) -> io::Result<()> {
    let Some(data) = home::if_found(File::open(dir.join(DATA_FILE)))? else {
        return Ok(());
    };
    if data.try_lock().is_err() {
        return Ok(());
    }

    for entry in fs::read_dir(dir)? {
        let path = entry?.path();
        let name = path.file_name().unwrap_or_default().to_string_lossy();
        if name.starts_with(SNAPSHOT_PREFIX) && name.ends_with(UNFINISHED_SUFFIX) {
            fs::remove_file(&path)?;
        }
    }
    Ok(())
}

/// Finds the snapshots that sled refuses to read. Returns none while the store is open elsewhere,
/// since it could not be opened again.
fn find_unreadable_snapshots(dir: &Path) -> io::Result<Vec<PathBuf>> {
    let mut unreadable = Vec::new();
    let Some(data) = home::if_found(File::open(dir.join(DATA_FILE)))? else {
        return Ok(unreadable);
    };
    if retry_while_locked(|| data.try_lock(), |_| true).is_err() {
        return Ok(unreadable);
    }

    for entry in fs::read_dir(dir)? {
        let entry = entry?;
        let is_snapshot = entry
            .file_name()
            .to_string_lossy()
            .starts_with(SNAPSHOT_PREFIX)
            && entry.file_type()?.is_file();
        if is_snapshot && !is_intact_snapshot(&fs::read(entry.path())?) {
            unreadable.push(entry.path());
        }
    }
    Ok(unreadable)
}

/// Whether the content of a sled snapshot is not empty, and matches the CRC-32 at the end of its
/// file.
fn is_intact_snapshot(bytes: &[u8]) -> bool {
    let Some((content, end)) = bytes.split_last_chunk::<SNAPSHOT_END_BYTES>() else {
        return false;
    };
    let mut crc = flate2::Crc::new();
    crc.update(content);
    !content.is_empty() && end.ends_with(&crc.sum().to_le_bytes())
}

/// Copies the files of `dir`, except those `left_out`, to `to`. Anything that an interrupted
/// attempt left there is removed first.
fn copy_without(dir: &Path, left_out: &[PathBuf], to: &Path) -> io::Result<()> {
    home::remove(to)?;
    home::create_directory(to)?;
    for entry in fs::read_dir(dir)? {
        let entry = entry?;
        if entry.file_type()?.is_file() && !left_out.contains(&entry.path()) {
            fs::copy(entry.path(), to.join(entry.file_name()))?;
        }
    }
    Ok(())
}

fn is_locked(error: &::sled::Error) -> bool {
    match error {
        ::sled::Error::Io(error) => error.to_string().starts_with("could not acquire lock"),
        _ => false,
    }
}

/// Classifies an error of sled. Its message is dropped, since it may quote rows.
fn sled_fault(error: &::sled::Error) -> StoreFault {
    match error {
        ::sled::Error::Io(error) => io_fault(error),
        ::sled::Error::Corruption { .. } => damaged("sled finds a checksum wrong"),
        ::sled::Error::Unsupported(_) => damaged("sled does not know these files' format"),
        ::sled::Error::ReportableBug(_) | ::sled::Error::CollectionNotFound(_) => {
            damaged("sled finds its files inconsistent")
        }
    }
}
