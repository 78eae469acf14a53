//! The file `ports.toml`, in which a node remembers the ports that it listens on.

use std::{
    collections::BTreeMap,
    io,
    net::{IpAddr, TcpListener, UdpSocket},
    path::Path,
};

use allod_platform::home::replace_file;
use allod_protocol::model::address::parse_multiaddr;
use serde::{Deserialize, Serialize};

use super::read_settings_file;

const PORTS_FILE: &str = "ports.toml";

/// The port that the system chose for each address with port 0. It is reused, so that peers find
/// the node again.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(transparent)]
pub struct Ports(BTreeMap<String, u16>);

impl Ports {
    /// Whether this home has a `ports.toml`.
    #[must_use]
    pub fn is_saved(home: &Path) -> bool {
        home.join(PORTS_FILE).exists()
    }

    /// Loads the remembered ports. An unreadable file counts as empty, so new ports are chosen.
    #[must_use]
    pub fn load(home: &Path) -> Self {
        let text = read_settings_file(&home.join(PORTS_FILE)).unwrap_or_default();
        toml::from_str(&text).unwrap_or_default()
    }

    /// Returns `address` with its port 0 replaced by the remembered port if that is free, or else
    /// by a new one, which is then remembered. Other addresses are returned unchanged.
    pub fn choose_free(&mut self, address: &str) -> String {
        let remembered = self
            .0
            .get(address)
            .and_then(|port| try_port(address, *port));
        let Some((port, chosen)) = remembered.or_else(|| try_port(address, 0)) else {
            return address.to_owned();
        };
        self.0.insert(address.to_owned(), port);
        chosen
    }

    /// Replaces port 0 by the remembered port, even if that is taken, because a company's customers
    /// dial it. A new address gets the port of the other addresses, or else `default_port`.
    pub fn choose_fixed(&mut self, address: &str, default_port: u16) -> String {
        let endings = [("/tcp/0", "tcp", ""), ("/udp/0/quic-v1", "udp", "/quic-v1")];
        let Some((ending, transport, suffix)) = endings
            .into_iter()
            .find(|(ending, ..)| address.ends_with(ending))
        else {
            return address.to_owned();
        };

        let host = &address[..address.len() - ending.len()];
        if !host.starts_with("/ip")
            || parse_multiaddr(&format!("{host}/tcp/{default_port}")).is_none()
        {
            return address.to_owned();
        }

        let port_of_others = self
            .0
            .iter()
            .find(|(other, _)| other.ends_with(ending))
            .map(|(_, port)| *port);
        let port = self
            .0
            .entry(address.to_owned())
            .or_insert(port_of_others.unwrap_or(default_port));
        format!("{host}/{transport}/{port}{suffix}")
    }

    /// Forgets the port of this address.
    pub fn forget(&mut self, address: &str) {
        self.0.remove(address);
    }

    /// Saves the ports for the next start.
    ///
    /// # Errors
    /// If the file can't be written.
    pub fn save(&self, home: &Path) -> io::Result<()> {
        let text = toml::to_string(&self.0).map_err(io::Error::other)?;
        replace_file(&home.join(PORTS_FILE), text.as_bytes())
    }
}

/// Tests whether `port` can be bound in place of a multiaddress's port 0, where a `port` of 0 lets
/// the system choose. Returns the bound port and the address with it, or `None` if binding fails or
/// the address has no port 0.
fn try_port(address: &str, port: u16) -> Option<(u16, String)> {
    let parts: Vec<&str> = address.split('/').collect();
    let ["", family, ip, ref rest @ ..] = parts[..] else {
        return None;
    };

    let ip: IpAddr = ip.parse().ok()?;
    let expected_family = if ip.is_ipv4() { "ip4" } else { "ip6" };
    if family != expected_family {
        return None;
    }

    let (bound, transport, suffix) = match rest {
        ["tcp", "0"] => (TcpListener::bind((ip, port)).ok()?.local_addr(), "tcp", ""),
        ["udp", "0", "quic-v1"] => (
            UdpSocket::bind((ip, port)).ok()?.local_addr(),
            "udp",
            "/quic-v1",
        ),
        _ => return None,
    };
    let port = bound.ok()?.port();
    Some((port, format!("/{family}/{ip}/{transport}/{port}{suffix}")))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_port_is_remembered_and_another_is_chosen_when_it_is_taken() {
        let home = tempfile::tempdir().unwrap();
        let address = "/ip4/127.0.0.1/tcp/0";
        let mut ports = Ports::load(home.path());
        let first = ports.choose_free(address);
        ports.save(home.path()).unwrap();
        let mut again = Ports::load(home.path());
        assert_eq!(again.choose_free(address), first);

        let port: u16 = first.rsplit('/').next().unwrap().parse().unwrap();
        let _taken = TcpListener::bind(("127.0.0.1", port)).unwrap();
        let other = again.choose_free(address);
        assert_ne!(other, first);
        assert!(other.starts_with("/ip4/127.0.0.1/tcp/"));
        assert_ne!(other, address);
    }

    #[test]
    fn a_company_keeps_its_port_also_at_another_address() {
        let mut ports = Ports::default();
        assert_eq!(
            ports.choose_fixed("/ip4/127.0.0.1/tcp/0", 12_345),
            "/ip4/127.0.0.1/tcp/12345"
        );
        assert_eq!(
            ports.choose_fixed("/ip4/127.0.0.1/tcp/0", 23_456),
            "/ip4/127.0.0.1/tcp/12345"
        );
        assert_eq!(
            ports.choose_fixed("/ip6/::/tcp/0", 23_456),
            "/ip6/::/tcp/12345"
        );
        assert_eq!(
            ports.choose_fixed("/ip6/::/udp/0/quic-v1", 23_456),
            "/ip6/::/udp/23456/quic-v1"
        );

        for other in [
            "/ip4/127.0.0.1/tcp/4001",
            "/dns/x/tcp/0",
            "junk",
            "/ip4/::1/tcp/0",
        ] {
            assert_eq!(ports.choose_fixed(other, 23_456), other);
        }
    }

    #[test]
    fn an_address_with_a_port_stays_as_it_is() {
        let mut ports = Ports::default();
        for address in [
            "/ip4/127.0.0.1/tcp/4001",
            "/ip4/127.0.0.1/udp/4001/quic-v1",
            "/dns/x/tcp/0",
            "junk",
            "/ip4/::1/tcp/0",
        ] {
            assert_eq!(ports.choose_free(address), address);
        }
        assert!(
            ports
                .choose_free("/ip4/127.0.0.1/udp/0/quic-v1")
                .ends_with("/quic-v1")
        );
    }
}
