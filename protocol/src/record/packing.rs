//! How a record is encoded in its pack.

use super::{FieldRow, RecordRow};
use crate::{
    model::{
        codec::{decode_stored_prefix, encode_into},
        limits::FIELDS_PER_RECORD_MAX,
        time::Timestamp,
    },
    step::{pack::Packed, table::Table},
};

/// Records that one page of an import made have the same shape: all but their ids and values.
impl Packed for RecordRow {
    const TABLE: Table = Table::Records;
    const PACKS: Table = Table::RecordPacks;

    /// Appends what neighbouring records of a pack may share: the kind, and each field's name,
    /// version, time and source.
    fn write_shape(&self, out: &mut Vec<u8>) {
        encode_into(&(&self.kind, self.last_version, self.fields.len()), out);
        let mut previous = None;
        for field in &self.fields {
            // Time and source are written only where they differ from those of the previous field.
            let origin = Some((field.at, &field.source));
            let new_origin = if origin == previous { None } else { origin };
            encode_into(&(&field.name, field.version, new_origin), out);
            previous = origin;
        }
    }

    /// Appends what is unique to this record: its id and its values.
    fn write_rest(&self, out: &mut Vec<u8>) {
        encode_into(&self.id, out);
        for field in &self.fields {
            encode_into(&field.value, out);
        }
    }

    /// Decodes a record from what `write_shape` and `write_rest` wrote. `None` if the two don't fit
    /// together.
    fn from_parts(mut shape: &[u8], mut rest: &[u8]) -> Option<Self> {
        let (kind, last_version, count): (_, _, usize) = decode_stored_prefix(&mut shape)?;
        let id = decode_stored_prefix(&mut rest)?;
        let mut fields: Vec<FieldRow> = Vec::with_capacity(count.min(FIELDS_PER_RECORD_MAX));
        for _ in 0..count {
            let (name, version, origin): (_, _, Option<(Timestamp, String)>) =
                decode_stored_prefix(&mut shape)?;
            let (at, source) = match origin {
                Some(origin) => origin,
                None => {
                    let previous = fields.last()?;
                    (previous.at, previous.source.clone())
                }
            };
            fields.push(FieldRow {
                name,
                value: decode_stored_prefix(&mut rest)?,
                version,
                at,
                source,
            });
        }

        (shape.is_empty() && rest.is_empty()).then_some(Self {
            kind,
            id,
            last_version,
            fields,
        })
    }
}
