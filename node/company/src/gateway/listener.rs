//! Opens the gateway's port. Keys and lent values cross it, so it needs TLS beyond this machine.

use std::{
    io,
    net::{IpAddr, Ipv4Addr, SocketAddr, UdpSocket},
    path::Path,
    sync::Arc,
};

use allod_app::server::Api;
use allod_core::{
    computer::tls::{self, Certificate, Stream},
    failure::NodeRefusal,
};
use allod_home::config::GatewaySettings;
use tokio::{
    net::{TcpListener, TcpStream, lookup_host},
    sync::watch,
};

use crate::checks::GatewayCertificate;

/// The orders to reload, which every port of a node follows.
#[derive(Default)]
pub struct Reloads(watch::Sender<()>);

impl Reloads {
    /// Has each port read its certificate again.
    pub fn order(&self) {
        tracing::info!(
            ports_with_certificate = self.0.receiver_count(),
            "reloading"
        );
        self.0.send_replace(());
    }
}

/// The gateway's port.
pub struct Listener {
    port: TcpListener,
    tls: Option<Arc<Certificate>>,
    url: String,
    announced: Option<String>,
}

/// A connection before its TLS handshake.
pub struct Accepted {
    pub from: IpAddr,
    stream: TcpStream,
    tls: Option<Arc<Certificate>>,
}

impl Accepted {
    /// Whether the connection has no TLS, so that it may come from a proxy on this machine.
    #[must_use]
    pub fn is_plain(&self) -> bool {
        self.tls.is_none()
    }
}

impl Listener {
    /// Opens the port that the settings name, if they name one. Relative paths begin at `home`.
    ///
    /// # Errors
    /// If the address is not `HOST:PORT` or can't be bound, if it is beyond loopback and TLS is
    /// missing, or if the certificate or its key is unusable.
    pub async fn bind(
        settings: &GatewaySettings,
        home: &Path,
    ) -> Result<Option<Self>, NodeRefusal> {
        let Some(address) = &settings.address else {
            return Ok(None);
        };

        let found = lookup_host(address)
            .await
            .ok()
            .and_then(|all| all.min_by_key(SocketAddr::is_ipv6));
        let place = found.ok_or_else(|| NodeRefusal::GatewayAddress {
            address: address.clone(),
        })?;
        let tls = match (&settings.tls_cert, &settings.tls_key) {
            (Some(chain), Some(key)) => Some(Certificate::load(home.join(chain), home.join(key))?),
            (None, None) if place.ip().to_canonical().is_loopback() => None,
            _ => {
                return Err(NodeRefusal::GatewayNeedsTls {
                    address: address.clone(),
                });
            }
        };

        let announced = settings
            .announce
            .as_ref()
            .map(|address| checked(address, tls.is_some()))
            .transpose()?;
        let failed = |error: io::Error| NodeRefusal::GatewayPort {
            address: address.clone(),
            why: error.to_string(),
        };
        let port = TcpListener::bind(place).await.map_err(failed)?;

        // The host stays as it was typed, since a certificate is for a name.
        let host = address.rsplit_once(':').map_or("", |(host, _)| host);
        let scheme = if tls.is_some() { "https" } else { "http" };
        let url = format!(
            "{scheme}://{host}:{}",
            port.local_addr().map_err(failed)?.port()
        );
        Ok(Some(Self {
            port,
            tls,
            url,
            announced,
        }))
    }

    /// Its URL, with the port that was bound and without a path.
    #[must_use]
    pub fn url(&self) -> &str {
        &self.url
    }

    /// The URL at which the company's other nodes reach it. If it listens on all addresses, one is
    /// chosen.
    #[must_use]
    pub fn announced(&self) -> String {
        let bound = self.port.local_addr().map(|bound| match bound.ip() {
            any if any.is_unspecified() => SocketAddr::new(own_address(any), bound.port()),
            _ => bound,
        });
        let address = self
            .announced
            .clone()
            .or(bound.ok().map(|bound| bound.to_string()))
            .unwrap_or_default();
        format!(
            "{}://{address}",
            if self.tls.is_some() { "https" } else { "http" }
        )
    }

    /// The SHA-256 of its certificate.
    #[must_use]
    pub fn certificate(&self) -> Option<[u8; 32]> {
        self.tls.as_deref().map(Certificate::hash)
    }

    /// Has the company's checks look at its certificate.
    pub(crate) fn show_certificate(&self, api: &Api) {
        if let Some(certificate) = &self.tls {
            api.state::<GatewayCertificate>()
                .0
                .get_or_init(|| Arc::clone(certificate));
        }
    }

    /// Follows the node's [`Reloads`], and calls `then` with the hash of the certificate in use
    /// after each. `name` is the port's name in the log.
    pub fn keep_reloading<F: Fn([u8; 32])>(
        &self,
        api: &Api,
        name: &'static str,
        then: F,
    ) -> impl Future<Output = ()> + use<F> {
        let following = self
            .tls
            .clone()
            .map(|certificate| (certificate, api.state::<Reloads>().0.subscribe()));
        async move {
            let Some((certificate, mut orders)) = following else {
                return;
            };
            while orders.changed().await.is_ok() {
                certificate.reload(name).await;
                then(certificate.hash());
            }
        }
    }

    /// Waits for the next connection.
    pub async fn accept(&self) -> io::Result<Accepted> {
        let (stream, from) = self.port.accept().await?;
        // Without it an answer is only slower.
        let _ = stream.set_nodelay(true);
        Ok(Accepted {
            from: from.ip(),
            stream,
            tls: self.tls.clone(),
        })
    }
}

impl Accepted {
    /// Makes the TLS handshake, if the gateway has a certificate. The caller limits its time.
    pub async fn open(self) -> io::Result<Box<dyn Stream>> {
        tls::accept(self.tls.as_deref(), self.stream).await
    }
}

/// Checks an address to announce. It is not looked up, since only the other machines need to know
/// its name.
fn checked(address: &str, has_tls: bool) -> Result<String, NodeRefusal> {
    let has_port = |port: &str| port.parse::<u16>().is_ok_and(|port| port > 0);
    let parts = address
        .rsplit_once(':')
        .filter(|(host, port)| !host.is_empty() && !host.contains('/') && has_port(port));
    let (host, _) = parts.ok_or_else(|| NodeRefusal::GatewayAddress {
        address: address.to_owned(),
    })?;
    let is_here = host == "localhost"
        || address
            .parse::<SocketAddr>()
            .is_ok_and(|place| place.ip().is_loopback());

    if has_tls || is_here {
        Ok(address.to_owned())
    } else {
        Err(NodeRefusal::GatewayNeedsTls {
            address: address.into(),
        })
    }
}

/// This machine's address on its default route, or else its first that others may reach.
pub(crate) fn own_address(any: IpAddr) -> IpAddr {
    // Connecting a UDP socket sends nothing. These addresses are reserved for documentation.
    let far = if any.is_ipv4() {
        "192.0.2.1:9"
    } else {
        "[2001:db8::1]:9"
    };
    let routed = UdpSocket::bind((any, 0))
        .and_then(|socket| socket.connect(far).and_then(|()| socket.local_addr()));
    let listed = || {
        let all = if_addrs::get_if_addrs().unwrap_or_default().into_iter();
        all.filter(|one| !one.is_loopback() && !one.is_link_local())
            .map(|one| one.ip())
            .find(|ip| ip.is_ipv4() || any.is_ipv6())
    };
    routed
        .ok()
        .map(|place| place.ip())
        .or_else(listed)
        .unwrap_or(Ipv4Addr::LOCALHOST.into())
}
