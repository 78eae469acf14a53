//! The table of the gateway's routes, each under the scope that it needs, and their OpenAPI document.

use allod_app::server::{Api, ApiError, Routes, document, input::enforced, shown};
use allod_core::failure::NodeRefusal;
use axum::{Extension, Router, http::Uri, middleware, routing::get};
use serde_json::json;

use super::{api_key_check::require_scope, connect, feed, metrics, people, rights, shards};
use crate::{codes, selling};

/// The one path that needs no key.
pub const DOCUMENT: &str = "/v1/openapi.json";

const ABOUT: &str = "A company's programs call this with `Authorization: Bearer SECRET`. Each operation's tag is the \
                     scope that its key needs, where `read` stands for `read:PURPOSE`. A person is named by the whole \
                     `c-` id. Times are RFC 3339, UTC. If the company has several shards, any gateway answers for all \
                     of them.";
const REFUSED: &str = "Why it was not done. 400 wrong usage, 401 no valid key, 403 the key lacks the scope or nothing \
                       is lent, 404 not found, 409 conflict, 413 too large, 500 failed, 503 try again after \
                       `Retry-After`, also if the customer's shard is down";

/// Puts handlers behind a scope, which is also their tag in the document.
macro_rules! scope {
    ($word:literal, $handlers:tt) => {
        behind($word, routes!($word, $handlers))
    };
}

fn behind(scope: &'static str, Routes { router, entries }: Routes) -> Routes {
    let router = router
        .route_layer(middleware::from_fn(selling::shards::at_gateway))
        .route_layer(middleware::from_fn(shards::dispatch))
        .route_layer(middleware::map_request_with_state(scope, require_scope));
    Routes { router, entries }
}

fn routes() -> Routes {
    Routes::from([
        scope!("connect", [connect::invite, connect::pairing, connect::confirm, people::set_customer]),
        scope!("connect", [codes::add_code, codes::codes, codes::remove_code]),
        scope!("ask", [connect::ask]),
        scope!("feed", [feed::list_people, feed::read_feed, feed::done]),
        scope!("read", [people::read_person, people::used]),
        scope!("give", [people::give_record]),
        scope!("rights", [rights::list_rights, rights::put_part]),
        scope!("offers", [super::selling::list_intents, super::selling::make_quote]),
        scope!(
            "offers",
            [
                super::selling::list_offers,
                super::selling::publish_offer,
                super::selling::show_offer,
                super::selling::withdraw_offer
            ]
        ),
        scope!("metrics", [metrics::metrics]),
    ])
}

/// All that the gateway answers.
pub fn router(api: Api) -> Router {
    let Routes { router, entries } = routes();
    let mut described = document::document(&entries, "Allod's gateway", ABOUT, REFUSED);
    described["components"]["securitySchemes"] = json!({ "key": { "type": "http", "scheme": "bearer" } });
    described["security"] = json!([{ "key": [] }]);
    let text = axum::body::Bytes::from(described.to_string());
    enforced(router, &entries)
        .route(DOCUMENT, get(move || async move { ([("content-type", "application/json")], text) }))
        .fallback(no_route)
        .method_not_allowed_fallback(no_method)
        .layer(Extension(api.clone()))
        .with_state(api)
}

async fn no_route(uri: Uri) -> ApiError {
    NodeRefusal::GatewayNoRoute { path: shown(&uri) }.into()
}

async fn no_method(uri: Uri) -> ApiError {
    NodeRefusal::NoMethod { path: shown(&uri) }.into()
}
