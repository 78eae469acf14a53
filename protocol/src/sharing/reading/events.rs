//! Tells watchers which lent records a step has changed, or has made readable or unreadable.
//!
//! Many things decide what can be read: the grant, the relationship's state, the lender's newest
//! head, and the time. So the end of a step compares what was readable with what is, and the code
//! that changes those things need not report it. Only the code that writes cells names them.
//!
//! Time passes without a step. A lender's [`LoanCheck`] therefore wakes the engine when its first
//! loan may stop being readable.

use std::{collections::BTreeMap, time::Duration};

use serde::{Deserialize, Serialize};

use super::{
    choice::{Denial, find_denial},
    is_listable, is_readable, overlap, parse_pseudonym, relationship_now,
};
use crate::{
    back_office::feed,
    model::{
        codec::Coded,
        id::{GrantId, Pseudonym, RelationshipId},
        limits::{LEASE_MIN, RECORD_EVENTS_MAX},
        path::{RecordId, RecordPath, Selector},
        time::Timestamp,
    },
    peer::{
        case::Case,
        log::{KnownHead, PeerLog},
        relationship::Relationship,
        watch_event::ChangedRecords,
    },
    sharing::{grant::Grant, grant_history},
    step::{
        command::{EventKind, Mode},
        deadline::{Deadline, LOAN_CHECK},
        store::StoreResult,
        table::{Key, Table},
        tx::{ChangedCell, Tx},
    },
};

/// Emits the events about all lent records that the step has changed. Call it once, at the step's
/// end. Returns the earliest deadline that it has scheduled.
pub(crate) fn emit_events(tx: &mut Tx<'_>) -> StoreResult<Option<Timestamp>> {
    let mut lenders = std::mem::take(&mut tx.changed_loans);
    for (key, _) in tx.written_keys() {
        if may_change_loans(tx, &key)? {
            lenders.entry(key.relationship_id()).or_default();
        }
    }

    let mut deadlines = Vec::new();
    for (lender, cells) in lenders {
        deadlines.extend(emit_for_lender(tx, lender, &cells)?);
    }
    Ok(deadlines.into_iter().min())
}

/// Whether the step's write to this key can change what is readable of its relationship.
fn may_change_loans(tx: &Tx<'_>, key: &Key) -> StoreResult<bool> {
    Ok(match Table::from_key(key.as_bytes()) {
        Some(Table::Relationships | Table::Incarnations) => tx.is_changed(key)?,
        Some(Table::Grants) if tx.is_changed(key)? => match tx.get::<Grant>(key)? {
            Some(grant) => is_held_loan(&grant),
            None => true,
        },
        Some(Table::TheirLogs) if *key == Key::their_log(key.relationship_id()) => {
            let before = tx.get_committed::<PeerLog>(key)?.and_then(|log| log.head);
            let after = tx.get::<PeerLog>(key)?.and_then(|log| log.head);
            before != after && !is_early_renewal(before, after, tx.wall())
        }
        _ => false,
    })
}

/// Whether a new head only extends leases of which none can have run out. That is so for nearly
/// all messages of a busy session, whose steps then load no grants.
fn is_early_renewal(before: Option<KnownHead>, after: Option<KnownHead>, wall: Timestamp) -> bool {
    let (Some(before), Some(after)) = (before, after) else {
        return false;
    };
    let is_extended = before.at <= after.at && before.until <= after.until;
    is_extended && wall <= before.at.after(LEASE_MIN).min(before.until)
}

fn is_held_loan(grant: &Grant) -> bool {
    grant.is_open_to_reads() && grant.mode != Mode::Give
}

/// Emits the events about one lender's records, and keeps its [`LoanCheck`] in time. Returns the
/// deadline that it has scheduled, if any.
fn emit_for_lender(
    tx: &mut Tx<'_>,
    lender: RelationshipId,
    cells: &[ChangedCell],
) -> StoreResult<Option<Timestamp>> {
    // Watchers have not heard of anything that happened since the check was due.
    let check = LoanCheck::find(tx, lender)?;
    let reported_until = check.map_or(Timestamp::NEVER, LoanCheck::moment_before);
    let before = Loans::load(&tx.before_step(), lender, reported_until)?;
    let after = Loans::load(tx, lender, Timestamp::NEVER)?;

    let mut changed = ChangedRecords::default();
    before.add_absent_from(&after, &tx.before_step(), &mut changed)?;
    after.add_absent_from(&before, tx, &mut changed)?;
    for cell in cells {
        after.add_cell(cell, &mut changed);
    }

    if let Some(peer) = after.peer.as_ref().or(before.peer.as_ref()) {
        for grant in &after.lapsed {
            if before.readable.iter().any(|other| other.id == grant.id) {
                grant_history::emit_for_grant(tx, peer, EventKind::Lapsed, grant, tx.wall());
                // Her address may now be read from another of her loans.
                feed::mark_changed(tx, lender)?;
            }
        }
        changed.emit(tx, Some(peer), |tx, record, fields| {
            Ok(after.has_record(tx, record)?.then_some(fields))
        })?;
    }

    // A check that comes too early does no harm, and moving it at each renewal would cost writes.
    let first_end = after.first_end();
    if let Some(check) = check {
        if after.now < check.due && first_end.is_some_and(|end| check.due <= end) {
            return Ok(None);
        }
        check.cancel(tx, lender);
    }
    if let Some(due) = first_end {
        LoanCheck { due }.schedule(tx, lender);
    }
    Ok(first_end)
}

/// Schedules the [`LoanCheck`] of a lender who has readable loans, unless an earlier one stands.
pub(crate) fn reschedule_check(tx: &mut Tx<'_>, lender: RelationshipId) -> StoreResult<()> {
    let Some(due) = Loans::load(tx, lender, Timestamp::NEVER)?.first_end() else {
        return Ok(());
    };
    match LoanCheck::find(tx, lender)? {
        Some(check) if check.due <= due => return Ok(()),
        Some(check) => check.cancel(tx, lender),
        None => {}
    }
    LoanCheck { due }.schedule(tx, lender);
    Ok(())
}

/// What one peer lends us at one moment.
#[derive(Default)]
struct Loans {
    peer: Option<Relationship>,
    head: Option<KnownHead>,
    now: Timestamp,
    readable: Vec<Grant>,
    /// The grants that are unreadable only because their lease has run out.
    lapsed: Vec<Grant>,
}

impl Loans {
    /// Loads the loans as they are now, or as they were at `latest` if that is earlier.
    fn load(tx: &Tx<'_>, lender: RelationshipId, latest: Timestamp) -> StoreResult<Self> {
        let peer = Relationship::find(tx, lender)?;
        let mut loans = Self::default();
        if let Some(peer) = &peer
            && is_listable(tx, peer)?
        {
            let log = tx.get::<PeerLog>(&Key::their_log(lender))?;
            loans.head = log.and_then(|log| log.head);
            loans.now = relationship_now(tx.wall(), loans.head, None).min(latest);
            for grant in Grant::load_open_with(tx, lender)? {
                if is_readable(&grant, loans.now, loans.head) {
                    loans.readable.push(grant);
                } else if loans.has_lapsed(&grant) {
                    loans.lapsed.push(grant);
                }
            }
        }
        Ok(Self { peer, ..loans })
    }

    fn has_lapsed(&self, grant: &Grant) -> bool {
        let is_lapsed = |index: &u16| {
            let denial = find_denial(grant, *index, self.now, self.head);
            matches!(denial, Some(Denial::LeaseOver { .. }))
        };
        is_held_loan(grant) && grant.live_indexes().first().is_some_and(is_lapsed)
    }

    /// Each readable selector, as its grant and its index there.
    fn selectors(&self) -> impl Iterator<Item = (&Grant, u16)> {
        self.readable.iter().flat_map(|grant| {
            let indexes = grant.live_indexes().into_iter();
            indexes.map(move |index| (grant, index))
        })
    }

    /// Each readable selector as its grant's id and its index, and whether it supplies the value
    /// where grants overlap.
    fn standings(&self) -> BTreeMap<(GrantId, u16), bool> {
        let current = overlap::current_selectors(&Vec::from_iter(&self.readable));

        let mut standings = BTreeMap::new();
        for (grant, supplying) in self.readable.iter().zip(current) {
            for index in grant.live_indexes() {
                standings.insert((grant.id, index), supplying.contains(&index));
            }
        }
        standings
    }

    /// Adds the records under each selector that is readable here and not in `other`, or that
    /// supplies its value in only one of the two. `tx` must show the store from which these loans
    /// were loaded.
    fn add_absent_from(
        &self,
        other: &Self,
        tx: &Tx<'_>,
        changed: &mut ChangedRecords,
    ) -> StoreResult<()> {
        let here = self.standings();
        let in_other = other.standings();

        for (grant, index) in self.selectors() {
            let key = (grant.id, index);
            if here.get(&key) == in_other.get(&key) {
                continue;
            }

            let selector = grant.selector(index);
            if let Selector::Field(path) = selector {
                if has_value(tx, grant, index, None)? {
                    changed.add(&path.record, [path.field.clone()]);
                }
                continue;
            }

            // One record more than can be named is enough to make it the whole kind.
            let column = Key::cells_of(grant.scoped(), index);
            for (key, _) in tx.scan_raw(&column, None, RECORD_EVENTS_MAX + 1)? {
                add_value(selector, Some(key.cell_pseudonym()), changed);
            }
        }
        Ok(())
    }

    /// Adds the record of a cell that was written or deleted, if its selector is readable.
    fn add_cell(&self, cell: &ChangedCell, changed: &mut ChangedRecords) {
        let grant = self
            .readable
            .iter()
            .find(|grant| grant.scoped() == cell.grant);
        if let Some(lent) = grant.and_then(|grant| grant.live_at(cell.selector)) {
            add_value(&lent.selector, cell.record, changed);
        }
    }

    /// Whether any field of this record can be read.
    fn has_record(&self, tx: &Tx<'_>, record: &RecordPath) -> StoreResult<bool> {
        let pseudonym = parse_pseudonym(record.id.as_str());
        for (grant, index) in self.selectors() {
            let has_field = match grant.selector(index) {
                Selector::Field(path) => {
                    path.record == *record && has_value(tx, grant, index, None)?
                }
                Selector::Column { kind, .. } => {
                    *kind == record.kind
                        && pseudonym.is_some()
                        && has_value(tx, grant, index, pseudonym)?
                }
            };
            if has_field {
                return Ok(true);
            }
        }
        Ok(false)
    }

    /// The first moment at which one of the readable grants is unreadable, unless it is renewed.
    fn first_end(&self) -> Option<Timestamp> {
        let head = self.head.map(|head| (head.at, head.until));
        let ends = self.readable.iter().flat_map(|grant| {
            // A lease still holds in its last millisecond.
            let lapse = grant
                .lease_until(head)
                .map(|until| until.after(Duration::from_millis(1)));
            [lapse, grant.not_after]
        });
        ends.flatten().min()
    }
}

/// Whether a selector has a value, as a list of the lender's records would say. A single field
/// that is read live counts as having one.
fn has_value(
    tx: &Tx<'_>,
    grant: &Grant,
    index: u16,
    record: Option<Pseudonym>,
) -> StoreResult<bool> {
    if grant.mode == Mode::Reference {
        return Ok(record.is_none());
    }
    tx.has(&Key::cell(grant.scoped(), index, record))
}

/// Adds the field that a selector names. In a column, that is the field of `record`.
fn add_value(selector: &Selector, record: Option<Pseudonym>, changed: &mut ChangedRecords) {
    match (selector, record) {
        (Selector::Field(path), _) => changed.add(&path.record, [path.field.clone()]),
        (Selector::Column { kind, field }, Some(pseudonym)) => {
            let id = RecordId::parse(&pseudonym.to_full_string());
            let record = RecordPath {
                kind: kind.clone(),
                id: id.expect("a pseudonym is a record's id"),
            };
            changed.add(&record, [field.clone()]);
        }
        (Selector::Column { kind, .. }, None) => changed.add_kind(kind),
    }
}

/// When a lender's loans are looked at next. This row names the lender's one deadline for that, so
/// that no series of heads can make us store more of them.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
struct LoanCheck {
    due: Timestamp,
}

impl Coded for LoanCheck {}

impl LoanCheck {
    fn find(tx: &Tx<'_>, lender: RelationshipId) -> StoreResult<Option<Self>> {
        tx.get(&Key::loan_check(lender))
    }

    fn schedule(self, tx: &mut Tx<'_>, lender: RelationshipId) {
        tx.put(&Key::loan_check(lender), &self);
        Deadline::new(lender, LOAN_CHECK).schedule(tx, self.due, lender);
    }

    fn cancel(self, tx: &mut Tx<'_>, lender: RelationshipId) {
        tx.delete(&Key::loan_check(lender));
        Deadline::new(lender, LOAN_CHECK).cancel(tx, self.due, lender);
    }

    /// The last moment at which no loan had ended.
    fn moment_before(self) -> Timestamp {
        Timestamp::from_millis(self.due.as_millis().saturating_sub(1))
    }
}
