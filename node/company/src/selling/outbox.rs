//! Posts offers, quotes and withdrawals to markets, and tries again until each market has them.
//!
//! The engine stores what is still to be posted, so nothing is lost at a restart. This module
//! remembers only what went wrong, and when to try again. A wish can name any market, so a silent
//! one holds up no other.

use std::{
    collections::{BTreeMap, HashMap},
    sync::{Arc, Mutex},
    time::Duration,
};

use allod_app::{markets::own_markets::WAIT_MAX, server::Api};
use allod_core::{
    failure::Failure,
    market::{
        client::{MarketClient, MarketError},
        json::ProblemCode,
    },
    system::locked,
};
use allod_protocol::{
    exchanges::offers::{
        ListChoiceBoxes, ListPostings, ListPostingsOf, PostAgain, Posting, RecordPostResult, Target,
    },
    model::market::{Board, BoardKind, BoxSecret, MarketAccess, MarketUrl, NamedBy, OfferId},
};
use futures::{StreamExt, stream};
use tokio::{
    sync::watch,
    time::{Instant, sleep_until, timeout},
};

/// How often the engine is asked although nothing happened. A new domain is noticed this way.
pub const LOOK_EVERY: Duration = Duration::from_secs(60);
/// The pause after a first failure. It doubles with each further one.
const RETRY_FIRST: Duration = Duration::from_secs(2);
/// The longest pause for a silent market of our own, and for any other error.
const RETRY_OURS_MAX: Duration = Duration::from_secs(30);
const RETRY_MAX: Duration = Duration::from_secs(900);
/// All is posted again this often, in case a market went back to a backup that has our box.
const AGAIN_EVERY: Duration = Duration::from_secs(86_400);
/// The markets that are called at once. Each call takes a thread.
const MARKETS_AT_ONCE: usize = 16;
/// The most retries that are remembered.
const RETRIES_MAX: usize = 4_096;

/// The state of posting.
#[derive(Default)]
pub struct Outbox {
    /// A market that is silent, or its refusal of one offer.
    retries: Mutex<HashMap<(MarketUrl, Option<OfferId>), Retry>>,
    /// Our box for choices at each market where we sell.
    boxes: Mutex<BTreeMap<MarketUrl, Arc<tokio::sync::Mutex<OwnBox>>>>,
    /// Wakes the background when there may be something new to post.
    woken: watch::Sender<()>,
    /// Wakes those who wait for our first box, which comes with the first signed offer.
    pub signed: watch::Sender<()>,
}

#[derive(Clone, Copy)]
struct Retry {
    /// The id of its error.
    id: &'static str,
    pause: Duration,
    until: Instant,
}

#[derive(Default)]
struct OwnBox {
    is_open: bool,
    /// When all was last marked to be posted there again.
    posted_again: Option<Instant>,
}

impl Outbox {
    pub fn forget(&self) {
        locked(&self.retries).clear();
        locked(&self.boxes).clear();
    }

    /// The id of the error that keeps an offer from a market.
    pub fn problem(&self, offer: OfferId, market: &MarketUrl) -> Option<&'static str> {
        self.retry(offer, market).map(|retry| retry.id)
    }

    fn retry(&self, offer: OfferId, market: &MarketUrl) -> Option<Retry> {
        let retries = locked(&self.retries);
        let both = [None, Some(offer)].map(|offer| retries.get(&(market.clone(), offer)).copied());
        both.into_iter().flatten().max_by_key(|retry| retry.until)
    }

    fn set_back(&self, key: (MarketUrl, Option<OfferId>), id: &'static str, most: Duration) {
        let mut retries = locked(&self.retries);
        let now = Instant::now();
        let pause = retries
            .remove(&key)
            .map_or(RETRY_FIRST, |last| (last.pause * 2).min(most));
        if retries.len() >= RETRIES_MAX {
            retries.retain(|_, retry| retry.until > now);
        }

        if retries.len() < RETRIES_MAX {
            retries.insert(
                key,
                Retry {
                    id,
                    pause,
                    until: now + pause,
                },
            );
        }
    }

    /// Opens our box for choices. `renews` calls the market even if the box was open.
    ///
    /// A market that did not have the box has lost our offers too, so they are posted again.
    pub async fn open(
        &self,
        api: &Api,
        client: &MarketClient,
        secret: &BoxSecret,
        renews: bool,
    ) -> Result<(), MarketError> {
        let own = Arc::clone(locked(&self.boxes).entry(client.url().clone()).or_default());
        let mut own = own.lock().await;
        if own.is_open && !renews {
            return Ok(());
        }

        own.is_open = false;
        let is_lost = client.open_box(secret).await?.created;
        if is_lost
            || own
                .posted_again
                .is_none_or(|last| last.elapsed() >= AGAIN_EVERY)
        {
            api.run(PostAgain(client.url().clone()))
                .await
                .map_err(|_| MarketError::Unreachable)?;
            own.posted_again = Some(Instant::now());
        }

        own.is_open = true;
        locked(&self.retries).remove(&(client.url().clone(), None));
        self.woken.send_replace(());
        Ok(())
    }

    /// Posts to all markets side by side. Returns a refusal that is final, if there was one.
    async fn post_all(&self, api: &Api, postings: Vec<Posting>) -> Option<Failure> {
        if postings.is_empty() {
            return None;
        }

        self.signed.send_replace(());
        let boxes = api.output(ListChoiceBoxes).await.ok()?;
        let mut by_market = BTreeMap::<MarketAccess, Vec<Posting>>::new();
        for posting in postings {
            by_market
                .entry(posting.market.clone())
                .or_default()
                .push(posting);
        }

        let mut calls = Vec::new();
        for (market, postings) in by_market {
            let own_box = boxes
                .iter()
                .find(|(ours, _)| *ours == market)
                .map(|(_, secret)| secret);
            calls.push((
                own_box.is_none(),
                self.post_at(api, api.markets().get(&market), own_box, postings),
            ));
        }

        calls.sort_by_key(|(is_foreign, _)| *is_foreign);
        let calls = Vec::from_iter(calls.into_iter().map(|(_, call)| call));
        let refusals: Vec<_> = stream::iter(calls)
            .buffer_unordered(MARKETS_AT_ONCE)
            .collect()
            .await;
        refusals.into_iter().flatten().next()
    }

    async fn post_at(
        &self,
        api: &Api,
        client: MarketClient,
        own: Option<&BoxSecret>,
        all: Vec<Posting>,
    ) -> Option<Failure> {
        let market = client.url();
        let mut refusal = None;
        for posting in all {
            if self
                .retry(posting.offer, market)
                .is_some_and(|retry| retry.until > Instant::now())
            {
                continue;
            }

            // A choice must find the box that the offer names.
            let opened = match own {
                Some(secret) => self.open(api, &client, secret, false).await,
                None => Ok(()),
            };
            let outcome = match opened {
                Ok(()) => send(&client, &posting).await,
                Err(error) => {
                    self.set_back(
                        (market.clone(), None),
                        error.to_failure(market).id,
                        RETRY_OURS_MAX,
                    );
                    break;
                }
            };
            refusal = self.note(api, posting, outcome).await.or(refusal);
        }
        refusal
    }

    async fn note(
        &self,
        api: &Api,
        posting: Posting,
        outcome: Result<(), MarketError>,
    ) -> Option<Failure> {
        let market = posting.market.url.clone();
        let offer = posting.offer;
        let Err(error) = outcome else {
            locked(&self.retries)
                .retain(|(at, of), _| *at != market || of.is_some_and(|of| of != offer));
            // If this is refused, the same bytes are posted again, which changes nothing.
            let _ = api.run(RecordPostResult::Stored(posting)).await;
            return None;
        };

        if is_final(&posting.to, &error) {
            let _ = api.run(RecordPostResult::Refused(posting)).await;
            // A wish's box is closed with it.
            let is_gone = matches!(
                error,
                MarketError::Refused {
                    code: ProblemCode::NotFound,
                    ..
                }
            );
            let over = MarketError::Refused {
                code: ProblemCode::Over,
                limit: None,
            };
            return Some(if is_gone { over } else { error }.to_failure(&market));
        }

        let refused = matches!(error, MarketError::Refused { .. }).then_some(offer);
        let is_ours_silent = refused.is_none() && posting.market.named_by != NamedBy::Others;
        let id = error.to_failure(&market).id;
        self.set_back(
            (market, refused),
            id,
            if is_ours_silent {
                RETRY_OURS_MAX
            } else {
                RETRY_MAX
            },
        );
        None
    }

    /// When the next retry is due.
    fn next_try(&self, since: Instant) -> Option<Instant> {
        locked(&self.retries)
            .values()
            .map(|retry| retry.until)
            .filter(|until| *until > since)
            .min()
    }
}

async fn send(
    client: &MarketClient,
    Posting { to, post, .. }: &Posting,
) -> Result<(), MarketError> {
    let posted = match to {
        Target::Board(category, area) => {
            client
                .post_to_board(
                    &Board::new(BoardKind::Offers, *category, area),
                    post.clone(),
                    None,
                )
                .await
        }
        Target::Box(name) => client.post_to_box(*name, post.clone()).await,
    };
    posted.map(drop)
}

/// Whether trying again is of no use. A standing offer keeps waiting for its market, so that its
/// screen can say why.
fn is_final(to: &Target, error: &MarketError) -> bool {
    match error {
        MarketError::Refused {
            code: ProblemCode::Over,
            ..
        } => true,
        MarketError::Refused {
            code: ProblemCode::Unproven | ProblemCode::Failed,
            ..
        }
        | MarketError::Unreachable
        | MarketError::NotAMarket => false,
        MarketError::Refused { .. } | MarketError::NotAllowed => matches!(to, Target::Box(_)),
    }
}

/// Posts one offer at once, and waits at most [`WAIT_MAX`] for that. Returns a refusal that is
/// final, if one came.
pub async fn post_now(api: &Api, offer: OfferId) -> Option<Failure> {
    let api = api.clone();
    let posting = tokio::spawn(async move {
        let outbox = api.state::<Outbox>();
        let postings = api.output(ListPostingsOf(offer)).await.ok()?;
        let refusal = outbox.post_all(&api, postings).await;
        outbox.woken.send_replace(());
        refusal
    });
    timeout(WAIT_MAX, posting).await.ok()?.ok()?
}

/// Posts all that waits. It never returns.
pub async fn keep_posting(api: &Api) {
    let outbox = api.state::<Outbox>();
    // Another shard may publish or withdraw an offer.
    let mut woken = outbox.woken.subscribe();
    let mut shared = api.event_buffer().changes.subscribe_shared_items();
    loop {
        woken.mark_unchanged();
        let began = Instant::now();
        let mut after = None;
        while let Ok((postings, next)) = api.output(ListPostings(after)).await {
            outbox.post_all(api, postings).await;
            after = next;
            if after.is_none() {
                break;
            }
        }

        let latest = began + LOOK_EVERY;
        tokio::select! {
            _ = woken.changed() => {}
            Ok(()) = shared.changed() => {}
            () = sleep_until(outbox.next_try(began).map_or(latest, |next| next.min(latest))) => {}
        }
    }
}
