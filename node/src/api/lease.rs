//! Lets an answer leave only while the node holds its shard's lease.
//!
//! The check wraps a whole router and lists its exceptions, so it also covers what never reaches the engine, such as
//! the search index. A read is cut off when the lease lapses. Any other request may have changed something, so its
//! answer waits until the database is back, and says that the outcome is unknown if another node has taken over.

use allod_api::{OpenPage, Operation, Route, RunDoctor, ShowOpenApi, ShowStatus, Stop};
use allod_core::{
    failure::{Failure, NodeRefusal},
    lease::Lease,
};
use axum::{
    Router,
    body::{Body, HttpBody},
    extract::{Request, State},
    http::Method,
    middleware::{self, Next},
    response::Response,
};
use futures::StreamExt;

use super::ApiError;

/// The routes that need no lease. They read no row without it.
const OPEN: [Route; 5] = [ShowStatus::ROUTE, Stop::ROUTE, OpenPage::ROUTE, RunDoctor::ROUTE, ShowOpenApi::ROUTE];

/// Puts the check in front of all routes, if the store is in PostgreSQL.
pub fn around(router: Router, lease: Lease) -> Router {
    if lease.is_of_shard() { router.layer(middleware::from_fn_with_state(lease, check)) } else { router }
}

async fn check(State(lease): State<Lease>, request: Request, next: Next) -> Result<Response, ApiError> {
    if OPEN.iter().any(|open| open.path == request.uri().path()) {
        return Ok(next.run(request).await);
    }
    let method = request.method().clone();
    Ok(under(&lease, &method, next.run(request)).await?)
}

/// Makes an answer under the lease.
///
/// # Errors
/// Those of [`Lease::confirm`] if nothing was changed, and `node-outcome-unknown` otherwise.
pub async fn under(
    lease: &Lease,
    method: &Method,
    answer: impl Future<Output = Response>,
) -> Result<Response, Failure> {
    if !lease.is_of_shard() {
        return Ok(answer.await);
    }
    lease.confirm()?;
    let response = if method.is_safe() {
        let response = tokio::select! {
            biased;
            refusal = lease.lapsed() => return Err(refusal),
            response = answer => response,
        };
        lease.confirm().map(|()| response)?
    } else {
        let _changing = lease.changing().await;
        let response = answer.await;
        let is_refused = response.extensions().get::<Failure>().is_some_and(is_of_lease);
        if !is_refused && !lease.held().await {
            return Err(NodeRefusal::OutcomeUnknown { cause: "shard".to_owned() }.into());
        }
        response
    };
    Ok(if response.body().size_hint().exact().is_some() { response } else { streamed(lease.clone(), response) })
}

/// Whether this failure says that the node is without its lease.
pub fn is_of_lease(failure: &Failure) -> bool {
    allod_core::lease::REFUSALS.contains(&failure.id)
}

/// Makes each part of a stream wait for the lease. The stream breaks if that has ended, so it never looks complete.
fn streamed(lease: Lease, response: Response) -> Response {
    let guarded = move |part| {
        let lease = lease.clone();
        async move { if lease.held().await { part } else { Err(axum::Error::new("the lease has ended")) } }
    };
    response.map(|body| Body::from_stream(body.into_data_stream().then(guarded)))
}
