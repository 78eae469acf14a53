//! The tracing span of a request, which shows which lines of the log belong together.
//!
//! A span holds nothing that the caller chose. It names the route as it is declared, such as
//! `/v1/peers/{name}`, and never the request's path, query, headers or body.

use std::sync::atomic::{AtomicU64, Ordering};

use http::{Method, Response};
use tracing::{Instrument, Span};

/// The methods that a span names. HTTP allows any other word too.
const METHODS: [&str; 5] = ["GET", "HEAD", "POST", "PUT", "DELETE"];
/// What a span says in place of a method or a route that the node does not have.
const OTHER: &str = "other";

/// How many requests this process has begun.
static REQUESTS: AtomicU64 = AtomicU64::new(0);

/// Where a request has arrived.
#[derive(Clone, Copy, Debug)]
pub enum Server {
    /// The control API, by its socket or from inside the process.
    Control,
    /// A screen of the page.
    Page,
    /// A company's gateway.
    Gateway,
}

/// The span of one request.
pub struct RequestSpan(Span);

impl RequestSpan {
    /// Numbers a request and creates its span. `route` is the pattern that it has matched, if any.
    #[must_use]
    pub fn new(server: Server, method: &Method, route: Option<&str>) -> Self {
        let number = REQUESTS.fetch_add(1, Ordering::Relaxed) + 1;
        let method = METHODS.into_iter().find(|known| *known == method.as_str());
        Self(tracing::info_span!(
            "request",
            number,
            ?server,
            method = %method.unwrap_or(OTHER),
            route = %route.unwrap_or(OTHER),
        ))
    }

    /// Awaits the request's response inside the span, and logs its status at the level `debug`.
    pub async fn answer<B>(self, response: impl Future<Output = Response<B>>) -> Response<B> {
        let response = response.instrument(self.0.clone()).await;
        tracing::debug!(parent: &self.0, status = response.status().as_u16(), "answered");
        response
    }
}
