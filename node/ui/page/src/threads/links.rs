//! Makes a link of an address in a company's message, if it leads to a site that the person knows.
//!
//! Those are the company's verified site and the carriers that she agreed to, with the hosts below
//! them. The link's text is the whole address. Any other address stays text, since a tap would lead
//! to whatever site the sender chose.

use allod_api::{GrantJson, PeerJson};
use maud::{Html, html};

use crate::{domain::is_verified, framework::bdi};

const SCHEME: &str = "https://";

/// The hosts to which a message may link.
#[derive(Default)]
pub struct KnownSites(Vec<String>);

impl KnownSites {
    /// The sites of a company, to which the person has given these grants.
    pub fn of(company: &PeerJson, grants: &[GrantJson]) -> Self {
        let carriers = grants.iter().flat_map(|grant| &grant.recipients);
        let mut hosts: Vec<String> = carriers.map(|carrier| carrier.site.clone()).collect();
        if is_verified(company) {
            hosts.extend(company.domain_to_show().map(|domain| domain.name.clone()));
        }
        // A host without a dot would stand for all sites of a top-level domain.
        hosts.retain(|host| host.trim_matches('.').contains('.'));
        Self(hosts)
    }

    /// Renders one line of a message.
    pub fn render(&self, line: &str) -> Html {
        let mut parts = Vec::new();
        let mut rest = line;
        while let Some((before, address, after)) = self.split_at_address(rest) {
            parts.push((before, address));
            rest = after;
        }

        html! {
            @for (before, address) in parts {
                (bdi(before))
                a href=(address) target="_blank" rel="noopener noreferrer" dir="ltr" { (address) }
            }
            (bdi(rest))
        }
    }

    /// Splits a text around its first address at a known site.
    fn split_at_address<'t>(&self, text: &'t str) -> Option<(&'t str, &'t str, &'t str)> {
        text.match_indices(SCHEME).find_map(|(start, _)| {
            let (before, rest) = text.split_at(start);
            let word = rest.split(char::is_whitespace).next()?;
            let address = word.trim_end_matches(['.', ',', ';', '!', '?', ')']);
            self.allows(address)
                .then(|| (before, address, &rest[address.len()..]))
        })
    }

    /// Whether this address is at a known site. Its host must be plain letters, digits, dots and
    /// hyphens, so that no login, port or backslash makes a browser read another one.
    fn allows(&self, address: &str) -> bool {
        let Some(rest) = address.strip_prefix(SCHEME) else {
            return false;
        };
        let host = rest.split(['/', '?', '#']).next().unwrap_or_default();
        let host = host.to_ascii_lowercase();
        let is_plain = |byte: u8| byte.is_ascii_alphanumeric() || matches!(byte, b'.' | b'-');
        if !host.bytes().all(is_plain) || !address.bytes().all(|byte| byte.is_ascii_graphic()) {
            return false;
        }

        self.0.iter().any(|site| {
            host.strip_suffix(site.as_str())
                .is_some_and(|above| above.is_empty() || above.ends_with('.'))
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn linked(text: &str) -> Option<&str> {
        let sites = KnownSites(vec!["dpd.example".to_owned()]);
        sites.split_at_address(text).map(|(_, address, _)| address)
    }

    #[test]
    fn only_an_address_at_a_known_site_becomes_a_link() {
        assert_eq!(
            linked("See https://evil.example or (https://trace.DPD.example/p?id=6A1). Thanks"),
            Some("https://trace.DPD.example/p?id=6A1")
        );

        for text in [
            "http://dpd.example/",
            "https://notdpd.example/",
            "https://dpd.example.evil.example/",
            "https://dpd.example@evil.example/",
            "https://evil.example\\.dpd.example/",
            "https://evil.example/dpd.example",
            "https://evil.example#.dpd.example",
            "https://dpd.example:8443/",
            "https://dpd.example/\u{202e}gro.live",
            "https://",
        ] {
            assert_eq!(linked(text), None, "{text}");
        }
    }
}
