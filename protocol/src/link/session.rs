//! Encrypted sessions with peers: a handshake between static keys, then sealed messages
//! (`docs/PROTOCOL.md` §8).
//!
//! Nothing here is stored, and a session lives as long as its link. Each side has one sync request
//! in flight at a time, and answers the other's whenever they come. [`Sessions::message`] builds a
//! message after the commit that it depends on.

mod handshake;
mod leaving;

use std::{collections::BTreeMap, time::Duration};

use allod_crypto::{MessageKind, ReplayWindow, SessionKeys};

pub use self::handshake::Hello;
pub(crate) use self::leaving::Guest;
use self::leaving::Leaving;
use crate::{
    link::outgoing::{self, Budget},
    model::{
        codec::Coded,
        id::{Link, OutboundId, RelationshipId},
        limits::{HEAD_ASKED_EVERY, USED_REPORTS_AT_ONCE},
        time::Timestamp,
    },
    peer::{incarnation::Incarnation, log, relationship::Relationship},
    step::{
        effect::SessionRef,
        store::StoreResult,
        tx::{Misbehaviour, Tx},
    },
    wire::{
        dismissal::Dismissal,
        doubt::Objection,
        session::{RESTORE_GENERATION, Resumption, SessionAnswer, SessionRequest, Sync},
    },
};

/// About how many bytes of entries go into one message, so that the other side's commit stays
/// short.
const SYNC_BUDGET_BYTES: usize = 384 * 1024;

/// The same for requests before the peer's first message. Its network may still treat us as a
/// stranger and delay large frames, so such a request stays below 64 KiB in all.
const FIRST_BUDGET_BYTES: usize = 48 * 1024;

/// Peers whose newest signed time is kept in memory.
const HEARD_MAX: usize = 4_096;

/// One live session.
#[derive(Debug)]
pub struct Session {
    /// The peer at its other end.
    pub relationship: RelationshipId,
    /// The generation of the keys that it was made with.
    pub generation: u32,
    /// The link that carries it.
    pub link: Link,
    keys: SessionKeys,
    /// The counter of our next request.
    counter: u64,
    window: ReplayWindow,
    /// The other side showed that it holds the session's keys.
    pub proved: bool,
    /// A sync request of ours is in flight.
    pub under_way: bool,
    /// A sync request should be sent.
    pub wanted: bool,
    /// How far the other side has our log.
    pub have: u64,
    /// How far we sent it in this session.
    sent: u64,
    /// The value of `have` when our newest request was built.
    had: u64,
    /// The peer has ended a pause, so entries that it refused just before are sent once more.
    is_pause_over: bool,
    /// The other side has sent its `have` in this session.
    has_peer_position: bool,
    /// How often a head must be renewed for the shortest lease that we give here; none if no lease
    /// is given.
    pub renew_every: Option<Duration>,
    /// The peer lends under a lease, and its last head lay ahead of our clock. We keep asking for
    /// one that we can rely on.
    pub lacks_head: bool,
    /// When we last signed a head here, on the monotonic clock.
    pub renewed: Duration,
    /// The peer's pairing is not confirmed yet.
    is_pending: bool,
    /// When it began, or the peer's session that it followed.
    since: Duration,
    /// It uses the restore keys, and carries nothing until a restored side has offered its new log.
    pub resuming: bool,
    /// Choosing it closed other sessions, and the peer may have chosen one of those. Our next
    /// request finds out.
    pub is_doubtful: bool,
    /// Some of its entries were skipped because the disk was nearly full.
    pub left_entries: bool,
    /// Recent use reports, sent or delayed.
    reports: u32,
    /// If set, we send only this objection, ignore what arrives, and never treat it as the peer's
    /// session.
    pub objection: Option<Objection>,
    /// Another node offered to replace this one. An answer to our request with this counter or a
    /// later one shows that both exist.
    challenged: Option<u64>,
    /// How far we had the peer's log when our newest request was built. The real peer never answers
    /// with less.
    pub floor: u64,
    /// A request is to go out here, even if this is not the peer's newest session.
    is_asked: bool,
    /// It has been probed once, because entries came over another session.
    is_probed: bool,
    leaving: Leaving,
}

/// All sessions, and the hellos that wait for an answer.
#[derive(Debug, Default)]
pub struct Sessions {
    live: BTreeMap<SessionRef, Session>,
    /// The session that we use with each connected peer.
    newest: BTreeMap<RelationshipId, SessionRef>,
    hellos: BTreeMap<OutboundId, Hello>,
    /// The session and the counter of each request in flight.
    requests: BTreeMap<OutboundId, (SessionRef, u64)>,
    /// The newest signed time of each peer in this run, and when it arrived. It outlives sessions,
    /// so that a clock that is turned back lengthens no lease by dropping a connection.
    heard: BTreeMap<RelationshipId, (Timestamp, Duration)>,
    /// The sessions that changed since the last [`Self::take_wanted`], which looks only at these.
    stirred: Vec<SessionRef>,
    /// The sessions that were dropped since the last [`Self::take_ended`].
    ended: Vec<EndedSession>,
    /// Whether a full node evicts a session rather than refuse a peer. A company does, since
    /// anybody can become its customer and keep a session busy. It dismisses idle customers, so
    /// honest ones don't evict each other for long.
    admits_all: bool,
}

impl Sessions {
    /// Marks a session whose other side has proved its keys as the one to use. `have` is how far
    /// the peer has acknowledged our log. Returns whether this was the first proof.
    pub fn prove(&mut self, id: SessionRef, have: u64) -> bool {
        let Some(session) = self.live.get_mut(&id) else {
            return false;
        };

        self.stirred.push(id);
        let is_first_proof = !session.proved;
        session.proved = true;
        if is_first_proof {
            session.have = have;
            session.sent = have;
            if session.resuming {
                // Holding the restore keys is not enough to displace the peer's session.
                self.newest.entry(session.relationship).or_insert(id);
            } else {
                self.newest.insert(session.relationship, id);
            }
        }
        is_first_proof
    }

    /// Returns a session, and marks it as changed.
    pub fn get_mut(&mut self, id: SessionRef) -> Option<&mut Session> {
        let session = self.live.get_mut(&id)?;
        self.stirred.push(id);
        Some(session)
    }

    /// Returns the session that we use with a peer, and marks it as changed.
    pub(crate) fn newest_mut(&mut self, peer: RelationshipId) -> Option<&mut Session> {
        self.get_mut(self.of(peer)?)
    }

    /// Whose session this is.
    pub(crate) fn peer_of(&self, id: SessionRef) -> Option<RelationshipId> {
        self.live.get(&id).map(|session| session.relationship)
    }

    /// Notes that both sides have confirmed a pairing.
    pub(crate) fn paired(&mut self, peer: RelationshipId) {
        for session in self.live.values_mut() {
            if session.relationship == peer {
                session.is_pending = false;
            }
        }
    }

    /// Asks for a sync request in this session.
    pub fn want(&mut self, id: SessionRef) {
        if let Some(session) = self.get_mut(id) {
            session.wanted = true;
        }
    }

    /// The sessions in which a peer has proved the present keys.
    fn established(
        &mut self,
        peer: RelationshipId,
    ) -> impl Iterator<Item = (&SessionRef, &mut Session)> {
        self.live.iter_mut().filter(move |(_, session)| {
            session.relationship == peer && session.proved && !session.resuming
        })
    }

    /// Whether a peer is connected under the present keys.
    pub(crate) fn is_established(&mut self, peer: RelationshipId) -> bool {
        self.established(peer).next().is_some()
    }

    /// Whether a peer is connected without a market.
    pub(crate) fn has_direct(&mut self, peer: RelationshipId) -> bool {
        self.established(peer)
            .any(|(id, _)| !id.link.is_through_market())
    }

    /// Called after an answer, when both sides have proved a session. If it is direct and the
    /// peer's newest, drops those through a market.
    pub(crate) fn prefer_direct(&mut self, id: SessionRef) {
        let Some(session) = self.live.get(&id).filter(|session| !session.resuming) else {
            return;
        };
        let peer = session.relationship;
        if !id.link.is_through_market() && self.of(peer) == Some(id) {
            let is_detour =
                |other: &Session| other.link.is_through_market() && other.proved && !other.resuming;
            self.remove_all(|_, other| other.relationship == peer && is_detour(other));
        }
    }

    /// Checks that a connected peer is alive. If its node is gone, the request fails and the
    /// session ends.
    pub(crate) fn challenge(&mut self, peer: RelationshipId) {
        let newest = self.of(peer);
        let Some((&id, session)) = self
            .established(peer)
            .max_by_key(|(id, _)| Some(**id) == newest)
        else {
            return;
        };

        session.challenged.get_or_insert(session.counter);
        session.wanted = true;
        self.newest.insert(peer, id);
        self.stirred.push(id);
    }

    /// Asks for a request in each established session of a peer that a filter picks. Two of them
    /// may lead to two copies of its home.
    fn ask(&mut self, peer: RelationshipId, filter: impl Fn(SessionRef, &mut Session) -> bool) {
        let mut asked = Vec::new();
        for (id, session) in self.established(peer) {
            if filter(*id, session) {
                session.is_asked = true;
                asked.push(*id);
            }
        }
        self.stirred.extend(asked);
    }

    /// Asks for a request in every session of a peer.
    pub(crate) fn ask_all(&mut self, peer: RelationshipId) {
        self.ask(peer, |_, _| true);
    }

    /// Asks for a request in the other sessions of this one's peer.
    pub(crate) fn ask_others(&mut self, id: SessionRef) {
        if let Some(peer) = self.peer_of(id) {
            self.ask(peer, |other, _| other != id);
        }
    }

    /// Like [`Self::ask_others`], but at most once for each session.
    pub(crate) fn probe_others(&mut self, id: SessionRef) {
        if let Some(peer) = self.peer_of(id) {
            self.ask(peer, |other, session| {
                other != id && !std::mem::replace(&mut session.is_probed, true)
            });
        }
    }

    /// Ends a pending [`Self::challenge`] if the answer to this request meets it. Returns whether
    /// it did.
    pub(crate) fn meets_challenge(&mut self, id: SessionRef, counter: u64) -> bool {
        let Some(session) = self.live.get_mut(&id) else {
            return false;
        };
        session
            .challenged
            .take_if(|first_counter| *first_counter <= counter)
            .is_some()
    }

    /// Sets a session aside: from here on it carries only this objection.
    pub fn object(&mut self, id: SessionRef, objection: Objection) {
        let Some(session) = self.live.get_mut(&id) else {
            return;
        };

        session.objection = Some(objection);
        session.proved = false;
        let peer = session.relationship;
        if self.of(peer) == Some(id) {
            let other = self.established(peer).next().map(|(other, _)| *other);
            match other {
                Some(other) => self.newest.insert(peer, other),
                None => self.newest.remove(&peer),
            };
        }
    }

    /// The authenticated session that we use with a peer, if it is connected.
    #[must_use]
    pub fn of(&self, relationship: RelationshipId) -> Option<SessionRef> {
        self.newest.get(&relationship).copied()
    }

    /// Since when our request to a connected peer has been without an answer; none if no request is
    /// under way.
    #[must_use]
    pub(crate) fn waits_since(&self, relationship: RelationshipId) -> Option<Duration> {
        self.live
            .get(&self.of(relationship)?)
            .filter(|session| session.under_way)
            .map(|session| session.renewed)
    }

    /// Whether a peer is connected.
    #[must_use]
    pub(crate) fn is_live(&self, relationship: RelationshipId) -> bool {
        self.newest.contains_key(&relationship)
    }

    /// How many peers are connected.
    #[must_use]
    pub fn online(&self) -> usize {
        self.newest.len()
    }

    /// The relationships with a live session.
    #[must_use]
    pub fn relationships(&self) -> Vec<RelationshipId> {
        self.newest.keys().copied().collect()
    }

    /// Counts a use report, and returns whether it may go to the peer now: the peer is connected,
    /// and has had few lately.
    pub fn takes_report(&mut self, relationship: RelationshipId) -> bool {
        let session = self.of(relationship).and_then(|id| self.live.get_mut(&id));
        session.is_some_and(|session| {
            session.reports = session.reports.saturating_add(1);
            session.reports <= USED_REPORTS_AT_ONCE
        })
    }

    /// Starts a new hour of use reports. If any were delayed in the last one, batching continues.
    pub fn count_reports_anew(&mut self, relationship: RelationshipId) {
        if let Some(session) = self.of(relationship).and_then(|id| self.live.get_mut(&id)) {
            session.reports = if session.reports > USED_REPORTS_AT_ONCE {
                USED_REPORTS_AT_ONCE
            } else {
                0
            };
        }
    }

    /// The links of sessions with skipped entries. The peer resends those only in a new session.
    #[must_use]
    pub(crate) fn with_entries_left(&self) -> Vec<Link> {
        self.live
            .values()
            .filter(|session| session.left_entries)
            .map(|session| session.link)
            .collect()
    }

    /// Drops a session. [`Self::take_ended`] reports it, so that it is cleaned up in one place.
    pub fn remove(&mut self, id: SessionRef) {
        let Some(Session {
            relationship,
            link,
            renew_every,
            proved,
            ..
        }) = self.live.remove(&id)
        else {
            return;
        };

        self.requests.retain(|_, (request, _)| *request != id);

        let was_newest = self.newest.get(&relationship) == Some(&id);
        if was_newest {
            self.newest.remove(&relationship);
            let other = self
                .live
                .iter_mut()
                .find(|(_, other)| other.relationship == relationship && other.proved);
            if let Some((other, session)) = other {
                session.renew_every = renew_every;
                let other = *other;
                self.stirred.push(other);
                self.newest.insert(relationship, other);
            }
        }

        // Messages in flight in this session may be lost. A request in the remaining one shows what
        // has to be resent.
        if proved && let Some(remaining) = self.of(relationship).and_then(|id| self.get_mut(id)) {
            remaining.wanted = true;
        }

        let gone = (was_newest && !self.is_live(relationship)).then_some(relationship);
        self.ended.push(EndedSession { link, gone });
    }

    /// Drops the sessions that a filter picks. Returns whether there were any.
    fn remove_all(&mut self, filter: impl Fn(SessionRef, &Session) -> bool) -> bool {
        let ids: Vec<_> = self
            .live
            .iter()
            .filter(|(id, session)| filter(**id, session))
            .map(|(id, _)| *id)
            .collect();
        for id in &ids {
            self.remove(*id);
        }
        !ids.is_empty()
    }

    /// Takes the sessions that ended since the last call. Their links may now be unused.
    pub(crate) fn take_ended(&mut self) -> Vec<EndedSession> {
        std::mem::take(&mut self.ended)
    }

    /// Drops all sessions and hellos of a closed link. Returns the peers that had not answered our
    /// hello.
    pub fn link_down(&mut self, link: Link) -> Vec<RelationshipId> {
        let hellos = self
            .hellos
            .values()
            .filter(|hello| hello.link == link)
            .map(|hello| hello.relationship);
        let mut unreached: Vec<RelationshipId> = hellos.collect();
        self.hellos.retain(|_, hello| hello.link != link);
        self.remove_all(|_, session| session.link == link);
        unreached.retain(|id| !self.is_coming(*id));
        unreached
    }

    /// Whether a link carries a session or a hello of any relationship other than `except`. If
    /// `except` is given, unauthenticated sessions do not count. Otherwise a replayed hello would
    /// keep the link open, and the peer would never learn that its session is gone.
    #[must_use]
    pub(crate) fn is_used(&self, link: Link, except: Option<RelationshipId>) -> bool {
        let has_session = self.live.values().any(|session| {
            let counts = except.is_none() || session.proved || session.objection.is_some();
            counts && session.link == link && Some(session.relationship) != except
        });
        let has_hello = self
            .hellos
            .values()
            .any(|hello| hello.link == link && Some(hello.relationship) != except);
        has_session || has_hello
    }

    /// Whether a peer is connected, or our hello to it is pending. Its own hello does not count
    /// before its first message, since a replay must not stop us from dialling.
    #[must_use]
    pub(crate) fn is_coming(&self, relationship: RelationshipId) -> bool {
        self.is_live(relationship) || self.is_greeting(relationship)
    }

    /// Drops all sessions and hellos of a peer.
    pub(crate) fn drop_peer(&mut self, relationship: RelationshipId) {
        self.hellos
            .retain(|_, hello| hello.relationship != relationship);
        self.remove_all(|_, session| session.relationship == relationship);
    }

    /// The sessions that should send a sync request now, with peer and link. Each has at most one
    /// in flight.
    pub(crate) fn take_wanted(&mut self) -> Vec<(SessionRef, RelationshipId, Link)> {
        let mut changed = std::mem::take(&mut self.stirred);
        changed.sort_unstable();
        changed.dedup();

        let mut due = Vec::new();
        for id in changed {
            let Some(session) = self.live.get_mut(&id) else {
                continue;
            };

            let is_newest = self.newest.get(&session.relationship) == Some(&id);
            let needs_request = session.is_asked || (session.wanted && is_newest);
            if needs_request && !session.under_way {
                session.wanted = false;
                session.is_asked = false;
                session.under_way = true;
                due.push((id, session.relationship, session.link));
            }
        }
        due
    }

    /// Removes a pending sync request, and returns its session and counter.
    pub(crate) fn take_request(&mut self, outbound_id: OutboundId) -> Option<(SessionRef, u64)> {
        let (id, counter) = self.requests.remove(&outbound_id)?;
        if let Some(session) = self.live.get_mut(&id) {
            session.under_way = false;
            self.stirred.push(id);
        }
        Some((id, counter))
    }

    /// The relationship of a proved session on this link, if there is one.
    #[must_use]
    pub(crate) fn at_link(&self, link: Link) -> Option<RelationshipId> {
        let proved = |session: &&Session| session.link == link && session.proved;
        self.live
            .values()
            .find(proved)
            .map(|session| session.relationship)
    }

    /// The link over which this request was sent.
    #[must_use]
    pub(crate) fn link_of(&self, outbound_id: OutboundId) -> Option<Link> {
        let (id, _) = self.requests.get(&outbound_id)?;
        self.live.get(id).map(|session| session.link)
    }

    /// Opens a request of the other side.
    ///
    /// # Errors
    /// [`Misbehaviour`] if it does not open, was seen before, or is no sync message.
    pub fn open_request(
        &mut self,
        id: SessionRef,
        counter: u64,
        sealed: &[u8],
    ) -> Result<Resumption, Misbehaviour> {
        let session = self.live.get_mut(&id).ok_or(Misbehaviour::Forged)?;
        let plain = session
            .keys
            .open_message(counter, MessageKind::Request, sealed)
            .map_err(|_| Misbehaviour::Forged)?;
        if !session.window.accept(counter) {
            return Err(Misbehaviour::Forged);
        }
        session.decode(&plain)
    }

    /// Opens the answer to a request of ours.
    ///
    /// # Errors
    /// [`Misbehaviour`] if it does not open or is no sync message.
    pub(crate) fn open_answer(
        &self,
        id: SessionRef,
        counter: u64,
        sealed: &[u8],
    ) -> Result<Resumption, Misbehaviour> {
        let session = self.live.get(&id).ok_or(Misbehaviour::Forged)?;
        let plain = session
            .keys
            .open_message(counter, MessageKind::Answer, sealed)
            .map_err(|_| Misbehaviour::Forged)?;
        session.decode(&plain)
    }

    /// Makes a restore session an ordinary one after the peer's offer, and drops the peer's other
    /// sessions. `own_log_began` says that our log is new too, so the peer has none of it.
    pub fn resumed(&mut self, id: SessionRef, own_log_began: bool) {
        let Some(session) = self.live.get_mut(&id) else {
            return;
        };

        session.resuming = false;
        if own_log_began {
            session.have = 0;
            session.sent = 0;
            session.has_peer_position = false;
        }

        let relationship = session.relationship;
        self.hellos
            .retain(|_, hello| hello.relationship != relationship);
        let had_others =
            self.remove_all(|other, session| other != id && session.relationship == relationship);
        if let Some(session) = self.live.get_mut(&id) {
            session.is_doubtful = had_others;
        }
        self.newest.insert(relationship, id);
    }

    /// Builds and seals a message from committed state: our head, how far we have the peer's log,
    /// and the entries that it lacks. `None` if the session or its relationship is gone.
    ///
    /// With `answers`, it is the answer to the peer's request with that counter. Otherwise it is a
    /// request, whose answer is expected under `outbound_id`.
    ///
    /// # Errors
    /// `StoreFault` if the store fails or is damaged.
    pub fn message(
        &mut self,
        tx: &mut Tx<'_>,
        id: SessionRef,
        answers: Option<u64>,
        outbound_id: Option<OutboundId>,
    ) -> StoreResult<Option<Vec<u8>>> {
        let Some(session) = self.live.get_mut(&id) else {
            return Ok(None);
        };
        let Some(relationship) = Relationship::find(tx, session.relationship)? else {
            return Ok(None);
        };

        let plain =
            allod_crypto::Zeroizing::new(session.next_plaintext(tx, &relationship, answers)?);
        #[cfg(test)]
        assert!(
            plain.len() <= crate::model::limits::MESSAGE_MAX_BYTES,
            "a sync message of {} bytes",
            plain.len()
        );

        if let Some(counter) = answers {
            let sealed = session
                .keys
                .seal_message(counter, MessageKind::Answer, &plain, tx.rng);
            return Ok(Some(SessionAnswer::Sealed { sealed }.encode()));
        }

        let counter = session.counter;
        session.counter += 1;
        if let Some(outbound_id) = outbound_id {
            self.requests.insert(outbound_id, (id, counter));
        }

        let sealed = session
            .keys
            .seal_message(counter, MessageKind::Request, &plain, tx.rng);
        let request = SessionRequest::Sealed {
            session: id.id,
            counter,
            sealed,
        };
        Ok(Some(request.encode()))
    }

    /// Records how far the peer has our log, whose next entry will have the sequence `next`.
    /// Returns whether to send more. Entries that it received but did not accept are resent only
    /// after it has made progress.
    pub fn acknowledged(&mut self, id: SessionRef, have: u64, next: u64) -> bool {
        let Some(session) = self.live.get_mut(&id) else {
            return false;
        };

        // The peer may name any number, if it lies or our home is an older copy.
        let have = have.min(next.saturating_sub(1));
        let has_progressed = have > session.have || !session.has_peer_position;
        if !session.has_peer_position {
            // The first `have` is authoritative: a restored peer has less than it acknowledged
            // earlier.
            session.has_peer_position = true;
            session.have = have;
            session.sent = have;
        }

        let mut has_more = session.sent + 1 < next;
        session.have = session.have.max(have);
        has_more |= has_progressed && session.have + 1 < next;
        if !session.under_way && session.sent > session.have {
            // The peer did not accept what we sent. If it advanced meanwhile, the entries arrived
            // out of order. If not, it accepts none for now, and sending more would never end.
            has_more = has_progressed
                || session.have > session.had
                || std::mem::take(&mut session.is_pause_over);
            session.sent = session.have;
        }
        has_more
    }

    /// Resends the entries that a peer did not accept while it had paused us.
    pub fn pause_ended(&mut self, relationship: RelationshipId) {
        if let Some(session) = self.of(relationship).and_then(|id| self.live.get_mut(&id)) {
            session.is_pause_over = true;
            session.wanted = true;
        }
    }

    /// Records the time of the head that we rely on. It goes back when a longer log comes from a
    /// corrected clock.
    pub fn heard(&mut self, relationship: RelationshipId, at: Timestamp, running: Duration) {
        let recorded = self
            .heard
            .get(&relationship)
            .map(|(signed_at, _)| *signed_at);
        if recorded == Some(at) {
            return;
        }

        if recorded.is_none() && self.heard.len() >= HEARD_MAX {
            // The peer whose time is the oldest is evicted. Its stored head still applies.
            let oldest = self.heard.iter().min_by_key(|(_, (_, received))| *received);
            if let Some((&oldest, _)) = oldest {
                self.heard.remove(&oldest);
            }
        }
        self.heard.insert(relationship, (at, running));
    }

    /// A lower bound on a peer's time: its newest signed time, plus the time elapsed since.
    #[must_use]
    pub(crate) fn time_at_least(
        &self,
        relationship: RelationshipId,
        running: Duration,
    ) -> Option<Timestamp> {
        let (signed_at, received) = self.heard.get(&relationship)?;
        Some(signed_at.after(running.saturating_sub(*received)))
    }

    /// Requests a sync in each session whose head is due for renewal. Returns when the next is due.
    pub fn renew(&mut self, running: Duration) -> Option<Duration> {
        let mut next: Option<Duration> = None;
        for id in self.newest.values() {
            let Some(session) = self.live.get_mut(id) else {
                continue;
            };

            let ask_interval = session.lacks_head.then_some(HEAD_ASKED_EVERY);
            let Some(interval) = [session.renew_every, ask_interval]
                .into_iter()
                .flatten()
                .min()
            else {
                continue;
            };

            let mut due = session.renewed + interval;
            if due <= running {
                session.wanted = true;
                self.stirred.push(*id);
                due = running + interval;
            }
            next = Some(next.map_or(due, |next| next.min(due)));
        }
        next
    }
}

/// A session that has ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct EndedSession {
    /// The link that carried it.
    pub link: Link,
    /// The peer, if this was its last session.
    pub gone: Option<RelationshipId>,
}

impl Session {
    /// Encodes the next message, which is a request unless it `answers` one, and records what it
    /// carries as sent.
    fn next_plaintext(
        &mut self,
        tx: &Tx<'_>,
        relationship: &Relationship,
        answers: Option<u64>,
    ) -> StoreResult<Vec<u8>> {
        let own_log = log::own(tx, relationship)?;
        let their_log = log::theirs(tx, relationship)?;
        let uses_restore_keys = self.generation == RESTORE_GENERATION;
        let incarnation = if uses_restore_keys {
            Incarnation::of(tx, relationship)?
        } else {
            None
        };
        let are_we_restored = incarnation.as_ref().is_some_and(Incarnation::waits);

        let first = self.have.max(self.sent) + 1;
        let is_silent = (self.resuming && !are_we_restored) || self.objection.is_some();
        let entries = if is_silent {
            Vec::new()
        } else {
            outgoing::entries(tx, relationship, first, self.entry_budget(first, answers))?
        };

        self.sent = first - 1 + entries.len() as u64;
        let mut sync = outgoing::sync(tx, relationship, entries)?;
        self.renewed = tx.now.running;
        if answers.is_none() {
            self.had = self.have;
            self.floor = if uses_restore_keys {
                0
            } else {
                their_log.next - 1
            };
        }

        if let Some(objection) = self.objection {
            return Ok(objection.to_bytes());
        }
        if !uses_restore_keys {
            return Ok(sync.encode());
        }

        if are_we_restored {
            // An acknowledgement of an ended log would mean nothing.
            sync.have.clear();
            sync.proof.clear();
        } else if self.resuming {
            sync = Sync::nothing();
        }
        let offer = match incarnation {
            Some(incarnation) if are_we_restored || !self.resuming => {
                incarnation.offer(own_log.log)
            }
            _ => None,
        };
        Ok(Resumption::of(offer, sync).encode())
    }

    /// The budget of a message whose entries start at the sequence `first`. One entry may exceed
    /// it, but in the session's first request only a log's first entry may.
    fn entry_budget(&self, first: u64, answers: Option<u64>) -> Budget {
        let is_first_request = answers.is_none() && !self.has_peer_position;
        if is_first_request {
            Budget {
                bytes: FIRST_BUDGET_BYTES,
                takes_one: first == 1,
            }
        } else {
            Budget {
                bytes: SYNC_BUDGET_BYTES,
                takes_one: true,
            }
        }
    }

    /// Decodes an opened message: an objection, a dismissal, or a sync within the limits.
    fn decode(&self, plain: &[u8]) -> Result<Resumption, Misbehaviour> {
        let objection = Objection::from_bytes(plain);
        let dismissal = Dismissal::from_bytes(plain);
        if objection.is_some() || dismissal.is_some() {
            return Ok(Resumption {
                offer: None,
                sync: Sync::nothing(),
                objection,
                dismissal,
            });
        }

        let message = if self.generation == RESTORE_GENERATION {
            Resumption::decode(plain)
        } else {
            Sync::decode(plain).map(|sync| Resumption::of(None, sync))
        };
        let message = message.map_err(|_| Misbehaviour::Malformed)?;
        if message.sync.is_within_limits() {
            Ok(message)
        } else {
            Err(Misbehaviour::Malformed)
        }
    }
}
