//! Asks the authority when to renew a certificate (ACME Renewal Information, RFC 9773).
//!
//! That is how a relay learns that its certificate is revoked. An authority that does not answer, or
//! has no such advice, changes nothing.

use std::{
    ops::Range,
    time::{Duration, SystemTime},
};

use instant_acme::{Account, CertificateIdentifier};
use rand_core::Rng;
use rustls::pki_types::CertificateDer;
use tokio::time::Instant;

use super::order::open_account;

/// The bounds of the pause between two questions. Let's Encrypt wants at least two a day. The lower one
/// also holds after a renewal, so that no advice can make the relay order without pause.
const PAUSE_MIN: Duration = Duration::from_secs(3_600);
const PAUSE_MAX: Duration = Duration::from_secs(6 * 3_600);

/// What the authority has advised for the certificate in use.
pub(super) struct Advice {
    directory: String,
    account: Option<Account>,
    /// The time within which it wants the renewal.
    window: Option<Range<SystemTime>>,
    /// Where in any window this relay renews, from 0 to 1, so that relays don't all come at once.
    place: f64,
    next_question: Instant,
}

impl Advice {
    pub(super) fn new(directory: &str) -> Self {
        Self {
            directory: directory.to_owned(),
            account: None,
            window: None,
            place: f64::from(allod_platform::rng().next_u32()) / f64::from(u32::MAX),
            next_question: Instant::now(),
        }
    }

    /// Drops the advice for a certificate that was replaced.
    pub(super) fn forget(&mut self) {
        self.window = None;
        self.next_question = Instant::now() + PAUSE_MIN;
    }

    /// How long it is until the advised renewal. It asks the authority if that is due.
    pub(super) async fn until_renewal(&mut self, certificate: &CertificateDer<'_>) -> Duration {
        if Instant::now() >= self.next_question {
            let pause = self.ask(certificate).await.unwrap_or(PAUSE_MAX);
            self.next_question = Instant::now() + pause.clamp(PAUSE_MIN, PAUSE_MAX);
        }

        let Some(Range { start, end }) = self.window else {
            return Duration::MAX;
        };
        let length = end.duration_since(start).unwrap_or_default();
        let renewal = start + length.mul_f64(self.place);
        renewal
            .duration_since(SystemTime::now())
            .unwrap_or_default()
    }

    /// Fetches the window, and returns the pause that the authority asks for.
    async fn ask(&mut self, certificate: &CertificateDer<'_>) -> Option<Duration> {
        let id = CertificateIdentifier::try_from(certificate).ok()?;
        if self.account.is_none() {
            self.account = open_account(&self.directory).await.ok();
        }

        let (info, pause) = self.account.as_ref()?.renewal_info(&id).await.ok()?;
        let window = info.suggested_window;
        self.window = Some(window.start.into()..window.end.into());
        Some(pause)
    }
}

#[cfg(test)]
mod tests {
    use std::{convert::Infallible, future::ready};

    use axum::response::IntoResponse;
    use hyper::service::service_fn;
    use rcgen::{CertificateParams, KeyPair};
    use serde_json::json;
    use tokio::net::TcpListener;

    use super::*;

    /// Serves an authority that advises a renewal on the first day of this year. Returns its directory.
    async fn advising(year: u16) -> String {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let url = format!("http://{}", listener.local_addr().unwrap());
        // One answer has all that the directory, the account and the advice need.
        let body = json!({
            "newNonce": url, "newAccount": url, "newOrder": url, "renewalInfo": url, "status": "valid",
            "suggestedWindow": {
                "start": format!("{year}-01-01T00:00:00Z"),
                "end": format!("{year}-01-02T00:00:00Z"),
            },
        });
        let headers = [
            ("replay-nonce", "n".to_owned()),
            ("retry-after", "21600".to_owned()),
            ("location", url.clone()),
        ];

        tokio::spawn(async move {
            while let Ok((stream, _)) = listener.accept().await {
                let answer = (headers.clone(), body.to_string());
                let service =
                    service_fn(move |_| ready(Ok::<_, Infallible>(answer.clone().into_response())));
                let stream = hyper_util::rt::TokioIo::new(stream);
                tokio::spawn(
                    hyper::server::conn::http1::Builder::new().serve_connection(stream, service),
                );
            }
        });
        url
    }

    #[tokio::test]
    async fn a_revoked_certificate_is_due_at_once_and_its_successor_is_not() {
        let mut params = CertificateParams::new(["relay.example".to_owned()]).unwrap();
        params.use_authority_key_identifier_extension = true;
        let certificate = params.self_signed(&KeyPair::generate().unwrap()).unwrap();

        let mut revoked = Advice::new(&advising(2000).await);
        assert_eq!(
            revoked.until_renewal(certificate.der()).await,
            Duration::ZERO
        );
        revoked.forget();
        assert_eq!(
            revoked.until_renewal(certificate.der()).await,
            Duration::MAX
        );

        let mut valid = Advice::new(&advising(2200).await);
        let wait = valid.until_renewal(certificate.der()).await;
        assert!(PAUSE_MAX < wait && wait < Duration::MAX);
    }
}
