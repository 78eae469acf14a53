//! Passes and counters as a caller shows them, and requests that a neighbour holds open.

use allod_protocol::model::pass::{Pass, PassId};
use allod_runtime::relay::credentials::Credentials;

use super::{
    posts::{key, relayed, secret},
    *,
};
use crate::limits::{REQUESTS, SHARES, SLOTS_A_DAY};

fn showing(counters: &[MailboxSecret], passes: &[Pass]) -> String {
    let credentials = Credentials {
        counters: counters.to_vec(),
        passes: passes.to_vec(),
    };
    let lines = credentials
        .to_headers()
        .map(|(name, value)| format!("{name}: {value}\r\n"));
    headers(None, HOME) + &lines.concat()
}

#[tokio::test]
async fn a_pass_needs_its_signature_for_this_relay_and_outlasts_a_restart() {
    let mut relay = Arc::<World>::default().relay("one").await;
    let [counter, own, closed] = [0, 1, 2].map(secret);
    relay.open(&counter, HOME).await.unwrap();
    relay.open(&own, HOME).await.unwrap();

    let id = HEXLOWER.encode(&PassId::new(&key("ana").public(), &url("one")).0);
    let as_owner = showing(std::slice::from_ref(&counter), &[]);
    let reserve = async |secret: &MailboxSecret, passes: &[&str]| {
        let secret = HEXLOWER.encode(secret.expose());
        let body = json!({ "mailboxes": [{ "secret": secret, "passes": passes }] }).to_string();
        relay.call("POST passes", &as_owner, body.as_bytes()).await
    };
    assert_eq!(reserve(&own, &[&id]).await, Ok(json!({ "refused": [] })));
    let not_open = json!({ "refused": [name(&closed)] });
    assert_eq!(reserve(&closed, &[&id]).await, Ok(not_open));
    assert_eq!(reserve(&own, &[&id, &id, &id]).await, refused("malformed"));
    assert_eq!(reserve(&own, &["12"]).await, refused("malformed"));

    relay.stop().await;
    relay.start().await;
    for slot in 0..SLOTS_A_DAY.max as u8 {
        let junk = relayed(slot, b"junk");
        relay.post(&counter, &junk, HOME).await.unwrap();
    }
    let recall = relayed(99, b"taken back");
    let post_with = async |pass: Pass| {
        let request = format!("POST mailboxes/{}", name(&counter));
        relay.call(&request, &showing(&[], &[pass]), &recall).await
    };

    let pass = Pass::new(&key("ana"), &url("one"));
    let forged = Pass {
        key: pass.key,
        ..Pass::new(&key("thief"), &url("one"))
    };
    for wrong in [forged, Pass::new(&key("ana"), &url("two"))] {
        assert_eq!(post_with(wrong).await, refused("slots_a_day"));
    }
    post_with(pass).await.unwrap();
    assert_eq!(relay.read(&counter, "").await.0.last(), Some(&recall));
}

#[tokio::test]
async fn a_neighbour_who_holds_all_requests_of_an_address_keeps_no_post_out() {
    let relay = capacity::measured().await;
    let shop = secret(0);
    relay.open(&shop, HOME).await.unwrap();

    let head = format!(
        "POST /v1/read HTTP/1.1\r\ncontent-length: 9\r\n{}\r\n",
        headers(None, HOME)
    );
    let mut stalled = Vec::new();
    for _ in 0..REQUESTS.max / SHARES {
        let mut stream = TcpStream::connect(relay.address).await.unwrap();
        stream.write_all(head.as_bytes()).await.unwrap();
        stalled.push(stream);
    }
    until("his requests", async || {
        capacity::metric(&relay, "in_use{limit=\"requests\"}").await == REQUESTS.max / SHARES
    })
    .await;

    let recall = relayed(1, b"taken back");
    relay.post(&shop, &recall, HOME).await.unwrap();
    until("one of his is refused", async || {
        capacity::metric(&relay, "requests_total{outcome=\"refused\"}").await == 1
    })
    .await;
}
