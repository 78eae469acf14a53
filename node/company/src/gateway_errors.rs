//! Rewrites errors for a company's programs: without names of customers or commands, and as 503 if
//! a retry may succeed.

pub mod advice;

use allod_app::server::ApiError;
use allod_client::lease;
use allod_core::failure::{Failure, NodeRefusal};
use allod_messages::failure::error_json;
use allod_protocol::model::{
    id::RelationshipId,
    refusal::{Code, Fact, Refusal},
};
use axum::{
    Json,
    http::{HeaderValue, StatusCode, Uri, header},
    response::{IntoResponse, Response},
};

/// The seconds after which a caller should try again.
const RETRY_AFTER: &str = "5";

/// The response for a failure that concerns no single customer.
pub fn refusal(failure: impl Into<Failure>) -> Response {
    about(failure.into(), None)
}

/// Rewrites an error response for gateway clients.
pub fn rewritten(mut response: Response, uri: &Uri) -> Response {
    let Some(failure) = response.extensions_mut().remove::<Failure>() else {
        return response;
    };

    let mut rewritten = about(
        failure,
        uri.path().split('/').find_map(RelationshipId::parse),
    );
    for name in [header::CONNECTION, header::ALLOW] {
        rewritten.headers_mut().extend(
            response
                .headers_mut()
                .remove(&name)
                .map(|value| (name, value)),
        );
    }
    rewritten
}

/// `person` is the customer that the call's path names.
fn about(mut failure: Failure, person: Option<RelationshipId>) -> Response {
    let is_idle = [
        Refusal::Locked {}.id(),
        Refusal::Busy {}.id(),
        NodeRefusal::Stopping {}.id(),
    ]
    .contains(&failure.id);
    let lacks_shared_rows =
        failure.code == Code::Unreachable && failure.id.starts_with("node-company-");
    let is_away = is_idle
        || lacks_shared_rows
        || lease::is_lease_refusal(&failure)
        || failure.id == "node-gateway-shard-away";

    if is_idle {
        failure = NodeRefusal::GatewayAway {
            cause: failure.id.to_owned(),
        }
        .into();
    } else if failure.id == "node-no-route" {
        failure.id = "node-gateway-no-route";
    } else if let Some(person) = person {
        if failure.id == "no-peer" {
            // The relationship was erased, and the refusal would suggest the name of another
            // customer.
            failure = Refusal::PeerClosed {
                peer: String::new(),
            }
            .into();
        }
        replace_peer(&mut failure, &person.long());
    }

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
    if is_away {
        *response.status_mut() = StatusCode::SERVICE_UNAVAILABLE;
        response
            .headers_mut()
            .insert(header::RETRY_AFTER, HeaderValue::from_static(RETRY_AFTER));
    } else if id == "node-gateway-call-under-way" {
        response
            .headers_mut()
            .insert(header::RETRY_AFTER, HeaderValue::from_static("1"));
    } else if code == Code::Unauthorized {
        response
            .headers_mut()
            .insert(header::WWW_AUTHENTICATE, HeaderValue::from_static("Bearer"));
    }
    response
}

/// Puts this text in the place of a customer's name.
pub fn replace_peer(failure: &mut Failure, text: &str) {
    let names = failure.facts.iter_mut().filter(|(name, _)| *name == "peer");
    names.for_each(|(_, name)| *name = Fact::Text(text.to_owned()));
}
