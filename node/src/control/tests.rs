//! Tests of the control socket from a caller's side, including callers that break its limits.

mod two_nodes;

use std::{
    any::Any,
    io::{Read, Write},
    path::Path,
    sync::Arc,
    time::Duration,
};

use allod::runtime::{control::build_router, daemon::Daemon};
use allod_daemon::server::socket::{ClientLimits, Socket, serve};
use allod_imports_engine::commands::Import;
use allod_platform::{
    home::{User, own_user},
    signals::ShutdownCause,
};
use allod_protocol::{
    model::time::Timestamp,
    step::{
        command::{Command, ImportCounts, ImportedView, PeerState, PeerView},
        edit::Edit,
    },
};
use allod_runtime::limits::{
    BODY_MAX_BYTES, IMPORT_MAX_BYTES, REQUEST_HEAD_MAX_BYTES, WATCHERS_MAX,
};
use http_body_util::BodyExt;
use serde_json::{Value, json};
use tokio::{task::JoinHandle, time::timeout};

use crate::{
    control,
    fixtures::{Caller, Script, TestHome, call, peer, silent},
};

/// Far longer than anything here takes.
const PATIENCE: Duration = Duration::from_secs(20);

struct Running {
    home: TestHome,
    script: Arc<Script>,
    daemon: Daemon,
}

impl Running {
    async fn new(passphrase: Option<&str>) -> Self {
        let home = TestHome::new(passphrase);
        let script = Arc::<Script>::default();
        let daemon = home.start(&script, passphrase).await;
        Self {
            home,
            script,
            daemon,
        }
    }

    async fn call(&self, method: &str, path: &str, body: Value) -> (u16, Value) {
        call(&self.home.socket(), method, path, body).await
    }

    /// Serves the same node on a second socket, for another user or with lower limits.
    fn serve(&self, path: &Path, owner: User, pace: ClientLimits) -> JoinHandle<()> {
        let node = self.daemon.node();
        let (router, _) = build_router(Arc::clone(node), &control::logic(), &self.home.process());
        tokio::spawn(serve(
            Socket::bind(path).unwrap(),
            owner,
            router,
            pace,
            node.stopping(),
        ))
    }

    fn second_socket(&self) -> std::path::PathBuf {
        self.home.dir().join("second.sock")
    }
}

fn city() -> Value {
    json!({ "items": [{ "path": "contact/me/city", "value": "Lyon" }] })
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_field_is_written_and_status_counts_it() {
    let node = Running::new(None).await;
    let (status, body) = node.call("POST", "/v1/set", city()).await;
    assert_eq!(
        (status, body),
        (
            200,
            json!({ "written": [{ "path": "contact/me/city", "version": 1 }], "deliveries": [] })
        )
    );

    let (status, body) = node.call("GET", "/v1/status", Value::Null).await;
    assert_eq!(
        (status, &body["name"], &body["records"], &body["vault"]),
        (200, &json!("alice"), &json!(1), &json!("open"))
    );
    assert_eq!(body["peers"], json!({ "paired": 0, "online": 0 }));
    assert_eq!(body["store"]["engine"], "sled");
    assert!(
        body["listen"][0]
            .as_str()
            .unwrap()
            .starts_with("/ip4/127.0.0.1/tcp/")
    );
    assert!(body["rss_bytes"].as_u64().unwrap() > 0);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_peer_that_cannot_be_reached_is_shown_with_what_waits_for_it_and_status_names_the_problem()
 {
    let node = Running::new(None).await;
    let problem = |second: u64| Some(("peer-unreachable", Timestamp::from_millis(second * 1_000)));
    *node.script.peers.lock().unwrap() = vec![
        PeerView {
            online: false,
            queued: 3,
            last_problem: problem(1),
            ..peer("shop", PeerState::Paired)
        },
        PeerView {
            last_problem: problem(2),
            ..peer("bank", PeerState::Paired)
        },
    ];
    let (_, peers) = node.call("GET", "/v1/peers", Value::Null).await;
    assert_eq!(peers["items"][0]["queued"], 3);

    let (_, status) = node.call("GET", "/v1/status", Value::Null).await;
    let problem = &status["last_problem"];
    assert_eq!(
        (&problem["peer"], &problem["id"]),
        (&json!("shop"), &json!("peer-unreachable")),
        "{problem}"
    );
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn what_is_not_well_formed_is_refused_with_its_reason() {
    let node = Running::new(None).await;
    let item = |item: Value| json!({ "items": [item] });
    for (method, path, body, code, id) in [
        (
            "POST",
            "/v1/set",
            json!({ "items": [], "more": 1 }),
            "usage",
            "node-bad-body",
        ),
        (
            "POST",
            "/v1/set",
            item(json!({ "path": "contact/me", "value": "x" })),
            "usage",
            "needs-field",
        ),
        (
            "POST",
            "/v1/set",
            item(json!({ "path": "Contact/me/x", "value": "x" })),
            "usage",
            "bad-path",
        ),
        (
            "POST",
            "/v1/set",
            item(json!({ "path": "contact/me/x" })),
            "usage",
            "node-bad-parameter",
        ),
        (
            "POST",
            "/v1/set",
            item(json!({ "path": "contact/me/x", "value": "x", "type": "number" })),
            "usage",
            "unknown-type",
        ),
        (
            "POST",
            "/v1/set",
            item(json!({ "path": "contact/me/x", "value": "[[]]", "type": "list" })),
            "invalid",
            "bad-shape",
        ),
        (
            "POST",
            "/v1/backups",
            json!({ "folder": "" }),
            "usage",
            "node-bad-parameter",
        ),
        (
            "POST",
            "/v1/backups",
            json!({ "folder": " " }),
            "usage",
            "node-bad-parameter",
        ),
        (
            "POST",
            "/v1/backups",
            json!({ "folder": "." }),
            "usage",
            "node-backup-folder",
        ),
        (
            "POST",
            "/v1/backups",
            json!({ "folder": "/no/such/folder" }),
            "usage",
            "node-backup-folder",
        ),
        ("POST", "/v1/sync", json!([null]), "usage", "node-bad-body"),
        (
            "GET",
            "/v1/records?limit=+",
            Value::Null,
            "usage",
            "node-bad-parameter",
        ),
        (
            "GET",
            "/v1/fields",
            Value::Null,
            "usage",
            "node-bad-parameter",
        ),
        (
            "POST",
            "/v1/asks/a-1/answer",
            json!({ "only": [] }),
            "usage",
            "node-bad-parameter",
        ),
        (
            "GET",
            "/v1/records?limit=1001",
            Value::Null,
            "usage",
            "node-bad-parameter",
        ),
        (
            "GET",
            "/v1/records?limit=5&limit=6",
            Value::Null,
            "usage",
            "node-bad-parameter",
        ),
        (
            "GET",
            "/v1/records?limit=0",
            Value::Null,
            "usage",
            "node-bad-parameter",
        ),
        (
            "GET",
            "/v1/records?colour=red",
            Value::Null,
            "usage",
            "node-bad-parameter",
        ),
        (
            "POST",
            "/v1/peers/shop/forget?dry_run=true",
            Value::Null,
            "usage",
            "node-bad-parameter",
        ),
        (
            "POST",
            "/v1/query",
            json!({ "sql": "", "limit": 0 }),
            "usage",
            "node-bad-body",
        ),
        (
            "POST",
            "/v1/query",
            json!({ "sql": "", "limit": 1.5 }),
            "usage",
            "node-bad-body",
        ),
        (
            "POST",
            "/v1/query",
            json!({ "sql": "", "limit": 2.0, "after": "x" }),
            "usage",
            "node-bad-parameter",
        ),
        (
            "GET",
            "/v1/log?since=yesterday",
            Value::Null,
            "usage",
            "node-bad-time",
        ),
        (
            "GET",
            "/v1/peers/nobody",
            Value::Null,
            "not_found",
            "no-peer",
        ),
        (
            "GET",
            "/v1/pairings/v-1",
            Value::Null,
            "not_found",
            "no-such-pairing",
        ),
        (
            "GET",
            "/v2/status",
            Value::Null,
            "not_found",
            "node-no-route",
        ),
        (
            "GET",
            "/v1/peers/%FF",
            Value::Null,
            "not_found",
            "node-no-route",
        ),
        ("PUT", "/v1/status", Value::Null, "usage", "node-no-method"),
        (
            "POST",
            "/v1/grants",
            json!({ "peer": "shop", "selectors": [], "purpose": "evil" }),
            "usage",
            "unknown-purpose",
        ),
    ] {
        let (status, answer) = node.call(method, path, body).await;
        let error = &answer["error"];
        assert_eq!(
            (&error["code"], &error["id"]),
            (&json!(code), &json!(id)),
            "{method} {path}: {answer}"
        );
        assert!((400..500).contains(&status), "{method} {path}: {status}");
        assert!(
            error["message"].is_string() && error["try"].is_string() && error["facts"].is_object()
        );
    }
    assert!(
        !node.script.seen().contains(&"Set".to_owned()),
        "a refused request reached the engine"
    );
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_file_of_bytes_becomes_text_only_where_text_is_meant() {
    let node = Running::new(None).await;
    for (item, status) in [
        (json!({ "path": "contact/me/x", "bytes": "THlvbg==" }), 200),
        (json!({ "path": "contact/me/x", "bytes": "//79" }), 200),
        (
            json!({ "path": "contact/me/x", "bytes": "//79", "type": "bytes" }),
            200,
        ),
        (
            json!({ "path": "contact/me/x", "bytes": "//79", "type": "text" }),
            400,
        ),
        (
            json!({ "path": "contact/me/x", "bytes": "not base64" }),
            400,
        ),
        (
            json!({ "path": "contact/me/x", "bytes": "", "value": "" }),
            400,
        ),
    ] {
        let shown = item.to_string();
        assert_eq!(
            node.call("POST", "/v1/set", json!({ "items": [item] }))
                .await
                .0,
            status,
            "{shown}"
        );
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn another_user_is_turned_away_with_one_sentence() {
    let node = Running::new(None).await;
    let path = node.second_socket();
    let serving = node.serve(&path, User("another".to_owned()), ClientLimits::default());
    let mut stream = silent(&path);
    let answer = tokio::task::spawn_blocking(move || {
        // A client drops an answer that comes before its request.
        stream
            .write_all(b"GET /v1/status HTTP/1.1\r\n\r\n")
            .unwrap();
        let mut answer = String::new();
        stream.read_to_string(&mut answer).unwrap();
        answer
    });
    let answer = timeout(PATIENCE, answer).await.unwrap().unwrap();
    assert!(answer.starts_with("HTTP/1.1 403 "), "{answer}");
    assert!(answer.contains("node-other-user"));
    assert!(!node.script.seen().iter().any(|seen| seen == "Status"));
    serving.abort();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn slow_clients_are_cut_off() {
    let node = Running::new(None).await;
    let path = node.second_socket();
    let quick = Duration::from_millis(150);
    let _serving = node.serve(
        &path,
        own_user(),
        ClientLimits {
            deadline: quick,
            ..ClientLimits::default()
        },
    );

    for beginning in [
        "",
        "GET /v1/st",
        "GET /v1/status HTTP/1.1\r\nhost: a",
        "POST /v1/set HTTP/1.1\r\nhost: allod\r\ncontent-length: 9\r\n\r\n{",
        "POST /v1/import HTTP/1.1\r\nhost: allod\r\ncontent-length: 9\r\n\r\nB",
    ] {
        let mut stream = silent(&path);
        stream.write_all(beginning.as_bytes()).unwrap();
        let cut = tokio::task::spawn_blocking(move || {
            let mut rest = Vec::new();
            let _ = stream.read_to_end(&mut rest);
        });
        timeout(PATIENCE, cut)
            .await
            .unwrap_or_else(|_| panic!("still waited for after {beginning:?}"))
            .unwrap();
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_body_that_is_late_is_answered_with_that() {
    let node = Running::new(None).await;
    let path = node.second_socket();
    let quick = Duration::from_millis(150);
    let pace = ClientLimits {
        deadline: quick,
        ..ClientLimits::default()
    };
    let _serving = node.serve(&path, own_user(), pace);
    let mut stream = silent(&path);
    stream
        .write_all(b"POST /v1/set HTTP/1.1\r\nhost: allod\r\ncontent-length: 9\r\n\r\n{")
        .unwrap();
    let answer = tokio::task::spawn_blocking(move || {
        let mut answer = String::new();
        stream.read_to_string(&mut answer).map(|_| answer)
    });
    let answer = timeout(PATIENCE, answer).await.unwrap().unwrap().unwrap();
    assert!(
        answer.starts_with("HTTP/1.1 408 ") && answer.contains("node-too-slow"),
        "{answer}"
    );
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_connection_beyond_the_cap_is_answered_once_another_has_ended() {
    let node = Running::new(None).await;
    let path = node.second_socket();
    let pace = ClientLimits {
        deadline: Duration::from_secs(1),
        connections_max: 1,
        ..ClientLimits::default()
    };
    let _serving = node.serve(&path, own_user(), pace);
    let mut first = silent(&path);
    assert_eq!(
        timeout(PATIENCE, call(&path, "GET", "/v1/status", Value::Null))
            .await
            .unwrap()
            .0,
        200
    );

    first.set_nonblocking(true).unwrap();
    first
        .read_to_end(&mut Vec::new())
        .expect("the first connection is closed by then");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn headers_may_come_in_pieces() {
    let node = Running::new(None).await;
    let mut stream = silent(&node.home.socket());
    let answer = tokio::task::spawn_blocking(move || {
        for piece in [
            "GET /v1/sta",
            "tus HTTP/1.1\r\nhost: allod\r\nconnection: close\r",
            "\n\r",
            "\n",
        ] {
            stream.write_all(piece.as_bytes()).unwrap();
            std::thread::sleep(Duration::from_millis(20));
        }

        let mut answer = String::new();
        stream.read_to_string(&mut answer).map(|_| answer)
    });
    let answer = timeout(PATIENCE, answer).await.unwrap().unwrap().unwrap();
    assert!(answer.starts_with("HTTP/1.1 200 "), "{answer}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_body_is_taken_up_to_its_cap_and_no_further() {
    let node = Running::new(None).await;
    let filler = BODY_MAX_BYTES - json!({ "items": [], "x": "" }).to_string().len();
    let full = json!({ "items": [], "x": "y".repeat(filler) }).to_string();
    assert_eq!(full.len(), BODY_MAX_BYTES);

    let mut caller = Caller::connect(&node.home.socket()).await;
    let (_, answer) = caller
        .try_call("POST", "/v1/set", full.clone())
        .await
        .unwrap();
    assert_eq!(
        answer["error"]["id"], "node-bad-body",
        "the largest body is read"
    );

    let mut stream = silent(&node.home.socket());
    for (path, bytes) in [
        ("/v1/set", BODY_MAX_BYTES + 1),
        ("/v1/import", IMPORT_MAX_BYTES + 1),
    ] {
        // The announced length is refused before any of the body is sent.
        let head =
            format!("POST {path} HTTP/1.1\r\nhost: allod\r\ncontent-length: {bytes}\r\n\r\n");
        stream.write_all(head.as_bytes()).unwrap();
        let answer = tokio::task::spawn_blocking(move || {
            let mut answer = String::new();
            stream.read_to_string(&mut answer).unwrap();
            answer
        });
        let answer = timeout(PATIENCE, answer).await.unwrap().unwrap();
        assert!(
            answer.starts_with("HTTP/1.1 413 ") && answer.contains("node-body-too-large"),
            "{answer}"
        );
        stream = silent(&node.home.socket());
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn headers_are_read_up_to_their_cap_and_no_further() {
    let node = Running::new(None).await;
    let mut caller = Caller::connect(&node.home.socket()).await;
    let path = |bytes: usize| format!("/v1/records?prefix={}", "x".repeat(bytes));
    let (status, answer) = caller
        .try_call("GET", &path(REQUEST_HEAD_MAX_BYTES - 1_024), "")
        .await
        .unwrap();
    assert_eq!((status, &answer["error"]["id"]), (400, &json!("bad-path")));

    let mut stream = silent(&node.home.socket());
    let answer = tokio::task::spawn_blocking(move || {
        let head = format!(
            "GET /v1/status HTTP/1.1\r\nhost: allod\r\nx: {}",
            "y".repeat(2 * REQUEST_HEAD_MAX_BYTES)
        );
        let _ = stream.write_all(head.as_bytes());
        let mut answer = String::new();
        let _ = stream.read_to_string(&mut answer);
        answer
    });
    let answer = timeout(PATIENCE, answer).await.unwrap().unwrap();
    assert!(
        answer.is_empty() || answer.starts_with("HTTP/1.1 431 "),
        "{answer}"
    );
    assert!(!node.script.seen().contains(&"Status".to_owned()));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_body_without_an_announced_length_is_capped_too_and_so_is_a_file() {
    let node = Running::new(None).await;
    let path = node.second_socket();
    let file_max_bytes = 2 * BODY_MAX_BYTES;
    let _serving = node.serve(
        &path,
        own_user(),
        ClientLimits {
            file_max_bytes,
            ..ClientLimits::default()
        },
    );

    for (what, most) in [("set", BODY_MAX_BYTES), ("import", file_max_bytes)] {
        let mut stream = silent(&path);
        let answer = tokio::task::spawn_blocking(move || {
            let head = format!(
                "POST /v1/{what} HTTP/1.1\r\nhost: allod\r\ntransfer-encoding: chunked\r\n\r\n"
            );
            stream.write_all(head.as_bytes()).unwrap();
            let piece = [b"10000\r\n".as_slice(), &[b' '; 0x10000], b"\r\n"].concat();
            for _ in 0..=most / 0x10000 {
                if stream.write_all(&piece).is_err() {
                    break;
                }
            }

            let mut answer = String::new();
            let _ = stream.read_to_string(&mut answer);
            answer
        });
        let answer = timeout(PATIENCE, answer).await.unwrap().unwrap();
        assert!(answer.contains("node-body-too-large"), "{what}: {answer}");
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_file_is_imported_in_pages() {
    let node = Running::new(None).await;
    let count_as_new = |edit: &dyn Edit| {
        let import: &Import = <dyn Any>::downcast_ref(edit).unwrap();
        let records = import.page.items.len() as u64;
        let counts = ImportCounts {
            records,
            new: records,
            ..ImportCounts::default()
        };
        Import::box_output(ImportedView {
            counts,
            ..ImportedView::default()
        })
    };
    node.script.answer_edit.set(count_as_new).unwrap();
    let cards: String = (0..1_000)
        .map(|n| {
            format!(
                "BEGIN:VCARD\r\nVERSION:4.0\r\nFN:Person {n}\r\nTEL:+3360000{n:04}\r\nEND:VCARD\r\n"
            )
        })
        .collect();
    let mut caller = Caller::connect(&node.home.socket()).await;
    let (status, answer) = caller
        .try_call("POST", "/v1/import?name=people.vcf&dry_run=true", cards)
        .await
        .unwrap();
    assert_eq!(
        (status, &answer["format"], &answer["records"]),
        (200, &json!("vcard"), &json!(1_000)),
        "{answer}"
    );
    assert!(
        node.script
            .seen()
            .iter()
            .filter(|seen| *seen == "Edit")
            .count()
            > 1
    );

    let mut caller = Caller::connect(&node.home.socket()).await;
    let (status, answer) = caller
        .try_call("POST", "/v1/import?name=x.vcf", "nothing at all")
        .await
        .unwrap();
    assert_eq!(
        (status, &answer["error"]["id"]),
        (400, &json!("node-import-nothing"))
    );
}

async fn next_text(body: &mut axum::body::Body) -> String {
    let frame = timeout(PATIENCE, body.frame())
        .await
        .expect("an event")
        .unwrap()
        .unwrap();
    String::from_utf8(frame.into_data().unwrap().to_vec()).unwrap()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_watcher_hears_what_happens_and_what_it_missed() {
    let node = Running::new(None).await;
    let mut watching = Caller::connect(&node.home.socket())
        .await
        .stream("/v1/watch", None)
        .await;
    node.call("POST", "/v1/set", city()).await;
    let text = next_text(&mut watching).await;
    let lines: Vec<_> = text.lines().collect();
    let id = lines
        .iter()
        .find_map(|line| line.strip_prefix("id: "))
        .unwrap()
        .to_owned();
    assert!(lines.contains(&"event: record_changed"), "{text}");

    let data: Value = serde_json::from_str(
        lines
            .iter()
            .find_map(|line| line.strip_prefix("data: "))
            .unwrap(),
    )
    .unwrap();
    assert_eq!(
        (&data["event"], &data["record"], &data["fields"]),
        (
            &json!("record_changed"),
            &json!("contact/me"),
            &json!(["city"])
        )
    );

    drop(watching);
    node.call("POST", "/v1/set", city()).await;
    let mut watching = Caller::connect(&node.home.socket())
        .await
        .stream("/v1/watch", Some(&id))
        .await;
    let text = next_text(&mut watching).await;
    assert!(
        text.contains("record_changed") && !text.contains(&format!("id: {id}\n")),
        "{text}"
    );

    let mut watching = Caller::connect(&node.home.socket())
        .await
        .stream("/v1/watch", Some("earlier.1"))
        .await;
    assert!(next_text(&mut watching).await.contains("event: missed"));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn watchers_leave_room_for_commands() {
    let node = Running::new(None).await;
    let mut kept = Vec::new();
    for _ in 0..WATCHERS_MAX {
        let mut caller = Caller::connect(&node.home.socket()).await;
        kept.push((caller.stream("/v1/watch", None).await, caller));
    }

    let (status, answer) = node.call("GET", "/v1/watch", Value::Null).await;
    assert_eq!(
        (status, &answer["error"]["id"]),
        (409, &json!("node-too-many-watchers"))
    );
    assert_eq!(node.call("GET", "/v1/status", Value::Null).await.0, 200);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_locked_node_answers_status_and_nothing_else_until_it_is_unlocked() {
    let node = Running::new(Some("open sesame")).await;
    let (status, body) = node
        .call("POST", "/v1/unlock", json!({ "passphrase": "open barley" }))
        .await;
    assert_eq!(
        (status, &body["error"]["id"]),
        (423, &json!("node-wrong-passphrase")),
        "while it is open too"
    );
    assert_eq!(node.call("POST", "/v1/lock", Value::Null).await.0, 200);

    let (status, body) = node.call("GET", "/v1/status", Value::Null).await;
    assert_eq!(
        (status, &body["vault"], &body["name"], &body["records"]),
        (200, &json!("sealed"), &json!("alice"), &Value::Null)
    );

    let (status, body) = node.call("POST", "/v1/set", city()).await;
    assert_eq!((status, &body["error"]["code"]), (423, &json!("locked")));
    let (status, body) = node
        .call("POST", "/v1/unlock", json!({ "passphrase": "open barley" }))
        .await;
    assert_eq!(
        (status, &body["error"]["id"]),
        (423, &json!("node-wrong-passphrase"))
    );

    let (status, body) = node.call("POST", "/v1/unlock", json!({})).await;
    assert_eq!(
        (status, &body["error"]["id"]),
        (423, &json!("node-no-passphrase"))
    );
    assert_eq!(
        node.call("POST", "/v1/unlock", json!({ "phrase": node.home.phrase }))
            .await
            .0,
        200
    );
    assert_eq!(node.call("POST", "/v1/set", city()).await.0, 200);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_passphrase_is_changed_whether_the_node_is_locked_or_not() {
    let node = Running::new(Some("the first one")).await;
    let change = |old: &str, new: Value| json!({ "old": old, "new": new });
    let (status, body) = node
        .call(
            "POST",
            "/v1/passphrase",
            change("wrong", json!("the second one")),
        )
        .await;
    assert_eq!(
        (status, &body["error"]["id"]),
        (423, &json!("node-wrong-passphrase"))
    );
    assert_eq!(
        node.call(
            "POST",
            "/v1/passphrase",
            change("the first one", json!("the second one"))
        )
        .await
        .0,
        200
    );

    node.call("POST", "/v1/lock", Value::Null).await;
    assert_eq!(
        node.call(
            "POST",
            "/v1/unlock",
            json!({ "passphrase": "the first one" })
        )
        .await
        .0,
        423
    );
    assert_eq!(
        node.call(
            "POST",
            "/v1/passphrase",
            change("the second one", json!("the third one"))
        )
        .await
        .0,
        200
    );
    assert_eq!(
        node.call(
            "POST",
            "/v1/unlock",
            json!({ "passphrase": "the third one" })
        )
        .await
        .0,
        200
    );
    assert_eq!(
        node.call(
            "POST",
            "/v1/passphrase",
            change("the third one", Value::Null)
        )
        .await
        .1,
        json!({ "protection": "none" })
    );

    node.call("POST", "/v1/lock", Value::Null).await;
    assert_eq!(node.call("POST", "/v1/unlock", json!({})).await.0, 200);
    let phrase = json!({ "phrase": node.home.phrase, "new": "" });
    assert_eq!(
        node.call("POST", "/v1/passphrase", phrase).await.1["error"]["id"],
        "node-bad-passphrase"
    );
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn what_happened_before_a_lock_is_told_to_nobody_after_it() {
    let node = Running::new(None).await;
    assert_eq!(node.call("POST", "/v1/set", city()).await.0, 200);
    assert_eq!(node.call("POST", "/v1/lock", Value::Null).await.0, 200);

    // An id from an earlier process requests all kept events.
    let mut watching = Caller::connect(&node.home.socket())
        .await
        .stream("/v1/watch", Some("x.1"))
        .await;
    assert_eq!(node.call("POST", "/v1/unlock", json!({})).await.0, 200);

    let later = json!({ "items": [{ "path": "note/1/text", "value": "later" }] });
    assert_eq!(node.call("POST", "/v1/set", later).await.0, 200);
    let mut heard = String::new();
    while !heard.contains("note/1") {
        heard += &next_text(&mut watching).await;
    }
    assert!(!heard.contains("contact/me"), "{heard}");
    assert_eq!(
        heard.matches("event: missed").count(),
        2,
        "the second comes when the node can be read again: {heard}"
    );
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn doctor_looks_at_each_thing() {
    let node = Running::new(None).await;
    let (status, body) = node.call("GET", "/v1/doctor", Value::Null).await;
    assert_eq!(status, 200);

    let checks = body["checks"].as_array().unwrap();
    let names: Vec<_> = checks
        .iter()
        .map(|check| check["name"].as_str().unwrap())
        .collect();
    assert_eq!(
        names,
        [
            "home",
            "vault",
            "store",
            "disk",
            "logs",
            "clock",
            "reachability",
            "peers",
            "memory",
            "defences"
        ]
    );

    for check in checks {
        assert_eq!(
            (&check["ok"], &check["try"]),
            (&json!(true), &Value::Null),
            "{check}"
        );
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn stop_answers_when_all_is_closed_and_leaves_no_socket() {
    let Running {
        home,
        script,
        daemon,
    } = Running::new(None).await;
    let running = tokio::spawn(daemon.run_until(std::future::pending()));
    let mut watching = Caller::connect(&home.socket())
        .await
        .stream("/v1/watch", None)
        .await;

    let (status, body) = timeout(
        PATIENCE,
        call(&home.socket(), "POST", "/v1/stop", Value::Null),
    )
    .await
    .unwrap();
    assert_eq!((status, body), (200, json!({ "stopped": true })));
    assert!(
        timeout(PATIENCE, watching.frame()).await.unwrap().is_none(),
        "a watcher is not kept"
    );
    assert_eq!(
        timeout(PATIENCE, running).await.unwrap().unwrap(),
        Ok(ShutdownCause::Requested)
    );
    assert!(!home.socket().exists());
    home.start(&script, None).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_document_is_served() {
    let node = Running::new(None).await;
    let (status, body) = node.call("GET", "/v1/openapi.json", Value::Null).await;
    assert_eq!(
        (
            status,
            body["openapi"].as_str().map(|version| &version[..2])
        ),
        (200, Some("3."))
    );
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_parameter_that_nobody_knows_is_refused_wherever_it_stands() {
    let node = Running::new(None).await;
    let (_, document) = node.call("GET", "/v1/openapi.json", Value::Null).await;
    let takes_some = |ways: &Value| {
        let parameters = ways["get"]["parameters"].as_array();
        parameters.is_some_and(|all| all.iter().any(|one| one["in"] == "query"))
    };
    let paths = document["paths"]
        .as_object()
        .unwrap()
        .iter()
        .filter(|(_, ways)| takes_some(ways));
    let mut refused = 0;

    for (path, _) in paths.filter(|(path, _)| !path.contains('{')) {
        let (status, body) = node
            .call("GET", &format!("{path}?nonsense=1"), Value::Null)
            .await;
        assert_eq!(
            (status, &body["error"]["code"]),
            (400, &json!("usage")),
            "{path}: {body}"
        );
        refused += 1;
    }
    assert!(refused >= 10, "{refused}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_member_that_nobody_knows_is_refused_wherever_it_stands() {
    let node = Running::new(None).await;
    let (_, document) = node.call("GET", "/v1/openapi.json", Value::Null).await;
    let takes_json =
        |ways: &Value| ways["post"]["requestBody"]["content"]["application/json"].is_object();
    let paths = document["paths"]
        .as_object()
        .unwrap()
        .iter()
        .filter(|(_, ways)| takes_json(ways));
    let mut refused = 0;

    // An offer's file has its own reader, whose tests cover an unknown member.
    for (path, _) in paths.filter(|(path, _)| *path != "/v1/offers") {
        let path = path
            .replace("parts/{id}", "parts/x?system=x")
            .replace("{id}", "x")
            .replace("{name}", "x");
        let (_, body) = node.call("POST", &path, json!({ "nonsense": 1 })).await;
        assert_eq!(body["error"]["id"], "node-bad-body", "{path}: {body}");
        assert!(
            body["error"]["facts"]["why"]
                .as_str()
                .unwrap()
                .contains("nonsense"),
            "{path}: {body}"
        );
        refused += 1;
    }
    assert!(refused >= 10, "{refused}");
}
