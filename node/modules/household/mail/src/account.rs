//! A mail account's servers and login.

use std::{fmt, net::Ipv6Addr};

use data_encoding::BASE64;
use serde::{Deserialize, Serialize};
use zeroize::{ZeroizeOnDrop, Zeroizing};

/// The longest address that SMTP carries.
const ADDRESS_MAX_BYTES: usize = 254;
const PASSWORD_MAX_BYTES: usize = 1_024;

/// Where and as whom to log in.
#[derive(Clone, PartialEq, Serialize, Deserialize)]
pub struct Account {
    pub address: String,
    /// The name to log in with.
    pub user: String,
    /// It is stored apart from the rest, and no backup holds it. Without it no server is contacted.
    #[serde(skip)]
    pub password: Option<Password>,
    pub imap: Server,
    /// Without it, the account is only read.
    pub smtp: Option<Server>,
    /// Certificates in PEM, which are trusted in place of the system's.
    pub ca: Option<String>,
}

impl fmt::Debug for Account {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Account(..)")
    }
}

/// A mail account's password. It is wiped on drop, and no row can include it.
#[derive(Clone, PartialEq, ZeroizeOnDrop)]
pub struct Password(pub(crate) String);

impl Password {
    /// `None` if the text is empty, too long, or has a control character.
    #[must_use]
    pub fn new(text: &str) -> Option<Self> {
        let is_usable =
            (1..=PASSWORD_MAX_BYTES).contains(&text.len()) && !text.contains(char::is_control);
        is_usable.then(|| Self(text.to_owned()))
    }

    /// The text, for storing it as an outside secret.
    #[must_use]
    pub fn expose(&self) -> &str {
        &self.0
    }

    /// What a login by `PLAIN` sends (RFC 4616).
    pub(crate) fn to_sasl_plain(&self, user: &str) -> Zeroizing<String> {
        let plain = Zeroizing::new(["", user, &self.0].join("\0"));
        Zeroizing::new(BASE64.encode(plain.as_bytes()))
    }
}

/// The protocol that a server speaks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Service {
    Imap,
    Smtp,
}

/// How a connection gets its TLS. There is no way to do without.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Security {
    Tls,
    StartTls,
}

/// Where a server is, and how its connection is encrypted.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Server {
    pub host: String,
    pub port: u16,
    pub security: Security,
}

impl Service {
    const fn scheme(self, security: Security) -> &'static str {
        match (self, security) {
            (Self::Imap, Security::Tls) => "imaps",
            (Self::Imap, Security::StartTls) => "imap",
            (Self::Smtp, Security::Tls) => "smtps",
            (Self::Smtp, Security::StartTls) => "smtp",
        }
    }

    const fn default_port(self, security: Security) -> u16 {
        match (self, security) {
            (Self::Imap, Security::Tls) => 993,
            (Self::Imap, Security::StartTls) => 143,
            (Self::Smtp, Security::Tls) => 465,
            (Self::Smtp, Security::StartTls) => 587,
        }
    }
}

impl Server {
    /// Reads `imaps://HOST[:PORT]` and the like. A bare `HOST[:PORT]` means TLS, except at the port
    /// of STARTTLS.
    #[must_use]
    pub fn parse(url: &str, service: Service) -> Option<Self> {
        let url = url.trim().to_ascii_lowercase();
        let (scheme, authority) = match url.split_once("://") {
            Some((scheme, rest)) => (Some(scheme), rest),
            None => (None, url.as_str()),
        };
        let (host, port) = split_port(authority.strip_suffix('/').unwrap_or(authority))?;

        let security = match scheme {
            Some(scheme) => [Security::Tls, Security::StartTls]
                .into_iter()
                .find(|security| service.scheme(*security) == scheme)?,
            None if port == Some(service.default_port(Security::StartTls)) => Security::StartTls,
            None => Security::Tls,
        };
        Some(Self {
            host: parse_host(host)?,
            port: port.unwrap_or(service.default_port(security)),
            security,
        })
    }

    /// The URL that [`Self::parse`] reads back.
    #[must_use]
    pub fn url(&self, service: Service) -> String {
        let Self { host, port, .. } = self;
        let scheme = service.scheme(self.security);
        if host.contains(':') {
            format!("{scheme}://[{host}]:{port}")
        } else {
            format!("{scheme}://{host}:{port}")
        }
    }
}

/// Splits `HOST[:PORT]`. Returns `None` if the port is invalid.
fn split_port(authority: &str) -> Option<(&str, Option<u16>)> {
    match authority.rsplit_once(':') {
        // A colon within brackets belongs to an IPv6 address.
        Some((host, port)) if !authority.ends_with(']') => {
            let port = port.parse().ok().filter(|port| *port != 0)?;
            Some((host, Some(port)))
        }
        _ => Some((authority, None)),
    }
}

/// Accepts a host name, or an IPv6 address in brackets.
fn parse_host(host: &str) -> Option<String> {
    match host
        .strip_prefix('[')
        .and_then(|host| host.strip_suffix(']'))
    {
        Some(address) => Some(address.parse::<Ipv6Addr>().ok()?.to_string()),
        None => is_host_name(host).then(|| host.to_owned()),
    }
}

fn is_host_name(text: &str) -> bool {
    let is_label = |label: &str| {
        (1..64).contains(&label.len())
            && label
                .bytes()
                .all(|byte| byte.is_ascii_alphanumeric() || byte == b'-')
    };
    text.len() < ADDRESS_MAX_BYTES && text.split('.').all(is_label)
}

/// Whether this is one plain address in ASCII, which can stand in an SMTP command and in a header
/// as it is.
#[must_use]
pub fn is_address(text: &str) -> bool {
    let is_plain =
        |byte: u8| byte.is_ascii_alphanumeric() || b"!#$%&'*+-/=?^_`{|}~".contains(&byte);
    let is_local_part = |text: &str| {
        text.split('.')
            .all(|word| !word.is_empty() && word.bytes().all(is_plain))
    };

    let Some((local_part, domain)) = text.split_once('@') else {
        return false;
    };
    text.len() <= ADDRESS_MAX_BYTES
        && is_local_part(local_part)
        && domain.contains('.')
        && is_host_name(domain)
}

/// Whether this can be the name of a login.
#[must_use]
pub fn is_user_name(text: &str) -> bool {
    (1..=ADDRESS_MAX_BYTES).contains(&text.len())
        && text.bytes().all(|byte| matches!(byte, b' '..=b'~'))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_url_names_a_host_with_tls_and_nothing_else() {
        let read = |url| Server::parse(url, Service::Imap).map(|server| server.url(Service::Imap));
        for (typed, meant) in [
            ("IMAPS://Mail.Example/", "imaps://mail.example:993"),
            ("imap://mail.example", "imap://mail.example:143"),
            ("mail.example", "imaps://mail.example:993"),
            ("mail.example:143", "imap://mail.example:143"),
            ("imaps://[::1]", "imaps://[::1]:993"),
        ] {
            assert_eq!(read(typed).as_deref(), Some(meant));
        }

        for wrong in [
            "",
            "smtps://a.example",
            "imaps://ana:pw@a.example",
            "a.example:0",
            "a.example/x",
            "a\r\nb",
        ] {
            assert_eq!(read(wrong), None, "{wrong}");
        }
    }

    #[test]
    fn nothing_that_could_end_a_command_is_an_address_a_name_or_a_password() {
        assert!(
            is_address("ana.o'neil+x@post.example")
                && is_user_name("Ana Martin")
                && Password::new("é \"\\").is_some()
        );

        for wrong in ["", "a@b.example\r\nDATA", "a\0@b.example"] {
            assert!(
                !is_address(wrong) && !is_user_name(wrong) && Password::new(wrong).is_none(),
                "{wrong}"
            );
        }
        assert!(
            ![
                "a@b.example>",
                "a@b@c.example",
                "a@b.example/x",
                "a b@c.example",
                "a@b"
            ]
            .into_iter()
            .any(is_address)
        );
    }
}
