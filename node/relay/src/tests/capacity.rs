//! A crowded relay, its probes and its metrics.

use super::{
    posts::{relayed, secret},
    *,
};
use crate::limits::{NETWORK_SHARES, WATCHED_MAILBOXES};

pub(super) async fn measured() -> Stall {
    Arc::<World>::default()
        .relay_with("one", |config| config.metrics = Some(config.listen))
        .await
}

/// The value of one series.
pub(super) async fn metric(relay: &Stall, series: &str) -> u64 {
    let mut stream = TcpStream::connect(relay.relay.as_ref().unwrap().metrics_address().unwrap())
        .await
        .unwrap();
    stream
        .write_all(b"GET /metrics HTTP/1.1\r\n\r\n")
        .await
        .unwrap();
    let mut answer = String::new();
    stream.read_to_string(&mut answer).await.unwrap();
    assert!(
        answer.contains("application/openmetrics-text") && answer.ends_with("# EOF\n"),
        "{answer}"
    );

    let value = answer
        .lines()
        .find_map(|line| line.strip_prefix(&format!("allod_relay_{series} ")));
    value
        .unwrap_or_else(|| panic!("no {series} in {answer}"))
        .parse()
        .unwrap()
}

async fn probe(relay: &Stall, path: &str) -> String {
    relay
        .raw(format!("GET {path} HTTP/1.1\r\n\r\n").as_bytes())
        .await[9..12]
        .to_owned()
}

/// Sends a read that would wait, and leaves its connection open.
async fn begin_read(relay: &Stall, body: &str, from: &str) -> TcpStream {
    let head = format!(
        "POST /v1/read HTTP/1.1\r\ncontent-length: {}\r\n{}\r\n",
        body.len(),
        headers(None, from)
    );
    let mut stream = TcpStream::connect(relay.address).await.unwrap();
    stream
        .write_all([&head, body].concat().as_bytes())
        .await
        .unwrap();
    stream
}

#[tokio::test]
async fn a_stranger_with_a_whole_48_stops_nobodys_posts_or_reads() {
    const MAILBOXES: u16 = 1_000;
    const READS: u64 = 80;
    let relay = measured().await;
    let from = |number: u64| format!("2001:db8:0:{:x}00::1", number % 256);
    let mut mailboxes = Vec::new();
    for number in 1..=MAILBOXES {
        let secret = secret(number.into());
        relay.open(&secret, &from(number.into())).await.unwrap();
        mailboxes.push(json!({ "secret": HEXLOWER.encode(secret.expose()) }));
    }
    let read = json!({ "mailboxes": mailboxes, "wait_s": 25 }).to_string();
    let mut open = Vec::new();
    for number in 0..READS {
        open.push(begin_read(&relay, &read, &from(number)).await);
    }

    // Those beyond his part are answered at once, and not refused.
    let most = WATCHED_MAILBOXES.max / NETWORK_SHARES / u64::from(MAILBOXES);
    until("his reads", async || {
        metric(&relay, "waits_cut_short_total").await >= READS - most
    })
    .await;
    assert!(metric(&relay, "in_use{limit=\"waiting_reads\"}").await <= most);
    until("his answers", async || {
        metric(&relay, "in_use{limit=\"requests\"}").await == 0
    })
    .await;
    assert_eq!(
        metric(&relay, "requests_total{outcome=\"refused\"}").await,
        0
    );

    let shop = secret(0);
    let revocation = relayed(1, b"taken back");
    relay.open(&shop, HOME).await.unwrap();
    let (mail, posted) = tokio::join!(
        relay.mail(&shop, "", 25),
        relay.post(&shop, &revocation, HOME)
    );
    assert!(posted.is_ok() && mail.mailboxes.len() == 1);
    assert_eq!(relay.read(&shop, "").await.0, [revocation]);
    assert_eq!(probe(&relay, "/ready").await, "200");
}

#[tokio::test]
async fn a_relay_whose_database_fails_is_not_ready_until_it_works_again() {
    let relay = measured().await;
    let database = rusqlite::Connection::open(relay.config.home.join("relay.sqlite")).unwrap();
    database
        .execute_batch("ALTER TABLE mailboxes RENAME TO lost")
        .unwrap();
    assert_eq!(relay.open(&secret(0), HOME).await, refused("failed"));
    assert_eq!(
        [
            probe(&relay, "/health").await,
            probe(&relay, "/ready").await
        ],
        ["200", "503"]
    );
    assert_eq!(metric(&relay, "ready").await, 0);
    assert_eq!(
        metric(&relay, "requests_total{outcome=\"failed\"}").await,
        1
    );

    database
        .execute_batch("ALTER TABLE lost RENAME TO mailboxes")
        .unwrap();
    relay.open(&secret(0), HOME).await.unwrap();
    assert_eq!(probe(&relay, "/ready").await, "200");
}

#[tokio::test]
async fn the_metrics_count_what_is_stored_and_which_limit_refused() {
    let relay = measured().await;
    relay.open(&secret(0), HOME).await.unwrap();
    for slot in 0..17 {
        let _ = relay.post(&secret(0), &relayed(slot, b"a"), HOME).await;
    }
    assert_eq!(
        [
            metric(&relay, "mailboxes").await,
            metric(&relay, "messages").await
        ],
        [1, 16]
    );
    assert_eq!(
        metric(&relay, "limits_reached_total{limit=\"slots_a_day\"}").await,
        1
    );
    assert_eq!(
        metric(&relay, "stored_max_bytes{limit=\"size_bytes\"}").await,
        1 << 30
    );
    assert_eq!(
        probe(&relay, "/metrics").await,
        "404",
        "the public port has none"
    );
}
