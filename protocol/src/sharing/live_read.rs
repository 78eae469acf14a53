//! Live reads in mode reference (docs/PROTOCOL.md §13).
//!
//! The holder asks for each value, and the lender answers under a one-time key.

use crate::{
    model::{
        codec::Coded,
        id::{GrantId, Pseudonym},
        market::ComputedAnswer,
        path::Selector,
    },
    peer::{
        about,
        case::Case,
        entry_handler::{AfterEnd, Authorized, EntryHandler, Lines, LogLine, Names},
        log,
        relationship::Relationship,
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

impl EntryHandler for Read {
    type Row = Grant;
    const LINES: Lines = &[("log-read", &["selectors"])];
    const AFTER_END: AfterEnd = AfterEnd::Ignored;

    fn allowed(&self, tx: &Tx<'_>, peer: &Relationship) -> StoreResult<Option<Grant>> {
        Grant::find_as(tx, peer.id, self.grant, Direction::Given)
    }

    fn apply(
        said: &Authorized<Self>,
        grant: Grant,
        peer: &mut Relationship,
        tx: &mut Tx<'_>,
    ) -> StepResult<()> {
        serve(tx, peer, grant, said)
    }

    fn line(&self, names: &Names<'_, '_>) -> StoreResult<LogLine> {
        names.of_grant("log-read", self.grant, [self.selector])
    }

    fn concerns(&self, grant: GrantId) -> bool {
        self.grant == grant
    }
}

impl EntryHandler for Served {
    type Row = Grant;
    const LINES: Lines = &[
        ("log-served", &["selectors"]),
        ("log-served-nothing", &["selectors"]),
        ("log-served-refused", &["selectors"]),
        ("log-served-too-many", &["selectors", "count"]),
    ];
    const AFTER_END: AfterEnd = AfterEnd::Ignored;

    fn allowed(&self, tx: &Tx<'_>, peer: &Relationship) -> StoreResult<Option<Grant>> {
        Grant::find_as(tx, peer.id, self.grant, Direction::Held)
    }

    fn apply(
        said: &Authorized<Self>,
        grant: Grant,
        peer: &mut Relationship,
        tx: &mut Tx<'_>,
    ) -> StepResult<()> {
        let value = match (said.body().outcome, said.payload()) {
            (ServedOutcome::Value { version }, Some(_)) => {
                Some(Box::new(reading::served(peer, &grant, said, version)))
            }
            _ => None,
        };
        tx.note(Note::Served {
            peer: peer.id,
            body: said.body().clone(),
            value,
        });
        Ok(())
    }

    fn line(&self, names: &Names<'_, '_>) -> StoreResult<LogLine> {
        let line = |id| names.of_grant(id, self.grant, [self.selector]);
        match self.outcome {
            ServedOutcome::Value { .. } => line("log-served"),
            ServedOutcome::Nothing => line("log-served-nothing"),
            ServedOutcome::Refused => line("log-served-refused"),
            ServedOutcome::TooMany { refused } => {
                Ok(line("log-served-too-many")?.fact("count", refused))
            }
        }
    }

    fn concerns(&self, grant: GrantId) -> bool {
        self.grant == grant
    }
}

/// Answers a live read with the current value, if the grant and its rate limit allow it.
fn serve(
    tx: &mut Tx<'_>,
    relationship: &Relationship,
    mut grant: Grant,
    order: &Authorized<Read>,
) -> StepResult<()> {
    let read = order.body().clone();
    let hour = tx.wall().as_millis() / 3_600_000;
    if grant.reads.hour != hour {
        grant.reads = ReadCount {
            hour,
            served: 0,
            refused: 0,
        };
    }

    let lent = grant.still_lent(read.selector).cloned();
    let lends = grant.is_active(tx.wall()) && relationship.gets_values();
    let allowed = grant.mode == Mode::Reference && lends && lent.is_some();
    let mut payload = None;
    let outcome = if !allowed || grant.reads.served >= grant.reads_per_hour {
        grant.reads.refused += 1;
        let refused = grant.reads.refused;
        if refused > 1 {
            // Only one refusal per hour is logged, so that the peer cannot inflate our log.
            grant.save(tx);
            return Ok(());
        }

        if allowed {
            ServedOutcome::TooMany { refused }
        } else {
            ServedOutcome::Refused
        }
    } else {
        grant.reads.served += 1;
        let lent = lent.ok_or(Misbehaviour::Malformed)?;
        match present_of(tx, relationship, &grant, &lent.selector, read.record)? {
            None => ServedOutcome::Nothing,
            Some(present) => {
                let version = grant.next_version();
                let key = allod_crypto::SecretKey::random(tx.rng);
                let place = grant.cell_place(
                    relationship,
                    read.selector,
                    read.record,
                    (u32::MAX, version),
                );
                let cell = cell::seal_cell(&key, &place, present, grant.not_before, tx);
                let served = ServedPayload {
                    key: *key.expose(),
                    cell,
                };
                payload = Some(allod_crypto::Zeroizing::new(served.encode()));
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
        flight::make_room_for_an_answer(tx, relationship, &mut grant)?;
        flight::note_flight(tx, relationship, &mut grant, sequence)?;
        grant.delivered_through = grant.delivered_through.max(version);
        grant.last_use = Some(tx.wall());

        // The sum includes the peer's own reports, which may hold any number.
        grant.uses = grant.uses.saturating_add(1);
        usage::answered(
            tx,
            relationship,
            &grant,
            read.selector,
            sequence,
            order.extras().get(),
        )?;
    }

    grant.save(tx);
    Ok(())
}

/// The current value behind a selector. For a column, `record` is the record's pseudonym.
fn present_of(
    tx: &Tx<'_>,
    relationship: &Relationship,
    grant: &Grant,
    selector: &Selector,
    record: Option<Pseudonym>,
) -> StepResult<Option<record::Present>> {
    match (selector, record) {
        (Selector::Field(path), None)
            if about::whose(tx, &path.record)?.goes_to(relationship.id, selector) =>
        {
            // An assistant reads the answer that it was lent, even if another month has begun
            // since.
            let lent = |answer| {
                record::answers::newest(tx, answer, |fixed, _| fixed.at <= grant.not_before)
            };
            Ok(ComputedAnswer::at(path).map_or_else(|| record::present(tx, path), lent)?)
        }
        (Selector::Column { kind, field }, Some(wanted)) => {
            let mut after = None;
            loop {
                let rows = record::covered(tx, Some(relationship.id), kind, after.as_ref(), 500)?;
                for row in &rows {
                    let path = row.path();
                    if relationship.pseudonym(&path) == wanted
                        && !gift::is_withheld(tx, grant, selector, &path)?
                    {
                        return Ok(record::present_in(tx, row, field)?);
                    }
                }

                match rows.last() {
                    Some(last) if rows.len() == 500 => {
                        after = Some(last.path());
                    }
                    _ => return Ok(None),
                }
            }
        }
        _ => Ok(None),
    }
}
