//! End-to-end workloads with two real daemons, their control sockets, and libp2p between them.
//!
//! They need the daemon's binary beside this one, and are skipped with a message otherwise. Each
//! figure is the time of one request over a control socket. W1 keeps its connection open, and its
//! floor is a ping-pong of the same sizes over a Unix socket between two threads.

use std::{
    io::{Read, Write},
    os::unix::net::UnixStream,
    path::{Path, PathBuf},
    time::{Duration, Instant},
};

use allod_harness::http::{Connection, request};
use serde_json::{Value, json};
use tokio::runtime::{Builder, Runtime};

use super::{
    fixtures, machine,
    measure::{Comparison, Series, Spread, line, print, print_alone, verdict},
    node::Dir,
};
use crate::real::{self, pairing, process::Node};

/// Fields that are read, changed and taken back.
const FIELDS: usize = 200;
const READS: usize = 4_000;
/// The size of a read's request line and headers, without its target.
const REQUEST_BYTES: usize = 49;
const CHANGES: usize = 100;
/// Rows of the lent column, and how often it is lent.
const ROWS: usize = 10_000;
const COLUMNS: usize = 3;
/// Relationships of the node whose memory is read.
const PEERS: usize = 10;
/// The most memory of its own that it should have.
pub const GOAL_REST_MIB: f64 = 15.0;

/// Measures and prints.
pub fn run() {
    let Some(binary) = binary() else {
        line(
            "end to end",
            "",
            format_args!("no daemon beside this program: cargo xtask bench builds one"),
        );
        return;
    };
    for engine in real::ENGINES {
        measure(engine, &binary);
    }
}

/// The daemon that was built with this program.
pub(super) fn binary() -> Option<PathBuf> {
    let here = std::env::current_exe().ok()?;
    let binary = here.parent()?.join("allod");
    binary.exists().then_some(binary)
}

fn measure(engine: &str, binary: &Path) {
    let dir = Dir::new();
    let mut person = Node::made(binary, &dir.at("alice"), "alice", engine);
    let mut company = Node::made(binary, &dir.at("shop"), "shop", engine);
    person.must_start();
    company.must_start();
    for page in 0..FIELDS / 100 {
        let item = |number| {
            json!({ "path": format!("note/n{number}/text"), "type": "text",
            "value": fixtures::text(number, 200) })
        };
        let items: Vec<Value> = (page * 100..(page + 1) * 100).map(item).collect();
        person
            .api()
            .post("/v1/set", &json!({ "items": items }))
            .expect("fields are set");
    }
    let pair = pairing::pair(&company, &person).expect("they pair");
    let selectors: Vec<String> = (0..FIELDS)
        .map(|number| format!("note/n{number}/text"))
        .collect();
    lend(&person, &pair.acceptors, &selectors);

    read(engine, &company, &pair.inviters);
    change(engine, &person);
    revoke(engine, &person, &pair.acceptors, "with the company there");
    columns(engine, &person, &pair.acceptors);
    company.stop().expect("it stops in order");
    revoke(engine, &person, &pair.acceptors, "with the company gone");
    drop((person, company));
    rest(engine, binary);
}

/// Lends, and waits until the company has all of it.
pub(super) fn lend(person: &Node, peer: &str, selectors: &[String]) -> String {
    let body = json!({ "peer": peer, "selectors": selectors, "purpose": "DeliveryOfGoods" });
    let granted = person.api().post("/v1/grants", &body).expect("it is lent");
    settled(person, peer);
    granted["grant"]
        .as_str()
        .expect("a grant has an id")
        .to_owned()
}

/// Waits until this peer has all entries and nothing is due to it.
fn settled(person: &Node, peer: &str) {
    loop {
        let shown = person
            .api()
            .get(&format!("/v1/peers/{peer}"), &[])
            .expect("a peer is shown");
        if shown["queued"] == 0 && shown["due"] == 0 {
            return;
        }
        std::thread::sleep(Duration::from_millis(5));
    }
}

fn read(engine: &str, company: &Node, owner: &str) {
    let mut open = Open::to(company);
    let mut echo = Echo::start(open.get(&target(0, owner)).1);
    let mut series = Series::default();
    for number in 0..READS {
        let target = target(number * 7 % FIELDS, owner);
        let floor = echo.ping_pong(REQUEST_BYTES + target.len());
        let start = Instant::now();
        let (answer, _) = open.get(&target);
        series.push(floor, start.elapsed(), 1);
        assert!(
            answer.contains("the quick brown fox"),
            "a value is answered: {answer}"
        );
    }

    let reached = verdict(&[(series.ratio().median, 4.0)]);
    print(
        "W1 read over an open control socket",
        engine,
        &series,
        format_args!("goal 4: {reached}"),
    );
}

fn target(number: usize, owner: &str) -> String {
    format!("/v1/fields?path=note/n{number}/text&from={owner}")
}

fn change(engine: &str, person: &Node) {
    let api = person.api();
    let times = (0..CHANGES).map(|number| {
        let text = fixtures::text(number, 20);
        let items = json!({ "items": [{ "path": format!("note/n{number}/text"), "type": "text", "value": text }] });
        let start = Instant::now();
        let written = api.post("/v1/set", &items).expect("it is set");
        let took = start.elapsed().as_secs_f64();
        assert_eq!(written["deliveries"][0]["state"], "delivered", "the company has it: {written}");
        took
    });
    let spread = Spread::of(times.collect::<Vec<_>>());

    print_alone(
        "W2 set, answered when the company has it",
        engine,
        spread,
        format_args!(""),
    );
}

fn revoke(engine: &str, person: &Node, peer: &str, heading: &str) {
    let api = person.api();
    let mut times = Vec::new();
    for number in 0..CHANGES / 4 {
        let body = json!({ "peer": peer, "selectors": [format!("note/n{number}/text")], "purpose": "DeliveryOfGoods" });
        let granted = api.post("/v1/grants", &body).expect("it is lent");
        let id = granted["grant"].as_str().expect("a grant has an id");
        let start = Instant::now();
        api.post(&format!("/v1/grants/{id}/revoke"), &json!({}))
            .expect("it is taken back");
        times.push(start.elapsed().as_secs_f64());
    }

    print_alone(
        &format!("W3 revoke, answered, {heading}"),
        engine,
        Spread::of(times),
        format_args!(""),
    );
}

fn columns(engine: &str, person: &Node, peer: &str) {
    let api = person.api();
    for start in (0..ROWS).step_by(500) {
        let item = |number| {
            let record = fixtures::record(number);
            let text = fixtures::text(number, 20);
            json!({ "path": format!("{record}/amount"), "type": "text", "value": text })
        };
        let items: Vec<Value> = (start..start + 500).map(item).collect();
        api.post("/v1/set", &json!({ "items": items }))
            .expect("fields are set");
    }

    let times: Vec<f64> = (0..COLUMNS)
        .map(|_| {
            let start = Instant::now();
            lend(person, peer, &[fixtures::COLUMN.to_owned()]);
            start.elapsed().as_secs_f64()
        })
        .collect();
    let spread = Spread::of(times);
    let reached = verdict(&[(spread.median, 0.5)]);

    print_alone(
        "W8 lend 10,000 rows, seen to be there",
        engine,
        spread,
        format_args!("goal 0.5 s: {reached}"),
    );
}

/// Measures and prints the own memory of a node with 1,000 records and ten relationships, of which
/// none is connected, started afresh. The floor is the same node while it was empty.
pub fn rest(engine: &str, binary: &Path) -> Comparison {
    let dir = Dir::new();
    let mut person = Node::made(binary, &dir.at("alice"), "alice", engine);
    person.must_start();
    let empty = resting_mib(&person);
    for start in (0..1_000).step_by(500) {
        let item = |number| {
            let record = fixtures::record(number);
            let text = fixtures::text(number, 100);
            json!({ "path": format!("{record}/amount"), "type": "text", "value": text })
        };
        let items: Vec<Value> = (start..start + 500).map(item).collect();
        person
            .api()
            .post("/v1/set", &json!({ "items": items }))
            .expect("fields are set");
    }

    for name in (0..PEERS).map(|number| format!("shop{number}")) {
        let mut company = Node::made(binary, &dir.at(&name), &name, engine);
        company.must_start();
        pairing::pair(&company, &person).expect("they pair");
        company.stop().expect("it stops in order");
    }

    person.stop().expect("it stops in order");
    person.must_start();
    let filled = resting_mib(&person);
    let reached = verdict(&[(filled, GOAL_REST_MIB)]);
    line(
        "W6 daemon at rest, 1,000 records, 10 peers",
        engine,
        format_args!("{filled:.1} MiB, empty {empty:.1} MiB  goal {GOAL_REST_MIB} MiB: {reached}"),
    );
    Comparison::new(filled, empty)
}

/// Waits until a node has done what follows its start, and returns its own memory.
fn resting_mib(node: &Node) -> f64 {
    std::thread::sleep(Duration::from_secs(3));
    machine::own_mib(node.process().expect("it runs"))
}

/// One connection to a control socket, kept open. It runs on the caller's thread, so that no
/// hand-over is timed.
struct Open {
    connection: Connection,
    runtime: Runtime,
}

impl Open {
    fn to(node: &Node) -> Open {
        let runtime = Builder::new_current_thread()
            .enable_io()
            .build()
            .expect("a runtime starts");
        let stream = runtime
            .block_on(tokio::net::UnixStream::connect(node.api().socket()))
            .expect("the daemon listens");
        let connection = runtime
            .block_on(Connection::over(stream))
            .expect("the connection is open");
        Open {
            connection,
            runtime,
        }
    }

    /// The body, and the length of the whole answer.
    fn get(&mut self, target: &str) -> (String, usize) {
        let request = request(&format!("GET {target}"), "host: allod", "");
        let answer = self
            .runtime
            .block_on(self.connection.call(request))
            .expect("the daemon answers");
        let length = answer.head.len() + "\r\n".len() + answer.body.len();
        (answer.body, length)
    }
}

/// Starts a thread that answers each message on a Unix socket with as many bytes as a real answer
/// has.
struct Echo {
    stream: UnixStream,
    answer_bytes: usize,
}

impl Echo {
    fn start(answer_bytes: usize) -> Echo {
        let (near, mut far) = UnixStream::pair().expect("two sockets");
        std::thread::spawn(move || {
            let mut buffer = vec![0; 4_096];
            while far.read(&mut buffer).is_ok_and(|count| count > 0) {
                if far.write_all(&vec![7; answer_bytes]).is_err() {
                    return;
                }
            }
        });

        Echo {
            stream: near,
            answer_bytes,
        }
    }

    fn ping_pong(&mut self, request_bytes: usize) -> Duration {
        let request = vec![1; request_bytes];
        let mut answer = vec![0; self.answer_bytes];
        let start = Instant::now();
        self.stream
            .write_all(&request)
            .expect("the other side reads");
        self.stream
            .read_exact(&mut answer)
            .expect("the other side answers");
        start.elapsed()
    }
}
