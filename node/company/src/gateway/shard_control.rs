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

use crate::shards::CONTROL_PREFIX;

/// The first segments after `/v1/` that another node may call. They concern customers, and never
/// the home as a whole or its keys.
const ALLOWED_SEGMENTS: &[&str] = &[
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
    "received-quote-requests",
    "invitations",
    "kinds",
    "latest",
    "limits",
    "log",
    "messages",
    "offers",
    "pairings",
    "parcels",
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
    "undelivered-revocations",
    "used",
    "verify",
    "watch",
];

/// The listings that another node may read, to add up what each shard counts. They hold no secret.
const READABLE_PATHS: [&str; 3] = [
    ListKeys::ROUTE.path,
    ShowMirror::ROUTE.path,
    ListSystems::ROUTE.path,
];

/// Answers a call whose path begins with [`CONTROL_PREFIX`].
pub async fn answer(
    mut request: Request<Incoming>,
    control: Router,
    limits: ClientLimits,
) -> Response {
    let Some(uri) = allowed_control_uri(request.method(), request.uri()) else {
        return ApiError::from(NodeRefusal::GatewayNoRoute {
            path: path_excerpt(request.uri()),
        })
        .into_response();
    };

    *request.uri_mut() = uri;
    socket::handle_request(request, control, limits).await
}

/// The URI without the prefix [`CONTROL_PREFIX`], if another node may call it.
fn allowed_control_uri(method: &Method, uri: &Uri) -> Option<Uri> {
    let without_prefix = uri
        .path_and_query()?
        .as_str()
        .strip_prefix(CONTROL_PREFIX)?;
    let uri: Uri = without_prefix.parse().ok()?;
    if method == Method::GET && READABLE_PATHS.contains(&uri.path()) {
        return Some(uri);
    }

    let first_segment = uri.path().strip_prefix("/v1/")?.split('/').next()?;
    ALLOWED_SEGMENTS.contains(&first_segment).then_some(uri)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn another_node_reaches_customers_and_never_the_home() {
        let opened = |method, path: &str| {
            allowed_control_uri(
                &method,
                &format!("{CONTROL_PREFIX}/v1/{path}").parse().unwrap(),
            )
        };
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
