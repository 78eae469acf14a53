//! Counts reads of lent values and reports them to the lender (`docs/protocol/core.md` §14).
//!
//! A use is counted only where a value is returned. A read must take microseconds, so counts
//! collect briefly in memory and then in the store, and are sent as one `Used` entry when the peer
//! is connected. Counts that a crash loses are never reported. A report is an honest node's
//! statement, not a proof.
//!
//! Screens read the [`totals`] of the reports that arrive, since a peer can send half a million of
//! them.

pub(crate) mod listing;
pub mod totals;

use std::{
    collections::{BTreeMap, HashMap, btree_map::Entry},
    time::Duration,
};

use serde::{Deserialize, Serialize};

use self::totals::{Totals, TotalsUpdate};
use crate::{
    back_office::downloads,
    model::{
        codec::Coded,
        id::{GrantId, LogId, RelationshipId},
        limits::{SELECTORS_MAX, USED_REPORT_EVERY},
        time::{Now, Timestamp},
    },
    peer::{
        budget::{Budget, ROW_BYTES},
        case::Case,
        entry_handler::{AfterEnd, Authorized, EntryHandler, LogContext, LogLine, LogMessages},
        log,
        relationship::Relationship,
    },
    sharing::{
        grant::{Grant, SystemRetention},
        grant_history,
    },
    step::{
        command::{Direction, EventKind, PeerState},
        store::StoreResult,
        table::Key,
        tx::{StepResult, Tx},
    },
    wire::{
        body::{UseLine, Used, WireBody},
        extras::{DownloadedLines, Extras, OrderNumber, PassedTo, ReadReason, UseNote, UseNotes},
        kind::EntryKind,
    },
};

/// A count that has not been reported yet.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
struct PendingCount {
    count: u64,
    from: Timestamp,
    to: Timestamp,
    reason: String,
}

impl Coded for PendingCount {}

impl PendingCount {
    fn zero(at: Timestamp, reason: &str) -> Self {
        Self {
            count: 0,
            from: at,
            to: at,
            reason: reason.to_owned(),
        }
    }

    fn increment(&mut self, at: Timestamp) {
        self.count += 1;
        self.to = self.to.max(at);
    }
}

/// One stored line of a report that we sent or received.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
struct ReportRow {
    at: Timestamp,
    direction: Direction,
    line: UseLine,
    note: UseNote,
    passed_to: Option<String>,
}

impl Coded for ReportRow {}

/// With this many counts in memory, they are written without further delay.
const COUNTS_MAX: usize = 4_096;

/// Once this many counts wait for one peer, further reads are counted without their reason, so that
/// all still fit in one report.
const REASONS_MAX: usize = SELECTORS_MAX / 2;

/// The reason that a download's lines carry for a lender whose program does not know
/// [`DownloadedLines`].
const DOWNLOAD_REASON: &str = "downloaded as a file / téléchargé dans un fichier";
/// The tag in the key of a download's count, where a read's count has the tag of its reason. No
/// reason that a reader gives can have it.
const DOWNLOAD_TAG: [u8; 16] = [0; 16];
/// Like [`DOWNLOAD_TAG`], for the note that a system retains a grant's values.
const RELAYED_TAG: [u8; 16] = [1; 16];
/// The key of a stored report has this byte more if it is about a download.
const DOWNLOAD_MARK: u8 = 1;

/// The bytes that one line of a report costs the peer's budget. It is small, so that years of
/// hourly reports fit.
const LINE_BYTES: u64 = 8;

/// Whether the report under this key is about a download.
fn is_download(key: &Key) -> bool {
    // The key holds the table, the relationship, the log, the entry's sequence and the line's
    // index.
    const UNMARKED_BYTES: usize = 1 + 16 + 16 + 8 + 2;
    key.as_bytes().len() > UNMARKED_BYTES
}

/// The grants that lines of reports name, each read once.
#[derive(Default)]
struct GrantCache(BTreeMap<(RelationshipId, GrantId), Option<Grant>>);

impl GrantCache {
    /// The grant of a line, if it exists and has the line's selector.
    fn grant_of_line(
        &mut self,
        tx: &Tx<'_>,
        peer: RelationshipId,
        line: &UseLine,
    ) -> StoreResult<Option<&Grant>> {
        let grant = match self.0.entry((peer, line.grant)) {
            Entry::Occupied(known) => known.into_mut(),
            Entry::Vacant(new) => new.insert(Grant::find(tx, peer, line.grant)?),
        };
        Ok(grant
            .as_ref()
            .filter(|grant| grant.lent_at(line.selector).is_some()))
    }
}

/// One line of a report, with its note and where its values went.
struct ReportLine {
    line: UseLine,
    note: UseNote,
    destination: Destination,
}

/// Where the values of a use went.
#[derive(Clone, PartialEq)]
enum Destination {
    Nowhere,
    File,
    /// The recipient of this name.
    Recipient(String),
}

/// A line that reports `count` uses of a selector at one moment.
fn use_line(grant: &Grant, selector: u16, count: u64, at: Timestamp) -> UseLine {
    UseLine {
        grant: grant.id,
        selector,
        purpose: grant.purpose.clone(),
        count,
        from: at,
        to: at,
    }
}

/// Reports to the lender one use of each of a grant's selectors at `indexes`, with the recipient
/// `to` that they are passed to, and the grant's order if it has one.
///
/// The entry is written at once, even if the peer is offline. It is then durable before the values
/// leave, and no confirmation of a purge overtakes it.
pub(crate) fn report_at_once(
    tx: &mut Tx<'_>,
    peer: &Relationship,
    grant: &mut Grant,
    indexes: &[u16],
    to: Option<&str>,
    reason: &str,
) -> StepResult<()> {
    let at = tx.wall();
    let note = UseNote {
        reason: reason.to_owned(),
        kept: false,
    };
    let mut lines = Vec::new();
    for &selector in indexes {
        if let Some(to) = to {
            grant.mark_passed_on(to, selector, at);
        }
        lines.push(use_line(grant, selector, 1, at));
    }

    grant.uses = grant.uses.saturating_add(indexes.len() as u64);
    grant.last_use = Some(at);
    grant.save(tx);

    let notes = (!reason.is_empty()).then(|| UseNotes(vec![note.clone(); indexes.len()]));
    let order = grant.order_number().map(str::to_owned);
    let extras = Extras::from_option(notes.as_ref())
        .with_optional(to.map(|to| PassedTo(to.to_owned())))
        .with_optional(order.map(OrderNumber));
    let body = Used { lines };
    let sequence = log::append_with_extras(tx, peer, &body, &extras, None)?;

    let lines = body
        .lines
        .into_iter()
        .map(|line| ReportLine {
            line,
            note: note.clone(),
            destination: to.map_or(Destination::Nowhere, |to| {
                Destination::Recipient(to.to_owned())
            }),
        })
        .collect();
    let log = log::load_own(tx, peer)?.log;
    Ok(store_report(
        tx,
        peer,
        log,
        sequence,
        Direction::Held,
        at,
        lines,
    )?)
}

/// The recipient to which values were passed, if this entry of a log reports that.
pub(crate) fn recipient_of_entry(
    tx: &Tx<'_>,
    peer: RelationshipId,
    log: LogId,
    sequence: u64,
) -> StoreResult<Option<String>> {
    Ok(tx
        .get::<ReportRow>(&Key::use_report(peer, log, sequence, 0))?
        .and_then(|report| report.passed_to))
}

/// Returns the texts of the selectors that a `Used` entry reports as downloaded. For a body that
/// does not decode as `Used`, the list is empty.
pub(crate) fn downloaded_selectors(
    names: &LogContext<'_, '_>,
    wire: &WireBody,
) -> StoreResult<Vec<String>> {
    let Ok((body, extras)) = Used::decode_body(&wire.bytes) else {
        return Ok(Vec::new());
    };
    let DownloadedLines(indexes) = extras.get().unwrap_or_default();
    let lines = indexes
        .into_iter()
        .filter_map(|index| body.lines.get(usize::from(index)));
    let selectors: Vec<_> = lines.map(|line| (line.grant, line.selector)).collect();
    Ok(names.multi_grant_line("log-used", &selectors)?.selectors)
}

/// Counts a download of these selectors. Unlike a read, it goes into the store at once.
pub(crate) fn count_download(tx: &mut Tx<'_>, grant: &Grant, indexes: &[u16]) -> StoreResult<()> {
    for index in indexes {
        let key = Key::uses(grant.relationship, grant.id, *index, DOWNLOAD_TAG);
        let now = tx.wall();
        let mut count = tx
            .get(&key)?
            .unwrap_or(PendingCount::zero(now, DOWNLOAD_REASON));
        count.increment(now);
        tx.put(&key, &count);
    }
    Ok(())
}

/// Records that one of our systems retains this grant's values, so that the next report of use
/// tells the lender.
///
/// It is stored as a count of zero, and not in the grant's row. A mirror's first fill writes one
/// for every grant, and new rows share the database's pages, while those of grants are scattered.
pub(crate) fn note_retained(tx: &mut Tx<'_>, grant: &Grant) -> StoreResult<()> {
    let key = Key::uses(grant.relationship, grant.id, 0, RELAYED_TAG);
    let now = tx.wall();
    if !tx.has(&key)? {
        tx.put(&key, &PendingCount::zero(now, ""));
    }
    Ok(())
}

/// The counts by grant, selector and reason.
type Counts = HashMap<(RelationshipId, GrantId, u16, String), PendingCount>;

/// The counts of reads that are buffered in memory. Each read adds to it, and [`Self::flush`]
/// empties it.
#[derive(Debug, Default)]
pub struct UseCounter {
    counts: Counts,
    since: Option<Duration>,
}

impl UseCounter {
    /// Counts one read. The reason is empty if the reader gave none.
    pub fn count_read(
        &mut self,
        relationship: RelationshipId,
        grant: GrantId,
        selector: u16,
        reason: &str,
        now: Now,
    ) {
        let key = (relationship, grant, selector, reason.to_owned());
        let count = self
            .counts
            .entry(key)
            .or_insert_with(|| PendingCount::zero(now.wall, reason));
        count.increment(now.wall);
        self.since.get_or_insert(now.running);
    }

    /// When the buffered counts of reads must be flushed, on the monotonic clock. `None` if there
    /// are none. A full buffer is due at once.
    #[must_use]
    pub(crate) fn due_at(&self) -> Option<Duration> {
        if self.counts.len() >= COUNTS_MAX {
            return self.since;
        }
        self.since.map(|since| since + USED_REPORT_EVERY)
    }

    /// Moves the counts from memory to the store. Returns the relationships concerned.
    pub fn flush(&mut self, tx: &mut Tx<'_>) -> StoreResult<Vec<RelationshipId>> {
        self.since = None;
        Self::store(tx, std::mem::take(&mut self.counts))
    }

    /// Reports all that was counted for a peer that has ended the relationship. The answer to its
    /// `Closed` may be the last message that reaches it.
    pub(crate) fn report_last(&mut self, tx: &mut Tx<'_>, peer: &Relationship) -> StepResult<()> {
        if peer.state != PeerState::Closed || !peer.may_notify() {
            return Ok(());
        }

        // The counts of others stay in memory, where they survive if the peer makes this step fail.
        let peer_counts = self
            .counts
            .extract_if(|(id, ..), _| *id == peer.id)
            .collect();
        Self::store(tx, peer_counts)?;
        send_report(tx, peer)
    }

    /// Adds counts of reads to those that wait in the store to be reported. Returns the lenders
    /// that they are about.
    fn store(tx: &mut Tx<'_>, counts: Counts) -> StoreResult<Vec<RelationshipId>> {
        let mut concerned = Vec::new();
        // The counts are sorted, so that the writes do not depend on the hash map's random order.
        let sorted: BTreeMap<_, _> = counts.into_iter().collect();
        for ((relationship, grant, selector, _), mut count) in sorted {
            let mut key = Key::uses(relationship, grant, selector, tx.reason_tag(&count.reason));
            // If too many counts wait for this lender, a read with a new reason is counted without
            // it.
            if !count.reason.is_empty()
                && !tx.has(&key)?
                && tx.count_up_to(&Key::uses_of(relationship), REASONS_MAX)? == REASONS_MAX
            {
                count.reason.clear();
                key = Key::uses(relationship, grant, selector, tx.reason_tag(""));
            }

            let stored: Option<PendingCount> = tx.get(&key)?;
            let sum = match stored {
                Some(stored) => PendingCount {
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
        Ok(concerned)
    }
}

/// Sends a lender one `Used` entry with the stored counts of our uses, and with the grants whose
/// values a system has begun to retain. It does nothing if there is nothing to report.
pub fn send_report(tx: &mut Tx<'_>, relationship: &Relationship) -> StepResult<()> {
    let mut lines = take_counted_lines(tx, relationship)?;
    add_retention_lines(tx, relationship, &mut lines)?;
    if lines.is_empty() {
        return Ok(());
    }

    let body = Used {
        lines: lines.iter().map(|report| report.line.clone()).collect(),
    };
    let sequence = log::append_with_extras(tx, relationship, &body, &report_extras(&lines), None)?;

    let log = log::load_own(tx, relationship)?.log;
    let at = tx.wall();
    Ok(store_report(
        tx,
        relationship,
        log,
        sequence,
        Direction::Held,
        at,
        lines,
    )?)
}

/// Takes as many of a lender's stored counts as fit in one report: it deletes them, adds them to
/// their grants' uses, and returns them as lines. A marker that a system retains values yields no
/// line, and only flags its grant for [`add_retention_lines`].
fn take_counted_lines(tx: &mut Tx<'_>, peer: &Relationship) -> StoreResult<Vec<ReportLine>> {
    let mut lines = Vec::new();
    for (key, count) in tx.scan::<PendingCount>(&Key::uses_of(peer.id), None, SELECTORS_MAX)? {
        let grant_id = GrantId::from_bytes(key.second_id());
        // The index follows the table (1 byte), the relationship (16) and the grant (16).
        let selector = u16::from_be_bytes([key.as_bytes()[33], key.as_bytes()[34]]);
        let tag = key.last_id();
        tx.delete(&key);
        let Some(mut grant) = Grant::find(tx, peer.id, grant_id)? else {
            continue;
        };

        if tag != RELAYED_TAG {
            grant.uses = grant.uses.saturating_add(count.count);
            grant.last_use = Some(count.to);
            lines.push(ReportLine {
                line: UseLine {
                    to: count.to,
                    ..use_line(&grant, selector, count.count, count.from)
                },
                note: UseNote {
                    reason: count.reason,
                    kept: false,
                },
                destination: if tag == DOWNLOAD_TAG {
                    Destination::File
                } else {
                    Destination::Nowhere
                },
            });
        } else if grant.retention == SystemRetention::No {
            grant.retention = SystemRetention::Unreported;
        }
        grant.save(tx);
    }
    Ok(lines)
}

/// The extras of a report: the notes of its lines and the indexes of its downloads, if there are
/// any.
fn report_extras(lines: &[ReportLine]) -> Extras {
    let notes: Vec<_> = lines.iter().map(|report| report.note.clone()).collect();
    let has_notes = notes.iter().any(|note| *note != UseNote::default());
    let notes = has_notes.then_some(UseNotes(notes));

    let mut downloaded = Vec::new();
    for (index, report) in (0..).zip(lines) {
        if report.destination == Destination::File {
            downloaded.push(index);
        }
    }
    let downloaded = (!downloaded.is_empty()).then_some(DownloadedLines(downloaded));

    Extras::from_option(notes.as_ref()).with_optional(downloaded)
}

/// Adds a line without a count for each field that a system has begun to retain. What does not fit
/// goes into the next report.
fn add_retention_lines(
    tx: &mut Tx<'_>,
    peer: &Relationship,
    lines: &mut Vec<ReportLine>,
) -> StoreResult<()> {
    for mut grant in Grant::load_open_with(tx, peer.id)? {
        let indexes = grant.live_indexes();
        if grant.retention != SystemRetention::Unreported
            || lines.len() + indexes.len() > SELECTORS_MAX
        {
            continue;
        }

        for index in indexes {
            lines.push(ReportLine {
                line: use_line(&grant, index, 0, tx.wall()),
                note: UseNote {
                    reason: String::new(),
                    kept: true,
                },
                destination: Destination::Nowhere,
            });
        }
        grant.retention = SystemRetention::Reported;
        grant.save(tx);
    }
    Ok(())
}

/// Stores the lines of a report of use that belongs to the entry `sequence` of `log`. `direction`
/// is our role in their grants. If we are the lender, the lines are also added to the peer's
/// totals.
fn store_report(
    tx: &mut Tx<'_>,
    relationship: &Relationship,
    log: LogId,
    sequence: u64,
    direction: Direction,
    at: Timestamp,
    lines: Vec<ReportLine>,
) -> StoreResult<()> {
    let mut rows = Vec::new();
    for (
        index,
        ReportLine {
            line,
            note,
            destination,
        },
    ) in (0..).zip(lines)
    {
        let key = Key::use_report(relationship.id, log, sequence, index);
        let (key, passed_to) = match destination {
            Destination::Nowhere => (key, None),
            Destination::File => (key.join(&[DOWNLOAD_MARK]), None),
            Destination::Recipient(name) => (key, Some(name)),
        };
        let report = ReportRow {
            at,
            direction,
            line,
            note,
            passed_to,
        };
        rows.push((key, report));
    }

    if direction == Direction::Given && !rows.is_empty() {
        let mut grants = GrantCache::default();
        let mut addition = TotalsUpdate::default();
        for (key, report) in &rows {
            if let Some(grant) = grants.grant_of_line(tx, relationship.id, &report.line)? {
                addition.push(grant, report, is_download(key));
            }
        }
        let mut totals = Totals::load(tx, relationship)?;
        totals.add(tx, relationship, at, addition)?;
        totals.save(tx, relationship);
    }

    for (key, report) in &rows {
        tx.put(key, report);
    }
    Ok(())
}

/// Records a live read that we answered with a value in the entry `sequence`. The holder need not
/// report it.
pub(crate) fn record_live_read(
    tx: &mut Tx<'_>,
    relationship: &Relationship,
    grant: &Grant,
    selector: u16,
    sequence: u64,
    reason: Option<ReadReason>,
) -> StoreResult<()> {
    let note = UseNote {
        reason: reason.map(|reason| reason.0).unwrap_or_default(),
        kept: false,
    };
    let at = tx.wall();
    let lines = vec![ReportLine {
        line: use_line(grant, selector, 1, at),
        note,
        destination: Destination::Nowhere,
    }];
    let log = log::load_own(tx, relationship)?.log;
    store_report(tx, relationship, log, sequence, Direction::Given, at, lines)?;

    let indexes = [usize::from(selector)].into();
    grant_history::emit_for_selectors(tx, relationship, EventKind::Used, grant, &indexes, at);
    Ok(())
}

impl EntryHandler for Used {
    type Row = ();
    const LINES: LogMessages = &[
        ("log-used", &["selectors", "count"]),
        ("log-kept", &["selectors"]),
        ("log-used-and-kept", &["selectors", "count", "kept"]),
    ];
    // A report may cross the end of the relationship.
    const AFTER_END: AfterEnd = AfterEnd::UnlessFrozen;

    fn authorize(&self, _: &Tx<'_>, _: &Relationship) -> StoreResult<Option<()>> {
        Ok(Some(()))
    }

    /// Records the holder's report of how it used what we lend: it updates each grant's counts,
    /// notifies watchers, and stores the lines. Lines about unknown grants are skipped, and a
    /// report beyond the peer's budget is ignored.
    fn apply(
        entry: &Authorized<Self>,
        (): (),
        peer: &mut Relationship,
        tx: &mut Tx<'_>,
    ) -> StepResult<()> {
        // Only a few last reports are expected after the relationship is closed, so a line then
        // costs as much as a whole row.
        let line_bytes = if peer.state == PeerState::Closed {
            ROW_BYTES
        } else {
            LINE_BYTES
        };
        if Budget::UseReports
            .charge(tx, peer, line_bytes * entry.body().lines.len() as u64)?
            .is_none()
        {
            return Ok(());
        }

        let UseNotes(notes) = entry.extras().get().unwrap_or_default();
        let DownloadedLines(downloaded) = entry.extras().get().unwrap_or_default();
        let passed_to = entry.extras().get().map(|PassedTo(name)| name);
        let order = entry.extras().get().map(|OrderNumber(order)| order);

        let mut notes = notes.into_iter();
        let mut lines = Vec::new();
        for (index, line) in (0..).zip(&entry.body().lines) {
            let mut note = notes.next().unwrap_or_default();
            let grant = Grant::find_with_direction(tx, peer.id, line.grant, Direction::Given)?;
            let Some(mut grant) = grant.filter(|grant| grant.lent_at(line.selector).is_some())
            else {
                continue;
            };

            let indexes = [usize::from(line.selector)].into();
            let mut destination = Destination::Nowhere;
            if line.count > 0 {
                // The peer dates the entry, so the date is clamped between the grant's start and
                // now.
                let at = entry.at().max(grant.not_before).min(tx.wall());
                if let Some(name) = &passed_to
                    && grant.mark_passed_on(name, line.selector, at)
                {
                    destination = Destination::Recipient(name.clone());
                }
                if let Some(order) = &order {
                    grant.mark_used_for_order(order, passed_to.as_deref());
                }
                grant.uses = grant.uses.saturating_add(line.count);
                grant.last_use = Some(line.to.min(tx.wall()));
                grant.save(tx);
                grant_history::emit_for_selectors(
                    tx,
                    peer,
                    EventKind::Used,
                    &grant,
                    &indexes,
                    entry.at(),
                );
            }

            // A line without a count means that a system retains the value, whether or not its note
            // says so too.
            note.kept |= line.count == 0;
            if note.kept {
                grant_history::emit_for_selectors(
                    tx,
                    peer,
                    EventKind::Kept,
                    &grant,
                    &indexes,
                    entry.at(),
                );
            }

            if downloaded.contains(&index) {
                downloads::note_reported(tx, grant.relationship, grant.id, line.selector);
                destination = Destination::File;
            }
            lines.push(ReportLine {
                line: line.clone(),
                note,
                destination,
            });
        }

        let log = log::load_peer(tx, peer)?.log;
        let sequence = entry.sequence();
        Ok(store_report(
            tx,
            peer,
            log,
            sequence,
            Direction::Given,
            entry.at(),
            lines,
        )?)
    }

    fn log_line(&self, names: &LogContext<'_, '_>) -> StoreResult<LogLine> {
        let mut used_selectors = Vec::new();
        let mut kept_selectors = Vec::new();
        for line in &self.lines {
            if line.count > 0 {
                used_selectors.push((line.grant, line.selector));
            } else {
                kept_selectors.push((line.grant, line.selector));
            }
        }

        let kept = names.multi_grant_line("log-kept", &kept_selectors)?;
        let count = self
            .lines
            .iter()
            .map(|line| line.count)
            .fold(0, u64::saturating_add);
        if count == 0 {
            return Ok(kept);
        }

        let used = names
            .multi_grant_line("log-used", &used_selectors)?
            .fact("count", count);
        if kept.selectors.is_empty() {
            return Ok(used);
        }

        Ok(LogLine {
            id: "log-used-and-kept",
            ..used
        }
        .fact("kept", kept.selectors.join(", ")))
    }

    fn concerns_grant(&self, grant: GrantId) -> bool {
        self.lines.iter().any(|line| line.grant == grant)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{engine::fixtures::Ours, peer::relationship::Side};

    #[test]
    fn reads_with_ever_new_reasons_are_all_counted_and_fit_one_report() {
        let (mut ours, peers) = Ours::with(Side::Inviter, &["one"], PeerState::Paired);
        let waiting = ours.sees(|tx| {
            let mut uses = UseCounter::default();
            for order in 0..300 {
                uses.count_read(
                    peers[0].ours,
                    GrantId::from_bytes([1; 16]),
                    0,
                    &format!("order {order}"),
                    tx.now,
                );
            }

            uses.flush(tx).unwrap();
            tx.scan::<PendingCount>(&Key::uses_of(peers[0].ours), None, SELECTORS_MAX)
                .unwrap()
        });
        assert_eq!(waiting.iter().map(|(_, row)| row.count).sum::<u64>(), 300);
    }
}
