//! Sends the requests of a phone's browser to one host, and says why one got no answer.

use std::time::Duration;

use allod_runtime::{
    computer::HttpClient,
    doctor::Check,
    failed_path::{Cause, FailedPath},
    http_client::{HttpCall, Reach, Route, WebError, host_of},
};
use axum::http::{HeaderName, Response, Uri, request};

pub(super) const TIMEOUT: Duration = Duration::from_secs(10);

/// A phone that calls one host.
pub(super) struct Browser {
    /// The name of the check.
    part: &'static str,
    pub(super) host: String,
    /// The host with its port, if the address has one. The findings name it.
    authority: String,
    client: HttpClient,
}

impl Browser {
    /// `proxy` is the one through which the company has chosen to reach this host.
    pub(super) fn new(part: &'static str, url: &str, proxy: Option<Route>) -> Self {
        let host = host_of(url).unwrap_or_default();
        let reach = if is_this_computer(&host) {
            Reach::Any
        } else {
            Reach::PublicOnly
        };
        let client = HttpClient::new(proxy.unwrap_or(Route::System(reach)));
        let authority = url.split('/').nth(2).unwrap_or_default().to_owned();
        Self {
            part,
            host,
            authority,
            client,
        }
    }

    /// Returns an answer of success, with up to `max_bytes` of its body.
    pub(super) async fn send(
        &self,
        request: request::Builder,
        max_bytes: u64,
    ) -> Result<Response<Vec<u8>>, Check> {
        self.send_within(request, max_bytes, TIMEOUT).await
    }

    /// Works like [`Self::send`], for an answer that may take longer.
    pub(super) async fn send_within(
        &self,
        request: request::Builder,
        max_bytes: u64,
        timeout: Duration,
    ) -> Result<Response<Vec<u8>>, Check> {
        let url = request.uri_ref().map(Uri::to_string).unwrap_or_default();
        let response = self.exchange(request, max_bytes, timeout).await?;
        match response.status().as_u16() {
            200..300 => Ok(response),
            300..400 => Err(self.problem("sign-redirected")),
            status => Err(self
                .problem("sign-status")
                .with_text("url", url)
                .with_text("status", status.to_string())),
        }
    }

    /// Returns an answer of any status, with up to `max_bytes` of its body.
    pub(super) async fn exchange(
        &self,
        request: request::Builder,
        max_bytes: u64,
        timeout: Duration,
    ) -> Result<Response<Vec<u8>>, Check> {
        let request = request.body(None);
        let request = request.map_err(|_| self.problem("sign-unanswered"))?;
        let url = request.uri().to_string();
        let call = HttpCall {
            request,
            timeout,
            answer_max_bytes: max_bytes,
        };

        let response = self.client.call(call).await;
        response.map_err(|error| self.problem(why_unanswered(&url, error)))
    }

    pub(super) fn problem(&self, id: &'static str) -> Check {
        Check::problem(self.part, id).with_text("host", &self.authority)
    }

    /// The finding for a host that works. One on this computer works only for a rehearsal.
    pub(super) fn passed(&self, id: &'static str) -> Check {
        let id = if is_this_computer(&self.host) {
            "sign-this-computer"
        } else {
            id
        };
        Check::passed(self.part, id).with_text("host", &self.authority)
    }
}

/// The values of a header, in lower case and joined as a browser joins them.
pub(super) fn header_of<T>(response: &Response<T>, name: HeaderName) -> String {
    let values = response.headers().get_all(name).iter();
    let texts = Vec::from_iter(values.map(|value| String::from_utf8_lossy(value.as_bytes())));
    texts.join(", ").to_lowercase()
}

fn is_this_computer(host: &str) -> bool {
    matches!(host, "localhost" | "127.0.0.1" | "[::1]")
}

fn why_unanswered(url: &str, error: WebError) -> &'static str {
    if error == WebError::NotAllowed {
        return "sign-not-public";
    }
    match FailedPath::to_site(url).map(|path| path.error.cause) {
        Some(Cause::Lookup) => "sign-no-such-host",
        Some(Cause::Certificate) => "sign-certificate",
        _ => "sign-unanswered",
    }
}
