//! Events for whoever watches this node.

use crate::{
    peer::relationship::Relationship,
    step::{command::WatchEvent, tx::Tx},
};

/// Announces an event of a relationship.
pub(crate) fn emit_for_peer(tx: &mut Tx<'_>, peer: &Relationship, event: &'static str) {
    tx.notify_watchers(WatchEvent {
        peer: Some(peer.petname.clone()),
        ..WatchEvent::new(event, tx.wall())
    });
}

/// Announces an event of something that belongs to no relationship.
pub(crate) fn emit(tx: &mut Tx<'_>, event: &'static str, id: impl ToString) {
    tx.notify_watchers(WatchEvent {
        id: Some(id.to_string()),
        ..WatchEvent::new(event, tx.wall())
    });
}

/// Announces an event of a case. Its sentence is `event-NAME` in the catalogues, with the facts
/// `peer` and `id`.
pub(crate) fn emit_for_case(
    tx: &mut Tx<'_>,
    peer: &Relationship,
    event: &'static str,
    shown_id: impl ToString,
) {
    let peer = Some(peer.petname.clone());
    let id = Some(shown_id.to_string());
    tx.notify_watchers(WatchEvent {
        peer,
        id,
        ..WatchEvent::new(event, tx.wall())
    });
}
