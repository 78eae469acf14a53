//! Counts relationships and open grants, so that `status` does not read them all each time.
//!
//! They are read once in a run, when the counts are first needed. After that the counts follow what each step writes,
//! so no writer of these rows has to remember them, and nothing that is stored can disagree.

use std::collections::BTreeMap;

use super::Live;
use crate::{
    model::{codec::Coded, id::RelationshipId, limits::RESEALED_AT_ONCE_MAX, time::Timestamp},
    peer::relationship::{Freeze, Relationship},
    record,
    sharing::grant::Grant,
    step::{
        command::{Direction, NodeKind, PeerState, StatusView},
        job::Round,
        store::StoreFault,
        table::{Key, Table},
        tx::Tx,
    },
};

/// Rows that are in memory at once during the first count.
const PAGE: usize = 250;
/// Waiting changes are counted up to this number.
const DUE_COUNTED_MAX: usize = 10_000;

/// The counts as of the last step.
#[derive(Default)]
pub(super) struct Census {
    paired: i64,
    /// The petnames of the peers that know a newer state of this home than it has itself.
    older_than: BTreeMap<RelationshipId, String>,
    given: OpenGrants,
    held: OpenGrants,
    /// Columns that are still being delivered.
    backfills: i64,
    /// What [`Round::set_paced`] was last told in this run.
    is_paced: Option<bool>,
}

#[derive(Default)]
struct OpenGrants {
    all: i64,
    /// How many of them end at each time. A held grant stays open after its end, until its lender is heard.
    ends: BTreeMap<Timestamp, i64>,
}

impl Census {
    fn take(tx: &Tx<'_>) -> Result<Self, StoreFault> {
        let mut census = Self::default();
        census.count_all(tx, Table::Relationships, Self::count_peer)?;
        census.count_all(tx, Table::Grants, Self::count_grant)?;
        Ok(census)
    }

    fn count_all<T: Coded>(&mut self, tx: &Tx<'_>, table: Table, count: Count<T>) -> Result<(), StoreFault> {
        let mut after = None;
        loop {
            let page = tx.scan::<T>(&Key::table(table), after.as_ref(), PAGE)?;
            if page.is_empty() {
                return Ok(());
            }
            for (key, row) in page {
                count(self, row, 1);
                after = Some(key);
            }
        }
    }

    fn follow(&mut self, tx: &Tx<'_>) -> Result<(), StoreFault> {
        for (key, _) in tx.written_keys() {
            match Table::of(key.as_bytes()) {
                Some(Table::Relationships) => self.count_again(tx, &key, Self::count_peer)?,
                Some(Table::Grants) => self.count_again(tx, &key, Self::count_grant)?,
                _ => {}
            }
        }
        Ok(())
    }

    fn count_again<T: Coded>(&mut self, tx: &Tx<'_>, key: &Key, count: Count<T>) -> Result<(), StoreFault> {
        for (row, times) in [(tx.before(key)?, -1), (tx.get(key)?, 1)] {
            if let Some(row) = row {
                count(self, row, times);
            }
        }
        Ok(())
    }

    fn count_peer(&mut self, peer: Relationship, times: i64) {
        if matches!(peer.state, PeerState::Paired | PeerState::Frozen | PeerState::Restored) {
            self.paired += times;
        }
        if times < 0 {
            self.older_than.remove(&peer.id);
        } else if peer.state == PeerState::Frozen && peer.frozen == Some(Freeze::WeAreOlder) {
            self.older_than.insert(peer.id, peer.petname);
        }
    }

    fn count_grant(&mut self, grant: Grant, times: i64) {
        if grant.ended.is_some() {
            return;
        }
        self.backfills += times * grant.backfill.len() as i64;
        let grants = if grant.direction == Direction::Given { &mut self.given } else { &mut self.held };
        grants.all += times;
        if let Some(end) = grant.not_after {
            let ending = grants.ends.entry(end).or_default();
            *ending += times;
            if *ending == 0 {
                grants.ends.remove(&end);
            }
        }
    }
}

/// Adds a row to the counts so many times: 1, or -1 to take it out.
type Count<T> = fn(&mut Census, T, i64);

impl OpenGrants {
    fn active(&self, now: Timestamp) -> u64 {
        whole(self.all - self.ends.range(..=now).map(|(_, count)| count).sum::<i64>())
    }
}

fn whole(count: i64) -> u64 {
    u64::try_from(count).unwrap_or_default()
}

impl Live {
    /// What `status` shows. It must be called before the step writes anything.
    pub(super) fn status(&mut self, tx: &Tx<'_>) -> Result<StatusView, StoreFault> {
        let (counts, addresses) = (record::counts(tx)?, self.reachable());
        let census = match &mut self.census {
            Some(census) => census,
            none => none.insert(Census::take(tx)?),
        };
        let marks = tx.scan_raw(&Key::table(Table::Due), None, DUE_COUNTED_MAX)?.len() as u64;
        let mut older_than = Vec::from_iter(census.older_than.values().cloned());
        older_than.sort();
        Ok(StatusView {
            name: self.settings.name.clone(),
            kind: self.settings.kind,
            peers_paired: whole(census.paired),
            peers_online: self.sessions.online() as u64,
            records: counts.records,
            fields: counts.fields,
            grants_given: census.given.active(tx.wall()),
            grants_held: census.held.active(tx.wall()),
            due: (marks + whole(census.backfills)).min(DUE_COUNTED_MAX as u64),
            older_than,
            addresses,
        })
    }

    /// Ends a step: counts what it wrote, and paces the resealing of a company that has grown large.
    pub(super) fn count(&mut self, tx: &mut Tx<'_>) -> Result<(), StoreFault> {
        let is_company = self.settings.kind == NodeKind::Vendor;
        match &mut self.census {
            Some(census) => census.follow(tx)?,
            None if is_company && tx.started_job() => self.census = Some(Census::take(tx)?),
            None => {}
        }
        if let Some(census) = &mut self.census {
            let is_paced = is_company && whole(census.paired) > RESEALED_AT_ONCE_MAX;
            if census.is_paced.replace(is_paced) != Some(is_paced) {
                Round::set_paced(tx, is_paced)?;
            }
        }
        Ok(())
    }
}
