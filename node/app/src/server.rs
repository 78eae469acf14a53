//! The shared parts of the control API, which is HTTP/1.1 and JSON over the home's Unix socket.
//!
//! It is the command line's only way to reach a running node. A handler validates a request, turns it into one
//! [`Command`], and returns the engine's answer. It decides nothing. The OpenAPI document, which is generated from the
//! operations, describes what each route takes and returns.

#[macro_use]
pub(crate) mod routes;

pub mod document;
pub(crate) mod errors;
pub mod gate;
pub mod input;
pub mod lease;
pub mod rows;
mod rules;
pub mod socket;

use std::{
    convert::Infallible,
    sync::{Arc, Mutex, MutexGuard, PoisonError},
};

use allod_core::{
    daemon::{
        Node,
        company::Company,
        event_buffer::EventBuffer,
        limits::{BACKUPS_MAX, WATCHERS_MAX},
    },
    failure::Failure,
    index::Index,
};
use allod_gateway::shards::Shards;
use allod_protocol::step::command::{Answer, Command};
use axum::{
    extract::FromRequestParts,
    http::{Extensions, Uri, request::Parts},
};
use tokio::sync::{Semaphore, watch::Receiver};

pub use self::{
    errors::ApiError,
    input::Parameters,
    routes::{Answers, Reply, Routes},
};
pub use self::{
    errors::{internal, read_time},
    input::{bad_parameter, page},
};

/// Marks a request from another node of the company. It is answered for this shard alone, and never passed on.
#[derive(Clone, Copy)]
pub struct FromShard;

/// The state that all handlers share.
#[derive(Clone)]
pub struct Api(Arc<Shared>);

struct Shared {
    node: Arc<Node>,
    shards: Option<Arc<Shards>>,
    company: Arc<Company>,
    kept: Mutex<Extensions>,
    watchers: Arc<Semaphore>,
    backups: Arc<Semaphore>,
    index: tokio::sync::Mutex<Option<Index>>,
}

impl Api {
    pub fn new(node: Arc<Node>) -> Self {
        Self(Arc::new(Shared {
            shards: node.shard.clone().map(Shards::new),
            node,
            company: Arc::default(),
            kept: Mutex::default(),
            watchers: Arc::new(Semaphore::new(WATCHERS_MAX)),
            backups: Arc::new(Semaphore::new(BACKUPS_MAX)),
            index: tokio::sync::Mutex::default(),
        }))
    }

    /// Runs a command in the engine. Returns its output, and who has received what it wrote.
    pub async fn run<C: Command>(&self, command: C) -> Result<Answer<C::Output>, Failure> {
        self.0.company.run(&self.0.node, command).await
    }

    pub fn node(&self) -> &Arc<Node> {
        &self.0.node
    }

    /// The company's shards, if the store is in PostgreSQL.
    pub fn shards(&self) -> Option<&Arc<Shards>> {
        self.0.shards.as_ref()
    }

    pub fn company(&self) -> Arc<Company> {
        Arc::clone(&self.0.company)
    }

    /// Returns a feature's in-memory state, which is looked up by its type and lasts between requests.
    pub fn kept<T: Default + Send + Sync + 'static>(&self) -> Arc<T> {
        Arc::clone(locked(&self.0.kept).get_or_insert_default::<Arc<T>>())
    }

    pub fn watchers(&self) -> Arc<Semaphore> {
        Arc::clone(&self.0.watchers)
    }

    pub fn backups(&self) -> Arc<Semaphore> {
        Arc::clone(&self.0.backups)
    }

    /// The search index, which is `None` while the node is locked.
    pub fn index(&self) -> &tokio::sync::Mutex<Option<Index>> {
        &self.0.index
    }

    pub fn event_buffer(&self) -> Arc<EventBuffer> {
        self.0.node.event_buffer()
    }

    pub fn stopping(&self) -> Receiver<bool> {
        self.0.node.stopping()
    }
}

impl FromRequestParts<Self> for Api {
    type Rejection = Infallible;

    async fn from_request_parts(_: &mut Parts, api: &Self) -> Result<Self, Infallible> {
        Ok(api.clone())
    }
}

pub fn shown(uri: &Uri) -> String {
    uri.path().chars().take(128).collect()
}

/// Locks state that stays valid even if its holder panicked.
pub fn locked<T>(state: &Mutex<T>) -> MutexGuard<'_, T> {
    state.lock().unwrap_or_else(PoisonError::into_inner)
}
