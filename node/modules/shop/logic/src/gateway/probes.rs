//! Answers `/health` and `/ready`, which need no key.
//!
//! The answer is a status without a body, so it does not say why a node is not ready. It comes from
//! memory: a flood of probes reaches neither the engine nor the database, and occupies only
//! anonymous connections.

use std::sync::atomic::Ordering;

use allod_daemon::HasNode;
use allod_handlers::server::Api;
use axum::{
    http::{Method, Request, StatusCode, header},
    response::{IntoResponse, Response},
};

use crate::standby::WriterClient;

/// The response, if the request is a probe.
pub fn answer_if_probe<B>(api: &Api, request: &Request<B>) -> Option<Response> {
    let is_ok = match (request.method(), request.uri().path()) {
        // A restart neither unlocks a vault nor repairs a database, so a node that answers at all
        // is healthy.
        (&Method::GET | &Method::HEAD, "/health") => true,
        (&Method::GET | &Method::HEAD, "/ready") => is_ready(api),
        _ => return None,
    };

    let status = if is_ok {
        StatusCode::OK
    } else {
        StatusCode::SERVICE_UNAVAILABLE
    };
    Some((status, [(header::CACHE_CONTROL, "no-store")]).into_response())
}

/// Whether a program's call would be served, here or by a writer that this standby passes it to.
fn is_ready(api: &Api) -> bool {
    let node = api.node();
    if node.lease.is_standby() {
        node.lease.database_outage().is_none()
            && WriterClient::of(api).is_some_and(|writer| writer.is_reachable())
    } else {
        node.lease.confirm().is_ok() && node.gate.is_unlocked.load(Ordering::Relaxed)
    }
}
