//! Sends HTTP requests with hyper, over the connections that a [`Connector`] opens.

use std::{
    error::Error,
    io::Read,
    sync::{Arc, Mutex},
    task::{Context, Poll},
    time::Duration,
};

use allod_connect::{Cause, ConnectError, Connector, Stream, failures, network};
use bytes::Bytes;
use data_encoding::BASE64;
use flate2::read::MultiGzDecoder;
use http::{HeaderValue, Request, Response, Uri, header};
use http_body_util::{BodyExt, Full};
use hyper::body::Incoming;
use hyper_util::{
    client::legacy::Client,
    rt::{TokioExecutor, TokioIo, TokioTimer},
};
use tokio::{sync::watch, time::timeout};

use crate::{
    http_client::{Connection, HttpCall, Route, WebError, host_and_port},
    system::{BoxFuture, locked},
};

/// The time for all paths to a server, with TLS. It ends before a call to a relay does.
const CONNECT_TIMEOUT: Duration = Duration::from_secs(12);
/// How long an unused connection is kept. A router may forget a quiet one after 30 seconds.
const IDLE_MAX: Duration = Duration::from_secs(15);
/// The unused connections to one server that are kept.
const IDLE_CONNECTIONS_MAX: usize = 8;

type Pool = Client<Dialler, Full<Bytes>>;

/// Makes calls by one route. They reuse their sockets, and follow no redirect.
pub struct HttpClient {
    dialler: Dialler,
    /// The open connections, with the count of the network's changes at which they were made.
    pool: Mutex<Option<(u64, Pool)>>,
    is_shut_down: watch::Sender<bool>,
}

impl HttpClient {
    #[must_use]
    pub fn new(route: Route) -> Self {
        Self {
            dialler: Dialler(Arc::new(Connector::new(route))),
            pool: Mutex::default(),
            is_shut_down: watch::Sender::new(false),
        }
    }

    /// Returns the answer, whatever its status is. Dropping the call closes its connection.
    ///
    /// # Errors
    /// [`WebError::NotAllowed`] if the host is outside the route's reach, and
    /// [`WebError::Unreachable`] without a whole answer in time. [`failures`] then has the cause.
    pub async fn call(&self, call: HttpCall) -> Result<Response<Vec<u8>>, WebError> {
        let (host, port) = host_and_port(call.request.uri()).ok_or(WebError::NotAllowed)?;
        let exchange = Box::pin(self.exchange(call.request, call.answer_max_bytes));
        let mut is_shut_down = self.is_shut_down.subscribe();
        let outcome = tokio::select! {
            biased;
            _ = is_shut_down.wait_for(|is_shut_down| *is_shut_down) => {
                return Err(WebError::Unreachable);
            }
            outcome = timeout(call.timeout, exchange) => outcome,
        };

        let outcome = outcome.unwrap_or(Err(WebError::Unreachable));
        if outcome.is_ok() {
            failures::record(&host, port, None);
        } else if failures::last(&host, port).is_none() {
            failures::record(&host, port, Some(ConnectError::new(Cause::Broken, "")));
        }
        outcome
    }

    async fn exchange(
        &self,
        request: Request<Option<Vec<u8>>>,
        max_bytes: u64,
    ) -> Result<Response<Vec<u8>>, WebError> {
        let sent = self.current_pool().request(with_usual_headers(request));
        let response = sent.await.map_err(|error| {
            let cause = error.source().and_then(|cause| cause.downcast_ref());
            match cause.map(|cause: &ConnectError| cause.cause) {
                Some(Cause::NotPublic) => WebError::NotAllowed,
                _ => WebError::Unreachable,
            }
        })?;

        let (head, body) = response.into_parts();
        let mut bytes = read_body(body, max_bytes).await?;
        let encoding = head.headers.get(header::CONTENT_ENCODING);
        if encoding.is_some_and(|encoding| encoding == "gzip") && !bytes.is_empty() {
            bytes = decompress(&bytes, max_bytes)?;
        }
        Ok(Response::from_parts(head, bytes))
    }

    /// The connections that were made since the network last changed.
    fn current_pool(&self) -> Pool {
        let changes = network::changes();
        let mut kept = locked(&self.pool);
        kept.take_if(|(made_at, _)| *made_at != changes);

        let (_, pool) = kept.get_or_insert_with(|| {
            let pool = Client::builder(TokioExecutor::new())
                .pool_timer(TokioTimer::new())
                .pool_idle_timeout(IDLE_MAX)
                .pool_max_idle_per_host(IDLE_CONNECTIONS_MAX)
                .build(self.dialler.clone());
            (changes, pool)
        });
        pool.clone()
    }
}

impl Connection for HttpClient {
    fn send(&self, call: HttpCall) -> BoxFuture<'_, Result<(u16, Vec<u8>), WebError>> {
        Box::pin(async move {
            let response = self.call(call).await?;
            Ok((response.status().as_u16(), response.into_body()))
        })
    }

    fn shut_down(&self) {
        self.is_shut_down.send_replace(true);
        locked(&self.pool).take();
    }
}

/// Opens the connections of a pool.
#[derive(Clone)]
struct Dialler(Arc<Connector>);

impl tower::Service<Uri> for Dialler {
    type Response = TokioIo<Stream>;
    type Error = ConnectError;
    type Future = BoxFuture<'static, Result<Self::Response, ConnectError>>;

    fn poll_ready(&mut self, _: &mut Context<'_>) -> Poll<Result<(), ConnectError>> {
        Poll::Ready(Ok(()))
    }

    fn call(&mut self, uri: Uri) -> Self::Future {
        let connector = Arc::clone(&self.0);
        Box::pin(async move {
            let (host, port) = host_and_port(&uri).expect("`HttpClient::call` has checked it");
            let stream = if uri.scheme_str() == Some("http") {
                connector.connect(&host, port, CONNECT_TIMEOUT).await?
            } else {
                connector.connect_tls(&host, port, CONNECT_TIMEOUT).await?
            };
            Ok(TokioIo::new(stream))
        })
    }
}

fn with_usual_headers(request: Request<Option<Vec<u8>>>) -> Request<Full<Bytes>> {
    let (mut head, body) = request.into_parts();
    let headers = &mut head.headers;
    headers.insert(header::USER_AGENT, HeaderValue::from_static("allod"));
    headers.insert(header::ACCEPT, HeaderValue::from_static("*/*"));
    let gzip = HeaderValue::from_static("gzip");
    headers.entry(header::ACCEPT_ENCODING).or_insert(gzip);
    // hyper leaves it out for an empty body, and push services insist on it.
    if let Some(body) = &body {
        headers.insert(header::CONTENT_LENGTH, body.len().into());
    }
    if let Some(login) = login_in(&head.uri) {
        headers.entry(header::AUTHORIZATION).or_insert(login);
    }
    Request::from_parts(head, Full::from(body.unwrap_or_default()))
}

/// The user name and password in a URL, as the value of `Authorization`.
fn login_in(uri: &Uri) -> Option<HeaderValue> {
    let (login, _) = uri.authority()?.as_str().rsplit_once('@')?;
    let (user, password) = login.split_once(':').unwrap_or((login, ""));
    let encoded = BASE64.encode(format!("{user}:{password}").as_bytes());
    format!("Basic {encoded}").try_into().ok()
}

/// Reads a body up to `max_bytes`, and does not wait for the rest.
async fn read_body(mut body: Incoming, max_bytes: u64) -> Result<Vec<u8>, WebError> {
    let max_bytes = usize::try_from(max_bytes).unwrap_or(usize::MAX);
    let mut bytes = Vec::new();
    while bytes.len() < max_bytes
        && let Some(frame) = body.frame().await
    {
        if let Some(data) = frame.map_err(|_| WebError::Unreachable)?.data_ref() {
            bytes.extend_from_slice(data);
        }
    }
    bytes.truncate(max_bytes);
    Ok(bytes)
}

fn decompress(compressed: &[u8], max_bytes: u64) -> Result<Vec<u8>, WebError> {
    let mut bytes = Vec::new();
    MultiGzDecoder::new(compressed)
        .take(max_bytes)
        .read_to_end(&mut bytes)
        .map_err(|_| WebError::Unreachable)?;
    Ok(bytes)
}

#[cfg(test)]
mod tests {
    use std::io::Write;

    use flate2::{Compression, write::GzEncoder};
    use tokio::{
        io::{AsyncReadExt, AsyncWriteExt},
        net::{TcpListener, TcpStream},
    };

    use super::*;
    use crate::http_client::Reach;

    #[tokio::test]
    async fn a_call_carries_its_urls_login_and_a_compressed_answer_is_capped_as_it_unpacks() {
        let (listener, client, call) = server_and_call().await;
        let server = async {
            let (mut caller, head) = accept_request(&listener).await;
            let mut packed = GzEncoder::new(Vec::new(), Compression::best());
            packed.write_all(&[7; 100_000]).unwrap();
            let packed = packed.finish().unwrap();
            let answer = format!(
                "HTTP/1.1 200 OK\r\ncontent-encoding: gzip\r\ncontent-length: {}\r\n\r\n",
                packed.len()
            );
            caller.write_all(answer.as_bytes()).await.unwrap();
            caller.write_all(&packed).await.unwrap();
            head
        };

        let (head, answer) = tokio::join!(server, client.send(call));
        assert_eq!(answer, Ok((200, vec![7; 1_000])));
        assert!(head.contains("content-length: 0\r\n"), "{head}");
        assert!(head.contains(&BASE64.encode(b"ana:secret")), "{head}");
    }

    #[tokio::test]
    async fn shutting_down_ends_a_call_that_waits_at_both_ends() {
        let (listener, client, call) = server_and_call().await;
        let server = async {
            let (mut caller, _) = accept_request(&listener).await;
            client.shut_down();
            caller.read_u8().await
        };

        let (further, answer) = tokio::join!(server, client.send(call));
        assert!(further.is_err());
        assert_eq!(answer, Err(WebError::Unreachable));
    }

    async fn server_and_call() -> (TcpListener, HttpClient, HttpCall) {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let url = format!("http://ana:secret@{}/", listener.local_addr().unwrap());
        let call = HttpCall {
            request: Request::post(url).body(Some(Vec::new())).unwrap(),
            timeout: Duration::from_secs(3_600),
            answer_max_bytes: 1_000,
        };
        (listener, HttpClient::new(Route::Direct(Reach::Any)), call)
    }

    async fn accept_request(listener: &TcpListener) -> (TcpStream, String) {
        let (mut caller, _) = listener.accept().await.unwrap();
        let mut head = Vec::new();
        while !head.ends_with(b"\r\n\r\n") {
            head.push(caller.read_u8().await.unwrap());
        }
        (caller, String::from_utf8(head).unwrap())
    }
}
