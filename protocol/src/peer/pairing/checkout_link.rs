//! The way from a web shop's checkout to her app, and the way back (`docs/protocol/checkout.md`).
//!
//! Anybody can make a link to the app, so a link never says where the way back leads. Only the file
//! of the shop's verified domain does. Nothing here touches the store.

use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};
use serde::{Deserialize, Serialize};

use super::{
    card_check::SiteKey,
    invitation::{Scanned, parse_scanned},
};
use crate::wire::card::Card;

/// What stands between the code and the state in a link.
const STATE_MARK: &str = "&checkout=";
const STATE_LENGTHS: std::ops::RangeInclusive<usize> = 16..=64;
const PAGE_MAX_BYTES: usize = 1_024;
/// All but the unreserved characters of RFC 3986.
const ESCAPED: &AsciiSet = &NON_ALPHANUMERIC
    .remove(b'-')
    .remove(b'.')
    .remove(b'_')
    .remove(b'~');

/// The random text by which a shop's page knows the answer to its own button: 16 to 64 characters
/// of base64url.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct CheckoutState(String);

impl CheckoutState {
    /// The state that follows `&checkout=` in a link. `None` if there is none of the right length.
    #[must_use]
    pub fn find(link: &str) -> Option<Self> {
        let (_, rest) = link.split_once(STATE_MARK)?;
        let is_allowed = |letter: &char| letter.is_ascii_alphanumeric() || "-_".contains(*letter);
        let state: String = rest.chars().take_while(is_allowed).collect();
        STATE_LENGTHS.contains(&state.len()).then_some(Self(state))
    }

    /// The text of a code with this state, as [`Self::find`] reads it.
    #[must_use]
    pub fn append_to(&self, code: &str) -> String {
        format!("{code}{STATE_MARK}{}", self.0)
    }
}

/// The member `checkout` of a domain's file, as it was published.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ListedCheckout {
    /// The page to which she returns.
    pub page: String,
    /// `APP#CODE`.
    pub link: String,
}

/// A checkout for which its website vouches.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Checkout {
    site: String,
    page: String,
    state: Option<CheckoutState>,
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

    /// The shop's domain.
    #[must_use]
    pub fn site(&self) -> &str {
        &self.site
    }

    /// `PAGE#allod=STATE`, followed by each of these names with its value. `None` without a state,
    /// since the page would ignore it.
    #[must_use]
    pub fn way_back(&self, values: &[(&str, &str)]) -> Option<String> {
        let CheckoutState(state) = self.state.as_ref()?;
        let mut parts = vec![format!("{}#allod={state}", self.page)];
        for (name, value) in values {
            parts.push(format!("{name}={}", utf8_percent_encode(value, ESCAPED)));
        }
        Some(parts.join("&"))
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

    const STATE: &str = "abcdEFGH0123-_xy";

    #[test]
    fn the_state_is_found_in_each_form_of_the_link() {
        let state = Some(CheckoutState(STATE.to_owned()));
        for link in [
            format!("https://app.example/#ALLOD:AB&checkout={STATE}"),
            format!("web+allod:ALLOD:AB&checkout={STATE}/"),
            format!("ALLOD:AB&checkout={STATE}&page=https://evil.example/"),
        ] {
            assert_eq!(CheckoutState::find(&link), state, "{link}");
        }

        for bad in ["", "short", &"a".repeat(65), "<script>alert(1)</script>"] {
            assert_eq!(CheckoutState::find(&format!("A&checkout={bad}")), None);
        }
    }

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

    #[test]
    fn no_value_can_add_another_to_the_way_back() {
        let mut checkout = Checkout {
            site: "shop.example".to_owned(),
            page: "https://shop.example/pay".to_owned(),
            state: Some(CheckoutState(STATE.to_owned())),
        };
        assert_eq!(
            checkout.way_back(&[("city", "Évry&parcel=1 #")]).unwrap(),
            format!("https://shop.example/pay#allod={STATE}&city=%C3%89vry%26parcel%3D1%20%23")
        );

        checkout.state = None;
        assert_eq!(checkout.way_back(&[]), None);
    }
}
