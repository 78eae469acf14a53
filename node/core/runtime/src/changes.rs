//! Tracks the relationships and records that the last commits changed, so that a cache reads only
//! those again.

use std::{
    collections::{BTreeSet, VecDeque},
    sync::{
        Mutex,
        atomic::{AtomicBool, Ordering},
    },
};

use allod_protocol::{
    model::id::RelationshipId,
    operations::revision::Revision,
    step::{store::Batch, table::Table, tx::RecordChange},
};
use tokio::sync::watch;

use crate::system::locked;

/// How many changed relationships are remembered. Reading more of them one by one takes longer than
/// reading all at once.
const RELATIONSHIPS_MAX: usize = 128;
/// How many changed records are remembered. Reading more of them one by one takes longer than
/// rebuilding a large index.
const RECORDS_MAX: usize = 16_384;

/// The tables of a person's records, grants, relationships and messages. `Jobs` is among them
/// because a removal ends with a job, which replaces a key.
const OWN_TABLES: [Table; 8] = [
    Table::RecordPacks,
    Table::Grants,
    Table::Suspended,
    Table::Relationships,
    Table::Devices,
    Table::Messages,
    Table::Threads,
    Table::Jobs,
];

/// The tables that track the delivery of our own entries: acknowledgements, stored posts and
/// receipts.
const DELIVERY_TABLES: [Table; 3] = [Table::OwnLogs, Table::Postings, Table::Recalls];

/// What the last commits changed, and the channels that wake tasks after them. It is in memory
/// only, and its revisions begin at 0 with each start.
#[derive(Default)]
pub struct Changes {
    log: Mutex<ChangeLog>,
    feed: watch::Sender<()>,
    own: watch::Sender<()>,
    deliveries: watch::Sender<()>,
    is_retired: AtomicBool,
}

#[derive(Default)]
struct ChangeLog {
    changed_relationships: RecentRelationships,
    /// The changed relationships, and also those whose peer was only in contact.
    touched_relationships: RecentRelationships,
    /// The revision of the last change to an ask or a relationship. Relationships count because
    /// asks show the peer's name.
    asks_revision: u64,
    /// For each [`RecordReader`], the records that changed since it last asked, or `None` if unknown.
    records: [Option<BTreeSet<RecordChange>>; 2],
}

/// An index that follows the changes of records.
#[derive(Clone, Copy, Debug)]
pub enum RecordReader {
    /// The index of all records.
    Search,
    /// A company's index of its contacts.
    Contacts,
}

/// A bounded history of which relationships changed.
#[derive(Default)]
struct RecentRelationships {
    revision: u64,
    /// Changes up to this revision are no longer all known.
    evicted_revision: u64,
    /// The relationships with the revision of their last change, oldest first.
    relationships: VecDeque<(u64, RelationshipId)>,
}

impl RecentRelationships {
    /// Records a change to this relationship under a new revision, and evicts the oldest entry if
    /// there are too many.
    fn add(&mut self, id: RelationshipId) {
        self.revision += 1;
        self.relationships.retain(|(_, other)| *other != id);
        self.relationships.push_back((self.revision, id));
        if self.relationships.len() > RELATIONSHIPS_MAX
            && let Some((revision, _)) = self.relationships.pop_front()
        {
            self.evicted_revision = revision;
        }
    }

    /// Returns the current revision, and the relationships that changed after `revision`. The list
    /// is `None` if `revision` is missing, or is outside the remembered history.
    fn changed_since(&self, revision: Option<u64>) -> (u64, Option<Vec<RelationshipId>>) {
        let history = self.evicted_revision..=self.revision;
        let Some(revision) = revision.filter(|revision| history.contains(revision)) else {
            return (self.revision, None);
        };

        let changed = self
            .relationships
            .iter()
            .filter(|(changed_at, _)| *changed_at > revision)
            .map(|(_, id)| *id)
            .collect();
        (self.revision, Some(changed))
    }
}

impl Changes {
    /// Records a commit. Call this before any reply or event about the commit is sent.
    pub fn record_commit(&self, batch: &Batch) {
        self.wake_subscribers(batch);
        self.record_relationships(batch);
    }

    /// Records whether the home is moving to another device. A driver calls this whenever it opens
    /// an engine, before any command runs.
    pub fn set_retired(&self, is_retired: bool) {
        self.is_retired.store(is_retired, Ordering::SeqCst);
    }

    /// Whether the home was moving to another device when its engine was last opened.
    pub fn is_retired(&self) -> bool {
        self.is_retired.load(Ordering::SeqCst)
    }

    fn wake_subscribers(&self, batch: &Batch) {
        if writes_to(batch, &[Table::Feed, Table::Systems]) {
            self.wake_feed();
        }

        if writes_to(batch, &OWN_TABLES) || batch.written(Revision::key().as_bytes()).is_some() {
            self.wake_own_data();
        } else if writes_to(batch, &DELIVERY_TABLES) {
            self.deliveries.send_replace(());
        }
    }

    /// Records which relationships a committed batch has changed, or has only touched by contact
    /// with the peer. In the tables that matter, a key is the table's byte followed by the
    /// relationship's id.
    fn record_relationships(&self, batch: &Batch) {
        // A log's row is also written after mere contact with a peer, so it counts only with new
        // entries.
        let has_entries = writes_to(batch, &[Table::Entries]);
        for (key, _) in batch.writes() {
            let table = Table::from_key(key);
            let is_change = match table {
                Some(
                    Table::Relationships
                    | Table::Grants
                    | Table::EndedGrants
                    | Table::Suspended
                    | Table::Postings
                    | Table::Asks,
                ) => true,
                Some(Table::OwnLogs | Table::TheirLogs) => has_entries,
                _ => continue,
            };

            let Some(id) = key[1..]
                .first_chunk()
                .copied()
                .map(RelationshipId::from_bytes)
            else {
                continue;
            };

            let log = &mut *locked(&self.log);
            log.touched_relationships.add(id);
            if is_change {
                log.changed_relationships.add(id);
            }
            if matches!(table, Some(Table::Asks | Table::Relationships)) {
                log.asks_revision = log.changed_relationships.revision;
            }
        }
    }

    /// Subscribes to each commit that advances a company's feed or changes one of its systems, and
    /// to the node being locked or unlocked. Subscribe before reading the feed, so that no change
    /// is missed in between.
    pub fn subscribe_feed(&self) -> watch::Receiver<()> {
        self.feed.subscribe()
    }

    /// Subscribes to each commit that may have changed a record, a grant, a relationship or
    /// anything else that a backup at a relay should hold, and to the node being unlocked.
    pub fn subscribe_own_data(&self) -> watch::Receiver<()> {
        self.own.subscribe()
    }

    /// Like [`Self::subscribe_own_data`], but also fires after each commit that may have changed
    /// the delivery status of a grant or a revocation.
    pub fn subscribe_deliveries(&self) -> watch::Receiver<()> {
        self.deliveries.subscribe()
    }

    /// Wakes the subscribers of [`Self::subscribe_own_data`] and [`Self::subscribe_deliveries`].
    pub fn wake_own_data(&self) {
        self.own.send_replace(());
        self.deliveries.send_replace(());
    }

    /// Wakes the subscribers of [`Self::subscribe_feed`].
    pub fn wake_feed(&self) {
        self.feed.send_replace(());
    }

    /// Adds the records that a commit changed. Call this before any reply or event about the commit
    /// is sent.
    pub fn add_record_changes(&self, changed: &[RecordChange]) {
        for records in &mut locked(&self.log).records {
            if let Some(known) = records {
                known.extend(changed.iter().cloned());
            }
            records.take_if(|known| known.len() > RECORDS_MAX);
        }
    }

    /// Forgets which records changed, since their paths are in the clear and a locked node must not
    /// hold them. Any record then counts as changed.
    pub fn clear_record_changes(&self) {
        locked(&self.log).records = Default::default();
    }

    /// Takes the changes of records since this reader's last call. `None` means that any record may have
    /// changed.
    pub fn take_record_changes(&self, reader: RecordReader) -> Option<BTreeSet<RecordChange>> {
        locked(&self.log).records[reader as usize].replace(BTreeSet::new())
    }

    /// A number that changes whenever the list of open asks may have changed.
    pub fn asks_revision(&self) -> u64 {
        locked(&self.log).asks_revision
    }

    /// Returns the current revision, and the relationships that changed after `revision`. If that
    /// list is `None`, the caller must reload everything.
    pub fn changed_since(&self, revision: Option<u64>) -> (u64, Option<Vec<RelationshipId>>) {
        locked(&self.log)
            .changed_relationships
            .changed_since(revision)
    }

    /// Like [`Changes::changed_since`], but also lists the relationships whose peer was only in
    /// contact. It counts revisions separately.
    pub fn touched_since(&self, revision: Option<u64>) -> (u64, Option<Vec<RelationshipId>>) {
        locked(&self.log)
            .touched_relationships
            .changed_since(revision)
    }
}

fn writes_to(batch: &Batch, tables: &[Table]) -> bool {
    batch
        .writes()
        .filter_map(|(key, _)| Table::from_key(key))
        .any(|table| tables.contains(&table))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_client_learns_every_change_or_that_it_must_read_everything() {
        let mut changes = RecentRelationships::default();
        let id = |number| RelationshipId::from_bytes([number; 16]);
        [1, 2, 1]
            .into_iter()
            .for_each(|number| changes.add(id(number)));
        assert_eq!(changes.changed_since(Some(2)), (3, Some(vec![id(1)])));
        (3..=129).for_each(|number| changes.add(id(number)));
        assert_eq!(changes.changed_since(Some(1)).1, None);
        assert_eq!(
            changes.changed_since(Some(2)).1.unwrap().len(),
            RELATIONSHIPS_MAX
        );
    }

    #[test]
    fn mere_contact_touches_a_relationship_without_changing_it() {
        let changes = Changes::default();
        let id = RelationshipId::from_bytes([1; 16]);
        let mut batch = Batch::new();
        batch.put(
            allod_protocol::step::table::Key::their_log(id)
                .as_bytes()
                .to_vec(),
            Vec::new(),
        );
        changes.record_commit(&batch);
        assert_eq!(
            [
                changes.changed_since(Some(0)).1,
                changes.touched_since(Some(0)).1
            ],
            [Some(vec![]), Some(vec![id])]
        );
    }

    #[test]
    fn the_index_learns_every_changed_record_or_that_it_must_read_everything() {
        let changes = Changes::default();
        let note = |count| {
            let change = |number| RecordChange::Record(format!("note/{number}").parse().unwrap());
            changes.add_record_changes(&Vec::from_iter((0..count).map(change)));
        };
        assert_eq!(changes.take_record_changes(RecordReader::Search), None);

        note(RECORDS_MAX);
        assert_eq!(
            changes
                .take_record_changes(RecordReader::Search)
                .unwrap()
                .len(),
            RECORDS_MAX
        );
        note(RECORDS_MAX + 1);
        note(1);
        assert_eq!(changes.take_record_changes(RecordReader::Search), None);
        assert_eq!(
            changes.take_record_changes(RecordReader::Search),
            Some(BTreeSet::new())
        );
    }
}
