//! Finds the servers of an address: in a short table of providers, or else in an autoconfig file.
//!
//! The caller fetches that file from [`autoconfig_urls`]. What it names is a proposal, which the
//! person must see before a password goes there.
//!
//! Servers are never guessed from the domain or its unsigned MX records, since a wrong one would
//! get the password.

use quick_xml::{Reader, events::Event};

use crate::{Security, Server, Service, is_user_name};

/// An autoconfig file has about 3 KiB.
pub const AUTOCONFIG_MAX_BYTES: u64 = 64 << 10;

/// What is known about an address's provider.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Provider {
    Known(Settings),
    /// It takes no password.
    NeedsOauth,
}

/// A provider's servers, and the name to log in with.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Settings {
    pub imap: Server,
    pub smtp: Option<Server>,
    pub user: String,
    /// Whether the provider wants a password that is made for one program, in place of the usual
    /// one.
    pub wants_app_password: bool,
}

#[derive(Clone, Copy, PartialEq)]
enum LoginStyle {
    Address,
    /// The part of the address before the `@`.
    Name,
    AppPassword,
}

/// Each provider's domains, its IMAP and SMTP servers, and how one logs in.
const PROVIDERS: [(&str, &str, &str, LoginStyle); 9] = [
    (
        "gmail.com googlemail.com",
        "imap.gmail.com",
        "smtp.gmail.com",
        LoginStyle::AppPassword,
    ),
    (
        "icloud.com me.com mac.com",
        "imap.mail.me.com",
        "smtp.mail.me.com:587",
        LoginStyle::AppPassword,
    ),
    (
        "yahoo.com yahoo.fr yahoo.de yahoo.co.uk ymail.com",
        "imap.mail.yahoo.com",
        "smtp.mail.yahoo.com",
        LoginStyle::AppPassword,
    ),
    (
        "fastmail.com fastmail.fm",
        "imap.fastmail.com",
        "smtp.fastmail.com",
        LoginStyle::AppPassword,
    ),
    (
        "orange.fr wanadoo.fr",
        "imap.orange.fr",
        "smtp.orange.fr",
        LoginStyle::AppPassword,
    ),
    (
        "sfr.fr neuf.fr",
        "imap.sfr.fr",
        "smtp.sfr.fr",
        LoginStyle::Address,
    ),
    ("free.fr", "imap.free.fr", "smtp.free.fr", LoginStyle::Name),
    (
        "laposte.net",
        "imap.laposte.net",
        "smtp.laposte.net",
        LoginStyle::Name,
    ),
    (
        "posteo.de posteo.net",
        "posteo.de",
        "posteo.de",
        LoginStyle::Address,
    ),
];
/// Microsoft has these names under the endings of many countries.
const MICROSOFT_BRANDS: [&str; 4] = ["outlook", "hotmail", "live", "msn"];
const MICROSOFT_SERVERS: [&str; 3] = [
    "outlook.office365.com",
    "outlook.office.com",
    "imap-mail.outlook.com",
];

/// Looks an address in lower case up in the table of providers.
#[must_use]
pub fn look_up(address: &str) -> Option<Provider> {
    let (local_part, domain) = address.split_once('@')?;
    let (brand, ending) = domain.split_once('.')?;
    let country = ending
        .strip_prefix("co.")
        .or_else(|| ending.strip_prefix("com."))
        .unwrap_or(ending);
    if MICROSOFT_BRANDS.contains(&brand) && (ending == "com" || country.len() == 2) {
        return Some(Provider::NeedsOauth);
    }

    let (_, imap, smtp, login) = PROVIDERS.iter().find(|(domains, ..)| {
        domains
            .split(' ')
            .any(|listed_domain| listed_domain == domain)
    })?;
    let user = if *login == LoginStyle::Name {
        local_part
    } else {
        address
    };
    Some(Provider::Known(Settings {
        imap: Server::parse(imap, Service::Imap)?,
        smtp: Server::parse(smtp, Service::Smtp),
        user: user.to_owned(),
        wants_app_password: *login == LoginStyle::AppPassword,
    }))
}

/// Whether this server is known to take no password.
#[must_use]
pub fn needs_oauth(imap: &Server) -> bool {
    MICROSOFT_SERVERS.contains(&&*imap.host)
}

/// Whether this server is known to want a password that is made for one program.
#[must_use]
pub fn wants_app_password(imap: &Server) -> bool {
    PROVIDERS
        .iter()
        .any(|(_, host, _, login)| *host == imap.host && *login == LoginStyle::AppPassword)
}

/// Where to look, in this order: at the domain itself, then in Thunderbird's list. None learns the
/// whole address.
#[must_use]
pub fn autoconfig_urls(domain: &str) -> [String; 3] {
    [
        format!("https://autoconfig.{domain}/mail/config-v1.1.xml"),
        format!("https://{domain}/.well-known/autoconfig/mail/config-v1.1.xml"),
        format!("https://autoconfig.thunderbird.net/v1.1/{domain}"),
    ]
}

/// One server of an autoconfig file.
#[derive(Default)]
struct ServerEntry {
    kind: String,
    host: String,
    port: String,
    socket_type: String,
    user: String,
    logins: Vec<String>,
}

impl ServerEntry {
    /// This entry as a [`Server`]. Returns `None` unless it is for this service and uses TLS or
    /// STARTTLS.
    fn server(&self, service: Service) -> Option<Server> {
        let kind = match service {
            Service::Imap => "imap",
            Service::Smtp => "smtp",
        };
        if self.kind != kind {
            return None;
        }

        let security = match self.socket_type.as_str() {
            "SSL" => Security::Tls,
            "STARTTLS" => Security::StartTls,
            _ => return None,
        };
        let server = Server::parse(&format!("{}:{}", self.host, self.port), service)?;
        Some(Server { security, ..server })
    }

    fn is_oauth_only(&self) -> bool {
        !self.logins.is_empty() && self.logins.iter().all(|login| login == "OAuth2")
    }
}

/// Reads an autoconfig file. `None` if it names no IMAP server with TLS.
#[must_use]
pub fn from_autoconfig(file: &[u8], address: &str) -> Option<Provider> {
    let mut entries = parse_servers(str::from_utf8(file).ok()?, address)?;
    // Servers that take a password come first, and among them those with TLS from the start.
    entries.sort_by_key(|entry| (entry.is_oauth_only(), entry.socket_type != "SSL"));
    let best = |service| {
        entries
            .iter()
            .find_map(|entry| Some((entry, entry.server(service)?)))
    };

    let (entry, imap) = best(Service::Imap)?;
    if entry.is_oauth_only() || needs_oauth(&imap) {
        return Some(Provider::NeedsOauth);
    }

    let user = if is_user_name(&entry.user) {
        &entry.user
    } else {
        address
    };
    let wants_app_password = wants_app_password(&imap);
    Some(Provider::Known(Settings {
        imap,
        smtp: best(Service::Smtp).map(|(_, smtp)| smtp),
        user: user.to_owned(),
        wants_app_password,
    }))
}

/// The servers of an autoconfig file, with its placeholders filled in from `address`.
fn parse_servers(xml: &str, address: &str) -> Option<Vec<ServerEntry>> {
    let (local_part, domain) = address.split_once('@')?;
    let mut reader = Reader::from_str(xml);
    let mut entries = Vec::new();
    let mut entry = ServerEntry::default();
    let mut text = String::new();

    loop {
        match reader.read_event().ok()? {
            Event::Start(tag) => {
                text.clear();
                if matches!(tag.name().as_ref(), "incomingServer" | "outgoingServer") {
                    let kind = tag
                        .try_get_attribute("type")
                        .ok()?
                        .map(|kind| kind.value.into_owned());
                    entry = ServerEntry {
                        kind: kind.unwrap_or_default(),
                        ..ServerEntry::default()
                    };
                }
            }
            Event::Text(more) => text.push_str(&more),
            Event::End(tag) => {
                let value = std::mem::take(&mut text)
                    .trim()
                    .replace("%EMAILDOMAIN%", domain);
                match tag.name().as_ref() {
                    "hostname" => entry.host = value,
                    "port" => entry.port = value,
                    "socketType" => entry.socket_type = value,
                    "username" => {
                        entry.user = value
                            .replace("%EMAILLOCALPART%", local_part)
                            .replace("%EMAILADDRESS%", address)
                    }
                    "authentication" => entry.logins.push(value),
                    "incomingServer" | "outgoingServer" => entries.push(std::mem::take(&mut entry)),
                    _ => {}
                }
            }
            Event::Eof => return Some(entries),
            _ => {}
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn said(provider: Option<Provider>) -> String {
        let Some(Provider::Known(Settings {
            imap, smtp, user, ..
        })) = provider
        else {
            return format!("{provider:?}");
        };
        format!(
            "{user} {} {}",
            imap.url(Service::Imap),
            smtp.map(|smtp| smtp.url(Service::Smtp)).unwrap_or_default()
        )
    }

    #[test]
    fn the_table_knows_whole_domains_only() {
        assert_eq!(
            said(look_up("ana@free.fr")),
            "ana imaps://imap.free.fr:993 smtps://smtp.free.fr:465"
        );

        for address in ["a@hotmail.fr", "a@outlook.com", "a@live.co.uk"] {
            assert_eq!(look_up(address), Some(Provider::NeedsOauth));
        }

        for address in [
            "a@gmail.com.example",
            "a@mail.com",
            "a@live.example",
            "a@outlook.shop.fr",
        ] {
            assert_eq!(look_up(address), None);
        }
    }

    #[test]
    fn an_autoconfig_file_gives_only_servers_with_tls() {
        let entry = |kind: &str, host: &str, socket: &str, login: &str| {
            let tag = if kind == "smtp" {
                "outgoingServer"
            } else {
                "incomingServer"
            };
            format!(
                "<{tag} type='{kind}'><hostname> {host} </hostname><port>7</port><socketType>{socket}</socketType>\
                 <username>%EMAILLOCALPART%</username><authentication>{login}</authentication></{tag}>"
            )
        };

        let read = |entries: &[String]| {
            said(from_autoconfig(
                format!("<a>{}</a>", entries.concat()).as_bytes(),
                "ana@x.fr",
            ))
        };
        let unusable = [
            entry("pop3", "p.x.fr", "SSL", ""),
            entry("imap", "x.fr", "plain", ""),
            entry("imap", "a@b", "SSL", ""),
        ];
        assert_eq!(read(&unusable), "None");

        let usable = [
            entry("imap", "in.%EMAILDOMAIN%", "STARTTLS", "password-cleartext"),
            entry("smtp", "x.fr", "SSL", ""),
        ];
        assert_eq!(
            read(&[&unusable[..], &usable].concat()),
            "ana imap://in.x.fr:7 smtps://x.fr:7"
        );
        assert_eq!(
            read(&[entry("imap", "x.fr", "SSL", "OAuth2")]),
            "Some(NeedsOauth)"
        );
        assert_eq!(
            read(&[entry("imap", "outlook.office365.com", "SSL", "")]),
            "Some(NeedsOauth)"
        );
    }
}
