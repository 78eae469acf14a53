//! `allod relay serve` as a process. The relay's own crate tests its rules.

use std::{collections::HashSet, net::Ipv4Addr, time::Duration};

use allod_harness::{
    BackgroundCommand, Engine, Node, World,
    relay::{Caller, quote_request},
};
use allod_protocol::{model::relay::RelayUrl, wire::post::Post};
use serde_json::{Value, json};
use tokio::{sync::mpsc, time::sleep};

const SERVE: &str = "relay serve --url relay.example --listen 127.0.0.1:0 --round 1s --json";

fn serve(home: &Node) -> (BackgroundCommand, String) {
    let mut relay = home.spawn(SERVE);
    let address = relay.next_json()["listen"].as_str().unwrap().to_owned();
    (relay, address)
}

/// Posts quote requests and relayed messages until the connection breaks, and reports the id of
/// each that was acknowledged.
async fn post(
    address: String,
    first: u32,
    acknowledged: mpsc::UnboundedSender<(u32, Value)>,
) -> std::io::Result<()> {
    let mut caller = Caller::to(&address).await?;
    let url = RelayUrl::parse("relay.example").unwrap();
    for number in first..first + 1_000 {
        let _ = acknowledged.send((
            number,
            caller
                .quote_request(number, &quote_request(number, &url))
                .await?["id"]
                .take(),
        ));

        // A quote request's mailbox takes only quotes.
        let number = number + 1_000_000;
        caller.open(number).await?;
        let kept = Post::Relayed {
            slot: [1; 16],
            sealed: number.to_le_bytes().to_vec(),
        }
        .encode();
        let _ = acknowledged.send((number, caller.post(number, &kept).await?["id"].take()));
    }
    Ok(())
}

#[tokio::test]
async fn a_killed_relay_has_all_that_it_acknowledged() {
    let world = World::new(Engine::Redb);
    let home = world.uninitialised_node("relay");
    let mut all = Vec::new();
    for life in 0..3 {
        let (mut relay, address) = serve(&home);
        let (sender, mut acknowledged) = mpsc::unbounded_channel();
        for poster in 0..4 {
            tokio::spawn(post(
                address.clone(),
                (life * 4 + poster) * 1_000,
                sender.clone(),
            ));
        }

        drop(sender);
        while let Some(one) = acknowledged.recv().await {
            all.push(one);
            if all.len() % 40 == 0 && relay.is_alive() {
                relay.kill();
            }
        }
    }

    let (mut relay, address) = serve(&home);
    let mut caller = Caller::to(&address).await.unwrap();
    let mut missing = HashSet::new();
    for (number, id) in all {
        if caller.read(number, &Value::Null, 0).await.unwrap()["items"][0]["id"] != id {
            missing.insert(id);
        }
    }

    let mut after = Value::Null;
    for _ in 0..200 {
        let page = caller.board(&after).await.unwrap();
        missing.retain(|id| {
            page["items"]
                .as_array()
                .unwrap()
                .iter()
                .all(|item| item["id"] != *id)
        });
        after = page["next"].clone();
        if missing.is_empty() {
            break;
        }
        sleep(Duration::from_millis(100)).await;
    }
    assert!(missing.is_empty(), "{missing:?}");

    // The log names neither the proxy nor a caller behind it.
    let far = Ipv4Addr::new(203, 0, 113, 77);
    caller.open(far.to_bits()).await.unwrap();
    relay.signal("TERM");
    assert_eq!(relay.wait_for_exit().0, 0);
    let log = relay.stderr_text();
    assert!(
        !log.contains("127.0.0.1") && !log.contains(&far.to_string()),
        "{log}"
    );
}

#[test]
fn an_operator_is_told_what_is_wrong() {
    let world = World::new(Engine::Redb);
    let home = world.uninitialised_node("relay");
    let other = world.uninitialised_node("other");
    assert_eq!(
        home.expect_refusal("relay ban shop.example").code,
        "not_found"
    );

    let (_relay, address) = serve(&home);
    let serving = |url: &str, listen: &str| format!("relay serve --url {url} --listen {listen}");
    assert_eq!(
        home.expect_refusal(&serving("relay.example", "127.0.0.1:0"))
            .code,
        "conflict"
    );
    assert_eq!(
        other
            .expect_refusal(&serving("other.example", &address))
            .code,
        "conflict"
    );
    assert_eq!(
        other
            .expect_refusal(&serving("http://other.example", "127.0.0.1:0"))
            .code,
        "usage"
    );
    assert_eq!(
        world
            .home("ana", "person")
            .expect_refusal(&serving("ana.example", "127.0.0.1:0"))
            .code,
        "conflict"
    );
    assert_eq!(
        home.run("relay ban Shop.example"),
        json!({ "banned": "shop.example", "removed": 0 })
    );
    assert_eq!(
        home.expect_refusal("relay ban https://b.example").code,
        "usage"
    );
}
