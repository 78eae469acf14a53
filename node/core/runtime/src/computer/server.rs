//! The loop that accepts connections and answers their HTTP, for the control socket and the page.

use std::{convert::Infallible, io, pin::pin, time::Duration};

use axum::{http::Request, response::Response};
use futures::{FutureExt, Stream, StreamExt};
use hyper::{body::Incoming, server::conn::http1, service::service_fn};
use hyper_util::rt::{TokioIo, TokioTimer};
use tokio::{
    io::{AsyncRead, AsyncWrite},
    task::JoinSet,
    time::{sleep, timeout},
};

use crate::{
    limits::{REQUEST_HEAD_MAX_BYTES, SHUTDOWN_TIMEOUT},
    log_limiter::LogLimiter,
};

/// The pause after a failed `accept`, which usually means that too many files are open.
pub const ACCEPT_PAUSE: Duration = Duration::from_millis(10);

/// Serves each connection in a task of its own, and at most `connections_max` at once. When `stop`
/// resolves, it closes the listener and gives open requests a moment to finish.
pub async fn accept_connections<S, F>(
    incoming: impl Stream<Item = io::Result<S>>,
    connections_max: usize,
    stop: impl Future,
    mut serve: impl FnMut(S) -> F,
) where
    F: Future<Output = ()> + Send + 'static,
{
    let mut incoming = Box::pin(incoming);
    let mut stop = pin!(stop);
    let mut connections = JoinSet::new();
    let mut warnings = LogLimiter::default();
    loop {
        let accepted = tokio::select! {
            Some(accepted) = incoming.next(), if connections.len() < connections_max => accepted,
            Some(_) = connections.join_next() => continue,
            _ = &mut stop => break,
        };

        match accepted {
            Ok(stream) => drop(connections.spawn(serve(stream))),
            Err(error) => {
                if let Some(times) = warnings.record_occurrence() {
                    tracing::warn!(why = %error, times, "a caller could not be let in");
                }
                sleep(ACCEPT_PAUSE).await;
            }
        }
    }

    drop(incoming);
    let all_finished = async { while connections.join_next().await.is_some() {} };
    let _ = timeout(SHUTDOWN_TIMEOUT, all_finished).await;
}

/// Answers the requests of one connection, until it ends or `stop` resolves. A client may take
/// `header_timeout` to send a request's headers.
pub async fn serve_connection<F: Future<Output = Response>>(
    stream: impl AsyncRead + AsyncWrite + Unpin,
    header_timeout: Duration,
    stop: impl Future,
    answer: impl Fn(Request<Incoming>) -> F,
) {
    let connection = http1::Builder::new()
        .timer(TokioTimer::new())
        // Nobody needs the `Date` header, and it can't be written if the clock jumps to
        // before 1970.
        .auto_date_header(false)
        .header_read_timeout(header_timeout)
        .max_buf_size(REQUEST_HEAD_MAX_BYTES)
        .serve_connection(
            TokioIo::new(stream),
            service_fn(move |request| answer(request).map(Ok::<_, Infallible>)),
        );
    let mut connection = pin!(connection);
    tokio::select! {
        // An error means that the client hung up or was too slow.
        _ = connection.as_mut() => return,
        _ = stop => connection.as_mut().graceful_shutdown(),
    }
    let _ = connection.await;
}
