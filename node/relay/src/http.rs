//! Serves a relay's port, and bounds connections, bodies and slow clients.
//!
//! It speaks HTTP/1.1, over TLS or plainly to a proxy that adds TLS. Only such a proxy may name the
//! caller.

mod card_routes;
pub(crate) mod metrics;
mod push_routes;
mod reads;
mod routes;
mod seats;

use std::{convert::Infallible, net::IpAddr, pin::pin, sync::Arc, time::Duration};

use allod_runtime::{
    computer::proxy,
    log_limiter::LogLimiter,
    relay::json::{RefusalBody, RelayInfo, WAIT_MAX_S},
};
use axum::{
    body::{Body, Bytes},
    http::{HeaderName, HeaderValue, Method, Request, Response, StatusCode, header},
};
use futures::StreamExt;
use hyper::{
    body::{Body as _, Incoming},
    server::conn::http1,
    service::service_fn,
};
use hyper_util::rt::{TokioIo, TokioTimer};
use serde::Serialize;
use tokio::{
    net::{TcpListener, TcpStream},
    sync::Notify,
    task::JoinSet,
    time::{sleep, timeout},
};

use self::{
    metrics::Counters,
    seats::{Seat, Seats},
};
use crate::{
    context::Context,
    limits::{self, CLIENT_DEADLINE, HEAD_MAX_BYTES, Limit, SMALL_BODY_BYTES},
    lookups::DomainKeyLookups,
    quota::{ClientAddress, Pool, ReadSlots, Share},
    refusal::{Refusal, RequestResult},
    store::Watchers,
    tls::Acceptor,
};

/// The pause after a failed `accept`, which usually means that too many files are open.
const ACCEPT_PAUSE: Duration = Duration::from_millis(10);
/// The longest that one request may take in all: its body, its wait, and the taking of its answer.
const REQUEST_DEADLINE: Duration = Duration::from_secs(2 * CLIENT_DEADLINE.as_secs() + WAIT_MAX_S);
/// A browser reads these only in the answer to a preflight. In every answer they would cost an idle
/// node half a megabyte a day.
const PREFLIGHT_HEADERS: [(HeaderName, &str); 3] = [
    (
        header::ACCESS_CONTROL_ALLOW_METHODS,
        "GET, PUT, POST, DELETE",
    ),
    (
        header::ACCESS_CONTROL_ALLOW_HEADERS,
        "authorization, content-type, allod-pass",
    ),
    (header::ACCESS_CONTROL_MAX_AGE, "86400"),
];

/// What all requests share.
pub(crate) struct Server {
    context: Arc<Context>,
    counters: Counters,
    about: RelayInfo,
    watchers: Watchers,
    proofs: DomainKeyLookups,
    connections: Seats,
    requests: Seats,
    waiting_reads: Pool,
    watched_mailboxes: Pool,
    tracked_mailboxes: Pool,
    bodies: Pool,
    backup_bodies: Pool,
    read_slots: ReadSlots,
}

/// A body, with its share of the memory for large ones.
#[derive(Default)]
struct MeteredBody {
    bytes: Vec<u8>,
    shares: Vec<Share>,
    kind: BodyKind,
}

/// What an answer's body is.
#[derive(Clone, Copy, Default)]
enum BodyKind {
    #[default]
    Json,
    Raw,
}

impl MeteredBody {
    /// Encodes an answer as JSON. A large one takes a share of the `bodies` memory pool, which it
    /// holds until the client has received it. Pages are encoded on the database's thread, so that
    /// only one at a time is without a share.
    fn json(value: &impl Serialize, bodies: &Pool, to: ClientAddress) -> RequestResult<Self> {
        let mut bytes = serde_json::to_vec(value).map_err(|_| Refusal::Fault(None))?;
        bytes.shrink_to_fit();

        let mut shares = Vec::new();
        if bytes.len() > SMALL_BODY_BYTES {
            shares.push(bodies.try_acquire(Some(to), bytes.len())?);
        }
        Ok(Self {
            bytes,
            shares,
            kind: BodyKind::Json,
        })
    }
}

impl AsRef<[u8]> for MeteredBody {
    fn as_ref(&self) -> &[u8] {
        &self.bytes
    }
}

impl Server {
    pub(crate) fn new(
        context: Arc<Context>,
        about: RelayInfo,
        watchers: Watchers,
        watched_mailboxes: Pool,
        tracked_mailboxes: Pool,
        connections: Limit,
    ) -> Self {
        // However few connections the system allows, waiting reads leave a third of them to other
        // requests.
        let waiting = Limit {
            max: limits::WAITING_READS.max.min(connections.max * 2 / 3),
            ..limits::WAITING_READS
        };
        Self {
            counters: Counters::default(),
            connections: Seats::new(connections),
            waiting_reads: Pool::new(waiting),
            watched_mailboxes,
            tracked_mailboxes,
            context,
            about,
            watchers,
            proofs: DomainKeyLookups::new(),
            requests: Seats::new(limits::REQUESTS),
            bodies: Pool::new(limits::BODY_BYTES),
            backup_bodies: Pool::new(limits::BACKUP_BODY_BYTES),
            read_slots: ReadSlots::new(),
        }
    }

    /// The pools of capacity that all callers share, for the metrics.
    fn pools(&self) -> [&Pool; 7] {
        [
            &self.connections.pool,
            &self.requests.pool,
            &self.waiting_reads,
            &self.watched_mailboxes,
            &self.tracked_mailboxes,
            &self.bodies,
            &self.backup_bodies,
        ]
    }

    /// Whether a post or a short read would be served now. A relay that is full, or has no room
    /// for waiting reads, still serves revocations.
    fn is_ready(&self) -> bool {
        self.context.store.is_working()
            && !self.requests.pool.is_exhausted()
            && !self.context.tls.lacks_certificate()
    }

    /// Answers until it is dropped, which ends all its connections.
    pub(crate) async fn serve(self: Arc<Self>, listener: TcpListener) {
        let mut tasks = JoinSet::new();
        let mut refusal_warnings = LogLimiter::default();
        loop {
            let accepted = tokio::select! {
                accepted = listener.accept() => accepted,
                Some(_) = tasks.join_next() => continue,
            };
            let Ok((stream, from)) = accepted else {
                sleep(ACCEPT_PAUSE).await;
                continue;
            };

            let from = from.ip().to_canonical();
            // A local proxy connects for everybody, so the share of one address does not bind it.
            let caller = if from.is_loopback() {
                None
            } else {
                Some(from.into())
            };
            if let Ok(seat) = self.connections.take(caller) {
                tasks.spawn(Arc::clone(&self).serve_connection(stream, from, seat));
            } else if let Some(times) = refusal_warnings.record_occurrence() {
                tracing::warn!(
                    times,
                    "the relay has too many connections, and turned one away"
                );
            }
        }
    }

    /// Serves one client's connection until it ends, or a newer one takes its seat.
    async fn serve_connection(self: Arc<Self>, stream: TcpStream, from: IpAddr, seat: Seat) {
        tokio::select! {
            () = self.serve_requests(stream, from) => {}
            () = seat.displaced.notified() => {}
        }
    }

    /// Serves a connection's requests, after a TLS handshake if there is a certificate. It ends
    /// when the client leaves or stalls.
    async fn serve_requests(&self, stream: TcpStream, from: IpAddr) {
        // Without it an answer is only slower.
        let _ = stream.set_nodelay(true);
        let handshake = self.context.tls.accept(stream);
        let Ok(Ok(Some(stream))) = timeout(CLIENT_DEADLINE, handshake).await else {
            return;
        };

        let request_began = Notify::new();
        let service = service_fn(|request| {
            request_began.notify_one();
            Box::pin(async { Ok::<_, Infallible>(self.handle_request(request, from).await) })
        });
        let mut connection = pin!(
            http1::Builder::new()
                .timer(TokioTimer::new())
                .auto_date_header(false)
                .header_read_timeout(CLIENT_DEADLINE)
                .max_buf_size(HEAD_MAX_BYTES)
                .serve_connection(TokioIo::new(stream), service)
        );

        // hyper has no deadline for writing, so a client that stops reading is ended here.
        let stalled = async {
            while timeout(REQUEST_DEADLINE, request_began.notified())
                .await
                .is_ok()
            {}
        };
        tokio::select! {
            _ = &mut connection => {}
            () = stalled => {}
        }
    }

    /// Answers a probe at once, and routes any other request within the caller's limits.
    async fn handle_request(&self, request: Request<Incoming>, from: IpAddr) -> Response<Body> {
        match (request.method(), request.uri().path()) {
            (&Method::GET | &Method::HEAD, "/health") => return probe_response(StatusCode::OK),
            (&Method::GET | &Method::HEAD, "/ready") if self.is_ready() => {
                return probe_response(StatusCode::OK);
            }
            (&Method::GET | &Method::HEAD, "/ready") => {
                return probe_response(StatusCode::SERVICE_UNAVAILABLE);
            }
            _ => {}
        }

        let is_proxied = matches!(self.context.tls, Acceptor::Plain);
        let caller = if is_proxied {
            proxy::caller_address(from, request.headers())
        } else {
            from
        };
        let from = ClientAddress::from(caller);

        let is_preflight = request.method() == Method::OPTIONS;
        match self.route_with_seat(request, from).await {
            Ok(body) => {
                self.counters.count_served();
                let mut response = build_response(200, body);
                if is_preflight {
                    add_headers(&mut response, PREFLIGHT_HEADERS);
                }
                response
            }
            Err(refusal) => {
                self.counters.count_refused(&refusal);
                let (status, error) = refusal.to_problem();
                let body = MeteredBody {
                    bytes: serde_json::to_vec(&RefusalBody { error }).unwrap_or_default(),
                    ..MeteredBody::default()
                };
                build_response(status, body)
            }
        }
    }

    /// Routes a request, and refuses it if a newer one takes its seat meanwhile.
    async fn route_with_seat(
        &self,
        request: Request<Incoming>,
        from: ClientAddress,
    ) -> RequestResult<MeteredBody> {
        let seat = self.requests.take(Some(from))?;
        let displaced = Arc::clone(&seat.displaced);
        tokio::select! {
            biased;
            outcome = self.route(request, from, seat) => outcome,
            () = displaced.notified() => Err(Refusal::Limit(limits::REQUESTS.name)),
        }
    }

    /// Reads a whole body of at most `max_bytes`, in the memory that is set aside for ordinary
    /// bodies.
    async fn receive_body(
        &self,
        body: Incoming,
        max_bytes: usize,
        from: ClientAddress,
    ) -> RequestResult<MeteredBody> {
        Self::receive_body_in(&self.bodies, body, max_bytes, from).await
    }

    /// Reads a whole body. Memory is granted as the bytes come, so that announcing a large body
    /// holds none.
    async fn receive_body_in(
        bodies: &Pool,
        body: Incoming,
        max_bytes: usize,
        from: ClientAddress,
    ) -> RequestResult<MeteredBody> {
        if body.size_hint().lower() > max_bytes as u64 {
            return Err(Refusal::TooLarge);
        }

        let mut received = MeteredBody::default();
        let mut chunks = Body::new(body).into_data_stream();
        let reading = async {
            while let Some(chunk) = chunks.next().await {
                let chunk = chunk.map_err(|_| Refusal::Malformed("The body broke off."))?;
                let size = received.bytes.len() + chunk.len();
                if size > max_bytes {
                    return Err(Refusal::TooLarge);
                }

                // Before the buffer of a large body grows, the pool must grant the extra memory.
                if size > SMALL_BODY_BYTES.max(received.bytes.capacity()) {
                    let capacity = (2 * size).min(max_bytes);
                    received.shares.push(
                        bodies.try_acquire(Some(from), capacity - received.bytes.capacity())?,
                    );
                    received
                        .bytes
                        .reserve_exact(capacity - received.bytes.len());
                }
                received.bytes.extend_from_slice(&chunk);
            }
            Ok(received)
        };

        timeout(CLIENT_DEADLINE, reading)
            .await
            .map_err(|_| Refusal::Malformed("The body came too slowly."))?
    }

    fn json_body(&self, value: &impl Serialize, to: ClientAddress) -> RequestResult<MeteredBody> {
        MeteredBody::json(value, &self.bodies, to)
    }
}

/// Builds an HTTP response, which is not cached and which any site's scripts may read.
fn build_response(status: u16, body: MeteredBody) -> Response<Body> {
    let content_type = match body.kind {
        BodyKind::Json => "application/json",
        BodyKind::Raw => "application/octet-stream",
    };
    // No route uses cookies, so every site's scripts may call all of them.
    let headers = [
        (header::CONTENT_TYPE, content_type),
        (header::CACHE_CONTROL, "no-store"),
        (header::X_CONTENT_TYPE_OPTIONS, "nosniff"),
        (header::ACCESS_CONTROL_ALLOW_ORIGIN, "*"),
    ];

    let mut response = Response::new(Body::from(Bytes::from_owner(body)));
    *response.status_mut() = StatusCode::from_u16(status).unwrap_or_default();
    add_headers(&mut response, headers);
    response
}

fn add_headers(
    response: &mut Response<Body>,
    headers: impl IntoIterator<Item = (HeaderName, &'static str)>,
) {
    for (name, value) in headers {
        response
            .headers_mut()
            .insert(name, HeaderValue::from_static(value));
    }
}

/// The empty response to `/health` or `/ready`, which closes the connection.
fn probe_response(status: StatusCode) -> Response<Body> {
    let mut response = Response::default();
    *response.status_mut() = status;

    let headers = response.headers_mut();
    headers.insert(header::CACHE_CONTROL, HeaderValue::from_static("no-store"));
    headers.insert(header::CONNECTION, HeaderValue::from_static("close"));
    response
}
