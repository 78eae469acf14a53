//! The session handshake, and the eviction of older sessions for a new one.

use std::time::Duration;

use allod_crypto::{ReplayWindow, Role, SessionInitiator, SessionKeys, session};

use super::{Leaving, Session, Sessions};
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

/// Most unproved sessions of one peer. Two nodes that dial each other at once need two.
const UNPROVED_MAX: usize = 4;

/// Most sessions of one peer. This exceeds a peer's links, and beyond it a peer evicts only its own
/// sessions.
const OF_ONE_PEER_MAX: usize = 8;

/// How long a new session is safe from eviction. An evicted peer redials at once, so a full node
/// would otherwise churn for ever.
const PLACE_KEPT: Duration = Duration::from_secs(300);

/// How long a caller has for its first message, before the hello of another can evict it.
const PROVED_WITHIN: Duration = Duration::from_secs(5);

/// A hello of ours that waits for its answer.
#[derive(Debug)]
pub struct Hello {
    pub relationship: RelationshipId,
    pub link: Link,
    session: SessionRef,
    generation: u32,
    initiator: SessionInitiator,
}

impl Hello {
    /// Whether it uses the restore keys, which date from the pairing and so are in every backup
    /// that knows the peer.
    pub(crate) const fn has_pairings_keys(&self) -> bool {
        self.generation == RESTORE_GENERATION
    }
}

/// `name ‖ responder's route ‖ initiator's route ‖ initiator's role ‖ generation`.
fn prologue(answerer: RouteId, asker: RouteId, asker_role: Role, generation: u32) -> Vec<u8> {
    let mut bytes = PROTOCOL.to_vec();
    bytes.extend(answerer.as_bytes());
    bytes.extend(asker.as_bytes());
    bytes.push(asker_role.byte());
    bytes.extend(generation.to_le_bytes());
    bytes
}

impl Sessions {
    /// The sessions of a node of this kind.
    pub(crate) fn new(kind: NodeKind) -> Self {
        Self {
            admits_all: kind == NodeKind::Vendor,
            ..Self::default()
        }
    }

    /// Starts a handshake over a link. Returns the request.
    pub fn hello(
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
            &relationship.agreement(),
            &relationship.their_static,
            &keys.psk.key(),
            &prologue,
            tx.rng,
        )
        .ok()?;
        let session = tx.random_bytes();
        let session = SessionRef {
            id: SessionId(session),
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
    pub(crate) fn is_greeting(&self, relationship: RelationshipId) -> bool {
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
    pub fn welcomed(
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
        self.insert(session, (relationship, generation, false), keys, running);
        Ok(session)
    }

    /// Answers a hello, if it proves the relationship's keys.
    pub fn answer_hello(
        &mut self,
        tx: &mut Tx<'_>,
        relationship: &Relationship,
        session: SessionRef,
        set: &KeySet,
        noise: &[u8],
    ) -> Option<Vec<u8>> {
        let is_pending = relationship.state == PeerState::Pending;
        if self.live.contains_key(&session) {
            return None;
        }

        if !is_pending && !self.is_live(relationship.id) && !self.has_place(tx.now.running) {
            tx.note(Note::Reached(Limit::Sessions, None));
            if !self.admits_all {
                return None;
            }
        }

        let prologue = prologue(
            set.my_route,
            set.their_route,
            relationship.side.role().other(),
            set.generation,
        );
        let (answer, keys) = session::answer(
            &relationship.agreement(),
            &relationship.their_static,
            &set.psk.key(),
            &prologue,
            noise,
            &[],
            tx.rng,
        )
        .ok()?;

        self.insert(
            session,
            (relationship.id, set.generation, is_pending),
            keys,
            tx.now.running,
        );
        Some(SessionAnswer::Welcome { noise: answer }.encode())
    }

    /// Whether another peer fits, if necessary by eviction.
    fn has_place(&self, running: Duration) -> bool {
        let gives_way = |(id, session): (&SessionRef, &Session)| {
            self.is_spare(*id) || !session.keeps_its_place(running)
        };
        self.live.len() < SESSIONS_MAX || self.live.iter().any(gives_way)
    }

    /// Whether this session's peer uses another one.
    pub(super) fn is_spare(&self, id: SessionRef) -> bool {
        self.peer_of(id)
            .and_then(|peer| self.of(peer))
            .is_some_and(|used| used != id)
    }

    /// Ends one session if `most` of those that count are live. Spare ones go first, and among
    /// equals the one that was renewed longest ago, since it is the least used.
    fn make_room(&mut self, most: usize, counts: impl Fn(&Session) -> bool, running: Duration) {
        let counted = || self.live.iter().filter(|(_, session)| counts(session));
        let use_of = |(id, session): &(&SessionRef, &Session)| {
            let is_arriving = !session.proved && running < session.since + PROVED_WITHIN;
            (
                !self.is_spare(**id),
                is_arriving,
                session.keeps_its_place(running),
                session.proved,
                session.renewed,
            )
        };

        if counted().count() >= most
            && let Some(least_used) = counted().min_by_key(use_of).map(|(id, _)| *id)
        {
            self.remove(least_used);
        }
    }

    fn insert(
        &mut self,
        id: SessionRef,
        whose: (RelationshipId, u32, bool),
        keys: SessionKeys,
        running: Duration,
    ) {
        let (relationship, generation, is_pending) = whose;
        // An eavesdropper can replay a hello under any session id, but never prove it. Few unproved
        // sessions are kept, and they are evicted first.
        self.make_room(
            UNPROVED_MAX,
            |session| session.relationship == relationship && !session.proved,
            running,
        );
        self.make_room(
            OF_ONE_PEER_MAX,
            |session| session.relationship == relationship,
            running,
        );
        if is_pending {
            self.make_room(PENDING_SESSIONS_MAX, |session| session.is_pending, running);
        }

        self.make_room(SESSIONS_MAX, |_| true, running);
        // A peer can't keep its place for longer by greeting again.
        let since = self
            .of(relationship)
            .and_then(|used| self.live.get(&used))
            .map_or(running, |used| used.since);
        let session = Session {
            relationship,
            generation,
            link: id.link,
            keys,
            counter: 0,
            window: ReplayWindow::default(),
            proved: false,
            under_way: false,
            wanted: false,
            have: 0,
            sent: 0,
            had: 0,
            has_peer_position: false,
            is_pause_over: false,
            renew_every: None,
            lacks_head: false,
            renewed: running,
            is_pending,
            since,
            resuming: generation == RESTORE_GENERATION,
            is_doubtful: false,
            left_entries: false,
            reports: 0,
            objection: None,
            challenged: None,
            floor: 0,
            is_asked: false,
            is_probed: false,
            leaving: Leaving::default(),
        };
        self.live.insert(id, session);
    }
}

impl Session {
    fn keeps_its_place(&self, running: Duration) -> bool {
        self.proved && !self.leaving.is_told && running < self.since + PLACE_KEPT
    }
}

#[cfg(test)]
mod tests {
    use allod_crypto::{AgreementIdentity, SecretKey};

    use super::*;
    use crate::link::dialler::tests::Counting;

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
        sessions.insert(id, (peer(number), 0, is_pending), keys, running);
        sessions.prove(id, 0);
    }

    #[test]
    fn pending_peers_and_second_sessions_take_no_place_of_a_customer() {
        let mut sessions = Sessions::default();
        let customers = SESSIONS_MAX - PENDING_SESSIONS_MAX;
        (0..customers).for_each(|number| greet(&mut sessions, (number, 0), false, Duration::ZERO));
        (1_000..1_200).for_each(|number| greet(&mut sessions, (number, 0), true, PLACE_KEPT));
        assert!((0..customers).all(|number| sessions.is_live(peer(number))));

        for (number, nth) in (0..10).flat_map(|number| (1..8).map(move |nth| (number, nth))) {
            greet(&mut sessions, (number, nth), false, PLACE_KEPT * 2);
        }

        let left = (0..customers)
            .filter(|number| sessions.is_live(peer(*number)))
            .count();
        assert!(
            left + 1 >= customers,
            "only the first of them finds no spare session to end: {left}"
        );
    }
}
