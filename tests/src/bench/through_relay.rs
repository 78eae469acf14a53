//! REACH: the time of a change and of a revocation between two real daemons that meet through a
//! real relay on loopback.
//!
//! Figure: `set` or `revoke` over the control socket, answered when the company has it. Floor: what
//! that needs at the least, by bare HTTP calls to the same relay. Each side commits one row and
//! posts one padded frame, which a waiting read receives.

use std::{
    fs,
    io::{BufRead, BufReader},
    path::Path,
    process::{Child, Command, Stdio},
    time::{Duration, Instant},
};

use allod_harness::{
    control::{Response, TIMEOUT},
    free_port,
    http::{Client, Pending},
};
use allod_protocol::{
    model::relay::MailboxSecret,
    step::store::{Batch, Store},
    wire::post::Post,
};
use allod_store::EngineName;
use data_encoding::HEXLOWER;
use serde_json::{Value, json};

use super::{
    ENGINES,
    change::FIELD,
    end_to_end::{binary, lend},
    fixtures, floor_key,
    measure::{Comparison, Series, line, print, verdict},
    node::Dir,
};
use crate::real::{pairing, process::Node};

/// The most that a change should take, in floors.
pub const GOAL_RATIO: f64 = 3.0;
const CHANGES: usize = 100;
const REVOCATIONS: usize = 25;
/// A frame with a message of the smallest padded size. Bytes.
const FRAME_BYTES: usize = 4_240;
/// The floor's row: about what a side keeps of a change. Bytes.
const ROW_BYTES: usize = 400;
/// The pause before each measurement, in which reads reach the relay and begin to wait.
const SETTLE: Duration = Duration::from_millis(30);

/// Measures and prints.
pub fn run() {
    let Some(binary) = binary() else {
        line(
            "REACH",
            "",
            format_args!("no daemon beside this program: cargo xtask bench builds one"),
        );
        return;
    };
    for engine in ENGINES {
        measure(engine, &binary);
    }
}

/// How long each took until the company had confirmed it.
pub struct Times {
    pub change: Comparison,
    pub revocation: Comparison,
}

/// Measures and prints on one engine.
pub fn measure(engine: EngineName, binary: &Path) -> Times {
    let dir = Dir::new();
    let relay = Relay::start(binary, &dir.at("relay"));
    let [person, company] =
        ["alice", "shop"].map(|name| unreachable(binary, &dir.at(name), name, engine, &relay));
    let set = |number| {
        let item = json!({ "path": FIELD, "type": "text", "value": fixtures::text(number, 20) });
        person
            .api()
            .post("/v1/set", &json!({ "items": [item] }))
            .expect("it is set")
    };
    set(CHANGES);
    let pair = pairing::pair(&company, &person).expect("they pair");
    let mut grant = lend(&person, &pair.acceptors, &[FIELD.to_owned()]);
    let mut sides =
        [1, 2].map(|number| Side::open(&relay, number, engine, &dir.at(&format!("floor{number}"))));
    let mut time = |series: &mut Series, action: &dyn Fn() -> Value| {
        sides.iter_mut().for_each(Side::begin_read);
        std::thread::sleep(SETTLE);
        let [near, far] = &mut sides;
        let start = Instant::now();
        near.commit_and_send(series.len(), far);
        far.commit_and_send(series.len(), near);
        let floor = start.elapsed();

        std::thread::sleep(SETTLE);
        let start = Instant::now();
        let answer = action();
        series.push(floor, start.elapsed(), 1);
        assert_eq!(
            answer["deliveries"][0]["state"], "delivered",
            "the company has it: {answer}"
        );
    };

    let mut changes = Series::default();
    for number in 0..CHANGES {
        time(&mut changes, &|| set(number));
    }

    let mut revocations = Series::default();
    for _ in 0..REVOCATIONS {
        let route = format!("/v1/grants/{grant}/revoke");
        time(&mut revocations, &|| {
            let revoked = person.api().post(&route, &json!({}));
            revoked.expect("it is taken back")
        });
        grant = lend(&person, &pair.acceptors, &[FIELD.to_owned()]);
    }

    let peer = person
        .api()
        .get(&format!("/v1/peers/{}", pair.acceptors), &[])
        .expect("a peer is shown");
    assert_eq!(peer["via"], "relay", "it went through the relay");

    let reached = verdict(&[(changes.ratio().median, GOAL_RATIO)]);
    print(
        "REACH set through a relay, answered",
        engine.as_str(),
        &changes,
        format_args!("goal {GOAL_RATIO}: {reached}"),
    );
    print(
        "REACH revoke through a relay, answered",
        engine.as_str(),
        &revocations,
        format_args!(""),
    );
    Times {
        change: changes.medians(),
        revocation: revocations.medians(),
    }
}

/// A running node that uses the relay, and gives out an address at which nobody listens.
fn unreachable(binary: &Path, home: &Path, name: &str, engine: EngineName, relay: &Relay) -> Node {
    let mut node = Node::made(binary, home, name, engine.as_str());
    let config = home.join("config.toml");
    let text = fs::read_to_string(&config).expect("a home has settings");
    fs::write(
        config,
        format!("announce = [\"/ip4/127.0.0.1/tcp/1\"]\n{text}"),
    )
    .expect("settings can be changed");
    node.must_start();

    node.api()
        .post(
            "/v1/relays",
            &json!({ "relay": format!("http://{}", relay.address) }),
        )
        .expect("it is added");
    node
}

/// A relay's process, which ends when this is dropped.
struct Relay {
    process: Child,
    address: String,
}

impl Relay {
    fn start(binary: &Path, home: &Path) -> Self {
        let address = format!("127.0.0.1:{}", free_port());
        let mut command = Command::new(binary);
        command
            .arg("--home")
            .arg(home)
            .args(["relay", "serve", "--json", "--listen", &address, "--url"]);
        command
            .arg(format!("http://{address}"))
            .stdout(Stdio::piped())
            .stderr(Stdio::null());
        let mut relay = Self {
            process: command.spawn().expect("the binary starts"),
            address,
        };
        let said = BufReader::new(relay.process.stdout.as_mut().expect("stdout is a pipe"))
            .lines()
            .next();
        assert!(said.is_some(), "the relay is ready");
        relay
    }
}

impl Drop for Relay {
    fn drop(&mut self) {
        let _ = self.process.kill();
        let _ = self.process.wait();
    }
}

/// One side of the floor, with a store, a mailbox, and a connection each for posts and for reads.
struct Side {
    store: Box<dyn Store>,
    secret: String,
    route: String,
    cursor: Value,
    posts: Client,
    reads: Client,
    waiting: Option<Pending<Response>>,
}

impl Side {
    fn open(relay: &Relay, number: u8, engine: EngineName, dir: &Path) -> Self {
        let secret = MailboxSecret::from_bytes([number; 32]);
        let route = format!("/v1/mailboxes/{}", HEXLOWER.encode(&secret.name().0));
        let secret = HEXLOWER.encode(secret.expose());
        let posts = Client::tcp(&relay.address, TIMEOUT).expect("the relay listens");
        let reads = Client::tcp(&relay.address, TIMEOUT).expect("the relay listens");
        answer(posts.send(
            &format!("PUT {route}"),
            &format!("host: relay\nauthorization: Bearer {secret}"),
            "",
        ));
        let store = allod_store::open(engine, dir, allod_store::IfMissing::Create)
            .expect("an empty directory takes a new store");

        Self {
            store,
            secret,
            route,
            cursor: Value::Null,
            posts,
            reads,
            waiting: None,
        }
    }

    fn begin_read(&mut self) {
        let read =
            json!({ "mailboxes": [{ "secret": self.secret, "after": self.cursor }], "wait_s": 25 });
        let headers = "host: relay\ncontent-type: application/json";
        self.waiting = Some(self.reads.send("POST /v1/read", headers, read.to_string()));
    }

    /// Returns when the other side's read has the frame.
    fn commit_and_send(&mut self, number: usize, other: &mut Self) {
        let mut batch = Batch::new();
        batch.put(
            floor_key(number as u64),
            fixtures::text(number, ROW_BYTES).into_bytes(),
        );
        self.store.commit(&batch).expect("the disk takes it");
        let frame = Post::Frame(vec![7; FRAME_BYTES]).encode();
        let headers = "host: relay\ncontent-type: application/octet-stream";
        let posted = self
            .posts
            .send(&format!("POST {}", other.route), headers, frame);
        other.cursor =
            answer(other.waiting.take().expect("a read waits"))["mailboxes"][0]["next"].take();
        assert!(other.cursor.is_string(), "the frame arrived");
        answer(posted);
    }
}

/// The JSON of a call that must succeed.
fn answer(pending: Pending<Response>) -> Value {
    let response = pending.wait().expect("the relay answers");
    assert!((200..300).contains(&response.status), "{response:?}");
    response.json()
}
