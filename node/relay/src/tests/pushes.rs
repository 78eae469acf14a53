//! Who is woken, when, and how often.

use std::{sync::Arc, time::Duration};

use allod_platform::locked;
use allod_protocol::model::relay::MailboxSecret;
use allod_runtime::http_client::Reach;
use aws_lc_rs::signature::{ECDSA_P256_SHA256_FIXED, UnparsedPublicKey};
use data_encoding::BASE64URL_NOPAD;
use serde_json::{Value, json};

use super::{
    HOME, Said, Stall, World, headers, name,
    posts::{START, relayed, secret},
    refused, until,
};
use crate::{
    Outside,
    limits::{DAY, PUSH_ATTEMPTS_MAX, PUSH_DELAY, PUSH_RETRY_FIRST},
};

const ENDPOINT: &str = "https://fcm.googleapis.com/fcm/send/ana";

impl Stall {
    async fn put_push(&self, own: &MailboxSecret, body: Value) -> Said {
        let request = format!("PUT mailboxes/{}/push", name(own));
        self.call(
            &request,
            &headers(Some(own), HOME),
            body.to_string().as_bytes(),
        )
        .await
    }

    async fn subscribe(&self, own: &MailboxSecret, endpoint: &str) {
        self.open(own, HOME).await.unwrap();
        self.put_push(own, json!({ "endpoint": endpoint }))
            .await
            .unwrap();
    }

    async fn post_news(&self, to: &MailboxSecret, text: &str) -> Said {
        let request = format!("POST mailboxes/{}?wake=1", name(to));
        self.call(&request, "", &relayed(1, text.as_bytes())).await
    }

    /// Lets time pass, and returns how many pushes went to [`ENDPOINT`] in all. Pushes are taken in
    /// the order of their times, so a reminder that is due last marks the end.
    async fn pushes_after(&self, span: Duration) -> usize {
        self.world.pass(span);
        let now_s = self.world.now().as_millis() / 1_000;
        let sent_before = locked(&self.world.pushes).len();
        let marker = secret(1_000 + sent_before);
        let endpoint = format!("https://fcm.googleapis.com/marker/{sent_before}");
        self.open(&marker, HOME).await.unwrap();
        let reminder = json!({ "endpoint": endpoint, "remind_at_s": now_s });
        self.put_push(&marker, reminder).await.unwrap();

        let count = |endpoint: &str| {
            let pushes = locked(&self.world.pushes);
            pushes.iter().filter(|it| it.endpoint == endpoint).count()
        };
        until("the marker is pushed", async || count(&endpoint) == 1).await;
        // This is committed after the outcomes of those pushes.
        self.close(&marker).await;
        count(ENDPOINT)
    }
}

async fn subscribed() -> (Stall, MailboxSecret) {
    let relay = Arc::<World>::default().relay("one").await;
    let ana = secret(1);
    relay.subscribe(&ana, ENDPOINT).await;
    (relay, ana)
}

#[tokio::test]
async fn news_is_pushed_once_until_it_is_read_and_a_fourth_push_waits_for_the_next_day() {
    let (mut relay, ana) = subscribed().await;
    relay
        .post(&ana, &relayed(1, b"routine"), HOME)
        .await
        .unwrap();
    assert_eq!(relay.pushes_after(PUSH_DELAY).await, 0);

    relay.post_news(&ana, "first").await.unwrap();
    relay.stop().await;
    relay.start().await;
    assert_eq!(relay.pushes_after(PUSH_DELAY).await, 1);
    relay.post_news(&ana, "unread").await.unwrap();
    assert_eq!(relay.pushes_after(PUSH_DELAY).await, 1);

    for (text, pushes) in [("second", 2), ("third", 3), ("fourth", 3)] {
        relay.read(&ana, "").await;
        relay.post_news(&ana, text).await.unwrap();
        assert_eq!(relay.pushes_after(PUSH_DELAY).await, pushes, "{text}");
    }
    assert_eq!(relay.pushes_after(DAY).await, 4);
}

#[tokio::test]
async fn a_renewal_calls_a_push_off_and_a_sender_learns_nothing() {
    let (relay, ana) = subscribed().await;
    let without_push = secret(2);
    relay.open(&without_push, HOME).await.unwrap();
    assert_eq!(
        relay.post_news(&ana, "ready").await.unwrap(),
        relay.post_news(&without_push, "ready").await.unwrap()
    );

    relay.subscribe(&ana, ENDPOINT).await;
    assert_eq!(relay.pushes_after(PUSH_DELAY).await, 0);

    relay.post_news(&ana, "muted").await.unwrap();
    let request = format!("DELETE mailboxes/{}/push", name(&ana));
    let stranger = headers(Some(&without_push), HOME);
    let owner = headers(Some(&ana), HOME);
    assert_eq!(
        relay.call(&request, &stranger, b"").await,
        refused("forbidden")
    );
    relay.call(&request, &owner, b"").await.unwrap();
    relay.post_news(&ana, "still muted").await.unwrap();
    assert_eq!(relay.pushes_after(PUSH_DELAY).await, 0);
}

#[tokio::test]
async fn a_reminder_comes_once_at_its_time_and_reminders_share_the_daily_limit() {
    let (relay, ana) = subscribed().await;
    let at_s = START.after(83 * DAY).as_millis() / 1_000;
    let reminder = json!({ "endpoint": ENDPOINT, "remind_at_s": at_s });
    relay.put_push(&ana, reminder.clone()).await.unwrap();
    assert_eq!(relay.pushes_after(82 * DAY).await, 0);
    assert_eq!(relay.pushes_after(DAY).await, 1);
    assert_eq!(relay.pushes_after(DAY).await, 1);

    for pushes in [2, 3, 4, 4] {
        relay.put_push(&ana, reminder.clone()).await.unwrap();
        assert_eq!(relay.pushes_after(Duration::ZERO).await, pushes);
    }
}

#[tokio::test]
async fn a_muted_mailbox_gets_its_reminder_and_no_push_for_news() {
    let (relay, ana) = subscribed().await;
    let at_s = START.after(2 * DAY).as_millis() / 1_000;
    let muted = json!({ "endpoint": ENDPOINT, "remind_at_s": at_s, "muted": true });
    relay.put_push(&ana, muted).await.unwrap();
    relay.post_news(&ana, "an offer").await.unwrap();
    assert_eq!(relay.pushes_after(DAY).await, 0);
    assert_eq!(relay.pushes_after(DAY).await, 1);
}

#[tokio::test]
async fn a_failed_push_is_tried_again_and_an_ended_subscription_is_forgotten() {
    let (relay, ana) = subscribed().await;
    let answer = |status| locked(&relay.world.push_answers).insert(ENDPOINT.to_owned(), status);
    answer(Some(503));
    relay.post_news(&ana, "first").await.unwrap();
    assert_eq!(relay.pushes_after(PUSH_DELAY).await, 1);
    answer(None);
    assert_eq!(relay.pushes_after(PUSH_RETRY_FIRST).await, 2);
    for attempts in [3, 4, 5, PUSH_ATTEMPTS_MAX as usize] {
        assert_eq!(relay.pushes_after(DAY).await, attempts);
    }

    answer(Some(410));
    relay.post_news(&ana, "second").await.unwrap();
    assert_eq!(relay.pushes_after(PUSH_DELAY).await, 6);
    relay.read(&ana, "").await;
    relay.post_news(&ana, "third").await.unwrap();
    assert_eq!(relay.pushes_after(DAY).await, 6);
}

#[tokio::test]
async fn a_refused_push_is_counted_by_its_service_and_status() {
    let relay = super::capacity::measured().await;
    let ana = secret(1);
    relay.subscribe(&ana, ENDPOINT).await;
    locked(&relay.world.push_answers).insert(ENDPOINT.to_owned(), Some(403));
    relay.post_news(&ana, "first").await.unwrap();
    assert_eq!(relay.pushes_after(PUSH_DELAY).await, 1);

    let series = r#"pushes_total{service="https://fcm.googleapis.com",status="403"}"#;
    assert_eq!(super::capacity::metric(&relay, series).await, 1);
}

#[tokio::test]
async fn only_a_listed_service_is_called_and_only_for_an_open_mailbox() {
    let (mut relay, ana) = subscribed().await;
    let elsewhere = json!({ "endpoint": "http://127.0.0.1:9400/metrics" });
    assert_eq!(relay.put_push(&ana, elsewhere).await, refused("malformed"));
    assert_eq!(relay.put_push(&ana, json!([])).await, refused("malformed"));
    let listed = json!({ "endpoint": ENDPOINT });
    assert_eq!(
        relay.put_push(&secret(2), listed.clone()).await,
        refused("not_found")
    );

    relay.stop().await;
    relay.config.push_services.clear();
    relay.start().await;
    let about = relay.call("GET relay", "", b"").await.unwrap();
    assert_eq!(about.get("push_key"), None);
    assert_eq!(relay.put_push(&ana, listed).await, refused("malformed"));
}

#[tokio::test]
async fn a_push_is_signed_by_the_lasting_key_for_its_service_and_less_than_a_day() {
    let (mut relay, ana) = subscribed().await;
    let about = relay.call("GET relay", "", b"").await.unwrap();
    let key = about["push_key"].as_str().unwrap();
    relay.stop().await;
    relay.start().await;
    relay.post_news(&ana, "ready").await.unwrap();
    relay.pushes_after(PUSH_DELAY).await;

    let push = locked(&relay.world.pushes)[0].clone();
    assert_eq!(push.reach, Reach::PublicOnly);
    let token = push.authorization.strip_prefix("vapid t=").unwrap();
    let token = token.strip_suffix(&format!(", k={key}")).unwrap();
    let (signed, signature) = token.rsplit_once('.').unwrap();
    let decode = |text: &str| BASE64URL_NOPAD.decode(text.as_bytes()).unwrap();
    UnparsedPublicKey::new(&ECDSA_P256_SHA256_FIXED, decode(key))
        .verify(signed.as_bytes(), &decode(signature))
        .unwrap();

    let parts: Vec<Value> = signed
        .split('.')
        .map(|part| serde_json::from_slice(&decode(part)).unwrap())
        .collect();
    let expires_s = START.after(PUSH_DELAY + DAY / 2).as_millis() / 1_000;
    let claims = json!({ "aud": "https://fcm.googleapis.com", "exp": expires_s, "sub": "https://one.example" });
    assert_eq!(parts, [json!({ "typ": "JWT", "alg": "ES256" }), claims]);
}
