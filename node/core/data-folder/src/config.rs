//! The settings files of a home.
//!
//! `init` writes `config.toml` once, and the owner may then edit it. The node maintains
//! `ports.toml` and `outside.toml`. An unknown setting is an error. Those of an earlier format are read as
//! the upgrade will write them, and any other format is refused before anything changes.

mod gateway;
mod outside;
mod ports;
mod postgres;

use std::{
    io::{self, Read},
    net::{Ipv6Addr, UdpSocket},
    path::{Path, PathBuf},
};

use allod_crypto::pairing::{Host, Transport};
use allod_platform::{
    file::display_path,
    home::{WithPath, open_file, replace_file},
};
use allod_protocol::model::{
    address::{parse_multiaddr, to_multiaddr},
    limits::{ADDRESS_MAX_BYTES, ADDRESSES_MAX, PETNAME_MAX_BYTES},
};
use allod_runtime::own_name::normalize_own_name;
use allod_runtime::{
    backup::DEFAULT_LISTEN_ADDRESSES,
    failure::{Failure, NodeRefusal},
    kind::ConfiguredKind,
    limits::CONFIG_MAX_BYTES,
};
use allod_store::EngineName;
use allod_upgrade::Upgrade;
use itertools::Itertools;
use serde::{
    Deserialize, Deserializer, Serialize,
    de::{DeserializeOwned, Error},
};

pub use self::{outside::OutsideFile, ports::Ports, postgres::PostgresSettings};

/// The name of the settings file in the home.
pub const FILE: &str = allod_platform::home::SETTINGS_FILE;
/// The name of the store's directory in the home.
pub const STORE: &str = "store";
/// The name of the vault file in the home.
pub(crate) const VAULT: &str = "vault";
/// The home format that this program reads and writes.
pub const FORMAT: u32 = allod_upgrade::CURRENT.home;

/// The end of a company's settings file.
const GATEWAY_EXAMPLE: &str = "
# Where your own programs call this node. Beyond this machine it needs a certificate and its key.
# [gateway]
# address = \"127.0.0.1:8400\"
# tls_cert = \"gateway.crt\"
# tls_key = \"gateway.key\"
# Whether webhooks may go to this machine and to private networks.
# private_webhooks = true
";

/// The content of `config.toml`.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Settings {
    format: u32,
    /// The node's own id. It never leaves the home.
    #[serde(deserialize_with = "read_name")]
    pub node: String,
    /// What the node calls itself to its peers.
    #[serde(deserialize_with = "read_name")]
    pub name: String,
    pub kind: ConfiguredKind,
    /// Multiaddrs to listen on.
    #[serde(default = "listen_default")]
    pub listen: Vec<String>,
    /// Multiaddrs that invitations and profiles name. If there are none, they name the listen
    /// addresses.
    #[serde(default, deserialize_with = "read_announced")]
    pub announce: Vec<String>,
    /// Whether the node forwards other nodes' hints. By default a company's node does, and a
    /// person's does not.
    pub carry: Option<bool>,
    #[serde(default)]
    pub store: StoreSettings,
    #[serde(default)]
    pub gateway: GatewaySettings,
}

/// The `[gateway]` table of the settings.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct GatewaySettings {
    /// `HOST:PORT`. Without it there is no gateway.
    pub address: Option<String>,
    /// The certificate with its chain, as PEM. A relative path begins at the home.
    pub tls_cert: Option<PathBuf>,
    /// Its private key, as PEM.
    pub tls_key: Option<PathBuf>,
    /// The `HOST:PORT` at which the company's other nodes reach it, if that is not what it listens
    /// on.
    pub announce: Option<String>,
    /// Whether webhooks may go to this machine and to private networks, and without TLS.
    pub private_webhooks: bool,
}

impl GatewaySettings {
    /// These settings, with each one replaced that `overrides` has.
    #[must_use]
    pub fn overridden_by(self, overrides: Self) -> Self {
        Self {
            address: overrides.address.or(self.address),
            tls_cert: overrides.tls_cert.or(self.tls_cert),
            tls_key: overrides.tls_key.or(self.tls_key),
            announce: overrides.announce.or(self.announce),
            private_webhooks: overrides.private_webhooks || self.private_webhooks,
        }
    }
}

/// The `[store]` table of the settings.
#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct StoreSettings {
    /// The engine of a store in the home. It does not count beside `postgres`.
    pub engine: EngineName,
    /// If there is this table, the rows and the vault are in a database, and not in the home.
    pub postgres: Option<PostgresSettings>,
}

/// The part of the settings that every version has.
#[derive(Deserialize)]
struct FormatOnly {
    format: u32,
}

/// The wildcard addresses for IPv4 and IPv6 at this port. For port 0 the system chooses one, once.
fn wildcard_addresses(port: u16) -> Vec<String> {
    let mut addresses = Vec::new();
    for ip in ["/ip4/0.0.0.0", "/ip6/::"] {
        addresses.push(format!("{ip}/udp/{port}/quic-v1"));
        addresses.push(format!("{ip}/tcp/{port}"));
    }
    addresses
}

fn listen_default() -> Vec<String> {
    wildcard_addresses(0)
}

/// Drops the IPv6 wildcard addresses on a system without IPv6. If no others remain, they are kept,
/// so that the start reports the error.
fn supported_addresses(listen: &[String], has_ipv6: bool) -> Vec<String> {
    let supported: Vec<String> = listen
        .iter()
        .filter(|address| has_ipv6 || !address.starts_with("/ip6/::/"))
        .cloned()
        .collect();
    if supported.is_empty() {
        listen.to_vec()
    } else {
        supported
    }
}

/// Deserializes and normalises a node's name or id in the settings, and rejects an invalid one.
fn read_name<'de, D: Deserializer<'de>>(deserializer: D) -> Result<String, D::Error> {
    let refused = || {
        D::Error::custom(format!(
            "a name has from 1 to {PETNAME_MAX_BYTES} bytes, none of them a control character"
        ))
    };
    normalize_own_name(&String::deserialize(deserializer)?).ok_or_else(refused)
}

/// Normalises and validates addresses to announce. They go into signed entries, and peers refuse a
/// log with too many or too long ones.
///
/// # Errors
/// [`NodeRefusal::BadAnnounce`] for an address that is malformed, too long or can't be dialled.
/// [`NodeRefusal::TooManyAnnounced`] for more than `ADDRESSES_MAX` different ones.
pub fn normalize_announced(addresses: &[String]) -> Result<Vec<String>, NodeRefusal> {
    let mut unique = Vec::new();
    for address in addresses {
        let normalized = parse_multiaddr(address)
            .filter(|parsed| is_dialable(&parsed.host))
            .map(|parsed| to_multiaddr(&parsed))
            .filter(|normalized| normalized.len() <= ADDRESS_MAX_BYTES)
            .ok_or_else(|| NodeRefusal::BadAnnounce {
                address: address.clone(),
            })?;
        if !unique.contains(&normalized) {
            unique.push(normalized);
        }
    }

    if unique.len() > ADDRESSES_MAX {
        return Err(NodeRefusal::TooManyAnnounced {
            most: ADDRESSES_MAX as u64,
        });
    }
    Ok(unique)
}

/// Whether a host names one machine that others could dial.
fn is_dialable(host: &Host) -> bool {
    match host {
        Host::Ip4(ip) => !(ip.is_unspecified() || ip.is_multicast() || ip.is_broadcast()),
        Host::Ip6(ip) => !(ip.is_unspecified() || ip.is_multicast() || ip.is_unicast_link_local()),
        Host::Dns(_) => true,
    }
}

/// Deserializes and normalises the `announce` addresses, with an error that says how to correct
/// them.
fn read_announced<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Vec<String>, D::Error> {
    normalize_announced(&Vec::deserialize(deserializer)?).map_err(|refusal| match refusal {
        NodeRefusal::BadAnnounce { address } => D::Error::custom(format!(
            "others can't call {address:?}: write /dns/NAME/tcp/PORT or \
             /ip4/ADDRESS/udp/PORT/quic-v1"
        )),
        _ => D::Error::custom(format!(
            "at most {ADDRESSES_MAX} addresses can be announced"
        )),
    })
}

/// Returns the first TCP port among these multiaddrs, or else the first port of any kind.
#[must_use]
pub fn preferred_port<'a>(addresses: impl IntoIterator<Item = &'a String>) -> Option<u16> {
    addresses
        .into_iter()
        .filter_map(|address| parse_multiaddr(address))
        .min_by_key(|address| address.transport != Transport::Tcp)
        .map(|address| address.port)
}

impl Settings {
    /// The settings of a new home. A person's node listens on loopback, and a company's on all
    /// interfaces at `port`.
    #[must_use]
    pub fn new(node: String, name: String, kind: ConfiguredKind, port: u16) -> Self {
        let listen = match kind {
            ConfiguredKind::Person => DEFAULT_LISTEN_ADDRESSES.map(str::to_owned).to_vec(),
            ConfiguredKind::Company => wildcard_addresses(port),
        };
        Self {
            format: FORMAT,
            node,
            name,
            kind,
            listen,
            announce: Vec::new(),
            carry: None,
            store: StoreSettings::default(),
            gateway: GatewaySettings::default(),
        }
    }

    /// Whether the node listens on loopback only.
    #[must_use]
    pub fn listens_on_loopback_only(&self) -> bool {
        let is_loopback =
            |address: &String| address.starts_with("/ip4/127.") || address.starts_with("/ip6/::1/");
        self.listen.iter().all(is_loopback)
    }

    /// Sets `listen` to all interfaces at this port, and returns those addresses. The rest of the
    /// file stays as its owner wrote it.
    ///
    /// # Errors
    /// If the settings file can't be read, parsed or replaced.
    pub fn listen_on_all_interfaces(home: &Path, port: u16) -> Result<Vec<String>, Failure> {
        /// The position of the addresses in the file.
        #[derive(Deserialize)]
        struct Spans {
            listen: Option<toml::Spanned<Vec<String>>>,
        }

        let listen = wildcard_addresses(port);
        edit_settings_file(home, |text, spans: Spans| match spans.listen {
            Some(former) => text.replace_range(former.span(), &toml_list(&listen)),
            // It goes at the top, since below a heading it would belong to that table.
            None => text.insert_str(0, &format!("listen = {}\n", toml_list(&listen))),
        })?;
        Ok(listen)
    }

    /// Sets `announce`. The rest of the file stays as its owner wrote it.
    ///
    /// # Errors
    /// If the settings file can't be read, parsed or replaced.
    pub fn set_announce(home: &Path, announce: &[String]) -> Result<(), Failure> {
        #[derive(Deserialize)]
        struct Spans {
            announce: Option<toml::Spanned<Vec<String>>>,
        }

        edit_settings_file(home, |text, spans: Spans| match spans.announce {
            Some(former) => text.replace_range(former.span(), &toml_list(announce)),
            None if announce.is_empty() => {}
            None => text.insert_str(0, &format!("announce = {}\n", toml_list(announce))),
        })
    }

    /// The listen addresses, without the IPv6 wildcards if this system has no IPv6.
    #[must_use]
    pub fn listen_addresses(&self) -> Vec<String> {
        // Every system with IPv6 has this address.
        let has_ipv6 = UdpSocket::bind((Ipv6Addr::LOCALHOST, 0)).is_ok();
        supported_addresses(&self.listen, has_ipv6)
    }

    /// Refuses a home whose store was written by another engine than these settings name.
    ///
    /// # Errors
    /// `NodeRefusal::OtherStore`, which names both engines.
    pub fn require_matching_engine(&self, home: &Path) -> Result<(), Failure> {
        let wanted = self.store.engine;
        let Some(found) = allod_store::detect_other_engine(wanted, &home.join(STORE)) else {
            return Ok(());
        };
        Err(NodeRefusal::OtherStore {
            path: display_path(&home.join(FILE)),
            wanted: wanted.to_string(),
            found: found.to_string(),
        }
        .into())
    }

    /// Whether the node forwards other nodes' hints.
    #[must_use]
    pub fn forwards_hints(&self) -> bool {
        self.carry.unwrap_or(self.kind == ConfiguredKind::Company)
    }

    /// Reads the settings of a home.
    ///
    /// # Errors
    /// If there is no home, or its settings are unreadable, invalid, or of another version.
    pub fn load(home: &Path) -> Result<Self, Failure> {
        let path = home.join(FILE);
        let text = read_settings_file(&path).map_err(|error| load_failure(home, &path, &error))?;
        Ok(Self::parse(&text, &path)?.with_paths_from(home))
    }

    /// Parses the text of a settings file, whose `path` is used in errors. The format version is
    /// read first, so that a file of another format is not reported as invalid.
    fn parse(text: &str, path: &Path) -> Result<Self, Failure> {
        let to_refusal = |error: toml::de::Error| {
            let line = error.span().map_or(1, |span| {
                text[..text.floor_char_boundary(span.start)]
                    .matches('\n')
                    .count()
                    + 1
            });
            NodeRefusal::BadSettings {
                path: display_path(path),
                why: format!("line {line}: {}", error.message()),
            }
        };

        let FormatOnly { format } = toml::from_str(text).map_err(to_refusal)?;
        let upgrade = Upgrade::find(format, |known| known.home)
            .map_err(|unsupported| NodeRefusal::other_format(unsupported, format.into()))?;
        let settings = toml::from_str(&upgrade.settings(text)).map_err(to_refusal)?;
        Ok(Self { format, ..settings })
    }

    /// What the home has to go through, until its settings are saved in the current format.
    #[must_use]
    pub fn upgrade(&self) -> Upgrade {
        Upgrade::find(self.format, |known| known.home).unwrap_or_default()
    }

    /// Saves a home's settings files in the current format, once its rows have it.
    ///
    /// # Errors
    /// If a file can't be read, parsed or replaced.
    pub fn save_upgraded(home: &Path) -> Result<(), Failure> {
        let upgrade = Self::load(home)?.upgrade();
        // The file with the format's number comes last.
        for path in [outside::OUTSIDE_FILE, FILE].map(|name| home.join(name)) {
            if upgrade.is_needed() && path.exists() {
                let text = upgrade.settings(&read_settings_file(&path).with_path(&path)?);
                replace_file(&path, text.as_bytes()).with_path(&path)?;
            }
        }
        Ok(())
    }

    /// The file as `init` writes it.
    fn to_text(&self) -> String {
        let node = toml_string(&self.node);
        let name = toml_string(&self.name);
        let kind = toml_string(self.kind.into_kind().as_str());
        let listen = toml_list(&self.listen);
        let announce = match self.announce.as_slice() {
            [] => "# announce = [\"/dns/shop.example/tcp/4001\"]".to_owned(),
            addresses => format!("announce = {}", toml_list(addresses)),
        };
        let carry = match self.carry {
            Some(carry) => format!("carry = {carry}"),
            None => "# carry = true".to_owned(),
        };
        let store = match &self.store.postgres {
            Some(postgres) => postgres.to_text(),
            None => format!(
                "[store]\n\
                 # \"sled\" or \"redb\". It can't be changed once there is a store.\n\
                 engine = {}\n",
                toml_string(self.store.engine.as_str())
            ),
        };
        let gateway = if self.kind == ConfiguredKind::Company {
            GATEWAY_EXAMPLE
        } else {
            ""
        };

        format!(
            "# Settings of an Allod node. The node reads them when it starts.\n\
             format = {FORMAT}\n\
             node = {node}\n\
             # What this node calls itself to its peers.\n\
             name = {name}\n\
             # \"person\" or \"company\".\n\
             kind = {kind}\n\
             # Where to listen: only this machine reaches 127.0.0.1. The system chooses a port 0 \
             once, and the node keeps it.\n\
             listen = {listen}\n\
             # Where others are told to call, if that is a name or the outer address of a \
             forwarded port.\n\
             {announce}\n\
             # Whether hints of others are carried; a company's node does unless told not to.\n\
             {carry}\n\
             \n\
             {store}\
             {gateway}",
        )
    }

    /// The shard of a home that keeps its store in PostgreSQL. `None` also if its settings can't be
    /// read.
    #[must_use]
    pub fn load_shard_number(dir: &Path) -> Option<u8> {
        Some(Self::load(dir).ok()?.store.postgres?.shard)
    }

    /// Writes the settings file of a new home.
    ///
    /// # Errors
    /// If the file can't be written.
    pub fn write(&self, home: &Path) -> io::Result<()> {
        replace_file(&home.join(FILE), self.to_text().as_bytes())
    }
}

/// The failure for a settings file that could not be read.
fn load_failure(home: &Path, path: &Path, error: &io::Error) -> Failure {
    let refusal = match error.kind() {
        // "No home" would tell the owner to make a new one, although all the data is still here.
        io::ErrorKind::NotFound if home.join(VAULT).exists() => NodeRefusal::SettingsMissing {
            path: display_path(path),
        },
        io::ErrorKind::NotFound => NodeRefusal::NoHome {
            home: display_path(home),
        },
        io::ErrorKind::InvalidData => NodeRefusal::BadSettings {
            path: display_path(path),
            why: error.to_string(),
        },
        _ => return Failure::io(path, error),
    };
    refusal.into()
}

fn toml_string(text: &str) -> String {
    toml::Value::from(text).to_string()
}

fn toml_list(texts: &[String]) -> String {
    format!(
        "[{}]",
        texts.iter().map(|text| toml_string(text)).join(", ")
    )
}

/// Reads a file of at most [`CONFIG_MAX_BYTES`].
fn read_settings_file(path: &Path) -> io::Result<String> {
    let mut file = open_file(path)?;
    let bytes = file.metadata()?.len();
    if bytes > CONFIG_MAX_BYTES {
        return Err(io::Error::new(
            io::ErrorKind::FileTooLarge,
            format!("{bytes} bytes are too many"),
        ));
    }

    let mut text = String::new();
    file.read_to_string(&mut text)?;
    Ok(text)
}

/// Changes the text of the settings in place, so that comments stay. `Spans` is parsed from the
/// file, and tells `change` where the values are.
fn edit_settings_file<Spans: DeserializeOwned>(
    home: &Path,
    change: impl FnOnce(&mut String, Spans),
) -> Result<(), Failure> {
    let path = home.join(FILE);
    let mut text = read_settings_file(&path).with_path(&path)?;
    let spans = toml::from_str(&text).map_err(|error| Failure::io(&path, &error.message()))?;
    change(&mut text, spans);
    Ok(replace_file(&path, text.as_bytes()).with_path(&path)?)
}

#[cfg(test)]
mod tests {
    use std::fs;

    use allod_protocol::model::refusal::{Code, Fact};

    use super::*;

    fn settings(name: &str) -> Settings {
        Settings::new(
            "0123abcd".to_owned(),
            name.to_owned(),
            ConfiguredKind::Company,
            12_345,
        )
    }

    fn read(text: &str) -> Result<Settings, Failure> {
        Settings::parse(text, Path::new("config.toml"))
    }

    #[test]
    fn what_init_writes_reads_as_the_same_whatever_the_name() {
        for name in [
            "alice",
            "d'Arc \"la\" \\ Pucelle",
            "Ω\" [store] engine = \"x\"",
            &"и".repeat(32),
        ] {
            assert_eq!(
                read(&settings(name).to_text()).unwrap(),
                settings(name),
                "{name}"
            );
        }
    }

    #[test]
    fn a_name_that_no_peer_takes_is_refused_with_its_line() {
        for name in ["", " ", "a\nb", &"и".repeat(33), &"x".repeat(65)] {
            for (changed, line) in [
                (
                    Settings {
                        name: name.to_owned(),
                        ..settings("shop")
                    },
                    5,
                ),
                (
                    Settings {
                        node: name.to_owned(),
                        ..settings("shop")
                    },
                    3,
                ),
            ] {
                let failure = read(&changed.to_text()).unwrap_err();
                assert_eq!(
                    (failure.id, failure.code),
                    ("node-bad-settings", Code::Usage),
                    "{name:?}"
                );

                let Fact::Text(why) = &failure.facts[1].1 else {
                    panic!("a text")
                };
                assert!(
                    why.starts_with(&format!("line {line}: a name has from 1 to 64 bytes")),
                    "{why}"
                );
            }
        }
        assert_eq!(
            read(&settings(" Zoe\u{308} ").to_text()).unwrap().name,
            "Zo\u{eb}"
        );
    }

    #[test]
    fn an_unknown_setting_of_the_store_is_refused() {
        let mistyped = settings("shop")
            .to_text()
            .replace("engine = \"sled\"", "engin = \"redb\"");
        assert_eq!(read(&mistyped).unwrap_err().id, "node-bad-settings");
    }

    #[test]
    fn an_unknown_setting_is_refused_with_its_line() {
        let failure = read(&settings("shop").to_text().replace("listen =", "lisen =")).unwrap_err();
        assert_eq!(failure.id, "node-bad-settings");
        let Fact::Text(why) = &failure.facts[1].1 else {
            panic!("a text")
        };
        assert!(why.starts_with("line 9: unknown field `lisen`"), "{why}");
    }

    #[test]
    fn settings_of_a_newer_program_are_known_as_such_even_if_they_do_not_read() {
        let failure =
            read("format = 999\n[store]\nengine = \"postgresql\"\nfleet = true\n").unwrap_err();
        assert_eq!(failure, NodeRefusal::HomeNewer { version: 999 }.into());
        assert_eq!(failure.code, Code::Failed);
    }

    #[test]
    fn a_home_without_settings_is_none_only_if_there_is_no_vault() {
        let home = tempfile::tempdir().unwrap();
        assert_eq!(Settings::load(home.path()).unwrap_err().id, "node-no-home");
        fs::write(home.path().join(VAULT), "").unwrap();
        let failure = Settings::load(home.path()).unwrap_err();
        assert_eq!(
            (failure.id, failure.code),
            ("node-settings-gone", Code::Damaged)
        );
    }

    #[test]
    fn settings_that_are_no_text_are_bad_settings() {
        let home = tempfile::tempdir().unwrap();
        let format = format!("format = {FORMAT}\n");
        let bytes = [format.as_bytes(), b"node = \"\xff\"\n"].concat();
        fs::write(home.path().join(FILE), bytes).unwrap();
        let failure = Settings::load(home.path()).unwrap_err();
        assert_eq!(
            (failure.id, failure.code),
            ("node-bad-settings", Code::Usage)
        );
    }

    #[test]
    fn settings_left_out_have_defaults() {
        let text =
            format!("format = {FORMAT}\nnode = \"n\"\nname = \"alice\"\nkind = \"person\"\n");
        let read = read(&text).unwrap();
        assert_eq!(
            (read.listen.len(), read.store.engine, read.forwards_hints()),
            (4, EngineName::Sled, false)
        );
    }

    #[test]
    fn a_new_company_listens_for_everybody_at_one_port_and_a_new_person_for_this_machine() {
        let listen = settings("shop").listen;
        for every in ["/ip4/0.0.0.0/", "/ip6/::/"] {
            let there = listen
                .iter()
                .filter(|address| address.starts_with(every) && address.contains("/12345"));
            assert_eq!(there.count(), 2, "{listen:?}");
        }

        let person = Settings::new(
            "n".to_owned(),
            "alice".to_owned(),
            ConfiguredKind::Person,
            12_345,
        );
        assert!(
            person
                .listen
                .iter()
                .all(|address| address.starts_with("/ip4/127.0.0.1/")),
            "{:?}",
            person.listen
        );
    }

    #[test]
    fn whoever_lets_others_reach_the_node_keeps_what_else_stands_in_the_file() {
        let home = tempfile::tempdir().unwrap();
        let path = home.path().join(FILE);
        let person = Settings::new(
            "n".to_owned(),
            "alice".to_owned(),
            ConfiguredKind::Person,
            0,
        )
        .to_text();
        for (before, also) in [
            (person + "# mine\n", "# mine\n"),
            (
                format!(
                    "format = {FORMAT}\nnode = \"n\"\nname = \"a\"\nkind = \"person\"\n[store]\n"
                ),
                "[store]\n",
            ),
        ] {
            fs::write(&path, &before).unwrap();
            let listen = Settings::listen_on_all_interfaces(home.path(), 12_345).unwrap();
            assert_eq!(Settings::load(home.path()).unwrap().listen, listen);
            assert!(
                listen.contains(&"/ip4/0.0.0.0/tcp/12345".to_owned()),
                "{listen:?}"
            );
            assert!(fs::read_to_string(&path).unwrap().ends_with(also));
        }
    }

    #[test]
    fn a_system_without_ipv6_is_no_reason_not_to_start_unless_nothing_else_is_asked_for() {
        let both = settings("shop").listen;
        assert_eq!(supported_addresses(&both, true), both);
        assert_eq!(supported_addresses(&both, false), &both[..2]);
        let alone = ["/ip6/::/tcp/4001".to_owned()];
        assert_eq!(supported_addresses(&alone, false), alone);
        assert!(
            supported_addresses(&[], false).is_empty(),
            "a node that only dials"
        );
    }

    #[test]
    fn a_company_carries_unless_it_is_told_not_to_and_a_person_if_told_to() {
        for (kind, expected) in [
            (ConfiguredKind::Company, [true, true, false]),
            (ConfiguredKind::Person, [false, true, false]),
        ] {
            let carries = |carry| {
                Settings {
                    kind,
                    carry,
                    ..settings("shop")
                }
                .forwards_hints()
            };
            assert_eq!(
                [None, Some(true), Some(false)].map(carries),
                expected,
                "{kind:?}"
            );
        }
    }

    #[test]
    fn a_settings_file_that_is_far_too_large_is_not_read() {
        let home = tempfile::tempdir().unwrap();
        settings("shop").write(home.path()).unwrap();
        let path = home.path().join(FILE);
        let room = usize::try_from(CONFIG_MAX_BYTES).unwrap() - fs::read(&path).unwrap().len();
        let padded = |blanks: usize| fs::read_to_string(&path).unwrap() + &"\n".repeat(blanks);
        fs::write(&path, padded(room)).unwrap();
        assert_eq!(Settings::load(home.path()).unwrap(), settings("shop"));
        fs::write(&path, padded(1)).unwrap();
        assert_eq!(Settings::load(home.path()).unwrap_err().id, "node-home-io");
    }

    #[test]
    fn only_what_others_can_call_and_a_profile_holds_is_announced() {
        let with = |announce: &[String]| {
            read(
                &Settings {
                    announce: announce.to_vec(),
                    ..settings("shop")
                }
                .to_text(),
            )
        };

        let twice =
            ["/dns4/Shop.Example/tcp/4001", "/dns/shop.example/tcp/4001"].map(str::to_owned);
        assert_eq!(with(&twice).unwrap().announce, twice[1..]);

        let long = format!("/dns/{}/tcp/1", ["a"; 127].join("."));
        for bad in [
            "shop.example:4001",
            "/dns/shop.example/tcp/0",
            "/ip4/0.0.0.0/tcp/1",
            "/ip6/fe80::1/tcp/1",
            &long,
        ] {
            let failure = with(&[bad.to_owned()]).unwrap_err();
            let Fact::Text(why) = &failure.facts[1].1 else {
                panic!("a text")
            };
            assert!(
                why.starts_with("line 11: others can't call") && why.contains(bad),
                "{why}"
            );
        }

        let many: Vec<String> = (0..=ADDRESSES_MAX)
            .map(|host| format!("/ip4/192.0.2.{host}/tcp/1"))
            .collect();
        assert_eq!(with(&many[1..]).unwrap().announce, many[1..]);
        assert_eq!(with(&many).unwrap_err().id, "node-bad-settings");
    }
}
