//! Drives the courier's [`Office`], with one task for each of its calls to a market.
//!
//! A courier serves one engine. When that ends, the courier tells its peers, drops every secret and ends too. Nothing
//! here logs a market, a box or a payload.

use std::{collections::HashMap, time::Instant};

use allod_core::market::{
    clients::Clients,
    courier::{Call, EVENTS_WAITING, GOODBYE, Office, Order, Outcome, perform},
};
use allod_protocol::{model::market::MarketUrl, step::event::Event};
use tokio::{
    runtime::Handle,
    sync::{mpsc, watch},
    task::{AbortHandle, JoinSet},
    time::{sleep_until, timeout},
};

/// Starts couriers, and knows whether one still runs.
#[derive(Clone)]
pub struct Couriers {
    runtime: Handle,
    clients: Clients,
    /// Each courier holds a receiver.
    running: watch::Sender<()>,
}

impl Couriers {
    #[must_use]
    pub fn new(runtime: Handle, clients: Clients) -> Self {
        Self { runtime, clients, running: watch::Sender::default() }
    }

    /// Waits until the courier of an engine that ended has said its goodbyes, which takes at most a second.
    pub async fn ended(&self) {
        let _ = timeout(2 * GOODBYE, self.running.closed()).await;
    }

    pub(crate) fn start(&self) -> Courier {
        let ((orders_in, orders), (events_in, events)) = (mpsc::unbounded_channel(), mpsc::channel(EVENTS_WAITING));
        let (clients, running) = (self.clients.clone(), self.running.subscribe());
        self.runtime.spawn(async move {
            let office = Office::new(Box::new(allod_platform::rng()));
            let mut task = Task { office, clients, calls: JoinSet::new(), reads: HashMap::new() };
            task.serve(orders, events_in).await;
            let _ = timeout(GOODBYE, task.leave()).await;
            drop((task, running));
        });
        Courier { orders: orders_in, events }
    }
}

/// The engine thread's side of a courier. Dropping it ends the courier.
pub(crate) struct Courier {
    /// The engine must never wait here. It bounds its own dials and requests, and the courier takes each at once.
    orders: mpsc::UnboundedSender<Order>,
    pub(crate) events: mpsc::Receiver<Event>,
}

impl Courier {
    pub(crate) fn send(&self, order: Order) {
        // If the courier is gone, its closed channel of events says so.
        let _ = self.orders.send(order);
    }
}

struct Task {
    office: Office,
    clients: Clients,
    calls: JoinSet<(MarketUrl, Outcome)>,
    /// The reads under way, by their numbers.
    reads: HashMap<u64, AbortHandle>,
}

impl Task {
    async fn serve(&mut self, mut orders: mpsc::UnboundedReceiver<Order>, events: mpsc::Sender<Event>) {
        loop {
            let wake = self.office.advance(Instant::now());
            self.start_calls();
            let has_events = !self.office.out.events.is_empty();
            tokio::select! {
                order = orders.recv() => {
                    let Some(order) = order else { return };
                    for order in std::iter::once(order).chain(std::iter::from_fn(|| orders.try_recv().ok())) {
                        self.office.order(order, Instant::now());
                    }
                }
                Some(ended) = self.calls.join_next() => self.ended(ended.ok()),
                Ok(mut room) = events.reserve(), if has_events => {
                    while let Some(event) = self.office.out.events.pop_front() {
                        room.send(event);
                        let Ok(more) = events.try_reserve() else { break };
                        room = more;
                    }
                }
                () = sleep_until(wake.into()) => {}
            }
        }
    }

    /// Posts what is queued and a `Close` for each link, so that peers need not wait to learn that we left.
    async fn leave(&mut self) {
        self.office.leave();
        loop {
            self.office.advance(Instant::now());
            self.start_calls();
            let Some(ended) = self.calls.join_next().await else { return };
            self.ended(ended.ok());
        }
    }

    fn ended(&mut self, call: Option<(MarketUrl, Outcome)>) {
        // A read that was cancelled has no outcome.
        let Some((market, outcome)) = call else { return };
        if let Outcome::Read { number, .. } = &outcome {
            self.reads.remove(number);
        }
        self.office.outcome(&market, outcome, Instant::now());
    }

    fn start_calls(&mut self) {
        for (access, call) in self.office.out.calls.drain(..) {
            let read = if let Call::Read { number, .. } = &call { Some(*number) } else { None };
            let client = self.clients.get(&access);
            let task = self.calls.spawn(async move { (access.url, perform(&client, call).await) });
            self.reads.extend(read.map(|number| (number, task)));
        }
        for read in self.office.out.cancelled.drain(..).filter_map(|number| self.reads.remove(&number)) {
            read.abort();
        }
    }
}
