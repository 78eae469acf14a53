//! Answers a program's call under the lease, or else passes it to the writer.
//!
//! The call goes with the caller's key, after its scope was checked. Its body is never copied.

use std::sync::Arc;

use allod_client::ANSWER_DEADLINE;
use allod_daemon::HasNode;
use allod_handlers::server::{Api, Reply, Routes, input::BufferedBody};
use allod_runtime::lease::{Lease, responses::run_under_lease};
use axum::{
    body::{Body, Bytes},
    extract::{Request, State},
    http::header::AUTHORIZATION,
    middleware::{self, Next},
    response::Response,
};
use tokio::time::timeout;

use super::{WriterClient, WriterUnavailable};
use crate::{gateway_errors::error_response, idempotency_key};

/// Marks a call that another node has forwarded. It is answered here or refused.
#[derive(Clone, Copy)]
pub struct Forwarded;

/// Puts the forwarding in front of these routes. Without PostgreSQL it adds nothing.
pub fn add_layer(mut routes: Routes, api: &Api) -> Routes {
    if let Some(writer) = WriterClient::of(api) {
        let state = (Arc::clone(writer), api.node().lease.clone());
        let layer = middleware::from_fn_with_state(state, answer_or_forward);
        routes.router = routes.router.route_layer(layer);
    }
    routes
}

async fn answer_or_forward(
    State((writer, lease)): State<(Arc<WriterClient>, Lease)>,
    request: Request,
    handler: Next,
) -> Response {
    let is_forwarded = request.extensions().get::<Forwarded>().is_some();
    let answer = if is_forwarded || lease.confirm().is_ok() {
        let method = request.method().clone();
        run_under_lease(&lease, &method, handler.run(request)).await
    } else {
        forward(&writer, request).await
    };
    answer.unwrap_or_else(error_response)
}

/// Sends the call to the writer, with no other headers than its key and its `Idempotency-Key`. A
/// writer that takes too long may still carry it out.
async fn forward(writer: &Arc<WriterClient>, request: Request) -> Reply<Response> {
    let (mut head, _) = request.into_parts();
    let body = head.extensions.remove::<BufferedBody>();
    let mut request = Request::new(Body::from(body.map(Bytes::from_owner).unwrap_or_default()));
    *request.method_mut() = head.method;
    *request.uri_mut() = head.uri;

    let headers = request.headers_mut();
    if let Some(key) = head.headers.get(AUTHORIZATION) {
        headers.insert(AUTHORIZATION, key.clone());
    }
    for key in head.headers.get_all(idempotency_key::HEADER) {
        headers.append(idempotency_key::HEADER, key.clone());
    }

    timeout(ANSWER_DEADLINE, writer.send(request))
        .await
        .unwrap_or(Err(WriterUnavailable::InDoubt))
        .map_err(|cause| writer.refusal(cause))
}
