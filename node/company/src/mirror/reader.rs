//! Reads the feed and its people from the engine, in batches of bounded size.
//!
//! The feed is in the order of changes, which is random in the store and in the mirror's indexes. So a long stretch of
//! it is listed first, and its people are read in the order of their ids. Neighbours then share their pages.

use std::collections::VecDeque;

use allod_core::failure::Failure;
use allod_daemon::Node;
use allod_protocol::{
    model::id::RelationshipId,
    sharing::feed::{Cursor, ListMoved},
    step::command::{ReadPeople, Usage},
};

use super::rows::Person;

/// A batch ends with the person who takes it beyond this size.
const BATCH_BYTES: usize = 2 << 20;
const BATCH_PEOPLE: usize = 1_000;
/// The places of the feed that one step lists, and the most of one stretch, which then takes 2 MB. Nothing of a
/// stretch is confirmed before its end.
const LISTED_AT_ONCE: usize = 5_000;
const STRETCH_MAX: usize = 125_000;

/// People who are written together.
#[derive(Default)]
pub(super) struct Batch {
    pub(super) people: Vec<Person>,
    /// The place in the feed that is reached with them. A batch that ends within a stretch has none.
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
        Self { node, cursor, unread: VecDeque::new(), is_last: false }
    }

    /// The next people who changed, each with what they lend now. At the end of the feed the batch is empty.
    pub(super) async fn next(&mut self) -> Result<Batch, Failure> {
        if self.unread.is_empty() {
            self.list_stretch().await?;
        }
        let (mut people, mut size_bytes) = (Vec::new(), 0);
        while !self.unread.is_empty() && size_bytes < BATCH_BYTES && people.len() < BATCH_PEOPLE {
            let some = read(self.node, self.unread.iter().take(BATCH_PEOPLE - people.len()).copied().collect()).await?;
            self.unread.drain(..some.len());
            size_bytes += some.iter().map(Person::size_bytes).sum::<usize>();
            people.extend(some);
        }
        let is_whole = self.unread.is_empty();
        Ok(Batch { people, cursor: is_whole.then_some(self.cursor), is_last: is_whole && self.is_last })
    }

    async fn list_stretch(&mut self) -> Result<(), Failure> {
        let (mut people, mut after, mut is_last) = (Vec::new(), self.cursor, false);
        while !is_last && people.len() < STRETCH_MAX {
            let (more, cursor) = self.node.engine.output(ListMoved { after, limit: LISTED_AT_ONCE }).await?;
            (after, is_last) = (cursor, more.len() < LISTED_AT_ONCE);
            people.extend(more);
        }
        people.sort_unstable();
        // Somebody may have moved on between two steps.
        people.dedup();
        (self.unread, self.cursor, self.is_last) = (people.into(), after, is_last);
        Ok(())
    }
}

/// What the first of these people lend now: at least one of them, and as many as one short step of the engine reads.
pub(super) async fn read(node: &Node, people: Vec<RelationshipId>) -> Result<Vec<Person>, Failure> {
    let views = node.engine.output(ReadPeople { people, purposes: None, usage: Usage::Kept }).await?;
    Ok(views.into_iter().map(Person::from).collect())
}
