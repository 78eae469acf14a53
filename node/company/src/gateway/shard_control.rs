//! The part of the control API that a company's other nodes reach at this gateway, for their page
//! and commands.
//!
//! The server has checked their credential. No key opens these paths.

use allod_api::{ListKeys, ListSystems, Operation, ShowMirror};
use allod_app::server::{ApiError, path_excerpt};
use allod_core::failure::NodeRefusal;
use allod_daemon::server::{socket, socket::ClientLimits};
use axum::{
    Router,
    http::{Method, Request, Uri},
    response::{IntoResponse, Response},
};
use hyper::body::Incoming;

use crate::shards::CONTROL;

/// The segments after `/v1/` that are open. They concern customers, and never the home as a whole
/// or its keys.
const OPEN: &[&str] = &[
    "access",
    "agreements",
    "ask-everybody",
    "asks",
    "audit",
    "breaches",
    "changes",
    "checks",
    "companies",
    "customer-list",
    "customers",
    "downloads",
    "fields",
    "gifts",
    "grants",
    "history",
    "intents",
    "invitations",
    "kinds",
    "latest",
    "limits",
    "log",
    "messages",
    "offers",
    "pairings",
    "parts",
    "peers",
    "preview",
    "proposals",
    "records",
    "remove",
    "review",
    "rights",
    "search",
    "selling",
    "set",
    "shards",
    "status",
    "sync",
    "terms",
    "untold",
    "used",
    "verify",
    "watch",
];

/// The listings that another node may read, to add up what each shard counts. They hold no secret.
const COUNTED: [&str; 3] = [
    ListKeys::ROUTE.path,
    ShowMirror::ROUTE.path,
    ListSystems::ROUTE.path,
];

/// Answers a call whose path begins with [`CONTROL`].
pub async fn answer(
    mut request: Request<Incoming>,
    control: Router,
    pace: ClientLimits,
) -> Response {
    let Some(uri) = opened(request.method(), request.uri()) else {
        return ApiError::from(NodeRefusal::GatewayNoRoute {
            path: path_excerpt(request.uri()),
        })
        .into_response();
    };
    *request.uri_mut() = uri;
    socket::handle_request(request, control, pace).await
}

/// The address as the control socket has it, if it is open.
fn opened(method: &Method, uri: &Uri) -> Option<Uri> {
    let uri: Uri = uri
        .path_and_query()?
        .as_str()
        .strip_prefix(CONTROL)?
        .parse()
        .ok()?;
    let is_counted = method == Method::GET && COUNTED.contains(&uri.path());
    (is_counted || OPEN.contains(&uri.path().strip_prefix("/v1/")?.split('/').next()?))
        .then_some(uri)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn another_node_reaches_customers_and_never_the_home() {
        let opened =
            |method, path: &str| opened(&method, &format!("{CONTROL}/v1/{path}").parse().unwrap());
        assert_eq!(
            opened(Method::GET, "peers/ana?limit=1").unwrap(),
            "/v1/peers/ana?limit=1"
        );

        for path in
            "export backup backups stop lock unlock passphrase open query import keys agents mirror"
                .split(' ')
        {
            assert_eq!(opened(Method::POST, path), None, "{path}");
            assert_eq!(
                opened(Method::GET, path).is_some(),
                ["keys", "mirror"].contains(&path),
                "{path}"
            );
        }
    }
}
