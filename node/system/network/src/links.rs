//! The table of connected peers, each with its [`Link`] number.
//!
//! A link lasts from a peer's first connection to the end of its last. Its number is never reused
//! within a run, so an engine that is behind never sends to the wrong peer.

use std::{
    collections::HashMap,
    time::{Duration, Instant},
};

use allod_platform::bucket::{Bucket, Rate};
use libp2p::PeerId;

use crate::{Link, limits};

const HINT_PACE: Rate = Rate {
    burst: limits::HINTS_BURST,
    per_second: limits::HINTS_PER_SECOND,
};
const REQUEST_PACE: Rate = Rate {
    burst: limits::STRANGER_REQUESTS_BURST,
    per_second: limits::STRANGER_REQUESTS_PER_SECOND,
};

/// What is tracked about one connected peer, from its first connection to the end of its last.
pub(super) struct LinkState {
    pub(super) link: Link,
    /// Whether the engine was notified of this link. While the engine is far behind, strangers are
    /// closed unannounced.
    pub(super) is_announced: bool,
    /// Whether the engine has authenticated the peer. Until then it is a stranger.
    pub(super) is_protected: bool,
    /// The public address from which the peer called us, until it has proved itself.
    pub(super) called_from: Option<std::net::IpAddr>,
    /// The number of our unanswered requests.
    pub(super) requests: usize,
    /// The number of the peer's unanswered requests.
    pub(super) exchanges: usize,
    pub(super) last_used_at: Instant,
    /// Until then, our last answer in a pairing may still be in transit.
    pub(super) lingers_until: Option<Instant>,
    /// Whether our network has changed since the peer's last message.
    pub(super) is_doubted: bool,
    pub(super) hint_limit: Bucket,
    pub(super) request_limit: Bucket,
    /// A flooding peer is muted until then.
    pub(super) muted_until: Option<Instant>,
}

impl LinkState {
    fn is_idle_stranger(&self, now: Instant, idle: Duration) -> bool {
        let busy = self.requests + self.exchanges > 0;
        !self.is_protected && !busy && now.saturating_duration_since(self.last_used_at) >= idle
    }
}

/// The connected peers, by peer id and by link.
#[derive(Default)]
pub(super) struct Links {
    by_peer: HashMap<PeerId, LinkState>,
    by_link: HashMap<Link, PeerId>,
    last_number: u64,
}

impl Links {
    /// Creates the link of a stranger, and returns its number.
    pub(super) fn add(&mut self, peer: PeerId, is_announced: bool, now: Instant) -> Link {
        self.last_number += 1;
        let link = Link(self.last_number);

        let state = LinkState {
            link,
            is_announced,
            is_protected: false,
            called_from: None,
            requests: 0,
            exchanges: 0,
            last_used_at: now,
            lingers_until: None,
            is_doubted: false,
            hint_limit: Bucket::full(HINT_PACE, now),
            request_limit: Bucket::full(REQUEST_PACE, now),
            muted_until: None,
        };

        self.by_peer.insert(peer, state);
        self.by_link.insert(link, peer);
        link
    }

    pub(super) fn remove(&mut self, peer: &PeerId) -> Option<LinkState> {
        let state = self.by_peer.remove(peer)?;
        self.by_link.remove(&state.link);
        Some(state)
    }

    pub(super) fn by_peer_mut(&mut self, peer: &PeerId) -> Option<&mut LinkState> {
        self.by_peer.get_mut(peer)
    }

    pub(super) fn by_link_mut(&mut self, link: Link) -> Option<(PeerId, &mut LinkState)> {
        let peer = *self.by_link.get(&link)?;
        self.by_peer.get_mut(&peer).map(|state| (peer, state))
    }

    /// Marks every link as possibly dead after a network change, until its peer sends a message.
    pub(super) fn doubt_all(&mut self) {
        for state in self.by_peer.values_mut() {
            state.is_doubted = true;
        }
    }

    /// Whether [`Self::sweep`] has anything to watch: a stranger that may become idle, or a muted
    /// peer.
    pub(super) fn needs_sweep(&self) -> bool {
        self.by_peer
            .values()
            .any(|state| !state.is_protected || state.muted_until.is_some())
    }

    /// Unmutes the peers whose time is over. Returns the idle strangers and the unmuted peers.
    pub(super) fn sweep(&mut self, now: Instant, idle: Duration) -> (Vec<PeerId>, Vec<PeerId>) {
        let mut idle_strangers = Vec::new();
        let mut unmuted = Vec::new();
        for (peer, state) in &mut self.by_peer {
            if state.is_idle_stranger(now, idle) {
                idle_strangers.push(*peer);
            }
            if state.muted_until.take_if(|until| *until <= now).is_some() {
                state.hint_limit.reset_refusals();
                unmuted.push(*peer);
            }
        }
        (idle_strangers, unmuted)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_strangers_without_a_request_are_idle() {
        let mut links = Links::default();
        let start = Instant::now();
        let peers = [(); 4].map(|()| PeerId::random());
        for peer in &peers {
            links.add(*peer, true, start);
        }

        links.by_peer_mut(&peers[1]).unwrap().is_protected = true;
        links.by_peer_mut(&peers[2]).unwrap().exchanges = 1;
        links.by_peer_mut(&peers[3]).unwrap().last_used_at = start + Duration::from_secs(1);
        let minute = Duration::from_secs(60);
        assert!(
            links
                .sweep(start + minute - Duration::from_nanos(1), minute)
                .0
                .is_empty()
        );
        assert_eq!(links.sweep(start + minute, minute).0, [peers[0]]);
    }

    #[test]
    fn a_number_is_never_used_twice() {
        let mut links = Links::default();
        let peer = PeerId::random();
        let first = links.add(peer, true, Instant::now());
        assert!(links.remove(&peer).is_some() && links.by_link_mut(first).is_none());
        assert_ne!(links.add(peer, true, Instant::now()), first);
    }

    #[test]
    fn a_silenced_peer_is_heard_again_when_its_time_is_over() {
        let mut links = Links::default();
        let start = Instant::now();
        let peer = PeerId::random();
        links.add(peer, true, start);
        links.by_peer_mut(&peer).unwrap().muted_until = Some(start + limits::FLOOD_SILENCE);
        assert!(links.needs_sweep());

        let long = Duration::from_secs(1000);
        assert!(
            links
                .sweep(
                    start + limits::FLOOD_SILENCE - Duration::from_nanos(1),
                    long
                )
                .1
                .is_empty()
        );
        assert_eq!(links.sweep(start + limits::FLOOD_SILENCE, long).1, [peer]);
        assert!(
            links
                .sweep(start + limits::FLOOD_SILENCE, long)
                .1
                .is_empty(),
            "once"
        );
    }
}
