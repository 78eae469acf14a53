//! Makes TLS handshakes, which the system's root certificates verify.

use std::sync::Arc;

use rustls::{ClientConfig, crypto::aws_lc_rs, pki_types::ServerName};
use rustls_platform_verifier::BuilderVerifierExt;
use tokio::{sync::OnceCell, task::spawn_blocking};
use tokio_rustls::TlsConnector;

use crate::{Cause, Stream};

/// One connector's TLS settings, which are loaded at their first use. Connectors don't share them,
/// since a resumed session would link two routes.
#[derive(Default)]
pub struct Tls(OnceCell<TlsConnector>);

impl Tls {
    pub async fn handshake(&self, stream: Stream, host: &str) -> Result<Stream, Cause> {
        let loading = || async { spawn_blocking(load).await.ok().flatten().ok_or(()) };
        let connector = self.0.get_or_try_init(loading).await;
        let connector = connector.map_err(|()| Cause::Certificate)?;
        let name = ServerName::try_from(host.to_owned()).map_err(|_| Cause::Certificate)?;

        let error = match connector.connect(name, stream).await {
            Ok(stream) => return Ok(stream.into()),
            Err(error) => error,
        };
        match error.get_ref().and_then(|inner| inner.downcast_ref()) {
            Some(rustls::Error::AlertReceived(_)) | None => Err(Cause::Broken),
            Some(_) => Err(Cause::Certificate),
        }
    }
}

fn load() -> Option<TlsConnector> {
    let config = ClientConfig::builder_with_provider(Arc::new(aws_lc_rs::default_provider()))
        .with_safe_default_protocol_versions()
        .ok()?
        .with_platform_verifier()
        .ok()?
        .with_no_client_auth();
    Some(TlsConnector::from(Arc::new(config)))
}
