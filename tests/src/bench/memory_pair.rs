//! Two nodes connected in memory on one thread, for preparing workloads.
//!
//! A person and a company pair through the usual commands. The company listens, and the person
//! dials. [`Pair::settle`] carries messages until both are idle.

use std::{
    collections::VecDeque,
    time::{Duration, Instant},
};

use allod_protocol::{
    model::{
        id::{Exchange, Link, OutboundId},
        path::{FieldPath, Selector},
        purpose::Purpose,
        value::Value,
    },
    step::{
        command::{
            self, Command, Input, Lending, Mode, NodeKind, Outcome, PairingStage, SetItem,
            WordsComparison,
        },
        effect::{Channel, Effect},
        event::Event,
    },
};

use super::node::{Node, Storage};

/// Which of the two.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Who {
    Person,
    Company,
}

impl Who {
    fn other(self) -> Who {
        match self {
            Who::Person => Who::Company,
            Who::Company => Who::Person,
        }
    }
}

/// Bytes that went over the wire, without what the transport adds.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Wire {
    pub messages: usize,
    pub size_bytes: usize,
}

/// A person's node and a company's.
pub struct Pair {
    pub person: Node,
    pub company: Node,
    /// How long the company's steps and their commits have taken while messages were carried.
    pub company_busy: Duration,
    links: u64,
    /// The exchanges that wait for an answer, each with its sender and outbound id.
    exchanges: Vec<(Exchange, Who, OutboundId)>,
    next_exchange: u64,
    inbox: VecDeque<(Who, Event)>,
    wire: Wire,
}

/// What a person calls the n-th company.
pub fn petname(n: usize) -> String {
    format!("shop{n}")
}

/// What a company calls the n-th person.
pub fn customer(n: usize) -> String {
    format!("alice-{n}")
}

/// Parses a valid field path.
pub fn path(text: &str) -> FieldPath {
    text.parse()
        .expect("the benchmark writes paths that are ones")
}

/// A column's selector.
pub fn column(text: &str) -> Selector {
    text.parse()
        .expect("the benchmark writes selectors that are ones")
}

/// A field that is set to a text.
pub fn item(path: FieldPath, text: &str) -> SetItem {
    SetItem {
        path,
        explicit_type: None,
        schema_type: None,
        input: Input::Typed(Value::text(text)),
    }
}

/// A purpose that anything may be lent for here.
pub fn purpose() -> Purpose {
    Purpose::parse("delivery").expect("one of the vocabulary")
}

/// `grant`, as a command.
pub fn grant(peer: &str, selectors: Vec<Selector>, mode: Mode) -> command::Grant {
    let lending = Lending {
        peer: peer.into(),
        selectors,
        purpose: purpose(),
        until: None,
        mode,
        terms: None,
    };
    command::Grant {
        lending,
        lease: None,
        address: None,
    }
}

impl Pair {
    /// Two new nodes in memory that have not met.
    pub fn in_memory() -> Pair {
        let nowhere = std::path::Path::new("");
        let person = Node::create("alice", NodeKind::Person, Storage::InMemory, nowhere);
        let company = Node::create("shop", NodeKind::Company, Storage::InMemory, nowhere);
        Pair::of(person, company)
    }

    /// Two nodes, whatever they know of each other. Nothing connects them yet.
    pub fn of(person: Node, company: Node) -> Pair {
        let mut pair = Pair {
            person,
            company,
            company_busy: Duration::ZERO,
            links: 0,
            exchanges: Vec::new(),
            next_exchange: 0,
            inbox: VecDeque::new(),
            wire: Wire::default(),
        };
        let addresses = vec!["/ip4/127.0.0.1/tcp/4100".to_owned()];
        pair.inbox
            .push_back((Who::Company, Event::Listening { addresses }));

        pair.inbox.push_back((
            Who::Person,
            Event::Listening {
                addresses: Vec::new(),
            },
        ));
        pair
    }

    /// Returns a new pair of the nodes that `moved` makes from these two.
    pub fn moved(&self, mut moved: impl FnMut(&Node, &str) -> Node) -> Pair {
        Pair::of(
            moved(&self.person, "person"),
            moved(&self.company, "company"),
        )
    }

    /// Pairs them once more, which creates a new relationship with the n-th names.
    pub fn meet(&mut self, n: usize) {
        // A node accepts only so many first messages a second.
        self.let_pass(Duration::from_millis(20));
        let (ticket, event) = self
            .company
            .event_of(command::Invite::new(Duration::from_secs(60)));
        self.run(Who::Company, event);
        let Some(Ok(((invited, text, _), _))) = self.company.take_reply::<command::Invite>(ticket)
        else {
            panic!("an invitation is made")
        };

        let (ticket, event) = self.person.event_of(command::Accept {
            text,
            petname: Some(petname(n)),
        });
        self.run(Who::Person, event);
        let Some(Ok((accepted, _))) = self.person.take_reply::<command::Accept>(ticket) else {
            panic!("an invitation is accepted")
        };
        assert_eq!(
            accepted.stage,
            PairingStage::Comparing,
            "the words are there to compare"
        );

        self.command(
            Who::Company,
            command::Confirm {
                id: invited,
                words: WordsComparison::Same,
            },
        )
        .expect("confirmed");

        self.command(
            Who::Person,
            command::Confirm {
                id: accepted.id,
                words: WordsComparison::Same,
            },
        )
        .expect("confirmed");
        let peer = self.person.ask(command::Peer {
            name: petname(n).into(),
        });
        assert_eq!(peer.state.as_str(), "paired");

        let known_as = self.newest_customer();
        if known_as != customer(n) {
            self.company.ask(command::Rename {
                old: known_as,
                new: customer(n),
            });
        }
    }

    /// The company's name for its newest customer, before that one is renamed.
    fn newest_customer(&mut self) -> String {
        let Ok((peer, _)) = self.try_ask_company(command::Peer {
            name: "alice".into(),
        }) else {
            panic!("the company calls a new customer by the name that it gives itself")
        };
        peer.peer
    }

    fn try_ask_company<C: Command>(&mut self, command: C) -> Outcome<C::Output> {
        self.command(Who::Company, command)
    }

    /// One of the two.
    pub fn node(&mut self, who: Who) -> &mut Node {
        match who {
            Who::Person => &mut self.person,
            Who::Company => &mut self.company,
        }
    }

    /// Runs a command on one node, and carries messages until both are idle.
    ///
    /// # Panics
    /// If the command is refused.
    pub fn command<C: Command>(&mut self, who: Who, command: C) -> Outcome<C::Output> {
        let (ticket, event) = self.node(who).event_of(command);
        self.run(who, event);
        self.node(who)
            .take_reply::<C>(ticket)
            .expect("all that it can wait for has happened")
    }

    /// One event, and all that follows.
    pub fn run(&mut self, who: Who, event: Event) {
        self.inbox.push_back((who, event));
        self.settle();
    }

    /// Carries messages until there are none and nobody has work of its own.
    pub fn settle(&mut self) {
        loop {
            while let Some((who, event)) = self.inbox.pop_front() {
                let began = Instant::now();
                let effects = self.node(who).step(event);
                if who == Who::Company {
                    self.company_busy += began.elapsed();
                }
                for effect in effects {
                    self.perform(who, effect);
                }
            }

            for who in [Who::Person, Who::Company] {
                if self.node(who).is_restless() {
                    self.inbox.push_back((who, Event::Tick));
                }
            }
            if self.inbox.is_empty() {
                return;
            }
        }
    }

    /// Advances the clocks of both nodes.
    pub fn let_pass(&mut self, span: Duration) {
        self.person.let_pass(span);
        self.company.let_pass(span);
    }

    /// What went over the wire since this was last asked.
    pub fn take_wire(&mut self) -> Wire {
        std::mem::take(&mut self.wire)
    }

    /// Cuts the link that is newest.
    pub fn cut(&mut self) {
        let link = Link(self.links);
        for who in [Who::Person, Who::Company] {
            self.inbox.push_back((who, Event::LinkDown { link }));
        }
    }

    fn perform(&mut self, who: Who, effect: Effect) {
        match effect {
            Effect::Reply { ticket, outcome } => self.node(who).keep_reply(ticket, outcome),
            Effect::Dial { outbound_id, .. } => {
                self.links += 1;
                let link = Link(self.links);
                self.inbox.push_back((
                    who.other(),
                    Event::LinkUp {
                        link,
                        outbound_id: None,
                    },
                ));

                self.inbox.push_back((
                    who,
                    Event::LinkUp {
                        link,
                        outbound_id: Some(outbound_id),
                    },
                ));
            }
            Effect::Close { link } => {
                self.inbox
                    .push_back((who.other(), Event::LinkDown { link }));
                self.inbox.push_back((who, Event::LinkDown { link }));
            }
            Effect::Send {
                outbound_id,
                link,
                channel,
                message,
            } => {
                if let Some(bytes) = self.node(who).bytes_of(message) {
                    self.count(channel, &bytes);
                    self.next_exchange += 1;
                    let exchange = Exchange(self.next_exchange);
                    self.exchanges.push((exchange, who, outbound_id));
                    self.inbox.push_back((
                        who.other(),
                        Event::Request {
                            link,
                            exchange,
                            channel,
                            bytes,
                        },
                    ));
                }
            }
            Effect::Answer { exchange, message } => match self.node(who).bytes_of(message) {
                Some(bytes) => {
                    self.count(Channel::Session, &bytes);
                    let (asker, outbound_id) = self.take_exchange(exchange);
                    self.inbox
                        .push_back((asker, Event::Answered { outbound_id, bytes }));
                }
                None => self.refuse(exchange),
            },
            Effect::Refuse { exchange } => self.refuse(exchange),
            Effect::ReplaceVault => self.inbox.push_front((who, Event::VaultReplaced)),
            Effect::Notify(_)
            | Effect::Relay(_)
            | Effect::Protect { .. }
            | Effect::Discovery(_)
            | Effect::Publish { .. }
            | Effect::Subscribe { .. } => {}
        }
    }

    fn count(&mut self, channel: Channel, bytes: &[u8]) {
        if channel == Channel::Session {
            self.wire.messages += 1;
            // Each message has a length prefix.
            self.wire.size_bytes += 4 + bytes.len();
        }
    }

    fn refuse(&mut self, exchange: Exchange) {
        let (asker, outbound_id) = self.take_exchange(exchange);
        self.inbox.push_back((asker, Event::Failed { outbound_id }));
    }

    fn take_exchange(&mut self, exchange: Exchange) -> (Who, OutboundId) {
        let place = self
            .exchanges
            .iter()
            .position(|(id, _, _)| *id == exchange)
            .expect("each is answered once");
        let (_, asker, outbound_id) = self.exchanges.swap_remove(place);
        (asker, outbound_id)
    }
}
