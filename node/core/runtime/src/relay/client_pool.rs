//! The clients that a running node shares, so that connections to a relay are reused and all
//! callers learn when it is unreachable.

use std::{
    collections::HashMap,
    sync::{Arc, Mutex},
    time::Duration,
};

use allod_protocol::model::relay::{NamedBy, RelayAccess, RelayUrl};
use tokio::sync::watch;

use super::client::RelayClient;
use crate::{
    lease::Lease,
    system::{Environment, locked},
};

/// Strangers name relays too. Beyond this many, the clients of those are dropped.
const CACHED_MAX: usize = 64;

/// Whether what waits in our mailboxes has been fetched, from best to worst.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Collection {
    Done,
    /// A relay does not answer.
    Failed,
    /// A relay has not answered yet, since the start or since the network changed.
    #[default]
    Pending,
}

/// One client for each relay. Clones share them.
#[derive(Clone)]
pub struct ClientPool {
    cached: Arc<Mutex<HashMap<RelayAccess, RelayClient>>>,
    changed: watch::Sender<()>,
    collection: Arc<Mutex<Collection>>,
    lease: Lease,
    environment: &'static dyn Environment,
}

impl ClientPool {
    /// Clients whose calls wait for this lease.
    #[must_use]
    pub fn new(environment: &'static dyn Environment, lease: Lease) -> Self {
        Self {
            cached: Arc::default(),
            changed: watch::Sender::default(),
            collection: Arc::default(),
            lease,
            environment,
        }
    }

    /// The client for this relay. It contacts nobody yet.
    #[must_use]
    pub fn get(&self, access: &RelayAccess) -> RelayClient {
        let mut cached = locked(&self.cached);
        if cached.len() >= CACHED_MAX && !cached.contains_key(access) {
            cached.retain(|known, _| known.named_by != NamedBy::Others);
        }
        cached
            .entry(access.clone())
            .or_insert_with(|| {
                RelayClient::with_lease(self.environment, access, self.lease.clone())
            })
            .clone()
    }

    /// Whether the last call to this relay failed, and ended within this time. It contacts nobody.
    #[must_use]
    pub fn is_silent(&self, relay: &RelayUrl, within: Duration) -> bool {
        let cached = locked(&self.cached);
        cached
            .values()
            .any(|client| client.url() == relay && client.answered_within(within) == Some(false))
    }

    /// Whether what waits in our mailboxes has been handed to the engine. It contacts nobody.
    #[must_use]
    pub fn collection(&self) -> Collection {
        *locked(&self.collection)
    }

    /// Publishes how far the courier has come.
    pub(super) fn set_collection(&self, collection: Collection) {
        *locked(&self.collection) = collection;
    }

    /// Drops the clients for which `keep` is false, with their connections and proxy passwords, and
    /// wakes the subscribers.
    pub fn retain(&self, keep: impl Fn(&RelayAccess) -> bool) {
        locked(&self.cached).retain(|access, _| keep(access));
        self.changed.send_replace(());
    }

    /// Ends all contact: drops every client, and cuts the calls of those who still hold one.
    pub fn shut_down(&self) {
        for (_, client) in locked(&self.cached).drain() {
            client.shut_down();
        }
        self.changed.send_replace(());
    }

    /// Subscribes to a relay being added, changed or removed, and to the node being locked or
    /// unlocked.
    #[must_use]
    pub fn subscribe(&self) -> watch::Receiver<()> {
        self.changed.subscribe()
    }
}
