//! Records what each import wrote, and undoes it on request.
//!
//! Each page of an import leaves a row without names or values. It lists the records that the page
//! created and the versions that it superseded. Undoing goes through these rows, newest first, and
//! keeps anything that the person or a later import has changed since.

use serde::{Deserialize, Serialize};

use super::{hold_back, holders::Holders};
use crate::{
    model::{
        codec::Coded,
        id::ImportId,
        limits::{HELD_BACK_MAX, IMPORT_SOURCES_MAX, UNDONE_PER_STEP_MAX},
        path::{FieldName, RecordPath},
        refusal::Refusal,
        time::Timestamp,
    },
    peer::about,
    record::{
        FieldRow, RecordRow, VersionRow,
        import_digests::ImportDigests,
        load,
        writing::{Tombstones, Writing, add, take_out},
    },
    step::{
        command::{
            Consent, Gone, HeldBackView, ImportCounts, ImportView, ImportedView, Listing, Page,
            UndoneView, Written,
        },
        store::StoreResult,
        table::{Key, Table},
        task::Task,
        tx::{StepResult, Tx},
    },
};

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct ImportRow {
    at: Timestamp,
    sources: Vec<String>,
    new: u64,
    changed: u64,
    pages: u32,
    undone: Option<Timestamp>,
}

impl Coded for ImportRow {}

/// The writes of one page. Their time and source identify them later.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
struct PageRow {
    at: Timestamp,
    source: String,
    wrote: Vec<Wrote>,
}

impl Coded for PageRow {}

/// A record that an import made or changed, by its blinded names.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Wrote {
    pub(super) kind: [u8; 8],
    pub(super) record: [u8; 16],
    pub(super) made: bool,
    /// The changed fields. Empty if the import created the record.
    pub(super) fields: Vec<FieldChange>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct FieldChange {
    pub(super) field: [u8; 8],
    /// The version that it superseded, if there was one.
    pub(super) before: Option<u64>,
    /// The digest that an earlier import left for this field.
    pub(super) brought: Option<[u8; 8]>,
    /// Whether the import removed the field.
    pub(super) gone: bool,
}

impl FieldChange {
    pub(super) fn gone(tx: &Tx<'_>, name: &FieldName, version: u64) -> Self {
        Self {
            field: tx.field_tag(name),
            before: Some(version),
            brought: None,
            gone: true,
        }
    }
}

impl ImportRow {
    pub(super) fn add(
        tx: &mut Tx<'_>,
        id: ImportId,
        source: String,
        counts: &ImportCounts,
        wrote: &[Wrote],
    ) -> StoreResult<()> {
        let at = tx.wall();
        let known: Option<Self> = tx.get(&Key::import(id))?;
        let mut row = known.unwrap_or(Self {
            at,
            sources: Vec::new(),
            new: 0,
            changed: 0,
            pages: 0,
            undone: None,
        });
        row.undone = None;
        row.new += counts.new;
        row.changed += counts.changed;
        if !row.sources.contains(&source) && row.sources.len() < IMPORT_SOURCES_MAX {
            row.sources.push(source.clone());
        }

        for some in wrote.chunks(UNDONE_PER_STEP_MAX) {
            tx.put(
                &Key::import_page(id, row.pages),
                &PageRow {
                    at,
                    source: source.clone(),
                    wrote: some.to_vec(),
                },
            );
            row.pages += 1;
        }

        tx.put(&Key::import(id), &row);
        Ok(())
    }

    fn view(self, import: ImportId) -> ImportView {
        let Self {
            at,
            sources,
            new,
            changed,
            undone,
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
pub struct Imports {
    pub page: Page,
}

impl Task for Imports {
    type Output = Listing<ImportView>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Self::Output> {
        let rows = tx.scan_all::<ImportRow>(&Key::table(Table::Imports))?;
        let mut items: Vec<ImportView> = rows
            .into_iter()
            .map(|(key, row)| row.view(ImportId::from_bytes(key.sixteen(0))))
            .collect();
        items.sort_by_key(|import| std::cmp::Reverse((import.at, import.import)));
        if let Some(after) = &self.page.after {
            let place = items
                .iter()
                .position(|import| import.import.long() == *after);
            items.drain(..=place.ok_or_else(|| Refusal::NoSuchImport { id: after.clone() })?);
        }

        Ok(self
            .page
            .cut(items.into_iter(), |import| import.import.long()))
    }
}

fn named(tx: &Tx<'_>, beginning: &str) -> StepResult<(ImportId, ImportRow)> {
    let unknown = || Refusal::NoSuchImport {
        id: beginning.to_owned(),
    };
    let bytes = ImportId::beginning(beginning).ok_or_else(unknown)?;
    let mut fitting = tx.scan_all::<ImportRow>(&Key::imports(&bytes))?;
    fitting.retain(|(key, _)| {
        ImportId::from_bytes(key.sixteen(0))
            .long()
            .starts_with(beginning)
    });

    if fitting.len() > 1 {
        return Err(Refusal::ambiguous(
            beginning,
            fitting
                .iter()
                .map(|(key, _)| ImportId::from_bytes(key.sixteen(0)).long()),
        )
        .into());
    }

    let (key, row) = fitting.pop().ok_or_else(unknown)?;
    Ok((ImportId::from_bytes(key.sixteen(0)), row))
}

/// What undoing a page did.
#[derive(Debug)]
pub struct Undone {
    pub view: UndoneView,
    pub written: Vec<Written>,
    pub gone: Vec<Gone>,
}

/// Undoes the newest page of an import after `after`. Changes to lent fields wait for the person's
/// consent.
pub fn undo(
    tx: &mut Tx<'_>,
    beginning: &str,
    consent: Consent,
    after: Option<u32>,
) -> StepResult<Undone> {
    let (id, mut import) = named(tx, beginning)?;
    if let Some(at) = import.undone {
        return Err(Refusal::ImportIsUndone { id: id.long(), at }.into());
    }

    let all = Key::import_pages_of(id);
    let start = after.map(|page| Key::import_page(id, page));
    let mut pages = tx.scan::<PageRow>(&all, start.as_ref(), 2)?.into_iter();
    let mut undoing = Undoing {
        holders: Holders::of(tx)?,
        consent,
        held: ImportedView::default(),
        written: Vec::new(),
        gone: Vec::new(),
        removed: 0,
        restored: 0,
        kept: 0,
    };
    let mut next = None;

    if let Some((key, mut page)) = pages.next() {
        let mut waiting = Vec::new();
        for wrote in std::mem::take(&mut page.wrote).into_iter().rev() {
            if !undoing.take_back(tx, &page, &wrote)? {
                waiting.insert(0, wrote);
            }
        }

        if waiting.is_empty() {
            tx.delete(&key);
        } else {
            tx.put(
                &key,
                &PageRow {
                    wrote: waiting,
                    ..page
                },
            );
        }
        next = pages.next().map(|_| page_of(&key));
    }

    if next.is_none() && !tx.has_any(&all)? {
        import.undone = Some(tx.wall());
        tx.put(&Key::import(id), &import);
    }

    let Undoing {
        held,
        written,
        gone,
        removed,
        restored,
        kept,
        ..
    } = undoing;
    let held_back = held.held_back;
    let held_back_more = held.held_back_more;

    let view = UndoneView {
        import: import.view(id),
        removed,
        restored,
        kept,
        held_back,
        held_back_more,
        next,
    };

    Ok(Undone {
        view,
        written,
        gone,
    })
}

fn page_of(key: &Key) -> u32 {
    let bytes = key
        .as_bytes()
        .last_chunk::<4>()
        .expect("a page's key ends in its number");
    u32::MAX - u32::from_be_bytes(*bytes)
}

struct Undoing {
    holders: Holders,
    consent: Consent,
    held: ImportedView,
    written: Vec<Written>,
    gone: Vec<Gone>,
    removed: u64,
    restored: u64,
    kept: u64,
}

impl Undoing {
    /// Undoes the changes to one record. Returns `false` if that has to wait for consent.
    fn take_back(&mut self, tx: &mut Tx<'_>, page: &PageRow, wrote: &Wrote) -> StepResult<bool> {
        let is_as_left = |field: &FieldRow| field.at == page.at && field.source == page.source;
        let Some(row) = tx.packed::<RecordRow>(&Key::record(wrote.kind, wrote.record))? else {
            return Ok(true);
        };
        let record = row.path();
        if wrote.made {
            if !row.fields.iter().all(is_as_left) {
                self.kept += 1;
                return Ok(true);
            }

            let all = row.fields.iter().map(|field| (field, None)).collect();
            if self.has_to_wait(tx, &record, all)? {
                return Ok(false);
            }

            let whose = about::audience(tx, &record)?;
            let fields = take_out(tx, &record, None)?;
            let mut brought = ImportDigests::load(tx, wrote.record)?;
            brought.forget();
            brought.save(tx);
            self.gone.push(Gone {
                record,
                whose,
                fields,
            });
            self.removed += 1;
            return Ok(true);
        }

        let mut changes = Vec::new();
        for change in &wrote.fields {
            let present = row
                .fields
                .iter()
                .find(|field| tx.field_tag(&field.name) == change.field);
            let is_as_left = if change.gone {
                present.is_none()
            } else {
                present.is_some_and(is_as_left)
            };

            let former = match change.before {
                Some(version) => {
                    tx.get::<VersionRow>(&Key::version(wrote.record, change.field, version))?
                }
                None => None,
            };

            // If the person removed the field, its history is gone too.
            if is_as_left && former.is_some() == change.before.is_some() {
                changes.push((change, present, former.map(|row| row.0)));
            }
        }
        if changes.is_empty() {
            self.kept += 1;
            return Ok(true);
        }
        let touched = changes.iter().filter_map(|(_, present, former)| {
            Some((present.or(former.as_ref())?, former.as_ref()))
        });
        if self.has_to_wait(tx, &record, touched.collect())? {
            return Ok(false);
        }
        let mut added = Vec::new();
        let mut writing = Writing::of(tx, &record, Some(row.clone()), Tombstones::None)?;
        let mut brought = ImportDigests::load(tx, wrote.record)?;
        for (change, present, former) in changes {
            match former {
                Some(former) => {
                    let value = load(tx, &record.field(former.name.clone()), &former)?;
                    self.written.push(writing.put(
                        tx,
                        &former.name,
                        value,
                        &former.source,
                        former.at,
                    )?);
                }
                None => added.extend(present.map(|field| field.name.clone())),
            }
            brought.put(change.field, change.brought);
        }
        writing.brought = Some(brought);
        let more = writing.finish(tx)?;
        add(tx, more)?;
        for name in added {
            let whose = about::audience(tx, &record)?;
            let fields = take_out(tx, &record, Some(&name))?;
            self.gone.push(Gone {
                record: record.clone(),
                whose,
                fields,
            });
        }
        self.restored += 1;
        Ok(true)
    }

    /// Whether any of these fields is lent while consent is missing. Each comes with the version
    /// that would replace it.
    fn has_to_wait(
        &mut self,
        tx: &Tx<'_>,
        record: &RecordPath,
        fields: Vec<(&FieldRow, Option<&FieldRow>)>,
    ) -> StepResult<bool> {
        if self.consent == Consent::Given {
            return Ok(false);
        }

        let mut held = Vec::new();
        for (field, then) in fields {
            let path = record.field(field.name.clone());
            for peer in self.holders.named(tx, &path, true, HELD_BACK_MAX)? {
                let now = crate::record::present(tx, &path)?.map(|present| present.value);
                let then = then.map(|then| load(tx, &path, then)).transpose()?;
                held.push(HeldBackView {
                    path: path.clone(),
                    peer,
                    now,
                    then,
                });
            }
        }

        let has_to_wait = !held.is_empty();
        if has_to_wait {
            hold_back(&mut self.held, held);
        }
        Ok(has_to_wait)
    }
}
