//! The one place that says which role may use which route of the page.
//!
//! A route that is not named here is the owner's. A route is named as its feature declares it, so
//! `/shop/offers/{id}` does not stand for `/shop/offers/new`.

use allod_protocol::sharing::staff::Role;
use axum::http::Method;

/// The paths that need no login. They hold nothing of the company.
pub const PUBLIC: [&str; 4] = ["/style.css", "/page.js", "/icon.svg", "/allod.crt"];

/// The routes of somebody who only looks.
const VIEW: &[&str] = &[
    "GET /",
    "GET /live",
    "GET /activity",
    "GET /customers",
    "GET /customers/{id}",
    "GET /customers/{id}/values",
    // It changes nothing. It is a form so that reloading the screen does not count as another use.
    "POST /customers/{id}/values",
    "GET /customer-list/row/{id}",
    "GET /code",
    "GET /code/{id}",
    "GET /shop/offers",
    "GET /shop/all-offers",
    "GET /shop/offers/{id}",
];

/// What somebody who serves customers may use besides.
const SERVE: &[&str] = &[
    "GET /customers/{id}/ask",
    "POST /customers/{id}/ask",
    "POST /customers/{id}/withdraw",
    "GET /customers/{id}/invoice",
    "POST /customers/{id}/invoice",
    "GET /customers/{id}/passed",
    "POST /customers/{id}/passed",
    "POST /customers/{id}/age",
    "GET /messages",
    "GET /messages/{id}",
    "POST /messages/{id}",
    "POST /messages/{id}/done",
    "POST /messages/{id}/mute",
    "POST /messages/{id}/unmute",
    "GET /connect",
    "POST /connect/show",
    "GET /connect/{id}",
    "GET /connect/{id}/code",
    "POST /connect/{id}/words",
    "POST /connect/{id}/stop",
    "GET /requests",
    "GET /requests/received",
    "GET /requests/earlier",
    "GET /shop/wishes",
    "GET /shop/wishes/{id}",
];

/// The paths that no login may use, each with all below it. They concern the vault, the computer's
/// own files and programs, or the port for employees itself.
const AT_THE_COMPUTER: &[&str] = &[
    "/open",
    "/lock",
    "/first",
    "/link",
    "/settings/passphrase",
    "/settings/words",
    "/settings/restart",
    "/settings/copies",
    "/collect",
    "/assistants",
    "/assistant-asks",
    "/staff/page",
];

/// Whether a role may use a route, which is given as it was declared.
pub fn allows(role: Role, method: &Method, route: &str) -> bool {
    let method = if method == Method::HEAD {
        "GET"
    } else {
        method.as_str()
    };
    let names = |routes: &[&str]| {
        routes
            .iter()
            .any(|named| named.split_once(' ') == Some((method, route)))
    };
    let is_below = |path: &&str| {
        route
            .strip_prefix(*path)
            .is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
    };
    !AT_THE_COMPUTER.iter().any(is_below)
        && (role == Role::Owner
            || role == Role::Serve && names(SERVE)
            || names(VIEW)
            || PUBLIC.contains(&route))
}
