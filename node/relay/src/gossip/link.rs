//! One linked relay: finding it, catching up with it, and validating its gossip.
//!
//! Each link is a task of its own with one batch at the database at a time, so a relay that floods
//! or stalls holds up only itself. Its cursor moves past notices that must be deferred. A gap
//! remembers where they began, and only that origin's notices are read again from there.

use std::{sync::Arc, time::Duration};

use allod_core::log_limiter::LogLimiter;
use allod_protocol::model::{
    address::is_public,
    codec::Coded,
    relay::{NamedBy, RelayAccess, RelayUrl},
};
use libp2p::{Multiaddr, PeerId, gossipsub::MessageAcceptance, request_response::OutboundFailure};
use tokio::{
    net::lookup_host,
    sync::{Notify, Semaphore, mpsc, oneshot},
    time::{Instant, interval, sleep, sleep_until, timeout},
};

use super::{
    driver::{Command, GossipMessage, LinkedPeer, Signals},
    intake::{Intake, SeenNotices, Verdict, fetch_origin_key},
    swarm::{board_topic, parse_tcp_multiaddr, tcp_multiaddr},
};
use crate::{
    catch_up::{NoticePage, Request},
    config::BoardFilter,
    context::Context,
    limits::{
        CATCH_UP_EVERY, CUT_OFF, GOSSIP_WAITING, INVALID_MAX, NOTICE_PACE, NOTICES_A_PAGE,
        PAGE_PACE, PROOF_FRESH, REDIAL_MAX,
    },
    notice::Notice,
    refusal::Refusal,
    store::LinkState,
};

/// The least time between two attempts to connect, and between two checks for gaps that are due.
const SECOND: Duration = Duration::from_secs(1);
/// The addresses of one host that are dialled.
const ADDRESSES_MAX: usize = 4;

/// Why a link stopped working.
enum LinkError {
    /// The connection was established, and the other relay ended it.
    HungUp,
    Failed,
    /// It floods, or sends what no honest relay would.
    Misbehaved,
}

impl From<Refusal> for LinkError {
    fn from(_: Refusal) -> Self {
        Self::Failed
    }
}

/// The task for one linked relay.
pub(super) struct LinkTask {
    context: Arc<Context>,
    url: RelayUrl,
    driver: mpsc::Sender<Command>,
    intake: Intake,
    signals: Arc<Signals>,
    inbox_sender: mpsc::Sender<GossipMessage>,
    inbox: mpsc::Receiver<GossipMessage>,
    state: Option<LinkState>,
    /// How many invalid notices it has sent since it was last cut off.
    invalid_count: usize,
}

/// The key that a relay named, and where it listens.
struct Endpoint {
    peer: PeerId,
    addresses: Vec<Multiaddr>,
}

impl LinkTask {
    pub(super) fn new(
        context: Arc<Context>,
        url: RelayUrl,
        driver: mpsc::Sender<Command>,
        seen: Arc<SeenNotices>,
    ) -> Self {
        let signals = Signals {
            wake: Notify::new(),
            flood: Notify::new(),
            serving: Arc::new(Semaphore::new(1)),
        };
        let intake = Intake::new(Arc::clone(&context), url.clone(), seen);
        let (inbox_sender, inbox) = mpsc::channel(GOSSIP_WAITING);
        Self {
            context,
            url,
            driver,
            intake,
            signals: Arc::new(signals),
            inbox_sender,
            inbox,
            state: None,
            invalid_count: 0,
        }
    }

    /// Keeps the link up, and reconnects with growing pauses. It never returns.
    pub(super) async fn run(mut self) {
        let mut pause = SECOND;
        let mut cut_off_warnings = LogLimiter::default();
        let signals = Arc::clone(&self.signals);
        loop {
            let error = tokio::select! {
                Err(error) = self.connect_and_sync() => error,
                () = signals.flood.notified() => LinkError::Misbehaved,
            };
            let was_linked = self.state == Some(LinkState::Linked);

            // A relay that was linked a moment ago and hangs up may only be stopping. The next
            // attempt shows which.
            let state = match error {
                LinkError::HungUp if !was_linked => LinkState::OneSided,
                _ => LinkState::Unreachable,
            };
            self.set_state(state).await;

            if matches!(error, LinkError::Misbehaved) {
                if let Some(times) = cut_off_warnings.record_occurrence() {
                    tracing::warn!(
                        times,
                        "a linked relay floods or lies, and is cut off for ten minutes"
                    );
                }
                self.cut_off().await;
            }

            pause = if was_linked {
                Duration::ZERO
            } else {
                (2 * pause).clamp(SECOND, REDIAL_MAX)
            };
            // It waits for the pause or for a wake-up, but always for at least a second.
            let _ = tokio::join!(sleep(SECOND), timeout(pause, signals.wake.notified()));
        }
    }

    /// Disconnects the relay, and returns after [`CUT_OFF`].
    async fn cut_off(&mut self) {
        // The driver disconnects a relay whose inbox is closed.
        (self.inbox_sender, self.inbox) = mpsc::channel(GOSSIP_WAITING);
        self.invalid_count = 0;
        sleep(CUT_OFF).await;

        // A flood signal from before the pause must not cut it off again.
        let _ = timeout(Duration::ZERO, self.signals.flood.notified()).await;
    }

    /// Connects, and then catches up and validates gossip until the link breaks.
    async fn connect_and_sync(&mut self) -> Result<(), LinkError> {
        let mut endpoint = self.resolve().await.ok_or(LinkError::Failed)?;
        self.admit(self.describe_peer(endpoint.peer)).await?;

        let mut resolved_at = Instant::now();
        let mut catch_up_at = Instant::now();
        let mut batch = Vec::new();
        let mut ticks = interval(SECOND);
        ticks.set_missed_tick_behavior(tokio::time::MissedTickBehavior::Delay);
        loop {
            if Instant::now() >= catch_up_at {
                self.catch_up(&endpoint).await?;
                catch_up_at = Instant::now() + CATCH_UP_EVERY;
            }

            // The relay's key and address are fetched again each day. Another key ends the link.
            if resolved_at.elapsed() >= PROOF_FRESH {
                endpoint = match self.resolve().await {
                    Some(fresh) if fresh.peer == endpoint.peer => fresh,
                    _ => return Err(LinkError::Failed),
                };
                resolved_at = Instant::now();
            }

            tokio::select! {
                _ = self.inbox.recv_many(&mut batch, NOTICES_A_PAGE) => {
                    self.validate_gossip(std::mem::take(&mut batch)).await?;
                }
                () = self.signals.wake.notified() => catch_up_at = Instant::now(),
                _ = ticks.tick() => self.fill_due_gap(&endpoint).await?,
            }
        }
    }

    /// Asks the relay for its key and its gossip address. `None` if it can't be dialled.
    async fn resolve(&self) -> Option<Endpoint> {
        let access = RelayAccess {
            url: self.url.clone(),
            named_by: NamedBy::Us { proxy: None },
        };
        let (peer, address) = fetch_origin_key(&self.context, access, self.url.clone()).await?;

        let socket = parse_tcp_multiaddr(&address)?;
        let mut sockets: Vec<_> = if socket.ip().is_unspecified() {
            // It listens on all of its addresses, so its own name leads there.
            lookup_host((self.url.host(), socket.port()))
                .await
                .ok()?
                .collect()
        } else {
            vec![socket]
        };

        // The other relay chose these, and must not aim us at this machine or its network.
        sockets.retain(|socket| is_public(socket.ip()) || self.context.outside.is_local(&self.url));
        if sockets.is_empty() {
            return None;
        }

        let addresses = sockets
            .into_iter()
            .take(ADDRESSES_MAX)
            .map(tcp_multiaddr)
            .collect();
        Some(Endpoint { peer, addresses })
    }

    /// Fetches and stores all notices of the linked relay after our cursor, page by page. After
    /// each page it saves the cursor, and the origins whose notices were deferred and must be read
    /// again.
    async fn catch_up(&mut self, endpoint: &Endpoint) -> Result<(), LinkError> {
        let store = self.context.store.clone();
        let url = self.url.clone();
        let mut after = store.read(move |ledger| ledger.link_cursor(&url)).await?;
        loop {
            let (page, verdicts) = self.read_page(endpoint, &after, None).await?;
            let mut deferred_origins = Vec::new();
            for verdict in verdicts {
                if let Verdict::Deferred { origin, .. } = verdict {
                    deferred_origins.push(origin);
                }
            }

            if page.next != after {
                let url = self.url.clone();
                let next = page.next.clone();
                store
                    .write(move |ledger| {
                        ledger.advance_cursor(&url, &after, &next, &deferred_origins)
                    })
                    .await?;
            }
            if !page.more {
                return Ok(());
            }
            after = page.next;
        }
    }

    /// Retries one gap whose time has come, if there is one. A gap is a range of one origin's
    /// notices that could not be accepted earlier. It stays, from the first page that is still
    /// deferred, until all are settled.
    async fn fill_due_gap(&mut self, endpoint: &Endpoint) -> Result<(), LinkError> {
        let store = self.context.store.clone();
        let url = self.url.clone();
        let due_gap = store.read(move |ledger| ledger.next_due_gap(&url)).await?;
        let Some((origin, mut after)) = due_gap else {
            return Ok(());
        };

        // The cursor before the first page that still has a deferred notice.
        let mut remaining_gap = None;
        loop {
            let (page, verdicts) = self
                .read_page(endpoint, &after, Some(origin.clone()))
                .await?;
            let has_deferred = verdicts
                .iter()
                .any(|verdict| matches!(verdict, Verdict::Deferred { .. }));
            let is_origin_deferred = verdicts
                .iter()
                .any(|verdict| matches!(verdict, Verdict::Deferred { is_all: true, .. }));

            if has_deferred {
                remaining_gap.get_or_insert(after);
            }
            if !page.more || is_origin_deferred {
                break;
            }
            after = page.next;
        }

        let url = self.url.clone();
        store
            .write(move |ledger| ledger.update_gap(&url, &origin, remaining_gap))
            .await?;
        Ok(())
    }

    /// Fetches the page of notices after the cursor `after`, of one `origin` or of all, and stores
    /// the valid ones. Returns the page and a verdict for each notice. The first page that arrives
    /// marks the link as working.
    async fn read_page(
        &mut self,
        endpoint: &Endpoint,
        after: &str,
        origin: Option<RelayUrl>,
    ) -> Result<(NoticePage, Vec<Verdict>), LinkError> {
        let BoardFilter {
            countries,
            categories,
        } = self.context.config.carried.clone();
        let began = Instant::now();
        let request = Request::Read {
            after: after.to_owned(),
            origin,
            countries,
            categories,
        };
        let bytes = self.request(endpoint, request).await?;
        let page = NoticePage::decode_checked(&bytes)
            .filter(|page| page.relay == self.url)
            .ok_or(LinkError::Failed)?;

        if self.state != Some(LinkState::Linked) {
            let confirmed = LinkedPeer {
                is_confirmed: true,
                ..self.describe_peer(endpoint.peer)
            };
            self.admit(confirmed).await?;
            self.set_state(LinkState::Linked).await;
        }

        let notices: Vec<&[u8]> = page.notices.iter().map(|bytes| bytes.as_slice()).collect();
        let verdicts = self.ingest(&notices).await?;
        sleep_until(began + PAGE_PACE).await;
        Ok((page, verdicts))
    }

    /// Sends a request through the driver, and waits for the answer.
    async fn request(&self, endpoint: &Endpoint, request: Request) -> Result<Vec<u8>, LinkError> {
        let (reply, outcome) = oneshot::channel();
        let addresses = endpoint.addresses.clone();
        self.send(Command::Request(endpoint.peer, addresses, request, reply))
            .await?;

        match outcome.await {
            Ok(Ok(bytes)) => Ok(bytes),
            Ok(Err(OutboundFailure::ConnectionClosed | OutboundFailure::Io(_))) => {
                Err(LinkError::HungUp)
            }
            Ok(Err(_)) | Err(_) => Err(LinkError::Failed),
        }
    }

    /// Validates and stores a batch of gossiped notices, and lets gossipsub forward only those that
    /// are newly stored. A deferred notice comes again with catching up.
    async fn validate_gossip(&mut self, batch: Vec<GossipMessage>) -> Result<(), LinkError> {
        let (misrouted, batch): (Vec<_>, Vec<_>) = batch.into_iter().partition(is_in_wrong_topic);
        self.invalid_count += misrouted.len();
        for message in misrouted {
            self.send(Command::Validate(
                message.id,
                message.from,
                MessageAcceptance::Ignore,
            ))
            .await?;
        }

        let notices: Vec<&[u8]> = batch
            .iter()
            .map(|message| message.bytes.as_slice())
            .collect();
        let verdicts = self.ingest(&notices).await?;

        for (message, verdict) in batch.into_iter().zip(verdicts) {
            let acceptance = match verdict {
                Verdict::Stored => MessageAcceptance::Accept,
                _ => MessageAcceptance::Ignore,
            };
            self.send(Command::Validate(message.id, message.from, acceptance))
                .await?;
        }
        Ok(())
    }

    /// Validates and stores notices at a limited rate. Too many invalid ones break the link.
    async fn ingest(&mut self, notices: &[&[u8]]) -> Result<Vec<Verdict>, LinkError> {
        let earliest_end = Instant::now() + NOTICE_PACE * notices.len() as u32;
        let verdicts = self.intake.ingest(notices).await?;

        self.invalid_count += verdicts
            .iter()
            .filter(|verdict| **verdict == Verdict::Invalid)
            .count();
        if self.invalid_count >= INVALID_MAX {
            return Err(LinkError::Misbehaved);
        }

        sleep_until(earliest_end).await;
        Ok(verdicts)
    }

    /// The driver's entry for this link, with a key that is not confirmed yet.
    fn describe_peer(&self, peer: PeerId) -> LinkedPeer {
        LinkedPeer {
            peer,
            is_confirmed: false,
            inbox: self.inbox_sender.clone(),
            signals: Arc::clone(&self.signals),
        }
    }

    /// Has the swarm's task accept connections from this linked relay.
    async fn admit(&self, linked_peer: LinkedPeer) -> Result<(), LinkError> {
        self.send(Command::Admit(self.url.clone(), linked_peer))
            .await
    }

    async fn send(&self, command: Command) -> Result<(), LinkError> {
        self.driver
            .send(command)
            .await
            .map_err(|_| LinkError::Failed)
    }

    /// Stores a changed state, which the operator's commands show.
    async fn set_state(&mut self, state: LinkState) {
        if self.state == Some(state) {
            return;
        }
        self.state = Some(state);

        let url = self.url.clone();
        // The store logs a failure.
        let _ = self
            .context
            .store
            .write(move |ledger| ledger.set_link_state(&url, state))
            .await;
    }
}

/// Whether a notice came in the topic of another board than its own.
fn is_in_wrong_topic(message: &GossipMessage) -> bool {
    Notice::decode(&message.bytes)
        .is_ok_and(|notice| board_topic(&notice.statement.board).hash() != message.topic)
}
