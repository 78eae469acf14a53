//! Reading many mailboxes with one cursor.

use std::ops::Range;

use super::{
    posts::{frame, relayed, secret},
    *,
};
use crate::limits::{ITEMS_A_TURN, ITEMS_AN_ANSWER, READER_LIFE, SHARES, WATCHED_MAILBOXES};

/// A caller with a reader.
pub(super) struct Shop {
    secret: MailboxSecret,
    pub(super) headers: String,
    after: Option<String>,
}

impl Shop {
    pub(super) fn new(number: u8) -> Self {
        Self {
            secret: MailboxSecret::from_bytes([0x80 | number; 32]),
            headers: headers(None, HOME),
            after: None,
        }
    }

    /// Sends a read, and drops the cursor of its answer as if that were lost.
    pub(super) async fn send(&self, relay: &Stall, mut read: Value) -> ReadResponse {
        read["reader"]["secret"] = json!(HEXLOWER.encode(self.secret.expose()));
        read["reader"]["after"] = json!(self.after);
        let body = read.to_string();
        let answer = relay.call("POST read", &self.headers, body.as_bytes());
        serde_json::from_value(answer.await.unwrap()).unwrap()
    }

    pub(super) async fn read(&mut self, relay: &Stall, read: Value) -> ReadResponse {
        let mail = self.send(relay, read).await;
        self.after = mail.reader.as_ref().map(|reader| reader.next.clone());
        mail
    }

    pub(super) async fn watch(&mut self, relay: &Stall, mailboxes: Range<usize>) -> ReadResponse {
        let mailboxes = Vec::from_iter(secrets(mailboxes).iter().map(|it| json!({ "secret": it })));
        self.read(relay, json!({ "mailboxes": mailboxes })).await
    }

    pub(super) async fn next(&mut self, relay: &Stall) -> ReadResponse {
        self.read(relay, json!({})).await
    }

    pub(super) async fn open(&self, relay: &Stall, mailboxes: Range<usize>) -> Said {
        let body = json!({ "secrets": secrets(mailboxes) }).to_string();
        relay
            .call("POST mailboxes", &self.headers, body.as_bytes())
            .await
    }
}

fn secrets(mailboxes: Range<usize>) -> Vec<String> {
    Vec::from_iter(mailboxes.map(|number| HEXLOWER.encode(secret(number).expose())))
}

fn bodies(mail: &ReadResponse) -> Vec<Vec<u8>> {
    let items = mail.mailboxes.iter().flat_map(|page| &page.items);
    items.map(|item| item.decode_body().unwrap()).collect()
}

fn is_restarted(mail: &ReadResponse) -> bool {
    mail.reader.as_ref().unwrap().restarted
}

/// A relay, and a shop that has opened these mailboxes and watches them.
pub(super) async fn watched(mailboxes: Range<usize>) -> (Stall, Shop) {
    let relay = Arc::<World>::default().relay("one").await;
    let mut shop = Shop::new(1);
    shop.open(&relay, mailboxes.clone()).await.unwrap();
    assert!(
        shop.watch(&relay, mailboxes)
            .await
            .reader
            .unwrap()
            .remembered
    );
    (relay, shop)
}

#[tokio::test]
async fn one_cursor_waits_for_all_mailboxes_and_a_lost_answer_comes_again() {
    let (relay, mut shop) = watched(0..300).await;
    let revocation = relayed(1, b"taken back");
    let customer = secret(217);
    let (lost, _) = tokio::join!(
        shop.send(&relay, json!({ "wait_s": 25 })),
        relay.post(&customer, &revocation, HOME)
    );
    assert_eq!(lost.mailboxes[0].name, name(&customer));

    assert_eq!(bodies(&shop.next(&relay).await), [revocation]);
    assert!(shop.next(&relay).await.mailboxes.is_empty());
}

#[tokio::test]
async fn a_frame_stays_until_the_cursor_of_its_answer_comes_back() {
    let (relay, mut shop) = watched(0..1).await;
    relay.post(&secret(0), &frame(b"a"), HOME).await.unwrap();
    assert_eq!(bodies(&shop.next(&relay).await), [frame(b"a")]);
    assert_eq!(relay.read(&secret(0), "").await.0, [frame(b"a")]);

    shop.next(&relay).await;
    assert!(relay.read(&secret(0), "").await.0.is_empty());
}

#[tokio::test]
async fn a_flooded_mailbox_gets_one_turn_of_each_answer_and_delays_no_other() {
    let (relay, mut shop) = watched(0..2).await;
    for number in 0..100 {
        let junk = frame(&[number]);
        relay.post(&secret(0), &junk, "192.0.2.66").await.unwrap();
    }
    let revocation = relayed(1, b"taken back");
    relay.post(&secret(1), &revocation, HOME).await.unwrap();

    let mut all = bodies(&shop.next(&relay).await);
    assert_eq!((&all[0], all.len()), (&revocation, 1 + ITEMS_A_TURN));
    for _ in 0..4 {
        all.extend(bodies(&shop.next(&relay).await));
    }
    let junk = Vec::from_iter((0..100).map(|number| frame(&[number])));
    assert_eq!(all[1..], junk);
}

#[tokio::test]
async fn a_revocation_passes_the_backlog_of_a_shop_that_has_just_started() {
    const MAILBOXES: usize = 20;
    const FRAMES: u8 = 40;
    let (relay, _) = watched(0..MAILBOXES + 1).await;
    for number in 0..MAILBOXES {
        for index in 0..FRAMES {
            let junk = frame(&[index]);
            relay.post(&secret(number), &junk, HOME).await.unwrap();
        }
    }

    let mut shop = Shop::new(2);
    let first = shop.watch(&relay, 0..MAILBOXES + 1).await;
    assert_eq!(bodies(&first).len(), ITEMS_AN_ANSWER);
    // It weighs more than any mailbox of the backlog.
    let revocation = relayed(1, &[0; 30_000]);
    relay
        .post(&secret(MAILBOXES), &revocation, HOME)
        .await
        .unwrap();

    let mut rest = bodies(&shop.next(&relay).await);
    assert_eq!(rest[0], revocation);
    for _ in 0..4 {
        rest.extend(bodies(&shop.next(&relay).await));
    }
    assert_eq!(
        ITEMS_AN_ANSWER + rest.len(),
        MAILBOXES * usize::from(FRAMES) + 1
    );
}

#[tokio::test]
async fn mailboxes_that_are_refilled_before_each_answer_hold_back_no_waiting_revocation() {
    const FLOODED: usize = ITEMS_AN_ANSWER / ITEMS_A_TURN;
    let (relay, _) = watched(0..FLOODED + 1).await;
    let refill = async |round: u8| {
        for number in 0..FLOODED {
            for index in 0..ITEMS_A_TURN {
                let junk = frame(&[round, index as u8]);
                relay.post(&secret(number), &junk, HOME).await.unwrap();
            }
        }
    };
    // It weighs more than any flooded mailbox.
    let revocation = relayed(1, &[0; 30_000]);
    relay
        .post(&secret(FLOODED), &revocation, HOME)
        .await
        .unwrap();

    refill(0).await;
    let mut shop = Shop::new(2);
    let first = shop.watch(&relay, 0..FLOODED + 1).await;
    assert_eq!(bodies(&first).len(), ITEMS_AN_ANSWER);
    refill(1).await;
    assert!(bodies(&shop.next(&relay).await).contains(&revocation));
}

#[tokio::test]
async fn whoever_has_the_counters_secret_gets_no_other_mailbox_and_takes_nothing_from_the_shop() {
    let (relay, mut shop) = watched(0..2).await;
    let mut thief = Shop::new(2);
    thief.after.clone_from(&shop.after);
    thief.watch(&relay, 0..1).await;
    for number in 0..2 {
        let post = relayed(1, &[number]);
        relay
            .post(&secret(number.into()), &post, HOME)
            .await
            .unwrap();
    }

    assert_eq!(bodies(&thief.next(&relay).await), [relayed(1, &[0])]);
    let forget = json!({ "reader": { "forget": [name(&secret(0)), name(&secret(1))] } });
    thief.read(&relay, forget).await;
    let mail = shop.next(&relay).await;
    assert_eq!(bodies(&mail), [relayed(1, &[0]), relayed(1, &[1])]);

    relay
        .post(&secret(0), &relayed(1, b"b"), HOME)
        .await
        .unwrap();
    assert!(thief.next(&relay).await.mailboxes.is_empty());
}

#[tokio::test]
async fn a_read_that_arrives_late_does_not_forget_a_mailbox_that_was_named_again() {
    let (relay, mut shop) = watched(0..1).await;
    let mut late = Shop::new(1);
    late.after.clone_from(&shop.after);
    shop.watch(&relay, 0..1).await;
    let forget = json!({ "reader": { "forget": [name(&secret(0))] } });
    late.send(&relay, forget).await;

    let revocation = relayed(1, b"taken back");
    relay.post(&secret(0), &revocation, HOME).await.unwrap();
    assert_eq!(bodies(&shop.next(&relay).await), [revocation]);
}

#[tokio::test]
async fn a_closed_mailbox_is_reported_once_and_read_again_when_it_is_back() {
    let (relay, mut shop) = watched(0..2).await;
    relay.close(&secret(1)).await;
    assert_eq!(shop.next(&relay).await.missing, [name(&secret(1))]);
    assert!(shop.next(&relay).await.missing.is_empty());

    shop.open(&relay, 1..2).await.unwrap();
    relay
        .post(&secret(1), &relayed(1, b"a"), HOME)
        .await
        .unwrap();
    assert_eq!(bodies(&shop.next(&relay).await), [relayed(1, b"a")]);
}

#[tokio::test]
async fn a_reader_starts_over_after_a_restart_even_if_that_answer_is_lost() {
    let (mut relay, mut shop) = watched(0..2).await;
    relay.stop().await;
    relay.start().await;
    assert!(is_restarted(&shop.send(&relay, json!({})).await));
    assert!(is_restarted(
        &shop.read(&relay, json!({ "wait_s": 25 })).await
    ));

    let mail = shop.watch(&relay, 0..2).await;
    assert!(!is_restarted(&mail) && mail.missing.is_empty());
}

#[tokio::test]
async fn a_restore_that_is_declared_while_the_relay_runs_reaches_its_readers() {
    let (relay, mut shop) = watched(0..2).await;
    relay
        .post(&secret(0), &relayed(1, b"a"), HOME)
        .await
        .unwrap();
    shop.next(&relay).await;
    relay.operator().restored().unwrap();
    assert!(is_restarted(&shop.next(&relay).await));
    assert_eq!(shop.watch(&relay, 0..2).await.missing.len(), 2);

    shop.open(&relay, 0..2).await.unwrap();
    assert_eq!(bodies(&shop.next(&relay).await), [relayed(1, b"a")]);
}

#[tokio::test]
async fn mailboxes_beyond_an_addresss_room_are_still_read_and_silent_readers_free_it() {
    let (relay, mut shop) = watched(0..1).await;
    relay
        .post(&secret(0), &relayed(1, b"a"), HOME)
        .await
        .unwrap();
    for number in 0..WATCHED_MAILBOXES.max / SHARES / 1_000 {
        let mail = Shop::new(2 + number as u8).watch(&relay, 0..1_000).await;
        assert!(mail.reader.unwrap().remembered);
    }

    let mail = Shop::new(0).watch(&relay, 0..1_000).await;
    assert_eq!(bodies(&mail), [relayed(1, b"a")]);
    assert!(!mail.reader.unwrap().remembered);

    relay.world.pass(READER_LIFE);
    until("the room", async || {
        let mail = Shop::new(0).watch(&relay, 0..1_000).await;
        mail.reader.unwrap().remembered
    })
    .await;
    assert!(is_restarted(&shop.next(&relay).await));
}

#[tokio::test]
async fn a_malformed_reader_or_opening_is_refused() {
    let relay = Arc::<World>::default().relay("one").await;
    let good = &secrets(0..1)[0];
    let names = vec![name(&secret(0)); 1_001];
    for (route, body, word) in [
        ("read", json!({ "reader": { "secret": "00" } }), "malformed"),
        (
            "read",
            json!({ "reader": { "secret": good, "forget": ["x"] } }),
            "malformed",
        ),
        (
            "read",
            json!({ "reader": { "secret": good, "forget": names } }),
            "too_large",
        ),
        ("mailboxes", json!({ "secrets": [good, "00"] }), "malformed"),
        (
            "mailboxes",
            json!({ "secrets": secrets(0..1_001) }),
            "too_large",
        ),
    ] {
        let body = body.to_string();
        let request = format!("POST {route}");
        assert_eq!(
            relay.call(&request, "", body.as_bytes()).await,
            refused(word)
        );
    }
}
