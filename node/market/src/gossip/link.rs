//! One linked market: finding it, catching up with it, and judging its gossip.
//!
//! Each link is a task of its own with one batch at the database at a time, so a market that floods
//! or stalls holds up only itself. Its cursor moves past notices that must be put off. A gap
//! remembers where they began, and only that origin's notices are read again from there.

use std::{sync::Arc, time::Duration};

use allod_core::log_limiter::LogLimiter;
use allod_protocol::model::{
    address::is_public,
    codec::Coded,
    market::{MarketAccess, MarketUrl, NamedBy},
};
use libp2p::{Multiaddr, PeerId, gossipsub::MessageAcceptance, request_response::OutboundFailure};
use tokio::{
    net::lookup_host,
    sync::{Notify, Semaphore, mpsc, oneshot},
    time::{Instant, interval, sleep, sleep_until, timeout},
};

use super::{
    driver::{Command, Heard, Seat, Signals},
    intake::{Intake, Seen, Verdict, introduce},
    swarm::{multiaddr_of, socket_of, topic},
};
use crate::{
    catch_up::{NoticePage, Request},
    config::Carried,
    context::Context,
    limits::{
        CATCH_UP_EVERY, CUT_OFF, GOSSIP_WAITING, INVALID_MAX, NOTICE_PACE, NOTICES_A_PAGE,
        PAGE_PACE, PROOF_FRESH, REDIAL_MAX,
    },
    notice::Notice,
    refusal::Refusal,
    store::LinkState,
};

/// The least time between two tries to connect, and between two looks for gaps that are due.
const SECOND: Duration = Duration::from_secs(1);
/// The addresses of one host that are dialled.
const ADDRESSES_MAX: usize = 4;

/// Why a link stopped working.
enum Broken {
    /// The connection stood, and the other market ended it.
    HungUp,
    Failed,
    /// It floods, or sends what no honest market would.
    Misbehaved,
}

impl From<Refusal> for Broken {
    fn from(_: Refusal) -> Self {
        Self::Failed
    }
}

pub(super) struct Link {
    context: Arc<Context>,
    url: MarketUrl,
    driver: mpsc::Sender<Command>,
    intake: Intake,
    signals: Arc<Signals>,
    heard: (mpsc::Sender<Heard>, mpsc::Receiver<Heard>),
    state: Option<LinkState>,
    invalid: usize,
}

/// The key that a market named, and where it listens.
type Place = (PeerId, Vec<Multiaddr>);

impl Link {
    pub(super) fn new(
        context: Arc<Context>,
        url: MarketUrl,
        driver: mpsc::Sender<Command>,
        seen: Arc<Seen>,
    ) -> Self {
        let signals = Signals {
            wake: Notify::new(),
            flood: Notify::new(),
            serving: Arc::new(Semaphore::new(1)),
        };
        let intake = Intake::new(Arc::clone(&context), url.clone(), seen);
        let heard = mpsc::channel(GOSSIP_WAITING);
        Self {
            context,
            url,
            driver,
            intake,
            signals: Arc::new(signals),
            heard,
            state: None,
            invalid: 0,
        }
    }

    pub(super) async fn run(mut self) {
        let mut pause = SECOND;
        let mut cut_off = LogLimiter::default();
        let signals = Arc::clone(&self.signals);
        loop {
            let broken = tokio::select! {
                Err(broken) = self.work() => broken,
                () = signals.flood.notified() => Broken::Misbehaved,
            };
            let was_linked = self.state == Some(LinkState::Linked);

            // A market that was linked a moment ago and hangs up may only be stopping. The next try
            // tells.
            let is_refused = matches!(broken, Broken::HungUp) && !was_linked;
            self.note(if is_refused {
                LinkState::OneSided
            } else {
                LinkState::Unreachable
            })
            .await;
            if matches!(broken, Broken::Misbehaved) {
                if let Some(times) = cut_off.count() {
                    tracing::warn!(
                        times,
                        "a linked market floods or lies, and is cut off for ten minutes"
                    );
                }
                self.heard = mpsc::channel(GOSSIP_WAITING);
                self.invalid = 0;
                sleep(CUT_OFF).await;
                let _ = timeout(Duration::ZERO, signals.flood.notified()).await;
            }

            pause = if was_linked {
                Duration::ZERO
            } else {
                (2 * pause).clamp(SECOND, REDIAL_MAX)
            };
            let _ = tokio::join!(sleep(SECOND), timeout(pause, signals.wake.notified()));
        }
    }

    /// Connects, and works until the link breaks.
    async fn work(&mut self) -> Result<(), Broken> {
        let mut place = self.find().await.ok_or(Broken::Failed)?;
        self.admit(place.0, false).await?;
        let mut found = Instant::now();
        let mut due = Instant::now();
        let mut ticks = interval(SECOND);
        let mut batch = Vec::new();
        ticks.set_missed_tick_behavior(tokio::time::MissedTickBehavior::Delay);
        loop {
            if Instant::now() >= due {
                self.catch_up(&place).await?;
                due = Instant::now() + CATCH_UP_EVERY;
            }

            if found.elapsed() >= PROOF_FRESH {
                let same = |new: &Place| new.0 == place.0;
                place = self.find().await.filter(same).ok_or(Broken::Failed)?;
                found = Instant::now();
            }

            tokio::select! {
                _ = self.heard.1.recv_many(&mut batch, NOTICES_A_PAGE) => self.judge(std::mem::take(&mut batch)).await?,
                () = self.signals.wake.notified() => due = Instant::now(),
                _ = ticks.tick() => self.fill_a_gap(&place).await?,
            }
        }
    }

    async fn find(&self) -> Option<Place> {
        let access = MarketAccess {
            url: self.url.clone(),
            named_by: NamedBy::Us { proxy: None },
        };
        let (peer, address) = introduce(&self.context, access, self.url.clone()).await?;
        let socket = socket_of(&address)?;
        let mut sockets = vec![socket];
        if socket.ip().is_unspecified() {
            // It listens on all of its addresses, so its own name leads there.
            sockets = lookup_host((self.url.host(), socket.port()))
                .await
                .ok()?
                .collect();
        }

        // The other market chose these, and must not aim us at this machine or its network.
        sockets.retain(|socket| is_public(socket.ip()) || self.context.outside.is_here(&self.url));
        (!sockets.is_empty()).then(|| {
            (
                peer,
                sockets
                    .into_iter()
                    .take(ADDRESSES_MAX)
                    .map(multiaddr_of)
                    .collect(),
            )
        })
    }

    async fn catch_up(&mut self, place: &Place) -> Result<(), Broken> {
        let url = self.url.clone();
        let mut after = self
            .context
            .store
            .look(move |ledger| ledger.link_cursor(&url))
            .await?;
        loop {
            let (page, verdicts) = self.read(place, &after, None).await?;
            let put_off = verdicts.into_iter().filter_map(|verdict| match verdict {
                Verdict::PutOff { origin, .. } => Some(origin),
                _ => None,
            });
            let url = self.url.clone();
            let next = page.next.clone();
            let put_off = put_off.collect::<Vec<_>>();
            if next != after {
                self.context
                    .store
                    .change(move |ledger| ledger.advance(&url, &after, &next, &put_off))
                    .await?;
            }
            if !page.more {
                return Ok(());
            }
            after = page.next;
        }
    }

    /// Reads one origin's notices again, if a gap is due.
    async fn fill_a_gap(&mut self, place: &Place) -> Result<(), Broken> {
        let url = self.url.clone();
        let Some((origin, mut after)) = self
            .context
            .store
            .look(move |ledger| ledger.gap_due(&url))
            .await?
        else {
            return Ok(());
        };

        let mut left = None;
        loop {
            let (page, verdicts) = self.read(place, &after, Some(origin.clone())).await?;
            if verdicts
                .iter()
                .any(|verdict| matches!(verdict, Verdict::PutOff { .. }))
            {
                left.get_or_insert(after);
            }

            if !page.more
                || verdicts
                    .iter()
                    .any(|verdict| matches!(verdict, Verdict::PutOff { is_all: true, .. }))
            {
                let url = self.url.clone();
                return Ok(self
                    .context
                    .store
                    .change(move |ledger| ledger.note_gap(&url, &origin, left))
                    .await?);
            }
            after = page.next;
        }
    }

    /// Fetches one page, and takes in its notices.
    async fn read(
        &mut self,
        place: &Place,
        after: &str,
        origin: Option<MarketUrl>,
    ) -> Result<(NoticePage, Vec<Verdict>), Broken> {
        let Carried {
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
        let (reply, outcome) = oneshot::channel();
        self.tell(Command::Ask(place.0, place.1.clone(), request, reply))
            .await?;

        let bytes =
            outcome
                .await
                .map_err(|_| Broken::Failed)?
                .map_err(|failure| match failure {
                    OutboundFailure::ConnectionClosed | OutboundFailure::Io(_) => Broken::HungUp,
                    _ => Broken::Failed,
                })?;

        let page = NoticePage::read(&bytes)
            .filter(|page| page.market == self.url)
            .ok_or(Broken::Failed)?;
        if self.state != Some(LinkState::Linked) {
            self.admit(place.0, true).await?;
            self.note(LinkState::Linked).await;
        }

        let verdicts = self
            .take(
                &page
                    .notices
                    .iter()
                    .map(|bytes| bytes.as_slice())
                    .collect::<Vec<_>>(),
            )
            .await?;
        sleep_until(began + PAGE_PACE).await;
        Ok((page, verdicts))
    }

    /// Lets gossipsub forward what is newly stored. What is put off comes again with catching up.
    async fn judge(&mut self, batch: Vec<Heard>) -> Result<(), Broken> {
        let (astray, batch): (Vec<_>, Vec<_>) = batch.into_iter().partition(|heard| {
            Notice::decode(&heard.bytes)
                .is_ok_and(|notice| topic(&notice.statement.board).hash() != heard.topic)
        });
        self.invalid += astray.len();
        for heard in astray {
            self.tell(Command::Judge(
                heard.id,
                heard.from,
                MessageAcceptance::Ignore,
            ))
            .await?;
        }

        let verdicts = self
            .take(
                &batch
                    .iter()
                    .map(|heard| heard.bytes.as_slice())
                    .collect::<Vec<_>>(),
            )
            .await?;

        for (heard, verdict) in batch.into_iter().zip(verdicts) {
            let verdict = if verdict == Verdict::Stored {
                MessageAcceptance::Accept
            } else {
                MessageAcceptance::Ignore
            };
            self.tell(Command::Judge(heard.id, heard.from, verdict))
                .await?;
        }
        Ok(())
    }

    async fn take(&mut self, batch: &[&[u8]]) -> Result<Vec<Verdict>, Broken> {
        let paced = Instant::now() + NOTICE_PACE * batch.len() as u32;
        let verdicts = self.intake.take(batch).await?;
        self.invalid += verdicts
            .iter()
            .filter(|verdict| **verdict == Verdict::Invalid)
            .count();
        if self.invalid >= INVALID_MAX {
            return Err(Broken::Misbehaved);
        }

        sleep_until(paced).await;
        Ok(verdicts)
    }

    async fn admit(&self, peer: PeerId, is_confirmed: bool) -> Result<(), Broken> {
        let seat = Seat {
            peer,
            is_confirmed,
            heard: self.heard.0.clone(),
            signals: Arc::clone(&self.signals),
        };
        self.tell(Command::Admit(self.url.clone(), seat)).await
    }

    async fn tell(&self, command: Command) -> Result<(), Broken> {
        self.driver.send(command).await.map_err(|_| Broken::Failed)
    }

    async fn note(&mut self, state: LinkState) {
        if self.state.replace(state) != Some(state) {
            let url = self.url.clone();
            // The store logs a failure.
            let _ = self
                .context
                .store
                .change(move |ledger| ledger.note_link(&url, state))
                .await;
        }
    }
}
