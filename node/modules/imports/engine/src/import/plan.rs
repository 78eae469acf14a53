//! Plans the import of a large file, so that each pack of the store is read and written about once.
//!
//! Records and identities lie in packs, in the order of their blinded tags. Matching one item after
//! the other would open and rewrite three packs for each. A plan computes all tags first, and goes
//! through them in the store's order:
//!
//! 1. It checks which of the proposed records exist.
//! 2. It looks up all marks, which are the items' hashed identities. An item is *settled*, and gets
//!    a [`PlannedRecord`], if matching could only give it the record that it proposes.
//! 3. It stores the marks that settled items lack. A mark without its record counts as unknown, so
//!    an import that is interrupted from here on is simply repeated.
//!
//! The caller then imports the settled items, which need no identity any more, and last the others.
//! In the opposite order one of those could take the path to which a settled item's marks already
//! lead.

#[cfg(test)]
mod tests;

use allod_protocol::{
    model::{
        limits::{IMPORT_LOOKUPS_MAX, IMPORT_STEPS_MIN, STEP_WRITES_MAX},
        path::{Kind, RecordPath},
        schema::Schema,
    },
    record::{
        self,
        identities::{self, BlindedSourceId, IndexedRecord},
    },
    step::{
        command::ImportItem,
        store::StoreResult,
        task::Task,
        tx::{StepResult, Tx},
    },
};

use super::{matching::Marks, own_card_path, read_subject};
use crate::page::PlannedRecord;

/// The plan of one file. It is filled by [`TagItems`], [sorted](Self::sort), and run until it [is
/// ready](Self::is_ready).
#[derive(Debug, Default)]
pub struct Plan {
    dry_run: bool,
    /// In the order of the file.
    items: Vec<Item>,
    identifiers: Vec<BlindedSourceId>,
    marks: Vec<Mark>,
    /// The indexes of the items, in the order of the store.
    order: Vec<u32>,
    stage: Stage,
    /// Where the stage continues, in `order` or in `marks`.
    next: usize,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
enum Stage {
    #[default]
    FindingRecords,
    FindingMarks,
    StoringMarks,
    Ready,
}

#[derive(Debug)]
struct Item {
    record: PlannedRecord,
    /// The index of its identifier in the plan's list of them.
    identifier: Option<u32>,
    /// Its record exists, or once did.
    is_used: bool,
    /// It has to be matched in the usual way.
    needs_matching: bool,
}

/// One hashed identity of an item, as the identity index stores it.
#[derive(Debug)]
struct Mark {
    tag: [u8; 16],
    item: u32,
    /// Whether importing its item stores it. The other marks are only looked up.
    is_to_be_stored: bool,
    /// Whether the store has it already, and it leads to the item's record.
    is_stored: bool,
}

/// Adds the next items of the file to a plan. Their fields are needed only if they are about
/// somebody.
#[derive(Debug)]
pub struct TagItems(pub Plan, pub Vec<ImportItem>);

impl Task for TagItems {
    type Output = Plan;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Plan> {
        let Self(mut plan, items) = self;
        let own_card = own_card_path();
        let mut previous: Option<(&Kind, [u8; 8])> = None;
        for item in &items {
            // Neighbouring items are usually of one kind, whose tag is then computed once.
            let kind_tag = match previous {
                Some((kind, tag)) if *kind == item.record.kind => tag,
                _ => tx.kind_tag(&item.record.kind),
            };
            previous = Some((&item.record.kind, kind_tag));
            plan.add_item(tx, item, kind_tag, &own_card)?;
        }
        Ok(plan)
    }
}

impl Plan {
    /// Begins a plan. That of a dry run writes nothing.
    #[must_use]
    pub fn new(dry_run: bool) -> Self {
        Self {
            dry_run,
            ..Self::default()
        }
    }

    /// Brings the tags into the store's order, and finds the items that compete for a record or a
    /// mark. It takes too long for a step, so the caller runs it outside the engine.
    #[must_use]
    pub fn sort(mut self) -> Self {
        let Self {
            items,
            marks,
            order,
            ..
        } = &mut self;
        order.extend(0..compact_index(items.len()));
        order.sort_unstable_by_key(|index| {
            let PlannedRecord { kind, tag } = items[*index as usize].record;
            (u64::from_be_bytes(kind), u128::from_be_bytes(tag), *index)
        });

        for pair in order.windows(2) {
            let one = pair[0] as usize;
            let other = pair[1] as usize;
            if items[one].record == items[other].record {
                items[one].needs_matching = true;
                items[other].needs_matching = true;
            }
        }

        marks.sort_unstable_by_key(|mark| u128::from_be_bytes(mark.tag));
        for same_tag in marks.chunk_by(|one, other| one.tag == other.tag) {
            // One item would find what another stores.
            let is_shared = same_tag.iter().any(|mark| mark.item != same_tag[0].item);
            if is_shared && same_tag.iter().any(|mark| mark.is_to_be_stored) {
                for mark in same_tag {
                    items[mark.item as usize].needs_matching = true;
                }
            }
        }
        self
    }

    /// Whether all stages have run, so that [`Self::into_order`] can be called.
    #[must_use]
    pub fn is_ready(&self) -> bool {
        self.stage == Stage::Ready
    }

    /// The indexes of the file's items in the order in which to import them. Items whose record the
    /// plan has determined come first, each with that record. The others have `None`, and need
    /// normal matching.
    #[must_use]
    pub fn into_order(self) -> Vec<(u32, Option<PlannedRecord>)> {
        let Self {
            items,
            marks,
            order,
            ..
        } = self;
        // The marks are most of a plan's memory.
        drop(marks);

        let mut ordered = Vec::with_capacity(order.len());
        for &index in &order {
            let item = &items[index as usize];
            if !item.needs_matching {
                ordered.push((index, Some(item.record)));
            }
        }
        for &index in &order {
            if items[index as usize].needs_matching {
                ordered.push((index, None));
            }
        }
        ordered
    }

    /// Adds the file's next item to the plan, with the tag of its proposed record and its hashed
    /// identities (marks). It flags the item for normal matching if the plan cannot determine its
    /// record.
    fn add_item(
        &mut self,
        tx: &Tx<'_>,
        item: &ImportItem,
        kind_tag: [u8; 8],
        own_card: &RecordPath,
    ) -> StepResult<()> {
        let subject = read_subject(tx, item)?;
        let marks = Marks::new(tx, &item.record.kind, &item.identity, subject);
        let index = compact_index(self.items.len());
        for &tag in &marks.stored {
            self.marks.push(Mark {
                tag,
                item: index,
                is_to_be_stored: true,
                is_stored: false,
            });
        }
        for tag in marks.lookup_only(tx, item, subject) {
            self.marks.push(Mark {
                tag,
                item: index,
                is_to_be_stored: false,
                is_stored: false,
            });
        }

        let mut identifier_index = None;
        if let Some(identifier) = marks.identifier {
            identifier_index = Some(compact_index(self.identifiers.len()));
            self.identifiers.push(identifier);
        }

        // An item with only former keys is not known by its path, and leaves no mark by which it
        // would be.
        let has_no_mark = marks.stored.is_empty() && !item.identity.natural_keys.is_empty();
        // A path that is made of a name may go to a namesake before the record is written, and a
        // stored mark would then lead to that other person.
        let is_named =
            Schema::for_kind(&item.record.kind).is_some_and(|schema| !schema.key.is_empty());
        self.items.push(Item {
            record: PlannedRecord {
                kind: kind_tag,
                tag: tx.record_tag(&item.record),
            },
            identifier: identifier_index,
            is_used: false,
            needs_matching: item.record == *own_card || has_no_mark || is_named,
        });
        Ok(())
    }

    /// Notes whether the proposed record of the item at this position of the order exists, or once
    /// did.
    fn look_up_record(&mut self, tx: &Tx<'_>, position: usize) -> StoreResult<()> {
        let item = &mut self.items[self.order[position] as usize];
        item.is_used = !record::is_tag_unused(tx, item.record.kind, item.record.tag)?;
        Ok(())
    }

    /// Looks up the hashed identity at this position of `marks` in the identity index. If it could
    /// lead its item to any record but the proposed one, flags the item for normal matching.
    fn look_up_mark(&mut self, tx: &Tx<'_>, position: usize) -> StoreResult<()> {
        let proposed = self.proposed_target(position);
        let mark = &mut self.marks[position];
        let item = &mut self.items[mark.item as usize];
        match identities::lookup(tx, mark.tag)?[..] {
            // If the record exists but this mark does not lead to it, only its fields can show
            // whether it is the item's.
            [] => item.needs_matching |= mark.is_to_be_stored && item.is_used,
            [stored]
                if stored.record == proposed.record
                    && (proposed.source_id.is_none() || stored == proposed) =>
            {
                mark.is_stored = true
            }
            _ => item.needs_matching = true,
        }
        Ok(())
    }

    /// Adds the hashed identity at this position of `marks` to the identity index. It is skipped if
    /// it is only for lookups, is stored already, or belongs to an item that needs normal matching.
    fn store_mark(&self, tx: &mut Tx<'_>, position: usize) -> StoreResult<()> {
        let mark = &self.marks[position];
        if !mark.is_to_be_stored || mark.is_stored || self.items[mark.item as usize].needs_matching
        {
            return Ok(());
        }
        identities::insert(tx, mark.tag, self.proposed_target(position))
    }

    /// The entry of the identity index for the mark at this position, if its item is imported into
    /// the record that it proposes.
    fn proposed_target(&self, position: usize) -> IndexedRecord {
        let item = &self.items[self.marks[position].item as usize];
        IndexedRecord {
            record: item.record.tag,
            source_id: item
                .identifier
                .map(|index| self.identifiers[index as usize]),
        }
    }
}

/// Does the next step of a sorted plan.
impl Task for Plan {
    type Output = Self;

    fn run(mut self, tx: &mut Tx<'_>) -> StepResult<Self> {
        let mark_count = self.marks.len();
        let (total, step_size, next_stage) = match self.stage {
            Stage::FindingRecords => (self.order.len(), IMPORT_LOOKUPS_MAX, Stage::FindingMarks),
            Stage::FindingMarks if self.dry_run => (mark_count, IMPORT_LOOKUPS_MAX, Stage::Ready),
            Stage::FindingMarks => (mark_count, IMPORT_LOOKUPS_MAX, Stage::StoringMarks),
            Stage::StoringMarks => {
                let step_size = (mark_count / IMPORT_STEPS_MIN)
                    .clamp(STEP_WRITES_MAX / 2, 2 * IMPORT_LOOKUPS_MAX);
                (mark_count, step_size, Stage::Ready)
            }
            Stage::Ready => return Ok(self),
        };

        let end = total.min(self.next + step_size);
        for position in self.next..end {
            match self.stage {
                Stage::FindingRecords => self.look_up_record(tx, position)?,
                Stage::FindingMarks => self.look_up_mark(tx, position)?,
                Stage::StoringMarks | Stage::Ready => self.store_mark(tx, position)?,
            }
        }

        if end == total {
            self.stage = next_stage;
            self.next = 0;
        } else {
            self.next = end;
        }
        Ok(self)
    }
}

fn compact_index(index: usize) -> u32 {
    u32::try_from(index).expect("a file has at most a million records")
}
