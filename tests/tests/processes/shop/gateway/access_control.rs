//! Who gets in at the gateway's port: scopes, strangers, a locked node and TLS.

use std::{fs, io::Write, net::TcpStream, process::Command, time::Duration};

use allod_harness::{Engine, World, control, require_tools, until};
use serde_json::{Value, json};

use super::{Shop, refusal, text};
use crate::shop::operations::probes;

#[test]
fn each_route_needs_its_scope_and_strangers_keep_no_key_out() {
    let world = World::new(Engine::Sled);
    let mut node = world.uninitialised_node("shop");
    let file = world.directory().join("passphrase").display().to_string();
    fs::write(&file, "a long enough passphrase").unwrap();
    node.init(&["--kind", "company", "--passphrase-file", &file]);
    node.run_with = vec!["--passphrase-file".to_owned(), file.clone()];
    let shop = Shop::of(node);
    let status = shop.node.run("status");
    assert_eq!(
        (&status["role"], &status["shard"]),
        (&json!("writer"), &json!(0))
    );
    assert_eq!(status["gateway"], format!("http://{}", shop.address));

    let scopes = [
        "connect",
        "ask",
        "feed",
        "read:care",
        "give",
        "rights",
        "metrics",
        "offers",
        "messages",
    ];
    let all_but = scopes.map(|left_out| {
        let others = Vec::from_iter(scopes.into_iter().filter(|scope| *scope != left_out));
        (
            left_out.trim_end_matches(":care"),
            shop.key(&format!("k --scope {}", others.join(","))),
        )
    });
    let document = shop.get("none", "/v1/openapi.json");
    let mut routes = Vec::new();
    for (path, methods) in document["paths"].as_object().unwrap() {
        for (method, operation) in methods.as_object().unwrap() {
            let call = format!("{} {}", method.to_uppercase(), path.replace(['{', '}'], ""));
            assert_eq!(
                shop.refused("allod_wrong", &call, Value::Null),
                refusal(401, "keys-unauthorized")
            );

            let (scope, key) = all_but
                .iter()
                .find(|(scope, _)| operation["tags"][0] == *scope)
                .expect("a scope");
            assert_eq!(
                shop.refused(key, &call, Value::Null),
                refusal(403, "node-gateway-lacks-scope"),
                "{call}"
            );
            routes.push(format!("{scope} {call}"));
        }
    }
    routes.sort();
    let expected = [
        "ask POST /v1/people/person/asks",
        "connect DELETE /v1/codes/id",
        "connect GET /v1/codes",
        "connect GET /v1/pairings/id",
        "connect POST /v1/codes",
        "connect POST /v1/invitations",
        "connect POST /v1/pairings/id/confirm",
        "connect PUT /v1/people/person",
        "feed GET /v1/feed",
        "feed GET /v1/people",
        "feed POST /v1/feed/done",
        "give POST /v1/people/person/invoices",
        "give PUT /v1/people/person/records/kind/id",
        "messages GET /v1/people/person/messages",
        "messages POST /v1/people/person/messages",
        "metrics GET /metrics",
        "offers DELETE /v1/offers/id",
        "offers GET /v1/offers",
        "offers GET /v1/offers/id",
        "offers GET /v1/received-quote-requests",
        "offers POST /v1/offers",
        "offers POST /v1/received-quote-requests/id/offers",
        "read DELETE /v1/parcels/code",
        "read GET /v1/people/person",
        "read POST /v1/parcels/code",
        "read POST /v1/people/person/passed",
        "read POST /v1/people/person/used",
        "rights GET /v1/rights",
        "rights PUT /v1/people/person/rights/request",
    ];
    assert_eq!(routes, expected);
    for name in document.to_string().split("#/components/schemas/").skip(1) {
        assert!(
            document["components"]["schemas"][name.split('"').next().unwrap()].is_object(),
            "{name:.40}"
        );
    }
    let key = shop.key(&format!("all --scope {}", scopes.join(" ")));
    for call in [
        "GET /v1/export",
        "GET /v1/backup",
        "POST /v1/lock",
        "POST /v1/keys",
        "GET /v1/peers",
        "GET /",
    ] {
        assert_eq!(
            shop.refused(&key, call, Value::Null),
            refusal(404, "node-gateway-no-route"),
            "{call}"
        );
    }
    for call in [
        "GET /v1/feed?since=1",
        "GET /v1/feed?wait=61",
        "GET /v1/feed?after=7",
        "GET /v1/people?after=7",
    ] {
        assert_eq!(shop.call(&key, call, Value::Null).status, 400, "{call}");
    }

    let code = shop.ok(&key, "POST /v1/codes", Value::Null);
    assert_eq!(shop.get(&key, "/v1/codes")["items"], json!([code]));
    shop.ok(
        &key,
        &format!("DELETE /v1/codes/{}", text(&code["id"])),
        Value::Null,
    );
    assert_eq!(shop.get(&key, "/v1/codes")["items"], json!([]));

    // A stranger is refused before its body is awaited, and silent strangers take no seat from a
    // key.
    let announce = |key: &str, bytes: usize| {
        let mut stream = TcpStream::connect(&shop.address).unwrap();
        let head = format!("authorization: Bearer {key}\r\ncontent-length: {bytes}");
        write!(stream, "POST /v1/feed/done HTTP/1.1\r\n{head}\r\n\r\n").unwrap();
        stream
            .set_read_timeout(Some(Duration::from_secs(100)))
            .unwrap();
        control::read_response(&mut stream).status
    };
    assert_eq!(
        [announce("allod_wrong", 1_000), announce(&key, 2 << 20)],
        [401, 413]
    );
    let silent = Vec::from_iter((0..300).map(|_| TcpStream::connect(&shop.address).unwrap()));
    shop.get(&key, "/v1/feed");
    let is_open = |stream: &&TcpStream| {
        stream
            .set_nonblocking(true)
            .and_then(|()| stream.peek(&mut [0]))
            .is_err()
    };
    assert!(silent.iter().filter(is_open).count() < silent.len());
    drop(silent);

    assert_eq!(probes(&shop.address), [200, 200]);
    shop.node.run("lock");
    assert_eq!(probes(&shop.address), [200, 503]);
    let locked = shop.call(&key, "GET /v1/feed", Value::Null);
    assert!(
        locked.status == 503 && locked.head.contains("retry-after"),
        "{locked:?}"
    );
    assert!(text(&locked.json()["error"]["try"]).contains("Retry-After"));
    shop.node.run(&format!("unlock --passphrase-file {file}"));
    assert_eq!(probes(&shop.address), [200, 200]);
    shop.get(&key, "/v1/feed");
    assert_eq!(shop.node.expect_refusal("admin key remove k").code, "usage");
    shop.node.run("admin key remove all --yes");
    let brief = shop.key("brief --scope feed --until 3s");
    for key in [key, brief] {
        until("the key's end", 30, || {
            shop.call(&key, "GET /v1/feed", Value::Null).status == 401
        });
    }
}

#[test]
fn beyond_this_machine_the_gateway_speaks_only_tls() {
    let world = World::new(Engine::Sled);
    let mut shop = world.home("shop", "company");
    assert!(
        shop.expect_refusal("run --gateway 0.0.0.0:0")
            .message
            .contains("certificate")
    );
    assert_eq!(shop.expect_refusal("run --gateway nowhere").code, "usage");
    assert_eq!(
        world
            .home("Ana", "person")
            .expect_refusal("run --gateway 127.0.0.1:0")
            .code,
        "usage"
    );
    require_tools(&["openssl", "curl"]);
    let make = "req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=shop -addext \
                subjectAltName=IP:127.0.0.1 -keyout gateway.key -out gateway.crt";
    assert!(
        Command::new("openssl")
            .args(make.split(' '))
            .current_dir(&shop.home)
            .output()
            .unwrap()
            .status
            .success()
    );
    let settings = shop.home.join("config.toml");
    let certificate = shop.home.join("gateway.crt");
    let table =
        "[gateway]\naddress = '0.0.0.0:0'\ntls_cert = 'gateway.crt'\ntls_key = 'gateway.key'\n";
    fs::write(&settings, fs::read_to_string(&settings).unwrap() + table).unwrap();
    let swapped = format!("run --tls-cert {0} --tls-key {0}", certificate.display());
    assert!(
        shop.expect_refusal(&swapped)
            .message
            .contains("doesn’t contain a private key")
    );

    let url = text(&shop.start()["gateway"]).replace("0.0.0.0", "127.0.0.1") + "/v1/feed";
    let header = format!(
        "authorization: Bearer {}",
        text(&shop.run("admin key add site --scope feed")["secret"])
    );
    let fetch = |url: &str| {
        let mut curl = Command::new("curl");
        let output = curl
            .args(["-s", "--noproxy", "*", "-H", &header, url, "--cacert"])
            .arg(&certificate)
            .output();
        String::from_utf8_lossy(&output.unwrap().stdout).contains("cursor")
    };
    assert_eq!(
        [fetch(&url), fetch(&url.replace("https:", "http:"))],
        [true, false]
    );
}
