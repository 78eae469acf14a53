//! The session handshake, and the eviction of older sessions for a new one.

use std::time::Duration;

use allod_crypto::{ReplayWindow, Role, SessionInitiator, SessionKeys, session};

use super::{DismissalState, Pairing, Phase, RequestSlot, SendWindow, Session, Sessions, Trust};
use crate::{
    model::{
        codec::Coded,
        id::{Link, OutboundId, RelationshipId, RouteId},
        limit::Limit,
        limits::{PENDING_SESSIONS_MAX, SESSIONS_MAX},
    },
    peer::relationship::{KeySet, Relationship},
    step::{
        command::{NodeKind, PeerState},
        effect::SessionRef,
        tx::{Misbehaviour, Note, Tx},
    },
    wire::session::{PROTOCOL, RESTORE_GENERATION, SessionAnswer, SessionId, SessionRequest},
};

/// Most unauthenticated sessions of one peer. Two nodes that dial each other at once need two.
const UNAUTHENTICATED_MAX: usize = 4;

/// Most sessions of one peer. This exceeds a peer's links, and beyond it a peer evicts only its own
/// sessions.
const SESSIONS_PER_PEER_MAX: usize = 8;

/// How long a new session is safe from eviction. An evicted peer redials at once, so a full node
/// would otherwise churn for ever.
const EVICTION_GRACE: Duration = Duration::from_secs(300);

/// How long an initiator has for its first message, before the hello of another can evict it.
const AUTHENTICATION_GRACE: Duration = Duration::from_secs(5);

/// A hello of ours that waits for its answer.
#[derive(Debug)]
pub struct Hello {
    /// The peer that it was sent to.
    pub relationship: RelationshipId,
    /// The link over which it was sent.
    pub link: Link,
    session: SessionRef,
    generation: u32,
    initiator: SessionInitiator,
}

impl Hello {
    /// Whether it uses the restore keys, which date from the pairing and so are in every backup
    /// that knows the peer.
    pub(crate) const fn uses_restore_keys(&self) -> bool {
        self.generation == RESTORE_GENERATION
    }
}

/// The handshake's prologue: `name ‖ responder's route ‖ initiator's route ‖ initiator's role ‖
/// generation`.
fn prologue(
    responder: RouteId,
    initiator: RouteId,
    initiator_role: Role,
    generation: u32,
) -> Vec<u8> {
    let mut bytes = PROTOCOL.to_vec();
    bytes.extend(responder.as_bytes());
    bytes.extend(initiator.as_bytes());
    bytes.push(initiator_role.byte());
    bytes.extend(generation.to_le_bytes());
    bytes
}

impl Sessions {
    /// The sessions of a node of this kind.
    pub(crate) fn new(kind: NodeKind) -> Self {
        Self {
            admits_all: kind == NodeKind::Company,
            ..Self::default()
        }
    }

    /// Starts a handshake over a link (`docs/protocol/core.md` §8). Returns the encoded request,
    /// whose answer is expected under `outbound_id`. `None` if the peer's key is unusable.
    pub fn start_handshake(
        &mut self,
        tx: &mut Tx<'_>,
        relationship: &Relationship,
        keys: &KeySet,
        link: Link,
        outbound_id: OutboundId,
    ) -> Option<Vec<u8>> {
        let prologue = prologue(
            keys.their_route,
            keys.my_route,
            relationship.side.role(),
            keys.generation,
        );
        let (initiator, noise) = SessionInitiator::start(
            &relationship.agreement_identity(),
            &relationship.their_static_key,
            &keys.psk.key(),
            &prologue,
            tx.rng,
        )
        .ok()?;

        let session = SessionRef {
            id: SessionId(tx.random_bytes()),
            link,
        };
        let hello = Hello {
            relationship: relationship.id,
            link,
            session,
            generation: keys.generation,
            initiator,
        };
        self.hellos.insert(outbound_id, hello);

        let request = SessionRequest::Hello {
            route: keys.their_route,
            generation: keys.generation,
            session: session.id,
            noise,
        };
        Some(request.encode())
    }

    /// Whether a handshake with this peer waits for its answer.
    #[must_use]
    pub(crate) fn has_pending_hello(&self, relationship: RelationshipId) -> bool {
        self.hellos
            .values()
            .any(|hello| hello.relationship == relationship)
    }

    /// Removes and returns the pending hello with this id, if there is one.
    pub fn take_hello(&mut self, outbound_id: OutboundId) -> Option<Hello> {
        self.hellos.remove(&outbound_id)
    }

    /// Completes our handshake with the peer's answer, and opens the session.
    ///
    /// # Errors
    /// [`Misbehaviour::Forged`] if the other side does not hold the relationship's keys.
    pub fn finish_handshake(
        &mut self,
        hello: Hello,
        noise: &[u8],
        running: Duration,
    ) -> Result<SessionRef, Misbehaviour> {
        let Hello {
            relationship,
            session,
            generation,
            initiator,
            ..
        } = hello;
        let (keys, _) = initiator.finish(noise).map_err(|_| Misbehaviour::Forged)?;
        self.insert(
            session,
            relationship,
            generation,
            Pairing::Confirmed,
            keys,
            running,
        );
        Ok(session)
    }

    /// Answers a peer's hello, the first handshake message, and opens a session that is not
    /// authenticated yet. Returns the encoded answer.
    ///
    /// `None` if `noise` was not made with `key_set`, if the session exists already, or if a
    /// person's node is full. A full company evicts another session instead.
    pub fn answer_hello(
        &mut self,
        tx: &mut Tx<'_>,
        relationship: &Relationship,
        session: SessionRef,
        key_set: &KeySet,
        noise: &[u8],
    ) -> Option<Vec<u8>> {
        let is_pending = relationship.state == PeerState::Pending;
        if self.live.contains_key(&session) {
            return None;
        }

        if !is_pending && !self.is_connected(relationship.id) && !self.has_capacity(tx.now.running)
        {
            tx.note(Note::LimitReached(Limit::Sessions, None));
            if !self.admits_all {
                return None;
            }
        }

        let prologue = prologue(
            key_set.my_route,
            key_set.their_route,
            relationship.side.role().other(),
            key_set.generation,
        );
        let (answer, keys) = session::answer(
            &relationship.agreement_identity(),
            &relationship.their_static_key,
            &key_set.psk.key(),
            &prologue,
            noise,
            &[],
            tx.rng,
        )
        .ok()?;

        let pairing = if is_pending {
            Pairing::Pending
        } else {
            Pairing::Confirmed
        };
        self.insert(
            session,
            relationship.id,
            key_set.generation,
            pairing,
            keys,
            tx.now.running,
        );
        Some(SessionAnswer::Welcome { noise: answer }.encode())
    }

    /// Whether another session fits: there is a free place, or a session that is spare or not
    /// protected from eviction.
    fn has_capacity(&self, running: Duration) -> bool {
        let is_evictable = |(id, session): (&SessionRef, &Session)| {
            self.is_spare(*id) || !session.is_safe_from_eviction(running)
        };
        self.live.len() < SESSIONS_MAX || self.live.iter().any(is_evictable)
    }

    /// Whether this session is a spare one, because we use another session with its peer.
    pub(super) fn is_spare(&self, id: SessionRef) -> bool {
        self.peer_of(id)
            .and_then(|peer| self.newest(peer))
            .is_some_and(|used| used != id)
    }

    /// Makes room among the sessions that `counts` accepts. If there are `limit` or more, the one
    /// with the lowest [`Self::eviction_rank`] is dropped.
    fn evict_if_at_limit(
        &mut self,
        limit: usize,
        counts: impl Fn(&Session) -> bool,
        running: Duration,
    ) {
        let counted = self.live.iter().filter(|(_, session)| counts(session));
        if counted.clone().count() < limit {
            return;
        }

        let least_used =
            counted.min_by_key(|(id, session)| self.eviction_rank(**id, session, running));
        if let Some((&id, _)) = least_used {
            self.remove(id);
        }
    }

    /// The sort key for eviction, in which the lowest session goes first. Spare sessions go before
    /// all others. A handshake that has just begun is kept longest, then a session in its grace
    /// period, then any authenticated one. Among equals, the one that has been idle longest goes.
    fn eviction_rank(
        &self,
        id: SessionRef,
        session: &Session,
        running: Duration,
    ) -> impl Ord + use<> {
        let is_arriving =
            !session.is_authenticated() && running < session.since + AUTHENTICATION_GRACE;
        (
            !self.is_spare(id),
            is_arriving,
            session.is_safe_from_eviction(running),
            session.is_authenticated(),
            session.renewed_at,
        )
    }

    /// Adds a session that is not authenticated yet, and evicts others to stay within the limits.
    fn insert(
        &mut self,
        id: SessionRef,
        relationship: RelationshipId,
        generation: u32,
        pairing: Pairing,
        keys: SessionKeys,
        running: Duration,
    ) {
        // An eavesdropper can replay a hello under any session id, but never prove it. Few unproved
        // sessions are kept, and they are evicted first.
        self.evict_if_at_limit(
            UNAUTHENTICATED_MAX,
            |session| session.relationship == relationship && !session.is_authenticated(),
            running,
        );
        self.evict_if_at_limit(
            SESSIONS_PER_PEER_MAX,
            |session| session.relationship == relationship,
            running,
        );
        if pairing == Pairing::Pending {
            let is_pending = |session: &Session| session.pairing == Pairing::Pending;
            self.evict_if_at_limit(PENDING_SESSIONS_MAX, is_pending, running);
        }
        self.evict_if_at_limit(SESSIONS_MAX, |_| true, running);

        // A peer can't extend its protection from eviction by sending another hello.
        let since = self
            .newest(relationship)
            .and_then(|used| self.live.get(&used))
            .map_or(running, |used| used.since);
        let phase = if generation == RESTORE_GENERATION {
            Phase::Resuming
        } else {
            Phase::Syncing
        };
        let session = Session {
            relationship,
            generation,
            link: id.link,
            keys,
            counter: 0,
            window: ReplayWindow::default(),
            trust: Trust::Unproved,
            phase,
            pairing,
            request: RequestSlot::default(),
            send_window: SendWindow::default(),
            renew_every: None,
            lacks_head: false,
            renewed_at: running,
            since,
            has_skipped_entries: false,
            reports: 0,
            head_floor: 0,
            is_probed: false,
            dismissal: DismissalState::default(),
        };
        self.live.insert(id, session);
    }
}

impl Session {
    /// Whether the session is authenticated, not dismissed, and younger than [`EVICTION_GRACE`].
    fn is_safe_from_eviction(&self, running: Duration) -> bool {
        self.is_authenticated() && !self.dismissal.is_sent && running < self.since + EVICTION_GRACE
    }
}

#[cfg(test)]
mod tests {
    use allod_crypto::{AgreementIdentity, SecretKey};

    use super::*;
    use crate::{link::dialler::tests::Counting, wire::doubt::Objection};

    fn peer(number: usize) -> RelationshipId {
        RelationshipId::from_bytes((number as u128).to_le_bytes())
    }

    /// Adds a proved session.
    fn greet(
        sessions: &mut Sessions,
        (number, nth): (usize, u8),
        is_pending: bool,
        running: Duration,
    ) {
        let mut rng = Counting(0);
        let identity = AgreementIdentity::random(&mut rng);
        let psk = SecretKey::random(&mut rng);
        let (_, first) =
            SessionInitiator::start(&identity, &identity.public(), &psk, &[], &mut rng).unwrap();
        let (_, keys) = session::answer(
            &identity,
            &identity.public(),
            &psk,
            &[],
            &first,
            &[],
            &mut rng,
        )
        .unwrap();

        let id = SessionRef {
            id: SessionId([nth; 16]),
            link: Link(number as u64),
        };
        let pairing = if is_pending {
            Pairing::Pending
        } else {
            Pairing::Confirmed
        };
        sessions.insert(id, peer(number), 0, pairing, keys, running);
        sessions.mark_authenticated(id, 0);
    }

    #[test]
    fn a_rejected_session_is_never_authenticated_again() {
        let mut sessions = Sessions::default();
        greet(&mut sessions, (1, 0), false, Duration::ZERO);
        let id = sessions.newest(peer(1)).unwrap();

        sessions.set_objection(id, Objection::NeedsYes);
        assert!(!sessions.mark_authenticated(id, 0));
        assert_eq!(sessions.peer_at_link(id.link), None);
    }

    #[test]
    fn a_resumed_session_that_closed_others_sends_one_request_of_its_own() {
        let mut sessions = Sessions::default();
        greet(&mut sessions, (1, 0), false, Duration::ZERO);
        greet(&mut sessions, (1, 1), false, Duration::ZERO);
        let id = sessions.newest(peer(1)).unwrap();
        sessions.finish_resuming(id, false);

        let session = sessions.get_mut(id).unwrap();
        session.replace_request_by_answer();
        assert!(session.needs_request());
        session.replace_request_by_answer();
        assert!(!session.needs_request());
    }

    #[test]
    fn pending_peers_and_second_sessions_take_no_place_of_a_customer() {
        let mut sessions = Sessions::default();
        let customers = SESSIONS_MAX - PENDING_SESSIONS_MAX;
        (0..customers).for_each(|number| greet(&mut sessions, (number, 0), false, Duration::ZERO));
        (1_000..1_200).for_each(|number| greet(&mut sessions, (number, 0), true, EVICTION_GRACE));
        assert!((0..customers).all(|number| sessions.is_connected(peer(number))));

        for (number, nth) in (0..10).flat_map(|number| (1..8).map(move |nth| (number, nth))) {
            greet(&mut sessions, (number, nth), false, EVICTION_GRACE * 2);
        }

        let left = (0..customers)
            .filter(|number| sessions.is_connected(peer(*number)))
            .count();
        assert!(
            left + 1 >= customers,
            "only the first of them finds no spare session to end: {left}"
        );
    }
}
