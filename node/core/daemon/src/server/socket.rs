//! Serves the control socket, and limits its connections and the size and duration of requests.
//!
//! Only the node's own user is answered. That user's programs could also stop the node, so the
//! limits here guard against mistakes, not attacks.

use std::{
    io,
    path::Path,
    sync::{Arc, OnceLock},
    time::Duration,
};

use allod_client::Direct;
use allod_handlers::server::body;
use allod_messages::failure::error_json;
use allod_platform::{
    home::User,
    local_socket::{self, Listener},
};
use allod_runtime::{
    computer::{
        COMPUTER,
        server::{accept_connections, serve_connection},
    },
    failure::{Failure, NodeRefusal},
    limits::{CALLER_DEADLINE, CONNECTIONS_MAX, IMPORT_MAX_BYTES},
    log_limiter::LogLimiter,
    system::wait_for_flag,
};
use axum::{Router, body::Body, http::Request, response::Response};
use futures::{FutureExt, stream};
use hyper::body::Incoming;
use tokio::{
    io::{AsyncReadExt, AsyncWriteExt},
    sync::{Notify, watch},
    time::sleep,
};

/// The limits on a client's time, on connections and on uploads. Tests lower them.
#[derive(Clone, Copy, Debug)]
pub struct ClientLimits {
    /// The time for the headers, and again for the body or for each chunk of a file.
    pub deadline: Duration,
    pub connections_max: usize,
    /// The largest uploaded file.
    pub file_max_bytes: usize,
}

impl Default for ClientLimits {
    fn default() -> Self {
        Self {
            deadline: CALLER_DEADLINE,
            connections_max: CONNECTIONS_MAX,
            file_max_bytes: IMPORT_MAX_BYTES,
        }
    }
}

/// The URL of the gateway, if the node has one.
#[derive(Default)]
pub struct GatewayUrl(pub OnceLock<String>);

/// The control socket, bound. It is removed when this is dropped.
#[derive(Debug)]
pub struct Socket {
    listener: Listener,
    gone: Arc<Notify>,
}

impl Socket {
    /// Binds the socket for its owner alone. A socket that a crash left is replaced, which is safe
    /// because the caller holds the home's lock.
    ///
    /// # Errors
    /// If the path is too long for a socket, or the system refuses to bind it.
    pub fn bind(path: &Path) -> Result<Self, Failure> {
        allod_data_folder::init::check_socket_path(path)?;

        let listener = Listener::bind(path).map_err(|error| Failure::io(path, &error))?;
        Ok(Self {
            listener,
            gone: Arc::default(),
        })
    }

    /// Returns the signal that makes the server bind the socket again after its file was deleted.
    #[must_use]
    pub fn deleted_signal(&self) -> Arc<Notify> {
        Arc::clone(&self.gone)
    }

    async fn accept(&mut self) -> io::Result<local_socket::Stream> {
        loop {
            tokio::select! {
                accepted = self.listener.accept() => return accepted,
                () = self.gone.notified() => self.rebind(),
            }
        }
    }

    /// Binds the socket again after its file was deleted. A failure is only logged.
    fn rebind(&mut self) {
        match Self::bind(self.path()) {
            Ok(mut rebound) => {
                tracing::warn!("the control socket was gone, and is there again");
                rebound.gone = self.deleted_signal();
                *self = rebound;
            }
            Err(failure) => tracing::debug!(id = failure.id, "the control socket is gone"),
        }
    }

    /// The socket's path.
    #[must_use]
    pub fn path(&self) -> &Path {
        self.listener.path()
    }
}

/// Answers the user `owner` until `stopping` says so, then gives open requests a moment to finish.
pub async fn serve(
    socket: Socket,
    owner: User,
    router: Router,
    limits: ClientLimits,
    stopping: watch::Receiver<bool>,
) {
    let incoming = stream::unfold(socket, |mut socket| async move {
        let accepted = socket.accept().await;
        Some((accepted, socket))
    });
    let mut warnings = LogLimiter::default();
    let stop = wait_for_flag(stopping.clone());

    let serve = move |stream| {
        if local_socket::peer_user(&stream).as_ref() != Some(&owner) {
            if let Some(times) = warnings.record_occurrence() {
                tracing::warn!(times, "a caller of another user was cut off");
            }
            return reject_other_user(stream, limits).boxed();
        }

        let router = router.clone();
        let answer = move |request| handle_request(request, router.clone(), limits);
        serve_connection(
            stream,
            limits.deadline,
            wait_for_flag(stopping.clone()),
            answer,
        )
        .boxed()
    };
    accept_connections(incoming, limits.connections_max, stop, serve).await;
}

/// The transport by which the daemon's own page calls the router.
pub fn internal_transport(router: Router, stopping: watch::Receiver<bool>) -> Direct {
    Direct::new(COMPUTER, stopping, move |mut request| {
        request
            .extensions_mut()
            .insert(super::gate::InternalRequest);
        // The page's bodies are already in memory, so they can't be slow.
        body::read_body_and_route(
            request,
            router.clone(),
            IMPORT_MAX_BYTES,
            std::future::pending,
        )
        .boxed()
    })
}

/// Answers another user with `403 Forbidden`, without reading the request.
async fn reject_other_user(mut stream: local_socket::Stream, limits: ClientLimits) {
    let error = error_json(&NodeRefusal::OtherUser {}.into());
    let body = serde_json::to_string(&error).expect("an error's JSON has string keys only");
    let head = "HTTP/1.1 403 Forbidden\r\ncontent-type: application/json\r\nconnection: close\r\n";
    let response = format!("{head}content-length: {}\r\n\r\n{body}", body.len());

    // A client drops an answer that comes before its request, and one whose connection is reset.
    let exchange = async {
        let _ = stream.read(&mut [0; 1]).await?;
        stream.write_all(response.as_bytes()).await?;
        stream.shutdown().await?;
        tokio::io::copy(&mut stream, &mut tokio::io::sink()).await
    };
    let _ = tokio::time::timeout(limits.deadline, exchange).await;
}

/// Reads the body of a request, and passes both to the router.
pub async fn handle_request(
    request: Request<Incoming>,
    router: Router,
    limits: ClientLimits,
) -> Response {
    let too_slow = || {
        sleep(limits.deadline).map(|()| {
            NodeRefusal::TooSlow {
                seconds: limits.deadline.as_secs(),
            }
            .into()
        })
    };
    body::read_body_and_route(
        request.map(Body::new),
        router,
        limits.file_max_bytes,
        too_slow,
    )
    .await
}

#[cfg(test)]
mod tests {
    use std::{fs, os::unix::fs::PermissionsExt};

    use super::*;

    #[test]
    fn a_socket_is_its_owners_alone_and_its_path_fits_a_sockets_name() {
        let outside = tempfile::tempdir().unwrap();
        let runtime = tokio::runtime::Builder::new_current_thread()
            .enable_all()
            .build()
            .unwrap();
        let _inside = runtime.enter();
        let path = outside.path().join("control.sock");
        let socket = Socket::bind(&path).unwrap();
        assert_eq!(
            fs::metadata(socket.path()).unwrap().permissions().mode() & 0o777,
            0o600
        );

        let room = local_socket::PATH_MAX_BYTES - outside.path().as_os_str().len() - 1;
        assert!(Socket::bind(&outside.path().join("s".repeat(room))).is_ok());
        let failure = Socket::bind(&outside.path().join("s".repeat(room + 1))).unwrap_err();
        assert_eq!(failure.id, "node-socket-path-too-long");
    }
}
