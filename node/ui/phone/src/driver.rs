//! Runs the engine: handles what waits, commits its writes to IndexedDB, and only then performs its
//! effects.
//!
//! Rows are read from a copy in memory, which is changed after each commit. If a commit fails, the
//! engine is dropped with its effects, since its memory may be ahead of what is stored. Relays are
//! the only way out, so every dial of an address fails at once. While the browser has little space
//! left, peers are held to a small quota, so that the person can still revoke.

use std::{
    collections::{HashMap, VecDeque},
    sync::Arc,
    time::Duration,
};

use allod_crypto::Vault;
use allod_phone_environment::BROWSER;
use allod_platform::rng;
use allod_protocol::{
    engine::{Settings, Step, host::Host},
    model::{refusal::Refusal, time::Now},
    peer::{platform::Platform, quiet_start::StartCause},
    step::{
        command::{Answer, AnyCommand, AnyOutput, NodeKind, Ticket},
        effect::{Effect, RelayAction},
        event::Event,
        store::{Batch, Store, StoreResult},
    },
};
use allod_runtime::{
    commit::Uncommitted,
    disk_space::DiskWatch,
    event_buffer::EventBuffer,
    failure::{Failure, NodeRefusal, UnknownOutcomeCause},
    limits::BATCH_EVENTS_MAX,
    memory_store::MemoryStore,
    relay::{
        client_pool::ClientPool,
        courier::{self, LinkCommand, PENDING_EVENTS_MAX},
    },
    system::Instant,
};
use allod_text::time_text;
use tokio::sync::{mpsc, oneshot};

use crate::{browser, home::Home};

/// The longest sleep. A phone's timers stop while its screen is off.
const SLEEP_MAX: Duration = Duration::from_secs(30);

/// The channel on which a caller waits for the outcome of its order.
pub type Reply<T> = oneshot::Sender<Result<T, Failure>>;

/// A request to the driver.
pub enum Order {
    Command(AnyCommand, Reply<Answer<AnyOutput>>),
    /// Ends the engine with its courier, and opens it again.
    Restart(Reply<()>),
    /// The app is in sight again, or back online.
    Wake,
}

/// The part of a phone's node that lasts from the app's start to its end, while a move replaces
/// the engine.
pub struct Driver {
    pub home: Home,
    pub store: MemoryStore,
    pub event_buffer: Arc<EventBuffer>,
    pub relays: ClientPool,
    pub began: Instant,
    pub started_by: StartCause,
}

/// An engine with its courier.
struct RunningEngine<'d> {
    driver: &'d mut Driver,
    engine: Host,
    courier: mpsc::UnboundedSender<courier::Order>,
    tickets: HashMap<Ticket, Reply<Answer<AnyOutput>>>,
    next_ticket: u64,
    /// The events that wait for the next batch.
    inbox: VecDeque<Event>,
    disk_watch: DiskWatch,
}

/// The wall clock's time, and how long ago `began` was.
pub fn now(began: Instant) -> Now {
    Now {
        wall: time_text::now(),
        running: began.elapsed(),
    }
}

impl Driver {
    /// Serves orders until the store fails, and then tells the shell. `opened` is answered as soon
    /// as the first engine runs, or with the fault if it can't be opened.
    pub async fn run(mut self, vault: Vault, opened: Reply<()>, mut orders: mpsc::Receiver<Order>) {
        let mut next = Some((vault, opened));
        while let Some((vault, opened)) = next {
            next = match self.run_engine(vault, opened, &mut orders).await {
                Ok(next) => next,
                Err(_) => {
                    browser::notify_stopped();
                    None
                }
            };
        }
        self.relays.shut_down();
    }

    /// Opens an engine and its courier with this vault, and serves `orders` until one restarts it.
    /// Returns the vault for the next engine and the caller who waits for that, or `None` if this
    /// one can't be opened. An error means that the store failed.
    async fn run_engine(
        &mut self,
        vault: Vault,
        done: Reply<()>,
        orders: &mut mpsc::Receiver<Order>,
    ) -> StoreResult<Option<(Vault, Reply<()>)>> {
        let settings = Settings::new(self.home.settings().name, NodeKind::Person);
        let settings = Settings {
            platform: Platform::Phone,
            started_by: self.started_by,
            ..settings
        };
        let (mut engine, first) =
            match Host::open(&self.store, vault, settings, now(self.began), &mut rng()) {
                Ok(opened) => opened,
                Err(fault) => {
                    let _ = done.send(Err(fault.into()));
                    return Ok(None);
                }
            };
        let changes = &self.event_buffer.changes;
        changes.set_retired(engine.person().is_retired());

        let (courier, courier_orders) = mpsc::unbounded_channel();
        let (event_sender, mut events) = mpsc::channel(PENDING_EVENTS_MAX);
        let serving = courier::serve(BROWSER, self.relays.clone(), courier_orders, event_sender);
        BROWSER.spawn(Box::pin(serving));

        let inbox = VecDeque::from([Event::Listening {
            addresses: Vec::new(),
        }]);
        let storage = DiskWatch::new(browser::storage_space);
        let mut running = RunningEngine {
            driver: self,
            engine,
            courier,
            tickets: HashMap::new(),
            next_ticket: 0,
            inbox,
            disk_watch: storage,
        };
        running.commit_and_perform(batch_of_one(first)).await?;
        let _ = done.send(Ok(()));
        running.driver.event_buffer.changes.wake_own_data();

        let restarted = running.run_until_restart(orders, &mut events).await?;
        for (_, reply) in running.tickets.drain() {
            let _ = reply.send(Err(Refusal::Busy {}.into()));
        }
        let vault = running.engine.person().vault_mut().duplicate();
        Ok(Some((vault, restarted)))
    }
}

fn batch_of_one(step: Step) -> Uncommitted {
    let mut steps = Uncommitted::default();
    steps.add(step);
    steps
}

impl RunningEngine<'_> {
    /// Serves orders and the courier's events until an order to restart. Returns the channel on
    /// which its caller waits.
    async fn run_until_restart(
        &mut self,
        orders: &mut mpsc::Receiver<Order>,
        events: &mut mpsc::Receiver<Event>,
    ) -> StoreResult<Reply<()>> {
        loop {
            self.drain_inbox().await?;

            let wake_in = self
                .engine
                .wake_in(now(self.driver.began))
                .unwrap_or(SLEEP_MAX)
                .min(SLEEP_MAX);

            // Due work advances by one step in each batch under any load, and the timer lets the
            // browser draw.
            if wake_in.is_zero() {
                self.inbox.push_back(Event::Tick);
            }

            let order = tokio::select! {
                Some(order) = orders.recv() => Some(order),
                Some(event) = events.recv() => {
                    self.inbox.push_back(event);
                    None
                }
                () = BROWSER.sleep(wake_in) => None,
            };

            let waiting_events = std::iter::from_fn(|| events.try_recv().ok());
            self.inbox.extend(waiting_events.take(PENDING_EVENTS_MAX));

            match order {
                None => {}
                Some(Order::Command(command, reply)) => self.enqueue_command(command, reply),
                Some(Order::Wake) => {
                    self.send_to_courier(courier::Order::NetworkChanged);
                    self.inbox.push_back(Event::NetworkChanged);
                }
                Some(Order::Restart(done)) => {
                    self.inbox.push_back(Event::Closing);
                    self.drain_inbox().await?;
                    return Ok(done);
                }
            }
        }
    }

    /// Registers a caller under a new ticket, and queues its command. Callers that gave up are
    /// dropped.
    fn enqueue_command(&mut self, command: AnyCommand, reply: Reply<Answer<AnyOutput>>) {
        self.tickets.retain(|_, waiting| !waiting.is_closed());
        self.next_ticket += 1;
        let ticket = Ticket(self.next_ticket);
        self.tickets.insert(ticket, reply);
        self.inbox.push_back(Event::Command { ticket, command });
    }

    /// Runs batches until the inbox is empty.
    async fn drain_inbox(&mut self) -> StoreResult<()> {
        while !self.inbox.is_empty() {
            self.run_batch().await?;
        }
        Ok(())
    }

    /// Lets the engine handle events from the inbox until the batch is full, commits their writes
    /// together, and then performs their effects.
    async fn run_batch(&mut self) -> StoreResult<()> {
        // The engine must know of a shortage before it takes anything from a peer.
        for event in self.disk_watch.poll() {
            self.inbox.push_front(event);
        }

        let mut steps = Uncommitted::default();
        for _ in 0..BATCH_EVENTS_MAX {
            let Some(event) = self.inbox.pop_front_if(|_| !steps.is_full()) else {
                break;
            };
            let step = self.engine.handle(
                event,
                now(self.driver.began),
                &mut rng(),
                &steps.view(&self.driver.store),
            )?;
            steps.add(step);
        }
        self.commit_and_perform(steps).await
    }

    /// Commits a batch, and then performs its effects.
    async fn commit_and_perform(&mut self, steps: Uncommitted) -> StoreResult<()> {
        let Driver {
            store,
            event_buffer,
            ..
        } = &mut *self.driver;
        let mut has_written = false;
        let write = async |writes: &Batch| {
            browser::commit(writes).await?;
            has_written = true;
            store.commit(writes)
        };
        let effects = steps.commit(&event_buffer.changes, write).await?;

        // A tab that was frozen may wake before it learns that another has taken over. It must send
        // nothing then.
        let has_only_replies = effects
            .iter()
            .all(|effect| matches!(effect, Effect::Reply { .. }));
        if !has_written && !has_only_replies {
            browser::commit(&Batch::new()).await?;
        }

        for effect in effects {
            self.perform(effect).await?;
        }
        Ok(())
    }

    /// Performs one effect of a committed step. A phone has no network of its own, so messages go
    /// to the courier, a dial of addresses fails at once, and gossip is ignored.
    async fn perform(&mut self, effect: Effect) -> StoreResult<()> {
        let Driver {
            store,
            began,
            home,
            event_buffer,
            ..
        } = &*self.driver;
        let mut encode = |message| {
            self.engine
                .person()
                .message_bytes(message, now(*began), &mut rng(), store)
        };
        let send_to_link = |command| drop(self.courier.send(courier::Order::Command(command)));

        match effect {
            Effect::Reply { ticket, outcome } => {
                // A caller that has given up loses only its answer.
                if let Some(reply) = self.tickets.remove(&ticket) {
                    let _ = reply.send(outcome.map_err(Failure::from));
                }
            }
            Effect::Notify(event) => {
                crate::push::on_event(&event);
                event_buffer.push([event]);
                browser::notify_changes();
            }
            Effect::Send {
                outbound_id,
                link,
                channel,
                message,
            } => {
                if let Some(bytes) = encode(message)? {
                    send_to_link(LinkCommand::Request {
                        outbound_id,
                        link,
                        channel,
                        bytes,
                    });
                }
            }
            Effect::Answer { exchange, message } => send_to_link(match encode(message)? {
                Some(bytes) => LinkCommand::Answer { exchange, bytes },
                None => LinkCommand::Refuse { exchange },
            }),
            Effect::Refuse { exchange } => send_to_link(LinkCommand::Refuse { exchange }),
            Effect::Close { link } => send_to_link(LinkCommand::Close { link }),
            Effect::Protect { link } => send_to_link(LinkCommand::Protect { link }),
            Effect::Dial { outbound_id, .. } => {
                self.inbox.push_back(Event::DialFailed { outbound_id })
            }
            Effect::Relay(RelayAction::Dial {
                outbound_id,
                private,
                mailboxes,
                ..
            }) => {
                self.send_to_courier(courier::Order::Errand(RelayAction::Dial {
                    outbound_id,
                    addresses: Vec::new(),
                    private,
                    mailboxes,
                }));
            }
            Effect::Relay(errand) => self.send_to_courier(courier::Order::Errand(errand)),
            Effect::Publish { .. } | Effect::Subscribe { .. } | Effect::Discovery(_) => {}
            Effect::ReplaceVault => {
                home.replace_vault(self.engine.person().vault_mut()).await?;
                self.inbox.push_front(Event::VaultReplaced);
            }
        }
        Ok(())
    }

    fn send_to_courier(&self, order: courier::Order) {
        // The courier ends only after this sender is dropped.
        let _ = self.courier.send(order);
    }
}

/// The failure for a caller whose order the driver dropped as it ended.
pub fn outcome_unknown() -> Failure {
    NodeRefusal::outcome_unknown(UnknownOutcomeCause::Other).into()
}
