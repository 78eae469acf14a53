//! The shared parts of the control API, which is HTTP and JSON.
//!
//! The page and the command line reach a node only by it. A handler validates a request, turns it
//! into one [`Command`], and returns the engine's answer. It decides nothing. The OpenAPI document,
//! which is generated from the operations, describes what each route takes and returns.

mod handler;
#[macro_use]
pub(crate) mod routes;

pub mod body;
mod constraints;
pub(crate) mod errors;
pub mod input;
mod keyword;
mod logic;
mod logins;
mod nulls;
pub mod openapi;
pub mod rows;

use std::{
    path::{Path, PathBuf},
    sync::{Arc, Mutex, Weak},
};

use allod_api::LOGIN_HEADER;
use allod_protocol::{
    model::{
        audit::{Actor, LoginId},
        refusal::{Code, Refusal},
        target::IS_PHONE_BUILD,
        time::Timestamp,
    },
    peer::platform::Platform,
    step::{
        command::{Answer, AnyCommand, Command, Listing, Page},
        task::Rider,
    },
};
use allod_runtime::{
    backup::BackupMetadata,
    event_buffer::EventBuffer,
    failure::Failure,
    kind::ConfiguredKind,
    limits::PAGE_MAX,
    relay::client_pool::ClientPool,
    system::{System, downcast_answer, locked, run_until_flag},
};
use axum::{
    extract::FromRequestParts,
    http::{Extensions, Uri, request::Parts},
};
use tokio::sync::watch::Receiver;

pub use self::{
    constraints::{ID as ID_PATTERN, NAME as NAME_PATTERN},
    errors::{ApiError, internal_failure, parse_optional_timestamp, parse_timestamp},
    input::{Parameters, bad_parameter, parse_page},
    logic::Logic,
    routes::{IntoAnswer, Reply, Routes, forward},
};

/// Marks a request that carried the right passphrase.
#[derive(Clone, Copy)]
pub struct PassphraseVerified;

/// What a computer or a phone provides to the handlers.
pub struct Host {
    pub system: Arc<dyn System>,
    pub platform: Platform,
    pub kind: ConfiguredKind,
    /// The name of the node's owner.
    pub name: String,
    /// What a backup says about this node. Its time and counts are not filled in.
    pub about: BackupMetadata,
    /// The home directory. Only features of computers use it.
    pub home: PathBuf,
    /// The number of this node's shard, if the store is in PostgreSQL.
    pub shard: Option<u8>,
    pub event_buffer: Arc<EventBuffer>,
    pub relays: ClientPool,
    /// Becomes true when the node stops.
    pub stopping: Receiver<bool>,
    /// The parts of the core that this device runs, and then its modules.
    pub modules: Vec<&'static Logic>,
    /// What only the crates above this one know, by its type.
    pub extensions: Extensions,
}

/// The state that all handlers share.
#[derive(Clone)]
pub struct Api {
    pub(crate) host: Arc<Host>,
    /// The in-memory state of each feature, by its type.
    feature_states: Arc<Mutex<Extensions>>,
    /// The employee or the key whose request it serves.
    actor: Option<Actor>,
    /// Extra writes that are committed together with each change of this request. The reference is
    /// weak, since work that the request starts may outlast it.
    rider: Option<Weak<dyn Rider>>,
    /// Whether it serves a caller or a move. To all other work, a retired home is a locked one.
    is_attended: bool,
}

impl Api {
    pub fn new(host: Host) -> Self {
        for logic in &host.modules {
            allod_messages::install(logic.catalogues);
        }
        Self {
            host: Arc::new(host),
            feature_states: Arc::default(),
            actor: None,
            rider: None,
            is_attended: false,
        }
    }

    /// Runs a command in the engine. Returns its output, and the delivery status for each peer to
    /// whom it wrote entries.
    pub async fn run<C: Command>(&self, command: C) -> Result<Answer<C::Output>, Failure> {
        let command = self.attribute(command.into_any());
        let outcome = self.system().run_erased(command).await;

        // Background work must not act on the outside, such as a mirror, beside the new home's.
        if !self.is_attended && self.is_retired() {
            return Err(Refusal::Locked {}.into());
        }
        downcast_answer(outcome?)
    }

    /// Attaches to a command the employee or key that gives it, and the request's [`Rider`], whose
    /// writes are committed together with the command's.
    fn attribute(&self, mut command: AnyCommand) -> AnyCommand {
        if let Some(actor) = &self.actor {
            command = command.with_actor(actor.clone());
        }
        if let Some(rider) = self.rider.as_ref().and_then(Weak::upgrade) {
            command = command.with_rider(rider);
        }
        command
    }

    /// Returns this API without the request's actor and rider, for work that is the node's own.
    pub(crate) fn unattributed(&self) -> Self {
        Self {
            actor: None,
            rider: None,
            is_attended: false,
            ..self.clone()
        }
    }

    /// Returns this API for work that goes on while the home is retired.
    #[must_use]
    pub fn attended(self) -> Self {
        Self {
            is_attended: true,
            ..self
        }
    }

    /// Whether the home is moving to another device.
    pub fn is_retired(&self) -> bool {
        self.host.event_buffer.changes.is_retired()
    }

    /// The id of the login whose request this is.
    pub fn login(&self) -> Option<String> {
        Some(self.actor.as_ref()?.login_id()?.to_full_string())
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
        run_until_flag(self.stopping(), work).await;
    }

    /// Runs the work to completion even if its caller disconnects.
    pub async fn run_to_completion<T, F>(&self, work: impl FnOnce(Self) -> F) -> Result<T, Failure>
    where
        T: Send + 'static,
        F: Future<Output = Result<T, Failure>> + Send + 'static,
    {
        self.system().run_to_completion(work(self.clone())).await
    }

    /// The engine, the clock and the threads of this platform.
    pub fn system(&self) -> &Arc<dyn System> {
        &self.host.system
    }

    /// The time by the engine's wall clock.
    pub fn now(&self) -> Timestamp {
        self.system().now().wall
    }

    #[inline]
    pub fn is_company(&self) -> bool {
        !IS_PHONE_BUILD && self.host.kind == ConfiguredKind::Company
    }

    /// The number of this node's shard, if the store is in PostgreSQL.
    pub fn shard(&self) -> Option<u8> {
        self.host.shard
    }

    pub fn platform(&self) -> Platform {
        self.host.platform
    }

    /// The home directory.
    pub fn home(&self) -> &Path {
        &self.host.home
    }

    /// The cached clients for relays.
    pub fn relays(&self) -> &ClientPool {
        &self.host.relays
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
    pub fn state<T: Default + Send + Sync + 'static>(&self) -> Arc<T> {
        Arc::clone(locked(&self.feature_states).get_or_insert_default::<Arc<T>>())
    }
}

impl FromRequestParts<Self> for Api {
    type Rejection = ApiError;

    /// Makes the `Api` for one request, with its actor and rider. The actor is the one that the
    /// gateway put among the extensions, or else the employee whom the login header names. So a
    /// program that calls the gateway can't pose as an employee.
    async fn from_request_parts(parts: &mut Parts, api: &Self) -> Result<Self, ApiError> {
        let mut actor = parts.extensions.get::<Actor>().cloned();
        if actor.is_none()
            && let Some(header) = parts.headers.get(LOGIN_HEADER)
        {
            let login = header.to_str().ok().and_then(LoginId::parse);
            actor = Some(Actor::login(login.ok_or(Refusal::LoginRefused {})?));
        }

        Ok(Self {
            actor,
            rider: parts.extensions.get().cloned(),
            is_attended: true,
            ..api.clone()
        })
    }
}

/// The beginning of a request's path, which is short enough for an error message.
pub fn path_excerpt(uri: &Uri) -> String {
    uri.path().chars().take(128).collect()
}
