//! A page of an import, which is written in one step.

use allod_protocol::step::command::{Consent, ImportItem, ImportOrigin, ImportProgress};

/// The blinded names of the record that an item proposes. A plan has found that its identities lead
/// nowhere else.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PlannedRecord {
    pub(crate) kind: [u8; 8],
    pub(crate) tag: [u8; 16],
}

/// A page of an import. Repeating it changes nothing.
#[derive(Debug, Default)]
pub struct ImportPage {
    /// The records of this page.
    pub items: Vec<ImportItem>,
    /// What the plan has found for the first items, one for each. The others are matched.
    pub planned: Vec<PlannedRecord>,
    /// Where its values come from, as the history of a field shows it.
    pub source: String,
    /// Says what would happen, and writes nothing.
    pub dry_run: bool,
    /// Whether lent and typed values may change. If not, those changes are held back.
    pub consent: Consent,
    /// How the file came.
    pub origin: ImportOrigin,
    /// Each item has all fields of its record, so that imported fields which it lacks are removed.
    pub has_whole_records: bool,
    /// The file's single record is the person's own. Only such a record goes to `contact/me`.
    pub is_me: bool,
    /// The state that the previous page returned.
    pub progress: ImportProgress,
}
