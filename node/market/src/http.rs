//! Serves a market's port, and bounds connections, bodies and slow clients.
//!
//! It speaks HTTP/1.1, over TLS or plainly to a proxy that adds TLS. Only such a proxy may name the
//! caller.

pub(crate) mod metrics;
mod routes;

use std::{convert::Infallible, net::IpAddr, pin::pin, sync::Arc, time::Duration};

use allod_core::{
    computer::proxy,
    computer::tls,
    log_limiter::LogLimiter,
    market::json::{About, Refused, WAIT_MAX_S},
};
use axum::{
    body::{Body, Bytes},
    http::{HeaderValue, Method, Request, Response, StatusCode, header},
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

use self::metrics::Counters;
use crate::{
    context::{Context, Proofs},
    limits::{self, CLIENT_DEADLINE, HEAD_MAX_BYTES, Limit, SMALL_BODY_BYTES},
    quota::{Address, Pool, Share, Turns},
    refusal::{Answer, Refusal},
    store::Watchers,
};

/// The pause after a failed `accept`, which usually means that too many files are open.
const ACCEPT_PAUSE: Duration = Duration::from_millis(10);
/// The longest that one request may take in all: its body, its wait, and the taking of its answer.
const REQUEST_DEADLINE: Duration = Duration::from_secs(2 * CLIENT_DEADLINE.as_secs() + WAIT_MAX_S);

/// What all requests share.
pub(crate) struct Server {
    context: Arc<Context>,
    counters: Counters,
    about: About,
    watchers: Watchers,
    proofs: Proofs,
    connections: Pool,
    requests: Pool,
    waiting: Pool,
    watched: Pool,
    bodies: Pool,
    backup_bodies: Pool,
    turns: Turns,
}

/// A body, with its share of the memory for large ones.
#[derive(Default)]
struct Held {
    bytes: Vec<u8>,
    shares: Vec<Share>,
}

impl Held {
    /// Writes an answer, which holds its share of memory until the client has taken it. Pages are
    /// written on the database's thread, so that only one at a time is without a share.
    fn json(value: &impl Serialize, bodies: &Pool, to: Address) -> Answer<Self> {
        let mut bytes = serde_json::to_vec(value).map_err(|_| Refusal::Fault(None))?;
        bytes.shrink_to_fit();
        let share = (bytes.len() > SMALL_BODY_BYTES)
            .then(|| bodies.take(Some(to), bytes.len()))
            .transpose()?;
        Ok(Self {
            bytes,
            shares: share.into_iter().collect(),
        })
    }
}

impl AsRef<[u8]> for Held {
    fn as_ref(&self) -> &[u8] {
        &self.bytes
    }
}

impl Server {
    pub(crate) fn new(
        context: Arc<Context>,
        about: About,
        watchers: Watchers,
        connections: Limit,
    ) -> Self {
        // However few connections the system allows, waiting reads leave a third of them to other
        // requests.
        let waiting = Limit {
            most: limits::WAITING_READS.most.min(connections.most * 2 / 3),
            ..limits::WAITING_READS
        };
        Self {
            counters: Counters::default(),
            connections: Pool::new(connections),
            waiting: Pool::new(waiting),
            watched: Pool::new(limits::WATCHED_BOXES.scaled(context.config.scale)),
            context,
            about,
            watchers,
            proofs: Proofs::new(limits::CHECKS_A_DAY),
            requests: Pool::new(limits::REQUESTS),
            bodies: Pool::new(limits::BODY_BYTES),
            backup_bodies: Pool::new(limits::BACKUP_BODY_BYTES),
            turns: Turns::new(),
        }
    }

    /// All that callers share at each moment.
    fn pools(&self) -> [&Pool; 6] {
        [
            &self.connections,
            &self.requests,
            &self.waiting,
            &self.watched,
            &self.bodies,
            &self.backup_bodies,
        ]
    }

    /// Whether a post or a short read would be served now. A market that is full, or has no room
    /// for waiting reads, still serves revocations.
    fn is_ready(&self) -> bool {
        self.context.store.is_working() && !self.requests.is_exhausted()
    }

    /// Answers until it is dropped, which ends all its connections.
    pub(crate) async fn serve(self: Arc<Self>, listener: TcpListener) {
        let mut tasks = JoinSet::new();
        let mut kept_out = LogLimiter::default();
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
            if let Ok(seat) = self
                .connections
                .take((!from.is_loopback()).then(|| from.into()), 1)
            {
                tasks.spawn(Arc::clone(&self).converse(stream, from, seat));
            } else if let Some(times) = kept_out.count() {
                tracing::warn!(
                    times,
                    "the market has too many connections, and turned one away"
                );
            }
        }
    }

    async fn converse(self: Arc<Self>, stream: TcpStream, from: IpAddr, _seat: Share) {
        // Without it an answer is only slower.
        let _ = stream.set_nodelay(true);
        let opening = tls::accept(self.context.config.certificate.as_deref(), stream);
        let Ok(Ok(stream)) = timeout(CLIENT_DEADLINE, opening).await else {
            return;
        };

        let began = Notify::new();
        let answer = service_fn(|request| {
            began.notify_one();
            Box::pin(async { Ok::<_, Infallible>(self.answer(request, from).await) })
        });
        let mut connection = pin!(
            http1::Builder::new()
                .timer(TokioTimer::new())
                .auto_date_header(false)
                .header_read_timeout(CLIENT_DEADLINE)
                .max_buf_size(HEAD_MAX_BYTES)
                .serve_connection(TokioIo::new(stream), answer)
        );

        // hyper has no deadline for writing, so a client that stops reading is ended here.
        let stalled = async { while timeout(REQUEST_DEADLINE, began.notified()).await.is_ok() {} };
        tokio::select! {
            _ = &mut connection => {}
            () = stalled => {}
        }
    }

    async fn answer(&self, request: Request<Incoming>, from: IpAddr) -> Response<Body> {
        match (request.method(), request.uri().path()) {
            (&Method::GET | &Method::HEAD, "/health") => return probed(true),
            (&Method::GET | &Method::HEAD, "/ready") => return probed(self.is_ready()),
            _ => {}
        }

        let is_proxied = self.context.config.certificate.is_none();
        let from = Address::from(if is_proxied {
            proxy::caller(from, request.headers())
        } else {
            from
        });
        let answered = match self.requests.take(Some(from), 1) {
            Ok(share) => self.route(request, from, share).await,
            Err(refusal) => Err(refusal),
        };
        match &answered {
            Ok(_) => self.counters.served(),
            Err(refusal) => self.counters.refused(refusal),
        }

        let (status, held) = answered.map(|held| (200, held)).unwrap_or_else(|refusal| {
            let (status, error) = refusal.problem();
            (
                status,
                Held {
                    bytes: serde_json::to_vec(&Refused { error }).unwrap_or_default(),
                    shares: Vec::new(),
                },
            )
        });
        let mut response = Response::new(Body::from(Bytes::from_owner(held)));
        *response.status_mut() = StatusCode::from_u16(status).unwrap_or_default();

        // No route uses cookies, so every site's scripts may call all of them.
        for (name, value) in [
            (header::CONTENT_TYPE, "application/json"),
            (header::CACHE_CONTROL, "no-store"),
            (header::X_CONTENT_TYPE_OPTIONS, "nosniff"),
            (header::ACCESS_CONTROL_ALLOW_ORIGIN, "*"),
            (
                header::ACCESS_CONTROL_ALLOW_METHODS,
                "GET, PUT, POST, DELETE",
            ),
            (
                header::ACCESS_CONTROL_ALLOW_HEADERS,
                "authorization, content-type",
            ),
            (header::ACCESS_CONTROL_MAX_AGE, "86400"),
        ] {
            response
                .headers_mut()
                .insert(name, HeaderValue::from_static(value));
        }
        response
    }

    async fn receive(&self, body: Incoming, most_bytes: usize, from: Address) -> Answer<Held> {
        Self::receive_in(&self.bodies, body, most_bytes, from).await
    }

    /// Reads a whole body. Memory is granted as the bytes come, so that announcing a large body
    /// holds none.
    async fn receive_in(
        bodies: &Pool,
        body: Incoming,
        most_bytes: usize,
        from: Address,
    ) -> Answer<Held> {
        if body.size_hint().lower() > most_bytes as u64 {
            return Err(Refusal::TooLarge);
        }

        let mut held = Held::default();
        let mut chunks = Body::new(body).into_data_stream();
        let whole = async {
            while let Some(chunk) = chunks.next().await {
                let chunk = chunk.map_err(|_| Refusal::Malformed("The body broke off."))?;
                let size = held.bytes.len() + chunk.len();
                if size > most_bytes {
                    return Err(Refusal::TooLarge);
                }

                if size > SMALL_BODY_BYTES.max(held.bytes.capacity()) {
                    let capacity = (2 * size).min(most_bytes);
                    held.shares
                        .push(bodies.take(Some(from), capacity - held.bytes.capacity())?);
                    held.bytes.reserve_exact(capacity - held.bytes.len());
                }
                held.bytes.extend_from_slice(&chunk);
            }
            Ok(held)
        };

        timeout(CLIENT_DEADLINE, whole)
            .await
            .map_err(|_| Refusal::Malformed("The body came too slowly."))?
    }

    fn json(&self, value: &impl Serialize, to: Address) -> Answer<Held> {
        Held::json(value, &self.bodies, to)
    }
}

/// The answer to a probe, which takes no turn from real requests.
fn probed(is_well: bool) -> Response<Body> {
    let mut response = Response::default();
    if !is_well {
        *response.status_mut() = StatusCode::SERVICE_UNAVAILABLE;
    }

    response
        .headers_mut()
        .insert(header::CACHE_CONTROL, HeaderValue::from_static("no-store"));
    response
        .headers_mut()
        .insert(header::CONNECTION, HeaderValue::from_static("close"));
    response
}
