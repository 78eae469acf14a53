//! The error responses of the control API, with the same code, message and facts that the command
//! line shows.
//!
//! `message` and `try` are always English. With `id` and `facts`, a program can format the same two
//! lines in another language from the catalogue.

use allod_api::OrText;
use allod_messages::failure::error_json;
use allod_protocol::model::{time::Timestamp, value::Moment};
use allod_runtime::failure::{Failure, NodeRefusal};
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
        // HTTP has specific statuses for these.
        let status = match self.0.id {
            "node-no-method" => StatusCode::METHOD_NOT_ALLOWED,
            "node-too-slow" => StatusCode::REQUEST_TIMEOUT,
            "parcel-asked" => StatusCode::CONFLICT,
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

/// Reads a time in RFC 3339. Its offset may lack the colon, as in the queries of a generated Python
/// client.
pub fn parse_timestamp(text: &str) -> Result<Timestamp, Failure> {
    let with_colon = || {
        let (start, minutes) = text.split_at_checked(text.len().checked_sub(2)?)?;
        Moment::parse(&format!("{start}:{minutes}"))
    };
    let moment = Moment::parse(text).or_else(with_colon);
    let moment = moment.ok_or_else(|| NodeRefusal::BadTime {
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_offset_may_lack_its_colon_but_not_be_missing() {
        let read = |text| parse_timestamp(text).ok();
        let noon = Some(Timestamp::from_millis(43_200_000));
        assert_eq!(read("1970-01-01T13:30:00+01:30"), noon);
        assert_eq!(read("1970-01-01T13:30:00.000000+0130"), noon);
        for text in ["1970-01-01T12:00:00", "1970-01-01T12:00:00+01", "é", ""] {
            assert_eq!(read(text), None, "{text}");
        }
    }
}
