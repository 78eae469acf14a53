//! Keeps a company's feed up to date with all that is not a loan: relationships, requests and
//! leases.
//!
//! It looks at what a step wrote, so that no writer of these rows has to remember the feed.

use std::collections::BTreeSet;

use crate::{
    exchanges::rights::Request,
    model::{id::RelationshipId, time::Timestamp},
    peer::{
        about,
        case::{Case, Shelf},
        log,
        relationship::Relationship,
    },
    sharing::{
        ask::Ask,
        feed::{self, ActivityKind, Head, Listed},
        grant::Grant,
        systems::System,
        terms::Proposal,
    },
    step::{
        command::{AskDirection, Direction, PeerState},
        store::StoreResult,
        table::{Key, Table},
        tx::Tx,
    },
};

/// Prepares the feed at the start of a company's node. A home from before the feed gets one with
/// all its customers.
pub(crate) fn take_up(tx: &mut Tx<'_>) -> StoreResult<()> {
    match Head::find(tx)? {
        None => {
            Head::default().begin_era(tx);
            for peer in Relationship::all(tx)?
                .iter()
                .filter(|peer| peer.state != PeerState::Pending)
            {
                feed::list(tx, peer.id)?;
                plan_renewal(tx, peer)?;
            }
        }
        // This home may be an older copy. If it handed out the same positions again, a system would
        // confirm purges that it never saw. So positions begin from the clock, which no node
        // outruns at a million changes a second.
        Some(mut head) if !System::all(tx)?.is_empty() => {
            head.last.position = head.last.position.max(
                tx.wall()
                    .as_millis()
                    .saturating_mul(1_000)
                    .min(u64::MAX / 2),
            );
            head.save(tx);
        }
        Some(_) => {}
    }
    Ok(())
}

/// Makes every reader and system begin again, because the home was restored from a backup.
pub(crate) fn restored(tx: &mut Tx<'_>) -> StoreResult<()> {
    if let Some(head) = Head::find(tx)? {
        head.begin_era(tx);
    }
    System::all(tx)?
        .into_iter()
        .for_each(|system| system.begin_again(tx));
    Ok(())
}

/// Ends a step: moves the customers whom it changed.
pub(crate) fn follow(tx: &mut Tx<'_>) -> StoreResult<()> {
    if tx.written().0 == 0 || !about::is_companys(tx)? {
        return Ok(());
    }

    let shelves = [Request::prefix(Shelf::Open), Proposal::prefix(Shelf::Open)];
    let is_request = |key: &Key| {
        shelves
            .iter()
            .any(|shelf| key.as_bytes().starts_with(shelf.as_bytes()))
    };
    let mut changed = BTreeSet::new();
    let mut heard = BTreeSet::new();
    for (key, is_put) in Vec::from_iter(tx.written_keys()) {
        let person = RelationshipId::from_bytes(key.sixteen(0));
        match Table::of(key.as_bytes()) {
            Some(Table::Relationships) if tx.is_changed(&key)? => follow_state(tx, &key, person)?,
            Some(Table::Chosen) if key == Key::chosen(person) && tx.is_changed(&key)? => {
                changed.insert(person);
            }
            Some(Table::Incarnations | Table::Overdue) if is_put && tx.is_changed(&key)? => {
                changed.insert(person);
            }
            Some(Table::Cases) if is_request(&key) && tx.is_changed(&key)? => {
                changed.insert(RelationshipId::from_bytes(key.sixteen(2)));
            }
            Some(Table::Asks) if tx.is_changed(&key)? => {
                let ask = tx.get::<Ask>(&key)?.or(tx.before(&key)?);
                changed.extend(
                    ask.filter(|ask| ask.direction == AskDirection::In)
                        .map(|_| person),
                );
            }
            Some(Table::TheirLogs | Table::Listed) if tx.is_changed(&key)? => {
                heard.insert(person);
            }
            _ => {}
        }
    }

    for person in changed.union(&heard) {
        let listed = tx.get::<Listed>(&Key::listed(*person))?;
        let (Some(listed), Some(peer)) = (listed, Relationship::find(tx, *person)?) else {
            continue;
        };

        let head_at = log::theirs(tx, &peer)?.head.map(|head| head.at);
        if changed.contains(person)
            || listed
                .renewed_from
                .zip(head_at)
                .is_some_and(|(from, at)| from <= at)
        {
            feed::moved(tx, *person)?;
        }

        if tx.is_changed(&Key::listed(*person))? {
            plan_renewal(tx, &peer)?;
        }
    }
    Ok(())
}

fn follow_state(tx: &mut Tx<'_>, key: &Key, person: RelationshipId) -> StoreResult<()> {
    let now = tx.wall();
    let standing = |row: Option<Relationship>| {
        let row = row.filter(|row| row.state != PeerState::Pending);
        row.map(|row| {
            (
                row.state,
                row.frozen,
                row.doubts.paused_until,
                row.doubts.shown(now).count(),
                row.petname,
            )
        })
    };

    match (standing(tx.before(key)?), standing(tx.get(key)?)) {
        (before, now) if before == now => return Ok(()),
        (None, _) => feed::did(tx, person, ActivityKind::Joined, Vec::new())?,
        (Some((before, ..)), Some((PeerState::Closed, ..))) if before != PeerState::Closed => {
            feed::did(tx, person, ActivityKind::Left, Vec::new())?;
        }
        _ => feed::moved(tx, person)?,
    }
    Relationship::find(tx, person)?.map_or(Ok(()), |peer| plan_renewal(tx, &peer))
}

/// Notes from when a new head moves a customer: after a third of the shortest lease. A lender
/// renews after half of it, so each such renewal reaches the systems before their copy runs out.
fn plan_renewal(tx: &mut Tx<'_>, peer: &Relationship) -> StoreResult<()> {
    let Some(listed) = tx.get::<Listed>(&Key::listed(peer.id))? else {
        return Ok(());
    };

    let grants = Grant::open_with(tx, peer.id)?;
    let shortest = grants
        .iter()
        .filter(|grant| grant.direction == Direction::Held)
        .filter_map(Grant::lease)
        .min();
    let head = log::theirs(tx, peer)?.head;
    let renewed_from = shortest
        .map(|lease| head.map_or(Timestamp::from_millis(0), |head| head.at.after(lease / 3)));

    if renewed_from != listed.renewed_from {
        tx.put(
            &Key::listed(peer.id),
            &Listed {
                renewed_from,
                ..listed
            },
        );
    }
    Ok(())
}
