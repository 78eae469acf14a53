//! Reads a libpq URL, and decides how its connection is protected.
//!
//! TLS is never used unverified. Beyond this machine every `sslmode` means `verify-full`, except
//! `disable` and `verify-ca`. On this machine a URL that does not insist on TLS goes without it.

use std::{
    net::IpAddr,
    path::{Path, PathBuf},
    sync::Arc,
    time::Duration,
};

use allod_protocol::model::database::{DatabaseName, DatabaseUrl};
use rustls::{
    ClientConfig, RootCertStore, client::danger::ServerCertVerifier, crypto::CryptoProvider,
};
use tokio_postgres::{
    Config,
    config::{ChannelBinding, Host, SslMode, TargetSessionAttrs},
};
use zeroize::Zeroizing;

use super::{fault::Fault, root_file::RootFileVerifier};

/// Longest URL: enough for many hosts and a token as the password.
const URL_MAX_BYTES: usize = 8_192;
/// The time for one host to let us in, unless the URL has `connect_timeout`.
const CONNECT_TIMEOUT: Duration = Duration::from_secs(10);
/// The same where there are several. A new leader is noticed only after each host that hangs has
/// had its time.
const MULTI_HOST_CONNECT_TIMEOUT: Duration = Duration::from_secs(5);
/// Where Debian's and Red Hat's libpq look for a socket if the URL names no host. On Windows it
/// calls this computer.
const DEFAULT_HOST: &str = if cfg!(unix) {
    "/var/run/postgresql"
} else {
    "localhost"
};
const DEFAULT_PORT: u16 = 5_432;

/// Which part of a URL is wrong.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BadUrl {
    Shape,
    Options,
    SslMode,
    /// The root certificates.
    Roots,
}

impl BadUrl {
    /// The word by which the catalogues select its message.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Shape => "shape",
            Self::Options => "options",
            Self::SslMode => "sslmode",
            Self::Roots => "roots",
        }
    }
}

/// A database, and how to reach it.
#[derive(Clone)]
pub struct DatabaseTarget {
    pub(super) config: Config,
    /// The file of `sslrootcert`. Without one the platform's roots count.
    root_file: Option<PathBuf>,
    checks_name: bool,
}

/// A URL, with the options apart that the client does not understand: `sslrootcert`, and some
/// values of `sslmode`.
struct SplitUrl {
    config: Config,
    ssl_mode: Option<String>,
    root_file: Option<String>,
}

impl SplitUrl {
    fn parse(url: &str) -> Result<Self, BadUrl> {
        // A password may hold a question mark.
        let host_start = url.find('@').unwrap_or(0);
        let query_start = url[host_start..]
            .find('?')
            .map_or(url.len(), |offset| host_start + offset);
        let (base, query) = url.split_at(query_start);

        let mut ssl_mode = None;
        let mut root_file = None;
        let mut others = Vec::new();
        let pairs = query.trim_start_matches('?').split('&');
        for pair in pairs.filter(|pair| !pair.is_empty()) {
            let (key, value) = pair.split_once('=').ok_or(BadUrl::Options)?;
            match percent_decode(key).as_deref() {
                Some("sslmode") => ssl_mode = Some(percent_decode(value).ok_or(BadUrl::SslMode)?),
                Some("sslrootcert") => {
                    root_file = Some(percent_decode(value).ok_or(BadUrl::Roots)?)
                }
                _ => others.push(pair),
            }
        }

        base.parse::<Config>().map_err(|_| BadUrl::Shape)?;
        let rest = Zeroizing::new(format!("{base}?{}", others.join("&")));
        let config = rest.parse().map_err(|_| BadUrl::Options)?;
        Ok(Self {
            config,
            ssl_mode,
            root_file,
        })
    }
}

impl DatabaseTarget {
    /// Parses a URL. A refusal quotes nothing of it, since a password with a stray `@` can end up
    /// in any part.
    ///
    /// # Errors
    /// A [`BadUrl`] that names the part that is wrong.
    pub fn parse(url: &DatabaseUrl) -> Result<Self, BadUrl> {
        let url = url.0.trim();
        let has_scheme = url.starts_with("postgresql://") || url.starts_with("postgres://");
        if !has_scheme || url.len() > URL_MAX_BYTES || url.contains(char::is_control) {
            return Err(BadUrl::Shape);
        }

        let SplitUrl {
            mut config,
            ssl_mode,
            root_file,
        } = SplitUrl::parse(url)?;
        if count_hosts(&config) == 0 {
            config.host(DEFAULT_HOST);
        }

        let insists_on_tls =
            root_file.is_some() || config.get_channel_binding() == ChannelBinding::Require;
        let roots = root_file.filter(|file| file != "system").map(PathBuf::from);
        let checks_name = ssl_mode.as_deref() != Some("verify-ca");
        let are_roots_usable = match &roots {
            Some(file) => !file.is_relative(),
            // Without the name, a public root would vouch for anybody.
            None => checks_name,
        };
        if !are_roots_usable {
            return Err(BadUrl::Roots);
        }

        let is_encrypted = match ssl_mode.as_deref() {
            Some("disable") => false,
            None | Some("allow" | "prefer") => insists_on_tls || !is_local(&config),
            Some("require" | "verify-ca" | "verify-full") => true,
            Some(_) => return Err(BadUrl::SslMode),
        };
        // PostgreSQL has no TLS on a Unix socket, and libpq ignores `sslmode` there.
        if is_encrypted && !uses_only_sockets(&config) {
            config.ssl_mode(SslMode::Require);
        } else {
            config.ssl_mode(SslMode::Disable);
        }

        apply_defaults(&mut config);
        Ok(Self {
            config,
            root_file: roots,
            checks_name,
        })
    }

    /// The hosts, ports and name of the database as `host:port,…/name`, without a password.
    #[must_use]
    pub fn location(&self) -> String {
        let config = &self.config;
        let hosts: Vec<String> = match config.get_hostaddrs() {
            [] => config.get_hosts().iter().map(host_name).collect(),
            addresses => addresses.iter().map(IpAddr::to_string).collect(),
        };
        let endpoints: Vec<String> = hosts
            .iter()
            .enumerate()
            .map(|(index, host)| {
                format!("{host}:{}", port_of(config, index).unwrap_or(DEFAULT_PORT))
            })
            .collect();

        let database = config
            .get_dbname()
            .or(config.get_user())
            .unwrap_or_default();
        format!("{}/{database}", endpoints.join(","))
    }

    /// Its name. Two targets with the same name are known to lead to the same rows.
    #[must_use]
    pub fn name(&self) -> DatabaseName {
        let user = self.config.get_user().unwrap_or_default();
        let options = self.config.get_options().unwrap_or_default();
        DatabaseName {
            location: self.location(),
            selection_hash: allod_crypto::sha256(&[user.as_bytes(), &[0], options.as_bytes()]),
        }
    }

    /// The [`Self::name`] of the database at a URL, or `None` if that can't be parsed.
    #[must_use]
    pub fn name_of(url: &str) -> Option<DatabaseName> {
        let target = Self::parse(&DatabaseUrl(url.to_owned())).ok()?;
        Some(target.name())
    }

    /// The time for one host to let us in.
    pub(super) fn connect_timeout(&self) -> Duration {
        *self
            .config
            .get_connect_timeout()
            .unwrap_or(&CONNECT_TIMEOUT)
    }

    /// Splits the settings into one for each host, in the URL's order, so that each host gets a
    /// timeout of its own. The client's timeout ends with TCP's handshake, so a server that accepts
    /// and then hangs would keep it from all later hosts.
    pub(super) fn host_configs(&self) -> Vec<Config> {
        match count_hosts(&self.config) {
            0 | 1 => vec![self.config.clone()],
            count => (0..count)
                .map(|index| single_host_config(&self.config, index))
                .collect(),
        }
    }

    /// The settings of TLS. The roots are read anew for each connection, so that they can be
    /// renewed.
    pub(super) fn tls_config(&self) -> Result<ClientConfig, Fault> {
        let provider = Arc::new(rustls::crypto::aws_lc_rs::default_provider());
        let builder = ClientConfig::builder_with_provider(Arc::clone(&provider))
            .with_safe_default_protocol_versions()
            .map_err(|_| Fault::Unencrypted)?;
        if self.config.get_ssl_mode() == SslMode::Disable {
            return Ok(builder
                .with_root_certificates(RootCertStore::empty())
                .with_no_client_auth());
        }

        let verifier: Arc<dyn ServerCertVerifier> = match &self.root_file {
            None => Arc::new(
                rustls_platform_verifier::Verifier::new(provider).map_err(|_| Fault::Roots)?,
            ),
            Some(file) => self.verifier_from_file(file, provider)?,
        };

        Ok(builder
            .dangerous()
            .with_custom_certificate_verifier(verifier)
            .with_no_client_auth())
    }

    /// A verifier that trusts only the roots in this PEM file.
    fn verifier_from_file(
        &self,
        file: &Path,
        provider: Arc<CryptoProvider>,
    ) -> Result<Arc<dyn ServerCertVerifier>, Fault> {
        let verifier = RootFileVerifier::load(file, self.checks_name, provider);
        Ok(Arc::new(verifier.ok_or(Fault::Roots)?))
    }
}

/// Sets the connect timeout and the application name if the URL has none. With several hosts, only
/// one that accepts writes is used.
fn apply_defaults(config: &mut Config) {
    let has_several_hosts = count_hosts(config) > 1;
    if config.get_connect_timeout().is_none() {
        config.connect_timeout(if has_several_hosts {
            MULTI_HOST_CONNECT_TIMEOUT
        } else {
            CONNECT_TIMEOUT
        });
    }
    if config.get_application_name().is_none() {
        config.application_name("allod");
    }
    if has_several_hosts {
        config.target_session_attrs(TargetSessionAttrs::ReadWrite);
    }
}

/// Whether every host is a Unix socket.
fn uses_only_sockets(config: &Config) -> bool {
    config.get_hostaddrs().is_empty()
        && config
            .get_hosts()
            .iter()
            .all(|host| host_name(host).starts_with('/'))
}

/// The port of the host with this index. A single port holds for all hosts.
fn port_of(config: &Config, index: usize) -> Option<u16> {
    let ports = config.get_ports();
    ports.get(index).or(ports.first()).copied()
}

fn count_hosts(config: &Config) -> usize {
    config.get_hosts().len().max(config.get_hostaddrs().len())
}

/// The settings for one of the hosts. The client can't remove a host, so all else is copied.
fn single_host_config(source: &Config, index: usize) -> Config {
    let mut config = Config::new();
    if let Some(host) = source.get_hosts().get(index) {
        config.host(host_name(host));
    }
    if let Some(address) = source.get_hostaddrs().get(index) {
        config.hostaddr(*address);
    }
    if let Some(port) = port_of(source, index) {
        config.port(port);
    }

    if let Some(user) = source.get_user() {
        config.user(user);
    }
    if let Some(password) = source.get_password() {
        config.password(password);
    }
    if let Some(database) = source.get_dbname() {
        config.dbname(database);
    }
    if let Some(options) = source.get_options() {
        config.options(options);
    }
    if let Some(application) = source.get_application_name() {
        config.application_name(application);
    }

    if let Some(timeout) = source.get_tcp_user_timeout() {
        config.tcp_user_timeout(*timeout);
    }
    if let Some(interval) = source.get_keepalives_interval() {
        config.keepalives_interval(interval);
    }
    if let Some(retries) = source.get_keepalives_retries() {
        config.keepalives_retries(retries);
    }

    config
        .keepalives(source.get_keepalives())
        .keepalives_idle(source.get_keepalives_idle())
        .ssl_mode(source.get_ssl_mode())
        .ssl_negotiation(source.get_ssl_negotiation())
        .channel_binding(source.get_channel_binding())
        .target_session_attrs(source.get_target_session_attrs());
    config
}

/// Undoes percent-encoding, with the client's own decoder.
fn percent_decode(text: &str) -> Option<String> {
    let config: Config = format!("postgresql://@?options={text}").parse().ok()?;
    config.get_options().map(str::to_owned)
}

/// A host's name or address, or the folder of its socket, which begins with a slash.
fn host_name(host: &Host) -> String {
    match host {
        Host::Tcp(name) => name.clone(),
        #[cfg(unix)] // The library has this case only there.
        Host::Unix(directory) => directory.display().to_string(),
    }
}

/// Whether every connection stays on this machine.
fn is_local(config: &Config) -> bool {
    let is_local_host = |host: &Host| {
        let name = host_name(host);
        name.starts_with('/')
            || name == "localhost"
            || name
                .parse()
                .is_ok_and(|address: IpAddr| address.is_loopback())
    };
    match config.get_hostaddrs() {
        [] => config.get_hosts().iter().all(is_local_host),
        addresses => addresses.iter().all(IpAddr::is_loopback),
    }
}
