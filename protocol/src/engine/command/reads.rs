//! Commands that read what a peer lends.

use crate::{
    engine::{
        Live,
        waits::{Copies, LiveRead},
    },
    model::{
        audit::Deed,
        id::RelationshipId,
        limits::SHORT_TEXT_MAX_BYTES,
        path::{FieldName, FieldPath, Path},
        refusal::Refusal,
    },
    peer::{case::Case, concern::Noted, log, petname, relationship::Relationship},
    sharing::{
        audit,
        grant::{self, Grant},
        reading::{self, ReadOutcome, overlap},
    },
    step::{
        command::{self, Command, Concern, FieldView, Page, PeerState, Ticket, Why},
        tx::{StepError, StepResult, Tx},
    },
    wire::{
        body::Read,
        extras::{Extras, ReadReason},
    },
};

impl Live {
    /// Reads what a peer lends, after giving the peer a chance to deliver a revocation.
    pub(super) fn get_in_time(
        &mut self,
        tx: &mut Tx<'_>,
        ticket: Ticket,
        paths: Vec<Path>,
        peer: String,
        why: Why,
    ) -> StepResult<()> {
        Refusal::check_length("reason", &why.reason, SHORT_TEXT_MAX_BYTES)?;
        if let Some(views) = self.get_cached(tx, &paths, &peer, &why)? {
            tx.reply(ticket, Ok(command::Get::output(views)));
            return Ok(());
        }

        let relationship = Relationship::named(tx, &peer)?;
        let id = relationship.id;
        // A read that waits for its lender is answered in a later step, which does not know who
        // asked.
        audit::note(tx, id, Deed::Read, why.purpose.as_ref(), &paths);
        let can_be_asked = relationship.state == PeerState::Paired && relationship.can_be_dialled();
        if can_be_asked && self.first_word.is_awaited(id) {
            self.first_word
                .wait(ticket, id, peer, paths, why, tx.now.running);
            if !self.sessions.is_live(id) {
                self.dialler.want(id, tx.now.running);
                self.dial(tx)?;
            }
            return Ok(());
        }

        let outcome = self.get_from(tx, ticket, &paths, &peer, &why);
        if let Err(StepError::Refused(Refusal::LeaseOver { .. })) = outcome
            && let Some(until) = relationship.doubts.paused_until
        {
            return Err(Refusal::LenderPaused { peer, until }.into());
        }

        match outcome {
            Err(StepError::Refused(refusal @ Refusal::LeaseOver { .. }))
                if self.sessions.is_live(id) =>
            {
                match Noted::of(tx, id)?.clock {
                    Some(Concern::ClockAhead { minutes } | Concern::ClockBehind { minutes }) => {
                        Err(Refusal::ClocksDiffer { peer, minutes }.into())
                    }
                    _ => Err(refusal.into()),
                }
            }
            Err(StepError::Refused(refusal @ Refusal::LeaseOver { .. })) if can_be_asked => {
                // The lender may be online with nothing to send. Any message from it renews the
                // lease.
                self.dialler.want(id, tx.now.running);
                self.dial(tx)?;
                let is_called = self.dialler.is_dialling(id) || self.sessions.is_greeting(id);
                if is_called && self.first_word.has_room() {
                    self.first_word
                        .wait(ticket, id, peer, paths, why, tx.now.running);
                } else {
                    tx.reply(ticket, Err(refusal));
                }
                Ok(())
            }
            Err(StepError::Refused(Refusal::NoLiveAnswer { .. }))
                if can_be_asked && self.may_be_visiting(id) && self.first_word.has_room() =>
            {
                self.first_word
                    .wait(ticket, id, peer, paths, why, tx.now.running);
                self.dialler.hurry(id, tx.now.running);
                self.dial(tx)
            }
            other => other,
        }
    }

    /// Reads fields through the cache. `None` if any of them needs the slow path.
    fn get_cached(
        &mut self,
        tx: &mut Tx<'_>,
        paths: &[Path],
        peer: &str,
        why: &Why,
    ) -> StepResult<Option<Vec<FieldView>>> {
        // The cache knows petnames, but not who chose them.
        if petname::looks_like_number(peer) {
            return Ok(None);
        }
        let Some(known) = self.cache.peer(tx, peer)? else {
            return Ok(None);
        };
        if known.can_be_asked && self.first_word.is_awaited(known.id) {
            return Ok(None);
        }

        let heard = self.sessions.time_at_least(known.id, tx.now.running);
        let mut readings = Vec::with_capacity(paths.len());
        let mut sources = Vec::new();
        for path in paths {
            let Path::Field(path) = path else {
                return Ok(None);
            };

            let Some(reading) = self
                .cache
                .read(tx, known.id, path, why.purpose.as_ref(), heard)?
            else {
                return Ok(None);
            };
            if paths.len() > 1 {
                sources.push((path, reading.grant));
            }
            readings.push(reading);
        }

        if !overlap::from_several_loans(&sources).is_empty() {
            return Ok(None);
        }

        for reading in &readings {
            self.uses.count(
                known.id,
                reading.grant,
                reading.selector,
                &why.reason,
                tx.now,
            );
        }

        audit::note(tx, known.id, Deed::Read, why.purpose.as_ref(), paths);
        Ok(Some(
            readings.into_iter().map(|reading| reading.view).collect(),
        ))
    }

    /// Answers the reads that waited for a peer, once it has synced or proved unreachable.
    pub(in crate::engine) fn release_reads_of(
        &mut self,
        tx: &mut Tx<'_>,
        id: RelationshipId,
    ) -> StepResult<()> {
        for read in self.first_word.had(id) {
            match self.get_from(tx, read.ticket, &read.paths, &read.peer, &read.why) {
                Err(StepError::Refused(refusal)) => tx.reply(read.ticket, Err(refusal)),
                other => other?,
            }
        }
        Ok(())
    }

    /// Reads what a peer lends: from our copy where there is one, live where the grant allows no
    /// copy.
    fn get_from(
        &mut self,
        tx: &mut Tx<'_>,
        ticket: Ticket,
        paths: &[Path],
        peer: &str,
        why: &Why,
    ) -> StepResult<()> {
        let relationship = Relationship::named(tx, peer)?;
        let heard = self.sessions.time_at_least(relationship.id, tx.now.running);
        let mut wanted: Vec<FieldPath> = Vec::new();
        for path in paths {
            match path {
                Path::Field(path) => wanted.push(path.clone()),
                Path::Record(record) => {
                    let listed = reading::list(
                        tx,
                        &relationship,
                        Some(&record.kind),
                        Some(record),
                        why.purpose.as_ref(),
                        heard,
                        &Page::ALL,
                    )?;
                    let fields = listed.items.into_iter().flat_map(|view| view.fields);
                    let before = wanted.len();
                    for field in fields {
                        let field = FieldName::parse(&field)
                            .map_err(|error| Refusal::bad_path(&field, &error))?;
                        wanted.push(record.field(field));
                    }

                    if wanted.len() == before {
                        let peer = peer.to_owned();
                        let record = record.to_string();
                        return Err(Refusal::NothingOfRecord { peer, record }.into());
                    }
                }
            }
        }

        let mut views: Vec<Option<FieldView>> = Vec::with_capacity(wanted.len());
        let mut live = Vec::new();
        let mut counted = Vec::new();
        let mut sources = Vec::new();
        for path in &wanted {
            let outcome = reading::read(tx, &relationship, path, why.purpose.as_ref(), heard)?;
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
                    live.push((views.len(), *grant, selector, record, path.to_string()));
                    views.push(None);
                }
            }
        }

        overlap::require_whole(tx, &relationship, &sources)?;
        if live.is_empty() {
            for (grant, selector) in counted {
                self.uses
                    .count(relationship.id, grant, selector, &why.reason, tx.now);
            }
            tx.reply(
                ticket,
                Ok(command::Get::output(views.into_iter().flatten().collect())),
            );
            return Ok(());
        }

        if let Some(until) = relationship.doubts.paused_until {
            return Err(Refusal::LenderPaused {
                peer: peer.to_owned(),
                until,
            }
            .into());
        }

        if !self.sessions.is_live(relationship.id) {
            return Err(Refusal::NoLiveAnswer {
                peer: peer.to_owned(),
            }
            .into());
        }

        let hour = tx.wall().as_millis() / 3_600_000;
        for (place, (_, grant, _, _, path)) in live.iter().enumerate() {
            let earlier = live[..place]
                .iter()
                .filter(|(_, other, ..)| other.id == grant.id)
                .count();
            let served = if grant.reads.hour == hour {
                grant.reads.served as usize
            } else {
                0
            };

            if served + earlier >= grant.reads_per_hour as usize {
                let most = u64::from(grant.reads_per_hour);
                return Err(Refusal::TooManyReads {
                    peer: peer.to_owned(),
                    path: path.clone(),
                    most,
                }
                .into());
            }
        }

        let get = self.waits.start_get(
            tx,
            ticket,
            views,
            Copies {
                counted,
                reason: why.reason.clone(),
            },
            peer,
        );

        let extras = Extras::of(
            (!why.reason.is_empty())
                .then(|| ReadReason(why.reason.clone()))
                .as_ref(),
        );
        for (index, grant, selector, record, path) in live {
            let mut grant = Grant::find(tx, relationship.id, grant.id)?.unwrap_or(grant);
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
            log::append_with(
                tx,
                &relationship,
                &Read {
                    grant: grant.id,
                    selector,
                    record,
                    nonce,
                },
                &extras,
                None,
            )?;

            let read = LiveRead {
                get,
                index,
                relationship: relationship.id,
                grant: grant.id,
                selector,
                record,
                path,
            };
            self.waits.start_read(nonce, read);
        }
        Ok(())
    }
}
