//! The error responses of the control API, with the same code, message and facts that the command line shows.
//!
//! `message` and `try` are always English. With `id` and `facts`, a program can format the same two lines in another
//! language from the catalogue.

use allod_api::{ErrorBody, ErrorJson};
use allod_core::failure::{Failure, NodeRefusal};
use allod_protocol::model::{
    refusal::{Code, Fact},
    time::Timestamp,
    value::Moment,
};
use axum::{
    Json,
    http::StatusCode,
    response::{IntoResponse, Response},
};
use serde_json::{Map, Value};

use crate::messages::{self, Message};
use allod_formats::time_text::time;

/// The refusal of a file that was given up. It names the file itself.
pub const STOPPED: &str = "node-file-stopped";

pub(crate) fn facts(facts: &[(&str, Fact)]) -> Map<String, Value> {
    let json = |fact: &Fact| match fact {
        Fact::Text(text) => Value::from(text.as_str()),
        Fact::Number(number) => Value::from(*number),
        Fact::Time(at) => time(*at).into(),
    };
    facts.iter().map(|(name, fact)| ((*name).to_owned(), json(fact))).collect()
}

/// The JSON of a failure. A pairing that ended has the same as its `error`.
#[must_use]
pub fn error_json(failure: &Failure) -> ErrorJson {
    let (message, attempt) = messages::english(Message::new(failure.id, failure.facts.clone().into()));
    let (facts, table) = (facts(&failure.facts), failure.table.clone());
    let (code, id) = (failure.code.into(), failure.id.to_owned());
    ErrorJson { error: ErrorBody { code, message, r#try: attempt, id, facts, table } }
}

/// The HTTP status that goes with a code.
pub const fn status(code: Code) -> StatusCode {
    match code {
        Code::Usage | Code::Invalid => StatusCode::BAD_REQUEST,
        Code::TooLarge => StatusCode::PAYLOAD_TOO_LARGE,
        Code::NoGrant | Code::Revoked | Code::Expired | Code::LeaseOver | Code::Declined => StatusCode::FORBIDDEN,
        Code::Unauthorized => StatusCode::UNAUTHORIZED,
        Code::Forbidden | Code::LoginRefused | Code::NeedsOauth | Code::Rejected => StatusCode::FORBIDDEN,
        Code::NotFound => StatusCode::NOT_FOUND,
        Code::Conflict | Code::AlreadyExists => StatusCode::CONFLICT,
        Code::Locked => StatusCode::LOCKED,
        Code::Failed | Code::Damaged | Code::Forked | Code::NotRunning => StatusCode::INTERNAL_SERVER_ERROR,
        Code::Unreachable | Code::Untrusted => StatusCode::GATEWAY_TIMEOUT,
    }
}

/// A failure as the response of a route.
#[derive(Debug)]
pub struct ApiError(pub Failure);

impl<E: Into<Failure>> From<E> for ApiError {
    fn from(error: E) -> Self {
        Self(error.into())
    }
}

impl IntoResponse for ApiError {
    fn into_response(self) -> Response {
        // HTTP has specific statuses for these two.
        let status = match self.0.id {
            "node-no-method" => StatusCode::METHOD_NOT_ALLOWED,
            "node-too-slow" => StatusCode::REQUEST_TIMEOUT,
            _ => status(self.0.code),
        };
        // The failure goes along, for a server that words it differently.
        let body = Json(error_json(&self.0));
        (status, axum::Extension(self.0), body).into_response()
    }
}

/// The failure for a part of this program that broke, which no caller can cause.
pub(crate) fn internal(part: &'static str) -> Failure {
    NodeRefusal::Internal { what: format!("\"{part}\" failed") }.into()
}

/// Reads a time in RFC 3339.
pub(crate) fn read_time(text: &str) -> Result<Timestamp, Failure> {
    let moment = Moment::parse(text).ok_or_else(|| NodeRefusal::BadTime { text: text.chars().take(64).collect() })?;
    // A time before 1970 is earlier than anything that a node knows.
    Ok(Timestamp::from_millis(u64::try_from(moment.as_micros() / 1_000).unwrap_or(0)))
}
