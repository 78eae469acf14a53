//! Takes in a peer's acknowledgements, entries and heads (docs/PROTOCOL.md §11).
//!
//! This is the only way in, for the message of a session and for one that a market kept.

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

/// The way by which a message came.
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
    /// and last takes its heads.
    pub(super) fn sync(&mut self, tx: &mut Tx<'_>, source: Source, sync: Sync) -> StepResult<()> {
        let (id, session) = match source {
            Source::Kept { peer, .. } => (peer, None),
            Source::Session(session) => match self.sessions.get_mut(session) {
                Some(known) => (known.relationship, Some(session)),
                None => return Ok(()),
            },
        };
        let noted_before = Noted::of(tx, id)?;
        let mut noted = noted_before;
        let claims = self.judge_have(tx, id, &sync, &mut noted)?;

        if matches!(
            source,
            Source::Kept {
                is_fresh: false,
                ..
            }
        ) {
            noted.false_claim_at = noted_before.false_claim_at;
        }

        if matches!(source, Source::Kept { is_fresh: true, .. }) {
            self.recognised(tx, id)?;
        }

        let mut wanted = self.take_entries(tx, (id, session), &sync, &mut noted)?;
        let Some(mut relationship) = Relationship::find(tx, id)? else {
            self.sessions.drop_peer(id);
            return Ok(());
        };

        for (through, claim) in claims {
            if claim == Claim::True && receipt::acknowledge(tx, &relationship, through)? {
                self.arrived(tx, &relationship, through)?;
                crate::sharing::ask::welcome(tx, &relationship)?;
            }
            let Some(session) = session else { continue };

            let next = log::own(tx, &relationship)?.next;
            wanted |= self.sessions.acknowledged(session, through, next);
            // The next entries go over the newest session, whichever one brought this message.
            if let Some(newest) = self.sessions.of(id).filter(|newest| *newest != session) {
                wanted |= self.sessions.acknowledged(newest, through, next);
            }
        }

        for head in &sync.heads {
            self.take_head(tx, &mut relationship, head, session.map(|_| &mut noted))?;
            if session.is_some_and(|session| self.sessions.get_mut(session).is_none())
                || !tx.has(&Key::relationship(id))?
            {
                return Ok(());
            }
        }

        if let Some(head) = log::theirs(tx, &relationship)?.head {
            self.sessions.heard(id, head.at, tx.now.running);
            expiry::confirm(
                tx,
                &relationship,
                head.at,
                session.and(sync.heads.last()).map(SignedHead::at),
            )?;
        }

        noted.save(tx, &relationship, &noted_before);
        // One small entry can write far more than a quota, and must not use up those of the others.
        let [now, before] =
            [noted, noted_before].map(|noted| noted.quota.used_bytes.min(QUOTA_BYTES));
        self.quotas_used_bytes += now.saturating_sub(before);
        let Some(session) = session else {
            return Ok(());
        };

        self.dialler.reached(id, tx.now.running);
        let newest = self.sessions.of(id).unwrap_or(session);
        if let Some(known) = self.sessions.get_mut(newest) {
            known.wanted |= wanted;
        }
        Ok(())
    }

    /// Verifies and applies a message's entries. Returns whether they call for an answer.
    fn take_entries(
        &mut self,
        tx: &mut Tx<'_>,
        (id, session): (RelationshipId, Option<SessionRef>),
        sync: &Sync,
        noted: &mut Noted,
    ) -> StepResult<bool> {
        let mut wanted = false;
        let has_quota = self.has_quota(tx, id)?;
        if !has_quota {
            noted.quota = Quota::default();
        }

        let heavy_before = tx.heavy_bytes();
        for entry in &sync.entries {
            // Everybody waits for this step. The sender resends the rest, since it sees progress.
            if tx.heavy_bytes() - heavy_before > MESSAGE_HEAVY_BYTES
                || tx.written().0 > MESSAGE_WRITES_MAX
            {
                break;
            }

            let size = entry.size_bytes() as u64;
            let written = tx.written().1;
            let quota = if self.quotas_used_bytes < ALL_QUOTAS_BYTES {
                QUOTA_BYTES
            } else {
                QUOTA_RESERVED_BYTES
            };
            let fits = noted.quota.used_bytes + size <= quota;
            if has_quota && (!fits || noted.quota.is_exceeded) {
                noted.quota.is_exceeded = true;
                if let Some(known) = session.and_then(|session| self.sessions.get_mut(session)) {
                    known.left_entries = true;
                }
                break;
            }

            // The previous entry may have erased a pending relationship.
            let Some(mut relationship) = Relationship::find(tx, id)? else {
                break;
            };

            let their = log::theirs(tx, &relationship)?;
            if relationship.is_doubted() && their.next > 1 {
                // They are not acknowledged, so they come again once the peer is believed.
                break;
            }
            if their.size_bytes > budget::log_max_bytes(tx, &relationship)? {
                tx.note(Note::Reached(Limit::PeerLog, Some(id)));
                break;
            }

            let received = log::receive(tx, &relationship, entry)?;
            // A fork triggers no new request, or the two sides would sync for ever.
            wanted |= !matches!(received, Received::Fork);
            match received {
                Received::New(verified) => {
                    admission::admit(tx, &mut relationship, *verified)?;
                    self.read_notes(tx)?;
                    session
                        .into_iter()
                        .for_each(|session| self.sessions.probe_others(session));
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
                noted.quota.used_bytes += tx.written().1.saturating_sub(written) as u64;
            }
        }
        Ok(wanted)
    }

    /// Takes one head. Only that of a session comes with `noted`: it was signed just now, so it
    /// shows the peer's clock, and that the peer has nothing newer to say.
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
            // is late, or from a restored home. A kept one releases no waiting read, since another
            // market may hold a newer one.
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

        let waits = Key::waiting(relationship.id);
        if self.settings.kind == NodeKind::Vendor
            && log::own(tx, relationship)?.next == through + 1
            && tx.has(&waits)?
        {
            tx.delete(&waits);
        }
        Ok(())
    }

    /// Freezes the relationship, or erases it if the pairing was never confirmed.
    fn freeze(
        &mut self,
        tx: &mut Tx<'_>,
        relationship: &mut Relationship,
        why: Freeze,
    ) -> StepResult<()> {
        if relationship.state == PeerState::Pending {
            self.sessions.drop_peer(relationship.id);
            return Ok(relationship.erase(tx)?);
        }

        if relationship.frozen.is_none() {
            if why == Freeze::Forked && claim::is_open(relationship) {
                // The copy whose history we kept can't see the fork, and would believe that we
                // accept its changes.
                claim::say(tx, relationship, Doubt::Contested)?;
                self.sessions.ask_all(relationship.id);
            }
            relationship.freeze(tx, why);
            watch_event::of_peer(tx, relationship, "forked");
        }
        Ok(())
    }

    /// Notes that an answer came from an older copy of the peer's home: its head is below what we
    /// had when we asked.
    pub(super) fn note_older_copy(
        &mut self,
        tx: &mut Tx<'_>,
        session: SessionRef,
        height: u64,
    ) -> StepResult<()> {
        let Some(id) = self
            .sessions
            .get_mut(session)
            .filter(|known| height < known.floor)
            .map(|known| known.relationship)
        else {
            return Ok(());
        };

        if let Some(mut relationship) =
            Relationship::find(tx, id)?.filter(|peer| claim::is_open(peer) && !peer.met_older_copy)
        {
            relationship.met_older_copy = true;
            relationship.save(tx);
            self.sessions.ask_others(session);
        }
        Ok(())
    }

    /// Handles hearing from the newer of two copies after the older one. The older one learns of it
    /// from our `have`, and the newer one is told here.
    fn met_both_copies(
        &mut self,
        tx: &mut Tx<'_>,
        relationship: &mut Relationship,
    ) -> StepResult<()> {
        relationship.met_older_copy = false;
        relationship.save(tx);
        let before = log::own(tx, relationship)?.next;
        if relationship.doubts.paused_until.is_none() {
            claim::rival_seen(tx, relationship)?;
        }
        if log::own(tx, relationship)?.next > before {
            self.sessions.ask_all(relationship.id);
        }
        Ok(())
    }
}
