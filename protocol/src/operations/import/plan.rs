//! Plans the import of a large file, so that each pack of the store is read and written about once.
//!
//! Records and identities lie in packs, in the order of their blinded tags. Matching one item after
//! the other would open and rewrite three packs for each. A plan computes all tags first, and goes
//! through them in the store's order:
//!
//! 1. It looks which of the proposed records exist.
//! 2. It looks up all marks. An item is [`Settled`] if matching could only give it the record that
//!    it proposes.
//! 3. It stores the marks that settled items lack. A mark without its record counts as unknown, so
//!    an import that is interrupted from here on is simply repeated.
//!
//! The caller then imports the settled items, which need no identity any more, and last the others.
//! In the opposite order one of those could take the path to which a settled item's marks already
//! lead.

#[cfg(test)]
mod tests;

use super::{matching::Marks, own_card};
use crate::{
    model::{
        limits::{IMPORT_LOOKUPS_MAX, IMPORT_STEPS_MIN, STEP_WRITES_MAX},
        path::Kind,
        schema::Schema,
    },
    peer::about,
    record::{
        self,
        identities::{self, Given, Known},
    },
    step::{
        command::{ImportItem, Settled},
        store::StoreResult,
        task::Task,
        tx::{StepResult, Tx},
    },
};

/// The plan of one file. It is filled by [`Tagging`], [sorted](Self::sorted), and run until it [is
/// ready](Self::is_ready).
#[derive(Debug, Default)]
pub struct Plan {
    dry_run: bool,
    /// In the order of the file.
    items: Vec<Item>,
    givens: Vec<Given>,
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
    record: Settled,
    /// The index of its identifier in `givens`.
    given: Option<u32>,
    /// Its record exists, or once did.
    is_used: bool,
    /// It has to be matched in the usual way.
    is_open: bool,
}

#[derive(Debug)]
struct Mark {
    tag: [u8; 16],
    item: u32,
    /// Whether importing its item stores it. The other marks are only looked up.
    is_kept: bool,
    is_stored: bool,
}

/// Adds the next items of the file to a plan. Their fields are needed only if they are about
/// somebody.
#[derive(Debug)]
pub struct Tagging(pub Plan, pub Vec<ImportItem>);

impl Task for Tagging {
    type Output = Plan;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Plan> {
        let Self(mut plan, items) = self;
        let me = own_card();
        let mut last: Option<(&Kind, [u8; 8])> = None;
        for item in &items {
            let known = last.filter(|(kind, _)| **kind == item.record.kind);
            let kind = known.map_or_else(|| tx.kind_tag(&item.record.kind), |(_, tag)| tag);
            last = Some((&item.record.kind, kind));
            let said = item
                .about
                .as_ref()
                .map(|word| about::read(tx, word, about::Origin::File))
                .transpose()?;
            let marks = Marks::of(tx, &item.record.kind, &item.identity, said);
            let index = number(plan.items.len());

            let mark = |is_kept| {
                move |tag| Mark {
                    tag,
                    item: index,
                    is_kept,
                    is_stored: false,
                }
            };

            plan.marks
                .extend(marks.kept.iter().copied().map(mark(true)));
            plan.marks
                .extend(marks.only_looked_up(tx, item, said).map(mark(false)));
            let given = marks.given.map(|_| number(plan.givens.len()));
            plan.givens.extend(marks.given);
            let record = Settled {
                kind,
                tag: tx.record_tag(&item.record),
            };

            // An item with only former keys is not known by its path, and leaves no mark by which
            // it would be.
            let has_no_mark = marks.kept.is_empty() && !item.identity.likely.is_empty();
            // A path that is made of a name may go to a namesake before the record is written, and
            // a stored mark would then lead to that other person.
            let is_named =
                Schema::of(&item.record.kind).is_some_and(|schema| !schema.key.is_empty());
            let is_open = item.record == me || has_no_mark || is_named;
            plan.items.push(Item {
                record,
                given,
                is_used: false,
                is_open,
            });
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

    /// Brings the tags into the store's order. It takes too long for a step.
    #[must_use]
    pub fn sorted(mut self) -> Self {
        let Self {
            items,
            marks,
            order,
            ..
        } = &mut self;
        order.extend(0..number(items.len()));
        order.sort_unstable_by_key(|index| {
            let Settled { kind, tag } = items[*index as usize].record;
            (u64::from_be_bytes(kind), u128::from_be_bytes(tag), *index)
        });

        for pair in order.windows(2) {
            let [one, other] = [pair[0] as usize, pair[1] as usize];
            if items[one].record == items[other].record {
                items[one].is_open = true;
                items[other].is_open = true;
            }
        }

        marks.sort_unstable_by_key(|mark| u128::from_be_bytes(mark.tag));
        for same in marks.chunk_by(|one, other| one.tag == other.tag) {
            // One item would find what another stores.
            if same.iter().any(|mark| mark.item != same[0].item)
                && same.iter().any(|mark| mark.is_kept)
            {
                same.iter()
                    .for_each(|mark| items[mark.item as usize].is_open = true);
            }
        }
        self
    }

    #[must_use]
    pub fn is_ready(&self) -> bool {
        self.stage == Stage::Ready
    }

    /// The indexes of the items in the order in which they are to be imported, each with what is
    /// settled about it.
    #[must_use]
    pub fn into_order(self) -> Vec<(u32, Option<Settled>)> {
        let Self {
            items,
            marks,
            order,
            ..
        } = self;
        drop(marks);
        let mut placed = Vec::with_capacity(order.len());
        for is_open in [false, true] {
            let these = order.iter().map(|index| (*index, &items[*index as usize]));
            let these = these.filter(|(_, item)| item.is_open == is_open);
            placed.extend(these.map(|(index, item)| (index, (!is_open).then_some(item.record))));
        }
        placed
    }

    fn find_record(&mut self, tx: &Tx<'_>, place: usize) -> StoreResult<()> {
        let item = &mut self.items[self.order[place] as usize];
        item.is_used = !record::is_unused(tx, item.record.kind, item.record.tag)?;
        Ok(())
    }

    fn find_mark(&mut self, tx: &Tx<'_>, place: usize) -> StoreResult<()> {
        let own = self.known(place);
        let mark = &mut self.marks[place];
        let item = &mut self.items[mark.item as usize];
        match identities::of(tx, mark.tag)?[..] {
            // Whether a record that this mark does not know is the item's, only its fields can
            // tell.
            [] => item.is_open |= mark.is_kept && item.is_used,
            [known] if known.record == own.record && (own.given.is_none() || known == own) => {
                mark.is_stored = true
            }
            _ => item.is_open = true,
        }
        Ok(())
    }

    fn store_mark(&self, tx: &mut Tx<'_>, place: usize) -> StoreResult<()> {
        let mark = &self.marks[place];
        if !mark.is_kept || mark.is_stored || self.items[mark.item as usize].is_open {
            return Ok(());
        }
        identities::note(tx, mark.tag, self.known(place))
    }

    /// What a mark leads to once its item is imported as it proposes.
    fn known(&self, place: usize) -> Known {
        let item = &self.items[self.marks[place].item as usize];
        Known {
            record: item.record.tag,
            given: item.given.map(|index| self.givens[index as usize]),
        }
    }
}

/// Does the next step of a sorted plan.
impl Task for Plan {
    type Output = Self;

    fn run(mut self, tx: &mut Tx<'_>) -> StepResult<Self> {
        let marks = self.marks.len();
        let (count, most, following) = match self.stage {
            Stage::FindingRecords => (self.order.len(), IMPORT_LOOKUPS_MAX, Stage::FindingMarks),
            Stage::FindingMarks if self.dry_run => (marks, IMPORT_LOOKUPS_MAX, Stage::Ready),
            Stage::FindingMarks => (marks, IMPORT_LOOKUPS_MAX, Stage::StoringMarks),
            Stage::StoringMarks => (
                marks,
                (marks / IMPORT_STEPS_MIN).clamp(STEP_WRITES_MAX / 2, 2 * IMPORT_LOOKUPS_MAX),
                Stage::Ready,
            ),
            Stage::Ready => return Ok(self),
        };
        let end = count.min(self.next + most);

        for place in self.next..end {
            match self.stage {
                Stage::FindingRecords => self.find_record(tx, place)?,
                Stage::FindingMarks => self.find_mark(tx, place)?,
                Stage::StoringMarks | Stage::Ready => self.store_mark(tx, place)?,
            }
        }

        (self.stage, self.next) = if end == count {
            (following, 0)
        } else {
            (self.stage, end)
        };
        Ok(self)
    }
}

fn number(index: usize) -> u32 {
    u32::try_from(index).expect("a file has at most a million records")
}
