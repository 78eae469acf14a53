//! Handles the swarm's events.

use std::time::Instant;

use libp2p::{
    PeerId,
    gossipsub::{self, MessageAcceptance},
    request_response::{
        self as rr, InboundRequestId, OutboundFailure, OutboundRequestId, ResponseChannel,
    },
    swarm::{ConnectionId, DialError, SwarmEvent},
};
use tracing::debug;

use super::{OpenExchange, SwarmLoop, without_peer_id};
use crate::{
    Channel, Exchange, NetworkEvent, Origin, RequestFailure, addresses,
    behaviour::BehaviourEvent,
    codec::Frame,
    dialling::{Established, goes_around_proxy},
    exchanges::ExchangesEvent,
    fresh_keys,
    gossip::{FLOOD_SCORE, topic_number},
    limits,
    reach::Routes,
};

type Event = SwarmEvent<BehaviourEvent>;

impl SwarmLoop {
    /// Handles one event of the swarm.
    pub(super) fn on_swarm_event(&mut self, event: Event) {
        self.track_flushed_answer(&event);
        match event {
            SwarmEvent::Behaviour(BehaviourEvent::Pair(event)) => {
                self.on_exchange(Channel::Pair, event)
            }
            SwarmEvent::Behaviour(BehaviourEvent::Session(event)) => {
                self.on_exchange(Channel::Session, event)
            }
            SwarmEvent::Behaviour(BehaviourEvent::Gossip(event)) => self.on_gossip(event),
            SwarmEvent::Behaviour(BehaviourEvent::Ping(ping)) if ping.result.is_err() => {
                // libp2p only reports a failed ping. The link must be closed so that the engine
                // redials.
                self.swarm.close_connection(ping.connection);
            }
            // The dial began before there was a SOCKS proxy.
            SwarmEvent::ConnectionEstablished {
                connection_id,
                endpoint,
                ..
            } if endpoint.is_dialer() && goes_around_proxy(endpoint.get_remote_address()) => {
                self.swarm.close_connection(connection_id);
                self.on_dial_error(connection_id, &DialError::Aborted, Instant::now());
            }
            SwarmEvent::ConnectionEstablished {
                peer_id,
                connection_id,
                endpoint,
                ..
            } => {
                let origin = if endpoint.is_listener() {
                    addresses::origin(endpoint.get_remote_address())
                } else {
                    None
                };
                self.on_established(
                    peer_id,
                    connection_id,
                    origin,
                    endpoint.get_remote_address(),
                );
                if endpoint.is_listener()
                    && let Some(state) = self.links.by_peer_mut(&peer_id)
                {
                    state.called_from = crate::reach::public_ip(endpoint.get_remote_address());
                }
            }
            SwarmEvent::ConnectionClosed {
                peer_id,
                num_established: 0,
                ..
            } => self.on_closed(peer_id),
            SwarmEvent::OutgoingConnectionError {
                connection_id,
                error,
                ..
            } => {
                self.on_dial_error(connection_id, &error, Instant::now());
            }
            SwarmEvent::NewListenAddr {
                listener_id,
                address,
            } => {
                self.listening.push((listener_id, address));
                self.report_listen_addresses();
            }
            SwarmEvent::ExpiredListenAddr {
                listener_id,
                address,
            } if !self.is_hidden => {
                self.listening
                    .retain(|known| *known != (listener_id, address.clone()));
                self.report_listen_addresses();
            }
            SwarmEvent::ListenerClosed { listener_id, .. } if !self.is_hidden => {
                self.listening
                    .retain(|(listener, _)| *listener != listener_id);
                self.report_listen_addresses();
            }
            _ => {}
        }
    }

    /// If the event says that an answer of ours was sent or has failed, removes it from the answers
    /// that a shutdown waits for.
    pub(super) fn track_flushed_answer(&mut self, event: &Event) {
        let (channel, event) = match event {
            SwarmEvent::Behaviour(BehaviourEvent::Pair(event)) => (Channel::Pair, event),
            SwarmEvent::Behaviour(BehaviourEvent::Session(event)) => (Channel::Session, event),
            _ => return,
        };
        if let rr::Event::ResponseSent { request_id, .. }
        | rr::Event::InboundFailure { request_id, .. } = event
        {
            self.flushing.remove(&(channel, *request_id));
        }
    }

    /// Sends the engine our listen addresses, the most widely reachable first by the current
    /// routes. Browses are answered in their networks from now on.
    fn report_listen_addresses(&mut self) {
        self.routes = Routes::query();
        let own: Vec<_> = self
            .listening
            .iter()
            .map(|(_, address)| without_peer_id(address))
            .collect();
        let key_hash = fresh_keys::key_hash(self.swarm.local_peer_id());
        self.discovery.respond_for(&own, key_hash);

        let addresses = self.routes.sort_by_reachability(own);
        self.outbox.send(NetworkEvent::Listening { addresses });
    }

    /// Reads the routes again, and reports the listen addresses if the routes changed, since their
    /// order depends on them. libp2p notifies us only of new addresses, and the routes change after
    /// those.
    pub(super) fn poll_routes(&mut self) {
        let former = std::mem::replace(&mut self.routes, Routes::query());
        if former != self.routes && !self.listening.is_empty() {
            self.report_listen_addresses();
        }
    }

    /// Creates the link for a peer's first connection, and announces it to the engine. While the
    /// engine is far behind, a peer that called us is disconnected instead. A dial that connects
    /// after another of its attempt is closed, and so is one that reaches another listener than was
    /// announced.
    fn on_established(
        &mut self,
        peer: PeerId,
        connection: ConnectionId,
        origin: Option<Origin>,
        remote: &libp2p::Multiaddr,
    ) {
        if let Some(key_hash) = self.dials.expected_listener(connection)
            && !fresh_keys::is_alias_of(&peer, &key_hash)
        {
            self.swarm.close_connection(connection);
            self.on_dial_error(connection, &DialError::Aborted, Instant::now());
            return;
        }

        let dialled = match self.dials.on_established(connection) {
            Established::Won(outbound_id) => Some(outbound_id),
            Established::Foreign => None,
            Established::TooLate => {
                self.swarm.close_connection(connection);
                return;
            }
        };

        if self.links.by_peer_mut(&peer).is_some() {
            return;
        }

        let is_announced = dialled.is_some() || !self.outbox.is_overfull();
        let link = self.links.add(peer, is_announced, Instant::now());
        if is_announced {
            self.outbox.send(NetworkEvent::LinkUp {
                link,
                dialled,
                origin,
            });
            if let Some(place) = crate::reach::locate(remote) {
                self.outbox.send(NetworkEvent::Located { link, place });
            }
        } else {
            let _ = self.swarm.disconnect_peer_id(peer);
        }
    }

    /// Ends a peer's link, with its unanswered requests.
    pub(super) fn on_closed(&mut self, peer: PeerId) {
        let Some(state) = self.links.remove(&peer) else {
            return;
        };
        for (_, open) in self
            .open_exchanges
            .extract_if(|_, open| open.link == state.link)
        {
            self.exchange_by_request
                .remove(&(open.channel, open.request));
        }
        if state.is_announced {
            self.outbox
                .send(NetworkEvent::LinkDown { link: state.link });
        }
    }

    /// Handles a request, a response or a failure on the pairing or the session protocol.
    fn on_exchange(&mut self, channel: Channel, event: ExchangesEvent) {
        match event {
            rr::Event::Message { peer, message, .. } => {
                self.mark_alive(&peer);
                match message {
                    rr::Message::Request {
                        request_id,
                        request,
                        channel: reply,
                    } => {
                        self.on_request(peer, channel, request_id, request, reply);
                    }
                    rr::Message::Response {
                        request_id,
                        response,
                    } => self.on_response(channel, request_id, response),
                }
            }
            rr::Event::OutboundFailure {
                request_id, error, ..
            } => self.on_request_failed(channel, request_id, &error),
            rr::Event::InboundFailure { request_id, .. } => {
                if let Some(&exchange) = self.exchange_by_request.get(&(channel, request_id)) {
                    drop(self.close_exchange(exchange));
                }
            }
            rr::Event::ResponseSent { .. } => {}
        }
    }

    /// Passes the response to a request of ours to the engine, as an answer or as a failure.
    fn on_response(&mut self, channel: Channel, request: OutboundRequestId, response: Frame) {
        if matches!(response, Frame::Refused) {
            self.watch.record_failure(Instant::now());
        }
        let Some(outbound_id) = self.finish_request(channel, request) else {
            return;
        };

        let failed = |reason| NetworkEvent::Failed {
            outbound_id,
            reason,
        };
        self.outbox.send(match response {
            Frame::Whole(bytes) => NetworkEvent::Answered { outbound_id, bytes },
            Frame::TooLarge { announced_bytes } => {
                failed(RequestFailure::AnswerTooLarge { announced_bytes })
            }
            Frame::Refused => failed(RequestFailure::Refused),
        });
    }

    fn on_request_failed(
        &mut self,
        channel: Channel,
        request: OutboundRequestId,
        error: &OutboundFailure,
    ) {
        let Some(outbound_id) = self.finish_request(channel, request) else {
            return;
        };
        self.watch.record_failure(Instant::now());

        let reason = match error {
            OutboundFailure::DialFailure => RequestFailure::Gone,
            OutboundFailure::Timeout => RequestFailure::Timeout,
            OutboundFailure::UnsupportedProtocols => RequestFailure::Unsupported,
            OutboundFailure::ConnectionClosed | OutboundFailure::Io(_) => RequestFailure::Broken,
        };
        self.outbox.send(NetworkEvent::Failed {
            outbound_id,
            reason,
        });
    }

    /// Removes a finished request of ours and frees its slot in the link's window. Returns the
    /// engine's id for it, or `None` if it is unknown.
    fn finish_request(
        &mut self,
        channel: Channel,
        request: OutboundRequestId,
    ) -> Option<super::OutboundId> {
        let (outbound_id, link) = self.requests.remove(&(channel, request))?;
        if let Some((_, state)) = self.links.by_link_mut(link) {
            state.requests -= 1;
            state.last_used_at = Instant::now();
        }
        Some(outbound_id)
    }

    /// Passes a peer's request to the engine, and keeps `reply` until the engine answers. Every
    /// early return drops `reply`, which refuses the request.
    fn on_request(
        &mut self,
        peer: PeerId,
        channel: Channel,
        request: InboundRequestId,
        frame: Frame,
        reply: ResponseChannel<Frame>,
    ) {
        let now = Instant::now();
        let Some(state) = self
            .links
            .by_peer_mut(&peer)
            .filter(|state| state.is_announced)
        else {
            return;
        };

        let link = state.link;
        state.last_used_at = now;
        if !state.is_protected && !state.request_limit.try_take(now) {
            debug!(link = link.0, "refused: a stranger asks too often");
            return;
        }

        let bytes = match frame {
            Frame::Whole(bytes) => bytes,
            Frame::TooLarge { announced_bytes } => {
                debug!(
                    link = link.0,
                    announced_bytes, "refused: a message over the cap"
                );
                self.outbox.try_send(NetworkEvent::TooLarge {
                    link,
                    channel,
                    announced_bytes,
                });
                return;
            }
            Frame::Refused => return,
        };

        if state.exchanges >= limits::WINDOW_EXCHANGES {
            debug!(link = link.0, "refused: the peer's window is full");
            return;
        }

        let exchange = Exchange(self.last_exchange + 1);
        let reservation = bytes.reservation.clone();
        let event = NetworkEvent::Request {
            link,
            exchange,
            channel,
            bytes,
        };
        if !self.outbox.try_send(event) {
            debug!(link = link.0, "refused: the engine is behind");
            return;
        }

        state.exchanges += 1;
        self.last_exchange = exchange.0;
        self.exchange_by_request
            .insert((channel, request), exchange);
        let open = OpenExchange {
            link,
            channel,
            request,
            reply,
            _reservation: reservation,
        };
        self.open_exchanges.insert(exchange, open);
    }

    /// Validates a received hint, and tells gossipsub whether to forward it. Other gossip events
    /// are ignored.
    fn on_gossip(&mut self, event: gossipsub::Event) {
        let gossipsub::Event::Message {
            propagation_source,
            message_id,
            message,
        } = event
        else {
            return;
        };

        let verdict = self.validate_hint(&propagation_source, message);
        let gossip = &mut self.swarm.behaviour_mut().gossip;
        // This returns false if gossipsub has already dropped the message, which is then not
        // forwarded.
        let _ = gossip.report_message_validation_result(&message_id, &propagation_source, verdict);
    }

    /// Passes a hint to the engine if it is valid and within the rate limits, and decides whether
    /// gossipsub forwards it.
    fn validate_hint(&mut self, peer: &PeerId, message: gossipsub::Message) -> MessageAcceptance {
        if !self.admit_hint(peer) {
            return MessageAcceptance::Ignore;
        }

        match topic_number(&message.topic) {
            Some(topic) if message.data.len() == limits::HINT_BYTES => {
                self.outbox.try_send_hint(topic, message.data);
                if self.forwards_hints {
                    MessageAcceptance::Accept
                } else {
                    MessageAcceptance::Ignore
                }
            }
            _ => MessageAcceptance::Reject,
        }
    }

    /// Counts a hint against the rate limits, and returns whether to process it. A neighbour that
    /// keeps exceeding its own rate is muted if it is a paired peer, and disconnected if it is a
    /// stranger. While the total rate is exceeded, strangers that send many hints are muted too.
    fn admit_hint(&mut self, peer: &PeerId) -> bool {
        let now = Instant::now();
        let is_total_exceeded = !self.hint_limit.try_take(now);
        let Some(state) = self.links.by_peer_mut(peer) else {
            return false;
        };
        let is_muted = state.muted_until.is_some();

        let is_heavy_stranger = !state.is_protected
            && state.hint_limit.missing_tokens(now) >= f64::from(limits::HINTS_HEAVY);
        if is_total_exceeded && is_heavy_stranger && !is_muted {
            debug!(
                link = state.link.0,
                "too many hints, and many of this stranger's"
            );
            state.muted_until = Some(now + self.pacing.flood_silence);
            self.graylist(peer);
            return false;
        }

        if state.hint_limit.try_take(now) {
            return true;
        }

        if state.hint_limit.refusals() >= limits::HINTS_OVERDRAWN_MAX && !is_muted {
            debug!(
                link = state.link.0,
                protected = state.is_protected,
                "a flood of hints"
            );
            state.muted_until = Some(now + self.pacing.flood_silence);
            if state.is_protected {
                self.graylist(peer);
            } else {
                self.swarm.behaviour().admission.penalize(peer);
                let _ = self.swarm.disconnect_peer_id(*peer);
            }
        }
        false
    }

    /// Makes gossipsub ignore a neighbour.
    fn graylist(&mut self, peer: &PeerId) {
        let gossip = &mut self.swarm.behaviour_mut().gossip;
        gossip.set_application_score(peer, FLOOD_SCORE);
    }
}

#[cfg(test)]
mod tests {
    use libp2p::{Multiaddr, core::transport::ListenerId};
    use tokio::sync::mpsc;

    use super::*;
    use crate::{
        DialFailure, NetworkCommand, NetworkConfig, OutboundId, admission::ConnectionLimits,
    };

    #[tokio::test]
    async fn an_address_that_the_machine_lost_is_told_no_more() {
        let (sender, mut events) = mpsc::channel(8);
        let mut driver = SwarmLoop::new(
            NetworkConfig::default(),
            ConnectionLimits::default(),
            sender,
        )
        .unwrap();
        let listener_id = ListenerId::next();
        let [home, train] =
            ["/ip4/192.168.1.20/tcp/1", "/ip4/192.168.7.7/tcp/1"].map(|one| one.parse().unwrap());
        let came = |address: &Multiaddr| SwarmEvent::NewListenAddr {
            listener_id,
            address: address.clone(),
        };
        driver.on_swarm_event(came(&home));
        driver.on_swarm_event(SwarmEvent::ExpiredListenAddr {
            listener_id,
            address: home.clone(),
        });
        driver.on_swarm_event(came(&train));
        for told in [vec![home.to_string()], vec![], vec![train.to_string()]] {
            assert!(events.try_recv() == Ok(NetworkEvent::Listening { addresses: told }));
        }
    }

    #[tokio::test]
    async fn a_new_address_is_told_in_the_order_of_the_ways_that_the_machine_has_with_it() {
        assert!(
            !Routes::query().lack_default_route(),
            "this test needs a default route"
        );

        let (sender, _events) = mpsc::channel(8);
        let mut driver = SwarmLoop::new(
            NetworkConfig::default(),
            ConnectionLimits::default(),
            sender,
        )
        .unwrap();

        // Simulate the state between two networks.
        driver.routes = Routes::default();
        let address = "/ip4/192.168.7.7/tcp/1".parse().unwrap();
        driver.on_swarm_event(SwarmEvent::NewListenAddr {
            listener_id: ListenerId::next(),
            address,
        });
        assert!(
            !driver.routes.lack_default_route(),
            "the address that others reach is told behind those of containers"
        );
    }

    #[tokio::test]
    async fn a_way_out_that_came_after_the_addresses_is_noticed_before_a_peer_sends_us_anywhere() {
        assert!(
            !Routes::query().lack_default_route(),
            "this test needs a default route"
        );

        let (sender, mut events) = mpsc::channel(8);
        let config = NetworkConfig {
            listen: vec!["/ip4/0.0.0.0/tcp/0".to_owned()],
            ..NetworkConfig::default()
        };
        let mut driver = SwarmLoop::new(config, ConnectionLimits::default(), sender).unwrap();

        // Simulate a machine that has just got its address and has no route yet.
        driver.routes = Routes::default();
        let outbound_id = OutboundId(1);
        driver.on_command(NetworkCommand::Dial {
            outbound_id,
            private: crate::PrivateAddresses::Any,
            addresses: vec!["/ip4/127.0.0.1/tcp/1".to_owned()],
        });
        let reason = DialFailure::BadAddress;
        assert!(
            events.try_recv()
                == Ok(NetworkEvent::DialFailed {
                    outbound_id,
                    reason
                })
        );
    }
}
