//! Reads of the rows under a prefix. They see the step's pending writes.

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
    pub fn scan<T: Coded>(&self, prefix: &Key, after: Option<&Key>, limit: usize) -> StoreResult<Vec<(Key, T)>> {
        self.scan_raw(prefix, after, limit)?
            .into_iter()
            .map(|(key, stored)| unseal(self.vault, key.as_bytes(), &stored).map(|row| (key, row)))
            .collect()
    }

    /// Rows under a prefix as they are stored.
    pub fn scan_raw(&self, prefix: &Key, after: Option<&Key>, limit: usize) -> StoreResult<Vec<(Key, Vec<u8>)>> {
        let rows = Overlay::new(self.view, &self.batch).scan(prefix.as_bytes(), after.map(Key::as_bytes), limit)?;
        self.weigh(rows.iter().map(|(key, stored)| key.len() + stored.len()).sum());
        Ok(rows.into_iter().map(|(key, stored)| (Key::from_stored(key), stored)).collect())
    }

    /// All rows under a prefix, with their keys.
    pub(crate) fn scan_all<T: Coded>(&self, prefix: &Key) -> StoreResult<Vec<(Key, T)>> {
        self.scan(prefix, None, usize::MAX)
    }

    /// All rows under a prefix, without their keys.
    pub(crate) fn rows<T: Coded>(&self, prefix: &Key) -> StoreResult<Vec<T>> {
        Ok(self.scan_all(prefix)?.into_iter().map(|(_, row)| row).collect())
    }

    /// All keys under a prefix. No row is opened.
    pub(crate) fn keys(&self, prefix: &Key) -> StoreResult<Vec<Key>> {
        Ok(self.scan_raw(prefix, None, usize::MAX)?.into_iter().map(|(key, _)| key).collect())
    }

    /// Counts the rows under a prefix, and stops at `limit`.
    pub(crate) fn count_up_to(&self, prefix: &Key, limit: usize) -> StoreResult<usize> {
        Ok(self.scan_raw(prefix, None, limit)?.len())
    }

    /// Whether there is a row under a prefix.
    pub(crate) fn has_any(&self, prefix: &Key) -> StoreResult<bool> {
        Ok(self.count_up_to(prefix, 1)? > 0)
    }
}
