//! Reads a libpq URL, and decides how its connection is protected.
//!
//! TLS is never used unverified. Beyond this machine every `sslmode` means `verify-full`, except
//! `disable` and `verify-ca`. On this machine a URL that does not insist on TLS goes without it.

use std::{net::IpAddr, path::PathBuf, sync::Arc, time::Duration};

use allod_protocol::sharing::mirror::DatabaseUrl;
use rustls::{
    CertificateError, ClientConfig, DigitallySignedStruct, RootCertStore, SignatureScheme,
    client::{
        WebPkiServerVerifier,
        danger::{HandshakeSignatureValid, ServerCertVerified, ServerCertVerifier},
    },
    pki_types::{CertificateDer, ServerName, UnixTime, pem::PemObject},
};
use tokio_postgres::{
    Config,
    config::{ChannelBinding, Host, SslMode, TargetSessionAttrs},
};
use zeroize::Zeroizing;

use super::fault::Fault;

/// Longest URL: enough for many hosts and a token as the password.
const URL_MAX_BYTES: usize = 8_192;
/// The time for one host to let us in, unless the URL has `connect_timeout`.
const CONNECT_WITHIN: Duration = Duration::from_secs(10);
/// The same where there are several. A new leader is noticed only after each host that hangs has
/// had its time.
const CONNECT_TO_EACH_WITHIN: Duration = Duration::from_secs(5);
/// Where Debian's and Red Hat's libpq look for a socket if the URL names no host. On Windows it
/// calls this computer.
const NO_HOST: &str = if cfg!(unix) {
    "/var/run/postgresql"
} else {
    "localhost"
};
const PORT: u16 = 5_432;

/// Which part of a URL is wrong: `shape`, `options`, `sslmode` or `roots`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct BadUrl(pub &'static str);

/// A database, and how to reach it.
#[derive(Clone)]
pub struct Target {
    pub(super) config: Config,
    /// The file of `sslrootcert`. Without one the platform's roots count.
    roots: Option<PathBuf>,
    checks_name: bool,
}

impl Target {
    /// Parses a URL. A refusal quotes nothing of it, since a password with a stray `@` can end up
    /// in any part.
    pub fn parse(url: &DatabaseUrl) -> Result<Self, BadUrl> {
        let url = url.0.trim();
        let has_scheme = url.starts_with("postgresql://") || url.starts_with("postgres://");
        if !has_scheme || url.len() > URL_MAX_BYTES || url.contains(char::is_control) {
            return Err(BadUrl("shape"));
        }

        // The client knows neither `sslrootcert` nor all words of `sslmode`, so these two are taken
        // out first.
        let host_at = url.find('@').unwrap_or(0);
        let (base, query) = url.split_at(
            url[host_at..]
                .find('?')
                .map_or(url.len(), |at| host_at + at),
        );
        let mut mode = None;
        let mut roots = None;
        let mut others = Vec::new();

        for pair in query
            .trim_start_matches('?')
            .split('&')
            .filter(|pair| !pair.is_empty())
        {
            let (key, value) = pair.split_once('=').ok_or(BadUrl("options"))?;
            match decoded(key).as_deref() {
                Some("sslmode") => mode = Some(decoded(value).ok_or(BadUrl("sslmode"))?),
                Some("sslrootcert") => roots = Some(decoded(value).ok_or(BadUrl("roots"))?),
                _ => others.push(pair),
            }
        }

        base.parse::<Config>().map_err(|_| BadUrl("shape"))?;
        let rest = Zeroizing::new(format!("{base}?{}", others.join("&")));
        let mut config: Config = rest.parse().map_err(|_| BadUrl("options"))?;
        if config.get_hosts().is_empty() && config.get_hostaddrs().is_empty() {
            config.host(NO_HOST);
        }

        let insists = roots.is_some() || config.get_channel_binding() == ChannelBinding::Require;
        let roots = roots.filter(|roots| roots != "system").map(PathBuf::from);
        let checks_name = mode.as_deref() != Some("verify-ca");

        // Without the name, a public root would vouch for anybody.
        if roots
            .as_ref()
            .map_or(!checks_name, |file| file.is_relative())
        {
            return Err(BadUrl("roots"));
        }

        let is_encrypted = match mode.as_deref() {
            Some("disable") => false,
            None | Some("allow" | "prefer") => insists || !is_local(&config),
            Some("require" | "verify-ca" | "verify-full") => true,
            Some(_) => return Err(BadUrl("sslmode")),
        };

        // PostgreSQL has no TLS on a Unix socket, and libpq ignores `sslmode` there.
        let is_socket = config.get_hostaddrs().is_empty()
            && config
                .get_hosts()
                .iter()
                .all(|host| name(host).starts_with('/'));
        config.ssl_mode(if is_encrypted && !is_socket {
            SslMode::Require
        } else {
            SslMode::Disable
        });

        if config.get_connect_timeout().is_none() {
            config.connect_timeout(if count_hosts(&config) > 1 {
                CONNECT_TO_EACH_WITHIN
            } else {
                CONNECT_WITHIN
            });
        }
        if config.get_application_name().is_none() {
            config.application_name("allod");
        }
        if count_hosts(&config) > 1 {
            config.target_session_attrs(TargetSessionAttrs::ReadWrite);
        }

        Ok(Self {
            config,
            roots,
            checks_name,
        })
    }

    /// Hosts, ports and the database's name.
    #[must_use]
    pub fn place(&self) -> String {
        let config = &self.config;
        let named = config.get_hosts().iter().map(name);
        let numbered = Vec::from_iter(config.get_hostaddrs().iter().map(IpAddr::to_string));
        let hosts = if numbered.is_empty() {
            named.collect()
        } else {
            numbered
        };
        let port = |index: usize| {
            config
                .get_ports()
                .get(index)
                .or(config.get_ports().first())
                .map_or(PORT, |one| *one)
        };

        let hosts = Vec::from_iter(
            hosts
                .iter()
                .enumerate()
                .map(|(index, host)| format!("{host}:{}", port(index))),
        );
        format!(
            "{}/{}",
            hosts.join(","),
            config
                .get_dbname()
                .or(config.get_user())
                .unwrap_or_default()
        )
    }

    /// Whether both are known to lead to the same rows. A pooler may choose the database by the
    /// user or the options.
    #[must_use]
    pub fn is_same(&self, other: &Self) -> bool {
        self.place() == other.place()
            && self.config.get_user() == other.config.get_user()
            && self.config.get_options() == other.config.get_options()
    }

    /// The time for one host to let us in.
    pub(super) fn connect_within(&self) -> Duration {
        *self.config.get_connect_timeout().unwrap_or(&CONNECT_WITHIN)
    }

    /// The settings for each host, in the URL's order. The client's own timeout ends with TCP's
    /// handshake, so a server that accepts and then hangs would keep it from all later hosts.
    pub(super) fn hosts(&self) -> Vec<Config> {
        match count_hosts(&self.config) {
            0 | 1 => vec![self.config.clone()],
            count => (0..count)
                .map(|index| of_host(&self.config, index))
                .collect(),
        }
    }

    /// The settings of TLS. The roots are read anew for each connection, so that they can be
    /// renewed.
    pub(super) fn tls(&self) -> Result<ClientConfig, Fault> {
        let provider = Arc::new(rustls::crypto::aws_lc_rs::default_provider());
        let builder = ClientConfig::builder_with_provider(Arc::clone(&provider))
            .with_safe_default_protocol_versions()
            .map_err(|_| Fault::Unencrypted)?;
        if self.config.get_ssl_mode() == SslMode::Disable {
            return Ok(builder
                .with_root_certificates(RootCertStore::empty())
                .with_no_client_auth());
        }

        let verifier: Arc<dyn ServerCertVerifier> = match &self.roots {
            None => Arc::new(
                rustls_platform_verifier::Verifier::new(provider).map_err(|_| Fault::Roots)?,
            ),
            Some(file) => {
                let mut roots = RootCertStore::empty();
                let found = CertificateDer::pem_file_iter(file).map_err(|_| Fault::Roots)?;
                roots.add_parsable_certificates(found.map_while(Result::ok));
                let verifier =
                    WebPkiServerVerifier::builder_with_provider(Arc::new(roots), provider).build();
                let verifier = verifier.map_err(|_| Fault::Roots)?;
                if self.checks_name {
                    verifier
                } else {
                    Arc::new(AnyName(verifier))
                }
            }
        };

        Ok(builder
            .dangerous()
            .with_custom_certificate_verifier(verifier)
            .with_no_client_auth())
    }
}

fn count_hosts(config: &Config) -> usize {
    config.get_hosts().len().max(config.get_hostaddrs().len())
}

/// The settings for one of the hosts. The client can't remove a host, so all else is copied.
fn of_host(all: &Config, index: usize) -> Config {
    let mut one = Config::new();
    all.get_hosts().get(index).map(|host| one.host(name(host)));
    all.get_hostaddrs()
        .get(index)
        .map(|address| one.hostaddr(*address));
    all.get_ports()
        .get(index)
        .or(all.get_ports().first())
        .map(|port| one.port(*port));
    all.get_user().map(|user| one.user(user));
    all.get_password().map(|password| one.password(password));
    all.get_dbname().map(|database| one.dbname(database));
    all.get_options().map(|options| one.options(options));
    all.get_application_name()
        .map(|name| one.application_name(name));
    all.get_tcp_user_timeout()
        .map(|time| one.tcp_user_timeout(*time));
    all.get_keepalives_interval()
        .map(|time| one.keepalives_interval(time));
    all.get_keepalives_retries()
        .map(|retries| one.keepalives_retries(retries));
    one.keepalives(all.get_keepalives())
        .keepalives_idle(all.get_keepalives_idle());
    one.ssl_mode(all.get_ssl_mode())
        .ssl_negotiation(all.get_ssl_negotiation());
    one.channel_binding(all.get_channel_binding())
        .target_session_attrs(all.get_target_session_attrs());
    one
}

/// Undoes percent-encoding, with the client's own decoder.
fn decoded(text: &str) -> Option<String> {
    let config: Config = format!("postgresql://@?options={text}").parse().ok()?;
    config.get_options().map(str::to_owned)
}

/// A host's name or address, or the folder of its socket, which begins with a slash.
fn name(host: &Host) -> String {
    match host {
        Host::Tcp(name) => name.clone(),
        #[cfg(unix)] // The library has this case only there.
        Host::Unix(directory) => directory.display().to_string(),
    }
}

/// Whether every connection stays on this machine.
fn is_local(config: &Config) -> bool {
    let is_here = |host: &Host| {
        let name = name(host);
        name.starts_with('/')
            || name == "localhost"
            || name
                .parse()
                .is_ok_and(|address: IpAddr| address.is_loopback())
    };
    match config.get_hostaddrs() {
        [] => config.get_hosts().iter().all(is_here),
        addresses => addresses.iter().all(IpAddr::is_loopback),
    }
}

/// `verify-ca`: the certificate must come from the URL's own root, and may be for any host.
#[derive(Debug)]
struct AnyName(Arc<WebPkiServerVerifier>);

impl ServerCertVerifier for AnyName {
    fn verify_server_cert(
        &self,
        end_entity: &CertificateDer<'_>,
        intermediates: &[CertificateDer<'_>],
        server_name: &ServerName<'_>,
        ocsp_response: &[u8],
        now: UnixTime,
    ) -> Result<ServerCertVerified, rustls::Error> {
        match self
            .0
            .verify_server_cert(end_entity, intermediates, server_name, ocsp_response, now)
        {
            // The name is looked at last, after the chain has held.
            Err(rustls::Error::InvalidCertificate(
                CertificateError::NotValidForName | CertificateError::NotValidForNameContext { .. },
            )) => Ok(ServerCertVerified::assertion()),
            other => other,
        }
    }

    fn verify_tls12_signature(
        &self,
        message: &[u8],
        certificate: &CertificateDer<'_>,
        signature: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, rustls::Error> {
        self.0
            .verify_tls12_signature(message, certificate, signature)
    }

    fn verify_tls13_signature(
        &self,
        message: &[u8],
        certificate: &CertificateDer<'_>,
        signature: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, rustls::Error> {
        self.0
            .verify_tls13_signature(message, certificate, signature)
    }

    fn supported_verify_schemes(&self) -> Vec<SignatureScheme> {
        self.0.supported_verify_schemes()
    }
}
