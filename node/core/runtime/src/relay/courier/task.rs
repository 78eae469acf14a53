//! Drives the [`Courier`], and makes its calls to relays side by side.

use std::{collections::HashMap, panic::AssertUnwindSafe};

use allod_protocol::{model::relay::RelayUrl, step::event::Event};
use futures::{
    FutureExt, StreamExt,
    future::{AbortHandle, BoxFuture, abortable},
    stream::FuturesUnordered,
};
use tokio::sync::mpsc;

use super::{
    limits::SHUTDOWN_TIMEOUT,
    machine::Courier,
    messages::{Call, Order, Outcome},
};
use crate::{
    relay::{client::RelayClient, client_pool::ClientPool, credentials::Credentials},
    system::{Environment, Instant},
};

/// Serves one engine, until that drops its end of `orders`. The courier then notifies its peers and
/// drops every secret.
pub async fn serve(
    environment: &'static dyn Environment,
    clients: ClientPool,
    orders: mpsc::UnboundedReceiver<Order>,
    events: mpsc::Sender<Event>,
) {
    let courier = Courier::new(Box::new(allod_platform::rng()));
    let mut task = CourierTask {
        courier,
        clients,
        calls: FuturesUnordered::new(),
        reads: HashMap::new(),
    };
    task.serve(environment, orders, events).await;
    environment
        .timeout(SHUTDOWN_TIMEOUT, task.shut_down())
        .await;
}

struct CourierTask {
    courier: Courier,
    clients: ClientPool,
    /// A call that was cancelled, or that panicked, has no outcome.
    calls: FuturesUnordered<BoxFuture<'static, Option<(RelayUrl, Outcome)>>>,
    /// The reads under way, by their numbers.
    reads: HashMap<u64, AbortHandle>,
}

impl CourierTask {
    /// The courier's event loop. It passes the engine's orders and the outcomes of calls to the
    /// state machine, starts the calls that it queues, and sends its events to the engine. It
    /// returns when `orders` is closed.
    async fn serve(
        &mut self,
        environment: &dyn Environment,
        mut orders: mpsc::UnboundedReceiver<Order>,
        events: mpsc::Sender<Event>,
    ) {
        loop {
            let wake = self.courier.advance(Instant::now());
            self.start_calls();
            self.clients.set_collection(self.courier.collection());
            let has_events = !self.courier.out.events.is_empty();
            tokio::select! {
                order = orders.recv() => {
                    let Some(order) = order else { return };
                    self.courier.handle_order(order, Instant::now());
                    while let Ok(order) = orders.try_recv() {
                        self.courier.handle_order(order, Instant::now());
                    }
                }
                Some(ended) = self.calls.next() => self.on_call_ended(ended),
                Ok(mut permit) = events.reserve(), if has_events => {
                    while let Some(event) = self.courier.out.events.pop_front() {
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
    async fn shut_down(&mut self) {
        self.courier.shut_down();
        loop {
            self.courier.advance(Instant::now());
            self.start_calls();
            let Some(ended) = self.calls.next().await else {
                return;
            };
            self.on_call_ended(ended);
        }
    }

    fn on_call_ended(&mut self, call: Option<(RelayUrl, Outcome)>) {
        let Some((relay, outcome)) = call else {
            return;
        };
        if let Outcome::Read { number, .. } = &outcome {
            self.reads.remove(number);
        }
        self.courier.handle_outcome(&relay, outcome, Instant::now());
    }

    /// Starts the calls that the state machine has queued, and aborts the reads that it has
    /// cancelled.
    fn start_calls(&mut self) {
        for (access, call) in std::mem::take(&mut self.courier.out.calls) {
            let read_number = match &call {
                Call::Read { number, .. } | Call::ReadResting { number, .. } => Some(*number),
                _ => None,
            };
            let credentials = Credentials {
                counters: self.courier.counters_at(&access.url),
                passes: call.passes().to_vec(),
            };
            let client = self.clients.get(&access).with_credentials(credentials);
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

        for number in self.courier.out.cancelled_reads.drain(..) {
            if let Some(read) = self.reads.remove(&number) {
                read.abort();
            }
        }
    }
}

/// Makes one call to a relay.
async fn perform(client: &RelayClient, call: Call) -> Outcome {
    match call {
        Call::Read {
            number,
            reader,
            mailboxes,
            wait,
        } => Outcome::Read {
            number,
            mail: client.read(Some(reader), &mailboxes, wait).await,
        },
        Call::Open(secrets) => Outcome::Opened {
            names: secrets.iter().map(|secret| secret.name()).collect(),
            refused: client.open_mailboxes(&secrets).await,
        },
        Call::ReadResting {
            number,
            mailboxes,
            wait,
        } => Outcome::Read {
            number,
            mail: client.read_mailboxes(&mailboxes, wait).await,
        },
        Call::OpenForDial(route) => Outcome::OpenedForCall {
            name: route.reply.name(),
            is_open: client
                .open_mailbox_for_call(&route.reply, route.to)
                .await
                .is_ok(),
        },
        Call::Reserve(mailboxes) => Outcome::Reserved {
            names: mailboxes.iter().map(|(secret, _)| secret.name()).collect(),
            refused: client.reserve_passes(&mailboxes).await,
        },
        Call::Close(secret) => {
            // A mailbox that stays expires by itself.
            let _ = client.close_mailbox(&secret).await;
            Outcome::Closed
        }
        Call::Post {
            to,
            post,
            sender,
            urgency,
            ..
        } => Outcome::Posted {
            sender,
            posted: client.post_with_urgency(to, post, urgency).await.map(drop),
        },
        Call::PostMarker {
            secret,
            post,
            sender,
        } => Outcome::Posted {
            sender,
            posted: client.post_marker(&secret, post).await,
        },
        Call::FileCard {
            outbound_id,
            secret,
            counter,
            card,
        } => Outcome::Filed {
            outbound_id,
            result: client.file_card(&secret, counter, card).await,
        },
        Call::WithdrawCards {
            outbound_id,
            kept,
            codes,
        } => Outcome::CardsWithdrawn {
            outbound_id,
            result: client.withdraw_cards(kept, &codes).await,
        },
        Call::Delete(deletion) => Outcome::Deleted {
            result: client.delete_opening(&deletion.secret, deletion.post).await,
            deletion,
        },
    }
}
