//! The shared parts of the control API, which is HTTP and JSON.
//!
//! The page and the command line reach a node only by it. A handler validates a request, turns it
//! into one [`Command`], and returns the engine's answer. It decides nothing. The OpenAPI document,
//! which is generated from the operations, describes what each route takes and returns.

#[macro_use]
pub(crate) mod routes;

pub mod body;
pub mod document;
pub(crate) mod errors;
mod hooks;
pub mod input;
mod keyword;
mod logins;
pub mod rows;
mod rules;

use std::{
    path::{Path, PathBuf},
    sync::{Arc, Mutex, Weak},
};

use allod_api::LOGIN_HEADER;
use allod_core::{
    backup::About,
    event_buffer::EventBuffer,
    failure::Failure,
    kind::KindWord,
    limits::PAGE_MAX,
    market::clients::Clients,
    system::{System, locked, typed, until_reached},
};
use allod_protocol::{
    model::{
        audit::{Actor, LoginId},
        refusal::{Code, Refusal},
        time::Timestamp,
    },
    peer::platform::Platform,
    step::{
        command::{Answer, AnyCommand, Command, Listing, Page},
        task::Rider,
    },
};
use axum::{
    extract::FromRequestParts,
    http::{Extensions, Uri, request::Parts},
};
use tokio::sync::watch::Receiver;

pub use self::{
    errors::{ApiError, internal, read_optional_time, read_time},
    hooks::Hooks,
    input::{Parameters, bad_parameter, page},
    routes::{Answers, Reply, Routes, forward},
    rules::{ID as ID_PATTERN, NAME as NAME_PATTERN},
};

/// Marks a request from another node of the company. It is answered for this shard alone, and never
/// passed on.
#[derive(Clone, Copy)]
pub struct FromShard;

/// Marks a request that carried the right passphrase.
#[derive(Clone, Copy)]
pub struct Proved;

/// What a computer or a phone provides to the handlers.
pub struct Host {
    pub system: Arc<dyn System>,
    pub platform: Platform,
    pub kind: KindWord,
    /// The name of the node's owner.
    pub name: String,
    /// What a backup says about this node. Its time and counts are not filled in.
    pub about: About,
    /// The home directory. Only features of computers use it.
    pub home: PathBuf,
    /// The number of this node's shard, if the store is in PostgreSQL.
    pub shard: Option<u8>,
    pub event_buffer: Arc<EventBuffer>,
    pub markets: Clients,
    /// Becomes true when the node stops.
    pub stopping: Receiver<bool>,
    pub hooks: Hooks,
    /// What only the crates above this one know, by its type.
    pub extensions: Extensions,
}

/// The state that all handlers share.
#[derive(Clone)]
pub struct Api {
    pub(crate) host: Arc<Host>,
    /// The in-memory state of each feature, by its type.
    kept: Arc<Mutex<Extensions>>,
    /// The employee or the key whose request it serves.
    actor: Option<Actor>,
    /// What each of its changes also writes. It is weak, since work that the request starts may
    /// outlast it.
    rider: Option<Weak<dyn Rider>>,
}

impl Api {
    pub fn new(host: Host) -> Self {
        Self {
            host: Arc::new(host),
            kept: Arc::default(),
            actor: None,
            rider: None,
        }
    }

    /// Runs a command in the engine. Returns its output, and who has received what it wrote.
    pub async fn run<C: Command>(&self, command: C) -> Result<Answer<C::Output>, Failure> {
        let command = self.attributed(command.erase());
        typed(self.system().run_erased(command).await?)
    }

    /// Adds who gives the command, and what its changes also write.
    fn attributed(&self, mut command: AnyCommand) -> AnyCommand {
        if let Some(actor) = &self.actor {
            command = command.by(actor.clone());
        }
        if let Some(rider) = self.rider.as_ref().and_then(Weak::upgrade) {
            command = command.riding(rider);
        }
        command
    }

    /// The id of the login whose request this is.
    pub fn login(&self) -> Option<String> {
        Some(self.actor.as_ref()?.login_id()?.long())
    }

    /// Runs a command, and returns only its output.
    pub async fn output<C: Command>(&self, command: C) -> Reply<C::Output> {
        Ok(self.run(command).await?.0)
    }

    /// Runs a command, and converts its answer into that of an operation.
    pub async fn answer<C: Command, A: From<Answer<C::Output>>>(&self, command: C) -> Reply<A> {
        Ok(self.run(command).await?.into())
    }

    /// Like [`Self::output`], but returns `None` if what the command names is not found.
    pub async fn find<C: Command>(&self, command: C) -> Reply<Option<C::Output>> {
        match self.output(command).await {
            Err(failure) if failure.code == Code::NotFound => Ok(None),
            output => output.map(Some),
        }
    }

    /// Reads all pages of a listing, each in its own step.
    pub async fn list_all<T, C: Command<Output = Listing<T>>>(
        &self,
        make_command: impl Fn(Page) -> C,
    ) -> Reply<Vec<T>> {
        let mut items = Vec::new();
        let mut after = None;
        loop {
            let page = Page {
                limit: PAGE_MAX,
                after,
            };
            let listing = self.output(make_command(page)).await?;
            items.extend(listing.items);
            after = listing.next;
            if after.is_none() {
                return Ok(items);
            }
        }
    }

    /// Runs background work until it ends or the node stops.
    pub async fn until_stopped(&self, work: impl Future<Output = ()>) {
        until_reached(self.stopping(), work).await;
    }

    /// Runs the work to completion even if its caller disconnects.
    pub async fn to_its_end<T, F>(&self, work: impl FnOnce(Self) -> F) -> Result<T, Failure>
    where
        T: Send + 'static,
        F: Future<Output = Result<T, Failure>> + Send + 'static,
    {
        self.system().to_its_end(work(self.clone())).await
    }

    /// The engine, the clock and the threads of this platform.
    pub fn system(&self) -> &Arc<dyn System> {
        &self.host.system
    }

    /// The time by the engine's wall clock.
    pub fn now(&self) -> Timestamp {
        self.system().now().wall
    }

    pub fn is_company(&self) -> bool {
        self.host.kind == KindWord::Vendor
    }

    pub fn platform(&self) -> Platform {
        self.host.platform
    }

    /// The home directory.
    pub fn home(&self) -> &Path {
        &self.host.home
    }

    /// The cached clients of markets.
    pub fn markets(&self) -> &Clients {
        &self.host.markets
    }

    pub fn event_buffer(&self) -> Arc<EventBuffer> {
        Arc::clone(&self.host.event_buffer)
    }

    /// A flag that becomes true when the node stops.
    pub fn stopping(&self) -> Receiver<bool> {
        self.host.stopping.clone()
    }

    /// One of [`Host::extensions`].
    pub fn extension<T: Send + Sync + 'static>(&self) -> Option<&T> {
        self.host.extensions.get()
    }

    /// Returns a feature's in-memory state, which is looked up by its type and lasts between
    /// requests.
    pub fn kept<T: Default + Send + Sync + 'static>(&self) -> Arc<T> {
        Arc::clone(locked(&self.kept).get_or_insert_default::<Arc<T>>())
    }
}

impl FromRequestParts<Self> for Api {
    type Rejection = ApiError;

    /// The gateway puts the actor among the extensions of each call, so a program's header never
    /// counts.
    async fn from_request_parts(parts: &mut Parts, api: &Self) -> Result<Self, ApiError> {
        let mut actor = parts.extensions.get::<Actor>().cloned();
        if actor.is_none()
            && let Some(header) = parts.headers.get(LOGIN_HEADER)
        {
            let login = header.to_str().ok().and_then(LoginId::whole);
            actor = Some(Actor::login(login.ok_or(Refusal::LoginRefused {})?));
        }

        Ok(Self {
            actor,
            rider: parts.extensions.get().cloned(),
            ..api.clone()
        })
    }
}

/// The beginning of a request's path, which is short enough for an error message.
pub fn shown(uri: &Uri) -> String {
    uri.path().chars().take(128).collect()
}
