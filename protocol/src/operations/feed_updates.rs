//! Keeps a company's feed up to date with all that is not a grant: relationships, requests and
//! leases.
//!
//! It examines what a step wrote, so that the code that writes these rows need not maintain the
//! feed.

use std::collections::BTreeSet;

use super::erasure;
use crate::{
    back_office::{
        feed::{self, ActivityKind, FeedEntry, FeedHead},
        queue,
        systems::System,
    },
    exchanges::rights::Request,
    model::{id::RelationshipId, time::Timestamp},
    peer::{
        arrival::Arrival,
        case::{Case, CaseTable},
        chosen_labels::ChosenLabels,
        log::{self, PeerLog},
        pairing::card_source::CardSource,
        relationship::{Freeze, Relationship},
        subject,
    },
    sharing::{ask::Ask, grant::Grant, terms::Proposal},
    step::{
        answer::DoubtView,
        command::{AskDirection, Direction, PeerState},
        store::StoreResult,
        table::{Key, Table},
        tx::Tx,
    },
};

/// Prepares the feed when a company's node starts. If the home has no feed yet, creates one with
/// all its customers.
pub(crate) fn prepare(tx: &mut Tx<'_>) -> StoreResult<()> {
    match FeedHead::find(tx)? {
        None => {
            FeedHead::default().begin_new_era(tx);
            for peer in Relationship::load_all(tx)? {
                if peer.state != PeerState::Pending {
                    feed::move_to_end(tx, peer.id)?;
                    update_renewal_time(tx, &peer)?;
                }
            }
        }
        // This home may be an older copy. If it issued the same positions again, a system would
        // confirm purges that it never saw. So positions begin from the clock, which no node
        // outruns at a million changes a second.
        Some(mut head) if !System::load_all(tx)?.is_empty() => {
            let clock_micros = tx
                .wall()
                .as_millis()
                .saturating_mul(1_000)
                .min(u64::MAX / 2);
            head.last.position = head.last.position.max(clock_micros);
            head.save(tx);
        }
        Some(_) => {}
    }
    Ok(())
}

/// Makes every reader and system begin again, because the home was restored from a backup.
pub(crate) fn restart_after_restore(tx: &mut Tx<'_>) -> StoreResult<()> {
    if let Some(head) = FeedHead::find(tx)? {
        head.begin_new_era(tx);
    }
    for system in System::load_all(tx)? {
        system.reset_progress(tx);
    }
    Ok(())
}

/// Updates a company's feed at the end of a step. It looks at the rows that the step wrote, and
/// moves each customer who changed, or who renewed a lease, to the end of the feed.
pub(crate) fn apply_writes(tx: &mut Tx<'_>) -> StoreResult<()> {
    let (rows_written, _) = tx.write_totals();
    if rows_written == 0 || !subject::is_company(tx)? {
        return Ok(());
    }

    let mut changed = BTreeSet::new();
    let mut may_be_renewed = BTreeSet::new();
    let mut may_be_answered = BTreeSet::new();
    let written: Vec<_> = tx.written_keys().collect();
    for (key, is_put) in written {
        let person = key.relationship_id();
        match Table::from_key(key.as_bytes()) {
            Some(Table::Relationships) if tx.is_changed(&key)? => {
                apply_relationship_change(tx, &key, person)?
            }
            Some(Table::ChosenNames)
                if key == Key::chosen_names(person) && tx.is_changed(&key)? =>
            {
                changed.insert(person);
            }
            Some(Table::Incarnations | Table::Overdue) if is_put && tx.is_changed(&key)? => {
                changed.insert(person);
            }
            Some(Table::Cases) if is_open_request(&key) && tx.is_changed(&key)? => {
                changed.insert(RelationshipId::from_bytes(key.id_at(2)));
            }
            Some(Table::Asks) if tx.is_changed(&key)? => {
                let ask = tx.get::<Ask>(&key)?.or(tx.get_committed(&key)?);
                if ask.is_some_and(|ask| ask.direction == AskDirection::In) {
                    changed.insert(person);
                }
            }
            Some(Table::TheirLogs) if ends_pause(tx, &key)? => {
                changed.insert(person);
                may_be_renewed.insert(person);
            }
            Some(Table::TheirLogs | Table::FeedPositions) if tx.is_changed(&key)? => {
                may_be_renewed.insert(person);
            }
            Some(Table::OwnLogs) if is_put => {
                may_be_answered.insert(person);
            }
            _ => {}
        }
    }

    for person in may_be_answered.union(&may_be_renewed) {
        erasure::drop_addresses_if_answered(tx, *person)?;
    }

    for person in changed.union(&may_be_renewed) {
        let listed = tx.get::<FeedEntry>(&Key::feed_position_of(*person))?;
        let (Some(listed), Some(peer)) = (listed, Relationship::find(tx, *person)?) else {
            continue;
        };

        let is_renewed = match (listed.renewed_from, log::load_peer(tx, &peer)?.head) {
            (Some(from), Some(head)) => from <= head.at,
            _ => false,
        };
        if changed.contains(person) || is_renewed {
            feed::mark_changed(tx, *person)?;
        }
        if tx.is_changed(&Key::feed_position_of(*person))? {
            update_renewal_time(tx, &peer)?;
        }
    }
    Ok(())
}

/// Whether the step gave a peer's log a head that may be relied on, after one that expired at once.
/// Her loans can then be read again.
fn ends_pause(tx: &Tx<'_>, key: &Key) -> StoreResult<bool> {
    let is_paused = |log: Option<PeerLog>| log?.head.map(|head| head.until <= head.at);
    Ok(is_paused(tx.get_committed(key)?) == Some(true) && is_paused(tx.get(key)?) == Some(false))
}

/// Whether this is the key of an open rights request or proposal.
fn is_open_request(key: &Key) -> bool {
    let is_under = |prefix: Key| key.as_bytes().starts_with(prefix.as_bytes());
    is_under(Request::key_prefix(CaseTable::Open))
        || is_under(Proposal::key_prefix(CaseTable::Open))
}

/// What the feed shows of a relationship.
#[derive(PartialEq)]
struct ShownState {
    state: PeerState,
    frozen: Option<Freeze>,
    doubts: Vec<DoubtView>,
    is_doubted_by_peer: bool,
    petname: String,
    number: Option<u16>,
}

impl ShownState {
    /// `None` unless the relationship exists and is confirmed.
    fn from_row(row: Option<Relationship>, now: Timestamp) -> Option<Self> {
        let row = row.filter(|row| row.state != PeerState::Pending)?;
        Some(Self {
            state: row.state,
            frozen: row.frozen,
            doubts: row.doubts.views(None, now),
            is_doubted_by_peer: row.is_doubted_by_peer(),
            number: row.number,
            petname: row.petname,
        })
    }
}

fn came_by_checkout(tx: &mut Tx<'_>, person: RelationshipId) -> StoreResult<bool> {
    let Some(by_code) = Arrival::load_or_default(tx, person)?.by_code else {
        return Ok(false);
    };
    Ok(CardSource::find(tx, &by_code.name)?.is_some_and(|source| source.is_checkout))
}

/// Reports that a customer joined, left or changed, if the step changed what the feed shows of the
/// relationship. A customer's number counts from the step in which they join.
fn apply_relationship_change(
    tx: &mut Tx<'_>,
    key: &Key,
    person: RelationshipId,
) -> StoreResult<()> {
    let old = ShownState::from_row(tx.get_committed(key)?, tx.wall());
    let new = ShownState::from_row(tx.get(key)?, tx.wall());
    if old == new {
        return Ok(());
    }

    match (old, new) {
        // One step took a whole relationship from its opening to its end, so nobody has come.
        (None, Some(new)) if new.state == PeerState::Closed => feed::mark_changed(tx, person)?,
        (None, _) => {
            // Somebody who orders online does not wait at the counter.
            if came_by_checkout(tx, person)? {
                feed::mark_changed(tx, person)?;
            } else {
                queue::record_visit(tx, person, ActivityKind::Joined)?;
            }
            ChosenLabels::queue_linking(tx, person)?;
        }
        (Some(old), Some(new))
            if old.state != PeerState::Closed && new.state == PeerState::Closed =>
        {
            queue::record_visit(tx, person, ActivityKind::Left)?;
            erasure::drop_name_on_leaving(tx, person)?;
        }
        _ => feed::mark_changed(tx, person)?,
    }

    if let Some(peer) = Relationship::find(tx, person)? {
        update_renewal_time(tx, &peer)?;
    }
    Ok(())
}

/// Recomputes the time from which a new signed head of this customer's log counts as a lease
/// renewal, and so moves them to the end of the feed. That is a third of the shortest lease after
/// their last head. A lender renews after half of it, so each such renewal reaches the systems
/// before their copy expires.
pub(super) fn update_renewal_time(tx: &mut Tx<'_>, peer: &Relationship) -> StoreResult<()> {
    let Some(listed) = tx.get::<FeedEntry>(&Key::feed_position_of(peer.id))? else {
        return Ok(());
    };

    let grants = Grant::load_open_with(tx, peer.id)?;
    let shortest = grants
        .iter()
        .filter(|grant| grant.direction == Direction::Held)
        .filter_map(Grant::lease)
        .min();
    let head = log::load_peer(tx, peer)?.head;
    let renewed_from = match (shortest, head) {
        (Some(lease), Some(head)) => Some(head.at.after(lease / 3)),
        (Some(_), None) => Some(Timestamp::from_millis(0)),
        (None, _) => None,
    };

    if renewed_from != listed.renewed_from {
        let updated = FeedEntry {
            renewed_from,
            ..listed
        };
        tx.put(&Key::feed_position_of(peer.id), &updated);
    }
    Ok(())
}
