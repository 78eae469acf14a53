//! The client of the control API, which sends HTTP requests with JSON through a [`Transport`].
//!
//! [`Client::call`] takes any operation of [`allod_api`], and returns its typed answer or a
//! [`ClientError`]. The command line uses the home's Unix socket, and the page calls its node
//! through [`Direct`]. Every request has a timeout. A stream ([`Events`], [`Download`]) times out
//! only if the node falls silent.
//!
//! ```
//! use allod_api::ListGrants;
//! use allod_client::{Client, ClientError};
//!
//! let home = tempfile::tempdir()?;
//! let client = Client::new(home.path());
//!
//! let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
//! match runtime.block_on(client.call(ListGrants::new().peer("bakery"))) {
//!     Ok(grants) => println!("{} grants", grants.items.len()),
//!     // No node runs in this empty home.
//!     Err(error) => assert!(matches!(error, ClientError::NotRunning)),
//! }
//! # Ok::<(), std::io::Error>(())
//! ```

#![deny(missing_docs)]

mod direct;
#[cfg(not(target_arch = "wasm32"))]
pub mod first_visit;
#[cfg(not(target_arch = "wasm32"))]
mod socket;
#[cfg(not(target_arch = "wasm32"))]
pub mod staff;

use std::{
    collections::VecDeque,
    fmt, io,
    sync::{Arc, OnceLock},
    time::Duration,
};

use allod_api::{
    ErrorBody, ErrorJson, EventJson, Items, LOGIN_HEADER, LONG_POLL, PASSPHRASE_FILE_HEADER,
    PASSPHRASE_HEADER, PASSPHRASE_NEEDED, Raw, Request as _, SYSTEM_PROXY_HEADER, Url, Watch,
};
use allod_platform::scheduler::Scheduler;
use allod_protocol::model::refusal::Code;
use allod_text::lang::Lang;
use axum_core::{extract::Request, response::Response};
use bytes::Bytes;
use futures::future::BoxFuture;
use http::{
    header::{ACCEPT, CONTENT_LANGUAGE, CONTENT_TYPE, HOST},
    request::Builder,
};
use http_body_util::{BodyExt, Full, Limited, combinators::UnsyncBoxBody};
use serde::de::DeserializeOwned;
use serde_json::Value;
use zeroize::Zeroizing;

pub use self::direct::Direct;

/// Connecting on one machine is immediate, unless the node hangs.
const CONNECT_DEADLINE: Duration = Duration::from_secs(5);
/// The timeout for an answer, enough for a large removal or a live read. A long poll ends after 25
/// s by itself.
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

/// A request whose answer is JSON.
pub trait JsonRequest: allod_api::Request<Answer: DeserializeOwned + 'static> {}

impl<R: allod_api::Request<Answer: DeserializeOwned + 'static>> JsonRequest for R {}

/// An answer on its way. It is boxed, so that the client's futures are not compiled into each
/// caller's own.
pub type PendingAnswer<'c, A> = BoxFuture<'c, Result<A, ClientError>>;

/// Why a request failed.
#[derive(Debug)]
pub enum ClientError {
    /// No node is running.
    NotRunning,
    /// The socket exists, but connecting failed.
    ConnectFailed(io::Error),
    /// No answer came within this time.
    TimedOut(Duration),
    /// The connection broke, or the response is invalid.
    Broken(String),
    /// The node refused the request with this error object.
    Rejected(Box<ErrorBody>),
}

impl ClientError {
    /// The code of the node's refusal, such as [`Code::Revoked`]. It is `None` if no refusal came,
    /// or if a newer node sent a code that this version does not know.
    #[must_use]
    pub fn code(&self) -> Option<Code> {
        match self {
            Self::Rejected(error) => error.code.known(),
            _ => None,
        }
    }

    /// Whether the node refused only because an assistant is connected.
    #[must_use]
    pub fn needs_passphrase(&self) -> bool {
        matches!(self, Self::Rejected(error) if error.id == PASSPHRASE_NEEDED)
    }
}

impl From<ErrorJson> for ClientError {
    fn from(refusal: ErrorJson) -> Self {
        Self::Rejected(Box::new(refusal.error))
    }
}

impl fmt::Display for ClientError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::NotRunning => f.write_str("The node is not running."),
            Self::ConnectFailed(_) => f.write_str("The node's socket refused the connection."),
            Self::TimedOut(waited) => {
                write!(f, "The node did not answer within {} s.", waited.as_secs())
            }
            Self::Broken(why) => write!(f, "The node's answer could not be read: {why}"),
            Self::Rejected(error) => f.write_str(&error.message),
        }
    }
}

impl std::error::Error for ClientError {
    fn source(&self) -> Option<&(dyn std::error::Error + 'static)> {
        match self {
            Self::ConnectFailed(error) => Some(error),
            _ => None,
        }
    }
}

/// The body of a request.
pub enum Body {
    /// No body.
    None,
    /// A JSON document.
    Json(Value),
    /// A file, streamed.
    Raw(UnsyncBoxBody<Bytes, io::Error>),
}

impl Body {
    /// A file that is in memory.
    pub fn from_bytes(bytes: impl Into<Bytes>) -> Self {
        Self::Raw(
            Full::new(bytes.into())
                .map_err(|never| match never {})
                .boxed_unsync(),
        )
    }
}

/// Carries requests to a node.
pub trait Transport: Send + Sync {
    /// Returns once the response's headers have arrived. Dropping the future cancels the request.
    fn send(&self, request: Request) -> PendingAnswer<'_, Response>;
}

/// A client of one node's control API.
#[derive(Clone)]
pub struct Client {
    scheduler: &'static dyn Scheduler,
    transport: Arc<OnceLock<Box<dyn Transport>>>,
    /// The passphrase in Base64, which is sent with each request.
    passphrase: OnceLock<Zeroizing<String>>,
    is_passphrase_from_file: bool,
    /// The language in which values are typed.
    lang: Lang,
    /// The id of the login for which it calls.
    login: Option<String>,
    /// The caller's proxy variables, encoded.
    system_proxy: Option<Zeroizing<String>>,
}

impl Client {
    /// A client that sends its requests through this transport.
    #[doc(hidden)]
    #[must_use]
    pub fn with_transport(
        scheduler: &'static dyn Scheduler,
        transport: impl Transport + 'static,
    ) -> Self {
        let client = Self::detached(scheduler);
        client.attach(transport);
        client
    }

    /// A client in the node's own process. Its requests fail as not running until
    /// [`Client::attach`] is called.
    #[doc(hidden)]
    #[must_use]
    pub fn detached(scheduler: &'static dyn Scheduler) -> Self {
        Self {
            scheduler,
            transport: Arc::default(),
            passphrase: OnceLock::new(),
            is_passphrase_from_file: false,
            lang: Lang::English,
            login: None,
            system_proxy: None,
        }
    }

    /// Connects a client that has no transport yet, and all its clones.
    #[doc(hidden)]
    pub fn attach(&self, transport: impl Transport + 'static) {
        self.transport.get_or_init(|| Box::new(transport));
    }

    /// Sends this passphrase with each further request. Clones that were made before do not.
    pub fn set_passphrase(&self, passphrase: &str) {
        self.passphrase
            .get_or_init(|| Zeroizing::new(data_encoding::BASE64.encode(passphrase.as_bytes())));
    }

    /// The same client, which tells the node whether the passphrase in its request was read from a
    /// file.
    #[doc(hidden)]
    #[must_use]
    pub fn with_passphrase_from_file(&self, from_file: bool) -> Self {
        Self {
            is_passphrase_from_file: from_file,
            ..self.clone()
        }
    }

    /// The same client, which tells the node that typed values are in this language.
    #[must_use]
    pub fn with_lang(self, lang: Lang) -> Self {
        Self { lang, ..self }
    }

    /// The same client, whose requests are those of the employee with this login.
    #[must_use]
    pub fn with_login(self, login: Option<String>) -> Self {
        Self { login, ..self }
    }

    /// The same client, which passes these encoded proxy variables on to the node.
    #[doc(hidden)]
    #[must_use]
    pub fn with_system_proxy(self, variables: String) -> Self {
        Self {
            system_proxy: Some(Zeroizing::new(variables)),
            ..self
        }
    }

    /// Sends a request, and parses its answer.
    ///
    /// # Errors
    /// See [`ClientError`]. The timeout is 90 seconds.
    pub fn call<R: JsonRequest>(&self, request: R) -> PendingAnswer<'_, R::Answer> {
        self.call_within(request, ANSWER_DEADLINE)
    }

    /// Like [`Client::call`], with another timeout.
    pub fn call_within<R: JsonRequest>(
        &self,
        request: R,
        deadline: Duration,
    ) -> PendingAnswer<'_, R::Answer> {
        let call = request.to_call();
        let body = call.body.map_or(Body::None, Body::Json);
        let answer = self.fetch_body(call.method, call.url, body, deadline);
        parse_body(answer, call.parse)
    }

    /// Fetches all pages of a listing.
    ///
    /// # Errors
    /// That of the first page that fails.
    pub fn list_all<T: DeserializeOwned + Send + 'static>(
        &self,
        request: impl allod_api::Request<Answer = Items<T>>,
    ) -> PendingAnswer<'_, Vec<T>> {
        self.list_at_least(usize::MAX, request)
    }

    /// Like [`Client::list_all`], but stops after the page with which it has `count` items.
    pub fn list_at_least<T: DeserializeOwned + Send + 'static>(
        &self,
        count: usize,
        request: impl allod_api::Request<Answer = Items<T>>,
    ) -> PendingAnswer<'_, Vec<T>> {
        let call = request.to_call();
        Box::pin(async move {
            let mut items = Vec::new();
            let mut after = None::<String>;
            loop {
                let page = call.to_call().page(1_000, after.as_deref());
                let page = self.call(page).await?;
                items.extend(page.items);
                after = page.next;

                if after.is_none() || items.len() >= count {
                    return Ok(items);
                }
            }
        })
    }

    /// Like [`Client::call`], for a request whose body is a file. The timeout is
    /// one hour.
    pub fn upload<R: JsonRequest>(&self, request: R, file: Body) -> PendingAnswer<'_, R::Answer> {
        let call = request.to_call();
        let answer = self.fetch_body(call.method, call.url, file, IMPORT_DEADLINE);
        parse_body(answer, call.parse)
    }

    /// Sends any request. An empty answer is `null`.
    pub fn call_raw<A: DeserializeOwned>(
        &self,
        method: &str,
        url: Url,
        body: Body,
        deadline: Duration,
    ) -> PendingAnswer<'_, A> {
        let answer = self.fetch_body(method, url, body, deadline);
        Box::pin(async { serde_json::from_slice(&answer.await?).map_err(broken) })
    }

    /// Sends a request, and reads the whole body of its answer before the deadline.
    fn fetch_body(
        &self,
        method: &str,
        url: Url,
        body: Body,
        deadline: Duration,
    ) -> PendingAnswer<'_, Bytes> {
        let builder = Request::builder().method(method);
        let answer = async move { read_json_body(self.send(builder, &url, body).await?).await };
        Box::pin(async move {
            self.scheduler
                .timeout(deadline, answer)
                .await
                .ok_or(ClientError::TimedOut(deadline))?
        })
    }

    /// Opens the stream of events, from now on or after the event with the id `last_id`.
    ///
    /// If the node no longer has all events after that id, the stream begins with
    /// [`EventKind::Missed`](allod_api::EventKind::Missed). A program that keeps a copy passes
    /// [`Event::NONE_YET`] the first time, and so reads everything when it gets that event.
    ///
    /// # Errors
    /// The node does not open the stream within five seconds, or refuses to.
    pub async fn watch(&self, last_id: Option<&str>) -> Result<Events, ClientError> {
        let url = Watch::new().to_call().url;
        let mut builder = Request::builder().header(ACCEPT, "text/event-stream");
        if let Some(id) = last_id {
            builder = builder.header("last-event-id", id);
        }

        let body = self.open_stream(builder, &url, CONNECT_DEADLINE).await?;
        Ok(Events {
            body,
            parser: EventParser::default(),
            ready: VecDeque::new(),
        })
    }

    /// Begins to download a file from the node.
    ///
    /// # Errors
    /// The node refuses the request, or does not begin to answer within an hour.
    pub async fn download(
        &self,
        request: impl allod_api::Request<Answer = Raw>,
    ) -> Result<Download, ClientError> {
        self.open_stream(
            Request::builder(),
            &request.to_call().url,
            DOWNLOAD_DEADLINE,
        )
        .await
    }

    /// Sends a request, and waits for its headers until the deadline.
    async fn open_stream(
        &self,
        builder: Builder,
        url: &Url,
        deadline: Duration,
    ) -> Result<Download, ClientError> {
        let opened = self
            .scheduler
            .timeout(deadline, self.send(builder, url, Body::None))
            .await;
        Ok(Download {
            response: opened.ok_or(ClientError::TimedOut(deadline))??,
            scheduler: self.scheduler,
        })
    }

    /// Sends one request. A refusal comes back as an error.
    async fn send(&self, builder: Builder, url: &Url, body: Body) -> Result<Response, ClientError> {
        let mut builder = builder.uri(url.as_str()).header(HOST, "allod");
        if let Some(passphrase) = self.passphrase.get() {
            builder = builder.header(PASSPHRASE_HEADER, passphrase.as_str());
        }
        if let Some(login) = &self.login {
            builder = builder.header(LOGIN_HEADER, login);
        }
        if let Some(variables) = &self.system_proxy {
            builder = builder.header(SYSTEM_PROXY_HEADER, variables.as_str());
        }
        if self.is_passphrase_from_file {
            builder = builder.header(PASSPHRASE_FILE_HEADER, "true");
        }

        let body = match body {
            Body::None => axum_core::body::Body::empty(),
            Body::Json(json) => {
                builder = builder
                    .header(CONTENT_TYPE, "application/json")
                    .header(CONTENT_LANGUAGE, self.lang.as_str());
                json.to_string().into()
            }
            Body::Raw(body) => axum_core::body::Body::new(body),
        };

        let transport = self.transport.get().ok_or(ClientError::NotRunning)?;
        let response = transport.send(builder.body(body).map_err(broken)?).await?;
        let status = response.status();
        if status.is_success() {
            return Ok(response);
        }

        let refusal = serde_json::from_slice::<ErrorJson>(&read_json_body(response).await?);
        match refusal {
            Ok(refusal) => Err(refusal.into()),
            Err(_) => Err(broken(status)),
        }
    }
}

/// Parses an untyped answer into the type of its operation.
///
/// # Errors
/// [`ClientError::Broken`] if the answer does not fit that type.
pub fn parse_answer<T: DeserializeOwned>(answer: Value) -> Result<T, ClientError> {
    // Answers are always parsed from bytes, so that each type is compiled for one deserialiser.
    serde_json::from_slice(answer.to_string().as_bytes()).map_err(broken)
}

fn parse_body<A: 'static>(
    body: PendingAnswer<'_, Bytes>,
    parse: fn(&[u8]) -> serde_json::Result<A>,
) -> PendingAnswer<'_, A> {
    Box::pin(async move { parse(&body.await?).map_err(broken) })
}

fn broken(why: impl ToString) -> ClientError {
    ClientError::Broken(why.to_string())
}

/// The body of a response, with `null` for an empty one.
async fn read_json_body(response: Response) -> Result<Bytes, ClientError> {
    let bytes = Limited::new(response.into_body(), ANSWER_MAX_BYTES)
        .collect()
        .await
        .map_err(broken)?
        .to_bytes();
    Ok(if bytes.is_empty() {
        Bytes::from_static(b"null")
    } else {
        bytes
    })
}

/// A file that is being downloaded from the node.
pub struct Download {
    response: Response,
    scheduler: &'static dyn Scheduler,
}

impl Download {
    /// One header of the response.
    #[must_use]
    pub fn header(&self, name: &str) -> Option<&str> {
        self.response.headers().get(name)?.to_str().ok()
    }

    /// The rest of the file, as the body of another response. That one breaks off if this one does.
    pub fn into_body(self) -> axum_core::body::Body {
        self.response.into_body()
    }

    /// Returns the next chunk, or `None` once the file is complete.
    ///
    /// # Errors
    /// The connection breaks, or nothing arrives for a minute.
    pub async fn next(&mut self) -> Result<Option<Bytes>, ClientError> {
        loop {
            let frame = self
                .scheduler
                .timeout(STREAM_SILENCE, self.response.frame())
                .await;
            let Some(frame) = frame.ok_or(ClientError::TimedOut(STREAM_SILENCE))? else {
                return Ok(None);
            };
            if let Ok(chunk) = frame.map_err(broken)?.into_data() {
                return Ok(Some(chunk));
            }
        }
    }
}

/// One event of a stream.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Event {
    /// The id after which [`Client::watch`] can resume.
    pub id: String,
    /// What happened. The kind of a newer node's event may be [unknown](allod_api::Word::Unknown).
    pub data: EventJson,
    /// The same as the node sent it, with any members that this version doesn't know.
    pub json: Value,
}

impl Event {
    /// The id for a watcher that has handled no event yet. Its stream begins with `missed`.
    pub const NONE_YET: &str = "0";

    fn parse(frame: Frame) -> Result<Self, ClientError> {
        let json: Value = serde_json::from_str(&frame.data).map_err(broken)?;
        Ok(Self {
            id: frame.id.unwrap_or_else(|| Self::NONE_YET.to_owned()),
            data: parse_answer(json.clone())?,
            json,
        })
    }
}

/// A stream of events.
pub struct Events {
    body: Download,
    parser: EventParser,
    ready: VecDeque<Frame>,
}

impl Events {
    /// Removes and returns the events that have already arrived.
    ///
    /// # Errors
    /// One of them is no event.
    pub fn take_buffered(&mut self) -> Result<Vec<Event>, ClientError> {
        self.ready.drain(..).map(Event::parse).collect()
    }

    /// Returns the next event, or `None` once the stream has ended or broken off.
    ///
    /// # Errors
    /// Nothing arrives for a minute, a line is longer than 1 MiB, or what arrives is no event.
    pub async fn next(&mut self) -> Result<Option<Event>, ClientError> {
        while self.ready.is_empty() {
            match self.body.next().await {
                Ok(Some(bytes)) => self.parser.feed(&bytes, &mut self.ready)?,
                Ok(None) | Err(ClientError::Broken(_)) => break,
                Err(error) => return Err(error),
            }
        }
        self.ready.pop_front().map(Event::parse).transpose()
    }
}

/// A server-sent event whose data is still text.
#[derive(Debug, PartialEq, Eq)]
struct Frame {
    id: Option<String>,
    data: String,
}

/// An incremental parser of server-sent events. Each line is a field, and an empty line ends an
/// event.
#[derive(Default)]
struct EventParser {
    line: Vec<u8>,
    id: Option<String>,
    data: Option<String>,
}

impl EventParser {
    /// Parses the next bytes of the stream, and adds the events that they complete to `ready`.
    fn feed(&mut self, bytes: &[u8], ready: &mut VecDeque<Frame>) -> Result<(), ClientError> {
        for &byte in bytes {
            if byte == b'\n' {
                let line = std::mem::take(&mut self.line);
                let line = String::from_utf8_lossy(&line);
                ready.extend(self.parse_line(line.trim_end_matches('\r')));
            } else if self.line.len() < LINE_MAX_BYTES {
                self.line.push(byte);
            } else {
                return Err(broken("an event without end"));
            }
        }
        Ok(())
    }

    /// Parses one line. Returns the event that it ends, if any.
    fn parse_line(&mut self, line: &str) -> Option<Frame> {
        if line.is_empty() {
            let data = self.data.take()?;
            return Some(Frame {
                id: self.id.clone(),
                data,
            });
        }

        let (field, value) = line.split_once(':').unwrap_or((line, ""));
        let value = value.strip_prefix(' ').unwrap_or(value);
        match field {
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
        None
    }
}

#[cfg(test)]
mod tests {
    use allod_api::DeliveryJson;

    use super::*;

    #[test]
    fn an_answer_that_does_not_fit_its_type_is_an_error() {
        assert!(
            parse_answer::<DeliveryJson>(serde_json::json!({ "peer": "acme", "state": "queued" }))
                .is_ok()
        );
        assert!(matches!(
            parse_answer::<DeliveryJson>(serde_json::json!({ "peer": "acme" })),
            Err(ClientError::Broken(_))
        ));
    }

    #[test]
    fn what_a_name_holds_never_changes_the_path_or_the_query() {
        let url = Url::new("/v1/peers")
            .segment("a/b c?é")
            .literal_segment("forget")
            .with_param("from", "x&y=z#");
        assert_eq!(
            url.as_str(),
            "/v1/peers/a%2Fb%20c%3F%C3%A9/forget?from=x%26y%3Dz%23"
        );
    }

    #[test]
    fn events_come_out_whole_however_the_bytes_are_cut() {
        let stream = b": hello\n\nid: 7\nevent: granted\ndata: {\"a\":1}\n\nid: 8\ndata: one\r\ndata:two\r\n\r\n";
        for cut in 1..stream.len() {
            let mut lines = EventParser::default();
            let mut ready = VecDeque::new();
            for piece in stream.chunks(cut) {
                lines.feed(piece, &mut ready).unwrap();
            }
            assert_eq!(
                ready,
                [
                    Frame {
                        id: Some("7".into()),
                        data: "{\"a\":1}".into()
                    },
                    Frame {
                        id: Some("8".into()),
                        data: "one\ntwo".into()
                    }
                ],
                "cut after {cut}"
            );
        }
    }

    #[test]
    fn an_event_of_a_later_version_is_passed_on() {
        let data = r#"{"event":"of_2031","at":"2031-01-01T00:00:00Z","peer":"acme","moon":1}"#;
        let frame = Frame {
            id: Some("a.1".into()),
            data: data.into(),
        };
        let event = Event::parse(frame).unwrap();
        assert_eq!(event.data.event, allod_api::Word::Unknown("of_2031".into()));
        assert_eq!(event.data.peer.as_deref(), Some("acme"));
        assert_eq!(event.json["moon"], 1);
    }

    #[test]
    fn an_event_without_end_is_refused_before_it_fills_the_memory() {
        let mut lines = EventParser::default();
        let mut ready = VecDeque::new();
        let result =
            (0..=LINE_MAX_BYTES / 1024).try_for_each(|_| lines.feed(&[b'x'; 1024], &mut ready));
        assert!(matches!(result, Err(ClientError::Broken(_))));
    }
}
