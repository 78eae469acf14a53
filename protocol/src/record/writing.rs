//! Writes and removes the fields of our own records.

use super::{
    Counts, FieldRow, RecordRow, SOURCE_TYPED, StoredValue, TombstoneRow, VersionRow, find_row,
    key_and_tag, last_version_about_another, load_counts, load_value, no_field_refusal,
};
use crate::{
    model::{
        codec::Coded,
        limits::FIELDS_PER_RECORD_MAX,
        path::{CONCLUDED, FieldName, FieldPath, ID_FIELD, RecordPath},
        postal::{self, LINE_MAX_BYTES, Line},
        refusal::Refusal,
        time::Timestamp,
        value::{Type, Value},
    },
    peer::subject,
    record::{answers, import_digests::ImportDigests},
    step::{
        command::{Input, RecordSubject, RemovedField, SetItem, WrittenField},
        store::StoreResult,
        table::Key,
        tx::{StepError, StepResult, Tx},
    },
};

/// Values with a longer encoding get a row of their own, so that a record's row stays small.
const INLINE_MAX_BYTES: usize = 1_024;

/// Writes fields that the user typed, all or none.
///
/// # Errors
/// [`StepError::Refused`] for the first field that cannot be written.
pub fn set(tx: &mut Tx<'_>, items: &[SetItem]) -> StepResult<Vec<WrittenField>> {
    let mut written = Vec::with_capacity(items.len());
    for item in items {
        if item.path.field.is_id() {
            let path = item.path.to_string();
            return Err(Refusal::IdIsBuiltIn { path }.into());
        }
        if postal::is_removed(&item.path.record) {
            let record = item.path.record.to_string();
            return Err(Refusal::NotAnAddress { record }.into());
        }

        let value = parse_input(tx, item)?;
        written.push(write_field(tx, &item.path, value, SOURCE_TYPED)?);
    }
    Ok(written)
}

/// Replaces the address in a record by `lines`, which the user typed. The other lines are moved to
/// their history. Returns the written fields and the emptied ones.
pub(crate) fn replace_address(
    tx: &mut Tx<'_>,
    record: &RecordPath,
    lines: &[(Line, String)],
) -> StepResult<(Vec<WrittenField>, Vec<RemovedField>)> {
    if lines.is_empty()
        || !postal::has_addresses(record.kind.as_str())
        || postal::is_removed(record)
    {
        let record = record.to_string();
        return Err(Refusal::NotAnAddress { record }.into());
    }

    let mut editor = RecordEditor::load(tx, record, Tombstones::Possible)?;
    let mut written = Vec::new();
    for (line, text) in lines {
        let path = line.path_in(record);
        Refusal::check_length(line.name(), text, LINE_MAX_BYTES)?;
        let value = Value::parse(Type::Text, text)
            .map_err(|error| Refusal::bad_value(&path.to_string(), &error))?;
        written.push(editor.write(tx, &path.field, value, SOURCE_TYPED)?);
    }

    let mut emptied = Vec::new();
    for line in Line::ALL {
        if lines.iter().all(|(named, _)| *named != line) {
            let name = line.path_in(record).field;
            editor.update_import_digest(tx, &name, SOURCE_TYPED)?;
            emptied.extend(editor.retire(tx, &name)?);
        }
    }

    let added = editor.finish(tx)?;
    add_to_counts(tx, added)?;
    Ok((written, emptied))
}

/// Removes the lines of a record's address with their history, also those that were emptied
/// earlier. Returns how many had a value, and all that were removed.
pub(crate) fn remove_address(
    tx: &mut Tx<'_>,
    record: &RecordPath,
) -> StepResult<(u64, Vec<RemovedField>)> {
    let fields = find_row(tx, record)?
        .map(|row| row.fields)
        .unwrap_or_default();
    let mut filled = Vec::new();
    let mut emptied = Vec::new();
    for line in Line::ALL {
        let name = line.path_in(record).field;
        let versions = Key::versions_of(tx.record_tag(record), tx.field_tag(&name));
        if fields.iter().any(|field| field.name == name) {
            filled.push(name);
        } else if tx.has_any(&versions)? {
            emptied.push(name);
        }
    }
    if filled.is_empty() || !postal::has_addresses(record.kind.as_str()) {
        let record = record.to_string();
        return Err(Refusal::NotAnAddress { record }.into());
    }

    // The emptied lines go first, because the record goes with its last value.
    let mut removed = Vec::new();
    for name in emptied.iter().chain(&filled) {
        removed.extend(remove(tx, record, Some(name))?);
    }
    let count = u64::try_from(filled.len()).expect("an address has few lines");
    Ok((count, removed))
}

/// Converts an item's input to a valid value. Text is parsed as the type that the caller names, or
/// else the schema's, or else that of the field's current value.
fn parse_input(tx: &Tx<'_>, item: &SetItem) -> StepResult<Value> {
    let fields = find_row(tx, &item.path.record)?
        .map(|row| row.fields)
        .unwrap_or_default();
    let current = fields.iter().find(|field| field.name == item.path.field);

    let value = match &item.input {
        Input::Typed(value) => value.clone().validated(),
        Input::Written { text, readings } => {
            let current_type = match current {
                Some(field) => Some(load_value(tx, &item.path, field)?.value_type()),
                None => None,
            };
            let expected = item
                .explicit_type
                .or(item.schema_type)
                .or(current_type)
                .unwrap_or(Type::Text);

            // The caller may have parsed the text as some types already, and its result is
            // preferred.
            match readings
                .iter()
                .find(|reading| reading.value_type() == expected)
            {
                Some(reading) => reading.clone().validated(),
                None => Value::parse(expected, text),
            }
        }
    };
    value.map_err(|error| Refusal::bad_value(&item.path.to_string(), &error).into())
}

/// Writes one validated value into a field, creating the record if necessary, and updates the
/// store's counts of records and fields. `source` says where the value came from.
pub(crate) fn write_field(
    tx: &mut Tx<'_>,
    path: &FieldPath,
    value: Value,
    source: &str,
) -> StepResult<WrittenField> {
    answers::reject_computed_kind(&path.record.kind)?;
    let mut editor = RecordEditor::load(tx, &path.record, Tombstones::Possible)?;
    let written = editor.write(tx, &path.field, value, source)?;
    let added = editor.finish(tx)?;
    add_to_counts(tx, added)?;
    Ok(written)
}

/// Writes a new record from validated values. `kind` and `tag` are the blinded forms of its kind
/// and path, and the tag must be [unused](super::is_tag_unused). Of two values with the same name,
/// the later one wins.
///
/// Returns the numbers of added records and fields, which the caller passes to [`add_to_counts`].
pub fn insert_record(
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
        let value = store_value(tx, tag, &name, version, value);
        let field = FieldRow {
            name,
            value,
            version,
            at: tx.wall(),
            source: source.to_owned(),
        };
        match fields.binary_search_by(|other| other.name.cmp(&field.name)) {
            Ok(index) => fields[index] = field,
            Err(_) if fields.len() >= FIELDS_PER_RECORD_MAX => {
                return Err(too_many_fields_error(record));
            }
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
    tx.note_record_changed(record);
    Ok(added)
}

/// Stores a long value in a row of its own, and leaves a short one inline. Returns what the
/// record's row holds for the value.
fn store_value(
    tx: &mut Tx<'_>,
    record: [u8; 16],
    name: &FieldName,
    version: u64,
    value: Value,
) -> StoredValue {
    if value.encoded_len() <= INLINE_MAX_BYTES {
        return StoredValue::Inline(value);
    }
    tx.put(
        &Key::long_value(record, tx.field_tag(name), version),
        &value,
    );
    StoredValue::Separate
}

fn too_many_fields_error(record: &RecordPath) -> StepError {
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
) -> StepResult<Vec<RemovedField>> {
    if let Some(row) = find_row(tx, record)? {
        // Importing the same file again must not bring back what a person removed.
        let mut digests = ImportDigests::load(tx, tx.record_tag(record))?;
        for stored in &row.fields {
            let is_removed = field.is_none_or(|name| stored.name == *name);
            if is_removed && stored.source != SOURCE_TYPED {
                let value = load_value(tx, &record.field(stored.name.clone()), stored)?;
                digests.insert(tx, &stored.name, &value);
            }
        }
        digests.save(tx);
    } else {
        // A home from before computed answers may have records of that kind, and they can be
        // removed.
        answers::reject_computed_kind(&record.kind)?;
    }
    remove_without_digests(tx, record, field)
}

/// Removes one field with its history, or the whole record if no field is named, and returns the
/// removed fields. A record goes with its last field.
///
/// Unlike [`remove`], it stores no digests of the removed values, so an import can bring them back.
pub fn remove_without_digests(
    tx: &mut Tx<'_>,
    record: &RecordPath,
    field: Option<&FieldName>,
) -> StepResult<Vec<RemovedField>> {
    let (key, record_tag) = key_and_tag(tx, record);
    let mut row: RecordRow = tx.get_packed(&key)?.ok_or_else(|| Refusal::NoRecord {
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
        // The tombstone keeps the last version, so that a new record at this path reuses none.
        tx.put(
            &Key::tombstone(record_tag),
            &TombstoneRow {
                last_version: row.last_version,
            },
        );
        subject::set_subject(tx, record, RecordSubject::Nobody)?;
    } else {
        tx.put_packed(&key, &row)?;
    }

    tx.note_record_changed(record);
    let records = u64::from(row.fields.is_empty());
    let fields =
        u64::try_from(fields_before - row.fields.len()).expect("a record holds few fields");
    update_counts(tx, |counts| {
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
) -> StepResult<RemovedField> {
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
            None => return Err(no_field_refusal(row, &record.field(name.clone())).into()),
        },
    };

    tx.delete_all(&versions)?;
    tx.delete_all(&Key::long_values_of(record_tag, field_tag))?;
    Ok(to_removed(record, &newest))
}

fn to_removed(record: &RecordPath, field: &FieldRow) -> RemovedField {
    RemovedField {
        path: record.field(field.name.clone()),
        version: field.version,
    }
}

/// Adds new records and fields to the counts.
pub fn add_to_counts(tx: &mut Tx<'_>, added: Counts) -> StoreResult<()> {
    if added == Counts::default() {
        return Ok(());
    }
    update_counts(tx, |counts| {
        counts.records += added.records;
        counts.fields += added.fields;
    })
}

fn update_counts(tx: &mut Tx<'_>, change: impl FnOnce(&mut Counts)) -> StoreResult<()> {
    let mut counts = load_counts(tx)?;
    change(&mut counts);
    tx.put(&Key::meta("counts"), &counts);
    Ok(())
}

/// Whether any record was ever removed. If none was, the lookup of tombstones is skipped.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Tombstones {
    /// None was.
    Absent,
    /// Some may have been.
    Possible,
}

/// A record being edited. Its row is read once and written once, however many fields change.
pub struct RecordEditor<'r> {
    /// Its path.
    pub record: &'r RecordPath,
    key: Key,
    tag: [u8; 16],
    /// Its row, with the changes so far.
    pub row: RecordRow,
    /// Whether it did not exist before.
    pub is_new: bool,
    fields_before: usize,
    changed: bool,
    /// The digests of imported values, loaded when needed.
    pub import_digests: Option<ImportDigests>,
}

impl<'r> RecordEditor<'r> {
    fn load(tx: &Tx<'_>, record: &'r RecordPath, tombstones: Tombstones) -> StoreResult<Self> {
        Self::from_row(tx, record, find_row(tx, record)?, tombstones)
    }

    /// Starts editing a record whose row was already read.
    pub fn from_row(
        tx: &Tx<'_>,
        record: &'r RecordPath,
        row: Option<RecordRow>,
        tombstones: Tombstones,
    ) -> StoreResult<Self> {
        let (key, tag) = key_and_tag(tx, record);
        let (row, is_new) = match row {
            Some(row) => (row, false),
            None => {
                let tombstone: Option<TombstoneRow> = match tombstones {
                    Tombstones::Absent => None,
                    Tombstones::Possible => tx.get(&Key::tombstone(tag))?,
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
            import_digests: None,
        })
    }

    /// The index of a field in the row, or else where it belongs.
    pub fn search(&self, name: &FieldName) -> Result<usize, usize> {
        self.row
            .fields
            .binary_search_by(|field| field.name.cmp(name))
    }

    /// Whether the field has this value already.
    pub fn has_value(&self, tx: &Tx<'_>, name: &FieldName, value: &Value) -> StoreResult<bool> {
        match self.search(name) {
            Ok(index) => self.has_value_at(tx, index, value),
            Err(_) => Ok(false),
        }
    }

    /// Whether the field at this index has this value.
    pub fn has_value_at(&self, tx: &Tx<'_>, index: usize, value: &Value) -> StoreResult<bool> {
        let field = &self.row.fields[index];
        match &field.value {
            StoredValue::Inline(current) => Ok(current == value),
            StoredValue::Separate => {
                Ok(load_value(tx, &self.record.field(field.name.clone()), field)? == *value)
            }
        }
    }

    /// The field's value, if it has one.
    pub fn value(&self, tx: &Tx<'_>, name: &FieldName) -> StoreResult<Option<Value>> {
        let Ok(index) = self.search(name) else {
            return Ok(None);
        };
        let path = self.record.field(name.clone());
        load_value(tx, &path, &self.row.fields[index]).map(Some)
    }

    /// Writes a new version of a field, unless it has this value from this source already.
    pub fn write(
        &mut self,
        tx: &mut Tx<'_>,
        name: &FieldName,
        value: Value,
        source: &str,
    ) -> StepResult<WrittenField> {
        let path = self.record.field(name.clone());
        if let Ok(index) = self.search(name) {
            let current = &self.row.fields[index];
            // A field `F.concluded` holds the criteria for a conclusion `F`. If they were written
            // while the record was about another customer, repeating them makes a new version.
            let is_restated = name.as_str().ends_with(CONCLUDED)
                && current.version <= last_version_about_another(tx, self.record)?;
            if !is_restated && current.source == source && self.has_value_at(tx, index, &value)? {
                return Ok(WrittenField {
                    path,
                    version: current.version,
                    unchanged: true,
                    made_record: false,
                });
            }
        }

        self.update_import_digest(tx, name, source)?;
        self.put_version(tx, name, value, source, tx.wall())
    }

    /// Updates the import digests before a field is overwritten from `source`. If the person types
    /// over an imported value, its digest is stored, so that importing the same file again does not
    /// undo the edit. A value from any other source needs no digest.
    fn update_import_digest(
        &mut self,
        tx: &Tx<'_>,
        name: &FieldName,
        source: &str,
    ) -> StoreResult<()> {
        if source != SOURCE_TYPED {
            if let Some(digests) = &mut self.import_digests {
                digests.set(tx.field_tag(name), None);
            }
            return Ok(());
        }
        let Ok(index) = self.search(name) else {
            return Ok(());
        };

        if self.row.fields[index].source != SOURCE_TYPED
            && let Some(value) = self.value(tx, name)?
        {
            let mut digests = match self.import_digests.take() {
                Some(digests) => digests,
                None => ImportDigests::load(tx, self.tag)?,
            };
            digests.insert(tx, name, &value);
            self.import_digests = Some(digests);
        }
        Ok(())
    }

    /// Writes a new version of a field, and moves the current one to its history.
    pub fn put_version(
        &mut self,
        tx: &mut Tx<'_>,
        name: &FieldName,
        value: Value,
        source: &str,
        at: Timestamp,
    ) -> StepResult<WrittenField> {
        let position = self.search(name);
        if let Ok(index) = position {
            let current = &self.row.fields[index];
            let field_tag = tx.field_tag(name);
            tx.put(
                &Key::version(self.tag, field_tag, current.version),
                &VersionRow(current.clone()),
            );
        } else if self.row.fields.len() >= FIELDS_PER_RECORD_MAX {
            return Err(too_many_fields_error(self.record));
        }

        self.row.last_version += 1;
        self.changed = true;
        let version = self.row.last_version;
        let value = store_value(tx, self.tag, name, version, value);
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
        Ok(WrittenField {
            path: self.record.field(name.clone()),
            version,
            unchanged: false,
            made_record,
        })
    }

    /// Takes a field out of the record, and moves its current version to its history. Unlike after
    /// a removal, that history can still be read and restored. `None` if the record has no such
    /// field.
    pub fn retire(
        &mut self,
        tx: &mut Tx<'_>,
        name: &FieldName,
    ) -> StoreResult<Option<RemovedField>> {
        let Ok(index) = self.search(name) else {
            return Ok(None);
        };

        let field = self.row.fields.remove(index);
        let version = field.version;
        let field_tag = tx.field_tag(name);
        tx.put(
            &Key::version(self.tag, field_tag, version),
            &VersionRow(field),
        );

        update_counts(tx, |counts| counts.fields = counts.fields.saturating_sub(1))?;
        self.fields_before -= 1;
        self.changed = true;
        Ok(Some(RemovedField {
            path: self.record.field(name.clone()),
            version,
        }))
    }

    /// Writes the row if it changed. Returns how many records and fields were added.
    pub fn finish(mut self, tx: &mut Tx<'_>) -> StoreResult<Counts> {
        if let Some(digests) = self.import_digests.take() {
            digests.save(tx);
        }
        if !self.changed {
            return Ok(Counts::default());
        }

        tx.put_packed(&self.key, &self.row)?;
        tx.note_record_changed(self.record);
        let added_fields = self.row.fields.len() - self.fields_before;
        Ok(Counts {
            records: u64::from(self.is_new),
            fields: u64::try_from(added_fields).expect("a record holds few fields"),
        })
    }
}
