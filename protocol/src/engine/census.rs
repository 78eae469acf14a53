//! Counts relationships and open grants, so that `status` does not read them all each time.
//!
//! They are read when the counts are first needed, and again after two weeks. In a large company that takes
//! many steps, and `status` waits for the last. Afterwards the counts are updated from each step's
//! writes, so the code that writes these rows need not maintain them, and no stored count can be
//! wrong.

use std::{collections::BTreeMap, ops::Range, time::Duration};

use super::EngineState;
use crate::{
    model::{codec::Coded, id::RelationshipId, limits::RESEALED_AT_ONCE_MAX, time::Timestamp},
    peer::relationship::{Freeze, Relationship},
    record,
    sharing::grant::Grant,
    step::{
        command::{Command, Direction, PeerState, Status, StatusView, Ticket},
        job::ResealRound,
        store::StoreResult,
        table::{Key, Table},
        tx::Tx,
    },
};

/// Rows that are in memory at once during the first count.
const PAGE_SIZE: usize = 250;
/// Pages that the first step counts. They cover all of a small home.
const PAGES_FIRST: usize = 20;
/// Pages that each later step counts.
const PAGES_LATER: usize = 4;
/// Waiting changes are counted up to this number.
const DUE_COUNTED_MAX: usize = 10_000;
/// A count holds this long after it began, and a day before. It keeps only the ends of grants within
/// that span, since a company has a different end for each customer.
const HOLDS_FOR: Duration = Duration::from_hours(14 * 24);
const HOLDS_BEFORE: Duration = Duration::from_hours(24);

/// The numbers of relationships and open grants, as of the last step. They are first counted for a
/// `status` command or when a company starts a job, and are then kept in memory for [`HOLDS_FOR`].
#[derive(Default)]
pub(super) struct Census {
    /// Rows after this key are not counted yet. Grants sort before relationships. `None` once all
    /// are counted.
    cursor: Option<Key>,
    /// The times at which it holds.
    span: Range<Timestamp>,
    /// The `status` commands that wait for the end of the count.
    waiting: Vec<Ticket>,
    /// The relationships that are confirmed and not closed.
    paired: i64,
    /// The paired peers with whom no restore of ours holds anything up. See
    /// [`StatusView::peers_back`].
    back: i64,
    /// The peers with whom a restore of ours still holds something up: we have not resumed, or the
    /// peer has paused us.
    away: i64,
    /// The petnames of the peers that know a newer state of this home than it has itself.
    older_than: BTreeMap<RelationshipId, String>,
    given: OpenGrants,
    held: OpenGrants,
    /// Columns that are still being delivered.
    backfills: i64,
    /// The value last passed to [`ResealRound::set_paced`] in this run.
    is_paced: Option<bool>,
}

/// The number of grants in one direction that have not ended.
#[derive(Default)]
struct OpenGrants {
    total: i64,
    /// How many of these grants expire at each time. A held grant stays open after it expires,
    /// until its lender confirms that.
    ends: BTreeMap<Timestamp, i64>,
}

impl Census {
    /// Starts the first count, and counts its first pages.
    fn begin(tx: &Tx<'_>) -> StoreResult<Self> {
        let mut census = Self {
            cursor: Some(Key::table(Table::Grants)),
            span: tx.wall().before(HOLDS_BEFORE)..tx.wall().after(HOLDS_FOR),
            ..Self::default()
        };
        census.count_pages(tx, PAGES_FIRST)?;
        Ok(census)
    }

    fn is_complete(&self) -> bool {
        self.cursor.is_none()
    }

    /// Continues the first count for up to `pages` pages: first through the grants, then through
    /// the relationships.
    fn count_pages(&mut self, tx: &Tx<'_>, pages: usize) -> StoreResult<()> {
        for _ in 0..pages {
            let Some(after) = self.cursor.clone() else {
                break;
            };
            self.cursor = if Table::from_key(after.as_bytes()) == Some(Table::Grants) {
                let last = self.count_page(tx, Table::Grants, &after, Self::count_grant)?;
                Some(last.unwrap_or_else(|| Table::Relationships.into()))
            } else {
                self.count_page(tx, Table::Relationships, &after, Self::count_peer)?
            };
        }
        Ok(())
    }

    /// Counts one page of a table. Returns its last key, if more rows may follow.
    fn count_page<T: Coded>(
        &mut self,
        tx: &Tx<'_>,
        table: Table,
        after: &Key,
        count: CountRow<T>,
    ) -> StoreResult<Option<Key>> {
        let page = tx.scan::<T>(&Key::table(table), Some(after), PAGE_SIZE)?;
        let last = page.get(PAGE_SIZE - 1).map(|(key, _)| key.clone());
        for (_, row) in page {
            count(self, row, 1);
        }
        Ok(last)
    }

    /// Updates the counts from a step's writes. Rows beyond the cursor are skipped, since the first
    /// count has yet to read them.
    fn apply_writes(&mut self, tx: &Tx<'_>) -> StoreResult<()> {
        for (key, _) in tx.written_keys() {
            if self.cursor.as_ref().is_some_and(|cursor| key > *cursor) {
                break;
            }
            match Table::from_key(key.as_bytes()) {
                Some(Table::Relationships) => self.recount_row(tx, &key, Self::count_peer)?,
                Some(Table::Grants) => self.recount_row(tx, &key, Self::count_grant)?,
                _ => {}
            }
        }
        Ok(())
    }

    /// Subtracts a written row as it was before the step, and adds it as it is now.
    fn recount_row<T: Coded>(
        &mut self,
        tx: &Tx<'_>,
        key: &Key,
        count: CountRow<T>,
    ) -> StoreResult<()> {
        let old_row = tx.get_committed(key)?;
        let new_row = tx.get(key)?;
        if let Some(row) = old_row {
            count(self, row, -1);
        }
        if let Some(row) = new_row {
            count(self, row, 1);
        }
        Ok(())
    }

    /// Adds a relationship to the counts if `delta` is 1, or subtracts it if `delta` is -1.
    fn count_peer(&mut self, peer: Relationship, delta: i64) {
        if matches!(
            peer.state,
            PeerState::Paired | PeerState::Frozen | PeerState::Restored
        ) {
            self.paired += delta;
        }

        match peer.state {
            PeerState::Paired if !peer.is_doubted_by_peer() => self.back += delta,
            PeerState::Paired | PeerState::Restored => self.away += delta,
            _ => {}
        }

        if delta < 0 {
            self.older_than.remove(&peer.id);
        } else if peer.state == PeerState::Frozen && peer.frozen == Some(Freeze::WeAreOlder) {
            self.older_than.insert(peer.id, peer.petname);
        }
    }

    /// Adds a grant to the counts if `delta` is 1, or subtracts it if `delta` is -1. An ended grant
    /// is not counted.
    fn count_grant(&mut self, grant: Grant, delta: i64) {
        if grant.ended.is_some() {
            return;
        }

        self.backfills += delta * grant.backfill.len() as i64;
        let grants = if grant.direction == Direction::Given {
            &mut self.given
        } else {
            &mut self.held
        };
        grants.total += delta;
        if let Some(end) = grant.not_after.filter(|end| *end < self.span.end) {
            let end = end.max(self.span.start);
            let ending = grants.ends.entry(end).or_default();
            *ending += delta;
            if *ending == 0 {
                grants.ends.remove(&end);
            }
        }
    }
}

/// Adds a row to the counts (with a delta of 1), or subtracts it (-1).
type CountRow<T> = fn(&mut Census, T, i64);

impl OpenGrants {
    /// How many of the open grants have not expired at `now`.
    fn active(&self, now: Timestamp) -> u64 {
        let expired: i64 = self.ends.range(..=now).map(|(_, count)| count).sum();
        non_negative(self.total - expired)
    }
}

fn non_negative(count: i64) -> u64 {
    u64::try_from(count).unwrap_or_default()
}

impl EngineState {
    /// Answers the `status` command, at once or when the first count of relationships and grants is
    /// complete. It must be called before the step writes anything.
    pub(super) fn run_status(&mut self, tx: &mut Tx<'_>, ticket: Ticket) -> StoreResult<()> {
        self.census
            .take_if(|census| census.is_complete() && !census.span.contains(&tx.wall()));
        let census = match &mut self.census {
            Some(census) => census,
            none => none.insert(Census::begin(tx)?),
        };
        census.waiting.push(ticket);
        self.answer_status(tx)
    }

    /// Whether the first count of relationships and grants has begun and is not finished.
    pub(super) fn is_counting(&self) -> bool {
        self.census
            .as_ref()
            .is_some_and(|census| census.cursor.is_some())
    }

    /// Counts the next pages of relationships and grants, and answers the waiting `status` commands
    /// if that completes the count. It must be called before the step writes anything.
    pub(super) fn continue_census(&mut self, tx: &mut Tx<'_>) -> StoreResult<()> {
        if let Some(census) = &mut self.census {
            census.count_pages(tx, PAGES_LATER)?;
        }
        self.answer_status(tx)
    }

    /// Answers the waiting `status` commands, if the count is complete.
    fn answer_status(&mut self, tx: &mut Tx<'_>) -> StoreResult<()> {
        let Some(census) = self.census.as_ref().filter(|census| census.is_complete()) else {
            return Ok(());
        };

        let view = self.status_view(tx, census)?;
        if let Some(census) = &mut self.census {
            for ticket in census.waiting.drain(..) {
                tx.reply(ticket, Ok(Status::box_output(view.clone())));
            }
        }
        Ok(())
    }

    /// Builds the answer to `status` from a complete count.
    fn status_view(&self, tx: &Tx<'_>, census: &Census) -> StoreResult<StatusView> {
        let counts = record::load_counts(tx)?;
        let addresses = self.addresses.dialable();
        // Each row is a change to a lent field that has not been sent to its holder yet.
        let due_marks = tx.count_up_to(&Key::table(Table::Due), DUE_COUNTED_MAX)? as u64;
        let mut older_than: Vec<_> = census.older_than.values().cloned().collect();
        older_than.sort();

        Ok(StatusView {
            name: self.settings.name.clone(),
            kind: self.settings.kind,
            peers_paired: non_negative(census.paired),
            peers_back: non_negative(census.back),
            peers_away: non_negative(census.away),
            peers_online: self.sessions.connected_count() as u64,
            records: counts.records,
            fields: counts.fields,
            grants_given: census.given.active(tx.wall()),
            grants_held: census.held.active(tx.wall()),
            due: (due_marks + non_negative(census.backfills)).min(DUE_COUNTED_MAX as u64),
            older_than,
            addresses,
        })
    }

    /// Updates the counts of relationships and grants at the end of a step. It also stores whether
    /// this is a company so large that its storage buckets are resealed one by one on a schedule,
    /// and not right after each deletion.
    pub(super) fn update_census(&mut self, tx: &mut Tx<'_>) -> StoreResult<()> {
        let is_company = self.settings.is_company();
        match &mut self.census {
            Some(census) => census.apply_writes(tx)?,
            None if is_company && tx.started_job() => self.census = Some(Census::begin(tx)?),
            None => {}
        }

        if let Some(census) = &mut self.census
            && census.is_complete()
        {
            let is_paced = is_company && non_negative(census.paired) > RESEALED_AT_ONCE_MAX;
            if census.is_paced.replace(is_paced) != Some(is_paced) {
                ResealRound::set_paced(tx, is_paced)?;
            }
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{engine::fixtures::Ours, peer::relationship::Side};

    #[test]
    fn rows_that_change_on_either_side_of_the_cursor_are_counted_once() {
        let (mut ours, _) = Ours::with(Side::Inviter, &["one", "two", "three"], PeerState::Paired);
        ours.sees(|tx| {
            let mut peers = Relationship::load_all(tx).unwrap();
            let mut census = Census {
                cursor: Some(Key::relationship(peers[0].id)),
                paired: 1,
                ..Census::default()
            };
            for place in [0, 2] {
                peers[place].state = PeerState::Closed;
                peers[place].save(tx);
            }

            census.apply_writes(tx).unwrap();
            census.count_pages(tx, 1).unwrap();
            assert_eq!((census.paired, census.cursor), (1, None));
        });
    }
}
