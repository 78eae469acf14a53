//! Decides which peers to dial, and when to retry.
//!
//! A peer is dialled at the addresses that it announced, with a backoff that doubles from one
//! second to five minutes and has jitter. Only a successful sync resets the backoff. A connection
//! does not, since a full node accepts and then closes, and a node with a wrong clock is refused
//! each time. Repeated brief connections do not reset it either.
//!
//! A company may have entries for more peers than fit in memory. The store lists them all, and they
//! take turns in its order. A peer's turn ends once it was reached, or two dials have failed.
//!
//! A peer that was full and dismissed us, or that rests, is dialled when the visit is due, or as soon
//! as there are entries for it.
//!
//! Every `running` in this module is the present time on the monotonic clock.

use std::{collections::BTreeMap, time::Duration};

use rand_core::CryptoRng;

use crate::{
    model::{
        backoff::Backoff,
        id::{OutboundId, RelationshipId},
        time::{Now, Timestamp},
    },
    step::command::NodeKind,
};

const BACKOFF: Backoff = Backoff::new(Duration::from_secs(1), Duration::from_mins(5));
/// The wait between dials, without jitter, while the end of a grant or relationship is undelivered.
const URGENT_BACKOFF: Duration = Duration::from_secs(20);
/// How many failed dials are followed by that shorter wait.
const URGENT_DIALS_MAX: u32 = 64;
/// How many peers are kept in memory at once.
const CONTACTS_MAX: usize = 1_024;
/// How many of these are peers taking their turn. The rest of the capacity is for peers with new
/// entries.
pub(crate) const TURNS_MAX: usize = CONTACTS_MAX / 2;
/// Failed dials before the next peer's turn. The second uses the pairing's keys, since a restored
/// peer has no others.
const DIALS_PER_TURN: u32 = 2;
/// The time between two reads of the store's list of waiting peers.
const TURN_EVERY: Duration = Duration::from_secs(10);
/// A connection that ends sooner is a brief one.
const BRIEF_CONNECTION: Duration = Duration::from_secs(10);
/// Concurrent dials. The network allows 16 with two addresses each, and one is kept for pairing.
const DIALS_MAX: usize = 15;
/// How long a peer must refuse every hello before it may have forgotten us. A locked node, a full
/// node and an attacker on the path refuse hellos too.
const FORGOTTEN_AFTER: Duration = Duration::from_secs(7 * 86_400);
/// The fewest refusals in that time, so that a peer that was mostly offline does not count. A full
/// week brings about 2,000.
const FORGOTTEN_REFUSALS_MIN: u32 = 500;

/// Why a peer could not be reached.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DialProblem {
    /// Nobody answered, or only somebody who may not be the peer.
    Unreachable,
    /// A node at the peer's address refused our hello.
    Refused,
    /// The peer broke the protocol.
    Misbehaved,
}

impl DialProblem {
    /// The id of the text that describes this problem in the message catalogues.
    const fn message_id(self) -> &'static str {
        match self {
            Self::Unreachable => "peer-unreachable",
            Self::Refused => "peer-refused",
            Self::Misbehaved => "peer-misbehaved",
        }
    }
}

/// The state of dialling one peer. It is created when the peer is added, and dropped when the peer
/// is removed or evicted.
#[derive(Debug, Default)]
struct Contact {
    /// Consecutive failures, which set the backoff.
    failures: u32,
    /// Consecutive hellos that it refused.
    refusals: u32,
    /// Hellos through a relay that failed since the last sync. They are not refusals, since the
    /// relay may be at fault.
    unanswered: u32,
    /// When it refused the first hello.
    refused_since: Option<Duration>,
    /// The last failure, and its time.
    problem: Option<(DialProblem, Timestamp)>,
    /// When the first sync of this connection succeeded.
    synced_at: Option<Duration>,
    /// Consecutive brief connections.
    brief_connections: u32,
    /// Dials since the last successful sync.
    dial_count: u32,
    /// When to dial. `None` while connected, or while a dial is in flight.
    next_dial: Option<Duration>,
    /// When to return if the peer disconnects now, since its last message was a dismissal.
    dismissal: Option<Now>,
    /// Set from a dismissal until the next dial succeeds or fails.
    visit: Option<Visit>,
}

/// The next dial to a peer that dismissed us, or that rests.
#[derive(Clone, Copy, Debug)]
struct Visit {
    /// Its time on the wall clock, which counts too because the monotonic one stops while a laptop
    /// sleeps.
    at: Timestamp,
    /// Whether the dial has become due or has started, so that the engine needs no wake-up for
    /// `at`.
    is_begun: bool,
    /// Whether the peer rests, so that a change of our network is no reason to dial it.
    is_call: bool,
}

/// The peers that this node wants to be connected to, and when to dial each. It is created when the
/// engine starts, and lives only in memory.
#[derive(Debug, Default)]
pub struct Dialler {
    contacts: BTreeMap<RelationshipId, Contact>,
    /// The dials in flight, each with its peer.
    dials: BTreeMap<OutboundId, RelationshipId>,
    /// Whether peers are evicted for others, as a company's are. A person has few, and keeps them.
    takes_turns: bool,
    /// When to read the next waiting peers from the store; none if all are in memory.
    next_turn: Option<Duration>,
    /// The last peer that had a turn; none at the start of a round.
    last_turn: Option<RelationshipId>,
    /// Completed rounds. An unreachable peer is dropped until the next round, which starts at
    /// another of its addresses.
    rounds: u32,
}

impl Dialler {
    /// An empty dialler. A company's waiting peers are read from the store later.
    #[must_use]
    pub fn new(kind: NodeKind, running: Duration) -> Self {
        let takes_turns = kind == NodeKind::Company;
        Self {
            takes_turns,
            next_turn: takes_turns.then_some(running),
            ..Self::default()
        }
    }

    /// Adds a peer to those to dial, and makes a new one due at once. If memory is full, a company
    /// first evicts the peers that have had their turn. A peer that still does not fit is not
    /// added, and a company finds it in the store later.
    pub fn add(&mut self, peer: RelationshipId, running: Duration) {
        if self.contacts.len() >= CONTACTS_MAX && !self.contacts.contains_key(&peer) {
            self.schedule_turn(running);
            self.evict_finished_turns();
            if self.contacts.len() >= CONTACTS_MAX {
                return;
            }
        }

        // The dials of earlier rounds are counted, so that each round starts at another of the
        // peer's addresses.
        let calls = self.rounds.saturating_mul(DIALS_PER_TURN);
        self.contacts.entry(peer).or_insert(Contact {
            dial_count: calls,
            next_dial: Some(running),
            ..Contact::default()
        });
    }

    /// Makes a company read the next waiting peers from the store now, unless such a read is
    /// scheduled already. More peers may wait there than fit in memory.
    pub(crate) fn schedule_turn(&mut self, running: Duration) {
        if self.takes_turns {
            self.next_turn.get_or_insert(running);
        }
    }

    /// The cursor after which to read the next waiting peers, if that is due. `Some(None)` starts
    /// at the beginning of the list.
    #[must_use]
    pub fn due_turn_cursor(&self, running: Duration) -> Option<Option<RelationshipId>> {
        let is_due = self.next_turn.is_some_and(|at| at <= running);
        is_due.then_some(self.last_turn)
    }

    /// Adds as many peers of `next` as fit in memory, and schedules the following read of the
    /// store.
    ///
    /// `next` is a page of the store's list of peers that lack entries of ours. It holds
    /// [`TURNS_MAX`] peers, or fewer at the end of the list. A round is one pass through the whole
    /// list.
    pub(crate) fn take_turn(&mut self, next: &[RelationshipId], running: Duration) {
        if self.contacts.len() >= TURNS_MAX {
            self.evict_finished_turns();
        }

        let starts_round = self.last_turn.is_none();
        let mut ends_round = next.len() < TURNS_MAX;
        for peer in next {
            if self.contacts.len() >= TURNS_MAX && !self.contacts.contains_key(peer) {
                ends_round = false;
                break;
            }
            self.add(*peer, running);
            self.last_turn = Some(*peer);
        }

        self.next_turn = match (starts_round, ends_round) {
            // The whole list fits in memory, so it need not be read again.
            (true, true) => None,
            (false, true) => Some(running + BACKOFF.max),
            (_, false) => Some(running + TURN_EVERY),
        };
        if ends_round {
            self.last_turn = None;
            if !starts_round {
                self.rounds = self.rounds.saturating_add(1);
            }
        }
    }

    /// Frees a company's memory of the peers that have had their turn: those that have synced, and
    /// those whose dials failed [`DIALS_PER_TURN`] times. The store still lists the peers with
    /// undelivered entries.
    fn evict_finished_turns(&mut self) {
        if self.takes_turns {
            let had_its_turn = |contact: &Contact| {
                contact.next_dial.is_some() && contact.failures >= DIALS_PER_TURN
            };
            self.contacts
                .retain(|_, contact| contact.synced_at.is_none() && !had_its_turn(contact));
        }
    }

    /// Resets a peer's backoff and makes its dial due now. It starts no dial while the peer is
    /// connected or being dialled.
    pub fn dial_now(&mut self, peer: RelationshipId, running: Duration) {
        self.add(peer, running);
        if let Some(contact) = self.contacts.get_mut(&peer) {
            contact.reset_backoff(running, running);
        }
    }

    /// Resets every backoff and tries the best address first again, because our own network has
    /// changed.
    pub(crate) fn reset_all_backoffs(&mut self, running: Duration, rng: &mut dyn CryptoRng) {
        for contact in self.contacts.values_mut() {
            if contact.visit.is_some_and(|visit| visit.is_call) {
                continue;
            }
            contact.dial_count = 0;
            contact.reset_backoff(running, running + backoff(0, rng));
        }
    }

    /// Stops dialling a peer.
    pub fn remove(&mut self, peer: RelationshipId) {
        self.contacts.remove(&peer);
    }

    /// Returns the peer whose dial has been due the longest, and unschedules that dial, which the
    /// caller is to start. `None` if no dial is due, or too many are in flight.
    pub(crate) fn take_due(&mut self, running: Duration) -> Option<RelationshipId> {
        if self.dials.len() >= DIALS_MAX {
            return None;
        }

        let due = self
            .contacts
            .iter_mut()
            .filter(|(_, contact)| contact.next_dial.is_some_and(|next| next <= running));
        let (peer, contact) = due.min_by_key(|(_, contact)| contact.next_dial)?;
        contact.next_dial = None;
        // This dial is also our return to a peer that dismissed us.
        if let Some(visit) = &mut contact.visit {
            visit.is_begun = true;
        }
        Some(*peer)
    }

    /// Records that a dial has started.
    pub fn start_dial(&mut self, outbound_id: OutboundId, peer: RelationshipId) {
        self.dials.insert(outbound_id, peer);
        if let Some(contact) = self.contacts.get_mut(&peer) {
            contact.dial_count = contact.dial_count.saturating_add(1);
        }
    }

    /// A counter by which the caller rotates through a peer's addresses. It grows with every second
    /// dial since the last sync. So each address is tried first twice in a row, because the second
    /// hello uses the restore keys.
    #[must_use]
    pub fn address_turn(&self, peer: RelationshipId) -> usize {
        self.contacts
            .get(&peer)
            .and_then(|contact| usize::try_from(contact.dial_count / 2).ok())
            .unwrap_or_default()
    }

    /// Whether another node may have answered at the peer's address since the last sync, because a
    /// hello was refused or connections kept dropping.
    #[must_use]
    pub(crate) fn met_stranger(&self, peer: RelationshipId) -> bool {
        self.contacts
            .get(&peer)
            .is_some_and(|contact| contact.refusals > 0 || contact.brief_connections > 1)
    }

    /// Brings a peer's next dial forward to about [`URGENT_BACKOFF`] from now, because the end of a
    /// grant has to reach the peer. After [`URGENT_DIALS_MAX`] failures, which take about forty
    /// minutes, the usual backoff applies again.
    pub fn shorten_backoff(&mut self, peer: RelationshipId, running: Duration) {
        if let Some(contact) = self.contacts.get_mut(&peer)
            && contact.failures <= URGENT_DIALS_MAX
            && let Some(next) = contact.next_dial
        {
            // A sixteenth of the scheduled wait is added, which preserves its randomness.
            let jitter = next.saturating_sub(running) / 16;
            contact.next_dial = Some(next.min(running + URGENT_BACKOFF + jitter));
        }
    }

    /// Whether a dial to a peer is under way.
    #[must_use]
    pub(crate) fn is_dialling(&self, peer: RelationshipId) -> bool {
        self.dials.values().any(|dialled| *dialled == peer)
    }

    /// Whether a dial to this peer may start now.
    #[must_use]
    pub(crate) fn can_dial(&self, peer: RelationshipId) -> bool {
        self.dials.len() < DIALS_MAX && !self.is_dialling(peer)
    }

    /// Ends a dial, and returns its peer.
    pub fn finish_dial(&mut self, outbound_id: OutboundId) -> Option<RelationshipId> {
        self.dials.remove(&outbound_id)
    }

    /// Records a failed dial, and schedules the next after the backoff. While other peers wait for
    /// their turn, a peer that has had its dials is dropped instead.
    pub fn record_failure(
        &mut self,
        peer: RelationshipId,
        problem: DialProblem,
        now: Now,
        rng: &mut dyn CryptoRng,
    ) {
        if let Some(contact) = self.contacts.get_mut(&peer) {
            let wait = backoff(contact.failures, rng);
            contact.failures = contact.failures.saturating_add(1);
            contact.problem = Some((problem, now.wall));
            contact.visit = None;
            contact.next_dial = Some(now.running + wait);
            // A scheduled turn means that more peers may wait in the store.
            if self.next_turn.is_some() && contact.failures >= DIALS_PER_TURN {
                self.contacts.remove(&peer);
            }
        }
    }

    /// Records that our hello was refused, which is also a failed dial.
    pub fn record_refusal(
        &mut self,
        peer: RelationshipId,
        problem: DialProblem,
        now: Now,
        rng: &mut dyn CryptoRng,
    ) {
        self.record_failure(peer, problem, now, rng);
        if let Some(contact) = self.contacts.get_mut(&peer) {
            contact.refusals = contact.refusals.saturating_add(1);
            contact.refused_since.get_or_insert(now.running);
        }
    }

    /// Records a hello through a relay that failed. It is a failed dial but not a refusal, since
    /// the relay may be at fault.
    pub(crate) fn record_unanswered_hello(
        &mut self,
        peer: RelationshipId,
        now: Now,
        rng: &mut dyn CryptoRng,
    ) {
        self.record_failure(peer, DialProblem::Unreachable, now, rng);
        if let Some(contact) = self.contacts.get_mut(&peer) {
            contact.unanswered = contact.unanswered.saturating_add(1);
        }
    }

    /// How many hellos in a row have failed, directly or through a relay.
    #[must_use]
    pub(crate) fn failed_hellos(&self, peer: RelationshipId) -> u32 {
        self.contacts.get(&peer).map_or(0, |contact| {
            contact.refusals.wrapping_add(contact.unanswered)
        })
    }

    /// How many hellos in a row the peer has refused.
    #[must_use]
    pub fn refusals(&self, peer: RelationshipId) -> u32 {
        self.contacts
            .get(&peer)
            .map_or(0, |contact| contact.refusals)
    }

    /// For how long a peer has refused every hello.
    #[must_use]
    fn refused_for(&self, peer: RelationshipId, running: Duration) -> Duration {
        let since = self
            .contacts
            .get(&peer)
            .and_then(|contact| contact.refused_since);
        since.map_or(Duration::ZERO, |since| running.saturating_sub(since))
    }

    /// Whether a peer has refused every hello for so long, and so often, that it may have forgotten
    /// us.
    #[must_use]
    pub(crate) fn is_refused_for_good(&self, peer: RelationshipId, running: Duration) -> bool {
        self.refused_for(peer, running) >= FORGOTTEN_AFTER
            && self.refusals(peer) >= FORGOTTEN_REFUSALS_MIN
    }

    /// The message id and time of the last failure to reach a peer.
    #[must_use]
    pub fn last_problem(&self, peer: RelationshipId) -> Option<(&'static str, Timestamp)> {
        let (problem, at) = self.contacts.get(&peer)?.problem?;
        Some((problem.message_id(), at))
    }

    /// Records that the peer answered a hello, which suspends dialling it.
    pub fn record_connection(&mut self, peer: RelationshipId) {
        if let Some(contact) = self.contacts.get_mut(&peer) {
            contact.next_dial = None;
        }
    }

    /// Records a successful sync, which resets the backoff.
    pub fn record_sync(&mut self, peer: RelationshipId, running: Duration) {
        if let Some(contact) = self.contacts.get_mut(&peer) {
            contact.synced_at.get_or_insert(running);
            // Brief connections still count as failures, so that a peer that keeps hanging up is
            // dialled less and less often.
            contact.failures = contact.brief_connections;
            contact.dial_count = 0;
            contact.refusals = 0;
            contact.unanswered = 0;
            contact.refused_since = None;
            contact.problem = None;
            contact.next_dial = None;
            contact.dismissal = None;
            contact.visit = None;
        }
    }

    /// Records that a peer has disconnected, and schedules the next dial unless one is scheduled.
    /// The backoff starts over only if the connection lasted [`BRIEF_CONNECTION`] beyond its first
    /// sync. Otherwise it grows, as the peer may be refusing our entries.
    pub fn record_disconnect(
        &mut self,
        peer: RelationshipId,
        running: Duration,
        rng: &mut dyn CryptoRng,
    ) {
        let Some(contact) = self.contacts.get_mut(&peer) else {
            return;
        };
        if contact.next_dial.is_some() {
            return;
        }

        let synced_at = contact.synced_at.take();
        if synced_at.is_some_and(|since| running >= since + BRIEF_CONNECTION) {
            contact.brief_connections = 0;
            contact.failures = 0;
        } else {
            contact.brief_connections = contact.brief_connections.saturating_add(1);
        }

        // One dropped connection is retried soon. Repeated drops get the full backoff.
        let full_wait = backoff(contact.failures, rng);
        let wait = if contact.brief_connections > 1 {
            full_wait
        } else {
            full_wait / 4
        };
        contact.next_dial = Some(running + wait);
        contact.failures = contact.failures.saturating_add(1);
        contact.visit = None;
    }

    /// Records a dismissal: the peer is full, is about to disconnect, and expects us to dial again
    /// after `wait`. Any later sync undoes this.
    pub(crate) fn record_dismissal(&mut self, peer: RelationshipId, wait: Duration, now: Now) {
        if let Some(contact) = self.contacts.get_mut(&peer) {
            contact.dismissal = Some(Now {
                wall: now.wall.after(wait),
                running: now.running + wait,
            });
        }
    }

    /// Schedules a visit in place of the backoff, if the peer dismissed us and has all our entries.
    /// A visit is a dial at the time that the dismissal named. The caller calls this after
    /// [`Self::record_disconnect`].
    pub(crate) fn schedule_visit_if_dismissed(
        &mut self,
        peer: RelationshipId,
        has_all_entries: bool,
    ) {
        if let Some(contact) = self.contacts.get_mut(&peer)
            && let Some(return_at) = contact.dismissal.take()
            && has_all_entries
        {
            let visit = Some(Visit {
                at: return_at.wall,
                is_begun: false,
                is_call: false,
            });
            *contact = Contact {
                next_dial: Some(return_at.running),
                visit,
                ..Contact::default()
            };
        }
    }

    /// Schedules the call to a resting peer, in place of any other dial.
    pub(crate) fn schedule_call(&mut self, peer: RelationshipId, wait: Duration, now: Now) {
        self.add(peer, now.running);
        if let Some(contact) = self.contacts.get_mut(&peer) {
            let visit = Visit {
                at: now.wall.after(wait),
                is_begun: false,
                is_call: true,
            };
            *contact = Contact {
                next_dial: Some(now.running + wait),
                visit: Some(visit),
                ..Contact::default()
            };
        }
    }

    /// When we dial a peer that dismissed us or that rests, at the latest. `None` for all others, and once a dial
    /// has failed.
    #[must_use]
    pub fn next_visit(&self, peer: RelationshipId) -> Option<Timestamp> {
        Some(self.contacts.get(&peer)?.visit?.at)
    }

    /// The earliest wall-clock time at which we have to dial a peer that dismissed us. Dials that
    /// have already become due are left out.
    #[must_use]
    pub(crate) fn first_visit(&self) -> Option<Timestamp> {
        let visits = self.contacts.values().filter_map(|contact| contact.visit);
        visits
            .filter(|visit| !visit.is_begun)
            .map(|visit| visit.at)
            .min()
    }

    /// Makes the dial due now for each peer that dismissed us and whose time to return has come on
    /// the wall clock. The monotonic clock may lag, since it stops while a laptop sleeps.
    pub(crate) fn begin_visits(&mut self, now: Now) {
        for contact in self.contacts.values_mut() {
            if let Some(visit) = contact.visit.as_mut().filter(|visit| visit.at <= now.wall) {
                visit.is_begun = true;
                contact.next_dial = contact.next_dial.map(|next| next.min(now.running));
            }
        }
    }

    /// When the next dial or turn is due, on the monotonic clock. `None` while no further dial may
    /// start.
    #[must_use]
    pub fn next_at(&self) -> Option<Duration> {
        if self.dials.len() >= DIALS_MAX {
            return None;
        }
        self.contacts
            .values()
            .filter_map(|contact| contact.next_dial)
            .chain(self.next_turn)
            .min()
    }
}

impl Contact {
    /// Resets the backoff, and moves a scheduled dial to `at`. A dial that is due within a second
    /// stays as it is, which limits the rate. If no dial is scheduled, none is added.
    fn reset_backoff(&mut self, running: Duration, at: Duration) {
        self.failures = 0;
        self.brief_connections = 0;
        if self
            .next_dial
            .is_some_and(|next| next > running + BACKOFF.first)
        {
            self.next_dial = Some(at);
        }
    }
}

/// The wait after so many failures, with jitter between half and all of the interval.
fn backoff(failures: u32, rng: &mut dyn CryptoRng) -> Duration {
    let interval = BACKOFF.wait(failures);
    let mut random = [0; 2];
    rng.fill_bytes(&mut random);
    let fraction = f64::from(u16::from_le_bytes(random)) / f64::from(u16::MAX);
    interval / 2 + (interval / 2).mul_f64(fraction)
}

#[cfg(test)]
pub(super) mod tests {
    use std::convert::Infallible;

    use rand_core::{TryCryptoRng, TryRng};

    use super::*;

    pub struct Counting(pub u64);

    impl TryRng for Counting {
        type Error = Infallible;

        fn try_next_u32(&mut self) -> Result<u32, Infallible> {
            self.0 += 1;
            Ok(u32::try_from(self.0 & 0xffff_ffff).unwrap())
        }

        fn try_next_u64(&mut self) -> Result<u64, Infallible> {
            self.0 += 1;
            Ok(self.0)
        }

        fn try_fill_bytes(&mut self, bytes: &mut [u8]) -> Result<(), Infallible> {
            self.0 += 7_919;
            let filled = self.0.to_le_bytes();
            for (byte, value) in bytes.iter_mut().zip(filled.iter().cycle()) {
                *byte = *value;
            }
            Ok(())
        }
    }

    impl TryCryptoRng for Counting {}

    #[test]
    fn only_many_refusals_over_a_whole_week_are_for_good() {
        let peer = RelationshipId::from_bytes([1; 16]);
        let now = Now {
            wall: Timestamp::default(),
            running: Duration::ZERO,
        };
        let mut dialler = Dialler::default();
        dialler.add(peer, now.running);
        for _ in 0..FORGOTTEN_REFUSALS_MIN {
            assert!(!dialler.is_refused_for_good(peer, FORGOTTEN_AFTER));
            dialler.record_refusal(peer, DialProblem::Refused, now, &mut Counting(0));
        }
        assert!(!dialler.is_refused_for_good(peer, FORGOTTEN_AFTER / 2));
        assert!(dialler.is_refused_for_good(peer, FORGOTTEN_AFTER));

        dialler.record_sync(peer, FORGOTTEN_AFTER);
        assert!(!dialler.is_refused_for_good(peer, FORGOTTEN_AFTER));
    }

    #[test]
    fn waits_double_from_a_second_to_five_minutes_and_start_over_after_an_answer() {
        let mut rng = Counting(0);
        for (failures, least, most) in [
            (0, 500, 1_000),
            (1, 1_000, 2_000),
            (5, 16_000, 32_000),
            (40, 150_000, 300_000),
        ] {
            let wait = backoff(failures, &mut rng).as_millis();
            assert!(
                (least..=most).contains(&wait),
                "{failures} failures: {wait} ms"
            );
        }

        let peer = RelationshipId::from_bytes([1; 16]);
        let mut dialler = Dialler::default();
        dialler.add(peer, Duration::ZERO);
        for _ in 0..6 {
            let now = Now {
                wall: Timestamp::default(),
                running: Duration::ZERO,
            };
            dialler.record_failure(peer, DialProblem::Unreachable, now, &mut rng);
        }
        assert!(dialler.next_at().unwrap() >= Duration::from_secs(16));

        for in_order in [false, true] {
            dialler.record_sync(peer, Duration::ZERO);
            assert_eq!(dialler.next_at(), None, "connected");
            dialler.record_disconnect(peer, BRIEF_CONNECTION, &mut rng);
            assert!(dialler.next_at().unwrap() <= BRIEF_CONNECTION + Duration::from_millis(250));

            for _ in 0..6 {
                dialler.record_connection(peer);
                if in_order {
                    dialler.record_sync(peer, Duration::ZERO);
                }
                dialler.record_disconnect(peer, Duration::ZERO, &mut rng);
            }
            assert!(
                dialler.next_at().unwrap() >= Duration::from_secs(4),
                "lost again and again, in order {in_order}"
            );
        }
    }

    #[test]
    fn whoever_hurries_calls_at_once_and_then_as_often_as_one_who_just_began() {
        let mut rng = Counting(0);
        let peer = RelationshipId::from_bytes([1; 16]);
        let mut dialler = Dialler::default();
        dialler.add(peer, Duration::ZERO);
        let mut fails = |dialler: &mut Dialler, running| {
            assert_eq!(dialler.take_due(running), Some(peer));
            dialler.record_failure(
                peer,
                DialProblem::Unreachable,
                Now {
                    wall: Timestamp::default(),
                    running,
                },
                &mut rng,
            );
            dialler.next_at().unwrap() - running
        };
        let mut now = Duration::ZERO;
        let mut wait = Duration::ZERO;
        for _ in 0..12 {
            now += wait;
            wait = fails(&mut dialler, now);
        }
        assert!(wait >= BACKOFF.max / 2);

        now += BACKOFF.first;
        dialler.dial_now(peer, now);
        for _ in 0..12 {
            let wait = fails(&mut dialler, now);
            assert!(
                (BACKOFF.first / 2..=BACKOFF.first).contains(&wait),
                "{wait:?}"
            );
            dialler.dial_now(peer, now);
            now += wait;
        }
    }

    #[test]
    fn on_another_network_the_best_address_is_called_within_a_second() {
        let mut rng = Counting(0);
        let peer = RelationshipId::from_bytes([1; 16]);
        let now = Now {
            wall: Timestamp::default(),
            running: Duration::ZERO,
        };
        let mut dialler = Dialler::default();
        dialler.add(peer, now.running);
        for call in 0..10 {
            dialler.start_dial(OutboundId(call), peer);
            dialler.finish_dial(OutboundId(call));
            dialler.record_failure(peer, DialProblem::Unreachable, now, &mut rng);
        }
        assert_eq!(
            (
                dialler.take_due(BACKOFF.first),
                dialler.address_turn(peer) % 2
            ),
            (None, 1)
        );

        dialler.reset_all_backoffs(now.running, &mut rng);
        assert_eq!(
            (
                dialler.take_due(BACKOFF.first),
                dialler.address_turn(peer) % 2
            ),
            (Some(peer), 0)
        );
    }

    #[test]
    fn a_dial_under_way_is_not_made_twice() {
        let peer = RelationshipId::from_bytes([1; 16]);
        let mut dialler = Dialler::default();
        dialler.add(peer, Duration::ZERO);
        assert_eq!(dialler.take_due(Duration::ZERO), Some(peer));
        dialler.dial_now(peer, Duration::ZERO);
        assert_eq!(dialler.take_due(Duration::ZERO), None);
    }

    #[test]
    fn no_two_who_lost_a_peer_at_once_call_it_again_at_once() {
        let mut rng = Counting(0);
        let waits: std::collections::BTreeSet<_> = (0..100).map(|_| backoff(5, &mut rng)).collect();
        assert!(waits.len() > 90, "{} of 100", waits.len());
    }

    #[test]
    fn whoever_waits_longest_is_called_first() {
        let peer = |number| RelationshipId::from_bytes([number; 16]);
        let mut dialler = Dialler::default();
        for number in 1..=5 {
            dialler.add(peer(number), Duration::from_secs(60 - u64::from(number)));
        }

        for number in (1..=5).rev() {
            assert_eq!(
                dialler.take_due(Duration::from_secs(60)),
                Some(peer(number))
            );
        }
    }

    #[test]
    fn so_many_are_called_at_once_and_the_next_one_when_a_call_is_over() {
        let mut dialler = Dialler::default();
        for number in 1..=20 {
            dialler.add(RelationshipId::from_bytes([number; 16]), Duration::ZERO);
        }

        let mut calls = 0;
        while let Some(peer) = dialler.take_due(Duration::ZERO) {
            calls += 1;
            dialler.start_dial(OutboundId(calls), peer);
        }
        assert_eq!(calls, DIALS_MAX as u64);
        assert_eq!(dialler.next_at(), None);
        dialler.finish_dial(OutboundId(1));
        assert!(dialler.take_due(Duration::ZERO).is_some());
    }

    #[test]
    fn a_company_that_reached_as_many_as_it_keeps_in_mind_calls_the_next_one_and_a_person_keeps_its_own()
     {
        for (kind, most) in [
            (NodeKind::Company, CONTACTS_MAX + 1),
            (NodeKind::Person, CONTACTS_MAX),
        ] {
            let mut dialler = Dialler::new(kind, Duration::ZERO);
            let mut calls = 0;
            for number in 0..=CONTACTS_MAX as u128 {
                let peer = RelationshipId::from_bytes(number.to_be_bytes());
                dialler.add(peer, Duration::ZERO);
                calls += usize::from(dialler.take_due(Duration::ZERO).is_some());
                dialler.record_sync(peer, Duration::ZERO);
            }
            assert_eq!(calls, most, "{kind:?}");
        }
    }

    #[test]
    fn who_was_called_in_vain_is_called_at_another_address_first_in_its_next_turn() {
        let mut rng = Counting(0);
        let now = Now {
            wall: Timestamp::default(),
            running: Duration::ZERO,
        };
        let peers: Vec<_> = (0..=TURNS_MAX as u128)
            .map(|one| RelationshipId::from_bytes(one.to_be_bytes()))
            .collect();
        let mut dialler = Dialler::new(NodeKind::Company, Duration::ZERO);

        for first in [0, 1] {
            dialler.take_turn(&peers[..TURNS_MAX], Duration::ZERO);
            assert_eq!(dialler.address_turn(peers[0]), first);
            for peer in &peers[..TURNS_MAX] {
                dialler.record_failure(*peer, DialProblem::Unreachable, now, &mut rng);
                dialler.record_failure(*peer, DialProblem::Unreachable, now, &mut rng);
            }
            dialler.take_turn(&peers[TURNS_MAX..], Duration::ZERO);
        }
    }

    #[test]
    fn a_problem_is_over_once_the_peer_was_reached() {
        let mut rng = Counting(0);
        let peer = RelationshipId::from_bytes([1; 16]);
        let mut dialler = Dialler::default();
        dialler.add(peer, Duration::ZERO);
        let now = Now {
            wall: Timestamp::default(),
            running: Duration::ZERO,
        };
        dialler.record_failure(peer, DialProblem::Unreachable, now, &mut rng);
        assert!(dialler.last_problem(peer).is_some());
        dialler.record_sync(peer, Duration::ZERO);
        assert_eq!(dialler.last_problem(peer), None);
    }
}
