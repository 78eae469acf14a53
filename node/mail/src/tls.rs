//! TLS to a provider. The certificate and its name are always verified, and nothing turns that off.

use std::sync::Arc;

use lettre::transport::smtp::client::{Certificate, CertificateStore, TlsParameters};
use rustls::{
    ClientConfig, RootCertStore,
    pki_types::{CertificateDer, ServerName, pem::PemObject},
};
use rustls_platform_verifier::BuilderVerifierExt;
use tokio::net::TcpStream;
use tokio_rustls::{TlsConnector, client::TlsStream};

use crate::Error;

/// Whether this text holds certificates in PEM, and no key.
#[must_use]
pub fn is_authority(pem: &str) -> bool {
    roots(pem).is_some() && !pem.contains("PRIVATE KEY")
}

fn roots(pem: &str) -> Option<RootCertStore> {
    let mut roots = RootCertStore::empty();
    for certificate in CertificateDer::pem_slice_iter(pem.as_bytes()) {
        roots.add(certificate.ok()?).ok()?;
    }
    Some(roots).filter(|roots| !roots.is_empty())
}

pub async fn handshake(stream: TcpStream, host: &str, ca: Option<&str>) -> Result<TlsStream<TcpStream>, Error> {
    let builder = ClientConfig::builder_with_provider(Arc::new(rustls::crypto::aws_lc_rs::default_provider()));
    let builder = builder.with_safe_default_protocol_versions().map_err(|_| Error::NoTls)?;
    let builder = match ca {
        Some(pem) => builder.with_root_certificates(roots(pem).ok_or(Error::Untrusted)?),
        None => builder.with_platform_verifier().map_err(|_| Error::Untrusted)?,
    };
    let name = ServerName::try_from(host.to_owned()).map_err(|_| Error::Unreachable)?;
    let connector = TlsConnector::from(Arc::new(builder.with_no_client_auth()));
    connector.connect(name, stream).await.map_err(|error| Error::of_handshake(&error))
}

/// The same trust as in [`handshake`], for lettre.
pub fn for_smtp(host: &str, ca: Option<&str>) -> Result<TlsParameters, Error> {
    let mut builder = TlsParameters::builder(host.to_owned());
    if let Some(pem) = ca {
        let authority = Certificate::from_pem(pem.as_bytes()).map_err(|_| Error::Untrusted)?;
        builder = builder.certificate_store(CertificateStore::None).add_root_certificate(authority);
    }
    builder.build_rustls().map_err(|_| Error::Untrusted)
}
