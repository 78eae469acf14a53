//! Rewrites errors for a company's programs: without names of customers or commands, and as 503 if
//! a retry may succeed.

pub mod advice;

use allod_handlers::server::ApiError;
use allod_messages::failure::error_json;
use allod_protocol::model::{
    id::RelationshipId,
    refusal::{Code, Fact, Refusal},
};
use allod_runtime::{
    failure::{Failure, NodeRefusal},
    lease::responses,
};
use axum::{
    Json,
    http::{HeaderValue, StatusCode, Uri, header},
    response::{IntoResponse, Response},
};

/// The seconds after which a caller should try again.
const RETRY_AFTER_S: &str = "5";

/// The response for a failure that concerns no single customer.
pub fn error_response(failure: impl Into<Failure>) -> Response {
    build_error_response(failure.into(), None)
}

/// Rewrites an error response for a program. Any other response is returned as it is.
pub fn rewrite_error(mut response: Response, uri: &Uri) -> Response {
    let Some(failure) = response.extensions_mut().remove::<Failure>() else {
        return response;
    };

    let customer = uri.path().split('/').find_map(RelationshipId::parse);
    let mut replacement = build_error_response(failure, customer);
    for name in [header::CONNECTION, header::ALLOW] {
        if let Some(value) = response.headers_mut().remove(&name) {
            replacement.headers_mut().insert(name, value);
        }
    }
    replacement
}

/// Builds the response for a failure. `customer` is the one that the call's path names.
fn build_error_response(failure: Failure, customer: Option<RelationshipId>) -> Response {
    let may_retry = is_temporary(&failure);
    let failure = adapt_for_programs(failure, customer);

    let id = failure.id;
    let code = failure.code;
    let mut body = error_json(&failure);
    advice::reword(&mut body.error);
    let status = match id {
        "node-gateway-call-reused" => StatusCode::UNPROCESSABLE_ENTITY,
        // Programs repeat a call that gets 409, which would never end here.
        "node-gateway-call-answer-lost" | "node-gateway-call-outdated" => StatusCode::GONE,
        "node-gateway-call-too-many" => StatusCode::TOO_MANY_REQUESTS,
        _ => ApiError(failure).into_response().status(),
    };

    // The failure is not attached, so it is rewritten only once.
    let mut response = (status, Json(body)).into_response();
    if may_retry {
        *response.status_mut() = StatusCode::SERVICE_UNAVAILABLE;
    }

    let headers = response.headers_mut();
    if may_retry {
        headers.insert(header::RETRY_AFTER, HeaderValue::from_static(RETRY_AFTER_S));
    } else if id == "node-gateway-call-under-way" {
        headers.insert(header::RETRY_AFTER, HeaderValue::from_static("1"));
    } else if code == Code::Unauthorized {
        headers.insert(header::WWW_AUTHENTICATE, HeaderValue::from_static("Bearer"));
    }
    response
}

/// Whether the node serves no call now, because it is locked, busy or stopping.
fn is_node_unavailable(failure: &Failure) -> bool {
    let ids = [
        Refusal::Locked {}.id(),
        Refusal::Busy {}.id(),
        Refusal::Moving {}.id(),
        NodeRefusal::Stopping {}.id(),
    ];
    ids.contains(&failure.id)
}

/// Whether the same call may succeed later.
fn is_temporary(failure: &Failure) -> bool {
    is_node_unavailable(failure)
        || responses::is_lease_refusal(failure)
        || matches!(
            failure.id,
            "node-gateway-shard-away" | "parcel-relays-unread"
        )
}

/// Replaces a failure by the gateway's own version of it, and a customer's name by the id.
fn adapt_for_programs(mut failure: Failure, customer: Option<RelationshipId>) -> Failure {
    if is_node_unavailable(&failure) {
        let cause = failure.id.to_owned();
        failure = NodeRefusal::GatewayAway { cause }.into();
    } else if failure.id == "node-no-route" {
        failure.id = "node-gateway-no-route";
    } else if let Some(customer) = customer {
        if failure.id == "no-peer" {
            // The relationship was erased, and the refusal would suggest the name of another
            // customer.
            let peer = String::new();
            failure = Refusal::PeerClosed { peer }.into();
        }
        replace_peer(&mut failure, &customer.to_full_string());
    }
    failure
}

/// Replaces the customer's name in a failure by this text.
pub fn replace_peer(failure: &mut Failure, text: &str) {
    for (name, fact) in &mut failure.facts {
        if *name == "peer" {
            *fact = Fact::Text(text.to_owned());
        }
    }
}
