//! Assembles a node's control API from the routes of the core and of its extension.

use std::sync::Arc;

use allod_daemon::{
    HasNode, Node, assistants::preferences::Preferences, daily_backups, unsent_revocations,
};
use allod_handlers::{
    books, domain, files,
    relocation::{self, Device},
    server::{Api, Hooks, Routes, path_excerpt},
};
use allod_runtime::{
    failure::NodeRefusal,
    request_span::{RequestSpan, Server},
};
use allod_shop::{customers, mirror, selling, standby::WriterClient};
use axum::{
    Router,
    extract::{MatchedPath, Request},
    http::{Extensions, Uri},
    middleware::{Next, from_fn},
    response::Response,
};
use futures::future::BoxFuture;

use super::extension::Extension;

/// The routes that every node on a computer has.
#[must_use]
pub fn routes() -> Routes {
    Routes::from([
        allod_handlers::routes(),
        allod_daemon::routes(),
        allod_shop::routes(),
        super::lifecycle::routes(),
        super::limits::routes(),
        super::relocation::routes(),
    ])
}

/// Builds the router for this node, and starts the features' background tasks. Returns it with its
/// state.
pub fn build_router(node: Arc<Node>, extension: &Arc<dyn Extension>) -> (Router, Api) {
    let mut extensions = Extensions::new();
    if let Some(writer) = node.shard.clone().map(WriterClient::new) {
        extensions.insert(writer);
    }
    extensions.insert(Arc::clone(extension));
    extensions.insert::<Arc<dyn Preferences>>(extension.clone());
    extensions.insert::<&'static dyn Device>(&super::relocation::Computer);

    let hooks = extension.with_hooks(Hooks {
        after_removal: Some(|api, kind| {
            Box::pin(files::clean_up_after_removal(api, kind.as_ref()))
        }),
        ..allod_daemon::hooks::HOOKS
    });
    let api = allod_daemon::build_api(node, extension.environment(), hooks, extensions);

    let Routes { router, entries } = routes().merge(extension.routes());
    let router = allod_handlers::server::input::reject_unknown_parameters(router, &entries);

    extension.start(&api);
    if !extension.is_isolated() {
        for task in background_tasks(&api) {
            tokio::spawn(task);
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
    (extension.wrap(router.layer(from_fn(trace_request))), api)
}

/// Answers a request inside its span.
async fn trace_request(request: Request, next: Next) -> Response {
    let route = request.extensions().get().map(MatchedPath::as_str);
    let span = RequestSpan::new(Server::Control, request.method(), route);
    span.answer(next.run(request)).await
}

/// The features' background tasks. They are boxed, since tokio's scheduler is compiled again for
/// each type of task.
fn background_tasks(api: &Api) -> Vec<BoxFuture<'static, ()>> {
    vec![
        Box::pin(domain::check::check_domains_forever(api.clone())),
        Box::pin(allod_handlers::devices::sync_devices_forever(api.clone())),
        Box::pin(allod_handlers::relay_backup::renew_forever(api.clone())),
        Box::pin(relocation::follow_forever(api.clone())),
        Box::pin(daily_backups::schedule::run_daily_backups(api.clone())),
        Box::pin(unsent_revocations::follow_deliveries(api.clone())),
        Box::pin(files::clean_up_forever(api.clone())),
        Box::pin(books::warm_up(api.clone())),
        Box::pin(mirror::start(api.clone())),
        Box::pin(customers::indexing::follow_forever(api.clone())),
        Box::pin(selling::background::sell_forever(api.clone())),
        Box::pin(allod_shop::codes::follow_relay_limits(api.clone())),
        Box::pin(allod_daemon::shard_addresses::announce_addresses(
            Arc::clone(api.node()),
        )),
        Box::pin(allod_daemon::outside::maintain_reachability(Arc::clone(
            api.node(),
        ))),
    ]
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
