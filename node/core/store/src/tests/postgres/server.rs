//! A PostgreSQL server on loopback, which ends with the test process however that ends.

use std::{
    fs,
    io::{BufRead, BufReader, Write},
    net::{TcpListener, UdpSocket},
    path::PathBuf,
    process::{Child, Command, Stdio},
    sync::{
        OnceLock,
        atomic::{AtomicU16, Ordering},
    },
};

use tokio::runtime::{Builder, Runtime};
use tokio_postgres::SimpleQueryMessage;

use super::target;
use crate::postgres::{Connection, DatabaseTarget};

/// Each line of input crashes the server and starts it again. The end of the input removes it.
///
/// A server that is killed loses what it has not written, and nothing that it has not synced. So
/// `fsync` may be off. `synchronous_commit` is off so that a store which relied on the server's
/// setting would lose commits.
const KEEPER: &str = r#"
    trap '"$1/pg_ctl" -D data -m immediate stop >>log; rm -rf "$PWD"' EXIT
    trap exit PIPE TERM
    "$1/initdb" -D data -U postgres -A trust -E UTF8 --no-locale --no-sync >log || exit
    options="-p $2 -h 127.0.0.1 -k $PWD -c fsync=off -c synchronous_commit=off -c autovacuum=off -c max_connections=200"
    while "$1/pg_ctl" -D data -l log -o "$options" start >>log && echo ready && read -r _; do
        "$1/pg_ctl" -D data -m immediate stop >>log
    done"#;

pub struct Server {
    pub port: u16,
    keeper: Child,
    _reservation: UdpSocket,
}

impl Server {
    pub fn shared() -> &'static Self {
        static SHARED: OnceLock<Server> = OnceLock::new();
        SHARED.get_or_init(Self::own)
    }

    /// A server for a test that disturbs it.
    pub fn own() -> Self {
        Self::of(programs())
    }

    fn of(programs: PathBuf) -> Self {
        let place = tempfile::Builder::new()
            .prefix("allod-pg-")
            .tempdir()
            .unwrap()
            .keep();
        let (port, reservation) = reserve_port();
        let mut command = Command::new("sh");
        command
            .args(["-c", KEEPER, "sh"])
            .arg(programs)
            .arg(port.to_string())
            .current_dir(&place);

        #[cfg(unix)]
        {
            use std::os::unix::{fs::MetadataExt, process::CommandExt};
            // PostgreSQL refuses to run as root.
            const NOBODY: u32 = 65_534;
            if place.metadata().unwrap().uid() == 0 {
                std::os::unix::fs::chown(&place, Some(NOBODY), Some(NOBODY)).unwrap();
                command.uid(NOBODY).gid(NOBODY);
            }
            // In a group of its own it outlives a Ctrl-C, and clears up.
            command.process_group(0);
        }

        let keeper = command
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .spawn()
            .unwrap();
        let mut server = Self {
            port,
            keeper,
            _reservation: reservation,
        };
        server.await_start();
        server
    }

    /// Stops it at once, and starts it again.
    pub fn crash(&mut self) {
        writeln!(self.keeper.stdin.as_mut().unwrap()).unwrap();
        self.await_start();
    }

    /// Makes an empty database, and returns its name.
    pub fn new_database(&self) -> String {
        static NEXT: AtomicU16 = AtomicU16::new(0);
        let name = format!("test{}", NEXT.fetch_add(1, Ordering::Relaxed));
        Sql::to(&target(self.port, "postgres")).run(&format!("CREATE DATABASE {name}"));
        name
    }

    fn await_start(&mut self) {
        let mut line = String::new();
        BufReader::new(self.keeper.stdout.as_mut().unwrap())
            .read_line(&mut line)
            .unwrap();
        assert_eq!(line, "ready\n", "PostgreSQL did not start");
    }
}

impl Drop for Server {
    fn drop(&mut self) {
        // This closes its input first.
        let _ = self.keeper.wait();
    }
}

/// The test's own connection.
pub struct Sql {
    connection: Connection,
    runtime: Runtime,
}

impl Sql {
    pub fn to(target: &DatabaseTarget) -> Self {
        let runtime = Builder::new_current_thread().enable_all().build().unwrap();
        Self {
            connection: runtime.block_on(Connection::open(target)).unwrap(),
            runtime,
        }
    }

    /// Runs statements, and returns the first column of their last row.
    #[track_caller]
    pub fn run(&self, statements: &str) -> String {
        let messages = self
            .runtime
            .block_on(self.connection.client.simple_query(statements))
            .unwrap();
        let last = messages.iter().rev().find_map(|message| match message {
            SimpleQueryMessage::Row(row) => row.get(0),
            _ => None,
        });
        last.unwrap_or_default().to_owned()
    }
}

/// A port below those of outgoing connections, so that none takes it while its server is down.
///
/// The socket holds the same number for UDP, which keeps the tests of other processes away from it.
fn reserve_port() -> (u16, UdpSocket) {
    let reserve = |port| {
        let reservation = UdpSocket::bind(("127.0.0.1", port)).ok()?;
        TcpListener::bind(("127.0.0.1", port)).ok()?;
        Some((port, reservation))
    };
    (6_100..10_000).find_map(reserve).unwrap()
}

/// The directory of the server's programs. Debian keeps them off the `PATH`, in one directory for
/// each version.
fn programs() -> PathBuf {
    let debians = fs::read_dir("/usr/lib/postgresql")
        .into_iter()
        .flatten()
        .flatten()
        .map(|one| one.path().join("bin"));
    let path = std::env::var_os("PATH").unwrap_or_default();
    let found = debians
        .chain(std::env::split_paths(&path))
        .find(|directory| directory.join("initdb").is_file());
    found.expect("this test needs PostgreSQL")
}
