//! Live reads in mode reference (`docs/protocol/lending.md` §13).
//!
//! The holder asks for each value, and the lender answers under a one-time key.

use allod_crypto::{SecretKey, Zeroizing};

use crate::{
    model::{
        codec::Coded,
        id::{GrantId, Pseudonym},
        path::Selector,
        relay::ComputedAnswer,
    },
    peer::{
        case::Case,
        entry_handler::{AfterEnd, Authorized, EntryHandler, LogContext, LogLine, LogMessages},
        log,
        relationship::Relationship,
        subject,
    },
    record,
    sharing::{
        cell, flight, gift,
        grant::{Grant, ReadCount},
        reading, usage,
    },
    step::{
        command::{Direction, Mode},
        store::StoreResult,
        tx::{Misbehaviour, Note, StepResult, Tx},
    },
    wire::body::{Read, Served, ServedOutcome, ServedPayload},
};

/// How many records are read at a time in the search for a pseudonym.
const RECORDS_PER_PAGE: usize = 500;

impl EntryHandler for Read {
    type Row = Grant;
    const LINES: LogMessages = &[("log-read", &["selectors"])];
    const AFTER_END: AfterEnd = AfterEnd::Ignored;

    fn authorize(&self, tx: &Tx<'_>, peer: &Relationship) -> StoreResult<Option<Grant>> {
        Grant::find_with_direction(tx, peer.id, self.grant, Direction::Given)
    }

    fn apply(
        entry: &Authorized<Self>,
        grant: Grant,
        peer: &mut Relationship,
        tx: &mut Tx<'_>,
    ) -> StepResult<()> {
        serve(tx, peer, grant, entry)
    }

    fn log_line(&self, names: &LogContext<'_, '_>) -> StoreResult<LogLine> {
        names.grant_line("log-read", self.grant, [self.selector])
    }

    fn concerns_grant(&self, grant: GrantId) -> bool {
        self.grant == grant
    }
}

impl EntryHandler for Served {
    type Row = Grant;
    const LINES: LogMessages = &[
        ("log-served", &["selectors"]),
        ("log-served-nothing", &["selectors"]),
        ("log-served-refused", &["selectors"]),
        ("log-served-too-many", &["selectors", "count"]),
    ];
    const AFTER_END: AfterEnd = AfterEnd::Ignored;

    fn authorize(&self, tx: &Tx<'_>, peer: &Relationship) -> StoreResult<Option<Grant>> {
        Grant::find_with_direction(tx, peer.id, self.grant, Direction::Held)
    }

    /// Decrypts the lender's answer to our live read, and passes it to the engine for the reader
    /// that waits. The value is not stored.
    fn apply(
        entry: &Authorized<Self>,
        grant: Grant,
        peer: &mut Relationship,
        tx: &mut Tx<'_>,
    ) -> StepResult<()> {
        let value = match (entry.body().outcome, entry.payload()) {
            (ServedOutcome::Value { version }, Some(_)) => {
                Some(Box::new(reading::open_served(peer, &grant, entry, version)))
            }
            _ => None,
        };
        tx.note(Note::Served {
            peer: peer.id,
            body: entry.body().clone(),
            at: entry.at(),
            value,
        });
        Ok(())
    }

    fn log_line(&self, names: &LogContext<'_, '_>) -> StoreResult<LogLine> {
        let line = |id| names.grant_line(id, self.grant, [self.selector]);
        match self.outcome {
            ServedOutcome::Value { .. } => line("log-served"),
            ServedOutcome::Nothing => line("log-served-nothing"),
            ServedOutcome::Refused => line("log-served-refused"),
            ServedOutcome::TooMany { refused } => {
                Ok(line("log-served-too-many")?.fact("count", refused))
            }
        }
    }

    fn concerns_grant(&self, grant: GrantId) -> bool {
        self.grant == grant
    }
}

/// Answers a live read with the current value, if the grant and its rate limit allow it.
fn serve(
    tx: &mut Tx<'_>,
    relationship: &Relationship,
    mut grant: Grant,
    entry: &Authorized<Read>,
) -> StepResult<()> {
    let read = entry.body().clone();
    // The rate limit counts the reads in each hour since the Unix epoch.
    let hour = tx.wall().as_millis() / 3_600_000;
    if grant.reads.hour != hour {
        grant.reads = ReadCount {
            hour,
            served: 0,
            refused: 0,
        };
    }

    let lent = grant.live_at(read.selector).cloned();
    let is_lending = grant.is_active(tx.wall()) && relationship.may_receive_values();
    let is_allowed = grant.mode == Mode::Reference && is_lending && lent.is_some();
    let mut payload = None;
    let outcome = if !is_allowed || grant.reads.served >= grant.reads_per_hour {
        grant.reads.refused += 1;
        let refused = grant.reads.refused;
        if refused > 1 {
            // Only one refusal per hour is logged, so that the peer cannot inflate our log.
            grant.save(tx);
            return Ok(());
        }

        if is_allowed {
            ServedOutcome::TooMany { refused }
        } else {
            ServedOutcome::Refused
        }
    } else {
        grant.reads.served += 1;
        let lent = lent.ok_or(Misbehaviour::Malformed)?;
        match current_value(tx, relationship, &grant, &lent.selector, read.record)? {
            None => ServedOutcome::Nothing,
            Some(present) => {
                let version = grant.next_version();
                payload = Some(seal_answer(
                    tx,
                    relationship,
                    &grant,
                    &read,
                    version,
                    present,
                ));
                ServedOutcome::Value { version }
            }
        }
    };

    let body = Served {
        grant: grant.id,
        selector: read.selector,
        record: read.record,
        nonce: read.nonce,
        outcome,
    };
    let sequence = log::append(
        tx,
        relationship,
        &body,
        payload.as_ref().map(|payload| payload.as_slice()),
    )?;

    if let ServedOutcome::Value { version } = outcome {
        flight::drop_oldest_answers(tx, relationship, &mut grant)?;
        flight::mark_in_flight(tx, relationship, &mut grant, sequence)?;
        grant.delivered_through = grant.delivered_through.max(version);
        grant.last_use = Some(tx.wall());

        // The sum includes the peer's own reports, which may hold any number.
        grant.uses = grant.uses.saturating_add(1);
        usage::record_live_read(
            tx,
            relationship,
            &grant,
            read.selector,
            sequence,
            entry.extras().get(),
        )?;
    }

    grant.save(tx);
    Ok(())
}

/// Seals a value under a one-time key. Returns the payload, which holds the key and the cell.
fn seal_answer(
    tx: &mut Tx<'_>,
    relationship: &Relationship,
    grant: &Grant,
    read: &Read,
    version: u64,
    present: record::VersionedValue,
) -> Zeroizing<Vec<u8>> {
    let key = SecretKey::random(tx.rng);
    // Answers to live reads are bound to the reserved epoch `u32::MAX`.
    let binding = grant.cell_binding(
        relationship,
        read.selector,
        read.record,
        (u32::MAX, version),
    );
    let cell = cell::seal_cell(&key, &binding, present, grant.not_before, tx);
    let served = ServedPayload {
        key: *key.expose(),
        cell,
    };
    Zeroizing::new(served.encode())
}

/// Loads the value that a live read asks for. For a column, `record` is the record's pseudonym,
/// which is searched for among the records that the column covers. `None` if there is no such
/// value, or the peer may not have it.
fn current_value(
    tx: &Tx<'_>,
    relationship: &Relationship,
    grant: &Grant,
    selector: &Selector,
    record: Option<Pseudonym>,
) -> StepResult<Option<record::VersionedValue>> {
    match (selector, record) {
        (Selector::Field(path), None)
            if subject::load_subject(tx, &path.record)?.may_go_to(relationship.id, selector) =>
        {
            let Some(answer) = ComputedAnswer::from_path(path) else {
                return Ok(record::current_value(tx, &grant.source_of(path))?);
            };
            // An assistant reads the answer that it was lent, even if another month has begun
            // since.
            Ok(record::answers::find_newest(tx, answer, |fixed, _| {
                fixed.at <= grant.not_before
            })?)
        }
        (Selector::Column { kind, field }, Some(pseudonym)) => {
            let mut after = None;
            loop {
                let rows = record::scan_covered(
                    tx,
                    Some(relationship.id),
                    kind,
                    after.as_ref(),
                    RECORDS_PER_PAGE,
                )?;
                for row in &rows {
                    let path = row.path();
                    if relationship.pseudonym(&path) == pseudonym
                        && !gift::is_withheld(tx, grant, selector, &path)?
                    {
                        return Ok(record::current_value_in(tx, row, field)?);
                    }
                }

                match rows.last() {
                    Some(last) if rows.len() == RECORDS_PER_PAGE => {
                        after = Some(last.path());
                    }
                    _ => return Ok(None),
                }
            }
        }
        _ => Ok(None),
    }
}
