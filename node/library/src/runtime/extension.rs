//! What the program `allod` adds to a node: the page, imports, assistants and household features.

use std::sync::Arc;

use allod_api::LimitKind;
use allod_client::Direct;
use allod_daemon::assistants::preferences::Preferences;
use allod_handlers::server::{Api, Hooks, Routes};
use allod_messages::{Lang, locale::Locale};
use allod_runtime::{computer::COMPUTER, system::Environment};
use axum::Router;
use futures::future::BoxFuture;
use zeroize::Zeroizing;

/// Further features of a node, and the moments at which they take part. By default each method
/// adds nothing.
pub trait Extension: Preferences {
    /// Further routes of the control API.
    fn routes(&self) -> Routes {
        Routes::default()
    }

    /// Adds to what the shared handlers call.
    fn with_hooks(&self, hooks: Hooks) -> Hooks {
        hooks
    }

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

    /// The limits that these features have reached.
    fn reached_limits(&self, _api: &Api) -> Vec<LimitKind> {
        Vec::new()
    }

    /// Sets up the features' state and starts their background tasks, before any route runs.
    fn start(&self, _api: &Api) {}

    /// Takes the transport by which the features can call the finished router.
    fn attach<'a>(&'a self, _api: &'a Api, _transport: Direct) -> BoxFuture<'a, ()> {
        Box::pin(async {})
    }

    /// Wakes the features that rest while the node is locked or retired.
    fn wake(&self, _api: &Api) {}

    /// Drops what the features cache of the person's data, after the node was locked.
    fn clear_personal_data<'a>(&'a self, _api: &'a Api) -> BoxFuture<'a, ()> {
        Box::pin(async {})
    }

    /// Replaces or removes the passphrase in the system's keyring. It is called only if
    /// [`Preferences::uses_keyring`] holds.
    fn set_keyring(&self, _passphrase: Option<Zeroizing<String>>) -> BoxFuture<'_, ()> {
        Box::pin(async {})
    }

    /// Ends what the features serve, before the engine stops.
    fn close(&self, _has_node_failed: bool) -> BoxFuture<'_, ()> {
        Box::pin(async {})
    }
}

/// The extension of a node that has only the core.
pub struct NoExtension;

impl Extension for NoExtension {}

impl Preferences for NoExtension {
    fn locale(&self) -> Locale {
        Locale::new(Lang::English)
    }

    fn uses_keyring(&self) -> bool {
        false
    }
}

/// The extension of the node that serves this API.
pub(super) fn extension_of(api: &Api) -> &Arc<dyn Extension> {
    api.extension()
        .expect("`control::build_router` makes the API with it")
}
