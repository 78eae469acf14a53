//! Opens a connection to another node's gateway, which must show the exact certificate that its
//! notice names.

use std::{sync::Arc, time::Duration};

use allod_crypto::sha256;
use allod_runtime::computer::tls::Stream;
use axum::body::Body;
use hyper::client::conn::http1;
use hyper_util::rt::TokioIo;
use rustls::{
    CertificateError, ClientConfig, DigitallySignedStruct, Error, SignatureScheme,
    client::danger::{HandshakeSignatureValid, ServerCertVerified, ServerCertVerifier},
    crypto::{
        WebPkiSupportedAlgorithms, aws_lc_rs, verify_tls12_signature, verify_tls13_signature,
    },
    pki_types::{CertificateDer, ServerName, UnixTime},
};
use tokio::{net::TcpStream, time::timeout};
use tokio_rustls::TlsConnector;

use super::WriterUnavailable;

/// The time for connecting, with the TLS handshake. It allows for one lost packet.
const CONNECT_DEADLINE: Duration = Duration::from_secs(3);

pub(super) type RequestSender = http1::SendRequest<Body>;

/// Where one process serves a shard.
#[derive(Clone, PartialEq, Eq)]
pub(super) struct Endpoint {
    pub url: String,
    pub certificate: Option<[u8; 32]>,
    pub nonce: [u8; 16],
}

/// Opens an HTTP connection. It is closed when `gone` returns, even during a request.
pub(super) async fn open(
    endpoint: &Endpoint,
    gone: impl Future<Output = ()> + Send + 'static,
) -> Result<RequestSender, WriterUnavailable> {
    let stream = timeout(CONNECT_DEADLINE, connect_stream(endpoint))
        .await
        .map_err(|_| WriterUnavailable::NoAnswer)??;
    let (sender, connection) = http1::handshake(TokioIo::new(stream))
        .await
        .map_err(|_| WriterUnavailable::NoAnswer)?;
    tokio::spawn(async move {
        tokio::select! {
            _ = connection => {}
            () = gone => {}
        }
    });
    Ok(sender)
}

/// Connects with TLS. Only an endpoint on this machine may do without a certificate.
async fn connect_stream(endpoint: &Endpoint) -> Result<Box<dyn Stream>, WriterUnavailable> {
    let (_, address) = endpoint
        .url
        .split_once("://")
        .ok_or(WriterUnavailable::NoAnswer)?;
    let stream = TcpStream::connect(address)
        .await
        .map_err(|_| WriterUnavailable::NoAnswer)?;

    // Without it a call is only slower.
    let _ = stream.set_nodelay(true);
    let host = stream
        .peer_addr()
        .map_err(|_| WriterUnavailable::NoAnswer)?
        .ip();
    let Some(hash) = endpoint.certificate else {
        return if host.to_canonical().is_loopback() {
            Ok(Box::new(stream))
        } else {
            Err(WriterUnavailable::Certificate)
        };
    };

    let connector = TlsConnector::from(Arc::new(pinned_config(hash)?));
    match connector.connect(ServerName::from(host), stream).await {
        Ok(stream) => Ok(Box::new(stream)),
        Err(error) => match error.get_ref().and_then(|cause| cause.downcast_ref()) {
            Some(Error::InvalidCertificate(_)) => Err(WriterUnavailable::Certificate),
            _ => Err(WriterUnavailable::NoAnswer),
        },
    }
}

/// The settings of a TLS client that trusts only the certificate with this SHA-256.
fn pinned_config(hash: [u8; 32]) -> Result<ClientConfig, WriterUnavailable> {
    let provider = Arc::new(aws_lc_rs::default_provider());
    let verifier = Arc::new(PinnedVerifier {
        hash,
        algorithms: provider.signature_verification_algorithms,
    });

    Ok(ClientConfig::builder_with_provider(provider)
        .with_safe_default_protocol_versions()
        .map_err(|_| WriterUnavailable::NoAnswer)?
        .dangerous()
        .with_custom_certificate_verifier(verifier)
        .with_no_client_auth())
}

/// Trusts one certificate, whatever its names, its dates and its issuer.
#[derive(Debug)]
struct PinnedVerifier {
    hash: [u8; 32],
    algorithms: WebPkiSupportedAlgorithms,
}

impl ServerCertVerifier for PinnedVerifier {
    fn verify_server_cert(
        &self,
        certificate: &CertificateDer<'_>,
        _: &[CertificateDer<'_>],
        _: &ServerName<'_>,
        _: &[u8],
        _: UnixTime,
    ) -> Result<ServerCertVerified, Error> {
        if sha256(&[certificate]) == self.hash {
            Ok(ServerCertVerified::assertion())
        } else {
            Err(CertificateError::ApplicationVerificationFailure.into())
        }
    }

    fn verify_tls12_signature(
        &self,
        message: &[u8],
        certificate: &CertificateDer<'_>,
        signature: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, Error> {
        verify_tls12_signature(message, certificate, signature, &self.algorithms)
    }

    fn verify_tls13_signature(
        &self,
        message: &[u8],
        certificate: &CertificateDer<'_>,
        signature: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, Error> {
        verify_tls13_signature(message, certificate, signature, &self.algorithms)
    }

    fn supported_verify_schemes(&self) -> Vec<SignatureScheme> {
        self.algorithms.supported_schemes()
    }
}
