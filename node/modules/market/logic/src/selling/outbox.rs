//! Posts offers, quotes and withdrawals to relays, and tries again until each relay has them.
//!
//! The engine stores what is still to be posted, so nothing is lost at a restart. This module
//! remembers only what went wrong, and when to try again. A quote request can name any relay, so a
//! silent one holds up no other.

use std::{
    collections::{BTreeMap, HashMap},
    sync::{Arc, Mutex},
    time::Duration,
};

use allod_handlers::{relays::own_relays::WAIT_MAX, server::Api};
use allod_protocol::{
    exchanges::offers::{
        ListChoiceMailboxes, ListPostings, ListPostingsOf, PostAgain, Posting, RecordPostResult,
        Target,
    },
    model::{
        backoff::Backoff,
        relay::{Board, BoardKind, MailboxSecret, NamedBy, OfferId, RelayAccess, RelayUrl},
    },
};
use allod_runtime::{
    failure::Failure,
    relay::{
        client::{RelayClient, RelayError},
        json::ProblemCode,
    },
    system::locked,
};
use futures::{StreamExt, stream};
use tokio::{
    sync::watch,
    time::{Instant, sleep_until, timeout},
};

/// How often the engine is polled although nothing happened. A new domain is noticed this way.
pub const POLL_INTERVAL: Duration = Duration::from_secs(60);
/// The pauses for a silent relay of our own, and for any other error.
const RETRY_OWN_RELAY: Backoff = Backoff::new(Duration::from_secs(2), Duration::from_secs(30));
const RETRY: Backoff = Backoff::new(Duration::from_secs(2), Duration::from_mins(15));
/// All is posted again this often, in case a relay went back to a backup that has our mailbox.
const REPOST_INTERVAL: Duration = Duration::from_secs(86_400);
/// The relays that are called at once. Each call takes a thread.
const CONCURRENT_RELAYS_MAX: usize = 16;
/// The most retries that are remembered.
const RETRIES_MAX: usize = 4_096;

/// The state of posting.
#[derive(Default)]
pub struct Outbox {
    /// The failures by relay and offer. Without an offer, the whole relay is silent.
    retries: Mutex<HashMap<(RelayUrl, Option<OfferId>), Retry>>,
    /// Our mailbox for choices at each relay where we sell.
    mailboxes: Mutex<BTreeMap<RelayUrl, Arc<tokio::sync::Mutex<OwnMailbox>>>>,
    /// Wakes the background when there may be something new to post.
    wake_up: watch::Sender<()>,
    /// Wakes those who wait for our first mailbox, which comes with the first signed offer.
    pub offer_signed: watch::Sender<()>,
}

/// A failure to post, and when to try again.
#[derive(Clone, Copy)]
struct Retry {
    /// The id of its error.
    error_id: &'static str,
    pause: Duration,
    retry_at: Instant,
}

#[derive(Default)]
struct OwnMailbox {
    is_open: bool,
    /// When all was last marked to be posted there again.
    reposted_at: Option<Instant>,
}

/// When [`Outbox::open_mailbox`] calls the relay.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum MailboxCheck {
    /// Only if the mailbox is not known to be open.
    UnlessOpen,
    /// In any case, which renews the mailbox.
    Always,
}

impl Outbox {
    /// Forgets all failures, and which mailboxes are open.
    pub fn clear(&self) {
        locked(&self.retries).clear();
        locked(&self.mailboxes).clear();
    }

    /// The id of the error that keeps an offer from a relay.
    pub fn blocking_error(&self, offer: OfferId, relay: &RelayUrl) -> Option<&'static str> {
        self.pending_retry(offer, relay).map(|retry| retry.error_id)
    }

    /// The failure of the whole relay or of this offer, whichever delays the offer longer.
    fn pending_retry(&self, offer: OfferId, relay: &RelayUrl) -> Option<Retry> {
        let retries = locked(&self.retries);
        let of_relay = retries.get(&(relay.clone(), None));
        let of_offer = retries.get(&(relay.clone(), Some(offer)));
        of_relay
            .into_iter()
            .chain(of_offer)
            .max_by_key(|retry| retry.retry_at)
            .copied()
    }

    /// Records a failure, and doubles the pause before the next try.
    fn back_off(&self, key: (RelayUrl, Option<OfferId>), id: &'static str, backoff: Backoff) {
        let mut retries = locked(&self.retries);
        let now = Instant::now();
        let pause = retries
            .remove(&key)
            .map_or(backoff.first, |last| backoff.next(last.pause));
        if retries.len() >= RETRIES_MAX {
            retries.retain(|_, retry| retry.retry_at > now);
        }

        if retries.len() < RETRIES_MAX {
            retries.insert(
                key,
                Retry {
                    error_id: id,
                    pause,
                    retry_at: now + pause,
                },
            );
        }
    }

    /// Forgets the failures of a relay as a whole, and those of this offer there.
    fn clear_retries(&self, relay: RelayUrl, offer: OfferId) {
        let mut retries = locked(&self.retries);
        retries.remove(&(relay.clone(), None));
        retries.remove(&(relay, Some(offer)));
    }

    /// Opens our mailbox for choices.
    ///
    /// A relay that did not have the mailbox has lost our offers too, so they are posted again.
    pub async fn open_mailbox(
        &self,
        api: &Api,
        client: &RelayClient,
        secret: &MailboxSecret,
        check: MailboxCheck,
    ) -> Result<(), RelayError> {
        let own_mailbox = Arc::clone(
            locked(&self.mailboxes)
                .entry(client.url().clone())
                .or_default(),
        );
        let mut own_mailbox = own_mailbox.lock().await;
        if own_mailbox.is_open && check == MailboxCheck::UnlessOpen {
            return Ok(());
        }

        own_mailbox.is_open = false;
        let was_lost = client.open_mailbox(secret).await?.created;
        let is_repost_due = own_mailbox
            .reposted_at
            .is_none_or(|last| last.elapsed() >= REPOST_INTERVAL);
        if was_lost || is_repost_due {
            api.run(PostAgain(client.url().clone()))
                .await
                .map_err(|_| RelayError::Unreachable)?;
            own_mailbox.reposted_at = Some(Instant::now());
        }

        own_mailbox.is_open = true;
        locked(&self.retries).remove(&(client.url().clone(), None));
        self.wake_up.send_replace(());
        Ok(())
    }

    /// Posts to all relays concurrently. Returns a refusal that is final, if there was one.
    async fn post_all(&self, api: &Api, postings: Vec<Posting>) -> Option<Failure> {
        if postings.is_empty() {
            return None;
        }

        self.offer_signed.send_replace(());
        let mailboxes = api.output(ListChoiceMailboxes).await.ok()?;
        let mut by_relay = BTreeMap::<RelayAccess, Vec<Posting>>::new();
        for posting in postings {
            by_relay
                .entry(posting.relay.clone())
                .or_default()
                .push(posting);
        }

        let mut calls = Vec::new();
        let mut foreign_calls = Vec::new();
        for (relay, postings) in by_relay {
            let own_mailbox = mailboxes
                .iter()
                .find(|(own_relay, _)| *own_relay == relay)
                .map(|(_, secret)| secret);
            let call = self.post_to_relay(api, api.relays().get(&relay), own_mailbox, postings);
            match own_mailbox {
                Some(_) => calls.push(call),
                None => foreign_calls.push(call),
            }
        }

        // Our own relays go first, so that the ones named in quote requests can't delay them.
        calls.append(&mut foreign_calls);
        let refusals: Vec<_> = stream::iter(calls)
            .buffer_unordered(CONCURRENT_RELAYS_MAX)
            .collect()
            .await;
        refusals.into_iter().flatten().next()
    }

    /// Posts to one relay, in order. `own_mailbox` is our mailbox there, if we sell there. Returns
    /// a refusal that is final, if there was one.
    async fn post_to_relay(
        &self,
        api: &Api,
        client: RelayClient,
        own_mailbox: Option<&MailboxSecret>,
        postings: Vec<Posting>,
    ) -> Option<Failure> {
        let relay = client.url();
        let mut refusal = None;
        for posting in postings {
            let retry = self.pending_retry(posting.offer, relay);
            if retry.is_some_and(|retry| retry.retry_at > Instant::now()) {
                continue;
            }

            // A choice must find the mailbox that the offer names.
            if let Some(secret) = own_mailbox
                && let Err(error) = self
                    .open_mailbox(api, &client, secret, MailboxCheck::UnlessOpen)
                    .await
            {
                let error_id = error.to_failure(relay).id;
                self.back_off((relay.clone(), None), error_id, RETRY_OWN_RELAY);
                break;
            }

            let outcome = send_posting(&client, &posting).await;
            refusal = self.record_outcome(api, posting, outcome).await.or(refusal);
        }
        refusal
    }

    /// Reports a post that was stored or finally refused to the engine, or else schedules a retry.
    /// Returns the final refusal.
    async fn record_outcome(
        &self,
        api: &Api,
        posting: Posting,
        outcome: Result<(), RelayError>,
    ) -> Option<Failure> {
        let relay = posting.relay.url.clone();
        let offer = posting.offer;
        let Err(error) = outcome else {
            self.clear_retries(relay, offer);
            // If this is refused, the same bytes are posted again, which changes nothing.
            let _ = api.run(RecordPostResult::Stored(posting)).await;
            return None;
        };

        if is_final(&posting.to, &error) {
            let _ = api.run(RecordPostResult::Refused(posting)).await;
            // Closing a quote request closes its mailbox, so a missing mailbox means that the
            // request is over.
            let error = match error {
                RelayError::Refused {
                    code: ProblemCode::NotFound,
                    ..
                } => RelayError::Refused {
                    code: ProblemCode::Over,
                    limit: None,
                },
                other => other,
            };
            return Some(error.to_failure(&relay));
        }

        // A refusal delays only this offer, and any other error the whole relay.
        let refused_offer = matches!(error, RelayError::Refused { .. }).then_some(offer);
        let is_own_relay = posting.relay.named_by != NamedBy::Others;
        let backoff = if refused_offer.is_none() && is_own_relay {
            RETRY_OWN_RELAY
        } else {
            RETRY
        };
        let error_id = error.to_failure(&relay).id;
        self.back_off((relay, refused_offer), error_id, backoff);
        None
    }

    /// When the next retry is due.
    fn next_retry_after(&self, since: Instant) -> Option<Instant> {
        locked(&self.retries)
            .values()
            .map(|retry| retry.retry_at)
            .filter(|until| *until > since)
            .min()
    }
}

async fn send_posting(client: &RelayClient, posting: &Posting) -> Result<(), RelayError> {
    let post = posting.post.clone();
    let posted = match &posting.to {
        Target::Board(category, area) => {
            let board = Board::new(BoardKind::Offers, *category, area);
            client.post_to_board(&board, post, None).await
        }
        Target::Mailbox(name) => client.post_to_mailbox(*name, post).await,
    };
    posted.map(drop)
}

/// Whether trying again is of no use. A standing offer keeps waiting for its relay, so that its
/// screen can say why.
fn is_final(to: &Target, error: &RelayError) -> bool {
    match error {
        RelayError::Refused {
            code: ProblemCode::Over,
            ..
        } => true,
        RelayError::Refused {
            code: ProblemCode::Unproven | ProblemCode::Failed,
            ..
        }
        | RelayError::Unreachable
        | RelayError::NotARelay => false,
        RelayError::Refused { .. } | RelayError::NotAllowed => matches!(to, Target::Mailbox(_)),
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
        outbox.wake_up.send_replace(());
        refusal
    });
    timeout(WAIT_MAX, posting).await.ok()?.ok()?
}

/// Posts all that waits. It never returns.
pub async fn post_forever(api: &Api) {
    let outbox = api.state::<Outbox>();
    let mut woken = outbox.wake_up.subscribe();
    loop {
        woken.mark_unchanged();
        let started_at = Instant::now();
        let mut after = None;
        while let Ok((postings, next)) = api.output(ListPostings(after)).await {
            outbox.post_all(api, postings).await;
            after = next;
            if after.is_none() {
                break;
            }
        }

        let next_poll = started_at + POLL_INTERVAL;
        let next_retry = outbox.next_retry_after(started_at).unwrap_or(next_poll);
        tokio::select! {
            _ = woken.changed() => {}
            () = sleep_until(next_retry.min(next_poll)) => {}
        }
    }
}
