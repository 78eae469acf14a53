//! Reads of the rows under a prefix. They see the step's pending writes.
//!
//! A remote store gets hints about which rows will be read, so that it needs fewer round trips.

use super::{Tx, unseal};
use crate::{
    model::codec::Coded,
    step::{
        store::{Overlay, StoreResult, View},
        table::Key,
    },
};

impl Tx<'_> {
    /// Rows under a prefix, opened, in key order.
    pub fn scan<T: Coded>(
        &self,
        prefix: &Key,
        after: Option<&Key>,
        limit: usize,
    ) -> StoreResult<Vec<(Key, T)>> {
        self.scan_raw(prefix, after, limit)?
            .into_iter()
            .map(|(key, stored)| unseal(self.vault, key.as_bytes(), &stored).map(|row| (key, row)))
            .collect()
    }

    /// Rows under a prefix as they are stored.
    pub fn scan_raw(
        &self,
        prefix: &Key,
        after: Option<&Key>,
        limit: usize,
    ) -> StoreResult<Vec<(Key, Vec<u8>)>> {
        let rows = Overlay::new(self.view, &self.batch).scan(
            prefix.as_bytes(),
            after.map(Key::as_bytes),
            limit,
        )?;
        let size_bytes = rows
            .iter()
            .map(|(key, stored)| key.len() + stored.len())
            .sum();
        self.count_heavy_bytes(size_bytes);

        Ok(rows
            .into_iter()
            .map(|(key, stored)| (Key::from_stored(key), stored))
            .collect())
    }

    /// All rows under a prefix, with their keys.
    pub fn scan_all<T: Coded>(&self, prefix: &Key) -> StoreResult<Vec<(Key, T)>> {
        self.scan(prefix, None, usize::MAX)
    }

    /// All rows under a prefix, without their keys.
    pub(crate) fn scan_values<T: Coded>(&self, prefix: &Key) -> StoreResult<Vec<T>> {
        Ok(self
            .scan_all(prefix)?
            .into_iter()
            .map(|(_, row)| row)
            .collect())
    }

    /// All keys under a prefix. No row is opened.
    pub(crate) fn scan_keys(&self, prefix: &Key) -> StoreResult<Vec<Key>> {
        Ok(self
            .scan_raw(prefix, None, usize::MAX)?
            .into_iter()
            .map(|(key, _)| key)
            .collect())
    }

    /// Counts the rows under a prefix, and stops at `limit`.
    pub fn count_up_to(&self, prefix: &Key, limit: usize) -> StoreResult<usize> {
        Ok(self.scan_raw(prefix, None, limit)?.len())
    }

    /// Like [`Self::count_up_to`], for the rows after a key. A remote store counts them without
    /// sending them.
    pub(crate) fn count_after(
        &self,
        prefix: &Key,
        after: &Key,
        limit: usize,
    ) -> StoreResult<usize> {
        Overlay::new(self.view, &self.batch).count(prefix.as_bytes(), Some(after.as_bytes()), limit)
    }

    /// Whether there is a row under a prefix.
    pub fn has_any(&self, prefix: &Key) -> StoreResult<bool> {
        Ok(self.count_up_to(prefix, 1)? > 0)
    }

    /// Whether the store is on a server, so that a read can cost a round trip.
    pub(crate) fn is_remote(&self) -> bool {
        self.view.is_remote()
    }

    /// Lets a remote store fetch the rows of these ids in these tables with one round trip. Work
    /// that reads a few rows for each of many people calls it first.
    pub fn prefetch<Id: Into<[u8; 16]>>(
        &self,
        tables: impl IntoIterator<Item = impl Into<Key>>,
        ids: impl IntoIterator<Item = Id>,
    ) -> StoreResult<()> {
        if self.is_remote() {
            self.view.prefetch(&id_prefixes(tables, ids))
        } else {
            Ok(())
        }
    }

    /// Lets a remote store fetch the rows under these [`id_prefixes`] while the engine works.
    /// [`Self::prefetch`] must still be called for them.
    pub(crate) fn fetch_ahead(&self, prefixes: Vec<Vec<u8>>) {
        self.view.fetch_ahead(prefixes);
    }
}

/// The key prefix `table ‖ id` for every combination of these tables and ids, which a remote store
/// can prefetch.
pub(crate) fn id_prefixes<Id: Into<[u8; 16]>>(
    tables: impl IntoIterator<Item = impl Into<Key>>,
    ids: impl IntoIterator<Item = Id>,
) -> Vec<Vec<u8>> {
    let ids: Vec<[u8; 16]> = ids.into_iter().map(Into::into).collect();
    let mut prefixes = Vec::new();
    for table in tables.into_iter().map(Into::<Key>::into) {
        prefixes.extend(ids.iter().map(|id| [table.as_bytes(), id].concat()));
    }
    prefixes
}
