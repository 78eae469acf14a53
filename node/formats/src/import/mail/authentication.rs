//! What the person's provider found out about a mail's sender (RFC 8601).
//!
//! A sender can write `Authentication-Results` too, and where the provider adds none, the topmost
//! one is the sender's. So in a connected mailbox a result is trusted only if it bears the
//! provider's name, and is placed where no sender can write: above the `Received` of the hop by
//! which the mail came in from outside. A few providers write theirs below that hop, but on every
//! mail, so that the topmost is theirs. The provider of an archive is unknown, so its topmost
//! result is trusted.
//!
//! Checking DKIM here would need each mail's body, and keys that may have changed since it was
//! sent.

use std::net::{IpAddr, SocketAddr};

use serde::{Deserialize, Serialize};

use super::fields::HeaderFields;
use crate::{import::limits::UNSUBSCRIBE_MAX_BYTES, text::registered_domain};

/// Where a provider puts its result.
#[derive(Clone, Copy, PartialEq)]
enum ResultPosition {
    /// Above the `Received` of the hop by which the mail came in from outside.
    AboveEntry,
    /// It adds one to every mail, perhaps below the `Received` of its own server.
    Topmost,
}

/// The domain of an IMAP server, the domain by which that provider names its results, and their
/// position.
const KNOWN_PROVIDERS: [(&str, &str, ResultPosition); 12] = [
    ("gmail.com", "google.com", ResultPosition::Topmost),
    ("googlemail.com", "google.com", ResultPosition::Topmost),
    ("yahoo.com", "yahoo.com", ResultPosition::Topmost),
    ("aol.com", "yahoo.com", ResultPosition::Topmost),
    (
        "fastmail.com",
        "messagingengine.com",
        ResultPosition::Topmost,
    ),
    ("zoho.com", "zohomail.com", ResultPosition::Topmost),
    ("zoho.eu", "zohomail.eu", ResultPosition::Topmost),
    ("me.com", "icloud.com", ResultPosition::AboveEntry),
    ("gmx.com", "gmx.net", ResultPosition::AboveEntry),
    ("ionos.de", "kundenserver.de", ResultPosition::AboveEntry),
    ("ionos.fr", "kundenserver.de", ResultPosition::AboveEntry),
    (
        "infomaniak.com",
        "infomaniak.ch",
        ResultPosition::AboveEntry,
    ),
];

/// The mail provider that hosts a connected mailbox.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Provider {
    /// The registered domains of the person's address and of the IMAP server.
    address: String,
    server: String,
}

impl Provider {
    /// The provider of this address, whose IMAP server is `host`.
    #[must_use]
    pub fn new(address: &str, host: &str) -> Self {
        let domain = |host: &str| {
            let host = host.to_ascii_lowercase();
            registered_domain(&host).unwrap_or(&host).to_owned()
        };
        Self {
            address: domain(address.rsplit('@').next().unwrap_or_default()),
            server: domain(host),
        }
    }

    /// Whether this is the domain of the person's own address, at which other people have theirs.
    pub(super) fn is_own_domain(&self, domain: &str) -> bool {
        self.address == domain
    }

    /// Where in a mail this provider puts an `Authentication-Results` header that bears the name
    /// `host`. Returns `None` if `host` is not one of the provider's.
    fn result_position(&self, host: &str) -> Option<ResultPosition> {
        let domain = registered_domain(host)?;
        let known = KNOWN_PROVIDERS
            .iter()
            .find(|(server, named, _)| *server == self.server && *named == domain);
        match known {
            Some((.., position)) => Some(*position),
            None if domain == self.address || domain == self.server => {
                Some(ResultPosition::AboveEntry)
            }
            None => None,
        }
    }

    /// Whether a `Received` header, in lower case, describes a hop from outside the provider: it
    /// names a public IP address, or no address and a foreign host. A sender's SMTP greeting can
    /// add an address to the header, but can't hide one.
    fn is_external_hop(&self, received: &str) -> bool {
        let Some(from) = received.strip_prefix("from ") else {
            return false;
        };

        let from = from
            .rsplit_once(" by ")
            .map_or(from, |(from, _)| from)
            .replace("ipv6:", " ");
        let words =
            from.split(|letter: char| !letter.is_ascii_alphanumeric() && !".:-".contains(letter));
        let address = |word: &str| {
            word.parse()
                .ok()
                .or_else(|| Some(word.parse::<SocketAddr>().ok()?.ip()))
        };
        let addresses: Vec<IpAddr> = words.filter_map(address).collect();
        if !addresses.is_empty() {
            return addresses.into_iter().any(is_public);
        }

        let host = from.split(' ').next().unwrap_or_default();
        let is_inner = [".internal", ".local", ".localdomain", ".lan"]
            .iter()
            .any(|end| host.ends_with(end));
        host.contains('.') && !is_inner && self.result_position(host).is_none()
    }

    /// Joins with `;` the `Authentication-Results` that this provider wrote, and drops those that
    /// the sender may have forged. `results` has all of them from the top, each with its index
    /// among the header fields.
    fn own_results(&self, fields: &HeaderFields<'_>, results: &[(usize, String)]) -> String {
        let top = results.first().map_or(0, |(index, _)| *index);
        let entry = fields
            .raw_values("received")
            .find(|(_, hop)| self.is_external_hop(&hop.to_ascii_lowercase()));
        // The next hop may be the one from outside, even if it shows an inner address.
        let next_hop = fields
            .raw_values("received")
            .map(|(index, _)| index)
            .find(|index| *index > top);

        let mut own = Vec::new();
        for (index, text) in results {
            let name = text
                .split([';', ' '])
                .find(|word| !word.is_empty())
                .unwrap_or_default();
            let Some(usual) = self.result_position(name) else {
                break;
            };
            let is_own = match entry {
                Some(_) if next_hop.is_some_and(|hop| hop < *index) => false,
                Some((entry, _)) => {
                    *index < entry || (*index == top && usual == ResultPosition::Topmost)
                }
                None => *index == top,
            };
            if !is_own {
                break;
            }
            own.push(text.as_str());
        }
        own.join(";")
    }
}

fn is_public(address: IpAddr) -> bool {
    match address.to_canonical() {
        IpAddr::V4(address) => {
            !(address.is_loopback() || address.is_private() || address.is_link_local())
        }
        IpAddr::V6(address) => {
            !(address.is_loopback() || address.is_unique_local() || address.is_unicast_link_local())
        }
    }
}

/// The `Authentication-Results` headers of one mail, in lower case and without comments.
pub(super) struct AuthenticationResults {
    /// The results that the person's provider wrote, joined by `;`.
    trusted: String,
    /// The topmost one, whoever wrote it. A failure is believed from anybody.
    topmost: String,
}

impl AuthenticationResults {
    /// Reads a mail's `Authentication-Results` headers, and decides which are trusted. With a
    /// `provider` these are its own, and without one, as in an archive, the topmost. None is
    /// trusted unless the mail has exactly one `From`.
    pub(super) fn parse(fields: &HeaderFields<'_>, provider: Option<&Provider>) -> Self {
        let results: Vec<_> = fields
            .raw_values("authentication-results")
            .map(|(index, value)| (index, strip_comments(&value)))
            .collect();
        let topmost = results
            .first()
            .map(|(_, text)| text.clone())
            .unwrap_or_default();

        // With two authors, the provider may have checked the other one.
        let has_one_author = fields.unique_value("from").is_some();
        let own = match provider {
            None if has_one_author => topmost.clone(),
            Some(provider) if has_one_author && fields.is_complete => {
                provider.own_results(fields, &results)
            }
            _ => String::new(),
        };
        Self {
            trusted: own,
            topmost,
        }
    }

    /// Checks that the mail comes from `domain`. Returns `Some(true)` if the provider reports that
    /// DMARC or an aligned DKIM signature passed, `None` if a check failed instead, and
    /// `Some(false)` if there is no evidence either way.
    pub(super) fn confirm(&self, domain: &str) -> Option<bool> {
        match evaluate(&self.trusted, domain)? {
            true => Some(true),
            false => evaluate(&self.topmost, domain).map(|_| false),
        }
    }

    /// The HTTPS link for one-click unsubscribing (RFC 8058). It is returned only if a DKIM
    /// signature that passed for `domain` covers both unsubscribe headers.
    pub(super) fn one_click_link(&self, fields: &HeaderFields<'_>, domain: &str) -> Option<String> {
        // A signature covers the lowest field of a name, so anybody could add one above it.
        let links = fields.unique_value("list-unsubscribe")?;
        let post = fields.unique_value("list-unsubscribe-post")?;
        if !fields.is_complete || !post.eq_ignore_ascii_case("List-Unsubscribe=One-Click") {
            return None;
        }

        let signatures: Vec<String> = fields
            .raw_values("dkim-signature")
            .map(|(_, tags)| tags.replace(' ', "").to_ascii_lowercase())
            .collect();
        let is_covered = self
            .trusted
            .split(';')
            .filter(|result| is_signed_by(result, domain))
            .any(|result| {
                // Anybody can add a signature that fails, so each one that the result may mean must
                // cover the offer.
                let mut candidates = signatures
                    .iter()
                    .filter(|tags| may_refer_to(result, tags, domain))
                    .peekable();
                candidates.peek().is_some()
                    && candidates.all(|tags| signs_unsubscribe_headers(tags))
            });
        let links = links.replace(' ', "");
        let link = links
            .split('<')
            .filter_map(|rest| Some(rest.split_once('>')?.0))
            .find(|link| is_https(link))?;
        is_covered.then(|| link.to_owned())
    }
}

pub(super) fn is_https(link: &str) -> bool {
    link.starts_with("https://")
        && link.len() <= UNSUBSCRIBE_MAX_BYTES
        && link.bytes().all(|byte| byte.is_ascii_graphic())
}

/// Leaves out comments and quoted strings, since they repeat the sender's own text.
fn strip_comments(results: &str) -> String {
    let mut depth = 0_u32;
    let mut is_quoted = false;
    let mut is_escaped = false;
    let mut stripped = results.to_ascii_lowercase();
    stripped.retain(|letter| {
        match letter {
            _ if is_escaped => is_escaped = false,
            '\\' => is_escaped = true,
            '"' if depth == 0 => is_quoted = !is_quoted,
            '(' if !is_quoted => depth += 1,
            ')' if !is_quoted => depth = depth.saturating_sub(1),
            _ => return depth == 0 && !is_quoted,
        }
        false
    });
    stripped
}

/// Evaluates authentication results that `;` separates. Returns `Some(true)` if DMARC or DKIM
/// passed for `domain`, else `None` if any DMARC, DKIM or SPF check failed, and else `Some(false)`.
fn evaluate(results: &str, domain: &str) -> Option<bool> {
    let mut has_failed = false;
    for result in results.split(';') {
        match result.split_whitespace().next() {
            Some("dmarc=pass") if is_aligned(result, "header.from=", domain) != Some(false) => {
                return Some(true);
            }
            _ if is_signed_by(result, domain) => return Some(true),
            Some("dmarc=fail" | "dkim=fail" | "spf=fail") => has_failed = true,
            _ => {}
        }
    }
    (!has_failed).then_some(false)
}

/// The value of a property in one authentication result. `name` includes its equals sign, as in
/// `header.d=`.
fn property<'r>(result: &'r str, name: &str) -> Option<&'r str> {
    result
        .split_whitespace()
        .find_map(|word| word.strip_prefix(name))
}

/// Whether the host or address in the result's property `name` belongs to the registered `domain`.
/// Returns `None` if there is no such property.
fn is_aligned(result: &str, name: &str, domain: &str) -> Option<bool> {
    Some(registered_domain(property(result, name)?.rsplit('@').next()?) == Some(domain))
}

/// Whether one authentication result says that a DKIM signature of `domain` passed.
fn is_signed_by(result: &str, domain: &str) -> bool {
    result.split_whitespace().next() == Some("dkim=pass")
        && is_aligned(result, "header.d=", domain)
            .or_else(|| is_aligned(result, "header.i=", domain))
            == Some(true)
}

/// The value of a tag in a `DKIM-Signature` header, or an empty text. `name` includes its equals
/// sign, as in `d=`.
fn tag<'t>(tags: &'t str, name: &str) -> &'t str {
    tags.split(';')
        .find_map(|tag| tag.strip_prefix(name))
        .unwrap_or_default()
}

/// Whether an authentication result may be about the DKIM signature with these tags. The signature
/// must be from `domain`, and must match the selector and the signature prefix if the result gives
/// them (RFC 6008).
fn may_refer_to(result: &str, tags: &str, domain: &str) -> bool {
    registered_domain(tag(tags, "d=")) == Some(domain)
        && [("header.s=", "s="), ("header.b=", "b=")]
            .iter()
            .all(|(property_name, name)| {
                tag(tags, name).starts_with(property(result, property_name).unwrap_or_default())
            })
}

/// Whether the DKIM signature with these tags lists both unsubscribe headers among those that it
/// signs.
fn signs_unsubscribe_headers(tags: &str) -> bool {
    ["list-unsubscribe", "list-unsubscribe-post"]
        .iter()
        .all(|name| tag(tags, "h=").split(':').any(|header| header == *name))
}
