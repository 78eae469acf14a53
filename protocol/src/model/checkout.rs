//! The link from a web shop's checkout to her app, and the way back (`docs/protocol/checkout.md`).

use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};
use serde::{Deserialize, Serialize};

/// What stands between the code and the state in a link.
const STATE_MARK: &str = "&checkout=";
const STATE_LENGTHS: std::ops::RangeInclusive<usize> = 16..=64;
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

    /// A link without its state, and without all that follows.
    #[must_use]
    pub fn remove_from(link: &str) -> &str {
        link.split_once(STATE_MARK).map_or(link, |(code, _)| code)
    }

    /// The text of a code with this state, as [`Self::find`] reads it.
    #[must_use]
    pub fn append_to(&self, code: &str) -> String {
        format!("{code}{STATE_MARK}{}", self.0)
    }
}

/// A checkout for which its website vouches.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Checkout {
    pub(crate) site: String,
    pub(crate) page: String,
    pub(crate) state: Option<CheckoutState>,
}

impl Checkout {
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
