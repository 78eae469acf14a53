//! The error responses of the control API, with the same code, message and facts that the command
//! line shows.
//!
//! `message` and `try` are always English. With `id` and `facts`, a program can format the same two
//! lines in another language from the catalogue.

use allod_api::OrText;
use allod_core::failure::{Failure, NodeRefusal};
use allod_messages::failure::error_json;
use allod_protocol::model::{time::Timestamp, value::Moment};
use axum::{
    Json,
    http::StatusCode,
    response::{IntoResponse, Response},
};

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
            _ => allod_messages::failure::http_status(self.0.code),
        };
        // The failure is attached, so that the gateway can rewrite the response.
        let body = Json(error_json(&self.0));
        (status, axum::Extension(self.0), body).into_response()
    }
}

/// The failure for a part of this program that broke, which no caller can cause.
pub fn internal_failure(part: &'static str) -> Failure {
    NodeRefusal::Internal {
        what: format!("\"{part}\" failed"),
    }
    .into()
}

/// Reads a time in RFC 3339.
pub fn parse_timestamp(text: &str) -> Result<Timestamp, Failure> {
    let moment = Moment::parse(text).ok_or_else(|| NodeRefusal::BadTime {
        text: text.chars().take(64).collect(),
    })?;
    // A time before 1970 is earlier than anything that a node knows.
    Ok(Timestamp::from_millis(
        u64::try_from(moment.as_micros() / 1_000).unwrap_or(0),
    ))
}

/// Reads a time that a request may leave out.
pub fn parse_optional_timestamp(
    member: &Option<OrText<Timestamp>>,
) -> Result<Option<Timestamp>, Failure> {
    match member {
        None => Ok(None),
        Some(OrText::Value(time)) => Ok(Some(*time)),
        Some(OrText::Text(text)) => parse_timestamp(text).map(Some),
    }
}
