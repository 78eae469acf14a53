//! The table of the gateway's routes, each under the scope that it needs, and their OpenAPI document.

use allod_app::server::{Api, ApiError, Routes, document, input::enforced, shown};
use allod_core::failure::NodeRefusal;
use axum::{Router, http::Uri, middleware, routing::get};
use serde_json::json;

use super::{api_key_check::require_scope, connect, feed, metrics, people, rights, selling, threads};
use crate::{
    codes,
    shards::router::{Port, around},
};

/// The one path that needs no key.
pub const DOCUMENT: &str = "/v1/openapi.json";

const ABOUT: &str = "A company's programs call this with `Authorization: Bearer SECRET`. Each operation's tag is the \
                     scope that its key needs, where `read` stands for `read:PURPOSE`. A person is named by the whole \
                     `c-` id. Times are RFC 3339, UTC. If the company has several shards, any gateway answers for all \
                     of them.";
const REFUSED: &str = "Why it was not done. 400 wrong usage, 401 no valid key, 403 the key lacks the scope or nothing \
                       is lent, 404 not found, 409 conflict, 413 too large, 500 failed, 503 try again after \
                       `Retry-After`, also if the customer's shard is down";

/// A scope with its handlers. It is also their tag in the document.
macro_rules! scope {
    ($word:literal, $handlers:tt) => {
        ($word, routes!($word, $handlers))
    };
}

fn scopes() -> [(&'static str, Routes); 11] {
    [
        scope!("connect", [connect::invite, connect::pairing, connect::confirm, people::set_customer]),
        scope!("connect", [codes::add_code, codes::codes, codes::remove_code]),
        scope!("ask", [connect::ask]),
        scope!("feed", [feed::list_people, feed::read_feed, feed::done]),
        scope!("read", [people::read_person, people::used, people::passed]),
        scope!("give", [people::give_record, people::send_invoice]),
        scope!("rights", [rights::list_rights, rights::put_part]),
        scope!("offers", [selling::list_intents, selling::make_quote]),
        scope!("offers", [selling::list_offers, selling::publish_offer, selling::show_offer, selling::withdraw_offer]),
        scope!("messages", [threads::list_messages, threads::send_message]),
        scope!("metrics", [metrics::metrics]),
    ]
}

/// All that the gateway answers.
pub fn router(api: Api) -> Router {
    let Routes { router, entries } = Routes::from(scopes().map(|(scope, routes)| {
        // The layer that is added last comes first, so no shard is asked before the scope is checked.
        let Routes { router, entries } = around(routes, &api, Port::Gateway);
        Routes { router: router.route_layer(middleware::map_request_with_state(scope, require_scope)), entries }
    }));
    let mut described = document::document(&entries, "Allod's gateway", ABOUT, REFUSED);
    described["components"]["securitySchemes"] = json!({ "key": { "type": "http", "scheme": "bearer" } });
    described["security"] = json!([{ "key": [] }]);
    let text = axum::body::Bytes::from(described.to_string());
    enforced(router, &entries)
        .route(DOCUMENT, get(move || async move { ([("content-type", "application/json")], text) }))
        .fallback(no_route)
        .method_not_allowed_fallback(no_method)
        .with_state(api)
}

async fn no_route(uri: Uri) -> ApiError {
    NodeRefusal::GatewayNoRoute { path: shown(&uri) }.into()
}

async fn no_method(uri: Uri) -> ApiError {
    NodeRefusal::NoMethod { path: shown(&uri) }.into()
}

#[cfg(test)]
mod tests {
    use allod_api::Routing;

    use super::*;

    #[test]
    fn each_operation_about_a_customer_a_pairing_or_selling_names_its_shards() {
        let routes = scopes().into_iter().map(|(_, routes)| routes).chain([crate::selling::routes::routes()]);
        for route in routes.flat_map(|routes| routes.entries).map(|entry| entry.route) {
            let is_named = match Vec::from_iter(route.path.split('/').skip(2))[..] {
                ["people", "{person}", ..] => matches!(route.routing, Routing::Customer),
                ["pairings", ..] => matches!(route.routing, Routing::Pairing),
                ["intents" | "offers" | "selling", ..] => matches!(route.routing, Routing::Selling(_)),
                _ => true,
            };
            assert!(is_named, "{} {}", route.method, route.path);
        }
    }
}
