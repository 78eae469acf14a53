//! The certificate of a server's port, which can be replaced while it serves.
//!
//! A connection keeps the certificate that it was opened with, so a reload ends none.

use std::{
    io,
    path::{Path, PathBuf},
    sync::{
        Arc, Mutex,
        atomic::{AtomicBool, Ordering},
    },
    time::Duration,
};

use allod_crypto::sha256;
use allod_platform::file::display_path;
use rustls::{
    CertificateError, RootCertStore, ServerConfig,
    client::verify_server_cert_signed_by_trust_anchor,
    crypto::aws_lc_rs,
    pki_types::{CertificateDer, PrivateKeyDer, UnixTime, pem::PemObject},
    server::ParsedCertificate,
};
use tokio::io::{AsyncRead, AsyncWrite};
use tokio_rustls::TlsAcceptor;
use zeroize::Zeroizing;

use crate::{
    failure::{NodeRefusal, TlsFault},
    system::locked,
};

/// A connection, with or without TLS.
pub trait Stream: AsyncRead + AsyncWrite + Unpin + Send {}

impl<T: AsyncRead + AsyncWrite + Unpin + Send> Stream for T {}

/// A certificate with its chain and its key, from PEM files.
#[derive(Debug)]
pub struct Certificate {
    chain_file: PathBuf,
    key_file: PathBuf,
    in_use: Mutex<LoadedCertificate>,
    is_renewal_refused: AtomicBool,
}

#[derive(Debug)]
struct LoadedCertificate {
    config: Arc<ServerConfig>,
    end_entity: CertificateDer<'static>,
}

impl Certificate {
    /// Reads the two files, which may be the same. An expired certificate is accepted, since its
    /// server has other work too.
    ///
    /// # Errors
    /// If a file can't be read or lacks its part, or if the key is not the certificate's.
    pub fn load(chain_file: PathBuf, key_file: PathBuf) -> Result<Arc<Self>, NodeRefusal> {
        let loaded = LoadedCertificate::from_files(&chain_file, &key_file)?;
        Ok(Self::new(chain_file, key_file, loaded))
    }

    /// Takes a key and its chain from the text that `file` has, or is yet to get.
    ///
    /// # Errors
    /// As [`Self::load`].
    pub fn from_pem(pem: &[u8], file: &Path) -> Result<Arc<Self>, NodeRefusal> {
        let loaded = LoadedCertificate::parse((file, pem), (file, pem))?;
        Ok(Self::new(file.to_owned(), file.to_owned(), loaded))
    }

    fn new(chain_file: PathBuf, key_file: PathBuf, loaded: LoadedCertificate) -> Arc<Self> {
        Arc::new(Self {
            chain_file,
            key_file,
            in_use: Mutex::new(loaded),
            is_renewal_refused: AtomicBool::new(false),
        })
    }

    /// Reads the files again, and logs the outcome under the name of the port. Unusable files
    /// change nothing.
    pub async fn reload(self: &Arc<Self>, port: &'static str) {
        let this = Arc::clone(self);
        let read = tokio::task::spawn_blocking(move || {
            LoadedCertificate::from_files(&this.chain_file, &this.key_file)
        });

        let why = match read.await {
            Ok(Ok(new)) if new.expires_within(Duration::ZERO) => "it has expired",
            Ok(Ok(new)) => {
                *locked(&self.in_use) = new;
                self.is_renewal_refused.store(false, Ordering::Relaxed);
                tracing::info!(port, "the certificate was reloaded");
                return;
            }
            Ok(Err(NodeRefusal::GatewayTls { fault, .. })) => {
                if fault == TlsFault::NoCertificate.as_str() {
                    "its file holds no certificate in PEM format"
                } else if fault == TlsFault::NoKey.as_str() {
                    "its key's file holds no private key in PEM format"
                } else {
                    "the key does not match it, or is of an unusable type"
                }
            }
            Ok(Err(_)) | Err(_) => "its file or its key's file can't be read",
        };

        self.is_renewal_refused.store(true, Ordering::Relaxed);
        tracing::error!(
            port,
            why,
            "the new certificate is refused, and the old one stays in use"
        );
    }

    /// Whether the last reload found unusable files.
    #[must_use]
    pub fn is_renewal_refused(&self) -> bool {
        self.is_renewal_refused.load(Ordering::Relaxed)
    }

    /// Whether the certificate in use has expired, or will within this time.
    #[must_use]
    pub fn expires_within(&self, time: Duration) -> bool {
        locked(&self.in_use).expires_within(time)
    }

    /// The settings of a handshake that shows the certificate in use.
    #[must_use]
    pub fn server_config(&self) -> Arc<ServerConfig> {
        Arc::clone(&locked(&self.in_use).config)
    }

    /// The certificate in use, without its chain.
    #[must_use]
    pub fn end_entity(&self) -> CertificateDer<'static> {
        locked(&self.in_use).end_entity.clone()
    }

    /// The SHA-256 of the certificate in use.
    #[must_use]
    pub fn hash(&self) -> [u8; 32] {
        sha256(&[&locked(&self.in_use).end_entity])
    }
}

/// Performs the server's side of the TLS handshake, if the port has a certificate. The caller sets
/// the timeout.
///
/// # Errors
/// If the handshake fails.
pub async fn accept(
    certificate: Option<&Certificate>,
    stream: impl Stream + 'static,
) -> io::Result<Box<dyn Stream>> {
    Ok(match certificate.map(Certificate::server_config) {
        Some(config) => Box::new(TlsAcceptor::from(config).accept(stream).await?),
        None => Box::new(stream),
    })
}

impl LoadedCertificate {
    fn from_files(chain: &Path, key: &Path) -> Result<Self, NodeRefusal> {
        Self::parse(
            (chain, &read_secret_file(chain)?),
            (key, &read_secret_file(key)?),
        )
    }

    /// Each part is a file with its content.
    fn parse(
        (chain, chain_pem): (&Path, &[u8]),
        (key, key_pem): (&Path, &[u8]),
    ) -> Result<Self, NodeRefusal> {
        let unusable = |path: &Path, fault: TlsFault| NodeRefusal::GatewayTls {
            path: display_path(path),
            fault: fault.as_str().to_owned(),
        };

        let certificates = CertificateDer::pem_slice_iter(chain_pem)
            .collect::<Result<Vec<_>, _>>()
            .unwrap_or_default();
        let own = certificates
            .first()
            .cloned()
            .ok_or_else(|| unusable(chain, TlsFault::NoCertificate))?;
        let private_key =
            PrivateKeyDer::from_pem_slice(key_pem).map_err(|_| unusable(key, TlsFault::NoKey))?;

        let config = ServerConfig::builder_with_provider(Arc::new(aws_lc_rs::default_provider()))
            .with_safe_default_protocol_versions()
            .and_then(|config| {
                config
                    .with_no_client_auth()
                    .with_single_cert(certificates, private_key)
            })
            .map_err(|_| unusable(key, TlsFault::UnusableKey))?;
        Ok(Self {
            config: Arc::new(config),
            end_entity: own,
        })
    }

    /// Whether the certificate has expired, or will within `time`. It is verified as of that
    /// moment. A verifier looks at the dates before it looks for the issuer, so it needs no roots
    /// for this.
    fn expires_within(&self, time: Duration) -> bool {
        let then =
            UnixTime::since_unix_epoch(Duration::from_secs(UnixTime::now().as_secs()) + time);
        let verified = ParsedCertificate::try_from(&self.end_entity).and_then(|own| {
            verify_server_cert_signed_by_trust_anchor(&own, &RootCertStore::empty(), &[], then, &[])
        });
        matches!(
            verified,
            Err(rustls::Error::InvalidCertificate(
                CertificateError::Expired | CertificateError::ExpiredContext { .. }
            ))
        )
    }
}

fn read_secret_file(path: &Path) -> Result<Zeroizing<Vec<u8>>, NodeRefusal> {
    std::fs::read(path)
        .map(Zeroizing::new)
        .map_err(|error| NodeRefusal::HomeIo {
            path: display_path(path),
            detail: error.to_string(),
        })
}
