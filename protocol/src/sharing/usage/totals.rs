//! Running totals of how one peer has used what we lend, so that no screen has to read its reports.
//!
//! The peer chooses the number, the dates, the purposes and the reasons of its reports. None of
//! these decides the size of the row, which grows only with the months of the relationship and with
//! what we have lent.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};

use super::{GrantCache, ReportRow, is_download};
use crate::{
    model::{
        codec::Coded,
        id::GrantId,
        path::{ONLY_FOR, Selector},
        purpose::Purpose,
        sorting::CompactSort,
        time::Timestamp,
        value::month_number,
    },
    peer::{case::Case, relationship::Relationship},
    sharing::{grant::Grant, suspended},
    step::{
        command::{Direction, UnusualUse},
        store::StoreResult,
        table::Key,
        task::Task,
        tx::{StepResult, Tx},
    },
};

/// Beyond this many tallies in a month, a use counts under its grant's purpose and without its
/// reason.
const TALLIES_MAX: usize = 64;
/// The most uses that one line of a report adds, so that no sum overflows.
const COUNT_MAX: u64 = u32::MAX as u64;

/// The uses of each field by purpose and reason. The reason is empty if there is none.
pub type Tallies = BTreeMap<(String, Purpose, String), u64>;

/// The stored totals of one relationship. Each report about our grants updates them.
#[derive(Debug, Default, Serialize, Deserialize)]
pub(crate) struct Totals {
    /// The newest month with a use, as [`month_number`] counts it.
    month: i32,
    /// The uses of that month.
    tallies: Tallies,
    /// The uses of the other months.
    months: BTreeMap<i32, u64>,
    /// The indexes of the selectors whose values a system of the peer retains.
    kept: BTreeMap<GrantId, BTreeSet<u16>>,
    /// When each selector was last downloaded.
    downloads: BTreeMap<String, Timestamp>,
}

impl Coded for Totals {}

/// The lines of one entry, on their way into the totals.
#[derive(Default)]
pub(super) struct TotalsUpdate {
    tallies: Vec<NewTally>,
    kept: Vec<(GrantId, u16)>,
    downloads: Vec<(String, Timestamp)>,
}

/// The uses that one line of a report adds.
struct NewTally {
    path: String,
    /// The purpose that the peer reported.
    purpose: Purpose,
    reason: String,
    grant_purpose: Purpose,
    count: u64,
}

impl TotalsUpdate {
    /// Adds one line of a report to this update. The line's selector must exist in `grant`.
    pub(super) fn push(&mut self, grant: &Grant, report: &ReportRow, is_download: bool) {
        let line = &report.line;
        // A use counts for the address that the grant lends.
        let path = grant.followed_selector(line.selector).text();
        if report.note.kept {
            self.kept.push((grant.id, line.selector));
        }
        if is_download {
            self.downloads.push((path.clone(), line.to));
        }

        if line.count > 0 {
            let reason = if is_download {
                String::new()
            } else {
                report.note.reason.clone()
            };
            self.tallies.push(NewTally {
                path,
                purpose: line.purpose.clone(),
                reason,
                grant_purpose: grant.purpose.clone(),
                count: line.count.min(COUNT_MAX),
            });
        }
    }

    /// Adds this update's counts to a month's tallies. Once there are [`TALLIES_MAX`], a count that
    /// would need a new tally goes under its grant's purpose, without its reason.
    fn add_to(self, tallies: &mut Tallies) {
        for new in self.tallies {
            let mut key = (new.path.clone(), new.purpose, new.reason);
            if tallies.len() >= TALLIES_MAX && !tallies.contains_key(&key) {
                key = (new.path, new.grant_purpose, String::new());
            }
            let sum = tallies.entry(key).or_default();
            *sum = sum.saturating_add(new.count);
        }
    }
}

impl Totals {
    pub(super) fn load(tx: &Tx<'_>, peer: &Relationship) -> StoreResult<Self> {
        Ok(tx.get(&Key::use_totals(peer.id))?.unwrap_or_default())
    }

    /// Computes and stores the totals of a relationship that has reports and no totals.
    pub(crate) fn rebuild_if_missing(tx: &mut Tx<'_>, peer: &Relationship) -> StoreResult<()> {
        if tx.has(&Key::use_totals(peer.id))? {
            return Ok(());
        }
        let mut reports = tx.scan_all::<ReportRow>(&Key::use_reports_of(peer.id))?;
        reports.retain(|(_, report)| report.direction == Direction::Given);
        reports.compact_sort_by_key(|(_, report)| report.at);

        let mut totals = Self::default();
        let mut grants = GrantCache::default();
        for (key, report) in &reports {
            if let Some(grant) = grants.grant_of_line(tx, peer.id, &report.line)? {
                let mut addition = TotalsUpdate::default();
                addition.push(grant, report, is_download(key));
                totals.add(tx, peer, report.at, addition)?;
            }
        }
        if !reports.is_empty() {
            totals.save(tx, peer);
        }
        Ok(())
    }

    /// Adds the lines of a report that is dated `at` to the totals. A report from a later month
    /// begins that month. A late report only raises the sum of its own month.
    pub(super) fn add(
        &mut self,
        tx: &Tx<'_>,
        peer: &Relationship,
        at: Timestamp,
        addition: TotalsUpdate,
    ) -> StoreResult<()> {
        self.note_downloads_and_retention(tx, peer, &addition)?;
        if addition.tallies.is_empty() {
            return Ok(());
        }

        let month = clamped_month(tx, peer, at);
        let has_clock_gone_back = self.month > month_number(tx.wall().day());
        if month < self.month && !has_clock_gone_back {
            let mut late = Tallies::new();
            addition.add_to(&mut late);
            let sum = self.months.entry(month).or_default();
            *sum = sum.saturating_add(count_views(&late));
            return Ok(());
        }

        if month != self.month {
            self.begin_month(month);
        }
        addition.add_to(&mut self.tallies);
        Ok(())
    }

    /// Records when selectors were last downloaded, and which ones a system of the peer retains.
    /// Whenever a grant is added to the retained ones, those that have ended are removed.
    fn note_downloads_and_retention(
        &mut self,
        tx: &Tx<'_>,
        peer: &Relationship,
        addition: &TotalsUpdate,
    ) -> StoreResult<()> {
        for (path, at) in &addition.downloads {
            let last = self.downloads.entry(path.clone()).or_default();
            *last = (*at).max(*last).min(tx.wall());
        }

        let has_new_grant = addition
            .kept
            .iter()
            .any(|(grant, _)| !self.kept.contains_key(grant));
        for (grant, selector) in &addition.kept {
            self.kept.entry(*grant).or_default().insert(*selector);
        }
        if has_new_grant {
            let retained = self.retained_grants(tx, peer)?;
            self.kept
                .retain(|id, _| retained.iter().any(|grant| grant.id == *id));
        }
        Ok(())
    }

    /// Makes `month` the month with detailed tallies, and reduces those of the previous one to a
    /// sum.
    fn begin_month(&mut self, month: i32) {
        self.months = self.by_month();
        self.month = month;
        self.tallies.clear();
    }

    pub(super) fn save(&self, tx: &mut Tx<'_>, peer: &Relationship) {
        tx.put(&Key::use_totals(peer.id), self);
    }

    /// The uses of each month that had any.
    pub(super) fn by_month(&self) -> BTreeMap<i32, u64> {
        let mut months = self.months.clone();
        if !self.tallies.is_empty() {
            let sum = months.entry(self.month).or_default();
            *sum = sum.saturating_add(count_views(&self.tallies));
        }
        months
    }

    /// Loads the grants whose values a system of the peer retains, leaving out those that are
    /// neither active nor suspended.
    fn retained_grants(&self, tx: &Tx<'_>, peer: &Relationship) -> StoreResult<Vec<Grant>> {
        let mut retained = Vec::new();
        for id in self.kept.keys() {
            if let Some(grant) = Grant::find(tx, peer.id, *id)?
                && (grant.is_active(tx.wall()) || suspended::is_suspended(tx, &grant)?)
            {
                retained.push(grant);
            }
        }
        Ok(retained)
    }
}

/// The month of a report. The peer dates it, so the date is clamped to the lifetime of the
/// relationship.
pub(super) fn clamped_month(tx: &Tx<'_>, peer: &Relationship, at: Timestamp) -> i32 {
    month_number(at.max(peer.since).min(tx.wall()).day())
}

/// Estimates how often the peer looked at our data, from the counts of single fields.
///
/// One look at a name and an address is reported for each field. So the fields of one record that
/// were used for the same purpose and reason count as often as the most used of them. Computed
/// answers, and details that were filled in for one company, are seen in the same look as other
/// records.
fn count_views(tallies: &Tallies) -> u64 {
    let mut records = BTreeMap::<_, u64>::new();
    for ((path, purpose, reason), count) in tallies {
        let record = path
            .rsplit_once('/')
            .map_or(path.as_str(), |(record, _)| record);
        let max_count = records.entry((purpose, reason, record)).or_default();
        *max_count = (*count).max(*max_count);
    }

    let mut occasions = BTreeMap::<_, (u64, u64)>::new();
    for ((purpose, reason, record), max_count) in records {
        let (others, answers) = occasions.entry((purpose, reason)).or_default();
        let kind = record.split('/').next().unwrap_or_default();
        if ["answer", ONLY_FOR].contains(&kind) {
            *answers = max_count.max(*answers);
        } else {
            *others = others.saturating_add(max_count);
        }
    }
    occasions
        .into_values()
        .map(|(others, answers)| others.max(answers))
        .fold(0, u64::saturating_add)
}

/// Returns the count of `month` and the usual count, if `month` has more than three times the
/// median use of the earlier months. Nothing is flagged until three months after the first use.
pub(super) fn flag_unusual(months: &BTreeMap<i32, u64>, month: i32) -> Option<UnusualUse> {
    if month - months.keys().next()? < 3 {
        return None;
    }
    let mut earlier: Vec<u64> = months.range(..month).map(|(_, count)| *count).collect();
    earlier.sort_unstable();
    let count = *months.get(&month)?;
    let usual = earlier[earlier.len() / 2];
    (count > usual.saturating_mul(3)).then_some(UnusualUse { count, usual })
}

/// The uses of one calendar month, in UTC.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MonthView {
    /// The year.
    pub year: i32,
    /// From 1 to 12.
    pub month: i32,
    /// How often the peer looked at what we lend.
    pub count: u64,
    /// Set if that is far more than in earlier months.
    pub unusual: Option<UnusualUse>,
}

/// How a peer has used what we lend, by its own reports.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TotalsView {
    /// The months that had a use, oldest first.
    pub months: Vec<MonthView>,
    /// The uses of the last of these months, by field, purpose and reason. The first 64 tallies are
    /// exact, and further uses are counted without their reason.
    pub tallies: Tallies,
    /// The selectors of active grants whose values a system of the peer retains.
    pub kept: Vec<Selector>,
    /// When each selector was last downloaded.
    pub downloads: BTreeMap<String, Timestamp>,
}

/// Reads the totals of the peer with this name. Its cost does not depend on the number of reports.
#[derive(Debug)]
pub struct ReadUseTotals(pub String);

impl Task for ReadUseTotals {
    type Output = TotalsView;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<TotalsView> {
        let peer = Relationship::resolve(tx, &self.0)?;
        let mut totals = Totals::load(tx, &peer)?;

        let by_month = totals.by_month();
        let mut months = Vec::new();
        // A clock that ran ahead may have left later months.
        for (&number, &count) in by_month.range(..=totals.month) {
            let unusual = flag_unusual(&by_month, number);
            // A month's number is `year * 12 + month`, with months from 1 to 12.
            months.push(MonthView {
                year: (number - 1) / 12,
                month: (number - 1) % 12 + 1,
                count,
                unusual,
            });
        }

        let mut kept = Vec::new();
        for grant in totals.retained_grants(tx, &peer)? {
            let indexes = totals.kept.remove(&grant.id).unwrap_or_default();
            for index in indexes {
                kept.push(grant.followed_selector(index));
            }
        }
        Ok(TotalsView {
            months,
            tallies: totals.tallies,
            kept,
            downloads: totals.downloads,
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_month_is_unusual_only_against_a_habit() {
        let usual = |counts: &[u64]| {
            let months: BTreeMap<i32, u64> = (1..).zip(counts.iter().copied()).collect();
            flag_unusual(&months, *months.keys().last().unwrap()).map(|unusual| unusual.usual)
        };
        assert_eq!(
            [
                usual(&[2, 30, 1, 7]),
                usual(&[2, 2, 2, 6]),
                usual(&[2, 2, 70]),
                usual(&[1, 9])
            ],
            [Some(2), None, None, None]
        );
    }
}
