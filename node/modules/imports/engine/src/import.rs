//! Imports one page of records in one step.
//!
//! An import must never send a peer a wrong value. `matching` matches each item to a record, and
//! `field_groups` matches each value to a field. A value that the previous import also had does not
//! undo the person's edits (`record::import_digests`). A change to a lent field (`holders`) or to a
//! typed one waits for the person's consent, and so does any change by a collected file. On a
//! company's node a row never writes to a record about somebody else, even with consent, and never
//! brings back what a customer had erased (`erased`).
//!
//! A large file is planned first (`plan`), which settles most of its items without matching them.

mod erased;
mod field_groups;
mod field_history;
mod holders;
mod matching;
mod payment;
mod plan;
#[cfg(test)]
mod tests;
pub(crate) mod undo;

use std::collections::BTreeMap;

use allod_protocol::{
    model::{
        id::ImportId,
        limits::{HELD_BACK_MAX, IMPORT_LISTED_MAX, SOURCE_MAX_BYTES},
        path::{FieldName, Kind, RecordId, RecordPath},
        refusal::Refusal,
        schema::Schema,
        target::IS_PHONE_BUILD,
        value::Value,
    },
    operations::erasure,
    peer::{
        petname::{EVERYBODY, NOBODY},
        subject,
    },
    record::{
        self, Counts, RecordRow, SOURCE_OWN_EXPORT, SOURCE_TYPED,
        import_digests::ImportDigests,
        writing::{RecordEditor, Tombstones, add_to_counts},
    },
    sharing::gift,
    step::{
        command::{
            AboutOtherView, Consent, HeldBackView, ImportItem, ImportOrigin, ImportProgress,
            ImportedRecordView, ImportedView, RecordSubject, RemovedField, WrittenField,
        },
        store::StoreResult,
        table::{Key, Table},
        tx::{StepResult, Tx},
    },
};

use self::field_history::{
    has_changed, imported_digest, missing_fields, note_imported, undo_entry_for, was_imported,
};
use crate::page::{ImportPage, PlannedRecord};
use field_groups::{ExistingRecord, FieldGroup};
use holders::{FieldIs, Holders};
use matching::{MatchContext, MatchedRecord};
use undo::{FieldChange, ImportRow, RecordUndo};

pub use plan::{Plan, TagItems};
pub use undo::{ListImports, Survey, Undone, undo};

/// Many exports omit these binary fields, so their absence from a card does not mean that they were
/// removed.
const OFTEN_OMITTED: [&str; 4] = ["photo", "logo", "sound", "key"];

/// What an import would do, or did, to one record.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ImportOutcome {
    /// The record did not exist.
    New,
    /// Some of its fields or its subject changed.
    Changed,
    /// Nothing was written to it.
    Unchanged,
}

/// The record that an item was matched to, and what happened to it.
#[derive(Debug)]
pub struct ItemResult {
    /// The record's path.
    pub record: RecordPath,
    /// What the item did to the record.
    pub outcome: ImportOutcome,
    name: Option<String>,
}

impl ItemResult {
    fn unchanged(record: RecordPath, name: Option<String>) -> Self {
        Self {
            record,
            outcome: ImportOutcome::Unchanged,
            name,
        }
    }
}

/// What an import wrote in one step.
#[derive(Debug)]
pub struct Imported {
    /// What the user is shown.
    pub view: ImportedView,
    /// The fields that were written.
    pub written: Vec<WrittenField>,
    /// The fields that a newer card no longer has.
    pub removed: Vec<RemovedField>,
    /// The new subjects of records that were about nobody or did not exist.
    pub about: Vec<(RecordPath, RecordSubject)>,
}

/// The state of an import during one step.
pub struct Import {
    /// `None` in a dry run that continues no import.
    import: Option<ImportId>,
    source: String,
    dry_run: bool,
    consent: Consent,
    origin: ImportOrigin,
    has_whole_records: bool,
    /// Whether values from the person's own export count as typed, since any of them may have been.
    keeps_exported: bool,
    own_card: RecordPath,
    own_card_tag: [u8; 16],
    /// Whether the file is the person's own card.
    is_me: bool,
    tombstones: Tombstones,
    /// Whether any erasure has left traces.
    has_erasures: bool,
    holders: Holders,
    added: Counts,
    /// What undoing this step needs.
    undo_log: Vec<RecordUndo>,
    /// The subjects that this step has assigned to records. They are stored only when the step
    /// ends.
    assigned: BTreeMap<[u8; 16], RecordSubject>,
    result: Imported,
}

impl Import {
    /// Begins a page. Its items are passed to [`Import::import_item`] one by one.
    ///
    /// # Errors
    /// `StoreFault` if the store fails or is damaged.
    pub fn begin(tx: &mut Tx<'_>, page: ImportPage) -> StoreResult<Self> {
        let tombstones = if tx.has_any(&Key::table(Table::Tombstones))? {
            Tombstones::Possible
        } else {
            Tombstones::Absent
        };
        let ImportPage {
            mut source,
            dry_run,
            consent,
            origin,
            has_whole_records,
            is_me,
            progress: so_far,
            ..
        } = page;

        // Tallies of mail, daily figures and a company's lists change with each import, and would
        // be questions for ever.
        let keeps_exported = origin == ImportOrigin::Chosen
            && !has_whole_records
            && !source.starts_with(SOURCE_OWN_EXPORT)
            && !subject::is_company(tx)?;

        // The source is stored with every field, so it is truncated.
        source.truncate(source.floor_char_boundary(SOURCE_MAX_BYTES));
        let import = match so_far.import {
            None if dry_run => None,
            None => Some(ImportId::random(tx.rng)),
            continued => continued,
        };
        let view = ImportedView {
            progress: ImportProgress { import, ..so_far },
            ..ImportedView::default()
        };

        Ok(Self {
            import,
            source,
            dry_run,
            consent,
            origin,
            has_whole_records,
            keeps_exported,
            own_card: own_card_path(),
            own_card_tag: tx.record_tag(&own_card_path()),
            is_me,
            tombstones,
            has_erasures: !IS_PHONE_BUILD && erasure::has_traces(tx)?,
            holders: Holders::new(tx)?,
            added: Counts::default(),
            undo_log: Vec::new(),
            assigned: BTreeMap::new(),
            result: Imported {
                view,
                written: Vec::new(),
                removed: Vec::new(),
                about: Vec::new(),
            },
        })
    }

    /// Imports one item. Fields that it does not name are left unchanged, unless it is a newer
    /// version of a contact card. `settled` is the item's record, if a [`Plan`] has already
    /// determined it.
    ///
    /// # Errors
    /// `StepError::Refused` if a value or the number of fields exceeds the limits.
    pub fn import_item(
        &mut self,
        tx: &mut Tx<'_>,
        mut item: ImportItem,
        settled: Option<PlannedRecord>,
    ) -> StepResult<ItemResult> {
        record::answers::reject_computed_kind(&item.record.kind)?;
        let has_erasures = !IS_PHONE_BUILD && self.has_erasures;
        if has_erasures && self.skips_for_number(tx, &item)? {
            return Ok(ItemResult::unchanged(item.record, None));
        }

        if let Some(settled) = settled
            && self.may_insert_directly(tx, &item, settled)?
        {
            return self.insert_directly(tx, item, settled);
        }

        let named_subject = read_subject(tx, &item)?;
        let default_subject = if subject::is_company(tx)? {
            RecordSubject::Nobody
        } else {
            RecordSubject::Ours
        };
        let subject = named_subject.unwrap_or(default_subject);

        let (mut matched, stored_subject) = self.match_item(tx, &item, settled, named_subject)?;
        let old_subject = stored_subject.unwrap_or(default_subject);
        if let Some(row) = &matched.row
            && old_subject != subject
            && !self.is_me
            && !self.admits_other_subject(tx, row, &matched.record, &item, old_subject)?
        {
            return Ok(ItemResult::unchanged(matched.record, None));
        }

        self.result
            .view
            .progress
            .matched_tags
            .insert(short_tag(matched.tag));
        if has_erasures && self.skips_for_record(tx, &mut item, &mut matched, named_subject)? {
            return Ok(ItemResult::unchanged(matched.record, None));
        }

        let name = self.listed_name(&item);
        let record = matched.record.clone();
        if self.stays_removed(tx, &item, &matched)? {
            self.result.view.stay_removed += 1;
            return Ok(ItemResult::unchanged(record, name));
        }

        let mut writing = self.start_writing(tx, &record, &mut matched)?;
        let changes = self.apply_fields(tx, &mut writing, item, &matched)?;

        let record_exists = changes.is_changed || !writing.is_new;
        let is_assigned = named_subject.is_some() && old_subject != subject && record_exists;
        let outcome = if !changes.is_changed && !is_assigned {
            ImportOutcome::Unchanged
        } else if writing.is_new {
            ImportOutcome::New
        } else {
            ImportOutcome::Changed
        };

        if !self.dry_run {
            if is_assigned {
                self.assigned.insert(matched.tag, subject);
                self.result.about.push((record.clone(), subject));
            }
            self.finish_writing(tx, writing, matched.tag, changes)?;
            if outcome != ImportOutcome::Unchanged || !matched.is_known_by_identifier {
                matched.store_identities(tx)?;
            }
        }
        Ok(ItemResult {
            record,
            outcome,
            name,
        })
    }

    /// Finds the record that an item belongs to, or a path for a new one. Also returns whom that
    /// record is about, or `None` if it does not exist yet.
    fn match_item(
        &self,
        tx: &Tx<'_>,
        item: &ImportItem,
        settled: Option<PlannedRecord>,
        named_subject: Option<RecordSubject>,
    ) -> StepResult<(MatchedRecord, Option<RecordSubject>)> {
        let taken = &self.result.view.progress.matched_tags;
        let context = MatchContext {
            own_card: &self.own_card,
            own_card_tag: self.own_card_tag,
            is_me: self.is_me,
            subject: named_subject,
            assigned: &self.assigned,
            is_taken: &|record| taken.contains(&short_tag(record)),
            some_were_removed: self.tombstones == Tombstones::Possible,
            has_erasures: self.has_erasures,
        };

        let matched = if let Some(settled) = settled
            && let Some(matched) = MatchedRecord::find_settled(tx, item, settled, &context)?
        {
            matched
        } else {
            MatchedRecord::find(tx, item, &context)?
        };
        let subject = match matched.row {
            Some(_) => Some(context.subject_of(tx, &matched.record)?),
            None => None,
        };
        Ok((matched, subject))
    }

    /// Whether the item is a record that the person removed, and that does not come back. A
    /// document is known by its content, so another name or mail is nothing new about it. It comes
    /// back exactly if the person chooses its file.
    fn stays_removed(
        &self,
        tx: &Tx<'_>,
        item: &ImportItem,
        matched: &MatchedRecord,
    ) -> StoreResult<bool> {
        let identifier = item.identity.source_id.as_ref();
        let is_document = identifier.is_some_and(|given| given.starts_with("sha256:"));
        if !is_document || matched.row.is_some() {
            return Ok(matched.stays_removed);
        }

        let was_removed = !ImportDigests::load(tx, matched.tag)?.is_empty();
        Ok(was_removed && self.origin != ImportOrigin::Chosen)
    }

    /// Whether an item may write to an existing record that is about `old_subject`, although the
    /// item is about somebody else. That is allowed only if the record is about nobody and may be
    /// assigned to the item's customer. A conflict is added to the import's report.
    fn admits_other_subject(
        &mut self,
        tx: &Tx<'_>,
        row: &RecordRow,
        record: &RecordPath,
        item: &ImportItem,
        old_subject: RecordSubject,
    ) -> StepResult<bool> {
        // An item that names nobody and has no new value changes nothing, so it is not reported.
        if item.about.is_none() && has_all_values(tx, row, item)? {
            return Ok(false);
        }
        if old_subject == RecordSubject::Nobody && matching::may_be_assigned(tx, row, item)? {
            return Ok(true);
        }

        let about = match old_subject {
            RecordSubject::Peer(peer) => subject::unambiguous_name(tx, peer)?,
            RecordSubject::Everybody => EVERYBODY.to_owned(),
            RecordSubject::Ours | RecordSubject::Nobody => NOBODY.to_owned(),
        };
        self.result.view.about_others.push(AboutOtherView {
            record: record.clone(),
            about,
        });
        Ok(false)
    }

    /// Opens the matched record for writing, with the digests of what earlier imports brought to
    /// it.
    fn start_writing<'r>(
        &self,
        tx: &Tx<'_>,
        record: &'r RecordPath,
        matched: &mut MatchedRecord,
    ) -> StepResult<RecordEditor<'r>> {
        let mut writing = RecordEditor::from_row(tx, record, matched.row.take(), self.tombstones)?;
        let mut digests = if writing.is_new && self.tombstones == Tombstones::Absent {
            ImportDigests::empty(matched.tag)
        } else {
            ImportDigests::load(tx, matched.tag)?
        };
        if writing.is_new {
            // A removed record is imported again in full.
            digests.clear();
        }

        writing.import_digests = Some(digests);
        Ok(writing)
    }

    /// Stores a record, and notes how to undo its changes, or that the person brought it again. A
    /// collected folder often holds the very file that they imported, so that does not count.
    fn finish_writing(
        &mut self,
        tx: &mut Tx<'_>,
        writing: RecordEditor<'_>,
        tag: [u8; 16],
        changes: FieldChanges,
    ) -> StepResult<()> {
        let is_brought_again = !writing.is_new && self.origin == ImportOrigin::Chosen;
        if changes.is_changed || is_brought_again {
            self.undo_log.push(RecordUndo {
                kind: tx.kind_tag(&writing.record.kind),
                record: tag,
                is_created: writing.is_new,
                fields: changes.fields,
            });
        }

        let added = writing.finish(tx)?;
        self.added.records += added.records;
        self.added.fields += added.fields;
        Ok(())
    }

    /// Writes an item's new values, group by group, and removes the fields that it shows to be
    /// obsolete.
    fn apply_fields(
        &mut self,
        tx: &mut Tx<'_>,
        writing: &mut RecordEditor<'_>,
        item: ImportItem,
        matched: &MatchedRecord,
    ) -> StepResult<FieldChanges> {
        // A card is complete, so a missing field was removed. A table's row holds only some fields.
        let identifier = item.identity.source_id.as_ref();
        let is_card = identifier.is_some_and(|given| given.starts_with("uid:"));
        let is_complete = self.has_whole_records || (is_card && matched.is_known_by_identifier);

        let existing = StoredRecord { tx, writing };
        let groups = field_groups::arrange(&matched.record.kind, item.fields, &existing)?;
        let mut missing = missing_fields(writing, &groups, &self.source, self.has_whole_records);

        let mut changes = FieldChanges::default();
        for FieldGroup { id: group, fields } in groups {
            let missing_here = missing.remove(&group).unwrap_or_default();
            let new_values = self.select_new_values(tx, writing, fields, &mut changes)?;

            // A changed address must not keep parts of the old one.
            let replaces_value = new_values
                .iter()
                .any(|(name, _)| writing.search(name).is_ok());
            let obsolete = if is_complete || replaces_value {
                missing_here
            } else {
                Vec::new()
            };
            self.change_group(tx, writing, new_values, obsolete, &mut changes)?;
        }

        if is_complete {
            for (group, obsolete) in missing {
                if !OFTEN_OMITTED.contains(&group.name()) {
                    self.change_group(tx, writing, Vec::new(), obsolete, &mut changes)?;
                }
            }
        }
        Ok(changes)
    }

    /// Selects the values to write: those that the record lacks, and that the last import did not
    /// bring either, so that the user's later edits stay. Refuses a value that exceeds the limits.
    /// A dry run also counts, per field, how many stored values would be replaced.
    fn select_new_values(
        &mut self,
        tx: &Tx<'_>,
        writing: &mut RecordEditor<'_>,
        fields: Vec<(FieldName, Value)>,
        changes: &mut FieldChanges,
    ) -> StepResult<Vec<(FieldName, Value)>> {
        let mut new_values = Vec::new();
        for (name, value) in fields {
            let was_imported = was_imported(writing, tx, &name, &value)?;
            if self.dry_run
                && let Some(stored) = writing.value(tx, &name)?
            {
                let compared = self.result.view.compared.entry(name.clone()).or_default();
                compared.known += 1;
                if !was_imported && stored != value {
                    compared.replaced += 1;
                    compared.example.get_or_insert((stored, value.clone()));
                }
            }

            if was_imported {
                if has_changed(writing, &name) {
                    changes.fields.push(FieldChange::repetition(tx, &name));
                }
                continue;
            }
            if writing.has_value(tx, &name, &value)? {
                note_imported(writing, tx, &name, &value);
                continue;
            }
            new_values.push(check_value(writing.record, name, value)?);
        }
        Ok(new_values)
    }

    /// Whether an item can take the fast path: its record never existed, its fields need no
    /// arranging, and no holder follows it.
    fn may_insert_directly(
        &mut self,
        tx: &Tx<'_>,
        item: &ImportItem,
        settled: PlannedRecord,
    ) -> StoreResult<bool> {
        let is_plain = !item.fields.is_empty()
            && item.about.is_none()
            && !field_groups::has_lists(&item.record.kind)
            && !gift::is_given(&item.record);
        Ok(is_plain
            && record::is_tag_unused(tx, settled.kind, settled.tag)?
            // A restore repeats the erasure of a record that its backup never had.
            && !(self.has_erasures && tx.has(&Key::erased_tag(settled.tag))?)
            && !self.holders.would_follow_new(tx, item)?)
    }

    /// The fast path, which inserts a new record without a path for each field.
    fn insert_directly(
        &mut self,
        tx: &mut Tx<'_>,
        item: ImportItem,
        settled: PlannedRecord,
    ) -> StepResult<ItemResult> {
        let name = self.listed_name(&item);
        let PlannedRecord { kind, tag } = settled;
        let ImportItem { record, fields, .. } = item;
        let fields = fields
            .into_iter()
            .map(|(name, value)| check_value(&record, name, value))
            .collect::<Result<_, _>>()?;

        if !self.dry_run {
            let added = record::insert_record(tx, kind, tag, &record, fields, &self.source)?;
            self.added.records += added.records;
            self.added.fields += added.fields;
            self.undo_log.push(RecordUndo {
                kind,
                record: tag,
                is_created: true,
                fields: Vec::new(),
            });
        }

        self.result
            .view
            .progress
            .matched_tags
            .insert(short_tag(tag));
        self.result.view.written_whole += 1;
        Ok(ItemResult {
            record,
            outcome: ImportOutcome::New,
            name,
        })
    }

    /// The item's display name, unless the answer's list of records is full.
    fn listed_name(&self, item: &ImportItem) -> Option<String> {
        if self.result.view.listed_records.len() >= IMPORT_LISTED_MAX {
            return None;
        }
        display_name(item)
    }

    /// Writes `new_values` and removes the `obsolete` fields of one group, such as an address, and
    /// adds that to `changes`. If any of it needs a consent that the user has not given, the whole
    /// group is held back and reported instead.
    fn change_group(
        &mut self,
        tx: &mut Tx<'_>,
        writing: &mut RecordEditor<'_>,
        new_values: Vec<(FieldName, Value)>,
        obsolete: Vec<FieldName>,
        changes: &mut FieldChanges,
    ) -> StepResult<()> {
        if new_values.is_empty() && obsolete.is_empty() {
            return Ok(());
        }

        // A record that never existed cannot be lent.
        let may_be_lent = !writing.is_new || self.tombstones == Tombstones::Possible;
        if self.consent == Consent::Missing && may_be_lent {
            let held = self.find_held_changes(tx, writing, &new_values, &obsolete)?;
            if !held.is_empty() {
                report_held_back(&mut self.result.view, held);
                return Ok(());
            }
        }

        changes.is_changed = true;
        if self.dry_run {
            return Ok(());
        }

        for name in obsolete {
            if let Some(removed) = writing.retire(tx, &name)? {
                changes
                    .fields
                    .push(FieldChange::removal(tx, &name, removed.version));
                self.result.removed.push(removed);
            }
        }

        for (name, value) in new_values {
            if !writing.is_new {
                changes.fields.push(undo_entry_for(writing, tx, &name));
            }
            let written = writing.write(tx, &name, value, &self.source)?;
            self.result.written.push(written);
        }
        Ok(())
    }

    /// Whether the field has a value that this import may not replace or remove without consent,
    /// even if it is not lent.
    fn is_protected(&self, writing: &RecordEditor<'_>, name: &FieldName) -> bool {
        let Ok(index) = writing.search(name) else {
            return false;
        };

        let source = writing.row.fields[index].source.as_str();
        self.origin == ImportOrigin::Collected
            || source == SOURCE_TYPED
            || (self.keeps_exported && source.starts_with(SOURCE_OWN_EXPORT))
    }

    /// Lists the writes and removals of one group that need consent, with the current and the
    /// proposed value. One that would reach peers is listed once for each. If the group would lose a
    /// protected value, its other changes are listed too, without a peer.
    fn find_held_changes(
        &mut self,
        tx: &Tx<'_>,
        writing: &RecordEditor<'_>,
        new_values: &[(FieldName, Value)],
        obsolete: &[FieldName],
    ) -> StepResult<Vec<HeldBackView>> {
        let writes = new_values.iter().map(|(name, value)| (name, Some(value)));
        let removals = obsolete.iter().map(|name| (name, None));
        let changes: Vec<_> = writes.chain(removals).collect();
        let loses_protected = changes
            .iter()
            .any(|(name, _)| self.is_protected(writing, name));

        let mut held = Vec::new();
        for (name, new_value) in changes {
            let path = writing.record.field(name.clone());
            let field = if writing.search(name).is_ok() {
                FieldIs::Existing
            } else {
                FieldIs::New
            };
            let mut peers = self
                .holders
                .affected_petnames(tx, &path, field, HELD_BACK_MAX)?;

            // A label such as `phone.property` goes with its value, and is no question of its own.
            let is_label = name.as_str().contains('.') && !self.is_protected(writing, name);
            if peers.is_empty() && loses_protected && !is_label {
                peers.push(String::new());
            }

            for peer in peers {
                held.push(HeldBackView {
                    path: path.clone(),
                    peer,
                    current: writing.value(tx, name)?,
                    proposed: new_value.cloned(),
                });
            }
        }
        Ok(held)
    }

    /// Counts an imported record, and lists it if it is new or changed.
    pub fn count_item(&mut self, result: ItemResult) {
        let view = &mut self.result.view;
        view.counts.records += 1;
        match result.outcome {
            ImportOutcome::New => view.counts.new += 1,
            ImportOutcome::Changed => view.counts.changed += 1,
            ImportOutcome::Unchanged => {
                view.counts.unchanged += 1;
                return;
            }
        }

        let is_new = result.outcome == ImportOutcome::New;
        if view.listed_records.len() < IMPORT_LISTED_MAX {
            view.listed_records.push(ImportedRecordView {
                record: result.record,
                name: result.name,
                is_new,
            });
        }
    }

    /// Updates the counts and records the writes for undoing. Call it after the last item of the
    /// step.
    ///
    /// # Errors
    /// `StoreFault` if the store fails or is damaged.
    pub fn finish(self, tx: &mut Tx<'_>) -> StoreResult<Imported> {
        add_to_counts(tx, self.added)?;
        if let Some(import) = self.import
            && !self.dry_run
        {
            ImportRow::record_step(
                tx,
                import,
                self.source,
                &self.result.view.counts,
                &self.undo_log,
            )?;
        }
        Ok(self.result)
    }
}

/// The changes to one record.
#[derive(Default)]
struct FieldChanges {
    /// Whether anything changes. `fields` does not show that for a new record or in a dry run.
    is_changed: bool,
    fields: Vec<FieldChange>,
}

fn own_card_path() -> RecordPath {
    RecordPath {
        kind: Kind::parse("contact").expect("a name"),
        id: RecordId::parse("me").expect("an id"),
    }
}

/// Resolves whom an item says that it is about, if it names anybody.
fn read_subject(tx: &Tx<'_>, item: &ImportItem) -> StepResult<Option<RecordSubject>> {
    match &item.about {
        Some(name) => Ok(Some(subject::resolve_subject(
            tx,
            name,
            subject::NameOrigin::File,
        )?)),
        None => Ok(None),
    }
}

/// Returns a field unchanged, unless its value exceeds the limits.
fn check_value(
    record: &RecordPath,
    name: FieldName,
    value: Value,
) -> Result<(FieldName, Value), Refusal> {
    match value.validated() {
        Ok(value) => Ok((name, value)),
        Err(error) => Err(Refusal::bad_value(&record.field(name).to_string(), &error)),
    }
}

/// Whether the stored record already has every value of the item.
fn has_all_values(tx: &Tx<'_>, row: &RecordRow, item: &ImportItem) -> StoreResult<bool> {
    for (name, value) in &item.fields {
        if record::current_value_in(tx, row, name)?.is_none_or(|present| present.value != *value) {
            return Ok(false);
        }
    }
    Ok(true)
}

/// Adds changes that wait for the user's consent to the report, up to [`HELD_BACK_MAX`]. Once the
/// list is full, each further call is only counted.
fn report_held_back(view: &mut ImportedView, held: Vec<HeldBackView>) {
    if view.held_back.len() < HELD_BACK_MAX {
        view.held_back.extend(held);
        view.held_back.truncate(HELD_BACK_MAX);
    } else {
        view.held_back_more += 1;
    }
}

/// The first half of a record's tag, which is enough to tell the records of one import apart.
fn short_tag(record: [u8; 16]) -> u64 {
    let (half, _) = record
        .split_first_chunk::<8>()
        .expect("sixteen bytes hold eight");
    u64::from_be_bytes(*half)
}

/// The item's display name, made from the key fields of its kind.
fn display_name(item: &ImportItem) -> Option<String> {
    let text_of = |field: &FieldName| {
        let (_, value) = item.fields.iter().find(|(name, _)| name == field)?;
        Some(value.to_string())
    };

    // The first key of which the item has all fields is used.
    let keys = &Schema::for_kind(&item.record.kind)?.key;
    let parts: Vec<String> = keys
        .iter()
        .find_map(|key| key.iter().map(text_of).collect())?;
    Some(parts.join(" "))
}

/// The stored record that an item is about to change.
struct StoredRecord<'a, 't> {
    tx: &'a Tx<'t>,
    writing: &'a RecordEditor<'a>,
}

impl ExistingRecord for StoredRecord<'_, '_> {
    fn field_names(&self) -> Vec<&FieldName> {
        self.writing
            .row
            .fields
            .iter()
            .map(|field| &field.name)
            .collect()
    }

    fn has_or_had(&self, name: &FieldName, value: &Value) -> StoreResult<bool> {
        Ok(was_imported(self.writing, self.tx, name, value)?
            || self.writing.has_value(self.tx, name, value)?)
    }

    fn is_typed(&self, name: &FieldName) -> StoreResult<bool> {
        let Ok(index) = self.writing.search(name) else {
            return Ok(false);
        };
        let was_imported = imported_digest(self.writing, self.tx, name).is_some();
        Ok(self.writing.row.fields[index].source == SOURCE_TYPED && !was_imported)
    }
}
