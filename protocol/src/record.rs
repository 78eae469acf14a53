//! Our own records: written, read, listed, remembered, removed.
//!
//! A record is one row with its present fields; each superseded version is a row of its own; values too long for a row stand apart. A
//! version number is given once per record, also if the record is removed and made again.

mod brought;
pub mod import;
use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

use brought::Brought;

use crate::{
    about::{self, AmongRow, Whose, is_companys},
    alike,
    codec::Coded,
    command::{ExportedRecord, FieldView, Input, Listing, Page, RecordView, SetItem, Written},
    id::RelationshipId,
    limits::FIELDS_PER_RECORD_MAX,
    path::{FieldName, FieldPath, ID_FIELD, Kind, RecordId, RecordPath},
    refusal::Refusal,
    store::StoreFault,
    table::{Key, Table},
    time::Timestamp,
    tx::{Stop, Tx},
    value::{Type, Value},
};

/// Values whose encoding is longer than this stand in a row of their own, in bytes: a record's row stays small whatever it holds.
const INLINE_MAX_BYTES: usize = 1_024;

/// An id never changes: one version for as long as the record stands.
pub const ID_VERSION: u64 = 1;

/// What a person typed.
pub const SOURCE_TYPED: &str = "typed";

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct RecordRow {
    pub(crate) kind: Kind,
    pub(crate) id: RecordId,
    last_version: u64,
    pub(crate) fields: Vec<FieldRow>,
}

impl Coded for RecordRow {}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct FieldRow {
    pub(crate) name: FieldName,
    value: Kept,
    pub(crate) version: u64,
    pub(crate) at: Timestamp,
    pub(crate) source: String,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
enum Kept {
    Here(Value),
    Apart,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
struct VersionRow(FieldRow);

impl Coded for VersionRow {}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
struct GraveRow {
    last_version: u64,
}

impl Coded for GraveRow {}

/// How much there is.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct Counts {
    pub records: u64,
    pub fields: u64,
}

impl Coded for Counts {}

/// A field's present value, as lending needs it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Present {
    pub value: Value,
    pub version: u64,
    pub at: Timestamp,
}

/// The counts of the store.
pub fn counts(tx: &Tx<'_>) -> Result<Counts, StoreFault> {
    Ok(tx.get(&Key::meta("counts"))?.unwrap_or_default())
}

fn count(tx: &mut Tx<'_>, change: impl FnOnce(&mut Counts)) -> Result<(), StoreFault> {
    let mut counts = counts(tx)?;
    change(&mut counts);
    tx.put(&Key::meta("counts"), &counts);
    Ok(())
}

fn key_of(tx: &Tx<'_>, record: &RecordPath) -> (Key, [u8; 16]) {
    let tag = tx.record_tag(record);
    (Key::record(tx.kind_tag(&record.kind), tag), tag)
}

pub(crate) fn row_of(tx: &Tx<'_>, record: &RecordPath) -> Result<Option<RecordRow>, StoreFault> {
    tx.get(&key_of(tx, record).0)
}

/// Notes that a record stops being about a peer. Its versions up to here were about that peer, except those just `written`.
pub(crate) fn changes_hands(tx: &mut Tx<'_>, record: &RecordPath, written: &[Written]) -> Result<(), StoreFault> {
    let Some(row) = row_of(tx, record)? else { return Ok(()) };
    let new = written.iter().filter(|one| !one.unchanged && one.path.record == *record);
    let last_version = new.map(|one| one.version.saturating_sub(1)).min().unwrap_or(row.last_version);
    let key = Key::last_about_another(tx.record_tag(record));
    tx.put(&key, &GraveRow { last_version });
    Ok(())
}

/// The last version from before a record changed hands, or 0.
pub(crate) fn last_about_another(tx: &Tx<'_>, record: &RecordPath) -> Result<u64, StoreFault> {
    let row: Option<GraveRow> = tx.get(&Key::last_about_another(tx.record_tag(record)))?;
    Ok(row.map_or(0, |row| row.last_version))
}

/// Writes fields, all or none.
///
/// # Errors
/// [`Stop::Refused`] for the first that cannot be written.
pub fn set(tx: &mut Tx<'_>, items: &[SetItem]) -> Result<Vec<Written>, Stop> {
    let mut written = Vec::with_capacity(items.len());
    for item in items {
        let path = item.path.to_string();
        if item.path.field.is_id() {
            return Err(Refusal::IdIsBuiltIn { path }.into());
        }
        let present = row_of(tx, &item.path.record)?
            .and_then(|row| row.fields.into_iter().find(|field| field.name == item.path.field));
        let value = match &item.input {
            Input::Typed(value) => value.clone().checked(),
            Input::Written { text, readings } => {
                let present_type = match &present {
                    Some(field) => Some(load(tx, &item.path, field)?.kind_of()),
                    None => None,
                };
                let expected = item.explicit.or(item.schema).or(present_type).unwrap_or(Type::Text);
                match readings.iter().find(|reading| reading.kind_of() == expected) {
                    Some(reading) => reading.clone().checked(),
                    None => Value::parse(expected, text),
                }
            }
        };
        let value = value.map_err(|error| Refusal::bad_value(&path, &error))?;
        written.push(write(tx, &item.path, value, SOURCE_TYPED)?);
    }
    Ok(written)
}

/// Counts what came to be.
fn add(tx: &mut Tx<'_>, added: Counts) -> Result<(), StoreFault> {
    if added == Counts::default() {
        return Ok(());
    }
    count(tx, |counts| {
        counts.records += added.records;
        counts.fields += added.fields;
    })
}

pub(crate) fn write(tx: &mut Tx<'_>, path: &FieldPath, value: Value, source: &str) -> Result<Written, Stop> {
    let mut writing = Writing::begin(tx, &path.record, Graves::Some)?;
    let written = writing.write(tx, &path.field, value, source)?;
    let added = writing.finish(tx);
    add(tx, added)?;
    Ok(written)
}

/// One record under way: its row is read once and written once, however many of its fields change.
struct Writing<'r> {
    record: &'r RecordPath,
    key: Key,
    tag: [u8; 16],
    row: RecordRow,
    is_new: bool,
    fields_before: usize,
    changed: bool,
    /// What imports brought, once that matters.
    brought: Option<Brought>,
}

impl<'r> Writing<'r> {
    fn begin(tx: &Tx<'_>, record: &'r RecordPath, graves: Graves) -> Result<Self, StoreFault> {
        Self::of(tx, record, row_of(tx, record)?, graves)
    }

    /// The same, of a record whose row was read.
    fn of(tx: &Tx<'_>, record: &'r RecordPath, row: Option<RecordRow>, graves: Graves) -> Result<Self, StoreFault> {
        let (key, tag) = key_of(tx, record);
        let (row, is_new) = match row {
            Some(row) => (row, false),
            None => {
                let grave: Option<GraveRow> = match graves {
                    Graves::None => None,
                    Graves::Some => tx.get(&Key::grave(tag))?,
                };
                let row = RecordRow {
                    kind: record.kind.clone(),
                    id: record.id.clone(),
                    last_version: grave.map_or(0, |grave| grave.last_version),
                    fields: Vec::new(),
                };
                (row, true)
            }
        };
        let fields_before = row.fields.len();
        Ok(Self { record, key, tag, row, is_new, fields_before, changed: false, brought: None })
    }

    fn place(&self, name: &FieldName) -> Result<usize, usize> {
        self.row.fields.binary_search_by(|field| field.name.cmp(name))
    }

    /// Whether the field has this value already.
    fn holds(&self, tx: &Tx<'_>, name: &FieldName, value: &Value) -> Result<bool, StoreFault> {
        match self.place(name) {
            Ok(place) => self.is_at(tx, place, value),
            Err(_) => Ok(false),
        }
    }

    fn is_at(&self, tx: &Tx<'_>, place: usize, value: &Value) -> Result<bool, StoreFault> {
        let field = &self.row.fields[place];
        match &field.value {
            Kept::Here(present) => Ok(present == value),
            Kept::Apart => Ok(load(tx, &self.record.field(field.name.clone()), field)? == *value),
        }
    }

    /// The field's value, if it has one.
    fn value(&self, tx: &Tx<'_>, name: &FieldName) -> Result<Option<Value>, StoreFault> {
        let Ok(place) = self.place(name) else { return Ok(None) };
        load(tx, &self.record.field(name.clone()), &self.row.fields[place]).map(Some)
    }

    fn write(&mut self, tx: &mut Tx<'_>, name: &FieldName, value: Value, source: &str) -> Result<Written, Stop> {
        let path = self.record.field(name.clone());
        if let Ok(place) = self.place(name) {
            let present = &self.row.fields[place];
            // The same criteria are new when they are stated for the next customer.
            let is_restated = name.as_str().ends_with(crate::rights::CONCLUDED)
                && present.version <= last_about_another(tx, self.record)?;
            if !is_restated && present.source == source && self.is_at(tx, place, &value)? {
                return Ok(Written { path, version: present.version, unchanged: true, made_record: false });
            }
        }
        self.note_typed(tx, name, source)?;
        self.put(tx, name, value, source, tx.wall())
    }

    /// What a person types over is remembered as what the last import brought; what an import writes is so by itself.
    fn note_typed(&mut self, tx: &Tx<'_>, name: &FieldName, source: &str) -> Result<(), StoreFault> {
        if source != SOURCE_TYPED {
            if let Some(brought) = &mut self.brought {
                brought.put(tx.field_tag(name), None);
            }
            return Ok(());
        }
        let Ok(place) = self.place(name) else { return Ok(()) };
        if self.row.fields[place].source != SOURCE_TYPED
            && let Some(value) = self.value(tx, name)?
        {
            let mut brought = match self.brought.take() {
                Some(brought) => brought,
                None => Brought::load(tx, self.tag)?,
            };
            brought.note(tx, name, &value);
            self.brought = Some(brought);
        }
        Ok(())
    }

    fn put(
        &mut self,
        tx: &mut Tx<'_>,
        name: &FieldName,
        value: Value,
        source: &str,
        at: Timestamp,
    ) -> Result<Written, Stop> {
        let place = self.place(name);
        if let Ok(place) = place {
            let present = &self.row.fields[place];
            let field_tag = tx.field_tag(name);
            tx.put(&Key::version(self.tag, field_tag, present.version), &VersionRow(present.clone()));
        } else if self.row.fields.len() >= FIELDS_PER_RECORD_MAX {
            let most = u64::try_from(FIELDS_PER_RECORD_MAX).expect("the limit fits 64 bits");
            return Err(Refusal::TooManyFields { record: self.record.to_string(), most }.into());
        }
        self.row.last_version += 1;
        self.changed = true;
        let version = self.row.last_version;
        let value = if value.encoded_bytes() > INLINE_MAX_BYTES {
            let field_tag = tx.field_tag(name);
            tx.put(&Key::long_value(self.tag, field_tag, version), &value);
            Kept::Apart
        } else {
            Kept::Here(value)
        };
        let field = FieldRow { name: name.clone(), value, version, at, source: source.to_owned() };
        match place {
            Ok(place) => self.row.fields[place] = field,
            Err(place) => self.row.fields.insert(place, field),
        }
        let made_record = self.is_new && self.row.fields.len() == 1;
        Ok(Written { path: self.record.field(name.clone()), version, unchanged: false, made_record })
    }

    /// Takes a field out of the record. Its versions stay, to be looked at and to be restored, until it is removed.
    fn retire(&mut self, tx: &mut Tx<'_>, name: &FieldName) -> Result<Option<Removed>, StoreFault> {
        let Ok(place) = self.place(name) else { return Ok(None) };
        let field = self.row.fields.remove(place);
        let version = field.version;
        let field_tag = tx.field_tag(name);
        tx.put(&Key::version(self.tag, field_tag, version), &VersionRow(field));
        count(tx, |counts| counts.fields = counts.fields.saturating_sub(1))?;
        self.fields_before -= 1;
        self.changed = true;
        Ok(Some(Removed { path: self.record.field(name.clone()), version }))
    }

    /// Writes the row, if anything changed. Returns by how much there is more.
    fn finish(mut self, tx: &mut Tx<'_>) -> Counts {
        if let Some(brought) = self.brought.take() {
            brought.save(tx);
        }
        if !self.changed {
            return Counts::default();
        }
        tx.put(&self.key, &self.row);
        let more = self.row.fields.len() - self.fields_before;
        Counts { records: u64::from(self.is_new), fields: u64::try_from(more).expect("a record holds few fields") }
    }
}

fn load(tx: &Tx<'_>, path: &FieldPath, field: &FieldRow) -> Result<Value, StoreFault> {
    match &field.value {
        Kept::Here(value) => Ok(value.clone()),
        Kept::Apart => {
            let key = Key::long_value(tx.record_tag(&path.record), tx.field_tag(&path.field), field.version);
            tx.get(&key)?.ok_or_else(|| StoreFault::Damaged { detail: "a long value is missing".to_owned() })
        }
    }
}

/// A field's present value, if there is one. The built-in field `id` holds the record's id, at the version of the record's first field.
pub fn present(tx: &Tx<'_>, path: &FieldPath) -> Result<Option<Present>, StoreFault> {
    let Some(row) = row_of(tx, &path.record)? else { return Ok(None) };
    present_in(tx, &row, &path.field)
}

pub(crate) fn present_in(tx: &Tx<'_>, row: &RecordRow, field: &FieldName) -> Result<Option<Present>, StoreFault> {
    if field.is_id() {
        let at = row.fields.iter().map(|field| field.at).min().unwrap_or_default();
        return Ok(Some(Present { value: Value::text(row.id.as_str()), version: ID_VERSION, at }));
    }
    let path = RecordPath { kind: row.kind.clone(), id: row.id.clone() }.field(field.clone());
    match row.fields.iter().find(|candidate| candidate.name == *field) {
        Some(found) => Ok(Some(Present { value: load(tx, &path, found)?, version: found.version, at: found.at })),
        None => Ok(None),
    }
}

/// A field as it was at one version, unless it was removed since.
pub fn at_version(tx: &Tx<'_>, path: &FieldPath, version: u64) -> Result<Option<Present>, StoreFault> {
    let former = Key::version(tx.record_tag(&path.record), tx.field_tag(&path.field), version);
    match tx.get::<VersionRow>(&former)? {
        Some(VersionRow(field)) => Ok(Some(Present { value: load(tx, path, &field)?, version, at: field.at })),
        None => Ok(present(tx, path)?.filter(|present| present.version == version)),
    }
}

fn view(path: String, value: Value, field: &FieldRow) -> FieldView {
    FieldView {
        path,
        value,
        version: field.version,
        at: field.at,
        source: field.source.clone(),
        peer: None,
        grant: None,
        selector: None,
        about: None,
    }
}

/// One field of ours.
///
/// # Errors
/// [`Refusal::NoRecord`] or [`Refusal::NoField`].
pub fn field(tx: &Tx<'_>, path: &FieldPath) -> Result<FieldView, Stop> {
    let row = row_of(tx, &path.record)?.ok_or_else(|| Refusal::NoRecord { record: path.record.to_string() })?;
    field_of(tx, &row, path)?.ok_or_else(|| no_field(&row, path).into())
}

fn field_of(tx: &Tx<'_>, row: &RecordRow, path: &FieldPath) -> Result<Option<FieldView>, StoreFault> {
    let about = about::named(tx, &path.record)?;
    if path.field.is_id()
        && let Some(present) = present_in(tx, row, &path.field)?
    {
        return Ok(Some(FieldView {
            path: path.to_string(),
            value: present.value,
            version: present.version,
            at: present.at,
            source: SOURCE_TYPED.to_owned(),
            peer: None,
            grant: None,
            selector: None,
            about,
        }));
    }
    let Some(found) = row.fields.iter().find(|field| field.name == path.field) else { return Ok(None) };
    Ok(Some(FieldView { about, ..view(path.to_string(), load(tx, path, found)?, found) }))
}

fn no_field(row: &RecordRow, path: &FieldPath) -> Refusal {
    let wanted = path.field.as_str();
    let nearest = alike::nearest(wanted, row.fields.iter().map(|field| field.name.as_str()));
    Refusal::NoField { record: path.record.to_string(), field: wanted.to_owned(), nearest: nearest.unwrap_or_default() }
}

/// All fields of one record of ours.
pub fn fields(tx: &Tx<'_>, record: &RecordPath) -> Result<Vec<FieldView>, Stop> {
    let row = row_of(tx, record)?.ok_or_else(|| Refusal::NoRecord { record: record.to_string() })?;
    let about = about::named(tx, record)?;
    let mut views = Vec::with_capacity(row.fields.len());
    for field in &row.fields {
        let path = record.field(field.name.clone());
        views.push(FieldView { about: about.clone(), ..view(path.to_string(), load(tx, &path, field)?, field) });
    }
    Ok(views)
}

/// A page of our records, of one kind or of all. The cursor is a record's path.
pub fn list(tx: &Tx<'_>, kind: Option<&Kind>, page: &Page) -> Result<Listing<RecordView>, Stop> {
    let rows = rows(tx, kind, page)?;
    let next = next_cursor(&rows, page);
    let items = rows.iter().take(page.limit).map(|row| record_view(tx, row)).collect::<Result<_, _>>()?;
    Ok(Listing { items, next })
}

/// What `list` shows of one record.
pub fn one(tx: &Tx<'_>, record: &RecordPath) -> Result<RecordView, Stop> {
    let row = row_of(tx, record)?.ok_or_else(|| Refusal::NoRecord { record: record.to_string() })?;
    Ok(record_view(tx, &row)?)
}

fn record_view(tx: &Tx<'_>, row: &RecordRow) -> Result<RecordView, StoreFault> {
    let record = RecordPath { kind: row.kind.clone(), id: row.id.clone() };
    Ok(RecordView {
        id: record.to_string(),
        kind: row.kind.clone(),
        fields: row.fields.iter().map(|field| field.name.to_string()).collect(),
        at: row.fields.iter().map(|field| field.at).max().unwrap_or_default(),
        about: about::named(tx, &record)?,
    })
}

/// One row more than the page holds, so that the caller sees whether there is a next one.
fn rows(tx: &Tx<'_>, kind: Option<&Kind>, page: &Page) -> Result<Vec<RecordRow>, Stop> {
    let after = match &page.after {
        Some(cursor) => {
            let record: RecordPath = cursor.parse().map_err(|error| Refusal::bad_path(cursor, &error))?;
            Some(key_of(tx, &record).0)
        }
        None => None,
    };
    let wanted = page.limit.saturating_add(1);
    let Some(kind) = kind else {
        return Ok(tx
            .scan(&Key::table(Table::Records), after.as_ref(), wanted)?
            .into_iter()
            .map(|row| row.1)
            .collect());
    };
    let kind_tag = tx.kind_tag(kind);
    let mut found = Vec::new();
    for bucket in after.as_ref().map_or(0, Key::bucket)..=u8::MAX {
        let prefix = Key::records_of(bucket, kind_tag);
        let start = after.as_ref().filter(|key| key.bucket() == bucket);
        found.extend(tx.scan(&prefix, start, wanted - found.len())?.into_iter().map(|row| row.1));
        if found.len() >= wanted {
            break;
        }
    }
    Ok(found)
}

fn next_cursor(rows: &[RecordRow], page: &Page) -> Option<String> {
    (rows.len() > page.limit).then(|| page.limit.checked_sub(1)).flatten().map(|last| {
        let row = &rows[last];
        format!("{}/{}", row.kind, row.id)
    })
}

/// Records of a kind, after this one. Which of them a `*` covers for a peer is said by [`covered`].
pub(crate) fn chunk(
    tx: &Tx<'_>,
    kind: &Kind,
    after: Option<&RecordPath>,
    limit: usize,
) -> Result<Vec<RecordRow>, Stop> {
    let page = Page { limit, after: after.map(ToString::to_string) };
    let mut rows = rows(tx, Some(kind), &page)?;
    rows.truncate(limit);
    Ok(rows)
}

/// These fields of the records of a kind that a `*` covers for a peer, each of those that have it, `most` at most. Records without them may be many: all are
/// looked through, once for all fields, since a peer chooses how many it asks for.
pub fn columns(
    tx: &Tx<'_>,
    peer: Option<RelationshipId>,
    kind: &Kind,
    fields: &[&FieldName],
    most: usize,
) -> Result<Vec<Vec<FieldView>>, Stop> {
    const ROWS_AT_ONCE: usize = 1_000;
    let mut columns: Vec<Vec<FieldView>> = vec![Vec::new(); fields.len()];
    let mut after = None;
    loop {
        let rows = covered(tx, peer, kind, after.as_ref(), ROWS_AT_ONCE)?;
        for row in &rows {
            for (name, views) in fields.iter().copied().zip(&mut columns) {
                let may_have_it = name.is_id() || row.fields.iter().any(|field| field.name == *name);
                if may_have_it && views.len() < most {
                    let path = RecordPath { kind: row.kind.clone(), id: row.id.clone() }.field(name.clone());
                    views.extend(field_of(tx, row, &path)?);
                }
            }
        }
        match rows.last() {
            Some(last) if rows.len() == ROWS_AT_ONCE && columns.iter().any(|views| views.len() < most) => {
                after = Some(RecordPath { kind: last.kind.clone(), id: last.id.clone() });
            }
            _ => return Ok(columns),
        }
    }
}

/// All versions of a field, newest first. The cursor is a version number.
///
/// # Errors
/// [`Refusal::NoRecord`] or [`Refusal::NoField`].
pub fn history(tx: &Tx<'_>, path: &FieldPath, page: &Page) -> Result<Listing<FieldView>, Stop> {
    let (record_tag, field_tag) = (tx.record_tag(&path.record), tx.field_tag(&path.field));
    let row = row_of(tx, &path.record)?.ok_or_else(|| Refusal::NoRecord { record: path.record.to_string() })?;
    let present = row.fields.iter().find(|field| field.name == path.field);
    let mut versions: Vec<FieldRow> = tx
        .scan::<VersionRow>(&Key::versions_of(record_tag, field_tag), None, usize::MAX)?
        .into_iter()
        .map(|(_, row)| row.0)
        .collect();
    versions.extend(present.cloned());
    if versions.is_empty() {
        return Err(no_field(&row, path).into());
    }
    versions.reverse();
    let before: u64 = match &page.after {
        Some(cursor) => cursor.parse().map_err(|_| Refusal::BadPath {
            path: cursor.clone(),
            why: "a cursor of history is a version".to_owned(),
        })?,
        None => u64::MAX,
    };
    let mut items = Vec::new();
    let mut next = None;
    for field in versions.iter().filter(|field| field.version < before) {
        if items.len() == page.limit {
            next = items.last().map(|item: &FieldView| item.version.to_string());
            break;
        }
        items.push(view(path.to_string(), load(tx, path, field)?, field));
    }
    Ok(Listing { items, next })
}

/// All that there is of a record, its id too, each with its version.
pub(crate) fn all_of(tx: &Tx<'_>, record: &RecordPath) -> Result<Vec<Removed>, Stop> {
    let row = row_of(tx, record)?.ok_or_else(|| Refusal::NoRecord { record: record.to_string() })?;
    let mut all: Vec<Removed> = row
        .fields
        .into_iter()
        .map(|field| Removed { path: record.field(field.name), version: field.version })
        .collect();
    all.push(Removed { path: record.field(FieldName::id()), version: ID_VERSION });
    Ok(all)
}

/// What somebody has no more: a field with the version that it had.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Removed {
    pub path: FieldPath,
    pub version: u64,
}

/// What is gone of one record, and whom that was about.
#[derive(Clone, Debug)]
pub struct Gone {
    pub record: RecordPath,
    pub whose: Whose,
    pub fields: Vec<Removed>,
}

/// Removes one field, or a whole record where no field is named. The rows go here; the rotation that makes old bytes unreadable follows.
///
/// # Errors
/// [`Refusal::NoRecord`] or [`Refusal::NoField`].
pub fn remove(tx: &mut Tx<'_>, record: &RecordPath, field: Option<&FieldName>) -> Result<Vec<Removed>, Stop> {
    if let Some(row) = row_of(tx, record)? {
        // A file that is read again does not bring back what a person removed.
        let mut brought = Brought::load(tx, tx.record_tag(record))?;
        let gone = row.fields.iter().filter(|one| field.is_none_or(|field| one.name == *field));
        for one in gone.filter(|one| one.source != SOURCE_TYPED) {
            brought.note(tx, &one.name, &load(tx, &record.field(one.name.clone()), one)?);
        }
        brought.save(tx);
    }
    take_out(tx, record, field)
}

/// The same, and an import may bring it again.
fn take_out(tx: &mut Tx<'_>, record: &RecordPath, field: Option<&FieldName>) -> Result<Vec<Removed>, Stop> {
    let (key, record_tag) = key_of(tx, record);
    let mut row: RecordRow = tx.get(&key)?.ok_or_else(|| Refusal::NoRecord { record: record.to_string() })?;
    let removed = |field: &FieldRow| Removed { path: record.field(field.name.clone()), version: field.version };
    let fields_before = row.fields.len();
    let (gone, versions, long_values) = match field {
        Some(name) if name.is_id() => return Err(Refusal::IdIsBuiltIn { path: format!("{record}/{ID_FIELD}") }.into()),
        Some(name) => {
            let field_tag = tx.field_tag(name);
            let versions = Key::versions_of(record_tag, field_tag);
            let gone = match row.fields.iter().position(|field| field.name == *name) {
                Some(place) => removed(&row.fields.remove(place)),
                // An import took it out, and only its past is left.
                None => {
                    let past = tx.scan::<VersionRow>(&versions, None, usize::MAX)?.pop();
                    removed(&past.ok_or_else(|| no_field(&row, &record.field(name.clone())))?.1.0)
                }
            };
            (vec![gone], versions, Key::long_values_of(record_tag, field_tag))
        }
        None => {
            let gone = std::mem::take(&mut row.fields).iter().map(removed).collect();
            (gone, Key::all_versions_of(record_tag), Key::all_long_values_of(record_tag))
        }
    };
    for prefix in [versions, long_values] {
        for (key, _) in tx.scan_raw(&prefix, None, usize::MAX)? {
            tx.delete(&key);
        }
    }
    if row.fields.is_empty() {
        tx.delete(&key);
        tx.put(&Key::grave(record_tag), &GraveRow { last_version: row.last_version });
        about::note(tx, record, Whose::Nobody)?;
    } else {
        tx.put(&key, &row);
    }
    let records = u64::from(row.fields.is_empty());
    let fields = u64::try_from(fields_before - row.fields.len()).expect("a record holds few fields");
    count(tx, |counts| {
        counts.records = counts.records.saturating_sub(records);
        counts.fields = counts.fields.saturating_sub(fields);
    })?;
    Ok(gone)
}

/// The record whose row has this key in the store, if there is one.
pub fn stored_at(tx: &Tx<'_>, key: &[u8]) -> Result<Option<RecordPath>, StoreFault> {
    let Some((front, record)) = key.split_last_chunk() else { return Ok(None) };
    let Some(kind) = front.last_chunk() else { return Ok(None) };
    Ok(tx.get::<RecordRow>(&Key::record(*kind, *record))?.map(|row| RecordPath { kind: row.kind, id: row.id }))
}

/// A page of whole records with their values.
pub fn export(tx: &Tx<'_>, kind: Option<&Kind>, page: &Page) -> Result<Listing<ExportedRecord>, Stop> {
    let rows = rows(tx, kind, page)?;
    let next = next_cursor(&rows, page);
    let mut items = Vec::new();
    for row in rows.iter().take(page.limit) {
        let record = RecordPath { kind: row.kind.clone(), id: row.id.clone() };
        let mut fields = Vec::new();
        for field in &row.fields {
            let path = record.field(field.name.clone());
            fields.push((field.name.clone(), view(path.to_string(), load(tx, &path, field)?, field)));
        }
        let about = about::named(tx, &record)?;
        items.push(ExportedRecord { record, fields, about });
    }
    Ok(Listing { items, next })
}

/// Recounts everything: what [`counts`] should say.
pub fn recount(tx: &Tx<'_>) -> Result<Counts, StoreFault> {
    let mut counts = Counts::default();
    let mut after = None;
    loop {
        let page = tx.scan::<RecordRow>(&Key::table(Table::Records), after.as_ref(), 1_000)?;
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

/// The records of a kind that a `*` covers for a peer, after this one. Where no peer is named it is what anybody may have.
pub(crate) fn covered(
    tx: &Tx<'_>,
    peer: Option<RelationshipId>,
    kind: &Kind,
    after: Option<&RecordPath>,
    limit: usize,
) -> Result<Vec<RecordRow>, Stop> {
    if !is_companys(tx)? {
        return chunk(tx, kind, after, limit);
    }
    let (kind, after) = (tx.kind_tag(kind), after.map(|record| tx.record_tag(record)));
    let mut tags = BTreeSet::new();
    for about in std::iter::once(None).chain(peer.map(Some)) {
        let start = after.map(|record| Key::among(about, kind, record));
        let rows = tx.scan::<AmongRow>(&Key::kind_among(about, kind), start.as_ref(), limit)?;
        tags.extend(rows.iter().map(|(key, _)| key.sixteen(24)));
    }
    let missing = || StoreFault::Damaged { detail: "a record about somebody is missing".to_owned() };
    let rows = tags.into_iter().take(limit).map(|tag| tx.get(&Key::record(kind, tag))?.ok_or_else(missing));
    Ok(rows.collect::<Result<_, _>>()?)
}

/// Whether any record was ever removed: where none was, nobody looks for one that was.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Graves {
    None,
    Some,
}
