//! The client of the control API, which sends HTTP and JSON over the home's Unix socket.
//!
//! Each request gets its own connection, so that none waits on one that the node has closed meanwhile. Every request
//! has a timeout. A stream (`/v1/watch`) times out only if the node's keep-alives stop.
//!
//! The modules have what the page and the command line both do around a request, such as reading the files to import.

pub mod assistants;
pub mod companies;
pub mod failure;
pub mod files;
pub mod first_visit;
pub mod imports;
pub mod insights;
pub mod lease;
pub mod letters;
pub mod node;
pub mod payments;
pub mod shards;

use std::{
    collections::VecDeque,
    io,
    path::{Path, PathBuf},
    sync::{Arc, OnceLock},
    time::Duration,
};

use allod_api::{
    Call, ErrorBody, ErrorJson, PASSPHRASE_FILE_HEADER, PASSPHRASE_HEADER, PASSPHRASE_NEEDED, Raw, Request as _, Url,
    Watch,
};
use allod_core::daemon::{SOCKET, limits::LONG_POLL};
use allod_gateway::shards::Shards;
use allod_messages::Lang;
use allod_platform::local_socket;
use allod_protocol::model::refusal::Code;
use futures::future::BoxFuture;
use http_body_util::{BodyExt, Full, Limited, combinators::UnsyncBoxBody};
use hyper::{
    Request, Response, StatusCode,
    body::{Bytes, Incoming},
    client::conn::http1,
    header::{ACCEPT, CONTENT_LANGUAGE, CONTENT_TYPE, HOST},
    http::request::Builder,
};
use hyper_util::rt::TokioIo;
use serde::de::DeserializeOwned;
use serde_json::Value;
use tokio::{
    io::{AsyncRead, AsyncWrite, DuplexStream},
    sync::mpsc,
    time::{sleep, timeout},
};
use zeroize::Zeroizing;

use self::failure::error_json;

/// Connecting on one machine is immediate, unless the node hangs.
const CONNECT_DEADLINE: Duration = Duration::from_secs(5);
/// The pause before another attempt when the socket's backlog is full.
const BACKLOG_PAUSE: Duration = Duration::from_millis(20);
/// The timeout for an answer, enough for a large removal or a live read. A long poll ends after 25 s by itself.
pub const ANSWER_DEADLINE: Duration = Duration::from_secs(90);
// The client must not time out during a long poll.
const _: () = assert!(LONG_POLL.as_secs() < ANSWER_DEADLINE.as_secs());
/// The timeout for an import, enough for the largest file.
pub const IMPORT_DEADLINE: Duration = Duration::from_secs(3_600);
/// The timeout for the first byte of a download, enough for a backup of the largest home.
const DOWNLOAD_DEADLINE: Duration = IMPORT_DEADLINE;
/// The longest silence on a stream. The node sends something at least every 15 s.
const STREAM_SILENCE: Duration = Duration::from_secs(60);
/// The largest answer, many times a page of a thousand values of the usual size.
const ANSWER_MAX_BYTES: usize = 512 * 1024 * 1024;
/// The longest line of a stream. An event names paths, never values.
const LINE_MAX_BYTES: usize = 1024 * 1024;
/// The buffer of an in-memory connection, about as large as a socket's.
const INSIDE_BUFFER_BYTES: usize = 256 * 1024;

/// A request whose answer is JSON.
pub trait Typed: allod_api::Request<Answer: DeserializeOwned + 'static> {}

impl<R: allod_api::Request<Answer: DeserializeOwned + 'static>> Typed for R {}

/// An answer on its way. It is boxed, so that the client's futures are not compiled into each caller's own.
pub type Pending<'c, A> = BoxFuture<'c, Result<A, ClientError>>;

/// Why a request failed.
#[derive(Debug)]
pub enum ClientError {
    /// Nobody listens on the socket.
    NotRunning,
    /// The socket exists, but connecting failed.
    Refused(io::Error),
    /// No answer came within this time.
    Silent(Duration),
    /// The connection broke, or the response is invalid.
    Broken(String),
    /// The node refused the request with this error object.
    Answered(Box<ErrorBody>),
}

impl ClientError {
    /// Whether the node refused only because an assistant is connected.
    #[must_use]
    pub fn wants_passphrase(&self) -> bool {
        matches!(self, Self::Answered(error) if error.id == PASSPHRASE_NEEDED)
    }
}

/// The body of a request.
pub enum Body {
    None,
    Json(Value),
    /// A file, streamed.
    Raw(UnsyncBoxBody<Bytes, io::Error>),
}

#[derive(Clone)]
enum Way {
    Socket(PathBuf),
    /// In memory from the node's own process, once the node has started.
    Inside(Arc<OnceLock<mpsc::Sender<DuplexStream>>>),
    /// From a node to the writer of a shard.
    Shard(Arc<Shards>, u8),
}

trait Stream: AsyncRead + AsyncWrite + Send + Unpin {}

impl<T: AsyncRead + AsyncWrite + Send + Unpin> Stream for T {}

impl Way {
    async fn send(&self, request: Request<axum::body::Body>) -> Result<Response<Incoming>, ClientError> {
        let stream: Box<dyn Stream> = match self {
            Self::Socket(socket) => Box::new(Self::open(socket).await?),
            Self::Inside(node) => {
                let (ours, theirs) = tokio::io::duplex(INSIDE_BUFFER_BYTES);
                node.get().ok_or(ClientError::NotRunning)?.send(theirs).await.map_err(|_| ClientError::NotRunning)?;
                Box::new(ours)
            }
            Self::Shard(shards, shard) => {
                let away = |failure| ClientError::Answered(Box::new(error_json(&failure).error));
                return shards.control(*shard, request).await.map_err(away);
            }
        };
        let (mut sender, connection) = http1::handshake(TokioIo::new(stream)).await.map_err(broken)?;
        tokio::spawn(connection);
        sender.send_request(request).await.map_err(broken)
    }

    async fn open(socket: &Path) -> Result<local_socket::Stream, ClientError> {
        timeout(CONNECT_DEADLINE, connect(socket)).await.map_err(|_| ClientError::Silent(CONNECT_DEADLINE))?.map_err(
            |error| match error.kind() {
                io::ErrorKind::NotFound | io::ErrorKind::ConnectionRefused | io::ErrorKind::NotADirectory => {
                    ClientError::NotRunning
                }
                _ => ClientError::Refused(error),
            },
        )
    }
}

/// A client of one node's control API.
#[derive(Clone)]
pub struct Client {
    way: Way,
    /// The passphrase in Base64, which is sent with each request.
    passphrase: OnceLock<Zeroizing<String>>,
    from_file: bool,
    /// The language in which values are typed.
    lang: Lang,
    scope: shards::Scope,
}

impl Client {
    /// The client of the node in that home.
    #[must_use]
    pub fn new(home: &Path) -> Self {
        Self::at(home.join(SOCKET))
    }

    /// The client of this socket.
    #[must_use]
    pub fn at(socket: PathBuf) -> Self {
        Self::by(Way::Socket(socket))
    }

    /// A client inside the daemon. Its requests fail as not running until [`Client::attach`] is called.
    #[must_use]
    pub fn inside() -> Self {
        Self::by(Way::Inside(Arc::default()))
    }

    /// A node's client of the writer of a shard. It reaches only the routes that concern customers.
    #[must_use]
    pub fn of_shard(shards: &Arc<Shards>, shard: u8) -> Self {
        Self::by(Way::Shard(Arc::clone(shards), shard))
    }

    fn by(way: Way) -> Self {
        Self {
            way,
            passphrase: OnceLock::new(),
            from_file: false,
            lang: Lang::English,
            scope: shards::Scope::default(),
        }
    }

    /// Connects a client inside the daemon, and all its clones.
    pub fn attach(&self, callers: mpsc::Sender<DuplexStream>) {
        if let Way::Inside(node) = &self.way {
            node.get_or_init(|| callers);
        }
    }

    /// Sends this passphrase with each further request. Clones that were made before do not.
    pub fn prove(&self, passphrase: &str) {
        self.passphrase.get_or_init(|| Zeroizing::new(data_encoding::BASE64.encode(passphrase.as_bytes())));
    }

    /// The same client, which tells the node whether the passphrase in its request was read from a file.
    #[must_use]
    pub fn having_read_a_file(&self, from_file: bool) -> Self {
        Self { from_file, ..self.clone() }
    }

    /// The same client, which tells the node that typed values are in this language.
    #[must_use]
    pub fn speaking(self, lang: Lang) -> Self {
        Self { lang, ..self }
    }

    /// Sends a request, and reads its answer.
    pub fn call<R: Typed>(&self, request: R) -> Pending<'_, R::Answer> {
        self.call_within(request, ANSWER_DEADLINE)
    }

    /// The same with another timeout.
    pub fn call_within<R: Typed>(&self, request: R, deadline: Duration) -> Pending<'_, R::Answer> {
        let Call { method, url, body, .. } = request.to_call();
        self.exchange(method, url, body.map_or(Body::None, Body::Json), deadline)
    }

    /// Sends a request whose body is a file.
    pub fn upload<R: Typed>(&self, request: R, file: Body) -> Pending<'_, R::Answer> {
        let Call { method, url, .. } = request.to_call();
        self.exchange(method, url, file, IMPORT_DEADLINE)
    }

    /// Sends any request, such as one that is passed on. An empty answer is `null`.
    pub fn exchange<A: DeserializeOwned>(
        &self,
        method: &str,
        url: Url,
        body: Body,
        deadline: Duration,
    ) -> Pending<'_, A> {
        let answer = self.answer(Request::builder().method(method), url, body, deadline);
        Box::pin(async { serde_json::from_slice(&answer.await?).map_err(broken) })
    }

    fn answer(&self, builder: Builder, url: Url, body: Body, deadline: Duration) -> Pending<'_, Bytes> {
        let answer = async move { json_text(self.send(builder, &url, body).await?).await };
        Box::pin(async move { timeout(deadline, answer).await.unwrap_or(Err(ClientError::Silent(deadline))) })
    }

    /// Opens the stream of events. It resumes after the event `last`, if the node still has that. A large
    /// import may send `missed` instead of an event for each field.
    pub async fn watch(&self, last: Option<&str>) -> Result<Events, ClientError> {
        self.events(&Watch::new().coarse(true).to_call().url, last).await
    }

    /// Opens the stream of events, with one for each field of any import.
    pub async fn watch_all(&self) -> Result<Events, ClientError> {
        self.events(&Watch::new().to_call().url, None).await
    }

    async fn events(&self, url: &Url, last: Option<&str>) -> Result<Events, ClientError> {
        let builder = Request::builder().header(ACCEPT, "text/event-stream");
        let builder = last.iter().fold(builder, |builder, id| builder.header("last-event-id", *id));
        let body = self.stream(builder, url, CONNECT_DEADLINE).await?;
        Ok(Events { body, lines: Lines::default(), ready: VecDeque::new() })
    }

    /// Begins to download a file from the node.
    pub async fn download(&self, request: impl allod_api::Request<Answer = Raw>) -> Result<Download, ClientError> {
        self.stream(Request::builder(), &request.to_call().url, DOWNLOAD_DEADLINE).await
    }

    async fn stream(&self, builder: Builder, url: &Url, deadline: Duration) -> Result<Download, ClientError> {
        let opened = timeout(deadline, self.send(builder, url, Body::None)).await;
        opened.unwrap_or(Err(ClientError::Silent(deadline))).map(Download)
    }

    /// Sends one request. A refusal comes back as an error.
    async fn send(&self, builder: Builder, url: &Url, body: Body) -> Result<Response<Incoming>, ClientError> {
        let mut builder = self.scope.name_in(builder).uri(url.as_str()).header(HOST, "allod");
        if let Some(passphrase) = self.passphrase.get() {
            builder = builder.header(PASSPHRASE_HEADER, passphrase.as_str());
        }
        if self.from_file {
            builder = builder.header(PASSPHRASE_FILE_HEADER, "true");
        }
        let body = match body {
            Body::None => Full::default().map_err(|never| match never {}).boxed_unsync(),
            Body::Json(json) => {
                builder = builder.header(CONTENT_TYPE, "application/json").header(CONTENT_LANGUAGE, self.lang.as_str());
                Full::from(json.to_string()).map_err(|never| match never {}).boxed_unsync()
            }
            Body::Raw(body) => body,
        };
        let response = self.way.send(builder.body(axum::body::Body::new(body)).map_err(broken)?).await?;
        let status = response.status();
        if status.is_success() {
            self.scope.note(response.headers());
            return Ok(response);
        }
        let refusal = serde_json::from_slice::<ErrorJson>(&json_text(response).await?);
        Err(refusal.map_or_else(|_| broken(status), |refusal| ClientError::Answered(Box::new(refusal.error))))
    }
}

/// Connects, and retries while the backlog is full, since that error does not mean that no node runs.
async fn connect(socket: &Path) -> io::Result<local_socket::Stream> {
    loop {
        match local_socket::connect(socket).await {
            Err(error) if error.kind() == io::ErrorKind::WouldBlock => sleep(BACKLOG_PAUSE).await,
            connected => return connected,
        }
    }
}

/// Reads an answer into the route's type. An answer that does not fit is [`ClientError::Broken`].
pub fn read<T: DeserializeOwned>(answer: Value) -> Result<T, ClientError> {
    // Answers are always parsed from bytes, so that each type is compiled for one deserialiser.
    serde_json::from_slice(answer.to_string().as_bytes()).map_err(broken)
}

fn broken(why: impl ToString) -> ClientError {
    ClientError::Broken(why.to_string())
}

/// The body of a response, with `null` for an empty one.
async fn json_text(response: Response<Incoming>) -> Result<Bytes, ClientError> {
    let bytes = Limited::new(response.into_body(), ANSWER_MAX_BYTES).collect().await.map_err(broken)?.to_bytes();
    Ok(if bytes.is_empty() { Bytes::from_static(b"null") } else { bytes })
}

/// A file that is being downloaded from the node.
pub struct Download(Response<Incoming>);

impl Download {
    /// One header of the response.
    #[must_use]
    pub fn header(&self, name: &str) -> Option<&str> {
        self.0.headers().get(name)?.to_str().ok()
    }

    /// The rest of the file, as the body of another response. That one breaks off if this one does.
    pub fn into_body(self) -> axum::body::Body {
        axum::body::Body::new(self.0.into_body())
    }

    /// Returns the next chunk, or `None` once the file is complete.
    pub async fn next(&mut self) -> Result<Option<Bytes>, ClientError> {
        loop {
            let frame = timeout(STREAM_SILENCE, self.0.frame()).await;
            let Some(frame) = frame.map_err(|_| ClientError::Silent(STREAM_SILENCE))? else { return Ok(None) };
            if let Ok(piece) = frame.map_err(broken)?.into_data() {
                return Ok(Some(piece));
            }
        }
    }
}

/// One event of a stream.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Event {
    pub id: Option<String>,
    pub data: String,
}

/// A stream of events.
pub struct Events {
    body: Download,
    lines: Lines,
    ready: VecDeque<Event>,
}

impl Events {
    /// Drops the buffered events, for a caller that reloads everything anyway.
    pub fn forget_ready(&mut self) {
        self.ready.clear();
    }

    /// Returns the next event, or `None` once the stream has ended.
    pub async fn next(&mut self) -> Result<Option<Event>, ClientError> {
        while self.ready.is_empty() {
            match self.body.next().await {
                Ok(Some(bytes)) => self.lines.take(&bytes, &mut self.ready)?,
                Ok(None) | Err(ClientError::Broken(_)) => break,
                Err(silent) => return Err(silent),
            }
        }
        Ok(self.ready.pop_front())
    }
}

/// An incremental parser of server-sent events. Each line is a field, and an empty line ends an event.
#[derive(Default)]
struct Lines {
    line: Vec<u8>,
    id: Option<String>,
    data: Option<String>,
}

impl Lines {
    fn take(&mut self, bytes: &[u8], ready: &mut VecDeque<Event>) -> Result<(), ClientError> {
        for byte in bytes {
            if *byte != b'\n' {
                if self.line.len() >= LINE_MAX_BYTES {
                    return Err(ClientError::Broken("an event without end".to_owned()));
                }
                self.line.push(*byte);
                continue;
            }
            let line = String::from_utf8_lossy(&std::mem::take(&mut self.line)).trim_end_matches('\r').to_owned();
            let (field, value) = line.split_once(':').unwrap_or((line.as_str(), ""));
            let value = value.strip_prefix(' ').unwrap_or(value);
            match field {
                "" if line.is_empty() => {
                    if let Some(data) = self.data.take() {
                        ready.push_back(Event { id: self.id.clone(), data });
                    }
                }
                "id" => self.id = Some(value.to_owned()),
                "data" => match &mut self.data {
                    Some(data) => {
                        data.push('\n');
                        data.push_str(value);
                    }
                    None => self.data = Some(value.to_owned()),
                },
                _ => {}
            }
        }
        Ok(())
    }
}

/// The HTTP status that goes with a code.
pub const fn status(code: Code) -> StatusCode {
    match code {
        Code::Usage | Code::Invalid => StatusCode::BAD_REQUEST,
        Code::TooLarge => StatusCode::PAYLOAD_TOO_LARGE,
        Code::NoGrant | Code::Revoked | Code::Expired | Code::LeaseOver | Code::Declined => StatusCode::FORBIDDEN,
        Code::Unauthorized => StatusCode::UNAUTHORIZED,
        Code::Forbidden | Code::LoginRefused | Code::NeedsOauth | Code::Rejected => StatusCode::FORBIDDEN,
        Code::NotFound => StatusCode::NOT_FOUND,
        Code::Conflict | Code::AlreadyExists => StatusCode::CONFLICT,
        Code::Locked => StatusCode::LOCKED,
        Code::Failed | Code::Damaged | Code::Forked | Code::NotRunning => StatusCode::INTERNAL_SERVER_ERROR,
        Code::Unreachable | Code::Untrusted => StatusCode::GATEWAY_TIMEOUT,
    }
}

#[cfg(test)]
mod tests {
    use allod_api::{DownloadBackup, ShowStatus, ToldJson};
    use tokio::io::{AsyncReadExt, AsyncWriteExt};

    use super::*;

    #[tokio::test]
    async fn half_a_file_is_an_error_and_never_a_file() {
        let home = tempfile::tempdir().unwrap();
        let listener = tokio::net::UnixListener::bind(home.path().join(SOCKET)).unwrap();
        let node = async {
            for end in ["0\r\n\r\n", ""] {
                let (mut caller, _) = listener.accept().await.unwrap();
                // Read the request first, so that closing the connection discards nothing of the answer.
                while !caller.read_u8().await.is_ok_and(|byte| byte == b'\r') {}
                let answer = format!("HTTP/1.1 200 OK\r\ntransfer-encoding: chunked\r\n\r\n4\r\nhalf\r\n{end}");
                caller.write_all(answer.as_bytes()).await.unwrap();
                caller.shutdown().await.unwrap();
            }
        };
        let client = async {
            for is_whole in [true, false] {
                let mut file = Client::new(home.path()).download(DownloadBackup::new()).await.unwrap();
                assert_eq!(file.next().await.unwrap().as_deref(), Some(b"half".as_slice()));
                assert_eq!(file.next().await.is_ok(), is_whole);
            }
        };
        tokio::join!(node, client);
    }

    #[tokio::test]
    async fn what_a_killed_node_left_is_no_node() {
        let home = tempfile::tempdir().unwrap();
        drop(tokio::net::UnixListener::bind(home.path().join(SOCKET)).unwrap());
        let refused = Client::new(home.path()).call(ShowStatus::new()).await.err().unwrap();
        assert!(matches!(refused, ClientError::NotRunning), "{refused:?}");
    }

    #[tokio::test]
    async fn whoever_finds_the_line_full_waits_until_there_is_room() {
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
            caller.write_all(b"HTTP/1.1 200 OK\r\ncontent-length: 2\r\n\r\n{}").await.unwrap();
            caller
        };
        let (client, status) = (Client::new(home.path()), ShowStatus::new().to_call().untyped());
        let (_caller, answer) = tokio::join!(node, client.call(&status));
        assert!(answer.unwrap().is_object());
    }

    #[test]
    fn an_answer_that_does_not_fit_its_type_is_an_error() {
        assert!(read::<ToldJson>(serde_json::json!({ "peer": "acme", "state": "queued" })).is_ok());
        assert!(matches!(read::<ToldJson>(serde_json::json!({ "peer": "acme" })), Err(ClientError::Broken(_))));
    }

    #[test]
    fn what_a_name_holds_never_changes_the_path_or_the_query() {
        let url = Url::new("/v1/peers").part("a/b c?é").word("forget").with("from", "x&y=z#");
        assert_eq!(url.as_str(), "/v1/peers/a%2Fb%20c%3F%C3%A9/forget?from=x%26y%3Dz%23");
    }

    #[test]
    fn events_come_out_whole_however_the_bytes_are_cut() {
        let stream = b": hello\n\nid: 7\nevent: granted\ndata: {\"a\":1}\n\nid: 8\ndata: one\r\ndata:two\r\n\r\n";
        for cut in 1..stream.len() {
            let (mut lines, mut ready) = (Lines::default(), VecDeque::new());
            for piece in stream.chunks(cut) {
                lines.take(piece, &mut ready).unwrap();
            }
            assert_eq!(
                ready,
                [
                    Event { id: Some("7".into()), data: "{\"a\":1}".into() },
                    Event { id: Some("8".into()), data: "one\ntwo".into() }
                ],
                "cut after {cut}"
            );
        }
    }

    #[test]
    fn an_event_without_end_is_refused_before_it_fills_the_memory() {
        let (mut lines, mut ready) = (Lines::default(), VecDeque::new());
        let result = (0..=LINE_MAX_BYTES / 1024).try_for_each(|_| lines.take(&[b'x'; 1024], &mut ready));
        assert!(matches!(result, Err(ClientError::Broken(_))));
    }
}
