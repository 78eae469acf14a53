//! One node under measurement: the daemon's engine over the daemon's store, driven in the daemon's
//! order.
//!
//! ```text
//! event -> engine.handle -> store.commit -> effects, in order -> engine.message_bytes
//! ```
//! What differs from the daemon is the network, which [`super::memory_pair`] and
//! [`super::tcp_pair`] stand in for.

use std::{
    path::{Path, PathBuf},
    time::{Duration, Instant, SystemTime, UNIX_EPOCH},
};

use allod_crypto::{Protection, Vault};
use allod_protocol::{
    engine::{Engine, Settings},
    model::time::{Now, Timestamp},
    step::{
        command::{Command, NodeKind, Outcome, Ticket},
        effect::{Effect, Message},
        event::Event,
        store::{Batch, Overlay, Store, View},
        table::Table,
    },
};
use allod_store::{EngineName, MemoryStore};
use getrandom::SysRng;
use rand_core::UnwrapErr;

/// Rows in one batch when a whole store is copied.
const COPY_ROWS: usize = 500;

/// Which store a node under measurement keeps its rows in.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Storage {
    /// On the disk, by one of the daemon's engines.
    OnDisk(EngineName),
    /// Nowhere: for what is prepared before anything is measured.
    InMemory,
}

/// The engine, its store, its clock and its random source.
pub struct Node {
    engine: Engine,
    store: Box<dyn Store>,
    rng: UnwrapErr<SysRng>,
    settings: Settings,
    started: Instant,
    /// How far both clocks are ahead, so that what is limited by time can be prepared without
    /// waiting.
    ahead: Duration,
    /// What its clocks show, if they were stopped.
    stopped_at: Option<Now>,
    next_ticket: u64,
    /// The outcomes of commands that were not taken yet.
    replies: Vec<(Ticket, Outcome)>,
    /// Keys and values of the last commit, in bytes.
    last_commit: Rows,
    commits: u64,
    rows_written: usize,
}

/// What one commit wrote.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Rows {
    pub count: usize,
    pub size_bytes: usize,
    /// How many of them are cells lent to us.
    pub cells: usize,
}

impl Node {
    /// A new node. A directory is where it keeps its rows, if it keeps them.
    pub fn create(name: &str, kind: NodeKind, storage: Storage, dir: &Path) -> Node {
        let mut rng = UnwrapErr(SysRng);
        let (vault, _) = Vault::create(Protection::None, &mut rng);
        let store: Box<dyn Store> = match storage {
            Storage::InMemory => Box::new(MemoryStore::new()),
            Storage::OnDisk(engine) => {
                allod_store::open(engine, dir, allod_store::IfMissing::Create)
                    .expect("an empty directory takes a new store")
            }
        };
        Node::start(vault, store, Settings::new(name, kind), Duration::ZERO)
    }

    /// Opens the engine over a store, as the daemon does at its start.
    pub fn start(vault: Vault, store: Box<dyn Store>, settings: Settings, ahead: Duration) -> Node {
        let started = Instant::now();
        let mut rng = UnwrapErr(SysRng);
        let now = now(started, ahead);
        let (engine, first) =
            Engine::open(&*store, vault, settings.clone(), now, &mut rng).expect("it opens");
        let mut node = Node {
            engine,
            store,
            rng,
            settings,
            started,
            ahead,
            stopped_at: None,
            next_ticket: 0,
            replies: Vec::new(),
            last_commit: Rows::default(),
            commits: 0,
            rows_written: 0,
        };
        node.commit(&first.writes);
        node
    }

    /// The same node over a store on the disk: what was prepared in memory is copied.
    pub fn moved_to(&self, engine: EngineName, dir: &Path) -> Node {
        self.over(
            allod_store::open(engine, dir, allod_store::IfMissing::Create)
                .expect("an empty directory takes a new store"),
        )
    }

    /// The same node once more, in memory.
    pub fn copied(&self) -> Node {
        self.over(Box::new(MemoryStore::new()))
    }

    /// The same node over this empty store.
    pub fn over(&self, mut store: Box<dyn Store>) -> Node {
        let mut after: Option<Vec<u8>> = None;
        loop {
            let rows = self
                .store
                .scan(&[], after.as_deref(), COPY_ROWS)
                .expect("memory can be read");
            let Some((last, _)) = rows.last() else { break };

            after = Some(last.clone());
            let mut batch = Batch::new();
            for (key, value) in rows {
                batch.put(key, value);
            }
            store.commit(&batch).expect("the disk takes it");
        }
        Node::start(self.vault(), store, self.settings.clone(), self.ahead)
    }

    /// A second handle on the same keys.
    pub fn vault(&self) -> Vault {
        let bytes = self.engine.vault_bytes(&mut UnwrapErr(SysRng));
        Vault::read(&bytes)
            .expect("just written")
            .unlock_unprotected()
            .expect("it has no passphrase")
    }

    /// Writes its keys to a file, for a process of their own.
    pub fn keep_vault(&self, file: &Path) {
        let bytes = self.engine.vault_bytes(&mut UnwrapErr(SysRng));
        std::fs::write(file, bytes.as_slice()).expect("there is room for a small file");
    }

    /// What it calls itself, and its kind.
    pub fn settings(&self) -> Settings {
        self.settings.clone()
    }

    /// How far ahead its clocks are.
    pub fn ahead(&self) -> Duration {
        self.ahead
    }

    /// Advances both clocks.
    pub fn let_pass(&mut self, span: Duration) {
        self.ahead += span;
        self.stopped_at = self.stopped_at.map(|now| Now {
            wall: now.wall.after(span),
            running: now.running + span,
        });
    }

    /// Stops its clocks, so that nothing becomes due while a slow machine works.
    pub fn stop_clocks(&mut self) {
        self.stopped_at = Some(self.now());
    }

    /// Both clocks.
    pub fn now(&self) -> Now {
        self.stopped_at
            .unwrap_or_else(|| now(self.started, self.ahead))
    }

    /// Handles and commits one event, and returns its effects.
    pub fn step(&mut self, event: Event) -> Vec<Effect> {
        let now = self.now();
        let pending = Batch::new();
        let view = Overlay::new(&*self.store, &pending);
        let step = self
            .engine
            .handle(event, now, &mut self.rng, &view)
            .expect("the store can be read");
        self.commit(&step.writes);
        step.effects
    }

    /// The first half of [`Node::step`]: what would be written, and what would follow. Nothing is
    /// kept.
    pub fn handle(&mut self, event: Event) -> (Batch, Vec<Effect>) {
        let now = self.now();
        let step = self
            .engine
            .handle(event, now, &mut self.rng, &*self.store)
            .expect("the store can be read");
        (step.writes, step.effects)
    }

    /// The second half.
    pub fn commit(&mut self, writes: &Batch) {
        if !writes.is_empty() {
            self.store.commit(writes).expect("the disk takes it");
            self.commits += 1;
            self.rows_written += writes.len();
            let size_bytes = writes
                .writes()
                .map(|(key, value)| key.len() + value.map_or(0, <[u8]>::len))
                .sum();
            let cells = writes
                .writes()
                .filter(|(key, _)| key[0] == Table::Cells.byte())
                .count();
            self.last_commit = Rows {
                count: writes.len(),
                size_bytes,
                cells,
            };
        }
    }

    /// A message as it leaves.
    pub fn bytes_of(&mut self, message: Message) -> Option<Vec<u8>> {
        let now = self.now();
        self.engine
            .message_bytes(message, now, &mut self.rng, &*self.store)
            .expect("the store can be read")
    }

    /// A command, as an event.
    pub fn event_of(&mut self, command: impl Command) -> (Ticket, Event) {
        self.next_ticket += 1;
        let ticket = Ticket(self.next_ticket);
        (
            ticket,
            Event::Command {
                ticket,
                command: command.into_any(),
            },
        )
    }

    /// Stores a command's outcome.
    pub fn keep_reply(&mut self, ticket: Ticket, outcome: Outcome) {
        self.replies.push((ticket, outcome));
    }

    /// Takes a command's outcome, if it has come.
    pub fn take_reply<C: Command>(&mut self, ticket: Ticket) -> Option<Outcome<C::Output>> {
        let place = self.replies.iter().position(|(of, _)| *of == ticket)?;
        Some(
            self.replies
                .swap_remove(place)
                .1
                .map(allod_sim::world::typed),
        )
    }

    /// A command that needs nobody else, from the event to the answer.
    pub fn ask<C: Command>(&mut self, command: C) -> C::Output {
        let (ticket, event) = self.event_of(command);
        for effect in self.step(event) {
            if let Effect::Reply { ticket, outcome } = effect {
                self.keep_reply(ticket, outcome);
            }
        }
        self.take_reply::<C>(ticket)
            .expect("it needs nobody else")
            .expect("it is allowed")
            .0
    }

    /// Whether it has work of its own to do at once.
    pub fn is_restless(&self) -> bool {
        self.engine.wake_in(self.now()) == Some(Duration::ZERO)
    }

    /// How long it may sleep.
    pub fn wake_in(&self) -> Option<Duration> {
        self.engine.wake_in(self.now())
    }

    /// The store, for floors.
    pub fn store(&mut self) -> &mut dyn Store {
        &mut *self.store
    }

    /// What is stored, for sizes.
    pub fn view(&self) -> &dyn View {
        &*self.store
    }

    /// How many keys it keeps ready for the next read.
    pub fn cached_keys(&self) -> usize {
        self.engine.cached_key_count()
    }

    /// What the last commit wrote.
    pub fn last_commit(&self) -> Rows {
        self.last_commit
    }

    /// How many commits there were.
    pub fn commits(&self) -> u64 {
        self.commits
    }

    /// How many rows all its commits wrote or removed.
    pub fn rows_written(&self) -> usize {
        self.rows_written
    }

    /// Ends as the daemon does: what is only in memory is written, and the store is closed.
    pub fn close(mut self) {
        self.step(Event::Closing);
    }
}

fn now(started: Instant, ahead: Duration) -> Now {
    let wall = SystemTime::now()
        .duration_since(UNIX_EPOCH)
        .expect("the clock is past 1970")
        + ahead;
    Now {
        wall: Timestamp::from_millis(
            u64::try_from(wall.as_millis()).expect("the clock is before the year 500 million"),
        ),
        running: started.elapsed() + ahead,
    }
}

/// A temporary directory on the disk whose speed is measured.
pub struct Dir(tempfile::TempDir);

impl Dir {
    /// A new one, where the environment says that temporary files go.
    pub fn new() -> Dir {
        Dir(tempfile::Builder::new()
            .prefix("allod-bench-")
            .tempdir()
            .expect("there is room for a directory"))
    }

    /// A directory in it that is not there yet.
    pub fn at(&self, name: &str) -> PathBuf {
        self.0.path().join(name)
    }
}

impl Default for Dir {
    fn default() -> Self {
        Self::new()
    }
}
