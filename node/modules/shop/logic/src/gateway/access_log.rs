//! Gives each call of a program an id, logs it, and counts it for the metrics.
//!
//! Log lines and labels name the call's route as it is declared, and never its path, query or body.
//! Calls without a valid key share one line a minute. Only the gateway that the program called does
//! this, and not the writer to which it forwards the call.

use std::{
    sync::{Arc, Mutex, OnceLock},
    time::Instant,
};

use allod_api::Route;
use allod_protocol::back_office::api_keys::KeyId;
use allod_runtime::{log_limiter::LogLimiter, open_metrics::Metrics, system::locked};
use axum::{
    http::{HeaderValue, Method, Request},
    response::Response,
};
use data_encoding::HEXLOWER;
use prometheus_client::metrics::{counter::Counter, family::Family, histogram::Histogram};

use super::webhook::random_bytes;

/// The header that carries a call's id.
pub const REQUEST_ID: &str = "X-Request-Id";
/// The method and the route of a call that matches no operation.
const UNKNOWN_ROUTE: &str = "other";
/// The status of a call whose caller disconnected first, as nginx logs it.
const CLIENT_CLOSED_REQUEST: u16 = 499;
/// In seconds. The last ones are for calls that wait for a customer or for the feed.
const DURATION_BUCKETS: [f64; 11] = [
    0.001, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 1.0, 5.0, 15.0, 65.0,
];

type RouteLabels = [(&'static str, &'static str); 2];
type StatusLabel = [(&'static str, u32); 1];

/// The counts and durations of the calls since the start.
pub struct CallMetrics {
    calls: Family<(RouteLabels, StatusLabel), Counter>,
    seconds: Family<RouteLabels, Histogram>,
}

impl Default for CallMetrics {
    fn default() -> Self {
        Self {
            calls: Family::default(),
            seconds: Family::new_with_constructor(|| Histogram::new(DURATION_BUCKETS)),
        }
    }
}

impl CallMetrics {
    /// Registers these counts and durations.
    pub fn add_to(&self, metrics: &mut Metrics) {
        metrics.add(
            "gateway_calls",
            "Calls of programs, with the status of their answer",
            self.calls.clone(),
        );
        metrics.add(
            "gateway_call_seconds",
            "How long they took",
            self.seconds.clone(),
        );
    }
}

/// The log of one gateway.
pub struct AccessLog {
    routes: Vec<Route>,
    counts: Arc<CallMetrics>,
    anonymous_limiter: Mutex<LogLimiter>,
}

/// The extension of a request in which its key is stored once it is checked.
#[derive(Clone, Default)]
struct CheckedKey(Arc<OnceLock<KeyId>>);

/// A call in progress. It is logged when it is dropped, so also if its caller disconnects.
pub struct LoggedCall<'l> {
    log: &'l AccessLog,
    id: String,
    route: Option<Route>,
    key: CheckedKey,
    status: u16,
    started_at: Instant,
}

impl AccessLog {
    pub fn new(routes: Vec<Route>, counts: Arc<CallMetrics>) -> Self {
        Self {
            routes,
            counts,
            anonymous_limiter: Mutex::default(),
        }
    }

    /// The route that a call matches, if any.
    pub fn route_of<B>(&self, request: &Request<B>) -> Option<&Route> {
        let method = if request.method() == Method::HEAD {
            "GET"
        } else {
            request.method().as_str()
        };
        self.routes
            .iter()
            .find(|route| route.method == method && matches_path(route, request.uri().path()))
    }

    /// Starts timing a call, and gives it an id unless the caller sent a UUID.
    pub fn begin<B>(&self, request: &mut Request<B>) -> LoggedCall<'_> {
        let route = self.route_of(request);
        let given_id = request
            .headers()
            .get(REQUEST_ID)
            .and_then(|id| id.to_str().ok())
            .filter(|id| is_uuid(id));
        let id = given_id.map_or_else(random_request_id, str::to_owned);
        let key = CheckedKey::default();

        let call = LoggedCall {
            log: self,
            id,
            route: route.copied(),
            key,
            status: CLIENT_CLOSED_REQUEST,
            started_at: Instant::now(),
        };
        request.extensions_mut().insert(call.key.clone());
        call
    }
}

/// Records the key that a request has shown, for its log line.
pub fn record_key<B>(request: &Request<B>, key: KeyId) {
    if let Some(known) = request.extensions().get::<CheckedKey>() {
        known.0.get_or_init(|| key);
    }
}

impl LoggedCall<'_> {
    /// Logs the call with the response's status, and adds the call's id to the response.
    pub fn finish(mut self, mut response: Response) -> Response {
        self.status = response.status().as_u16();
        response.headers_mut().insert(
            REQUEST_ID,
            HeaderValue::from_str(&self.id).expect("it has only digits and -"),
        );
        response
    }
}

impl Drop for LoggedCall<'_> {
    fn drop(&mut self) {
        let (method, route) = self.route.map_or((UNKNOWN_ROUTE, UNKNOWN_ROUTE), |route| {
            (route.method, route.path)
        });
        let labels = [("method", method), ("route", route)];
        let status = self.status;
        let elapsed = self.started_at.elapsed();

        let counts = &self.log.counts;
        let status_label = [("status", status.into())];
        counts.calls.get_or_create(&(labels, status_label)).inc();
        counts
            .seconds
            .get_or_create(&labels)
            .observe(elapsed.as_secs_f64());

        let id = &self.id;
        let ms = elapsed.as_millis();
        if let Some(key) = self.key.0.get() {
            tracing::info!(%id, key = %key.to_full_string(), %method, %route, status, ms, "a call");
        } else if let Some(times) = locked(&self.log.anonymous_limiter).record_occurrence() {
            tracing::info!(%id, %method, %route, status, times, "a call without a valid key");
        }
    }
}

/// Whether a path matches a route, in which `{name}` stands for any one segment.
fn matches_path(route: &Route, path: &str) -> bool {
    let declared = route.path.split('/');
    let given = path.split('/');
    declared.clone().count() == given.clone().count()
        && declared
            .zip(given)
            .all(|(declared, given)| declared == given || declared.starts_with('{'))
}

/// Whether a caller's id is a UUID, with or without its hyphens. Any other text might hold a name.
fn is_uuid(id: &str) -> bool {
    let digits = id.bytes().filter(u8::is_ascii_hexdigit).count();
    digits == 32 && id.len() <= 36 && id.len() == digits + id.matches('-').count()
}

fn random_request_id() -> String {
    HEXLOWER.encode(&random_bytes::<16>())
}
