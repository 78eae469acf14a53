//! How a record lies in its pack, and the job that packs the records and identities of an older home.
//!
//! The job moves each row in one step, and readers find it before and after. So the home is whole and usable
//! throughout, and a kill costs at most that step.

use super::{FieldRow, RecordRow, identities::IdentityRow};
use crate::{
    model::{
        codec::{append, take_stored},
        limits::FIELDS_PER_RECORD_MAX,
        time::Timestamp,
    },
    step::{
        job::Job,
        pack::Packed,
        store::StoreResult,
        table::{Key, Table},
        tx::Tx,
    },
};

/// The id of the one job. Those of resealing end in zeros.
const JOB: [u8; 16] = *b"\0packing of rows";

/// Records that one page of an import made have the same shape: all but their ids and values.
impl Packed for RecordRow {
    const LOOSE: Table = Table::Records;
    const PACKS: Table = Table::RecordPacks;

    fn write_shape(&self, to: &mut Vec<u8>) {
        append(&(&self.kind, self.last_version, self.fields.len()), to);
        let mut previous = None;
        for field in &self.fields {
            let origin = Some((field.at, &field.source));
            append(&(&field.name, field.version, origin.filter(|_| origin != previous)), to);
            previous = origin;
        }
    }

    fn write_rest(&self, to: &mut Vec<u8>) {
        append(&self.id, to);
        self.fields.iter().for_each(|field| append(&field.value, to));
    }

    fn read(mut shape: &[u8], mut rest: &[u8]) -> Option<Self> {
        let (kind, last_version, count): (_, _, usize) = take_stored(&mut shape)?;
        let id = take_stored(&mut rest)?;
        let mut fields: Vec<FieldRow> = Vec::with_capacity(count.min(FIELDS_PER_RECORD_MAX));
        for _ in 0..count {
            let (name, version, origin): (_, _, Option<(Timestamp, String)>) = take_stored(&mut shape)?;
            let (at, source) = origin.or_else(|| fields.last().map(|field| (field.at, field.source.clone())))?;
            fields.push(FieldRow { name, value: take_stored(&mut rest)?, version, at, source });
        }
        (shape.is_empty() && rest.is_empty()).then_some(Self { kind, id, last_version, fields })
    }
}

/// Starts the job if the home has loose rows. One that was interrupted begins again with those that are left.
pub(crate) fn older_home(tx: &mut Tx<'_>) -> StoreResult<()> {
    if tx.had_rows(Table::Records)? || tx.had_rows(Table::Identities)? {
        tx.put(&Key::job(JOB), &Job::Pack { after: None });
        tx.note_job();
    }
    Ok(())
}

/// Packs the next rows, records first. Returns the cursor, or `None` at the end.
pub(crate) fn step(tx: &mut Tx<'_>, after: Option<Vec<u8>>) -> StoreResult<Option<Vec<u8>>> {
    let table = after.as_deref().and_then(Table::of);
    let after = after.map(Key::from_stored);
    let last = if table == Some(Table::Identities) {
        tx.pack_loose::<IdentityRow>(after.as_ref())?
    } else {
        tx.pack_loose::<RecordRow>(after.as_ref())?.or(Some(Key::table(Table::Identities)))
    };
    Ok(last.map(|key| key.as_bytes().to_vec()))
}

#[cfg(test)]
mod tests;
