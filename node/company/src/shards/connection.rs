//! Opens a connection to another node's gateway, which must show the exact certificate that its
//! notice names.

use std::{sync::Arc, time::Duration};

use allod_core::computer::tls::Stream;
use allod_crypto::sha256;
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

use super::Away;

/// The time for connecting, with the TLS handshake. It allows for one lost packet.
const CONNECT_DEADLINE: Duration = Duration::from_secs(3);

pub(super) type Sender = http1::SendRequest<Body>;

/// Where one process serves a shard.
#[derive(Clone, PartialEq, Eq)]
pub(super) struct Endpoint {
    pub url: String,
    pub certificate: Option<[u8; 32]>,
    pub nonce: [u8; 16],
}

/// Connects. The connection is closed when `gone` returns, whatever is on its way.
pub(super) async fn open(
    endpoint: &Endpoint,
    gone: impl Future<Output = ()> + Send + 'static,
) -> Result<Sender, Away> {
    let stream = timeout(CONNECT_DEADLINE, connect(endpoint))
        .await
        .map_err(|_| Away::NoAnswer)??;
    let (sender, connection) = http1::handshake(TokioIo::new(stream))
        .await
        .map_err(|_| Away::NoAnswer)?;
    tokio::spawn(async move {
        tokio::select! {
            _ = connection => {}
            () = gone => {}
        }
    });
    Ok(sender)
}

async fn connect(endpoint: &Endpoint) -> Result<Box<dyn Stream>, Away> {
    let (_, address) = endpoint.url.split_once("://").ok_or(Away::NoAnswer)?;
    let stream = TcpStream::connect(address)
        .await
        .map_err(|_| Away::NoAnswer)?;

    // Without it a call is only slower.
    let _ = stream.set_nodelay(true);
    let host = stream.peer_addr().map_err(|_| Away::NoAnswer)?.ip();
    let Some(hash) = endpoint.certificate else {
        return if host.to_canonical().is_loopback() {
            Ok(Box::new(stream))
        } else {
            Err(Away::Certificate)
        };
    };

    let provider = Arc::new(aws_lc_rs::default_provider());
    let pinned = Arc::new(Pinned {
        hash,
        algorithms: provider.signature_verification_algorithms,
    });
    let config =
        ClientConfig::builder_with_provider(provider).with_safe_default_protocol_versions();
    let config = config
        .map_err(|_| Away::NoAnswer)?
        .dangerous()
        .with_custom_certificate_verifier(pinned);

    match TlsConnector::from(Arc::new(config.with_no_client_auth()))
        .connect(ServerName::from(host), stream)
        .await
    {
        Ok(stream) => Ok(Box::new(stream)),
        Err(error) => match error.get_ref().and_then(|cause| cause.downcast_ref()) {
            Some(Error::InvalidCertificate(_)) => Err(Away::Certificate),
            _ => Err(Away::NoAnswer),
        },
    }
}

/// Trusts one certificate, whatever its names, its dates and its issuer.
#[derive(Debug)]
struct Pinned {
    hash: [u8; 32],
    algorithms: WebPkiSupportedAlgorithms,
}

impl ServerCertVerifier for Pinned {
    fn verify_server_cert(
        &self,
        shown: &CertificateDer<'_>,
        _: &[CertificateDer<'_>],
        _: &ServerName<'_>,
        _: &[u8],
        _: UnixTime,
    ) -> Result<ServerCertVerified, Error> {
        let is_pinned = sha256(&[shown]) == self.hash;
        is_pinned
            .then(ServerCertVerified::assertion)
            .ok_or(CertificateError::ApplicationVerificationFailure.into())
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
