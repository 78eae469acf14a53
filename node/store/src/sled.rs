//! The store on sled 0.34.7, with added syncs and damage detection.
//!
//! sled's `flush` does not wait for the device, so a power cut would lose acknowledged writes. Each
//! commit is therefore one batch, a `flush`, and a sync of the data file. The directory is synced
//! after each open, and sled's background flush is off. Syncing the data file is enough because
//! [`slices`] keeps rows too short for blob files.
//!
//! On damage sled either panics, which [`Health`] catches, or skips and overwrites the unreadable
//! part. To detect that, each batch also writes a [`Mark`]. Its commit count is compared with the
//! shutdown mark and the [`CommitCount`], which reveals a truncated log. Its [`Content`] checksum
//! reveals a gap in the middle. A small store is verified at each open, and a large one in the
//! background after an unclean shutdown. If an open fails or loses commits, [`Former`] restores the
//! files.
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

use allod_core::limits::RESERVED_TABLE;
use allod_platform::{
    file::LOCKS_ARE_MANDATORY,
    home::{self, Pinned},
};
use allod_protocol::step::store::{Batch, Counted, Row, Store, StoreFault, View};

use crate::{
    IfMissing,
    checksum::Content,
    commit_count::{self, CommitCount},
    damaged, fault_of,
    panic_guard::{Health, caught},
    past_the_lock,
    rollback::Former,
    shutdown_mark,
    slices::{self, Head},
};

pub(super) const DATA_FILE: &str = "db";

/// The prefix of sled's snapshot files, and the suffix of unfinished ones.
const SNAPSHOT: &str = "snap.";
const UNFINISHED: &str = ".generating";
/// A snapshot ends with its length and its CRC-32.
const SNAPSHOT_END_BYTES: usize = 12;
/// The subdirectory in which a recovery is tried on a copy of the store.
const TRIAL: &str = "trial";

/// The size of sled's page cache. With 4 or 64 MiB, read times among a million rows differ by less
/// than a sixth.
const CACHE_BYTES: u64 = 16 * 1024 * 1024;
/// Stores up to this size are verified at each open, as with redb.
const COUNTED_AT_OPEN_MAX_BYTES: u64 = 16 * 1024 * 1024;
/// One step of the verification reads about this much, so it delays callers no more than a full
/// commit does.
const PIECE_BYTES: usize = 256 * 1024;
const MARK_KEY: &[u8] = &[RESERVED_TABLE];
/// The prefix of the mark, which names the version of the row layout.
const LAYOUT: &[u8] = b"allod store 2";

pub(super) struct SledStore {
    /// Only `drop` takes it.
    db: Option<::sled::Db>,
    data: File,
    place: Pinned,
    mark: Mark,
    commit_count: CommitCount,
    /// The progress of the verification after an unclean shutdown, while it runs.
    count: Option<Count>,
    health: Health,
}

/// The store's commit count and checksum.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct Mark {
    commits: u64,
    content: Content,
}

/// A verification that is under way, with the checksum of the rows up to a key.
#[derive(Debug, Default)]
struct Count {
    last: Option<Vec<u8>>,
    content: Content,
}

/// When the rows of a large store are verified.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Verified {
    Later,
    AtOnce,
}

impl SledStore {
    /// Opens the store in `dir`.
    pub(super) fn open(dir: &Path, if_missing: IfMissing) -> Result<Self, StoreFault> {
        let former = Former::read(dir).map_err(|error| fault_of(&error))?;
        match Self::open_or_restore(dir, if_missing, Verified::Later, &former) {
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

    /// Opens the store without its unreadable snapshots, if it has any, and if a count of commits
    /// can prove that nothing is lost. After a failure the files are as they were.
    fn recover(dir: &Path, former: &Former) -> Result<Option<Self>, StoreFault> {
        let to_fault = |error: io::Error| fault_of(&error);
        let unreadable = unreadable_snapshots(dir).map_err(to_fault)?;
        let has_commit_count = shutdown_mark::read(dir).map_err(to_fault)?.is_some()
            || commit_count::at_least(dir).map_err(to_fault)? > 0;
        if unreadable.is_empty() || !has_commit_count {
            return Ok(None);
        }

        // Without a copy in memory a failure could not be rolled back.
        if !former.holds_files() {
            Self::try_on_copy(dir, &unreadable)?;
        }

        if let Err(error) = unreadable.iter().try_for_each(fs::remove_file) {
            former.restore();
            return Err(to_fault(error));
        }
        let store = Self::open_or_restore(dir, IfMissing::Fail, Verified::AtOnce, former)?;

        tracing::warn!(
            files = unreadable.len(),
            "an unreadable snapshot of the database was removed: all data was read from its log \
             and checked, and nothing is lost"
        );
        Ok(Some(store))
    }

    /// Checks on a copy of the store that it opens and verifies without these snapshots.
    fn try_on_copy(dir: &Path, snapshots: &[PathBuf]) -> Result<(), StoreFault> {
        let trial = dir.join(TRIAL);
        let tried = match copy_without(dir, snapshots, &trial) {
            Ok(()) => Self::try_open(&trial, IfMissing::Fail, Verified::AtOnce, &Cell::default())
                .map(drop),
            Err(error) => Err(fault_of(&error)),
        };
        let removed = home::remove(&trial).map_err(|error| fault_of(&error));
        tried.and(removed)
    }

    /// Opens the store, and restores its files from `former` if that fails.
    fn open_or_restore(
        dir: &Path,
        if_missing: IfMissing,
        verified: Verified,
        former: &Former,
    ) -> Result<Self, StoreFault> {
        let is_open_elsewhere = Cell::new(false);
        Self::try_open(dir, if_missing, verified, &is_open_elsewhere).inspect_err(|_| {
            // If another process has the store open, we changed nothing, and our copy may be stale.
            // And while a lock keeps us from the data file, only half of the copy could be
            // restored.
            if !is_open_elsewhere.get() && (!LOCKS_ARE_MANDATORY || becomes_free(dir)) {
                former.restore();
            }
        })
    }

    /// Opens and checks the store. `is_open_elsewhere` is set if another process has it open.
    fn try_open(
        dir: &Path,
        if_missing: IfMissing,
        verified: Verified,
        is_open_elsewhere: &Cell<bool>,
    ) -> Result<Self, StoreFault> {
        let place = Pinned::of(dir).map_err(|error| fault_of(&error))?;
        let commits_at_shutdown = shutdown_mark::read(dir).map_err(|error| fault_of(&error))?;
        let commit_count = CommitCount::open(dir).map_err(|error| fault_of(&error))?;

        let (db, data, mark) = caught(|| {
            let db = open_database(dir, is_open_elsewhere)?;
            let data = open_to_sync(&dir.join(DATA_FILE)).map_err(|error| fault_of(&error))?;
            let mark = read_or_create_mark(&db, if_missing)?;
            if commits_at_shutdown.is_some_and(|commits| commits != mark.commits)
                || commit_count.at_least() > mark.commits
            {
                return Err(damaged("the last commits are missing"));
            }

            db.flush().map_err(|error| fault_in(&error))?;
            Ok((db, data, mark))
        })?;

        let mut store = Self {
            db: Some(db),
            data,
            place,
            mark,
            commit_count,
            count: None,
            health: Health::default(),
        };
        store
            .health
            .run(|| store.data.sync_all().map_err(|error| fault_of(&error)))?;

        // This also runs after a clean shutdown, since one failed read can make sled skip part of
        // its log.
        if verified == Verified::AtOnce || store.size_bytes() <= COUNTED_AT_OPEN_MAX_BYTES {
            store.check().inspect_err(|_| store.close_for_rollback())?;
        } else if commits_at_shutdown.is_none() {
            store.count = Some(Count::default());
        }

        store
            .health
            .run(|| store.sync_files().map_err(|error| fault_of(&error)))?;
        Ok(store)
    }

    /// A store that has failed is never closed. But where its lock would keep the rollback from
    /// writing, that is tried, on a thread that may hang.
    fn close_for_rollback(&mut self) {
        if !LOCKS_ARE_MANDATORY {
            return;
        }
        let Some(db) = self.db.take() else { return };

        let close = move || {
            drop(db);
            Ok(())
        };
        let _ = std::thread::Builder::new().spawn(move || caught(close));
    }

    /// Syncs sled's other files and the directory, since an open may have created them or replaced
    /// the snapshot.
    fn sync_files(&self) -> io::Result<()> {
        open_to_sync(&self.place.path().join("conf"))?.sync_all()?;
        home::sync_directory(self.place.path())?;
        shutdown_mark::remove(self.place.path())
    }

    /// Calls into the engine, unless it has failed before.
    fn call<T>(
        &self,
        call: impl FnOnce(&::sled::Db) -> Result<T, StoreFault>,
    ) -> Result<T, StoreFault> {
        self.health.run(|| {
            let db = self.db.as_ref();
            call(db.expect("the engine leaves only when the store is dropped"))
        })
    }
}

impl Mark {
    fn to_bytes(self) -> Vec<u8> {
        [
            LAYOUT,
            &self.commits.to_be_bytes(),
            &self.content.to_bytes(),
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
            content: Content::from_bytes(checksum.try_into().ok()?),
        })
    }
}

impl Count {
    /// Whether the verification has passed this key.
    fn is_past(&self, key: &[u8]) -> bool {
        self.last.as_deref().is_some_and(|last| key <= last)
    }

    /// Verifies the next chunk of rows.
    fn advance(&mut self, db: &::sled::Db, mark: Mark) -> Result<Counted, StoreFault> {
        let from = self.last.take().map_or(Bound::Unbounded, Bound::Excluded);
        let mut bytes = 0;
        for row in db.range::<Vec<u8>, _>((from, Bound::Unbounded)) {
            let (key, stored) = row.map_err(|error| fault_in(&error))?;
            bytes += key.len() + stored.len();
            if key.first() != Some(&RESERVED_TABLE) {
                bytes += assemble_value(db, &key, &stored)?.len();
                self.content.add(&key, &stored);
            } else if let Some((owner, number)) = slices::slice_of(&key) {
                // sled evicts only after 16,384 reads, and a range reads each page once. This
                // bounds what it holds.
                read(db, &key)?;
                verify_slice_owner(db, owner, number)?;
            } else if Mark::from_bytes(&stored)? != mark {
                return Err(damaged("the store's mark is an old one"));
            }

            if bytes >= PIECE_BYTES {
                self.last = Some(key.to_vec());
                return Ok(Counted::SoFar);
            }
        }

        if self.content == mark.content {
            Ok(Counted::All)
        } else {
            Err(damaged("rows are missing, or are not the latest"))
        }
    }
}

impl View for SledStore {
    fn get(&self, key: &[u8]) -> Result<Option<Vec<u8>>, StoreFault> {
        self.call(|db| match read(db, key)? {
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
        self.call(|db| {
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
                .map(|row| row.map_err(|error| fault_in(&error)));
            crate::beginning_with(prefix, rows, |(key, _)| key.as_ref())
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
    fn commit(&mut self, batch: &Batch) -> Result<(), StoreFault> {
        crate::refuse_reserved(batch);
        if batch.is_empty() {
            return Ok(());
        }

        let mut mark = Mark {
            commits: self.mark.commits + 1,
            ..self.mark
        };
        let mut verification = self.count.take();
        self.call(|db| {
            let mut writes = ::sled::Batch::default();
            for (key, value) in batch.writes() {
                let rows = value
                    .map(|value| slices::rows_of(key, value))
                    .unwrap_or_default();
                let new_head = rows.first().map(|(_, head)| head.as_slice());
                // This read also bounds memory: sled counts a page against its cache only when it
                // is read. A million blind writes took 4 GB.
                let old_head = read(db, key)?;

                replace_in_checksum(&mut mark.content, key, old_head.as_deref(), new_head);
                if let Some(running) = &mut verification
                    && running.is_past(key)
                {
                    replace_in_checksum(&mut running.content, key, old_head.as_deref(), new_head);
                }
                replace_rows(&mut writes, key, old_head.as_deref(), rows)?;
            }

            writes.insert(MARK_KEY, mark.to_bytes());
            db.apply_batch(writes).map_err(|error| fault_in(&error))?;
            db.flush().map_err(|error| fault_in(&error))?;
            // `flush` does not sync, and a commit must be durable before it is acknowledged.
            self.data.sync_all().map_err(|error| fault_of(&error))
        })?;

        self.mark = mark;
        self.count = verification;
        self.health.run(|| {
            self.commit_count
                .count(mark.commits)
                .map_err(|error| fault_of(&error))
        })
    }

    fn check(&self) -> Result<(), StoreFault> {
        let mut verification = Count::default();
        self.call(|db| {
            while verification.advance(db, self.mark)? == Counted::SoFar {}
            Ok(())
        })
    }

    fn count_on(&mut self) -> Result<Counted, StoreFault> {
        let Some(mut verification) = self.count.take() else {
            return Ok(Counted::All);
        };
        let counted = self.call(|db| verification.advance(db, self.mark))?;
        if counted == Counted::SoFar {
            self.count = Some(verification);
        }
        Ok(counted)
    }

    fn size_bytes(&self) -> u64 {
        crate::size_of_files_bytes(self.place.path())
    }

    fn engine(&self) -> &'static str {
        "sled"
    }
}

impl Drop for SledStore {
    fn drop(&mut self) {
        let Some(db) = self.db.take() else { return };
        if self.health.has_failed() {
            // Closing would write, and may wait for threads that are gone. The process is about to
            // end.
            std::mem::forget(db);
        } else {
            // Without a shutdown mark the next open assumes a crash, which costs only time.
            let _ = caught(|| {
                drop(db);
                // No shutdown mark is written while the verification after the last crash is
                // unfinished.
                if self.count.is_some() {
                    return Ok(());
                }
                shutdown_mark::leave(&self.place, self.mark.commits)
                    .map_err(|error| fault_of(&error))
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

    past_the_lock(open, is_locked)
        .inspect_err(|error| is_open_elsewhere.set(is_locked(error)))
        .map_err(|error| fault_in(&error))
}

fn read_or_create_mark(db: &::sled::Db, if_missing: IfMissing) -> Result<Mark, StoreFault> {
    if let Some(stored) = read(db, MARK_KEY)? {
        return Mark::from_bytes(&stored);
    }

    // sled treats a completely unreadable log as a new store.
    if if_missing == IfMissing::Fail || !db.is_empty() {
        return Err(damaged("the store's mark is gone"));
    }

    let mark = Mark::default();
    db.insert(MARK_KEY, mark.to_bytes())
        .map_err(|error| fault_in(&error))?;
    Ok(mark)
}

/// The value that has this head, with its slices if it has any.
fn assemble_value(db: &::sled::Db, key: &[u8], head: &[u8]) -> Result<Vec<u8>, StoreFault> {
    Head::read(head)?.value(key, |slice| read(db, slice))
}

/// Checks that the value under the key `owner` has a slice with this number.
fn verify_slice_owner(db: &::sled::Db, owner: &[u8], number: usize) -> Result<(), StoreFault> {
    let head = read(db, owner)?.ok_or_else(|| damaged("a slice belongs to no value"))?;
    if number >= Head::read(&head)?.slices() {
        return Err(damaged("a slice lies beyond the end of its value"));
    }
    Ok(())
}

fn replace_in_checksum(
    checksum: &mut Content,
    key: &[u8],
    old_head: Option<&[u8]>,
    new_head: Option<&[u8]>,
) {
    if let Some(head) = old_head {
        checksum.take(key, head);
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
        for number in new_slice_count..Head::read(old_head)?.slices() {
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
fn becomes_free(dir: &Path) -> bool {
    match File::open(dir.join(DATA_FILE)) {
        Ok(data) => past_the_lock(|| data.try_lock(), |_| true).is_ok(),
        Err(_) => true,
    }
}

/// Windows syncs only a file that is open for writing.
fn open_to_sync(path: &Path) -> io::Result<File> {
    File::options().write(true).open(path)
}

fn read(db: &::sled::Db, key: &[u8]) -> Result<Option<::sled::IVec>, StoreFault> {
    db.get(key).map_err(|error| fault_in(&error))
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
        if name.starts_with(SNAPSHOT) && name.ends_with(UNFINISHED) {
            fs::remove_file(&path)?;
        }
    }
    Ok(())
}

/// Finds the snapshots that sled refuses to read. Returns none while the store is open elsewhere,
/// since it could not be opened again.
fn unreadable_snapshots(dir: &Path) -> io::Result<Vec<PathBuf>> {
    let mut unreadable = Vec::new();
    let Some(data) = home::if_found(File::open(dir.join(DATA_FILE)))? else {
        return Ok(unreadable);
    };
    if past_the_lock(|| data.try_lock(), |_| true).is_err() {
        return Ok(unreadable);
    }

    for entry in fs::read_dir(dir)? {
        let entry = entry?;
        let is_snapshot = entry.file_name().to_string_lossy().starts_with(SNAPSHOT)
            && entry.file_type()?.is_file();
        if is_snapshot && !is_whole_snapshot(&fs::read(entry.path())?) {
            unreadable.push(entry.path());
        }
    }
    Ok(unreadable)
}

fn is_whole_snapshot(bytes: &[u8]) -> bool {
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
fn fault_in(error: &::sled::Error) -> StoreFault {
    match error {
        ::sled::Error::Io(error) => fault_of(error),
        ::sled::Error::Corruption { .. } => damaged("sled finds a checksum wrong"),
        ::sled::Error::Unsupported(_) => damaged("sled does not know these files' format"),
        ::sled::Error::ReportableBug(_) | ::sled::Error::CollectionNotFound(_) => {
            damaged("sled finds its files inconsistent")
        }
    }
}
