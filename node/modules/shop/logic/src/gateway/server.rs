//! Serves the gateway's port, and answers only probes and calls that carry an API key.
//!
//! The key is checked before a body is read, so an anonymous caller costs one connection and one
//! lookup. A standby that forwards a call also shows a credential of its own. Each answer to an
//! anonymous caller ends its connection, so only one that has shown a key can stay idle for long.

use std::{sync::Arc, time::Duration};

use allod_api::{GatewayMetrics, KeyJson, Operation};
use allod_daemon::{
    HasNode,
    server::socket::{self, ClientLimits},
};
use allod_handlers::server::Api;
use allod_protocol::model::refusal::{Code, Refusal};
use allod_runtime::{
    computer::server::{ACCEPT_PAUSE, serve_connection},
    failure::Failure,
    limits::SHUTDOWN_TIMEOUT,
    log_limiter::LogLimiter,
    request_span::{self, RequestSpan},
    system::wait_for_flag,
};
use axum::{
    Json, Router,
    http::{HeaderValue, Method, Request, header},
    response::{IntoResponse, Response},
};
use futures::future::Either;
use hyper::body::Incoming;
use tokio::{
    io::{AsyncRead, AsyncWrite},
    sync::Notify,
    task::{JoinHandle, JoinSet},
    time::{sleep, timeout},
};

use super::api_key_check::ApiKeyCheck;
use crate::{
    gateway::{
        access_log::{self, AccessLog},
        connection_limits::{ConnectionLimits, Pool, Slot},
        idempotency::remove_expired_forever,
        listener::{AcceptedConnection, Listener},
        probes, router, webhook,
    },
    gateway_errors::{error_response, rewrite_error},
    standby::{
        CREDENTIAL_HEADER, RECOGNISED_HEADER, WriterClient, forwarding::Forwarded, key_lookup,
    },
};

/// How long a connection may wait for its next call. A load balancer usually reuses an idle
/// connection for 60 seconds, and loses a call if the gateway hangs up first.
const IDLE_MAX: Duration = Duration::from_secs(120);

/// What all connections of the gateway share.
struct Server {
    api: Api,
    router: Router,
    keys: ApiKeyCheck,
    log: AccessLog,
    client_limits: ClientLimits,
}

/// Answers calls and delivers webhooks until the node stops, then gives open calls a moment to
/// finish.
pub async fn serve(listener: Listener, api: Api) {
    let mut tasks = spawn_background_tasks(&listener, &api);
    let router = router::build_router(api.clone());
    let pace = ClientLimits {
        file_max_bytes: 0,
        ..ClientLimits::default()
    };
    tasks.push(tokio::spawn(remove_expired_forever(api.clone())));
    let log = AccessLog::new(router::declared_routes(api.contributions()), api.state());

    let server = Arc::new(Server {
        keys: ApiKeyCheck::new(api.clone()),
        log,
        api,
        router,
        client_limits: pace,
    });
    let limits = ConnectionLimits::default();
    let mut connections = JoinSet::new();
    let mut accept_errors = LogLimiter::default();

    loop {
        tokio::select! {
            biased;
            () = wait_for_flag(server.api.stopping()) => break,
            Some(_) = connections.join_next() => {}
            accepted = listener.accept() => match accepted {
                Ok(accepted) => {
                    let slot = Arc::new(limits.take_slot(accepted.from));
                    connections.spawn(Arc::clone(&server).serve_connection(accepted, slot));
                }
                Err(error) => {
                    log_accept_error(&error, &mut accept_errors);
                    sleep(ACCEPT_PAUSE).await;
                }
            },
        }
    }

    for task in &tasks {
        task.abort();
    }
    drop(listener);

    let open_calls_end = async { while connections.join_next().await.is_some() {} };
    let _ = timeout(SHUTDOWN_TIMEOUT, open_calls_end).await;
}

/// Announces the gateway to standbys, and starts the tasks that reload its certificate and deliver
/// webhooks.
fn spawn_background_tasks(listener: &Listener, api: &Api) -> Vec<JoinHandle<()>> {
    let url = listener.announced_url();
    let writer = WriterClient::of(api).cloned();
    if let Some(writer) = &writer {
        writer.announce(url.clone(), listener.certificate_hash());
    }
    listener.register_certificate(api);

    // Standbys trust only the certificate that was announced.
    let announce_certificate = move |hash| {
        if let Some(writer) = &writer {
            writer.announce(url.clone(), Some(hash));
        }
    };
    let reloading = listener.reload_on_signal(api, "gateway", announce_certificate);
    let mut tasks = vec![tokio::spawn(reloading)];

    let delivering = webhook::deliver_forever(Arc::clone(api.node()), api.state(), api.state());
    tasks.push(tokio::spawn(delivering));
    tasks
}

fn log_accept_error(error: &std::io::Error, limiter: &mut LogLimiter) {
    if let Some(times) = limiter.record_occurrence() {
        tracing::warn!(why = %error, times, "a caller of the gateway could not be let in");
    }
}

impl Server {
    /// Serves one connection, until it ends or loses its slot.
    async fn serve_connection(self: Arc<Self>, accepted: AcceptedConnection, slot: Arc<Slot>) {
        let served = async {
            if let Ok(Ok(stream)) = timeout(self.client_limits.deadline, accepted.handshake()).await
            {
                self.answer_calls(stream, &slot).await;
            }
        };

        tokio::select! {
            () = served => {}
            () = slot.evicted() => {}
        }
    }

    /// Answers the calls on a connection. The first must come within the usual deadline, since the
    /// caller is still anonymous. Each later one has [`IDLE_MAX`].
    async fn answer_calls(
        self: &Arc<Self>,
        stream: impl AsyncRead + AsyncWrite + Unpin,
        slot: &Arc<Slot>,
    ) {
        let called = Notify::new();
        let answer = |request| {
            called.notify_one();
            match probes::answer_if_probe(&self.api, &request) {
                Some(response) => Either::Left(std::future::ready(with_connection_close(response))),
                None => Either::Right(Arc::clone(self).answer(request, Arc::clone(slot))),
            }
        };

        tokio::select! {
            () = serve_connection(stream, IDLE_MAX, wait_for_flag(self.api.stopping()), answer) => {}
            Err(_) = timeout(self.client_limits.deadline, called.notified()) => {}
        }
    }

    /// Answers a call of a program, or one that a standby forwards if it shows a credential.
    async fn answer(self: Arc<Self>, mut request: Request<Incoming>, slot: Arc<Slot>) -> Response {
        let credential = request.headers().get(CREDENTIAL_HEADER);
        let Some((writer, credential)) = WriterClient::of(&self.api).zip(credential) else {
            let logged_call = self.log.begin(&mut request);
            return logged_call.finish(self.answer_in_span(request, Some(&slot)).await);
        };

        // A call that was meant for another process must not be forwarded, or it might come back.
        if !writer.accepts_credential(credential) {
            return with_connection_close(error_response(Refusal::Unauthorized {}));
        }

        request.extensions_mut().insert(Forwarded);
        let mut response = if !slot.promote(Pool::Nodes) {
            with_connection_close(error_response(Refusal::Busy {}))
        } else if request.uri().path() == key_lookup::PATH {
            match self.keys.authenticate(request.headers(), None).await {
                Ok(caller) => Json(KeyJson::from(caller.key)).into_response(),
                Err(failure) => error_response(failure),
            }
        } else {
            self.answer_in_span(request, None).await
        };

        response
            .headers_mut()
            .insert(RECOGNISED_HEADER, HeaderValue::from_static("true"));
        response
    }

    /// Answers a program's call inside its span.
    async fn answer_in_span(&self, request: Request<Incoming>, slot: Option<&Slot>) -> Response {
        let route = self.log.route_of(&request).map(|route| route.path);
        let span = RequestSpan::new(request_span::Server::Gateway, request.method(), route);
        span.answer(self.answer_program(request, slot)).await
    }

    /// Authenticates a program's call, and routes it. `slot` is the program's own, or `None` if
    /// another node has forwarded the call.
    async fn answer_program(
        &self,
        mut request: Request<Incoming>,
        slot: Option<&Slot>,
    ) -> Response {
        let uri = request.uri().clone();
        let needs_no_key = request.method() == Method::GET
            && uri.path() == router::OPENAPI_PATH
            && hyper::body::Body::is_end_stream(request.body());
        if !needs_no_key {
            let caller = match self.keys.authenticate(request.headers(), slot).await {
                Ok(caller) => caller,
                Err(failure) => {
                    return with_connection_close(self.answer_unauthenticated(&request, failure));
                }
            };
            access_log::record_key(&request, caller.key.id);
            request.extensions_mut().insert(caller.actor());
            request.extensions_mut().insert(caller);
        }

        let response =
            socket::handle_request(request, self.router.clone(), self.client_limits).await;
        let mut response = rewrite_error(response, &uri);
        response
            .headers_mut()
            .insert(header::CACHE_CONTROL, HeaderValue::from_static("no-store"));
        if needs_no_key {
            return with_connection_close(response);
        }
        response
    }

    /// Refuses a call whose key was not accepted. If no engine could check the key, a recent reader
    /// of the metrics still gets those of this node.
    fn answer_unauthenticated(&self, request: &Request<Incoming>, failure: Failure) -> Response {
        if failure.code == Code::Unreachable
            && request.uri().path() == GatewayMetrics::ROUTE.path
            && let Some(metrics) =
                super::metrics::answer_recent_reader(&self.api, request.headers())
        {
            return metrics;
        }
        error_response(failure)
    }
}

/// Ends the connection after a response, since the caller is anonymous or the request's body was
/// not read.
fn with_connection_close(mut response: Response) -> Response {
    response
        .headers_mut()
        .insert(header::CONNECTION, HeaderValue::from_static("close"));
    response
}
