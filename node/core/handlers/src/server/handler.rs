//! A handler: the function that answers an operation, and the form in which the router stores it.

use std::sync::Arc;

use axum::{http::request::Parts, response::Response};
use futures::future::BoxFuture;

use super::{Api, ApiError, openapi::OperationEntry};

/// The one type of all handlers, because axum compiles a tower of services for each type.
pub(super) type ErasedHandler = Arc<
    dyn Fn(Api, Parts, Arc<OperationEntry>) -> BoxFuture<'static, Result<Response, ApiError>>
        + Send
        + Sync,
>;

/// A function that answers the operation `O`.
#[diagnostic::on_unimplemented(
    message = "this function is not a handler",
    note = "write `async fn(Api, Operation) -> Reply<Answer>`, \
        with the answer that `operations!` declares"
)]
pub trait Handler<O, Extractors> {
    /// Boxes the function, together with the parsing of its request.
    fn erase(self) -> ErasedHandler;
}
