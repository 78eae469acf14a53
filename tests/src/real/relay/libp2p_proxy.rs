//! A man in the middle that terminates libp2p on both sides.
//!
//! libp2p's keys are drawn at each start and prove nothing, so only the session inside is end to
//! end. [`Middle`] listens at a node's announced address, dials the node for each incoming
//! connection, and forwards, alters, duplicates, swaps or repeats frames. [`Seen`] records them,
//! and [`replay`] resends them over new connections.

use std::{
    collections::{HashMap, HashSet},
    sync::{
        Arc, Mutex, PoisonError,
        atomic::{AtomicBool, AtomicU64, Ordering::Relaxed},
    },
    time::Duration,
};

use allod_network::{
    Channel, Exchange, Link, NetworkCommand, NetworkConfig, NetworkEvent, OutboundId,
};
use allod_protocol::{
    model::codec::Coded,
    wire::{
        pair::PairAnswer,
        session::{SessionAnswer, SessionId, SessionRequest},
    },
};
use tokio::{
    sync::{mpsc, oneshot},
    task::JoinHandle,
    time::timeout,
};

use super::{
    super::{Findings, rng::TestRng},
    mutation::changed,
};

/// How many of the first frames are kept for replay.
const KEPT_MAX: usize = 20_000;
/// Bytes of them.
const KEPT_MAX_BYTES: usize = 64 << 20;
/// Requests of one replaying connection: as many as a stranger may send at once.
const AT_ONCE: usize = 24;
const DIAL_DEADLINE: Duration = Duration::from_secs(12);
const ANSWER_DEADLINE: Duration = Duration::from_secs(35);

/// What was seen and done in the middle, by all who sit there.
#[derive(Debug, Default)]
pub struct Seen {
    /// Whether frames are changed.
    pub changes: AtomicBool,
    frames: Mutex<Frames>,
    pub passed: AtomicU64,
    pub changed: AtomicU64,
    pub links: AtomicU64,
    /// Frames replayed over our own connections.
    pub replayed: AtomicU64,
    pub answered: AtomicU64,
    pub welcomed: AtomicU64,
    pub refused: AtomicU64,
    /// Forged frames that a node accepted.
    accepted: Mutex<Findings>,
}

#[derive(Debug, Default)]
struct Frames {
    all: Vec<(Channel, Vec<u8>)>,
    bytes: usize,
    /// The honest recalls, also those that `all` has no room for.
    recalls: HashSet<Vec<u8>>,
}

impl Seen {
    /// Notes a frame.
    pub fn keep(&self, channel: Channel, bytes: Vec<u8>) {
        let mut frames = self.frames.lock().unwrap_or_else(PoisonError::into_inner);
        let request = SessionRequest::decode(&bytes);
        if channel == Channel::Session && matches!(request, Ok(SessionRequest::Recall { .. })) {
            frames.recalls.insert(bytes.clone());
        }

        if frames.all.len() < KEPT_MAX && frames.bytes + bytes.len() <= KEPT_MAX_BYTES {
            frames.bytes += bytes.len();
            frames.all.push((channel, bytes));
        }
    }

    /// How many frames can be replayed.
    #[must_use]
    pub fn kept(&self) -> usize {
        self.frames
            .lock()
            .unwrap_or_else(PoisonError::into_inner)
            .all
            .len()
    }

    /// One of them, and another of the same channel.
    fn two(&self, rng: &mut TestRng, of: Option<Channel>) -> Option<(Channel, Vec<u8>, Vec<u8>)> {
        let frames = self.frames.lock().unwrap_or_else(PoisonError::into_inner);
        let all = &frames.all;
        for _ in 0..64 {
            if all.is_empty() {
                break;
            }
            let (channel, bytes) = &all[rng.index(all.len())];
            let (other_channel, other) = &all[rng.index(all.len())];
            if of.is_none_or(|of| of == *channel) && other_channel == channel {
                return Some((*channel, bytes.clone(), other.clone()));
            }
        }
        None
    }

    fn is_honest_recall(&self, frame: &[u8]) -> bool {
        let frames = self.frames.lock().unwrap_or_else(PoisonError::into_inner);
        frames.recalls.contains(frame)
    }

    /// Checks the answer to a forged or replayed frame.
    fn judge(&self, what: &str, channel: Channel, frame: &[u8], answer: &[u8]) {
        if answer.is_empty() {
            return;
        }

        self.answered.fetch_add(1, Relaxed);
        let taken_in = match channel {
            Channel::Pair => match PairAnswer::decode(answer) {
                Ok(PairAnswer::Used | PairAnswer::Expired | PairAnswer::Failed) => None,
                other => Some(format!("{other:?}")),
            },
            Channel::Session => match SessionAnswer::decode(answer) {
                // A replayed hello is answered, but leads nowhere without the keys.
                Ok(SessionAnswer::Welcome { .. }) => {
                    self.welcomed.fetch_add(1, Relaxed);
                    None
                }
                Ok(SessionAnswer::Unknown) => None,
                // A recall needs no session, and repeating it changes nothing
                // (`docs/protocol/recalls.md`). An altered one must get no receipt.
                Ok(SessionAnswer::Receipt { .. }) if self.is_honest_recall(frame) => None,
                other => Some(format!("{other:?}")),
            },
        };

        if let Some(answer) = taken_in {
            let mut accepted = self.accepted.lock().unwrap_or_else(PoisonError::into_inner);
            let answer: String = answer.chars().take(80).collect();
            accepted.push(format!(
                "{what} was answered as if it were honest: {answer}"
            ));
        }
    }

    /// What was taken in that should not.
    #[must_use]
    pub fn accepted(&self) -> Findings {
        self.accepted
            .lock()
            .unwrap_or_else(PoisonError::into_inner)
            .clone()
    }
}

/// The relay in front of one node.
#[derive(Debug)]
pub struct Middle {
    task: JoinHandle<()>,
    stop: Option<oneshot::Sender<()>>,
}

impl Middle {
    /// Listens on these addresses and dials that one for each who comes.
    ///
    /// # Errors
    /// Why it can't listen.
    pub async fn begin(
        listen: &[String],
        dial: &str,
        seen: &Arc<Seen>,
        rng: TestRng,
    ) -> Result<Self, String> {
        let (told, events) = mpsc::channel(512);
        let config = NetworkConfig {
            listen: listen.to_vec(),
            dials_itself: true,
            shares_ports: true,
            ..NetworkConfig::default()
        };
        let network = allod_network::start(config, told).map_err(|error| error.to_string())?;
        let (stop, stopped) = oneshot::channel();
        let dial = dial.to_owned();

        let between = Between {
            network,
            dial,
            seen: Arc::clone(seen),
            rng,
            other: HashMap::new(),
            waiting: HashMap::new(),
            asked: HashMap::new(),
            held: HashMap::new(),
            last: 0,
        };

        Ok(Self {
            task: tokio::spawn(between.run(events, stopped)),
            stop: Some(stop),
        })
    }

    /// Closes all connections and gives the addresses back.
    pub async fn end(mut self) {
        drop(self.stop.take());
        let _ = self.task.await;
    }
}

/// A request that was passed on.
struct Asked {
    /// Who waits for the answer; nobody for what we made up.
    exchange: Option<Exchange>,
    channel: Channel,
    what: What,
    /// The frame that was sent, against which its answer is judged. An honest one is kept for
    /// replay once it has arrived. Resending one that never arrived would be no replay.
    said: Vec<u8>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum What {
    Honest,
    /// The same twice: one of the two may be answered.
    Twin(u64),
    Made,
}

struct Between {
    network: mpsc::Sender<NetworkCommand>,
    dial: String,
    seen: Arc<Seen>,
    rng: TestRng,
    /// The other half of each link.
    other: HashMap<Link, Link>,
    /// Links that wait for one to the node, and what they said meanwhile.
    waiting: HashMap<OutboundId, Link>,
    held: HashMap<Link, Vec<(Exchange, Channel, Vec<u8>)>>,
    asked: HashMap<OutboundId, Asked>,
    last: u64,
}

impl Between {
    async fn run(
        mut self,
        mut events: mpsc::Receiver<NetworkEvent>,
        mut stopped: oneshot::Receiver<()>,
    ) {
        loop {
            tokio::select! {
                event = events.recv() => match event {
                    Some(event) => self.on(event).await,
                    None => return,
                },
                _ = &mut stopped => break,
            }
        }

        let (done, over) = oneshot::channel();
        self.command(NetworkCommand::Shutdown { done }).await;
        let _ = timeout(DIAL_DEADLINE, over).await;
    }

    async fn command(&self, command: NetworkCommand) {
        let _ = self.network.send(command).await;
    }

    fn outbound_id(&mut self) -> OutboundId {
        self.last += 1;
        OutboundId(self.last)
    }

    async fn on(&mut self, event: NetworkEvent) {
        match event {
            NetworkEvent::LinkUp {
                link,
                dialled: None,
                ..
            } => {
                self.seen.links.fetch_add(1, Relaxed);
                self.command(NetworkCommand::Protect { link }).await;
                self.held.insert(link, Vec::new());
                let outbound_id = self.outbound_id();
                self.waiting.insert(outbound_id, link);
                self.command(NetworkCommand::Dial {
                    outbound_id,
                    private: allod_network::PrivateAddresses::Any,
                    addresses: vec![self.dial.clone()],
                })
                .await;
            }
            NetworkEvent::LinkUp {
                link,
                dialled: Some(outbound_id),
                ..
            } => {
                self.command(NetworkCommand::Protect { link }).await;
                if let Some(first) = self.waiting.remove(&outbound_id) {
                    // One link to the node serves all who came: what it asks goes to the last.
                    self.other.insert(link, first);
                    self.other.insert(first, link);
                    for (exchange, channel, bytes) in self.held.remove(&first).unwrap_or_default() {
                        self.pass(exchange, link, channel, bytes).await;
                    }
                }
            }
            NetworkEvent::LinkDown { link } => {
                self.held.remove(&link);
                if let Some(other) = self.other.remove(&link)
                    && self.other.get(&other) == Some(&link)
                {
                    self.other.remove(&other);
                    self.command(NetworkCommand::Close { link: other }).await;
                }
            }
            NetworkEvent::DialFailed { outbound_id, .. } => {
                if let Some(link) = self.waiting.remove(&outbound_id) {
                    self.command(NetworkCommand::Close { link }).await;
                }
            }
            NetworkEvent::Request {
                link,
                exchange,
                channel,
                bytes,
            } => match self.other.get(&link).copied() {
                Some(other) => {
                    self.pass(exchange, other, channel, bytes.into_bytes())
                        .await
                }
                None => match self.held.get_mut(&link) {
                    Some(held) => held.push((exchange, channel, bytes.into_bytes())),
                    None => self.command(NetworkCommand::Refuse { exchange }).await,
                },
            },
            NetworkEvent::Answered { outbound_id, bytes } => {
                self.answered(outbound_id, bytes.into_bytes()).await
            }
            NetworkEvent::Failed { outbound_id, .. } => {
                if let Some(Asked {
                    exchange: Some(exchange),
                    ..
                }) = self.asked.remove(&outbound_id)
                {
                    self.command(NetworkCommand::Refuse { exchange }).await;
                }
            }
            _ => {}
        }
    }

    async fn pass(&mut self, exchange: Exchange, to: Link, channel: Channel, bytes: Vec<u8>) {
        self.seen.passed.fetch_add(1, Relaxed);
        for (number, (what, bytes)) in self.made_of(channel, bytes).into_iter().enumerate() {
            let outbound_id = self.outbound_id();
            let exchange = (number == 0).then_some(exchange);
            let said = bytes.clone();
            self.asked.insert(
                outbound_id,
                Asked {
                    exchange,
                    channel,
                    what,
                    said,
                },
            );

            self.command(NetworkCommand::Request {
                outbound_id,
                link: to,
                channel,
                bytes,
            })
            .await;
        }
    }

    /// What is passed on in place of a frame. Three of four are let through, so that there is a
    /// session to disturb.
    fn made_of(&mut self, channel: Channel, bytes: Vec<u8>) -> Vec<(What, Vec<u8>)> {
        if !self.seen.changes.load(Relaxed) || !self.rng.one_in(4) {
            return vec![(What::Honest, bytes)];
        }

        self.seen.changed.fetch_add(1, Relaxed);
        let twin = What::Twin(self.last);
        let old = self
            .seen
            .two(&mut self.rng, Some(channel))
            .map(|(_, old, _)| old)
            .filter(|old| *old != bytes);
        match (self.rng.below(5), old) {
            (0, _) => vec![(twin, bytes.clone()), (twin, bytes)],
            (1, Some(old)) => vec![(What::Made, old)],
            (2, Some(old)) => vec![(What::Honest, bytes), (What::Made, old)],
            (3, Some(old)) => vec![(What::Made, old), (What::Honest, bytes)],
            (_, old) => {
                let other = old.unwrap_or_default();
                let new = changed(&mut self.rng, bytes.clone(), &other);
                vec![(
                    if new == bytes {
                        What::Honest
                    } else {
                        What::Made
                    },
                    new,
                )]
            }
        }
    }

    async fn answered(&mut self, outbound_id: OutboundId, bytes: Vec<u8>) {
        let Some(Asked {
            exchange,
            channel,
            what,
            said,
        }) = self.asked.remove(&outbound_id)
        else {
            return;
        };

        match what {
            What::Honest => self.seen.keep(channel, said),
            What::Made => self.seen.judge(
                "a frame that was changed or repeated",
                channel,
                &said,
                &bytes,
            ),
            What::Twin(_) => {
                self.seen.keep(channel, said);
                // The first answer counts as the honest one, so the duplicate must not get a valid
                // answer.
                if let Some(twin) = self.asked.values_mut().find(|asked| asked.what == what) {
                    twin.what = What::Made;
                }
            }
        }
        let Some(exchange) = exchange else { return };

        let bytes = if self.seen.changes.load(Relaxed) && self.rng.one_in(6) {
            self.seen.changed.fetch_add(1, Relaxed);
            let other = self
                .seen
                .two(&mut self.rng, Some(channel))
                .map(|(_, other, _)| other)
                .unwrap_or_default();
            changed(&mut self.rng, bytes, &other)
        } else {
            bytes
        };

        self.command(NetworkCommand::Answer { exchange, bytes })
            .await;
    }
}

/// Replays that many frames, some altered, to random nodes over new connections, while the honest
/// sessions continue.
pub async fn replay(nodes: &[String], seen: &Arc<Seen>, mut rng: TestRng, count: u64) {
    let (told, mut events) = mpsc::channel(512);
    let network = allod_network::start(NetworkConfig::default(), told)
        .expect("a network that only dials starts");
    let mut said = 0;
    let mut last = 0;
    let mut failures = 0;
    while said < count && failures < 200 {
        last += 1;
        let dial = OutboundId(last);
        let addresses = vec![nodes[rng.index(nodes.len())].clone()];
        let _ = network
            .send(NetworkCommand::Dial {
                outbound_id: dial,
                private: allod_network::PrivateAddresses::Any,
                addresses,
            })
            .await;

        let link = loop {
            match timeout(DIAL_DEADLINE, events.recv()).await {
                Ok(Some(NetworkEvent::LinkUp {
                    link,
                    dialled: Some(outbound_id),
                    ..
                })) if outbound_id == dial => {
                    break Some(link);
                }
                Ok(Some(NetworkEvent::DialFailed { outbound_id, .. })) if outbound_id == dial => {
                    break None;
                }
                Ok(Some(_)) => {}
                _ => break None,
            }
        };

        let Some(link) = link else {
            // A node lets in so many a second from one address.
            failures += 1;
            tokio::time::sleep(Duration::from_millis(50)).await;
            continue;
        };

        failures = 0;
        seen.links.fetch_add(1, Relaxed);
        let mut open = HashMap::new();
        let mut waiting = 0;
        for _ in 0..AT_ONCE.min(usize::try_from(count - said).unwrap_or(AT_ONCE)) {
            let Some((channel, bytes, other)) = seen.two(&mut rng, None) else {
                break;
            };

            let bytes = match rng.below(4) {
                0 => bytes,
                // The session's id is the only part of a hello that is not authenticated.
                1 => with_another_session(&mut rng, channel, bytes),
                _ => changed(&mut rng, bytes, &other),
            };
            last += 1;
            open.insert(OutboundId(last), (channel, bytes.clone()));
            said += 1;

            let _ = network
                .send(NetworkCommand::Request {
                    outbound_id: OutboundId(last),
                    link,
                    channel,
                    bytes,
                })
                .await;
            waiting += 1;

            // The window of a link, and what a node takes in on one.
            if waiting >= 12 {
                waiting -= settle(&mut events, &mut open, seen, 6).await;
            }
        }

        while !open.is_empty() {
            if settle(&mut events, &mut open, seen, 1).await == 0 {
                break;
            }
        }
        let _ = network.send(NetworkCommand::Close { link }).await;
    }

    seen.replayed.fetch_add(said, Relaxed);
    let (done, over) = oneshot::channel();
    let _ = network.send(NetworkCommand::Shutdown { done }).await;
    let _ = timeout(DIAL_DEADLINE, over).await;
}

/// A hello under another session id; anything else as it is.
fn with_another_session(rng: &mut TestRng, channel: Channel, bytes: Vec<u8>) -> Vec<u8> {
    match SessionRequest::decode(&bytes) {
        Ok(SessionRequest::Hello {
            route,
            generation,
            noise,
            ..
        }) if channel == Channel::Session => {
            let halves = [rng.next().to_le_bytes(), rng.next().to_le_bytes()].concat();
            let session = SessionId(halves.try_into().expect("two halves of sixteen bytes"));
            SessionRequest::Hello {
                route,
                generation,
                session,
                noise,
            }
            .encode()
        }
        _ => bytes,
    }
}

/// Takes in so many answers; how many came.
async fn settle(
    events: &mut mpsc::Receiver<NetworkEvent>,
    open: &mut HashMap<OutboundId, (Channel, Vec<u8>)>,
    seen: &Seen,
    count: usize,
) -> usize {
    let mut came = 0;
    while came < count && !open.is_empty() {
        match timeout(ANSWER_DEADLINE, events.recv()).await {
            Ok(Some(NetworkEvent::Answered { outbound_id, bytes })) => {
                if let Some((channel, frame)) = open.remove(&outbound_id) {
                    came += 1;
                    seen.judge("a frame said again", channel, &frame, &bytes);
                }
            }
            Ok(Some(NetworkEvent::Failed { outbound_id, .. })) => {
                if open.remove(&outbound_id).is_some() {
                    came += 1;
                    seen.refused.fetch_add(1, Relaxed);
                }
            }
            Ok(Some(_)) => {}
            _ => break,
        }
    }
    came
}
