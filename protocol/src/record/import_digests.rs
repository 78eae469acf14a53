//! The last imported values of fields that the person has since edited or removed.
//!
//! Importing the same file again must not undo the person's changes. An untouched field still holds
//! the imported value. For the others a keyed digest is stored, which reveals only equality.

use serde::{Deserialize, Serialize};

use crate::{
    model::{codec::Coded, path::FieldName, value::Value},
    step::{store::StoreResult, table::Key, tx::Tx},
};

/// Pairs of a blinded field name and a value's digest.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
struct DigestsRow(Vec<([u8; 8], [u8; 8])>);

impl Coded for DigestsRow {}

/// The digests of one record.
#[derive(Debug)]
pub struct ImportDigests {
    key: Key,
    row: DigestsRow,
    was_stored: bool,
    changed: bool,
}

impl ImportDigests {
    /// The digests of a record that was never imported.
    pub fn empty(record: [u8; 16]) -> Self {
        Self {
            key: Key::import_digests(record),
            row: DigestsRow::default(),
            was_stored: false,
            changed: false,
        }
    }

    /// Loads the digests of the record with this tag. They are empty if none are stored.
    pub fn load(tx: &Tx<'_>, record: [u8; 16]) -> StoreResult<Self> {
        let key = Key::import_digests(record);
        let row: Option<DigestsRow> = tx.get(&key)?;
        Ok(Self {
            key,
            was_stored: row.is_some(),
            row: row.unwrap_or_default(),
            changed: false,
        })
    }

    /// Whether no field has a digest.
    pub fn is_empty(&self) -> bool {
        self.row.0.is_empty()
    }

    /// The digest of the value that was last imported into this field.
    pub fn get(&self, tx: &Tx<'_>, name: &FieldName) -> Option<[u8; 8]> {
        if self.is_empty() {
            return None;
        }
        let tag = tx.field_tag(name);
        self.row
            .0
            .iter()
            .find(|(field, _)| *field == tag)
            .map(|(_, digest)| *digest)
    }

    /// Whether any field was imported with this value.
    pub fn contains_value(&self, tx: &Tx<'_>, value: &Value) -> bool {
        let digest = tx.value_tag(value);
        self.row.0.iter().any(|(_, known)| *known == digest)
    }

    /// Remembers the value that was imported into this field.
    pub fn insert(&mut self, tx: &Tx<'_>, name: &FieldName, value: &Value) {
        self.set(tx.field_tag(name), Some(tx.value_tag(value)));
    }

    /// Sets the digest of the field with this tag, or removes it if `digest` is `None`.
    pub fn set(&mut self, field: [u8; 8], digest: Option<[u8; 8]>) {
        let count_before = self.row.0.len();
        self.row.0.retain(|(existing, _)| *existing != field);
        self.changed |= self.row.0.len() != count_before;

        if let Some(digest) = digest {
            self.row.0.push((field, digest));
            self.changed = true;
        }
    }

    /// Removes all digests. [`Self::save`] then deletes the stored row.
    pub fn clear(&mut self) {
        self.changed |= self.was_stored;
        self.row.0.clear();
    }

    /// Writes the row if it changed, or deletes it if it became empty.
    pub fn save(self, tx: &mut Tx<'_>) {
        if !self.changed {
            return;
        }
        if self.row.0.is_empty() {
            tx.delete(&self.key);
        } else {
            tx.put(&self.key, &self.row);
        }
    }
}
