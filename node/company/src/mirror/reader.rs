//! Reads the feed and its people from the engine, in batches of bounded size.
//!
//! The feed is in the order of changes, which is random in the store and in the mirror's indexes.
//! So a long stretch of it is listed first, and its people are read in the order of their ids.
//! Neighbours then share their pages.

use std::collections::VecDeque;

use allod_core::failure::Failure;
use allod_daemon::Node;
use allod_protocol::{
    model::{codec::Coded, id::RelationshipId},
    sharing::feed::{Cursor, ListChanged},
    step::command::{PersonView, ReadPeople, Usage},
};

/// A batch ends with the step that takes it to one of these sizes.
const BATCH_BYTES: usize = 2 << 20;
const BATCH_PEOPLE: usize = 1_000;
/// The places of the feed that one step lists, and the most of one stretch, which then takes 2 MB.
/// Nothing of a stretch is confirmed before its end.
const LISTED_AT_ONCE: usize = 5_000;
const STRETCH_MAX: usize = 125_000;

/// People who are written together.
#[derive(Default)]
pub(super) struct Batch {
    pub(super) people: Vec<PersonView>,
    /// The place in the feed that is reached with them. A batch that ends within a stretch has
    /// none.
    pub(super) cursor: Option<Cursor>,
    /// Whether that place was the end of the feed.
    pub(super) is_last: bool,
}

/// A place in the feed, which may be ahead of what is written.
pub(super) struct Reader<'a> {
    node: &'a Node,
    cursor: Cursor,
    /// The people before the cursor who were not read yet.
    unread: VecDeque<RelationshipId>,
    is_last: bool,
}

impl<'a> Reader<'a> {
    pub(super) const fn after(node: &'a Node, cursor: Cursor) -> Self {
        Self {
            node,
            cursor,
            unread: VecDeque::new(),
            is_last: false,
        }
    }

    /// The next people who changed, each with what they lend now. At the end of the feed the batch
    /// is empty.
    pub(super) async fn next(&mut self) -> Result<Batch, Failure> {
        if self.unread.is_empty() {
            self.list_stretch().await?;
        }

        let mut people = Vec::new();
        let mut spent_bytes = 0;
        while !self.unread.is_empty() && spent_bytes < BATCH_BYTES && people.len() < BATCH_PEOPLE {
            // The engine is told of more people than it reads in a step, so that it can fetch their
            // rows ahead.
            let some = read(
                self.node,
                self.unread.iter().take(BATCH_PEOPLE).copied().collect(),
            )
            .await?;
            self.unread.drain(..some.len());
            spent_bytes += some.iter().map(size_bytes).sum::<usize>();
            people.extend(some);
        }

        let is_whole = self.unread.is_empty();
        Ok(Batch {
            people,
            cursor: is_whole.then_some(self.cursor),
            is_last: is_whole && self.is_last,
        })
    }

    async fn list_stretch(&mut self) -> Result<(), Failure> {
        let mut people = Vec::new();
        let mut after = self.cursor;
        let mut is_last = false;
        while !is_last && people.len() < STRETCH_MAX {
            let (more, cursor) = self
                .node
                .engine
                .output(ListChanged {
                    after,
                    limit: LISTED_AT_ONCE,
                })
                .await?;
            after = cursor;
            is_last = more.len() < LISTED_AT_ONCE;
            people.extend(more);
        }

        people.sort_unstable();
        // Somebody may have moved on between two steps.
        people.dedup();
        self.unread = people.into();
        self.cursor = after;
        self.is_last = is_last;
        Ok(())
    }
}

/// What the first of these people lend now: at least one of them, and as many as one short step of
/// the engine reads.
pub(super) async fn read(
    node: &Node,
    people: Vec<RelationshipId>,
) -> Result<Vec<PersonView>, Failure> {
    node.engine
        .output(ReadPeople {
            people,
            purposes: None,
            usage: Usage::Retained,
        })
        .await
}

/// Roughly what a person's rows weigh.
fn size_bytes(person: &PersonView) -> usize {
    const ROW_BYTES: usize = 128;
    let loans = || person.grants.iter().chain(&person.withheld);
    let records = || loans().flat_map(|loan| &loan.records);
    let fields = records().flat_map(|(_, fields)| fields);
    let fields_bytes: usize = fields
        .map(|(name, value)| name.as_str().len() + value.encoded_len())
        .sum();
    (loans().count() + records().count()) * ROW_BYTES + fields_bytes
}
