//! Events for whoever watches this node.

use std::collections::BTreeSet;

use crate::{command::Happening, grant::Grant, relationship::Relationship, time::Timestamp, tx::Tx};

/// Announces an event of a relationship.
pub(crate) fn of_peer(tx: &mut Tx<'_>, peer: &Relationship, event: &'static str) {
    tx.happened(Happening { peer: Some(peer.petname.clone()), ..Happening::new(event, tx.wall()) });
}

/// Announces an event of a whole grant.
pub(crate) fn of_grant(tx: &mut Tx<'_>, peer: &Relationship, event: &'static str, grant: &Grant, at: Timestamp) {
    of_selectors(tx, peer, event, grant, &(0..grant.selectors.len()).collect(), at);
}

/// Announces an event of the selectors at these places of a grant.
pub(crate) fn of_selectors(
    tx: &mut Tx<'_>,
    peer: &Relationship,
    event: &'static str,
    grant: &Grant,
    places: &BTreeSet<usize>,
    at: Timestamp,
) {
    let selectors = places.iter().filter_map(|place| Some(grant.selectors.get(*place)?.selector.text())).collect();
    let (peer, grant) = (Some(peer.petname.clone()), Some(grant.shown.to_string()));
    tx.happened(Happening { peer, grant, selectors, ..Happening::new(event, at) });
}

/// Announces an event of a case. Its sentence is `event-NAME` in the catalogues, with the facts `peer` and `id`.
pub fn of_case(tx: &mut Tx<'_>, peer: &Relationship, event: &'static str, shown: impl ToString) {
    let (peer, id) = (Some(peer.petname.clone()), Some(shown.to_string()));
    tx.happened(Happening { peer, id, ..Happening::new(event, tx.wall()) });
}
