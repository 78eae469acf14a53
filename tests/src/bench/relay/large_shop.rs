//! A shop with many mailboxes at one relay, against one with a hundred at another.
//!
//! Both have the product's courier, without an engine. It opens its mailboxes by itself, as after a
//! relay's lost disk, and all its calls pass a proxy that counts their bytes. The two are measured
//! in turn, so that other work on the machine slows both.

use std::{
    sync::{
        Arc,
        atomic::{AtomicUsize, Ordering},
    },
    time::{Duration, Instant},
};

use allod_crypto::{SigningIdentity, sha256};
use allod_harness::BackgroundCommand;
use allod_protocol::{
    model::{
        id::RelationshipId,
        relay::{MailboxSecret, NamedBy, RelayAccess, RelayUrl},
    },
    peer::company_key::RELAY_DOMAIN,
    step::{
        effect::{MailboxAudience, OwnMailbox, RelayAction},
        event::Event,
    },
    wire::post::Post,
};
use allod_relay::{Allowance, Operator};
use allod_runtime::{
    computer::COMPUTER,
    lease::Lease,
    relay::{
        allowance_proof::AllowanceProof,
        client::RelayClient,
        client_pool::ClientPool,
        courier::{self, Order, PENDING_EVENTS_MAX},
    },
};
use tokio::{
    io::{AsyncReadExt, AsyncWriteExt},
    net::{
        TcpListener, TcpStream,
        tcp::{OwnedReadHalf, OwnedWriteHalf},
    },
    sync::mpsc,
    time::{sleep, timeout},
};

use super::{GOAL_MIB, Place, peak_mib};
use crate::bench::{
    measure::{self, Series},
    node::Dir,
};

const FEW_MAILBOXES: u32 = 100;
const REVOCATIONS: u32 = 200;
/// A relayed message of the smallest padded size.
const REVOCATION_BYTES: usize = 4_200;
/// Three waits of a read.
const IDLE_TIME: Duration = Duration::from_secs(76);
/// The pause before each revocation, in which the read reaches the relay and begins to wait.
const SETTLE: Duration = Duration::from_millis(30);
/// A courier that is silent for this long is stuck.
const EVENT_TIMEOUT: Duration = Duration::from_secs(120);
const GOAL_RATIO: f64 = 2.0;

pub(super) async fn run(mailboxes: u32) {
    let dir = Dir::new();
    let mut places = Place::several(&dir, 2);
    let mut small = Shop::open(places.remove(0), FEW_MAILBOXES).await;
    let began = Instant::now();
    let mut large = Shop::open(places.remove(0), mailboxes).await;
    let said = format_args!("{mailboxes} mailboxes in {:.1?}", began.elapsed());
    measure::line("MAILBOXES opening", "sqlite", said);

    // After a revocation each, the two begin their waits together.
    tokio::join!(small.revoke(0), large.revoke(0));
    sleep(Duration::from_secs(2)).await;
    small.take_traffic();
    large.take_traffic();
    sleep(IDLE_TIME).await;
    let few = small.take_traffic();
    let many = large.take_traffic();
    let ratio = many as f64 / few as f64;
    let verdict = measure::verdict(&[(ratio, GOAL_RATIO)]);
    let said = format_args!(
        "{ratio:.2}: {many} B against {few} B in {IDLE_TIME:?}; goal {GOAL_RATIO}: {verdict}"
    );
    measure::line("MAILBOXES idle traffic", "sqlite", said);

    let mut series = Series::default();
    for number in 1..=REVOCATIONS {
        series.push(small.revoke(number).await, large.revoke(number).await, 1);
    }
    let verdict = measure::verdict(&[(series.ratio().median, GOAL_RATIO)]);
    let goal = format_args!("goal {GOAL_RATIO}: {verdict}");
    measure::print("MAILBOXES revocation", "sqlite", &series, goal);

    let first_peak = peak_mib(&large.relay);
    let mut large = large.restart_relay();
    let began = Instant::now();
    // The mailboxes are named again in the order of their names.
    let last = (0..mailboxes).max_by_key(|customer| secret(*customer).name());
    large.revoke_at(last.unwrap_or_default(), 0).await;
    let said = format_args!("the last mailbox is read after {:.1?}", began.elapsed());
    measure::line("MAILBOXES restart", "sqlite", said);

    let peak = first_peak.max(peak_mib(&large.relay));
    let verdict = measure::verdict(&[(peak, GOAL_MIB)]);
    let said = format_args!(
        "{peak:.0} MiB at most, against {:.0} MiB; goal {GOAL_MIB}: {verdict}",
        peak_mib(&small.relay)
    );
    measure::line("MAILBOXES memory", "sqlite", said);
}

/// A courier with its relay.
struct Shop {
    place: Place,
    relay: BackgroundCommand,
    mailboxes: u32,
    /// The courier ends when this is dropped.
    _orders: mpsc::UnboundedSender<Order>,
    events: mpsc::Receiver<Event>,
    traffic_bytes: Arc<AtomicUsize>,
}

impl Shop {
    /// Starts a relay with an allowance for these mailboxes, and returns when all are open.
    async fn open(place: Place, mailboxes: u32) -> Self {
        let relay = place.start();
        let key = SigningIdentity::from_bytes(&[7; 32]);
        let mut operator = Operator::open(&place.home).expect("the relay has run");
        operator
            .allow(
                &key.public().to_bytes(),
                Allowance {
                    customers: mailboxes,
                },
            )
            .expect("the disk takes it");

        let traffic_bytes = Arc::<AtomicUsize>::default();
        let access = access(&start_relay(place.address.clone(), Arc::clone(&traffic_bytes)).await);
        let day = allod_text::time_text::now().day();
        let proof = AllowanceProof {
            day,
            key: key.public().to_bytes(),
            signature: key.sign(RELAY_DOMAIN, &AllowanceProof::signed_bytes(&place.url, day)),
        };
        let clients = ClientPool::new(COMPUTER, Lease::default());
        clients.get(&access).set_allowance_proofs(vec![proof]);

        let (orders, order_queue) = mpsc::unbounded_channel();
        let (event_sender, events) = mpsc::channel(PENDING_EVENTS_MAX);
        for customer in 0..mailboxes {
            let own = OwnMailbox {
                relay: access.clone(),
                secret: secret(customer),
                audience: MailboxAudience::Peer(relationship(customer)),
            };
            assert!(orders.send(Order::Errand(RelayAction::Open(own))).is_ok());
        }
        tokio::spawn(courier::serve(COMPUTER, clients, order_queue, event_sender));

        let mut shop = Self {
            place,
            relay,
            mailboxes,
            _orders: orders,
            events,
            traffic_bytes,
        };
        let mut opened = 0;
        while opened < mailboxes {
            opened += u32::from(matches!(
                shop.next_event().await,
                Event::MailboxOpened { .. }
            ));
        }
        shop
    }

    /// Kills the relay, and starts it again from its disk.
    fn restart_relay(mut self) -> Self {
        drop(self.relay);
        self.relay = self.place.start();
        self
    }

    /// Times one revocation, each at another mailbox as far as there are any.
    async fn revoke(&mut self, number: u32) -> Duration {
        self.revoke_at(number * 487 % self.mailboxes, number).await
    }

    /// The time from a customer's post until the courier hands it over.
    async fn revoke_at(&mut self, customer: u32, number: u32) -> Duration {
        let phone = RelayClient::new(COMPUTER, &access(&self.place.address));
        let mut sealed = vec![0; REVOCATION_BYTES];
        sealed.extend(number.to_le_bytes());
        sealed.extend(customer.to_le_bytes());
        let slot = [1; 16];
        let sent = Post::Relayed { slot, sealed }.encode();
        sleep(SETTLE).await;

        let began = Instant::now();
        let posting = phone.post_to_mailbox(secret(customer).name(), sent.clone());
        posting.await.expect("the relay takes it");
        let event = self.next_event().await;
        let took = began.elapsed();

        let is_it = matches!(
            event, Event::Collected { peer, post } if peer == relationship(customer) && post == sent
        );
        assert!(is_it, "the courier reports that post, and nothing else");
        took
    }

    async fn next_event(&mut self) -> Event {
        let event = timeout(EVENT_TIMEOUT, self.events.recv()).await;
        event.ok().flatten().expect("the courier goes on")
    }

    /// The bytes in both directions since the last call.
    fn take_traffic(&self) -> usize {
        self.traffic_bytes.swap(0, Ordering::Relaxed)
    }
}

/// Passes connections on to `target`, and returns its own address.
async fn start_relay(target: String, bytes: Arc<AtomicUsize>) -> String {
    let listener = TcpListener::bind("127.0.0.1:0").await.expect("a free port");
    let address = listener.local_addr().expect("it listens").to_string();
    tokio::spawn(async move {
        while let Ok((near, _)) = listener.accept().await {
            let Ok(far) = TcpStream::connect(&target).await else {
                continue;
            };
            // Without it a relay is only slower.
            let _ = near.set_nodelay(true);
            let _ = far.set_nodelay(true);

            let (from_near, to_near) = near.into_split();
            let (from_far, to_far) = far.into_split();
            tokio::spawn(copy(from_near, to_far, Arc::clone(&bytes)));
            tokio::spawn(copy(from_far, to_near, Arc::clone(&bytes)));
        }
    });
    address
}

async fn copy(mut from: OwnedReadHalf, mut to: OwnedWriteHalf, bytes: Arc<AtomicUsize>) {
    let mut buffer = vec![0; 64 << 10];
    while let Ok(length @ 1..) = from.read(&mut buffer).await
        && to.write_all(&buffer[..length]).await.is_ok()
    {
        bytes.fetch_add(length, Ordering::Relaxed);
    }
}

fn access(address: &str) -> RelayAccess {
    RelayAccess {
        url: RelayUrl::parse(&format!("http://{address}")).expect("a relay on this machine"),
        named_by: NamedBy::Us { proxy: None },
    }
}

fn secret(customer: u32) -> MailboxSecret {
    MailboxSecret::from_bytes(sha256(&[&customer.to_le_bytes()]))
}

fn relationship(customer: u32) -> RelationshipId {
    RelationshipId::from_bytes(u128::from(customer).to_le_bytes())
}
