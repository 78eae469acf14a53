//! Lets a response of the API, the gateway or the page leave only while the node holds its shard's
//! lease.

use crate::{
    failure::{Failure, NodeRefusal, UnknownOutcomeCause},
    lease::Lease,
};
use axum_core::{body::Body, response::Response};
use futures::StreamExt;
use http::Method;
use http_body::Body as _;

/// Runs a handler under the lease.
///
/// # Errors
/// Those of [`Lease::confirm`] if nothing was changed, and `node-outcome-unknown` otherwise.
pub async fn run_under_lease(
    lease: &Lease,
    method: &Method,
    handler: impl Future<Output = Response>,
) -> Result<Response, Failure> {
    if !lease.is_on_shard() {
        return Ok(handler.await);
    }

    lease.confirm()?;
    let response = if method.is_safe() {
        let response = tokio::select! {
            biased;
            refusal = lease.wait_until_lapsed() => return Err(refusal),
            response = handler => response,
        };
        lease.confirm()?;
        response
    } else {
        let _changing = lease.delay_release().await;
        let response = handler.await;
        let is_refused = response
            .extensions()
            .get::<Failure>()
            .is_some_and(is_lease_refusal);
        if !is_refused && !lease.wait_until_held().await {
            return Err(NodeRefusal::outcome_unknown(UnknownOutcomeCause::ShardLost).into());
        }
        response
    };

    let is_stream = response.body().size_hint().exact().is_none();
    if is_stream {
        return Ok(guard_stream(lease.clone(), response));
    }
    Ok(response)
}

/// Whether this failure says that the node is without its lease.
pub fn is_lease_refusal(failure: &Failure) -> bool {
    crate::lease::REFUSAL_IDS.contains(&failure.id)
}

/// Makes each part of a stream wait for the lease. The stream breaks if that has ended, so it never
/// looks complete.
fn guard_stream(lease: Lease, response: Response) -> Response {
    let guarded = move |part| {
        let lease = lease.clone();
        async move {
            if lease.wait_until_held().await {
                part
            } else {
                Err(axum_core::Error::new("the lease has ended"))
            }
        }
    };
    response.map(|body| Body::from_stream(body.into_data_stream().then(guarded)))
}
