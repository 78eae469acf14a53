//! The table of the gateway's routes, each under the scope that it needs, and their OpenAPI
//! document.

use allod_api::Route;
use allod_handlers::server::{
    Api, ApiError, Routes, input::reject_unknown_parameters, path_excerpt,
};
use allod_runtime::failure::NodeRefusal;
use axum::{Router, http::Uri, middleware, routing::get};

use super::{
    api_key_check::require_scope, connect, feed, idempotency, metrics, openapi, parcels, people,
    rights, threads,
};
use crate::{codes, standby::forwarding};

/// The one path that needs no key.
pub const OPENAPI_PATH: &str = "/v1/openapi.json";

/// What another module adds to the gateway.
pub struct GatewayRoutes {
    /// The scope that a key needs for them.
    pub scope: &'static str,
    pub routes: fn() -> Routes,
}

/// A scope with its handlers. It is also their tag in the document.
macro_rules! scope {
    ($word:literal, $handlers:tt) => {
        ($word, routes!($word, $handlers))
    };
}

/// Each scope with the routes that need it.
pub fn routes_by_scope<'a>(
    added: impl IntoIterator<Item = &'a GatewayRoutes>,
) -> Vec<(&'static str, Routes)> {
    let mut routes = vec![
        scope!(
            "connect",
            [
                connect::invite,
                connect::pairing,
                connect::confirm,
                people::set_customer
            ]
        ),
        scope!(
            "connect",
            [codes::add_code, codes::codes, codes::remove_code]
        ),
        scope!("ask", [connect::ask]),
        scope!("feed", [feed::list_people, feed::read_feed, feed::done]),
        scope!("read", [people::read_person, people::used, people::passed]),
        scope!("read", [parcels::read_parcel, parcels::give_back_parcel]),
        scope!("give", [people::give_record, people::send_invoice]),
        scope!("rights", [rights::list_rights, rights::put_part]),
    ];
    routes.extend(
        added
            .into_iter()
            .map(|added| (added.scope, (added.routes)())),
    );
    routes.extend([
        scope!("messages", [threads::list_messages, threads::send_message]),
        scope!("metrics", [metrics::metrics]),
    ]);
    routes
}

/// The method and path of each of the gateway's operations.
pub fn declared_routes<'a>(added: impl IntoIterator<Item = &'a GatewayRoutes>) -> Vec<Route> {
    routes_by_scope(added)
        .iter()
        .flat_map(|(_, routes)| &routes.entries)
        .map(|entry| entry.route)
        .collect()
}

/// Builds the router for all of the gateway's operations and their OpenAPI document.
pub fn build_router(api: Api) -> Router {
    let Routes { router, entries } = routes_by_scope(api.contributions())
        .into_iter()
        .map(|(scope, routes)| add_layers(routes, scope, &api))
        .fold(Routes::default(), Routes::merge);
    let document = axum::body::Bytes::from(openapi::build_gateway_document(&entries).to_string());
    let serve_document = move || async move { ([("content-type", "application/json")], document) };

    reject_unknown_parameters(router, &entries)
        .route(OPENAPI_PATH, get(serve_document))
        .fallback(reject_unknown_path)
        .method_not_allowed_fallback(reject_unknown_method)
        .with_state(api)
}

/// Puts the check of the scope, a standby's forwarding and idempotency in front of these routes.
fn add_layers(routes: Routes, scope: &'static str, api: &Api) -> Routes {
    // The layer that is added last runs first, so nothing is forwarded before the scope is checked.
    let mut routes = idempotency::add_layer(routes, api);
    // Each node reports its own metrics, also without the lease.
    if scope != "metrics" {
        routes = forwarding::add_layer(routes, api);
    }
    let scope_check = middleware::map_request_with_state(scope, require_scope);
    routes.router = routes.router.route_layer(scope_check);
    routes
}

async fn reject_unknown_path(uri: Uri) -> ApiError {
    NodeRefusal::GatewayNoRoute {
        path: path_excerpt(&uri),
    }
    .into()
}

async fn reject_unknown_method(uri: Uri) -> ApiError {
    NodeRefusal::NoMethod {
        path: path_excerpt(&uri),
    }
    .into()
}
