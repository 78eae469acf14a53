//! Opens a tunnel through a proxy, by HTTP's `CONNECT` or by SOCKS.
//!
//! The proxy looks up the host's name, so our own name server does not learn it. hyper-util's
//! tunnel is not used: it hides why a proxy refused, and loses a mail server's early greeting.

use http::Uri;
use hyper_util::client::proxy::matcher::{Intercept, Matcher};
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio_socks::{
    Error as SocksError,
    tcp::{Socks4Stream, Socks5Stream},
};

use crate::{Cause, Stream};

/// The largest head of an answer to `CONNECT`. Squid's refusals have about 400 bytes.
const HEAD_MAX_BYTES: usize = 8 << 10;
const HEADERS_MAX: usize = 64;

/// A proxy, with its login if it has one.
#[derive(Clone)]
pub struct Proxy(pub(crate) Intercept);

impl Proxy {
    /// Parses a URL such as `socks5://ana:secret@127.0.0.1:9050`.
    #[must_use]
    pub fn parse(url: &str) -> Option<Self> {
        // The library ends a login at its first `@`, but a password may hold one.
        let in_login = url.matches('@').count().saturating_sub(1);
        let url = url.replacen('@', "%40", in_login);
        // It knows the schemes of SOCKS only in lower case.
        let url = match url.split_once("://") {
            Some((scheme, rest)) => format!("{}://{rest}", scheme.to_ascii_lowercase()),
            None => url,
        };

        let any_host = Uri::from_static("https://any.invalid");
        let proxy = Matcher::builder()
            .all(url)
            .build_lossy()
            .intercept(&any_host);
        proxy.map(Self).filter(|proxy| !proxy.host().is_empty())
    }

    /// Its URL without the login, which may be shown.
    #[must_use]
    pub fn address(&self) -> String {
        format!(
            "{}://{}",
            self.scheme(),
            authority(self.host(), self.port())
        )
    }

    fn scheme(&self) -> &str {
        self.0.uri().scheme_str().unwrap_or_default()
    }

    pub(crate) fn host(&self) -> &str {
        let host = self.0.uri().host().unwrap_or_default();
        host.trim_matches(['[', ']'])
    }

    pub(crate) fn port(&self) -> u16 {
        self.0.uri().port_u16().unwrap_or(match self.scheme() {
            "http" => 80,
            "https" => 443,
            _ => 1080,
        })
    }

    /// Whether both have the same address and the same login.
    pub(crate) fn is_same_as(&self, other: &Self) -> bool {
        self.0.uri() == other.0.uri()
            && self.0.basic_auth() == other.0.basic_auth()
            && self.0.raw_auth() == other.0.raw_auth()
    }

    pub(crate) fn uses_tls(&self) -> bool {
        self.scheme() == "https"
    }

    /// Turns a connection to the proxy into a tunnel to this host.
    pub(crate) async fn tunnel(
        &self,
        stream: Stream,
        host: &str,
        port: u16,
    ) -> Result<Stream, Cause> {
        if matches!(self.scheme(), "http" | "https") {
            return self.tunnel_by_http(stream, host, port).await;
        }
        let tunnel = self.tunnel_by_socks(stream, host, port).await;
        tunnel.map_err(|error| socks_cause(&error))
    }

    /// Begins to speak SOCKS, as far as that goes without a host. Version 4 has no such beginning.
    pub(crate) async fn greet(&self, mut stream: Stream) -> Result<(), Cause> {
        if self.scheme().starts_with("socks4") {
            return Ok(());
        }

        // The version, and the number and the list of our methods: 0 is none, and 2 a password.
        let greeting: &[u8] = match self.0.raw_auth() {
            Some(_) => &[5, 2, 0, 2],
            None => &[5, 1, 0],
        };
        let broken = |_| Cause::ProxyUnreachable;
        stream.write_all(greeting).await.map_err(broken)?;
        let mut answer = [0; 2];
        stream.read_exact(&mut answer).await.map_err(broken)?;
        match answer {
            [5, method] if greeting[2..].contains(&method) => Ok(()),
            [5, _] => Err(Cause::ProxyLogin),
            _ => Err(Cause::ProxyUnreachable),
        }
    }

    async fn tunnel_by_http(
        &self,
        mut stream: Stream,
        host: &str,
        port: u16,
    ) -> Result<Stream, Cause> {
        // A line break in a name would add a header of its own.
        if !host.bytes().all(|byte| byte.is_ascii_graphic()) {
            return Err(Cause::Lookup);
        }

        let target = authority(host, port);
        let login = match self.0.basic_auth().and_then(|login| login.to_str().ok()) {
            Some(login) => format!("Proxy-Authorization: {login}\r\n"),
            None => String::new(),
        };
        let request = format!("CONNECT {target} HTTP/1.1\r\nHost: {target}\r\n{login}\r\n");

        let broken = |_| Cause::ProxyUnreachable;
        stream.write_all(request.as_bytes()).await.map_err(broken)?;
        stream.flush().await.map_err(broken)?;

        match read_status(&mut stream).await {
            Some(200..300) => Ok(stream),
            Some(401 | 407) => Err(Cause::ProxyLogin),
            Some(500..) => Err(Cause::BeyondProxy),
            Some(_) => Err(Cause::ProxyRefused),
            None => Err(Cause::ProxyUnreachable),
        }
    }

    async fn tunnel_by_socks(
        &self,
        stream: Stream,
        host: &str,
        port: u16,
    ) -> Result<Stream, SocksError> {
        let target = (host, port);
        if self.scheme().starts_with("socks4") {
            let tunnel = Socks4Stream::connect_with_socket(stream, target).await?;
            return Ok(tunnel.into_inner());
        }

        let tunnel = match self.0.raw_auth() {
            Some((user, password)) => {
                Socks5Stream::connect_with_password_and_socket(stream, target, user, password)
                    .await?
            }
            None => Socks5Stream::connect_with_socket(stream, target).await?,
        };
        Ok(tunnel.into_inner())
    }
}

/// Reads the head of an HTTP answer, and returns its status. It reads byte by byte, since all that
/// follows the head comes from the host.
async fn read_status(stream: &mut Stream) -> Option<u16> {
    let mut head = Vec::new();
    while !head.ends_with(b"\n\r\n") && !head.ends_with(b"\n\n") {
        if head.len() >= HEAD_MAX_BYTES {
            return None;
        }
        head.push(stream.read_u8().await.ok()?);
    }

    let mut headers = [httparse::EMPTY_HEADER; HEADERS_MAX];
    let mut response = httparse::Response::new(&mut headers);
    response.parse(&head).ok()?;
    response.code
}

const fn socks_cause(error: &SocksError) -> Cause {
    match error {
        SocksError::NoAcceptableAuthMethods
        | SocksError::UnknownAuthMethod
        | SocksError::AuthorizationRequired
        | SocksError::InvalidAuthValues(_)
        | SocksError::PasswordAuthFailure(_) => Cause::ProxyLogin,
        SocksError::ConnectionNotAllowedByRuleset
        | SocksError::CommandNotSupported
        | SocksError::AddressTypeNotSupported => Cause::ProxyRefused,
        SocksError::GeneralSocksServerFailure
        | SocksError::NetworkUnreachable
        | SocksError::HostUnreachable
        | SocksError::ConnectionRefused
        | SocksError::TtlExpired => Cause::BeyondProxy,
        _ => Cause::ProxyUnreachable,
    }
}

/// A host with its port, as a URL has them.
pub(crate) fn authority(host: &str, port: u16) -> String {
    if host.contains(':') {
        format!("[{host}]:{port}")
    } else {
        format!("{host}:{port}")
    }
}
