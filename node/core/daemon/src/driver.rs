//! The engine's thread, which handles events, commits their writes, and then performs their
//! effects.
//!
//! ```text
//! orders (API) ───┐
//!                 ├─▶ handle each ─▶ one commit ─▶ effects in order ─▶ API, network, watchers
//! network, relays ┘
//! ```
//!
//! Up to [`BATCH_EVENTS_MAX`] waiting events form a batch and share one commit. Effects are
//! performed, and messages are read from the log, only after that commit is durable. If it fails,
//! the effects are dropped and the thread ends, because the engine's memory may then be ahead of
//! the disk. A failed commit may still be found at the next start, so its callers are told that the
//! outcome is unknown.
//!
//! The thread outlives the engine. `lock` drops the engine with its keys and closes every link.
//! Commands are then refused until `unlock` supplies a new engine.
//!
//! On PostgreSQL the thread waits for the shard's lease before a batch, before its effects, and
//! before each message leaves. A process can be frozen at any of these points, and most reads come
//! from a cache.

mod exit;
mod fair_queue;
mod input;
mod snapshot;
mod trace;
mod turns;

use std::{
    collections::HashMap,
    panic::{AssertUnwindSafe, catch_unwind},
    sync::{Arc, atomic::Ordering},
    thread::{self, JoinHandle},
    time::Duration,
};

use allod_data_folder::{
    clock::Clock, disk_reserve::DiskReserve, upgrade::upgrade_folder, vault_file,
    vault_file::VaultFile,
};
use allod_network::{NetworkCommand, NetworkEvent};
use allod_platform::process;
use allod_protocol::{
    model::refusal::Refusal,
    operations::relocation::Departure,
    step::{
        command::{Answer, AnyCommand, AnyOutput, EventKind, Ticket, WatchEvent},
        effect::{Effect, Message},
        event::Event,
        store::{CheckProgress, Store, StoreFault, View},
        table::Table,
    },
};
use allod_runtime::{
    commit::Uncommitted,
    disk_space::DiskWatch,
    event_buffer::EventBuffer,
    failure::{Failure, NodeRefusal},
    gate::Gate,
    lease::Lease,
    limits::{BATCH_EVENTS_MAX, ORDERS_MAX, TICKETS_MAX},
};
use futures::FutureExt;
use rand_core::CryptoRng;
use tokio::{
    runtime::{self, Runtime},
    sync::{mpsc, oneshot},
};
use zeroize::Zeroizing;

pub use self::exit::ThreadExit;
use self::{fair_queue::FairQueue, input::Input, snapshot::Snapshot, turns::Turns};
use super::{
    bridge::Bridge,
    engine::{Machine, MakeOpener, Opener},
    handle::{EngineHandle, Order, Reply, StoreState},
};

/// A batch takes no further event after this long, since all its answers wait for its end.
const BATCH_WITHIN: Duration = Duration::from_millis(250);

/// The resources that the thread owns.
pub struct Driver {
    pub store: Box<dyn Store>,
    pub bridge: Bridge,
    pub network: mpsc::Receiver<NetworkEvent>,
    pub event_buffer: Arc<EventBuffer>,
    pub clock: Clock,
    pub rng: Box<dyn CryptoRng + Send>,
    pub vault_file: Arc<VaultFile>,
    pub disk_watch: DiskWatch,
    pub reserve: DiskReserve,
    pub gate: Arc<Gate>,
    pub lease: Lease,
}

impl Driver {
    /// Starts the thread without an engine. The returned receiver reports why it ended.
    #[must_use]
    pub fn start(self) -> (EngineHandle, oneshot::Receiver<ThreadExit>, JoinHandle<()>) {
        let (order_sender, orders) = mpsc::channel(ORDERS_MAX);
        let (long_work_sender, long_work) = mpsc::channel(ORDERS_MAX);
        let (exit_sender, exit_receiver) = oneshot::channel();
        let handle = EngineHandle {
            orders: order_sender,
            long_work: long_work_sender,
            lease: self.lease.clone(),
        };

        let thread = thread::Builder::new()
            .name("engine".to_owned())
            .spawn(move || self.run_thread(orders, long_work, exit_sender))
            .expect("the system can start one more thread at start");
        (handle, exit_receiver, thread)
    }

    /// The body of the thread. However the loop ends, all callers are answered and the store is
    /// closed.
    fn run_thread(
        self,
        orders: mpsc::Receiver<Order>,
        long_work: mpsc::Receiver<Order>,
        exit_sender: oneshot::Sender<ThreadExit>,
    ) {
        let runtime = runtime::Builder::new_current_thread()
            .enable_time()
            .build()
            .expect("a runtime without threads and I/O needs nothing from the system");
        let mut running = EngineThread {
            machine: None,
            driver: self,
            orders,
            long_work,
            turns: Turns::default(),
            runtime,
            tickets: HashMap::new(),
            next_ticket: 0,
            last_source: 0,
            counted: CheckProgress::Unfinished,
            last_input_at: Duration::ZERO,
            memory_trims: 0,
            network_queue: FairQueue::new(),
            courier_queue: FairQueue::new(),
            snapshots: Vec::new(),
        };

        // The panic hook has logged the location. Here a panic only leads to an orderly shutdown.
        let (exit, stop_reply) = match catch_unwind(AssertUnwindSafe(|| running.run())) {
            Ok(Ok(stop_reply)) => (ThreadExit::Stopped, Some(stop_reply)),
            Ok(Err(exit @ (ThreadExit::Store(_) | ThreadExit::Vault(_)))) => {
                // If the shard was lost, that is the cause of the fault.
                let shard_end = running.driver.lease.end_reason();
                (shard_end.map_or(exit, ThreadExit::Shard), None)
            }
            Ok(Err(exit)) => (exit, None),
            Err(_) => (ThreadExit::Engine("a step panicked".to_owned()), None),
        };
        running.refuse_everyone(&exit);

        // Closing the store writes too.
        let released = running.driver.reserve.release(0);
        let inode = running.driver.reserve.release_inode();
        drop(running);
        drop(inode);
        drop(released);

        let _ = exit_sender.send(exit);
        if let Some(stop_reply) = stop_reply {
            let _ = stop_reply.send(());
        }
    }
}

/// The state of the running thread.
struct EngineThread {
    /// The engine. It is `None` while the node is locked.
    machine: Option<Box<dyn Machine>>,
    driver: Driver,
    orders: mpsc::Receiver<Order>,
    /// The orders that wait for the turn of long work.
    long_work: mpsc::Receiver<Order>,
    turns: Turns,
    /// It only serves to wait. The caller's runtime may end first, and its timers would then panic.
    runtime: Runtime,
    /// The callers that wait for the engine's answer, by the ticket of their command.
    tickets: HashMap<Ticket, Reply<Answer<AnyOutput>>>,
    next_ticket: u64,
    /// Which of orders, network and courier was asked last. They take turns, so that none starves
    /// another.
    last_source: usize,
    /// Whether the store is still verifying itself after an unclean shutdown.
    counted: CheckProgress,
    /// When the last input came, on the monotonic clock.
    last_input_at: Duration,
    /// How often freed memory was returned to the system since the last input.
    memory_trims: usize,
    network_queue: FairQueue<NetworkEvent>,
    courier_queue: FairQueue<Event>,
    /// The backups that are under way.
    snapshots: Vec<Snapshot>,
}

impl EngineThread {
    /// Runs until it is ordered to stop, and returns the channel on which that caller waits.
    fn run(&mut self) -> Result<oneshot::Sender<()>, ThreadExit> {
        loop {
            match self.run_batch()? {
                None => {}
                Some(Order::Stop { done }) => return self.close_engine().map(|()| done),
                Some(order) => self.handle_control_order(order)?,
            }
        }
    }

    /// Runs one batch: waits for input, handles all that is queued, commits, and performs the
    /// effects. Returns any order that is not a command.
    fn run_batch(&mut self) -> Result<Option<Order>, ThreadExit> {
        if self.counted == CheckProgress::Unfinished {
            self.counted = self.driver.store.continue_check()?;
        }

        let mut steps = Uncommitted::default();
        let mut next = Some(self.wait_for_input());
        self.await_lease()?;
        self.check_disk_space(&mut steps)?;

        let mut event_count = 0;
        let mut control_order = None;
        let began = self.driver.clock.now().running;
        let mut last_step_at = began;
        let mut has_caller = false;
        let mut long_work_took = Duration::ZERO;
        while let Some(input) = next {
            has_caller |= matches!(input, Input::Order(_));
            let is_long_work = matches!(input, Input::Tick | Input::LongWork(_));
            let mut network_arrival = None;
            let mut courier_arrival = None;
            let event = match input {
                Input::Order(Order::Command { command, reply })
                | Input::LongWork(Order::Command { command, reply }) => {
                    self.issue_ticket(command, reply)
                }
                Input::Order(order) | Input::LongWork(order) => {
                    control_order = Some(order);
                    None
                }
                Input::Network(event) => {
                    network_arrival = Some(self.driver.bridge.classify_network_event(&event));
                    self.network_queue.track_origin(&event);
                    self.driver
                        .bridge
                        .translate_network_event(event, self.machine.is_some())
                }
                Input::Courier(event) => {
                    courier_arrival = Some(self.driver.bridge.classify_courier_event(&event));
                    Some(self.driver.bridge.track_courier_event(event))
                }
                Input::Tick => Some(Event::Tick),
                Input::Idle => None,
                Input::OrdersClosed => return Err(ThreadExit::Stopped),
                Input::NetworkGone => return Err(ThreadExit::Network),
            };

            if let Some(event) = event {
                self.step(event, &mut steps)?;
            }

            event_count += 1;
            let previous_step_at =
                std::mem::replace(&mut last_step_at, self.driver.clock.now().running);
            // The step's time is charged to its sender, so that costly peers wait longer next time.
            if let Some(arrival) = network_arrival {
                self.network_queue
                    .charge(arrival, last_step_at - previous_step_at);
            } else if let Some(arrival) = courier_arrival {
                self.courier_queue
                    .charge(arrival, last_step_at - previous_step_at);
            } else if is_long_work {
                long_work_took += last_step_at - previous_step_at;
            }

            let has_capacity = event_count < BATCH_EVENTS_MAX
                && last_step_at - began < BATCH_WITHIN
                && !steps.is_full();
            next = if has_capacity && control_order.is_none() {
                self.try_next_input()
            } else {
                None
            };
        }

        self.commit_and_perform(steps)?;
        self.advance_backups(began)?;

        let now = self.driver.clock.now().running;
        self.turns.on_long_work(long_work_took, now);
        if has_caller {
            self.turns.on_answer(now);
        }
        Ok(control_order)
    }

    /// Blocks while a running engine is without its shard's lease.
    fn await_lease(&self) -> Result<(), ThreadExit> {
        if self.machine.is_some() {
            self.driver.lease.renew().map_err(ThreadExit::Shard)
        } else {
            Ok(())
        }
    }

    /// Refills the disk reserve, and tells the engine when the disk becomes or stops being nearly
    /// full or full.
    fn check_disk_space(&mut self, steps: &mut Uncommitted) -> Result<(), ThreadExit> {
        self.driver.reserve.refill();
        if self.machine.is_some() {
            for event in self.driver.disk_watch.poll() {
                self.step(event, steps)?;
                if steps.is_full() {
                    self.commit_and_perform(std::mem::take(steps))?;
                }
            }
        }
        Ok(())
    }

    /// Registers a caller under a new ticket, and returns the event for its command. If the node is
    /// locked or busy, it refuses the caller and returns `None`.
    fn issue_ticket(
        &mut self,
        command: AnyCommand,
        reply: Reply<Answer<AnyOutput>>,
    ) -> Option<Event> {
        // Callers that disconnected, such as expired long polls, are dropped before a new one is
        // refused.
        if self.tickets.len() >= TICKETS_MAX {
            self.tickets.retain(|_, reply| !reply.is_closed());
        }

        let refusal = match &self.machine {
            None => Refusal::Locked {},
            Some(_) if self.tickets.len() >= TICKETS_MAX => Refusal::Busy {},
            Some(_) => {
                let ticket = Ticket(self.next_ticket);
                self.next_ticket += 1;
                self.tickets.insert(ticket, reply);
                return Some(Event::Command { ticket, command });
            }
        };
        let _ = reply.send(Err(refusal.into()));
        None
    }

    /// Passes one event to the engine, if one runs, and adds the result to the batch.
    fn step(&mut self, event: Event, steps: &mut Uncommitted) -> Result<(), ThreadExit> {
        let Some(machine) = &mut self.machine else {
            return Ok(());
        };

        let Driver {
            store, clock, rng, ..
        } = &mut self.driver;
        let store: &dyn View = &**store;
        tracing::trace!(event = %trace::Event(&event));
        let step = machine.handle(event, clock.now(), &mut **rng, &steps.view(store))?;
        steps.add(step);
        Ok(())
    }

    /// Handles one event as a batch of its own.
    fn step_and_commit(&mut self, event: Event) -> Result<(), ThreadExit> {
        let mut steps = Uncommitted::default();
        self.step(event, &mut steps)?;
        self.commit_and_perform(steps)
    }

    /// Commits a batch, and then performs its effects.
    fn commit_and_perform(&mut self, steps: Uncommitted) -> Result<(), ThreadExit> {
        let Driver {
            store,
            reserve,
            gate,
            event_buffer,
            ..
        } = &mut self.driver;
        let snapshots = &mut self.snapshots;

        let committed = steps.commit(&event_buffer.changes, async |writes| {
            for snapshot in snapshots.iter_mut() {
                snapshot.writer.before_commit(&**store, writes)?;
            }

            let released = reserve.release(writes.size_bytes() as u64);
            store.commit(writes)?;
            drop(released);

            let changes_agents = writes
                .writes()
                .any(|(key, _)| Table::from_key(key) == Some(Table::Agents));
            if changes_agents {
                gate.reload(&**store)?;
            }
            Ok(())
        });

        let effects = committed
            .now_or_never()
            .expect("this store blocks, so nothing is awaited")?;
        self.perform_all(effects)
    }

    /// Performs the effects of a committed batch in order, and waits for the shard's lease in
    /// between.
    fn perform_all(&mut self, effects: Vec<Effect>) -> Result<(), ThreadExit> {
        let mut effects = effects.into_iter().peekable();
        while let Some(effect) = effects.next() {
            self.await_lease()?;
            self.perform(effect)?;

            // Consecutive events wake the watchers only once.
            let mut events = Vec::new();
            while let Some(Effect::Notify(event)) =
                effects.next_if(|next| matches!(next, Effect::Notify(_)))
            {
                events.push(event);
            }
            if !events.is_empty() {
                self.driver.event_buffer.push(events);
            }
        }
        Ok(())
    }

    /// Performs one effect of a committed step: it answers a caller, publishes an event, passes a
    /// command to the network or the courier, or rewrites the vault's file.
    fn perform(&mut self, effect: Effect) -> Result<(), ThreadExit> {
        tracing::trace!(effect = %trace::Effect(&effect));
        match effect {
            Effect::Reply { ticket, outcome } => {
                // A caller that disconnected loses only its answer.
                if let Some(reply) = self.tickets.remove(&ticket) {
                    let _ = reply.send(outcome.map_err(Failure::from));
                }
            }
            Effect::Notify(happening) => self.driver.event_buffer.push([happening]),
            Effect::Send {
                outbound_id,
                link,
                channel,
                message,
            } => {
                if let Some(bytes) = self.encode_message(message)? {
                    self.driver.bridge.send(NetworkCommand::Request {
                        outbound_id,
                        link,
                        channel,
                        bytes,
                    });
                }
            }
            Effect::Answer { exchange, message } => match self.encode_message(message)? {
                Some(bytes) => self
                    .driver
                    .bridge
                    .send(NetworkCommand::Answer { exchange, bytes }),
                None => self.driver.bridge.send(NetworkCommand::Refuse { exchange }),
            },
            Effect::Refuse { exchange } => {
                self.driver.bridge.send(NetworkCommand::Refuse { exchange })
            }
            Effect::Dial {
                outbound_id,
                addresses,
                private,
            } => self.driver.bridge.send(NetworkCommand::Dial {
                outbound_id,
                addresses,
                private,
            }),
            Effect::Close { link } => self.driver.bridge.send(NetworkCommand::Close { link }),
            Effect::Protect { link } => self.driver.bridge.send(NetworkCommand::Protect { link }),
            Effect::Publish { topic, bytes } => self
                .driver
                .bridge
                .send(NetworkCommand::Publish { topic, bytes }),
            Effect::Subscribe { topics } => self
                .driver
                .bridge
                .send(NetworkCommand::Subscribe { topics }),
            Effect::Discovery(action) => self.driver.bridge.send(NetworkCommand::Discovery(action)),
            Effect::Relay(errand) => self.driver.bridge.dispatch_errand(errand),
            Effect::ReplaceVault => {
                self.replace_vault()?;
                self.step_and_commit(Event::VaultReplaced)?;
            }
        }
        Ok(())
    }

    /// Writes the engine's vault over the vault's file, with space from the disk reserve if needed.
    /// It does nothing while the node is locked.
    fn replace_vault(&mut self) -> Result<(), ThreadExit> {
        let Some(machine) = &mut self.machine else {
            return Ok(());
        };
        let _released = self.driver.reserve.release(0);
        let _inode = self.driver.reserve.release_inode();
        self.driver
            .vault_file
            .replace(machine.vault(), &mut *self.driver.rng)
            .map_err(ThreadExit::Vault)
    }

    /// Encodes a message from what is durable, and confirms the lease before it may leave. Returns
    /// `None` if no engine runs, or nothing is left to send.
    fn encode_message(&mut self, message: Message) -> Result<Option<Vec<u8>>, ThreadExit> {
        let Some(machine) = &mut self.machine else {
            return Ok(None);
        };
        let Driver {
            store, clock, rng, ..
        } = &mut self.driver;
        let store: &dyn View = &**store;
        let bytes = machine.message_bytes(message, clock.now(), &mut **rng, store)?;

        self.await_lease()?;
        Ok(bytes)
    }

    /// Carries out an order that is neither a command nor a stop.
    fn handle_control_order(&mut self, order: Order) -> Result<(), ThreadExit> {
        match order {
            Order::Lock { done } => {
                let locked = self.lock();
                // This is called outside `lock`, so that it also overwrites the stack frames of
                // `lock`.
                process::clear_stack();
                return send_outcome(done, locked.map(Ok));
            }
            Order::Upgrade { home, vault, done } => {
                let upgraded = match self.machine {
                    None => upgrade_folder(&home, &mut *self.driver.store, &vault),
                    Some(_) => Ok(()),
                };
                let outcome = upgraded.map(|()| Ok(*vault));
                return send_outcome(done, outcome.map_err(ThreadExit::Upgrade));
            }
            Order::Unlock { open, done } => {
                let opened = if self.machine.is_none() {
                    self.open_engine(open)
                } else {
                    Ok(())
                };
                self.driver.event_buffer.changes.wake_feed();
                self.driver.event_buffer.changes.wake_own_data();
                return send_outcome(done, opened.map(Ok));
            }
            Order::Restart { make_opener, done } => {
                let restarted = self.restart(&make_opener);
                process::clear_stack();
                return send_outcome(done, restarted.map(Ok));
            }
            Order::ChangePassphrase { passphrase, done } => {
                return send_outcome(done, self.change_passphrase(passphrase.as_ref()));
            }
            Order::Announce { done } => {
                if self.machine.is_some() {
                    self.step_and_commit(Event::Listening {
                        addresses: self.driver.bridge.advertised_addresses(),
                    })?;
                }
                let _ = done.send(());
            }
            Order::Store { reply } => {
                let engine = self.driver.store.engine();
                let size_bytes = self.driver.store.size_bytes();
                let _ = reply.send(StoreState {
                    engine,
                    size_bytes,
                    locked: self.machine.is_none(),
                });
            }
            Order::CheckStore { reply } => {
                let released = self.driver.reserve.release(0);
                let checked = self.driver.store.check();
                drop(released);
                let _ = reply.send(checked);
            }
            Order::Backup {
                file,
                settings,
                reply,
            } => return self.start_backup(file, &settings, reply),
            Order::Command { .. } | Order::Stop { .. } => {
                unreachable!("the turn and the loop take these")
            }
        }
        Ok(())
    }

    /// Locks the node: drops the engine with its keys, closes all links, and refuses the waiting
    /// commands and backups as locked.
    fn lock(&mut self) -> Result<(), ThreadExit> {
        // A backup that is under way holds its key, and may still hold the vault.
        for Snapshot {
            writer: making,
            reply,
        } in self.snapshots.drain(..)
        {
            drop(making);
            let _ = reply.send(Err(Refusal::Locked {}.into()));
        }

        self.close_engine()?;
        for (_, reply) in self.tickets.drain() {
            let _ = reply.send(Err(Refusal::Locked {}.into()));
        }

        self.driver.bridge.close_all();
        self.courier_queue = FairQueue::new();
        // The recent events name fields and peers, which a locked node must not reveal.
        self.driver.event_buffer.clear();
        self.driver.event_buffer.changes.clear_record_changes();
        self.driver.event_buffer.changes.wake_feed();
        Ok(())
    }

    /// Locks the node, and unlocks it with the same keys. A node that is locked stays so.
    fn restart(&mut self, make_opener: &MakeOpener) -> Result<(), ThreadExit> {
        let Some(machine) = &mut self.machine else {
            return Ok(());
        };
        let vault = machine.vault().duplicate();

        self.lock()?;
        self.open_engine(make_opener(vault))?;
        self.driver.event_buffer.changes.wake_feed();
        self.driver.event_buffer.changes.wake_own_data();
        Ok(())
    }

    /// Changes the passphrase. The inner error goes to the caller, and the outer one ends the
    /// thread.
    fn change_passphrase(
        &mut self,
        passphrase: Option<&Zeroizing<String>>,
    ) -> Result<Result<(), Failure>, ThreadExit> {
        let Some(machine) = &mut self.machine else {
            return Ok(Err(Refusal::Locked {}.into()));
        };
        vault_file::set_passphrase(machine.vault(), passphrase, &mut *self.driver.rng);
        // A failure ends the thread, since the vault in memory would be ahead of its file.
        self.replace_vault().map(Ok)
    }

    /// Lets the engine write its unsaved state, then drops it with all its keys.
    fn close_engine(&mut self) -> Result<(), ThreadExit> {
        self.step_and_commit(Event::Closing)?;
        self.machine = None;
        self.driver.gate.is_unlocked.store(false, Ordering::Relaxed);
        process::give_back_memory();
        Ok(())
    }

    /// Starts an engine, commits its first step, and gives it the node's addresses.
    fn open_engine(&mut self, open: Opener) -> Result<(), ThreadExit> {
        let Driver {
            store,
            clock,
            rng,
            bridge,
            disk_watch: room,
            event_buffer,
            ..
        } = &mut self.driver;
        let store: &dyn View = &**store;
        let (machine, first_step) = open(store, clock.now(), &mut **rng)?;
        event_buffer.changes.set_retired(Departure::exists(store)?);

        bridge.attach_engine();
        room.reset();
        self.machine = Some(machine);
        self.driver.gate.is_unlocked.store(true, Ordering::Relaxed);

        // Watchers could read nothing while the node was locked, and the store may be another now.
        let missed = WatchEvent::new(EventKind::Missed, self.driver.clock.now().wall);
        self.driver.event_buffer.push([missed]);

        let mut steps = Uncommitted::default();
        steps.add(first_step);
        self.commit_and_perform(steps)?;
        self.step_and_commit(Event::Listening {
            addresses: self.driver.bridge.advertised_addresses(),
        })
    }

    /// Fails all waiting commands when the thread ends. A command that the engine has handled may
    /// have been committed, so it gets a different failure than one that was still queued.
    fn refuse_everyone(&mut self, exit: &ThreadExit) {
        for (_, reply) in self.tickets.drain() {
            let _ = reply.send(Err(exit.failure_after_handling()));
        }

        self.orders.close();
        while let Ok(order) = self.orders.try_recv() {
            if let Order::Command { reply, .. } = order {
                let failure = match self.driver.lease.confirm() {
                    Ok(()) => exit.to_failure(),
                    Err(lease_lost) => lease_lost,
                };
                let _ = reply.send(Err(failure));
            }
        }
    }
}

/// Sends the outcome of an order to its caller. The inner error of `outcome` concerns only that
/// caller. The outer one ends the thread, so it is also returned.
fn send_outcome<T>(
    reply: Reply<T>,
    outcome: Result<Result<T, Failure>, ThreadExit>,
) -> Result<(), ThreadExit> {
    let exit = match outcome {
        Ok(outcome) => {
            let _ = reply.send(outcome);
            return Ok(());
        }
        Err(exit) => exit,
    };

    let failure = match exit {
        ThreadExit::Store(StoreFault::Full) => NodeRefusal::StoppedFull {}.into(),
        _ => exit.to_failure(),
    };
    let _ = reply.send(Err(failure));
    Err(exit)
}

#[cfg(test)]
mod tests;
