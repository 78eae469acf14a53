//! Reads the box in which strangers' choices arrive, and has the engine connect with each.
//!
//! Reading deletes nothing, and people post their choices again while those stand. So nothing is
//! stored here.

use std::{collections::VecDeque, time::Duration};

use allod_app::server::Api;
use allod_core::market::{
    client::MarketClient,
    json::{WAIT_MAX_S, is_cursor},
};
use allod_protocol::{
    exchanges::offers::ListChoiceBoxes,
    model::{limits::CHOICE_BYTES, market::BoxSecret},
    step::command::{ChoiceStatus, TakeChoice},
};
use tokio::{
    sync::mpsc,
    time::{Instant, sleep, sleep_until, timeout},
};

use crate::selling::outbox::{LOOK_EVERY, Outbox};

/// The pause after a first failure, of the market or of a connection. It doubles up to the second.
const RETRY_FIRST: Duration = Duration::from_secs(1);
const RETRY_MAX: Duration = Duration::from_secs(20);
/// A choice is tried for as long as a market keeps it.
const TRIED_FOR: Duration = Duration::from_secs(3_600);
/// The most choices of one market that wait for a connection. A further one displaces the oldest.
const WAITING_MAX: usize = 256;
/// Reads begin at least this far apart, and so do the openings of two choices, whatever a market
/// sends.
const READS_APART: Duration = Duration::from_millis(250);
const CHOICES_APART: Duration = Duration::from_millis(10);
/// The box is renewed this often.
const RENEW_EVERY: Duration = Duration::from_secs(3_600);

/// A choice whose owner has not answered yet.
struct Waiting {
    post: Vec<u8>,
    came: Instant,
    due: Instant,
}

/// Takes the choices at one market. It never returns.
pub async fn keep_taking(api: &Api, client: &MarketClient) {
    let secret = own_box(api, client).await;
    let (found, arrivals) = mpsc::channel(1);
    let reading = async {
        let outbox = api.state::<Outbox>();
        let mut pause = RETRY_FIRST;
        let mut renews = false;
        let mut after = None;
        loop {
            let began = Instant::now();
            if outbox.open(api, client, &secret, renews).await.is_ok() {
                read(client, &secret, &mut after, &found).await;
            }

            pause = if began.elapsed() > LOOK_EVERY {
                RETRY_FIRST
            } else {
                (pause * 2).min(RETRY_MAX)
            };
            renews = true;
            sleep(pause / 2).await;
        }
    };
    tokio::join!(reading, connect(api, arrivals));
}

/// Waits until we have a box at this market, which is from our first signed offer on.
async fn own_box(api: &Api, client: &MarketClient) -> BoxSecret {
    let mut signed = api.state::<Outbox>().signed.subscribe();
    loop {
        let boxes = api.output(ListChoiceBoxes).await.unwrap_or_default();
        if let Some((_, secret)) = boxes
            .into_iter()
            .find(|(market, _)| market.url == *client.url())
        {
            return secret;
        }
        let _ = timeout(LOOK_EVERY, signed.changed()).await;
    }
}

/// Passes on what arrives, until the market fails, has lost the box, or it is time to renew that.
async fn read(
    client: &MarketClient,
    secret: &BoxSecret,
    after: &mut Option<String>,
    found: &mpsc::Sender<Vec<u8>>,
) {
    let renewal = Instant::now() + RENEW_EVERY;
    while Instant::now() < renewal {
        let next = Instant::now() + READS_APART;
        let Ok(mail) = client
            .read_boxes(
                &[(secret.clone(), after.clone())],
                Duration::from_secs(WAIT_MAX_S),
            )
            .await
        else {
            return;
        };

        if !mail.missing.is_empty() {
            *after = None;
            return;
        }

        if let Some(page) = mail.boxes.into_iter().next() {
            for post in page
                .items
                .iter()
                .filter_map(|item| item.decode_body())
                .filter(|post| post.len() == CHOICE_BYTES)
            {
                // The receiver lives as long as this future.
                let _ = found.send(post).await;
            }
            *after = Some(page.next).filter(|next| is_cursor(next));
        }
        sleep_until(next).await;
    }
}

/// Hands each choice to the engine, and again until it is connected or refused.
async fn connect(api: &Api, mut arrivals: mpsc::Receiver<Vec<u8>>) {
    let mut waiting = VecDeque::<Waiting>::new();
    loop {
        let next = waiting
            .iter()
            .enumerate()
            .min_by_key(|(_, one)| one.due)
            .map(|(place, one)| (place, one.due));
        let choice = tokio::select! {
            Some(post) = arrivals.recv() => {
                waiting.retain(|one| one.post != post);
                Some(Waiting { post, came: Instant::now(), due: Instant::now() })
            }
            () = sleep_until(next.map_or_else(Instant::now, |(_, due)| due)), if next.is_some() => {
                next.and_then(|(place, _)| waiting.remove(place))
            }
            else => return,
        };
        let Some(mut choice) = choice else { continue };

        // An engine that is busy, or a disk that is full, is no verdict.
        let verdict = api
            .output(TakeChoice {
                post: choice.post.clone(),
            })
            .await
            .unwrap_or(ChoiceStatus::Waiting);
        if verdict == ChoiceStatus::Waiting && choice.came.elapsed() < TRIED_FOR {
            choice.due = Instant::now() + choice.came.elapsed().clamp(RETRY_FIRST, LOOK_EVERY);
            let place = waiting.partition_point(|one| one.came < choice.came);
            waiting.insert(place, choice);
            if waiting.len() > WAITING_MAX {
                waiting.pop_front();
            }
        }
        sleep(CHOICES_APART).await;
    }
}
