//! Why a relay does not do what it is asked.

use allod_protocol::peer::domain::DomainClaim;
use allod_runtime::relay::json::{Problem, ProblemCode};
use rusqlite::ErrorCode;

use crate::limits::{Limit, SIZE_BYTES};

/// A result whose error is sent to the caller as a refusal.
pub(crate) type RequestResult<T> = Result<T, Refusal>;

/// Why a request is refused. Each case has an HTTP status (`docs/protocol/relay.md` §25).
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Refusal {
    Malformed(&'static str),
    /// The request lacks the mailbox's secret.
    Forbidden,
    /// All else is in order, but the seller's domain has not confirmed this key.
    Unproven(DomainClaim),
    Banned,
    NotFound(&'static str),
    /// The quote request is closed, or the offer was replaced or withdrawn.
    Ended,
    /// The stored backup is not the one that the caller expects.
    OtherVersion,
    /// The same shard has issued the stored card later.
    LaterCard,
    TooLarge,
    /// The limit of this name is reached.
    Limit(&'static str),
    /// The database failed with this code. Its text could quote a row, and is not kept.
    Fault(Option<ErrorCode>),
}

impl Refusal {
    pub(crate) const FULL: Self = Self::Limit(SIZE_BYTES);

    /// The HTTP status and the body.
    pub(crate) fn to_problem(&self) -> (u16, Problem) {
        let (status, code, message) = match *self {
            Self::Malformed(why) => (400, ProblemCode::Malformed, why),
            Self::Forbidden => (
                403,
                ProblemCode::Forbidden,
                "This needs the mailbox's secret as a bearer token.",
            ),
            Self::Unproven(_) => (
                403,
                ProblemCode::Unproven,
                "The domain does not name this key, or did not answer.",
            ),
            Self::Banned => (
                403,
                ProblemCode::Banned,
                "The relay's operator has banned this.",
            ),
            Self::NotFound(why) => (404, ProblemCode::NotFound, why),
            Self::Ended => (
                409,
                ProblemCode::Over,
                "The quote request is closed, or the offer was replaced or withdrawn.",
            ),
            Self::OtherVersion => (
                409,
                ProblemCode::Over,
                "The backup has another version than the expected one.",
            ),
            Self::LaterCard => (409, ProblemCode::Over, "A later card is filed."),
            Self::TooLarge => (413, ProblemCode::TooLarge, "The body is too large."),
            Self::Limit(_) => (
                429,
                ProblemCode::Limit,
                "A limit is reached. GET /v1/relay lists them.",
            ),
            Self::Fault(_) => (
                500,
                ProblemCode::Failed,
                "The relay failed. Try again later.",
            ),
        };

        let limit = if let Self::Limit(name) = *self {
            Some(name.to_owned())
        } else {
            None
        };
        let problem = Problem {
            code,
            message: message.to_owned(),
            limit,
        };
        (status, problem)
    }
}

impl From<rusqlite::Error> for Refusal {
    fn from(error: rusqlite::Error) -> Self {
        match error.sqlite_error_code() {
            Some(ErrorCode::DiskFull) => Self::FULL,
            code => Self::Fault(code),
        }
    }
}

impl Limit {
    /// Refuses a total above this limit.
    pub(crate) fn check_total(self, total: u64) -> RequestResult<()> {
        if total <= self.max {
            Ok(())
        } else {
            Err(Refusal::Limit(self.name))
        }
    }
}
