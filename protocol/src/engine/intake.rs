//! Receives a peer's acknowledgements, entries and heads (`docs/protocol/core.md` §11).
//!
//! This is the only way in, for the message of a session and for a relayed message alike.

use super::{EngineState, sync::WaitEvent};
use crate::{
    dispatch::admission,
    exchanges::threads,
    model::{
        id::RelationshipId,
        limit::Limit,
        limits::{MESSAGE_HEAVY_BYTES, MESSAGE_WRITES_MAX},
    },
    operations::restore::claim,
    peer::{
        budget,
        case::Case,
        concern::{Quota, StoredConcerns},
        log::{
            self, EntryReceived, HeadReceived,
            acknowledgement::{self, AckVerdict},
        },
        relationship::{Freeze, Relationship},
        watch_event,
    },
    sharing::{delivery, expiry, grant::Grant},
    step::{
        command::{Concern, EventKind, PeerState},
        effect::SessionRef,
        table::Key,
        tx::{Note, StepResult, Tx},
    },
    wire::{doubt::Doubt, header::SignedHead, session::SyncMessage},
};

/// How a message arrived.
#[derive(Clone, Copy)]
pub(super) enum Source {
    Session(SessionRef),
    /// It waited at a relay, perhaps for weeks. It is fresh if it is newer than all that came that
    /// way before.
    Relayed {
        peer: RelationshipId,
        is_fresh: bool,
    },
}

impl EngineState {
    /// Processes one sync message of a peer, from a session or from a relay. It verifies the
    /// message's `have`, which says how far the peer has our log. Then it applies the entries,
    /// records the `have`, and last processes the signed heads.
    pub(super) fn receive_sync(
        &mut self,
        tx: &mut Tx<'_>,
        source: Source,
        sync: SyncMessage,
    ) -> StepResult<()> {
        let (id, session) = match source {
            Source::Relayed { peer, .. } => (peer, None),
            Source::Session(session) => match self.sessions.get_mut(session) {
                Some(state) => (state.relationship, Some(session)),
                None => return Ok(()),
            },
        };
        // The warnings about this peer are collected in `noted`, and stored at the end.
        let noted_before = StoredConcerns::load_or_default(tx, id)?;
        let mut noted = noted_before;
        let claims = self.verify_have(tx, id, &sync, &mut noted)?;
        if let Source::Relayed {
            is_fresh: false, ..
        } = source
        {
            // Anybody can replay an old post, so its false claims are not held against the peer.
            noted.false_claim_at = noted_before.false_claim_at;
        }

        let mut needs_request = self.receive_entries(tx, id, session, &sync, &mut noted)?;
        let Some(mut relationship) = Relationship::find(tx, id)? else {
            self.sessions.remove_peer(id);
            return Ok(());
        };
        needs_request |= self.record_acknowledgements(tx, &relationship, session, claims)?;
        if !relationship.doubts.claims.is_empty() || relationship.is_doubted_by_peer() {
            relationship = Relationship::load(tx, id)?;
            claim::on_acknowledged(tx, &mut relationship)?;
        }

        for head in &sync.heads {
            // Only the head of a session is fresh enough to show the peer's clock.
            let noted = if session.is_some() {
                Some(&mut noted)
            } else {
                None
            };
            self.receive_head(tx, &mut relationship, head, noted)?;

            let has_session_ended =
                session.is_some_and(|session| self.sessions.get_mut(session).is_none());
            if has_session_ended || !tx.has(&Key::relationship(id))? {
                return Ok(());
            }
        }
        if let Some(head) = log::load_peer(tx, &relationship)?.head {
            self.sessions.record_peer_time(id, head.at, tx.now.running);
            let live_head = if session.is_some() {
                sync.heads.last()
            } else {
                None
            };
            expiry::settle_overdue(tx, &relationship, head.at, live_head.map(SignedHead::at))?;
        }

        noted.save_if_changed(tx, &relationship, &noted_before);
        self.disk
            .charge_quota(noted_before.quota.used_bytes, noted.quota.used_bytes);

        if let Some(session) = session {
            self.dialler.record_sync(id, tx.now.running);
            let newest = self.sessions.newest(id).unwrap_or(session);
            if let Some(state) = self.sessions.get_mut(newest)
                && needs_request
            {
                state.request_sync();
            }
        }
        Ok(())
    }

    /// Records how far the peer has our log. `claims` are the acknowledged sequences, each with the
    /// result of its check, and only the valid ones are stored. Returns whether the session has
    /// more of our entries to send.
    fn record_acknowledgements(
        &mut self,
        tx: &mut Tx<'_>,
        relationship: &Relationship,
        session: Option<SessionRef>,
        claims: Vec<(u64, AckVerdict)>,
    ) -> StepResult<bool> {
        let mut has_more = false;
        for (through, claim) in claims {
            if claim == AckVerdict::Valid
                && acknowledgement::acknowledge(tx, relationship, through)?
            {
                self.on_acknowledged(tx, relationship, through)?;
                crate::sharing::ask::send_invitation_ask(tx, relationship)?;
            }
            let Some(session) = session else { continue };

            let next = log::load_own(tx, relationship)?.next_sequence;
            has_more |= self.sessions.record_acknowledgement(session, through, next);
            // The next entries go over the newest session, whichever one brought this message.
            if let Some(newest) = self.sessions.newest(relationship.id)
                && newest != session
            {
                has_more |= self.sessions.record_acknowledgement(newest, through, next);
            }
        }
        Ok(has_more)
    }

    /// Verifies and applies a message's entries in order. It stops early at a gap or a fork, at a
    /// limit, or if the peer's identity is in doubt. The peer's use of its disk quota is updated in
    /// `noted`. Returns whether the entries call for a further sync request, which acknowledges
    /// them.
    fn receive_entries(
        &mut self,
        tx: &mut Tx<'_>,
        id: RelationshipId,
        session: Option<SessionRef>,
        sync: &SyncMessage,
        noted: &mut StoredConcerns,
    ) -> StepResult<bool> {
        let mut needs_answer = false;
        let has_quota = self.is_held_to_quota(tx, id)?;
        if !has_quota {
            noted.quota = Quota::default();
        }

        let heavy_before = tx.heavy_bytes();
        for entry in &sync.entries {
            // Everybody waits for this step. The sender resends the rest, since it sees progress.
            let (rows_written, bytes_before) = tx.write_totals();
            if tx.heavy_bytes() - heavy_before > MESSAGE_HEAVY_BYTES
                || rows_written > MESSAGE_WRITES_MAX
            {
                break;
            }

            let size = entry.size_bytes() as u64;
            let fits = noted.quota.used_bytes + size <= self.disk.peer_quota_bytes();
            if has_quota && (!fits || noted.quota.is_exceeded) {
                noted.quota.is_exceeded = true;
                if let Some(state) = session.and_then(|session| self.sessions.get_mut(session)) {
                    state.mark_entries_skipped();
                }
                break;
            }

            // The previous entry may have erased a pending relationship.
            let Some(mut relationship) = Relationship::find(tx, id)? else {
                break;
            };

            let their_log = log::load_peer(tx, &relationship)?;
            if relationship.is_contested() && their_log.next_sequence > 1 {
                // Either of the two homes may be a thief's.
                break;
            }
            if their_log.size_bytes > budget::log_max_bytes(tx, &relationship)? {
                tx.note(Note::LimitReached(Limit::PeerLog, Some(id)));
                break;
            }

            let received = log::receive(tx, &relationship, entry)?;
            // A fork triggers no new request, or the two sides would sync for ever.
            needs_answer |= !matches!(received, EntryReceived::Fork);
            match received {
                EntryReceived::New(verified) => {
                    admission::admit(tx, &mut relationship, *verified)?;
                    self.apply_notes(tx)?;
                    if let Some(session) = session {
                        self.sessions.probe_others(session);
                    }
                }
                EntryReceived::Known => {}
                EntryReceived::TooEarly => break,
                EntryReceived::Fork => {
                    self.freeze(tx, &mut relationship, Freeze::Forked)?;
                    break;
                }
            }

            if has_quota {
                // The bytes that we write in response count too.
                let (_, bytes_now) = tx.write_totals();
                noted.quota.used_bytes += bytes_now.saturating_sub(bytes_before) as u64;
            }
        }
        Ok(needs_answer)
    }

    /// Processes one signed head of the peer's log, and freezes the relationship if it shows a
    /// fork. `noted`, the warnings about the peer, is passed only for a head that came in a
    /// session. Such a head was signed just now, so it shows the peer's clock, and that the peer
    /// has nothing newer to send.
    fn receive_head(
        &mut self,
        tx: &mut Tx<'_>,
        relationship: &mut Relationship,
        head: &SignedHead,
        noted: Option<&mut StoredConcerns>,
    ) -> StepResult<()> {
        let id = relationship.id;
        let is_live = noted.is_some();
        let received = log::receive_head(tx, relationship, head)?;
        if let Some(noted) = noted {
            noted.clock = Concern::from_clock_skew(head.at(), tx.wall());
            self.schedule_head_requests(tx, id, received)?;
        }

        match received {
            HeadReceived::Accepted | HeadReceived::Old | HeadReceived::FromTheFuture if is_live => {
                self.wait_events.push(WaitEvent::InSync(id));
                if relationship.met_older_copy
                    && head.sequence() + 1 == log::load_peer(tx, relationship)?.next_sequence
                {
                    self.on_both_copies_seen(tx, relationship)?;
                }
            }
            HeadReceived::Fork => self.freeze(tx, relationship, Freeze::Forked)?,
            // A peer that is ahead sends the missing entries once it sees our `have`. A lower head
            // is late, or from a restored home. The head of a relayed message releases no waiting
            // read, since another relay may hold a newer one.
            _ => {}
        }
        Ok(())
    }

    /// Checks how far a message claims to have our log. Returns each acknowledged sequence with its
    /// verdict. A false claim is left out and recorded in `noted`, except that it erases a pending
    /// relationship. If a claim proves that we are an older copy, the relationship is frozen before
    /// any entry is answered.
    fn verify_have(
        &mut self,
        tx: &mut Tx<'_>,
        id: RelationshipId,
        sync: &SyncMessage,
        noted: &mut StoredConcerns,
    ) -> StepResult<Vec<(u64, AckVerdict)>> {
        let mut claims = Vec::new();
        for have in &sync.have {
            let Some(mut relationship) = Relationship::find(tx, id)? else {
                break;
            };

            let claim = acknowledgement::check_have(tx, &relationship, have, &sync.proof)?;
            if claim == AckVerdict::Invalid && relationship.state != PeerState::Pending {
                noted.false_claim_at = Some(tx.wall());
                continue;
            }
            if claim != AckVerdict::Valid {
                self.freeze(tx, &mut relationship, Freeze::WeAreOlder)?;
            }
            claims.push((have.sequence, claim));
        }
        Ok(claims)
    }

    /// Handles the peer's acknowledgement of our log up to the sequence `through`. It tells the
    /// waiting commands, and appends the messages and values that were held back until then.
    fn on_acknowledged(
        &mut self,
        tx: &mut Tx<'_>,
        relationship: &Relationship,
        through: u64,
    ) -> StepResult<()> {
        let at = tx.wall();
        let grants = delivery::mark_acknowledged(tx, relationship, through, at)?;
        if !relationship.is_contested() {
            self.wait_events.push(WaitEvent::Acknowledged {
                relationship: relationship.id,
                through,
            });
        }

        threads::send_unsent(tx, relationship)?;
        if relationship.state == PeerState::Paired {
            for id in grants {
                if let Some(mut grant) = Grant::find(tx, relationship.id, id)?
                    && grant.ended.is_none()
                    && delivery::is_due(tx, &grant)?
                {
                    delivery::append_next_entry(tx, relationship, &mut grant)?;
                }
            }
        }

        let waiting_key = Key::peer_to_dial(relationship.id);
        if self.settings.is_company()
            && log::load_own(tx, relationship)?.next_sequence == through + 1
            && tx.has(&waiting_key)?
        {
            // The peer has all our entries, so it leaves the list of those to dial.
            tx.delete(&waiting_key);
        }
        Ok(())
    }

    /// Freezes the relationship, or erases it if the pairing was never confirmed.
    fn freeze(
        &mut self,
        tx: &mut Tx<'_>,
        relationship: &mut Relationship,
        reason: Freeze,
    ) -> StepResult<()> {
        if relationship.state == PeerState::Pending {
            self.sessions.remove_peer(relationship.id);
            return Ok(relationship.erase(tx)?);
        }

        if relationship.frozen.is_none() {
            if reason == Freeze::Forked && claim::is_active(relationship) {
                // The copy whose history we stored can't see the fork, and would believe that we
                // accept its changes.
                claim::send_doubt(tx, relationship, Doubt::Contested)?;
                self.sessions.force_requests(relationship.id);
            }
            relationship.freeze(tx, reason);
            watch_event::emit_for_peer(tx, relationship, EventKind::Forked);
        }
        Ok(())
    }

    /// Records that an answer came from an older copy of the peer's home, if its head is below the
    /// entries that we had when we asked. The peer's other sessions are then synced, to find out
    /// whether the newer copy still runs.
    pub(super) fn detect_older_copy(
        &mut self,
        tx: &mut Tx<'_>,
        session: SessionRef,
        head_sequence: u64,
    ) -> StepResult<()> {
        let id = match self.sessions.get_mut(session) {
            Some(state) if state.is_from_older_copy(head_sequence) => state.relationship,
            _ => return Ok(()),
        };

        if let Some(mut relationship) = Relationship::find(tx, id)?
            && claim::is_active(&relationship)
            && !relationship.met_older_copy
        {
            relationship.met_older_copy = true;
            relationship.save(tx);
            self.sessions.force_requests_in_others(session);
        }
        Ok(())
    }

    /// Handles a message from the newer of two copies of the peer's home, after one from the older.
    /// The older copy learns of the other from our `have`, and the newer one is notified here.
    fn on_both_copies_seen(
        &mut self,
        tx: &mut Tx<'_>,
        relationship: &mut Relationship,
    ) -> StepResult<()> {
        relationship.met_older_copy = false;
        relationship.save(tx);

        let next_before = log::load_own(tx, relationship)?.next_sequence;
        claim::record_rival(tx, relationship)?;
        if log::load_own(tx, relationship)?.next_sequence > next_before {
            self.sessions.force_requests(relationship.id);
        }
        Ok(())
    }
}
