//! Reads the feed and its people from the engine, in batches of bounded size.

use std::collections::VecDeque;

use allod_core::failure::Failure;
use allod_daemon::Node;
use allod_protocol::{
    model::id::RelationshipId,
    sharing::feed::{Cursor, PAGE_MAX, ReadFeed},
    step::command::{ReadPeople, Usage},
};

use super::rows::Person;

/// A batch ends with the person who takes it beyond this size.
const BATCH_BYTES: usize = 2 << 20;

/// People who are written together.
#[derive(Default)]
pub(super) struct Batch {
    pub(super) people: Vec<Person>,
    /// The place in the feed that is reached with them. A batch that ends within a page has none.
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
            let page = self.node.engine.output(ReadFeed { after: Some(self.cursor), limit: PAGE_MAX }).await?;
            (self.cursor, self.is_last) = (page.cursor, page.people.len() < PAGE_MAX);
            self.unread.extend(page.people.into_iter().map(|(person, _)| person));
        }
        let (mut people, mut size_bytes) = (Vec::new(), 0);
        while !self.unread.is_empty() && size_bytes < BATCH_BYTES {
            let some = read(self.node, self.unread.iter().copied().collect()).await?;
            self.unread.drain(..some.len());
            size_bytes += some.iter().map(Person::size_bytes).sum::<usize>();
            people.extend(some);
        }
        let is_whole = self.unread.is_empty();
        Ok(Batch { people, cursor: is_whole.then_some(self.cursor), is_last: is_whole && self.is_last })
    }
}

/// What the first of these people lend now: at least one of them, and as many as one short step of the engine reads.
pub(super) async fn read(node: &Node, people: Vec<RelationshipId>) -> Result<Vec<Person>, Failure> {
    let views = node.engine.output(ReadPeople { people, purposes: None, usage: Usage::Kept }).await?;
    Ok(views.into_iter().map(Person::from).collect())
}
