//! The errors that an assistant's tools answer with.

use allod_protocol::model::refusal::Code;
use allod_runtime::failure::Failure;
use axum::{
    Json,
    http::StatusCode,
    response::{IntoResponse, Response},
};
use serde_json::{Value, json};

/// A tool's error: its code, what happened, and what to try.
#[derive(Clone, Copy)]
pub struct ToolError(pub Code, pub &'static str, pub &'static str);

const ASK_AGAIN: &str = "Go on without it, or call ask if the person's task needs it.";
pub const NOT_RUNNING: ToolError = ToolError(
    Code::NotRunning,
    "Allod is not running, or this assistant is no longer connected.",
    "Tell the person to open Allod.",
);
const FAILED: ToolError = ToolError(
    Code::Failed,
    "Allod could not do this.",
    "Tell the person to look at Allod.",
);
pub const BAD_ARGUMENTS: ToolError = ToolError(
    Code::Usage,
    "These arguments do not fit this tool.",
    "Follow the tool's input schema, with its limits.",
);
pub const BAD_FIELDS: ToolError = ToolError(
    Code::Usage,
    "Name 1 to 20 fields, each by its exact path. There are no wildcards.",
    "Write kind/id/field, such as contact/me/city. For payments, ask for \
    summary/payments/regular, summary/payments/months or summary/payments/month_YYYY_MM.",
);
pub const TOO_MANY: ToolError = ToolError(
    Code::Conflict,
    "You have asked or read too often.",
    "Use what you have, or try again in an hour.",
);

impl ToolError {
    pub fn to_json(self) -> Value {
        let Self(code, message, advice) = self;
        json!({ "code": code.as_str(), "message": message, "try": advice })
    }
}

impl From<Failure> for ToolError {
    fn from(Failure { id, code, .. }: Failure) -> Self {
        match (id, code) {
            ("too-many-reads" | "too-many-asks", _) => TOO_MANY,
            ("answers-unknown", _) => Self(
                code,
                "There is no such answer.",
                "Use one of the answers that the description of ask names.",
            ),
            ("agent-unknown", _) => NOT_RUNNING,
            ("node-agent-file" | "node-agent-keyring", _) => Self(
                Code::Locked,
                "Assistants are cut off by a setting of Allod.",
                "Tell the person to look at this assistant in Allod.",
            ),
            (_, Code::Locked) => Self(
                code,
                "Allod is locked.",
                "Tell the person to unlock Allod. Never ask for their passphrase.",
            ),
            (_, Code::NoGrant) => Self(
                code,
                "One of these fields is not lent to you.",
                "Call lent to see what is.",
            ),
            (_, Code::Revoked) => Self(
                code,
                "One of these fields was taken back or given back.",
                ASK_AGAIN,
            ),
            (_, Code::Expired) => {
                Self(code, "The time for one of these fields is over.", ASK_AGAIN)
            }
            (_, Code::NotFound) => Self(
                code,
                "One of these fields no longer has a value.",
                "Go on without it.",
            ),
            (_, Code::Usage | Code::Invalid) => BAD_ARGUMENTS,
            _ => FAILED,
        }
    }
}

impl From<serde_json::Error> for ToolError {
    fn from(_: serde_json::Error) -> Self {
        BAD_ARGUMENTS
    }
}

impl IntoResponse for ToolError {
    fn into_response(self) -> Response {
        (
            StatusCode::FORBIDDEN,
            Json(json!({ "error": self.to_json() })),
        )
            .into_response()
    }
}
