//! Assembles a node's control API from the routes of the core and of its modules.

use std::sync::Arc;

use allod_daemon::{HasNode, Node, assistants::preferences::Preferences, unsent_revocations};
use allod_handlers::{
    domain, files,
    relocation::{self, Device},
    server::{Api, Logic, Routes, path_excerpt},
    warm_up::warm_up,
};
use allod_runtime::{
    computer::spawn,
    failure::NodeRefusal,
    request_span::{RequestSpan, Server},
};
use allod_shop::standby::WriterClient;
use axum::{
    Router,
    extract::{MatchedPath, Request},
    http::{Extensions, Uri},
    middleware::{Next, from_fn},
    response::Response,
};

use super::process::Process;

/// The routes about the node itself, and the background tasks of the shared handlers.
static LOGIC: Logic = Logic {
    routes: || {
        Routes::from([
            super::lifecycle::routes(),
            super::limits::routes(),
            super::relocation::routes(),
        ])
    },
    start: Some(|api| {
        spawn(domain::check::check_domains_forever(api.clone()));
        spawn(allod_handlers::devices::sync_devices_forever(api.clone()));
        spawn(allod_handlers::relay_backup::renew_forever(api.clone()));
        spawn(relocation::follow_forever(api.clone()));
        spawn(files::clean_up_forever(api.clone()));
        spawn(warm_up(api.clone()));
    }),
    wake: Some(|api| {
        files::wake_cleanup(api);
        spawn(warm_up(api.clone()));
    }),
    after_removal: Some(|api, kind| Box::pin(files::clean_up_after_removal(api, kind.as_ref()))),
    ..Logic::NONE
};

/// The logic that every node on a computer has, and then these modules.
#[must_use]
pub fn with_core(modules: &[&'static Logic]) -> Vec<&'static Logic> {
    [
        &[&allod_handlers::LOGIC, &allod_daemon::LOGIC, &LOGIC],
        modules,
    ]
    .concat()
}

/// Builds the router for this node, and starts the background tasks. Returns it with its state.
pub fn build_router(
    node: Arc<Node>,
    modules: &[&'static Logic],
    process: &Arc<dyn Process>,
) -> (Router, Api) {
    let mut extensions = Extensions::new();
    if let Some(writer) = node.shard.clone().map(WriterClient::new) {
        extensions.insert(writer);
    }
    extensions.insert(Arc::clone(process));
    extensions.insert::<Arc<dyn Preferences>>(process.clone());
    extensions.insert::<&'static dyn Device>(&super::relocation::Computer);

    let modules = with_core(modules);
    let Routes { router, entries } = Routes::of(&modules);
    let api = allod_daemon::build_api(node, process.environment(), modules, extensions);
    let router = allod_handlers::server::input::reject_unknown_parameters(router, &entries);

    process.start(&api);
    if !process.is_isolated() {
        for start in api.hooks(|logic| logic.start) {
            start(&api);
        }
    }

    let router = router
        .fallback(no_route)
        .method_not_allowed_fallback(no_method)
        .with_state(api.clone());
    let router = unsent_revocations::with_mark_update(router, &api);
    let router = allod_daemon::server::system_proxy::with_adoption(router, Arc::clone(api.node()));
    let router = allod_daemon::server::gate::with_passphrase_check(router, Arc::clone(api.node()));
    let router = allod_daemon::server::lease::with_lease_check(router, api.node().lease.clone());
    (process.wrap(router.layer(from_fn(trace_request))), api)
}

/// Answers a request inside its span.
async fn trace_request(request: Request, next: Next) -> Response {
    let route = request.extensions().get().map(MatchedPath::as_str);
    let span = RequestSpan::new(Server::Control, request.method(), route);
    span.answer(next.run(request)).await
}

async fn no_route(uri: Uri) -> allod_handlers::server::ApiError {
    NodeRefusal::NoRoute {
        path: path_excerpt(&uri),
    }
    .into()
}

async fn no_method(uri: Uri) -> allod_handlers::server::ApiError {
    NodeRefusal::NoMethod {
        path: path_excerpt(&uri),
    }
    .into()
}
