//! Delivery of messages, links and gossip in the simulated network, and injection of outside
//! requests.

use std::collections::BTreeSet;

use allod_crypto::pairing::Host;
use allod_protocol::{
    model::{
        address::parse_multiaddr,
        id::{Exchange, Link, Origin, OutboundId},
        local_network::LocalListener,
    },
    step::{effect::Channel, event::Event},
};

use super::{Coming, Frame, World};
use crate::{
    network::{NodeId, OpenRequest, Process, Waiting},
    node::{Reach, SimNode},
};

/// As in the network driver: a request without an answer fails after this.
const REQUEST_TIMEOUT_US: u64 = 30_000_000;
/// How many of the latest announcements a stranger repeats.
const REPEATED_ANNOUNCEMENTS: usize = 4;

impl World {
    pub(super) fn send(
        &mut self,
        from: Process,
        outbound_id: OutboundId,
        link: Link,
        channel: Channel,
        bytes: Vec<u8>,
    ) {
        let given_up = self.plan(
            REQUEST_TIMEOUT_US,
            Coming::GivenUp {
                to: from,
                outbound_id,
            },
        );
        self.network
            .waiting
            .insert((from, outbound_id), Waiting { link, given_up });
        let is_stonewalled = link.is_through_relay() && self.relays.fault_rates.stonewalls;

        let known = match self.network.links.get(&link).copied() {
            Some(known) if !is_stonewalled => known,
            _ => {
                let wait = self.chance.below(1_000);
                self.plan(
                    wait,
                    Coming::GivenUp {
                        to: from,
                        outbound_id,
                    },
                );
                return;
            }
        };
        let to = known.other(from);
        self.tap(from.node, to.node, channel, false, &bytes);
        if self.network.is_cut(from.node, to.node) || self.is_lost() {
            return;
        }

        let copies = if self.chance.happens(self.network.lines.doubled) {
            2
        } else {
            1
        };
        for copy in 0..copies {
            if copy > 0 {
                self.note_fault("doubled message");
            }

            let wait = self.network.lines.delay_us(&mut self.chance);
            let bytes = bytes.clone();
            self.plan(
                wait,
                Coming::Request {
                    link,
                    to,
                    asker: from,
                    outbound_id,
                    channel,
                    bytes,
                },
            );
        }

        if self.chance.happens(self.network.lines.broken) {
            self.note_fault("broken link");
            self.break_link(link);
        }
    }

    pub(super) fn is_lost(&mut self) -> bool {
        let lost = self.chance.happens(self.network.lines.lost);
        if lost {
            self.note_fault("lost message");
        }
        lost
    }

    pub(super) fn answer(&mut self, from: Process, exchange: Exchange, bytes: Option<Vec<u8>>) {
        let Some(known) = self.network.exchanges.remove(&exchange) else {
            return;
        };
        if let Some(bytes) = &bytes {
            self.tap(from.node, known.asker.node, Channel::Session, true, bytes);
        }
        if known.asker.boot == u32::MAX {
            self.strays.keep(exchange, bytes);
            return;
        }

        let up = self.network.links.contains_key(&known.link);
        if !up || self.network.is_cut(from.node, known.asker.node) || self.is_lost() {
            return;
        }

        let wait = self.network.lines.delay_us(&mut self.chance);
        self.plan(
            wait,
            Coming::Answer {
                to: known.asker,
                outbound_id: known.outbound_id,
                bytes,
            },
        );
    }

    pub(super) fn answer_arrives(
        &mut self,
        to: Process,
        outbound_id: OutboundId,
        bytes: Option<Vec<u8>>,
    ) {
        match bytes {
            None => self.fail_outbound(to, outbound_id),
            Some(bytes) => {
                if let Some(waiting) = self.network.waiting.remove(&(to, outbound_id)) {
                    self.queue.remove(&waiting.given_up);
                    self.receive(to.node, Event::Answered { outbound_id, bytes });
                }
            }
        }
    }

    pub(super) fn fail_outbound(&mut self, to: Process, outbound_id: OutboundId) {
        if let Some(waiting) = self.network.waiting.remove(&(to, outbound_id)) {
            self.queue.remove(&waiting.given_up);
            if self.is_there(to) {
                self.receive(to.node, Event::Failed { outbound_id });
            }
        }
    }

    pub(super) fn tap(
        &mut self,
        from: NodeId,
        to: NodeId,
        channel: Channel,
        is_answer: bool,
        bytes: &[u8],
    ) {
        if let Some(frames) = &mut self.wiretap {
            frames.push(Frame {
                from,
                to,
                channel,
                is_answer,
                bytes: bytes.to_vec(),
            });
        }
    }

    // Links.

    /// The node that answers at one of these addresses: the first that runs, whatever their order.
    pub(crate) fn found_at(&self, addresses: &[String]) -> Option<NodeId> {
        let answers = |node: &&SimNode| {
            let own = if node.reach == Reach::Private {
                Vec::new()
            } else {
                node.addresses()
            };
            own.iter()
                .chain(&node.took_over)
                .any(|has| addresses.contains(has))
        };
        self.nodes
            .iter()
            .filter(answers)
            .min_by_key(|node| !self.is_running(node.id))
            .map(|node| node.id)
    }

    pub(super) fn dialled(&mut self, from: Process, to: Option<NodeId>, outbound_id: OutboundId) {
        if !self.is_there(from) {
            return;
        }

        let found = to.filter(|to| *to != from.node && self.is_running(*to));
        let Some(to) = found else {
            self.receive(from.node, Event::DialFailed { outbound_id });
            return;
        };

        if self.network.is_cut(from.node, to) || self.is_lost() {
            let wait = self.chance.between(2_000_000, 10_000_000);
            self.plan(
                wait,
                Coming::Notice {
                    to: from,
                    event: Event::DialFailed { outbound_id },
                },
            );
            return;
        }

        let other = self.nodes[to.0].process();
        // Each dial has a key of its own, and so it is a link of its own.
        let link = self.network.link(from, other);
        self.receive(
            to,
            Event::Called {
                link,
                origin: Origin(from.node.0 as u64),
            },
        );

        self.receive(
            from.node,
            Event::LinkUp {
                link,
                outbound_id: Some(outbound_id),
            },
        );
    }

    /// A link breaks: both ends hear of it, and their requests over it fail.
    pub fn break_link(&mut self, link: Link) {
        let Some(ends) = self.network.links.remove(&link).map(|known| known.ends) else {
            return;
        };
        for end in ends {
            let wait = self.chance.between(100, 2_000_000);
            self.plan(
                wait,
                Coming::Notice {
                    to: end,
                    event: Event::LinkDown { link },
                },
            );
            let waiting = self
                .network
                .waiting
                .iter()
                .filter(|((asker, _), one)| *asker == end && one.link == link);
            let outbound_ids: Vec<OutboundId> =
                waiting.map(|((_, outbound_id), _)| *outbound_id).collect();

            for outbound_id in outbound_ids {
                let wait = self.chance.between(100, 2_000_000);
                self.plan(
                    wait,
                    Coming::GivenUp {
                        to: end,
                        outbound_id,
                    },
                );
            }
        }
    }

    /// Cuts the line between two nodes; their link is found to be dead some time later.
    pub fn cut(&mut self, one: NodeId, other: NodeId) {
        let ours = &self.nodes[one.0].name;
        let theirs = &self.nodes[other.0].name;
        self.trace.log(self.now_us, || {
            format!("the line between {ours} and {theirs} is cut")
        });
        self.network.cut(one, other);
        self.note_fault("cut line");
        let [ours, theirs] =
            [one, other].map(|node| self.network.links_of(self.nodes[node.0].process()));

        for link in ours
            .into_iter()
            .filter(|link| one != other && theirs.contains(link))
        {
            let wait = self.chance.between(5_000_000, 45_000_000);
            self.plan(wait, Coming::Starved { link });
        }
    }

    /// From here on two nodes never meet, and whichever starts stops the other. The second is
    /// stopped now.
    pub fn keep_apart(&mut self, one: NodeId, other: NodeId) {
        self.network.apart = Some([one, other]);
        self.takes_shifts = true;
        self.stop(other);
    }

    /// Makes all lines whole.
    pub fn heal(&mut self) {
        self.trace
            .log(self.now_us, || "all lines are whole".to_owned());
        self.network.heal();
    }

    /// A node gets other addresses. Its links break.
    pub fn change_addresses(&mut self, id: NodeId) {
        self.note_fault("changed address");
        let mut left = self.nodes[id.0].addresses();
        while left.pop().is_some() {
            self.receive(
                id,
                Event::Listening {
                    addresses: left.clone(),
                },
            );
        }

        self.nodes[id.0].moved += 1;
        for link in self.network.links_of(self.nodes[id.0].process()) {
            self.break_link(link);
        }
        self.listens(id);
    }

    /// A node gives out these addresses instead of its own, until its next start.
    pub fn announce(&mut self, id: NodeId, addresses: Vec<String>) {
        self.receive(id, Event::Listening { addresses });
    }

    /// Lets a node announce itself on a local network that all nodes share for a moment.
    pub fn announce_nearby(&mut self, id: NodeId) {
        let addresses = self.nodes[id.0].addresses();
        if let Some(address) = addresses.first().and_then(|text| parse_multiaddr(text))
            && let Host::Ip4(host) = address.host
        {
            let listener = LocalListener {
                host: host.into(),
                tcp_port: address.port,
                quic_port: 0,
                key_hash: [0; 16],
            };
            self.receive(id, Event::Browsed { listener });
        }
    }

    /// Lets every node hear the latest announcements, however old they are.
    pub fn repeat_announcements(&mut self) {
        let latest = self.announcements.iter().rev().take(REPEATED_ANNOUNCEMENTS);
        let latest: Vec<_> = latest.cloned().collect();
        let processes: Vec<_> = self.nodes.iter().map(SimNode::process).collect();
        for to in processes {
            for announcement in &latest {
                let event = Event::Announced(announcement.clone());
                self.plan(0, Coming::Notice { to, event });
            }
        }
    }

    /// Reports a node's addresses one by one, each time with all earlier ones.
    pub(super) fn listens(&mut self, id: NodeId) {
        let addresses = self.nodes[id.0].addresses();
        for count in 1..=addresses.len() {
            self.receive(
                id,
                Event::Listening {
                    addresses: addresses[..count].to_vec(),
                },
            );
        }
    }

    /// Gossip: who listens to the topic and is linked to someone who has the hint gets it, and
    /// passes it on.
    pub(super) fn publish(&mut self, from: NodeId, topic: u8, bytes: &[u8]) {
        if self.wiretap.is_some() {
            self.published.push((from, bytes.to_vec()));
        }

        let mut reached = BTreeSet::from([from]);
        let mut edge = vec![from];
        while let Some(at) = edge.pop() {
            let process = self.nodes[at.0].process();
            for link in self.network.links_of(process) {
                let to = self.network.links[&link].other(process);
                let listens = self.is_there(to) && self.nodes[to.node.0].topics.contains(&topic);
                if listens && !self.network.is_cut(at, to.node) && reached.insert(to.node) {
                    edge.push(to.node);
                    if !self.is_lost() {
                        let wait = self.network.lines.delay_us(&mut self.chance);
                        let event = Event::Hint {
                            topic,
                            bytes: bytes.to_vec(),
                        };
                        self.plan(wait, Coming::Notice { to, event });
                    }
                }
            }
        }
    }

    /// Someone who is linked to a node sends it a request of their making. The answer goes nowhere.
    pub fn inject(&mut self, to: NodeId, channel: Channel, bytes: Vec<u8>) {
        let stranger = Process {
            node: to,
            boot: u32::MAX,
        };
        let process = self.nodes[to.0].process();
        let link = self.network.link(stranger, process);
        self.link_from_outside(to, link);
        self.inject_over(to, link, channel, bytes);
    }

    pub(crate) fn link_from_outside(&mut self, to: NodeId, link: Link) {
        self.receive(
            to,
            Event::LinkUp {
                link,
                outbound_id: None,
            },
        );
    }

    /// Like [`Self::inject`], over an existing link. Returns the exchange.
    pub fn inject_over(
        &mut self,
        to: NodeId,
        link: Link,
        channel: Channel,
        bytes: Vec<u8>,
    ) -> Exchange {
        let exchange = Exchange(self.network.number());
        let asker = Process {
            node: to,
            boot: u32::MAX,
        };
        self.network.exchanges.insert(
            exchange,
            OpenRequest {
                link,
                asker,
                outbound_id: OutboundId(0),
            },
        );

        self.receive(
            to,
            Event::Request {
                link,
                exchange,
                channel,
                bytes,
            },
        );
        exchange
    }
}
