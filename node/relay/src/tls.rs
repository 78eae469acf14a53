//! Adds TLS to the connections of a relay's port, unless a proxy does that.

use std::{io, sync::Arc};

use allod_runtime::computer::tls::{self, Certificate, Stream};
use tokio::net::TcpStream;

use crate::{
    acme::ManagedCertificate,
    config::{Config, Tls},
};

/// The running form of [`Tls`].
pub(crate) enum Acceptor {
    Plain,
    Files(Arc<Certificate>),
    Managed(Arc<ManagedCertificate>),
}

impl Acceptor {
    pub(crate) fn new(config: &Config) -> Self {
        match &config.tls {
            Tls::Proxy => Self::Plain,
            Tls::Files(certificate) => Self::Files(Arc::clone(certificate)),
            Tls::Acme { directory } => {
                let managed = ManagedCertificate::open(&config.home, config.url.host(), directory);
                Self::Managed(Arc::new(managed))
            }
        }
    }

    /// Whether it renews its own certificate, and has no valid one.
    pub(crate) fn lacks_certificate(&self) -> bool {
        matches!(self, Self::Managed(managed) if managed.time_left().is_zero())
    }

    /// Returns the stream on which requests come, unless the connection is to end at once.
    pub(crate) async fn accept(&self, stream: TcpStream) -> io::Result<Option<Box<dyn Stream>>> {
        match self {
            Self::Plain => tls::accept(None, stream).await.map(Some),
            Self::Files(certificate) => tls::accept(Some(certificate), stream).await.map(Some),
            Self::Managed(managed) => managed.accept(stream).await,
        }
    }
}
