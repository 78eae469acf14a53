//! Opens the gateway's port. Keys and lent values cross it, so it needs TLS beyond this machine.

use std::{
    io,
    net::{IpAddr, Ipv4Addr, SocketAddr, UdpSocket},
    path::Path,
    sync::Arc,
};

use allod_data_folder::config::GatewaySettings;
use allod_handlers::server::Api;
use allod_runtime::{
    computer::tls::{self, Certificate, Stream},
    failure::NodeRefusal,
};
use tokio::{
    net::{TcpListener, TcpStream, lookup_host},
    sync::watch,
};

use crate::checks::GatewayCertificate;

/// The signal to reload certificates, to which every port of a node subscribes.
#[derive(Default)]
pub struct ReloadSignal(watch::Sender<()>);

impl ReloadSignal {
    /// Has each port read its certificate again.
    pub fn send(&self) {
        tracing::info!(
            ports_with_certificate = self.0.receiver_count(),
            "reloading"
        );
        self.0.send_replace(());
    }
}

/// The gateway's port.
pub struct Listener {
    socket: TcpListener,
    tls: Option<Arc<Certificate>>,
    url: String,
    announced: Option<String>,
}

/// A connection before its TLS handshake.
pub struct AcceptedConnection {
    pub from: IpAddr,
    stream: TcpStream,
    tls: Option<Arc<Certificate>>,
}

impl AcceptedConnection {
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

        let resolved = lookup_host(address)
            .await
            .ok()
            .and_then(|addresses| addresses.min_by_key(SocketAddr::is_ipv6));
        let socket_address = resolved.ok_or_else(|| NodeRefusal::GatewayAddress {
            address: address.clone(),
        })?;
        let tls = match (&settings.tls_cert, &settings.tls_key) {
            (Some(chain), Some(key)) => Some(Certificate::load(home.join(chain), home.join(key))?),
            (None, None) if socket_address.ip().to_canonical().is_loopback() => None,
            _ => {
                return Err(NodeRefusal::GatewayNeedsTls {
                    address: address.clone(),
                });
            }
        };

        let announced = settings
            .announce
            .as_ref()
            .map(|address| validate_announced(address, tls.as_deref()))
            .transpose()?;
        let port_refusal = |error: io::Error| NodeRefusal::GatewayPort {
            address: address.clone(),
            why: error.to_string(),
        };
        let port = TcpListener::bind(socket_address)
            .await
            .map_err(port_refusal)?;

        // The host stays as it was typed, since a certificate is for a name.
        let host = address.rsplit_once(':').map_or("", |(host, _)| host);
        let scheme = if tls.is_some() { "https" } else { "http" };
        let url = format!(
            "{scheme}://{host}:{}",
            port.local_addr().map_err(port_refusal)?.port()
        );
        Ok(Some(Self {
            socket: port,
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
    pub fn announced_url(&self) -> String {
        let bound = self.socket.local_addr().map(|bound| match bound.ip() {
            any if any.is_unspecified() => SocketAddr::new(find_local_address(any), bound.port()),
            _ => bound,
        });
        let address = match &self.announced {
            Some(announced) => announced.clone(),
            None => bound.map(|bound| bound.to_string()).unwrap_or_default(),
        };

        let scheme = if self.tls.is_some() { "https" } else { "http" };
        format!("{scheme}://{address}")
    }

    /// The SHA-256 of its certificate.
    #[must_use]
    pub fn certificate_hash(&self) -> Option<[u8; 32]> {
        self.tls.as_deref().map(Certificate::hash)
    }

    /// Registers its certificate with the company's checks, which warn before it expires.
    pub(crate) fn register_certificate(&self, api: &Api) {
        if let Some(certificate) = &self.tls {
            api.state::<GatewayCertificate>()
                .0
                .get_or_init(|| Arc::clone(certificate));
        }
    }

    /// Follows the node's [`ReloadSignal`], and calls `on_reload` with the hash of the certificate in
    /// use after each. `name` is the port's name in the log.
    pub fn reload_on_signal<F: Fn([u8; 32])>(
        &self,
        api: &Api,
        name: &'static str,
        on_reload: F,
    ) -> impl Future<Output = ()> + use<F> {
        let subscription = self
            .tls
            .clone()
            .map(|certificate| (certificate, api.state::<ReloadSignal>().0.subscribe()));

        async move {
            let Some((certificate, mut signals)) = subscription else {
                return;
            };
            while signals.changed().await.is_ok() {
                certificate.reload(name).await;
                on_reload(certificate.hash());
            }
        }
    }

    /// Waits for the next connection.
    pub async fn accept(&self) -> io::Result<AcceptedConnection> {
        let (stream, from) = self.socket.accept().await?;
        // Without it an answer is only slower.
        let _ = stream.set_nodelay(true);
        Ok(AcceptedConnection {
            from: from.ip(),
            stream,
            tls: self.tls.clone(),
        })
    }
}

impl AcceptedConnection {
    /// Makes the TLS handshake, if the gateway has a certificate. The caller limits its time.
    pub async fn handshake(self) -> io::Result<Box<dyn Stream>> {
        tls::accept(self.tls.as_deref(), self.stream).await
    }
}

/// Checks an address to announce, which needs a certificate unless it is on this machine. It is not
/// resolved, since only the other machines need to know its name.
fn validate_announced(address: &str, tls: Option<&Certificate>) -> Result<String, NodeRefusal> {
    let is_port = |port: &str| port.parse::<u16>().is_ok_and(|port| port > 0);
    let host = match address.rsplit_once(':') {
        Some((host, port)) if !host.is_empty() && !host.contains('/') && is_port(port) => host,
        _ => {
            return Err(NodeRefusal::GatewayAddress {
                address: address.to_owned(),
            });
        }
    };

    let is_loopback = host == "localhost"
        || address
            .parse::<SocketAddr>()
            .is_ok_and(|parsed| parsed.ip().is_loopback());
    if tls.is_some() || is_loopback {
        Ok(address.to_owned())
    } else {
        Err(NodeRefusal::GatewayNeedsTls {
            address: address.into(),
        })
    }
}

/// This machine's address on its default route, or else its first that others may reach. `any` is
/// the unspecified address of the family to use.
pub(crate) fn find_local_address(any: IpAddr) -> IpAddr {
    // Connecting a UDP socket sends nothing. These addresses are reserved for documentation.
    let remote = if any.is_ipv4() {
        "192.0.2.1:9"
    } else {
        "[2001:db8::1]:9"
    };
    if let Ok(socket) = UdpSocket::bind((any, 0))
        && socket.connect(remote).is_ok()
        && let Ok(local) = socket.local_addr()
    {
        return local.ip();
    }

    if_addrs::get_if_addrs()
        .unwrap_or_default()
        .into_iter()
        .filter(|interface| !interface.is_loopback() && !interface.is_link_local())
        .map(|interface| interface.ip())
        .find(|ip| ip.is_ipv4() || any.is_ipv6())
        .unwrap_or(Ipv4Addr::LOCALHOST.into())
}
