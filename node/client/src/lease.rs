//! Lets a response of the API, the gateway or the page leave only while the node holds its shard's
//! lease.

use allod_core::{
    failure::{Failure, NodeRefusal},
    lease::Lease,
};
use axum::{
    body::{Body, HttpBody},
    http::Method,
    response::Response,
};
use futures::StreamExt;

/// Runs a handler under the lease.
///
/// # Errors
/// Those of [`Lease::confirm`] if nothing was changed, and `node-outcome-unknown` otherwise.
pub async fn under(
    lease: &Lease,
    method: &Method,
    handler: impl Future<Output = Response>,
) -> Result<Response, Failure> {
    if !lease.is_of_shard() {
        return Ok(handler.await);
    }

    lease.confirm()?;
    let response = if method.is_safe() {
        let response = tokio::select! {
            biased;
            refusal = lease.lapsed() => return Err(refusal),
            response = handler => response,
        };
        lease.confirm()?;
        response
    } else {
        let _changing = lease.changing().await;
        let response = handler.await;
        let is_refused = response
            .extensions()
            .get::<Failure>()
            .is_some_and(is_of_lease);
        if !is_refused && !lease.held().await {
            return Err(NodeRefusal::OutcomeUnknown {
                cause: "shard".to_owned(),
            }
            .into());
        }
        response
    };

    let is_stream = response.body().size_hint().exact().is_none();
    if is_stream {
        return Ok(streamed(lease.clone(), response));
    }
    Ok(response)
}

/// Whether this failure says that the node is without its lease.
pub fn is_of_lease(failure: &Failure) -> bool {
    allod_core::lease::REFUSALS.contains(&failure.id)
}

/// Makes each part of a stream wait for the lease. The stream breaks if that has ended, so it never
/// looks complete.
fn streamed(lease: Lease, response: Response) -> Response {
    let guarded = move |part| {
        let lease = lease.clone();
        async move {
            if lease.held().await {
                part
            } else {
                Err(axum::Error::new("the lease has ended"))
            }
        }
    };
    response.map(|body| Body::from_stream(body.into_data_stream().then(guarded)))
}
