//! The connection to a provider, and its TLS. The certificate and its name are always verified, and
//! nothing turns that off.

use std::sync::Arc;

use allod_connect::{Connector, Reach, Route, Stream};
use rustls::{
    ClientConfig, DigitallySignedStruct, RootCertStore, SignatureScheme,
    client::{
        WebPkiServerVerifier,
        danger::{HandshakeSignatureValid, ServerCertVerified, ServerCertVerifier},
        verify_server_name,
    },
    crypto::CryptoProvider,
    pki_types::{CertificateDer, ServerName, UnixTime, pem::PemObject},
    server::ParsedCertificate,
};
use rustls_platform_verifier::BuilderVerifierExt;
use tokio_rustls::{TlsConnector, client::TlsStream};

use crate::{Error, Server, limits::CONNECT_TIMEOUT};

/// Opens a connection that is not encrypted yet.
pub async fn connect(server: &Server) -> Result<Stream, Error> {
    let connector = Connector::new(Route::System(Reach::Any));
    let connecting = connector.connect(&server.host, server.port, CONNECT_TIMEOUT);
    connecting.await.map_err(|_| Error::Unreachable)
}

/// Whether this text holds certificates in PEM, and no key.
#[must_use]
pub fn is_certificate_bundle(pem: &str) -> bool {
    parse_roots(pem).is_some() && !pem.contains("PRIVATE KEY")
}

/// Parses PEM certificates as trusted roots. Returns `None` if there is none, or one is invalid.
fn parse_roots(pem: &str) -> Option<RootCertStore> {
    let mut roots = RootCertStore::empty();
    for certificate in CertificateDer::pem_slice_iter(pem.as_bytes()) {
        roots.add(certificate.ok()?).ok()?;
    }
    if roots.is_empty() { None } else { Some(roots) }
}

/// Makes the client's side of the handshake. `ca` holds certificates in PEM that are trusted in
/// place of the system's.
pub async fn handshake(
    stream: Stream,
    host: &str,
    ca: Option<&str>,
) -> Result<TlsStream<Stream>, Error> {
    let provider = Arc::new(rustls::crypto::aws_lc_rs::default_provider());
    let builder = ClientConfig::builder_with_provider(Arc::clone(&provider));
    let builder = builder
        .with_safe_default_protocol_versions()
        .map_err(|_| Error::NoTls)?;
    let builder = match ca {
        Some(pem) => {
            let verifier = AccountVerifier::from_pem(pem, provider).ok_or(Error::Untrusted)?;
            builder
                .dangerous()
                .with_custom_certificate_verifier(Arc::new(verifier))
        }
        None => builder
            .with_platform_verifier()
            .map_err(|_| Error::Untrusted)?,
    };

    let name = ServerName::try_from(host.to_owned()).map_err(|_| Error::Unreachable)?;
    let connector = TlsConnector::from(Arc::new(builder.with_no_client_auth()));
    connector
        .connect(name, stream)
        .await
        .map_err(|error| Error::from_handshake(&error))
}

/// Trusts what the account's own authorities signed, and a server that presents one of those very
/// certificates.
///
/// Proton Bridge signs its own certificate and marks it as an authority, which a chain may not
/// begin with.
#[derive(Debug)]
struct AccountVerifier {
    chains: Arc<WebPkiServerVerifier>,
    pinned: Vec<CertificateDer<'static>>,
}

impl AccountVerifier {
    fn from_pem(pem: &str, provider: Arc<CryptoProvider>) -> Option<Self> {
        let roots = Arc::new(parse_roots(pem)?);
        Some(Self {
            chains: WebPkiServerVerifier::builder_with_provider(roots, provider)
                .build()
                .ok()?,
            pinned: CertificateDer::pem_slice_iter(pem.as_bytes())
                .flatten()
                .collect(),
        })
    }
}

impl ServerCertVerifier for AccountVerifier {
    fn verify_server_cert(
        &self,
        presented: &CertificateDer<'_>,
        intermediates: &[CertificateDer<'_>],
        name: &ServerName<'_>,
        ocsp: &[u8],
        now: UnixTime,
    ) -> Result<ServerCertVerified, rustls::Error> {
        match self
            .chains
            .verify_server_cert(presented, intermediates, name, ocsp, now)
        {
            // A pinned certificate that is marked as an authority is accepted if it has the name.
            // An expired certificate fails earlier, with an error of its own.
            Err(rustls::Error::InvalidCertificate(rustls::CertificateError::Other(_)))
                if self.pinned.contains(presented) =>
            {
                verify_server_name(&ParsedCertificate::try_from(presented)?, name)?;
                Ok(ServerCertVerified::assertion())
            }
            outcome => outcome,
        }
    }

    fn verify_tls12_signature(
        &self,
        message: &[u8],
        certificate: &CertificateDer<'_>,
        signature: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, rustls::Error> {
        self.chains
            .verify_tls12_signature(message, certificate, signature)
    }

    fn verify_tls13_signature(
        &self,
        message: &[u8],
        certificate: &CertificateDer<'_>,
        signature: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, rustls::Error> {
        self.chains
            .verify_tls13_signature(message, certificate, signature)
    }

    fn supported_verify_schemes(&self) -> Vec<SignatureScheme> {
        self.chains.supported_verify_schemes()
    }
}

#[cfg(all(test, unix))]
mod tests {
    use rustls::{ServerConfig, pki_types::PrivateKeyDer};
    use tokio::net::{TcpListener, TcpStream};
    use tokio_rustls::TlsAcceptor;

    use super::*;

    /// A key and a certificate that signs itself and is marked as an authority, as Proton Bridge
    /// makes them.
    fn bridge() -> (String, String) {
        let words = "req -x509 -days 2 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=127.0.0.1 \
            -keyout - -addext basicConstraints=critical,CA:TRUE -addext subjectAltName=IP:127.0.0.1";
        let made = std::process::Command::new("openssl")
            .args(words.split_whitespace())
            .output()
            .expect("this test needs openssl");
        let mut key = String::from_utf8(made.stdout).unwrap();
        let certificate = key.split_off(key.find("-----BEGIN CERTIFICATE").unwrap());
        (key, certificate)
    }

    #[tokio::test]
    async fn a_server_may_present_the_very_certificate_that_was_named_and_no_other() {
        let (key, own) = bridge();
        let (_, other) = bridge();
        let config = ServerConfig::builder_with_provider(Arc::new(
            rustls::crypto::aws_lc_rs::default_provider(),
        ));
        let config = config
            .with_safe_default_protocol_versions()
            .unwrap()
            .with_no_client_auth();
        let chain = vec![CertificateDer::from_pem_slice(own.as_bytes()).unwrap()];

        let config = config
            .with_single_cert(
                chain,
                PrivateKeyDer::from_pem_slice(key.as_bytes()).unwrap(),
            )
            .unwrap();
        let acceptor = TlsAcceptor::from(Arc::new(config));
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        for (host, ca, expected) in [
            ("127.0.0.1", &own, None),
            ("127.0.0.1", &other, Some(Error::Untrusted)),
            ("localhost", &own, Some(Error::Untrusted)),
        ] {
            let stream = TcpStream::connect(listener.local_addr().unwrap())
                .await
                .unwrap();
            let serving = acceptor.accept(listener.accept().await.unwrap().0);
            assert_eq!(
                tokio::join!(handshake(stream.into(), host, Some(ca)), serving)
                    .0
                    .err(),
                expected,
                "{host}"
            );
        }
    }
}
