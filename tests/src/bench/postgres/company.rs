//! A database with the homes of its company, and what they spend.

use std::{
    cell::Cell,
    collections::BTreeMap,
    fmt, fs,
    os::unix::fs::{PermissionsExt, symlink},
    path::{Path, PathBuf},
    process::Command,
    sync::Arc,
    time::Instant,
};

use allod_harness::{Gateway, Outcome, Postgres, free_port};
use allod_protocol::model::database::DatabaseUrl;
use allod_store::postgres::{Database, DatabaseTarget, LeaseTiming, Secret, Shard};

use crate::{
    bench::{measure::Seconds, node::Dir},
    real::process::{Node, processor_time},
};

/// It is always the same, so that a database that was kept opens again.
const SECRET: &str = "the customers of this company are all invented";
const SETTINGS: &str = "
    ALTER SYSTEM SET shared_preload_libraries = 'pg_stat_statements';
    ALTER SYSTEM SET shared_buffers = '2GB';
    ALTER SYSTEM SET max_wal_size = '4GB';
    ALTER SYSTEM SET maintenance_work_mem = '1GB';
    CREATE EXTENSION pg_stat_statements";
/// The store's statements that read rows, its commits, and the bytes of WAL that all of them wrote.
const STATEMENTS: &str = "
    SELECT coalesce(sum(calls) FILTER (WHERE query LIKE '%array_agg(key)%'), 0),
        coalesce(sum(calls) FILTER (WHERE query LIKE '%WITH fence%'), 0), coalesce(sum(wal_bytes), 0)
    FROM pg_stat_statements WHERE query LIKE '%allod_store.sealed%'";

/// A server that counts its statements, and a place for homes.
pub struct Company {
    pub postgres: Postgres,
    daemon: PathBuf,
    dir: Dir,
    homes: Cell<usize>,
}

/// What was spent in a span of time. Times are in seconds.
#[derive(Clone, Copy, Debug)]
pub struct Spent {
    pub elapsed: f64,
    /// Processor time.
    pub nodes: f64,
    pub database: f64,
    /// Statements.
    pub reads: f64,
    pub commits: f64,
    pub wal_bytes: f64,
}

impl Spent {
    /// The share of one among so many actions.
    #[must_use]
    pub fn each_of(self, count: usize) -> Self {
        let count = count as f64;
        Self {
            elapsed: self.elapsed / count,
            nodes: self.nodes / count,
            database: self.database / count,
            reads: self.reads / count,
            commits: self.commits / count,
            wal_bytes: self.wal_bytes / count,
        }
    }
}

impl fmt::Display for Spent {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(
            f,
            "node {}, database {}, {:.1} reads, {:.1} commits, WAL {:.1} kB",
            Seconds(self.nodes),
            Seconds(self.database),
            self.reads,
            self.commits,
            self.wal_bytes / 1_000.0
        )
    }
}

impl Company {
    /// Starts its database.
    ///
    /// # Panics
    /// If PostgreSQL is not installed.
    pub fn new(daemon: &Path) -> Self {
        let postgres = Postgres::start();
        let dir = Dir::new();
        postgres.sql(SETTINGS);
        postgres.stop();
        postgres.resume();
        for (name, text) in [("url", postgres.url().as_str()), ("secret", SECRET)] {
            fs::write(dir.at(name), text).expect("the directory is ours");
            fs::set_permissions(dir.at(name), fs::Permissions::from_mode(0o600))
                .expect("the file is ours");
        }

        Self {
            postgres,
            daemon: daemon.to_owned(),
            dir,
            homes: Cell::new(0),
        }
    }

    /// The home of a new shard 0. It does not run yet.
    pub fn first(&self) -> Node {
        let node = self.node();
        node.init("sled", "company");
        self.store(&node, &["move"]);
        node
    }

    /// A new home for the shard with this number. It does not run yet.
    pub fn join(&self, shard: &str) -> Node {
        let node = self.node();
        self.store(&node, &["join", "--shard", shard]);
        node
    }

    /// The secret of a new key that reads the feed and what is lent. The node must run.
    pub fn key(&self, node: &Node) -> String {
        // A database that was kept has the keys of earlier runs.
        let name = format!("crm-{}", std::process::id());
        let add = [
            "admin",
            "key",
            "add",
            &name,
            "--scope",
            "feed",
            "read:delivery",
            "metrics",
        ];

        let made = Outcome::from_command(self.command(&node.home).args(add), b"")
            .json()
            .expect("a key is made");
        made["secret"].as_str().expect("it has a secret").to_owned()
    }

    /// The store, for this process. It is made if there is none.
    pub fn database(&self) -> Arc<Database> {
        let target = DatabaseTarget::parse(&DatabaseUrl(self.postgres.url())).expect("it is a URL");
        Database::create(
            target,
            Secret::from_file_content(SECRET.as_bytes()).expect("it is long enough"),
        )
        .expect("the server runs")
    }

    /// This process's hold on shard 0. It has not taken over yet.
    pub fn shard(&self) -> Arc<Shard> {
        let home = self.home();
        fs::create_dir(&home).expect("the directory is ours");
        Shard::new(self.database(), 0, &home, LeaseTiming::default()).expect("the home is new")
    }

    /// Moves the database's files to this directory, where they stay. If it exists, its database
    /// takes the place of this one. No node may run.
    pub fn keep_in(&self, directory: &Path) {
        let data = self.postgres.directory().join("data");
        self.postgres.sql("CHECKPOINT");
        self.postgres.stop();
        if directory.exists() {
            fs::remove_dir_all(&data).expect("the directory is ours");
        } else {
            Outcome::from_command(Command::new("mv").args([&data, directory]), b"")
                .expect_success();
        }

        let directory = directory.canonicalize().expect("it exists");
        symlink(directory, data).expect("the directory is ours");
        self.postgres.resume();
    }

    /// Whether a store has been made in the database.
    pub fn has_store(&self) -> bool {
        self.postgres
            .sql("SELECT to_regclass('allod_store.sealed') IS NOT NULL")
            == "t"
    }

    /// What the database and the nodes with these process ids spend during some work.
    ///
    /// # Errors
    /// That of the work.
    pub fn spent(
        &self,
        nodes: &[u32],
        work: impl FnOnce() -> Result<(), String>,
    ) -> Result<Spent, String> {
        let of_nodes = || {
            nodes
                .iter()
                .filter_map(|node| processor_time(*node))
                .sum::<f64>()
        };
        let counts = self.statements();
        let servers = self.servers();
        let before = of_nodes();
        let began = Instant::now();
        work()?;
        let elapsed = began.elapsed().as_secs_f64();
        let nodes = of_nodes() - before;
        let database = self
            .servers()
            .iter()
            .map(|(id, time)| time - servers.get(id).unwrap_or(&0.0))
            .sum();
        let now = self.statements();
        let [reads, commits, wal_bytes] = [0, 1, 2].map(|column| now[column] - counts[column]);

        Ok(Spent {
            elapsed,
            nodes,
            database,
            reads,
            commits,
            wal_bytes,
        })
    }

    fn statements(&self) -> Vec<f64> {
        self.postgres
            .sql(STATEMENTS)
            .split('|')
            .map(|count| count.parse().expect("it is a number"))
            .collect()
    }

    /// The processor time of each of the server's processes.
    fn servers(&self) -> BTreeMap<u32, f64> {
        let main = fs::read_to_string(self.postgres.directory().join("data/postmaster.pid"))
            .expect("the server runs");
        let main = main.lines().next().unwrap_or_default();
        let children = fs::read_to_string(format!("/proc/{main}/task/{main}/children"))
            .expect("the server runs");
        let ids = children.split_whitespace().filter_map(|id| id.parse().ok());
        ids.filter_map(|id| Some((id, processor_time(id)?)))
            .collect()
    }

    fn home(&self) -> PathBuf {
        self.dir.at(&format!(
            "home-{}",
            self.homes.replace(self.homes.get() + 1)
        ))
    }

    fn node(&self) -> Node {
        let listen = vec![format!("/ip4/127.0.0.1/tcp/{}", free_port())];
        let mut node = Node::new(&self.daemon, &self.home(), "shop", listen);
        node.run_with = vec!["--gateway".to_owned(), format!("127.0.0.1:{}", free_port())];
        node
    }

    fn store(&self, node: &Node, action: &[&str]) {
        let mut command = self.command(&node.home);
        command
            .args(["admin", "store"])
            .args(action)
            .arg("--url-file")
            .arg(self.dir.at("url"));
        Outcome::from_command(command.arg("--secret-file").arg(self.dir.at("secret")), b"")
            .expect_success();
    }

    /// The program, for this home and with answers in JSON.
    pub fn command(&self, home: &Path) -> Command {
        let mut command = Command::new(&self.daemon);
        command.arg("--json").arg("--home").arg(home);
        command
    }
}

/// The gateway of one of a company's nodes.
pub fn gateway_of(node: &Node) -> Gateway {
    Gateway {
        address: node.run_with[1].clone(),
    }
}

/// Reads the feed to its end, and returns the people in it. The cursor is empty at first.
pub fn read_feed(gateway: &Gateway, key: &str, cursor: &mut String) -> Vec<String> {
    let mut people = Vec::new();
    loop {
        let after = if cursor.is_empty() {
            String::new()
        } else {
            format!("?after={cursor}")
        };
        let page = gateway.get(key, &format!("/v1/feed{after}"));
        let items = page["items"].as_array().expect("a page has items");
        page["cursor"]
            .as_str()
            .expect("a page has a cursor")
            .clone_into(cursor);
        if items.is_empty() {
            return people;
        }

        people.extend(
            items
                .iter()
                .filter_map(|item| Some(item["person"].as_str()?.to_owned())),
        );
    }
}
