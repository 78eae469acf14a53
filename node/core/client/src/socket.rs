//! Sends requests over a Unix socket.
//!
//! Each request gets its own connection, so that none waits on one that the node has closed
//! meanwhile. While an answer takes long, a command's client checks on further connections that the
//! node still responds at all.

use std::{
    io,
    path::{Path, PathBuf},
    time::Duration,
};

use allod_api::{Operation, Stop};
use allod_platform::{home::SOCKET, local_socket, scheduler::Tokio};
use axum_core::{body::Body, extract::Request, response::Response};
use hyper::client::conn::http1;
use hyper_util::rt::TokioIo;
use tokio::{
    io::{AsyncReadExt, AsyncWriteExt},
    time::{sleep, timeout},
};

use crate::{CONNECT_DEADLINE, Client, ClientError, PendingAnswer, Transport, broken};

/// The pause before another attempt when the socket's backlog is full.
const BACKLOG_PAUSE: Duration = Duration::from_millis(20);
/// How long an answer may take before the node is probed, and the pause between two probes.
const PROBE_EVERY: Duration = Duration::from_secs(3);
/// A node answers a probe within milliseconds, however busy its engine is. The rest is for a
/// computer that swaps.
const PROBE_DEADLINE: Duration = Duration::from_secs(7);
/// This is no request, so the HTTP server refuses it before any handler could make it wait.
const PROBE: &[u8] = b"\0\r\n\r\n";

impl Client {
    /// The client of the node in that home.
    #[must_use]
    pub fn new(home: impl AsRef<Path>) -> Self {
        Self::for_socket(home.as_ref().join(SOCKET))
    }

    /// Like [`Client::new`], for a person who waits. A request times out after ten seconds if the
    /// node is frozen, whatever its own timeout is.
    #[doc(hidden)]
    #[must_use]
    pub fn for_command(home: &Path) -> Self {
        Self::with_transport(&Tokio, ProbingTransport(SocketTransport(home.join(SOCKET))))
    }

    /// The client of this socket.
    #[must_use]
    pub fn for_socket(socket: PathBuf) -> Self {
        Self::with_transport(&Tokio, SocketTransport(socket))
    }
}

struct SocketTransport(PathBuf);

impl Transport for SocketTransport {
    fn send(&self, request: Request) -> PendingAnswer<'_, Response> {
        Box::pin(async {
            let stream = TokioIo::new(connect_in_time(&self.0).await?);
            let (mut sender, connection) = http1::handshake(stream).await.map_err(broken)?;
            tokio::spawn(connection);

            let response = sender.send_request(request).await.map_err(broken)?;
            Ok(response.map(Body::new))
        })
    }
}

/// Gives a request up once the node is frozen.
struct ProbingTransport(SocketTransport);

impl Transport for ProbingTransport {
    fn send(&self, request: Request) -> PendingAnswer<'_, Response> {
        let Self(transport) = self;
        // A node that stops accepts no probe, and `stop` has its own way with a frozen one.
        if Stop::ROUTE.matches(request.method().as_str(), request.uri().path()) {
            return transport.send(request);
        }

        Box::pin(async {
            tokio::select! {
                biased;
                response = transport.send(request) => response,
                () = wait_until_frozen(&transport.0) => {
                    Err(ClientError::TimedOut(PROBE_EVERY + PROBE_DEADLINE))
                }
            }
        })
    }
}

/// Returns once the node has left a probe unanswered. A probe that fails does not count, since the
/// request itself shows that a node has gone.
async fn wait_until_frozen(socket: &Path) {
    loop {
        sleep(PROBE_EVERY).await;
        if timeout(PROBE_DEADLINE, probe(socket)).await.is_err() {
            return;
        }
    }
}

/// Waits for any reaction of the node's HTTP server.
async fn probe(socket: &Path) -> io::Result<()> {
    let mut stream = connect_with_retry(socket).await?;
    stream.write_all(PROBE).await?;
    stream.read_u8().await.map(drop)
}

/// Connects before the deadline, and tells a node that does not run from other errors.
async fn connect_in_time(socket: &Path) -> Result<local_socket::Stream, ClientError> {
    timeout(CONNECT_DEADLINE, connect_with_retry(socket))
        .await
        .map_err(|_| ClientError::TimedOut(CONNECT_DEADLINE))?
        .map_err(|error| match error.kind() {
            io::ErrorKind::NotFound
            | io::ErrorKind::ConnectionRefused
            | io::ErrorKind::NotADirectory => ClientError::NotRunning,
            _ => ClientError::ConnectFailed(error),
        })
}

/// Connects, and retries while the backlog is full, since that error does not mean that no node
/// runs.
async fn connect_with_retry(socket: &Path) -> io::Result<local_socket::Stream> {
    loop {
        match local_socket::connect(socket).await {
            Err(error) if error.kind() == io::ErrorKind::WouldBlock => sleep(BACKLOG_PAUSE).await,
            connected => return connected,
        }
    }
}

#[cfg(test)]
mod tests {
    use allod_api::{DownloadBackup, Request as _, ShowStatus};

    use super::*;

    #[tokio::test]
    async fn half_a_file_is_an_error_and_never_a_file() {
        let home = tempfile::tempdir().unwrap();
        let listener = tokio::net::UnixListener::bind(home.path().join(SOCKET)).unwrap();
        let node = async {
            for end in ["0\r\n\r\n", ""] {
                let (mut caller, _) = listener.accept().await.unwrap();
                // Read the request first, so that closing the connection discards nothing of the
                // answer.
                while !caller.read_u8().await.is_ok_and(|byte| byte == b'\r') {}
                let answer = format!(
                    "HTTP/1.1 200 OK\r\ntransfer-encoding: chunked\r\n\r\n4\r\nhalf\r\n{end}"
                );
                caller.write_all(answer.as_bytes()).await.unwrap();
                caller.shutdown().await.unwrap();
            }
        };

        let client = async {
            for is_whole in [true, false] {
                let mut file = Client::new(home.path())
                    .download(DownloadBackup::new())
                    .await
                    .unwrap();
                assert_eq!(
                    file.next().await.unwrap().as_deref(),
                    Some(b"half".as_slice())
                );
                assert_eq!(file.next().await.is_ok(), is_whole);
            }
        };
        tokio::join!(node, client);
    }

    #[tokio::test]
    async fn a_slow_node_that_answers_probes_is_waited_for() {
        let home = tempfile::tempdir().unwrap();
        let listener = tokio::net::UnixListener::bind(home.path().join(SOCKET)).unwrap();
        let node = async {
            let (mut caller, _) = listener.accept().await.unwrap();
            // A second probe shows that the client has accepted the answer to the first.
            for _ in 0..2 {
                let (mut prober, _) = listener.accept().await.unwrap();
                prober.write_all(b"HTTP/1.1 400 ").await.unwrap();
            }
            caller
                .write_all(b"HTTP/1.1 200 OK\r\ncontent-length: 2\r\n\r\n{}")
                .await
                .unwrap();
            caller
        };

        let client = Client::for_command(home.path());
        let status = ShowStatus::new().to_call().untyped();
        let (_caller, answer) = tokio::join!(node, client.call(&status));
        assert!(answer.unwrap().is_object());
    }

    #[tokio::test]
    async fn what_a_killed_node_left_is_no_node() {
        let home = tempfile::tempdir().unwrap();
        drop(tokio::net::UnixListener::bind(home.path().join(SOCKET)).unwrap());
        let refused = Client::new(home.path())
            .call(ShowStatus::new())
            .await
            .err()
            .unwrap();
        assert!(matches!(refused, ClientError::NotRunning), "{refused:?}");
    }

    #[tokio::test]
    async fn a_caller_that_finds_the_backlog_full_waits_until_there_is_room() {
        let home = tempfile::tempdir().unwrap();
        let path = home.path().join(SOCKET);
        let socket = tokio::net::UnixSocket::new_stream().unwrap();
        socket.bind(&path).unwrap();
        let listener = socket.listen(1).unwrap();
        let mut line = Vec::new();
        while let Ok(caller) = local_socket::connect(&path).await {
            line.push(caller);
        }

        let node = async {
            sleep(3 * BACKLOG_PAUSE).await;
            for _ in &line {
                drop(listener.accept().await.unwrap());
            }
            let (mut caller, _) = listener.accept().await.unwrap();
            caller
                .write_all(b"HTTP/1.1 200 OK\r\ncontent-length: 2\r\n\r\n{}")
                .await
                .unwrap();
            caller
        };
        let client = Client::new(home.path());
        let status = ShowStatus::new().to_call().untyped();
        let (_caller, answer) = tokio::join!(node, client.call(&status));
        assert!(answer.unwrap().is_object());
    }
}
