//! Reads, lists and writes our own records and their history.
//!
//! A record with its current fields is one row in a pack. Each superseded version and each long
//! value has a row of its own. A version number is never reused within a record, even if the record
//! is removed and created again.

pub mod answers;
pub(crate) mod events;
pub mod files;
pub mod identities;
pub mod import_digests;
pub mod labels;
mod packing;
pub mod writing;

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

pub use self::writing::insert_record;
pub use self::writing::{remove, set};
pub(crate) use self::writing::{remove_address, replace_address, write_field};
use crate::{
    model::{
        codec::Coded,
        id::RelationshipId,
        limits::EXPORT_PAGE_MAX_BYTES,
        path::{FieldName, FieldPath, Kind, ONLY_FOR, RecordId, RecordPath},
        refusal::Refusal,
        relay::ComputedAnswer,
        suggest,
        time::Timestamp,
        value::Value,
    },
    peer::subject::{self, SubjectIndexRow, is_company},
    step::{
        command::{
            ExportedRecord, FieldView, Listing, Page, RecordView, RemovedField, WrittenField,
        },
        store::{StoreFault, StoreResult},
        table::{Key, Table},
        tx::{StepResult, Tx},
    },
};

/// The version of the built-in field `id`, which never changes.
pub(crate) const ID_VERSION: u64 = 1;

/// The source of values that a person typed.
pub const SOURCE_TYPED: &str = "typed";
/// The prefix of the source of a value from the person's own export. The file's name follows.
pub const SOURCE_OWN_EXPORT: &str = "export:";
/// The prefix of a given value's source. The giver's petname follows.
pub const SOURCE_GIVEN: &str = "given:";

/// A record with its current fields, in order of name.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RecordRow {
    /// Its kind.
    pub kind: Kind,
    pub(crate) id: RecordId,
    /// The highest version that any of its fields ever had.
    last_version: u64,
    /// Its fields, sorted by name.
    pub fields: Vec<FieldRow>,
}

impl RecordRow {
    /// Its path.
    pub fn path(&self) -> RecordPath {
        RecordPath {
            kind: self.kind.clone(),
            id: self.id.clone(),
        }
    }
}

/// One version of a field.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct FieldRow {
    /// Its name in the record.
    pub name: FieldName,
    value: StoredValue,
    /// The number of its current version.
    pub version: u64,
    /// When that was written.
    pub at: Timestamp,
    /// Where that came from.
    pub source: String,
}

impl FieldRow {
    /// Its value, unless that has a row of its own.
    pub(crate) const fn inline_value(&self) -> Option<&Value> {
        match &self.value {
            StoredValue::Inline(value) => Some(value),
            StoredValue::Separate => None,
        }
    }
}

/// Where a field's value is stored.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
enum StoredValue {
    /// In the record's row.
    Inline(Value),
    /// In a row of its own, because it is long.
    Separate,
}

/// A superseded version of a field.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct VersionRow(pub FieldRow);

impl Coded for VersionRow {}

/// The last version of a removed record, or of one that stopped being about a peer.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
struct TombstoneRow {
    last_version: u64,
}

impl Coded for TombstoneRow {}

/// How many records and fields the store holds.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct Counts {
    /// The number of records.
    pub records: u64,
    /// The number of their current fields.
    pub fields: u64,
}

impl Coded for Counts {}

/// A field's value at one version, as lending needs it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct VersionedValue {
    /// The value.
    pub value: Value,
    /// Its version.
    pub version: u64,
    /// When it was written.
    pub at: Timestamp,
}

/// Loads the stored number of our records and fields.
pub fn load_counts(tx: &Tx<'_>) -> StoreResult<Counts> {
    Ok(tx.get(&Key::meta("counts"))?.unwrap_or_default())
}

/// Returns the store key of a record's row, and the record's tag, which is its blinded path.
fn key_and_tag(tx: &Tx<'_>, record: &RecordPath) -> (Key, [u8; 16]) {
    let tag = tx.record_tag(record);
    (Key::record(tx.kind_tag(&record.kind), tag), tag)
}

/// Reads a record's row, if the record exists.
pub fn find_row(tx: &Tx<'_>, record: &RecordPath) -> StoreResult<Option<RecordRow>> {
    let (key, _) = key_and_tag(tx, record);
    tx.get_packed(&key)
}

/// Whether no record has this tag (a blinded path), and none with it was removed before this step.
/// `kind` is the tag of the record's kind.
pub fn is_tag_unused(tx: &Tx<'_>, kind: [u8; 8], tag: [u8; 16]) -> StoreResult<bool> {
    let was_removed = tx.had_rows(Table::Tombstones)? && tx.has(&Key::tombstone(tag))?;
    Ok(!was_removed && !tx.has_packed::<RecordRow>(&Key::record(kind, tag))?)
}

/// Reads a record's row, and refuses if there is none.
fn require_row(tx: &Tx<'_>, record: &RecordPath) -> StepResult<RecordRow> {
    match find_row(tx, record)? {
        Some(row) => Ok(row),
        None => Err(Refusal::NoRecord {
            record: record.to_string(),
        }
        .into()),
    }
}

/// Records that a record stops being about a peer, by storing the last version that was about that
/// peer. The fields that this step has just `written` already belong to the new subject.
pub(crate) fn mark_subject_changed(
    tx: &mut Tx<'_>,
    record: &RecordPath,
    written: &[WrittenField],
) -> StoreResult<()> {
    let Some(row) = find_row(tx, record)? else {
        return Ok(());
    };

    let first_new_version = written
        .iter()
        .filter(|field| !field.unchanged && field.path.record == *record)
        .map(|field| field.version)
        .min();
    let last_version = match first_new_version {
        Some(version) => version.saturating_sub(1),
        None => row.last_version,
    };

    let key = Key::last_about_another(tx.record_tag(record));
    tx.put(&key, &TombstoneRow { last_version });
    Ok(())
}

/// The last version from the time when a record was about another peer, or 0.
pub(crate) fn last_version_about_another(tx: &Tx<'_>, record: &RecordPath) -> StoreResult<u64> {
    let row: Option<TombstoneRow> = tx.get(&Key::last_about_another(tx.record_tag(record)))?;
    Ok(row.map_or(0, |row| row.last_version))
}

/// The value of this version of a field, which is read from its own row if it is long.
pub fn load_value(tx: &Tx<'_>, path: &FieldPath, field: &FieldRow) -> StoreResult<Value> {
    match &field.value {
        StoredValue::Inline(value) => Ok(value.clone()),
        StoredValue::Separate => {
            let key = Key::long_value(
                tx.record_tag(&path.record),
                tx.field_tag(&path.field),
                field.version,
            );
            tx.get(&key)?
                .ok_or_else(|| StoreFault::damaged("a long value is missing"))
        }
    }
}

/// A field's current value, if there is one. The built-in field `id` holds the record's id, at
/// [`ID_VERSION`]. A computed answer has the value that was disclosed last.
pub fn current_value(tx: &Tx<'_>, path: &FieldPath) -> StoreResult<Option<VersionedValue>> {
    if let Some(answer) = ComputedAnswer::from_path(path) {
        return answers::find_newest(tx, answer, |_, _| true);
    }
    let Some(row) = find_row(tx, &path.record)? else {
        return Ok(None);
    };
    current_value_in(tx, &row, &path.field)
}

/// Whether a field has a value, or an earlier one in its history.
pub fn has_history(tx: &Tx<'_>, path: &FieldPath) -> StoreResult<bool> {
    let versions = Key::versions_of(tx.record_tag(&path.record), tx.field_tag(&path.field));
    Ok(current_value(tx, path)?.is_some() || tx.has_any(&versions)?)
}

/// Like [`current_value`], for a record whose row was already read.
pub fn current_value_in(
    tx: &Tx<'_>,
    row: &RecordRow,
    field: &FieldName,
) -> StoreResult<Option<VersionedValue>> {
    if field.is_id() {
        let created_at = row
            .fields
            .iter()
            .map(|field| field.at)
            .min()
            .unwrap_or_default();
        return Ok(Some(VersionedValue {
            value: Value::text(row.id.as_str()),
            version: ID_VERSION,
            at: created_at,
        }));
    }

    let path = row.path().field(field.clone());
    match row.fields.iter().find(|candidate| candidate.name == *field) {
        Some(found) => Ok(Some(VersionedValue {
            value: load_value(tx, &path, found)?,
            version: found.version,
            at: found.at,
        })),
        None => Ok(None),
    }
}

/// A field as it was at one version, unless it was removed since.
pub(crate) fn value_at_version(
    tx: &Tx<'_>,
    path: &FieldPath,
    version: u64,
) -> StoreResult<Option<VersionedValue>> {
    if let Some(answer) = ComputedAnswer::from_path(path) {
        return answers::find_newest(tx, answer, |_, candidate| candidate == version);
    }

    let superseded_key = Key::version(
        tx.record_tag(&path.record),
        tx.field_tag(&path.field),
        version,
    );
    match tx.get::<VersionRow>(&superseded_key)? {
        Some(VersionRow(field)) => Ok(Some(VersionedValue {
            value: load_value(tx, path, &field)?,
            version,
            at: field.at,
        })),
        None => Ok(current_value(tx, path)?.filter(|current| current.version == version)),
    }
}

/// Where this version of a field came from. The version must exist.
pub(crate) fn source_of_version(tx: &Tx<'_>, path: &FieldPath, version: u64) -> StepResult<String> {
    let page = Page {
        limit: 1,
        after: Some((version + 1).to_string()),
    };
    let found = history(tx, path, &page)?.items.pop();
    Ok(found.map(|field| field.source).unwrap_or_default())
}

fn to_field_view(tx: &Tx<'_>, path: &FieldPath, field: &FieldRow) -> StoreResult<FieldView> {
    Ok(FieldView::new(
        path.to_string(),
        load_value(tx, path, field)?,
        field.version,
        field.at,
        field.source.clone(),
    ))
}

/// Reads one field of ours.
///
/// # Errors
/// [`Refusal::NoRecord`] or [`Refusal::NoField`].
pub fn read_field(tx: &Tx<'_>, path: &FieldPath) -> StepResult<FieldView> {
    let row = require_row(tx, &path.record)?;
    find_field_view(tx, &row, path)?.ok_or_else(|| no_field_refusal(&row, path).into())
}

/// Returns the view of one field of a record whose row was already read, including the built-in
/// field `id`. `None` if the record has no such field.
fn find_field_view(
    tx: &Tx<'_>,
    row: &RecordRow,
    path: &FieldPath,
) -> StoreResult<Option<FieldView>> {
    let about = subject::subject_name(tx, &path.record)?;
    if path.field.is_id()
        && let Some(present) = current_value_in(tx, row, &path.field)?
    {
        let view = FieldView::new(
            path.to_string(),
            present.value,
            present.version,
            present.at,
            SOURCE_TYPED.into(),
        );
        return Ok(Some(FieldView { about, ..view }));
    }

    let Some(found) = row.fields.iter().find(|field| field.name == path.field) else {
        return Ok(None);
    };

    Ok(Some(FieldView {
        about,
        ..to_field_view(tx, path, found)?
    }))
}

/// Builds the refusal for a field that a record lacks. It suggests the most similar name among the
/// record's fields.
fn no_field_refusal(row: &RecordRow, path: &FieldPath) -> Refusal {
    let name = path.field.as_str();
    let nearest = suggest::nearest_name(name, row.fields.iter().map(|field| field.name.as_str()));
    Refusal::NoField {
        record: path.record.to_string(),
        field: name.to_owned(),
        nearest: nearest.unwrap_or_default(),
    }
}

/// Reads all fields of one record of ours.
///
/// # Errors
/// [`Refusal::NoRecord`].
pub fn read_fields(tx: &Tx<'_>, record: &RecordPath) -> StepResult<Vec<FieldView>> {
    let row = require_row(tx, record)?;
    let about = subject::subject_name(tx, record)?;
    let mut views = Vec::with_capacity(row.fields.len());
    for field in &row.fields {
        let path = record.field(field.name.clone());
        views.push(FieldView {
            about: about.clone(),
            ..to_field_view(tx, &path, field)?
        });
    }
    Ok(views)
}

/// A page of our records, of one kind or of all. The cursor is a record's path.
pub fn list(tx: &Tx<'_>, kind: Option<&Kind>, page: &Page) -> StepResult<Listing<RecordView>> {
    let Listing { items: rows, next } = list_rows(tx, kind, page)?;
    let items = rows
        .iter()
        .map(|row| to_record_view(tx, row))
        .collect::<Result<_, _>>()?;
    Ok(Listing { items, next })
}

/// A page of rows, of one kind or of all.
fn list_rows(tx: &Tx<'_>, kind: Option<&Kind>, page: &Page) -> StepResult<Listing<RecordRow>> {
    let found = scan_page(tx, kind, page)?;
    Ok(page.collect(found.into_iter(), |row| row.path().to_string()))
}

/// What `data list` shows of one record.
pub fn describe(tx: &Tx<'_>, record: &RecordPath) -> StepResult<RecordView> {
    let row = require_row(tx, record)?;
    Ok(to_record_view(tx, &row)?)
}

fn to_record_view(tx: &Tx<'_>, row: &RecordRow) -> StoreResult<RecordView> {
    let record = row.path();
    let field_names = row
        .fields
        .iter()
        .map(|field| field.name.to_string())
        .collect();
    let last_change = row.fields.iter().map(|field| field.at).max();
    Ok(RecordView {
        id: record.to_string(),
        kind: row.kind.clone(),
        fields: field_names,
        at: last_change.unwrap_or_default(),
        about: subject::subject_name(tx, &record)?,
    })
}

/// Reads the rows for a page of our records, of one kind or of all. It returns one row more than
/// the page holds, so that the caller sees whether there is a next page.
pub(crate) fn scan_page(
    tx: &Tx<'_>,
    kind: Option<&Kind>,
    page: &Page,
) -> StepResult<Vec<RecordRow>> {
    let after = match &page.after {
        Some(cursor) => {
            let record: RecordPath = cursor
                .parse()
                .map_err(|error| Refusal::bad_path(cursor, &error))?;
            let (key, _) = key_and_tag(tx, &record);
            Some(key)
        }
        None => None,
    };
    let limit = page.limit.saturating_add(1);
    let Some(kind) = kind else {
        let rows = tx.scan_packed(&Key::table(Table::Records), after.as_ref(), limit)?;
        return Ok(rows.into_iter().map(|(_, row)| row).collect());
    };

    // The bucket comes before the kind in a key, so each bucket needs its own scan.
    let kind_tag = tx.kind_tag(kind);
    let mut found = Vec::new();
    for bucket in after.as_ref().map_or(0, Key::bucket)..=u8::MAX {
        let prefix = Key::records_of(bucket, kind_tag);
        let start = after.as_ref().filter(|key| key.bucket() == bucket);
        let rows = tx.scan_packed(&prefix, start, limit - found.len())?;
        found.extend(rows.into_iter().map(|(_, row)| row));
        if found.len() >= limit {
            break;
        }
    }
    Ok(found)
}

/// Up to `limit` records of a kind, after this one. [`scan_covered`] selects those that a `*`
/// covers for a peer.
pub(crate) fn scan_kind(
    tx: &Tx<'_>,
    kind: &Kind,
    after: Option<&RecordPath>,
    limit: usize,
) -> StepResult<Vec<RecordRow>> {
    let page = Page {
        limit,
        after: after.map(ToString::to_string),
    };
    let mut rows = scan_page(tx, Some(kind), &page)?;
    rows.truncate(limit);
    Ok(rows)
}

/// Reads up to `limit` values of each of `fields`, from the records of a kind that a column (`*`)
/// covers for `peer`. Returns one list for each field, in order, without the paths that
/// `is_left_out` accepts.
///
/// One scan serves all columns, since a peer chooses how many it asks for.
pub fn read_columns(
    tx: &Tx<'_>,
    peer: Option<RelationshipId>,
    kind: &Kind,
    fields: &[&FieldName],
    limit: usize,
    is_left_out: impl Fn(&FieldPath) -> StoreResult<bool>,
) -> StepResult<Vec<Vec<FieldView>>> {
    const ROWS_AT_ONCE: usize = 1_000;
    let mut columns: Vec<Vec<FieldView>> = vec![Vec::new(); fields.len()];
    let mut after = None;
    loop {
        let rows = scan_covered(tx, peer, kind, after.as_ref(), ROWS_AT_ONCE)?;
        for row in &rows {
            for (name, views) in fields.iter().copied().zip(&mut columns) {
                let has_field = name.is_id() || row.fields.iter().any(|field| field.name == *name);
                if !has_field || views.len() >= limit {
                    continue;
                }
                let path = row.path().field(name.clone());
                if !is_left_out(&path)? {
                    views.extend(find_field_view(tx, row, &path)?);
                }
            }
        }

        let are_all_full = columns.iter().all(|views| views.len() >= limit);
        if rows.len() < ROWS_AT_ONCE || are_all_full {
            return Ok(columns);
        }
        after = rows.last().map(RecordRow::path);
    }
}

/// All versions of a field, newest first. The cursor is a version number.
pub fn history(tx: &Tx<'_>, path: &FieldPath, page: &Page) -> StepResult<Listing<FieldView>> {
    let record_tag = tx.record_tag(&path.record);
    let field_tag = tx.field_tag(&path.field);
    let row = require_row(tx, &path.record)?;
    let current = row.fields.iter().find(|field| field.name == path.field);
    let mut versions: Vec<FieldRow> = tx
        .scan_all::<VersionRow>(&Key::versions_of(record_tag, field_tag))?
        .into_iter()
        .map(|(_, VersionRow(field))| field)
        .collect();
    versions.extend(current.cloned());
    if versions.is_empty() {
        return Err(no_field_refusal(&row, path).into());
    }

    versions.reverse();
    let before: u64 = match &page.after {
        Some(cursor) => cursor.parse().map_err(|_| Refusal::BadPath {
            path: cursor.clone(),
            why: "a cursor of history is a version".to_owned(),
        })?,
        None => u64::MAX,
    };
    let older = versions.iter().filter(|field| field.version < before);
    let Listing { items, next } = page.collect(older, |field| field.version.to_string());

    let items = items
        .into_iter()
        .map(|field| to_field_view(tx, path, field))
        .collect::<Result<_, _>>()?;
    Ok(Listing { items, next })
}

/// Every field of a record, including its id, with its version.
pub(crate) fn field_versions(tx: &Tx<'_>, record: &RecordPath) -> StepResult<Vec<RemovedField>> {
    let row = require_row(tx, record)?;
    let mut all: Vec<RemovedField> = row
        .fields
        .into_iter()
        .map(|field| RemovedField {
            path: record.field(field.name),
            version: field.version,
        })
        .collect();

    all.push(RemovedField {
        path: record.field(FieldName::id()),
        version: ID_VERSION,
    });
    Ok(all)
}

/// Returns a page of whole records with their values. The page ends early after
/// [`EXPORT_PAGE_MAX_BYTES`], unless its limit is `usize::MAX`.
pub fn export(
    tx: &Tx<'_>,
    kind: Option<&Kind>,
    page: &Page,
) -> StepResult<Listing<ExportedRecord>> {
    let Listing { items: rows, next } = list_rows(tx, kind, page)?;
    let mut items = Vec::<ExportedRecord>::new();
    let mut bytes = 0;
    for row in rows {
        if bytes > EXPORT_PAGE_MAX_BYTES && page.limit < usize::MAX {
            let next = items.last().map(|last| last.record.to_string());
            return Ok(Listing { items, next });
        }

        let exported = export_row(tx, row)?;
        bytes += exported.size_bytes();
        items.push(exported);
    }
    Ok(Listing { items, next })
}

/// Moves a row's values into an export, and reads its long ones.
fn export_row(tx: &Tx<'_>, row: RecordRow) -> StoreResult<ExportedRecord> {
    let record = RecordPath {
        kind: row.kind,
        id: row.id,
    };
    let mut fields = Vec::with_capacity(row.fields.len());
    for field in row.fields {
        let path = [
            record.kind.as_str(),
            record.id.as_str(),
            field.name.as_str(),
        ]
        .join("/");
        let value = match field.value {
            StoredValue::Inline(value) => value,
            StoredValue::Separate => load_value(tx, &record.field(field.name.clone()), &field)?,
        };
        let field_view = FieldView::new(path, value, field.version, field.at, field.source);
        fields.push((field.name, field_view));
    }

    let about = subject::subject_name(tx, &record)?;
    Ok(ExportedRecord {
        about,
        ..ExportedRecord::new(record, fields)
    })
}

/// Counts all records and fields by reading them, to check what [`load_counts`] returns.
pub fn recount(tx: &Tx<'_>) -> StoreResult<Counts> {
    let mut counts = Counts::default();
    let mut after = None;
    loop {
        let page =
            tx.scan_packed::<RecordRow>(&Key::table(Table::Records), after.as_ref(), 1_000)?;
        for (_, row) in &page {
            counts.records += 1;
            counts.fields += u64::try_from(row.fields.len()).expect("a record holds few fields");
        }
        match page.last() {
            Some((key, _)) if page.len() == 1_000 => after = Some(key.clone()),
            _ => return Ok(counts),
        }
    }
}

/// The record that holds what we fill in for this peer alone.
pub(crate) fn record_only_for(peer: RelationshipId) -> RecordPath {
    RecordPath {
        kind: Kind::parse(ONLY_FOR).expect("it is a kind's name"),
        id: RecordId::parse(&peer.to_full_string())
            .expect("an id has only letters, digits and a hyphen"),
    }
}

/// Reads up to `limit` records of a kind that a column (`*`) covers for `peer`, continuing after
/// the record `after`.
///
/// In a person's home those are all records of the kind. In a company's they are the records about
/// that peer or about everybody. Of the kind `only_for`, a peer gets only the record that has its
/// id.
pub(crate) fn scan_covered(
    tx: &Tx<'_>,
    peer: Option<RelationshipId>,
    kind: &Kind,
    after: Option<&RecordPath>,
    limit: usize,
) -> StepResult<Vec<RecordRow>> {
    if kind.as_str() == ONLY_FOR {
        // A peer has one record of this kind at most, so there is only a first page.
        let Some(peer) = peer else {
            return Ok(Vec::new());
        };
        if after.is_some() || limit == 0 {
            return Ok(Vec::new());
        }

        return Ok(find_row(tx, &record_only_for(peer))?.into_iter().collect());
    }

    if is_company(tx)? {
        Ok(scan_about_peer_or_everybody(tx, peer, kind, after, limit)?)
    } else {
        scan_kind(tx, kind, after, limit)
    }
}

/// Merges a company's records about a peer with those about everybody, in the order of their tags.
fn scan_about_peer_or_everybody(
    tx: &Tx<'_>,
    peer: Option<RelationshipId>,
    kind: &Kind,
    after: Option<&RecordPath>,
    limit: usize,
) -> StoreResult<Vec<RecordRow>> {
    let kind = tx.kind_tag(kind);
    let after = after.map(|record| tx.record_tag(record));
    // In the index, `None` stands for everybody.
    let mut subjects = vec![None];
    if peer.is_some() {
        subjects.push(peer);
    }

    let mut tags = BTreeSet::new();
    for about in subjects {
        let start = after.map(|record| Key::record_about(about, kind, record));
        let rows = tx.scan::<SubjectIndexRow>(
            &Key::records_of_kind_about(about, kind),
            start.as_ref(),
            limit,
        )?;
        tags.extend(rows.iter().map(|(key, _)| key.indexed_record_tag()));
    }

    let missing = || StoreFault::damaged("a record about somebody is missing");
    tags.into_iter()
        .take(limit)
        .map(|tag| tx.get_packed(&Key::record(kind, tag))?.ok_or_else(missing))
        .collect()
}
