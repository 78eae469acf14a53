//! Checks a database's certificate against the file of `sslrootcert`.
//!
//! PostgreSQL's manual has a server sign its own certificate, marked as an authority and with only a
//! common name. No chain may begin with such a one, so it is trusted if it is the very one in the file.

use std::{path::Path, sync::Arc};

use rustls::{
    CertificateError, DigitallySignedStruct, RootCertStore, SignatureScheme,
    client::{
        WebPkiServerVerifier,
        danger::{HandshakeSignatureValid, ServerCertVerified, ServerCertVerifier},
        verify_server_name,
    },
    crypto::CryptoProvider,
    pki_types::{CertificateDer, ServerName, UnixTime, pem::PemObject},
    server::ParsedCertificate,
};
use x509_parser::{certificate::X509Certificate, parse_x509_certificate, time::ASN1Time};

#[derive(Debug)]
pub(super) struct RootFileVerifier {
    chains: Arc<WebPkiServerVerifier>,
    roots: Vec<CertificateDer<'static>>,
    /// With `verify-ca`, the certificate may be for any host.
    checks_name: bool,
}

impl RootFileVerifier {
    /// `None` if the file can't be read, or has no certificate.
    pub(super) fn load(
        file: &Path,
        checks_name: bool,
        provider: Arc<CryptoProvider>,
    ) -> Option<Self> {
        let roots = Vec::from_iter(
            CertificateDer::pem_file_iter(file)
                .ok()?
                .map_while(Result::ok),
        );
        let mut store = RootCertStore::empty();
        store.add_parsable_certificates(roots.iter().cloned());

        let chains = WebPkiServerVerifier::builder_with_provider(Arc::new(store), provider);
        Some(Self {
            chains: chains.build().ok()?,
            roots,
            checks_name,
        })
    }
}

/// Checks the dates and the name of a certificate that signs itself. As in libpq, its common name
/// counts only if it has no other names.
fn verify_own_root(
    presented: &CertificateDer<'_>,
    parsed: &X509Certificate<'_>,
    host: &ServerName<'_>,
    now: UnixTime,
) -> Result<ServerCertVerified, rustls::Error> {
    let now = ASN1Time::from_timestamp(now.as_secs().cast_signed());
    if !now.is_ok_and(|now| parsed.validity().is_valid_at(now)) {
        return Err(CertificateError::Expired.into());
    }

    let mut common_names = parsed
        .subject()
        .iter_common_name()
        .flat_map(|name| name.as_str());
    let has_other_names = parsed.subject_alternative_name() != Ok(None);
    if has_other_names || !common_names.any(|name| name.eq_ignore_ascii_case(&host.to_str())) {
        verify_server_name(&ParsedCertificate::try_from(presented)?, host)?;
    }
    Ok(ServerCertVerified::assertion())
}

impl ServerCertVerifier for RootFileVerifier {
    fn verify_server_cert(
        &self,
        presented: &CertificateDer<'_>,
        intermediates: &[CertificateDer<'_>],
        host: &ServerName<'_>,
        ocsp: &[u8],
        now: UnixTime,
    ) -> Result<ServerCertVerified, rustls::Error> {
        let outcome = if self.roots.contains(presented)
            && let Ok((_, parsed)) = parse_x509_certificate(presented)
            && parsed.issuer() == parsed.subject()
        {
            verify_own_root(presented, &parsed, host, now)
        } else {
            self.chains
                .verify_server_cert(presented, intermediates, host, ocsp, now)
        };

        match outcome {
            // The name is looked at last, after all else has held.
            Err(rustls::Error::InvalidCertificate(
                CertificateError::NotValidForName | CertificateError::NotValidForNameContext { .. },
            )) if !self.checks_name => Ok(ServerCertVerified::assertion()),
            other => other,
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
