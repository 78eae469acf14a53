//! Starts a courier for each engine that needs one.

use allod_protocol::step::event::Event;
use allod_runtime::{
    computer::COMPUTER,
    relay::{
        client_pool::ClientPool,
        courier::{Order, PENDING_EVENTS_MAX, SHUTDOWN_TIMEOUT, serve},
    },
};
use tokio::{
    runtime::Handle,
    sync::{mpsc, watch},
    time::timeout,
};

/// Starts couriers, and knows whether one still runs.
#[derive(Clone)]
pub struct Couriers {
    runtime: Handle,
    clients: ClientPool,
    /// Each courier holds a receiver.
    running: watch::Sender<()>,
}

impl Couriers {
    /// Prepares to run couriers on this runtime. None runs yet.
    #[must_use]
    pub fn new(runtime: Handle, clients: ClientPool) -> Self {
        Self {
            runtime,
            clients,
            running: watch::Sender::default(),
        }
    }

    /// Waits until the courier of a stopped engine has closed its links, which takes at most a
    /// second.
    pub async fn wait_until_ended(&self) {
        let _ = timeout(2 * SHUTDOWN_TIMEOUT, self.running.closed()).await;
    }

    /// Spawns a courier's task.
    pub(crate) fn start(&self) -> Courier {
        let (order_sender, orders) = mpsc::unbounded_channel();
        let (event_sender, events) = mpsc::channel(PENDING_EVENTS_MAX);
        let clients = self.clients.clone();
        let running = self.running.subscribe();

        self.runtime.spawn(async move {
            serve(COMPUTER, clients, orders, event_sender).await;
            drop(running);
        });
        Courier {
            orders: order_sender,
            events,
        }
    }
}

/// The engine thread's side of a courier. Dropping it ends the courier.
pub(crate) struct Courier {
    /// The engine must never wait here. It bounds its own dials and requests, and the courier takes
    /// each at once.
    orders: mpsc::UnboundedSender<Order>,
    pub(crate) events: mpsc::Receiver<Event>,
}

impl Courier {
    pub(crate) fn send(&self, order: Order) {
        // If the courier is gone, its closed channel of events says so.
        let _ = self.orders.send(order);
    }
}
