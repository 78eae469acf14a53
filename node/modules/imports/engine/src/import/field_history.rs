//! What earlier imports have brought to the fields of a record that is being edited.

use std::collections::{BTreeMap, BTreeSet};

use allod_protocol::{
    model::{path::FieldName, value::Value},
    record::{SOURCE_TYPED, writing::RecordEditor},
    step::{store::StoreResult, tx::Tx},
};

use super::{
    field_groups::{self, FieldGroup, GroupId},
    undo::FieldChange,
};

/// The digest of the value that the last import brought to this field.
pub fn imported_digest(
    writing: &RecordEditor<'_>,
    tx: &Tx<'_>,
    name: &FieldName,
) -> Option<[u8; 8]> {
    writing.import_digests.as_ref()?.get(tx, name)
}

/// Whether the last import that had this field brought the same value. Without a stored digest
/// of that import, the field's current value is compared, unless the user typed it.
pub fn was_imported(
    writing: &RecordEditor<'_>,
    tx: &Tx<'_>,
    name: &FieldName,
    value: &Value,
) -> StoreResult<bool> {
    if let Some(digest) = imported_digest(writing, tx, name) {
        return Ok(digest == tx.value_tag(value));
    }
    match writing.search(name) {
        Ok(index) if writing.row.fields[index].source != SOURCE_TYPED => {
            writing.has_value_at(tx, index, value)
        }
        _ => Ok(false),
    }
}

/// Whether the field was written later than another of the record.
pub fn has_changed(writing: &RecordEditor<'_>, name: &FieldName) -> bool {
    let Ok(index) = writing.search(name) else {
        return false;
    };
    let fields = &writing.row.fields;
    fields.iter().any(|other| other.at < fields[index].at)
}

/// Records that the file has a value that the record already had, for example because the user
/// typed it. Later imports then treat that value as imported.
pub fn note_imported(writing: &mut RecordEditor<'_>, tx: &Tx<'_>, name: &FieldName, value: &Value) {
    if let Some(digests) = &mut writing.import_digests {
        digests.insert(tx, name, value);
    }
}

/// The record's fields that an earlier file with the same extension as `source` wrote, and that
/// the item's `groups` lack, by group. Fields that the user typed are left out. It is empty for
/// all kinds but contacts. If the item `is_whole`, any kind and any earlier file count.
pub fn missing_fields(
    writing: &RecordEditor<'_>,
    groups: &[FieldGroup],
    source: &str,
    is_whole: bool,
) -> BTreeMap<GroupId, Vec<FieldName>> {
    let mut missing: BTreeMap<GroupId, Vec<FieldName>> = BTreeMap::new();
    if !is_whole && !field_groups::has_lists(&writing.record.kind) {
        return missing;
    }

    let in_item: BTreeSet<&FieldName> = groups
        .iter()
        .flat_map(|group| &group.fields)
        .map(|(name, _)| name)
        .collect();
    for field in &writing.row.fields {
        let is_from_same_type = field.source != SOURCE_TYPED
            && (is_whole || file_extension(&field.source) == file_extension(source));
        if is_from_same_type && !in_item.contains(&field.name) {
            let group = GroupId::of_field(&writing.record.kind, &field.name);
            missing.entry(group).or_default().push(field.name.clone());
        }
    }
    missing
}

/// The data needed to undo a change of this field.
pub fn undo_entry_for(writing: &RecordEditor<'_>, tx: &Tx<'_>, name: &FieldName) -> FieldChange {
    let index = writing.search(name).ok();
    FieldChange {
        field: tx.field_tag(name),
        previous_version: index.map(|index| writing.row.fields[index].version),
        previous_digest: imported_digest(writing, tx, name),
        is_removed: false,
    }
}

fn file_extension(source: &str) -> Option<String> {
    let (_, extension) = source.rsplit_once('.')?;
    Some(extension.to_lowercase())
}
