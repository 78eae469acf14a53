//! Reacts to a change of this machine's network.
//!
//! The engine is notified, so that it dials without its backoff, and open attempts restart. Links
//! are only marked as doubted, since most changes leave them alive. But a dead link would delay a
//! revocation until the request times out, so a doubted link gets little time for its next answer.

use std::time::Instant;

use libp2p::PeerId;
use tracing::debug;

use super::SwarmLoop;
use crate::{Channel, NetworkEvent, limits};

impl SwarmLoop {
    /// When to check for a change, if anything waits for the network.
    pub(super) fn next_change_check(&self) -> Option<Instant> {
        self.watch
            .next_poll_at(!self.requests.is_empty() || self.dials.is_busy())
    }

    /// Polls this machine's addresses and routes, and reacts if they changed. Call
    /// [`Self::advance_dials`] afterwards.
    pub(super) fn check_for_change(&mut self, now: Instant) {
        if self.watch.poll_for_change(now) {
            self.on_change(now);
        }
    }

    /// Tells the engine, restarts the open dials, and marks all links as possibly dead.
    pub(super) fn on_change(&mut self, now: Instant) {
        debug!("the network changed");
        allod_connect::network::note_change();
        self.outbox.send(NetworkEvent::Changed);
        self.poll_routes();
        self.resolver.invalidate();
        self.dials.restart(self.loopback_policy(), now);

        self.links.doubt_all();
        for ((channel, _), (_, link)) in &self.requests {
            if *channel == Channel::Session {
                self.answer_deadlines
                    .entry(*link)
                    .or_insert(now + limits::DOUBTED_LINK_TIMEOUT);
            }
        }
    }

    /// Ends all links, and tells the engine at once.
    pub(super) fn close_all_links(&mut self) {
        let peers: Vec<_> = self.swarm.connected_peers().copied().collect();
        for peer in peers {
            let _ = self.swarm.disconnect_peer_id(peer);
            self.on_closed(peer);
        }
    }

    /// Records that a peer sent a message, which proves that its link is alive.
    pub(super) fn mark_alive(&mut self, peer: &PeerId) {
        if let Some(state) = self.links.by_peer_mut(peer) {
            state.is_doubted = false;
            self.answer_deadlines.remove(&state.link);
        }
    }

    /// Ends the links that did not answer in time after a network change. The engine is notified at
    /// once, since closing a dead connection takes seconds.
    pub(super) fn close_silent_links(&mut self, now: Instant) {
        let silent: Vec<_> = self
            .answer_deadlines
            .extract_if(|_, until| *until <= now)
            .collect();
        for (link, _) in silent {
            if let Some((peer, _)) = self.links.by_link_mut(link) {
                // This fails only if the peer is already disconnected.
                let _ = self.swarm.disconnect_peer_id(peer);
                self.on_closed(peer);
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use tokio::sync::mpsc;

    use super::*;
    use crate::{NetworkConfig, OutboundId, admission::ConnectionLimits, watch::NetworkWatch};

    #[tokio::test]
    async fn after_a_change_a_link_that_does_not_answer_is_given_up_and_others_stay() {
        let (sender, mut events) = mpsc::channel(8);
        let mut driver = SwarmLoop::new(
            NetworkConfig::default(),
            ConnectionLimits::default(),
            sender,
        )
        .unwrap();
        let start = Instant::now();
        let peers = [(); 5].map(|()| PeerId::random());
        let [silent, answering, pairing, asked_later, _idle] =
            peers.map(|peer| driver.links.add(peer, true, start));
        for (link, channel) in [
            (silent, Channel::Session),
            (answering, Channel::Session),
            (pairing, Channel::Pair),
        ] {
            driver
                .send_request(OutboundId(link.0), link, channel, vec![1])
                .unwrap();
        }

        driver.watch = NetworkWatch::of_another_network(start);
        let now = start + limits::WATCH_INTERVAL;
        driver.check_for_change(now);
        assert_eq!(events.try_recv(), Ok(NetworkEvent::Changed));

        driver.mark_alive(&peers[1]);
        driver.close_silent_links(now);
        assert!(events.try_recv().is_err());

        driver.close_silent_links(now + limits::DOUBTED_LINK_TIMEOUT);
        assert_eq!(
            events.try_recv(),
            Ok(NetworkEvent::LinkDown { link: silent })
        );

        for link in [answering, asked_later] {
            driver
                .send_request(OutboundId(link.0 + 10), link, Channel::Session, vec![1])
                .unwrap();
        }

        driver.close_silent_links(Instant::now() + limits::DOUBTED_LINK_TIMEOUT);
        assert_eq!(
            events.try_recv(),
            Ok(NetworkEvent::LinkDown { link: asked_later })
        );
        assert!(events.try_recv().is_err());
    }
}
