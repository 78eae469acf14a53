//! Types for records and imports in commands and answers.

use std::collections::{BTreeMap, HashSet};

use crate::{
    model::{
        codec::Coded,
        id::{ImportId, RelationshipId},
        path::{FieldName, FieldPath, Kind, RecordPath, Selector},
        time::Timestamp,
        value::Value,
    },
    step::table::Key,
};

/// The result of writing one field.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WrittenField {
    /// The field.
    pub path: FieldPath,
    /// Its version after the write.
    pub version: u64,
    /// The value is the same as before, so there is no new version to deliver.
    pub unchanged: bool,
    /// This write created the record, or created it again after a removal.
    pub made_record: bool,
}

/// A removed field, with its last version.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RemovedField {
    /// The field.
    pub path: FieldPath,
    /// Its last version.
    pub version: u64,
}

/// The removed fields of one record, and whom it was about.
#[derive(Clone, Debug)]
pub struct RecordRemoval {
    /// The record.
    pub record: RecordPath,
    /// Whom it was about.
    pub subject: RecordSubject,
    /// The fields that were removed.
    pub fields: Vec<RemovedField>,
}

/// Whom a record is about.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RecordSubject {
    /// The person whose home this is.
    Ours,
    /// A company's record that is about nobody. It is lent only by name, never under a `*`.
    Nobody,
    /// A company's record that every customer may have.
    Everybody,
    /// A company's record about one customer, who alone may have it.
    Peer(RelationshipId),
}

impl RecordSubject {
    /// Whether a record with this subject may be sent to `peer` under `selector`. A record about a
    /// customer goes only to that customer, and one about nobody only if the selector names it
    /// without `*`.
    #[must_use]
    pub fn may_go_to(self, peer: RelationshipId, selector: &Selector) -> bool {
        match self {
            Self::Ours | Self::Everybody => true,
            Self::Nobody => matches!(selector, Selector::Field(_)),
            Self::Peer(about) => about == peer,
        }
    }
}

/// The state of a running import, which the caller passes from page to page.
#[derive(Debug, Default)]
pub struct ImportProgress {
    /// The first page creates this id, and later pages repeat it.
    pub import: Option<ImportId>,
    /// Short tags of the records matched so far. Two items match the same record only if they share
    /// an identifier.
    pub matched_tags: HashSet<u64>,
    /// The records and customer numbers that the owner lets in although they were erased.
    pub allowed: Vec<String>,
}

impl ImportProgress {
    /// The state for another file of an existing import.
    #[must_use]
    pub fn new(import: Option<ImportId>) -> Self {
        Self {
            import,
            ..Self::default()
        }
    }

    /// Lets these records, and the rows with these customer numbers, in although they were erased.
    #[must_use]
    pub fn allowing(self, allowed: Vec<String>) -> Self {
        Self { allowed, ..self }
    }
}

/// How many records an import has read, and what became of them.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Default)]
pub struct ImportCounts {
    /// All records that were read.
    pub records: u64,
    /// Those that were created.
    pub new: u64,
    /// Those that changed an existing record.
    pub changed: u64,
    /// Those that changed nothing.
    pub unchanged: u64,
}

/// What a page of an import did, or would do.
#[derive(Debug, Default)]
pub struct ImportedView {
    /// What became of the page's records.
    pub counts: ImportCounts,
    /// How many of the unchanged records stay removed, because the person removed them and the file
    /// has nothing new.
    pub stay_removed: u64,
    /// How many of the new records were written whole, because nobody had to be notified of their
    /// fields.
    pub written_whole: u64,
    /// The first of the new and the changed ones.
    pub listed_records: Vec<ImportedRecordView>,
    /// The first of the changes that wait for the person's consent.
    pub held_back: Vec<HeldBackView>,
    /// How many more changes were held back than are listed.
    pub held_back_more: u64,
    /// Rows that were held back because their record is about somebody else. They count as
    /// unchanged.
    pub about_others: Vec<AboutOtherView>,
    /// Rows that were left out, whole or in part, because a customer had them erased.
    pub erased_rows: Vec<ErasedRowView>,
    /// In a dry run, how each field compares with the values that the matched records have.
    pub compared: BTreeMap<crate::model::path::FieldName, FieldComparison>,
    /// The state to pass to the next page.
    pub progress: ImportProgress,
}

/// How many known values of one field a file has, and how many of them it would replace.
#[derive(Clone, Debug, Default)]
pub struct FieldComparison {
    /// The file's values for which the matched record has a value too.
    pub known: u64,
    /// Those of them that differ.
    pub replaced: u64,
    /// The first value that would be replaced, and the file's.
    pub example: Option<(Value, Value)>,
}

/// A record that an import made or changed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ImportedRecordView {
    /// The record.
    pub record: RecordPath,
    /// What a person would call it, where it has a name.
    pub name: Option<String>,
    /// Whether the import created it.
    pub is_new: bool,
}

/// A change that is held back until the person agrees.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HeldBackView {
    /// The field.
    pub path: FieldPath,
    /// The petname of a peer that holds it. It is empty if the value is not lent.
    pub peer: String,
    /// The current value, if any.
    pub current: Option<Value>,
    /// The value after the change, or `None` if it would be removed.
    pub proposed: Option<Value>,
}

/// A row that would bring back what a customer had erased.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ErasedRowView {
    /// The record that it would write.
    pub record: RecordPath,
    /// The row's customer number, if that is what an erasure dropped.
    pub number: Option<String>,
}

/// A record that a row matches, although the row is about somebody else. No consent lets an import
/// write it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AboutOtherView {
    /// The record.
    pub record: RecordPath,
    /// Whom the record is about: a word for a peer, `everybody` or `nobody`.
    pub about: String,
}

/// The summary of one import.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ImportView {
    /// Its id.
    pub import: ImportId,
    /// When it ran.
    pub at: Timestamp,
    /// Its files, as a field's history names them.
    pub sources: Vec<String>,
    /// Records that it made.
    pub new: u64,
    /// Records that it changed.
    pub changed: u64,
    /// When it was undone, if it was.
    pub undone: Option<Timestamp>,
}

/// What undoing a page of an import did.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct UndoneView {
    /// The import.
    pub import: ImportView,
    /// How many records that it had created were removed.
    pub removed: u64,
    /// Records whose values are what they were before.
    pub restored: u64,
    /// Records that were changed or imported again since, and stay.
    pub kept: u64,
    /// The first of the changes that wait for the person's consent.
    pub held_back: Vec<HeldBackView>,
    /// How many more changes were held back than are listed.
    pub held_back_more: u64,
    /// The page after which to continue; none after the last.
    pub next: Option<Key>,
}

/// One value with its origin. The id in `path` is a pseudonym where only a column is lent.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FieldView {
    /// The field's path.
    pub path: String,
    /// Its value.
    pub value: Value,
    /// The value's version.
    pub version: u64,
    /// When it was written.
    pub at: Timestamp,
    /// Where it came from, such as a file's name.
    pub source: String,
    /// The petname of its lender or giver, if it is not our own.
    pub peer: Option<String>,
    /// The id of the grant under which we have it.
    pub grant: Option<String>,
    /// In a preview, the selector under which it would be lent.
    pub selector: Option<Selector>,
    /// Whom a company's record is about, if anybody: a typed name, an account, an id, or
    /// `everybody`.
    pub about: Option<String>,
}

impl FieldView {
    /// A view of a field of our own, which has no lender, grant or subject.
    #[must_use]
    pub fn new(path: String, value: Value, version: u64, at: Timestamp, source: String) -> Self {
        Self {
            path,
            value,
            version,
            at,
            source,
            peer: None,
            grant: None,
            selector: None,
            about: None,
        }
    }
}

/// A record as it is listed, without values.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RecordView {
    /// `kind/id`.
    pub id: String,
    /// Its kind.
    pub kind: Kind,
    /// The names of its fields.
    pub fields: Vec<String>,
    /// When it last changed.
    pub at: Timestamp,
    /// Whom a company's record is about, as in [`FieldView::about`].
    pub about: Option<String>,
}

/// A record with all its values, for an export.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ExportedRecord {
    /// Its path.
    pub record: RecordPath,
    /// Its fields.
    pub fields: Vec<(FieldName, FieldView)>,
    /// Whom a company's record is about, as in [`FieldView::about`].
    pub about: Option<String>,
    /// Who gave some of it unasked.
    pub giver: Option<RelationshipId>,
    /// The given fields that the person has not accepted.
    pub unaccepted: Vec<FieldName>,
}

impl ExportedRecord {
    /// A record that is about nobody and has no fields awaiting acceptance.
    #[must_use]
    pub fn new(record: RecordPath, fields: Vec<(FieldName, FieldView)>) -> Self {
        Self {
            record,
            fields,
            about: None,
            giver: None,
            unaccepted: Vec::new(),
        }
    }

    /// The size of its encoded values.
    #[must_use]
    pub fn size_bytes(&self) -> usize {
        self.fields
            .iter()
            .map(|(_, view)| view.value.encoded_len())
            .sum()
    }
}
