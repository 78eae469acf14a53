//! Who a customer is to the company, apart from what she lends.

use crate::{
    back_office::feed::{self, Activity},
    model::{id::RelationshipId, time::Timestamp},
    peer::{chosen_labels::ChosenLabels, relationship::Relationship},
    step::{store::StoreResult, table::Table, tx::Tx},
};

/// A customer's names and numbers, and what she did last.
#[derive(Clone, Debug)]
pub struct Profile {
    /// The customer.
    pub person: RelationshipId,
    /// The petname, unless the relationship was erased.
    pub name: Option<String>,
    /// The customer number, or else the account.
    pub customer: Option<String>,
    /// Whether the company has chosen the name.
    pub is_named: bool,
    /// The short number of the relationship.
    pub short_number: Option<u16>,
    /// What stands for the name of a customer who came without one.
    pub shown_number: Option<String>,
    /// What she did last.
    pub last_activity: Option<Activity>,
    /// When that was, or else the pairing.
    pub changed_at: Timestamp,
}

/// Reads the profiles of these customers, in their order.
pub fn load_profiles(tx: &Tx<'_>, people: &[RelationshipId]) -> StoreResult<Vec<Profile>> {
    let tables = [
        Table::FeedPositions,
        Table::ChosenNames,
        Table::Relationships,
    ];
    tx.prefetch(tables, people.iter().copied())?;
    people.iter().map(|id| load_profile(tx, *id)).collect()
}

fn load_profile(tx: &Tx<'_>, person: RelationshipId) -> StoreResult<Profile> {
    let labels = ChosenLabels::load_or_default(tx, person)?;
    let peer = Relationship::find(tx, person)?;
    let last_activity = feed::last_activity(tx, person)?;
    Ok(Profile {
        person,
        is_named: labels.name.is_some(),
        customer: labels.customer_or_account(),
        short_number: peer.as_ref().and_then(|peer| peer.number),
        shown_number: peer.as_ref().and_then(Relationship::shown_number),
        changed_at: changed_at(last_activity.as_ref(), peer.as_ref()),
        last_activity,
        name: peer.map(|peer| peer.petname),
    })
}

pub(super) fn changed_at(last: Option<&Activity>, peer: Option<&Relationship>) -> Timestamp {
    let since = peer.map(|peer| peer.since);
    last.map(|last| last.at).or(since).unwrap_or_default()
}
