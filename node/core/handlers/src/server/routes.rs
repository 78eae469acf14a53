//! Serves operations: joins each to its handler, reads its request, and writes its answer.
//!
//! A handler takes the [`Api`], then up to two extractors, then its operation. That last type
//! decides its route.

use std::sync::Arc;

use allod_api::{GatewayItems, Items, Operation, Raw};
use allod_protocol::{
    model::target::IS_PHONE_BUILD,
    step::command::{Answer, Command},
};
use allod_runtime::failure::Failure;
use axum::{
    Json, Router,
    extract::FromRequestParts,
    http::Method,
    response::{IntoResponse, Response},
    routing::{MethodFilter, on},
};
use futures::FutureExt;
use serde::Serialize;

use super::{
    Api,
    handler::{ErasedHandler, Handler},
    input,
    openapi::OperationEntry,
};

/// The result of a handler.
pub type Reply<T> = Result<T, Failure>;

/// The routes of these handlers, under one tag of the document.
///
/// An operation that only runs one command needs no handler: `name = |request| Ok(command)` names
/// that command.
#[macro_export]
macro_rules! routes {
    ($tag:literal, [$($name:path $(= $command:expr)?),+ $(,)?]) => {
        $crate::server::Routes::default()
            $(.with($tag, stringify!($name), $crate::routes!($name $(= $command)?)))+
    };
    ($handler:path) => { $handler };
    ($name:path = $command:expr) => { $crate::server::forward($command) };
}

/// The handler that runs the command for a request, and converts its answer.
pub fn forward<O, C>(command: fn(O) -> Reply<C>) -> impl Handler<O, ()>
where
    O: Operation<Answer: From<Answer<C::Output>> + Serialize>,
    C: Command,
{
    move |api: Api, request| async move { api.answer::<_, O::Answer>(command(request)?).await }
}

/// Routes with their entries of the OpenAPI document.
#[derive(Default)]
pub struct Routes {
    pub router: Router<Api>,
    pub entries: Vec<Arc<OperationEntry>>,
}

impl Routes {
    /// Adds the route of the operation that `handler` takes. `name` stands for it in the audit.
    ///
    /// A phone's build skips an operation that is for computers, and so lacks its handler.
    #[must_use]
    pub fn with<O: Operation, X>(
        self,
        tag: &'static str,
        name: &'static str,
        handler: impl Handler<O, X>,
    ) -> Self {
        if const { IS_PHONE_BUILD && O::ROUTE.is_for_computers } {
            return self;
        }

        self.with_erased(
            OperationEntry::for_operation::<O>(tag, name),
            handler.erase(),
        )
    }

    #[must_use]
    pub fn merge(self, other: Self) -> Self {
        Self {
            router: self.router.merge(other.router),
            entries: [self.entries, other.entries].concat(),
        }
    }

    /// Adds one route and its entry of the OpenAPI document. A request of an employee's login
    /// passes through `logins::serve` on its way to `handler`.
    fn with_erased(mut self, entry: OperationEntry, handler: ErasedHandler) -> Self {
        let route = entry.route;
        let entry = Arc::new(entry);
        let method = route
            .method
            .parse::<Method>()
            .ok()
            .and_then(|method| MethodFilter::try_from(method).ok());
        self.entries.push(Arc::clone(&entry));

        // Extracting the parts alone would copy them, and with them a large body.
        let serve = move |api: Api, request: axum::extract::Request| async move {
            let (parts, _) = request.into_parts();
            if !IS_PHONE_BUILD && api.login().is_some() {
                return super::logins::serve(api, parts, entry, handler)
                    .boxed()
                    .await;
            }
            handler(api, parts, entry).await
        };
        self.router = self.router.route(
            route.path,
            on(method.expect("a test builds every route"), serve),
        );
        self
    }
}

impl<const N: usize> From<[Self; N]> for Routes {
    fn from(parts: [Self; N]) -> Self {
        parts.into_iter().fold(Self::default(), Self::merge)
    }
}

/// Implements [`Handler`] for functions that take these extractors before their operation.
macro_rules! handler {
    ($($extracted:ident: $extractor:ident),*) => {
        impl<F, R, A, O: Operation, $($extractor),*> Handler<O, ($($extractor,)*)> for F
        where
            F: Fn(Api, $($extractor,)* O) -> R + Copy + Send + Sync + 'static,
            R: Future<Output = Reply<A>> + Send,
            A: IntoAnswer<O::Answer>,
            $($extractor: FromRequestParts<Api> + Send,)*
        {
            fn erase(self) -> ErasedHandler {
                Arc::new(move |api, mut parts, entry| {
                    Box::pin(async move {
                        $(
                            let extracted = $extractor::from_request_parts(&mut parts, &api);
                            let $extracted = match extracted.await {
                                Ok(extracted) => extracted,
                                Err(rejection) => return Ok(rejection.into_response()),
                            };
                        )*
                        let operation = input::parse_operation(&mut parts, &entry)?;
                        drop(parts);
                        Ok(self(api, $($extracted,)* operation).await?.respond())
                    })
                })
            }
        }
    };
}
handler!();
handler!(first: First);
handler!(first: First, second: Second);

/// What a handler may return for an operation whose answer is declared as `A`.
#[diagnostic::on_unimplemented(
    message = "the handler returns `{Self}`, but its operation answers `{A}`"
)]
pub trait IntoAnswer<A> {
    fn respond(self) -> Response;
}

impl<A: Serialize> IntoAnswer<A> for A {
    fn respond(self) -> Response {
        Json(self).into_response()
    }
}

impl IntoAnswer<Raw> for Response {
    fn respond(self) -> Response {
        self
    }
}

/// The gateway's page only declares one more key, which is never present.
impl<T: Serialize> IntoAnswer<GatewayItems<T>> for Items<T> {
    fn respond(self) -> Response {
        Json(self).into_response()
    }
}
