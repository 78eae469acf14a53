//! Ten relays in a ring with five chords, so that most are two or three links apart.
//!
//! Each gets a tenth of the quote requests. Three are killed on the way, and start again two
//! seconds later. One reader follows each board from the beginning, and counts how often it is
//! given each one.

use std::{
    collections::HashMap,
    io,
    sync::{
        Arc,
        atomic::{AtomicU32, Ordering},
    },
    time::{Duration, Instant},
};

use allod_harness::relay::{Caller, quote_request};
use allod_relay::Operator;
use serde_json::Value;
use tokio::{task::JoinSet, time::sleep};

use super::Place;
use crate::bench::{measure, node::Dir};

const RELAYS: usize = 10;
const KILLED: [usize; 3] = [2, 3, 7];
const PAUSE: Duration = Duration::from_millis(100);
/// The time between two quote requests at one relay, which spreads 10,000 over many rounds.
const QUOTE_REQUEST_EVERY: Duration = Duration::from_millis(20);
const GIVE_UP: Duration = Duration::from_secs(600);

pub(super) async fn run(quote_requests: u32) {
    let dir = Dir::new();
    let places = Place::several(&dir, RELAYS);
    let mut relays: Vec<_> = places.iter().map(Place::start).collect();
    for (index, place) in places.iter().enumerate() {
        let mut operator = Operator::open(&place.home).expect("the market has started");
        for step in [1, RELAYS / 2, RELAYS - 1] {
            operator
                .link(&places[(index + step) % RELAYS].url)
                .expect("three links are allowed");
        }
    }

    let began = Instant::now();
    let posted = Arc::<AtomicU32>::default();
    let mut posters = JoinSet::new();
    let mut readers = JoinSet::new();
    for (first, place) in (0..).zip(&places) {
        posters.spawn(post(
            place.clone(),
            (first..quote_requests).step_by(RELAYS).collect(),
            Arc::clone(&posted),
        ));
        readers.spawn(follow(place.clone(), quote_requests as usize, began));
    }

    for (quarter, index) in (1..).zip(KILLED) {
        while posted.load(Ordering::Relaxed) < quote_requests / 4 * quarter {
            sleep(PAUSE / 10).await;
        }
        relays[index].kill();
        sleep(Duration::from_secs(2)).await;
        relays[index] = places[index].start();
    }

    posters.join_all().await;
    let all_posted = began.elapsed();
    let boards = readers.join_all().await;
    let missing: usize = boards
        .iter()
        .map(|board| quote_requests as usize - board.len())
        .sum();
    let repeated = boards
        .iter()
        .flat_map(HashMap::values)
        .filter(|times| **times > 1)
        .count();
    let later = began.elapsed() - all_posted;
    let verdict = measure::verdict(&[((missing + repeated) as f64, 0.0)]);
    let said = format_args!(
        "{quote_requests} posted in {all_posted:.1?}; {later:.1?} later {missing} missing and {repeated} repeated: {verdict}"
    );
    measure::line(
        "LINKED quote requests on ten boards, three killed",
        "sqlite",
        said,
    );
}

/// Posts each quote request until its relay has acknowledged it, as a node does.
async fn post(place: Place, mut numbers: Vec<u32>, posted: Arc<AtomicU32>) {
    while !numbers.is_empty() {
        let connected = async {
            let mut caller = Caller::to(&place.address).await?;
            while let Some(number) = numbers.last().copied() {
                let quote_request = quote_request(number, &place.url);
                tokio::join!(
                    caller.quote_request(number, &quote_request),
                    sleep(QUOTE_REQUEST_EVERY)
                )
                .0?;
                numbers.pop();
                posted.fetch_add(1, Ordering::Relaxed);
            }
            io::Result::Ok(())
        };
        if connected.await.is_err() {
            sleep(PAUSE).await;
        }
    }
}

/// How often a board gave each id to a reader who kept its cursor.
async fn follow(place: Place, quote_requests: usize, began: Instant) -> HashMap<Value, u32> {
    let mut seen = HashMap::new();
    let mut after = Value::Null;
    while seen.len() < quote_requests && began.elapsed() < GIVE_UP {
        let page = async { Caller::to(&place.address).await?.board(&after).await }
            .await
            .unwrap_or_default();
        for item in page["items"].as_array().into_iter().flatten() {
            *seen.entry(item["id"].clone()).or_default() += 1;
        }
        after = page.get("next").cloned().unwrap_or(after);
        if page["more"] != true {
            sleep(PAUSE).await;
        }
    }
    seen
}
