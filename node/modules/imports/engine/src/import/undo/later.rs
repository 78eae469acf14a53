//! What other imports have brought since the one that is undone.

use std::collections::BTreeMap;

use allod_protocol::model::{id::ImportId, time::Timestamp};

/// The records that imports have changed or brought again, by their tags.
#[derive(Debug, Default)]
pub struct LaterImports(pub(crate) BTreeMap<[u8; 16], Vec<LaterEntry>>);

/// An import that has changed a record, or brought it again.
#[derive(Debug)]
pub(crate) struct LaterEntry {
    pub(crate) import: ImportId,
    pub(crate) at: Timestamp,
    /// The tags of the fields to which it brought the value that another import had changed them to.
    pub(crate) repeated: Vec<[u8; 8]>,
}

impl LaterImports {
    /// The imports of the record with this tag that are not older than `at`.
    pub(crate) fn since(
        &self,
        record: [u8; 16],
        at: Timestamp,
    ) -> impl Iterator<Item = &LaterEntry> {
        let entries = self.0.get(&record).into_iter().flatten();
        entries.filter(move |entry| entry.at >= at)
    }
}
