//! Gets the relay's certificate from an authority, and renews it (ACME, RFC 8555).
//!
//! The authority checks the name on the relay's own port (TLS-ALPN-01, RFC 8737), so no other port
//! is needed. Until the first certificate has come, every other handshake fails. A certificate is
//! renewed when the authority advises it, and at the latest when a third of its life is left.

mod advice;
mod order;
mod transport;

use std::{
    fs::{self, File},
    io::{self, BufRead, BufReader},
    path::{Path, PathBuf},
    sync::{Arc, Mutex},
    time::{Duration, SystemTime},
};

use allod_platform::{home::replace_file, locked};
use allod_protocol::model::backoff::Backoff;
use allod_runtime::{
    computer::tls::{Certificate, Stream},
    http_client::host_of,
};
use rustls::{ServerConfig, server::Acceptor};
use tokio::{net::TcpStream, time::sleep};
use tokio_rustls::LazyConfigAcceptor;
use zeroize::Zeroizing;

use self::{
    advice::Advice,
    order::{CHALLENGE_PROTOCOL, OrderError},
};

/// The directory of Let's Encrypt.
pub const LETS_ENCRYPT: &str = "https://acme-v02.api.letsencrypt.org/directory";
/// The file in the home that says why the last order failed.
const PROBLEM_FILE: &str = "certificate-problem.txt";
/// Begins the first line of a certificate's file, which names the directory that it came from.
const ORIGIN_LINE: &str = "Ordered at ";
/// The pause after a failure. Let's Encrypt allows five failures an hour.
const RETRY: Backoff = Backoff::new(Duration::from_mins(5), Duration::from_hours(6));
/// The wall clock may jump, so it is read at least this often.
const SLEEP_MAX: Duration = Duration::from_secs(3_600);

/// Why the relay in this home did not get the certificate that it last ordered, if it did not.
#[must_use]
pub fn certificate_problem(home: &Path) -> Option<String> {
    fs::read_to_string(home.join(PROBLEM_FILE)).ok()
}

/// Whether the relay in this home has a certificate from the authority at `directory` that has not
/// expired.
#[must_use]
pub fn has_certificate(home: &Path, directory: &str) -> bool {
    Issued::load(&certificate_file(home, directory), directory)
        .is_some_and(|issued| issued.validity.until > SystemTime::now())
}

fn certificate_file(home: &Path, directory: &str) -> PathBuf {
    let authority = host_of(directory).unwrap_or_default();
    home.join(format!("certificate-{authority}.pem"))
}

/// A certificate that the relay orders by itself.
pub(crate) struct ManagedCertificate {
    name: String,
    directory: String,
    /// It has the key and the chain, so that a crash can't leave them apart. Its name has the
    /// authority's host, and its first line the directory, so that a trial's certificate is never taken for a real one.
    file: PathBuf,
    problem_file: PathBuf,
    current: Mutex<Option<Issued>>,
    /// What answers the authority while an order is open.
    challenge: Mutex<Option<Arc<ServerConfig>>>,
}

struct Issued {
    certificate: Arc<Certificate>,
    validity: Validity,
}

#[derive(Clone, Copy)]
struct Validity {
    from: SystemTime,
    until: SystemTime,
}

impl Validity {
    fn of(certificate: &Certificate) -> Option<Self> {
        let der = certificate.end_entity();
        let (_, parsed) = x509_parser::parse_x509_certificate(&der).ok()?;
        let to_time = |time: x509_parser::time::ASN1Time| {
            let seconds = u64::try_from(time.timestamp()).ok()?;
            SystemTime::UNIX_EPOCH.checked_add(Duration::from_secs(seconds))
        };
        Some(Self {
            from: to_time(parsed.validity().not_before)?,
            until: to_time(parsed.validity().not_after)?,
        })
    }

    /// How long it is from `now` until the renewal. That is zero once it is due.
    fn until_renewal(self, now: SystemTime) -> Duration {
        let life = self.until.duration_since(self.from).unwrap_or_default();
        let left = self.until.duration_since(now).unwrap_or_default();
        left.saturating_sub(life / 3)
    }
}

impl Issued {
    /// Loads a certificate, unless its file names another directory.
    fn load(file: &Path, directory: &str) -> Option<Self> {
        let first_line = BufReader::new(File::open(file).ok()?)
            .lines()
            .next()?
            .ok()?;
        let origin = first_line.strip_prefix(ORIGIN_LINE);
        if origin.is_some_and(|origin| origin != directory) {
            return None;
        }

        Self::new(Certificate::load(file.to_owned(), file.to_owned()).ok()?)
    }

    fn new(certificate: Arc<Certificate>) -> Option<Self> {
        Some(Self {
            validity: Validity::of(&certificate)?,
            certificate,
        })
    }
}

impl ManagedCertificate {
    /// Takes up the certificate that the home has from the authority at `directory`, if any.
    pub(crate) fn open(home: &Path, name: &str, directory: &str) -> Self {
        let file = certificate_file(home, directory);
        let problem_file = home.join(PROBLEM_FILE);
        // It is about an earlier run.
        let _ = fs::remove_file(&problem_file);

        Self {
            name: name.to_owned(),
            directory: directory.to_owned(),
            current: Mutex::new(Issued::load(&file, directory)),
            file,
            problem_file,
            challenge: Mutex::default(),
        }
    }

    /// How long the certificate in use is still valid. That is zero without one.
    pub(crate) fn time_left(&self) -> Duration {
        let until = self.validity().map(|validity| validity.until);
        let left = until.and_then(|until| until.duration_since(SystemTime::now()).ok());
        left.unwrap_or_default()
    }

    /// Performs the server's side of a handshake. It returns no stream for the authority's check,
    /// which ends with the handshake.
    pub(crate) async fn accept(&self, stream: TcpStream) -> io::Result<Option<Box<dyn Stream>>> {
        let handshake = LazyConfigAcceptor::new(Acceptor::default(), stream).await?;
        let offered = handshake.client_hello().alpn();
        let is_check = offered.is_some_and(|offered| offered.eq([CHALLENGE_PROTOCOL]));

        let config = if is_check {
            locked(&self.challenge).clone()
        } else {
            let current = locked(&self.current);
            current.as_ref().map(|it| it.certificate.server_config())
        };
        let Some(config) = config else {
            return Ok(None);
        };

        let stream = handshake.into_stream(config).await?;
        Ok(if is_check {
            None
        } else {
            Some(Box::new(stream))
        })
    }

    /// Orders a certificate whenever one is due, until it is dropped.
    pub(crate) async fn keep_valid(self: Arc<Self>) {
        let mut retry = RETRY.first;
        let mut advice = Advice::new(&self.directory);
        // The file's text for the certificate in use, until it is saved.
        let mut unsaved: Option<Zeroizing<Vec<u8>>> = None;
        loop {
            unsaved.take_if(|text| self.save(text));
            let wait = self
                .until_renewal()
                .min(self.until_advised(&mut advice).await);
            if !wait.is_zero() {
                let pause = if unsaved.is_some() {
                    RETRY.first
                } else {
                    SLEEP_MAX
                };
                sleep(wait.min(pause)).await;
                continue;
            }

            let outcome = self.renew(&mut unsaved).await;
            locked(&self.challenge).take();
            if let Err(error) = outcome {
                unsaved.take_if(|text| self.save(text));
                self.report(&error);
                sleep(retry).await;
                retry = RETRY.next(retry);
            } else {
                tracing::info!("the relay has a new certificate");
                advice.forget();
                retry = RETRY.first;
            }
        }
    }

    /// Orders a certificate and serves it, and leaves the text of its file in `unsaved`. A full disk
    /// must not cost another order, since an authority allows only a few in a week.
    async fn renew(&self, unsaved: &mut Option<Zeroizing<Vec<u8>>>) -> Result<(), OrderError> {
        let offer = |config| *locked(&self.challenge) = Some(config);
        let pem = order::order(&self.directory, &self.name, offer).await?;
        let origin = format!("{ORIGIN_LINE}{}\n", self.directory);
        let text = Zeroizing::new([origin.as_bytes(), pem.as_bytes()].concat());

        let certificate = Certificate::from_pem(&text, &self.file).ok();
        let issued = certificate
            .and_then(Issued::new)
            .ok_or(OrderError::Unusable)?;
        *locked(&self.current) = Some(issued);
        *unsaved = Some(text);

        // Without this, a wrong clock would order without pause.
        if self.until_renewal().is_zero() {
            return Err(OrderError::DueAtOnce);
        }
        Ok(())
    }

    /// Writes the certificate's file, and returns whether that worked.
    fn save(&self, text: &[u8]) -> bool {
        match replace_file(&self.file, text) {
            Ok(()) => {
                let _ = fs::remove_file(&self.problem_file);
                true
            }
            Err(error) => {
                let why = OrderError::Saving(error).to_string();
                tracing::error!(
                    why,
                    "the relay serves a certificate that a restart would lose"
                );
                let _ = replace_file(&self.problem_file, why.as_bytes());
                false
            }
        }
    }

    /// How long it is until the renewal that the authority advises, if it has advised one.
    async fn until_advised(&self, advice: &mut Advice) -> Duration {
        let in_use = locked(&self.current)
            .as_ref()
            .map(|it| it.certificate.end_entity());
        match in_use {
            Some(certificate) => advice.until_renewal(&certificate).await,
            None => Duration::MAX,
        }
    }

    fn report(&self, error: &OrderError) {
        let why = error.to_string();
        tracing::error!(why, "the relay got no certificate, and will try again");
        // The log has it too.
        let _ = replace_file(&self.problem_file, why.as_bytes());
    }

    fn validity(&self) -> Option<Validity> {
        locked(&self.current).as_ref().map(|issued| issued.validity)
    }

    fn until_renewal(&self) -> Duration {
        let wait = self
            .validity()
            .map(|it| it.until_renewal(SystemTime::now()));
        wait.unwrap_or_default()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_certificate_is_due_when_a_third_of_its_life_is_left() {
        let day = |number: u64| SystemTime::UNIX_EPOCH + Duration::from_secs(number * 86_400);
        let days_to_wait = |life: u64, now: u64| {
            let validity = Validity {
                from: day(100),
                until: day(100 + life),
            };
            validity.until_renewal(day(100 + now)).as_secs() / 86_400
        };

        assert_eq!(
            [0, 59, 60, 95].map(|now| days_to_wait(90, now)),
            [60, 1, 0, 0]
        );
        assert_eq!(days_to_wait(6, 0), 4);
    }
}
