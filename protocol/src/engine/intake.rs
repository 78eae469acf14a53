//! Receives a peer's acknowledgements, entries and heads (`docs/PROTOCOL.md` §11).
//!
//! This is the only way in, for the message of a session and for a kept message alike.

use super::{Live, sync::Heard};
use crate::{
    dispatch::admission,
    exchanges::threads,
    model::{
        id::RelationshipId,
        limit::Limit,
        limits::{
            ALL_QUOTAS_BYTES, MESSAGE_HEAVY_BYTES, MESSAGE_WRITES_MAX, QUOTA_BYTES,
            QUOTA_RESERVED_BYTES,
        },
    },
    operations::restore::claim,
    peer::{
        budget,
        case::Case,
        concern::{Noted, Quota},
        log::{
            self, HeadReceived, Received,
            receipt::{self, Claim},
        },
        relationship::{Freeze, Relationship},
        watch_event,
    },
    sharing::{delivery, expiry, grant::Grant},
    step::{
        command::{Concern, NodeKind, PeerState},
        effect::SessionRef,
        table::Key,
        tx::{Note, StepResult, Tx},
    },
    wire::{doubt::Doubt, header::SignedHead, session::Sync},
};

/// How a message arrived.
#[derive(Clone, Copy)]
pub(super) enum Source {
    Session(SessionRef),
    /// A market kept it, perhaps for weeks. It is fresh if it is newer than all that came that way
    /// before.
    Kept {
        peer: RelationshipId,
        is_fresh: bool,
    },
}

impl Live {
    /// Processes one message: verifies its `have`, applies its entries, then records the `have`,
    /// and last processes its heads.
    pub(super) fn sync(&mut self, tx: &mut Tx<'_>, source: Source, sync: Sync) -> StepResult<()> {
        let (id, session) = match source {
            Source::Kept { peer, .. } => (peer, None),
            Source::Session(session) => match self.sessions.get_mut(session) {
                Some(state) => (state.relationship, Some(session)),
                None => return Ok(()),
            },
        };
        let noted_before = Noted::of(tx, id)?;
        let mut noted = noted_before;
        let claims = self.judge_have(tx, id, &sync, &mut noted)?;
        match source {
            Source::Kept { is_fresh: true, .. } => self.recognised(tx, id)?,
            // Anybody can replay an old post, so its false claims are not held against the peer.
            Source::Kept {
                is_fresh: false, ..
            } => noted.false_claim_at = noted_before.false_claim_at,
            Source::Session(_) => {}
        }

        let mut needs_request = self.take_entries(tx, id, session, &sync, &mut noted)?;
        let Some(mut relationship) = Relationship::find(tx, id)? else {
            self.sessions.drop_peer(id);
            return Ok(());
        };
        needs_request |= self.record_acknowledgements(tx, &relationship, session, claims)?;

        for head in &sync.heads {
            let noted = if session.is_some() {
                Some(&mut noted)
            } else {
                None
            };
            self.take_head(tx, &mut relationship, head, noted)?;

            let has_session_ended =
                session.is_some_and(|session| self.sessions.get_mut(session).is_none());
            if has_session_ended || !tx.has(&Key::relationship(id))? {
                return Ok(());
            }
        }
        if let Some(head) = log::theirs(tx, &relationship)?.head {
            self.sessions.heard(id, head.at, tx.now.running);
            let live_head = if session.is_some() {
                sync.heads.last()
            } else {
                None
            };
            expiry::confirm(tx, &relationship, head.at, live_head.map(SignedHead::at))?;
        }

        noted.save(tx, &relationship, &noted_before);
        // One small entry can write far more than a quota, and must not use up those of the others.
        let used_before = noted_before.quota.used_bytes.min(QUOTA_BYTES);
        let used_now = noted.quota.used_bytes.min(QUOTA_BYTES);
        self.quotas_used_bytes += used_now.saturating_sub(used_before);

        if let Some(session) = session {
            self.dialler.reached(id, tx.now.running);
            let newest = self.sessions.of(id).unwrap_or(session);
            if let Some(state) = self.sessions.get_mut(newest) {
                state.wanted |= needs_request;
            }
        }
        Ok(())
    }

    /// Records how far the peer has our log. Returns whether its session has more to send.
    fn record_acknowledgements(
        &mut self,
        tx: &mut Tx<'_>,
        relationship: &Relationship,
        session: Option<SessionRef>,
        claims: Vec<(u64, Claim)>,
    ) -> StepResult<bool> {
        let mut has_more = false;
        for (through, claim) in claims {
            if claim == Claim::True && receipt::acknowledge(tx, relationship, through)? {
                self.arrived(tx, relationship, through)?;
                crate::sharing::ask::welcome(tx, relationship)?;
            }
            let Some(session) = session else { continue };

            let next = log::own(tx, relationship)?.next;
            has_more |= self.sessions.acknowledged(session, through, next);
            // The next entries go over the newest session, whichever one brought this message.
            if let Some(newest) = self.sessions.of(relationship.id)
                && newest != session
            {
                has_more |= self.sessions.acknowledged(newest, through, next);
            }
        }
        Ok(has_more)
    }

    /// Verifies and applies a message's entries. Returns whether they call for an answer.
    fn take_entries(
        &mut self,
        tx: &mut Tx<'_>,
        id: RelationshipId,
        session: Option<SessionRef>,
        sync: &Sync,
        noted: &mut Noted,
    ) -> StepResult<bool> {
        let mut needs_answer = false;
        let has_quota = self.has_quota(tx, id)?;
        if !has_quota {
            noted.quota = Quota::default();
        }

        let heavy_before = tx.heavy_bytes();
        for entry in &sync.entries {
            // Everybody waits for this step. The sender resends the rest, since it sees progress.
            let (rows_written, bytes_before) = tx.written();
            if tx.heavy_bytes() - heavy_before > MESSAGE_HEAVY_BYTES
                || rows_written > MESSAGE_WRITES_MAX
            {
                break;
            }

            let size = entry.size_bytes() as u64;
            let quota = if self.quotas_used_bytes < ALL_QUOTAS_BYTES {
                QUOTA_BYTES
            } else {
                QUOTA_RESERVED_BYTES
            };
            let fits = noted.quota.used_bytes + size <= quota;
            if has_quota && (!fits || noted.quota.is_exceeded) {
                noted.quota.is_exceeded = true;
                if let Some(state) = session.and_then(|session| self.sessions.get_mut(session)) {
                    state.left_entries = true;
                }
                break;
            }

            // The previous entry may have erased a pending relationship.
            let Some(mut relationship) = Relationship::find(tx, id)? else {
                break;
            };

            let their_log = log::theirs(tx, &relationship)?;
            if relationship.is_doubted() && their_log.next > 1 {
                // The entries are not acknowledged, so they are resent once the doubt is over.
                break;
            }
            if their_log.size_bytes > budget::log_max_bytes(tx, &relationship)? {
                tx.note(Note::Reached(Limit::PeerLog, Some(id)));
                break;
            }

            let received = log::receive(tx, &relationship, entry)?;
            // A fork triggers no new request, or the two sides would sync for ever.
            needs_answer |= !matches!(received, Received::Fork);
            match received {
                Received::New(verified) => {
                    admission::admit(tx, &mut relationship, *verified)?;
                    self.read_notes(tx)?;
                    if let Some(session) = session {
                        self.sessions.probe_others(session);
                    }
                }
                Received::Known => {}
                Received::TooEarly => break,
                Received::Fork => {
                    self.freeze(tx, &mut relationship, Freeze::Forked)?;
                    break;
                }
            }

            if has_quota {
                // The bytes that we write in response count too.
                let (_, bytes_now) = tx.written();
                noted.quota.used_bytes += bytes_now.saturating_sub(bytes_before) as u64;
            }
        }
        Ok(needs_answer)
    }

    /// Processes one head. Only that of a session comes with `noted`: it was signed just now, so it
    /// shows the peer's clock, and that the peer has nothing newer to send.
    fn take_head(
        &mut self,
        tx: &mut Tx<'_>,
        relationship: &mut Relationship,
        head: &SignedHead,
        noted: Option<&mut Noted>,
    ) -> StepResult<()> {
        let id = relationship.id;
        let is_live = noted.is_some();
        let received = log::receive_head(tx, relationship, head)?;
        if let Some(noted) = noted {
            noted.clock = Concern::of_clock(head.at(), tx.wall());
            self.plan_asking(tx, id, received)?;
        }

        match received {
            HeadReceived::Level | HeadReceived::Old | HeadReceived::FromTheFuture if is_live => {
                self.heard.push(Heard::Word(id));
                if relationship.met_older_copy
                    && head.sequence() + 1 == log::theirs(tx, relationship)?.next
                {
                    self.met_both_copies(tx, relationship)?;
                }
            }
            HeadReceived::Fork => self.freeze(tx, relationship, Freeze::Forked)?,
            // A peer that is ahead sends the missing entries once it sees our `have`. A lower head
            // is late, or from a restored home. The head of a kept message releases no waiting
            // read, since another market may hold a newer one.
            _ => {}
        }
        Ok(())
    }

    /// The sequences that a message acknowledges, without the false ones. If it proves that we are
    /// an older copy, the relationship is frozen before any entry is answered.
    fn judge_have(
        &mut self,
        tx: &mut Tx<'_>,
        id: RelationshipId,
        sync: &Sync,
        noted: &mut Noted,
    ) -> StepResult<Vec<(u64, Claim)>> {
        let mut claims = Vec::new();
        for have in &sync.have {
            let Some(mut relationship) = Relationship::find(tx, id)? else {
                break;
            };

            let claim = receipt::judge(tx, &relationship, have, &sync.proof)?;
            if claim == Claim::False && relationship.state != PeerState::Pending {
                noted.false_claim_at = Some(tx.wall());
                continue;
            }
            if claim != Claim::True {
                self.freeze(tx, &mut relationship, Freeze::WeAreOlder)?;
            }
            claims.push((have.sequence, claim));
        }
        Ok(claims)
    }

    /// Handles the peer's acknowledgement of our log up to `through`.
    fn arrived(
        &mut self,
        tx: &mut Tx<'_>,
        relationship: &Relationship,
        through: u64,
    ) -> StepResult<()> {
        let at = tx.wall();
        let grants = delivery::arrived(tx, relationship, through, at)?;
        if !relationship.is_doubted() {
            self.heard.push(Heard::Arrived {
                relationship: relationship.id,
                through,
            });
        }

        threads::release(tx, relationship)?;
        if relationship.state == PeerState::Paired {
            for id in grants {
                if let Some(mut grant) = Grant::find(tx, relationship.id, id)?
                    && grant.ended.is_none()
                    && delivery::is_due(tx, &grant)?
                {
                    delivery::cut(tx, relationship, &mut grant)?;
                }
            }
        }

        let waiting_key = Key::waiting(relationship.id);
        if self.settings.kind == NodeKind::Vendor
            && log::own(tx, relationship)?.next == through + 1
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
            self.sessions.drop_peer(relationship.id);
            return Ok(relationship.erase(tx)?);
        }

        if relationship.frozen.is_none() {
            if reason == Freeze::Forked && claim::is_open(relationship) {
                // The copy whose history we stored can't see the fork, and would believe that we
                // accept its changes.
                claim::say(tx, relationship, Doubt::Contested)?;
                self.sessions.ask_all(relationship.id);
            }
            relationship.freeze(tx, reason);
            watch_event::of_peer(tx, relationship, "forked");
        }
        Ok(())
    }

    /// Notes if an answer came from an older copy of the peer's home: its head is below what we had
    /// when we asked.
    pub(super) fn note_older_copy(
        &mut self,
        tx: &mut Tx<'_>,
        session: SessionRef,
        head_sequence: u64,
    ) -> StepResult<()> {
        let id = match self.sessions.get_mut(session) {
            Some(state) if head_sequence < state.floor => state.relationship,
            _ => return Ok(()),
        };

        if let Some(mut relationship) = Relationship::find(tx, id)?
            && claim::is_open(&relationship)
            && !relationship.met_older_copy
        {
            relationship.met_older_copy = true;
            relationship.save(tx);
            self.sessions.ask_others(session);
        }
        Ok(())
    }

    /// Handles a message from the newer of two copies of the peer's home, after one from the older.
    /// The older copy learns of the other from our `have`, and the newer one is notified here.
    fn met_both_copies(
        &mut self,
        tx: &mut Tx<'_>,
        relationship: &mut Relationship,
    ) -> StepResult<()> {
        relationship.met_older_copy = false;
        relationship.save(tx);

        let next_before = log::own(tx, relationship)?.next;
        if relationship.doubts.paused_until.is_none() {
            claim::rival_seen(tx, relationship)?;
        }
        if log::own(tx, relationship)?.next > next_before {
            self.sessions.ask_all(relationship.id);
        }
        Ok(())
    }
}
