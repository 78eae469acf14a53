//! The session handshake, and the eviction of older sessions for a new one.

use std::time::Duration;

use allod_crypto::{ReplayWindow, Role, SessionInitiator, SessionKeys, session};

use super::{Leaving, Session, Sessions};
use crate::{
    model::{
        codec::Coded,
        id::{Link, OutboundId, RelationshipId, RouteId},
        limits::SESSIONS_MAX,
    },
    peer::relationship::{KeySet, Relationship},
    step::{
        command::PeerState,
        effect::SessionRef,
        tx::{Misbehaviour, Tx},
    },
    wire::session::{PROTOCOL, RESTORE_GENERATION, SessionAnswer, SessionId, SessionRequest},
};

/// Most unproved sessions of one peer. Two nodes that dial each other at once need two.
const UNPROVED_MAX: usize = 4;

/// Most sessions of one peer. This exceeds a peer's links, and beyond it a peer evicts only its own sessions.
const OF_ONE_PEER_MAX: usize = 8;

/// How long a new session is safe from eviction. An evicted peer redials at once, so a full node would otherwise churn
/// for ever.
const PLACE_KEPT: Duration = Duration::from_secs(300);

/// A hello of ours that waits for its answer.
#[derive(Debug)]
pub struct Hello {
    pub relationship: RelationshipId,
    pub link: Link,
    session: SessionRef,
    generation: u32,
    initiator: SessionInitiator,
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
    /// Starts a handshake over a link. Returns the request.
    pub fn hello(
        &mut self,
        tx: &mut Tx<'_>,
        relationship: &Relationship,
        keys: &KeySet,
        link: Link,
        outbound_id: OutboundId,
    ) -> Option<Vec<u8>> {
        let prologue = prologue(keys.their_route, keys.my_route, relationship.side.role(), keys.generation);
        let (initiator, noise) = SessionInitiator::start(
            &relationship.agreement(),
            &relationship.their_static,
            &keys.psk.key(),
            &prologue,
            &mut *tx.rng,
        )
        .ok()?;
        let mut session = [0; 16];
        tx.rng.fill_bytes(&mut session);
        let session = SessionRef { id: SessionId(session), link };
        let hello = Hello { relationship: relationship.id, link, session, generation: keys.generation, initiator };
        self.hellos.insert(outbound_id, hello);
        let request =
            SessionRequest::Hello { route: keys.their_route, generation: keys.generation, session: session.id, noise };
        Some(request.encode())
    }

    /// Whether a handshake with this peer waits for its answer.
    #[must_use]
    pub(crate) fn is_greeting(&self, relationship: RelationshipId) -> bool {
        self.hellos.values().any(|hello| hello.relationship == relationship)
    }

    /// Removes and returns the pending hello with this id, if there is one.
    pub fn take_hello(&mut self, outbound_id: OutboundId) -> Option<Hello> {
        self.hellos.remove(&outbound_id)
    }

    /// Completes our handshake with the peer's answer, and opens the session.
    ///
    /// # Errors
    /// [`Misbehaviour::Forged`] if the other side does not hold the relationship's keys.
    pub fn welcomed(&mut self, hello: Hello, noise: &[u8], running: Duration) -> Result<SessionRef, Misbehaviour> {
        let Hello { relationship, session, generation, initiator, .. } = hello;
        let (keys, _) = initiator.finish(noise).map_err(|_| Misbehaviour::Forged)?;
        self.insert(session, (relationship, generation), keys, running);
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
        let is_known = relationship.state == PeerState::Pending || self.is_live(relationship.id);
        if self.live.contains_key(&session) || !is_known && !self.has_place(tx.now.running) {
            return None;
        }
        let prologue = prologue(set.my_route, set.their_route, relationship.side.role().other(), set.generation);
        let (answer, keys) = session::answer(
            &relationship.agreement(),
            &relationship.their_static,
            &set.psk.key(),
            &prologue,
            noise,
            &[],
            &mut *tx.rng,
        )
        .ok()?;
        self.insert(session, (relationship.id, set.generation), keys, tx.now.running);
        Some(SessionAnswer::Welcome { noise: answer }.encode())
    }

    /// Whether another peer fits, if necessary by eviction.
    fn has_place(&self, running: Duration) -> bool {
        self.live.len() < SESSIONS_MAX || self.live.values().any(|session| !session.keeps_its_place(running))
    }

    fn insert(&mut self, id: SessionRef, whose: (RelationshipId, u32), keys: SessionKeys, running: Duration) {
        let (relationship, generation) = whose;
        // An eavesdropper can replay a hello under any session id, but never prove it. Few unproved sessions are kept,
        // and they are evicted first.
        let unproved = |(_, session): &(&SessionRef, &Session)| session.relationship == relationship && !session.proved;
        if self.live.iter().filter(unproved).count() >= UNPROVED_MAX
            && let Some(oldest) =
                self.live.iter().filter(unproved).min_by_key(|(_, session)| session.renewed).map(|(id, _)| *id)
        {
            self.remove(oldest);
        }
        let own = |(_, session): &(&SessionRef, &Session)| session.relationship == relationship;
        if self.live.iter().filter(own).count() >= OF_ONE_PEER_MAX
            && let Some(oldest) = self
                .live
                .iter()
                .filter(own)
                .min_by_key(|(_, session)| (session.proved, session.renewed))
                .map(|(id, _)| *id)
        {
            self.remove(oldest);
        }
        if self.live.len() >= SESSIONS_MAX {
            // Among equals, the session that was renewed longest ago is evicted, since it is the least used.
            let use_of = |session: &Session| (session.keeps_its_place(running), session.proved, session.renewed);
            if let Some(oldest) = self.live.iter().min_by_key(|(_, session)| use_of(session)).map(|(id, _)| *id) {
                self.remove(oldest);
            }
        }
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
            told: false,
            renew_every: None,
            lacks_head: false,
            renewed: running,
            since: running,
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
