//! Counts reads of lent values and reports them to the lender (docs/PROTOCOL.md §14).
//!
//! A use is counted only where a value is handed out. A read must take microseconds, so counts collect briefly in
//! memory and then in the store, and are sent as one `Used` entry when the peer is connected. Counts that a crash loses
//! are never reported. A report is an honest node's statement, not a proof.

use std::{
    collections::{BTreeMap, HashMap},
    time::Duration,
};

use serde::{Deserialize, Serialize};

use crate::{
    model::{
        codec::Coded,
        id::{GrantId, LogId, RelationshipId},
        limits::{SELECTORS_MAX, USED_REPORT_EVERY},
        path::ONLY_FOR,
        time::{Now, Timestamp},
        value::month_of,
    },
    peer::{
        budget::Budget,
        case::Case,
        entry_handler::{AfterEnd, Authorized, EntryHandler, Lines, LogLine, Names},
        log,
        relationship::Relationship,
    },
    sharing::{
        downloads,
        grant::{Grant, Kept},
        grant_history,
    },
    step::{
        command::{Direction, Unusual, UsedView},
        store::StoreResult,
        table::Key,
        tx::{StepResult, Tx},
    },
    wire::{
        body::{UseLine, Used},
        extras::{DownloadedLines, Extras, PassedTo, ReadReason, UseNote, UseNotes},
    },
};

/// A count that has not been reported yet.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
struct Count {
    count: u64,
    from: Timestamp,
    to: Timestamp,
    reason: String,
}

impl Coded for Count {}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
struct Report {
    at: Timestamp,
    direction: Direction,
    line: UseLine,
    note: UseNote,
    passed_to: Option<String>,
}

impl Coded for Report {}

/// With this many counts in memory, they are written without further delay.
const COUNTS_MAX: usize = 4_096;

/// Once this many counts wait for one peer, further reads are counted without their reason, so that all still fit in
/// one report.
const REASONS_MAX: usize = SELECTORS_MAX / 2;

/// The reason that a download's lines carry for a lender whose program does not know [`DownloadedLines`].
const DOWNLOAD_REASON: &str = "downloaded as a file / téléchargé dans un fichier";
/// It stands in the key of a download's count, in place of a reason's tag. No reason that a reader gives can have it.
const DOWNLOAD_TAG: [u8; 16] = [0; 16];
/// The same for the note that a system keeps a grant's values.
const KEPT_TAG: [u8; 16] = [1; 16];
/// The key of a stored report has this byte more if it is about a download. Older releases still read the row.
const DOWNLOAD_MARK: u8 = 1;

/// One line of a report, with its note and where its values went.
type Line = (UseLine, UseNote, Went);

#[derive(Clone, PartialEq)]
enum Went {
    Nowhere,
    IntoFile,
    To(String),
}

/// Reports that these selectors are handed to a recipient. The entry is written at once, also for a peer that is away,
/// so that it is durable with the answer and no confirmation of a purge overtakes it.
pub(crate) fn report_passed(
    tx: &mut Tx<'_>,
    peer: &Relationship,
    grant: &mut Grant,
    places: &[u16],
    [to, reason]: [&str; 2],
) -> StepResult<()> {
    let (at, note) = (tx.wall(), UseNote { reason: reason.to_owned(), kept: false });
    let mut lines = Vec::new();
    for &selector in places {
        grant.note_passed(to, selector, at);
        lines.push(UseLine { grant: grant.id, selector, purpose: grant.purpose.clone(), count: 1, from: at, to: at });
    }
    grant.uses = grant.uses.saturating_add(places.len() as u64);
    grant.last_use = Some(at);
    grant.save(tx);
    let notes = (!reason.is_empty()).then(|| UseNotes(vec![note.clone(); places.len()]));
    let extras = Extras::of(notes.as_ref()).with(&PassedTo(to.to_owned()));
    let sequence = log::append_with(tx, peer, &Used { lines: lines.clone() }, &extras, None)?;
    let lines = lines.into_iter().map(|line| (line, note.clone(), Went::To(to.to_owned()))).collect();
    let log = log::own(tx, peer)?.log;
    keep(tx, peer, log, sequence, Direction::Held, at, lines);
    Ok(())
}

/// The recipient whose handing over this entry of a log reports.
pub(crate) fn passed_to(tx: &Tx<'_>, peer: RelationshipId, log: LogId, sequence: u64) -> StoreResult<Option<String>> {
    Ok(tx.get::<Report>(&Key::use_report(peer, log, sequence, 0))?.and_then(|report| report.passed_to))
}

/// Counts a download of these selectors. Unlike a read, it goes into the store at once.
pub(crate) fn count_download(tx: &mut Tx<'_>, grant: &Grant, places: &[u16]) -> StoreResult<()> {
    for place in places {
        let (key, now) = (Key::uses(grant.relationship, grant.id, *place, DOWNLOAD_TAG), tx.wall());
        let before = tx.get(&key)?.unwrap_or(Count { count: 0, from: now, to: now, reason: DOWNLOAD_REASON.into() });
        tx.put(&key, &Count { count: before.count + 1, to: before.to.max(now), ..before });
    }
    Ok(())
}

/// Notes that a system keeps this grant's values, until the next report tells the lender.
///
/// The note lies among the counts. A mirror's first fill writes one for every loan, and new rows share the database's
/// pages, while those of grants lie scattered.
pub(crate) fn note_kept(tx: &mut Tx<'_>, grant: &Grant) -> StoreResult<()> {
    let (key, now) = (Key::uses(grant.relationship, grant.id, 0, KEPT_TAG), tx.wall());
    if !tx.has(&key)? {
        tx.put(&key, &Count { count: 0, from: now, to: now, reason: String::new() });
    }
    Ok(())
}

/// Counts in memory.
#[derive(Debug, Default)]
pub struct Uses {
    counts: HashMap<(RelationshipId, GrantId, u16, String), Count>,
    since: Option<Duration>,
}

impl Uses {
    /// Counts one read. The reason is empty if the reader gave none.
    pub fn count(&mut self, relationship: RelationshipId, grant: GrantId, selector: u16, reason: &str, now: Now) {
        let fresh = Count { count: 0, from: now.wall, to: now.wall, reason: reason.to_owned() };
        let count = self.counts.entry((relationship, grant, selector, reason.to_owned())).or_insert(fresh);
        count.count += 1;
        count.to = count.to.max(now.wall);
        self.since.get_or_insert(now.running);
    }

    /// When the counts are to be written, on the monotonic clock.
    #[must_use]
    pub(crate) fn due_at(&self) -> Option<Duration> {
        if self.counts.len() >= COUNTS_MAX {
            return self.since;
        }
        self.since.map(|since| since + USED_REPORT_EVERY)
    }

    /// Moves the counts from memory to the store. Returns the relationships concerned.
    pub fn write(&mut self, tx: &mut Tx<'_>) -> StoreResult<Vec<RelationshipId>> {
        let mut concerned = Vec::new();
        // The counts are sorted, so that the writes do not depend on the hash map's random order.
        for ((relationship, grant, selector, _), mut count) in BTreeMap::from_iter(std::mem::take(&mut self.counts)) {
            let mut key = Key::uses(relationship, grant, selector, tx.reason_tag(&count.reason));
            if !count.reason.is_empty()
                && !tx.has(&key)?
                && tx.count_up_to(&Key::uses_of(relationship), REASONS_MAX)? == REASONS_MAX
            {
                count.reason.clear();
                key = Key::uses(relationship, grant, selector, tx.reason_tag(""));
            }
            let stored: Option<Count> = tx.get(&key)?;
            let sum = match stored {
                Some(stored) => Count {
                    count: stored.count + count.count,
                    from: stored.from.min(count.from),
                    to: stored.to.max(count.to),
                    reason: stored.reason,
                },
                None => count,
            };
            tx.put(&key, &sum);
            if concerned.last() != Some(&relationship) {
                concerned.push(relationship);
            }
        }
        self.since = None;
        Ok(concerned)
    }
}

/// Reports what was counted under the grants of one peer, in one entry.
pub fn report(tx: &mut Tx<'_>, relationship: &Relationship) -> StepResult<()> {
    let mut lines = Vec::new();
    for (key, count) in tx.scan::<Count>(&Key::uses_of(relationship.id), None, SELECTORS_MAX)? {
        let grant_id = GrantId::from_bytes(key.sixteen(16));
        let selector = u16::from_be_bytes([key.as_bytes()[33], key.as_bytes()[34]]);
        tx.delete(&key);
        let Some(mut grant) = Grant::find(tx, relationship.id, grant_id)? else { continue };
        if key.last_id() != KEPT_TAG {
            let line = UseLine {
                grant: grant_id,
                selector,
                purpose: grant.purpose.clone(),
                count: count.count,
                from: count.from,
                to: count.to,
            };
            let went = if key.last_id() == DOWNLOAD_TAG { Went::IntoFile } else { Went::Nowhere };
            lines.push((line, UseNote { reason: count.reason, kept: false }, went));
            grant.uses = grant.uses.saturating_add(count.count);
            grant.last_use = Some(count.to);
        } else if grant.kept == Kept::No {
            grant.kept = Kept::Untold;
        }
        grant.save(tx);
    }
    add_kept(tx, relationship, &mut lines)?;
    if lines.is_empty() {
        return Ok(());
    }
    let (counts, notes): (Vec<UseLine>, Vec<UseNote>) =
        lines.iter().cloned().map(|(line, note, _)| (line, note)).unzip();
    let downloaded =
        Vec::from_iter((0..).zip(&lines).filter(|(_, line)| line.2 == Went::IntoFile).map(|(index, _)| index));
    let downloaded = (!downloaded.is_empty()).then_some(DownloadedLines(downloaded));
    let notes = notes.iter().any(|note| *note != UseNote::default()).then_some(UseNotes(notes));
    let body = Used { lines: counts };
    let sequence = log::append_with(tx, relationship, &body, &Extras::of(notes.as_ref()).with_some(downloaded), None)?;
    let log = log::own(tx, relationship)?.log;
    keep(tx, relationship, log, sequence, Direction::Held, tx.wall(), lines);
    Ok(())
}

/// Adds a line without a count for each field that a system has begun to keep. What does not fit goes into the next
/// report.
fn add_kept(tx: &mut Tx<'_>, peer: &Relationship, lines: &mut Vec<Line>) -> StoreResult<()> {
    for mut grant in Grant::open_with(tx, peer.id)? {
        let (places, at) = (grant.live_selectors(), tx.wall());
        if grant.kept == Kept::Untold && lines.len() + places.len() <= SELECTORS_MAX {
            lines.extend(places.into_iter().map(|selector| {
                let purpose = grant.purpose.clone();
                let line = UseLine { grant: grant.id, selector, purpose, count: 0, from: at, to: at };
                (line, UseNote { reason: String::new(), kept: true }, Went::Nowhere)
            }));
            grant.kept = Kept::Told;
            grant.save(tx);
        }
    }
    Ok(())
}

fn keep(
    tx: &mut Tx<'_>,
    relationship: &Relationship,
    log: LogId,
    sequence: u64,
    direction: Direction,
    at: Timestamp,
    lines: Vec<Line>,
) {
    for (index, (line, note, went)) in lines.into_iter().enumerate() {
        let index = u16::try_from(index).expect("lines are capped");
        let key = Key::use_report(relationship.id, log, sequence, index);
        let (key, passed_to) = match went {
            Went::Nowhere => (key, None),
            Went::IntoFile => (key.and(&[DOWNLOAD_MARK]), None),
            Went::To(name) => (key, Some(name)),
        };
        tx.put(&key, &Report { at, direction, line, note, passed_to });
    }
}

/// Records a live read that we answered with a value in the entry `sequence`. The holder need not report it.
pub(crate) fn answered(
    tx: &mut Tx<'_>,
    relationship: &Relationship,
    grant: &Grant,
    selector: u16,
    sequence: u64,
    reason: Option<ReadReason>,
) -> StoreResult<()> {
    let note = UseNote { reason: reason.map(|reason| reason.0).unwrap_or_default(), kept: false };
    let at = tx.wall();
    let line = UseLine { grant: grant.id, selector, purpose: grant.purpose.clone(), count: 1, from: at, to: at };
    let log = log::own(tx, relationship)?.log;
    keep(tx, relationship, log, sequence, Direction::Given, at, vec![(line, note, Went::Nowhere)]);
    grant_history::of_selectors(tx, relationship, "used", grant, &[usize::from(selector)].into(), at);
    Ok(())
}

/// Counts the uses of each month, from reports with their month, their path, purpose and reason, and their count.
///
/// One look at a name and an address is reported for each field. So the fields of one record that were used for the
/// same purpose and reason count as often as the most used of them. Computed answers, and details that were filled
/// in for one company, are seen in the same look.
pub fn by_month<'r, M: Copy + Ord>(reports: impl Iterator<Item = (M, [&'r str; 3], u64)>) -> BTreeMap<M, u64> {
    let mut records = BTreeMap::<_, BTreeMap<&str, u64>>::new();
    for (month, [path, purpose, reason], count) in reports.filter(|(.., count)| *count > 0) {
        let (record, field) = path.rsplit_once('/').unwrap_or((path, ""));
        let sum = records.entry((month, record, purpose, reason)).or_default().entry(field).or_default();
        *sum = sum.saturating_add(count);
    }
    let mut looks = BTreeMap::<_, (u64, u64)>::new();
    for ((month, record, purpose, reason), fields) in records {
        let ((others, answers), most) =
            (looks.entry((month, purpose, reason)).or_default(), fields.into_values().max());
        match ["answer", ONLY_FOR].contains(&record.split('/').next().unwrap_or_default()) {
            true => *answers = most.unwrap_or(0).max(*answers),
            false => *others = others.saturating_add(most.unwrap_or(0)),
        }
    }
    let mut months = BTreeMap::<M, u64>::new();
    for ((month, ..), (others, answers)) in looks {
        let sum = months.entry(month).or_default();
        *sum = sum.saturating_add(others.max(answers));
    }
    months
}

/// Flags a month with more than three times the median use of earlier months. This starts three months after the first
/// use.
fn unusual(months: &BTreeMap<i32, u64>, month: i32) -> Option<Unusual> {
    months.keys().next().filter(|first| month - **first >= 3)?;
    let mut earlier: Vec<u64> = months.range(..month).map(|(_, count)| *count).collect();
    earlier.sort_unstable();
    let (count, usual) = (*months.get(&month)?, earlier[earlier.len() / 2]);
    (count > usual.saturating_mul(3)).then_some(Unusual { count, usual })
}

/// Lists the use reports exchanged with a peer, for one grant or for all, oldest first.
pub fn list(tx: &Tx<'_>, relationship: &Relationship, of: Option<GrantId>) -> StoreResult<Vec<UsedView>> {
    let mut views = Vec::new();
    let reports = tx.scan_all::<Report>(&Key::use_reports_of(relationship.id))?;
    // The peer dates its own reports, so each date is clamped to the lifetime of the relationship.
    let month = |view: &UsedView| month_of(view.at.max(relationship.since).min(tx.wall()).day());
    let unmarked_bytes = Key::use_report(relationship.id, relationship.my_log, 0, 0).as_bytes().len();
    for (key, report) in reports {
        let downloaded = key.as_bytes().len() > unmarked_bytes;
        let Some(grant) = Grant::find(tx, relationship.id, report.line.grant)? else { continue };
        let Some(lent) = grant.lent(report.line.selector) else { continue };
        let view = UsedView {
            unusual: None,
            passed_to: report.passed_to,
            at: report.at,
            peer: relationship.petname.clone(),
            direction: report.direction,
            grant: grant.shown.to_string(),
            path: lent.selector.to_string(),
            purpose: report.line.purpose,
            count: report.line.count,
            from: report.line.from,
            to: report.line.to,
            reason: Some(report.note.reason).filter(|reason| !reason.is_empty() && !downloaded),
            downloaded,
            kept: report.note.kept,
        };
        views.push((report.line.grant, view));
    }
    let given = views.iter().map(|(_, view)| view).filter(|view| view.direction == Direction::Given);
    let months = by_month(given.map(|view| {
        (month(view), [&view.path, view.purpose.as_str(), view.reason.as_deref().unwrap_or_default()], view.count)
    }));
    let wanted = views.into_iter().filter(|(grant, _)| of.is_none_or(|of| of == *grant));
    let mut views = Vec::from_iter(wanted.map(|(_, view)| UsedView {
        unusual: unusual(&months, month(&view)).filter(|_| view.direction == Direction::Given),
        ..view
    }));
    views.sort_by_key(|view| view.at);
    Ok(views)
}

impl EntryHandler for Used {
    type Row = ();
    const LINES: Lines = &[
        ("log-used", &["selectors", "count"]),
        ("log-kept", &["selectors"]),
        ("log-used-and-kept", &["selectors", "count", "kept"]),
    ];
    const AFTER_END: AfterEnd = AfterEnd::Ignored;

    fn allowed(&self, _: &Tx<'_>, _: &Relationship) -> StoreResult<Option<()>> {
        Ok(Some(()))
    }

    fn apply(said: &Authorized<Self>, (): (), peer: &mut Relationship, tx: &mut Tx<'_>) -> StepResult<()> {
        // A line counts as little as it takes to name it, so that years of hourly reports fit.
        if Budget::UseReports.charge(tx, peer, 8 * said.body().lines.len() as u64)?.is_none() {
            return Ok(());
        }
        let mut lines = Vec::new();
        let mut notes = said.extras().get::<UseNotes>().unwrap_or_default().0.into_iter();
        let downloaded = said.extras().get::<DownloadedLines>().unwrap_or_default().0;
        let passed_to = said.extras().get::<PassedTo>().map(|passed| passed.0);
        for (index, line) in (0..).zip(&said.body().lines) {
            let note = notes.next().unwrap_or_default();
            let grant = Grant::find(tx, peer.id, line.grant)?;
            let known =
                grant.filter(|grant| grant.direction == Direction::Given && grant.lent(line.selector).is_some());
            let Some(mut grant) = known else { continue };
            let place = [usize::from(line.selector)].into();
            let at = said.at().max(grant.not_before).min(tx.wall());
            let passed_to = passed_to.clone().filter(|to| line.count > 0 && grant.note_passed(to, line.selector, at));
            if line.count > 0 {
                grant.uses = grant.uses.saturating_add(line.count);
                grant.last_use = Some(line.to.min(tx.wall()));
                grant.save(tx);
                grant_history::of_selectors(tx, peer, "used", &grant, &place, said.at());
            }
            // A line without a count says that a system keeps the value, whether or not its note says so too.
            let note = UseNote { kept: note.kept || line.count == 0, ..note };
            if note.kept {
                grant_history::of_selectors(tx, peer, "kept", &grant, &place, said.at());
            }
            let is_download = downloaded.contains(&index);
            if is_download {
                downloads::heard(tx, &grant, line.selector);
            }
            let went = if is_download { Went::IntoFile } else { passed_to.map_or(Went::Nowhere, Went::To) };
            lines.push((line.clone(), note, went));
        }
        let log = log::theirs(tx, peer)?.log;
        keep(tx, peer, log, said.sequence(), Direction::Given, said.at(), lines);
        Ok(())
    }

    fn line(&self, names: &Names<'_, '_>) -> StoreResult<LogLine> {
        let places = |is_counted: bool| {
            let lines = self.lines.iter().filter(|line| (line.count > 0) == is_counted);
            Vec::from_iter(lines.map(|line| (line.grant, line.selector)))
        };
        let kept = names.of_grants("log-kept", &places(false))?;
        let count = self.lines.iter().map(|line| line.count).fold(0, u64::saturating_add);
        if count == 0 {
            return Ok(kept);
        }
        let used = names.of_grants("log-used", &places(true))?.fact("count", count);
        if kept.selectors.is_empty() {
            return Ok(used);
        }
        Ok(LogLine { id: "log-used-and-kept", ..used }.fact("kept", kept.selectors.join(", ")))
    }

    fn concerns(&self, grant: GrantId) -> bool {
        self.lines.iter().any(|line| line.grant == grant)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{engine::fixtures::Ours, peer::relationship::Side, step::command::PeerState};

    #[test]
    fn a_month_is_unusual_only_against_a_habit() {
        let usual = |counts: &[u64]| {
            let months: BTreeMap<i32, u64> = (1..).zip(counts.iter().copied()).collect();
            unusual(&months, *months.keys().last().unwrap()).map(|unusual| unusual.usual)
        };
        assert_eq!(
            [usual(&[2, 30, 1, 7]), usual(&[2, 2, 2, 6]), usual(&[2, 2, 70]), usual(&[1, 9])],
            [Some(2), None, None, None]
        );
    }

    #[test]
    fn reads_with_ever_new_reasons_are_all_counted_and_fit_one_report() {
        let (mut ours, peers) = Ours::with(Side::Inviter, &["one"], PeerState::Paired);
        let waiting = ours.sees(|tx| {
            let mut uses = Uses::default();
            for order in 0..300 {
                uses.count(peers[0].ours, GrantId::from_bytes([1; 16]), 0, &format!("order {order}"), tx.now);
            }
            uses.write(tx).unwrap();
            tx.scan::<Count>(&Key::uses_of(peers[0].ours), None, SELECTORS_MAX).unwrap()
        });
        assert_eq!(waiting.iter().map(|(_, row)| row.count).sum::<u64>(), 300);
    }
}
