//! What a person keeps about a company that may no longer know her (`docs/PROTOCOL.md` §7.5).
//!
//! Anybody at the company's address can say that it does not know her. So these rows are only shown, and they let her
//! scan its code again. No grant, request or relationship ends because of them.

use serde::{Deserialize, Serialize};

use crate::{
    model::{
        codec::Coded,
        id::RelationshipId,
        market::{BoxAddress, BoxName},
        time::Timestamp,
    },
    step::{effect::Route, store::StoreResult, table::Key, tx::Tx},
};

/// It is stored from the repeated denials until the company proves that it has the keys.
#[derive(Debug, Serialize, Deserialize)]
pub(crate) struct Denied {
    pub(crate) since: Timestamp,
}

impl Coded for Denied {}

impl Denied {
    pub(crate) fn of(tx: &Tx<'_>, peer: RelationshipId) -> StoreResult<Option<Self>> {
        tx.get(&Key::denied(peer))
    }
}

/// The boxes through which we paired with a company. It reads them even if it has lost the relationship's own.
#[derive(Debug, Default, Serialize, Deserialize)]
pub(crate) struct CounterBoxes(pub(crate) Vec<BoxAddress>);

impl Coded for CounterBoxes {}

impl CounterBoxes {
    /// Turns a relationship's routes to its company's counter, so that no other market is contacted.
    pub(crate) fn routes(tx: &Tx<'_>, peer: RelationshipId, own: &[Route]) -> StoreResult<Vec<Route>> {
        let Self(boxes) = tx.get(&Key::counter_boxes(peer))?.unwrap_or_default();
        let at = |route: &Route| -> Option<BoxName> {
            boxes.iter().find(|counter| counter.market == route.market.url).map(|counter| counter.name)
        };
        Ok(own.iter().filter_map(|route| Some(Route { to: at(route)?, ..route.clone() })).collect())
    }
}
