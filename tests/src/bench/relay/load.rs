//! One relay under the design's million quote requests a day, with readers that wait.
//!
//! Each second, eleven people open a mailbox and post a quote request, and each request gets ten
//! quotes: 132 writes. A hundred callers make 19 reads each, of those mailboxes and of the board.
//! At the end every waiting reader must hear a frame.

use std::{
    collections::HashMap,
    io,
    time::{Duration, Instant},
};

use allod_harness::relay::{Caller, quote, quote_request};
use allod_protocol::wire::post::Post;
use serde_json::Value;
use tokio::{task::JoinSet, time::interval};

use super::{GOAL_MIB, Place, peak_mib};
use crate::bench::{measure, node::Dir};

const WRITERS: u32 = 11;
const QUOTES: u32 = 10;
const READERS: u32 = 100;
const READS_A_SECOND: u32 = 19;
/// The number of the first waiting reader's mailbox, above those of all quote requests.
const WAITING: u32 = 1 << 24;

pub(super) async fn run(seconds: u32, waiting: u32) {
    let wanted = u64::from(waiting + READERS + WRITERS) + 256;
    let files = allod_platform::process::allow_files(wanted).unwrap_or(wanted);
    assert!(
        files >= wanted,
        "this needs {wanted} open files, and the system allows {files}"
    );

    let dir = Dir::new();
    let place = Place::several(&dir, 1).remove(0);
    let relay = place.start();
    let mut waiters = JoinSet::new();
    for number in WAITING..WAITING + waiting {
        let mut caller = Caller::to(&place.address).await.expect("the relay listens");
        caller.open(number).await.expect("the relay answers");
        waiters.spawn(async move {
            while caller
                .read(number, &Value::Null, 25)
                .await
                .expect("it answers")
                .is_null()
            {}
        });
    }

    let began = Instant::now();
    let mut writers = JoinSet::new();
    let mut readers = JoinSet::new();
    for writer in 0..WRITERS {
        writers.spawn(write(place.clone(), writer, seconds));
    }

    for reader in 0..READERS {
        readers.spawn(read(place.clone(), reader, seconds));
    }

    let (writes, reads) = tokio::join!(took(writers), took(readers));
    let elapsed = began.elapsed().as_secs_f64();
    let mut caller = Caller::to(&place.address).await.expect("the relay listens");
    for number in WAITING..WAITING + waiting {
        caller
            .post(number, &Post::Frame(Vec::new()).encode())
            .await
            .expect("the relay answers");
    }

    waiters.join_all().await;
    let peak_mib = peak_mib(&relay);

    for (name, goal, spans) in [
        ("RELAY writes", 130.0, writes),
        ("RELAY reads", 1_900.0, reads),
    ] {
        // The callers keep a pace, so a relay that keeps up ends with their last call.
        let rate = spans.len() as f64 / elapsed.max(seconds.into());
        let verdict = measure::verdict(&[(0.99 * goal, rate)]);
        let middle = spans[spans.len() / 2];
        let slow = spans[spans.len() * 99 / 100];
        let said = format_args!(
            "{rate:.0} a second, median {middle:.1?}, 99 in 100 within {slow:.1?}; goal {goal}: {verdict}"
        );
        measure::line(name, "sqlite", said);
    }

    let verdict = measure::verdict(&[(peak_mib, GOAL_MIB)]);
    let said = format_args!(
        "{peak_mib:.0} MiB at most, with {waiting} waiting readers; goal {GOAL_MIB}: {verdict}"
    );
    measure::line("RELAY memory", "sqlite", said);
}

/// How long each call took, in ascending order.
async fn took(callers: JoinSet<io::Result<Vec<Duration>>>) -> Vec<Duration> {
    let all = callers
        .join_all()
        .await
        .into_iter()
        .flat_map(|spans| spans.expect("no connection breaks"));
    let mut all: Vec<Duration> = all.collect();
    all.sort();
    all
}

async fn write(place: Place, writer: u32, seconds: u32) -> io::Result<Vec<Duration>> {
    let mut caller = Caller::to(&place.address).await?;
    let mut spans = Vec::new();
    let mut pace = interval(Duration::from_secs(1) / (1 + QUOTES));
    for number in (0..seconds).map(|second| second * WRITERS + writer) {
        let quote_request = quote_request(number, &place.url);
        pace.tick().await;
        let began = Instant::now();
        caller.quote_request(number, &quote_request).await?;
        spans.extend([began.elapsed() / 2; 2]);
        for seller in 0..QUOTES {
            let quote = quote(&format!("seller{seller}.example"), &quote_request);
            pace.tick().await;
            let began = Instant::now();
            caller.post(number, &quote).await?;
            spans.push(began.elapsed());
        }
    }
    Ok(spans)
}

/// Follows the board once a second, and otherwise the mailboxes of the quote requests so far, so
/// that new quotes are delivered.
async fn read(place: Place, reader: u32, seconds: u32) -> io::Result<Vec<Duration>> {
    let mut caller = Caller::to(&place.address).await?;
    let mut spans = Vec::new();
    let mut pace = interval(Duration::from_secs(1) / READS_A_SECOND);
    let mut board = Value::Null;
    let mut cursors = HashMap::new();
    for call in 0..seconds * READS_A_SECOND {
        pace.tick().await;
        let began = Instant::now();
        let quote_requests = call / READS_A_SECOND * WRITERS;
        if call % READS_A_SECOND == reader % READS_A_SECOND {
            board = caller.board(&board).await?["next"].take();
        } else {
            let own = quote_requests.saturating_sub(reader).div_ceil(READERS);
            let number = if own == 0 {
                WAITING
            } else {
                reader + call % own * READERS
            };
            let cursor = cursors.entry(number).or_insert(Value::Null);
            if let Some(next) = caller.read(number, cursor, 0).await?.get("next") {
                *cursor = next.clone();
            }
        }
        spans.push(began.elapsed());
    }
    Ok(spans)
}
