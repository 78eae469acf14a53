//! Imports one page of records in one step.
//!
//! An import must never send a peer a wrong value. `matching` matches each item to a record, and
//! `places` matches each value to a field. A value that the previous import also had does not undo
//! the person's edits (`record::import_digests`). A change to a lent field waits for the person's
//! consent (`holders`). On a company's node a row never writes to a record about somebody else,
//! even with consent.
//!
//! A large file is planned first (`plan`), which settles most of its items without matching them.

mod holders;
mod matching;
mod payment;
mod places;
mod plan;
#[cfg(test)]
mod tests;
mod undo;

use std::collections::{BTreeMap, BTreeSet};

use holders::Holders;
use matching::{Circumstances, Who};
use places::{ExistingRecord, Place, Slot};
pub use plan::{Plan, Tagging};
use undo::{FieldChange, ImportRow, Wrote};
pub use undo::{Imports, Undone, undo};

use crate::{
    model::{
        id::ImportId,
        limits::{BROUGHT_MAX, HELD_BACK_MAX, SOURCE_MAX_BYTES},
        path::{FieldName, Kind, RecordId, RecordPath},
        refusal::Refusal,
        schema::Schema,
        value::Value,
    },
    peer::{
        about,
        petname::{EVERYBODY, NOBODY},
    },
    record::{
        self, Counts, RecordRow, SOURCE_TYPED,
        import_digests::ImportDigests,
        writing::{Tombstones, Writing, add},
    },
    sharing::gift,
    step::{
        command::{
            AboutOtherView, BroughtView, Consent, HeldBackView, ImportItem, ImportPage,
            ImportSoFar, ImportedView, Removed, Settled, WatchEvent, Whose, Written,
        },
        store::StoreResult,
        table::{Key, Table},
        tx::{StepResult, Tx},
    },
};

/// Many exports omit these binary fields, so their absence from a card does not mean that they were
/// removed.
const LEFT_OUT: [&str; 4] = ["photo", "logo", "sound", "key"];

/// What an import would do, or did, to one record.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ImportOutcome {
    New,
    Changed,
    Unchanged,
}

/// The record that an item was matched to, and what happened to it.
#[derive(Debug)]
pub struct Taken {
    pub record: RecordPath,
    pub outcome: ImportOutcome,
    name: Option<String>,
}

/// What an import wrote in one step.
#[derive(Debug)]
pub struct Imported {
    pub view: ImportedView,
    pub written: Vec<Written>,
    /// The fields that a newer card no longer has.
    pub gone: Vec<Removed>,
    /// The new subjects of records that were about nobody or did not exist.
    pub about: Vec<(RecordPath, Whose)>,
}

/// The state of an import during one step.
pub struct Import {
    import: Option<ImportId>,
    source: String,
    dry_run: bool,
    consent: Consent,
    me: RecordPath,
    me_tag: [u8; 16],
    is_me: bool,
    is_watched: bool,
    tombstones: Tombstones,
    holders: Holders,
    added: Counts,
    wrote: Vec<Wrote>,
    /// The subjects that this step has assigned to records. They are stored only when the step
    /// ends.
    assigned: BTreeMap<[u8; 16], Whose>,
    done: Imported,
}

impl Import {
    /// Begins a page. Its items are passed to [`Import::take`] one by one.
    pub fn begin(tx: &mut Tx<'_>, page: ImportPage) -> StoreResult<Self> {
        let none = !tx.has_any(&Key::table(Table::Tombstones))?;
        let tombstones = if none {
            Tombstones::None
        } else {
            Tombstones::Some
        };
        let ImportPage {
            mut source,
            dry_run,
            consent,
            is_me,
            is_watched,
            so_far,
            ..
        } = page;

        // The source is stored with every field, so it is truncated.
        let end = (0..=SOURCE_MAX_BYTES.min(source.len()))
            .rev()
            .find(|end| source.is_char_boundary(*end));
        source.truncate(end.unwrap_or(0));
        let import = match so_far.import {
            None if dry_run => None,
            None => Some(ImportId::random(tx.rng)),
            known => known,
        };
        let me = own_card();
        let view = ImportedView {
            so_far: ImportSoFar { import, ..so_far },
            ..ImportedView::default()
        };

        let done = Imported {
            view,
            written: Vec::new(),
            gone: Vec::new(),
            about: Vec::new(),
        };
        let holders = Holders::of(tx)?;
        let added = Counts::default();
        let wrote = Vec::new();
        let me_tag = tx.record_tag(&me);

        Ok(Self {
            import,
            source,
            dry_run,
            consent,
            me,
            me_tag,
            is_me,
            is_watched,
            tombstones,
            holders,
            added,
            wrote,
            assigned: BTreeMap::new(),
            done,
        })
    }

    /// Imports one item. Fields that it does not name are left unchanged, unless it is a newer
    /// version of a contact card.
    ///
    /// # Errors
    /// `StepError::Refused` if a value or the number of fields exceeds the limits.
    pub fn take(
        &mut self,
        tx: &mut Tx<'_>,
        item: ImportItem,
        settled: Option<Settled>,
    ) -> StepResult<Taken> {
        record::answers::refuse_writing(&item.record.kind)?;
        if let Some(settled) = settled
            && self.may_write_whole(tx, &item, settled)?
        {
            return self.write_whole(tx, item, settled);
        }
        let said = item
            .about
            .as_ref()
            .map(|word| about::read(tx, word, about::Origin::File))
            .transpose()?;
        let unsaid = if about::is_companys(tx)? {
            Whose::Nobody
        } else {
            Whose::Ours
        };
        let taken = &self.done.view.so_far.taken;
        let around = Circumstances {
            me: &self.me,
            me_tag: self.me_tag,
            is_me: self.is_me,
            said,
            assigned: &self.assigned,
            is_taken: &|record| taken.contains(&short(record)),
            some_were_removed: self.tombstones == Tombstones::Some,
        };
        let who = settled.map_or(Ok(None), |settled| {
            Who::of_settled(tx, &item, settled, &around)
        })?;
        let mut who = who.map_or_else(|| Who::of(tx, &item, &around), Ok)?;
        let before = if who.row.is_some() {
            around.whose(tx, &who.record)?
        } else {
            unsaid
        };
        let whose = said.unwrap_or(unsaid);
        if let Some(row) = who.row.as_ref()
            && before != whose
            && !self.is_me
        {
            // A row that names nobody and has no new value changes nothing, so it is not reported.
            let is_idle = said.is_none() && holds_all(tx, row, &item)?;
            if is_idle || before != Whose::Nobody || !matching::may_be_assigned(tx, row, &item)? {
                if !is_idle {
                    let about = match before {
                        Whose::Peer(peer) => about::word_for(tx, peer)?,
                        Whose::Everybody => EVERYBODY.to_owned(),
                        Whose::Ours | Whose::Nobody => NOBODY.to_owned(),
                    };
                    self.done.view.about_others.push(AboutOtherView {
                        record: who.record.clone(),
                        about,
                    });
                }
                return Ok(Taken {
                    record: who.record,
                    outcome: ImportOutcome::Unchanged,
                    name: None,
                });
            }
        }
        // A card is complete, so a missing field was removed. A table's row holds only some fields.
        let is_card = item
            .identity
            .given
            .as_ref()
            .is_some_and(|given| given.starts_with("uid:"));
        let is_whole = who.is_known_by_identifier && is_card;
        self.done.view.so_far.taken.insert(short(who.tag));
        let name = self.listed_name(&item);
        let record = who.record.clone();
        if who.stays_removed {
            self.done.view.stay_removed += 1;
            return Ok(Taken {
                record,
                outcome: ImportOutcome::Unchanged,
                name,
            });
        }

        let mut writing = Writing::of(tx, &record, who.row.take(), self.tombstones)?;
        let mut brought = match (writing.is_new, self.tombstones) {
            (true, Tombstones::None) => ImportDigests::none(who.tag),
            _ => ImportDigests::load(tx, who.tag)?,
        };
        if writing.is_new {
            // A removed record is imported again in full.
            brought.forget();
        }
        writing.brought = Some(brought);
        let slots = places::arrange(
            &record.kind,
            item.fields,
            &Standing {
                tx,
                writing: &writing,
            },
        )?;
        let mut left = writing.left_by(&slots, &self.source);
        let mut changes = FieldChanges::default();
        for Slot { place, fields } in slots {
            let left = left.remove(&place).unwrap_or_default();
            let mut news = Vec::new();
            for (name, value) in fields {
                let was_brought = writing.was_brought(tx, &name, &value)?;
                if self.dry_run
                    && let Some(known) = writing.value(tx, &name)?
                {
                    let compared = self.done.view.compared.entry(name.clone()).or_default();
                    compared.known += 1;
                    if !was_brought && known != value {
                        compared.replaced += 1;
                        compared.example.get_or_insert((known, value.clone()));
                    }
                }

                if was_brought {
                    continue;
                }
                if writing.holds(tx, &name, &value)? {
                    writing.note_brought(tx, &name, &value);
                    continue;
                }

                let value = value.checked();
                let value = value.map_err(|error| {
                    Refusal::bad_value(&record.field(name.clone()).to_string(), &error)
                })?;
                news.push((name, value));
            }

            // A changed address must not keep parts of the old one.
            let is_another = news.iter().any(|(name, _)| writing.place(name).is_ok());
            let gone = if is_whole || is_another {
                left
            } else {
                Vec::new()
            };
            self.change(tx, &mut writing, news, gone, &mut changes)?;
        }
        if is_whole {
            for (_, gone) in left
                .into_iter()
                .filter(|(place, _)| !LEFT_OUT.contains(&place.thing()))
            {
                self.change(tx, &mut writing, Vec::new(), gone, &mut changes)?;
            }
        }
        let is_assigned = said.is_some() && before != whose && (changes.any || !writing.is_new);
        if is_assigned && !self.dry_run {
            self.assigned.insert(who.tag, whose);
            self.done.about.push((record.clone(), whose));
        }
        let outcome = match (writing.is_new, changes.any || is_assigned) {
            (_, false) => ImportOutcome::Unchanged,
            (true, true) => ImportOutcome::New,
            (false, true) => ImportOutcome::Changed,
        };
        if !self.dry_run {
            if changes.any {
                let kind = tx.kind_tag(&record.kind);
                self.wrote.push(Wrote {
                    kind,
                    record: who.tag,
                    made: writing.is_new,
                    fields: changes.fields,
                });
            }

            let more = writing.finish(tx)?;
            self.added.records += more.records;
            self.added.fields += more.fields;
            if outcome != ImportOutcome::Unchanged || !who.is_known_by_identifier {
                who.remember(tx)?;
            }
        }
        Ok(Taken {
            record,
            outcome,
            name,
        })
    }

    /// Whether this is a record that never existed, whose fields need no places, and of which
    /// nobody has to be told.
    fn may_write_whole(
        &mut self,
        tx: &Tx<'_>,
        item: &ImportItem,
        settled: Settled,
    ) -> StoreResult<bool> {
        let is_plain = !item.fields.is_empty()
            && item.about.is_none()
            && !places::has_lists(&item.record.kind)
            && !gift::is_given(&item.record);
        Ok(is_plain
            && !self.is_watched
            && record::is_unused(tx, settled.kind, settled.tag)?
            && !self.holders.follow_new(tx, item)?)
    }

    /// Writes such a record without a path or an event for each field.
    fn write_whole(
        &mut self,
        tx: &mut Tx<'_>,
        item: ImportItem,
        settled: Settled,
    ) -> StepResult<Taken> {
        let name = self.listed_name(&item);
        let Settled { kind, tag } = settled;
        let ImportItem { record, fields, .. } = item;
        let checked = |(name, value): (FieldName, Value)| match value.checked() {
            Ok(value) => Ok((name, value)),
            Err(error) => Err(Refusal::bad_value(&record.field(name).to_string(), &error)),
        };
        let fields = fields.into_iter().map(checked).collect::<Result<_, _>>()?;
        if !self.dry_run {
            let more = record::insert(tx, kind, tag, &record, fields, &self.source)?;
            self.added.records += more.records;
            self.added.fields += more.fields;
            self.wrote.push(Wrote {
                kind,
                record: tag,
                made: true,
                fields: Vec::new(),
            });
        }

        self.done.view.so_far.taken.insert(short(tag));
        self.done.view.written_whole += 1;
        Ok(Taken {
            record,
            outcome: ImportOutcome::New,
            name,
        })
    }

    /// The item's display name, if the answer still has room for it.
    fn listed_name(&self, item: &ImportItem) -> Option<String> {
        (self.done.view.brought.len() < BROUGHT_MAX)
            .then(|| name_of(item))
            .flatten()
    }

    /// Writes and removes the fields of one group, unless one of them is lent and consent is
    /// missing.
    fn change(
        &mut self,
        tx: &mut Tx<'_>,
        writing: &mut Writing<'_>,
        news: Vec<(FieldName, Value)>,
        gone: Vec<FieldName>,
        changes: &mut FieldChanges,
    ) -> StepResult<()> {
        if news.is_empty() && gone.is_empty() {
            return Ok(());
        }

        // A record that never existed cannot be lent.
        if self.consent == Consent::Missing
            && (!writing.is_new || self.tombstones == Tombstones::Some)
        {
            let mut held = Vec::new();
            let all = news
                .iter()
                .map(|(name, value)| (name, Some(value)))
                .chain(gone.iter().map(|name| (name, None)));
            for (name, then) in all {
                let path = writing.record.field(name.clone());
                let has_value = writing.place(name).is_ok();
                for peer in self.holders.named(tx, &path, has_value, HELD_BACK_MAX)? {
                    let now = writing.value(tx, name)?;
                    held.push(HeldBackView {
                        path: path.clone(),
                        peer,
                        now,
                        then: then.cloned(),
                    });
                }
            }

            if !held.is_empty() {
                hold_back(&mut self.done.view, held);
                return Ok(());
            }
        }

        changes.any = true;
        if self.dry_run {
            return Ok(());
        }

        for name in gone {
            if let Some(removed) = writing.retire(tx, &name)? {
                changes
                    .fields
                    .push(FieldChange::gone(tx, &name, removed.version));
                self.done.gone.push(removed);
            }
        }

        for (name, value) in news {
            if !writing.is_new {
                changes.fields.push(writing.change_of(tx, &name));
            }
            self.done
                .written
                .push(writing.write(tx, &name, value, &self.source)?);
        }
        Ok(())
    }

    /// Counts an imported record, and lists it if it is new or changed.
    pub fn count(&mut self, taken: Taken) {
        let view = &mut self.done.view;
        view.counts.records += 1;
        match taken.outcome {
            ImportOutcome::New => view.counts.new += 1,
            ImportOutcome::Changed => view.counts.changed += 1,
            ImportOutcome::Unchanged => {
                view.counts.unchanged += 1;
                return;
            }
        }

        let is_new = taken.outcome == ImportOutcome::New;
        if view.brought.len() < BROUGHT_MAX {
            view.brought.push(BroughtView {
                record: taken.record,
                name: taken.name,
                is_new,
            });
        }
    }

    /// Updates the counts and records the writes for undoing. Call it after the last item of the
    /// step.
    pub fn finish(self, tx: &mut Tx<'_>) -> StoreResult<Imported> {
        add(tx, self.added)?;
        if let Some(import) = self.import
            && !self.dry_run
        {
            ImportRow::add(tx, import, self.source, &self.done.view.counts, &self.wrote)?;
            if self.done.view.written_whole > 0 {
                // Whoever watches later, or wants no event for each field, learns that there is
                // more to read.
                tx.happened(WatchEvent::new("missed", tx.wall()));
            }
        }
        Ok(self.done)
    }
}

#[derive(Default)]
struct FieldChanges {
    any: bool,
    fields: Vec<FieldChange>,
}

fn own_card() -> RecordPath {
    RecordPath {
        kind: Kind::parse("contact").expect("a name"),
        id: RecordId::parse("me").expect("an id"),
    }
}

fn holds_all(tx: &Tx<'_>, row: &RecordRow, item: &ImportItem) -> StoreResult<bool> {
    for (name, value) in &item.fields {
        if record::present_in(tx, row, name)?.is_none_or(|present| present.value != *value) {
            return Ok(false);
        }
    }
    Ok(true)
}

/// Lists held-back changes up to the limit, and counts the rest.
fn hold_back(view: &mut ImportedView, held: Vec<HeldBackView>) {
    if view.held_back.len() < HELD_BACK_MAX {
        view.held_back.extend(held);
        view.held_back.truncate(HELD_BACK_MAX);
    } else {
        view.held_back_more += 1;
    }
}

fn short(record: [u8; 16]) -> u64 {
    let (half, _) = record
        .split_first_chunk::<8>()
        .expect("sixteen bytes hold eight");
    u64::from_be_bytes(*half)
}

/// The item's display name, made from the key fields of its kind.
fn name_of(item: &ImportItem) -> Option<String> {
    let value = |wanted: &FieldName| {
        item.fields
            .iter()
            .find(|(name, _)| name == wanted)
            .map(|(_, value)| value.to_string())
    };
    let named = |key: &Vec<FieldName>| key.iter().map(value).collect::<Option<Vec<_>>>();
    Schema::of(&item.record.kind)?
        .key
        .iter()
        .find_map(named)
        .map(|parts| parts.join(" "))
}

struct Standing<'a, 't> {
    tx: &'a Tx<'t>,
    writing: &'a Writing<'a>,
}

impl ExistingRecord for Standing<'_, '_> {
    fn names(&self) -> Vec<&FieldName> {
        self.writing
            .row
            .fields
            .iter()
            .map(|field| &field.name)
            .collect()
    }

    fn knows(&self, name: &FieldName, value: &Value) -> StoreResult<bool> {
        Ok(self.writing.was_brought(self.tx, name, value)?
            || self.writing.holds(self.tx, name, value)?)
    }

    fn is_typed(&self, name: &FieldName) -> StoreResult<bool> {
        let Ok(place) = self.writing.place(name) else {
            return Ok(false);
        };
        let was_brought = self
            .writing
            .brought
            .as_ref()
            .and_then(|brought| brought.of(self.tx, name))
            .is_some();
        Ok(self.writing.row.fields[place].source == SOURCE_TYPED && !was_brought)
    }
}

impl Writing<'_> {
    /// Whether the last import that knew this field brought this value.
    fn was_brought(&self, tx: &Tx<'_>, name: &FieldName, value: &Value) -> StoreResult<bool> {
        if let Some(digest) = self
            .brought
            .as_ref()
            .and_then(|brought| brought.of(tx, name))
        {
            return Ok(digest == tx.value_tag(value));
        }
        match self.place(name) {
            Ok(place) if self.row.fields[place].source != SOURCE_TYPED => {
                self.is_at(tx, place, value)
            }
            _ => Ok(false),
        }
    }

    /// Remembers that the file brought a value that the person had typed.
    fn note_brought(&mut self, tx: &Tx<'_>, name: &FieldName, value: &Value) {
        if let Some(brought) = &mut self.brought {
            brought.note(tx, name, value);
        }
    }

    /// The fields that earlier files of this type wrote and these slots lack, by place. Typed
    /// fields are left out.
    fn left_by(&self, slots: &[Slot], source: &str) -> BTreeMap<Place, Vec<FieldName>> {
        let mut left: BTreeMap<Place, Vec<FieldName>> = BTreeMap::new();
        if !places::has_lists(&self.record.kind) {
            return left;
        }

        let ending = |source: &str| {
            source
                .rsplit_once('.')
                .map(|(_, ending)| ending.to_lowercase())
        };
        let named: BTreeSet<&FieldName> = slots
            .iter()
            .flat_map(|slot| &slot.fields)
            .map(|(name, _)| name)
            .collect();

        for field in self
            .row
            .fields
            .iter()
            .filter(|field| field.source != SOURCE_TYPED)
        {
            if !named.contains(&field.name) && ending(&field.source) == ending(source) {
                left.entry(Place::of(&self.record.kind, &field.name))
                    .or_default()
                    .push(field.name.clone());
            }
        }
        left
    }

    /// The data needed to undo a change of this field.
    fn change_of(&self, tx: &Tx<'_>, name: &FieldName) -> FieldChange {
        let before = self
            .place(name)
            .ok()
            .map(|place| self.row.fields[place].version);
        let brought = self
            .brought
            .as_ref()
            .and_then(|brought| brought.of(tx, name));
        FieldChange {
            field: tx.field_tag(name),
            before,
            brought,
            gone: false,
        }
    }
}
