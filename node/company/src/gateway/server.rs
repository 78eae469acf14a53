//! Serves the gateway's port, and answers only probes and calls that carry an API key.
//!
//! The key is checked before a body is read, so an anonymous caller costs one connection and one
//! lookup. The company's other nodes authenticate with a credential of their own.

use std::sync::Arc;

use allod_api::{GatewayMetrics, KeyJson, Operation};
use allod_app::server::{Api, FromShard};
use allod_core::{limits::SHUTDOWN_TIMEOUT, log_limiter::LogLimiter, system::wait_for_flag};
use allod_daemon::{
    HasNode,
    server::{
        socket,
        socket::{ACCEPT_PAUSE, ClientLimits},
    },
};
use allod_protocol::model::refusal::{Code, Refusal};
use axum::{
    Json, Router,
    http::{HeaderValue, Method, Request, header},
    response::{IntoResponse, Response},
};
use futures::future::Either;
use hyper::body::Incoming;
use tokio::{
    task::{JoinHandle, JoinSet},
    time::timeout,
};

use super::api_key_check::ApiKeyCheck;
use crate::{
    gateway::{
        access_log::{self, AccessLog},
        connection_limits::{ConnectionLimits, Pool, Slot},
        idempotency::keep_sweeping,
        listener::{Accepted, Listener},
        probes, router, shard_control, webhook,
    },
    gateway_errors::{refusal, rewritten},
    shards::{CONTROL, CREDENTIAL, HasShards, RECOGNISED, balancing, remote_key_lookup},
};

struct Server {
    api: Api,
    router: Router,
    control: Router,
    keys: ApiKeyCheck,
    log: AccessLog,
    pace: ClientLimits,
}

/// Answers calls and delivers webhooks until the node stops, then gives open calls a moment to
/// finish.
pub async fn serve(listener: Listener, api: Api, control: Router) {
    api.shards()
        .inspect(|shards| shards.announce(listener.announced(), listener.certificate()));
    // The company's other nodes trust only the certificate that was announced.
    let shards = api.shards().cloned();
    let url = listener.announced();
    let announce = move |hash| {
        shards
            .iter()
            .for_each(|shards| shards.announce(url.clone(), Some(hash)))
    };
    listener.show_certificate(&api);
    let reloading = tokio::spawn(listener.keep_reloading(&api, "gateway", announce));
    let counting = api
        .shards()
        .map(|_| tokio::spawn(balancing::keep_counting(api.clone())));
    let webhooks = tokio::spawn(webhook::keep_delivering(
        Arc::clone(api.node()),
        api.state(),
        api.state(),
    ));
    let router = router::router(api.clone());
    let pace = ClientLimits {
        file_max_bytes: 0,
        ..ClientLimits::default()
    };
    let sweeping = tokio::spawn(keep_sweeping(api.clone()));
    let log = AccessLog::new(router::routes(), api.state());

    let server = Arc::new(Server {
        keys: ApiKeyCheck::new(api.clone()),
        log,
        api,
        router,
        control,
        pace,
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
                    let slot = Arc::new(limits.take(accepted.from));
                    connections.spawn(Arc::clone(&server).connection(accepted, slot));
                }
                Err(error) => {
                    if let Some(times) = accept_errors.record_occurrence() {
                        tracing::warn!(why = %error, times, "a caller of the gateway could not be let in");
                    }
                    tokio::time::sleep(ACCEPT_PAUSE).await;
                }
            },
        }
    }

    webhooks.abort();
    sweeping.abort();
    reloading.abort();
    counting.inspect(JoinHandle::abort);
    drop(listener);
    let _ = timeout(SHUTDOWN_TIMEOUT, async {
        while connections.join_next().await.is_some() {}
    })
    .await;
}

impl Server {
    async fn connection(self: Arc<Self>, accepted: Accepted, slot: Arc<Slot>) {
        let pace = self.pace;
        let stopping = self.api.stopping();
        let own_slot = Arc::clone(&slot);
        let served = async move {
            if let Ok(Ok(stream)) = timeout(pace.deadline, accepted.open()).await {
                let answer = move |request| match probes::answer(&self.api, &request) {
                    Some(response) => Either::Left(std::future::ready(closing(response))),
                    None => Either::Right(Arc::clone(&self).answer(request, Arc::clone(&own_slot))),
                };
                socket::serve_connection(stream, pace, stopping, answer).await;
            }
        };

        tokio::select! {
            () = served => {}
            () = slot.evicted() => {}
        }
    }

    async fn answer(self: Arc<Self>, mut request: Request<Incoming>, slot: Arc<Slot>) -> Response {
        let Some((shards, credential)) = self.api.shards().zip(request.headers().get(CREDENTIAL))
        else {
            let line = self.log.begin(&mut request);
            return line.end(self.answer_program(request, Some(&slot)).await);
        };

        // A call that was meant for another process must not be passed on, or it might come back.
        if !shards.recognises(credential) {
            return closing(refusal(Refusal::Unauthorized {}));
        }

        request.extensions_mut().insert(FromShard);
        let mut response = if !slot.promote(Pool::Nodes) {
            closing(refusal(Refusal::Busy {}))
        } else if request.uri().path().starts_with(CONTROL) {
            shard_control::answer(request, self.control.clone(), self.pace).await
        } else if request.uri().path() == remote_key_lookup::PATH {
            let caller = self.keys.authenticate(request.headers(), None).await;
            caller.map_or_else(refusal, |caller| {
                Json(KeyJson::from(caller.key)).into_response()
            })
        } else {
            self.answer_program(request, None).await
        };

        response
            .headers_mut()
            .insert(RECOGNISED, HeaderValue::from_static("true"));
        response
    }

    /// `slot` is the program's own, or `None` if another node has passed its call on.
    async fn answer_program(
        &self,
        mut request: Request<Incoming>,
        slot: Option<&Slot>,
    ) -> Response {
        let uri = request.uri().clone();
        let is_open = request.method() == Method::GET && uri.path() == router::DOCUMENT;
        if !is_open || !hyper::body::Body::is_end_stream(request.body()) {
            match self.keys.authenticate(request.headers(), slot).await {
                Ok(caller) => {
                    access_log::note_key(&request, caller.key.id);
                    request.extensions_mut().insert(caller.actor());
                    request.extensions_mut().insert(caller)
                }
                Err(failure) => {
                    let is_unchecked = failure.code == Code::Unreachable
                        && uri.path() == GatewayMetrics::ROUTE.path;
                    let metrics = is_unchecked
                        .then(|| super::metrics::for_known_reader(&self.api, request.headers()));
                    return closing(metrics.flatten().unwrap_or_else(|| refusal(failure)));
                }
            };
        }

        let mut response = rewritten(
            socket::handle_request(request, self.router.clone(), self.pace).await,
            &uri,
        );
        response
            .headers_mut()
            .insert(header::CACHE_CONTROL, HeaderValue::from_static("no-store"));
        response
    }
}

/// Ends the connection after a response, since the request's body was not read.
fn closing(mut response: Response) -> Response {
    response
        .headers_mut()
        .insert(header::CONNECTION, HeaderValue::from_static("close"));
    response
}
