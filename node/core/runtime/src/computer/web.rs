//! Fetches files from websites, and unsubscribes at them.

use std::time::Duration;

use http::{Request, Uri, header};

use super::connection::HttpClient;
use crate::http_client::{CrossOriginAnswer, HttpCall, Reach, Route, WebError};

const REDIRECTS_MAX: usize = 3;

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
    let uri: Uri = url.parse().map_err(|_| WebError::NotAllowed)?;
    let fetching = fetch(uri, redirect_origins, max_bytes, timeout, reach);
    let fetched = tokio::time::timeout(timeout, fetching).await;
    fetched.unwrap_or(Err(WebError::Unreachable))
}

/// Fetches a body, and follows redirects within its origin or to one of `redirect_origins`. Plain
/// HTTP is allowed only on this machine.
async fn fetch(
    mut uri: Uri,
    redirect_origins: &[&str],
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
    let client = HttpClient::new(Route::System(reach));

    for _ in 0..=REDIRECTS_MAX {
        let request = Request::get(&uri).body(None);
        let call = HttpCall {
            request: request.map_err(|_| WebError::NotAllowed)?,
            timeout,
            answer_max_bytes: max_bytes + 1,
        };
        let response = client.call(call).await?;
        let status = response.status();
        if status.is_success() {
            let body = response.into_body();
            if body.len() as u64 > max_bytes {
                return Err(WebError::TooLarge);
            }
            return Ok(body);
        }
        if !status.is_redirection() {
            return Err(WebError::Status(status.as_u16()));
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
            origin = (*other).to_owned();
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

/// Fetches the body at a public `url` as a web app at `app_origin` would. It follows no redirect.
pub(super) async fn get_cross_origin(
    url: &str,
    app_origin: &str,
    max_bytes: u64,
    timeout: Duration,
) -> Result<CrossOriginAnswer, WebError> {
    let request = Request::get(url)
        .header(header::ORIGIN, app_origin)
        .body(None);
    let call = HttpCall {
        request: request.map_err(|_| WebError::NotAllowed)?,
        timeout,
        answer_max_bytes: max_bytes + 1,
    };

    let client = HttpClient::new(Route::System(Reach::PublicOnly));
    let (head, body) = client.call(call).await?.into_parts();
    // A browser refuses a header that comes twice.
    let allowed = Vec::from_iter(head.headers.get_all(header::ACCESS_CONTROL_ALLOW_ORIGIN));
    let is_readable = matches!(allowed[..], [origin] if origin == "*" || origin == app_origin);

    match head.status.as_u16() {
        200..300 if body.len() as u64 > max_bytes => Err(WebError::TooLarge),
        200..300 => Ok(CrossOriginAnswer { body, is_readable }),
        300..400 => Err(WebError::Redirected),
        status => Err(WebError::Status(status)),
    }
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

    let request = Request::post(uri)
        .header(header::CONTENT_TYPE, "application/x-www-form-urlencoded")
        .body(Some(b"List-Unsubscribe=One-Click".to_vec()));
    let call = HttpCall {
        request: request.map_err(|_| WebError::NotAllowed)?,
        timeout,
        answer_max_bytes: 0,
    };

    let client = HttpClient::new(Route::System(Reach::PublicOnly));
    match client.call(call).await?.status().as_u16() {
        200..300 => Ok(()),
        300..400 => Err(WebError::Redirected),
        status => Err(WebError::Status(status)),
    }
}

#[cfg(test)]
mod tests {
    use std::{
        io::{BufRead, BufReader, Write},
        net::TcpListener,
    };

    use super::*;
    use crate::http_client::is_public;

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
