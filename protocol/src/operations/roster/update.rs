//! Brings the roster up to date with the feed and with the clock.

use std::{
    collections::{BTreeMap, BTreeSet},
    time::Duration,
};

use super::{
    Totals, find_ask,
    listing::{List, Listing, Position, load_listings},
    load_requests,
    profile::changed_at,
    scan,
};
use crate::{
    back_office::feed::{self, Cursor, FeedHead},
    exchanges::rights::Request,
    model::{id::RelationshipId, purpose::Purpose, time::Timestamp},
    operations::restore::unconfirmed,
    peer::{
        case::{Case, CaseTable},
        relationship::Relationship,
    },
    sharing::{ask::Ask, grant::Grant, reading::whole_grants, terms::Proposal},
    step::{
        command::PeerState,
        store::StoreResult,
        table::{Key, Table},
        task::Task,
        tx::{StepResult, Tx},
    },
};

/// Raise it with any change to who belongs on which list. All customers are then listed anew, as
/// they are when a purpose is added.
const RULES_VERSION: u32 = 1;
/// The customers of one step, which then takes a few milliseconds.
const CUSTOMERS_PER_STEP: usize = 100;
/// Doubts end by the clock, without a step, so they are looked at this often.
const DOUBTS_CHECKED_EVERY: Duration = Duration::from_mins(10);
/// The doubts that the company has answered.
const SETTLED_DOUBTS: [&str; 2] = ["doubt-claim-approved", "doubt-claim-declined"];

/// Lists the next customers anew who have changed, or whose listings the clock has outdated.
///
/// # Errors
/// A person's home refuses.
#[derive(Debug)]
pub struct Update;

/// How far an [`Update`] has come.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Progress {
    /// Whether nothing is left to do.
    pub is_current: bool,
    /// How many customers the roster has.
    pub customers: usize,
}

impl Task for Update {
    type Output = Progress;
    const AWAITS_DELIVERY: bool = false;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Progress> {
        let feed = FeedHead::load_for_company(tx)?;
        let before = Totals::load(tx)?;
        let mut totals = before.clone();

        let rules = RULES_VERSION << 16 | Purpose::all().count() as u32;
        let is_valid = |cursor: &Cursor| totals.rules == rules && feed.has_issued(*cursor);
        let from = totals.cursor.filter(is_valid).map_or(0, |it| it.position);
        let changed = feed::people_after(tx, from, CUSTOMERS_PER_STEP)?;
        if let Some((position, _)) = changed.last() {
            totals.cursor = Some(feed.cursor_at(*position));
            totals.rules = rules;
        }

        let mut people = Vec::from_iter(changed.into_iter().map(|(_, person)| person));
        let now = tx.wall();
        let outdated = [
            (List::VALID_UNTIL, now.as_millis().saturating_add(1)),
            (List::VALID_FROM, Position::latest_first(now)),
        ];
        for (list, first_valid) in outdated {
            let first = scan(tx, list, None, CUSTOMERS_PER_STEP - people.len())?;
            let first = first.iter().take_while(|it| it.order < first_valid);
            people.extend(first.map(|position| position.person));
        }

        prefetch(tx, &people)?;
        for person in &people {
            relist(tx, *person, &mut totals)?;
        }
        if totals != before {
            tx.put(&Totals::key(), &totals);
        }
        tx.mark_routine();
        Ok(Progress {
            is_current: people.len() < CUSTOMERS_PER_STEP,
            customers: totals.count(List::ALL),
        })
    }
}

fn prefetch(tx: &Tx<'_>, people: &[RelationshipId]) -> StoreResult<()> {
    let prefixes = [
        Key::roster_entries(&[]),
        Request::key_prefix(CaseTable::Open),
        Ask::key_prefix(CaseTable::Open),
        Proposal::key_prefix(CaseTable::Open),
        Table::FeedPositions.into(),
        Table::Relationships.into(),
        Table::TheirLogs.into(),
        Table::Grants.into(),
    ];
    tx.prefetch(prefixes, people.iter().copied())
}

/// Makes a customer's rows and the counts equal to the truth.
fn relist(tx: &mut Tx<'_>, person: RelationshipId, totals: &mut Totals) -> StoreResult<()> {
    let old = load_listings(tx, person)?;
    let new = find_listings(tx, person)?;
    if old == new {
        return Ok(());
    }

    for listing in old.difference(&new) {
        if listing.list.has_rows() {
            tx.delete(&listing.list.key_of(listing.position_of(person)));
        }
        if let Some(count) = totals.counts.get_mut(&listing.list.0) {
            *count = count.saturating_sub(1);
        }
    }
    for listing in new.difference(&old) {
        if listing.list.has_rows() {
            tx.put_raw(
                &listing.list.key_of(listing.position_of(person)),
                Vec::new(),
            );
        }
        if listing.list.is_counted() {
            *totals.counts.entry(listing.list.0).or_default() += 1;
        }
    }

    let stored = new.iter().flat_map(Listing::encode).collect();
    tx.put_raw(&Key::roster_entries(person.as_bytes()), stored);
    Ok(())
}

/// The lists on which a customer belongs now.
fn find_listings(tx: &Tx<'_>, person: RelationshipId) -> StoreResult<BTreeSet<Listing>> {
    let peer = Relationship::find(tx, person)?;
    let last = feed::last_activity(tx, person)?;
    let by_activity = Position::latest_first(changed_at(last.as_ref(), peer.as_ref()));
    let mut listings = vec![(List::ALL, by_activity)];

    // Her requests may be due at the same time, and each is counted.
    for ((due, _), place) in load_requests(tx, person)?.into_iter().zip(0..) {
        listings.push((List::REQUESTS, due.as_millis().saturating_add(place)));
    }
    if let Some(number) = peer.as_ref().and_then(|peer| peer.number) {
        listings.push((List::with_number(tx, number), 0));
    }

    // After a relationship has closed, only its rights requests still need an answer.
    if let Some(peer) = peer.filter(|peer| peer.state != PeerState::Closed) {
        listings.extend(list_standing(tx, &peer)?);
        listings.extend(list_loans(tx, &peer, by_activity)?);
    }
    let listing = |(list, order)| Listing { list, order };
    Ok(listings.into_iter().map(listing).collect())
}

/// The listings by what waits for the company in an open relationship.
fn list_standing(tx: &Tx<'_>, peer: &Relationship) -> StoreResult<Vec<(List, u64)>> {
    let mut listings = vec![(List::CONNECTED, 0)];

    // After the company's own restore every customer doubts it, which the review counts.
    let doubts = peer.doubts.views(None, tx.wall());
    if doubts.iter().any(|it| !SETTLED_DOUBTS.contains(&it.id))
        || unconfirmed::is_waiting(tx, peer)?
    {
        listings.push((List::DOUBTED, 0));
    }
    if !doubts.is_empty() || peer.is_contested() {
        let next_check = tx.wall().after(DOUBTS_CHECKED_EVERY);
        listings.push((List::VALID_UNTIL, next_check.as_millis()));
    }

    let proposals = Proposal::load_open_with(tx, peer.id)?;
    if proposals.iter().any(Proposal::is_our_turn) {
        listings.push((List::PROPOSING, 0));
    }
    if find_ask(tx, peer.id)?.is_some() {
        listings.push((List::ASKS, 0));
    }
    Ok(listings)
}

/// The listings by what a customer lends.
fn list_loans(tx: &Tx<'_>, peer: &Relationship, order: u64) -> StoreResult<Vec<(List, u64)>> {
    let readable = whole_grants::readable_grants(tx, peer, None, None, &mut Vec::new())?;
    // The purposes that a customer has made up count as one, since nothing can be read for them.
    let mut last_ends = BTreeMap::<Option<&str>, Timestamp>::new();
    for (_, loan, _) in &readable {
        let purpose = Purpose::all().find(|known| *known == loan.purpose.as_str());
        // A renewal lists the customer in the feed again, long before the loan would lapse.
        let end = loan.readable_until.unwrap_or(Timestamp::NEVER);
        let last_end = last_ends.entry(purpose).or_insert(end);
        *last_end = end.max(*last_end);
    }

    let purposes = last_ends.keys().flatten();
    let mut listings = Vec::from_iter(purposes.map(|it| (List::lending_for(tx, it), order)));
    if let Some(first_end) = last_ends.into_values().min() {
        listings.push((List::LENDING, 0));
        if first_end != Timestamp::NEVER {
            let next_check = first_end.max(tx.wall()).as_millis().saturating_add(1);
            listings.push((List::VALID_UNTIL, next_check));
        }
    }

    let grants = Grant::load_open_with(tx, peer.id)?;
    if grants.iter().filter(|it| it.is_open_to_reads()).count() > readable.len() {
        listings.push((List::VALID_FROM, Position::latest_first(tx.wall())));
    }
    Ok(listings)
}
