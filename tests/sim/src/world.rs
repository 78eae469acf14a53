//! A simulated world of nodes, network and time, all fixed by one seed.
//!
//! One queue holds all future events, ordered by (time, sequence). A node with events in its inbox
//! runs soon after. Like the daemon's driver, it handles them as one batch, commits once, and only
//! then performs the effects. It can crash between any two of these ([`World::crash_after`]), which
//! loses uncommitted writes and remaining effects.

mod relay_calls;
mod transport;
mod turn;

use std::{
    collections::{BTreeMap, BTreeSet},
    time::Duration,
};

use allod_protocol::{
    engine::Engine,
    model::id::{Exchange, Link, OutboundId},
    operations::{
        restore,
        review::{self, PendingReview},
    },
    step::{
        command::{
            Answer, AnyCommand, AnyOutput, Command, NodeKind, Outcome, Output, Ticket, WatchEvent,
            downcast,
        },
        effect::Channel,
        event::Event,
        store::StoreFault,
        task::Task,
        tx::Tx,
    },
    wire::announcement::Announcement,
};
use turn::Together;

use crate::{
    disk::{SimDisk, SyncBehaviour},
    invariant::ObservedChange,
    malicious_peer::StrayAnswers,
    network::{Connection, Network, NodeId, OpenRequest, Process},
    node::{Reach, SimNode},
    relay::{MailboxLocation, SimRelays},
    rng::TestRng,
    signed_heads::SignedHeads,
    trace::Trace,
};

/// The world is quiet when nothing happens for this long. It exceeds the delay of a use report.
const QUIET_US: u64 = 6_000_000;

/// A scheduled event.
enum Coming {
    Run(NodeId),
    Tick(NodeId),
    Dialled {
        from: Process,
        to: Option<NodeId>,
        outbound_id: OutboundId,
    },
    DialledMailboxes {
        from: Process,
        places: Vec<MailboxLocation>,
        outbound_id: OutboundId,
    },
    /// A relay hands out a post, by its index, perhaps with one bit flipped.
    Collect {
        place: MailboxLocation,
        index: usize,
        flipped: Option<u64>,
    },
    Request {
        link: Link,
        to: Process,
        asker: Process,
        outbound_id: OutboundId,
        channel: Channel,
        bytes: Vec<u8>,
    },
    /// An answer, or `None` for a refusal.
    Answer {
        to: Process,
        outbound_id: OutboundId,
        bytes: Option<Vec<u8>>,
    },
    GivenUp {
        to: Process,
        outbound_id: OutboundId,
    },
    Notice {
        to: Process,
        event: Event,
    },
    /// A link over a cut line, or to a process that is gone, is found to be dead, unless the line
    /// was healed.
    Starved {
        link: Link,
    },
    Start(NodeId),
    /// A process checks its clocks, as the daemon does at least every thirty seconds, and ticks if
    /// something is due.
    Look(Process),
}

/// A message that was on a line.
#[derive(Clone, Debug)]
pub struct Frame {
    pub from: NodeId,
    pub to: NodeId,
    pub channel: Channel,
    /// An answer, not a request.
    pub is_answer: bool,
    pub bytes: Vec<u8>,
}

/// Why a node stopped unexpectedly.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Stopped {
    Crashed,
    Fault(StoreFault),
}

/// A command that was given, with the way to read its answer.
pub struct PendingCommand<T> {
    ticket: Ticket,
    read: fn(Answer<AnyOutput>) -> Answer<T>,
}

impl<T> Copy for PendingCommand<T> {}

impl<T> Clone for PendingCommand<T> {
    fn clone(&self) -> Self {
        *self
    }
}

/// Gives an answer its type back.
pub fn typed<T: Output>(answer: Answer<AnyOutput>) -> Answer<T> {
    downcast(answer).expect("a command is answered with its own type")
}

/// The result of a command.
#[derive(Debug)]
pub enum CommandResult<T> {
    Answer(Outcome<T>),
    /// The node stopped before it answered: nobody knows whether it was done.
    NodeStopped,
    /// No answer in the time that callers wait.
    Nothing,
}

/// All nodes, their network and the simulated time.
pub struct World {
    pub seed: u64,
    pub now_us: u64,
    pub nodes: Vec<SimNode>,
    pub network: Network,
    pub relays: SimRelays,
    pub trace: Trace,
    /// What watchers were told.
    pub happened: Vec<(NodeId, WatchEvent)>,
    /// How nodes stopped.
    pub stops: Vec<(NodeId, Stopped)>,
    /// Faults that happened, by kind.
    pub faults: BTreeMap<&'static str, u64>,
    /// All that was on the lines, if anybody listens.
    pub wiretap: Option<Vec<Frame>>,
    /// What was committed about heads and cells, if anybody watches, with the time of the commit or
    /// of its post.
    pub seen: Option<Vec<(u64, NodeId, ObservedChange)>>,
    /// What the heads that were signed allow, if anybody watches.
    pub signed_heads: Option<SignedHeads>,
    /// All hints that were gossiped: by whom.
    pub published: Vec<(NodeId, Vec<u8>)>,
    /// All that was announced on the local network.
    pub announcements: Vec<Announcement>,
    pub steps: u64,
    /// The two nodes that are kept apart never run at the same time either.
    pub takes_shifts: bool,
    queue: BTreeMap<(u64, u64), Coming>,
    sequence: u64,
    chance: TestRng,
    known: BTreeMap<(NodeId, String), Vec<String>>,
    /// Who scanned, for each pairing by a counter code. A company is not told her name.
    pub(crate) scanners: BTreeMap<[u8; 32], NodeId>,
    answers: BTreeMap<u64, Outcome>,
    asked: BTreeMap<u64, Process>,
    /// Answers to requests from outside this world.
    pub(crate) strays: StrayAnswers,
    /// Nodes whose disk was tampered with: they may report damage.
    may_be_damaged: BTreeSet<NodeId>,
    /// Nodes whose disk is nearly full.
    short_of_room: BTreeSet<NodeId>,
    /// The nodes whose owners tell everybody of their restores.
    pub(crate) announced: BTreeSet<NodeId>,
    /// The words to which each process was told to say yes.
    pub(crate) said_yes: BTreeSet<(Process, String)>,
}

impl World {
    /// An empty world.
    #[must_use]
    pub fn seeded(seed: u64) -> Self {
        Self {
            seed,
            now_us: 0,
            nodes: Vec::new(),
            network: Network::new(),
            relays: SimRelays::default(),
            trace: Trace::default(),
            happened: Vec::new(),
            stops: Vec::new(),
            faults: BTreeMap::new(),
            wiretap: None,
            seen: None,
            signed_heads: None,
            published: Vec::new(),
            announcements: Vec::new(),
            steps: 0,
            takes_shifts: false,
            queue: BTreeMap::new(),
            sequence: 0,
            chance: TestRng::stream(seed, "network"),
            known: BTreeMap::new(),
            scanners: BTreeMap::new(),
            answers: BTreeMap::new(),
            asked: BTreeMap::new(),
            strays: StrayAnswers::default(),
            may_be_damaged: BTreeSet::new(),
            short_of_room: BTreeSet::new(),
            announced: BTreeSet::new(),
            said_yes: BTreeSet::new(),
        }
    }

    /// A copy of this world with a calm network and all nodes stopped, for reusing a costly setup.
    #[must_use]
    pub fn stopped_copy(&self) -> Self {
        let mut copy = Self::seeded(self.seed);
        copy.now_us = self.now_us;
        copy.sequence = self.sequence;
        copy.nodes = self.nodes.iter().map(SimNode::stopped_copy).collect();
        copy.chance = self.chance.clone();
        copy.relays = self.relays.clone();
        copy.known = self.known.clone();
        copy.scanners = self.scanners.clone();
        copy
    }

    /// Sets up a node and starts it.
    pub fn node(&mut self, name: &str, kind: NodeKind, reach: Reach) -> NodeId {
        let id = NodeId(self.nodes.len());
        self.nodes
            .push(SimNode::new(id, name, kind, reach, self.seed));
        self.start(id);
        id
    }

    /// The name of a node.
    #[must_use]
    pub fn name(&self, node: NodeId) -> &str {
        &self.nodes[node.0].name
    }

    /// The node of a name.
    #[must_use]
    pub fn named(&self, name: &str) -> Option<NodeId> {
        self.nodes
            .iter()
            .find(|node| node.name == name)
            .map(|node| node.id)
    }

    /// Whether a node runs.
    #[must_use]
    pub fn is_running(&self, node: NodeId) -> bool {
        self.nodes[node.0].engine.is_some()
    }

    fn plan(&mut self, in_us: u64, coming: Coming) -> (u64, u64) {
        self.sequence += 1;
        let place = (self.now_us + in_us, self.sequence);
        self.queue.insert(place, coming);
        place
    }

    fn is_there(&self, process: Process) -> bool {
        let node = &self.nodes[process.node.0];
        node.engine.is_some() && node.boot == process.boot
    }

    // Starting and stopping.

    /// Starts a node from what its disk holds.
    pub fn start(&mut self, id: NodeId) {
        if self.is_running(id) {
            return;
        }

        for other in self
            .network
            .apart
            .filter(|two| self.takes_shifts && two.contains(&id))
            .into_iter()
            .flatten()
        {
            self.stop(other);
        }

        let now_us = self.now_us;
        let node = &mut self.nodes[id.0];
        node.boot += 1;
        node.booted_us = now_us;
        self.trace.log(now_us, || format!("{} starts", node.name));
        let vault = node.vault();
        let settings = node.settings();
        let now = node.now(now_us);
        let opened = Engine::open(&node.disk, vault, settings, now, &mut node.rng);

        let (engine, step) = match opened {
            Ok(opened) => opened,
            Err(fault) => {
                self.faulted(id, fault);
                return;
            }
        };
        node.engine = Some(engine);
        let mut batch = Together::default();
        batch.add(step);
        if self.finish(id, batch).is_err() {
            return;
        }

        // As at the daemon's start, the network has reported no address yet.
        let mut batch = Together::default();
        let told = self.handle(
            id,
            Event::Listening {
                addresses: Vec::new(),
            },
            &mut batch,
        );
        if told.is_err() || self.finish(id, batch).is_err() {
            return;
        }

        self.listens(id);
        if self.is_low_on_space(id) {
            self.receive(id, Event::DiskLow { is_low: true });
        }
        self.run(id);
    }

    /// A node's disk is nearly full, or is not any more.
    pub fn set_low_on_space(&mut self, id: NodeId, is_short: bool) {
        let changed = if is_short {
            self.short_of_room.insert(id)
        } else {
            self.short_of_room.remove(&id)
        };
        if changed {
            self.receive(id, Event::DiskLow { is_low: is_short });
        }
    }

    /// Tells a node's running engine that its disk is full.
    pub fn fill_disk(&mut self, id: NodeId) {
        self.receive(id, Event::DiskFull { is_full: true });
    }

    /// Whether a node's disk is nearly full.
    #[must_use]
    pub fn is_low_on_space(&self, id: NodeId) -> bool {
        self.short_of_room.contains(&id)
    }

    /// Restores a stopped node from a backup, as the program does. Later data is lost, and each
    /// relationship starts a new log. Its peers say yes to it as soon as they are asked.
    ///
    /// # Panics
    /// If the backup is inconsistent.
    pub fn restore(&mut self, id: NodeId, backup: SimDisk) {
        self.restore_unreviewed(id, backup);
        let node = &mut self.nodes[id.0];
        let vault = node.vault();
        let now = node.now(self.now_us);
        let mut tx = Tx::new(&node.disk, &vault, &mut node.rng, now);
        let PendingReview {
            systems,
            keys,
            codes,
            ..
        } = review::load_pending(&tx).expect("a backup holds together");
        let ids = keys
            .iter()
            .map(|key| key.id.to_full_string())
            .chain(codes.iter().map(|(code, _)| code.to_full_string()));
        for id in ids.chain(systems.map(|_| review::SYSTEMS.to_owned())) {
            review::Approve(id)
                .run(&mut tx)
                .expect("it waits for review");
        }

        let (writes, _) = tx.finish();
        node.disk.commit(&writes).expect("the disk is whole");
    }

    /// Like [`Self::restore`], but a company has not approved its keys, codes and systems yet.
    pub fn restore_unreviewed(&mut self, id: NodeId, backup: SimDisk) {
        assert!(!self.is_running(id), "a home in use is not put back");
        self.note_fault("restore");
        self.announced.insert(id);
        let now_us = self.now_us;
        let node = &mut self.nodes[id.0];
        self.trace.log(now_us, || {
            format!("{} is put back from a backup", node.name)
        });
        node.disk = backup;
        node.disk.clear_failures();
        node.disk = node.backup();
        self.apply_restore_rules(id);
    }

    /// Applies the rules of a restore to a stopped node's disk as it is. Alone, it stands for a
    /// database that went back in time, which keeps the rows that a backup leaves out.
    ///
    /// # Panics
    /// If the disk is inconsistent.
    pub fn apply_restore_rules(&mut self, id: NodeId) {
        let node = &mut self.nodes[id.0];
        let vault = node.vault();
        let now = node.now(self.now_us);
        let kind = node.settings().kind;
        let mut after = None;

        loop {
            let (writes, next) =
                restore::prepare_page(&node.disk, &vault, kind, now, &mut node.rng, after)
                    .expect("a backup holds together");
            node.disk.commit(&writes).expect("the disk is whole");
            after = next;
            if after.is_none() {
                break;
            }
        }
    }

    /// Starts a node some time from now.
    pub fn start_in(&mut self, id: NodeId, wait: Duration) {
        let in_us = micros(wait);
        self.plan(in_us, Coming::Start(id));
    }

    /// Whether a node is to be started some time from now.
    #[must_use]
    pub fn starts_later(&self, id: NodeId) -> bool {
        self.queue
            .values()
            .any(|coming| matches!(coming, Coming::Start(other) if *other == id))
    }

    /// Stops a node in good order.
    pub fn stop(&mut self, id: NodeId) {
        if !self.is_running(id) {
            return;
        }
        self.trace.log(self.now_us, || {
            format!("{} is stopped", self.nodes[id.0].name)
        });
        let mut batch = Together::default();
        if self.handle(id, Event::Closing, &mut batch).is_ok() && self.finish(id, batch).is_ok() {
            self.down(id);
        }
    }

    /// Simulates a power loss.
    pub fn crash(&mut self, id: NodeId) {
        if !self.is_running(id) {
            return;
        }

        self.trace
            .log(self.now_us, || format!("{} crashes", self.nodes[id.0].name));
        self.note_fault("crash");
        self.stops.push((id, Stopped::Crashed));
        self.nodes[id.0].disk.crash();
        if self.chance.happens(self.network.lines.silent) {
            self.note_fault("silent end");
            let process = self.nodes[id.0].process();
            for link in self.network.links_of(process) {
                let wait = self.chance.between(5_000_000, 100_000_000);
                self.plan(wait, Coming::Starved { link });
            }
            self.gone(id);
        } else {
            self.down(id);
        }
    }

    /// The node crashes when it has passed this many more boundaries: before a commit, and before
    /// and after each effect.
    pub fn crash_after(&mut self, id: NodeId, boundaries: u64) {
        self.nodes[id.0].crashes_after = Some(boundaries);
    }

    /// Restarts a node if it crashed, and cancels a planned crash. Returns whether it had crashed.
    pub fn recover(&mut self, id: NodeId) -> bool {
        let crashed = !self.is_running(id);
        self.nodes[id.0].crashes_after = None;
        self.start(id);
        crashed
    }

    /// Notes that a fault happened.
    pub fn note_fault(&mut self, kind: &'static str) {
        *self.faults.entry(kind).or_default() += 1;
    }

    /// This node's disk was tampered with: it may say that it is damaged.
    pub fn may_be_damaged(&mut self, id: NodeId) {
        self.may_be_damaged.insert(id);
    }

    fn faulted(&mut self, id: NodeId, fault: StoreFault) {
        self.trace.log(self.now_us, || {
            format!("{} stops: {fault}", self.nodes[id.0].name)
        });
        let allowed =
            !matches!(fault, StoreFault::Damaged { .. }) || self.may_be_damaged.contains(&id);
        assert!(
            allowed,
            "seed {}: {} stopped although its disk is honest: {fault}",
            self.seed, self.nodes[id.0].name
        );
        self.stops.push((id, Stopped::Fault(fault)));
        self.down(id);
    }

    /// The process is gone, and its peers hear of it.
    fn down(&mut self, id: NodeId) {
        let process = self.nodes[id.0].process();
        for link in self.network.links_of(process) {
            self.break_link(link);
        }
        self.gone(id);
    }

    fn gone(&mut self, id: NodeId) {
        let process = self.nodes[id.0].process();
        self.network
            .waiting
            .retain(|(asker, _), _| *asker != process);
        let node = &mut self.nodes[id.0];
        node.engine = None;
        node.inbox.clear();
        node.topics.clear();
        node.crashes_after = None;

        for place in [node.run_at.take(), node.tick_at.take()]
            .into_iter()
            .flatten()
        {
            self.queue.remove(&place);
        }
    }

    // Time.

    /// Handles the next scheduled event. Returns `false` if there is none.
    pub fn step(&mut self) -> bool {
        let Some(((at, _), coming)) = self.queue.pop_first() else {
            return false;
        };

        self.now_us = self.now_us.max(at);
        self.steps += 1;
        match coming {
            Coming::Run(id) => {
                self.nodes[id.0].run_at = None;
                self.run(id);
                self.say_yes_to_announced(id);
            }
            Coming::Tick(id) => {
                self.nodes[id.0].tick_at = None;
                self.run(id);
                self.say_yes_to_announced(id);
            }
            Coming::Dialled {
                from,
                to,
                outbound_id,
            } => self.dialled(from, to, outbound_id),
            Coming::DialledMailboxes {
                from,
                places,
                outbound_id,
            } => self.dialled_mailboxes(from, &places, outbound_id),
            Coming::Collect {
                place,
                index,
                flipped,
            } => self.deliver_post(&place, index, flipped),
            Coming::Request {
                link,
                to,
                asker,
                outbound_id,
                channel,
                bytes,
            } => {
                let up = self.network.links.contains_key(&link) && !self.nodes[to.node.0].is_mute;
                if up && self.is_there(to) && !self.network.is_cut(to.node, asker.node) {
                    let exchange = Exchange(self.network.number());
                    self.network.exchanges.insert(
                        exchange,
                        OpenRequest {
                            link,
                            asker,
                            outbound_id,
                        },
                    );

                    self.receive(
                        to.node,
                        Event::Request {
                            link,
                            exchange,
                            channel,
                            bytes,
                        },
                    );
                }
            }
            Coming::Answer {
                to,
                outbound_id,
                bytes,
            } => self.answer_arrives(to, outbound_id, bytes),
            Coming::GivenUp { to, outbound_id } => self.fail_outbound(to, outbound_id),
            Coming::Notice { to, event } => {
                if self.is_there(to) {
                    self.receive(to.node, event);
                }
            }
            Coming::Starved { link } => {
                let is_dead = self.network.links.get(&link).is_some_and(
                    |Connection { ends: [one, other] }| {
                        self.network.is_cut(one.node, other.node)
                            || !self.is_there(*one)
                            || !self.is_there(*other)
                    },
                );
                if is_dead {
                    self.break_link(link);
                }
            }
            Coming::Start(id) => self.start(id),
            Coming::Look(process) => {
                if self.is_there(process) && !self.tick_if_due(process.node) {
                    self.plan_next(process.node);
                }
            }
        }
        true
    }

    /// Lets time pass.
    pub fn run_for(&mut self, span: Duration) {
        let end = self.now_us + micros(span);
        while self.step_before(end) {}
    }

    /// Takes the next step if it comes by this time, and returns whether it did. Otherwise that
    /// time has come.
    pub fn step_before(&mut self, end_us: u64) -> bool {
        let has_step = self
            .queue
            .first_key_value()
            .is_some_and(|((at, _), _)| *at <= end_us);
        if has_step {
            self.step();
        } else {
            self.now_us = end_us;
        }
        has_step
    }

    /// Lets time pass until nothing happens any more, two minutes at most.
    pub fn settle(&mut self) {
        let end = self.now_us + 120_000_000;
        while let Some(((at, _), _)) = self.queue.first_key_value() {
            if *at > self.now_us + QUIET_US || *at > end {
                break;
            }
            self.step();
        }
    }

    /// A node's wall clock jumps.
    pub fn set_clock_ahead(&mut self, id: NodeId, ahead_ms: i64) {
        self.trace.log(self.now_us, || {
            format!(
                "the clock of {} is {ahead_ms} ms ahead",
                self.nodes[id.0].name
            )
        });
        self.nodes[id.0].clock_ahead_ms = ahead_ms;
        if self.is_running(id) {
            let wait = self.chance.below(30_000_000);
            let process = self.nodes[id.0].process();
            self.plan(wait, Coming::Look(process));
        }
    }

    // Commands.

    /// Gives a command and does not wait.
    pub fn submit<C: Command>(&mut self, id: NodeId, command: C) -> PendingCommand<C::Output> {
        PendingCommand {
            ticket: self.submit_any(id, command.into_any()).ticket,
            read: typed,
        }
    }

    /// Gives one of several commands of different types.
    pub fn submit_any(&mut self, id: NodeId, command: AnyCommand) -> PendingCommand<AnyOutput> {
        self.sequence += 1;
        let ticket = Ticket(self.sequence);
        let process = self.nodes[id.0].process();
        if self.trace.is_read() {
            let words = format!("{} is told {command:?}", self.nodes[id.0].name);
            self.trace.log(self.now_us, || words);
        }
        if self.is_running(id) {
            self.asked.insert(ticket.0, process);
            self.receive(id, Event::Command { ticket, command });
        }

        PendingCommand {
            ticket,
            read: |answer| answer,
        }
    }

    /// A command's result so far.
    pub fn result_of<T>(
        &mut self,
        PendingCommand { ticket, read }: PendingCommand<T>,
    ) -> CommandResult<T> {
        if let Some(outcome) = self.answers.remove(&ticket.0) {
            self.asked.remove(&ticket.0);
            return CommandResult::Answer(outcome.map(read));
        }
        match self.asked.get(&ticket.0) {
            Some(process) if self.is_there(*process) => CommandResult::Nothing,
            _ => {
                self.asked.remove(&ticket.0);
                CommandResult::NodeStopped
            }
        }
    }

    /// Gives a command and waits for what comes of it, a minute at most.
    pub fn command<C: Command>(&mut self, id: NodeId, command: C) -> CommandResult<C::Output> {
        let ticket = self.submit(id, command);
        self.wait_for(ticket)
    }

    /// Waits for what comes of a command that was given, a minute at most.
    pub fn wait_for<T>(&mut self, ticket: PendingCommand<T>) -> CommandResult<T> {
        self.wait_for_within(ticket, PATIENCE)
    }

    /// Like [`Self::wait_for`], for a command that may take longer.
    pub fn wait_for_within<T>(
        &mut self,
        ticket: PendingCommand<T>,
        patience: Duration,
    ) -> CommandResult<T> {
        let end = self.now_us + micros(patience);
        loop {
            match self.result_of(ticket) {
                CommandResult::Nothing if self.now_us <= end => {
                    if !self.step() {
                        return CommandResult::Nothing;
                    }
                }
                came => return came,
            }
        }
    }

    /// A node's disk lies from here on, or stops lying.
    pub fn set_sync_behaviour(&mut self, id: NodeId, mood: SyncBehaviour) {
        self.nodes[id.0].disk.set_sync_behaviour(mood);
    }
}

/// How long a node may take to answer a command.
pub const PATIENCE: Duration = Duration::from_secs(60);

/// A duration in microseconds, rounded up so that no node is woken too early.
#[must_use]
pub fn micros(span: Duration) -> u64 {
    u64::try_from(span.as_nanos().div_ceil(1_000))
        .unwrap_or(u64::MAX)
        .min(u64::MAX / 4)
}
