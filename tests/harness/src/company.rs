//! A company whose rows lie in PostgreSQL: its writer, its standbys, and their gateways.
//!
//! It has two places to listen at, and all its homes announce both. So its customers find
//! whichever writes.

use std::{
    fs,
    io::{self, Write},
    ops::{Deref, DerefMut},
    os::unix::fs::OpenOptionsExt,
    path::{Path, PathBuf},
    time::Duration,
};

use data_encoding::HEXLOWER;
use serde_json::Value;

use super::{Node, World, control::Response, eventually, http::Client, pair};

/// How long a takeover is waited for, in seconds.
const TAKEOVER: u64 = 90;

/// Writes the URL and a new secret into a new directory in `place`, and returns the two files.
#[must_use]
pub fn store_files(place: &Path, url: &str) -> [PathBuf; 2] {
    let mut secret = [0; 32];
    getrandom::fill(&mut secret).expect("the system has randomness");
    let place = fs::create_dir_all(place)
        .and_then(|()| tempfile::tempdir_in(place))
        .expect("it is ours")
        .keep();
    [("url", url), ("secret", &HEXLOWER.encode(&secret))].map(|(name, text)| {
        let file = fs::File::options()
            .write(true)
            .create_new(true)
            .mode(0o600)
            .open(place.join(name));
        file.and_then(|mut file| file.write_all(text.as_bytes()))
            .expect("the directory is ours");
        place.join(name)
    })
}

/// The two files from which a company's homes are made.
pub struct Company<'world> {
    world: &'world World,
    pub url_file: PathBuf,
    pub secret_file: PathBuf,
}

impl<'world> Company<'world> {
    /// Writes the URL and a new secret to files in the world. The database is not touched yet.
    #[must_use]
    pub fn at(world: &'world World, url: &str) -> Self {
        let [url_file, secret_file] = store_files(world.directory(), url);
        Self {
            world,
            url_file,
            secret_file,
        }
    }

    /// The options of `admin store move` and `admin store join` that name the two files.
    #[must_use]
    pub fn files(&self) -> String {
        format!(
            "--url-file '{}' --secret-file '{}'",
            self.url_file.display(),
            self.secret_file.display()
        )
    }

    /// Shard 0 of a new company with this name. It runs.
    #[must_use]
    pub fn start_first_shard(&self, name: &str) -> Member {
        self.migrate_in(self.world.home(name, "company")).started()
    }

    /// Moves the rows of a stopped node in, as shard 0. It does not run yet.
    #[must_use]
    pub fn migrate_in(&self, node: Node) -> Member {
        node.run(&format!("admin store move {}", self.files()));
        Member::of(node, self.world.uninitialised_node("").listen)
    }

    /// Another home of the same shard, at the shard's other place. It does not run yet.
    #[must_use]
    pub fn new_sibling(&self, member: &Member, name: &str) -> Member {
        let mut node = self.world.uninitialised_node(name);
        node.listen.clone_from(&member.other_place);
        node.run(&format!("admin store join {}", self.files()));
        Member::of(node, member.listen.clone())
    }

    /// The same, running as a standby.
    #[must_use]
    pub fn standby(&self, member: &Member, name: &str) -> Member {
        let mut standby = self.new_sibling(member, name);
        standby.stand_by();
        standby
    }
}

/// One home of a company. It is also the [`Node`] that it holds.
pub struct Member {
    pub node: Node,
    /// Its address stays the same through restarts.
    pub gateway: Gateway,
    other_place: Vec<String>,
}

impl Member {
    fn of(mut node: Node, other_place: Vec<String>) -> Self {
        let parts: Vec<&str> = node.listen[0].split('/').collect();
        let address = format!(
            "{}:{}",
            parts[2],
            parts[4].parse::<u16>().expect("a port") + 10_000
        );
        let mut announced = [node.listen[0].clone(), other_place[0].clone()];
        announced.sort();
        node.run_with
            .extend(["--gateway".to_owned(), address.clone()]);
        node.run_with.extend(
            announced
                .into_iter()
                .flat_map(|address| ["--announce".to_owned(), address]),
        );

        Self {
            node,
            gateway: Gateway { address },
            other_place,
        }
    }

    /// The same home with its daemon running, without `--standby`.
    #[must_use]
    pub fn started(mut self) -> Self {
        self.start();
        self
    }

    /// Starts its daemon with `--standby`, and returns its first output.
    pub fn stand_by(&mut self) -> Value {
        self.run_with.push("--standby".to_owned());
        let ready = self.start();
        self.run_with.pop();
        ready
    }

    /// `writer` or `standby`, as `status` has it. It is empty if `status` gives none.
    #[must_use]
    pub fn role(&self) -> String {
        self.try_run("status")
            .ok()
            .and_then(|status| status["role"].as_str().map(str::to_owned))
            .unwrap_or_default()
    }

    /// Waits until it is its shard's writer.
    pub fn wait_for_takeover(&self) {
        eventually(&format!("the takeover by {}", self.name), TAKEOVER, || {
            (self.role() == "writer").then_some(()).or_else(|| {
                std::thread::sleep(Duration::from_millis(500));
                None
            })
        });
    }

    /// Halts its daemon, as a paused machine would be.
    pub fn freeze(&mut self) {
        self.daemon().signal("STOP");
    }

    /// Lets its halted daemon go on.
    pub fn wake(&mut self) {
        self.daemon().signal("CONT");
    }

    /// Kills its daemon and deletes its home.
    pub fn destroy(&mut self) {
        self.kill();
        fs::remove_dir_all(&self.home).expect("the home is there");
    }

    /// The secret of a new key, such as `crm --scope feed read:delivery`.
    #[must_use]
    pub fn create_key(&self, line: &str) -> String {
        self.run(&format!("admin key add {line}"))["secret"]
            .as_str()
            .expect("a secret")
            .to_owned()
    }

    /// Pairs with a person, and returns their `c-` id.
    #[must_use]
    pub fn pair_with(&self, person: &Node) -> String {
        let name = pair(self, person).scanner;
        self.run(&format!("peer show '{name}'"))["id"]
            .as_str()
            .expect("an id")
            .to_owned()
    }
}

impl Deref for Member {
    type Target = Node;

    fn deref(&self) -> &Node {
        &self.node
    }
}

impl DerefMut for Member {
    fn deref_mut(&mut self) -> &mut Node {
        &mut self.node
    }
}

/// A gateway without TLS, as a company's programs call it.
#[derive(Clone, Debug)]
pub struct Gateway {
    /// `HOST:PORT`.
    pub address: String,
}

impl Gateway {
    /// Makes a call such as `GET /v1/feed`. A body that is `null` is not sent.
    ///
    /// # Errors
    /// When nothing listens, or no answer comes within `patience`.
    pub fn try_call(
        &self,
        key: &str,
        call: &str,
        body: &Value,
        patience: Duration,
    ) -> io::Result<Response> {
        let body = if body.is_null() {
            String::new()
        } else {
            body.to_string()
        };
        let headers = format!("host: shop\nconnection: close\nauthorization: Bearer {key}");
        Client::tcp(&self.address, patience)?.call(call, &headers, body)
    }

    /// The answer to a call, whatever its status.
    #[track_caller]
    pub fn call(&self, key: &str, call: &str, body: Value) -> Response {
        self.try_call(key, call, &body, Duration::from_secs(100))
            .expect(call)
    }

    /// The JSON of a call that must succeed. While its shard has no writer (503), the call is made
    /// again.
    #[track_caller]
    pub fn ok(&self, key: &str, call: &str, body: Value) -> Value {
        let mut response = self.call(key, call, body.clone());
        for _ in 0..TAKEOVER * 2 {
            if response.status != 503 {
                break;
            }
            std::thread::sleep(Duration::from_millis(500));
            response = self.call(key, call, body.clone());
        }
        assert_eq!(response.status, 200, "{call}: {}", response.body);
        response.json()
    }

    /// The same for `GET` of a path.
    #[track_caller]
    pub fn get(&self, key: &str, path: &str) -> Value {
        self.ok(key, &format!("GET {path}"), Value::Null)
    }

    /// The values that a key reads of a person, by their field's name.
    #[track_caller]
    pub fn lent_values(&self, key: &str, person: &str) -> Value {
        let lent = self.get(key, &format!("/v1/people/{person}"))["lent"]
            .as_array()
            .expect("a list")
            .clone();
        lent.iter()
            .flat_map(|loan| loan["fields"].as_object().expect("fields").clone())
            .collect()
    }
}
