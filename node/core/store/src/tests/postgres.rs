//! Tests of the store on PostgreSQL, beyond those that all engines pass.
//!
//! Most nodes here have no heartbeat, so a test decides when a position moves.

mod caching;
mod crashes;
mod proxy;
mod sealing;
mod server;
mod takeover;
mod uncertain_commits;

use std::{
    path::{Path, PathBuf},
    sync::{
        Arc,
        atomic::{AtomicU32, Ordering},
    },
    thread,
    time::{Duration, Instant},
};

use allod_protocol::model::database::DatabaseUrl;
use tempfile::TempDir;

use self::server::{Server, Sql};
use crate::postgres::{
    Database, DatabaseTarget, LeaseTiming, PostgresStore, Secret, Shard, WatchOutcome,
};

const LONG: Duration = Duration::from_secs(3_600);
/// It never takes over from a writer.
const PATIENT: LeaseTiming = LeaseTiming {
    heartbeat: LONG,
    lease: LONG,
    takeover: LONG,
};
/// It takes over at its first look.
const EAGER: LeaseTiming = LeaseTiming {
    takeover: Duration::ZERO,
    ..PATIENT
};
const SECRET: [u8; 32] = [7; 32];
const VAULT: &[u8] = b"the vault";

/// A database of one test's own, in which shard 0 is ready and has no writer.
pub(super) struct Site {
    port: u16,
    name: String,
    homes: TempDir,
    database: Arc<Database>,
    sql: Sql,
}

impl Site {
    /// On the server that all tests share.
    pub(super) fn new() -> Self {
        Self::on(Server::shared())
    }

    fn on(server: &Server) -> Self {
        let port = server.port;
        let name = server.new_database();
        let database = Database::create(target(port, &name), secret()).unwrap();
        let site = Self {
            sql: Sql::to(&target(port, &name)),
            port,
            name,
            homes: tempfile::tempdir().unwrap(),
            database,
        };
        site.add_shard(0);
        site
    }

    fn add_shard(&self, number: u8) {
        assert!(
            self.database
                .add_shard(number, VAULT, b"the settings")
                .unwrap()
        );

        let filler = Shard::new(self.database.clone(), number, &self.home(), PATIENT).unwrap();
        filler
            .seize(self.database.load_shards().unwrap().last().unwrap())
            .unwrap()
            .unwrap();
        filler.mark_ready().unwrap();
        filler.release();
    }

    /// A new, empty home.
    fn home(&self) -> PathBuf {
        static NEXT: AtomicU32 = AtomicU32::new(0);
        let home = self
            .homes
            .path()
            .join(NEXT.fetch_add(1, Ordering::Relaxed).to_string());
        std::fs::create_dir(&home).unwrap();
        home
    }

    /// A process of this home, which watches shard 0.
    fn node_in(&self, home: &Path, pace: LeaseTiming) -> Arc<Shard> {
        Shard::new(self.database.clone(), 0, home, pace).unwrap()
    }

    fn node(&self, pace: LeaseTiming) -> Arc<Shard> {
        self.node_in(&self.home(), pace)
    }

    /// A new home that reaches the database at another port.
    fn node_through(&self, port: u16, pace: LeaseTiming) -> Arc<Shard> {
        Shard::new(
            Database::open(target(port, &self.name), secret()).unwrap(),
            0,
            &self.home(),
            pace,
        )
        .unwrap()
    }

    /// A new home that has taken shard 0 over.
    pub(super) fn writer(&self) -> Arc<Shard> {
        let shard = self.node(EAGER);
        takes_over(&shard);
        shard
    }

    fn waiting_for_locks(&self) -> usize {
        let waiting = "datname = current_database() AND wait_event_type = 'Lock'";
        self.sql
            .run(&format!(
                "SELECT count(*) FROM pg_stat_activity WHERE {waiting}"
            ))
            .parse()
            .unwrap()
    }

    fn position(&self) -> i64 {
        self.database.load_shards().unwrap()[0].position
    }
}

fn target(port: u16, name: &str) -> DatabaseTarget {
    DatabaseTarget::parse(&DatabaseUrl(format!(
        "postgresql://postgres@127.0.0.1:{port}/{name}"
    )))
    .unwrap()
}

fn secret() -> Secret {
    Secret::from_file_content(&SECRET).unwrap()
}

/// Watches until the node writes, and returns its store.
fn takes_over(shard: &Arc<Shard>) -> PostgresStore {
    until("the takeover", || {
        matches!(shard.try_take_over().unwrap(), WatchOutcome::TakenOver(_))
    });
    PostgresStore::new(shard.clone())
}

#[track_caller]
fn until(what: &str, mut holds: impl FnMut() -> bool) {
    let end = Instant::now() + Duration::from_secs(120);
    while !holds() {
        assert!(Instant::now() < end, "{what} did not come");
        thread::sleep(Duration::from_millis(20));
    }
}

#[test]
fn a_host_that_accepts_and_then_hangs_keeps_nobody_from_the_next() {
    let site = Site::new();
    let hanging = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
    let hosts = format!(
        "127.0.0.1:{},127.0.0.1:{}",
        hanging.local_addr().unwrap().port(),
        site.port
    );
    let target = DatabaseTarget::parse(&DatabaseUrl(format!(
        "postgresql://postgres@{hosts}/{}",
        site.name
    )))
    .unwrap();
    assert_eq!(
        Database::open(target, secret())
            .unwrap()
            .load_shards()
            .unwrap()
            .len(),
        1
    );
}

#[test]
fn a_connection_tells_when_its_host_lets_nobody_else_in() {
    use std::net::{TcpListener, TcpStream};

    let site = Site::new();
    let front = TcpListener::bind("127.0.0.1:0").unwrap();
    let port = site.port;
    let hosts = format!(
        "127.0.0.1:{},127.0.0.1:1",
        front.local_addr().unwrap().port()
    );
    let serving = front.try_clone().unwrap();
    thread::spawn(move || {
        let ends = [
            serving.accept().unwrap().0,
            TcpStream::connect(("127.0.0.1", port)).unwrap(),
        ];
        for from in 0..2 {
            let [mut from, mut to] = [from, 1 - from].map(|end| ends[end].try_clone().unwrap());
            thread::spawn(move || std::io::copy(&mut from, &mut to));
        }
    });
    let url = DatabaseUrl(format!("postgresql://postgres@{hosts}/{}", site.name));
    tokio::runtime::Builder::new_current_thread()
        .enable_all()
        .build()
        .unwrap()
        .block_on(async {
            let connection =
                crate::postgres::Connection::open(&DatabaseTarget::parse(&url).unwrap())
                    .await
                    .unwrap();
            tokio::time::timeout(Duration::from_secs(120), connection.wait_until_hung())
                .await
                .unwrap();
        });
}
