//! What the person's provider found out about a mail's sender (RFC 8601).
//!
//! A sender can write `Authentication-Results` too, and where the provider adds none, the topmost
//! one is the sender's. So in a connected mail account a result is trusted only if it bears the
//! provider's name, and is placed where no sender can write: above the `Received` of the hop by
//! which the mail came in from outside. A few providers write theirs below that hop, but on every
//! mail, so that the first ones are theirs. Anybody can have written all of a file, so no
//! result in one is trusted. A malformed header confirms nothing, and neither do those beside it. Nor does
//! a result that the sender may have slipped into the provider's header. A failure counts in any
//! header, unless one above it reports a pass.
//!
//! Checking DKIM here would need each mail's body, and keys that may have changed since it was
//! sent.

mod echoes;
mod header;

use std::net::{IpAddr, SocketAddr};

use allod_text::sender_names::registered_domain;
use serde::{Deserialize, Serialize};

use self::header::MethodResult;
pub use self::header::ResultsHeader;
use crate::import::{limits::UNSUBSCRIBE_MAX_BYTES, mail_fields::HeaderFields};

/// The methods whose failure speaks against a mail's sender.
const SENDER_CHECKS: [&str; 3] = ["dmarc", "dkim", "spf"];

/// Where a provider puts its result.
#[derive(Clone, Copy, PartialEq)]
enum ResultPosition {
    /// Above the `Received` of the hop by which the mail came in from outside.
    AboveEntry,
    /// It adds one to every mail, perhaps below the `Received` of its own server.
    Topmost,
    /// It writes a header for each check, perhaps just below the hop from outside, where the
    /// sender's own headers follow directly. It reports these checks on every mail, so all headers
    /// down to the first result of each are its own.
    BelowEntry(&'static [&'static str]),
}

/// The domains of a provider's servers and addresses, the domain by which it names its results, and
/// their position.
const KNOWN_PROVIDERS: [(&str, &str, ResultPosition); 11] = [
    (
        "gmail.com googlemail.com",
        "google.com",
        ResultPosition::Topmost,
    ),
    ("yahoo.com aol.com", "yahoo.com", ResultPosition::Topmost),
    (
        "fastmail.com",
        "messagingengine.com",
        ResultPosition::Topmost,
    ),
    ("zoho.com", "zohomail.com", ResultPosition::Topmost),
    ("zoho.eu", "zohomail.eu", ResultPosition::Topmost),
    (
        "me.com icloud.com mac.com",
        "icloud.com",
        ResultPosition::BelowEntry(&["dmarc", "spf"]),
    ),
    (
        "posteo.de posteo.net",
        "posteo.de",
        ResultPosition::BelowEntry(&["dmarc"]),
    ),
    (
        "proton.me protonmail.com protonmail.ch pm.me",
        "protonmail.ch",
        ResultPosition::BelowEntry(&["dmarc"]),
    ),
    ("gmx.com", "gmx.net", ResultPosition::AboveEntry),
    (
        "ionos.de ionos.fr",
        "kundenserver.de",
        ResultPosition::AboveEntry,
    ),
    (
        "infomaniak.com",
        "infomaniak.ch",
        ResultPosition::AboveEntry,
    ),
];

/// The mail provider that received a mail.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Provider {
    /// The registered domains of the person's address and of the IMAP server.
    address: String,
    /// `None` for mail from a file.
    server: Option<String>,
}

impl Provider {
    /// The provider of this address, whose IMAP server is `host`.
    #[must_use]
    pub fn new(address: &str, host: &str) -> Self {
        let domain = |host: &str| {
            let host = host.to_ascii_lowercase();
            registered_domain(&host).unwrap_or(&host).to_owned()
        };
        let address = domain(address.rsplit('@').next().unwrap_or_default());

        // A server on this computer, such as Proton Bridge, passes on the mail of the address's provider.
        let is_bridge =
            host == "localhost" || host.parse::<IpAddr>().is_ok_and(|ip| ip.is_loopback());
        let server = if is_bridge {
            address.clone()
        } else {
            domain(host)
        };
        Self {
            address,
            server: Some(server),
        }
    }

    /// Stands for the provider of mail that was saved as a file. It confirms no sender. `address`
    /// is the person's own, and may be empty.
    #[must_use]
    pub fn of_saved_mail(address: &str) -> Self {
        Self {
            server: None,
            ..Self::new(address, "")
        }
    }

    /// Whether the mail comes from a file, and not from the provider itself.
    #[must_use]
    pub const fn is_of_saved_mail(&self) -> bool {
        self.server.is_none()
    }

    /// Whether this is the domain of the person's own address, at which other people have theirs.
    pub(super) fn is_own_domain(&self, domain: &str) -> bool {
        self.address == domain
    }

    /// Where in a mail this provider puts an `Authentication-Results` header that bears the name
    /// `host`. Returns `None` if `host` is not one of the provider's.
    fn result_position(&self, host: &str) -> Option<ResultPosition> {
        let domain = registered_domain(host)?;
        let own_server = self.server.as_deref()?;
        let is_among = |domains: &str, wanted: &str| domains.split(' ').any(|one| one == wanted);
        let known = KNOWN_PROVIDERS
            .iter()
            .find(|(domains, ..)| is_among(domains, own_server));
        if let Some((_, named, position)) = known
            && *named == domain
        {
            return Some(*position);
        }

        let is_own = domain == self.address
            || domain == own_server
            || known.is_some_and(|(domains, ..)| is_among(domains, domain));
        is_own.then_some(ResultPosition::AboveEntry)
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

    /// The results that this provider wrote, without those that the sender may have forged.
    /// `headers` has all `Authentication-Results` from the top.
    fn own_results(
        &self,
        fields: &HeaderFields<'_>,
        headers: &[PlacedHeader],
    ) -> Vec<MethodResult> {
        let Some(top) = headers.first() else {
            return Vec::new();
        };
        let position_of = |header: &ResultsHeader| self.result_position(header.server.as_deref()?);
        let Some(usual) = top.parsed.as_ref().and_then(position_of) else {
            return Vec::new();
        };

        // The next hop may be the one from outside, even if it shows an inner address.
        let block =
            &headers[..headers.partition_point(|header| header.hops_above == top.hops_above)];
        let named: Vec<&ResultsHeader> = block
            .iter()
            .map_while(|header| header.parsed.as_ref())
            .take_while(|header| position_of(header).is_some())
            .collect();
        let ends_malformed = block
            .get(named.len())
            .is_some_and(|next| next.parsed.is_none());

        let entry = fields
            .raw_values("received")
            .position(|(_, hop)| self.is_external_hop(&hop.to_ascii_lowercase()));
        let own_count = match (entry, usual) {
            // The malformed header may be the provider's, and have said that a check failed.
            (Some(entry), _) if top.hops_above <= entry && ends_malformed => 0,
            (Some(entry), _) if top.hops_above <= entry => named.len(),
            (Some(entry), ResultPosition::BelowEntry(checks)) if top.hops_above == entry + 1 => {
                count_down_to(&named, checks)
            }
            (None, _) | (_, ResultPosition::Topmost) => 1,
            _ => 0,
        };

        // A result of DMARC that is no pass can only harm the sender, so it counts whoever wrote it.
        let (own, others) = named.split_at(own_count);
        let objections = others
            .iter()
            .flat_map(|header| &header.results)
            .filter(|found| found.method == "dmarc" && found.result != "pass");
        own.iter()
            .flat_map(|header| &header.results)
            .chain(objections)
            .cloned()
            .collect()
    }
}

/// How many headers there are from the top down to the first result of each of these checks. It is 0
/// without a result of DMARC, since the headers are then not laid out as the provider's are.
fn count_down_to(headers: &[&ResultsHeader], checks: &[&str]) -> usize {
    let first_with = |check: &str| {
        headers
            .iter()
            .position(|header| header.results.iter().any(|found| found.method == check))
    };
    if first_with("dmarc").is_none() {
        return 0;
    }

    let last = checks.iter().copied().filter_map(first_with).max();
    last.map_or(0, |last| last + 1)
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

/// One `Authentication-Results` header of a mail.
struct PlacedHeader {
    /// How many `Received` headers stand above it.
    hops_above: usize,
    /// `None` if it is malformed.
    parsed: Option<ResultsHeader>,
    /// Whether it is malformed and mentions a failure, which a sender must not be able to hide by
    /// breaking the header.
    has_garbled_failure: bool,
}

impl PlacedHeader {
    /// Whether both claim to be from one server, which may write a header for each check.
    fn is_of_same_server(&self, other: &Self) -> bool {
        self.hops_above == other.hops_above && self.server_domain() == other.server_domain()
    }

    fn server_domain(&self) -> Option<&str> {
        let server = self.parsed.as_ref()?.server.as_deref()?;
        Some(registered_domain(server).unwrap_or(server))
    }
}

/// What the `Authentication-Results` headers of one mail say.
pub(super) struct AuthenticationResults {
    /// The results that the person's provider wrote.
    trusted: Vec<MethodResult>,
    /// All headers from the top, whoever wrote them. A failure is believed from anybody.
    headers: Vec<PlacedHeader>,
}

impl AuthenticationResults {
    /// Reads a mail's `Authentication-Results` headers, and trusts those of the `provider`. None is
    /// trusted unless the mail has exactly one `From`.
    pub(super) fn parse(fields: &HeaderFields<'_>, provider: &Provider) -> Self {
        let author = fields
            .mailbox("from")
            .map(|from| from.address)
            .unwrap_or_default();
        let (_, host) = author.rsplit_once('@').unwrap_or_default();
        let domain = registered_domain(host).unwrap_or_default();

        let hops = Vec::from_iter(fields.raw_values("received").map(|(index, _)| index));
        let mut headers = Vec::new();
        for (index, value) in fields.raw_values("authentication-results") {
            let mut parsed = ResultsHeader::parse(&value);
            if let Some(header) = &mut parsed {
                echoes::doubt_passes_within_envelope(header, &value, domain);
            }
            headers.push(PlacedHeader {
                hops_above: hops.partition_point(|hop| *hop < index),
                has_garbled_failure: parsed.is_none() && mentions_failure(&value),
                parsed,
            });
        }

        // With two authors, the provider may have checked the other one.
        let has_one_author = fields.unique_value("from").is_some();
        let trusted =
            if has_one_author && fields.is_complete && !echoes::has_semicolon_to_repeat(fields) {
                provider.own_results(fields, &headers)
            } else {
                Vec::new()
            };
        Self { trusted, headers }
    }

    /// Checks that the mail comes from `domain`. Returns `Some(true)` if the provider reports that
    /// DMARC or an aligned DKIM signature passed, `None` if a check failed instead, and
    /// `Some(false)` if there is no evidence either way.
    pub(super) fn confirm(&self, domain: &str) -> Option<bool> {
        if evaluate(&self.trusted, domain)? {
            return Some(true);
        }

        // The last server that has a verdict decides. A check may fail on the way, before the sender's
        // own gateway signs the mail.
        for of_server in self.headers.chunk_by(PlacedHeader::is_of_same_server) {
            if of_server.iter().any(|header| header.has_garbled_failure) {
                return None;
            }

            let results: Vec<MethodResult> = of_server
                .iter()
                .filter_map(|header| header.parsed.as_ref())
                .flat_map(|header| header.results.clone())
                .collect();
            if evaluate(&results, domain)? {
                break;
            }
        }
        Some(false)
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
            .iter()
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

fn mentions_failure(header: &str) -> bool {
    let header = header.to_ascii_lowercase();
    SENDER_CHECKS
        .iter()
        .any(|method| header.contains(&format!("{method}=fail")))
}

/// Returns `Some(true)` if DMARC or DKIM passed for `domain`, else `None` if any DMARC, DKIM or SPF
/// check failed and no pass is in doubt, and else `Some(false)`.
///
/// A provider checks DMARC on each mail, so a result that a sender slipped in stands beside the
/// real one. DMARC therefore passes only if all its results do, and its failure outweighs any
/// signature.
fn evaluate(results: &[MethodResult], domain: &str) -> Option<bool> {
    let dmarc = Vec::from_iter(results.iter().filter(|found| found.method == "dmarc"));
    if dmarc.iter().any(|found| found.result == "fail") {
        return None;
    }

    let is_dmarc_pass = |found: &&MethodResult| {
        let from = property(found, "header.from");
        found.result == "pass" && from.is_none_or(|from| is_aligned_identity(from, domain))
    };
    let has_passed_dmarc = !dmarc.is_empty() && dmarc.iter().all(is_dmarc_pass);
    if has_passed_dmarc || results.iter().any(|found| is_signed_by(found, domain)) {
        return Some(true);
    }

    let has_failed = results
        .iter()
        .any(|found| found.result == "fail" && SENDER_CHECKS.contains(&found.method.as_str()));
    // Forwarded mail fails SPF, and its doubted signature may well be real.
    let has_doubted = results.iter().any(|found| found.result == echoes::DOUBTED);
    (!has_failed || has_doubted).then_some(false)
}

fn property<'r>(result: &'r MethodResult, name: &str) -> Option<&'r str> {
    result.properties.get(name).map(String::as_str)
}

/// Whether this is a host name, and belongs to the registered `domain`.
fn is_aligned_host(host: &str, domain: &str) -> bool {
    let is_host_name = host
        .chars()
        .all(|letter| letter.is_alphanumeric() || "-_.".contains(letter));
    is_host_name && registered_domain(host) == Some(domain)
}

/// Like [`is_aligned_host`], for a host or an address.
fn is_aligned_identity(identity: &str, domain: &str) -> bool {
    let host = identity.split_once('@').map_or(identity, |(_, host)| host);
    is_aligned_host(host, domain)
}

/// Whether a result says that a DKIM signature of `domain` passed. It must name the signer, and if
/// it does so in both ways, they must agree.
fn is_signed_by(result: &MethodResult, domain: &str) -> bool {
    let signer = property(result, "header.d");
    let identity = property(result, "header.i").filter(|identity| identity.contains('@'));
    result.method == "dkim"
        && result.result == "pass"
        && (signer.is_some() || identity.is_some())
        && signer.is_none_or(|host| is_aligned_host(host, domain))
        && identity.is_none_or(|identity| is_aligned_identity(identity, domain))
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
fn may_refer_to(result: &MethodResult, tags: &str, domain: &str) -> bool {
    registered_domain(tag(tags, "d=")) == Some(domain)
        && [("header.s", "s="), ("header.b", "b=")]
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
