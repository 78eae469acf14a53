//! The directory and loopback address of one test's nodes, so that their ports collide with nobody
//! else's.

use std::{
    collections::VecDeque,
    net::Ipv4Addr,
    path::Path,
    sync::{
        LazyLock, Mutex, PoisonError,
        atomic::{AtomicU16, Ordering},
    },
};

use tempfile::TempDir;

use super::Node;

/// Which store the nodes keep.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Engine {
    Sled,
    Redb,
}

impl Engine {
    /// Its word in `config.toml`.
    #[must_use]
    pub const fn word(self) -> &'static str {
        match self {
            Self::Sled => "sled",
            Self::Redb => "redb",
        }
    }
}

/// Where the nodes of one test live.
pub struct World {
    place: TempDir,
    engine: Engine,
    host: Ipv4Addr,
    next_port: AtomicU16,
}

/// The first port; each node takes the next.
const PORT_FIRST: u16 = 4_001;

/// The last bytes of the addresses that no world has, those that have been free longest first. A
/// slow test keeps its address while hundreds of others begin and end.
static FREE_HOSTS: LazyLock<Mutex<VecDeque<u8>>> =
    LazyLock::new(|| Mutex::new((1..=250).collect()));

impl World {
    /// A world with nothing in it.
    ///
    /// # Panics
    /// When there is no room for it.
    #[must_use]
    pub fn new(engine: Engine) -> Self {
        // 127.0.0.0/8 is this machine: process and count choose one of its addresses.
        let [_, _, high, low] = std::process::id().to_be_bytes();
        let count = FREE_HOSTS
            .lock()
            .unwrap_or_else(PoisonError::into_inner)
            .pop_front()
            .expect("an address is free");
        let host = Ipv4Addr::new(127, 64 | (high & 0x3f), low, count);
        let place = tempfile::Builder::new()
            .prefix("allod-world-")
            .tempdir()
            .expect("a temporary directory");

        Self {
            place,
            engine,
            host,
            next_port: AtomicU16::new(PORT_FIRST),
        }
    }

    /// Its directory.
    #[must_use]
    pub fn directory(&self) -> &Path {
        self.place.path()
    }

    /// Its engine.
    #[must_use]
    pub const fn engine(&self) -> Engine {
        self.engine
    }

    /// A person's node that runs.
    pub fn person(&self, name: &str) -> Node {
        self.home(name, "person").started()
    }

    /// A company's node that runs.
    pub fn company(&self, name: &str) -> Node {
        self.home(name, "company").started()
    }

    /// A home without a passphrase, in which no node runs yet.
    pub fn home(&self, name: &str, kind: &str) -> Node {
        let mut node = self.uninitialised_node(name);
        node.init(&["--kind", kind, "--no-passphrase"]);
        node
    }

    /// A place for a home, and nothing there yet.
    pub fn uninitialised_node(&self, name: &str) -> Node {
        let port = self.next_port.fetch_add(1, Ordering::Relaxed);
        let listen = vec![
            format!("/ip4/{}/udp/{port}/quic-v1", self.host),
            format!("/ip4/{}/tcp/{port}", self.host),
        ];
        Node::at(name, self.directory().join(name), listen, self.engine)
    }
}

impl Drop for World {
    fn drop(&mut self) {
        FREE_HOSTS
            .lock()
            .unwrap_or_else(PoisonError::into_inner)
            .push_back(self.host.octets()[3]);
    }
}

/// Makes a test of each scenario on each engine.
///
/// It is for scenarios in which the engine matters: kills, full or failing disks, damage, the
/// store's files, and backups.
#[macro_export]
macro_rules! on_both_engines {
    ($($scenario:ident),* $(,)?) => {
        mod on_sled {
            $( #[test] fn $scenario() { super::$scenario($crate::Engine::Sled); } )*
        }
        mod on_redb {
            $( #[test] fn $scenario() { super::$scenario($crate::Engine::Redb); } )*
        }
    };
}
