//! What a screen returns when it fails.

use axum::response::{IntoResponse, Response};

/// The response that is sent instead of a screen that failed or was replaced.
pub struct PageError(Box<Response>);

impl IntoResponse for PageError {
    fn into_response(self) -> Response {
        *self.0
    }
}

impl From<Response> for PageError {
    fn from(response: Response) -> Self {
        Self(Box::new(response))
    }
}

/// The return type of a screen's function.
pub type PageResult = Result<Response, PageError>;
