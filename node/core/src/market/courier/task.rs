//! Drives the [`Office`], and makes its calls to markets side by side.

use std::{collections::HashMap, panic::AssertUnwindSafe};

use allod_protocol::{model::market::MarketUrl, step::event::Event};
use futures::{
    FutureExt, StreamExt,
    future::{AbortHandle, BoxFuture, abortable},
    stream::FuturesUnordered,
};
use tokio::sync::mpsc;

use super::{
    limits::GOODBYE,
    office::Office,
    work::{Call, Order, Outcome},
};
use crate::{
    market::{client::Client, clients::Clients},
    system::{Environment, Instant},
};

/// Serves one engine, until that drops its end of `orders`. The courier then notifies its peers and
/// drops every secret.
pub async fn serve(
    environment: &'static dyn Environment,
    clients: Clients,
    orders: mpsc::UnboundedReceiver<Order>,
    events: mpsc::Sender<Event>,
) {
    let office = Office::new(Box::new(allod_platform::rng()));
    let mut task = Task {
        office,
        clients,
        calls: FuturesUnordered::new(),
        reads: HashMap::new(),
    };
    task.serve(environment, orders, events).await;
    environment.timeout(GOODBYE, task.leave()).await;
}

struct Task {
    office: Office,
    clients: Clients,
    /// A call that was cancelled, or that panicked, has no outcome.
    calls: FuturesUnordered<BoxFuture<'static, Option<(MarketUrl, Outcome)>>>,
    /// The reads under way, by their numbers.
    reads: HashMap<u64, AbortHandle>,
}

impl Task {
    async fn serve(
        &mut self,
        environment: &dyn Environment,
        mut orders: mpsc::UnboundedReceiver<Order>,
        events: mpsc::Sender<Event>,
    ) {
        loop {
            let wake = self.office.advance(Instant::now());
            self.start_calls();
            let has_events = !self.office.out.events.is_empty();
            tokio::select! {
                order = orders.recv() => {
                    let Some(order) = order else { return };
                    self.office.order(order, Instant::now());
                    while let Ok(order) = orders.try_recv() {
                        self.office.order(order, Instant::now());
                    }
                }
                Some(ended) = self.calls.next() => self.ended(ended),
                Ok(mut permit) = events.reserve(), if has_events => {
                    while let Some(event) = self.office.out.events.pop_front() {
                        permit.send(event);
                        let Ok(next) = events.try_reserve() else { break };
                        permit = next;
                    }
                }
                () = environment.sleep(wake.saturating_duration_since(Instant::now())) => {}
            }
        }
    }

    /// Posts what is queued and a `Close` for each link, so that peers need not wait to learn that
    /// we left.
    async fn leave(&mut self) {
        self.office.leave();
        loop {
            self.office.advance(Instant::now());
            self.start_calls();
            let Some(ended) = self.calls.next().await else {
                return;
            };
            self.ended(ended);
        }
    }

    fn ended(&mut self, call: Option<(MarketUrl, Outcome)>) {
        let Some((market, outcome)) = call else {
            return;
        };
        if let Outcome::Read { number, .. } = &outcome {
            self.reads.remove(number);
        }
        self.office.outcome(&market, outcome, Instant::now());
    }

    /// Starts the calls that the state machine has queued, and aborts the reads that it has
    /// cancelled.
    fn start_calls(&mut self) {
        for (access, call) in self.office.out.calls.drain(..) {
            let read_number = match &call {
                Call::Read { number, .. } => Some(*number),
                _ => None,
            };
            let client = self.clients.get(&access);
            let (work, handle) =
                abortable(async move { (access.url, perform(&client, call).await) });

            let outcome = AssertUnwindSafe(work)
                .catch_unwind()
                .map(|ended| ended.ok()?.ok());
            self.calls.push(outcome.boxed());
            if let Some(number) = read_number {
                self.reads.insert(number, handle);
            }
        }

        for number in self.office.out.cancelled.drain(..) {
            if let Some(read) = self.reads.remove(&number) {
                read.abort();
            }
        }
    }
}

/// Makes one call to a market.
async fn perform(client: &Client, call: Call) -> Outcome {
    match call {
        Call::Read {
            number,
            boxes,
            wait,
        } => Outcome::Read {
            number,
            mail: client.read(&boxes, wait).await,
        },
        Call::Open(secret) => Outcome::Opened {
            name: secret.name(),
            opened: client.open(&secret).await,
        },
        Call::Close(secret) => {
            // A box that stays expires by itself.
            let _ = client.close(&secret).await;
            Outcome::Closed
        }
        Call::Post { to, post, sender } => Outcome::Posted {
            sender,
            posted: client.post(to, post).await.map(drop),
        },
    }
}
