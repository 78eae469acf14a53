//! Events for whoever watches this node.

use crate::{
    peer::relationship::Relationship,
    step::{command::Happening, tx::Tx},
};

/// Announces an event of a relationship.
pub(crate) fn of_peer(tx: &mut Tx<'_>, peer: &Relationship, event: &'static str) {
    tx.happened(Happening { peer: Some(peer.petname.clone()), ..Happening::new(event, tx.wall()) });
}

/// Announces an event of a case. Its sentence is `event-NAME` in the catalogues, with the facts `peer` and `id`.
pub fn of_case(tx: &mut Tx<'_>, peer: &Relationship, event: &'static str, shown: impl ToString) {
    let (peer, id) = (Some(peer.petname.clone()), Some(shown.to_string()));
    tx.happened(Happening { peer, id, ..Happening::new(event, tx.wall()) });
}
