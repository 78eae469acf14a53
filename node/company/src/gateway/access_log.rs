//! Gives each call of a program an id, logs it, and counts it for the metrics.
//!
//! A line and a label name the call's route as it is declared, and never its path, query or body.
//! Calls without a valid key share one line a minute. The gateway that a program has called does
//! all this, and no shard behind it.

use std::{
    sync::{Arc, Mutex, OnceLock},
    time::Instant,
};

use allod_api::Route;
use allod_core::{log_limiter::LogLimiter, open_metrics::Metrics, system::locked};
use allod_protocol::sharing::api_keys::KeyId;
use axum::{
    http::{HeaderValue, Method, Request},
    response::Response,
};
use data_encoding::HEXLOWER;
use prometheus_client::metrics::{counter::Counter, family::Family, histogram::Histogram};
use rand_core::Rng;

pub const REQUEST_ID: &str = "X-Request-Id";
/// The method and the route of a call that fits no operation.
const OTHER: &str = "other";
/// The status of a call whose caller hung up first, as nginx writes it.
const HUNG_UP: u16 = 499;
/// In seconds. The last ones are for calls that wait for a customer or for the feed.
const BUCKETS: [f64; 11] = [
    0.001, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 1.0, 5.0, 15.0, 65.0,
];

type RouteLabels = [(&'static str, &'static str); 2];
type StatusLabel = [(&'static str, u32); 1];

/// The calls since the start.
pub struct Counts {
    calls: Family<(RouteLabels, StatusLabel), Counter>,
    seconds: Family<RouteLabels, Histogram>,
}

impl Default for Counts {
    fn default() -> Self {
        Self {
            calls: Family::default(),
            seconds: Family::new_with_constructor(|| Histogram::new(BUCKETS)),
        }
    }
}

impl Counts {
    pub fn add_to(&self, all: &mut Metrics) {
        all.add(
            "gateway_calls",
            "Calls of programs, with the status of their answer",
            self.calls.clone(),
        );
        all.add(
            "gateway_call_seconds",
            "How long they took",
            self.seconds.clone(),
        );
    }
}

/// The log of one gateway.
pub struct AccessLog {
    routes: Vec<Route>,
    counts: Arc<Counts>,
    strangers: Mutex<LogLimiter>,
}

/// Where a request's key is noted once it is checked.
#[derive(Clone, Default)]
struct KnownKey(Arc<OnceLock<KeyId>>);

/// A call under way. It is logged when it is dropped, so also if its caller hangs up.
pub struct Line<'l> {
    log: &'l AccessLog,
    id: String,
    route: Option<Route>,
    key: KnownKey,
    status: u16,
    began: Instant,
}

impl AccessLog {
    pub fn new(routes: Vec<Route>, counts: Arc<Counts>) -> Self {
        Self {
            routes,
            counts,
            strangers: Mutex::default(),
        }
    }

    pub fn begin<B>(&self, request: &mut Request<B>) -> Line<'_> {
        let method = if request.method() == Method::HEAD {
            "GET"
        } else {
            request.method().as_str()
        };
        let route = self
            .routes
            .iter()
            .find(|route| route.method == method && fits(route, request.uri().path()));
        let given = request
            .headers()
            .get(REQUEST_ID)
            .and_then(|id| id.to_str().ok())
            .filter(|id| is_uuid(id));
        let id = given.map_or_else(new_id, str::to_owned);
        let key = KnownKey::default();

        let line = Line {
            log: self,
            id,
            route: route.copied(),
            key,
            status: HUNG_UP,
            began: Instant::now(),
        };
        request.extensions_mut().insert(line.key.clone());
        line
    }
}

/// Notes whose call a request is.
pub fn note_key<B>(request: &Request<B>, key: KeyId) {
    if let Some(known) = request.extensions().get::<KnownKey>() {
        known.0.get_or_init(|| key);
    }
}

impl Line<'_> {
    pub fn end(mut self, mut response: Response) -> Response {
        self.status = response.status().as_u16();
        response.headers_mut().insert(
            REQUEST_ID,
            HeaderValue::from_str(&self.id).expect("it has only digits and -"),
        );
        response
    }
}

impl Drop for Line<'_> {
    fn drop(&mut self) {
        let (method, route) = self
            .route
            .map_or((OTHER, OTHER), |route| (route.method, route.path));
        let labels = [("method", method), ("route", route)];
        let status = self.status;
        let took = self.began.elapsed();
        self.log
            .counts
            .calls
            .get_or_create(&(labels, [("status", status.into())]))
            .inc();
        self.log
            .counts
            .seconds
            .get_or_create(&labels)
            .observe(took.as_secs_f64());
        let id = &self.id;
        let ms = took.as_millis();
        if let Some(key) = self.key.0.get() {
            tracing::info!(%id, key = %key.long(), %method, %route, status, ms, "a call");
        } else if let Some(times) = locked(&self.log.strangers).record_occurrence() {
            tracing::info!(%id, %method, %route, status, times, "a call without a valid key");
        }
    }
}

fn fits(route: &Route, path: &str) -> bool {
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

fn new_id() -> String {
    let mut bytes = [0; 16];
    allod_platform::rng().fill_bytes(&mut bytes);
    HEXLOWER.encode(&bytes)
}
