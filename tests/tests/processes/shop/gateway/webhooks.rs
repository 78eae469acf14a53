//! Webhooks, as a company's system receives them.

use std::{
    collections::BTreeMap,
    fs,
    io::{BufRead, BufReader, Read, Write},
    net::TcpListener,
};

use allod_harness::{Engine, World, eventually, until};
use serde_json::{Value, json};

use super::{Shop, text};
use crate::household::insights::enter;

/// Takes the next request, checks its path and its signatures by these secrets, and answers it.
/// Returns its id and its body.
pub(super) fn bell(receiver: &TcpListener, secrets: &str, status: &str) -> (String, Value) {
    let (mut stream, _) = eventually("a bell", 60, || receiver.accept().ok());
    stream.set_nonblocking(false).unwrap();
    let mut reader = BufReader::new(&stream);
    let head = Vec::from_iter(
        reader
            .by_ref()
            .lines()
            .map(Result::unwrap)
            .take_while(|line| !line.is_empty()),
    );
    assert_eq!(head[0], "POST /bell HTTP/1.1");

    let headers = BTreeMap::from_iter(head.iter().filter_map(|line| line.split_once(": ")));
    let mut body = vec![0; headers["content-length"].parse().unwrap()];
    reader.read_exact(&mut body).unwrap();
    let id = headers["webhook-id"];
    let seconds = headers["webhook-timestamp"].parse().unwrap();
    let sign = |secret| {
        standardwebhooks::Webhook::new(secret)
            .unwrap()
            .sign(id, seconds, &body)
            .unwrap()
    };
    assert_eq!(
        headers["webhook-signature"],
        Vec::from_iter(secrets.split(' ').map(sign)).join(" ")
    );

    write!(
        stream,
        "HTTP/1.1 {status}\r\nconnection: close\r\ncontent-length: 0\r\n\r\n"
    )
    .unwrap();
    (id.to_owned(), serde_json::from_slice(&body).unwrap())
}

#[test]
fn a_bell_names_nobody_is_tried_again_and_goes_only_where_the_settings_allow() {
    let world = World::new(Engine::Sled);
    let mut shop = Shop::of(world.home("shop", "company"));
    let ana = world.person("Ana");
    let receiver = TcpListener::bind("127.0.0.1:0").unwrap();
    receiver.set_nonblocking(true).unwrap();
    let place = receiver.local_addr().unwrap();
    for url in [
        &format!("https://{place}/"),
        "https://localhost/",
        "https://[fd00::1]/",
        "http://93.184.216.34/",
    ] {
        assert!(
            shop.node
                .expect_refusal(&format!("admin system add crm --webhook {url}"))
                .message
                .contains("private_webhooks")
        );
    }
    assert_eq!(
        shop.node
            .expect_refusal("admin system add crm --webhook crm.example")
            .code,
        "usage"
    );
    let settings = shop.node.home.join("config.toml");
    let strict = fs::read_to_string(&settings).unwrap();
    let restart = |shop: &mut Shop, allows: bool| {
        shop.node.kill();
        fs::write(
            &settings,
            format!("{strict}[gateway]\nprivate_webhooks = {allows}\n"),
        )
        .unwrap();
        shop.start();
    };
    restart(&mut shop, true);
    let secret = text(
        &shop.node.run(&format!(
            "admin system add crm --webhook http://{place}/bell"
        ))["webhook_secret"],
    );
    shop.meets(&ana);

    // A redirect is not followed, and counts as a failure.
    let first = bell(&receiver, &secret, "307 Elsewhere\r\nlocation: /elsewhere");
    assert_eq!(
        first.1,
        json!({ "type": "lent.changed", "timestamp": first.1["timestamp"], "data": {} })
    );
    until("the reason is told", 30, || {
        shop.node
            .run_text("admin system list")
            .stdout_text()
            .contains("it redirects (307)")
    });
    until("the log", 30, || {
        shop.node.daemon_stderr().contains("system=crm status=307")
    });
    assert_eq!(bell(&receiver, &secret, "204 Fine"), first);
    until("the failure is over", 30, || {
        shop.node.items("admin system list")[0]["webhook_failed"].is_null()
    });

    // The system has confirmed nothing, so each start rings it again. The address is checked at
    // each attempt.
    let key = shop.key("scraper --scope metrics");
    shop.node
        .run("admin system add erp --webhook https://localhost:1/bell");
    restart(&mut shop, false);
    let counts = eventually("two refusals", 60, || {
        let all = shop.call(&key, "GET /metrics", Value::Null).body;
        ["\"refused\"} 0\n", "\"refused\"} 1\n"]
            .iter()
            .all(|few| !all.contains(few))
            .then_some(all)
    });
    assert!(
        counts.contains("allod_webhook_attempts_total{outcome=\"failed\"} 0\n"),
        "{counts}"
    );
    shop.node.run("admin system remove erp --yes");
    while receiver.accept().is_ok() {}
    restart(&mut shop, true);
    assert_ne!(bell(&receiver, &secret, "410 Gone").0, first.0);
    until("the webhook's end", 30, || {
        shop.node.items("admin system list")[0]["webhook"] == false
    });
}

#[test]
fn a_webhook_moves_and_gets_a_new_secret_without_a_gap() {
    let world = World::new(Engine::Sled);
    let node = world.home("shop", "company");
    let ana = world.person("Ana");
    let settings = node.home.join("config.toml");
    fs::write(
        &settings,
        fs::read_to_string(&settings).unwrap() + "[gateway]\nprivate_webhooks = true\n",
    )
    .unwrap();
    let shop = Shop::of(node);
    let [old, new] = [(); 2].map(|()| TcpListener::bind("127.0.0.1:0").unwrap());
    let change = |receiver: &TcpListener| {
        receiver.set_nonblocking(true).unwrap();
        shop.node.run(&format!(
            "admin system webhook crm --url http://{}/bell",
            receiver.local_addr().unwrap()
        ))
    };
    shop.node.run("admin system add crm");
    assert!(
        shop.node
            .expect_refusal("admin system webhook crm --new-secret")
            .message
            .contains("has no webhook")
    );
    let first = text(&change(&old)["webhook_secret"]);
    shop.meets(&ana);

    // The old address asks for an hour's pause, which must not hold for the new one.
    bell(&old, &first, "503 Away\r\nretry-after: 3600");
    assert_eq!(change(&new), json!({ "system": "crm" }));
    bell(&new, &first, "503 Away\r\nretry-after: 3600");
    let screen = enter(&shop.node)
        .submit("/systems", "/systems", "name=crm&new_secret=yes")
        .body;
    let second = screen
        .split_once("id=\"secret\">")
        .and_then(|(_, rest)| rest.split('<').next())
        .expect("a secret");
    assert!(
        screen.contains("also signed with the previous secret"),
        "{screen}"
    );
    bell(&new, &format!("{second} {first}"), "204 Fine");
}
