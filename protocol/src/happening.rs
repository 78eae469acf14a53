//! Events for whoever watches this node.

use std::collections::BTreeSet;

use crate::{command::Happening, grant::Grant, relationship::Relationship, time::Timestamp, tx::Tx};

/// Says to whoever watches what happened to a grant.
pub(crate) fn tell(
    tx: &mut Tx<'_>,
    relationship: &Relationship,
    event: &'static str,
    grant: Option<&Grant>,
    at: Timestamp,
) {
    let places = grant.map_or(0, |grant| grant.selectors.len());
    tell_of(tx, relationship, event, grant, &(0..places).collect(), at);
}

/// The same, where it is about some of the grant's selectors: those at these places.
pub(crate) fn tell_of(
    tx: &mut Tx<'_>,
    relationship: &Relationship,
    event: &'static str,
    grant: Option<&Grant>,
    places: &BTreeSet<usize>,
    at: Timestamp,
) {
    let lent = grant.into_iter().flat_map(|grant| grant.selectors.iter().enumerate());
    let lent = lent.filter(|(place, _)| places.contains(place));
    tx.happened(Happening {
        at,
        id: None,
        event,
        peer: Some(relationship.petname.clone()),
        grant: grant.map(|grant| grant.shown.to_string()),
        ask: None,
        selectors: lent.map(|(_, lent)| lent.selector.to_string()).collect(),
        path: None,
    });
}

/// Announces an event of a case. Its sentence is `event-NAME` in the catalogues, with the facts `peer` and `id`.
pub fn of_case(tx: &mut Tx<'_>, peer: &Relationship, event: &'static str, shown: impl ToString) {
    let (peer, id) = (Some(peer.petname.clone()), Some(shown.to_string()));
    tx.happened(Happening {
        at: tx.wall(),
        event,
        peer,
        id,
        grant: None,
        ask: None,
        selectors: Vec::new(),
        path: None,
    });
}
