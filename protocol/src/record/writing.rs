//! Writes and removes the fields of our own records.

use super::{
    Counts, FieldRow, GraveRow, Kept, RecordRow, SOURCE_TYPED, VersionRow, counts, key_of,
    last_about_another, load, no_field, row_of,
};
use crate::{
    model::{
        codec::Coded,
        limits::FIELDS_PER_RECORD_MAX,
        path::{CONCLUDED, FieldName, FieldPath, ID_FIELD, RecordPath},
        refusal::Refusal,
        time::Timestamp,
        value::{Type, Value},
    },
    peer::about,
    record::{answers, import_digests::ImportDigests},
    step::{
        command::{Input, Removed, SetItem, Whose, Written},
        store::StoreResult,
        table::Key,
        tx::{StepError, StepResult, Tx},
    },
};

/// Values with a longer encoding get a row of their own, so that a record's row stays small.
const INLINE_MAX_BYTES: usize = 1_024;

/// Writes fields, all or none.
///
/// # Errors
/// [`StepError::Refused`] for the first that cannot be written.
pub fn set(tx: &mut Tx<'_>, items: &[SetItem]) -> StepResult<Vec<Written>> {
    let mut written = Vec::with_capacity(items.len());
    for item in items {
        if item.path.field.is_id() {
            let path = item.path.to_string();
            return Err(Refusal::IdIsBuiltIn { path }.into());
        }

        let value = parse_input(tx, item)?;
        written.push(write(tx, &item.path, value, SOURCE_TYPED)?);
    }
    Ok(written)
}

/// Converts an item's input to a valid value. Text is parsed as the type that the caller names, or
/// else the schema's, or else that of the field's current value.
fn parse_input(tx: &Tx<'_>, item: &SetItem) -> StepResult<Value> {
    let fields = row_of(tx, &item.path.record)?
        .map(|row| row.fields)
        .unwrap_or_default();
    let current = fields.iter().find(|field| field.name == item.path.field);

    let value = match &item.input {
        Input::Typed(value) => value.clone().checked(),
        Input::Written { text, readings } => {
            let current_type = match current {
                Some(field) => Some(load(tx, &item.path, field)?.kind_of()),
                None => None,
            };
            let expected = item
                .explicit
                .or(item.schema)
                .or(current_type)
                .unwrap_or(Type::Text);

            match readings
                .iter()
                .find(|reading| reading.kind_of() == expected)
            {
                Some(reading) => reading.clone().checked(),
                None => Value::parse(expected, text),
            }
        }
    };
    value.map_err(|error| Refusal::bad_value(&item.path.to_string(), &error).into())
}

/// Writes one valid value, and updates the counts.
pub(crate) fn write(
    tx: &mut Tx<'_>,
    path: &FieldPath,
    value: Value,
    source: &str,
) -> StepResult<Written> {
    answers::refuse_writing(&path.record.kind)?;
    let mut editor = Writing::begin(tx, &path.record, Tombstones::Some)?;
    let written = editor.write(tx, &path.field, value, source)?;
    let added = editor.finish(tx)?;
    add(tx, added)?;
    Ok(written)
}

/// Writes a whole record whose tags are known and [unused](super::is_unused), from checked values.
/// Of two with the same name, the later one counts. Returns what the caller has to [`add`].
pub(crate) fn insert(
    tx: &mut Tx<'_>,
    kind: [u8; 8],
    tag: [u8; 16],
    record: &RecordPath,
    values: Vec<(FieldName, Value)>,
    source: &str,
) -> StepResult<Counts> {
    let mut fields: Vec<FieldRow> = Vec::with_capacity(values.len());
    let mut version = 0;
    for (name, value) in values {
        version += 1;
        let value = keep(tx, tag, &name, version, value);
        let field = FieldRow {
            name,
            value,
            version,
            at: tx.wall(),
            source: source.to_owned(),
        };
        match fields.binary_search_by(|other| other.name.cmp(&field.name)) {
            Ok(index) => fields[index] = field,
            Err(_) if fields.len() >= FIELDS_PER_RECORD_MAX => return Err(too_many_fields(record)),
            Err(index) => fields.insert(index, field),
        }
    }

    if fields.is_empty() {
        return Ok(Counts::default());
    }

    let added = Counts {
        records: 1,
        fields: u64::try_from(fields.len()).expect("a record holds few fields"),
    };
    let row = RecordRow {
        kind: record.kind.clone(),
        id: record.id.clone(),
        last_version: version,
        fields,
    };
    tx.put_packed(&Key::record(kind, tag), &row)?;
    tx.note_changed(record);
    Ok(added)
}

/// Gives a long value its own row. Returns what the record's row holds for it.
fn keep(tx: &mut Tx<'_>, record: [u8; 16], name: &FieldName, version: u64, value: Value) -> Kept {
    if value.encoded_bytes() <= INLINE_MAX_BYTES {
        return Kept::Here(value);
    }
    tx.put(
        &Key::long_value(record, tx.field_tag(name), version),
        &value,
    );
    Kept::Apart
}

fn too_many_fields(record: &RecordPath) -> StepError {
    let most = u64::try_from(FIELDS_PER_RECORD_MAX).expect("the limit fits 64 bits");
    Refusal::TooManyFields {
        record: record.to_string(),
        most,
    }
    .into()
}

/// Removes one field, or the whole record if none is named. The caller then schedules the key
/// rotation that makes the old bytes unreadable.
pub fn remove(
    tx: &mut Tx<'_>,
    record: &RecordPath,
    field: Option<&FieldName>,
) -> StepResult<Vec<Removed>> {
    if let Some(row) = row_of(tx, record)? {
        // Importing the same file again must not bring back what a person removed.
        let mut digests = ImportDigests::load(tx, tx.record_tag(record))?;
        for stored in &row.fields {
            let is_removed = field.is_none_or(|name| stored.name == *name);
            if is_removed && stored.source != SOURCE_TYPED {
                let value = load(tx, &record.field(stored.name.clone()), stored)?;
                digests.note(tx, &stored.name, &value);
            }
        }
        digests.save(tx);
    } else {
        // A home from before computed answers may have records of that kind, and they can be
        // removed.
        answers::refuse_writing(&record.kind)?;
    }
    take_out(tx, record, field)
}

/// Removes like [`remove`], but lets an import bring the values back.
pub(crate) fn take_out(
    tx: &mut Tx<'_>,
    record: &RecordPath,
    field: Option<&FieldName>,
) -> StepResult<Vec<Removed>> {
    let (key, record_tag) = key_of(tx, record);
    let mut row: RecordRow = tx.packed(&key)?.ok_or_else(|| Refusal::NoRecord {
        record: record.to_string(),
    })?;
    let fields_before = row.fields.len();

    let removed = match field {
        Some(name) => vec![remove_field(tx, record, &mut row, name)?],
        None => {
            tx.delete_all(&Key::all_versions_of(record_tag))?;
            tx.delete_all(&Key::all_long_values_of(record_tag))?;
            let fields = std::mem::take(&mut row.fields);
            fields
                .iter()
                .map(|field| to_removed(record, field))
                .collect()
        }
    };

    if row.fields.is_empty() {
        tx.delete_packed::<RecordRow>(&key)?;
        tx.put(
            &Key::tombstone(record_tag),
            &GraveRow {
                last_version: row.last_version,
            },
        );
        about::note(tx, record, Whose::Nobody)?;
    } else {
        tx.put_packed(&key, &row)?;
    }

    tx.note_changed(record);
    let records = u64::from(row.fields.is_empty());
    let fields =
        u64::try_from(fields_before - row.fields.len()).expect("a record holds few fields");
    count(tx, |counts| {
        counts.records = counts.records.saturating_sub(records);
        counts.fields = counts.fields.saturating_sub(fields);
    })?;
    Ok(removed)
}

/// Takes one field out of a record's row, and deletes its history and long values.
fn remove_field(
    tx: &mut Tx<'_>,
    record: &RecordPath,
    row: &mut RecordRow,
    name: &FieldName,
) -> StepResult<Removed> {
    if name.is_id() {
        let path = format!("{record}/{ID_FIELD}");
        return Err(Refusal::IdIsBuiltIn { path }.into());
    }

    let record_tag = tx.record_tag(record);
    let field_tag = tx.field_tag(name);
    let versions = Key::versions_of(record_tag, field_tag);
    let newest = match row.fields.iter().position(|field| field.name == *name) {
        Some(index) => row.fields.remove(index),
        // An import removed the field, and only its history is left.
        None => match tx.scan_all::<VersionRow>(&versions)?.pop() {
            Some((_, VersionRow(field))) => field,
            None => return Err(no_field(row, &record.field(name.clone())).into()),
        },
    };

    tx.delete_all(&versions)?;
    tx.delete_all(&Key::long_values_of(record_tag, field_tag))?;
    Ok(to_removed(record, &newest))
}

fn to_removed(record: &RecordPath, field: &FieldRow) -> Removed {
    Removed {
        path: record.field(field.name.clone()),
        version: field.version,
    }
}

/// Adds new records and fields to the counts.
pub(crate) fn add(tx: &mut Tx<'_>, added: Counts) -> StoreResult<()> {
    if added == Counts::default() {
        return Ok(());
    }
    count(tx, |counts| {
        counts.records += added.records;
        counts.fields += added.fields;
    })
}

fn count(tx: &mut Tx<'_>, change: impl FnOnce(&mut Counts)) -> StoreResult<()> {
    let mut counts = counts(tx)?;
    change(&mut counts);
    tx.put(&Key::meta("counts"), &counts);
    Ok(())
}

/// Whether any record was ever removed. If none was, the lookup of tombstones is skipped.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Tombstones {
    None,
    Some,
}

/// A record being edited. Its row is read once and written once, however many fields change.
pub(crate) struct Writing<'r> {
    pub(crate) record: &'r RecordPath,
    key: Key,
    tag: [u8; 16],
    pub(crate) row: RecordRow,
    pub(crate) is_new: bool,
    fields_before: usize,
    changed: bool,
    /// The digests of imported values, loaded when needed.
    pub(crate) brought: Option<ImportDigests>,
}

impl<'r> Writing<'r> {
    fn begin(tx: &Tx<'_>, record: &'r RecordPath, tombstones: Tombstones) -> StoreResult<Self> {
        Self::of(tx, record, row_of(tx, record)?, tombstones)
    }

    /// Starts editing a record whose row was already read.
    pub(crate) fn of(
        tx: &Tx<'_>,
        record: &'r RecordPath,
        row: Option<RecordRow>,
        tombstones: Tombstones,
    ) -> StoreResult<Self> {
        let (key, tag) = key_of(tx, record);
        let (row, is_new) = match row {
            Some(row) => (row, false),
            None => {
                let tombstone: Option<GraveRow> = match tombstones {
                    Tombstones::None => None,
                    Tombstones::Some => tx.get(&Key::tombstone(tag))?,
                };
                let row = RecordRow {
                    kind: record.kind.clone(),
                    id: record.id.clone(),
                    last_version: tombstone.map_or(0, |tombstone| tombstone.last_version),
                    fields: Vec::new(),
                };
                (row, true)
            }
        };
        let fields_before = row.fields.len();

        Ok(Self {
            record,
            key,
            tag,
            row,
            is_new,
            fields_before,
            changed: false,
            brought: None,
        })
    }

    /// The index of a field in the row, or else where it belongs.
    pub(crate) fn place(&self, name: &FieldName) -> Result<usize, usize> {
        self.row
            .fields
            .binary_search_by(|field| field.name.cmp(name))
    }

    /// Whether the field has this value already.
    pub(crate) fn holds(&self, tx: &Tx<'_>, name: &FieldName, value: &Value) -> StoreResult<bool> {
        match self.place(name) {
            Ok(index) => self.is_at(tx, index, value),
            Err(_) => Ok(false),
        }
    }

    /// Whether the field at this index has this value.
    pub(crate) fn is_at(&self, tx: &Tx<'_>, index: usize, value: &Value) -> StoreResult<bool> {
        let field = &self.row.fields[index];
        match &field.value {
            Kept::Here(current) => Ok(current == value),
            Kept::Apart => Ok(load(tx, &self.record.field(field.name.clone()), field)? == *value),
        }
    }

    /// The field's value, if it has one.
    pub(crate) fn value(&self, tx: &Tx<'_>, name: &FieldName) -> StoreResult<Option<Value>> {
        let Ok(index) = self.place(name) else {
            return Ok(None);
        };
        let path = self.record.field(name.clone());
        load(tx, &path, &self.row.fields[index]).map(Some)
    }

    /// Writes a new version of a field, unless it has this value from this source already.
    pub(crate) fn write(
        &mut self,
        tx: &mut Tx<'_>,
        name: &FieldName,
        value: Value,
        source: &str,
    ) -> StepResult<Written> {
        let path = self.record.field(name.clone());
        if let Ok(index) = self.place(name) {
            let current = &self.row.fields[index];
            // The same criteria are new when they are stated for the next customer.
            let is_restated = name.as_str().ends_with(CONCLUDED)
                && current.version <= last_about_another(tx, self.record)?;
            if !is_restated && current.source == source && self.is_at(tx, index, &value)? {
                return Ok(Written {
                    path,
                    version: current.version,
                    unchanged: true,
                    made_record: false,
                });
            }
        }

        self.note_typed(tx, name, source)?;
        self.put(tx, name, value, source, tx.wall())
    }

    /// Remembers an imported value that the person types over. A value that an import writes needs
    /// no digest.
    fn note_typed(&mut self, tx: &Tx<'_>, name: &FieldName, source: &str) -> StoreResult<()> {
        if source != SOURCE_TYPED {
            if let Some(digests) = &mut self.brought {
                digests.put(tx.field_tag(name), None);
            }
            return Ok(());
        }
        let Ok(index) = self.place(name) else {
            return Ok(());
        };

        if self.row.fields[index].source != SOURCE_TYPED
            && let Some(value) = self.value(tx, name)?
        {
            let mut digests = match self.brought.take() {
                Some(digests) => digests,
                None => ImportDigests::load(tx, self.tag)?,
            };
            digests.note(tx, name, &value);
            self.brought = Some(digests);
        }
        Ok(())
    }

    /// Writes a new version of a field, and moves the current one to its history.
    pub(crate) fn put(
        &mut self,
        tx: &mut Tx<'_>,
        name: &FieldName,
        value: Value,
        source: &str,
        at: Timestamp,
    ) -> StepResult<Written> {
        let position = self.place(name);
        if let Ok(index) = position {
            let current = &self.row.fields[index];
            let field_tag = tx.field_tag(name);
            tx.put(
                &Key::version(self.tag, field_tag, current.version),
                &VersionRow(current.clone()),
            );
        } else if self.row.fields.len() >= FIELDS_PER_RECORD_MAX {
            return Err(too_many_fields(self.record));
        }

        self.row.last_version += 1;
        self.changed = true;
        let version = self.row.last_version;
        let value = keep(tx, self.tag, name, version, value);
        let field = FieldRow {
            name: name.clone(),
            value,
            version,
            at,
            source: source.to_owned(),
        };
        match position {
            Ok(index) => self.row.fields[index] = field,
            Err(index) => self.row.fields.insert(index, field),
        }

        let made_record = self.is_new && self.row.fields.len() == 1;
        Ok(Written {
            path: self.record.field(name.clone()),
            version,
            unchanged: false,
            made_record,
        })
    }

    /// Takes a field out of the record. Its history can be read and restored until the field is
    /// removed.
    pub(crate) fn retire(
        &mut self,
        tx: &mut Tx<'_>,
        name: &FieldName,
    ) -> StoreResult<Option<Removed>> {
        let Ok(index) = self.place(name) else {
            return Ok(None);
        };

        let field = self.row.fields.remove(index);
        let version = field.version;
        let field_tag = tx.field_tag(name);
        tx.put(
            &Key::version(self.tag, field_tag, version),
            &VersionRow(field),
        );

        count(tx, |counts| counts.fields = counts.fields.saturating_sub(1))?;
        self.fields_before -= 1;
        self.changed = true;
        Ok(Some(Removed {
            path: self.record.field(name.clone()),
            version,
        }))
    }

    /// Writes the row if it changed. Returns how many records and fields were added.
    pub(crate) fn finish(mut self, tx: &mut Tx<'_>) -> StoreResult<Counts> {
        if let Some(digests) = self.brought.take() {
            digests.save(tx);
        }
        if !self.changed {
            return Ok(Counts::default());
        }

        tx.put_packed(&self.key, &self.row)?;
        tx.note_changed(self.record);
        let added_fields = self.row.fields.len() - self.fields_before;
        Ok(Counts {
            records: u64::from(self.is_new),
            fields: u64::try_from(added_fields).expect("a record holds few fields"),
        })
    }
}
