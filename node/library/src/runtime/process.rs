//! The process around a node, such as the program `allod` with its page, or a demo.

use std::sync::Arc;

use allod_client::Direct;
use allod_daemon::assistants::preferences::Preferences;
use allod_handlers::server::Api;
use allod_messages::{Lang, locale::Locale};
use allod_runtime::{computer::COMPUTER, system::Environment};
use axum::Router;
use futures::future::BoxFuture;
use zeroize::Zeroizing;

/// How a process runs its node, and the moments at which it takes part. It adds no operation: only
/// modules do.
pub trait Process: Preferences {
    /// Puts middleware in front of all routes.
    fn wrap(&self, router: Router) -> Router {
        router
    }

    /// The prologue of the Noise handshakes, if the node is kept apart from ordinary ones.
    fn noise_prologue(&self) -> Option<&'static [u8]> {
        None
    }

    /// The timers, tasks and websites that the node's handlers use.
    fn environment(&self) -> &'static dyn Environment {
        COMPUTER
    }

    /// Whether the node belongs to `allod demo`.
    fn is_demo(&self) -> bool {
        false
    }

    /// Whether the node only answers its callers. It then listens nowhere, contacts nobody and runs
    /// no background task.
    fn is_isolated(&self) -> bool {
        false
    }

    /// Whether another program was installed in place of the one that runs.
    fn is_replaced(&self) -> bool {
        false
    }

    /// Gives the modules what they need of the process, before they start.
    fn start(&self, _api: &Api) {}

    /// Takes the transport by which the process can call the finished router.
    fn attach<'a>(&'a self, _api: &'a Api, _transport: Direct) -> BoxFuture<'a, ()> {
        Box::pin(async {})
    }

    /// Drops what the process caches of the person's data, after the node was locked.
    fn clear_personal_data<'a>(&'a self, _api: &'a Api) -> BoxFuture<'a, ()> {
        Box::pin(async {})
    }

    /// Replaces or removes the passphrase in the system's keyring. It is called only if
    /// [`Preferences::uses_keyring`] holds.
    fn set_keyring(&self, _passphrase: Option<Zeroizing<String>>) -> BoxFuture<'_, ()> {
        Box::pin(async {})
    }

    /// Ends what the process serves, before the engine stops.
    fn close(&self, _has_node_failed: bool) -> BoxFuture<'_, ()> {
        Box::pin(async {})
    }
}

/// A process that only calls its node.
pub struct Embedding;

impl Process for Embedding {}

impl Preferences for Embedding {
    fn locale(&self) -> Locale {
        Locale::new(Lang::English)
    }

    fn uses_keyring(&self) -> bool {
        false
    }
}

/// The process of the node that serves this API.
pub(super) fn process_of(api: &Api) -> &Arc<dyn Process> {
    api.extension()
        .expect("`control::build_router` makes the API with it")
}
