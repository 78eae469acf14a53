//! An unpacked archive of the story, whose nodes run a few minutes after it was made.

use std::{
    fs::{self, DirBuilder, File},
    io,
    net::TcpListener,
    os::unix::fs::{DirBuilderExt, OpenOptionsExt},
    path::{Path, PathBuf},
    process::Command,
    time::{Duration, UNIX_EPOCH},
};

use allod_harness::{
    BackgroundCommand, Engine, Node, Outcome, Postgres, World, eventually, http::Client, root,
    shell_words::words, until,
};
use allod_tests::real::clock::Clock;
use serde_json::Value;
use zip::ZipArchive;

use super::answers;

/// Where `make.py` ran. The settings of a shop in PostgreSQL name two files there.
const MADE_IN: &str = "/mnt/allod-kept-homes";
/// Less than the hour for which an assistant has borrowed.
const SECONDS_SINCE_MADE: i64 = 300;

/// Alice lends this to the shop in every archive.
pub const SIZE: &str = "note/size/text";

pub struct Archive {
    /// The file's name without `.zip`.
    pub name: String,
    /// The content of `expected.json`.
    pub expected: Value,
    /// The shop's store and mirror, if it has them there.
    pub database: Option<Postgres>,
    /// The variables that turn a program's clock back.
    clock: Vec<(String, String)>,
    world: World,
    _turn: TcpListener,
}

impl Archive {
    pub fn open(name: &str) -> Self {
        let world = unpacked(name);
        let expected = fs::read(world.directory().join("expected.json")).unwrap();
        let expected: Value = serde_json::from_slice(&expected).unwrap();
        let turn = take_turn(expected["host"].as_str().unwrap());

        let now_seconds = UNIX_EPOCH.elapsed().unwrap().as_secs().cast_signed();
        let then_seconds = expected["made_at_seconds"].as_i64().unwrap() + SECONDS_SINCE_MADE;
        let (clock, variables) = Clock::beside(&world.directory().join("everybody"));
        clock.set(&format!("{:+}", then_seconds - now_seconds));

        let database = expected
            .get("database")
            .map(|about| load_database(about, &world));
        Self {
            name: name.to_owned(),
            expected,
            database,
            clock: variables,
            world,
            _turn: turn,
        }
    }

    /// A text of `expected.json`, such as `/proxy/address`.
    pub fn text(&self, pointer: &str) -> &str {
        let text = self.expected.pointer(pointer).and_then(Value::as_str);
        text.unwrap_or_else(|| panic!("{} has no {pointer}", self.name))
    }

    pub fn file(&self, name: &str) -> PathBuf {
        self.world.directory().join(name)
    }

    pub fn read(&self, name: &str) -> String {
        fs::read_to_string(self.file(name)).unwrap()
    }

    /// The node of one of its folders. It listens where its settings say.
    pub fn node(&self, name: &str) -> Node {
        let mut node = self.world.uninitialised_node(name);
        node.listen.clear();
        node.environment.clone_from(&self.clock);
        node
    }

    /// The command that runs the relay of this node's folder.
    pub fn relay_command(&self, relay: &Node) -> Command {
        let url = self.text("/relay");
        let (_, port) = url.rsplit_once(':').unwrap();
        let line = format!("relay serve --url {url} --listen 127.0.0.1:{port} --round 1s");
        self.command(relay, &line)
    }

    /// Starts the relay of this node's folder, and checks that it has its key and its boards.
    pub fn start_relay(&self, relay: &Node) -> BackgroundCommand {
        let mut running = BackgroundCommand::start(&mut self.relay_command(relay));
        running.next_json();

        let address = self.text("/relay").trim_start_matches("http://");
        for (path, before) in self.expected["relay_answers"].as_object().unwrap() {
            let client = Client::tcp(address, Duration::from_secs(60)).unwrap();
            let call = client.call(&format!("GET {path}"), &format!("host: {address}"), "");
            let now = call.unwrap().json();
            for member in ["url", "push_key", "items"] {
                if let Some(before) = before.get(member) {
                    assert_eq!(&now[member], before, "{path}: {member}");
                }
            }
        }
        running
    }

    /// Replaces a node's data folder by a backup. `source` is a file, or `--relay URL`.
    pub fn restore(&self, node: &Node, source: &str) {
        fs::remove_dir_all(&node.home).unwrap();
        let engine = self.text("/engine");
        let line = format!("backup restore {source} --no-passphrase --engine {engine}");
        let phrase = self.read(&format!("{}.words", node.name));
        Outcome::from_command(&mut self.command(node, &line), phrase.as_bytes()).expect_success();
    }

    /// Starts a node while no other runs, and checks that it has what its data folder had.
    pub fn assert_opens_whole(&self, node: &mut Node) {
        node.start();
        answers::assert_same_as_in_folder(self, node);
        assert_eq!(node.stop().0, 0);
    }

    fn command(&self, node: &Node, line: &str) -> Command {
        let mut command = node.command(&["--json"]);
        command.args(words(line)).envs(self.clock.clone());
        command
    }
}

/// Starts a PostgreSQL with the archive's dump, at the port that the mirror's URL names.
fn load_database(about: &Value, world: &World) -> Postgres {
    let port = about["port"].as_u64().unwrap().try_into().unwrap();
    let password = about["password"].as_str().unwrap();
    let database = Postgres::start_at(port);
    database.sql(&format!(
        "CREATE ROLE shop LOGIN PASSWORD '{password}' IN ROLE pg_monitor;
         GRANT CREATE ON DATABASE postgres TO shop;"
    ));
    database.sql(&fs::read_to_string(world.directory().join("database.sql")).unwrap());

    let here = world.directory().to_str().unwrap();
    for home in ["shop", "second"] {
        let file = world.directory().join(home).join("config.toml");
        if let Ok(settings) = fs::read_to_string(&file) {
            fs::write(file, settings.replace(MADE_IN, here)).unwrap();
        }
    }
    database
}

/// An archive's addresses are fixed, so all its tests on one machine take turns. A turn ends when
/// this is dropped.
pub fn take_turn(host: &str) -> TcpListener {
    eventually("the address is free", 1_100, || {
        TcpListener::bind((host, 4_000)).ok()
    })
}

/// A world with the files of a kept archive.
pub fn unpacked(name: &str) -> World {
    let world = World::new(Engine::Sled);
    unpack(&root().join(format!("tests/homes/{name}.zip")), &world);
    world
}

/// Writes an archive's files into a world's folder, where only their owner can read them.
pub fn unpack(file: &Path, world: &World) {
    let mut archive = ZipArchive::new(File::open(file).unwrap()).unwrap();
    for index in 0..archive.len() {
        let mut entry = archive.by_index(index).unwrap();
        let path = world.directory().join(entry.enclosed_name().unwrap());
        DirBuilder::new()
            .recursive(true)
            .mode(0o700)
            .create(path.parent().unwrap())
            .unwrap();
        let mut file = File::options()
            .write(true)
            .create_new(true)
            .mode(0o600)
            .open(path)
            .unwrap();
        io::copy(&mut entry, &mut file).unwrap();
    }
}

/// The loan that begins with this path.
pub fn loan_of(node: &Node, path: &str) -> Value {
    let loans = node.items("loans");
    let loan = loans.into_iter().find(|loan| loan["selectors"][0] == path);
    loan.unwrap_or_else(|| panic!("{} has no loan of {path}", node.name))
}

/// Alice takes everything back, and the shop confirms that it has removed this path.
pub fn assert_is_taken_back(alice: &Node, shop: &Node, path: &str) {
    alice.run("take-back shop --yes");
    shop.wait_for_refusal(path, "alice", "revoked");
    until("the shop says that it removed its copy", 120, || {
        loan_of(alice, path)["purge"] == "confirmed"
    });
    for node in [alice, shop] {
        assert_eq!(node.run("log --verify")["ok"], true, "{}", node.name);
    }
}

/// The side that was not lost accepts the other's restore, and a restored shop ends its review.
pub fn accept_restore(lost: &str, alice: &Node, shop: &Node) {
    let other = if lost == "alice" { shop } else { alice };
    until("the restore is accepted", 120, || {
        other
            .try_run(&format!("peer resume {lost} --backup --yes"))
            .is_ok()
    });
    if lost == "shop" {
        // Until its review, a restored company confirms no removal.
        shop.run("admin review --approve all");
    }
}
