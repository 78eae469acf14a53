//! Records what each import wrote, and undoes it on request.
//!
//! Each page of an import leaves a row without names or values. It lists the records that the page
//! created or brought again, and the versions that it superseded. Undoing goes through these rows,
//! newest first, and keeps anything that the person has changed since. What a later import has
//! brought too is handed over to that import, and goes when that one is undone.

pub(crate) mod later;
mod survey;

use std::collections::BTreeMap;

use allod_protocol::{
    model::{
        codec::Coded,
        id::ImportId,
        limits::{HELD_BACK_MAX, IMPORT_SOURCES_MAX, UNDONE_PER_STEP_MAX},
        path::{FieldName, RecordPath},
        refusal::Refusal,
        time::Timestamp,
    },
    peer::subject,
    record::{
        FieldRow, RecordRow, VersionRow,
        import_digests::ImportDigests,
        load_value,
        writing::{RecordEditor, Tombstones, add_to_counts, remove_without_digests},
    },
    step::{
        command::{
            Consent, HeldBackView, ImportCounts, ImportView, ImportedView, Listing, Page,
            RecordRemoval, UndoneView, WrittenField,
        },
        store::StoreResult,
        table::{Key, Table},
        task::Task,
        tx::{StepResult, Tx},
    },
};
use serde::{Deserialize, Serialize};

use super::{
    holders::{FieldIs, Holders},
    report_held_back,
};
use crate::import::undo::later::LaterImports;

pub use self::survey::Survey;

/// The stored summary of one import.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct ImportRow {
    at: Timestamp,
    sources: Vec<String>,
    new: u64,
    changed: u64,
    /// How many page rows it has left.
    pages: u32,
    undone_at: Option<Timestamp>,
}

impl Coded for ImportRow {}

/// The writes of one page. Their time and source identify them later.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
struct UndoPage {
    at: Timestamp,
    source: String,
    changes: Vec<RecordUndo>,
}

impl Coded for UndoPage {}

/// A record that an import made, changed or brought again, by its blinded names.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct RecordUndo {
    pub(super) kind: [u8; 8],
    pub(super) record: [u8; 16],
    pub(super) is_created: bool,
    /// The changed and the [repeated](FieldChange::repetition) fields. Empty if the import created
    /// the record.
    pub(super) fields: Vec<FieldChange>,
}

/// What undoing the change of one field needs.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct FieldChange {
    pub(super) field: [u8; 8],
    /// The version that it superseded, if there was one.
    pub(super) previous_version: Option<u64>,
    /// The digest that an earlier import left for this field.
    pub(super) previous_digest: Option<[u8; 8]>,
    /// Whether the import removed the field.
    pub(super) is_removed: bool,
}

impl FieldChange {
    pub(super) fn removal(tx: &Tx<'_>, name: &FieldName, version: u64) -> Self {
        Self {
            field: tx.field_tag(name),
            previous_version: Some(version),
            previous_digest: None,
            is_removed: true,
        }
    }

    /// Says that the import had the value which an earlier one had changed the field to. It is
    /// stored as the removal of no version, and there is nothing to undo.
    pub(super) fn repetition(tx: &Tx<'_>, name: &FieldName) -> Self {
        Self {
            field: tx.field_tag(name),
            previous_version: None,
            previous_digest: None,
            is_removed: true,
        }
    }

    const fn is_repetition(&self) -> bool {
        self.is_removed && self.previous_version.is_none()
    }
}

impl ImportRow {
    /// Adds one step's counts to an import's summary, and stores its changes in pages that one step
    /// can undo.
    pub(super) fn record_step(
        tx: &mut Tx<'_>,
        id: ImportId,
        source: String,
        counts: &ImportCounts,
        changes: &[RecordUndo],
    ) -> StoreResult<()> {
        let at = tx.wall();
        let stored: Option<Self> = tx.get(&Key::import(id))?;
        let mut row = stored.unwrap_or(Self {
            at,
            sources: Vec::new(),
            new: 0,
            changed: 0,
            pages: 0,
            undone_at: None,
        });
        row.undone_at = None;
        row.new += counts.new;
        row.changed += counts.changed;
        if !row.sources.contains(&source) && row.sources.len() < IMPORT_SOURCES_MAX {
            row.sources.push(source.clone());
        }

        for chunk in changes.chunks(UNDONE_PER_STEP_MAX) {
            let page = UndoPage {
                at,
                source: source.clone(),
                changes: chunk.to_vec(),
            };
            tx.put(&Key::import_page(id, row.pages), &page);
            row.pages += 1;
        }

        tx.put(&Key::import(id), &row);
        Ok(())
    }

    fn into_view(self, import: ImportId) -> ImportView {
        let Self {
            at,
            sources,
            new,
            changed,
            undone_at: undone,
            ..
        } = self;
        ImportView {
            import,
            at,
            sources,
            new,
            changed,
            undone,
        }
    }
}

/// Lists what each import brought, newest first. An unknown cursor is refused.
#[derive(Debug)]
pub struct ListImports {
    /// The page to list. Its cursor is an import's full id.
    pub page: Page,
}

impl Task for ListImports {
    type Output = Listing<ImportView>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Self::Output> {
        let rows = tx.scan_all::<ImportRow>(&Key::table(Table::Imports))?;
        let mut items: Vec<ImportView> = rows
            .into_iter()
            .map(|(key, row)| row.into_view(key.import_id()))
            .collect();
        items.sort_by_key(|import| std::cmp::Reverse((import.at, import.import)));
        if let Some(after) = &self.page.after {
            let index = items
                .iter()
                .position(|import| import.import.to_full_string() == *after)
                .ok_or_else(|| Refusal::NoSuchImport { id: after.clone() })?;
            items.drain(..=index);
        }

        Ok(self
            .page
            .collect(items.into_iter(), |import| import.import.to_full_string()))
    }
}

/// Finds the one import whose id has this prefix.
fn find_by_prefix(tx: &Tx<'_>, prefix: &str) -> StepResult<(ImportId, ImportRow)> {
    let unknown = || Refusal::NoSuchImport {
        id: prefix.to_owned(),
    };
    let bytes = ImportId::parse_prefix(prefix).ok_or_else(unknown)?;

    let mut matches = Vec::new();
    for (key, row) in tx.scan_all::<ImportRow>(&Key::imports(&bytes))? {
        let id = key.import_id();
        if id.to_full_string().starts_with(prefix) {
            matches.push((id, row));
        }
    }

    if matches.len() > 1 {
        let ids = matches.iter().map(|(id, _)| id.to_full_string());
        return Err(Refusal::ambiguous(prefix, ids).into());
    }
    Ok(matches.pop().ok_or_else(unknown)?)
}

/// What undoing a page did.
#[derive(Debug)]
pub struct Undone {
    /// What the user is shown, with the cursor of the next page.
    pub view: UndoneView,
    /// The fields that got their former values back.
    pub written: Vec<WrittenField>,
    /// The records and fields that were removed.
    pub removed: Vec<RecordRemoval>,
}

/// Undoes one page of the import whose id has this prefix: the newest, or the next older than the
/// page `after`. Changes to lent fields wait for the person's consent. `later` is the result of a
/// [`Survey`].
///
/// # Errors
/// It is refused if the prefix names no single import, or one that is undone already.
pub fn undo(
    tx: &mut Tx<'_>,
    id_prefix: &str,
    consent: Consent,
    after: Option<&Key>,
    later: &LaterImports,
) -> StepResult<Undone> {
    let (id, mut import) = find_by_prefix(tx, id_prefix)?;
    if let Some(at) = import.undone_at {
        return Err(Refusal::ImportIsUndone {
            id: id.to_full_string(),
            at,
        }
        .into());
    }

    let all_pages = Key::import_pages_of(id);
    // The second page only shows whether one follows.
    let mut pages = tx.scan::<UndoPage>(&all_pages, after, 2)?.into_iter();
    let mut undoing = Undoing::new(tx, consent, later)?;

    let mut next = None;
    if let Some((key, page)) = pages.next() {
        undoing.undo_page(tx, &key, page)?;
        if pages.next().is_some() {
            next = Some(key);
        }
    }

    if next.is_none() && !tx.has_any(&all_pages)? {
        import.undone_at = Some(tx.wall());
        tx.put(&Key::import(id), &import);
    }

    let view = UndoneView {
        import: import.into_view(id),
        removed: undoing.removed,
        restored: undoing.restored,
        kept: undoing.kept,
        held_back: undoing.held.held_back,
        held_back_more: undoing.held.held_back_more,
        next,
    };
    Ok(Undone {
        view,
        written: undoing.written,
        removed: undoing.gone,
    })
}

impl UndoPage {
    /// Whether a field is still as this page left it.
    fn is_last_writer_of(&self, field: &FieldRow) -> bool {
        field.at == self.at && field.source == self.source
    }
}

/// A change of one field that can still be undone.
struct Revert<'a> {
    change: &'a FieldChange,
    /// `None` if the import removed the field.
    current: Option<&'a FieldRow>,
    /// `None` if the import added the field.
    former: Option<FieldRow>,
}

/// The import's field changes to this record that can still be undone, because nothing has changed
/// the field since and its former version is still stored.
fn find_reverts<'a>(
    tx: &Tx<'_>,
    page: &UndoPage,
    entry: &'a RecordUndo,
    row: &'a RecordRow,
) -> StoreResult<Vec<Revert<'a>>> {
    let mut reverts = Vec::new();
    for change in &entry.fields {
        let current = row
            .fields
            .iter()
            .find(|field| tx.field_tag(&field.name) == change.field);
        let is_untouched = match current {
            Some(field) => !change.is_removed && page.is_last_writer_of(field),
            None => change.is_removed,
        };

        let former = match change.previous_version {
            Some(version) => {
                tx.get::<VersionRow>(&Key::version(entry.record, change.field, version))?
            }
            None => None,
        };
        // If the person removed the field, its history is gone too.
        let has_history = former.is_some() == change.previous_version.is_some();
        if is_untouched && has_history {
            reverts.push(Revert {
                change,
                current,
                former: former.map(|version| version.0),
            });
        }
    }
    Ok(reverts)
}

/// The state of undoing one page.
struct Undoing<'l> {
    later: &'l LaterImports,
    /// The changes that are left to later imports.
    handed_over: BTreeMap<ImportId, Vec<RecordUndo>>,
    holders: Holders,
    consent: Consent,
    /// Only its list of held-back changes is used.
    held: ImportedView,
    written: Vec<WrittenField>,
    gone: Vec<RecordRemoval>,
    /// How many records were removed.
    removed: u64,
    /// How many records got former values back.
    restored: u64,
    /// How many records were left as they are, because they changed or were imported again since.
    kept: u64,
}

impl<'l> Undoing<'l> {
    fn new(tx: &Tx<'_>, consent: Consent, later: &'l LaterImports) -> StoreResult<Self> {
        Ok(Self {
            later,
            handed_over: BTreeMap::new(),
            holders: Holders::new(tx)?,
            consent,
            held: ImportedView::default(),
            written: Vec::new(),
            gone: Vec::new(),
            removed: 0,
            restored: 0,
            kept: 0,
        })
    }

    /// Undoes a page's changes, newest first. Those that wait for consent stay in its row.
    fn undo_page(&mut self, tx: &mut Tx<'_>, key: &Key, mut page: UndoPage) -> StepResult<()> {
        let mut waiting = Vec::new();
        for entry in std::mem::take(&mut page.changes).into_iter().rev() {
            if let Some(entry) = self.hand_over_shared(&page, entry)
                && !self.undo_record(tx, &page, &entry)?
            {
                waiting.insert(0, entry);
            }
        }

        for (heir, mut changes) in std::mem::take(&mut self.handed_over) {
            changes.reverse();
            let inherited = UndoPage {
                at: page.at,
                source: page.source.clone(),
                changes,
            };
            let key = Key::inherited_page(heir, page.at.as_millis(), ImportId::random(tx.rng));
            tx.put(&key, &inherited);
        }

        if waiting.is_empty() {
            tx.delete(key);
        } else {
            page.changes = waiting;
            tx.put(key, &page);
        }
        Ok(())
    }

    /// Leaves to a later import what that one has brought too. Returns the rest of the entry, if
    /// any of it is to be undone.
    fn hand_over_shared(&mut self, page: &UndoPage, mut entry: RecordUndo) -> Option<RecordUndo> {
        entry.fields.retain(|change| !change.is_repetition());
        if !entry.is_created && entry.fields.is_empty() {
            return None;
        }

        for later in self.later.since(entry.record, page.at) {
            let is_repeated = |change: &mut FieldChange| later.repeated.contains(&change.field);
            let fields: Vec<FieldChange> = entry.fields.extract_if(.., is_repeated).collect();
            if !entry.is_created && fields.is_empty() {
                continue;
            }

            let heirs = self.handed_over.entry(later.import).or_default();
            heirs.push(RecordUndo { fields, ..entry });
            if entry.fields.is_empty() {
                self.kept += 1;
                return None;
            }
        }
        Some(entry)
    }

    /// Undoes the changes to one record. Returns `false` if that has to wait for consent.
    fn undo_record(
        &mut self,
        tx: &mut Tx<'_>,
        page: &UndoPage,
        entry: &RecordUndo,
    ) -> StepResult<bool> {
        match tx.get_packed::<RecordRow>(&Key::record(entry.kind, entry.record))? {
            None => Ok(true),
            Some(row) if entry.is_created => self.undo_creation(tx, page, entry, &row),
            Some(row) => self.undo_changes(tx, page, entry, &row),
        }
    }

    /// Removes a record that the import created, unless it changed since. Returns `false` if that
    /// has to wait for consent.
    fn undo_creation(
        &mut self,
        tx: &mut Tx<'_>,
        page: &UndoPage,
        entry: &RecordUndo,
        row: &RecordRow,
    ) -> StepResult<bool> {
        if !row.fields.iter().all(|field| page.is_last_writer_of(field)) {
            self.kept += 1;
            return Ok(true);
        }

        let record = row.path();
        let removals = row.fields.iter().map(|field| (field, None)).collect();
        if self.hold_back_if_lent(tx, &record, removals)? {
            return Ok(false);
        }

        self.remove(tx, &record, None)?;
        let mut digests = ImportDigests::load(tx, entry.record)?;
        digests.clear();
        digests.save(tx);
        self.removed += 1;
        Ok(true)
    }

    /// Gives a record's fields their former values back, and removes those that the import added.
    /// Returns `false` if that has to wait for consent.
    fn undo_changes(
        &mut self,
        tx: &mut Tx<'_>,
        page: &UndoPage,
        entry: &RecordUndo,
        row: &RecordRow,
    ) -> StepResult<bool> {
        let reverts = find_reverts(tx, page, entry, row)?;
        if reverts.is_empty() {
            self.kept += 1;
            return Ok(true);
        }

        let record = row.path();
        let mut affected = Vec::new();
        for Revert {
            current, former, ..
        } in &reverts
        {
            if let Some(field) = current.or(former.as_ref()) {
                affected.push((field, former.as_ref()));
            }
        }
        if self.hold_back_if_lent(tx, &record, affected)? {
            return Ok(false);
        }

        let mut writing =
            RecordEditor::from_row(tx, &record, Some(row.clone()), Tombstones::Absent)?;
        let mut digests = ImportDigests::load(tx, entry.record)?;
        let mut added_fields = Vec::new();
        for Revert {
            change,
            current,
            former,
        } in reverts
        {
            if let Some(former) = former {
                let value = load_value(tx, &record.field(former.name.clone()), &former)?;
                let written =
                    writing.put_version(tx, &former.name, value, &former.source, former.at)?;
                self.written.push(written);
            } else if let Some(current) = current {
                added_fields.push(&current.name);
            }
            digests.set(change.field, change.previous_digest);
        }
        writing.import_digests = Some(digests);
        let counts = writing.finish(tx)?;
        add_to_counts(tx, counts)?;

        for name in added_fields {
            self.remove(tx, &record, Some(name))?;
        }
        self.restored += 1;
        Ok(true)
    }

    /// Removes one field, or the whole record if `field` is `None`, and adds the removal to those
    /// that the holders of grants are told about.
    fn remove(
        &mut self,
        tx: &mut Tx<'_>,
        record: &RecordPath,
        field: Option<&FieldName>,
    ) -> StepResult<()> {
        let whose = subject::load_audience(tx, record)?;
        let fields = remove_without_digests(tx, record, field)?;
        self.gone.push(RecordRemoval {
            record: record.clone(),
            subject: whose,
            fields,
        });
        Ok(())
    }

    /// Holds the changes back, and returns `true`, if any of these fields is lent while consent is
    /// missing. Each field comes with the version that would replace it.
    fn hold_back_if_lent(
        &mut self,
        tx: &Tx<'_>,
        record: &RecordPath,
        fields: Vec<(&FieldRow, Option<&FieldRow>)>,
    ) -> StepResult<bool> {
        if self.consent == Consent::Given {
            return Ok(false);
        }

        let mut held = Vec::new();
        for (field, replacement) in fields {
            let path = record.field(field.name.clone());
            for peer in
                self.holders
                    .affected_petnames(tx, &path, FieldIs::Existing, HELD_BACK_MAX)?
            {
                let now =
                    allod_protocol::record::current_value(tx, &path)?.map(|present| present.value);
                let then = replacement
                    .map(|former| load_value(tx, &path, former))
                    .transpose()?;
                held.push(HeldBackView {
                    path: path.clone(),
                    peer,
                    current: now,
                    proposed: then,
                });
            }
        }

        let has_to_wait = !held.is_empty();
        if has_to_wait {
            report_held_back(&mut self.held, held);
        }
        Ok(has_to_wait)
    }
}
