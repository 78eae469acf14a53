//! The simulated network, with its links, pending requests, delays and losses.
//!
//! It guarantees only what the daemon's network driver does. Each pair of running processes has one
//! link. Each request gets exactly one answer or failure. A lost link is eventually reported to
//! both ends. Messages can overtake each other.

use std::collections::{BTreeMap, BTreeSet};

use allod_protocol::model::id::{Exchange, Link, OutboundId, THROUGH_RELAY};

use crate::rng::TestRng;

/// One node of a world, whether it runs or not.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct NodeId(pub usize);

/// One process of a node: what was meant for an earlier one does not reach a later one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Process {
    pub node: NodeId,
    pub boot: u32,
}

/// How lines behave. Chances are out of a million.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LinkQuality {
    /// The shortest delay of a message, in microseconds.
    pub least_us: u64,
    /// The longest.
    pub most_us: u64,
    /// Messages that never arrive.
    pub lost: u32,
    /// Requests that arrive twice.
    pub doubled: u32,
    /// Messages after which the link breaks.
    pub broken: u32,
    /// Crashes that peers are not told of, and notice up to two probes later.
    pub silent: u32,
}

impl LinkQuality {
    /// A good line: nothing is lost.
    pub const CALM: Self = Self {
        least_us: 5_000,
        most_us: 40_000,
        lost: 0,
        doubled: 0,
        broken: 0,
        silent: 0,
    };
    /// A bad one: each fiftieth message is lost, many come late or twice, and links break.
    pub const ROUGH: Self = Self {
        least_us: 1_000,
        most_us: 3_000_000,
        lost: 20_000,
        doubled: 20_000,
        broken: 5_000,
        silent: 500_000,
    };

    /// How long a message is under way.
    pub fn delay_us(&self, rng: &mut TestRng) -> u64 {
        rng.between(self.least_us, self.most_us)
    }
}

/// A live connection between two processes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Connection {
    pub ends: [Process; 2],
}

impl Connection {
    /// The other end.
    #[must_use]
    pub fn other(&self, end: Process) -> Process {
        if self.ends[0] == end {
            self.ends[1]
        } else {
            self.ends[0]
        }
    }
}

/// A request that its receiver has not answered.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct OpenRequest {
    pub link: Link,
    pub asker: Process,
    pub outbound_id: OutboundId,
}

/// A request that its sender waits for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Waiting {
    pub link: Link,
    /// The position of its timeout in the world's queue.
    pub given_up: (u64, u64),
}

/// All links and all that is under way over them.
#[derive(Debug)]
pub struct Network {
    pub lines: LinkQuality,
    pub links: BTreeMap<Link, Connection>,
    pub exchanges: BTreeMap<Exchange, OpenRequest>,
    pub waiting: BTreeMap<(Process, OutboundId), Waiting>,
    /// Two nodes whose line no healing mends.
    pub apart: Option<[NodeId; 2]>,
    cut: BTreeSet<(NodeId, NodeId)>,
    next: u64,
}

impl Network {
    /// A calm network without links.
    #[must_use]
    pub fn new() -> Self {
        Self {
            lines: LinkQuality::CALM,
            links: BTreeMap::new(),
            exchanges: BTreeMap::new(),
            waiting: BTreeMap::new(),
            apart: None,
            cut: BTreeSet::new(),
            next: 1,
        }
    }

    /// A number for a link or an exchange.
    pub fn number(&mut self) -> u64 {
        self.next += 1;
        self.next
    }

    /// The link between two processes, if there is one.
    #[must_use]
    pub fn between(&self, one: Process, other: Process) -> Option<Link> {
        let linked = |link: &Connection| link.ends.contains(&one) && link.ends.contains(&other);
        self.links
            .iter()
            .find(|(_, link)| linked(link))
            .map(|(number, _)| *number)
    }

    /// Links two processes.
    pub fn link(&mut self, one: Process, other: Process) -> Link {
        let number = Link(self.number());
        self.links.insert(number, Connection { ends: [one, other] });
        number
    }

    /// Links two processes through a relay.
    pub fn link_through_relay(&mut self, one: Process, other: Process) -> Link {
        let number = Link(self.number() | THROUGH_RELAY);
        self.links.insert(number, Connection { ends: [one, other] });
        number
    }

    /// All links of a process.
    #[must_use]
    pub fn links_of(&self, process: Process) -> Vec<Link> {
        let its = self
            .links
            .iter()
            .filter(|(_, link)| link.ends.contains(&process));
        its.map(|(number, _)| *number).collect()
    }

    /// Nothing passes between two nodes from here on.
    pub fn cut(&mut self, one: NodeId, other: NodeId) {
        self.cut.insert((one.min(other), one.max(other)));
    }

    /// Ends all partitions.
    pub fn heal(&mut self) {
        self.cut.clear();
    }

    /// Whether nothing passes between two nodes.
    #[must_use]
    pub fn is_cut(&self, one: NodeId, other: NodeId) -> bool {
        self.cut.contains(&(one.min(other), one.max(other)))
            || self
                .apart
                .is_some_and(|apart| apart == [one, other] || apart == [other, one])
    }

    /// Whether no line is cut.
    #[must_use]
    pub fn is_whole(&self) -> bool {
        self.cut.is_empty()
    }
}

impl Default for Network {
    fn default() -> Self {
        Self::new()
    }
}
