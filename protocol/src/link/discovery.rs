//! Decides when to browse the local network for peers, and when to dial what was found there
//! (`docs/protocol/connections.md` §7.7).
//!
//! A peer is sought from a failed dial until its next session. All sought peers share one schedule,
//! so the network can't count them. What was found is never stored, and takes turns with the known
//! addresses, so a replayed announcement keeps no other dial from happening.
//!
//! Every `running` in this module is the present time on the monotonic clock.

use std::{collections::VecDeque, time::Duration};

use crate::{
    model::{backoff::Backoff, id::RelationshipId, local_network::LocalListener, time::Timestamp},
    wire::announcement::{Announcement, AnnouncementKey},
};

/// The peers that are sought at once. Every announcement is tried with the key of each.
const SOUGHT_MAX: usize = 64;
/// The listeners that wait for one peer's dial. A company may have several shards in one network.
const FOUND_MAX: usize = 4;
/// The dials of one listener in a row. The second hello uses the restore keys.
const DIALS_PER_LISTENER: u8 = 2;
const PAUSE: Backoff = Backoff::new(Duration::from_secs(5), Duration::from_mins(4));
/// The longest pause while a revocation waits. It is the dialler's wait in that case.
const URGENT_PAUSE_MAX: Duration = Duration::from_secs(20);

/// How much a sought peer's news matters.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Urgency {
    Routine,
    Revocation,
}

/// The peers that may be on the local network at an address that we don't know.
#[derive(Debug, Default)]
pub(crate) struct Discovery {
    /// The one that has been sought longest comes first.
    sought: VecDeque<SoughtPeer>,
    browsed_at: Option<Duration>,
    /// The time between the last browse and the next. It doubles with each.
    pause: Duration,
}

#[derive(Debug)]
struct SoughtPeer {
    id: RelationshipId,
    key: AnnouncementKey,
    found: VecDeque<LocalListener>,
    /// How often the first of `found` was dialled.
    dial_count: u8,
}

impl Discovery {
    /// Seeks a peer that a dial has not reached. Returns whether to browse now.
    pub(crate) fn seek(
        &mut self,
        id: RelationshipId,
        key: AnnouncementKey,
        urgency: Urgency,
        running: Duration,
    ) -> bool {
        if let Some(peer) = self.find(id) {
            peer.key = key;
        } else {
            self.add(id, key);
        }

        let pause = match urgency {
            Urgency::Routine => self.pause,
            Urgency::Revocation => self.pause.min(URGENT_PAUSE_MAX),
        };
        if self.browsed_at.is_some_and(|at| running < at + pause) {
            return false;
        }

        self.browsed_at = Some(running);
        self.pause = PAUSE.next(self.pause);
        true
    }

    /// Stops seeking a peer.
    pub(crate) fn remove(&mut self, id: RelationshipId) {
        self.sought.retain(|peer| peer.id != id);
    }

    /// Forgets all that concerned the former network.
    pub(crate) fn on_network_changed(&mut self) {
        *self = Self::default();
    }

    /// Returns the sought peers for which an announcement names a listener that is not yet waiting
    /// for its dial.
    pub(crate) fn on_announcement(
        &mut self,
        announcement: &Announcement,
        now: Timestamp,
    ) -> Vec<RelationshipId> {
        let mut found = Vec::new();
        for peer in &mut self.sought {
            if peer.found.len() < FOUND_MAX
                && let Some(listener) = announcement.open(&peer.key, now)
                && !peer.found.contains(&listener)
            {
                peer.found.push_back(listener);
                found.push(peer.id);
            }
        }
        found
    }

    /// The listener that a peer's next dial goes to. `None` if that dial is for its known
    /// addresses, as is the one after each listener.
    pub(crate) fn take_dial(&mut self, id: RelationshipId) -> Option<LocalListener> {
        let peer = self.find(id)?;
        if peer.dial_count == DIALS_PER_LISTENER {
            peer.dial_count = 0;
            peer.found.pop_front();
            return None;
        }

        let listener = *peer.found.front()?;
        peer.dial_count += 1;
        Some(listener)
    }

    fn add(&mut self, id: RelationshipId, key: AnnouncementKey) {
        if self.sought.len() == SOUGHT_MAX {
            // Peers only take turns here, which is no reason to browse more often.
            self.sought.pop_front();
        } else {
            self.pause = self.pause.min(PAUSE.first);
        }

        self.sought.push_back(SoughtPeer {
            id,
            key,
            found: VecDeque::new(),
            dial_count: 0,
        });
    }

    fn find(&mut self, id: RelationshipId) -> Option<&mut SoughtPeer> {
        self.sought.iter_mut().find(|peer| peer.id == id)
    }
}

#[cfg(test)]
mod tests {
    use allod_crypto::{Role, SecretKey};

    use super::*;
    use crate::{link::dialler::tests::Counting, wire::announcement::Audience};

    #[test]
    fn the_times_of_browsing_do_not_tell_how_many_peers_are_sought() {
        let times = |peers: u8, urgency| {
            let mut discovery = Discovery::default();
            let mut times = Vec::new();
            for second in 0..600 {
                for number in 0..peers {
                    if discovery.seek(peer(number), key(), urgency, Duration::from_secs(second)) {
                        times.push(second);
                    }
                }
            }
            times
        };

        for peers in [1, 7, 100] {
            assert_eq!(
                times(peers, Urgency::Routine),
                [0, 5, 15, 35, 75, 155, 315, 555]
            );
        }
        assert_eq!(times(1, Urgency::Revocation)[..6], [0, 5, 15, 35, 55, 75]);
    }

    #[test]
    fn replayed_announcements_are_bounded_and_leave_turns_for_the_known_addresses() {
        let mut discovery = Discovery::default();
        discovery.seek(peer(0), key(), Urgency::Routine, Duration::ZERO);
        let flood: Vec<_> = (1..=20).map(announcement).collect();

        let mut dialled = Vec::new();
        for _ in 0..6 {
            for announcement in &flood {
                discovery.on_announcement(announcement, Timestamp::default());
            }
            assert_eq!(discovery.sought[0].found.len(), FOUND_MAX);
            dialled.push(discovery.take_dial(peer(0)).map(|found| found.tcp_port));
        }
        assert_eq!(dialled, [Some(1), Some(1), None, Some(2), Some(2), None]);
    }

    #[test]
    fn only_so_many_peers_are_sought_and_the_newest_is_among_them() {
        let mut discovery = Discovery::default();
        for number in 0..100 {
            discovery.seek(peer(number), key(), Urgency::Routine, Duration::ZERO);
        }

        let found = discovery.on_announcement(&announcement(1), Timestamp::default());
        assert_eq!((found.len(), found.last()), (SOUGHT_MAX, Some(&peer(99))));
    }

    fn peer(number: u8) -> RelationshipId {
        RelationshipId::from_bytes([number; 16])
    }

    fn key() -> AnnouncementKey {
        AnnouncementKey::of_person(&SecretKey::from_bytes([1; 32]), Role::Inviter)
    }

    fn announcement(tcp_port: u16) -> Announcement {
        let listener = LocalListener {
            host: [192, 168, 1, 2].into(),
            tcp_port,
            quic_port: 0,
            key_hash: [2; 16],
        };
        let audiences = [Audience::Person(key())];
        Announcement::new(
            &listener,
            &audiences,
            Timestamp::default(),
            &mut Counting(0),
        )
    }
}
