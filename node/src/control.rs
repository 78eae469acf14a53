//! Assembles the control API from the routes of all features, with the OpenAPI document that
//! describes them.

use std::sync::{Arc, OnceLock, Weak};

use allod_api::ShowOpenApi;
use allod_app::{
    books, domain, files, relays,
    relocation::{self, Device},
    server::{Api, Reply, Routes, openapi, path_excerpt},
};
use allod_company::{
    customers, mirror, selling,
    shards::{self, Shards, router::Port},
};
use allod_core::{computer::blocking, failure::NodeRefusal};
use allod_daemon::{
    HasNode, Node, assistants, assistants::preferences::Preferences, daily_backups,
};
use allod_messages::locale::Locale;
use allod_page::framework::Page;
use allod_person::{buying, collect, letters, mail};
use axum::{
    Router,
    http::{Extensions, Uri},
};
use futures::future::BoxFuture;
use serde_json::Value;

const DESCRIPTION: &str = "\
    HTTP/1.1 over the Unix socket `control.sock` in the node's home. Times are RFC 3339, UTC. \
    `Content-Type` is ignored, so `curl -d` works. Limits on length count bytes of UTF-8, and \
    purposes and days may also be spelled as on the command line. While an assistant is \
    connected, requests need the header `allod-passphrase` with the passphrase in Base64, except \
    to see the status, stop, lock, decline and revoke. In a company with several shards, the \
    header `allod-shard` has that shard alone answer. Without it, customers, downloads, rights, \
    proposals, breaches and asking everybody cover all shards, and an answer names those that it \
    leaves out in its member `missing`.";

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
        routes!("node", [document]),
    ])
}

/// The OpenAPI document of all routes.
#[must_use]
pub fn openapi() -> Value {
    openapi::build_document(
        &all_routes().entries,
        "Allod's control API",
        DESCRIPTION,
        openapi::REFUSED,
    )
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
    (router, api)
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
    fn the_document_names_every_route_of_the_contract() {
        let document = openapi();
        let paths = document["paths"].as_object().unwrap();
        let mut routes: Vec<String> = paths
            .iter()
            .flat_map(|(path, methods)| {
                methods
                    .as_object()
                    .unwrap()
                    .keys()
                    .map(move |method| format!("{method} {path}"))
            })
            .collect();
        routes.sort();

        let mut expected = [
            "get /v1/status",
            "post /v1/stop",
            "post /v1/lock",
            "post /v1/unlock",
            "post /v1/passphrase",
            "post /v1/open",
            "get /v1/relocation",
            "post /v1/relocation",
            "get /v1/relocation/file",
            "post /v1/relocation/cancel",
            "post /v1/relocation/erase",
            "get /v1/search",
            "post /v1/query",
            "get /v1/insights",
            "get /v1/insights/contracts",
            "get /v1/insights/overview",
            "post /v1/insights/contracts/{id}",
            "get /v1/payments",
            "get /v1/documents",
            "get /v1/documents/{id}",
            "post /v1/documents/{id}/confirm",
            "post /v1/documents/{id}/correct",
            "post /v1/documents/{id}/join",
            "post /v1/documents/{id}/paid",
            "get /v1/bill-senders",
            "get /v1/bill-senders/{id}",
            "post /v1/bill-senders/{id}/answer",
            "post /v1/bill-senders/{id}/undo",
            "post /v1/paper-bills",
            "get /v1/owed",
            "post /v1/owed/earlier",
            "post /v1/owed/statements/{id}",
            "post /v1/waiting-documents/accept",
            "get /v1/answers",
            "get /v1/labels",
            "get /v1/kinds",
            "get /v1/kinds/{kind}",
            "get /v1/doctor",
            "get /v1/devices",
            "post /v1/devices/{name}/block",
            "post /v1/device-loans/{grant}/revoke",
            "post /v1/lost-device/revoke",
            "get /v1/backups/relay",
            "post /v1/backups/relay",
            "post /v1/backups/relay/stop",
            "get /v1/agents",
            "post /v1/agents",
            "post /v1/agents/{name}/remove",
            "get /v1/staff",
            "post /v1/staff",
            "post /v1/staff/{name}/remove",
            "post /v1/staff/check",
            "get /v1/staff-page",
            "post /v1/staff-page",
            "post /v1/staff-page/close",
            "get /v1/audit",
            "post /v1/audit",
            "get /v1/keys",
            "post /v1/keys",
            "post /v1/keys/{id}/remove",
            "get /v1/systems",
            "post /v1/systems",
            "post /v1/systems/{name}/remove",
            "post /v1/systems/{name}/webhook",
            "post /v1/peers/{name}/invoices",
            "post /v1/peers/{name}/records",
            "get /v1/openapi.json",
            "get /v1/watch",
            "post /v1/set",
            "post /v1/address",
            "get /v1/addresses",
            "post /v1/grants/{id}/replace-address",
            "post /v1/grants/{id}/complete-address",
            "get /v1/fields",
            "get /v1/records",
            "get /v1/history",
            "get /v1/quote-requests",
            "post /v1/quote-requests",
            "get /v1/quote-requests/{id}",
            "post /v1/quote-requests/{id}/cancel",
            "post /v1/quote-requests/{id}/close",
            "post /v1/quote-requests/{id}/preview",
            "post /v1/quote-requests/{id}/publish",
            "post /v1/quote-requests/{id}/send",
            "post /v1/quote-requests/{id}/switch",
            "get /v1/quote-requests/{id}/offers",
            "post /v1/quote-requests/{id}/offers",
            "post /v1/compared/{offer}/remove",
            "post /v1/compared/{offer}/preview",
            "post /v1/compared/{offer}/accept",
            "get /v1/blocked",
            "post /v1/blocked",
            "post /v1/blocked/remove",
            "get /v1/followed",
            "post /v1/peers/{name}/follow",
            "post /v1/peers/{name}/unfollow",
            "get /v1/rules",
            "post /v1/rules",
            "post /v1/rules/{id}/remove",
            "get /v1/rules/candidates",
            "get /v1/rules/loans",
            "post /v1/grants/{id}/keep",
            "get /v1/messages",
            "get /v1/peers/{name}/messages",
            "post /v1/peers/{name}/messages",
            "post /v1/peers/{name}/messages/done",
            "post /v1/peers/{name}/mute",
            "post /v1/peers/{name}/unmute",
            "get /v1/breaches",
            "post /v1/breaches",
            "post /v1/breaches/{id}/done",
            "get /v1/mirror",
            "post /v1/mirror",
            "post /v1/mirror/remove",
            "get /v1/domain",
            "post /v1/domain",
            "post /v1/domain/remove",
            "get /v1/domain/lost",
            "get /v1/relays",
            "post /v1/relays",
            "post /v1/relays/remove",
            "post /v1/peers/{name}/check",
            "post /v1/remove",
            "post /v1/import",
            "get /v1/imports",
            "post /v1/imports/{id}/undo",
            "get /v1/export",
            "post /v1/files",
            "get /v1/files/{id}",
            "get /v1/collect",
            "post /v1/collect",
            "post /v1/collect/remove",
            "post /v1/collect/retry",
            "get /v1/move",
            "post /v1/move",
            "post /v1/move/cancel",
            "post /v1/move/tick",
            "get /v1/mail",
            "post /v1/mail",
            "get /v1/mail/questions",
            "post /v1/mail/questions/answer",
            "post /v1/mail/questions/undo",
            "post /v1/mail/remove",
            "post /v1/mail/servers",
            "post /v1/mail/sync",
            "get /v1/companies",
            "post /v1/companies",
            "get /v1/companies/{who}",
            "post /v1/companies/{who}/merge",
            "post /v1/companies/{who}/note",
            "post /v1/companies/{who}/remove",
            "post /v1/companies/{who}/rename",
            "post /v1/companies/{who}/reset",
            "post /v1/companies/{who}/set",
            "get /v1/companies/{who}/suggestions",
            "post /v1/companies/{who}/unsubscribe",
            "get /v1/corrections",
            "post /v1/corrections/{id}/undo",
            "get /v1/payees/{who}",
            "get /v1/payments/{id}/category",
            "post /v1/payments/{id}/category",
            "get /v1/unknown-payees",
            "post /v1/unknown-payees",
            "get /v1/unsubscribed",
            "post /v1/discover",
            "post /v1/senders",
            "get /v1/directory",
            "post /v1/directory",
            "get /v1/directory/lists",
            "get /v1/backup",
            "get /v1/backups",
            "get /v1/limits",
            "get /v1/checks",
            "get /v1/checks/lost-mailboxes",
            "get /v1/review",
            "post /v1/review/{id}/approve",
            "post /v1/backups",
            "post /v1/backups/stop",
            "post /v1/reachable",
            "post /v1/reach",
            "post /v1/invitations",
            "get /v1/invitations",
            "delete /v1/invitations",
            "post /v1/accept",
            "post /v1/previews",
            "get /v1/previews/{id}",
            "post /v1/previews/{id}/check-in",
            "get /v1/own-check-ins",
            "get /v1/accepted-relays",
            "post /v1/accepted-relays/remove",
            "get /v1/app",
            "put /v1/app",
            "delete /v1/app",
            "post /v1/codes",
            "get /v1/codes",
            "post /v1/codes/replace",
            "delete /v1/codes/{id}",
            "get /v1/pairings/{id}",
            "post /v1/pairings/{id}/confirm",
            "get /v1/peers",
            "get /v1/peers/{name}",
            "post /v1/peers/{name}/rename",
            "post /v1/peers/{name}/moved",
            "get /v1/unreachable",
            "get /v1/undelivered-revocations",
            "post /v1/peers/{name}/account",
            "post /v1/sync",
            "post /v1/peers/{name}/forget",
            "post /v1/peers/{name}/resume",
            "get /v1/resume",
            "post /v1/resume",
            "post /v1/peers/{name}/accept-backup",
            "post /v1/peers/{name}/decline-backup",
            "post /v1/peers/{name}/relays",
            "post /v1/peers/{name}/revoke",
            "post /v1/peers/{name}/customer",
            "get /v1/peers/{name}/dealings",
            "post /v1/peers/{name}/read",
            "post /v1/peers/{name}/passed",
            "get /v1/peers/{name}/checks",
            "get /v1/recipients",
            "post /v1/recipients",
            "delete /v1/recipients/{name}",
            "get /v1/peers/{name}/terms",
            "post /v1/ask-everybody",
            "get /v1/ask-everybody",
            "post /v1/asks",
            "get /v1/asks",
            "get /v1/asks/{id}",
            "post /v1/asks/{id}/answer",
            "post /v1/asks/{id}/decline",
            "post /v1/asks/{id}/withdraw",
            "post /v1/grants",
            "get /v1/today/hidden",
            "post /v1/today/hidden/{id}",
            "get /v1/terms",
            "post /v1/terms",
            "get /v1/terms/{name}",
            "post /v1/terms/{name}/default",
            "get /v1/terms/{name}/letter",
            "post /v1/accepted-terms",
            "get /v1/proposals",
            "post /v1/proposals",
            "get /v1/proposals/{id}",
            "post /v1/proposals/{id}/answer",
            "get /v1/agreements",
            "get /v1/grants/{id}/receipt",
            "get /v1/grants",
            "post /v1/preview",
            "post /v1/older-loans",
            "get /v1/grants/{id}",
            "post /v1/grants/{id}/revoke",
            "post /v1/grants/{id}/give-back",
            "get /v1/gifts",
            "get /v1/gifts/{name}",
            "post /v1/gifts/{name}/accept",
            "post /v1/gifts/{name}/refuse",
            "get /v1/invoices",
            "post /v1/letters",
            "post /v1/letters/{id}/aside",
            "post /v1/attachments",
            "post /v1/letters/{id}/reply",
            "post /v1/letters/{id}/reply/preview",
            "post /v1/letters/{id}/send",
            "post /v1/letters/{id}/steps",
            "get /v1/cancelling/{who}",
            "get /v1/customer-list/record",
            "post /v1/customer-list/record",
            "get /v1/parts",
            "post /v1/parts/{id}",
            "get /v1/rights",
            "post /v1/rights",
            "get /v1/rights/{id}",
            "post /v1/rights/{id}/answer",
            "get /v1/rights/{id}/preview",
            "get /v1/rights/{id}/values",
            "post /v1/rights/{id}/withdraw",
            "get /v1/used",
            "get /v1/used/{name}",
            "get /v1/customers",
            "post /v1/customers/names",
            "post /v1/peers/{name}/label",
            "post /v1/pairings/{id}/claim",
            "post /v1/peers/{name}/adopt-labels",
            "get /v1/customers/queue",
            "post /v1/customers/queue/served",
            "get /v1/customers/news",
            "get /v1/customers/order",
            "get /v1/shards",
            "get /v1/shards/{id}",
            "post /v1/downloads/{id}/rows",
            "get /v1/received-quote-requests",
            "get /v1/received-quote-requests/{id}",
            "post /v1/received-quote-requests/{id}/offers",
            "get /v1/offers",
            "post /v1/offers",
            "get /v1/offers/{id}",
            "post /v1/offers/{id}/withdraw",
            "get /v1/selling",
            "get /v1/downloads",
            "post /v1/downloads",
            "post /v1/downloads/{id}/gone",
            "get /v1/access",
            "get /v1/log",
            "get /v1/latest",
            "get /v1/recent",
            "get /v1/changes",
            "get /v1/verify",
        ];
        expected.sort_unstable();
        assert_eq!(routes, expected);
    }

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
