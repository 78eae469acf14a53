//! Keeps an import from bringing back what a customer had erased.
//!
//! A row is skipped if it matches an erased record, or carries a customer number that an erasure
//! dropped. A record that lost only some fields does not get those again. Consent to change lent
//! values lifts none of this: the owner has to name the record or the number.

use allod_protocol::{
    model::path::RecordPath,
    operations::erasure::{Trace, number_tag},
    peer::chosen_labels::{ChosenLabels, normalise_label},
    step::{
        command::{ErasedRowView, ImportItem, RecordSubject},
        store::StoreResult,
        table::Key,
        tx::Tx,
    },
};

use super::{
    Import,
    matching::{MatchedRecord, is_of_another, number_text},
};

impl Import {
    /// Whether the item is skipped, because it carries a dropped number that no customer has been
    /// given since.
    pub(super) fn skips_for_number(
        &mut self,
        tx: &mut Tx<'_>,
        item: &ImportItem,
    ) -> StoreResult<bool> {
        let Some(number) = number_text(item) else {
            return Ok(false);
        };

        let tag = number_tag(tx, &number);
        if Trace::find(tx, tag)?.is_none()
            || !ChosenLabels::peers_with_label(tx, &number)?.is_empty()
            || self.release_if_allowed(tx, item, &item.record, tag)
        {
            return Ok(false);
        }

        self.report_erased(item.record.clone(), Some(number));
        Ok(true)
    }

    /// Whether the item is skipped, because it is a record that was erased. Otherwise it takes the
    /// erased fields out of the item. `subject` is whom the item names.
    pub(super) fn skips_for_record(
        &mut self,
        tx: &mut Tx<'_>,
        item: &mut ImportItem,
        matched: &mut MatchedRecord,
        subject: Option<RecordSubject>,
    ) -> StoreResult<bool> {
        let Some(trace) = Trace::find(tx, matched.tag)? else {
            return Ok(false);
        };

        if !matched.stays_removed && is_of_another(tx, item, subject, &trace) {
            return Ok(false);
        }

        if self.release_if_allowed(tx, item, &matched.record, matched.tag) {
            matched.stays_removed = false;
            return Ok(false);
        }

        let Some(erased) = trace.fields else {
            // A record that exists was typed in again.
            if matched.row.is_none() {
                self.report_erased(matched.record.clone(), None);
            }
            return Ok(matched.row.is_none());
        };

        let stored = matched.row.as_ref().map_or(&[][..], |row| &row.fields[..]);
        let count_before = item.fields.len();
        item.fields.retain(|(name, _)| {
            !erased.contains(&tx.field_tag(name)) || stored.iter().any(|field| field.name == *name)
        });
        if item.fields.len() < count_before {
            self.report_erased(matched.record.clone(), None);
        }
        Ok(item.fields.is_empty())
    }

    /// Deletes the trace under `tag` if the owner has named the record or the item's number.
    fn release_if_allowed(
        &self,
        tx: &mut Tx<'_>,
        item: &ImportItem,
        record: &RecordPath,
        tag: [u8; 16],
    ) -> bool {
        let names = [Some(record.to_string()), number_text(item)];
        let allowed = &self.result.view.progress.allowed;
        let is_allowed = allowed
            .iter()
            .any(|name| names.contains(&Some(normalise_label(name))));
        if is_allowed && !self.dry_run {
            tx.delete(&Key::erased_tag(tag));
        }
        is_allowed
    }

    fn report_erased(&mut self, record: RecordPath, number: Option<String>) {
        let row = ErasedRowView { record, number };
        self.result.view.erased_rows.push(row);
    }
}
