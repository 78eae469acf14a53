//! Limits how much data an import may produce from a file.
//!
//! The readers count while they work, and the node counts again what they send. The unit is roughly
//! a byte of a decoded record, so that a million empty fields count like one long text.

use allod_platform::sandbox::Stopped;
use allod_protocol::model::{
    path::FieldName,
    value::{Scalar, Value},
};

use super::{
    ImportError, ImportItem, Records,
    limits::{COLLECTED_ORIGINALS_BYTES, COLLECTED_RATIO_MAX, LABEL_MAX_BYTES, PRODUCED_BYTES},
};

/// The overhead of a record, and of each text or value in it.
const RECORD_BYTES: usize = 192;
const PART_BYTES: usize = 32;

/// The error for a file that exceeds its budget.
pub(super) const BUDGET_EXCEEDED: ImportError = ImportError::Stopped {
    file: String::new(),
    why: Stopped::Output,
};

/// How much more a file may produce.
pub struct Budget {
    /// `None` once it is exceeded.
    remaining_bytes: Option<u64>,
    /// How many more bytes of documents, such as PDFs, may be stored on disk as originals.
    originals_bytes: u64,
}

impl Budget {
    /// The budget for reading one file of `file_bytes` bytes. It puts no limit on originals.
    pub(super) fn for_file(file_bytes: usize) -> Self {
        Self {
            remaining_bytes: Some(PRODUCED_BYTES.for_size(file_bytes as u64)),
            originals_bytes: u64::MAX,
        }
    }

    /// The budget that all members of a collected file share. Nobody chose to import it, so it is
    /// less than their separate budgets.
    #[must_use]
    pub fn for_collected(file_bytes: u64) -> Self {
        let bytes = file_bytes.saturating_mul(COLLECTED_RATIO_MAX);
        Self {
            remaining_bytes: Some(PRODUCED_BYTES.for_size(bytes)),
            originals_bytes: bytes.max(COLLECTED_ORIGINALS_BYTES),
        }
    }

    /// Charges a document of this size, such as a PDF, that would be stored as an original. Returns
    /// false, and charges nothing, if there is no room for it.
    pub fn charge_original(&mut self, bytes: usize) -> bool {
        let Some(remaining) = self.originals_bytes.checked_sub(bytes as u64) else {
            return false;
        };
        self.originals_bytes = remaining;
        true
    }

    /// Counts whole records, and returns whether the budget still holds.
    pub fn charge_records(&mut self, items: &Records) -> bool {
        items.iter().all(|item| {
            self.charge_record(&item)
                && item
                    .fields
                    .iter()
                    .all(|(_, value)| self.charge_value(value))
        })
    }

    /// Counts a value, and returns whether the budget still holds.
    pub(super) fn charge_value(&mut self, value: &Value) -> bool {
        let size_of = |scalar: &Scalar| match scalar {
            Scalar::Text(text) => PART_BYTES + text.len(),
            Scalar::Bytes(bytes) => PART_BYTES + bytes.len(),
            _ => PART_BYTES,
        };
        let bytes = match value {
            Value::Scalar(scalar) => size_of(scalar),
            Value::List(items) => PART_BYTES + items.iter().map(size_of).sum::<usize>(),
            Value::Map(pairs) => pairs
                .iter()
                .map(|(name, scalar)| PART_BYTES + name.len() + size_of(scalar))
                .sum(),
        };
        self.charge(bytes)
    }

    /// Counts a record without its values, and returns whether the budget still holds.
    pub(super) fn charge_record(&mut self, item: &ImportItem) -> bool {
        let names = item
            .fields
            .iter()
            .map(|(name, _): &(FieldName, Value)| name.as_str());
        let others = item
            .identity
            .source_id
            .iter()
            .chain(&item.identity.natural_keys)
            .chain(&item.about)
            .map(String::as_str);
        let texts = names.chain(others).chain([item.record.id.as_str()]);
        self.charge(RECORD_BYTES + texts.map(|text| PART_BYTES + text.len()).sum::<usize>())
    }

    /// Subtracts `bytes` from the budget. Returns false if the budget is exceeded, which is final.
    fn charge(&mut self, bytes: usize) -> bool {
        self.remaining_bytes = self
            .remaining_bytes
            .and_then(|left| left.checked_sub(bytes as u64));
        self.remaining_bytes.is_some()
    }
}

/// Shortens a text that each record of a file repeats, such as an account. A shortened one ends in
/// `…`.
pub(super) fn truncate_label(text: &str) -> String {
    if text.len() <= LABEL_MAX_BYTES {
        return text.to_owned();
    }
    let end = text.floor_char_boundary(LABEL_MAX_BYTES - '…'.len_utf8());
    format!("{}…", &text[..end])
}
