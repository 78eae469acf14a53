//! Translates between the engine and its two carriers: the network, and the courier for all that
//! goes through relays.
//!
//! Each [`OutboundId`] is tagged with the number of the engine that created it, so a reply that
//! arrives after `lock` never reaches the next engine. While no engine runs, new links are closed
//! and requests are refused. A courier starts with an engine's first errand and ends with that
//! engine, so a node without relays has none.

use std::{
    collections::{HashMap, HashSet},
    net::IpAddr,
    time::Duration,
};

use allod_network::{Link, NetworkCommand, NetworkEvent, OutboundId};
use allod_protocol::{
    model::id::{RelationshipId, THROUGH_RELAY},
    step::{effect::RelayAction, event::Event},
};
use allod_runtime::{
    log_limiter::LogLimiter,
    relay::courier::{LinkCommand, Order},
};
use tokio::sync::{mpsc, watch};

use crate::courier::{Courier, Couriers};

/// The low bits of an [`OutboundId`], which the engine chooses. The high bits hold the engine's
/// number.
const OUTBOUND_BITS: u32 = 48;
const OUTBOUND_MASK: u64 = (1 << OUTBOUND_BITS) - 1;

/// The node's listen addresses, those that it announces instead, and the calls that arrive. Threads
/// share it.
#[derive(Clone, Debug, Default)]
pub struct NodeAddresses {
    bound: watch::Sender<Vec<String>>,
    announced: watch::Sender<Announced>,
    /// The public address from which a peer last called.
    pub(crate) called_from: watch::Sender<Option<IpAddr>>,
    /// Changes when a peer has called, or somebody has used a counter code, through a relay.
    pub(crate) called_by_relay: watch::Sender<()>,
}

/// The addresses at which others see the node.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Announced {
    /// Those that the owner gave. If there are any, peers get no others.
    pub typed: Vec<String>,
    /// Those that the router forwards.
    pub forwarded: Vec<String>,
}

impl NodeAddresses {
    /// Creates the list. It has no listen addresses until the network is up.
    #[must_use]
    pub fn announcing(announced: Announced) -> Self {
        Self {
            announced: watch::Sender::new(announced),
            ..Self::default()
        }
    }

    /// Applies `change` to the announced addresses, and returns whether they changed. If so, it
    /// wakes the receivers of `changes`.
    pub(crate) fn update_announced(&self, change: impl FnOnce(&mut Announced)) -> bool {
        let has_changed = self.announced.send_if_modified(|announced| {
            let before = announced.clone();
            change(announced);
            *announced != before
        });
        // The receivers watch `bound`, so it is flagged as modified although its value stays.
        self.bound.send_if_modified(|_| has_changed)
    }

    /// The listen addresses at this moment.
    #[must_use]
    pub fn bound(&self) -> Vec<String> {
        self.bound.borrow().clone()
    }

    /// The addresses that the owner gave, or else those that the router forwards.
    #[must_use]
    pub fn announced(&self) -> Vec<String> {
        let Announced { typed, forwarded } = self.announced.borrow().clone();
        if typed.is_empty() { forwarded } else { typed }
    }

    /// The addresses that peers are given. The listen addresses follow those of a router, since
    /// many routers forward nothing that comes from inside.
    #[must_use]
    pub fn advertised(&self) -> Vec<String> {
        let Announced { typed, forwarded } = self.announced.borrow().clone();
        if typed.is_empty() {
            [forwarded, self.bound()].concat()
        } else {
            typed
        }
    }

    /// Returns a receiver of the listen addresses, which also wakes when the announced addresses
    /// change.
    #[must_use]
    pub fn changes(&self) -> watch::Receiver<Vec<String>> {
        self.bound.subscribe()
    }

    /// Waits until the listen addresses satisfy `is_ready`, or the time is up.
    pub async fn wait_until(&self, is_ready: impl Fn(&[String]) -> bool, at_most: Duration) {
        let mut changes = self.bound.subscribe();
        let ready = changes.wait_for(|addresses| is_ready(addresses));
        let _ = tokio::time::timeout(at_most, ready).await;
    }
}

/// A sequence of events that must reach the engine in the order of their arrival. Events of
/// different lanes may overtake each other.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Lane {
    Link(Link),
    /// The posts that were collected from one peer's mailbox at a relay.
    Posts(RelationshipId),
    /// Failed dials. After one, the engine serves lent values without the lender, so it must not
    /// overtake a post that may revoke those values.
    AfterPosts,
    Other,
}

/// The properties of an event that decide its position in the fair queue.
#[derive(Clone, Copy)]
pub(crate) struct Arrival {
    pub lane: Lane,
    pub size_bytes: usize,
}

/// The engine thread's side of the network.
pub struct Bridge {
    network: mpsc::Sender<NetworkCommand>,
    couriers: Couriers,
    courier: Option<Courier>,
    listening: NodeAddresses,
    links: HashSet<Link>,
    /// The links that others opened through a relay, until the caller proves to be a peer.
    relay_callers: HashSet<Link>,
    /// The link of each request of ours that has no outcome yet.
    requests: HashMap<OutboundId, Link>,
    /// The number of the current engine within this process.
    engine_number: u64,
    /// Rate-limits the warning about oversized messages.
    oversize_warnings: LogLimiter,
}

impl Bridge {
    /// Creates a bridge that has no engine yet.
    #[must_use]
    pub fn new(
        network: mpsc::Sender<NetworkCommand>,
        listening: NodeAddresses,
        couriers: Couriers,
    ) -> Self {
        Self {
            network,
            couriers,
            courier: None,
            listening,
            links: HashSet::new(),
            relay_callers: HashSet::new(),
            requests: HashMap::new(),
            engine_number: 0,
            oversize_warnings: LogLimiter::default(),
        }
    }

    /// Notes that a new engine has started, so that replies to the previous one are dropped.
    pub fn attach_engine(&mut self) {
        self.engine_number += 1;
    }

    /// The addresses that peers are given.
    #[must_use]
    pub fn advertised_addresses(&self) -> Vec<String> {
        self.listening.advertised()
    }

    /// Finds the lane and the size of a network event.
    pub(crate) fn classify_network_event(&self, event: &NetworkEvent) -> Arrival {
        let (lane, size_bytes) = match event {
            NetworkEvent::LinkUp { link, .. }
            | NetworkEvent::Located { link, .. }
            | NetworkEvent::LinkDown { link } => (Lane::Link(*link), 0),
            NetworkEvent::Request { link, bytes, .. } => (Lane::Link(*link), bytes.len()),
            NetworkEvent::Answered { outbound_id, bytes } => {
                (self.lane_of(*outbound_id), bytes.len())
            }
            NetworkEvent::Failed { outbound_id, .. } => (self.lane_of(*outbound_id), 0),
            _ => (Lane::Other, 0),
        };
        Arrival { lane, size_bytes }
    }

    /// Finds the lane and the size of a courier's event.
    pub(crate) fn classify_courier_event(&self, event: &Event) -> Arrival {
        let (lane, size_bytes) = match event {
            Event::LinkUp { link, .. }
            | Event::CalledAtMailbox { link, .. }
            | Event::LinkDown { link } => (Lane::Link(*link), 0),
            Event::Request { link, bytes, .. } => (Lane::Link(*link), bytes.len()),
            Event::Answered { outbound_id, bytes } => (self.lane_of(*outbound_id), bytes.len()),
            Event::Failed { outbound_id } => (self.lane_of(*outbound_id), 0),
            Event::Collected { peer, post } => (Lane::Posts(*peer), post.len()),
            Event::CollectedAtCounter { post } | Event::OpeningCollected { post, .. } => {
                (Lane::Other, post.len())
            }
            Event::DialFailed { .. } => (Lane::AfterPosts, 0),
            _ => (Lane::Other, 0),
        };
        Arrival { lane, size_bytes }
    }

    /// The lane of the link on which a request of ours was sent, or `Lane::Other` if the request is
    /// unknown.
    fn lane_of(&self, request: OutboundId) -> Lane {
        self.requests
            .get(&request)
            .copied()
            .map_or(Lane::Other, Lane::Link)
    }

    /// Updates the open requests and links for a courier's event, and returns it unchanged.
    pub(crate) fn track_courier_event(&mut self, event: Event) -> Event {
        match &event {
            Event::Answered { outbound_id, .. } | Event::Failed { outbound_id } => {
                self.requests.remove(outbound_id);
            }
            Event::CalledAtMailbox { link, .. } => _ = self.relay_callers.insert(*link),
            // A customer who lends by a code may never open a link.
            Event::OpeningCollected { .. } => self.listening.called_by_relay.send_replace(()),
            Event::LinkDown { link } => _ = self.relay_callers.remove(link),
            _ => {}
        }
        event
    }

    /// Translates a network event. Returns `None` if it does not concern the running engine.
    pub fn translate_network_event(
        &mut self,
        event: NetworkEvent,
        engine_runs: bool,
    ) -> Option<Event> {
        let event = match event {
            NetworkEvent::Listening { addresses } => {
                self.listening.bound.send_replace(addresses);
                Event::Listening {
                    addresses: self.listening.advertised(),
                }
            }
            NetworkEvent::Changed => {
                self.send_to_courier(Order::NetworkChanged);
                Event::NetworkChanged
            }
            NetworkEvent::LinkUp {
                link,
                dialled,
                origin,
            } => {
                if !engine_runs {
                    self.send(NetworkCommand::Close { link });
                    return None;
                }

                self.links.insert(link);
                let outbound_id =
                    dialled.and_then(|outbound_id| self.untag_if_current(outbound_id));
                if let Some(outbound_id) = outbound_id {
                    self.send_to_courier(Order::Dialled {
                        outbound_id,
                        is_up: true,
                    });
                }

                match origin {
                    Some(origin) => Event::Called { link, origin },
                    None => Event::LinkUp { link, outbound_id },
                }
            }
            NetworkEvent::Located { link, place } => Event::Located { link, place },
            NetworkEvent::Reached { from } => {
                self.listening.called_from.send_replace(Some(from));
                return None;
            }
            NetworkEvent::LinkDown { link } => {
                self.links.remove(&link);
                Event::LinkDown { link }
            }
            NetworkEvent::DialFailed {
                outbound_id,
                reason,
            } => {
                tracing::debug!(?reason, "a dial came to nothing");
                let outbound_id = self.untag_if_current(outbound_id)?;
                // A courier may still reach the peer through a relay, so it reports the outcome.
                let has_courier = self.send_to_courier(Order::Dialled {
                    outbound_id,
                    is_up: false,
                });
                if has_courier {
                    return None;
                }
                Event::DialFailed { outbound_id }
            }
            NetworkEvent::Request {
                link,
                exchange,
                channel,
                bytes,
            } => {
                if !engine_runs {
                    self.send(NetworkCommand::Refuse { exchange });
                    return None;
                }
                Event::Request {
                    link,
                    exchange,
                    channel,
                    bytes: bytes.into_bytes(),
                }
            }
            NetworkEvent::TooLarge {
                channel,
                announced_bytes,
                ..
            } => {
                if let Some(times) = self.oversize_warnings.record_occurrence() {
                    tracing::warn!(
                        ?channel,
                        announced_bytes,
                        times,
                        "a peer announced a message over the cap and was refused"
                    );
                }
                return None;
            }
            NetworkEvent::Answered { outbound_id, bytes } => {
                self.requests.remove(&outbound_id);
                Event::Answered {
                    outbound_id: self.untag_if_current(outbound_id)?,
                    bytes: bytes.into_bytes(),
                }
            }
            NetworkEvent::Failed {
                outbound_id,
                reason,
            } => {
                self.requests.remove(&outbound_id);
                tracing::debug!(?reason, "a request got no answer");
                Event::Failed {
                    outbound_id: self.untag_if_current(outbound_id)?,
                }
            }
            NetworkEvent::Hint { topic, bytes } => Event::Hint { topic, bytes },
            NetworkEvent::Browsed { listener } => Event::Browsed { listener },
            NetworkEvent::Announced(announcement) => Event::Announced(announcement),
        };
        engine_runs.then_some(event)
    }

    /// Hands the engine's `errand` at a relay to the courier, which is started if none runs. If
    /// the errand is a dial with direct addresses, the network dials those too.
    pub(crate) fn dispatch_errand(&mut self, errand: RelayAction) {
        if let RelayAction::Dial {
            outbound_id,
            addresses,
            private,
            ..
        } = &errand
            && !addresses.is_empty()
        {
            self.send(NetworkCommand::Dial {
                outbound_id: *outbound_id,
                addresses: addresses.clone(),
                private: private.clone(),
            });
        }

        self.courier
            .get_or_insert_with(|| self.couriers.start())
            .send(Order::Errand(errand));
    }

    /// The courier's next event, if one waits.
    pub(crate) fn try_recv_from_courier(&mut self) -> Option<Event> {
        self.courier.as_mut()?.events.try_recv().ok()
    }

    /// Waits for the courier's next event. `None` if the courier has failed.
    pub(crate) async fn recv_from_courier(&mut self) -> Option<Event> {
        match &mut self.courier {
            Some(courier) => courier.events.recv().await,
            None => std::future::pending().await,
        }
    }

    /// Sends an order to the courier. Returns `false` if there is none.
    fn send_to_courier(&self, order: Order) -> bool {
        let Some(courier) = &self.courier else {
            return false;
        };
        courier.send(order);
        true
    }

    /// Closes all links and unsubscribes from hints, after the engine was dropped.
    pub(crate) fn close_all(&mut self) {
        self.courier = None;
        self.requests.clear();
        self.relay_callers.clear();
        for link in std::mem::take(&mut self.links) {
            self.send(NetworkCommand::Close { link });
        }
        self.send(NetworkCommand::Subscribe { topics: Vec::new() });
        self.engine_number += 1;
    }

    /// Removes the engine's number from an id. Returns `None` if an earlier engine created it.
    fn untag_if_current(&self, outbound_id: OutboundId) -> Option<OutboundId> {
        if outbound_id.0 >> OUTBOUND_BITS != self.engine_number {
            return None;
        }
        Some(OutboundId(outbound_id.0 & OUTBOUND_MASK))
    }

    /// Sends a command to the courier if its link or exchange goes through a relay, and otherwise
    /// to the network.
    pub fn send(&mut self, command: NetworkCommand) {
        let command = match command {
            NetworkCommand::Request {
                outbound_id,
                link,
                channel,
                bytes,
            } if link.is_through_relay() => {
                self.requests.insert(outbound_id, link);
                LinkCommand::Request {
                    outbound_id,
                    link,
                    channel,
                    bytes,
                }
            }
            NetworkCommand::Answer { exchange, bytes } if exchange.0 & THROUGH_RELAY != 0 => {
                LinkCommand::Answer { exchange, bytes }
            }
            NetworkCommand::Refuse { exchange } if exchange.0 & THROUGH_RELAY != 0 => {
                LinkCommand::Refuse { exchange }
            }
            NetworkCommand::Close { link } if link.is_through_relay() => {
                self.relay_callers.remove(&link);
                LinkCommand::Close { link }
            }
            NetworkCommand::Protect { link } if link.is_through_relay() => {
                // `Protect` means that the other side has proved to be a paired peer.
                if self.relay_callers.remove(&link) {
                    self.listening.called_by_relay.send_replace(());
                }
                LinkCommand::Protect { link }
            }
            direct => return self.send_direct(direct),
        };
        self.send_to_courier(Order::Command(command));
    }

    /// Sends a command to the network, with its outbound id tagged for the current engine. It may
    /// block while the swarm is behind, which is safe because the swarm never waits for us. Errors
    /// are ignored, since the event channel closes too when the swarm ends.
    fn send_direct(&mut self, mut command: NetworkCommand) {
        if let NetworkCommand::Dial { outbound_id, .. }
        | NetworkCommand::Request { outbound_id, .. } = &mut command
        {
            let tag = self.engine_number << OUTBOUND_BITS;
            *outbound_id = OutboundId(tag | (outbound_id.0 & OUTBOUND_MASK));
        }

        if let NetworkCommand::Request {
            outbound_id, link, ..
        } = &command
        {
            self.requests.insert(*outbound_id, *link);
        }
        let _ = self.network.blocking_send(command);
    }
}

#[cfg(test)]
mod tests {
    use allod_runtime::relay::client_pool::ClientPool;

    use super::*;

    fn bridge() -> (Bridge, mpsc::Receiver<NetworkCommand>) {
        let (network, commands) = mpsc::channel(16);
        let runtime = tokio::runtime::Builder::new_current_thread()
            .build()
            .unwrap();
        let couriers = Couriers::new(
            runtime.handle().clone(),
            ClientPool::new(allod_runtime::computer::COMPUTER, Default::default()),
        );
        (
            Bridge::new(network, NodeAddresses::default(), couriers),
            commands,
        )
    }

    #[test]
    fn a_peer_that_announces_too_much_again_and_again_is_one_line_of_the_log() {
        let (mut bridge, _commands) = bridge();
        let log = tempfile::NamedTempFile::new().unwrap();
        let subscriber = tracing_subscriber::fmt()
            .with_writer(log.reopen().unwrap())
            .finish();
        tracing::subscriber::with_default(subscriber, || {
            for _ in 0..1_000 {
                let channel = allod_network::Channel::Session;
                let event = NetworkEvent::TooLarge {
                    link: Link(1),
                    channel,
                    announced_bytes: u32::MAX,
                };
                assert!(bridge.translate_network_event(event, true).is_none());
            }
        });
        let text = std::fs::read_to_string(log).unwrap();
        assert_eq!(text.lines().count(), 1, "{text}");
    }

    #[test]
    fn an_engine_that_ends_closes_the_links_that_are_there_and_no_others() {
        let (mut bridge, mut commands) = bridge();
        for link in [1, 2].map(Link) {
            bridge.translate_network_event(
                NetworkEvent::LinkUp {
                    link,
                    dialled: None,
                    origin: None,
                },
                true,
            );
        }

        bridge.translate_network_event(NetworkEvent::LinkDown { link: Link(1) }, true);
        bridge.close_all();
        assert!(matches!(
            commands.try_recv(),
            Ok(NetworkCommand::Close { link: Link(2) })
        ));
        assert!(
            matches!(commands.try_recv(), Ok(NetworkCommand::Subscribe { topics }) if topics.is_empty())
        );
    }

    #[test]
    fn an_answer_takes_the_turn_of_the_link_that_was_asked() {
        let (mut bridge, mut commands) = bridge();
        bridge.attach_engine();
        let channel = allod_network::Channel::Session;
        bridge.send(NetworkCommand::Request {
            outbound_id: OutboundId(1),
            link: Link(7),
            channel,
            bytes: Vec::new(),
        });
        let Ok(NetworkCommand::Request { outbound_id, .. }) = commands.try_recv() else {
            panic!("nothing was sent")
        };

        let answer = NetworkEvent::Answered {
            outbound_id,
            bytes: Vec::new().into(),
        };
        assert_eq!(
            bridge.classify_network_event(&answer).lane,
            Lane::Link(Link(7))
        );
        bridge.translate_network_event(answer, true);
        assert!(bridge.requests.is_empty());
    }
}
