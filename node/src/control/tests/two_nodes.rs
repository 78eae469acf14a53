//! Tests of two nodes with the real engine, driven only through their control sockets.

use std::{sync::Arc, time::Duration};

use allod::runtime::daemon::{Daemon, DaemonConfig};
use allod_daemon::engine;
use allod_platform::signals::ShutdownCause;
use allod_protocol::step::command::NodeKind;
use allod_text::time_text::{format_sortable, now, parse_rfc3339};
use serde_json::{Value, json};
use tokio::time::{Instant, sleep, timeout};

use crate::fixtures::{TestHome, call};

const PATIENCE: Duration = Duration::from_secs(60);

struct Running {
    home: TestHome,
    daemon: Daemon,
}

async fn started(home: &TestHome) -> Daemon {
    // `parts` also lets this test's program serve as the reader that `doctor` starts.
    let parts = DaemonConfig {
        make_opener: Box::new(engine::make_opener),
        ..home.parts(&Arc::default(), None)
    };
    Daemon::start(parts).await.unwrap()
}

impl Running {
    async fn new() -> Self {
        Self::of_kind(NodeKind::Person).await
    }

    async fn of_kind(kind: NodeKind) -> Self {
        let home = TestHome::of_kind(kind, None);
        let daemon = started(&home).await;
        Self { home, daemon }
    }

    /// The answer of a call that must succeed.
    async fn done(&self, method: &str, path: &str, body: Value) -> Value {
        let (status, answer) = self.tried(method, path, body).await;
        assert_eq!(status, 200, "{method} {path}: {answer}");
        answer
    }

    async fn tried(&self, method: &str, path: &str, body: Value) -> (u16, Value) {
        timeout(PATIENCE, call(&self.home.socket(), method, path, body))
            .await
            .expect("an answer in time")
    }

    async fn restarted(self) -> Self {
        let Self { home, daemon } = self;
        daemon
            .run_until(async { ShutdownCause::Terminated })
            .await
            .unwrap();
        let daemon = started(&home).await;
        Self { home, daemon }
    }

    /// Waits until the answer of this route is as wanted.
    async fn until(&self, path: &str, wanted: impl Fn(&Value) -> bool) -> Value {
        let began = Instant::now();
        loop {
            let (_, answer) = self.tried("GET", path, Value::Null).await;
            if wanted(&answer) {
                return answer;
            }
            assert!(began.elapsed() < PATIENCE, "{path} stays {answer}");
            sleep(Duration::from_millis(20)).await;
        }
    }
}

/// Pairs two nodes. `names` are the petnames that they give each other.
async fn pair(inviter: &Running, scanner: &Running, names: (&str, &str)) {
    let invited = inviter.done("POST", "/v1/invitations", json!({})).await;
    let accepted = json!({ "text": invited["invitation"], "name": names.0 });
    let scanned = scanner.done("POST", "/v1/accept", accepted).await;
    assert_eq!(
        (
            &scanned["stage"],
            scanned["words"].as_array().unwrap().len()
        ),
        (&json!("comparing"), 6)
    );

    let id = invited["id"].as_str().unwrap();
    let shown = inviter
        .done("GET", &format!("/v1/pairings/{id}?seen=open"), Value::Null)
        .await;
    assert_eq!(
        (&shown["words"], &shown["emoji"]),
        (&scanned["words"], &scanned["emoji"])
    );

    let scanner_id = scanned["id"].as_str().unwrap();
    inviter
        .done(
            "POST",
            &format!("/v1/pairings/{id}/confirm"),
            json!({ "same": true }),
        )
        .await;
    scanner
        .done(
            "POST",
            &format!("/v1/pairings/{scanner_id}/confirm"),
            json!({ "same": true }),
        )
        .await;

    for (node, id) in [(inviter, id), (scanner, scanner_id)] {
        node.until(&format!("/v1/pairings/{id}?seen=waiting"), |view| {
            view["stage"] == "paired"
        })
        .await;
    }

    let peers = inviter.done("GET", "/v1/peers", Value::Null).await;
    let present = peers["items"][0]["peer"].as_str().unwrap().to_owned();
    if present != names.1 {
        inviter
            .done(
                "POST",
                &format!("/v1/peers/{present}/rename"),
                json!({ "to": names.1 }),
            )
            .await;
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_customer_is_never_listed_beside_his_own_card_even_if_the_shop_restarts_while_he_pairs() {
    let shop = Running::of_kind(NodeKind::Company).await;
    let ben = Running::new().await;
    let card = json!({ "items": [{ "path": "contact/ben/customer_number", "value": "0042" }] });
    shop.done("POST", "/v1/set", card).await;

    let invitation = json!({ "account": "0042" });
    let invited = shop.done("POST", "/v1/invitations", invitation).await;
    let accepted = json!({ "text": invited["invitation"] });
    let scanned = ben.done("POST", "/v1/accept", accepted).await;
    let [at_shop, at_ben] =
        [invited, scanned].map(|view| format!("/v1/pairings/{}", view["id"].as_str().unwrap()));
    let same = json!({ "same": true });
    shop.done("GET", &format!("{at_shop}?seen=open"), Value::Null)
        .await;
    shop.done("POST", &format!("{at_shop}/confirm"), same).await;

    let shop = shop.restarted().await;
    let his = json!({ "same": true, "account": "0042" });
    ben.done("POST", &format!("{at_ben}/confirm"), his).await;
    let table = shop
        .until("/v1/customers", |table| {
            table["items"][0]["connected"] == true
        })
        .await;
    assert_eq!(table["found"], 1, "{table}");
    assert_eq!(table["items"][0]["contact"]["record"], "contact/ben");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn what_is_lent_is_read_until_it_is_taken_back_and_all_of_it_survives_restarts() {
    let alice = Running::new().await;
    let shop = Running::new().await;
    pair(&alice, &shop, ("alice", "shop")).await;
    alice
        .done(
            "POST",
            "/v1/set",
            json!({ "items": [{ "path": "contact/me/city", "value": "Paris" }] }),
        )
        .await;
    let grant = json!({ "peer": "shop", "selectors": ["contact/me/city"], "purpose": "delivery" });
    let granted = alice.done("POST", "/v1/grants", grant).await;
    assert_eq!(granted["selectors"], json!(["contact/me/city"]));
    let lent = "/v1/fields?path=contact/me/city&from=alice";
    let read = shop
        .until(lent, |answer| answer["items"][0]["value"] == "Paris")
        .await;
    assert_eq!(
        (&read["items"][0]["peer"], &read["items"][0]["type"]),
        (&json!("alice"), &json!("text"))
    );

    let shop = shop.restarted().await;
    shop.until(lent, |answer| answer["items"][0]["value"] == "Paris")
        .await;
    alice
        .done(
            "POST",
            "/v1/set",
            json!({ "items": [{ "path": "contact/me/city", "value": "Lyon" }] }),
        )
        .await;
    alice.done("POST", "/v1/sync", json!({})).await;
    shop.until(lent, |answer| answer["items"][0]["value"] == "Lyon")
        .await;

    let alice = alice.restarted().await;
    let revoked = alice.done("POST", "/v1/peers/shop/revoke", json!({})).await;
    assert_eq!(revoked["revoked"].as_array().unwrap().len(), 1, "{revoked}");
    let refused = shop
        .until(lent, |answer| answer["error"]["code"] == "revoked")
        .await;
    assert_eq!(refused["error"]["id"], "taken-back");
    for node in [&alice, &shop] {
        let verified = node.done("GET", "/v1/verify", Value::Null).await;
        assert_eq!(verified["ok"], true, "{verified}");
        let log = node.done("GET", "/v1/log", Value::Null).await;
        assert!(
            log["items"]
                .as_array()
                .unwrap()
                .iter()
                .any(|entry| entry["kind"] == "Revoked")
        );

        let doctor = node.done("GET", "/v1/doctor", Value::Null).await;
        let wrong: Vec<_> = doctor["checks"]
            .as_array()
            .unwrap()
            .iter()
            .filter(|check| check["ok"] == false)
            .collect();
        assert!(wrong.is_empty(), "{wrong:?}");
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_locked_node_forgets_nothing_and_its_peer_finds_it_again() {
    let alice = Running::new().await;
    let shop = Running::new().await;
    pair(&alice, &shop, ("alice", "shop")).await;
    shop.until("/v1/peers/alice", |peer| peer["online"] == true)
        .await;
    alice.done("POST", "/v1/lock", Value::Null).await;
    shop.until("/v1/peers/alice", |peer| peer["online"] == false)
        .await;
    assert_eq!(alice.tried("GET", "/v1/peers", Value::Null).await.0, 423);

    alice.done("POST", "/v1/unlock", json!({})).await;
    shop.until("/v1/peers/alice", |peer| peer["online"] == true)
        .await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_removed_record_is_gone_from_the_node_and_the_vault_still_opens() {
    let alice = Running::new().await;
    let items: Vec<_> = (0..20)
        .map(|n| json!({ "path": format!("note/{n}/text"), "value": "a secret" }))
        .collect();
    alice
        .done("POST", "/v1/set", json!({ "items": items }))
        .await;
    let removed = alice
        .done("POST", "/v1/remove", json!({ "path": "note/7" }))
        .await;
    assert_eq!(removed["removed"], 1);

    let alice = alice.restarted().await;
    assert_eq!(
        alice
            .tried("GET", "/v1/fields?path=note/7/text", Value::Null)
            .await
            .0,
        404
    );
    assert_eq!(
        alice
            .done("GET", "/v1/fields?path=note/8/text", Value::Null)
            .await["items"][0]["value"],
        "a secret"
    );

    let listed = alice
        .done("GET", "/v1/records?prefix=note&limit=5", Value::Null)
        .await;
    assert_eq!(listed["items"].as_array().unwrap().len(), 5);
    assert!(listed["next"].is_string());
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_ask_is_shown_as_it_was_made_and_lent_until_the_day_that_the_answer_names() {
    let alice = Running::new().await;
    let shop = Running::new().await;
    pair(&alice, &shop, ("alice", "shop")).await;
    alice
        .done(
            "POST",
            "/v1/set",
            json!({ "items": [{ "path": "contact/me/city", "value": "Paris" }] }),
        )
        .await;
    let [asked, answered] =
        [30, 5].map(|days| format_sortable(now().after(Duration::from_secs(days * 86_400))));
    let ask = json!({
        "peer": "alice", "selectors": ["contact/me/city"], "optional": ["contact/me/phone"], "purpose": "delivery",
        "until": asked, "mode": "once",
    });
    shop.done("POST", "/v1/asks", ask).await;
    let asks = alice
        .until("/v1/asks?direction=in", |asks| asks["items"][0].is_object())
        .await;
    let ask = &asks["items"][0];
    let selectors = json!([
        { "selector": "contact/me/city", "required": true },
        { "selector": "contact/me/phone", "required": false },
    ]);
    assert_eq!(
        (&ask["selectors"], &ask["until"], &ask["mode"]),
        (&selectors, &json!(asked), &json!("once"))
    );

    let answer = format!("/v1/asks/{}/answer", ask["ask"].as_str().unwrap());
    let granted = alice
        .done(
            "POST",
            &answer,
            json!({ "only": ["contact/me/city"], "until": answered }),
        )
        .await;
    assert_eq!(granted["until"], json!(answered));

    let held = shop
        .until("/v1/grants?direction=held", |grants| {
            grants["items"][0].is_object()
        })
        .await;
    assert_eq!(held["items"][0]["until"], json!(answered));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn whoever_lends_is_told_of_the_last_use_and_until_when_what_was_taken_back_may_be_read() {
    let alice = Running::new().await;
    let shop = Running::new().await;
    pair(&alice, &shop, ("alice", "shop")).await;
    let mut grants = Vec::new();
    for (path, mode) in [
        ("contact/me/city", "reference"),
        ("contact/me/street", "follow"),
    ] {
        alice
            .done(
                "POST",
                "/v1/set",
                json!({ "items": [{ "path": path, "value": "Paris" }] }),
            )
            .await;
        let grant =
            json!({ "peer": "shop", "selectors": [path], "purpose": "delivery", "mode": mode });
        let granted = alice.done("POST", "/v1/grants", grant).await;
        grants.push(format!("/v1/grants/{}", granted["grant"].as_str().unwrap()));
        let lent = format!("/v1/fields?path={path}&from=alice");
        shop.until(&lent, |answer| answer["items"][0]["value"] == "Paris")
            .await;
    }

    alice
        .until(&grants[0], |grant| grant["last_use"].is_string())
        .await;
    let revoked = alice
        .done("POST", &format!("{}/revoke", grants[1]), Value::Null)
        .await;
    assert!(revoked["lease_until"].is_string(), "{revoked}");

    let (status, refused) = alice
        .tried("GET", "/v1/grants?peer=nobody", Value::Null)
        .await;
    assert_eq!((status, &refused["error"]["id"]), (404, &json!("no-peer")));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_invitation_is_good_for_two_minutes_unless_it_is_said_for_how_long() {
    let alice = Running::new().await;
    for (request, seconds) in [(json!({}), 120), (json!({ "expires_s": 300 }), 300)] {
        let before = now();
        let invited = alice.done("POST", "/v1/invitations", request).await;
        let expires = parse_rfc3339(invited["expires"].as_str().unwrap()).unwrap();
        // The expiry is in whole seconds.
        let earliest = before.after(Duration::from_secs(seconds - 1));
        assert!(
            earliest <= expires && expires <= now().after(Duration::from_secs(seconds)),
            "{invited}"
        );
    }
}
