//! Events for whoever watches this node.

use std::collections::{BTreeMap, BTreeSet};

use crate::{
    model::{
        limits::RECORD_EVENTS_MAX,
        path::{FieldName, Kind, RecordId, RecordPath},
        time::Timestamp,
    },
    peer::relationship::Relationship,
    step::{
        command::{EventKind, WatchEvent},
        store::StoreResult,
        tx::Tx,
    },
};

/// An event that names a peer. The caller fills in what else it concerns.
pub(crate) fn about_peer(peer: &Relationship, event: EventKind, at: Timestamp) -> WatchEvent {
    WatchEvent {
        peer: Some(peer.petname.clone()),
        peer_id: Some(peer.id),
        ..WatchEvent::new(event, at)
    }
}

/// Notifies the clients that watch this node of an event that concerns a peer.
pub(crate) fn emit_for_peer(tx: &mut Tx<'_>, peer: &Relationship, event: EventKind) {
    tx.notify_watchers(about_peer(peer, event, tx.wall()));
}

/// Notifies the clients that watch this node of an event about the item `id`, which belongs to no
/// relationship.
pub(crate) fn emit(tx: &mut Tx<'_>, event: EventKind, id: impl ToString) {
    tx.notify_watchers(WatchEvent {
        id: Some(id.to_string()),
        ..WatchEvent::new(event, tx.wall())
    });
}

/// Notifies the clients that watch this node of an event about a case with a peer, or about its
/// domain.
pub(crate) fn emit_for_case(
    tx: &mut Tx<'_>,
    peer: &Relationship,
    event: EventKind,
    shown_id: impl ToString,
) {
    tx.notify_watchers(WatchEvent {
        id: Some(shown_id.to_string()),
        ..about_peer(peer, event, tx.wall())
    });
}

/// The records that one step has changed: our own, or those that one peer lends.
///
/// Each gets one event. If a kind has more than [`RECORD_EVENTS_MAX`] of them, it gets a single
/// [`EventKind::KindChanged`] in their place.
#[derive(Default)]
pub(crate) struct ChangedRecords {
    named: BTreeMap<Kind, BTreeMap<RecordId, BTreeSet<FieldName>>>,
    whole_kinds: BTreeSet<Kind>,
}

impl ChangedRecords {
    /// Adds a record, with the fields of it that have changed.
    pub(crate) fn add(&mut self, record: &RecordPath, fields: impl IntoIterator<Item = FieldName>) {
        if self.whole_kinds.contains(&record.kind) {
            return;
        }

        let records = self.named.entry(record.kind.clone()).or_default();
        records.entry(record.id.clone()).or_default().extend(fields);
        if records.len() > RECORD_EVENTS_MAX {
            self.add_kind(&record.kind);
        }
    }

    /// Adds all records of a kind.
    pub(crate) fn add_kind(&mut self, kind: &Kind) {
        self.named.remove(kind);
        self.whole_kinds.insert(kind.clone());
    }

    /// Emits the events. `lender` is the peer that lends the records, unless they are our own.
    /// `inspect` gets each named record with its fields so far. It returns the fields to name, or
    /// `None` if the record is gone.
    pub(crate) fn emit(
        self,
        tx: &mut Tx<'_>,
        lender: Option<&Relationship>,
        mut inspect: impl FnMut(
            &mut Tx<'_>,
            &RecordPath,
            BTreeSet<FieldName>,
        ) -> StoreResult<Option<BTreeSet<FieldName>>>,
    ) -> StoreResult<()> {
        let at = tx.wall();
        let new_event = |event| match lender {
            Some(peer) => about_peer(peer, event, at),
            None => WatchEvent::new(event, at),
        };

        for (kind, records) in self.named {
            for (id, fields) in records {
                let record = RecordPath {
                    kind: kind.clone(),
                    id,
                };
                let (event, fields) = match inspect(tx, &record, fields)? {
                    Some(fields) => (EventKind::RecordChanged, Vec::from_iter(fields)),
                    None => (EventKind::RecordRemoved, Vec::new()),
                };
                tx.notify_watchers(WatchEvent {
                    record: Some(record),
                    fields,
                    ..new_event(event)
                });
            }
        }

        for kind in self.whole_kinds {
            tx.notify_watchers(WatchEvent {
                kind: Some(kind),
                ..new_event(EventKind::KindChanged)
            });
        }
        Ok(())
    }
}
