//! Turns a failure into the JSON that a caller receives, whether the node or the client raised it.

use allod_api::{ErrorBody, ErrorJson};
use allod_protocol::model::refusal::{Code, Fact};
use allod_runtime::failure::Failure;
use allod_text::time_text::try_format_sortable;
use axum::http::StatusCode;
use serde_json::{Map, Value};

use crate::Message;

/// The JSON of a failure. A pairing that ended has the same as its `error`.
#[must_use]
pub fn error_json(failure: &Failure) -> ErrorJson {
    let (message, advice) = crate::english(Message::new(failure.id, failure.facts.clone().into()));
    ErrorJson {
        error: ErrorBody {
            code: failure.code.into(),
            message,
            r#try: advice,
            id: failure.id.to_owned(),
            facts: facts_json(&failure.facts),
            table: failure.table.clone(),
        },
    }
}

/// The facts of a message as a JSON object. A time is written in RFC 3339.
pub fn facts_json(facts: &[(&str, Fact)]) -> Map<String, Value> {
    let json = |fact: &Fact| match fact {
        Fact::Text(text) => Value::from(text.as_str()),
        Fact::Number(number) => Value::from(*number),
        Fact::Time(at) => try_format_sortable(*at).into(),
    };
    facts
        .iter()
        .map(|(name, fact)| ((*name).to_owned(), json(fact)))
        .collect()
}

/// The HTTP status that goes with a code.
pub const fn http_status(code: Code) -> StatusCode {
    match code {
        Code::Usage | Code::Invalid => StatusCode::BAD_REQUEST,
        Code::TooLarge => StatusCode::PAYLOAD_TOO_LARGE,
        Code::NoGrant | Code::Revoked | Code::Expired | Code::LeaseOver | Code::Declined => {
            StatusCode::FORBIDDEN
        }
        Code::Unauthorized => StatusCode::UNAUTHORIZED,
        Code::Forbidden | Code::LoginRefused | Code::NeedsOauth | Code::Rejected => {
            StatusCode::FORBIDDEN
        }
        Code::NotFound => StatusCode::NOT_FOUND,
        Code::Conflict | Code::AlreadyExists => StatusCode::CONFLICT,
        Code::Locked => StatusCode::LOCKED,
        Code::Failed | Code::Damaged | Code::Forked | Code::NotRunning => {
            StatusCode::INTERNAL_SERVER_ERROR
        }
        Code::Unreachable | Code::Untrusted => StatusCode::GATEWAY_TIMEOUT,
    }
}
