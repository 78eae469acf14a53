//! Checks that a website vouches for a checkout, and names its page (`docs/protocol/checkout.md`).
//!
//! Anybody can make a link to the app, so a link never says where the way back leads. Only the file
//! of the shop's verified domain does. Nothing here touches the store.

use serde::{Deserialize, Serialize};

use super::{
    card_check::SiteKey,
    invitation::{Scanned, parse_scanned},
};
use crate::{
    model::checkout::{Checkout, CheckoutState},
    wire::card::Card,
};

const PAGE_MAX_BYTES: usize = 1_024;

/// The member `checkout` of a domain's file, as it was published.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ListedCheckout {
    /// The page to which she returns.
    pub page: String,
    /// `APP#CODE`.
    pub link: String,
}

impl Checkout {
    /// The checkout of a verified card. `site` and `listed` come from the file of the card's domain,
    /// which must name that domain's key.
    ///
    /// `None` unless the card is a checkout's, the file names its card key, the listed link has this
    /// code under that key, and the listed page is on that domain.
    #[must_use]
    pub fn verify(
        scanned: &Scanned,
        card: &Card,
        site: SiteKey,
        listed: &ListedCheckout,
        state: Option<CheckoutState>,
    ) -> Option<Self> {
        let domain = &card.domain.as_ref()?.domain;
        let (Scanned::Code(code), Ok(Scanned::Code(published))) =
            (scanned, parse_scanned(&listed.link))
        else {
            return None;
        };

        let is_vouched_for = card.body.preview.checkout
            && site == SiteKey::Named(card.card_key())
            && published.identity().card_key.to_bytes() == card.card_key()
            && published.identity().id == code.identity().id
            && is_page_of(&listed.page, domain);
        is_vouched_for.then(|| Self {
            site: domain.clone(),
            page: listed.page.clone(),
            state,
        })
    }
}

/// Whether every browser reads `page` as an HTTPS address on the host `domain`. It may have a port,
/// a path and a query, in the characters of RFC 3986, but no login and no fragment.
#[must_use]
pub fn is_page_of(page: &str, domain: &str) -> bool {
    let is_allowed =
        |byte: u8| byte.is_ascii_alphanumeric() || b"-._~:/?[]@!$&'()*+,;=%".contains(&byte);
    let Some(rest) = page.strip_prefix("https://") else {
        return false;
    };

    let authority = rest.split(['/', '?']).next().unwrap_or_default();
    let (host, port) = authority.split_once(':').unwrap_or((authority, "443"));
    host.eq_ignore_ascii_case(domain)
        && port.bytes().all(|byte| byte.is_ascii_digit())
        && port.parse::<u16>().is_ok()
        && page.len() <= PAGE_MAX_BYTES
        && page.bytes().all(is_allowed)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_page_is_on_the_host_of_the_domain_and_uses_https() {
        for page in [
            "https://shop.example",
            "https://Shop.Example/checkout/?step=2",
            "https://shop.example:8443/a@b",
        ] {
            assert!(is_page_of(page, "shop.example"), "{page}");
        }

        for page in [
            "http://shop.example/",
            "javascript://shop.example/%0Aalert(1)",
            "//shop.example/",
            "https://www.shop.example/",
            "https://shop.example.evil.example/",
            "https://shop.example@evil.example/",
            "https://shop.example:443@evil.example/",
            "https://evil.example\\@shop.example/",
            "https://evil.example/shop.example",
            "https://shop.example/#allod=other",
            "https://shop.example/\"><script>",
            "https://shop.example/\n",
        ] {
            assert!(!is_page_of(page, "shop.example"), "{page}");
        }
    }
}
