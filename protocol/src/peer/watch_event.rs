//! Events for whoever watches this node.

use crate::{
    peer::relationship::Relationship,
    step::{command::WatchEvent, tx::Tx},
};

/// Notifies the clients that watch this node of an event that concerns a peer.
pub(crate) fn emit_for_peer(tx: &mut Tx<'_>, peer: &Relationship, event: &'static str) {
    tx.notify_watchers(WatchEvent {
        peer: Some(peer.petname.clone()),
        ..WatchEvent::new(event, tx.wall())
    });
}

/// Notifies the clients that watch this node of an event about the item `id`, which belongs to no
/// relationship.
pub(crate) fn emit(tx: &mut Tx<'_>, event: &'static str, id: impl ToString) {
    tx.notify_watchers(WatchEvent {
        id: Some(id.to_string()),
        ..WatchEvent::new(event, tx.wall())
    });
}

/// Notifies the clients that watch this node of an event about a case with a peer, or about its
/// domain. The event's text is `event-NAME` in the catalogues, with the placeholders `peer` and
/// `id`.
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
