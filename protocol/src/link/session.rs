//! Encrypted sessions with peers: a handshake between static keys, then sealed messages
//! (`docs/protocol/core.md` §8).
//!
//! Nothing here is stored, and a session lives as long as its link. Each side has one sync request
//! in flight at a time, and answers the other's whenever they come. [`Sessions::build_message`]
//! builds a message after the commit that it depends on.
//!
//! A link is one connection to another node, and a hello is the first message of a handshake. A
//! peer can have several sessions at once, for example if both sides dialled. The one that we use
//! is called its "newest". The restore keys date from the pairing, and serve only to resume after
//! one side was restored from a backup. Every `running` is the present time on the monotonic clock.

mod dismissal;
mod handshake;
mod request_slot;
mod send_window;

use std::{collections::BTreeMap, time::Duration};

use allod_crypto::{MessageKind, ReplayWindow, SessionKeys};

pub(crate) use self::dismissal::GuestKind;
pub use self::handshake::Hello;
use self::{dismissal::DismissalState, request_slot::RequestSlot, send_window::SendWindow};
use crate::{
    link::outgoing::{self, EntryBudget},
    model::{
        codec::Coded,
        id::{Link, OutboundId, RelationshipId},
        limits::{HEAD_REQUEST_INTERVAL, USED_REPORTS_AT_ONCE},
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
        session::{RESTORE_GENERATION, Resumption, SessionAnswer, SessionRequest, SyncMessage},
    },
};

/// About how many bytes of entries go into one message, so that the other side's commit stays
/// short.
const SYNC_BUDGET_BYTES: usize = 384 * 1024;

/// The same for requests before the peer's first message. Its network may still treat us as a
/// stranger and delay large frames, so such a request stays below 64 KiB in all.
const FIRST_BUDGET_BYTES: usize = 48 * 1024;

/// Peers whose newest signed time is kept in memory.
const PEER_TIMES_MAX: usize = 4_096;

/// One live session. It is created by a handshake, and dropped when its link closes or it is
/// evicted.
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
    /// The counters of the peer's requests, for refusing replays.
    window: ReplayWindow,
    trust: Trust,
    phase: Phase,
    pairing: Pairing,
    request: RequestSlot,
    send_window: SendWindow,
    /// How often a head must be renewed for the shortest lease that we give here; none if no lease
    /// is given.
    renew_every: Option<Duration>,
    /// The peer lends under a lease, and its last head lay ahead of our clock. We keep asking for
    /// one that we can rely on.
    lacks_head: bool,
    /// When we last built a message in this session, on the monotonic clock. Each message carries a
    /// freshly signed head.
    renewed_at: Duration,
    /// When it began, on the monotonic clock. If the peer was connected already, it inherits the
    /// time of that session.
    since: Duration,
    /// Some of its entries were skipped because the disk was nearly full.
    has_skipped_entries: bool,
    /// How many use reports were sent or delayed in the current hour.
    reports: u32,
    /// How far we had the peer's log when our newest request was built. The real peer never answers
    /// with less.
    head_floor: u64,
    /// It has been probed once, because entries came over another session.
    is_probed: bool,
    dismissal: DismissalState,
}

/// Whether we take the other side of a session for the peer: `Unproved -> Authenticated`, and
/// either `-> Rejected`, which is final.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Trust {
    /// Its hello may be a replay.
    Unproved,
    /// It has shown that it holds the session's keys.
    Authenticated,
    /// We send only this objection, and ignore what arrives.
    Rejected(Objection),
}

/// What a session may carry. One under the present keys is always `Syncing`. One under the restore
/// keys goes `Resuming -> Syncing`, by way of `Unconfirmed` if it has replaced others.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Phase {
    /// It carries nothing until a restored side has offered its new log.
    Resuming,
    /// It carries syncs, but the peer may have chosen one of the sessions that we closed for it. Our
    /// next request finds out.
    Unconfirmed,
    Syncing,
}

/// Whether a session counts towards the limit for unconfirmed pairings. One that we initiated never
/// does.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Pairing {
    Pending,
    Confirmed,
}

/// All sessions, and the hellos that wait for an answer. It is empty when the engine starts.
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
    peer_times: BTreeMap<RelationshipId, (Timestamp, Duration)>,
    /// The sessions that changed since the last [`Self::take_due_requests`], which looks only at
    /// these.
    changed: Vec<SessionRef>,
    /// The sessions that were dropped since the last [`Self::take_ended`].
    ended: Vec<EndedSession>,
    /// Whether a full node evicts a session rather than refuse a peer. A company does, since
    /// anybody can become its customer and keep a session busy. It dismisses idle customers, so
    /// honest ones don't evict each other for long.
    admits_all: bool,
    /// No session is dismissed before this time, because the candidates were busy.
    dismissals_resume_at: Duration,
    /// When a session next has to renew its head.
    next_renewal: Option<Duration>,
}

impl Sessions {
    /// Records that the peer has proved that it holds a session's keys. Returns whether this was
    /// the first proof, which makes a session under the present keys the one that we use. `have` is
    /// the last sequence of our log that the peer has acknowledged.
    pub fn mark_authenticated(&mut self, id: SessionRef, have: u64) -> bool {
        let Some(session) = self.live.get_mut(&id) else {
            return false;
        };

        self.changed.push(id);
        let is_first_proof = session.awaits_proof();
        if is_first_proof {
            session.trust = Trust::Authenticated;
            session.send_window.start_at(have);
            // Every backup has the restore keys, so they don't make the peer count as connected.
            if !session.is_resuming() {
                self.newest.insert(session.relationship, id);
            }
        }
        is_first_proof
    }

    /// Returns a session, and queues it for [`Self::take_due_requests`], since the caller may make
    /// a request due.
    pub fn get_mut(&mut self, id: SessionRef) -> Option<&mut Session> {
        let session = self.live.get_mut(&id)?;
        self.changed.push(id);
        Some(session)
    }

    /// Like [`Self::get_mut`], for the session that we use with a peer.
    pub(crate) fn newest_mut(&mut self, peer: RelationshipId) -> Option<&mut Session> {
        self.get_mut(self.newest(peer)?)
    }

    /// Whose session this is.
    pub(crate) fn peer_of(&self, id: SessionRef) -> Option<RelationshipId> {
        self.live.get(&id).map(|session| session.relationship)
    }

    /// Records that both sides have confirmed a pairing, so the peer's sessions leave the limit for
    /// unconfirmed ones.
    pub(crate) fn mark_paired(&mut self, peer: RelationshipId) {
        for session in self.live.values_mut() {
            if session.relationship == peer {
                session.pairing = Pairing::Confirmed;
            }
        }
    }

    /// Asks for a sync request in this session.
    pub fn request_sync(&mut self, id: SessionRef) {
        if let Some(session) = self.get_mut(id) {
            session.request_sync();
        }
    }

    /// Asks for a request in this session, even if it is not the one that we use with its peer.
    pub(crate) fn force_request(&mut self, id: SessionRef) {
        if let Some(session) = self.get_mut(id) {
            session.request.force();
        }
    }

    /// A peer's established sessions.
    fn established(
        &mut self,
        peer: RelationshipId,
    ) -> impl Iterator<Item = (&SessionRef, &mut Session)> {
        self.live
            .iter_mut()
            .filter(move |(_, session)| session.relationship == peer && session.is_established())
    }

    /// Whether a peer is connected without a relay.
    pub(crate) fn has_direct(&mut self, peer: RelationshipId) -> bool {
        self.established(peer)
            .any(|(id, _)| !id.link.is_through_relay())
    }

    /// Drops a peer's established sessions through a relay, if `id` is a direct session and the
    /// one that we use. The caller calls this after an answer, when both sides have authenticated
    /// `id`.
    pub(crate) fn drop_detours(&mut self, id: SessionRef) {
        let Some(session) = self.live.get(&id).filter(|session| !session.is_resuming()) else {
            return;
        };
        let peer = session.relationship;
        if !id.link.is_through_relay() && self.newest(peer) == Some(id) {
            let is_detour =
                |other: &Session| other.link.is_through_relay() && other.is_established();
            self.remove_where(|_, other| other.relationship == peer && is_detour(other));
        }
    }

    /// Schedules a sync request in each established session of a peer that `filter` accepts, also
    /// in sessions that we don't use. Two sessions may lead to two running copies of the peer's
    /// home, which their answers reveal.
    fn force_requests_where(
        &mut self,
        peer: RelationshipId,
        filter: impl Fn(SessionRef, &mut Session) -> bool,
    ) {
        let mut asked = Vec::new();
        for (id, session) in self.established(peer) {
            if filter(*id, session) {
                session.request.force();
                asked.push(*id);
            }
        }
        self.changed.extend(asked);
    }

    /// Schedules a sync request in every established session of a peer, not only in the one that we
    /// use.
    pub(crate) fn force_requests(&mut self, peer: RelationshipId) {
        self.force_requests_where(peer, |_, _| true);
    }

    /// Schedules a sync request in the other established sessions of this session's peer, which may
    /// lead to another running copy of its home.
    pub(crate) fn force_requests_in_others(&mut self, id: SessionRef) {
        if let Some(peer) = self.peer_of(id) {
            self.force_requests_where(peer, |other, _| other != id);
        }
    }

    /// Schedules a sync request in the other established sessions of this session's peer, to detect
    /// a second running copy of its home. Each session is probed at most once in its life.
    pub(crate) fn probe_others(&mut self, id: SessionRef) {
        if let Some(peer) = self.peer_of(id) {
            self.force_requests_where(peer, |other, session| {
                other != id && !std::mem::replace(&mut session.is_probed, true)
            });
        }
    }

    /// Rejects a session whose other side we don't accept as the peer after a restore. From here on
    /// it carries only `objection`, which gives the reason.
    pub fn set_objection(&mut self, id: SessionRef, objection: Objection) {
        let Some(session) = self.live.get_mut(&id) else {
            return;
        };

        session.trust = Trust::Rejected(objection);
    }

    /// The authenticated session that we use with a peer, if it is connected.
    #[must_use]
    pub fn newest(&self, relationship: RelationshipId) -> Option<SessionRef> {
        self.newest.get(&relationship).copied()
    }

    /// When we last built a message for a peer that has not answered our request yet, on the
    /// monotonic clock. `None` if the session in use has no request in flight.
    #[must_use]
    pub(crate) fn unanswered_since(&self, relationship: RelationshipId) -> Option<Duration> {
        self.live
            .get(&self.newest(relationship)?)
            .filter(|session| session.request.is_in_flight())
            .map(|session| session.renewed_at)
    }

    /// Whether a peer is connected.
    #[must_use]
    pub(crate) fn is_connected(&self, relationship: RelationshipId) -> bool {
        self.newest.contains_key(&relationship)
    }

    /// How many peers are connected.
    #[must_use]
    pub fn connected_count(&self) -> usize {
        self.newest.len()
    }

    /// The relationships with a live session.
    #[must_use]
    pub fn connected_peers(&self) -> Vec<RelationshipId> {
        self.newest.keys().copied().collect()
    }

    /// Counts a report to a lender that we used its values, and returns whether it may be sent now.
    /// It may if the peer is connected and has had fewer than `USED_REPORTS_AT_ONCE` in this hour.
    /// Other reports wait for the hourly batch.
    pub fn admit_report(&mut self, relationship: RelationshipId) -> bool {
        let session = self
            .newest(relationship)
            .and_then(|id| self.live.get_mut(&id));
        session.is_some_and(|session| {
            session.reports = session.reports.saturating_add(1);
            session.reports <= USED_REPORTS_AT_ONCE
        })
    }

    /// Resets the hourly count of the use reports for a peer. If reports were delayed in the last
    /// hour, the count starts at its limit, so that batching continues.
    pub fn reset_report_count(&mut self, relationship: RelationshipId) {
        if let Some(session) = self
            .newest(relationship)
            .and_then(|id| self.live.get_mut(&id))
        {
            session.reports = if session.reports > USED_REPORTS_AT_ONCE {
                USED_REPORTS_AT_ONCE
            } else {
                0
            };
        }
    }

    /// The links of the sessions in which we skipped entries because the disk was nearly full. The
    /// peer resends those entries only in a new session.
    #[must_use]
    pub(crate) fn links_with_skipped_entries(&self) -> Vec<Link> {
        self.live
            .values()
            .filter(|session| session.has_skipped_entries)
            .map(|session| session.link)
            .collect()
    }

    /// Drops a session and its requests in flight. If it was the one in use, another established
    /// session of the peer takes over. [`Self::take_ended`] reports the end, so that it is cleaned
    /// up in one place.
    pub fn remove(&mut self, id: SessionRef) {
        let Some(removed) = self.live.remove(&id) else {
            return;
        };
        let relationship = removed.relationship;

        self.requests.retain(|_, (request, _)| *request != id);

        let was_newest = self.newest.get(&relationship) == Some(&id);
        if was_newest {
            self.newest.remove(&relationship);
            let other = self.established(relationship).next();
            if let Some((other, session)) = other {
                session.renew_every = removed.renew_every;
                let other = *other;
                self.changed.push(other);
                self.newest.insert(relationship, other);
            }
        }

        // Messages in flight in this session may be lost. A request in the remaining one shows what
        // has to be resent.
        if removed.is_authenticated()
            && let Some(remaining) = self.newest(relationship).and_then(|id| self.get_mut(id))
        {
            remaining.request_sync();
        }

        let gone = (was_newest && !self.is_connected(relationship)).then_some(relationship);
        self.ended.push(EndedSession {
            link: removed.link,
            disconnected_peer: gone,
            unmet_peer: removed.is_resuming().then_some(relationship),
        });
    }

    /// Drops the sessions that a filter picks. Returns whether there were any.
    fn remove_where(&mut self, filter: impl Fn(SessionRef, &Session) -> bool) -> bool {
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
    /// hello on it, and that have neither another session nor another pending hello.
    pub fn remove_link(&mut self, link: Link) -> Vec<RelationshipId> {
        let hellos = self
            .hellos
            .values()
            .filter(|hello| hello.link == link)
            .map(|hello| hello.relationship);
        let mut unreached: Vec<RelationshipId> = hellos.collect();
        self.hellos.retain(|_, hello| hello.link != link);
        self.remove_where(|_, session| session.link == link);
        unreached.retain(|id| !self.is_connected_or_connecting(*id));
        unreached
    }

    /// Whether a link carries a session or a hello of any relationship other than `except`. If
    /// `except` is given, unauthenticated sessions do not count. Otherwise a replayed hello would
    /// keep the link open, and the peer would never learn that its session is gone.
    #[must_use]
    pub(crate) fn uses_link(&self, link: Link, except: Option<RelationshipId>) -> bool {
        let has_session = self.live.values().any(|session| {
            let counts = except.is_none() || !session.awaits_proof();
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
    pub(crate) fn is_connected_or_connecting(&self, relationship: RelationshipId) -> bool {
        self.is_connected(relationship) || self.has_pending_hello(relationship)
    }

    /// Drops all sessions and hellos of a peer.
    pub(crate) fn remove_peer(&mut self, relationship: RelationshipId) {
        self.hellos
            .retain(|_, hello| hello.relationship != relationship);
        self.remove_where(|_, session| session.relationship == relationship);
    }

    /// The sessions that should send a sync request now, with peer and link. Each has at most one
    /// in flight.
    pub(crate) fn take_due_requests(&mut self) -> Vec<(SessionRef, RelationshipId, Link)> {
        let mut changed = std::mem::take(&mut self.changed);
        changed.sort_unstable();
        changed.dedup();

        let mut due = Vec::new();
        for id in changed {
            let Some(session) = self.live.get_mut(&id) else {
                continue;
            };

            let is_newest = self.newest.get(&session.relationship) == Some(&id);
            if session.request.start_if_due(is_newest) {
                due.push((id, session.relationship, session.link));
            }
        }
        due
    }

    /// Removes a pending sync request, and returns its session and counter.
    pub(crate) fn take_request(&mut self, outbound_id: OutboundId) -> Option<(SessionRef, u64)> {
        let (id, counter) = self.requests.remove(&outbound_id)?;
        if let Some(session) = self.live.get_mut(&id) {
            session.request.finish();
            self.changed.push(id);
        }
        Some((id, counter))
    }

    /// The relationship of a proved session on this link, if there is one.
    #[must_use]
    pub(crate) fn peer_at_link(&self, link: Link) -> Option<RelationshipId> {
        let proved = |session: &&Session| session.link == link && session.is_authenticated();
        self.live
            .values()
            .find(proved)
            .map(|session| session.relationship)
    }

    /// The link over which this request was sent.
    #[must_use]
    pub(crate) fn link_of_request(&self, outbound_id: OutboundId) -> Option<Link> {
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

    /// Turns a session under the restore keys into an ordinary one, once the peer has announced its
    /// new log. It becomes the session in use, and the peer's other sessions and hellos are
    /// dropped. `own_log_began` means that our log is new too, so the peer has none of it.
    pub fn finish_resuming(&mut self, id: SessionRef, own_log_began: bool) {
        let Some(session) = self.live.get_mut(&id) else {
            return;
        };

        session.phase = Phase::Syncing;
        if own_log_began {
            session.send_window.restart();
        }

        let relationship = session.relationship;
        self.hellos
            .retain(|_, hello| hello.relationship != relationship);
        let had_others =
            self.remove_where(|other, session| other != id && session.relationship == relationship);
        if had_others && let Some(session) = self.live.get_mut(&id) {
            session.phase = Phase::Unconfirmed;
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
    pub fn build_message(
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

    /// Records that the peer has acknowledged our log up to the sequence `have`. `next` is the
    /// sequence that our next entry will get. Returns whether to send another message with entries.
    pub fn record_acknowledgement(&mut self, id: SessionRef, have: u64, next: u64) -> bool {
        let Some(session) = self.live.get_mut(&id) else {
            return false;
        };

        let is_in_flight = session.request.is_in_flight();
        session
            .send_window
            .record_acknowledgement(have, next, is_in_flight)
    }

    /// Records the time `at` of the peer's signed head that we rely on, and when it arrived, for
    /// [`Self::peer_time`]. It also replaces a later time, since a longer log may come from a
    /// corrected clock.
    pub fn record_peer_time(
        &mut self,
        relationship: RelationshipId,
        at: Timestamp,
        running: Duration,
    ) {
        let recorded = self
            .peer_times
            .get(&relationship)
            .map(|(signed_at, _)| *signed_at);
        if recorded == Some(at) {
            return;
        }

        if recorded.is_none() && self.peer_times.len() >= PEER_TIMES_MAX {
            // The peer whose time is the oldest is evicted. Its stored head still applies.
            let oldest = self
                .peer_times
                .iter()
                .min_by_key(|(_, (_, received))| *received);
            if let Some((&oldest, _)) = oldest {
                self.peer_times.remove(&oldest);
            }
        }
        self.peer_times.insert(relationship, (at, running));
    }

    /// A lower bound on a peer's time: its newest signed time, plus the time elapsed since.
    #[must_use]
    pub(crate) fn peer_time(
        &self,
        relationship: RelationshipId,
        running: Duration,
    ) -> Option<Timestamp> {
        let (signed_at, received) = self.peer_times.get(&relationship)?;
        Some(signed_at.after(running.saturating_sub(*received)))
    }

    /// Sets how often a session's head is renewed, or `None` if we give its peer no lease.
    pub(crate) fn set_renewal_interval(
        &mut self,
        id: SessionRef,
        interval: Option<Duration>,
        running: Duration,
    ) {
        if let Some(session) = self.get_mut(id) {
            session.renew_every = interval;
        }
        self.request_due_renewals(running);
    }

    /// Records whether we have to keep asking a connected lender for a head that we can rely on.
    pub(crate) fn set_lacks_head(
        &mut self,
        peer: RelationshipId,
        lacks_head: bool,
        running: Duration,
    ) {
        if let Some(session) = self.newest_mut(peer)
            && session.lacks_head != lacks_head
        {
            session.lacks_head = lacks_head;
            self.request_due_renewals(running);
        }
    }

    /// When [`Self::request_due_renewals`] is next due, on the monotonic clock.
    pub(crate) fn next_renewal_at(&self) -> Option<Duration> {
        self.next_renewal
    }

    /// Schedules a sync request in each session in use whose heads are due for renewal. A fresh
    /// head of ours extends the leases that we give, and we keep asking a lender whose last head
    /// was unusable. It also works out when the next renewal is due.
    pub fn request_due_renewals(&mut self, running: Duration) {
        let mut next: Option<Duration> = None;
        for id in self.newest.values() {
            let Some(session) = self.live.get_mut(id) else {
                continue;
            };

            let ask_interval = session.lacks_head.then_some(HEAD_REQUEST_INTERVAL);
            let Some(interval) = [session.renew_every, ask_interval]
                .into_iter()
                .flatten()
                .min()
            else {
                continue;
            };

            let mut due = session.renewed_at + interval;
            if due <= running {
                session.request_sync();
                self.changed.push(*id);
                due = running + interval;
            }
            next = Some(next.map_or(due, |next| next.min(due)));
        }
        self.next_renewal = next;
    }
}

/// A session that has ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct EndedSession {
    /// The link that carried it.
    pub link: Link,
    /// The peer, if this was its last session.
    pub disconnected_peer: Option<RelationshipId>,
    /// The peer, if this was a session under the restore keys in which no offer was taken.
    pub unmet_peer: Option<RelationshipId>,
}

impl Session {
    /// Asks for a sync request, which goes out if this is the session that we use with its peer.
    pub(crate) fn request_sync(&mut self) {
        self.request.want();
    }

    /// Cancels a sync request, because an answer of ours is about to carry the same. A session that
    /// has replaced others sends one request all the same.
    pub(crate) fn replace_request_by_answer(&mut self) {
        if self.phase == Phase::Unconfirmed {
            self.phase = Phase::Syncing;
            self.request.want();
        } else {
            self.request.cancel_wanted();
        }
    }

    /// Records that we skipped entries of the peer because the disk was nearly full.
    pub(crate) fn mark_entries_skipped(&mut self) {
        self.has_skipped_entries = true;
    }

    /// Whether [`Self::request_sync`] has asked for a request that has not gone out.
    pub(crate) const fn needs_request(&self) -> bool {
        self.request.is_wanted()
    }

    /// Whether the other side has neither proved that it holds the keys, nor been rejected.
    pub(crate) fn awaits_proof(&self) -> bool {
        self.trust == Trust::Unproved
    }

    /// Why we have rejected the other side, if we have.
    pub(crate) const fn objection(&self) -> Option<Objection> {
        match self.trust {
            Trust::Rejected(objection) => Some(objection),
            Trust::Unproved | Trust::Authenticated => None,
        }
    }

    /// Whether it uses the restore keys, and still waits for a restored side to offer its new log.
    pub(crate) fn is_resuming(&self) -> bool {
        self.phase == Phase::Resuming
    }

    /// Whether each head that we send here extends a lease of the peer.
    pub(crate) const fn renews_leases(&self) -> bool {
        self.renew_every.is_some()
    }

    /// Whether an answer with this head lacks entries that we had when we asked.
    pub(crate) const fn is_from_older_copy(&self, head_sequence: u64) -> bool {
        head_sequence < self.head_floor
    }

    /// Whether a message with entries of our log was built in this session.
    pub(crate) const fn has_sent_entries(&self) -> bool {
        self.send_window.has_sent_entries()
    }

    fn is_authenticated(&self) -> bool {
        self.trust == Trust::Authenticated
    }

    /// Whether it is authenticated and carries syncs.
    fn is_established(&self) -> bool {
        self.is_authenticated() && !self.is_resuming()
    }

    /// Encodes the plaintext of this session's next message, and records the entries in it as sent.
    /// `answers` is the counter of the peer's request if the message is an answer, and `None` if it
    /// is a request.
    ///
    /// The message is our objection if the session has one, a `Resumption` under the restore keys,
    /// and otherwise a `SyncMessage`.
    fn next_plaintext(
        &mut self,
        tx: &Tx<'_>,
        relationship: &Relationship,
        answers: Option<u64>,
    ) -> StoreResult<Vec<u8>> {
        let own_log = log::load_own(tx, relationship)?;
        let their_log = log::load_peer(tx, relationship)?;
        let uses_restore_keys = self.generation == RESTORE_GENERATION;
        let incarnation = if uses_restore_keys {
            Incarnation::load(tx, relationship)?
        } else {
            None
        };
        // This holds from our restore from a backup until we have received the peer's new log.
        let are_we_restored = incarnation.as_ref().is_some_and(Incarnation::awaits_peer);

        let mut first = self.send_window.next_to_send();
        let entries = if self.objection().is_some() || (self.is_resuming() && !are_we_restored) {
            // The side that was not restored sends no entries until it has taken the other's offer.
            Vec::new()
        } else if are_we_restored {
            // We don't know yet who reads this, so it gets only the entry that our offer needs.
            first = 1;
            outgoing::load_entries(tx, relationship, first, EntryBudget::ONE_ENTRY)?
        } else {
            outgoing::load_entries(tx, relationship, first, self.entry_budget(first, answers))?
        };

        self.send_window.record_sent(first, entries.len());
        let mut sync = outgoing::build_sync(tx, relationship, entries)?;
        self.renewed_at = tx.now.running;
        if answers.is_none() {
            self.send_window.record_request();
            self.head_floor = if uses_restore_keys {
                0
            } else {
                their_log.next_sequence - 1
            };
        }

        if let Some(objection) = self.objection() {
            return Ok(objection.to_bytes());
        }
        if !uses_restore_keys {
            return Ok(sync.encode());
        }

        if are_we_restored {
            // An acknowledgement of an ended log would mean nothing.
            sync.have.clear();
            sync.proof.clear();
        } else if self.is_resuming() {
            sync = SyncMessage::empty();
        }
        // The offer announces our new log. A restored side sends it first, and the other side in
        // reply.
        let offer = match incarnation {
            Some(incarnation) if are_we_restored || !self.is_resuming() => {
                incarnation.offer(own_log.log)
            }
            _ => None,
        };
        Ok(Resumption::new(offer, sync).encode())
    }

    /// The limit on the size of the entries in our next message, which start at the sequence
    /// `first`. `answers` is `None` for a request.
    ///
    /// A request before the peer's first acknowledgement has to be small, and only the first entry
    /// of a log may exceed its limit. In other messages, any single entry may.
    fn entry_budget(&self, first: u64, answers: Option<u64>) -> EntryBudget {
        let is_first_request = answers.is_none() && !self.send_window.has_peer_position();
        if is_first_request {
            EntryBudget {
                bytes: FIRST_BUDGET_BYTES,
                allows_oversized_first: first == 1,
            }
        } else {
            EntryBudget {
                bytes: SYNC_BUDGET_BYTES,
                allows_oversized_first: true,
            }
        }
    }

    /// Decodes a decrypted message: an objection, a dismissal, or a sync within the limits. All
    /// three come as a `Resumption`, in which only a message under the restore keys can announce a
    /// new log.
    fn decode(&self, plain: &[u8]) -> Result<Resumption, Misbehaviour> {
        let objection = Objection::from_bytes(plain);
        let dismissal = Dismissal::from_bytes(plain);
        if objection.is_some() || dismissal.is_some() {
            return Ok(Resumption {
                offer: None,
                sync: SyncMessage::empty(),
                objection,
                dismissal,
            });
        }

        let message = if self.generation == RESTORE_GENERATION {
            Resumption::decode(plain)
        } else {
            SyncMessage::decode(plain).map(|sync| Resumption::new(None, sync))
        };
        let message = message.map_err(|_| Misbehaviour::Malformed)?;
        if message.sync.is_within_limits() {
            Ok(message)
        } else {
            Err(Misbehaviour::Malformed)
        }
    }
}
