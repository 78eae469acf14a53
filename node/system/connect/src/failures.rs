//! How the last connection to each host failed.
//!
//! The engine only learns that something was not delivered. Whoever tells a person about that finds
//! the cause here. Hosts are known by a hash, whose key is drawn at each start.

use std::{
    collections::VecDeque,
    hash::{BuildHasher, RandomState},
    net::IpAddr,
    sync::{LazyLock, Mutex},
};

use allod_platform::locked;
use itertools::Itertools;

use crate::ConnectError;

/// Strangers name hosts too, so the oldest entry makes way. A person has far fewer hosts.
const REMEMBERED_MAX: usize = 256;

static FAILURES: LazyLock<Mutex<Failures>> = LazyLock::new(Mutex::default);

/// Why the last connection to this host and port failed, unless it succeeded.
#[must_use]
pub fn last(host: &str, port: u16) -> Option<ConnectError> {
    locked(&FAILURES).last(host, port)
}

/// Like [`last`], for a name whose addresses were looked up first and then dialled one by one.
#[must_use]
pub fn last_by_lookup(name: &str, port: u16) -> Option<ConnectError> {
    locked(&FAILURES).last_by_lookup(name, port)
}

/// Records how a connection ended. `None` is a success.
pub fn record(host: &str, port: u16, failure: Option<ConnectError>) {
    locked(&FAILURES).record(host, port, failure);
}

/// Records how a lookup ended, for [`last_by_lookup`].
pub fn record_lookup(name: &str, outcome: Result<&[IpAddr], ConnectError>) {
    locked(&FAILURES).record_lookup(name, outcome);
}

#[derive(Clone, Copy, PartialEq, Eq)]
struct HostHash(u64);

/// Both lists have the latest entry first.
#[derive(Default)]
pub(crate) struct Failures {
    hasher: RandomState,
    connections: VecDeque<((HostHash, u16), ConnectError)>,
    lookups: VecDeque<(HostHash, Result<Vec<HostHash>, ConnectError>)>,
}

impl Failures {
    pub(crate) fn record(&mut self, host: &str, port: u16, failure: Option<ConnectError>) {
        let key = (self.hash(host), port);
        self.connections.retain(|(known, _)| *known != key);
        if let Some(error) = failure {
            self.connections.push_front((key, error));
            self.connections.truncate(REMEMBERED_MAX);
        }
    }

    pub(crate) fn record_lookup(&mut self, name: &str, outcome: Result<&[IpAddr], ConnectError>) {
        let key = self.hash(name);
        let hash = |address: &IpAddr| self.hash(&address.to_string());
        let outcome = outcome.map(|found| found.iter().take(REMEMBERED_MAX).map(hash).collect());

        self.lookups.retain(|(known, _)| *known != key);
        self.lookups.push_front((key, outcome));
        self.lookups.truncate(REMEMBERED_MAX);
    }

    pub(crate) fn last(&self, host: &str, port: u16) -> Option<ConnectError> {
        self.find(self.hash(host), port).cloned()
    }

    pub(crate) fn last_by_lookup(&self, name: &str, port: u16) -> Option<ConnectError> {
        let key = self.hash(name);
        let (_, outcome) = self.lookups.iter().find(|(known, _)| *known == key)?;
        let addresses = match outcome {
            Ok(addresses) => addresses,
            Err(error) => return Some(error.clone()),
        };

        let outcomes = addresses.iter().map(|host| self.find(*host, port));
        let have_all_failed = outcomes.clone().all(|outcome| outcome.is_some());
        let telling = outcomes
            .flatten()
            .filter(|error| have_all_failed || !error.cause.is_of_one_family())
            .min_set_by_key(|error| error.cause);
        let mut paths = telling.iter().map(|error| &error.via).sorted().dedup();
        Some(ConnectError {
            via: paths.join(", "),
            ..(*telling.first()?).clone()
        })
    }

    fn find(&self, host: HostHash, port: u16) -> Option<&ConnectError> {
        let mut entries = self.connections.iter();
        let (_, error) = entries.find(|(known, _)| *known == (host, port))?;
        Some(error)
    }

    fn hash(&self, host: &str) -> HostHash {
        HostHash(self.hasher.hash_one(host.trim_matches(['[', ']'])))
    }
}
