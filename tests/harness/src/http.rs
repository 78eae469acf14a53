//! The tests' HTTP client, for TCP and Unix sockets.
//!
//! It follows no redirect, uses no proxy and adds no header but the body's length, so a test can
//! forge all others. A [`Connection`] is asynchronous, a [`Client`] blocks, and [`Http`] adds what
//! a browser would send.

use std::{
    io,
    net::TcpStream,
    os::unix::net::UnixStream,
    path::Path,
    sync::{Arc, LazyLock, mpsc},
    time::Duration,
};

use http_body_util::{BodyExt, Full};
use hyper::{Request, body::Bytes, client::conn::http1};
use hyper_util::rt::TokioIo;
use tokio::{
    io::{AsyncRead, AsyncWrite},
    runtime::{Builder, Runtime},
    sync::Mutex,
};

use super::control::Response;

/// Drives every [`Client`]. It has its own thread, because a caller may be inside another runtime.
static RUNTIME: LazyLock<Runtime> = LazyLock::new(|| {
    Builder::new_multi_thread()
        .worker_threads(1)
        .enable_all()
        .build()
        .expect("a thread starts")
});

/// Builds a request from a call such as `GET /v1/feed`, and headers with one `name: value` a line.
///
/// # Panics
/// When it is malformed.
#[must_use]
pub fn request(call: &str, headers: &str, body: impl AsRef<[u8]>) -> Request<Full<Bytes>> {
    let (method, target) = call.split_once(' ').expect("a method and a target");
    let body = Bytes::copy_from_slice(body.as_ref());
    let mut builder = Request::builder()
        .method(method)
        .uri(target)
        .header("content-length", body.len());
    for line in headers.lines() {
        let (name, value) = line.split_once(':').expect("a name and a value");
        builder = builder.header(name, value.trim());
    }
    builder.body(Full::new(body)).expect(call)
}

/// One connection that is kept alive, on the caller's runtime.
pub struct Connection(http1::SendRequest<Full<Bytes>>);

impl Connection {
    /// Speaks HTTP over a connected stream.
    pub async fn over(
        stream: impl AsyncRead + AsyncWrite + Send + Unpin + 'static,
    ) -> io::Result<Self> {
        let (sender, connection) = http1::handshake(TokioIo::new(stream))
            .await
            .map_err(io::Error::other)?;
        tokio::spawn(connection);
        Ok(Self(sender))
    }

    /// The whole answer, whatever its status. An event stream has no end, so only its head is read.
    pub async fn call(&mut self, request: Request<Full<Bytes>>) -> io::Result<Response> {
        self.0.ready().await.map_err(io::Error::other)?;
        let (parts, incoming) = self
            .0
            .send_request(request)
            .await
            .map_err(io::Error::other)?
            .into_parts();

        let mut head = format!("{:?} {}\r\n", parts.version, parts.status);
        for (name, value) in &parts.headers {
            head += &format!("{name}: {}\r\n", String::from_utf8_lossy(value.as_bytes()));
        }
        let body = if head.contains("content-type: text/event-stream") {
            Bytes::new()
        } else {
            incoming
                .collect()
                .await
                .map_err(io::Error::other)?
                .to_bytes()
        };
        Ok(Response {
            status: parts.status.as_u16(),
            head,
            body: String::from_utf8_lossy(&body).into_owned(),
        })
    }
}

/// A blocking [`Connection`]. An answer that is not whole in time fails with
/// [`io::ErrorKind::TimedOut`].
pub struct Client {
    connection: Arc<Mutex<Connection>>,
    timeout: Duration,
}

impl Client {
    /// Connects to `HOST:PORT`.
    pub fn tcp(address: &str, timeout: Duration) -> io::Result<Self> {
        let stream = TcpStream::connect(address)?;
        stream.set_nodelay(true)?;
        stream.set_nonblocking(true)?;
        let opening = Pending::spawn(async move {
            Connection::over(tokio::net::TcpStream::from_std(stream)?).await
        });
        Ok(Self {
            connection: Arc::new(Mutex::new(opening.wait()?)),
            timeout,
        })
    }

    /// Connects to a Unix socket.
    pub fn unix(socket: &Path, timeout: Duration) -> io::Result<Self> {
        let stream = UnixStream::connect(socket)?;
        stream.set_nonblocking(true)?;
        let opening = Pending::spawn(async move {
            Connection::over(tokio::net::UnixStream::from_std(stream)?).await
        });
        Ok(Self {
            connection: Arc::new(Mutex::new(opening.wait()?)),
            timeout,
        })
    }

    /// Sends a [`request`], and waits for its answer.
    pub fn call(&self, call: &str, headers: &str, body: impl AsRef<[u8]>) -> io::Result<Response> {
        self.send(call, headers, body).wait()
    }

    /// Sends a [`request`] in the background.
    pub fn send(&self, call: &str, headers: &str, body: impl AsRef<[u8]>) -> Pending<Response> {
        let request = request(call, headers, body);
        let connection = Arc::clone(&self.connection);
        let timeout = self.timeout;
        Pending::spawn(async move {
            let mut connection = connection.lock().await;
            tokio::time::timeout(timeout, connection.call(request)).await?
        })
    }
}

/// The result of work that goes on in the background.
pub struct Pending<T>(mpsc::Receiver<io::Result<T>>);

impl<T: Send + 'static> Pending<T> {
    fn spawn(work: impl Future<Output = io::Result<T>> + Send + 'static) -> Self {
        let (sender, receiver) = mpsc::sync_channel(1);
        RUNTIME.spawn(async move { sender.send(work.await) });
        Self(receiver)
    }

    /// Blocks until the work is done.
    pub fn wait(self) -> io::Result<T> {
        self.0.recv().map_err(io::Error::other)?
    }
}

/// A connection that stays open, as a browser's does.
pub struct Http {
    host: String,
    client: Client,
    /// What the server set last.
    pub cookie: String,
    /// Further headers of each request, each with its line ending.
    pub headers: String,
}

impl Http {
    /// Connects to `NAME:PORT` on this machine.
    pub fn to(host: &str) -> io::Result<Self> {
        let port = host.rsplit(':').next().unwrap_or_default();
        let client = Client::tcp(&format!("127.0.0.1:{port}"), Duration::from_secs(120))?;
        Ok(Self {
            host: host.to_owned(),
            client,
            cookie: String::new(),
            headers: String::new(),
        })
    }

    /// Follows a one-time link of the page.
    pub fn from_login_link(link: &str) -> Self {
        let (host, path) = link
            .trim_start_matches("http://")
            .split_once('/')
            .expect("a link");
        let mut http = Self::to(host).expect("the page listens");
        http.get(&format!("/{path}"));
        http
    }

    /// A screen. A connection that the server has closed is made again.
    pub fn get(&mut self, path: &str) -> Response {
        self.send("GET", path, "").unwrap_or_else(|_| {
            self.client = Self::to(&self.host).expect("it listens").client;
            self.send("GET", path, "").expect("it answers")
        })
    }

    /// Sends a form of the page with the token that stands on `screen`.
    pub fn submit(&mut self, screen: &str, path: &str, form: &str) -> Response {
        let screen = self.get(screen).body;
        let token = screen
            .split_once("token=")
            .and_then(|(_, rest)| rest.split('"').next())
            .expect("a form");
        self.send("POST", &format!("{path}?token={token}"), form)
            .expect("it answers")
    }

    /// One request, with JSON, a form, or files between lines of `--part` as its body.
    pub fn send(&mut self, method: &str, path: &str, body: &str) -> io::Result<Response> {
        let Self {
            host,
            cookie,
            headers,
            client,
        } = &*self;
        let kind = match body {
            _ if body.starts_with('{') => "application/json",
            _ if body.starts_with("--part") => "multipart/form-data; boundary=part",
            _ => "application/x-www-form-urlencoded",
        };
        let headers = format!(
            "host: {host}\norigin: http://{host}\ncookie: {cookie}\n{headers}content-type: {kind}"
        );
        let response = client.call(&format!("{method} {path}"), &headers, body)?;

        if let Some(cookie) = response
            .head
            .lines()
            .find_map(|line| line.strip_prefix("set-cookie: "))
        {
            self.cookie = cookie.split(';').next().unwrap_or_default().to_owned();
        }
        Ok(response)
    }
}
