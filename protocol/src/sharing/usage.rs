//! Counts reads of lent values and reports them to the lender (docs/PROTOCOL.md §14).
//!
//! A use is counted only where a value is handed out. A read must take microseconds, so counts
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

use self::totals::{Addition, Totals};
use crate::{
    model::{
        codec::Coded,
        id::{GrantId, LogId, RelationshipId},
        limits::{SELECTORS_MAX, USED_REPORT_EVERY},
        time::{Now, Timestamp},
    },
    peer::{
        budget::{Budget, ROW_BYTES},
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
        command::{Direction, PeerState},
        store::StoreResult,
        table::Key,
        tx::{StepResult, Tx},
    },
    wire::{
        body::{UseLine, Used, WireBody},
        extras::{DownloadedLines, Extras, PassedTo, ReadReason, UseNote, UseNotes},
        kind::EntryKind,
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

/// Once this many counts wait for one peer, further reads are counted without their reason, so that
/// all still fit in one report.
const REASONS_MAX: usize = SELECTORS_MAX / 2;

/// The reason that a download's lines carry for a lender whose program does not know
/// [`DownloadedLines`].
const DOWNLOAD_REASON: &str = "downloaded as a file / téléchargé dans un fichier";
/// It stands in the key of a download's count, in place of a reason's tag. No reason that a reader
/// gives can have it.
const DOWNLOAD_TAG: [u8; 16] = [0; 16];
/// The same for the note that a system keeps a grant's values.
const KEPT_TAG: [u8; 16] = [1; 16];
/// The key of a stored report has this byte more if it is about a download. Older releases still
/// read the row.
const DOWNLOAD_MARK: u8 = 1;

/// What a line of a report counts against the budget. It is as little as it takes to name it, so
/// that years of hourly reports fit.
const LINE_BYTES: u64 = 8;

/// Whether the report under this key is about a download.
fn is_download(key: &Key) -> bool {
    const UNMARKED_BYTES: usize = 1 + 16 + 16 + 8 + 2;
    key.as_bytes().len() > UNMARKED_BYTES
}

/// The grants that lines of reports name, each read once.
#[derive(Default)]
struct Grants(BTreeMap<(RelationshipId, GrantId), Option<Grant>>);

impl Grants {
    /// The grant of a line, if it exists and has the line's selector.
    fn with_line(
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
            .filter(|grant| grant.lent(line.selector).is_some()))
    }
}

/// One line of a report, with its note and where its values went.
type Line = (UseLine, UseNote, Went);

#[derive(Clone, PartialEq)]
enum Went {
    Nowhere,
    IntoFile,
    To(String),
}

/// Reports that these selectors are handed to a recipient. The entry is written at once, also for a
/// peer that is away, so that it is durable with the answer and no confirmation of a purge
/// overtakes it.
pub(crate) fn report_passed(
    tx: &mut Tx<'_>,
    peer: &Relationship,
    grant: &mut Grant,
    places: &[u16],
    [to, reason]: [&str; 2],
) -> StepResult<()> {
    let at = tx.wall();
    let note = UseNote {
        reason: reason.to_owned(),
        kept: false,
    };
    let mut lines = Vec::new();
    for &selector in places {
        grant.note_passed(to, selector, at);
        lines.push(UseLine {
            grant: grant.id,
            selector,
            purpose: grant.purpose.clone(),
            count: 1,
            from: at,
            to: at,
        });
    }

    grant.uses = grant.uses.saturating_add(places.len() as u64);
    grant.last_use = Some(at);
    grant.save(tx);
    let notes = (!reason.is_empty()).then(|| UseNotes(vec![note.clone(); places.len()]));
    let extras = Extras::of(notes.as_ref()).with(&PassedTo(to.to_owned()));
    let sequence = log::append_with(
        tx,
        peer,
        &Used {
            lines: lines.clone(),
        },
        &extras,
        None,
    )?;

    let lines = lines
        .into_iter()
        .map(|line| (line, note.clone(), Went::To(to.to_owned())))
        .collect();
    let log = log::own(tx, peer)?.log;
    Ok(keep(tx, peer, log, sequence, Direction::Held, at, lines)?)
}

/// The recipient whose handing over this entry of a log reports.
pub(crate) fn passed_to(
    tx: &Tx<'_>,
    peer: RelationshipId,
    log: LogId,
    sequence: u64,
) -> StoreResult<Option<String>> {
    Ok(tx
        .get::<Report>(&Key::use_report(peer, log, sequence, 0))?
        .and_then(|report| report.passed_to))
}

/// The selectors of ours that an entry of the peer reports as downloaded.
pub(crate) fn downloaded_in(names: &Names<'_, '_>, wire: &WireBody) -> StoreResult<Vec<String>> {
    let Ok((body, extras)) = Used::read(&wire.bytes) else {
        return Ok(Vec::new());
    };
    let indexes = extras.get::<DownloadedLines>().unwrap_or_default().0;
    let lines = indexes
        .into_iter()
        .filter_map(|index| body.lines.get(usize::from(index)));
    let places = Vec::from_iter(lines.map(|line| (line.grant, line.selector)));
    Ok(names.of_grants("log-used", &places)?.selectors)
}

/// Counts a download of these selectors. Unlike a read, it goes into the store at once.
pub(crate) fn count_download(tx: &mut Tx<'_>, grant: &Grant, places: &[u16]) -> StoreResult<()> {
    for place in places {
        let key = Key::uses(grant.relationship, grant.id, *place, DOWNLOAD_TAG);
        let now = tx.wall();
        let before = tx.get(&key)?.unwrap_or(Count {
            count: 0,
            from: now,
            to: now,
            reason: DOWNLOAD_REASON.into(),
        });
        tx.put(
            &key,
            &Count {
                count: before.count + 1,
                to: before.to.max(now),
                ..before
            },
        );
    }
    Ok(())
}

/// Notes that a system keeps this grant's values, until the next report tells the lender.
///
/// The note lies among the counts. A mirror's first fill writes one for every loan, and new rows
/// share the database's pages, while those of grants lie scattered.
pub(crate) fn note_kept(tx: &mut Tx<'_>, grant: &Grant) -> StoreResult<()> {
    let key = Key::uses(grant.relationship, grant.id, 0, KEPT_TAG);
    let now = tx.wall();
    if !tx.has(&key)? {
        tx.put(
            &key,
            &Count {
                count: 0,
                from: now,
                to: now,
                reason: String::new(),
            },
        );
    }
    Ok(())
}

/// The counts by grant, selector and reason.
type Counts = HashMap<(RelationshipId, GrantId, u16, String), Count>;

/// Counts in memory.
#[derive(Debug, Default)]
pub struct Uses {
    counts: Counts,
    since: Option<Duration>,
}

impl Uses {
    /// Counts one read. The reason is empty if the reader gave none.
    pub fn count(
        &mut self,
        relationship: RelationshipId,
        grant: GrantId,
        selector: u16,
        reason: &str,
        now: Now,
    ) {
        let fresh = Count {
            count: 0,
            from: now.wall,
            to: now.wall,
            reason: reason.to_owned(),
        };
        let count = self
            .counts
            .entry((relationship, grant, selector, reason.to_owned()))
            .or_insert(fresh);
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
        self.since = None;
        Self::store(tx, std::mem::take(&mut self.counts))
    }

    /// Reports all that was counted for a peer that has ended the relationship. The answer to its
    /// `Closed` may be the last message that reaches it.
    pub(crate) fn report_last(&mut self, tx: &mut Tx<'_>, peer: &Relationship) -> StepResult<()> {
        if peer.state != PeerState::Closed || !peer.may_be_told() {
            return Ok(());
        }

        // The counts of others stay in memory, where they survive if the peer makes this step fail.
        Self::store(
            tx,
            self.counts
                .extract_if(|(id, ..), _| *id == peer.id)
                .collect(),
        )?;
        report(tx, peer)
    }

    fn store(tx: &mut Tx<'_>, counts: Counts) -> StoreResult<Vec<RelationshipId>> {
        let mut concerned = Vec::new();
        // The counts are sorted, so that the writes do not depend on the hash map's random order.
        for ((relationship, grant, selector, _), mut count) in BTreeMap::from_iter(counts) {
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
        let Some(mut grant) = Grant::find(tx, relationship.id, grant_id)? else {
            continue;
        };

        if key.last_id() != KEPT_TAG {
            let line = UseLine {
                grant: grant_id,
                selector,
                purpose: grant.purpose.clone(),
                count: count.count,
                from: count.from,
                to: count.to,
            };

            let went = if key.last_id() == DOWNLOAD_TAG {
                Went::IntoFile
            } else {
                Went::Nowhere
            };
            lines.push((
                line,
                UseNote {
                    reason: count.reason,
                    kept: false,
                },
                went,
            ));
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

    let (counts, notes): (Vec<UseLine>, Vec<UseNote>) = lines
        .iter()
        .cloned()
        .map(|(line, note, _)| (line, note))
        .unzip();
    let downloaded = Vec::from_iter(
        (0..)
            .zip(&lines)
            .filter(|(_, line)| line.2 == Went::IntoFile)
            .map(|(index, _)| index),
    );
    let downloaded = (!downloaded.is_empty()).then_some(DownloadedLines(downloaded));
    let notes = notes
        .iter()
        .any(|note| *note != UseNote::default())
        .then_some(UseNotes(notes));
    let body = Used { lines: counts };

    let sequence = log::append_with(
        tx,
        relationship,
        &body,
        &Extras::of(notes.as_ref()).with_some(downloaded),
        None,
    )?;
    let log = log::own(tx, relationship)?.log;
    Ok(keep(
        tx,
        relationship,
        log,
        sequence,
        Direction::Held,
        tx.wall(),
        lines,
    )?)
}

/// Adds a line without a count for each field that a system has begun to keep. What does not fit
/// goes into the next report.
fn add_kept(tx: &mut Tx<'_>, peer: &Relationship, lines: &mut Vec<Line>) -> StoreResult<()> {
    for mut grant in Grant::open_with(tx, peer.id)? {
        let places = grant.live_selectors();
        let at = tx.wall();
        if grant.kept == Kept::Untold && lines.len() + places.len() <= SELECTORS_MAX {
            lines.extend(places.into_iter().map(|selector| {
                let purpose = grant.purpose.clone();
                let line = UseLine {
                    grant: grant.id,
                    selector,
                    purpose,
                    count: 0,
                    from: at,
                    to: at,
                };

                (
                    line,
                    UseNote {
                        reason: String::new(),
                        kept: true,
                    },
                    Went::Nowhere,
                )
            }));
            grant.kept = Kept::Told;
            grant.save(tx);
        }
    }
    Ok(())
}

/// Stores the lines of an entry, and adds those about our own grants to the totals.
fn keep(
    tx: &mut Tx<'_>,
    relationship: &Relationship,
    log: LogId,
    sequence: u64,
    direction: Direction,
    at: Timestamp,
    lines: Vec<Line>,
) -> StoreResult<()> {
    let mut rows = Vec::new();
    for (index, (line, note, went)) in (0..).zip(lines) {
        let key = Key::use_report(relationship.id, log, sequence, index);
        let (key, passed_to) = match went {
            Went::Nowhere => (key, None),
            Went::IntoFile => (key.and(&[DOWNLOAD_MARK]), None),
            Went::To(name) => (key, Some(name)),
        };
        rows.push((
            key,
            Report {
                at,
                direction,
                line,
                note,
                passed_to,
            },
        ));
    }

    // This comes before the rows are stored, since missing totals are made from the stored rows.
    if direction == Direction::Given && !rows.is_empty() {
        let mut grants = Grants::default();
        let mut addition = Addition::default();
        for (key, report) in &rows {
            if let Some(grant) = grants.with_line(tx, relationship.id, &report.line)? {
                addition.push(grant, report, is_download(key));
            }
        }
        let mut totals = Totals::of(tx, relationship)?;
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
pub(crate) fn answered(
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
    let line = UseLine {
        grant: grant.id,
        selector,
        purpose: grant.purpose.clone(),
        count: 1,
        from: at,
        to: at,
    };
    let log = log::own(tx, relationship)?.log;

    keep(
        tx,
        relationship,
        log,
        sequence,
        Direction::Given,
        at,
        vec![(line, note, Went::Nowhere)],
    )?;

    grant_history::of_selectors(
        tx,
        relationship,
        "used",
        grant,
        &[usize::from(selector)].into(),
        at,
    );
    Ok(())
}

impl EntryHandler for Used {
    type Row = ();
    const LINES: Lines = &[
        ("log-used", &["selectors", "count"]),
        ("log-kept", &["selectors"]),
        ("log-used-and-kept", &["selectors", "count", "kept"]),
    ];
    // A report may cross the end of the relationship.
    const AFTER_END: AfterEnd = AfterEnd::UnlessFrozen;

    fn allowed(&self, _: &Tx<'_>, _: &Relationship) -> StoreResult<Option<()>> {
        Ok(Some(()))
    }

    fn apply(
        said: &Authorized<Self>,
        (): (),
        peer: &mut Relationship,
        tx: &mut Tx<'_>,
    ) -> StepResult<()> {
        // After the end only a last few reports are to come, so a line counts in full.
        let line_bytes = if peer.state == PeerState::Closed {
            ROW_BYTES
        } else {
            LINE_BYTES
        };
        if Budget::UseReports
            .charge(tx, peer, line_bytes * said.body().lines.len() as u64)?
            .is_none()
        {
            return Ok(());
        }

        let mut lines = Vec::new();
        let mut notes = said
            .extras()
            .get::<UseNotes>()
            .unwrap_or_default()
            .0
            .into_iter();
        let downloaded = said.extras().get::<DownloadedLines>().unwrap_or_default().0;
        let passed_to = said.extras().get::<PassedTo>().map(|passed| passed.0);

        for (index, line) in (0..).zip(&said.body().lines) {
            let note = notes.next().unwrap_or_default();
            let grant = Grant::find(tx, peer.id, line.grant)?;
            let known = grant.filter(|grant| {
                grant.direction == Direction::Given && grant.lent(line.selector).is_some()
            });
            let Some(mut grant) = known else { continue };

            let place = [usize::from(line.selector)].into();
            let at = said.at().max(grant.not_before).min(tx.wall());
            let passed_to = passed_to
                .clone()
                .filter(|to| line.count > 0 && grant.note_passed(to, line.selector, at));
            if line.count > 0 {
                grant.uses = grant.uses.saturating_add(line.count);
                grant.last_use = Some(line.to.min(tx.wall()));
                grant.save(tx);
                grant_history::of_selectors(tx, peer, "used", &grant, &place, said.at());
            }

            // A line without a count says that a system keeps the value, whether or not its note
            // says so too.
            let note = UseNote {
                kept: note.kept || line.count == 0,
                ..note
            };
            if note.kept {
                grant_history::of_selectors(tx, peer, "kept", &grant, &place, said.at());
            }

            let is_download = downloaded.contains(&index);
            if is_download {
                downloads::heard(tx, &grant, line.selector);
            }

            let went = if is_download {
                Went::IntoFile
            } else {
                passed_to.map_or(Went::Nowhere, Went::To)
            };
            lines.push((line.clone(), note, went));
        }

        let log = log::theirs(tx, peer)?.log;
        Ok(keep(
            tx,
            peer,
            log,
            said.sequence(),
            Direction::Given,
            said.at(),
            lines,
        )?)
    }

    fn line(&self, names: &Names<'_, '_>) -> StoreResult<LogLine> {
        let places = |is_counted: bool| {
            let lines = self
                .lines
                .iter()
                .filter(|line| (line.count > 0) == is_counted);
            Vec::from_iter(lines.map(|line| (line.grant, line.selector)))
        };
        let kept = names.of_grants("log-kept", &places(false))?;
        let count = self
            .lines
            .iter()
            .map(|line| line.count)
            .fold(0, u64::saturating_add);
        if count == 0 {
            return Ok(kept);
        }

        let used = names
            .of_grants("log-used", &places(true))?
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

    fn concerns(&self, grant: GrantId) -> bool {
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
            let mut uses = Uses::default();
            for order in 0..300 {
                uses.count(
                    peers[0].ours,
                    GrantId::from_bytes([1; 16]),
                    0,
                    &format!("order {order}"),
                    tx.now,
                );
            }

            uses.write(tx).unwrap();
            tx.scan::<Count>(&Key::uses_of(peers[0].ours), None, SELECTORS_MAX)
                .unwrap()
        });
        assert_eq!(waiting.iter().map(|(_, row)| row.count).sum::<u64>(), 300);
    }
}
