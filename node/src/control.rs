//! Assembles the control API from the routes of all features, with the OpenAPI documents that
//! describe them.

use std::sync::{Arc, OnceLock, Weak};

use allod_api::{ShowOpenApi, ShowStableOpenApi};
use allod_app::{
    books, domain, files, relays,
    relocation::{self, Device},
    server::{Api, Reply, Routes, openapi, path_excerpt},
};
use allod_company::{
    customers, mirror, selling,
    shards::{self, Shards, router::Port},
};
use allod_core::{
    computer::blocking,
    failure::NodeRefusal,
    request_span::{RequestSpan, Server},
};
use allod_daemon::{
    HasNode, Node, assistants, assistants::preferences::Preferences, daily_backups,
};
use allod_messages::locale::Locale;
use allod_page::framework::Page;
use allod_person::{buying, collect, letters, mail};
use axum::{
    Router,
    extract::{MatchedPath, Request},
    http::{Extensions, Uri},
    middleware::{Next, from_fn},
    response::Response,
};
use futures::future::BoxFuture;
use serde_json::{Value, json};

/// What both documents say about all operations.
const DESCRIPTION: &str = "\
    HTTP/1.1 over the Unix socket `control.sock` in the node's home. Times are RFC 3339, UTC. \
    `Content-Type` is ignored, so `curl -d` works. Limits on length count bytes of UTF-8, and \
    purposes and days may also be spelled as on the command line. A member that is `null` means \
    the same as an absent one. Later versions may add keys to an answer, and words to a list of \
    known words. While an assistant is connected, requests need the header `allod-passphrase` \
    with the passphrase in Base64, except to see the status, stop, lock, decline and revoke.";
/// What the document of all operations adds.
const ABOUT_UNSTABLE: &str = "\
    Any later version may change or remove an operation whose `x-stability` is `unstable`. \
    `/v1/openapi-stable.json` has only the others. Shards are experimental. In a company with \
    several, the header `allod-shard` has that shard alone answer. Without it, customers, \
    downloads, rights, proposals, breaches and asking everybody cover all shards, and an answer \
    names those that it leaves out in its member `missing`.";

fn all_routes() -> Routes {
    Routes::from([
        allod_app::routes(),
        allod_daemon::routes(),
        allod_imports::routes::routes(),
        allod_person::routes(),
        allod_company::routes(),
        crate::lifecycle::routes(),
        crate::limits::routes(),
        crate::relocation::routes(),
        routes!("node", [document, stable_document]),
    ])
}

/// The OpenAPI document of all routes.
#[must_use]
pub fn openapi() -> Value {
    let description = format!("{DESCRIPTION}\n\n{ABOUT_UNSTABLE}");
    describe(&all_routes(), "Allod's control API", &description)
}

/// The OpenAPI document of the routes that later versions keep.
fn stable_openapi() -> Value {
    let mut routes = all_routes();
    routes.entries.retain(|entry| entry.route.is_stable);
    describe(&routes, "Allod's stable control API", DESCRIPTION)
}

fn describe(routes: &Routes, title: &str, description: &str) -> Value {
    let mut draft = openapi::draft_document(&routes.entries, title, description, openapi::REFUSED);
    // The socket has no host, but a generated client needs one in its URLs.
    draft["servers"] = json!([{ "url": "http://localhost" }]);
    openapi::simplify(draft)
}

/// Builds the router for this node, and starts the features' background tasks. Returns it with its
/// state.
pub fn build_router(node: Arc<Node>, page: Page) -> (Router, Api) {
    let mut extensions = Extensions::new();
    if let Some(shards) = node.shard.clone().map(Shards::new) {
        page.set_shards(WeakShards(Arc::downgrade(&shards)));
        extensions.insert(shards);
    }

    extensions.insert::<Arc<dyn Preferences>>(Arc::new(PagePreferences(page.clone())));
    extensions.insert::<&'static dyn Device>(&crate::relocation::Computer);
    let hooks = allod_person::with_hooks(allod_daemon::hooks::HOOKS);
    let hooks = shards::returning::with_hooks(hooks);
    let api = allod_daemon::build_api(node, hooks, extensions);

    let Routes { router, entries } =
        shards::router::add_shard_routing(all_routes(), &api, Port::Control);
    let router = allod_app::server::input::reject_unknown_parameters(router, &entries);

    let for_staff = page.clone();
    allod_company::staff::port::start(api.clone(), Box::new(move || for_staff.staff_router()));
    api.state::<OnceLock<Page>>().get_or_init(|| page);
    for task in background_tasks(&api) {
        tokio::spawn(task);
    }
    assistants::sockets::start(api.clone());

    let router = router
        .fallback(no_route)
        .method_not_allowed_fallback(no_method)
        .with_state(api.clone());
    let router = allod_daemon::server::gate::with_passphrase_check(router, Arc::clone(api.node()));
    let router = allod_daemon::server::lease::with_lease_check(router, api.node().lease.clone());
    (router.layer(from_fn(trace_request)), api)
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
        Box::pin(api.company().run_sync(Arc::clone(api.node()))),
        Box::pin(domain::check::check_domains_forever(api.clone())),
        Box::pin(allod_app::devices::sync_devices_forever(api.clone())),
        Box::pin(allod_app::relay_backup::renew_forever(api.clone())),
        Box::pin(relocation::follow_forever(api.clone())),
        Box::pin(daily_backups::schedule::run_daily_backups(api.clone())),
        Box::pin(collect::watcher::watch_folders(api.clone())),
        Box::pin(files::clean_up_forever(api.clone())),
        Box::pin(mail::polling::poll_forever(api.clone())),
        Box::pin(letters::move_plan::run_watcher(api.clone())),
        Box::pin(books::warm_up(api.clone())),
        Box::pin(buying::market_sync::run_scheduler(api.clone())),
        Box::pin(mirror::start(api.clone())),
        Box::pin(customers::roster::follow_feed(api.clone())),
        Box::pin(shards::returning::claim_invitations_forever(api.clone())),
        Box::pin(selling::background::sell_forever(api.clone())),
        Box::pin(relays::own_relays::follow_shared_relays(api.clone())),
        Box::pin(allod_company::codes::follow_relay_limits(api.clone())),
        Box::pin(allod_daemon::shard_addresses::announce_addresses(
            Arc::clone(api.node()),
        )),
        Box::pin(allod_daemon::outside::maintain_reachability(Arc::clone(
            api.node(),
        ))),
        Box::pin(assistants::summary::remove_unused(api.clone())),
    ]
}

/// Handles `ShowOpenApi`: returns the OpenAPI document.
async fn document(_: Api, _: ShowOpenApi) -> Reply<Value> {
    blocking(|| Ok(openapi())).await
}

async fn stable_document(_: Api, _: ShowStableOpenApi) -> Reply<Value> {
    blocking(|| Ok(stable_openapi())).await
}

async fn no_route(uri: Uri) -> allod_app::server::ApiError {
    NodeRefusal::NoRoute {
        path: path_excerpt(&uri),
    }
    .into()
}

async fn no_method(uri: Uri) -> allod_app::server::ApiError {
    NodeRefusal::NoMethod {
        path: path_excerpt(&uri),
    }
    .into()
}

/// The shards as the page sees them. It must not keep this node's shard alive.
struct WeakShards(Weak<Shards>);

impl allod_page::server::Shards for WeakShards {
    /// The number of this node's shard, and the numbers of all shards of the company.
    fn numbers(&self) -> Option<(u8, Vec<u8>)> {
        let shards = self.0.upgrade()?;
        let members = shards.members();
        let numbers = members.iter().map(|member| member.row.shard).collect();
        Some((shards.own_shard(), numbers))
    }
}

/// The preferences that a page keeps.
struct PagePreferences(Page);

impl Preferences for PagePreferences {
    fn locale(&self) -> Locale {
        self.0.locale()
    }

    fn uses_keyring(&self) -> bool {
        self.0.uses_keyring()
    }
}

#[cfg(test)]
mod contract {
    use super::*;

    #[test]
    fn every_operation_has_a_name_of_its_own_and_every_response_a_description() {
        let document = openapi();
        let methods = document["paths"]
            .as_object()
            .unwrap()
            .values()
            .flat_map(|item| item.as_object().unwrap());
        let mut names = std::collections::BTreeSet::new();
        for (_, operation) in methods {
            let name = operation["operationId"].as_str().unwrap();
            assert!(names.insert(name), "{name} stands twice");
            for (status, response) in operation["responses"].as_object().unwrap() {
                assert!(response["description"].is_string(), "{name}, {status}");
            }
        }
    }

    #[test]
    fn every_schema_that_the_document_names_is_in_it() {
        let text = openapi().to_string();
        let document: serde_json::Value = serde_json::from_str(&text).unwrap();
        let schemas = document["components"]["schemas"].as_object().unwrap();
        for reference in text.split("#/components/schemas/").skip(1) {
            let name = reference.split('"').next().unwrap();
            assert!(schemas.contains_key(name), "{name}");
        }
    }
}

#[cfg(test)]
mod tests;
