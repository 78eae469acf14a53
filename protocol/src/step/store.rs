//! The storage interface that the engine needs: get, ordered prefix scan, and atomic durable
//! commit.
//!
//! Keys sort as bytes. A batch is on disk when `commit` returns. An adapter splits values that are
//! too long for its database, unseen by callers. Rows arrive sealed, so a store holds no secret.

use std::collections::BTreeMap;

/// The longest key, in bytes: every table's key is shorter.
pub const KEY_MAX_BYTES: usize = 128;

/// One key and its value.
pub type Row = (Vec<u8>, Vec<u8>);

/// The result of work that fails only if the store does.
pub type StoreResult<T> = Result<T, StoreFault>;

/// A storage failure, after which the process reports it and stops.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum StoreFault {
    /// The stored data is inconsistent.
    #[error("the store is damaged: {detail}")]
    Damaged {
        /// What was found.
        detail: String,
    },
    /// The disk is full, and nothing of the batch was written.
    #[error("the disk is full")]
    Full,
    /// The operating system refused to read, write or sync.
    #[error("the disk failed: {detail}")]
    Io {
        /// The error of the operating system or the database.
        detail: String,
    },
}

impl StoreFault {
    pub(crate) fn damaged(detail: &str) -> Self {
        Self::Damaged {
            detail: detail.to_owned(),
        }
    }
}

/// Read access to the last commit.
pub trait View {
    /// The value under `key`.
    fn get(&self, key: &[u8]) -> StoreResult<Option<Vec<u8>>>;

    /// Up to `limit` rows whose key begins with `prefix`, in key order, strictly after `after` if
    /// it is given.
    fn scan(&self, prefix: &[u8], after: Option<&[u8]>, limit: usize) -> StoreResult<Vec<Row>>;

    /// How many rows [`View::scan`] would return.
    fn count(&self, prefix: &[u8], after: Option<&[u8]>, limit: usize) -> StoreResult<usize> {
        Ok(self.scan(prefix, after, limit)?.len())
    }

    /// Whether a read can cost a round trip, so that [`View::prefetch`] is worth preparing.
    fn is_remote(&self) -> bool {
        false
    }

    /// Hints that the first few rows under each prefix are about to be read. It changes no answer.
    fn prefetch(&self, _prefixes: &[Vec<u8>]) -> StoreResult<()> {
        Ok(())
    }

    /// Hints what the next [`View::prefetch`] will ask for, so that it can be fetched meanwhile. It
    /// changes no answer.
    fn fetch_ahead(&self, _prefixes: Vec<Vec<u8>>) {}
}

/// How far the store's check has come since it was opened.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CheckProgress {
    /// It is not finished.
    Unfinished,
    /// It has covered all that the last shutdown requires.
    Finished,
}

/// A store that can be read and written.
pub trait Store: View + Send {
    /// Applies the batch, all or nothing, and returns when it is durable.
    ///
    /// # Errors
    /// [`StoreFault`]: nothing of the batch may be taken as written, and the store is not used
    /// again.
    fn commit(&mut self, batch: &Batch) -> StoreResult<()>;

    /// Reads all rows and checks their consistency.
    ///
    /// # Errors
    /// [`StoreFault::Damaged`] with what was found.
    fn check(&self) -> StoreResult<()>;

    /// Continues the check after an unclean shutdown for a few milliseconds, so that reads and
    /// commits can run in between.
    ///
    /// # Errors
    /// As [`Store::check`], at the end of the check or as soon as it finds damage.
    fn continue_check(&mut self) -> StoreResult<CheckProgress> {
        Ok(CheckProgress::Finished)
    }

    /// Bytes on the disk.
    fn size_bytes(&self) -> u64;

    /// The engine's name: `sled`, `redb` or `memory`.
    fn engine(&self) -> &'static str;
}

/// Writes that are committed atomically. A key written twice keeps the later value.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Batch {
    writes: BTreeMap<Vec<u8>, Option<Vec<u8>>>,
    size_bytes: usize,
}

impl Batch {
    /// An empty batch.
    #[must_use]
    pub fn new() -> Self {
        Self::default()
    }

    /// Stores `value` under `key`.
    pub fn put(&mut self, key: Vec<u8>, value: Vec<u8>) {
        #[cfg(test)]
        assert!(key.len() <= KEY_MAX_BYTES, "a key of {} bytes", key.len());
        self.size_bytes += key.len() + value.len();
        self.writes.insert(key, Some(value));
    }

    /// Removes `key`.
    pub fn delete(&mut self, key: Vec<u8>) {
        self.size_bytes += key.len();
        self.writes.insert(key, None);
    }

    /// Adds all writes of `later`.
    pub fn append(&mut self, later: Batch) {
        self.size_bytes += later.size_bytes;
        self.writes.extend(later.writes);
    }

    /// Nothing to write.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.writes.is_empty()
    }

    /// How many keys are written.
    #[must_use]
    pub fn len(&self) -> usize {
        self.writes.len()
    }

    /// About how many bytes are written.
    #[must_use]
    pub fn size_bytes(&self) -> usize {
        self.size_bytes
    }

    /// This batch's write to `key`, if any. `Some(None)` is a deletion.
    #[must_use]
    pub fn written(&self, key: &[u8]) -> Option<Option<&[u8]>> {
        self.writes.get(key).map(Option::as_deref)
    }

    /// All writes in key order; `None` deletes.
    pub fn writes(&self) -> impl Iterator<Item = (&[u8], Option<&[u8]>)> {
        self.writes
            .iter()
            .map(|(key, value)| (key.as_slice(), value.as_deref()))
    }
}

/// A view with writes on top that are not committed yet.
#[derive(Clone, Copy)]
pub struct Overlay<'a> {
    below: &'a dyn View,
    above: &'a Batch,
}

impl<'a> Overlay<'a> {
    /// `below` as it will be once `above` is committed.
    #[must_use]
    pub fn new(below: &'a dyn View, above: &'a Batch) -> Self {
        Self { below, above }
    }
}

impl View for Overlay<'_> {
    fn get(&self, key: &[u8]) -> StoreResult<Option<Vec<u8>>> {
        match self.above.written(key) {
            Some(written) => Ok(written.map(<[u8]>::to_vec)),
            None => self.below.get(key),
        }
    }

    /// Scans the stored rows, and merges the batch's puts and deletions into them.
    fn scan(&self, prefix: &[u8], after: Option<&[u8]>, limit: usize) -> StoreResult<Vec<Row>> {
        // Appending a zero gives the first key after `after`.
        let start = match after {
            Some(key) => [key, &[0]].concat(),
            None => prefix.to_vec(),
        };
        let above: Vec<_> = self
            .above
            .writes
            .range(start..)
            .take_while(|(key, _)| key.starts_with(prefix))
            .collect();
        if above.is_empty() {
            return self.below.scan(prefix, after, limit);
        }

        // The batch may delete rows that are read here, so more than `limit` are read.
        let stored_limit = limit.saturating_add(above.len());
        let stored = self.below.scan(prefix, after, stored_limit)?;
        let mut rows: BTreeMap<Vec<u8>, Vec<u8>> = stored.into_iter().collect();
        let is_complete = rows.len() < stored_limit;
        let last = rows.keys().next_back().cloned();

        for (key, value) in above {
            // Stored rows after the last one read are unknown, so later keys are left to the next
            // page.
            if !is_complete && last.as_ref().is_some_and(|last| key > last) {
                break;
            }
            match value {
                Some(value) => rows.insert(key.clone(), value.clone()),
                None => rows.remove(key),
            };
        }
        Ok(rows.into_iter().take(limit).collect())
    }

    /// Lets the underlying view count the rows, unless the batch writes under `prefix`.
    fn count(&self, prefix: &[u8], after: Option<&[u8]>, limit: usize) -> StoreResult<usize> {
        match self.above.writes.range(prefix.to_vec()..).next() {
            Some((key, _)) if key.starts_with(prefix) => Ok(self.scan(prefix, after, limit)?.len()),
            _ => self.below.count(prefix, after, limit),
        }
    }

    fn is_remote(&self) -> bool {
        self.below.is_remote()
    }

    fn prefetch(&self, prefixes: &[Vec<u8>]) -> StoreResult<()> {
        self.below.prefetch(prefixes)
    }

    fn fetch_ahead(&self, prefixes: Vec<Vec<u8>>) {
        self.below.fetch_ahead(prefixes);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    struct Below(BTreeMap<Vec<u8>, Vec<u8>>);

    impl View for Below {
        fn get(&self, key: &[u8]) -> StoreResult<Option<Vec<u8>>> {
            Ok(self.0.get(key).cloned())
        }

        fn scan(&self, prefix: &[u8], after: Option<&[u8]>, limit: usize) -> StoreResult<Vec<Row>> {
            Ok(self
                .0
                .iter()
                .filter(|(key, _)| {
                    key.starts_with(prefix) && after.is_none_or(|after| key.as_slice() > after)
                })
                .take(limit)
                .map(|(key, value)| (key.clone(), value.clone()))
                .collect())
        }
    }

    fn keys(rows: &[Row]) -> Vec<u8> {
        rows.iter().map(|(key, _)| key[1]).collect()
    }

    #[test]
    fn an_overlay_scans_as_if_its_batch_were_committed() {
        let below = Below(
            [1u8, 3, 5, 7]
                .into_iter()
                .map(|n| (vec![9, n], vec![n]))
                .collect(),
        );
        let mut above = Batch::new();
        above.delete(vec![9, 3]);
        above.put(vec![9, 4], vec![4]);
        above.put(vec![9, 8], vec![8]);
        above.put(vec![8, 8], vec![8]);
        let view = Overlay::new(&below, &above);
        assert_eq!(keys(&view.scan(&[9], None, 10).unwrap()), [1, 4, 5, 7, 8]);
        assert_eq!(keys(&view.scan(&[9], None, 2).unwrap()), [1, 4]);
        assert_eq!(
            keys(&view.scan(&[9], Some(&[9, 4]), 10).unwrap()),
            [5, 7, 8]
        );
        assert_eq!(view.get(&[9, 3]).unwrap(), None);
        assert_eq!(view.get(&[9, 4]).unwrap(), Some(vec![4]));
    }
}
