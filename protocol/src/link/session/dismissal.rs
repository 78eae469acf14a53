//! Chooses the sessions that a full company ends, and seals their dismissals
//! (`docs/protocol/connections.md` §11.1). A dismissal is a message that asks a peer to disconnect,
//! and says when to dial again.

use std::{cmp::Reverse, collections::BTreeSet, time::Duration};

use allod_crypto::MessageKind;

use super::{Session, Sessions};
use crate::{
    model::{
        codec::Coded,
        id::{OutboundId, RelationshipId},
        limits::{IDLE_SESSIONS_MAX, SESSIONS_MAX},
        sorting::CompactSort,
    },
    step::{effect::SessionRef, store::StoreResult, tx::Tx},
    wire::{dismissal::Dismissal, session::SessionRequest},
};

/// A session without a message for this long is idle. A peer that reads no dismissals must be
/// disconnected well within the ten seconds below which it counts a connection as brief.
const IDLE_AFTER: Duration = Duration::from_secs(2);

/// The wait before sessions that were busy are checked again.
const RECHECK_AFTER: Duration = Duration::from_millis(500);

/// What kind of peer a session has. A full company ends sessions in this order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum GuestKind {
    /// It returns at the time that its dismissal names.
    Visitor,
    /// The same, but a value is read live, which needs a connection.
    ReadLive,
    /// Its program does not read dismissals. It dials again at once, unless its connection was
    /// brief.
    ReadsNoDismissals,
    /// It is pairing, and is never dismissed.
    Pairing,
}

/// What a session remembers for the choice of whom to dismiss.
#[derive(Debug, Default)]
pub(super) struct DismissalState {
    /// Our pending request is a dismissal.
    pub(super) is_sent: bool,
    /// The cached kind of its peer, and the session's `renewed_at` when it was cached. Whatever
    /// changes the kind causes another message, which invalidates the cache.
    guest: Option<(Duration, GuestKind)>,
}

/// A session that a full company may end.
struct Candidate {
    id: SessionRef,
    peer: RelationshipId,
    guest: GuestKind,
    /// For a peer that reads no dismissals, when its session began. The newest sorts first.
    newest_first: Option<Reverse<Duration>>,
    renewed_at: Duration,
    is_idle: bool,
}

impl Session {
    /// Whether the session is authenticated, and we have not asked its peer to disconnect.
    fn is_staying(&self) -> bool {
        self.is_authenticated() && !self.dismissal.is_sent
    }
}

impl Sessions {
    /// When to dismiss idle sessions next, on the monotonic clock. `None` unless this is a company
    /// with a [`Self::surplus`].
    pub(crate) fn next_dismissal_at(&self, links: usize) -> Option<Duration> {
        let is_overfull = self.admits_all && self.surplus(links) > 0;
        is_overfull.then_some(self.dismissals_resume_at)
    }

    /// How many more sessions a company has to end to be within its limits. It is the larger of two
    /// excesses: authenticated sessions beyond [`IDLE_SESSIONS_MAX`], and `links` beyond
    /// [`SESSIONS_MAX`]. Sessions that were dismissed already are left out.
    ///
    /// `links` is the number of connections that the network keeps open for us. It includes people
    /// who are comparing the words of a pairing, who have no session yet.
    #[must_use]
    pub(crate) fn surplus(&self, links: usize) -> usize {
        if self.live.len() <= IDLE_SESSIONS_MAX && links <= SESSIONS_MAX {
            return 0;
        }

        let staying = self
            .live
            .values()
            .filter(|session| session.is_staying())
            .count();
        let ending = self
            .live
            .values()
            .filter(|session| session.dismissal.is_sent)
            .count();

        let surplus_sessions = staying.saturating_sub(IDLE_SESSIONS_MAX);
        let surplus_links = links.saturating_sub(SESSIONS_MAX + ending);
        surplus_sessions.max(surplus_links)
    }

    /// Drops each peer's authenticated sessions except the one in use and one spare, since two
    /// nodes that dial each other at once have two. A full company does this before it dismisses
    /// anybody.
    pub(crate) fn drop_spares(&mut self) {
        let mut peers_with_spare = BTreeSet::new();
        let mut excess = Vec::new();
        for (id, session) in &self.live {
            if session.is_authenticated() && self.is_spare(*id) {
                let is_first_spare = peers_with_spare.insert(session.relationship);
                if !is_first_spare {
                    excess.push(*id);
                }
            }
        }

        for id in excess {
            self.remove(id);
        }
    }

    /// Ranks the sessions in use, and returns those among the first `surplus` that can end now,
    /// each with its peer and that peer's kind. A session that is busy or still pairing is left
    /// out, and the next dismissal then waits a moment. `classify` looks up a peer's kind.
    ///
    /// Sessions rank by [`GuestKind`], and then the longest idle comes first. Among peers whose
    /// program does not read dismissals the newest session comes first, since any other such peer
    /// would dial again at once.
    pub(crate) fn choose_sessions_to_end(
        &mut self,
        surplus: usize,
        running: Duration,
        classify: impl Fn(RelationshipId) -> StoreResult<GuestKind>,
    ) -> StoreResult<Vec<(SessionRef, RelationshipId, GuestKind)>> {
        let mut candidates = Vec::new();
        for (&peer, &id) in &self.newest {
            let Some(session) = self.live.get_mut(&id) else {
                continue;
            };
            if !session.is_staying() || session.is_resuming() {
                continue;
            }

            let guest = match session.dismissal.guest {
                Some((at, cached)) if at == session.renewed_at => cached,
                _ => classify(peer)?,
            };
            session.dismissal.guest = Some((session.renewed_at, guest));

            let is_idle = !session.request.is_in_flight()
                && !session.needs_request()
                && running >= session.renewed_at + IDLE_AFTER;
            candidates.push(Candidate {
                id,
                peer,
                guest,
                newest_first: (guest == GuestKind::ReadsNoDismissals)
                    .then_some(Reverse(session.since)),
                renewed_at: session.renewed_at,
                is_idle,
            });
        }

        candidates.compact_sort_by_key(|session| {
            (session.guest, session.newest_first, session.renewed_at)
        });
        let leaving: Vec<_> = candidates
            .into_iter()
            .take(surplus)
            .filter(|session| session.is_idle && session.guest != GuestKind::Pairing)
            .map(|session| (session.id, session.peer, session.guest))
            .collect();

        self.dismissals_resume_at = running;
        if leaving.len() < surplus {
            self.dismissals_resume_at += RECHECK_AFTER;
        }
        Ok(leaving)
    }

    /// Seals a dismissal, which asks the peer to disconnect and return later, as the session's next
    /// request. Returns the bytes to send, or `None` if the session is gone.
    pub(crate) fn seal_dismissal(
        &mut self,
        tx: &mut Tx<'_>,
        id: SessionRef,
        dismissal: Dismissal,
        outbound_id: OutboundId,
    ) -> Option<Vec<u8>> {
        let session = self.live.get_mut(&id)?;
        let counter = session.counter;
        session.counter += 1;
        session.request.start();
        session.dismissal.is_sent = true;
        self.requests.insert(outbound_id, (id, counter));

        let plain = dismissal.to_bytes();
        let sealed = session
            .keys
            .seal_message(counter, MessageKind::Request, &plain, tx.rng);
        let request = SessionRequest::Sealed {
            session: id.id,
            counter,
            sealed,
        };
        Some(request.encode())
    }

    /// Clears a session's pending dismissal once the peer has answered. Returns the peer if it can
    /// be disconnected: our request was a dismissal, and no further sync is needed.
    pub(crate) fn take_dismissed(&mut self, id: SessionRef) -> Option<RelationshipId> {
        let session = self.live.get_mut(&id)?;
        let was_dismissed = std::mem::take(&mut session.dismissal.is_sent);
        (was_dismissed && !session.needs_request()).then_some(session.relationship)
    }
}
