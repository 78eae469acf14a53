//! The one place that says which role may use which route of the page.
//!
//! A route that is not named here is the owner's. A route is named as its feature declares it, so
//! `/shop/offers/{id}` does not stand for `/shop/offers/new`.

use allod_protocol::back_office::staff::Role;
use axum::http::Method;

/// The paths that need no login. They hold nothing of the company.
pub const PUBLIC_PATHS: [&str; 4] = ["/style.css", "/page.js", "/icon.svg", "/allod.crt"];

/// The routes that every role may use.
const VIEW_ROUTES: &[&str] = &[
    "GET /",
    "GET /live",
    "GET /help",
    "GET /activity",
    "GET /customers",
    "GET /customers/{id}",
    "GET /customers/{id}/values",
    // It changes nothing. It is a form so that reloading the screen does not send its note again.
    "POST /customers/{id}/values",
    "GET /customer-list/row/{id}",
    "GET /code",
    "GET /code/{id}",
    "GET /shop/offers",
    "GET /shop/all-offers",
    "GET /shop/offers/{id}",
];

/// The further routes of an employee who serves customers.
const SERVE_ROUTES: &[&str] = &[
    "POST /counter/served",
    "GET /parcel",
    "POST /parcel",
    "GET /parcel/label",
    "POST /parcel/label",
    "GET /parcel/shown",
    "POST /parcel/give-back",
    "GET /customers/{id}/ask",
    "POST /customers/{id}/ask",
    "POST /customers/{id}/withdraw",
    "GET /customers/{id}/invoice",
    "POST /customers/{id}/invoice",
    "GET /customers/{id}/passed",
    "POST /customers/{id}/passed",
    "POST /customers/{id}/ready",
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
    "GET /shop/quote-requests",
    "GET /shop/quote-requests/{id}",
];

/// The paths that no login may use, each with all below it. They concern the vault, the computer's
/// own files and programs, or the port for employees itself.
const LOCAL_ONLY_PATHS: &[&str] = &[
    "/open",
    "/lock",
    "/first",
    "/link",
    "/settings/passphrase",
    "/settings/move",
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
    if LOCAL_ONLY_PATHS
        .iter()
        .any(|path| is_at_or_below(route, path))
    {
        return false;
    }
    if role == Role::Owner || PUBLIC_PATHS.contains(&route) {
        return true;
    }

    let method = if method == Method::HEAD {
        "GET"
    } else {
        method.as_str()
    };
    let is_listed_in = |routes: &[&str]| {
        routes
            .iter()
            .any(|listed| listed.split_once(' ') == Some((method, route)))
    };
    is_listed_in(VIEW_ROUTES) || (role == Role::Serve && is_listed_in(SERVE_ROUTES))
}

fn is_at_or_below(route: &str, path: &str) -> bool {
    route
        .strip_prefix(path)
        .is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
}
