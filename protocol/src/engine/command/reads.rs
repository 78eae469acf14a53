//! Commands that read what a peer lends.

use crate::{
    back_office::audit,
    engine::{
        EngineState,
        pending_replies::{CopiesRead, LiveRead},
    },
    model::{
        audit::AuditAction,
        id::{Pseudonym, RelationshipId},
        limits::SHORT_TEXT_MAX_BYTES,
        path::{FieldName, FieldPath, Path},
        refusal::Refusal,
        time::Timestamp,
    },
    peer::{case::Case, concern::StoredConcerns, log, petname, relationship::Relationship},
    sharing::{
        grant::{self, Grant},
        reading::{self, ReadOutcome, overlap},
    },
    step::{
        command::{self, Command, Concern, FieldView, Page, PeerState, ReadContext, Ticket},
        tx::{StepError, StepResult, Tx},
    },
    wire::{
        body::Read,
        extras::{Extras, ReadReason},
    },
};

impl EngineState {
    /// Runs a `Get` of fields that a peer lends to us. The reply is delayed while the lender is
    /// dialled in three cases: for the first read of a run, since a revocation may be waiting; if
    /// the lease on our copy has expired; and for a live read from a lender that may be online
    /// without a session.
    pub(super) fn get_lent_fields(
        &mut self,
        tx: &mut Tx<'_>,
        ticket: Ticket,
        paths: Vec<Path>,
        peer: String,
        why: ReadContext,
    ) -> StepResult<()> {
        Refusal::check_length("reason", &why.reason, SHORT_TEXT_MAX_BYTES)?;
        if let Some(views) = self.read_from_cache(tx, &paths, &peer, &why)? {
            tx.reply(ticket, Ok(command::Get::box_output(views)));
            return Ok(());
        }

        let relationship = Relationship::resolve(tx, &peer)?;
        let id = relationship.id;
        // A read that waits for its lender is answered in a later step, which does not know who
        // asked.
        audit::note(tx, id, AuditAction::Read, why.purpose.as_ref(), &paths);

        let can_be_asked = relationship.state == PeerState::Paired && relationship.can_be_dialled();
        if can_be_asked && self.delayed_reads.should_delay(id) && !self.rests.is_resting(id) {
            self.delayed_reads
                .delay(ticket, id, peer, paths, why, tx.now.running);
            if !self.sessions.is_connected(id) {
                self.dialler.add(id, tx.now.running);
                self.dial_due_peers(tx)?;
            }
            return Ok(());
        }

        let outcome = self.read_from_lender(tx, ticket, &paths, &peer, &why);

        // A lease that has expired although the lender is connected may be due to a wrong clock.
        match outcome {
            Err(StepError::Refused(refusal @ Refusal::LeaseOver { .. }))
                if self.sessions.is_connected(id) =>
            {
                match StoredConcerns::load_or_default(tx, id)?.clock {
                    Some(Concern::ClockAhead { minutes } | Concern::ClockBehind { minutes }) => {
                        Err(Refusal::ClocksDiffer { peer, minutes }.into())
                    }
                    _ => Err(refusal.into()),
                }
            }
            Err(StepError::Refused(refusal @ Refusal::LeaseOver { .. })) if can_be_asked => {
                // The lender may be online with nothing to send. Any message from it renews the
                // lease.
                self.dialler.add(id, tx.now.running);
                self.call_if_resting(tx, &relationship);
                self.dial_due_peers(tx)?;
                let is_connecting =
                    self.dialler.is_dialling(id) || self.sessions.has_pending_hello(id);
                if is_connecting && self.delayed_reads.has_capacity() {
                    self.delayed_reads
                        .delay(ticket, id, peer, paths, why, tx.now.running);
                } else {
                    tx.reply(ticket, Err(refusal));
                }
                Ok(())
            }
            Err(StepError::Refused(Refusal::NoLiveAnswer { .. }))
                if can_be_asked
                    && self.may_be_visiting(id)
                    && self.delayed_reads.has_capacity() =>
            {
                self.delayed_reads
                    .delay(ticket, id, peer, paths, why, tx.now.running);
                self.dialler.dial_now(id, tx.now.running);
                self.dial_due_peers(tx)
            }
            other => other,
        }
    }

    /// Reads lent fields through the in-memory cache, and counts and audits the read. `None` if any
    /// of them needs the slow path, and then nothing is counted.
    fn read_from_cache(
        &mut self,
        tx: &mut Tx<'_>,
        paths: &[Path],
        peer: &str,
        why: &ReadContext,
    ) -> StepResult<Option<Vec<FieldView>>> {
        // The cache finds a peer by its petname, but can't tell whether the company chose a name
        // that looks like a customer number. The slow path checks that.
        if petname::looks_like_customer_number(peer) {
            return Ok(None);
        }
        let Some(lender) = self.cache.find_peer(tx, peer)? else {
            return Ok(None);
        };
        if lender.can_be_asked && self.delayed_reads.should_delay(lender.id) {
            return Ok(None);
        }

        let peer_time = self.sessions.peer_time(lender.id, tx.now.running);
        let mut readings = Vec::with_capacity(paths.len());
        let mut sources = Vec::new();
        for path in paths {
            let Path::Field(path) = path else {
                return Ok(None);
            };

            let Some(reading) =
                self.cache
                    .read(tx, lender.id, path, why.purpose.as_ref(), peer_time)?
            else {
                return Ok(None);
            };
            if paths.len() > 1 {
                sources.push((path, reading.grant));
            }
            readings.push(reading);
        }

        // The slow path checks an address whose parts come from different grants.
        if !overlap::mixed_address_parts(&sources).is_empty() {
            return Ok(None);
        }

        for reading in &readings {
            self.uses.count_read(
                lender.id,
                reading.grant,
                reading.selector,
                &why.reason,
                tx.now,
            );
        }

        audit::note(
            tx,
            lender.id,
            AuditAction::Read,
            why.purpose.as_ref(),
            paths,
        );
        Ok(Some(
            readings.into_iter().map(|reading| reading.view).collect(),
        ))
    }

    /// Answers the reads that waited for a peer, once it has synced or proved unreachable.
    pub(in crate::engine) fn release_delayed_reads(
        &mut self,
        tx: &mut Tx<'_>,
        id: RelationshipId,
    ) -> StepResult<()> {
        for read in self.delayed_reads.release(id) {
            match self.read_from_lender(tx, read.ticket, &read.paths, &read.peer, &read.why) {
                Err(StepError::Refused(refusal)) => tx.reply(read.ticket, Err(refusal)),
                other => other?,
            }
        }
        Ok(())
    }

    /// Reads fields that a peer lends, and replies to the command. Each comes from our stored copy,
    /// or is requested from the lender if its grant allows no copy. In that case the reply waits
    /// for the lender's answers.
    fn read_from_lender(
        &mut self,
        tx: &mut Tx<'_>,
        ticket: Ticket,
        paths: &[Path],
        peer: &str,
        why: &ReadContext,
    ) -> StepResult<()> {
        let relationship = Relationship::resolve(tx, peer)?;
        let peer_time = self.sessions.peer_time(relationship.id, tx.now.running);
        let fields = expand_to_fields(tx, &relationship, peer, paths, why, peer_time)?;

        let mut views: Vec<Option<FieldView>> = Vec::with_capacity(fields.len());
        let mut live_fields = Vec::new();
        let mut counted = Vec::new();
        let mut all_sources = Vec::new();
        let mut sources = Vec::new();
        let mut empty_line = None;
        for path in &fields {
            let purpose = why.purpose.as_ref();
            let outcome = match reading::read(tx, &relationship, path, purpose, peer_time) {
                Err(StepError::Refused(refusal @ Refusal::EmptyLine { .. })) => {
                    empty_line = Some(refusal);
                    continue;
                }
                Ok(ReadOutcome::Live { .. }) if why.copies_only => continue,
                outcome => outcome?,
            };
            all_sources.push((path, outcome.grant()));
            // The fields of a whole record make one address, but a part that is named beside them
            // may not fit it.
            let names_part = |named: &Path| match named {
                Path::Field(named) => {
                    named.record == path.record && overlap::is_address_part(named)
                }
                Path::Record(_) => false,
            };
            if paths.iter().any(names_part) {
                sources.push((path, outcome.grant()));
            }

            match outcome {
                ReadOutcome::Value {
                    view,
                    grant,
                    selector,
                } => {
                    counted.push((grant, selector));
                    views.push(Some(*view));
                }
                ReadOutcome::Live {
                    grant,
                    selector,
                    record,
                } => {
                    live_fields.push(LiveField {
                        index: views.len(),
                        grant: *grant,
                        selector,
                        record,
                        path: path.to_string(),
                    });
                    views.push(None);
                }
            }
        }
        overlap::require_one_address(tx, &relationship, &all_sources)?;
        overlap::require_consistent_address(tx, &relationship, &sources)?;
        // Empty lines of an address are left out, unless nothing else was asked for.
        if views.is_empty()
            && let Some(refusal) = empty_line
        {
            return Err(refusal.into());
        }

        if live_fields.is_empty() {
            for (grant, selector) in counted {
                self.uses
                    .count_read(relationship.id, grant, selector, &why.reason, tx.now);
            }
            let views = views.into_iter().flatten().collect();
            tx.reply(ticket, Ok(command::Get::box_output(views)));
            return Ok(());
        }

        self.require_live_lender(&relationship, peer)?;
        require_reads_left(&live_fields, current_hour(tx), peer)?;

        let copies = CopiesRead {
            selectors: counted,
            reason: why.reason.clone(),
        };
        let get = self.replies.start_get(tx, ticket, views, copies, peer);
        let reason = (!why.reason.is_empty()).then(|| ReadReason(why.reason.clone()));
        let extras = Extras::from_option(reason.as_ref());
        for field in live_fields {
            self.send_live_read(tx, &relationship, get, field, &extras)?;
        }
        Ok(())
    }

    /// Refuses a live read from a lender that is not connected.
    fn require_live_lender(&self, lender: &Relationship, name: &str) -> Result<(), Refusal> {
        if !self.sessions.is_connected(lender.id) {
            return Err(Refusal::NoLiveAnswer {
                peer: name.to_owned(),
            });
        }
        Ok(())
    }

    /// Asks the lender for one field of the pending command `get`, and counts that against the
    /// grant's hourly limit.
    fn send_live_read(
        &mut self,
        tx: &mut Tx<'_>,
        lender: &Relationship,
        get: u64,
        field: LiveField,
        extras: &Extras,
    ) -> StepResult<()> {
        let LiveField {
            index,
            grant,
            selector,
            record,
            path,
        } = field;

        // An earlier field may have changed the grant's row.
        let mut grant = Grant::find(tx, lender.id, grant.id)?.unwrap_or(grant);
        let hour = current_hour(tx);
        if grant.reads.hour != hour {
            grant.reads = grant::ReadCount {
                hour,
                served: 0,
                refused: 0,
            };
        }
        grant.reads.served += 1;
        grant.save(tx);

        let nonce = tx.random_bytes();
        let body = Read {
            grant: grant.id,
            selector,
            record,
            nonce,
        };
        log::append_with_extras(tx, lender, &body, extras, None)?;

        let read = LiveRead {
            get,
            index,
            relationship: lender.id,
            grant: grant.id,
            selector,
            record,
            path,
            is_address_line: !grant.address_indexes(selector).is_empty(),
            may_be_empty: grant.lends_whole_address(selector),
        };
        self.replies.start_live_read(nonce, read);
        Ok(())
    }
}

/// A field whose grant allows no copy, so that it has to be read from the lender.
struct LiveField {
    /// Its position among the fields of the reply.
    index: usize,
    grant: Grant,
    selector: u16,
    record: Option<Pseudonym>,
    path: String,
}

/// Replaces each record's path by the paths of the fields that the lender lends of it.
fn expand_to_fields(
    tx: &Tx<'_>,
    lender: &Relationship,
    name: &str,
    paths: &[Path],
    why: &ReadContext,
    peer_time: Option<Timestamp>,
) -> StepResult<Vec<FieldPath>> {
    let mut fields = Vec::new();
    for path in paths {
        let record = match path {
            Path::Field(path) => {
                fields.push(path.clone());
                continue;
            }
            Path::Record(record) => record,
        };

        let listing = reading::list(
            tx,
            lender,
            Some(&record.kind),
            Some(record),
            why.purpose.as_ref(),
            peer_time,
            &Page::ALL,
        )?;
        let count_before = fields.len();
        for field in listing.items.into_iter().flat_map(|view| view.fields) {
            let field =
                FieldName::parse(&field).map_err(|error| Refusal::bad_path(&field, &error))?;
            fields.push(record.field(field));
        }

        if fields.len() == count_before {
            let peer = name.to_owned();
            let record = record.to_string();
            return Err(Refusal::NothingOfRecord { peer, record }.into());
        }
    }
    Ok(fields)
}

/// Refuses live reads that together would exceed a grant's hourly limit.
fn require_reads_left(fields: &[LiveField], hour: u64, peer: &str) -> Result<(), Refusal> {
    for (position, LiveField { grant, path, .. }) in fields.iter().enumerate() {
        let earlier = fields[..position]
            .iter()
            .filter(|other| other.grant.id == grant.id)
            .count();
        let served = if grant.reads.hour == hour {
            grant.reads.served as usize
        } else {
            0
        };

        if served + earlier >= grant.reads_per_hour as usize {
            return Err(Refusal::TooManyReads {
                peer: peer.to_owned(),
                path: path.clone(),
                most: u64::from(grant.reads_per_hour),
            });
        }
    }
    Ok(())
}

/// The whole hours since the Unix epoch, which name the window of the hourly limit on live reads.
fn current_hour(tx: &Tx<'_>) -> u64 {
    tx.wall().as_millis() / 3_600_000
}
