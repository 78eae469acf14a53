//! A company's roster: the stored lists and counts by which no screen has to read all customers.
//!
//! It is derived data, which follows the feed. [`Update`] makes the rows of a few customers equal to
//! the truth, and moves the roster's own cursor past them. So no step of lending or revoking writes
//! it, no backup holds it, and a store that lacks it fills it once.
//!
//! Its keys are not sealed. They have ids, times and blinded names, and nothing that is lent.

mod listing;
mod profile;
#[cfg(test)]
mod tests;
mod update;

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use self::listing::{Listing, load_listings};
pub use self::{
    listing::{List, Position},
    profile::{Profile, load_profiles},
    update::{Progress, Update},
};
use crate::{
    back_office::feed::Cursor,
    exchanges::rights::{Request, RequestId},
    model::{
        codec::Coded,
        id::{AskId, RelationshipId},
        time::Timestamp,
    },
    peer::{
        case::{Case, CaseTable},
        subject,
    },
    sharing::ask::Ask,
    step::{
        command::AskDirection,
        store::StoreResult,
        table::{Key, Table},
        tx::{StepResult, Tx},
    },
};

/// How long each list is, and how far the roster has followed the feed.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Totals {
    cursor: Option<Cursor>,
    /// The rules by which the customers up to the cursor were listed.
    rules: u32,
    counts: BTreeMap<[u8; 9], u64>,
}

impl Coded for Totals {}

impl Totals {
    pub(crate) fn key() -> Key {
        Key::meta("roster")
    }

    /// Loads them, as of the last [`Update`].
    ///
    /// # Errors
    /// A person's home refuses.
    pub fn load(tx: &Tx<'_>) -> StepResult<Self> {
        subject::require_company(tx)?;
        Ok(tx.get(&Self::key())?.unwrap_or_default())
    }

    /// How many listings a list has.
    #[must_use]
    pub fn count(&self, list: List) -> usize {
        self.counts.get(&list.0).map_or(0, |count| *count as usize)
    }
}

/// Up to `limit` positions of a list, in its order.
pub fn scan(
    tx: &Tx<'_>,
    list: List,
    after: Option<Position>,
    limit: usize,
) -> StoreResult<Vec<Position>> {
    let after = after.map(|after| list.key_of(after));
    let rows = tx.scan_raw(&Key::roster_list(list.0), after.as_ref(), limit)?;
    Ok(rows.iter().map(|(key, _)| Position::of_key(key)).collect())
}

/// Reads up to `limit` customers in the order of their ids, which no change disturbs. Each comes
/// with her position on `list`, if she is on it.
pub fn scan_by_id(
    tx: &Tx<'_>,
    list: List,
    after: Option<RelationshipId>,
    limit: usize,
) -> StoreResult<Vec<(RelationshipId, Option<Position>)>> {
    let after = after.map(|id| Key::roster_entries(id.as_bytes()));
    let rows = tx.scan_raw(&Key::roster_entries(&[]), after.as_ref(), limit)?;
    let with_position = |(key, stored): &(Key, Vec<u8>)| {
        let person = key.last_id().into();
        let listing = Listing::decode_all(stored).find(|listing| listing.list == list);
        (person, listing.map(|listing| listing.position_of(person)))
    };
    Ok(rows.iter().map(with_position).collect())
}

/// The positions of those of these customers who are on `list`.
pub fn find_positions(
    tx: &Tx<'_>,
    list: List,
    people: &[RelationshipId],
) -> StoreResult<Vec<Position>> {
    tx.prefetch([Key::roster_entries(&[])], people.iter().copied())?;

    let mut positions = Vec::new();
    for person in people {
        let listings = load_listings(tx, *person)?;
        let listing = listings.iter().find(|listing| listing.list == list);
        positions.extend(listing.map(|listing| listing.position_of(*person)));
    }
    Ok(positions)
}

/// The customer whose id starts with these bytes.
pub fn find_by_beginning(tx: &Tx<'_>, beginning: &[u8]) -> StoreResult<Option<RelationshipId>> {
    let prefix = Key::table(Table::FeedPositions).join(beginning);
    let rows = tx.scan_raw(&prefix, None, 1)?;
    Ok(rows.first().map(|(key, _)| key.relationship_id()))
}

/// Those of these customers whose short number another customer has too.
pub fn filter_sharing(
    tx: &Tx<'_>,
    people: &[(u16, RelationshipId)],
) -> StoreResult<Vec<RelationshipId>> {
    let mut sharing = Vec::new();
    for (number, person) in people {
        let holders = scan(tx, List::with_number(tx, *number), None, 2)?;
        if holders.iter().any(|holder| holder.person != *person) {
            sharing.push(*person);
        }
    }
    Ok(sharing)
}

/// The `limit` rights requests that are due first, each with its deadline and its customer. Some are
/// found even while the roster is being filled, since their deadlines are the law's.
pub fn load_due_requests(
    tx: &Tx<'_>,
    limit: usize,
) -> StoreResult<Vec<(Timestamp, RequestId, RelationshipId)>> {
    const UNLISTED_MAX: usize = 50;

    let listed = scan(tx, List::REQUESTS, None, limit)?.into_iter();
    let stored = tx.scan_raw(&Request::key_prefix(CaseTable::Open), None, UNLISTED_MAX)?;
    let stored = stored.iter().map(|(key, _)| key.id_at(2).into());

    let mut requests = Vec::new();
    for person in listed.map(|position| position.person).chain(stored) {
        let hers = load_requests(tx, person)?.into_iter();
        requests.extend(hers.map(|(due, request)| (due, request, person)));
    }

    requests.sort_unstable();
    requests.dedup();
    requests.truncate(limit);
    Ok(requests)
}

/// One open ask of each of the first `limit` customers who have one.
pub fn load_asks(tx: &Tx<'_>, limit: usize) -> StoreResult<Vec<AskId>> {
    let mut asks = Vec::new();
    for position in scan(tx, List::ASKS, None, limit)? {
        asks.extend(find_ask(tx, position.person)?);
    }
    Ok(asks)
}

/// A customer's open rights requests, each with its deadline.
fn load_requests(tx: &Tx<'_>, person: RelationshipId) -> StoreResult<Vec<(Timestamp, RequestId)>> {
    let open = Request::load_open_with(tx, person)?.into_iter();
    let hers = open.filter(|request| !request.is_ours);
    Ok(hers
        .map(|request| (request.answer_due(), request.shown_id))
        .collect())
}

fn find_ask(tx: &Tx<'_>, person: RelationshipId) -> StoreResult<Option<AskId>> {
    let mut open = Ask::load_open_with(tx, person)?.into_iter();
    let hers = open.find(|ask| ask.direction == AskDirection::In);
    Ok(hers.map(|ask| ask.shown_id))
}
