//! Opens the gateway's port. Keys and lent values cross it, so it needs TLS beyond this machine.

use std::{
    io,
    net::{IpAddr, Ipv4Addr, SocketAddr, UdpSocket},
    path::Path,
    sync::Arc,
};

use allod_core::failure::NodeRefusal;
use allod_crypto::sha256;
use allod_home::config::GatewaySettings;
use rustls::{
    ServerConfig,
    pki_types::{CertificateDer, PrivateKeyDer, pem::PemObject},
};
use tokio::net::{TcpListener, TcpStream, lookup_host};
use tokio_rustls::TlsAcceptor;
use zeroize::Zeroizing;

use crate::shards::Stream;

/// The gateway's port.
pub struct Listener {
    port: TcpListener,
    tls: Option<TlsAcceptor>,
    url: String,
    announced: Option<String>,
    /// The SHA-256 of its certificate.
    pub certificate: Option<[u8; 32]>,
}

/// A connection before its TLS handshake.
pub struct Accepted {
    pub from: IpAddr,
    stream: TcpStream,
    tls: Option<TlsAcceptor>,
}

impl Listener {
    /// Opens the port that the settings name, if they name one. Relative paths begin at `home`.
    ///
    /// # Errors
    /// If the address is not `HOST:PORT` or can't be bound, if it is beyond loopback and TLS is missing, or if the
    /// certificate or its key is unusable.
    pub async fn bind(settings: &GatewaySettings, home: &Path) -> Result<Option<Self>, NodeRefusal> {
        let Some(address) = &settings.address else { return Ok(None) };
        let found = lookup_host(address).await.ok().and_then(|all| all.min_by_key(SocketAddr::is_ipv6));
        let place = found.ok_or_else(|| NodeRefusal::GatewayAddress { address: address.clone() })?;
        let tls = match (&settings.tls_cert, &settings.tls_key) {
            (Some(chain), Some(key)) => Some(acceptor(&home.join(chain), &home.join(key))?),
            (None, None) if place.ip().to_canonical().is_loopback() => None,
            _ => return Err(NodeRefusal::GatewayNeedsTls { address: address.clone() }),
        };
        let (tls, certificate) = tls.unzip();
        let announced = settings.announce.as_ref().map(|address| checked(address, tls.is_some())).transpose()?;
        let failed = |error: io::Error| NodeRefusal::GatewayPort { address: address.clone(), why: error.to_string() };
        let port = TcpListener::bind(place).await.map_err(failed)?;
        // The host stays as it was typed, since a certificate is for a name.
        let host = address.rsplit_once(':').map_or("", |(host, _)| host);
        let scheme = if tls.is_some() { "https" } else { "http" };
        let url = format!("{scheme}://{host}:{}", port.local_addr().map_err(failed)?.port());
        Ok(Some(Self { port, tls, url, announced, certificate }))
    }

    /// Its URL, with the port that was bound and without a path.
    #[must_use]
    pub fn url(&self) -> &str {
        &self.url
    }

    /// The URL at which the company's other nodes reach it. If it listens on all addresses, one is chosen.
    #[must_use]
    pub fn announced(&self) -> String {
        let bound = self.port.local_addr().map(|bound| match bound.ip() {
            any if any.is_unspecified() => SocketAddr::new(own_address(any), bound.port()),
            _ => bound,
        });
        let address = self.announced.clone().or(bound.ok().map(|bound| bound.to_string())).unwrap_or_default();
        format!("{}://{address}", if self.tls.is_some() { "https" } else { "http" })
    }

    /// Waits for the next connection.
    pub async fn accept(&self) -> io::Result<Accepted> {
        let (stream, from) = self.port.accept().await?;
        // Without it an answer is only slower.
        let _ = stream.set_nodelay(true);
        Ok(Accepted { from: from.ip(), stream, tls: self.tls.clone() })
    }
}

impl Accepted {
    /// Makes the TLS handshake, if the gateway has a certificate. The caller limits its time.
    pub async fn open(self) -> io::Result<Box<dyn Stream>> {
        Ok(match self.tls {
            Some(tls) => Box::new(tls.accept(self.stream).await?),
            None => Box::new(self.stream),
        })
    }
}

/// Checks an address to announce. It is not looked up, since only the other machines need to know its name.
fn checked(address: &str, has_tls: bool) -> Result<String, NodeRefusal> {
    let has_port = |port: &str| port.parse::<u16>().is_ok_and(|port| port > 0);
    let parts =
        address.rsplit_once(':').filter(|(host, port)| !host.is_empty() && !host.contains('/') && has_port(port));
    let (host, _) = parts.ok_or_else(|| NodeRefusal::GatewayAddress { address: address.to_owned() })?;
    let is_here = host == "localhost" || address.parse::<SocketAddr>().is_ok_and(|place| place.ip().is_loopback());
    if has_tls || is_here {
        Ok(address.to_owned())
    } else {
        Err(NodeRefusal::GatewayNeedsTls { address: address.into() })
    }
}

/// This machine's address on its default route, or else its first that others may reach.
pub(crate) fn own_address(any: IpAddr) -> IpAddr {
    // Connecting a UDP socket sends nothing. These addresses are reserved for documentation.
    let far = if any.is_ipv4() { "192.0.2.1:9" } else { "[2001:db8::1]:9" };
    let routed = UdpSocket::bind((any, 0)).and_then(|socket| socket.connect(far).and_then(|()| socket.local_addr()));
    let listed = || {
        let all = if_addrs::get_if_addrs().unwrap_or_default().into_iter();
        all.filter(|one| !one.is_loopback() && !one.is_link_local())
            .map(|one| one.ip())
            .find(|ip| ip.is_ipv4() || any.is_ipv6())
    };
    routed.ok().map(|place| place.ip()).or_else(listed).unwrap_or(Ipv4Addr::LOCALHOST.into())
}

/// The acceptor, and the SHA-256 of its certificate.
fn acceptor(chain: &Path, key: &Path) -> Result<(TlsAcceptor, [u8; 32]), NodeRefusal> {
    let read = |path: &Path| {
        let failed = |error: io::Error| NodeRefusal::HomeIo { path: shown(path), detail: error.to_string() };
        std::fs::read(path).map(Zeroizing::new).map_err(failed)
    };
    let unusable = |path: &Path, fault: &str| NodeRefusal::GatewayTls { path: shown(path), fault: fault.to_owned() };
    let certificates = CertificateDer::pem_slice_iter(&read(chain)?).collect::<Result<Vec<_>, _>>();
    let certificates = certificates.ok().filter(|all| !all.is_empty()).ok_or_else(|| unusable(chain, "certificate"))?;
    let hash = sha256(&[&certificates[0]]);
    let secret = PrivateKeyDer::from_pem_slice(&read(key)?).map_err(|_| unusable(key, "key"))?;
    let config = ServerConfig::builder_with_provider(Arc::new(rustls::crypto::aws_lc_rs::default_provider()))
        .with_safe_default_protocol_versions()
        .and_then(|config| config.with_no_client_auth().with_single_cert(certificates, secret))
        .map_err(|_| unusable(key, "other"))?;
    Ok((TlsAcceptor::from(Arc::new(config)), hash))
}

fn shown(path: &Path) -> String {
    path.display().to_string()
}
