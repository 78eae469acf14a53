//! The company's database, which holds its store and its mirror: one server, or three under
//! Patroni.

use std::{collections::BTreeSet, os::unix::fs::PermissionsExt, process::Command, time::Duration};

use allod_harness::{Postgres, root};
use serde_json::Value;
use tempfile::TempDir;
use tokio::{
    runtime::{Builder, Runtime},
    time::timeout,
};
use tokio_postgres::{Client, NoTls, SimpleQueryMessage};

pub struct Database {
    pub url: String,
    servers: Servers,
}

enum Servers {
    One(Postgres),
    /// The directory of `tests/cluster`.
    Cluster(TempDir),
}

impl Database {
    pub fn one_server() -> Result<Self, String> {
        if !Postgres::is_installed() {
            return Err("PostgreSQL is not installed".into());
        }
        let server = Postgres::start();
        Ok(Self {
            url: server.url(),
            servers: Servers::One(server),
        })
    }

    pub fn cluster() -> Result<Self, String> {
        let mut builder = tempfile::Builder::new();
        // The servers run as another user.
        builder
            .prefix("allod-cluster-")
            .permissions(PermissionsExt::from_mode(0o755));
        let place = builder.tempdir().expect("a temporary directory");
        let url = cluster("up", &place)?["url"]
            .as_str()
            .expect("a URL")
            .to_owned();
        Ok(Self {
            url,
            servers: Servers::Cluster(place),
        })
    }

    /// Destroys the leader, or crashes the one server for this long. Returns when all servers are
    /// there again.
    pub fn fail(&self, outage: Duration) -> Result<(), String> {
        match &self.servers {
            Servers::One(server) => {
                server.stop();
                std::thread::sleep(outage);
                server.resume();
                Ok(())
            }
            Servers::Cluster(place) => cluster("fail-over", place)
                .and_then(|_| cluster("mend", place))
                .map(drop),
        }
    }

    /// The texts in the mirror, also those that its views hide. `None` while the database is away.
    pub fn mirrored(&self) -> Option<BTreeSet<String>> {
        Some(
            Session::to(&self.url)?
                .column("SELECT fields->>'text' FROM allod.lent")?
                .into_iter()
                .collect(),
        )
    }

    /// Whether the store is in the format that this program writes.
    pub fn has_current_format(&self) -> bool {
        let query = "SELECT version::text FROM allod_store.format";
        let found = Session::to(&self.url).and_then(|session| session.column(query));
        found == Some(vec![allod_upgrade::CURRENT.postgres.to_string()])
    }

    /// Whether the mirror has this view.
    pub fn has_view(&self, name: &str) -> bool {
        Session::to(&self.url)
            .and_then(|session| session.column(&format!("SELECT 1 FROM allod.{name}")))
            .is_some()
    }

    /// Locks the mirror's row with this text until the result is dropped. `None` if there is no
    /// such row yet.
    pub fn lock(&self, text: &str) -> Option<Session> {
        let session = Session::to(&self.url)?;
        let rows = session.column(&format!(
            "BEGIN; SELECT 1 FROM allod.lent WHERE fields->>'text' = '{text}' FOR UPDATE"
        ))?;
        (!rows.is_empty()).then_some(session)
    }
}

impl Drop for Database {
    fn drop(&mut self) {
        if let Servers::Cluster(place) = &self.servers {
            let _ = cluster("down", place);
        }
    }
}

fn cluster(step: &str, place: &TempDir) -> Result<Value, String> {
    let done = Command::new(root().join("tests/cluster"))
        .arg(step)
        .arg(place.path())
        .output();
    let done = done.map_err(|error| format!("tests/cluster does not run: {error}"))?;
    let failed = |_| {
        format!(
            "tests/cluster {step} failed: {}",
            String::from_utf8_lossy(&done.stderr)
        )
    };
    serde_json::from_slice(&done.stdout).map_err(failed)
}

/// A connection to the leader.
pub struct Session {
    client: Client,
    runtime: Runtime,
}

impl Session {
    const PATIENCE: Duration = Duration::from_secs(10);

    fn to(url: &str) -> Option<Self> {
        let runtime = Builder::new_current_thread()
            .enable_all()
            .build()
            .expect("a runtime");
        let connected = runtime
            .block_on(async { timeout(Self::PATIENCE, tokio_postgres::connect(url, NoTls)).await });
        let (client, connection) = connected.ok()?.ok()?;
        runtime.spawn(connection);
        Some(Self { client, runtime })
    }

    fn column(&self, statements: &str) -> Option<Vec<String>> {
        let answer = self.runtime.block_on(async {
            timeout(Self::PATIENCE, self.client.simple_query(statements)).await
        });
        let first = |message| match message {
            SimpleQueryMessage::Row(row) => Some(row.get(0).unwrap_or_default().to_owned()),
            _ => None,
        };
        Some(answer.ok()?.ok()?.into_iter().filter_map(first).collect())
    }
}
