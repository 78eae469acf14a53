//! Many persons' engines in this process, each with its store in memory, which call a real daemon
//! over real sockets.
//!
//! They share a few instances of the daemon's own network. That dials each connection with a new
//! key from a new port, so the other side sees as many peers as there are engines. All call from
//! one address, which is harder on the limits for each address than real customers are, and none
//! can be dialled, as behind a home's router.

use std::{
    collections::{BTreeSet, HashMap},
    path::Path,
    sync::mpsc::{self, Receiver},
    time::{Duration, Instant},
};

use allod_network::{Link, NetworkCommand, NetworkConfig, NetworkEvent, OutboundId};
use allod_protocol::step::{
    command::{Command, NodeKind, Outcome, Ticket},
    effect::Effect,
    event::Event,
};
use tokio::{runtime::Runtime, sync::mpsc::Sender};

use crate::bench::node::{Node, Storage};

/// Together they can hold more connections than the daemon, so that only its limits are met.
const NETWORKS: usize = 2;
/// An outbound id holds the customer's number above this bit, and the engine's own id below.
const CUSTOMER_SHIFT: u32 = 32;
/// What has not happened by then has failed.
const PATIENCE: Duration = Duration::from_secs(120);
/// How often a condition is looked at while nothing arrives.
const LOOK_EVERY: Duration = Duration::from_millis(2);

/// The engines, their connections and their timers.
pub struct Crowd {
    nodes: Vec<Node>,
    networks: Vec<Sender<NetworkCommand>>,
    events: Receiver<(usize, NetworkEvent)>,
    /// The customer of each link, by network and link.
    links: HashMap<(usize, Link), usize>,
    /// When each engine wants its next tick, by time and by customer.
    timers: BTreeSet<(Instant, usize)>,
    timer_of: HashMap<usize, Instant>,
    /// Dials and requests that got no answer. The engines try again by themselves.
    pub calls_in_vain: u64,
    _runtime: Runtime,
}

impl Default for Crowd {
    fn default() -> Self {
        let runtime = tokio::runtime::Builder::new_multi_thread()
            .worker_threads(1)
            .enable_all()
            .build();
        let runtime = runtime.expect("a thread can be started");
        let (all, events) = mpsc::channel();
        let start = |number| {
            let _there = runtime.enter();
            let (its, mut received) = tokio::sync::mpsc::channel(4_096);
            let all = all.clone();
            runtime.spawn(async move {
                while let Some(event) = received.recv().await {
                    // The crowd may be gone.
                    let _ = all.send((number, event));
                }
            });
            allod_network::start(NetworkConfig::default(), its)
                .expect("a network that only dials starts")
        };
        let networks = (0..NETWORKS).map(start).collect();
        let (nodes, links, timers, timer_of) = Default::default();

        Self {
            nodes,
            networks,
            events,
            links,
            timers,
            timer_of,
            calls_in_vain: 0,
            _runtime: runtime,
        }
    }
}

impl Crowd {
    /// Starts another person's engine, and returns its number.
    pub fn add(&mut self, name: &str) -> usize {
        self.nodes.push(Node::create(
            name,
            NodeKind::Person,
            Storage::InMemory,
            Path::new(""),
        ));
        let customer = self.nodes.len() - 1;
        self.step(
            customer,
            Event::Listening {
                addresses: Vec::new(),
            },
        );
        customer
    }

    /// Gives a command without waiting for its answer.
    pub fn give(&mut self, customer: usize, command: impl Command) -> Ticket {
        let (ticket, event) = self.nodes[customer].event_of(command);
        self.step(customer, event);
        ticket
    }

    /// Waits for the answer to a command.
    ///
    /// # Errors
    /// If it is refused or not answered.
    pub fn answer<C: Command>(
        &mut self,
        customer: usize,
        ticket: Ticket,
    ) -> Result<C::Output, String> {
        let outcome: Outcome<C::Output> =
            self.until(|crowd| crowd.nodes[customer].take_reply::<C>(ticket))?;
        outcome
            .map(|(output, _)| output)
            .map_err(|refusal| format!("customer {customer} is refused: {refusal:?}"))
    }

    /// Runs a command that only reads.
    pub fn ask<C: Command>(&mut self, customer: usize, command: C) -> C::Output {
        self.nodes[customer].ask(command)
    }

    /// Closes a customer's connections, as a line that fails does, and waits until its engine
    /// knows.
    ///
    /// # Errors
    /// If they stay open.
    pub fn cut(&mut self, customer: usize) -> Result<(), String> {
        let its = Vec::from_iter(
            self.links
                .iter()
                .filter(|(_, of)| **of == customer)
                .map(|(link, _)| *link),
        );
        its.iter()
            .for_each(|(_, link)| self.send(customer, NetworkCommand::Close { link: *link }));
        self.until(|crowd| {
            its.iter()
                .all(|link| !crowd.links.contains_key(link))
                .then_some(())
        })
    }

    /// Runs all engines until `found` returns something.
    ///
    /// # Errors
    /// If that takes two minutes.
    pub fn until<T>(&mut self, mut found: impl FnMut(&mut Self) -> Option<T>) -> Result<T, String> {
        let end = Instant::now() + PATIENCE;
        while Instant::now() < end {
            if let Some(found) = found(self) {
                return Ok(found);
            }
            self.turn();
        }
        Err(format!("nothing came of it in {PATIENCE:?}"))
    }

    /// Runs all engines for a time.
    pub fn run_for(&mut self, span: Duration) {
        let end = Instant::now() + span;
        while Instant::now() < end {
            self.turn();
        }
    }

    fn turn(&mut self) {
        let mut next = self.events.recv_timeout(LOOK_EVERY).ok();
        while let Some((network, event)) = next {
            if let Some((customer, event)) = self.whose(network, event) {
                self.step(customer, event);
            }
            next = self.events.try_recv().ok();
        }

        while let Some((_, customer)) = self
            .timers
            .first()
            .copied()
            .filter(|(at, _)| *at <= Instant::now())
        {
            self.step(customer, Event::Tick);
        }
    }

    fn whose(&mut self, network: usize, event: NetworkEvent) -> Option<(usize, Event)> {
        let split = |id: OutboundId| {
            (
                (id.0 >> CUSTOMER_SHIFT) as usize,
                OutboundId(id.0 % (1 << CUSTOMER_SHIFT)),
            )
        };
        let of = |id, event: &dyn Fn(OutboundId) -> Event| (split(id).0, event(split(id).1));
        self.calls_in_vain += u64::from(matches!(
            event,
            NetworkEvent::DialFailed { .. } | NetworkEvent::Failed { .. }
        ));

        Some(match event {
            NetworkEvent::LinkUp { link, dialled, .. } => {
                self.links.insert((network, link), split(dialled?).0);
                of(dialled?, &|id| Event::LinkUp {
                    link,
                    outbound_id: Some(id),
                })
            }
            NetworkEvent::LinkDown { link } => (
                self.links.remove(&(network, link))?,
                Event::LinkDown { link },
            ),
            NetworkEvent::DialFailed { outbound_id, .. } => {
                of(outbound_id, &|id| Event::DialFailed { outbound_id: id })
            }
            NetworkEvent::Failed { outbound_id, .. } => {
                of(outbound_id, &|id| Event::Failed { outbound_id: id })
            }
            NetworkEvent::Answered { outbound_id, bytes } => {
                let (customer, outbound_id) = split(outbound_id);
                (
                    customer,
                    Event::Answered {
                        outbound_id,
                        bytes: bytes.into_bytes(),
                    },
                )
            }
            NetworkEvent::Request {
                link,
                exchange,
                channel,
                bytes,
            } => {
                let bytes = bytes.into_bytes();
                (
                    *self.links.get(&(network, link))?,
                    Event::Request {
                        link,
                        exchange,
                        channel,
                        bytes,
                    },
                )
            }
            _ => return None,
        })
    }

    fn step(&mut self, customer: usize, event: Event) {
        for effect in self.nodes[customer].step(event) {
            if let Some(command) = self.perform(customer, effect) {
                self.send(customer, command);
            }
        }
        if let Some(at) = self.timer_of.remove(&customer) {
            self.timers.remove(&(at, customer));
        }

        if let Some(at) = self.nodes[customer]
            .wake_in()
            .map(|wait| Instant::now() + wait)
        {
            self.timer_of.insert(customer, at);
            self.timers.insert((at, customer));
        }
    }

    /// Performs an effect, or returns the command with which the network does.
    fn perform(&mut self, customer: usize, effect: Effect) -> Option<NetworkCommand> {
        let node = &mut self.nodes[customer];
        let tagged = |id: OutboundId| OutboundId(((customer as u64) << CUSTOMER_SHIFT) | id.0);
        Some(match effect {
            Effect::Dial {
                outbound_id,
                addresses,
                private,
            } => NetworkCommand::Dial {
                outbound_id: tagged(outbound_id),
                addresses,
                private,
            },
            Effect::Send {
                outbound_id,
                link,
                channel,
                message,
            } => {
                let bytes = node.bytes_of(message)?;
                NetworkCommand::Request {
                    outbound_id: tagged(outbound_id),
                    link,
                    channel,
                    bytes,
                }
            }
            Effect::Answer { exchange, message } => match node.bytes_of(message) {
                Some(bytes) => NetworkCommand::Answer { exchange, bytes },
                None => NetworkCommand::Refuse { exchange },
            },
            Effect::Refuse { exchange } => NetworkCommand::Refuse { exchange },
            Effect::Close { link } => NetworkCommand::Close { link },
            Effect::Protect { link } => NetworkCommand::Protect { link },
            Effect::Reply { ticket, outcome } => {
                node.keep_reply(ticket, outcome);
                return None;
            }
            Effect::ReplaceVault => {
                self.step(customer, Event::VaultReplaced);
                return None;
            }
            Effect::Notify(_)
            | Effect::Relay(_)
            | Effect::Discovery(_)
            | Effect::Publish { .. }
            | Effect::Subscribe { .. } => return None,
        })
    }

    fn send(&self, customer: usize, command: NetworkCommand) {
        assert!(
            self.networks[customer % NETWORKS]
                .blocking_send(command)
                .is_ok(),
            "the network runs"
        );
    }
}
