//! Reads the mailbox in which strangers' choices arrive, and has the engine pair with each
//! (`docs/protocol/offers.md` §24.7).
//!
//! Reading deletes nothing, and people post their choices again while those stand. So nothing is
//! stored here.

use std::{cmp::Reverse, collections::VecDeque, time::Duration};

use allod_api::{ChosenOfferJson, DealingsJson, Time};
use allod_finance::offer;
use allod_handlers::server::{Api, Reply};
use allod_protocol::{
    exchanges::offers::{self, ListChoiceMailboxes},
    model::{backoff::Backoff, limits::CHOICE_BYTES, relay::MailboxSecret},
    step::command::{self, ChoiceStatus, Page, TakeChoice},
};
use allod_runtime::relay::{
    client::RelayClient,
    json::{WAIT_MAX_S, is_cursor},
};
use tokio::{
    sync::mpsc,
    time::{Instant, sleep, sleep_until, timeout},
};

use crate::selling::outbox::{MailboxCheck, Outbox, POLL_INTERVAL};

/// The pause after a failure of the relay. After that of a connection, it does not grow.
const RETRY: Backoff = Backoff::new(Duration::from_secs(1), Duration::from_secs(20));
/// A choice is tried for as long as a relay keeps it.
const CHOICE_LIFETIME: Duration = Duration::from_hours(1);
/// The most choices of one relay that wait for a connection. A further one displaces the oldest.
const WAITING_MAX: usize = 256;
/// Reads begin at least this far apart, and so do the openings of two choices, whatever a relay
/// sends.
const READ_INTERVAL_MIN: Duration = Duration::from_millis(250);
const CHOICE_PAUSE: Duration = Duration::from_millis(10);
/// The mailbox is renewed this often.
const RENEWAL_INTERVAL: Duration = Duration::from_hours(1);

/// A choice whose owner has not answered yet.
struct PendingChoice {
    post: Vec<u8>,
    arrived_at: Instant,
    retry_at: Instant,
}

impl PendingChoice {
    fn new(post: Vec<u8>) -> Self {
        let now = Instant::now();
        Self {
            post,
            arrived_at: now,
            retry_at: now,
        }
    }
}

/// Takes the choices at one relay. It never returns.
pub async fn take_choices_forever(api: &Api, client: &RelayClient) {
    let secret = wait_for_own_mailbox(api, client).await;
    let (sender, arrivals) = mpsc::channel(1);
    tokio::join!(
        read_mailbox_forever(api, client, &secret, sender),
        connect_choosers(api, arrivals)
    );
}

/// Opens and reads the mailbox, and does so again after each failure and at each renewal.
async fn read_mailbox_forever(
    api: &Api,
    client: &RelayClient,
    secret: &MailboxSecret,
    arrivals: mpsc::Sender<Vec<u8>>,
) {
    let outbox = api.state::<Outbox>();
    let mut pause = RETRY.first;
    let mut check = MailboxCheck::UnlessOpen;
    let mut after = None;
    loop {
        let started_at = Instant::now();
        if outbox
            .open_mailbox(api, client, secret, check)
            .await
            .is_ok()
        {
            read_until_renewal(client, secret, &mut after, &arrivals).await;
        }

        let worked_for_a_while = started_at.elapsed() > POLL_INTERVAL;
        pause = if worked_for_a_while {
            RETRY.first
        } else {
            RETRY.next(pause)
        };
        check = MailboxCheck::Always;
        sleep(pause / 2).await;
    }
}

/// Waits until we have a mailbox at this relay, which is from our first signed offer on.
async fn wait_for_own_mailbox(api: &Api, client: &RelayClient) -> MailboxSecret {
    let mut signed = api.state::<Outbox>().offer_signed.subscribe();
    loop {
        let mailboxes = api.output(ListChoiceMailboxes).await.unwrap_or_default();
        for (relay, secret) in mailboxes {
            if relay.url == *client.url() {
                return secret;
            }
        }
        let _ = timeout(POLL_INTERVAL, signed.changed()).await;
    }
}

/// Sends the choices in the mailbox to `arrivals`, until the relay fails or has lost the mailbox,
/// or it is time to renew the mailbox.
async fn read_until_renewal(
    client: &RelayClient,
    secret: &MailboxSecret,
    after: &mut Option<String>,
    arrivals: &mpsc::Sender<Vec<u8>>,
) {
    let renew_at = Instant::now() + RENEWAL_INTERVAL;
    while Instant::now() < renew_at {
        let next_read_at = Instant::now() + READ_INTERVAL_MIN;
        let mailboxes = [(secret.clone(), after.clone())];
        let wait = Duration::from_secs(WAIT_MAX_S);
        let Ok(mail) = client.read_mailboxes(&mailboxes, wait).await else {
            return;
        };

        if !mail.missing.is_empty() {
            *after = None;
            return;
        }

        if let Some(page) = mail.mailboxes.into_iter().next() {
            for item in &page.items {
                if let Some(post) = item.decode_body()
                    && post.len() == CHOICE_BYTES
                {
                    // The receiver lives as long as this future.
                    let _ = arrivals.send(post).await;
                }
            }
            *after = Some(page.next).filter(|next| is_cursor(next));
        }
        sleep_until(next_read_at).await;
    }
}

/// Passes each choice to the engine, and again until it is connected or refused.
async fn connect_choosers(api: &Api, mut arrivals: mpsc::Receiver<Vec<u8>>) {
    // In the order of their arrival.
    let mut pending = VecDeque::<PendingChoice>::new();
    loop {
        let earliest = (0..pending.len()).min_by_key(|index| pending[*index].retry_at);
        let wake_at = earliest.map_or_else(Instant::now, |index| pending[index].retry_at);
        let choice = tokio::select! {
            Some(post) = arrivals.recv() => {
                pending.retain(|choice| choice.post != post);
                Some(PendingChoice::new(post))
            }
            () = sleep_until(wake_at), if earliest.is_some() => {
                earliest.and_then(|index| pending.remove(index))
            }
            else => return,
        };
        let Some(choice) = choice else { continue };

        // A busy engine or a full disk does not refuse the choice.
        let post = choice.post.clone();
        let status = api
            .output(TakeChoice { post })
            .await
            .unwrap_or(ChoiceStatus::Waiting);
        if status == ChoiceStatus::Waiting && choice.arrived_at.elapsed() < CHOICE_LIFETIME {
            schedule_retry(&mut pending, choice);
        }
        sleep(CHOICE_PAUSE).await;
    }
}

/// Queues a choice again, with a pause that grows with its age. A full queue drops its oldest.
fn schedule_retry(pending: &mut VecDeque<PendingChoice>, mut choice: PendingChoice) {
    let pause = choice
        .arrived_at
        .elapsed()
        .clamp(RETRY.first, POLL_INTERVAL);
    choice.retry_at = Instant::now() + pause;

    let index = pending.partition_point(|other| other.arrived_at < choice.arrived_at);
    pending.insert(index, choice);
    if pending.len() > WAITING_MAX {
        pending.pop_front();
    }
}

/// A customer's choices are looked for among all standing offers, which are made for no single
/// quote request, and among this many of the newest offers.
const OFFERS_READ: usize = 200;

/// Adds the company's offers that the customer `name` has chosen, the latest choice first.
pub async fn add_chosen_offers(api: &Api, name: String, dealings: &mut DealingsJson) -> Reply<()> {
    if !api.is_company() {
        return Ok(());
    }

    let person = api.output(command::Peer { name: name.into() }).await?.id;
    let page = Page {
        limit: OFFERS_READ,
        after: None,
    };
    let mut newest = api.output(offers::ListOffers(page)).await?;
    if newest.next.is_some() {
        // The page may lack some standing offers, so the complete list replaces those that it has.
        newest
            .items
            .retain(|view| view.quote_request.is_some() || view.ended.is_some());
        newest
            .items
            .extend(api.output(offers::ListStandingOffers).await?);
    }

    let mut chosen = Vec::new();
    for view in newest.items {
        let Some(choice) = view.chosen_by.iter().find(|choice| choice.person == person) else {
            continue;
        };
        chosen.push(ChosenOfferJson {
            offer: view.id.to_full_string(),
            file: offer::write(&view.offer),
            name: view.offer.name,
            at: Time(choice.at),
        });
    }
    chosen.sort_by_key(|offer| Reverse(offer.at));
    dealings.chosen = chosen;
    Ok(())
}
