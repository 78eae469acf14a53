//! Reads the feed and its people from the engine, in batches of bounded size.
//!
//! The feed is in the order of changes, which is random in the store and in the mirror's indexes.
//! So a long stretch of it is listed first, and its people are read in the order of their ids.
//! Neighbours then share their pages.

use std::collections::VecDeque;

use allod_daemon::Node;
use allod_handlers::server::Reply;
use allod_protocol::{
    back_office::feed::{Cursor, ListChanged},
    model::{codec::Coded, id::RelationshipId},
    step::command::{PersonView, ReadPeople, Usage},
};

/// A batch ends with the step that takes it to one of these sizes.
const BATCH_BYTES: usize = 2 << 20;
const BATCH_PEOPLE: usize = 1_000;
/// The entries of the feed that one step lists.
const LISTED_PER_STEP: usize = 5_000;
/// The most people in one stretch, which then takes 2 MB. Nothing of a stretch is confirmed before
/// its end.
const STRETCH_MAX: usize = 125_000;

/// People who are written together.
#[derive(Default)]
pub(super) struct Batch {
    pub(super) people: Vec<PersonView>,
    /// The position in the feed that is reached with them. A batch that ends within a stretch has
    /// none.
    pub(super) cursor: Option<Cursor>,
    /// Whether that position was the end of the feed.
    pub(super) is_last: bool,
}

/// Reads the feed from a position, which may be ahead of what is written.
pub(super) struct FeedReader<'a> {
    node: &'a Node,
    cursor: Cursor,
    /// The people before the cursor who were not read yet.
    unread: VecDeque<RelationshipId>,
    is_last: bool,
}

impl<'a> FeedReader<'a> {
    /// A reader that begins after this cursor.
    pub(super) const fn new(node: &'a Node, cursor: Cursor) -> Self {
        Self {
            node,
            cursor,
            unread: VecDeque::new(),
            is_last: false,
        }
    }

    /// The next people who changed, each with what they lend now. At the end of the feed the batch
    /// is empty.
    pub(super) async fn next_batch(&mut self) -> Reply<Batch> {
        if self.unread.is_empty() {
            self.list_stretch().await?;
        }

        let mut people = Vec::new();
        let mut spent_bytes = 0;
        while !self.unread.is_empty() && spent_bytes < BATCH_BYTES && people.len() < BATCH_PEOPLE {
            // The engine is given more people than it reads in a step, so that it can prefetch
            // their rows.
            let next_ids = self.unread.iter().take(BATCH_PEOPLE).copied().collect();
            let views = read_first_people(self.node, next_ids).await?;
            self.unread.drain(..views.len());
            spent_bytes += views.iter().map(estimated_bytes).sum::<usize>();
            people.extend(views);
        }

        let is_stretch_done = self.unread.is_empty();
        Ok(Batch {
            people,
            cursor: is_stretch_done.then_some(self.cursor),
            is_last: is_stretch_done && self.is_last,
        })
    }

    /// Lists the next stretch of the feed, and sorts its people by id.
    async fn list_stretch(&mut self) -> Reply<()> {
        let mut people = Vec::new();
        let mut after = self.cursor;
        let mut is_last = false;
        while !is_last && people.len() < STRETCH_MAX {
            let limit = LISTED_PER_STEP;
            let (more, cursor) = self
                .node
                .engine
                .output(ListChanged { after, limit })
                .await?;
            after = cursor;
            is_last = more.len() < LISTED_PER_STEP;
            people.extend(more);
        }

        people.sort_unstable();
        // Somebody who changed between two steps is listed twice.
        people.dedup();

        self.unread = people.into();
        self.cursor = after;
        self.is_last = is_last;
        Ok(())
    }
}

/// What the first of these people lend now: at least one of them, and as many as one short step of
/// the engine reads.
pub(super) async fn read_first_people(
    node: &Node,
    people: Vec<RelationshipId>,
) -> Reply<Vec<PersonView>> {
    node.engine
        .output(ReadPeople {
            people,
            purposes: None,
            usage: Usage::Retained,
        })
        .await
}

/// Estimates the size of a person's rows.
fn estimated_bytes(person: &PersonView) -> usize {
    const ROW_BYTES: usize = 128;

    let grants = || person.grants.iter().chain(&person.withheld);
    let records = || grants().flat_map(|grant| &grant.records);
    let fields = records().flat_map(|(_, fields)| fields);
    let fields_bytes: usize = fields
        .map(|(name, value)| name.as_str().len() + value.encoded_len())
        .sum();
    (grants().count() + records().count()) * ROW_BYTES + fields_bytes
}
