//! Tracking whether somebody reads a mailbox.

use allod_runtime::relay::json::{Presence, TRACKED_PER_CALL_MAX};

use super::{
    posts::{frame, secret},
    readers::{Shop, watched},
    *,
};
use crate::limits::{ABSENT_AFTER, FRAME_LIFE, SHARES, TRACKED_MAILBOXES, WATCHED_MAILBOXES};

#[tokio::test]
async fn a_tracker_hears_once_when_a_reader_falls_silent_and_when_it_is_back() {
    let (relay, mut shop, mut ana) = tracked().await;
    assert_eq!(reports(&ana.next(&relay).await), []);

    // She goes on reading, so only the shop falls silent.
    relay.world.pass(ABSENT_AFTER / 2);
    ana.next(&relay).await;
    relay.world.pass(ABSENT_AFTER / 2);
    let mail = ana.read(&relay, json!({ "wait_s": 25 })).await;
    assert_eq!(reports(&mail), [Presence::Absent]);

    let (mail, _) = tokio::join!(ana.read(&relay, json!({ "wait_s": 25 })), shop.next(&relay));
    assert_eq!(reports(&mail), [Presence::Present]);
    shop.next(&relay).await;
    assert_eq!(reports(&ana.next(&relay).await), []);
}

#[tokio::test]
async fn a_restarted_owner_is_reported_and_so_is_one_that_names_its_mailbox_again() {
    let (relay, mut shop, mut ana) = tracked().await;
    shop.watch(&relay, 0..1).await;
    assert_eq!(reports(&ana.next(&relay).await), [Presence::Present]);

    Shop::new(3).watch(&relay, 0..1).await;
    assert_eq!(reports(&ana.next(&relay).await), [Presence::Present]);
}

#[tokio::test]
async fn only_its_owner_makes_a_mailbox_absent() {
    let (relay, mut shop, mut ana) = tracked().await;
    let mut stranger = Shop::new(3);
    stranger.next(&relay).await;
    stranger.read(&relay, order("forget")).await;
    assert_eq!(reports(&ana.next(&relay).await), []);

    shop.read(&relay, order("forget")).await;
    assert_eq!(reports(&ana.next(&relay).await), [Presence::Absent]);
}

#[tokio::test]
async fn a_report_comes_again_if_its_answer_was_lost_or_a_frame_may_have_expired() {
    let (relay, mut shop, mut ana) = tracked().await;
    shop.watch(&relay, 0..1).await;
    ana.send(&relay, json!({})).await;
    assert_eq!(reports(&ana.next(&relay).await), [Presence::Present]);

    ana.open(&relay, 1..2).await.unwrap();
    ana.watch(&relay, 1..2).await;
    for expected in [[].as_slice(), &[Presence::Present]] {
        shop.next(&relay).await;
        relay.world.pass(FRAME_LIFE);
        assert_eq!(reports(&ana.next(&relay).await), expected);
        // Only the second silence hides a frame.
        relay.post(&secret(1), &frame(b"a"), HOME).await.unwrap();
    }
}

#[tokio::test]
async fn untracking_ends_the_reports_unless_its_read_arrives_late() {
    let (relay, mut shop, mut ana) = tracked().await;
    let late = Shop::new(2);
    late.send(&relay, order("untrack")).await;
    shop.watch(&relay, 0..1).await;
    assert_eq!(reports(&ana.next(&relay).await), [Presence::Present]);

    ana.read(&relay, order("untrack")).await;
    shop.watch(&relay, 0..1).await;
    assert_eq!(reports(&ana.next(&relay).await), []);
}

#[tokio::test]
async fn nobody_learns_when_a_mailbox_is_read_without_a_reader_as_a_quote_requests_is() {
    let (relay, mut shop, mut ana) = tracked().await;
    shop.read(&relay, order("forget")).await;
    ana.next(&relay).await;

    relay.read(&secret(0), "").await;
    assert_eq!(reports(&ana.next(&relay).await), []);
    let mail = ana.read(&relay, order("track")).await;
    assert_eq!(reports(&mail), [Presence::Absent]);
}

#[tokio::test]
async fn an_owner_for_whose_reader_there_is_no_room_is_not_reported_absent() {
    let (relay, mut shop, mut ana) = tracked().await;
    shop.read(&relay, order("forget")).await;
    for number in 0..WATCHED_MAILBOXES.max / SHARES / 1_000 {
        let mut neighbour = Shop::new(3 + number as u8);
        neighbour.watch(&relay, 1..1_001).await;
    }
    ana.next(&relay).await;

    let mail = shop.watch(&relay, 0..1_000).await;
    assert!(!mail.reader.unwrap().remembered);
    assert_eq!(reports(&ana.next(&relay).await), [Presence::Unknown]);
    shop.watch(&relay, 0..1_000).await;
    assert_eq!(reports(&ana.next(&relay).await), []);
}

#[tokio::test]
async fn an_address_tracks_no_more_than_its_share_and_takes_no_room_from_mailboxes() {
    let (relay, mut shop) = watched(0..1).await;
    let track = |first: usize, count: usize| {
        let names = (first..first + count).map(|number| format!("{number:032x}"));
        json!({ "reader": { "track": Vec::from_iter(names) } })
    };
    let share = (TRACKED_MAILBOXES.max / SHARES) as usize;
    for first in (0..share).step_by(TRACKED_PER_CALL_MAX) {
        let mail = shop.read(&relay, track(first, TRACKED_PER_CALL_MAX)).await;
        assert_eq!(reports(&mail).len(), TRACKED_PER_CALL_MAX);
    }
    assert_eq!(reports(&shop.read(&relay, track(share, 1)).await), []);
    assert!(
        shop.watch(&relay, 0..1_000)
            .await
            .reader
            .unwrap()
            .remembered
    );

    let mut too_many = track(0, TRACKED_PER_CALL_MAX + 1);
    too_many["reader"]["secret"] = json!("00".repeat(32));
    let body = too_many.to_string();
    let answer = relay.call("POST read", "", body.as_bytes()).await;
    assert_eq!(answer, refused("too_large"));
}

#[tokio::test]
async fn an_idle_read_has_a_short_answer_however_much_is_read_and_tracked() {
    let (relay, mut shop) = watched(0..200).await;
    let names = Vec::from_iter((0..200).map(|number| name(&secret(number))));
    let mail = shop
        .read(&relay, json!({ "reader": { "track": names } }))
        .await;

    let reader = json!({ "secret": "81".repeat(32), "after": mail.reader.unwrap().next });
    let body = json!({ "reader": reader }).to_string();
    let head = format!("connection: close\r\ncontent-length: {}", body.len());
    let request = format!("POST /v1/read HTTP/1.1\r\n{head}\r\n\r\n{body}");
    let answer = relay.raw(request.as_bytes()).await;
    assert!(answer.contains(r#""restarted":false"#), "{answer}");
    // A node gets 3,456 of these a day.
    assert!(answer.len() < 300, "{answer}");
}

/// A relay, a shop that reads the mailbox 0, and a customer who tracks it.
async fn tracked() -> (Stall, Shop, Shop) {
    let (relay, shop) = watched(0..1).await;
    let mut ana = Shop::new(2);
    let mail = ana.read(&relay, order("track")).await;
    assert_eq!(reports(&mail), [Presence::Present]);
    (relay, shop, ana)
}

/// A read whose reader has the shop's mailbox in this list.
fn order(list: &str) -> Value {
    json!({ "reader": { list: [name(&secret(0))] } })
}

fn reports(mail: &ReadResponse) -> Vec<Presence> {
    let reports = &mail.reader.as_ref().unwrap().tracked;
    reports.iter().map(|report| report.presence).collect()
}
