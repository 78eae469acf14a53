//! Sends HTTP requests with ureq, which uses the system's root certificates and resolver.

use std::{io::Read, sync::Arc, time::Duration};

use ureq::{
    Agent,
    config::{Config, ConfigBuilder},
    http::Uri,
    tls::{RootCerts, TlsConfig},
    typestate::AgentScope,
    unversioned::{
        resolver::{DefaultResolver, ResolvedSocketAddrs, Resolver},
        transport::{DefaultConnector, NextTimeout},
    },
};

use crate::http_client::{Reach, WebError, is_public};

const REDIRECTS_MAX: usize = 3;

/// Whether a client uses the proxy that the system's settings name.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SystemProxy {
    Use,
    Ignore,
}

impl From<ureq::Error> for WebError {
    fn from(error: ureq::Error) -> Self {
        match error {
            ureq::Error::StatusCode(status) => Self::Status(status),
            ureq::Error::BadUri(_) => Self::NotAllowed,
            _ => Self::Unreachable,
        }
    }
}

/// Fetches the body at `url`. `max_bytes` counts the bytes after decompression.
///
/// # Errors
/// A [`WebError`] if the address is not allowed, the server is unreachable, answers with an error
/// or redirects to another host, or the body is over `max_bytes`.
pub async fn get(
    url: &str,
    max_bytes: u64,
    timeout: Duration,
    reach: Reach,
) -> Result<Vec<u8>, WebError> {
    get_with_redirect_origins(url, &[], max_bytes, timeout, reach).await
}

/// Like [`get`], but also follows a redirect to one of `redirect_origins`, such as
/// `https://files.example`.
pub(super) async fn get_with_redirect_origins(
    url: &str,
    redirect_origins: &[&str],
    max_bytes: u64,
    timeout: Duration,
    reach: Reach,
) -> Result<Vec<u8>, WebError> {
    let origins: Vec<String> = redirect_origins
        .iter()
        .map(|origin| (*origin).to_owned())
        .collect();
    let uri: Uri = url.parse().map_err(|_| WebError::NotAllowed)?;
    run_blocking(timeout, move || {
        fetch(uri, &origins, max_bytes, timeout, reach)
    })
    .await
}

/// Runs a request on the blocking thread pool. A timeout or a panic counts as unreachable.
async fn run_blocking<T: Send + 'static>(
    timeout: Duration,
    request: impl FnOnce() -> Result<T, WebError> + Send + 'static,
) -> Result<T, WebError> {
    match tokio::time::timeout(timeout, tokio::task::spawn_blocking(request)).await {
        Ok(Ok(result)) => result,
        _ => Err(WebError::Unreachable),
    }
}

/// Fetches a body, and follows redirects within its origin or to one of `redirect_origins`. Plain
/// HTTP is allowed only on this machine.
fn fetch(
    mut uri: Uri,
    redirect_origins: &[String],
    max_bytes: u64,
    timeout: Duration,
    reach: Reach,
) -> Result<Vec<u8>, WebError> {
    let is_local = matches!(uri.host(), Some("localhost" | "127.0.0.1" | "[::1]"));
    let mut origin = match (uri.scheme_str(), uri.authority()) {
        (Some("https"), Some(host)) => format!("https://{host}"),
        (Some("http"), Some(host)) if is_local && reach == Reach::Any => format!("http://{host}"),
        _ => return Err(WebError::NotAllowed),
    };
    let proxy = if is_local {
        SystemProxy::Ignore
    } else {
        SystemProxy::Use
    };
    let agent = build_agent(timeout, reach, proxy);

    for _ in 0..=REDIRECTS_MAX {
        let response = agent.get(&uri).call()?;
        if !response.status().is_redirection() {
            return read_limited(response.into_body().into_reader(), max_bytes);
        }

        let location = response
            .headers()
            .get("location")
            .and_then(|location| location.to_str().ok())
            .unwrap_or_default();
        if let Some(other) = redirect_origins
            .iter()
            .find(|other| location.starts_with(&format!("{other}/")))
        {
            origin.clone_from(other);
        }

        let path = location.strip_prefix(&origin).unwrap_or(location);
        if !path.starts_with('/') || path.starts_with("//") {
            break;
        }

        uri = format!("{origin}{path}")
            .parse()
            .map_err(|_| WebError::Redirected)?;
    }
    Err(WebError::Redirected)
}

fn read_limited(body: impl Read, max_bytes: u64) -> Result<Vec<u8>, WebError> {
    let mut bytes = Vec::new();
    body.take(max_bytes + 1)
        .read_to_end(&mut bytes)
        .map_err(|_| WebError::Unreachable)?;
    if bytes.len() as u64 > max_bytes {
        return Err(WebError::TooLarge);
    }
    Ok(bytes)
}

/// Unsubscribes at `url` as RFC 8058 says: one POST with a fixed body, and no redirect. A stranger
/// chose the address, so it must be within [`Reach::PublicOnly`].
///
/// # Errors
/// [`WebError::NotAllowed`] unless `url` is a public HTTPS address, and [`WebError::Redirected`]
/// for a redirect. Otherwise, if the server is unreachable or answers with an error.
pub async fn post_one_click(url: &str, timeout: Duration) -> Result<(), WebError> {
    let uri = url
        .parse()
        .ok()
        .filter(|uri: &Uri| uri.scheme_str() == Some("https"))
        .ok_or(WebError::NotAllowed)?;

    run_blocking(timeout, move || {
        let request = build_agent(timeout, Reach::PublicOnly, SystemProxy::Ignore).post(uri);
        let response = request.send_form([("List-Unsubscribe", "One-Click")])?;
        if response.status().is_redirection() {
            return Err(WebError::Redirected);
        }
        Ok(())
    })
    .await
}

/// Builds a blocking client that follows no redirect. With [`Reach::PublicOnly`] it rejects private
/// addresses as a bad URI, and never uses a proxy.
#[must_use]
pub fn build_agent(timeout: Duration, reach: Reach, proxy: SystemProxy) -> Agent {
    let mut config = base_config(timeout);
    if proxy == SystemProxy::Ignore || reach == Reach::PublicOnly {
        // A proxy would resolve the name itself, where its addresses cannot be checked.
        config = config.proxy(None);
    }
    Agent::with_parts(config.build(), DefaultConnector::default(), reach)
}

/// Like [`build_agent`], but every request goes through this proxy, which also resolves the names.
/// `None` if its URL is unusable.
pub(super) fn build_proxied_agent(timeout: Duration, proxy: &str) -> Option<Agent> {
    // With plain `socks5`, our own name server would learn which host is asked.
    let proxy = ureq::Proxy::new(&proxy.replacen("socks5://", "socks5h://", 1)).ok()?;
    Some(Agent::with_parts(
        base_config(timeout).proxy(Some(proxy)).build(),
        DefaultConnector::default(),
        Reach::Any,
    ))
}

fn base_config(timeout: Duration) -> ConfigBuilder<AgentScope> {
    let tls = TlsConfig::builder()
        .root_certs(RootCerts::PlatformVerifier)
        .unversioned_rustls_crypto_provider(
            Arc::new(rustls::crypto::aws_lc_rs::default_provider()),
        );
    Config::builder()
        .tls_config(tls.build())
        .timeout_global(Some(timeout))
        .max_redirects(0)
        .user_agent("allod")
}

/// The addresses that are checked are the ones that are dialled, so a second DNS answer changes
/// nothing.
impl Resolver for Reach {
    fn resolve(
        &self,
        uri: &Uri,
        config: &Config,
        timeout: NextTimeout,
    ) -> Result<ResolvedSocketAddrs, ureq::Error> {
        let addresses = DefaultResolver::default().resolve(uri, config, timeout)?;
        if *self == Self::PublicOnly && !addresses.iter().all(|address| is_public(address.ip())) {
            return Err(ureq::Error::BadUri("the address is not public".to_owned()));
        }
        Ok(addresses)
    }
}

#[cfg(test)]
mod tests {
    use std::{
        io::{BufRead, BufReader, Write},
        net::TcpListener,
    };

    use super::*;

    const PATIENCE: Duration = Duration::from_secs(60);

    #[tokio::test]
    async fn an_answer_is_capped_and_comes_from_the_host_that_was_asked() {
        let listener = TcpListener::bind("127.0.0.1:0").unwrap();
        let port = listener.local_addr().unwrap().port();
        std::thread::spawn(move || {
            for mut stream in listener.incoming().flatten() {
                let lines = BufReader::new(&stream).lines().map_while(Result::ok);
                let head: Vec<_> = lines.take_while(|line| !line.is_empty()).collect();
                let status = match head[0].split(' ').nth(1).unwrap() {
                    "/file" => "200 OK".to_owned(),
                    "/here" => "302 Found\r\nlocation: /file".to_owned(),
                    "/away" => format!("302 Found\r\nlocation: http://localhost:{port}/file"),
                    _ => "404 Not Found".to_owned(),
                };
                let answer = format!(
                    "HTTP/1.1 {status}\r\nconnection: close\r\ncontent-length: 5\r\n\r\nhello"
                );
                stream.write_all(answer.as_bytes()).unwrap();
            }
        });

        for (path, cap, expected) in [
            ("here", 5, Ok(b"hello".to_vec())),
            ("file", 4, Err(WebError::TooLarge)),
            ("away", 5, Err(WebError::Redirected)),
            ("gone", 5, Err(WebError::Status(404))),
        ] {
            assert_eq!(
                get(
                    &format!("http://127.0.0.1:{port}/{path}"),
                    cap,
                    PATIENCE,
                    Reach::Any
                )
                .await,
                expected
            );
        }

        let away = format!("http://127.0.0.1:{port}/away");
        let named = format!("http://localhost:{port}");
        assert_eq!(
            get_with_redirect_origins(&away, &[&named], 5, PATIENCE, Reach::Any).await,
            Ok(b"hello".to_vec())
        );
        assert_eq!(
            get_with_redirect_origins(&away, &["http://localhost"], 5, PATIENCE, Reach::Any).await,
            Err(WebError::Redirected)
        );
    }

    #[tokio::test]
    async fn a_strangers_address_never_leads_into_the_local_network() {
        for url in [
            "https://localhost:1/",
            "https://127.0.0.2:1/",
            "http://127.0.0.1:1/",
            "/etc/passwd",
        ] {
            assert_eq!(
                get(url, 1, PATIENCE, Reach::PublicOnly).await,
                Err(WebError::NotAllowed),
                "{url}"
            );
            assert_eq!(
                post_one_click(url, PATIENCE).await,
                Err(WebError::NotAllowed),
                "{url}"
            );
        }

        for local in [
            "10.1.1.1",
            "169.254.169.254",
            "100.64.0.1",
            "::ffff:192.168.1.1",
            "fd00::1",
            "64:ff9b::a00:1",
        ] {
            assert!(!is_public(local.parse().unwrap()), "{local}");
        }
        assert!(
            ["93.184.216.34", "2a01:e0c::1"]
                .iter()
                .all(|public| is_public(public.parse().unwrap()))
        );
    }
}
