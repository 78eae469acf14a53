//! A simulated disk that can crash, fill up, fail, or lie about syncing.
//!
//! Like the daemon's home, it holds the store's rows and the vault file. Commits are atomic. An
//! honest disk syncs every commit, and a lying one syncs none. [`SimDisk::all_writes`] can keep
//! every byte ever written, as an append-only store does.

use std::{
    collections::{BTreeMap, BTreeSet},
    ops::Bound,
    sync::{
        Arc,
        atomic::{AtomicUsize, Ordering},
    },
};

use allod_protocol::step::store::{Batch, Row, StoreFault, View};

/// What the disk does with the next commits.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Default)]
pub enum SyncBehaviour {
    /// Commits are kept.
    #[default]
    Honest,
    /// Commits are acknowledged but not synced, so a crash loses them all.
    Lying,
}

/// How a commit, or a vault file, is refused.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WriteFailure {
    /// The disk is full, and nothing was kept.
    Full,
    /// The sync failed, and nothing of it was kept.
    FailedAndLost,
    /// The sync failed but the data was kept, which nobody can tell before the next start.
    FailedAndKept,
}

impl WriteFailure {
    /// Whether it was kept all the same.
    fn keeps(self) -> bool {
        self == Self::FailedAndKept
    }

    fn fault(self) -> StoreFault {
        match self {
            Self::Full => StoreFault::Full,
            Self::FailedAndLost | Self::FailedAndKept => StoreFault::Io {
                detail: "the sync failed".to_owned(),
            },
        }
    }
}

/// Rows and vault, as a crash leaves them.
type Kept = (BTreeMap<Vec<u8>, Vec<u8>>, Vec<u8>);

/// One home directory.
#[derive(Clone, Default)]
pub struct SimDisk {
    rows: BTreeMap<Vec<u8>, Vec<u8>>,
    vault: Vec<u8>,
    mood: SyncBehaviour,
    /// What a crash of a lying disk goes back to.
    synced: Option<Box<Kept>>,
    refuse_next: Option<WriteFailure>,
    refuse_vault: Option<WriteFailure>,
    keeps_wreckage: bool,
    wreckage: BTreeSet<(Vec<u8>, Vec<u8>)>,
    /// How many commits were kept.
    pub commits: u64,
    rows_read: Arc<AtomicUsize>,
}

impl SimDisk {
    /// An empty disk with a vault file.
    #[must_use]
    pub fn new(vault: Vec<u8>) -> Self {
        Self {
            vault,
            ..Self::default()
        }
    }

    /// How many rows were looked up or scanned, here and in the copies of this disk.
    #[must_use]
    pub fn rows_read(&self) -> usize {
        self.rows_read.load(Ordering::Relaxed)
    }

    /// The vault file.
    #[must_use]
    pub fn vault(&self) -> &[u8] {
        &self.vault
    }

    /// Replaces the vault file, all or nothing.
    ///
    /// # Errors
    /// [`StoreFault`] if it was told to refuse.
    pub fn replace_vault(&mut self, bytes: Vec<u8>) -> Result<(), StoreFault> {
        let refused = self.refuse_vault.take();
        if refused.is_none_or(WriteFailure::keeps) {
            self.vault = bytes;
        }
        refused.map_or(Ok(()), |how| Err(how.fault()))
    }

    /// Keeps a batch, all or nothing.
    ///
    /// # Errors
    /// [`StoreFault`] if it was told to refuse.
    pub fn commit(&mut self, batch: &Batch) -> Result<(), StoreFault> {
        let refused = self.refuse_next.take();
        if refused.is_none_or(WriteFailure::keeps) {
            for (key, value) in batch.writes() {
                match value {
                    Some(value) => {
                        if self.keeps_wreckage {
                            self.wreckage.insert((key.to_vec(), value.to_vec()));
                        }
                        self.rows.insert(key.to_vec(), value.to_vec());
                    }
                    None => {
                        self.rows.remove(key);
                    }
                }
            }
            self.commits += 1;
        }
        refused.map_or(Ok(()), |how| Err(how.fault()))
    }

    /// The next commit is refused.
    pub fn refuse_next(&mut self, how: WriteFailure) {
        self.refuse_next = Some(how);
    }

    /// The next vault file is refused.
    pub fn refuse_vault(&mut self, how: WriteFailure) {
        self.refuse_vault = Some(how);
    }

    /// Clears pending failures.
    pub fn clear_failures(&mut self) {
        self.refuse_next = None;
        self.refuse_vault = None;
    }

    /// Starts or stops lying. Stopping syncs all unsynced commits.
    pub fn set_sync_behaviour(&mut self, mood: SyncBehaviour) {
        if mood != self.mood {
            self.mood = mood;
            self.synced = match mood {
                SyncBehaviour::Honest => None,
                SyncBehaviour::Lying => Some(Box::new((self.rows.clone(), self.vault.clone()))),
            };
        }
    }

    /// Simulates a power loss.
    pub fn crash(&mut self) {
        self.clear_failures();
        if let Some(synced) = &self.synced {
            (self.rows, self.vault) = (**synced).clone();
        }
    }

    /// Starts recording every write, including those that are later overwritten.
    pub fn record_all_writes(&mut self) {
        self.keeps_wreckage = true;
        self.wreckage.extend(
            self.rows
                .iter()
                .map(|(key, value)| (key.clone(), value.clone())),
        );
    }

    /// Whether [`SimDisk::record_all_writes`] was called.
    #[must_use]
    pub const fn records_all_writes(&self) -> bool {
        self.keeps_wreckage
    }

    /// Each key and value that was ever written since [`SimDisk::record_all_writes`], the present
    /// ones too.
    #[must_use]
    pub fn all_writes(&self) -> &BTreeSet<(Vec<u8>, Vec<u8>)> {
        &self.wreckage
    }

    /// The current rows.
    #[must_use]
    pub fn rows(&self) -> &BTreeMap<Vec<u8>, Vec<u8>> {
        &self.rows
    }
}

impl std::fmt::Debug for SimDisk {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "SimDisk({} rows, {:?})", self.rows.len(), self.mood)
    }
}

impl View for SimDisk {
    fn get(&self, key: &[u8]) -> Result<Option<Vec<u8>>, StoreFault> {
        self.rows_read.fetch_add(1, Ordering::Relaxed);
        Ok(self.rows.get(key).cloned())
    }

    fn scan(
        &self,
        prefix: &[u8],
        after: Option<&[u8]>,
        limit: usize,
    ) -> Result<Vec<Row>, StoreFault> {
        let start = match after {
            Some(key) if key >= prefix => Bound::Excluded(key),
            _ => Bound::Included(prefix),
        };
        let rows = self.rows.range::<[u8], _>((start, Bound::Unbounded));
        let within = rows
            .take_while(|(key, _)| key.starts_with(prefix))
            .take(limit);
        let found: Vec<Row> = within
            .map(|(key, value)| (key.clone(), value.clone()))
            .collect();
        self.rows_read.fetch_add(found.len(), Ordering::Relaxed);
        Ok(found)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn one(key: u8, value: u8) -> Batch {
        let mut batch = Batch::new();
        batch.put(vec![key], vec![value]);
        batch
    }

    #[test]
    fn an_honest_disk_keeps_what_it_acknowledged_and_a_lying_one_does_not() {
        let mut disk = SimDisk::new(vec![1]);
        disk.commit(&one(1, 1)).unwrap();
        disk.crash();
        assert_eq!(disk.get(&[1]).unwrap(), Some(vec![1]));
        disk.set_sync_behaviour(SyncBehaviour::Lying);
        disk.commit(&one(1, 2)).unwrap();
        disk.replace_vault(vec![2]).unwrap();
        disk.crash();
        assert_eq!(disk.get(&[1]).unwrap(), Some(vec![1]));
        assert_eq!(disk.vault(), [1]);
    }

    #[test]
    fn a_refused_commit_is_kept_or_not_and_an_error_either_way() {
        let mut disk = SimDisk::new(vec![]);
        for (how, kept) in [
            (WriteFailure::Full, false),
            (WriteFailure::FailedAndLost, false),
            (WriteFailure::FailedAndKept, true),
        ] {
            disk.refuse_next(how);
            assert!(disk.commit(&one(9, 9)).is_err(), "{how:?}");
            assert_eq!(disk.get(&[9]).unwrap().is_some(), kept, "{how:?}");
        }

        for (how, kept) in [
            (WriteFailure::Full, false),
            (WriteFailure::FailedAndLost, false),
            (WriteFailure::FailedAndKept, true),
        ] {
            disk.refuse_vault(how);
            assert!(disk.replace_vault(vec![7]).is_err(), "{how:?}");
            assert_eq!(disk.vault() == [7], kept, "{how:?}");
        }

        disk.commit(&one(8, 8)).unwrap();
        assert_eq!(disk.scan(&[], None, 9).unwrap().len(), 2);
        assert_eq!(disk.scan(&[], Some(&[8]), 9).unwrap().len(), 1);
    }

    #[test]
    fn wreckage_holds_what_was_overwritten() {
        let mut disk = SimDisk::new(vec![]);
        disk.record_all_writes();
        disk.commit(&one(1, 1)).unwrap();
        disk.commit(&one(1, 2)).unwrap();
        assert_eq!(disk.all_writes().len(), 2);
        assert_eq!(disk.rows().len(), 1);
    }
}
