//! A simulated node, which stands in for the daemon's process and its machine.

use std::borrow::Cow;
use std::{cell::RefCell, collections::VecDeque};

use allod_crypto::{Protection, Vault};
use allod_protocol::{
    engine::{Engine, Settings},
    model::time::{Now, Timestamp},
    operations::{backup, takeover::ShardPlace},
    peer::{platform::Platform, quiet_start::StartCause},
    step::{command::NodeKind, event::Event, store::Batch},
};

use crate::{
    disk::SimDisk,
    network::{NodeId, Process},
    rng::TestRng,
};

/// When every world begins, on an honest clock: 2026-11-24, 08:00 UTC.
pub const BEGINNING_MS: u64 = 1_795_507_200_000;

/// Where a node can be dialled.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reach {
    /// At an address of its own.
    Anyone,
    /// It cannot be dialled, and only dials others.
    Nobody,
    /// The same, but it announces the private address that all such nodes have.
    Private,
    /// At an address of its own that is public, so that it needs no mailboxes.
    Public,
}

/// One node.
pub struct SimNode {
    pub id: NodeId,
    pub name: String,
    pub kind: NodeKind,
    pub reach: Reach,
    pub platform: Platform,
    /// What its next starts are told.
    pub started_by: StartCause,
    /// Its place in a store in PostgreSQL, from its next start on.
    pub shard: Option<ShardPlace>,
    /// Which of its addresses it has: a new one each time that it moves.
    pub moved: u32,
    /// Addresses that another node has left, at which this one answers too.
    pub took_over: Vec<String>,
    /// It takes connections and answers no request, like a node that waits for its database.
    pub is_mute: bool,
    pub disk: SimDisk,
    pub engine: Option<Engine>,
    pub rng: TestRng,
    pub boot: u32,
    pub booted_us: u64,
    /// How far its wall clock is ahead, in milliseconds.
    pub clock_ahead_ms: i64,
    pub inbox: VecDeque<Event>,
    /// Topics that it listens to.
    pub topics: Vec<u8>,
    /// How often it has browsed the local network.
    pub browse_count: u64,
    /// The places in the world's queue of its next run and its next tick.
    pub run_at: Option<(u64, u64)>,
    pub tick_at: Option<(u64, u64)>,
    /// After how many more boundaries it crashes.
    pub crashes_after: Option<u64>,
    /// How many boundaries it passed.
    pub boundaries: u64,
    /// Ticks since time last advanced. An engine that never sleeps is a fault.
    pub restless: u32,
    /// How often it was woken in a row and found nothing to do.
    pub woken_idly: u32,
    /// The last vault file that was inspected, and its content. It is cached because opening it is
    /// slow.
    opened: RefCell<Option<(Vec<u8>, Vault)>>,
}

impl SimNode {
    /// What a backup of its home holds.
    ///
    /// # Panics
    /// If a row does not open.
    #[must_use]
    pub fn backup(&self) -> SimDisk {
        let vault = self.vault();
        let mut rng = TestRng::stream(self.disk.rows().len() as u64, "backup");
        let mut changes = Batch::new();
        for (key, stored) in self.disk.rows() {
            match backup::export_row(&vault, key, stored, &mut rng).expect("a home holds together")
            {
                Some(Cow::Borrowed(_)) => {}
                Some(Cow::Owned(changed)) => changes.put(key.clone(), changed),
                None => changes.delete(key.clone()),
            }
        }

        let mut disk = self.disk.clone();
        disk.clear_failures();
        disk.commit(&changes).expect("the disk is whole");
        disk
    }

    /// A node that was set up and never started.
    #[must_use]
    pub fn new(id: NodeId, name: &str, kind: NodeKind, reach: Reach, seed: u64) -> Self {
        let mut rng = TestRng::stream(seed, &format!("node {name}"));
        let (vault, _) = Vault::create(Protection::None, &mut rng);
        let disk = SimDisk::new(vault.to_bytes(&mut rng).to_vec());
        Self {
            id,
            name: name.to_owned(),
            kind,
            reach,
            platform: Platform::Computer,
            started_by: StartCause::Owner,
            shard: None,
            moved: 0,
            took_over: Vec::new(),
            is_mute: false,
            disk,
            engine: None,
            rng,
            boot: 0,
            booted_us: 0,
            clock_ahead_ms: 0,
            inbox: VecDeque::new(),
            topics: Vec::new(),
            browse_count: 0,
            run_at: None,
            tick_at: None,
            crashes_after: None,
            boundaries: 0,
            restless: 0,
            woken_idly: 0,
            opened: RefCell::default(),
        }
    }

    /// A copy of the node without its process.
    #[must_use]
    pub fn stopped_copy(&self) -> Self {
        Self {
            name: self.name.clone(),
            took_over: self.took_over.clone(),
            disk: self.disk.clone(),
            engine: None,
            rng: self.rng.clone(),
            inbox: VecDeque::new(),
            topics: Vec::new(),
            browse_count: 0,
            run_at: None,
            tick_at: None,
            crashes_after: None,
            opened: RefCell::default(),
            ..*self
        }
    }

    /// The process that runs, or ran last.
    #[must_use]
    pub fn process(&self) -> Process {
        Process {
            node: self.id,
            boot: self.boot,
        }
    }

    /// The settings that the daemon would get.
    #[must_use]
    pub fn settings(&self) -> Settings {
        let carrier = self.reach == Reach::Anyone;
        let platform = self.platform;
        Settings {
            name: self.name.clone(),
            kind: self.kind,
            carrier,
            platform,
            started_by: self.started_by,
            shard: self.shard,
        }
    }

    /// Whether it can dial an address. A phone's driver fails each such dial.
    #[must_use]
    pub fn dials(&self) -> bool {
        self.platform == Platform::Computer
    }

    /// Both of its clocks.
    #[must_use]
    pub fn now(&self, world_us: u64) -> Now {
        let wall = i64::try_from(BEGINNING_MS + world_us / 1_000)
            .expect("a world ends before the year 292 million");
        let wall = u64::try_from(wall.saturating_add(self.clock_ahead_ms)).unwrap_or(0);
        Now {
            wall: Timestamp::from_millis(wall),
            running: std::time::Duration::from_micros(world_us.saturating_sub(self.booted_us)),
        }
    }

    /// Where it can be dialled now.
    #[must_use]
    pub fn addresses(&self) -> Vec<String> {
        match self.reach {
            Reach::Nobody => Vec::new(),
            Reach::Private => vec!["/ip4/192.168.1.2/tcp/4433".to_owned()],
            Reach::Public => vec![format!(
                "/ip4/203.0.{}.{}/tcp/4433",
                self.id.0,
                self.moved % 250 + 1
            )],
            Reach::Anyone => {
                let host = format!("/ip4/10.0.{}.{}", self.id.0, self.moved % 250 + 1);
                vec![
                    format!("{host}/udp/4433/quic-v1"),
                    format!("{host}/tcp/4433"),
                ]
            }
        }
    }

    /// Its vault, opened anew from its disk.
    #[must_use]
    pub fn vault(&self) -> Vault {
        let locked = Vault::read(self.disk.vault()).expect("nobody but this node writes the file");
        locked.unlock_unprotected().expect("it has no passphrase")
    }

    /// Looks at something with its vault as the disk has it.
    pub fn with_vault<T>(&self, look: impl FnOnce(&Vault) -> T) -> T {
        let file = self.disk.vault();
        let is_opened = self
            .opened
            .borrow()
            .as_ref()
            .is_some_and(|(opened, _)| opened.as_slice() == file);
        if !is_opened {
            let vault = self.vault();
            *self.opened.borrow_mut() = Some((file.to_vec(), vault));
        }

        let opened = self.opened.borrow();
        let (_, vault) = opened.as_ref().expect("it was opened just now");
        look(vault)
    }
}
