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
    checksum::Content,
    commit_count,
    commit_count::CommitCount,
    damaged, fault_of,
    panic_guard::{Health, caught},
    past_the_lock,
    rollback::Former,
    shutdown_mark, slices,
    slices::Head,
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

/// The checksum of the rows up to a key.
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
    /// Opens the store in `dir`. A missing one is created unless it `must_exist`.
    pub(super) fn open(dir: &Path, must_exist: bool) -> Result<Self, StoreFault> {
        let former = Former::read(dir).map_err(|error| fault_of(&error))?;
        match Self::open_or_restore(dir, must_exist, Verified::Later, &former) {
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
        let io = |error: io::Error| fault_of(&error);
        let unreadable = unreadable_snapshots(dir).map_err(io)?;
        let is_counted = shutdown_mark::read(dir).map_err(io)?.is_some()
            || commit_count::at_least(dir).map_err(io)? > 0;
        if unreadable.is_empty() || !is_counted {
            return Ok(None);
        }

        if !former.holds_files() {
            let trial = dir.join(TRIAL);
            let tried = copy_without(dir, &unreadable, &trial)
                .map_err(io)
                .and_then(|()| {
                    Self::try_open(&trial, true, Verified::AtOnce, &Cell::default()).map(drop)
                });
            let removed = home::remove(&trial).map_err(io);
            tried.and(removed)?;
        }

        unreadable
            .iter()
            .try_for_each(fs::remove_file)
            .map_err(io)
            .inspect_err(|_| former.restore())?;
        let store = Self::open_or_restore(dir, true, Verified::AtOnce, former)?;
        tracing::warn!(
            files = unreadable.len(),
            "an unreadable snapshot of the database was removed: all data was read from its log and checked, and \
             nothing is lost"
        );
        Ok(Some(store))
    }

    fn open_or_restore(
        dir: &Path,
        must_exist: bool,
        verified: Verified,
        former: &Former,
    ) -> Result<Self, StoreFault> {
        let elsewhere = Cell::new(false);
        Self::try_open(dir, must_exist, verified, &elsewhere).inspect_err(|_| {
            // If another process has the store open, we changed nothing, and our copy may be stale.
            // Nor is half of it put back while a lock keeps us from the data file.
            if !elsewhere.get() && (!LOCKS_ARE_MANDATORY || becomes_free(dir)) {
                former.restore();
            }
        })
    }

    /// `elsewhere` is set if another process has the store open.
    fn try_open(
        dir: &Path,
        must_exist: bool,
        verified: Verified,
        elsewhere: &Cell<bool>,
    ) -> Result<Self, StoreFault> {
        let place = Pinned::of(dir).map_err(|error| fault_of(&error))?;
        let ended = shutdown_mark::read(dir).map_err(|error| fault_of(&error))?;
        let commit_count = CommitCount::open(dir).map_err(|error| fault_of(&error))?;
        let config = ::sled::Config::new()
            .path(dir)
            .cache_capacity(CACHE_BYTES)
            .flush_every_ms(None)
            .mode(::sled::Mode::LowSpace);
        let (db, data, mark) = caught(|| {
            let open = || {
                remove_unfinished_snapshots(dir)?;
                config.open()
            };
            let db = past_the_lock(open, is_locked)
                .inspect_err(|error| elsewhere.set(is_locked(error)))
                .map_err(|error| fault_in(&error))?;
            let data = open_to_sync(&dir.join(DATA_FILE)).map_err(|error| fault_of(&error))?;
            let mark = match read(&db, MARK_KEY)? {
                Some(mark) => Mark::from_bytes(&mark)?,
                // sled treats a completely unreadable log as a new store.
                None if must_exist || !db.is_empty() => {
                    return Err(damaged("the store's mark is gone"));
                }
                None => {
                    db.insert(MARK_KEY, Mark::default().to_bytes())
                        .map_err(|error| fault_in(&error))?;
                    Mark::default()
                }
            };

            if ended.is_some_and(|commits| commits != mark.commits)
                || commit_count.at_least() > mark.commits
            {
                return Err(damaged("the last commits are missing"));
            }

            db.flush().map_err(|error| fault_in(&error))?;
            Ok((db, data, mark))
        })?;
        let health = Health::default();

        let mut store = Self {
            db: Some(db),
            data,
            place,
            mark,
            commit_count,
            count: None,
            health,
        };

        store
            .health
            .run(|| store.data.sync_all().map_err(|error| fault_of(&error)))?;

        // This also runs after a clean shutdown, since one failed read can make sled skip part of
        // its log.
        if verified == Verified::AtOnce || store.size_bytes() <= COUNTED_AT_OPEN_MAX_BYTES {
            store.check().inspect_err(|_| store.close_for_rollback())?;
        } else if ended.is_none() {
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
        if let Some(db) = self.db.take_if(|_| LOCKS_ARE_MANDATORY) {
            let _ = std::thread::Builder::new().spawn(move || {
                caught(|| {
                    drop(db);
                    Ok(())
                })
            });
        }
    }

    /// Syncs sled's other files and the directory, since an open may have created them or replaced
    /// the snapshot.
    fn sync_files(&self) -> io::Result<()> {
        open_to_sync(&self.place.path().join("conf"))?.sync_all()?;
        home::sync_directory(self.place.path())?;
        shutdown_mark::remove(self.place.path())
    }

    fn call<T>(
        &self,
        call: impl FnOnce(&::sled::Db) -> Result<T, StoreFault>,
    ) -> Result<T, StoreFault> {
        self.health.run(|| {
            call(
                self.db
                    .as_ref()
                    .expect("the engine leaves only when the store is dropped"),
            )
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
        let counts = stored
            .strip_prefix(LAYOUT)
            .and_then(<[u8]>::split_first_chunk::<8>);
        counts
            .and_then(|(commits, content)| Some((*commits, content.try_into().ok()?)))
            .map(|(commits, content)| Self {
                commits: u64::from_be_bytes(commits),
                content: Content::from_bytes(content),
            })
            .ok_or_else(|| damaged("the store's mark is none of this version"))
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
                bytes += Head::read(&stored)?
                    .value(&key, |slice| read(db, slice))?
                    .len();
                self.content.add(&key, &stored);
            } else if let Some((owner, number)) = slices::slice_of(&key) {
                // sled evicts only after 16,384 reads, and a range reads each page once. This
                // bounds what it holds.
                read(db, &key)?;
                let head =
                    read(db, owner)?.ok_or_else(|| damaged("a slice belongs to no value"))?;
                if number >= Head::read(&head)?.slices() {
                    return Err(damaged("a slice lies beyond the end of its value"));
                }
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
        self.call(|db| {
            let stored = read(db, key)?;
            stored
                .map(|stored| Head::read(&stored)?.value(key, |slice| read(db, slice)))
                .transpose()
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
            let slices = vec![RESERVED_TABLE];
            let behind = start.clone().max(vec![RESERVED_TABLE + 1]);
            let before = (start < slices).then(|| db.range(start..slices));
            let rows = before.into_iter().flatten().chain(db.range(behind..));
            let rows = rows.map(|row| row.map_err(|error| fault_in(&error)));
            crate::beginning_with(prefix, rows, |(key, _)| key.as_ref())
                .take(limit)
                .map(|row| {
                    let (key, stored) = row?;
                    let value = Head::read(&stored)?.value(&key, |slice| read(db, slice))?;
                    Ok((key.to_vec(), value))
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
        let mut count = self.count.take();
        self.call(|db| {
            let mut writes = ::sled::Batch::default();
            for (key, value) in batch.writes() {
                let new = value
                    .map(|value| slices::rows_of(key, value))
                    .unwrap_or_default();

                // This read also bounds memory: sled counts a page against its cache only when it
                // is read. A million blind writes took 4 GB.
                let old = read(db, key)?;
                for content in [Some(&mut mark.content), passed(&mut count, key)]
                    .into_iter()
                    .flatten()
                {
                    old.iter().for_each(|old| content.take(key, old));
                    new.first()
                        .iter()
                        .for_each(|(key, head)| content.add(key, head));
                }

                if let Some(old) = old {
                    // Remove the slices beyond the new ones, and the head if the row is deleted.
                    for number in new.len().saturating_sub(1)..Head::read(&old)?.slices() {
                        writes.remove(slices::slice_key(key, number));
                    }
                    if new.is_empty() {
                        writes.remove(key);
                    }
                }

                for (key, stored) in new {
                    writes.insert(key, stored);
                }
            }

            writes.insert(MARK_KEY, mark.to_bytes());
            db.apply_batch(writes).map_err(|error| fault_in(&error))?;
            db.flush().map_err(|error| fault_in(&error))?;
            // `flush` does not sync, and a commit must be durable before it is acknowledged.
            self.data.sync_all().map_err(|error| fault_of(&error))
        })?;
        self.mark = mark;
        self.count = count;
        self.health.run(|| {
            self.commit_count
                .count(mark.commits)
                .map_err(|error| fault_of(&error))
        })
    }

    fn check(&self) -> Result<(), StoreFault> {
        let mut count = Count::default();
        self.call(|db| {
            while count.advance(db, self.mark)? == Counted::SoFar {}
            Ok(())
        })
    }

    fn count_on(&mut self) -> Result<Counted, StoreFault> {
        let Some(mut count) = self.count.take() else {
            return Ok(Counted::All);
        };
        let counted = self.call(|db| count.advance(db, self.mark))?;
        if counted == Counted::SoFar {
            self.count = Some(count);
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

/// Waits a moment until nobody has locked the data file.
fn becomes_free(dir: &Path) -> bool {
    File::open(dir.join(DATA_FILE)).map_or(true, |data| {
        past_the_lock(|| data.try_lock(), |_| true).is_ok()
    })
}

/// Windows syncs only a file that is open for writing.
fn open_to_sync(path: &Path) -> io::Result<File> {
    File::options().write(true).open(path)
}

/// The running verification's checksum, if the verification has passed this key.
fn passed<'a>(count: &'a mut Option<Count>, key: &[u8]) -> Option<&'a mut Content> {
    count
        .as_mut()
        .filter(|count| count.is_past(key))
        .map(|count| &mut count.content)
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
    matches!(error, ::sled::Error::Io(error) if error.to_string().starts_with("could not acquire lock"))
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
